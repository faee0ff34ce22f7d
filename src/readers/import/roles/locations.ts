// Determines which daemons refer to the same ZooKeeper path or master, whatever names they use for the hosts.
import type { HostName } from "../../records/compare-values.ts";
import { groupBy } from "../../../support/group-by.ts";
import { hostsUsedBy, isLocalOn, locationIn, withoutPort } from "../nodes/host-names.ts";
import type { ImportedMember, ImportedRole } from "./imported-role.ts";

export interface Locator {
  /** An ensemble's name in the results of the other functions. */
  readonly nameOf: (ensemble: ImportedRole) => string;
  /** The ensembles and other hosts that a daemon connects to. */
  readonly hostsOf: (member: ImportedMember) => readonly string[];
  /** The ZooKeeper paths or masters that an option refers to. Daemons that have one in common belong together. */
  readonly placesOf: (member: ImportedMember, option: string) => readonly string[];
}

export function createLocator(ensembles: readonly ImportedRole[], hostName: HostName): Locator {
  const nameOf = ({ name }: ImportedRole): string => `ensemble ${name}`;
  const nodeOf = ({ node }: ImportedMember, host: string): string =>
    isLocalOn(node, host) ? node.name : hostName(host);
  const ensemblesOn = (node: string): readonly string[] => {
    const nodeEnsembles = ensembles.filter(({ servers }) => servers.has(node));
    return nodeEnsembles.length === 0 ? [node] : nodeEnsembles.map(nameOf);
  };
  return {
    nameOf,
    hostsOf: (member) => hostsUsedBy(member.daemon).flatMap((host) => ensemblesOn(nodeOf(member, host))),
    placesOf(member, option) {
      const { target, options } = member.daemon;
      const { servers = [], path } = locationIn(options.get(option)?.text) ?? {};
      const nodes = servers.map((server) => nodeOf(member, withoutPort(server)));
      const isMaster = path === undefined && target.options.get(option)?.type !== "zk-hosts";
      return isMaster ? nodes : nodes.flatMap(ensemblesOn).map((each) => `${each} ${path ?? ""}`);
    },
  };
}

/** Groups the members that have a place in common, directly or through other members. Omits members without a place. */
export function groupByLocation(
  members: readonly ImportedMember[],
  placesOf: (member: ImportedMember) => readonly string[],
): readonly (readonly ImportedMember[])[] {
  const parents = new Map<string, string>();
  const rootOf = (place: string): string => {
    let root = place;
    for (let next = parents.get(root); next !== undefined; next = parents.get(root)) root = next;
    return root;
  };
  const firstPlaces = new Map<ImportedMember, string>();
  for (const member of members) {
    const [first, ...others] = placesOf(member);
    if (first === undefined) continue;
    firstPlaces.set(member, first);
    for (const other of others) if (rootOf(other) !== rootOf(first)) parents.set(rootOf(other), rootOf(first));
  }
  const groups = groupBy(firstPlaces, ([, place]) => rootOf(place));
  return [...groups.values()].map((group) => group.map(([member]) => member));
}
