// Finds the members of a cluster that its configuration mentions, but whose files weren't provided.
import { compareNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { hostsUsedBy, isLocalOn } from "../nodes/host-names.ts";
import type { ImportedCluster } from "./infer-roles.ts";

/** Returns one name or address for each host, as the configuration has it. */
export function otherMembersOf({ nodes, absent, hostName }: ImportedCluster): readonly string[] {
  const given = new Set(nodes.map(({ name }) => name).filter((name) => !absent.has(name)));
  const byNode = new Map<string, string>();
  for (const { name, address = name } of nodes) if (absent.has(name)) byNode.set(name, address);
  for (const node of nodes) {
    for (const host of node.daemons.flatMap(hostsUsedBy)) {
      const name = hostName(host);
      if (!isLocalOn(node, host) && !given.has(name) && !byNode.has(name)) byNode.set(name, host);
    }
  }
  return [...byNode.values()].sort(compareNames);
}
