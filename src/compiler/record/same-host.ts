// Decides which nodes of two states are the same host, for the checks of changes and for the planner.
//
//     one state         the other          same host?
//     a1 at 10.0.0.1    web at 10.0.0.1    yes: the node was renamed
//     a1 at 10.0.0.1    a1 at 10.0.0.9     no: the host was replaced, so its data may not be there
//     a1 at 10.0.0.1    a1                 yes: without two addresses, only the names can be compared
import { memoize } from "../../support/memoize.ts";
import type { NodeRecord } from "./record.ts";

const indexOf = memoize((nodes: readonly NodeRecord[]) => ({
  byName: new Map(nodes.map((node) => [node.name, node])),
  byHost: new Map(nodes.map((node) => [node.address ?? node.name, node])),
}));

/** The one of `nodes` that is the same host as the node with this name and address in the other state. */
export function findSameHost(
  nodes: readonly NodeRecord[],
  name: string,
  address: string | undefined,
): NodeRecord | undefined {
  const atAddress = indexOf(nodes).byHost.get(address ?? name);
  if (atAddress !== undefined) return atAddress;
  const namesake = findNamesake(nodes, name);
  return address === undefined || namesake?.address === undefined ? namesake : undefined;
}

/** The node with this name, which may be a different host. */
export function findNamesake(nodes: readonly NodeRecord[], name: string): NodeRecord | undefined {
  return indexOf(nodes).byName.get(name);
}
