// Relates the addresses and server IDs in a log line to the nodes of a cluster.
import { isIPv4 } from "../../../../compiler/catalog/ip-address.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import type { Cluster, Member } from "../../../../compiler/model/cluster.ts";

/** How ZooKeeper names a server: `[myid:1]`, `sid = 2`, `server.3`, `channel to 3`, `for id 3`. */
const serverId = /\b(?:myid|my id|sid|server(?: id)?|channel to|for id) ?[:=.]? ?(\d+)(?![\w.])/gi;

/** `10.0.0.3:3888`, which Java writes as `zk3/10.0.0.3:3888`. The port distinguishes it from a version or a class. */
const endpoint = /([a-z\d][\w.-]{0,253})(?:\/([\d.]+))?:\d+/gi;

/** A paragraph with one sentence for each value. Empty if the line has no values that concern the cluster. */
export function describeValues(line: string, cluster: Cluster | undefined): string {
  if (cluster === undefined) return "";
  const ids = Array.from(line.matchAll(serverId), ([, id]) => Number(id));
  const hosts = Array.from(line.matchAll(endpoint), ([, name = "", address]) => ({ name, address }));
  const sentences = new Set([
    ...ids.flatMap((id) => describeId(id, cluster)),
    ...hosts.flatMap(({ name, address }) => describeHost(name, address, cluster)),
  ]);
  if (sentences.size === 0) return "";
  const items = [...sentences].map((sentence) => `    ${escapeControls(sentence)}\n`);
  return `\nIf the line comes from cluster ${escapeControls(cluster.name)}:\n\n${items.join("")}`;
}

function describeId(id: number, { ensembles }: Cluster): readonly string[] {
  const managed = ensembles.filter(({ members }) => members.length > 0);
  return managed.map(({ name, members }) => {
    const server = members.find((member) => member.id === id);
    if (server === undefined) return `ensemble ${name} has no server ${id}`;
    return `server ${id} of ensemble ${name} is ${describeNode(server)}`;
  });
}

function describeNode({ node: { name, address } }: Member): string {
  return address === undefined ? name : `${name}, at ${address.text}`;
}

/** `resolved` is the address that the host's resolver returned for `name`. */
function describeHost(name: string, resolved: string | undefined, { nodes }: Cluster): readonly string[] {
  const names = [name, resolved];
  const node = nodes.find((each) => names.includes(each.address?.text ?? each.name));
  const address = resolved ?? name;
  if (node !== undefined) return [`${resolved === undefined ? name : `${name}/${resolved}`} is node ${node.name}`];
  // A node that is declared by name can have any IP address, and every host has the local ones.
  const areAllKnown = nodes.every((each) => isIPv4(each.address?.text ?? ""));
  const isLocal = /^(?:127|0)\./.test(address);
  return areAllKnown && isIPv4(address) && !isLocal ? [`${address} is not the address of any node`] : [];
}
