// Which servers were in one ensemble before a change: these have the same data.
import { isAddress } from "../../compiler/record/value.ts";
import type { PlannedChange } from "./planned-change.ts";

interface FormerEnsemble {
  /** From the lists of all its members. */
  readonly hosts: ReadonlySet<string>;
  readonly members: readonly PlannedChange[];
}

/** The largest one comes first. Servers were in one ensemble if their lists of servers have one in common. */
export function formerEnsembles(changes: readonly PlannedChange[]): readonly (readonly PlannedChange[])[] {
  let ensembles: readonly FormerEnsemble[] = [];
  for (const change of changes) {
    const hosts = listedServers(change);
    if (hosts.length === 0) continue;
    const overlapping = ensembles.filter((each) => hosts.some((host) => each.hosts.has(host)));
    const merged = {
      hosts: new Set([...hosts, ...overlapping.flatMap((each) => [...each.hosts])]),
      members: [...overlapping.flatMap(({ members }) => members), change],
    };
    ensembles = [...ensembles.filter((each) => !overlapping.includes(each)), merged];
  }
  return ensembles.map(({ members }) => members).toSorted((left, right) => right.length - left.length);
}

/** A single server is its own ensemble. Empty if nobody knows its list. */
function listedServers({ node, former, target }: PlannedChange): readonly string[] {
  if (target.role !== "ensemble") return [];
  const options = Object.entries(former?.options ?? {});
  const isUnknown = options.length === 0 || options.some(([name]) => name === "dynamicConfigFile");
  if (isUnknown) return [];
  const hosts: string[] = [];
  for (const [name, value] of options) if (name.startsWith("server.") && isAddress(value)) hosts.push(value.host);
  // Imported records list node names, and generated ones list addresses.
  return [node, ...hosts];
}
