// Names a set of nodes by the cluster's roles and labels, because a list of hosts from an inventory can't be written as ranges.
//
//     the nodes                               their name
//     200 agents                              all agents
//     those, and three masters                all nodes
//     the agents, other than a new one        all agents except ip-10-0-4-17
//     the agents in one rack                  rack = a except all masters
import { joinNames } from "./collapse-ranges.ts";

/** The nodes in each set, by its name. Of two equal sets, the first is preferred. */
export type NodeSets = ReadonlyMap<string, ReadonlySet<string>>;

export const allNodes = "all nodes";

/** The names of sets, and the nodes that none of those has. */
export interface Terms {
  readonly sets: readonly string[];
  readonly nodes: readonly string[];
}

/** Like a selector of a cluster file. */
export interface Selection extends Terms {
  readonly except?: Terms;
}

/** The selection of exactly these nodes that has the fewest terms. */
export function selectionOf(names: readonly string[], sets: NodeSets): Selection {
  const wanted = new Set(names);
  const overlaps = Array.from(sets, ([name, own]) => ({ name, own, shared: own.intersection(wanted).size }));
  overlaps.sort((left, right) => right.shared - left.shared);
  const [inside, outside] = [
    overlaps.filter(({ own, shared }) => shared === own.size),
    overlaps.filter(({ shared }) => shared === 0),
  ];
  const options: Selection[] = [cover(wanted, inside)];
  // Only a few candidates are tried, because there can be hundreds of labels.
  const supersets = overlaps.filter(({ own, shared }) => shared > 0 && shared < own.size);
  supersets.sort((left, right) => right.shared - left.shared || left.own.size - right.own.size);
  for (const { name, own } of supersets.slice(0, 3)) {
    const rest = cover(wanted.difference(own), inside);
    options.push({ ...rest, sets: [name, ...rest.sets], except: cover(own.difference(wanted), outside) });
  }
  const count = ({ sets: own, nodes, except }: Selection): number =>
    own.length + nodes.length + (except ? count(except) : 0);
  return options.reduce((best, option) => (count(option) < count(best) ? option : best));
}

/** Uses each of the candidates that saves a term. */
function cover(wanted: ReadonlySet<string>, candidates: readonly { name: string; own: ReadonlySet<string> }[]): Terms {
  const rest = new Set(wanted);
  const sets: string[] = [];
  for (const { name, own } of candidates.toSorted((left, right) => right.own.size - left.own.size)) {
    const covered = own.intersection(rest);
    if (covered.size < 2) continue;
    sets.push(name);
    for (const node of covered) rest.delete(node);
  }
  return { sets, nodes: [...rest] };
}

export type NameNodes = (names: readonly string[]) => string;

/** A list of this length, such as `m[1..3], a[1..20]`, is as easy to read as a name. */
const shortList = 24;

export function nameNodes(names: readonly string[], sets: NodeSets): string {
  const plain = joinNames(names);
  if (plain.length <= shortList || names.length < 2) return plain;
  const print = (terms: Terms): string => [...terms.sets, joinNames(terms.nodes)].filter(Boolean).join(", ");
  const selection = selectionOf(names, sets);
  const text = print(selection) + (selection.except === undefined ? "" : ` except ${print(selection.except)}`);
  return text.length < plain.length ? text : plain;
}
