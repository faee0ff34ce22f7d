// Reads the files that `mesosc certs` has issued. A file that can't be read is a missing secret.
// A private .pem file has a key and its certificates. Its committed chain is the .crt file in Git, which has only the certificates.
import { Secret } from "../../../support/secret.ts";
import { javaSubject } from "../../../support/subject.ts";
import type { Datum } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { certificateFiles, chainFile, isNewer } from "../../model/tls/certificates.ts";
import { type Client, certificateSubject } from "../../model/clients/client.ts";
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
  /** The subject of each client's certificate, by the client's name. */
  subjectsOf(clients: readonly Client[]): CertificateSettings["subjects"];
  /** The clients that have no certificate. Empty unless `read` has already loaded the CA's certificate. */
  unissued(clients: readonly Client[]): CertificateSettings["unissued"];
  /** All missing files share one diagnostic. */
  missingSecrets(): readonly MissingSecret[];
  secretUses(): readonly SecretUse[];
}

interface MissingFile {
  /** The setting that requires the file. */
  readonly span: Span;
  /** Undefined if the file couldn't be read. Otherwise, it is empty or not UTF-8. */
  readonly text: string | undefined;
  readonly path: string;
}

/** The maps are keyed by the path in the certificate directory. */
interface Context {
  readonly settings: SectionSettings;
  readonly host: CompilerHost;
  readonly report: Report;
  /** Every file that was requested, including the missing ones. */
  readonly loaded: Map<string, FileDatum>;
  readonly missing: Map<string, MissingFile>;
}

export function createCertificateReader(
  settings: SectionSettings,
  host: CompilerHost,
  report: Report,
): CertificateReader {
  const context: Context = { settings, host, report, loaded: new Map(), missing: new Map() };
  return {
    read(file, span) {
      const datum = context.loaded.get(file) ?? load(file, span, context);
      context.loaded.set(file, datum);
      return datum;
    },
    subjectsOf: (clients) => collectSubjects(clients, context),
    unissued: (clients) => findUnissued(clients, context),
    missingSecrets: () => listMissingSecrets(context),
    secretUses: () => listSecretUses(context),
  };
}

function load(file: string, span: Span, context: Context): FileDatum {
  const { settings, host, missing } = context;
  const isPublic = file === certificateFiles.ca;
  const path = isPublic ? `${settings.directory}/${file}` : locatePrivateFile(file, context);
  const text = isPublic ? readPublicFile(path, context) : host.secret("file", path, settings.from);
  if (text === undefined || text === "" || !isText(text)) {
    missing.set(file, { span, text, path });
    // Plans compare the public part of the file.
    const chain = isPublic || host.withholdsSecrets === true ? "" : readCommittedChain(file, context);
    return { kind: "secret", text: Secret.missing(`file:${path}`, chain), span, file: path };
  }

  const keyCount = text.match(/-----BEGIN [A-Z ]*PRIVATE KEY-----/g)?.length ?? 0;
  if (keyCount > (isPublic ? 0 : 1)) reportExtraKeys(path, isPublic, span, context);
  if (!isPublic) checkAgainstCommittedChain(file, text, span, context);
  // A public file that has a key by mistake must be protected like a private one.
  if (isPublic && keyCount === 0) return { kind: "file", text, span, file: path };
  return { kind: "secret", text: new Secret(text), span, file: path };
}

/** A private file is in the certificate directory or in the key directory. If it is in both, the former wins. */
function locatePrivateFile(file: string, context: Context): string {
  const { directory, keys } = context.settings;
  const withCertificates = `${directory}/${file}`;
  if (context.host.withholdsSecrets === true || exists(withCertificates, context)) return withCertificates;
  const withKeys = `${keys?.directory ?? directory}/${file}`;
  // If only the chain exists, the file was issued, and the key directory is where it is missing.
  const wasIssued = exists(withKeys, context) || readCommittedChain(file, context) !== "";
  return wasIssued ? withKeys : withCertificates;
}

/** An unreadable file exists too. */
function exists(path: string, { host, settings: { from } }: Context): boolean {
  return (host.secret("file", path, from) ?? host.whyUnreadable?.(path, from)) !== undefined;
}

function readPublicFile(path: string, { host, settings }: Context): string | undefined {
  return host.withholdsSecrets === true ? emptyCertificate : host.file(path, settings.from);
}

/** Returns "" if the private file has no committed chain. */
function readCommittedChain(file: string, context: Context): string {
  return readPublicFile(locateCommittedChain(file, context), context) ?? "";
}

function locateCommittedChain(file: string, { settings }: Context): string {
  return `${settings.directory}/${chainFile(file)}`;
}

function reportExtraKeys(path: string, isPublic: boolean, span: Span, { report }: Context): void {
  const words = {
    message: `\`${path}\` has ${isPublic ? "a" : "more than one"} private key`,
    label: "copies this file to the hosts",
    help: `remove ${isPublic ? "the key" : "all keys except the node's own"}; if a CA's key was committed or deployed, replace that CA`,
  };
  report(diagnose(certificatesInvalid, span, words));
}

/** Reports a private file whose deployment would undo a renewal, or might. */
function checkAgainstCommittedChain(file: string, privateText: string, span: Span, context: Context): void {
  const { settings, host, report } = context;
  if (isSuperseded(privateText, readCommittedChain(file, context), host)) {
    const words = {
      message: `the keys in \`${settings.directory}\` are older than the certificates in its .crt files`,
      label: "would undo a renewal",
      help: "copy the keys from the checkout in which they were renewed, or run `mesosc certs --recover`",
    };
    report(diagnose(certificatesInvalid, span, words));
  }
  const chainPath = locateCommittedChain(file, context);
  if (isChainUnreadable(chainPath, privateText, context)) {
    const words = {
      message: `cannot read the certificate in \`${chainPath}\``,
      label: "might undo a renewal",
      help: "restore the file from Git: it shows whether this checkout's key is current",
    };
    report(diagnose(certificatesInvalid, span, words));
  }
}

/** After a renewal in a different checkout, Git updates the .crt file, but not the file with the key. */
function isSuperseded(privateText: string, chain: string, { pem }: CompilerHost): boolean {
  if (pem === undefined || privateText.endsWith(chain)) return false;
  return isNewer(pem.read(chain).certificates, pem.read(privateText).certificates);
}

/** Whether a committed chain exists, but can't be read or has no certificate. */
function isChainUnreadable(path: string, privateText: string, context: Context): boolean {
  const { settings, host } = context;
  const chain = readPublicFile(path, context);
  if (host.pem === undefined) return false;
  if (chain === undefined) return host.whyUnreadable?.(path, settings.from) !== undefined;
  // A chain that matches the private file needs no parsing.
  if (chain !== "" && privateText.endsWith(chain)) return false;
  return host.pem.read(chain).certificates.length === 0;
}

function collectSubjects(clients: readonly Client[], context: Context): CertificateSettings["subjects"] {
  const subjects = new Map<string, string>();
  for (const { name } of clients) {
    const subject = readSubject(name, context);
    if (subject !== undefined) subjects.set(name, subject);
  }
  return subjects;
}

function readSubject(client: string, context: Context): string | undefined {
  if (context.settings.issuer === "mesosc") return certificateSubject(client);
  // A company's CA chooses the subject, so it has to be read from the certificate.
  const chain = context.host.pem?.read(readCommittedChain(certificateFiles.client(client), context));
  return javaSubject(chain?.certificates[0]?.subject);
}

function findUnissued(
  clients: readonly Client[],
  { settings, host, loaded }: Context,
): CertificateSettings["unissued"] {
  if (host.withholdsSecrets === true || loaded.get(certificateFiles.ca)?.kind !== "file") return [];
  const { directory, keys, from } = settings;
  // The directories are only listed, because reading the files would make them inputs of the compile.
  const directories = [directory, keys?.directory ?? directory];
  const present = new Set(directories.flatMap((each) => host.filesBelow?.(`${each}/clients`, from) ?? []));
  return clients.filter(({ name }) => !present.has(`${name}.crt`) && !present.has(`${name}.pem`));
}

function listMissingSecrets(context: Context): readonly MissingSecret[] {
  const [first] = context.missing.values();
  if (first === undefined) return [];
  const diagnostic = diagnoseMissingFiles(first, context);
  const files = [...context.missing.values()].sort((left, right) => (left.path < right.path ? -1 : 1));
  const reasonOf = (file: MissingFile): string | undefined =>
    context.host.withholdsSecrets === true ? undefined : explainUnusable(file, context);
  return files.map((file) => ({ name: `file:${file.path}`, diagnostic, reason: reasonOf(file) }));
}

/** If the first file exists but is unusable, the diagnostic is about that file. Otherwise, it lists all missing files. */
function diagnoseMissingFiles(first: MissingFile, context: Context): Diagnostic {
  const { settings, host, missing } = context;
  const files = [...missing.keys()].sort();
  const reason = explainUnusable(first, context);
  const wereIssued = host.withholdsSecrets !== true && files.some((file) => readCommittedChain(file, context) !== "");
  const label = "requires certificates";
  if (reason !== undefined) {
    const message = `cannot read \`${first.path}\`: ${reason}`;
    const help = "restore the file: it must be a readable PEM file";
    return diagnose(secretMissing, first.span, { message, label, help });
  }
  const { directory, keys } = settings;
  const lacksOnlyKeys = wereIssued && keys !== undefined && !missing.has(certificateFiles.ca);
  const what = lacksOnlyKeys ? `keys in \`${keys.directory}\`` : `certificates in \`${directory}\``;
  const help = wereIssued
    ? "restore the keys from your backup, or fetch them from the hosts with `mesosc certs --recover`"
    : "run `mesosc certs` to issue them; if they were issued elsewhere, copy that directory here";
  return diagnose(secretMissing, first.span, { message: `missing ${what}: ${formatList(files)}`, label, help });
}

/** Undefined if the file doesn't exist. */
function explainUnusable({ text, path }: MissingFile, { host, settings }: Context): string | undefined {
  if (text === undefined) return host.whyUnreadable?.(path, settings.from);
  return text === "" ? "it is empty" : "it is not UTF-8";
}

/** The whole directory counts as one secret. */
function listSecretUses({ settings: { directory, span, from }, loaded }: Context): readonly SecretUse[] {
  return loaded.size > 0 && span.source === from ? [{ name: `file:${directory}`, span }] : [];
}
