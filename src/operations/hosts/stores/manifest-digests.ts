// Computes the digest of each service's files from the manifest's file list. Records from mesosc 0.4.0 and earlier lack it.
import { digestOfFiles, type FileSummary } from "../../../compiler/emit/service-files.ts";
import { readList, readString, requiredObject } from "../../../compiler/record/fields.ts";
import type { NodeRecord } from "../../../compiler/record/record.ts";
import type { Targets } from "../../../compiler/targets/target.ts";

interface ListedFile {
  /** Undefined in the manifests of 0.1.0. */
  readonly services: readonly string[] | undefined;
  /** Undefined for a file with a secret, whose digest in the manifest depends on the secret. */
  readonly summary: FileSummary | undefined;
}

/** The files of a service stay unknown if one of them contains a secret. Throws `MalformedRecord`. */
export function withManifestDigests(node: NodeRecord, list: unknown, { daemons }: Targets): NodeRecord {
  const listed = readList(list, "files", readFile);
  if (listed.some(({ services }) => services === undefined)) return node;
  const running = node.services.map(({ name }) => name);
  const services = node.services.map((service) => {
    const { packagings = {} } = daemons.get(service.program) ?? {};
    const off =
      service.switchedOff?.split(" ") ??
      Object.values(packagings)
        .flat()
        .flatMap(({ switchedOff = [] }) => switchedOff);
    const names = [service.name, ...off.filter((name) => !running.includes(name))];
    const own = listed.filter((file) => file.services?.some((name) => names.includes(name)));
    const summaries = own.flatMap(({ summary }) => summary ?? []);
    return summaries.length < own.length ? service : { ...service, files: digestOfFiles(summaries) };
  });
  return { ...node, services };
}

function readFile(value: unknown, field: string): ListedFile {
  const file = requiredObject(value, field);
  const text = (name: string): string => readString(file[name], `${field}.${name}`);
  const services =
    file["services"] === undefined ? undefined : readList(file["services"], `${field}.services`, readString);
  if (services === undefined || file["secret"] === true) return { services, summary: undefined };
  const [mode, content] = file["kind"] === "link" ? ["", text("target")] : [text("mode"), text("sha256")];
  return { services, summary: { path: text("path"), mode, owner: text("owner"), group: text("group"), content } };
}
