// Lists the sets of nodes that a cluster file can name: those of its roles, and those with a label.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { isPasswordKey } from "../../diagnostics/source-passwords.ts";
import type { Cluster } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { allNodes, nameNodes, type NameNodes, type NodeSets } from "../names/name-sets.ts";

/** Omits the fields of data that nothing refers to, because they could be secrets. */
export const nodeSetsOf = memoize(({ nodes, roles, agents }: Cluster): NodeSets => {
  const labels = nodes.flatMap(({ name, settings }) =>
    [...settings.values()]
      .filter(
        ({ key, text, isUnusedData }) => isUnusedData !== true && /^[\w.-]{1,60} [\w.-]{1,60}$/.test(`${key} ${text}`),
      )
      .map(({ key, text }) => ({ name, key, label: `${key} = ${text}` })),
  );
  const byLabel = [...groupBy(labels, ({ label }) => label)].filter(([, [{ key }]]) => !isPasswordKey(key));
  const named = roles
    .filter(({ kind, name }) => kind !== "agents" || (name !== kind && agents.length > 1))
    .sort((left, right) => Number(right.kind === "masters") - Number(left.kind === "masters"));
  const sets: (readonly [string, readonly string[]])[] = [
    ["all agents", agents.flatMap(({ members }) => nodeNames(members))],
    ...named.map(
      (role) => [role.kind === "masters" ? "all masters" : roleTitle(role), nodeNames(role.members)] as const,
    ),
    [allNodes, nodes.map(({ name }) => name)],
    ...byLabel
      .map(([label, own]) => [label, own.map(({ name }) => name)] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  ];
  return new Map(sets.filter(([, own]) => own.length > 1).map(([name, own]) => [name, new Set(own)]));
});

export function nodeNamer(cluster: Cluster): NameNodes {
  return (names) => nameNodes(names, nodeSetsOf(cluster));
}
