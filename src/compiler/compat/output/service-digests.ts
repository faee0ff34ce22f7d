// For manifests of mesosc 0.4 and earlier, whose records have no digest of a service's files.
// Without this, `plan` would report the files of every service as unknown, and couldn't predict which services restart.
import { digestOfService, type FileSummary } from "../../emit/service-files.ts";
import { listOf, readString, requiredObject } from "../../record/fields.ts";
import type { NodeRecord, ServiceRecord } from "../../record/record.ts";
import type { Targets } from "../../targets/target.ts";

interface ListedFile {
  /** Undefined in the manifests of 0.1.0. */
  readonly services: readonly string[] | undefined;
  /** Undefined for a file with a secret, whose digest in the manifest depends on the secret. */
  readonly summary: FileSummary | undefined;
}

/**
 * Computes the digests from `fileList`, which is the `files` of the node's entry in the manifest. The files of a service stay
 * unknown if one of them contains a secret. Throws `MalformedRecord`.
 */
export function addServiceDigests(node: NodeRecord, fileList: unknown, targets: Targets): NodeRecord {
  const listed = listOf(readFile)(fileList, "files");
  if (listed.some(({ services }) => services === undefined)) return node;
  const running = node.services.map(({ name }) => name);
  const services = node.services.map((service) => {
    const disabled = listSwitchedOff(service, targets).filter((name) => !running.includes(name));
    const names = [service.name, ...disabled];
    const own = listed.filter((file) => file.services?.some((name) => names.includes(name)));
    const summaries = own.flatMap(({ summary }) => summary ?? []);
    return summaries.length < own.length ? service : { ...service, files: digestOfService(summaries) };
  });
  return { ...node, services };
}

/** The other services of the package, whose files count toward this service. If the record has none, any packaging's count. */
function listSwitchedOff(service: ServiceRecord, { daemons }: Targets): readonly string[] {
  if (service.switchedOff !== undefined) return service.switchedOff.split(" ");
  const layouts = Object.values(daemons.get(service.program)?.packagings ?? {}).flat();
  return layouts.flatMap(({ switchedOff = [] }) => switchedOff);
}

function readFile(value: unknown, field: string): ListedFile {
  const file = requiredObject(value, field);
  const text = (name: string): string => readString(file[name], `${field}.${name}`);
  const services =
    file["services"] === undefined ? undefined : listOf(readString)(file["services"], `${field}.services`);
  if (services === undefined || file["secret"] === true) return { services, summary: undefined };
  const [mode, content] = file["kind"] === "link" ? ["", text("target")] : [text("mode"), text("sha256")];
  return { services, summary: { path: text("path"), mode, owner: text("owner"), group: text("group"), content } };
}
