// Summarizes the differences between two snapshots in the terms of the cluster: nodes, addresses, services, roles and clients.
import { groupBy, without } from "../../support/group-by.ts";
import { collapseRanges } from "../link/names/collapse-ranges.ts";
import type { Facts } from "./snapshot-facts.ts";
import { findPlacements, type Kept, type NodePairing, type SnapshotNode } from "./snapshot-nodes.ts";
import type { NameNodes } from "../link/names/name-sets.ts";

export function summarize(pairing: NodePairing): readonly string[] {
  const { removed, added, kept, nameNodes } = pairing;
  const before = [...removed, ...kept.map((node) => node.before)];
  const after = [...added, ...kept.map((node) => node.after)];
  const lacksFacts = before.some(({ services }) => services.values().some(hasOnlyVersion));
  return [
    ...(lacksFacts ? ["added the roles and clients, which snapshots of mesosc 0.11 and earlier don't have"] : []),
    ...describeNodes("removed", removed),
    ...describeNodes("added", added),
    ...describeHosts(kept),
    ...describePlacements(pairing),
    ...describeSoftware(kept, nameNodes),
    ...(lacksFacts ? [] : describeClients(before, after)),
    ...describeConsents(before, after),
  ];
}

function hasOnlyVersion(service: Facts): boolean {
  return service.size === 1;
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
  const names = Array.from(services, ([name, facts]) => `${name} ${facts.get("version")}`);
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
  const list = (nodes: readonly SnapshotNode[]): string => pairing.nameNodes(nodes.map(({ host }) => host.name));
  return findPlacements(pairing).flatMap(({ service, left, joined }) => {
    if ([...left, ...joined].every((node) => wholeNodes.has(node))) return [];
    if (joined.length === 0) return `${service}: removed from ${list(left)}`;
    const valuesOf = (key: string, nodes: readonly SnapshotNode[]): ReadonlySet<string> =>
      new Set(nodes.flatMap(({ services }) => services.get(service)?.get(key) ?? []));
    // A new service needs only its version. A moved one has every fact that changes along with the move.
    const news = (left.length === 0 ? ["version"] : ["version", "role", "packaging"]).flatMap((key) => {
      const [from, to] = [valuesOf(key, left), [...valuesOf(key, joined)]];
      return to.every((value) => from.has(value)) ? [] : `${key} ${to.join(", ")}`;
    });
    const change = left.length === 0 ? "added on" : `moved from ${list(left)} to`;
    return `${service}: ${change} ${list(joined)}${news.length === 0 ? "" : `, with ${news.join(" and ")}`}`;
  });
}

function describeSoftware(nodes: readonly Kept[], nameNodes: NameNodes): readonly string[] {
  const changes = nodes.flatMap(({ before, after }) => {
    const services = [...after.services].flatMap(([service, to]) => {
      const from = before.services.get(service) ?? to;
      const keys = hasOnlyVersion(from) ? ["version"] : [...from.keys(), ...to.keys()];
      return describeFacts(service, from, to, keys);
    });
    const os =
      before.os === undefined || before.os === after.os ? [] : [`os: changed from ${before.os} to ${after.os}`];
    const sets = [
      ...without(before.sets, after.sets).map((set) => `${set}: no longer applies`),
      ...without(after.sets, before.sets).map((set) => `${set}: now applies`),
    ];
    return [...os, ...sets, ...services].map((text) => ({ node: after.host.name, text }));
  });
  return Array.from(
    groupBy(changes, ({ text }) => text),
    ([text, same]) => `${text} on ${nameNodes(same.map(({ node }) => node))}`,
  );
}

/** `client kafka: changed path from /kafka to /events`. A client belongs to no node. */
function describeClients(before: readonly SnapshotNode[], after: readonly SnapshotNode[]): readonly string[] {
  const clientsOf = (nodes: readonly SnapshotNode[]) => new Map(nodes.flatMap(({ clients }) => [...clients]));
  const [old, fresh] = [clientsOf(before), clientsOf(after)];
  return [...new Map([...old, ...fresh])].flatMap(([name, facts]) => {
    const from = old.get(name);
    if (from !== undefined && fresh.has(name))
      return describeFacts(`client ${name}`, from, facts, [...from.keys(), ...facts.keys()]);
    const verb = from === undefined ? "added" : "removed";
    return `client ${name}: ${verb}, with path ${facts.get("path")} in ensemble ${facts.get("ensemble")}`;
  });
}

function describeConsents(before: readonly SnapshotNode[], after: readonly SnapshotNode[]): readonly string[] {
  const [old = [], fresh = []] = [before, after].map((nodes) => [
    ...new Set(nodes.flatMap(({ consents }) => consents)),
  ]);
  const describe = (verb: string) => (consent: string) => `allow comment for ${consent.replace(/:.*/, "")}: ${verb}`;
  return [...without(old, fresh).map(describe("removed")), ...without(fresh, old).map(describe("added"))];
}

function describeFacts(subject: string, from: Facts, to: Facts, keys: readonly string[]): readonly string[] {
  return [...new Set(keys)]
    .filter((key) => from.get(key) !== to.get(key))
    .map((key) => `${subject}: changed ${key} from ${from.get(key) ?? "none"} to ${to.get(key) ?? "none"}`);
}
