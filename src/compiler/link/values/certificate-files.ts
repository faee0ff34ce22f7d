// Reads the files that `mesosc certs` has issued. A file that can't be read is a missing secret.
import { Secret } from "../../../support/secret.ts";
import { javaSubject } from "../../../support/subject.ts";
import type { Datum } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { certificateFiles, chainFile, isNewer } from "../../model/tls/certificates.ts";
import { certificateSubject } from "../../model/clients/client-files.ts";
import type { Client } from "../../model/clients/client.ts";
import type { CertificateSettings } from "../../model/cluster.ts";
import { isText } from "../../text/decode.ts";
import type { Span } from "../../text/source.ts";
import { certificatesInvalid, secretMissing } from "../codes.ts";
import type { CompilerHost } from "./compiler-host.ts";
import type { MissingSecret, SecretUse } from "./functions.ts";

type SectionSettings = Omit<CertificateSettings, "names" | "subjects" | "unissued">;
type FileDatum = Extract<Datum, { readonly kind: "file" | "secret" }>;

/** Stands in for a withheld certificate. As a missing secret, it would change the mode and the owner of its file. */
const emptyCertificate = "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n";

export interface CertificateReader {
  /** `file` is a path in the certificate directory, and `span` is the setting that requires it. */
  read(file: string, span: Span): FileDatum;
  subjectsOf(clients: readonly Client[]): CertificateSettings["subjects"];
  unissued(clients: readonly Client[]): CertificateSettings["unissued"];
  /** All missing files share one diagnostic. */
  missingSecrets(): readonly MissingSecret[];
  secretUses(): readonly SecretUse[];
}

export function createCertificateReader(
  { directory, keys: keyDirectory, from, issuer, span: section }: SectionSettings,
  host: CompilerHost,
  report: Report,
): CertificateReader {
  const files = new Map<string, FileDatum>();
  const missing = new Map<string, { readonly span: Span; readonly text: string | undefined; readonly path: string }>();
  const readPublic = (path: string): string | undefined =>
    host.withholdsSecrets === true ? emptyCertificate : host.file(path, from);
  const committedChain = (file: string): string => readPublic(`${directory}/${chainFile(file)}`) ?? "";
  // A company's CA chooses the subject.
  const subjectOf = (name: string): string | undefined =>
    issuer === "mesosc"
      ? certificateSubject(name)
      : javaSubject(host.pem?.read(committedChain(certificateFiles.client(name))).certificates[0]?.subject);
  const exists = (path: string): boolean =>
    (host.secret("file", path, from) ?? host.whyUnreadable?.(path, from)) !== undefined;
  const privatePath = (file: string): string => {
    const [own, inSecrets] = [`${directory}/${file}`, `${keyDirectory?.directory ?? directory}/${file}`];
    if (host.withholdsSecrets === true || exists(own)) return own;
    return exists(inSecrets) || committedChain(file) !== "" ? inSecrets : own;
  };
  const isUnreadable = (path: string, withKey: string): boolean => {
    const committed = readPublic(path);
    if (host.pem === undefined || (committed && withKey.endsWith(committed))) return false;
    if (committed === undefined) return host.whyUnreadable?.(path, from) !== undefined;
    return host.pem.read(committed).certificates.length === 0;
  };
  const load = (file: string, span: Span): FileDatum => {
    const isPublic = file === certificateFiles.ca;
    const path = isPublic ? `${directory}/${file}` : privatePath(file);
    const text = isPublic ? readPublic(path) : host.secret("file", path, from);
    if (text === undefined || text === "" || !isText(text)) {
      missing.set(file, { span, text, path });
      // Plans compare the public part of the file.
      const chain = isPublic || host.withholdsSecrets === true ? "" : committedChain(file);
      return { kind: "secret", text: Secret.missing(`file:${path}`, chain), span, file: path };
    }
    const keys = text.match(/-----BEGIN [A-Z ]*PRIVATE KEY-----/g)?.length ?? 0;
    if (keys > (isPublic ? 0 : 1)) {
      const words = {
        message: `\`${path}\` has ${isPublic ? "a" : "more than one"} private key`,
        label: "copies this file to the hosts",
        help: `remove ${isPublic ? "the key" : "all keys except the node's own"}; if a CA's key was committed or deployed, replace that CA`,
      };
      report(diagnose(certificatesInvalid, span, words));
    }
    if (!isPublic && isSuperseded(text, committedChain(file), host)) {
      const words = {
        message: `the keys in \`${directory}\` are older than the certificates in its .crt files`,
        label: "would undo a renewal",
        help: "copy the keys from the checkout in which they were renewed, or run `mesosc certs --recover`",
      };
      report(diagnose(certificatesInvalid, span, words));
    }
    if (!isPublic && isUnreadable(`${directory}/${chainFile(file)}`, text)) {
      const words = {
        message: `cannot read the certificate in \`${directory}/${chainFile(file)}\``,
        label: "might undo a renewal",
        help: "restore the file from Git: it shows whether this checkout's key is current",
      };
      report(diagnose(certificatesInvalid, span, words));
    }
    return isPublic && keys === 0
      ? { kind: "file", text, span, file: path }
      : { kind: "secret", text: new Secret(text), span, file: path };
  };
  return {
    read(file, span) {
      const datum = files.get(file) ?? load(file, span);
      files.set(file, datum);
      return datum;
    },
    subjectsOf(clients) {
      const subjects = new Map<string, string>();
      for (const { name } of clients) {
        const subject = subjectOf(name);
        if (subject !== undefined) subjects.set(name, subject);
      }
      return subjects;
    },
    unissued(clients) {
      if (host.withholdsSecrets === true || files.get(certificateFiles.ca)?.kind !== "file") return [];
      // Reading the files would make them inputs of the compile.
      const folders = [directory, keyDirectory?.directory ?? directory];
      const present = new Set(folders.flatMap((each) => host.filesBelow?.(`${each}/clients`, from) ?? []));
      return clients.filter(({ name }) => !present.has(`${name}.crt`) && !present.has(`${name}.pem`));
    },
    missingSecrets() {
      const [found] = missing.values();
      if (found === undefined) return [];
      const names = [...missing.keys()].sort();
      const unusable = found.text === "" ? "it is empty" : "it is not UTF-8";
      const reason = found.text === undefined ? host.whyUnreadable?.(found.path, from) : unusable;
      const wereIssued = host.withholdsSecrets !== true && names.some((name) => committedChain(name) !== "");
      const remedy = wereIssued
        ? "restore the keys from your backup, or fetch them from the hosts with `mesosc certs --recover`"
        : "run `mesosc certs` to issue them; if they were issued elsewhere, copy that directory here";
      const paths = [...missing.values()].map(({ path }) => path).sort();
      const areKeys = wereIssued && keyDirectory !== undefined && !missing.has(certificateFiles.ca);
      const subject = areKeys ? `keys in \`${keyDirectory.directory}\`` : `certificates in \`${directory}\``;
      const diagnostic = diagnose(secretMissing, found.span, {
        message:
          reason === undefined
            ? `missing ${subject}: ${formatList(names)}`
            : `cannot read \`${found.path}\`: ${reason}`,
        label: "requires certificates",
        help: reason === undefined ? remedy : "restore the file: it must be a readable PEM file",
      });
      return paths.map((path) => ({ name: `file:${path}`, diagnostic }));
    },
    secretUses: () => (files.size > 0 && section.source === from ? [{ name: `file:${directory}`, span: section }] : []),
  };
}

/** After a renewal in a different checkout, Git updates the .crt file, but not the file with the key. */
function isSuperseded(withKey: string, committed: string, { pem }: CompilerHost): boolean {
  if (pem === undefined || withKey.endsWith(committed)) return false;
  return isNewer(pem.read(committed).certificates, pem.read(withKey).certificates);
}
