// Turns the output of the preflight script on each host into findings and verdicts.
import { hostUnreachable } from "./codes.ts";
import type { Node } from "../../compiler/model/cluster.ts";
import type { Span } from "../../compiler/text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { clockOffset, skewAmong, type ClockOffset } from "./clocks.ts";
import { failure, type Failure, type Requirement } from "./requirement.ts";

/** A host, and what running its script returned. */
export interface HostRun {
  readonly node: Node;
  readonly requirements: readonly Requirement[];
  readonly result: ScriptOutput | ScriptFailure;
}

export interface ScriptOutput {
  readonly output: string;
  /** The local times, in milliseconds, between which the script ran. */
  readonly sentAt: number;
  readonly receivedAt: number;
}

export interface ScriptFailure {
  readonly reason: string;
  readonly help: string | undefined;
}

/** A failure whose `{detail}` is filled in. */
export interface PreflightFinding extends Failure {
  readonly service: string | undefined;
  readonly span: Span;
  /** If nothing is known about the requirement: the reason. */
  readonly unknown: string | undefined;
}

export interface HostResult {
  readonly node: Node;
  /** An error makes a host not ready, even if some of its requirements are unknown. */
  readonly verdict: "ready" | "not-ready" | "unknown";
  readonly findings: readonly PreflightFinding[];
}

export function resultsOf(runs: readonly HostRun[]): readonly HostResult[] {
  const reports = runs.map((run) => ({ run, report: "output" in run.result ? parseOutput(run.result) : run.result }));
  const skewOf = skewAmong(reports.flatMap(({ report }) => ("offset" in report ? [report.offset] : [])));
  return reports.map(({ run: { node, requirements }, report }) => {
    const findings =
      "offset" in report
        ? requirements.flatMap((each, id) => findingsFor(each, report.outcomes.get(String(id)), skewOf(report.offset)))
        : [unreachable(node, report)];
    return { node, verdict: verdictOn(findings), findings };
  });
}

interface Outcome {
  readonly word: string;
  readonly detail: string;
}

interface Report {
  readonly outcomes: ReadonlyMap<string, readonly Outcome[]>;
  readonly offset: ClockOffset;
}

function parseOutput({ output, sentAt, receivedAt }: ScriptOutput): Report | ScriptFailure {
  const lines = Array.from(
    output.matchAll(/^preflight (\w+) (\S+) ?(.*)$/gm),
    ([, id = "", word = "", detail = ""]) => ({
      id,
      word,
      detail: detail.trim(),
    }),
  );
  const outcomes = groupBy(lines, ({ id }) => id);
  const begin = Number(outcomes.get("begin")?.[0].word);
  const end = Number(outcomes.get("end")?.[0].word);
  if (!Number.isFinite(begin) || !Number.isFinite(end))
    return { reason: "the script didn't finish", help: "to see why, run the output of `--script` on the host" };
  return { outcomes, offset: clockOffset({ sent: sentAt, begin, end, received: receivedAt }) };
}

const noOutcome: readonly Outcome[] = [{ word: "unknown", detail: "the script gave no result" }];

/** `skew` is that of the host's clock, in milliseconds. */
function findingsFor(requirement: Requirement, reported = noOutcome, skew: number): readonly PreflightFinding[] {
  const { failures, service, span, tolerance = Infinity } = requirement;
  const seconds = Math.abs(skew) / 1000;
  const skewed = { word: "skewed", detail: `${Math.round(seconds)} s ${skew > 0 ? "ahead of" : "behind"}` };
  return (seconds > tolerance ? [skewed] : reported).flatMap(({ word, detail }) => {
    const found = Object.hasOwn(failures, word) ? failures[word] : undefined;
    if (found === undefined) return [];
    const fill = (text: string): string => text.replaceAll("{detail}", () => detail);
    const unknown = word === "unknown" ? detail : undefined;
    return { ...found, message: fill(found.message), remedy: fill(found.remedy), service, span, unknown };
  });
}

function unreachable(
  { address, span }: Node,
  { reason, help = "check that `ssh` can connect" }: ScriptFailure,
): PreflightFinding {
  const found = failure(hostUnreachable, "error", reason, help);
  return { ...found, service: undefined, span: address?.span ?? span, unknown: reason };
}

function verdictOn(findings: readonly PreflightFinding[]): HostResult["verdict"] {
  const open = findings.filter(({ allowed }) => allowed === undefined);
  if (open.some(({ severity, unknown }) => severity === "error" && unknown === undefined)) return "not-ready";
  return open.some(({ unknown }) => unknown !== undefined) ? "unknown" : "ready";
}
