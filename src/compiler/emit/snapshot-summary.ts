// Summarizes the differences between two snapshots in the terms of the cluster: nodes, addresses, services and versions.
import { groupBy } from "../../support/group-by.ts";
import { collapseRanges, joinNames } from "../link/names/collapse-ranges.ts";
import { findPlacements, type Kept, type NodePairing, type SnapshotNode } from "./snapshot-nodes.ts";

export function summarize(pairing: NodePairing): readonly string[] {
  const { removed, added, kept } = pairing;
  return [
    ...describeNodes("removed", removed),
    ...describeNodes("added", added),
    ...describeHosts(kept),
    ...describePlacements(pairing),
    ...describeSoftware(kept),
  ];
}

/** `a[4..5]: added nodes at 10.0.0.[24..25] (debian12), with mesos-agent 1.11.0`. Their files aren't listed. */
function describeNodes(verb: "added" | "removed", nodes: readonly SnapshotNode[]): readonly string[] {
  const groups = groupBy(nodes, (node) => `${node.host.address === undefined} ${listSoftware(node)}`);
  return [...groups.values()].flatMap((same) => {
    const rows = same.map(({ host: { name, address } }) => (address === undefined ? [name] : [name, address]));
    return collapseRanges(rows).map(([names = "", addresses]) => {
      const noun = names.includes("[") ? "nodes" : "node";
      return `${names}: ${verb} ${noun}${addresses === undefined ? "" : ` at ${addresses}`}${listSoftware(same[0])}`;
    });
  });
}

function listSoftware({ os, services }: SnapshotNode): string {
  const names = Array.from(services, (service) => service.join(" "));
  return os === undefined ? "" : ` (${os}), with ${names.sort().join(", ") || "no services"}`;
}

function describeHosts(nodes: readonly Kept[]): readonly string[] {
  const names = nodes
    .map(({ before, after }) => [before.host.name, after.host.name])
    .filter(([from, to]) => from !== to);
  const addresses = nodes
    .filter(({ before, after }) => before.host.address !== after.host.address)
    .map(({ before, after }) => [after.host.name, before.host.address ?? "none", after.host.address ?? "none"]);
  return [
    ...collapseRanges(names).map(([from, to]) => `${from}: renamed to ${to}`),
    ...collapseRanges(addresses).map(([nodeNames, from, to]) => `${nodeNames}: changed address from ${from} to ${to}`),
  ];
}

/** `marathon: moved from m1 to m3`. The lines about added and removed nodes already name their services. */
function describePlacements(pairing: NodePairing): readonly string[] {
  const wholeNodes = new Set([...pairing.removed, ...pairing.added]);
  const list = (nodes: readonly SnapshotNode[]): string => joinNames(nodes.map(({ host }) => host.name));
  return findPlacements(pairing).flatMap(({ service, left, joined }) => {
    if ([...left, ...joined].every((node) => wholeNodes.has(node))) return [];
    if (joined.length === 0) return `${service}: removed from ${list(left)}`;
    const versions = [...new Set(joined.map(({ services }) => services.get(service)))];
    const isSameVersion = versions.every((version) => left.some(({ services }) => services.get(service) === version));
    const change = left.length === 0 ? "added on" : `moved from ${list(left)} to`;
    return `${service}: ${change} ${list(joined)}${isSameVersion ? "" : `, with version ${versions.join(", ")}`}`;
  });
}

function describeSoftware(nodes: readonly Kept[]): readonly string[] {
  const changes = nodes.flatMap(({ before, after }) => {
    const versions = Array.from(after.services, ([service, to]) => {
      return { subject: `${service}: changed version`, from: before.services.get(service), to };
    });
    return [{ subject: "os: changed", from: before.os, to: after.os }, ...versions]
      .filter(({ from, to }) => from !== undefined && from !== to)
      .map(({ subject, from, to }) => ({ node: after.host.name, text: `${subject} from ${from} to ${to}` }));
  });
  return Array.from(
    groupBy(changes, ({ text }) => text),
    ([text, same]) => `${text} on ${joinNames(same.map(({ node }) => node))}`,
  );
}
