// Reads and validates the flags of `mesosc certs`.
import { readFileSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { didYouMean, formatList } from "../../../../compiler/diagnostics/wording.ts";
import { compileGlob } from "../../../../compiler/link/names/glob.ts";
import { nearestPattern } from "../../../../compiler/link/names/nearest-pattern.ts";
import { expandPattern } from "../../../../compiler/link/names/patterns.ts";
import { requiredCertificates, type RequiredCertificate } from "../../../../compiler/model/tls/certificates.ts";
import type { Cluster } from "../../../../compiler/model/cluster.ts";
import { globFiles } from "../../../../compiler/workspace/glob.ts";
import { checkSize } from "../../../../compiler/workspace/real-disk.ts";
import type { DeliveredFile } from "../../../../operations/certs/accept.ts";
import type { CertsOptions } from "../../../../operations/certs/run-certs.ts";
import type { Subject } from "../../../../operations/certs/x509.ts";
import type { Call } from "../../command.ts";
import { repeated, single, type Flags } from "../../flags.ts";
import { UsageError } from "../../../../compiler/cli-context.ts";

/** In `--renew zk1 cluster.mesos`, commander takes the cluster file for one more value of the flag. */
export function splitClusterFile({ operands: [file], flags }: Call): { file: string | undefined; flags: Flags } {
  const flag = ["renew", "pkcs12", "accept"].find((name) => repeated(flags, name).at(-1)?.endsWith(".mesos"));
  if (file !== undefined || flag === undefined) return { file, flags };
  const values = repeated(flags, flag);
  return { file: values.at(-1), flags: { ...flags, [flag]: values.length === 1 || values.slice(0, -1) } };
}

type FlagOptions = Pick<CertsOptions, "check" | "newCa" | "renew" | "pkcs12" | "accept" | "subject">;

export function readCertsFlags(flags: Flags, cluster: Cluster, folder: string): FlagOptions {
  const external = ["accept", "subject"].find((name) => flags[name] !== undefined);
  if (external !== undefined && cluster.certificates.issuer !== "external")
    throw new UsageError(
      `--${external} requires a company's CA`,
      "add `certificates { issuer = external }` to the cluster block",
    );
  if (flags["accept"] === true) throw new UsageError("--accept: missing file", "pass the files that your CA delivered");
  const required = requiredCertificates(cluster);
  const clients = required.filter(({ kind }) => kind === "client");
  if (flags["pkcs12"] !== undefined && clients.length === 0)
    throw new UsageError("--pkcs12: no declared client uses TLS", "see `mesosc explain client`");
  const subject = single(flags, "subject");
  return {
    check: flags["check"] === true,
    newCa: flags["newCa"] === true,
    renew: select(flags, "renew", required, "certificate"),
    pkcs12: select(flags, "pkcs12", clients, "client certificate"),
    accept: repeated(flags, "accept").flatMap((path) => readDelivered(path, folder)),
    subject: subject === undefined ? undefined : parseSubject(subject),
  };
}

/** Selects by name, pattern or file. A flag without a value selects all. */
function select(
  flags: Flags,
  flag: string,
  all: readonly RequiredCertificate[],
  noun: string,
): ReadonlySet<RequiredCertificate> {
  if (flags[flag] === true) return new Set(all);
  const terms = repeated(flags, flag).flatMap((pattern) => {
    const expansion = expandPattern(pattern);
    return ("problem" in expansion ? [pattern] : expansion.names).map((term) => ({ term, pattern }));
  });
  const selected = terms.flatMap(({ term, pattern }) => {
    const matches = compileGlob(term);
    const found = all.filter(({ name, file }) => file === term || matches(name));
    if (found.length > 0) return found;
    if (flag === "renew" && /^ca(?:\.pem)?$/.test(term))
      throw new UsageError("--renew doesn't replace the CA", "use --new-ca");
    const names = all.map(({ name }) => name);
    const help = names.length === 0 ? "no role has `tls = true`" : `choose from ${formatList(names)}`;
    throw new UsageError(
      `--${flag} ${escapeControls(term)}: no such ${noun}`,
      didYouMean(nearestPattern(pattern, names), help),
    );
  });
  return new Set(selected);
}

function readDelivered(path: string, folder: string): readonly DeliveredFile[] {
  const absolute = resolve(folder, path);
  const status = statSync(absolute, { throwIfNoEntry: false });
  if (status === undefined) throw new UsageError(`--accept ${escapeControls(path)}: no such file or directory`);
  if (status.isFile()) {
    checkSize(path, status.size);
    return [{ path, content: readFileSync(absolute) }];
  }
  const names = status.isDirectory() ? globFiles("**", absolute).map((file) => relative(absolute, file)) : [];
  const files = names.filter((name) => mayHaveCertificates(absolute, name)).sort();
  if (files.length === 0)
    throw new UsageError(
      `--accept ${escapeControls(path)}: no certificate files`,
      "pass the files that your CA delivered",
    );
  return files.map((name) => ({
    path: join(path, name),
    content: readFileSync(join(absolute, name)),
    directory: path,
  }));
}

/** Any extension can, because mail filters block `.cer` and `.crt`. The glob omits hidden files, such as `._zk1.pem` from macOS. */
function mayHaveCertificates(directory: string, name: string): boolean {
  const status = statSync(join(directory, name), { throwIfNoEntry: false });
  return status?.isFile() === true && status.size <= largestBundle;
}

/** A bundle of all public CAs takes about 220 kB. */
const largestBundle = 4_000_000;

/** Parses OpenSSL's notation. */
function parseSubject(text: string): Subject {
  return text.split(/(?=\/\w+=)/).map((part) => {
    const [, type, value] = /^\/(C(?==[A-Z]{2}$)|ST|L|O|OU|DC)=([^#"\\][^"\\]{0,63})$/.exec(part) ?? [];
    if (type !== undefined && value !== undefined) return { [type]: [value] };
    const help = "use C, ST, L, O, OU and DC, as in /C=DE/O=Example; mesosc adds the CN";
    throw new UsageError(`--subject: invalid or unsupported attribute ${escapeControls(part)}`, help);
  });
}
