// Prints the list of certificates, and the next steps.
import { dirname } from "node:path";
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { formatList, pluralize } from "../../compiler/diagnostics/wording.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import type { CertificateJson, CertsJson } from "./certs-json.ts";
import { rejected } from "./codes.ts";
import { TRUST } from "./layout.ts";
import type { CertificateRow, CertsReport } from "./report.ts";

/** Whether `--check` fails because of this certificate. A CA's dates are reported as a problem instead. */
export function needsAction({ kind, state, pkcs12 }: CertificateJson): boolean {
  return kind !== "ca" && ((state !== "valid" && state !== "unused") || pkcs12?.state === "outdated");
}

export function certsJson(report: CertsReport): CertsJson {
  return { ...report, certificates: report.certificates.map(({ isOwnExpiry: _isOwnExpiry, ...json }) => json) };
}

export function printCertificates({ certificates }: CertsReport, now: number, palette: Palette): string {
  if (certificates.length === 0) return "";
  const rows = certificates.map((each) => {
    const { file, expires } = each;
    const left = expires === null ? "-" : timeLeft(Date.parse(expires) - now);
    return [escapeControls(file), expires?.slice(0, 10) ?? "-", left, escapeControls(statusOf(each))];
  });
  const [head = "", ...lines] = alignColumns([["CERTIFICATE", "EXPIRES", "LEFT", "STATUS"], ...rows]);
  const painted = certificates.map((each, index) =>
    needsAction(each) ? palette.warning(lines[index] ?? "") : lines[index],
  );
  return `${[palette.strong(head), ...painted].join("\n")}\n`;
}

function timeLeft(milliseconds: number): string {
  const hours = milliseconds / 3_600_000;
  if (hours <= 0) return "-";
  if (hours < 2) return `${Math.ceil(hours * 60)}m`;
  return hours < 48 ? `${Math.round(hours)}h` : `${Math.round(hours / 24)}d`;
}

function statusOf({ state, action, reason, isOwnExpiry, request, pkcs12 }: CertificateRow): string {
  const done = action === "requested" ? null : action;
  const stateText = state === "unused" ? "no longer needed" : state.replaceAll("-", " ");
  const words = [done, done !== null && state === "valid" ? null : stateText].filter((word) => word !== null);
  // The expiry has its own column.
  const detail = reason === null || isOwnExpiry === true ? "" : `: ${reason}`;
  return [
    words.join(", ") + detail,
    ...(request === null ? [] : [action === "requested" ? "request written" : "request pending"]),
    ...(pkcs12 === null ? [] : [`PKCS#12 stores ${pkcs12.state}`]),
  ].join("; ");
}

export function printNextSteps(report: CertsJson, mode: "check" | "update" | "recover"): string {
  const check = mode === "check";
  const { directory, certificates, problems } = report;
  const required = certificates.filter(({ kind, state }) => kind !== "ca" && state !== "unused");
  const lines = [...caNotes(report), ...subjectNotes(required), ...changeNotes(required, directory)];
  if (report.strayKeys !== undefined) lines.push(strayNote(report, report.strayKeys));
  const requests = required.filter(({ request }) => request !== null).length;
  // A rejected certificate has its own advice.
  if (requests > 0 && !problems.some(({ code }) => code === rejected.code))
    lines.push(
      `Have your CA sign the ${pluralize(requests, "request")} in ${directory}/requests, then run \`mesosc certs --accept FILE...\`.`,
    );
  const due = required.filter((each) => needsAction(each) && each.request === null).length;
  if (check && due > 0 && problems.length === 0)
    lines.push(`Run \`mesosc certs\` to update ${pluralize(due, "certificate")}.`);
  if (report.trust === "outdated") lines.push(`Run \`mesosc certs\` to update the CAs in ${directory}/${TRUST}.`);
  if (report.trust === "written") lines.push(`The CAs in ${directory}/${TRUST} have changed. Copy it to the clients.`);
  if (required.length === 0) lines.push("No certificates are required, because no role has `tls = true`.");
  const lacksCaKey = report.issuer === "mesosc" && !certificates.some(({ kind, hasKey }) => kind === "ca" && hasKey);
  if (mode === "recover" && lacksCaKey && required.length > 0) lines.push(...lostCaNotes(required));
  if (lines.length + problems.length === 0) lines.push(`The certificates in ${directory} are up to date.`);
  if (certificates.some(({ state }) => state === "unused"))
    lines.push("After the next rollout, you can delete the files that are no longer needed.");
  return lines.map((line) => `${escapeControls(line)}\n`).join("");
}

function caNotes({ directory, keyDirectory, certificates, archive }: CertsJson): readonly string[] {
  const archives = formatList([...new Set([directory, keyDirectory])].map((each) => `${each}/${archive}`));
  const backup = keyDirectory === directory ? "this directory" : `${dirname(dirname(keyDirectory))}/`;
  const added = certificates.filter(({ kind, action }) => kind === "ca" && action !== null);
  return [
    ...added.flatMap(({ action, name, fingerprint }) =>
      action === "issued"
        ? [`Created a CA in ${directory}. Back up ${backup}: Git ignores its keys.`]
        : [`The cluster will trust the root CA "${name}". Verify its SHA-256 fingerprint:`, `  ${fingerprint}`],
    ),
    ...(archive === null ? [] : [`The replaced files are in ${archives}. Keep them until the rollout is complete.`]),
  ];
}

function strayNote(
  { directory, keyDirectory }: CertsJson,
  { files, moved }: NonNullable<CertsJson["strayKeys"]>,
): string {
  const count = pluralize(files.length, "private file");
  return moved
    ? `Moved ${count} from ${directory} to ${keyDirectory}. Back up that directory again.`
    : `${directory} has ${count} that a backup of ${keyDirectory} would miss. Run \`mesosc certs\` to move the keys there.`;
}

function lostCaNotes(required: readonly CertificateJson[]): readonly string[] {
  const isDeployable = required.every((each) => each.kind !== "node" || (each.hasKey && !needsAction(each)));
  return [
    `The hosts don't have the CA's key, which ${isDeployable ? "renewals require. `mesosc apply` works without it" : "the other certificates require"}.`,
    "Unless you can restore it, replace the CA without downtime: run `mesosc certs --new-ca`, and then `mesosc apply`.",
  ];
}

function subjectNotes(required: readonly CertificateJson[]): readonly string[] {
  const renamed = required.filter(({ kind, previousSubject }) => kind === "client" && previousSubject !== null);
  if (renamed.length === 0) return [];
  return [
    "These clients have a new subject, so they will lose access to znodes whose ACLs name the old one:",
    ...renamed.map(({ name, previousSubject, subject }) => `  ${name}: ${previousSubject} → ${subject}`),
    'Before the clients switch certificates, follow "Change a subject" in docs/authentication.md.',
  ];
}

function changeNotes(required: readonly CertificateJson[], directory: string): readonly string[] {
  const changed = required.filter(({ action }) => action !== null && action !== "requested");
  const clients = changed.filter(({ kind }) => kind === "client").map(({ name }) => name);
  const lines = required.flatMap(({ pkcs12 }) =>
    pkcs12?.state === "written"
      ? [`The password of ${pkcs12.keyStore} and ${pkcs12.trustStore} is in ${directory}/${pkcs12.passwordFile}.`]
      : [],
  );
  if (clients.length > 0) lines.push(`A rollout doesn't deliver the certificates of clients: ${formatList(clients)}.`);
  if (changed.some(({ kind }) => kind === "node") && required.every(({ state }) => state !== "missing"))
    lines.push("To deploy the certificates, run `mesosc apply`.");
  return lines;
}
