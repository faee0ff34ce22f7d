// myid-changed: a ZooKeeper server ID that differs from the previous compile.
import { advise, assignment } from "../../diagnostics/advice.ts";
import { replaceText } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Ensemble } from "../../model/cluster.ts";
import { declareChangeCheck } from "../check.ts";
import { addSetting } from "../fixes.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { previousIds } from "./previous.ts";
import { selectorSpan } from "../../model/spans.ts";

export default declareChangeCheck({
  code: "myid-changed",
  severity: "error",
  isNeverForced: true,
  title: "changed ensemble server ID",
  why: `By default, server IDs follow the order of the selector, so adding or removing a node changes the IDs of all nodes after it. This breaks a running ensemble. Members that still have the old files treat a member with a new ID as a different server at the wrong address. During the rollout, two members have the same ID, and the new one exits or keeps running without serving requests. Members with different server lists can even elect two leaders that both accept writes. Each member also stores its votes in its data directory.

mesosc therefore compares the IDs with those in the output directory or the snapshot. Set \`ids\` to pin them. The suggested setting gives each new server an unused ID, which is safe whether the server that it replaces is healthy or dead.`,
  bad: {
    before: "ensemble main on m1, m2, m3",
    "cluster.mesos": `
ensemble main on m1, m3, m2
                 ^^^^^^^^^^ m3 had ID 3, m2 had ID 2`,
  },
  good: ["m1, m3, m2", "m1, m3, m2 { ids = { m1: 1, m3: 3, m2: 2 } }"],
  *compare(cluster, compiled) {
    for (const ensemble of cluster.ensembles) {
      const previous = previousIds(ensemble, cluster, compiled);
      const changes = changedIds(ensemble, previous);
      if (changes.length === 0) continue;
      const map = keptIds(ensemble, previous);
      const written = blockSetting(ensemble, "ids")?.value?.span;
      const each = changes.map(({ node, from, to }) => `${node} from ${from} to ${to}`);
      const hasLabels = ensemble.servers.some(({ idKey }) => idKey === "label");
      yield {
        span: written ?? selectorSpan(ensemble),
        ordered: ensemble,
        message: `the server ${changes.length === 1 ? "ID" : "IDs"} of ensemble ${ensemble.name} would change: ${formatList(each)}`,
        label: changes
          .slice(0, 3)
          .map(({ node, from }) => `${node} had ID ${from}`)
          .join(", "),
        help: advise`to keep the IDs, ${hasLabels ? "correct the labels, or " : ""}set ${assignment(ensemble, "ids", map)}`,
        fix: written === undefined ? addSetting(ensemble, `ids = ${map}`) : replaceText(written, map),
      };
    }
  },
});

interface IdChange {
  readonly node: string;
  readonly from: number;
  readonly to: number;
}

/** `previous` has the earlier IDs by node name. */
function changedIds({ servers }: Ensemble, previous: ReadonlyMap<string, number>): readonly IdChange[] {
  return servers.flatMap(({ id, member }) => {
    const node = member?.node.name ?? "";
    const from = previous.get(node);
    return from === undefined || id === undefined || from === id ? [] : [{ node, from, to: id }];
  });
}

/**
 * A value for `ids` in which each member has its previous ID. A new member gets an ID above the highest, because a gap may be
 * a retired server's, unless `ids` already gives it an unused one. After z1 = 1 and z2 = 3, it is `{ z1: 1, z2: 3, z3: 4 }`.
 * Without previous IDs, every member keeps its current one.
 */
export function keptIds(ensemble: Ensemble, previous: ReadonlyMap<string, number>): string {
  // A session ID contains only the low byte of the server's ID, so that byte must be unique. After 254, the search restarts at 1.
  const taken = new Set(Array.from(previous.values(), (id) => id % 256));
  let free = (Math.max(0, ...taken) % 254) + 1;
  const highest = Math.max(-1, ...previous.values());
  const entries = ensemble.servers.flatMap(({ id, idKey, member }) => {
    if (member === undefined) return [];
    let kept = previous.get(member.node.name);
    if (id !== undefined && !taken.has(id % 256) && (id > highest || idKey !== undefined)) kept ??= id;
    while (kept === undefined && taken.has(free)) free++;
    kept ??= free;
    taken.add(kept % 256);
    const { name, address } = member.node;
    // If the nodes get their addresses from an external list, by position, a name moves to another host when that list changes.
    // The address is then the stable key.
    return [`${address?.matchedBy === "position" ? `"${address.text}"` : name}: ${kept}`];
  });
  return `{ ${entries.join(", ")} }`;
}
