// Prints the problems of each host together, with causes before their consequences.
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { serviceDown, statusUnknown, withRemedy, type DifferenceData } from "../codes.ts";
import { position } from "../../../compiler/text/line-column.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isHealthy, type Problem, type ServiceStatus } from "../status.ts";
import { dependencyOrder } from "../problems/verdict.ts";
import { wrapTable } from "../../../support/wrap.ts";

/** Unhealthy services come first, starting with those that others depend on. One that isn't ready may be waiting for its peers. */
export function causalRank(status: ServiceStatus): number {
  const isWaiting = status.probe.state === "starting" && !status.probe.isStandalone;
  const layer = isHealthy(status) ? dependencyOrder.length : dependencyOrder.indexOf(status.service.member.role.kind);
  return 2 * layer + Number(isWaiting);
}

/** Problems of the cluster as a whole, such as a missing leader, come last. */
function rankOf({ status, diagnostic: { code } }: Problem): number {
  const last = 2 * dependencyOrder.length;
  if (status === undefined) return last + 2;
  const isAboutHealth = code.code === serviceDown.code || code.code === statusUnknown.code;
  return isAboutHealth ? causalRank(status) : last + 1;
}

interface Line {
  readonly node: string | undefined;
  readonly service: string;
  readonly text: string;
  readonly place: string;
}

/** A host is named once. Hosts with the same problems share a row. */
export function printProblems(problems: readonly Problem[], width: number): string {
  const lines = problems.toSorted((left, right) => rankOf(left) - rankOf(right)).map(lineOf);
  const hosts = [...groupBy(lines, ({ node }) => node)].map(([node, nodeLines]) => ({
    node,
    cells: cellsOf(nodeLines),
  }));
  const rows = [...groupBy(hosts, ({ cells }) => JSON.stringify(cells)).values()].flatMap((sameCells) => {
    const names = joinNames(sameCells.map(({ node }) => node));
    return sameCells[0].cells.map((cells, index) => [index === 0 ? names : "", ...cells]);
  });
  const general = lines.filter(({ node }) => node === undefined).map(({ text, place }) => [`${text}  ${place}`]);
  return [...wrapTable(rows, width), ...wrapTable(general, width)].join("\n");
}

/** The services of a host share a line if they have the same problem, as they do if the host is down. */
function cellsOf(lines: readonly Line[]): readonly (readonly string[])[] {
  return [...groupBy(lines, ({ text, place }) => `${text}  ${place}`)].map(([text, sameText]) => [
    [...new Set(sameText.map(({ service }) => service))].join(", "),
    text,
  ]);
}

function lineOf({ status, diagnostic }: Problem): Line {
  // The remedy for a failed probe is a guess, which a known cause replaces.
  const hasCause = status?.probe.state === "unknown" && (status.diagnosis?.cause ?? "unknown") !== "unknown";
  const isReplaced = hasCause && diagnostic.code.code === statusUnknown.code;
  const data = isReplaced ? { ...(diagnostic.data as object), remedy: undefined } : diagnostic.data;
  const { label, message, help } = describe({ ...diagnostic, data });
  const { source, start } = diagnostic.span;
  const { node, service = "" } = diagnostic.data as Partial<DifferenceData>;
  const text = escapeControls(withRemedy(node === undefined ? message : (label ?? message), help));
  return { node, service, text, place: `${source.name}:${String(position(source, start).line)}` };
}
