// Prints the results of preflight as text. Hosts with the same finding share an entry.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { pluralize, severityNames } from "../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import { position } from "../../compiler/text/line-column.ts";
import type { Span } from "../../compiler/text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import type { PreflightFinding, HostResult } from "./results.ts";

/** The reason that the script gives for a test that needs root. */
const withoutRoot = "this requires root";

/** More requirements than this that are unknown for the same reason share an entry. */
const listedPerReason = 3;

interface HostFinding extends PreflightFinding {
  readonly node: string;
}

export function printResults(results: readonly HostResult[], palette: Palette): string {
  const all = results.flatMap(({ node, findings }) => findings.map((each) => ({ ...each, node: node.name })));
  const open = all.filter(({ allowed }) => allowed === undefined);
  const byReason = [...groupBy(open, ({ unknown }) => unknown).values()];
  const summarized = byReason.filter(
    (sameReason) => sameReason[0].unknown === withoutRoot || countOf(sameReason) > listedPerReason,
  );
  const reasons = new Set(summarized.map(([{ unknown }]) => unknown));
  const listed = open
    .filter(({ unknown }) => !reasons.has(unknown))
    .toSorted((left, right) => rank(left) - rank(right));
  const groups = groupBy(listed, ({ severity, message, span }) => `${severity} ${message} ${locationOf(span)}`);
  const entries = [...groups.values()].map((sameMessage) =>
    entry(sameMessage[0], sameMessage, locationOf(sameMessage[0].span), palette),
  );
  entries.push(
    ...summarized.map((sameReason) =>
      entry(summaryOf(sameReason[0], countOf(sameReason)), sameReason, undefined, palette),
    ),
  );
  const warnings = [...groups.values()].filter(([{ severity, unknown }]) => severity === "warning" && !unknown).length;
  const counts = [
    ...(warnings > 0 ? [pluralize(warnings, "warning")] : []),
    ...(all.length > open.length ? [pluralize(all.length - open.length, "allowed finding")] : []),
  ];
  const withoutBackups = new Set(open.filter((each) => each.breaksBackups && !each.unknown).map(({ node }) => node));
  const caveat = withoutBackups.size === 0 ? "" : `backups will fail on ${joinNames([...withoutBackups])}`;
  const isReady = results.every(({ verdict }) => verdict === "ready");
  const summary = summarySentence(results) + (caveat && `, ${isReady ? "but" : "and"} ${caveat}`);
  const paint = isReady ? palette.strong : palette.error;
  return [...entries, `${[paint(summary), ...counts].join("; ")}\n`].join("\n");
}

/** The path is the one on the command line, as in other diagnostics. */
function locationOf({ source, start }: Span): string {
  return `${source.uri}:${position(source, start).line}`;
}

/** The same requirement on several hosts counts once. */
function countOf(findings: readonly PreflightFinding[]): number {
  return new Set(findings.map(({ message }) => message)).size;
}

function summaryOf(finding: PreflightFinding, count: number): PreflightFinding {
  const start = `can't check ${pluralize(count, "requirement")}`;
  if (finding.unknown === withoutRoot) return { ...finding, message: `${start} without root`, remedy: "add --sudo" };
  return { ...finding, message: `${start}: ${finding.unknown}`, remedy: "correct that; `--format json` lists them" };
}

/** Errors first, and unknown requirements last. */
function rank({ severity, unknown }: PreflightFinding): number {
  return (unknown === undefined ? 0 : 2) + (severity === "error" ? 0 : 1);
}

function entry(
  finding: PreflightFinding,
  alike: readonly HostFinding[],
  location: string | undefined,
  palette: Palette,
): string {
  const { severity, code, message, remedy } = finding;
  const nodes = joinNames([...new Set(alike.map(({ node }) => node))]);
  const services = [...new Set(alike.flatMap(({ service }) => service ?? []))].join(", ");
  const place =
    location === undefined
      ? ""
      : `  ${palette.frame("-->")} ${escapeControls(location)}${services && ` (${services})`}\n`;
  const title = `${palette[severity](`${severityNames[severity]}[${code}]`)}${palette.strong(`: ${nodes}: ${escapeControls(message)}`)}`;
  return `${title}\n${place}  ${palette.strong("help")}: ${escapeControls(remedy)}\n`;
}

/** `2 of 3 hosts are not ready, 1 is unknown` */
function summarySentence(results: readonly HostResult[]): string {
  const count = (verdict: HostResult["verdict"]): number => results.filter((each) => each.verdict === verdict).length;
  const [notReady, unknown] = [count("not-ready"), count("unknown")];
  const verb = (number: number): string => (number === 1 ? "is" : "are");
  const ofAll = (number: number): string => `${number} of ${pluralize(results.length, "host")} ${verb(number)}`;
  if (notReady > 0) return `${ofAll(notReady)} not ready${unknown > 0 ? `, ${unknown} ${verb(unknown)} unknown` : ""}`;
  if (unknown > 0) return `${ofAll(unknown)} unknown`;
  return results.length === 1 ? "1 host is ready" : `all ${results.length} hosts are ready`;
}
