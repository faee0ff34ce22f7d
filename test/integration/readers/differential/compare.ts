// Compares the verdicts of mesosc with those of the real parsers, and formats the comparison as a table.
import { inVersionRange } from "../../../../src/compiler/catalog/version.ts";
import { knownCodes } from "../../../../src/compiler/codes.generated.ts";
import type { DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { findOption } from "../../../../src/compiler/link/roles/option-lookup.ts";
import { findNewerSyntax, hasServerId, parseServerValue } from "../../../../src/compiler/record/server-line.ts";
import type { DaemonTarget } from "../../../../src/compiler/targets/target.ts";
import { parseProperties } from "../../../../src/readers/hosts/syntax/properties.ts";
import type { Sample } from "./generate.ts";
import { accepted, versions } from "./real-parser.ts";

export type Findings = DiagnosticsJson["diagnostics"];

export interface Comparison {
  readonly sample: Sample;
  /** Undefined if mesosc ran without `--as`. */
  readonly version: string | undefined;
  /** The results of the parsers that count: one, or those of all plausible versions. */
  readonly parsed: readonly string[];
  /** Whether one of those parsers belongs to a maintained version, and accepts the files. */
  readonly isAcceptedIfMaintained: boolean;
  readonly findings: Findings;
  /** False if the files use something that the stated version lacks, which deserves a warning. */
  readonly fitsVersion: boolean;
}

export type Miss = "silent rejection" | "false error" | "false warning";

/** The codes that are notices in any case, such as a recommended default. They don't report a rejection. */
const commonNotices = new Set(
  [...knownCodes].flatMap(([code, { severity }]) => (severity === "information" ? [code] : [])),
);

export function findMiss(comparison: Comparison): Miss | undefined {
  const {
    sample: { kind },
    parsed,
    isAcceptedIfMaintained,
    findings,
    fitsVersion,
  } = comparison;
  const severity = worstSeverity(findings);
  const rejections = parsed.filter((result) => result !== accepted).length;
  const isAlwaysRejected = rejections === parsed.length;
  if (severity === "error") return isAlwaysRejected || kind.harm !== undefined ? undefined : "false error";
  if (rejections === 0)
    return severity === "warning" && kind.isHarmless === true && fitsVersion ? "false warning" : undefined;
  if (kind.dependsOnHost !== undefined) return undefined;
  // If the rejection depends on an assumed version, a warning is enough. A notice is enough only if a maintained version starts.
  const dependsOnVersion = parsed.length > 1 && (!isAlwaysRejected || kind.acceptedBy !== undefined);
  const isReported =
    severity === "warning" || (isAcceptedIfMaintained && findings.some(({ code }) => !commonNotices.has(code)));
  return isReported && dependsOnVersion ? undefined : "silent rejection";
}

function worstSeverity(findings: Findings): "error" | "warning" | "ok" {
  return (["error", "warning"] as const).find((each) => findings.some(({ severity }) => severity === each)) ?? "ok";
}

/** An option, or the syntax of a server line, shows that the file is not meant for the versions that lack it. */
export function isPlausible(version: string, { text }: Sample, target: DaemonTarget): boolean {
  const lines = [...parseProperties(`${text.cfg}\n${text.dynamic ?? ""}`)].filter(([key]) => hasServerId(key));
  const lacking = lines.flatMap(([, value]) => findNewerSyntax(parseServerValue(value)));
  if (lacking.some((trait) => target.traits[trait]?.some((range) => inVersionRange(range, version)))) return false;
  const keys = text.cfg.match(/^[\w.]+(?==)/gm) ?? [];
  const countKnown = (each: string): number => keys.filter((key) => findOption(target, each, key)).length;
  return countKnown(version) === Math.max(...versions.map(countKnown));
}

export function describeMiss(comparison: Comparison): string {
  const { sample, version = "an unknown version", parsed, findings } = comparison;
  const reported = findings.filter(({ severity }) => severity !== "information");
  return [
    `${findMiss(comparison)} of "${sample.kind.name}" in ${version}`,
    `parser: ${parsed.join("; ")}`,
    `mesosc check ${sample.operand}: ${reported.map(({ severity, message }) => `${severity}: ${message}`).join("; ")}`,
  ].join(" | ");
}

/** One row for each sample. `rows` has the comparisons for `versions`, and then the one for an unknown version. */
export function formatTable(rows: readonly (readonly Comparison[])[]): string {
  const formatCell = (comparison: Comparison): string => {
    const parser = comparison.parsed[0] === accepted ? "accepts" : "rejects";
    const miss = findMiss(comparison);
    const verdict = worstSeverity(comparison.findings) + (miss === undefined ? "" : ` **${miss}**`);
    return comparison.version === undefined ? verdict : `${parser} / ${verdict}`;
  };
  const lines = rows.map((row) => {
    const { name = "", harm, dependsOnHost } = row[0]?.sample.kind ?? {};
    return [name, ...row.map(formatCell), harm ?? dependsOnHost ?? ""];
  });
  const header = ["kind", ...versions.map((version) => `${version} / mesosc`), "unknown version", "remark"];
  return [header, header.map(() => "---"), ...lines].map((cells) => `| ${cells.join(" | ")} |\n`).join("");
}
