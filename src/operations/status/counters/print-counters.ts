// Prints what the counters add to the status: the clauses of the verdict, the causes and remedies, and what is unknown.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { counterCodes, type CounterData } from "../counter-codes.ts";
import { wrapRow, wrapTable } from "../../../support/wrap.ts";
import { groupBy } from "../../../support/group-by.ts";
import { unsuppressedProblems, readThresholdViolation, type ClusterStatus, type Problem } from "../status.ts";
import {
  explainUncheckedDigests,
  explainUncheckedLog,
  explainUncheckedLogWrites,
  findUnknownCounters,
} from "./unknown-counters.ts";

interface Group {
  readonly code: string;
  /** `backlog of requests on zk[1..2]` */
  readonly clause: string;
  readonly violations: readonly [CounterData, ...CounterData[]];
}

type Time = "present" | "past";

/** A group for each code. */
function groupViolations(problems: readonly Problem[], time: Time): readonly Group[] {
  return counterCodes.flatMap(({ code, title }) => {
    const [first, ...others] = problems
      .flatMap((each) => (each.diagnostic.code.code === code ? (readThresholdViolation(each) ?? []) : []))
      .filter(({ isPast = false }) => isPast === (time === "past"));
    if (first === undefined) return [];
    const violations = [first, ...others] as const;
    const nodes = joinNames([...new Set(violations.map(({ node }) => node))]);
    return { code, clause: `${title} on ${nodes}${time === "past" ? ", possibly in the past" : ""}`, violations };
  });
}

export function listCounterClauses(problems: readonly Problem[], time: Time): readonly string[] {
  return groupViolations(problems, time).map(({ clause }) => clause);
}

/** A paragraph for each code, with the numbers of all servers, and the remedy for the first one. */
export function printThresholdViolations(
  status: ClusterStatus,
  time: Time,
  palette: Palette,
  width: number,
): readonly string[] {
  return groupViolations(unsuppressedProblems(status), time).map(({ code, clause, violations }) => {
    const [{ cause, remedy }] = violations;
    const numbers = [...groupBy(violations, ({ problem }) => problem)].map(([problem, sameProblem]) => [
      joinNames(sameProblem.map(({ node }) => node)),
      problem,
    ]);
    // Advice that follows from an outdated cluster file can revert a colleague's change.
    const advice = status.isStale === true ? [] : [["remedy", `${remedy}.`]];
    const rows = [...numbers, ["cause", cause], ...advice].map(([name = "", text = ""]) => [
      `  ${name.padEnd(6)}`,
      escapeControls(text),
    ]);
    return [palette.strong(`${clause} (${code}):`), ...wrapTable(rows, width)].join("\n");
  });
}

/** `Not checked: watches and response sizes (add …); heap and disk space (use --ssh).` Empty if everything is known. */
export function printUnknownCounters({ services, source }: ClusterStatus, width: number): string {
  const sampled = services.filter(({ counters }) => counters !== undefined);
  const gaps = sampled.flatMap((status) => {
    const skipped = [
      { subject: "digests", remedy: explainUncheckedDigests(status) },
      { subject: "log stalls", remedy: explainUncheckedLog(status) },
      { subject: "failed log writes", remedy: explainUncheckedLogWrites(status, source) },
    ];
    return [...findUnknownCounters(status, source), ...skipped].flatMap(({ subject, remedy }) =>
      remedy === undefined ? [] : { subject, remedy, node: status.service.node.name },
    );
  });
  const subjects = [...groupBy(gaps, ({ subject, remedy }) => subject + remedy).values()].map((sameGap) => {
    const nodes = [...new Set(sameGap.map(({ node }) => node))];
    const where = sampled.every(({ service }) => nodes.includes(service.node.name)) ? "" : ` on ${joinNames(nodes)}`;
    return { subject: sameGap[0].subject, suffix: `${where} (${sameGap[0].remedy})` };
  });
  const parts = [...groupBy(subjects, ({ suffix }) => suffix)].map(([suffix, sameSuffix]) => {
    // `formatList` would abbreviate a long list.
    const names = sameSuffix.map(({ subject }) => subject).join(", ");
    return names.replace(/, (?!.*,)/, " and ") + suffix;
  });
  return parts.length === 0 ? "" : wrapRow("", escapeControls(`Not checked: ${parts.join("; ")}.`), width).join("\n");
}
