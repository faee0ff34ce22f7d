// The advice that follows the list of copies.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../../support/group-by.ts";
import { haveSameData, ownerOf } from "./compare-copies.ts";
import { limitIn, type CopyInventory } from "./copy-inventory.ts";
import { areQuorum, leadersIn, serverCopy, votersIn } from "./ensemble-health.ts";
import type { ListedCopy } from "./find-copies.ts";
import { describeTime, unreadWarnings } from "./lost-writes.ts";
import { epochOf, isUsable, operandOf } from "./recommend.ts";

/** What to do, and what the recommended copy lacks. */
export function adviceFor(copyInventory: CopyInventory, service: string): readonly string[] {
  const { health, unfinished, recommended, hosts, copies, comparison } = copyInventory;
  if (unfinished !== undefined) {
    const { properties } = unfinished;
    if (recommended !== undefined)
      return [`To finish the interrupted restore, continue with ${operandOf(recommended)}.`];
    return [
      `The interrupted restore has an archive of ${properties.get("node")} from ${properties.get("time")}, which isn't listed. ` +
        "To finish it, run the same `mesosc restore ARCHIVE` command again.",
    ];
  }
  if (health === "split")
    return [
      `No copy is recommended: ${formatList(leadersIn(hosts))} are leaders, and each can have writes that the others lack.`,
      "If the leader has just changed, run this command again. Otherwise, back up each side before you resync or restore.",
      "`mesosc status --ssh` shows whether their server lists differ.",
      ...unreadWarnings(hosts),
    ];
  const ahead = aheadOfServing(copyInventory);
  if (health === "healthy" && ahead.length > 0)
    return [
      `No copy is recommended: the data on ${joinNames(ahead)} is from a later epoch than the data that the ensemble serves.`,
      "Each side may have writes that the other lacks. Before you resync or restore, see `mesosc explain majority-new`.",
    ];
  if (comparison.disagrees) return adviceForDisagreement(copyInventory);
  if (health === "healthy")
    return [
      "No copy is recommended, because a restore would discard writes.",
      `To repair a single server, run \`mesosc apply --set resync=NODE:${service}\`.`,
      "If a client has damaged the data, choose the newest copy from before that.",
    ];
  if (hosts.every(({ state }) => state === "unreachable"))
    return ["No host can be read. Repair the connection, or run `mesosc restore FILE` with an archive that you have."];
  if (health === "unknown")
    return [
      "No copy is recommended, because the ensemble may be serving. Check it with `mesosc status`, or stop its servers.",
    ];
  const limit = limitIn(copies);
  if (limit !== undefined)
    return [`A restore can't help: ${limit}.`, `Then run \`mesosc apply --set full_restart=${service}\`.`];
  if (recommended === undefined) return adviceWithoutCopy(copyInventory);
  return adviceForCopy(copyInventory, recommended, service);
}

function adviceWithoutCopy({ hosts, copies }: CopyInventory): readonly string[] {
  const canChoose = copies.some((copy) => copy.origin === "unknown" && isUsable({ ...copy, origin: "own" }));
  return [
    copies.length === 0
      ? "No copy was found."
      : "No copy is recommended: none is both intact and known to be this ensemble's.",
    ...(canChoose ? ["If you know which of the intact copies are this ensemble's, choose the newest one."] : []),
    ...unreadWarnings(hosts),
    "If a colleague has added or moved servers, update your checkout, so that their hosts are searched too.",
    "If you keep archives elsewhere, run `mesosc restore FILE` with the newest one.",
    "If the data is lost for good, see `mesosc explain start-empty`.",
  ];
}

function adviceForCopy(
  { hosts, copies, comparison }: CopyInventory,
  recommended: ListedCopy,
  service: string,
): readonly string[] {
  const voters = votersIn(hosts);
  const intact = voters.filter((host) => {
    const liveData = serverCopy(host, copies);
    return liveData !== undefined && isUsable(liveData);
  });
  const damaged = voters.filter((host) => !intact.includes(host));
  const others = damaged.map(({ serverHost }) => serverHost.host);
  const { check } = recommended;
  const uncompared = comparison.compared
    .filter((copy) => copy !== recommended && haveSameData(copy, recommended) === undefined)
    .map(ownerOf);
  const complete =
    uncompared.length === 0
      ? "It has every acknowledged write."
      : "Unless a server has diverged, it has every acknowledged write.";
  return [
    `Recommended: ${operandOf(recommended)}, the newest intact copy.`,
    ...(check?.verdict === "unknown" ? [`Whether ZooKeeper can load it is unknown: ${check.reason}.`] : []),
    ...(uncompared.length > 0
      ? [`It couldn't be compared with the data of ${joinNames([...new Set(uncompared)])}.`]
      : []),
    // Every quorum includes an intact server. That is certain only if the state file confirms who the voters are.
    !areQuorum(damaged, voters) && voters.every(({ serverHost }) => serverHost.isInStateFile)
      ? complete
      : `It ends at ${describeTime(recommended)}. Any later write that only ${formatList(others) || "other servers"} had is lost.`,
    ...(areQuorum(intact, voters)
      ? [
          `A majority still has its data, so first try \`mesosc apply --set full_restart=${service}\`, which needs no restore.`,
        ]
      : []),
  ];
}

function adviceForDisagreement({ health, hosts, comparison }: CopyInventory): readonly string[] {
  const sides = comparison.sides.map(
    (side, index) => `Side ${nameSide(index)} has the data of ${describeOwners(side)}.`,
  );
  return [
    "No copy is recommended, because the copies disagree.",
    ...(sides.length === 0 ? [] : [sides.join(" ")]),
    "Either side can lack acknowledged writes, even if it is newer or has more servers.",
    health === "down"
      ? "Don't start a server yet: the one that is elected can overwrite the data of the others."
      : "While the servers run, `mesosc status` may name the diverged one, which needs only a resync.",
    ...unreadWarnings(hosts),
    "To choose a side, see `mesosc explain restore`.",
  ];
}

/** A server's backup is only named if the server itself isn't on that side. */
function describeOwners(side: readonly ListedCopy[]): string {
  const owners = [...groupBy(side, ownerOf)].map(([owner, own]) =>
    own.every(({ kind }) => kind === "backup") ? `${owner}'s backup` : owner,
  );
  return formatList(owners.toSorted());
}

/** A, B and so on. */
export function nameSide(index: number): string {
  return String.fromCodePoint(65 + index);
}

/** The hosts with a later epoch than every serving one, as when empty servers have elected a leader without them. */
function aheadOfServing({ hosts, copies }: CopyInventory): readonly string[] {
  const servingHosts = new Set(
    hosts.filter(({ state }) => state === "serving").map(({ serverHost }) => serverHost.host),
  );
  const servers = copies.filter(({ kind, origin }) => kind === "server" && origin !== "foreign");
  const served = servers.flatMap(({ host, zxid }) =>
    servingHosts.has(host) && zxid !== undefined ? epochOf(zxid) : [],
  );
  if (served.length === 0) return [];
  const latest = Math.max(...served);
  return servers.filter(({ zxid = 0n }) => epochOf(zxid) > latest).map(({ host }) => host);
}
