// resources-port-clash: an agent that offers tasks a port that a service on its node uses.
import type { NumberRange } from "../../catalog/types/ranges.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { memoize } from "../../../support/memoize.ts";
import { membersOf, type Cluster, type Setting, membersOn, settingOf } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { type Span, partOf, spanText } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { defaultOffer, offeredPorts, without } from "../../model/network/offered-ports.ts";
import { type Port, portsOfAll } from "../../model/network/ports.ts";
import { spanKey, isWritten } from "../../model/spans.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "resources-port-clash",
  severity: "error",
  existingFiles: {},
  title: "offered port already in use",
  why: `Tasks assume that the ports in an agent's resources are free, but nothing checks that. If a task gets a port that the agent itself, ZooKeeper or Marathon already uses, it cannot bind to it and is restarted on the same or another agent. Because this depends on the assigned port, the task seems to fail at random. An agent without ports in its resources offers 31000 to 32000.

A running agent refuses to restart with different resources, even if it only offers fewer ports. Drain the agent before you change its resources, or move the other service to a port outside the offered range. See \`mesosc explain identity-changed\` for details.`,
  bad: `
agents on a* {
  resources { ports = [5000..6000] }
                       ^^^^^^^^^^ includes 5051
}`,
  good: ["5000..6000", "5000..5050, 5052..6000"],
  *run(cluster) {
    // Report several ports in one range, or one port on many nodes, only once.
    const groups = groupBy(clashesIn(cluster), ({ written, port, range }) =>
      written === undefined ? `${spanKey(port.span)} ${port.port}` : `${spanKey(written)} ${range.first}`,
    );
    for (const group of groups.values()) {
      const [{ agent, written, port, range }] = group;
      const taken = firstOfEach(
        group.map((clash) => clash.port),
        formatUse,
      );
      const numbers = [...new Set(taken.map((use) => use.port))];
      const nodes = [...new Set(nodeNames(group.map((clash) => clash.agent)))];
      const rest = without(range, numbers);
      const isWritten = written !== undefined;
      const related = taken.filter(({ origin }) => isWritten && origin === "written");
      const help = isWritten
        ? `exclude the ports in use: ${spellRanges(rest, written)}`
        : advise`use a different port, or exclude it from the offer: ${assignment(agent.role, ["resources", "ports"], `[${rest}]`)}`;
      yield {
        span: written ?? port.span,
        nodes,
        message: `${formatList(nodes)} ${nodes.length === 1 ? "offers" : "offer"} tasks ${taken.length === 1 ? "a port" : "ports"} already in use: ${formatList(taken.map(formatUse))}${
          isWritten ? "" : `, within the default range ${range.first} to ${range.last}`
        }`,
        label: isWritten ? `includes ${formatList(numbers.map(String))}` : "offered to tasks",
        help,
        helpIfDeployed: advise`${help}; drain a running agent before you change its resources`,
        related: related.map((use) => ({ span: use.span, message: `port ${use.port}` })),
      };
    }
  },
});

/** A string has Mesos' own notation, `5000-6000`. */
function spellRanges(ranges: string, written: Span): string {
  const files = existingFilesAt(written);
  if (files !== undefined) return files.value("resources", ranges);
  if (!/^\d+-\d+$/.test(spanText(written))) return ranges;
  return ranges.replaceAll(/(\d+)(?:\.\.(\d+))?/g, (_, first: string, last: string = first) => `${first}-${last}`);
}

/** The service ports that an agent on the same node offers, each with the range that contains it. */
function* clashesIn(cluster: Cluster) {
  for (const agent of membersOf(cluster.agents)) {
    if (agent.invalidOptions.has("resources")) continue;
    const setting = settingOf(agent, "resources");
    const ranges = setting === undefined ? defaultOffer : rangesIn(setting);
    for (const port of portsOfAll(membersOn(cluster, agent.node))) {
      const range = ranges.find(({ first, last }) => first <= port.port && port.port <= last);
      if (range === undefined) continue;
      const written = isWritten(setting) && ranges !== defaultOffer ? rangeSpan(setting, range) : undefined;
      yield { agent, port, range, written };
    }
  }
}

const rangesIn = memoize(offeredPorts);

function formatUse({ port, purpose, member }: Port): string {
  return `${port} by ${roleTitle(member.role)} (${purpose})`;
}

/** The range in the written resources, as `5000..6000` or `5000-6000`; otherwise the key. */
function rangeSpan({ valueSpan, keySpan }: Setting, { first, last }: NumberRange): Span | undefined {
  if (valueSpan === undefined) return keySpan;
  for (const text of [`${first}..${last}`, `${first}-${last}`]) {
    const at = spanText(valueSpan).indexOf(text);
    if (at >= 0) return partOf(valueSpan, at, at + text.length);
  }
  return keySpan ?? valueSpan;
}
