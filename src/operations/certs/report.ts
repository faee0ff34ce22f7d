// Describes the certificate directory after a run.
//
// The inventory has the trusted CAs, and an entry for each certificate that the cluster requires. The report has a row for each,
// such as `{ kind: "node", name: "zk1", file: "nodes/zk1.pem", state: "valid", hasKey: true, … }`, and for each leftover file.
// A certification path (`pathOf`) is a certificate followed by its issuers.
import { expiryOf } from "../../support/pem.ts";
import { certificateFiles } from "../../compiler/model/tls/certificates.ts";
import { formatSubject } from "../../support/subject.ts";
import { tryTo } from "../../support/try-to.ts";
import { assess, assessDates, namesIn, shortName, type Certificates, type Assessment } from "./assess.ts";
import type { CertificateJson, CertsJson } from "./certs-json.ts";
import { issuedFiles, pathOf, readChain, type Entry, type Inventory } from "./inventory.ts";
import { relatedFilesOf } from "./layout.ts";

/** The JSON report, and what only the text needs. */
export interface CertsReport extends CertsJson {
  readonly certificates: readonly CertificateRow[];
}

export type CertificateRow = CertificateJson & Pick<Assessment, "isOwnExpiry">;

/**
 * With `check`, the run has written nothing, so the report says what is outdated. `archive` is the directory with the files that
 * the run replaced, `strayKeys` are private files outside secrets/, and `changesTrust` is about the clients' trust.pem.
 */
export function reportOf(inventory: Inventory, check: boolean): CertsReport {
  const { cluster, directory, policy, entries, archive = null, problems, strayKeys } = inventory;
  const changed = check ? "outdated" : "written";
  return {
    cluster,
    directory: directory.displayPath(),
    keyDirectory: directory.shownPath(directory.keyRoot),
    ...(strayKeys.length > 0 && { strayKeys: { files: strayKeys, moved: !check } }),
    issuer: policy.issuer,
    certificates: [
      ...caRows(inventory),
      ...entries.map((entry) => entryRow(entry, inventory)),
      ...unusedRows(inventory),
    ],
    trust: inventory.changesTrust === true && entries.length > 0 ? changed : "current",
    archive: check ? null : archive,
    problems: problems.map(({ code, message, help = null }) => ({ code, message, help })),
  };
}

type Identity = Pick<CertificateJson, "kind" | "name" | "file" | "state" | "hasKey">;

function row(identity: Identity, path: Certificates): CertificateJson {
  const [leaf] = path;
  return {
    ...identity,
    action: null,
    reason: null,
    expires: leaf === undefined ? null : new Date(expiryOf(path)).toISOString(),
    fingerprint: leaf?.fingerprint256 ?? null,
    subject: leaf === undefined ? null : formatSubject(leaf.subject),
    previousSubject: null,
    names: leaf === undefined ? [] : namesIn(leaf),
    request: null,
    pkcs12: null,
  };
}

function caRows({ trusted, added = [], policy, directory, entries }: Inventory): readonly CertificateJson[] {
  const action = policy.issuer === "external" ? "accepted" : "issued";
  return trusted.map((ca) => {
    const state = entries.length === 0 ? "unused" : assessDates([ca], policy).state;
    // There is only one ca.key. If ca.pem has several CAs, the key is attributed to one that has signed a current certificate.
    const isIssuer = trusted.length === 1 || entries.some(({ chain }) => chain[0]?.checkIssued(ca));
    const hasKey = isIssuer && directory.has(certificateFiles.caKey);
    const identity = { kind: "ca", name: shortName(ca.subject), file: certificateFiles.ca, state, hasKey } as const;
    return { ...row(identity, [ca]), action: added.includes(ca) ? action : null };
  });
}

function entryRow(entry: Entry, inventory: Inventory): CertificateRow {
  const { directory, trusted, policy } = inventory;
  const { kind, name, file } = entry.required;
  const path = pathOf(entry, inventory);
  const { state, reason, isOwnExpiry = false } = assess(entry.required, path, trusted, policy);
  const { request } = relatedFilesOf(file);
  const { replaced } = entry;
  return {
    ...row({ kind, name, file, state, hasKey: entry.key !== undefined }, path),
    previousSubject:
      replaced === undefined || replaced.subject === path[0]?.subject ? null : formatSubject(replaced.subject),
    action: entry.action ?? null,
    reason: entry.reason === undefined ? (reason ?? null) : `the old certificate ${entry.reason}`,
    isOwnExpiry: isOwnExpiry && entry.reason === undefined,
    request: policy.issuer === "external" && directory.has(request) ? request : null,
    pkcs12: entry.stores ?? null,
  };
}

function unusedRows({ directory, entries }: Inventory): readonly CertificateJson[] {
  const requests = ["nodes", "clients"].flatMap((folder) => directory.list(`requests/${folder}`));
  const all = [...issuedFiles(directory), ...requests.filter((file) => file.endsWith(".csr"))];
  // Each certificate is listed once, by the name of its .pem file, even if only its .crt file or its request exists.
  const files = new Set(all.map((file) => file.replace(/^requests\//, "").replace(/\.(?:crt|csr)$/, ".pem")));
  for (const { required } of entries) files.delete(required.file);
  return [...files].flatMap((file) => {
    // Outside nodes/ and clients/, there is only mesosc.pem, with which mesosc itself connects to the servers.
    const [, kind = "mesosc", name] = /^(?:(node|client)s\/)?(.+)\.pem$/.exec(file) ?? [];
    if (name === undefined) return [];
    const hasKey = directory.has(file);
    // The .pem file has the key and the certificates. A checkout without keys has only the .crt file.
    const { chain: crtFile, request } = relatedFilesOf(file);
    const path = tryTo(() => readChain(directory, hasKey ? file : crtFile));
    return {
      ...row({ kind: kind as Identity["kind"], name, file, state: "unused", hasKey }, path ?? []),
      reason: path === undefined ? "can't be read" : null,
      request: directory.has(request) ? request : null,
    };
  });
}
