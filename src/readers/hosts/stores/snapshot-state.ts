// Reads a snapshot as the earlier state of a cluster.
import { activeSessions } from "../../../compiler/checks/clients/client-sessions.ts";
import { comparisonSkipped } from "../../../compiler/checks/codes.ts";
import type { Candidate } from "../../../compiler/checks/history.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { readIntactEntries, hasEndLine } from "../../../compiler/emit/snapshot-entries.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { optionsWith } from "../../../compiler/model/option-relations.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import { isUnknownText } from "../../../compiler/record/value.ts";
import type { DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { recordsClients, recoverRecord } from "./snapshot-record.ts";

/**
 * `saved` is the snapshot's text, `path` its name in messages, and `selected` the nodes of a partial snapshot. The result has no
 * owner, so it is compared even if the cluster was renamed, or if no host remains.
 */
export function snapshotState(saved: string, path?: string, selected?: ReadonlySet<string>): Candidate {
  const readEntries = memoizeText(readIntactEntries);
  const text = `${saved.trimEnd()}\n`;
  return {
    origin: { kind: "snapshot", path },
    recover(cluster, targets) {
      const entries = readEntries(text);
      if (entries === undefined) {
        const message = `${path ?? "the snapshot"} was edited, is cut off or has a merge conflict`;
        const help = "restore the snapshot of the deployed version from Git, and then update it";
        return { problem: { code: comparisonSkipped.code, message, help } };
      }
      const record = recoverRecord(entries, cluster, selected, targets);
      const compared = record.nodes.filter(({ name }) => selected?.has(name) !== false);
      const clients = recordsClients(entries) ? [] : activeSessions(cluster).map(({ client }) => client.name);
      const paths = clients.map((name) => `the earlier path of client ${name}`);
      // Without an end line, a node without services may be the trace of a cut.
      const idle = hasEndLine(text)
        ? []
        : compared.filter(({ services }) => services.length === 0).map(({ name }) => name);
      const cut =
        idle.length > 0 || (compared.length === 0 && !hasEndLine(text))
          ? [`any services of ${joinNames(idle) || "the nodes"}`]
          : [];
      const gaps = [...describeUnknown(compared, targets), ...cut, ...paths].map(
        (subject) => `${subject} can't be read from the snapshot, so an unsafe change wouldn't be detected`,
      );
      return { record, gaps };
    },
  };
}

function describeUnknown(nodes: ClusterRecord["nodes"], { daemons }: Targets): readonly string[] {
  const gaps = nodes.flatMap(({ name: node, services }) =>
    services.flatMap(({ name, program, options, id }) => {
      const target = daemons.get(program);
      if (target === undefined) return [];
      const unknown = listGuardedOptions(target).filter((option) => isUnknownText(options[option]));
      const lacksId = target.role === "ensemble" && id === undefined && unknown.length > 0;
      const settings = [...(lacksId ? ["the server ID"] : []), ...unknown.map((option) => `\`${option}\``)];
      return settings.length === 0 ? [] : { node, subject: `${formatList(settings)} of ${name}` };
    }),
  );
  return Array.from(
    groupBy(gaps, ({ subject }) => subject),
    ([subject, group]) => `${subject} on ${joinNames(group.map(({ node }) => node))}`,
  );
}

/** The options whose earlier values the checks read. */
function listGuardedOptions(target: DaemonTarget): readonly string[] {
  const { stateDirectories, statePaths, identity, contracts } = target;
  const all = [
    ...stateDirectories,
    ...statePaths,
    ...identity.map(({ option }) => option),
    ...optionsWith(target, "invalidates").map(({ name }) => name),
    contracts.registration?.principal,
    contracts.registration?.role?.option,
  ];
  return [...new Set(all)].filter((name) => name !== undefined);
}
