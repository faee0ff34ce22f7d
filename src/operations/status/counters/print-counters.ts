// Prints what the counters add to the status: the clauses of the verdict, the causes and remedies, and what is unknown.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { counterCodes, type CounterData } from "../../../compiler/record/counter-codes.ts";
import { groupBy } from "../../../support/group-by.ts";
import { openProblems, readExcess, type ClusterStatus } from "../status.ts";
import { wrapRow } from "../../../compiler/text/wrap.ts";
import { findUnknownCounters } from "./unknown-counters.ts";

interface Group {
  readonly code: string;
  /** `a backlog of requests on zk[1..2]` */
  readonly clause: string;
  readonly first: CounterData;
}

/** A group for each code, with the present before the past. */
function groupExcesses(status: ClusterStatus): readonly Group[] {
  const open = openProblems(status);
  const groups = counterCodes.flatMap(({ code, title }) => {
    const found = open.flatMap((each) => (each.diagnostic.code.code === code ? (readExcess(each) ?? []) : []));
    return [...groupBy(found, ({ isPast }) => isPast === true)].map(([isPast, alike]): Group => {
      const nodes = joinNames([...new Set(alike.map(({ node }) => node))]);
      return { code, clause: `${title} on ${nodes}${isPast ? " in the past" : ""}`, first: alike[0] };
    });
  });
  return groups.toSorted((left, right) => Number(left.first.isPast === true) - Number(right.first.isPast === true));
}

export function listCounterClauses(status: ClusterStatus): readonly string[] {
  return groupExcesses(status).map(({ clause }) => clause);
}

/** A paragraph for each finding, with the remedy for the first server that has it. */
export function printCounterAdvice(status: ClusterStatus, palette: Palette, width: number): readonly string[] {
  return groupExcesses(status).map(({ code, clause, first: { cause, remedy, isPast } }) => {
    const rows = isPast ? { cause, "if so": `${remedy}.` } : { cause, remedy: `${remedy}.` };
    const lines = Object.entries(rows).flatMap(([name, text]) => wrapRow(`  ${name.padEnd(7)} `, visible(text), width));
    return [palette.strong(`${clause} (${code}):`), ...lines].join("\n");
  });
}

/** `Not checked: watches and response sizes (add …); heap and disk space (use --ssh).` Empty if everything is known. */
export function printUnknownCounters({ services, from }: ClusterStatus, width: number): string {
  const sampled = services.filter(({ counters }) => counters !== undefined);
  const gaps = sampled.flatMap((status) =>
    findUnknownCounters(status, from).map((gap) => ({ ...gap, node: status.service.node.name })),
  );
  const parts = [...groupBy(gaps, ({ remedy }) => remedy)].map(([remedy, alike]) => {
    const nodes = [...new Set(alike.map(({ node }) => node))];
    const where = sampled.every(({ service }) => nodes.includes(service.node.name)) ? "" : ` on ${joinNames(nodes)}`;
    return `${formatList([...new Set(alike.map(({ subject }) => subject))])}${where} (${remedy})`;
  });
  return parts.length === 0 ? "" : wrapRow("", visible(`Not checked: ${parts.join("; ")}.`), width).join("\n");
}
