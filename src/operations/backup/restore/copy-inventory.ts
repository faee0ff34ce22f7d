// Lists the copies of an ensemble's data (data directories and backups), and decides whether the ensemble needs a restore, from
// which copy, and which writes that loses.
//
// Suppose that zk1 runs without a quorum, and that zk2 and zk3 have lost their data. `mesosc restore` then takes these steps:
//
//     server-hosts.ts   lists the present and former servers   zk1, zk2 and zk3
//     find-copies.ts    lists the copies on each host          on zk1, data up to 0x100000063 and a backup up to 0x100000005
//     recommend.ts      ranks the copies                       both are the ensemble's `own`, and the server's data is newer
//     compare-copies.ts compares the servers' latest copies    no other server has one, so none disagrees
//     this file         determines the ensemble's health       it is "down", so that data is `recommended`
//     plan.ts           plans the restore of the chosen copy
import { formatList, pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { isQuorum, plainQuorum } from "../../../compiler/model/quorum.ts";
import { groupBy } from "../../../support/group-by.ts";
import { formatInstant } from "../../../support/instant.ts";
import { formatAgo } from "../amounts.ts";
import { compareCopies, haveSameData, ownerOf, type Comparison } from "./compare-copies.ts";
import { identifyBackup, parseZxid, type FoundCopy, type HostCopies, type LastRestore } from "./find-copies.ts";
import { epochOf, isUsable, operandOf, recommend, restoreEpochOf, type RankedCopy } from "./recommend.ts";

export type ListedCopy = RankedCopy<FoundCopy>;

export interface CopyInventory {
  readonly hosts: readonly HostCopies[];
  /** `unknown` if a server that doesn't answer may have a quorum, and `split` if there are several leaders. */
  readonly health: "healthy" | "split" | "down" | "unknown";
  /** Newest first. */
  readonly copies: readonly ListedCopy[];
  /** A restore that the same command continues. */
  readonly unfinished: LastRestore | undefined;
  readonly recommended: ListedCopy | undefined;
  readonly comparison: Comparison;
}

export function buildCopyInventory(hosts: readonly HostCopies[]): CopyInventory {
  const { copies, recommended } = recommend(withoutShared(hosts.flatMap((host) => host.copies)));
  const health = healthOf(hosts, copies);
  const unfinished = unfinishedRestore(hosts, copies, health);
  // An unfinished restore continues with the copy that it began with.
  const next = unfinished === undefined ? undefined : sourceOf(unfinished, copies);
  const inventory = { hosts, health, copies };
  // A restore can't finish with a damaged copy, so another one replaces it.
  if (unfinished !== undefined && next?.damage === undefined)
    return { ...inventory, unfinished, recommended: next, comparison: compareCopies([], undefined) };
  // The data that the failed restore has put in place comes from that damaged copy, so it is no candidate.
  const previous = copies.filter(({ dataId }) => restoreEpochOf(dataId) !== unfinished?.epoch);
  const ranked = unfinished === undefined ? { copies, recommended } : recommend(previous);
  const comparison = compareCopies(ranked.copies, ranked.recommended);
  const canHelp = health === "down" && limitIn(copies) === undefined && !comparison.disagrees;
  return { ...inventory, unfinished: undefined, recommended: canHelp ? ranked.recommended : undefined, comparison };
}

/**
 * Why a server can't load its intact data. The verdict "limited" means that a transaction exceeds `jute.maxbuffer`. A restore
 * wouldn't help, because that transaction would stop the ensemble again.
 */
function limitIn(copies: readonly ListedCopy[]): string | undefined {
  return copies.find(({ kind, check }) => kind === "server" && check?.verdict === "limited")?.check?.reason;
}

/** Hosts can share their backup directory. */
function withoutShared(copies: readonly FoundCopy[]): readonly FoundCopy[] {
  const same = groupBy(copies, (copy) => (copy.source === undefined ? operandOf(copy) : `${copy.source} ${copy.path}`));
  return [...same.values()].flatMap((each) => each.find(({ damage }) => damage === undefined) ?? each.slice(0, 1));
}

export function serverCopy(host: HostCopies, copies: readonly ListedCopy[]): ListedCopy | undefined {
  return copies.find((copy) => copy.host === host.serverHost.host && copy.kind === "server");
}

function healthOf(hosts: readonly HostCopies[], copies: readonly ListedCopy[]): CopyInventory["health"] {
  // Only servers with the ensemble's data count. A host that couldn't be read may have it, whereas an empty server doesn't. An
  // unmanaged server, such as one that its package has started, counts only if its data is known to be the ensemble's.
  const members = hosts.filter((host) => {
    const liveData = serverCopy(host, copies);
    return liveData === undefined
      ? host.problems.length > 0
      : liveData.origin !== "foreign" && (!liveData.isUnmanaged || liveData.origin === "own");
  });
  if (members.some(({ state }) => state === "serving")) return leadersIn(hosts).length > 1 ? "split" : "healthy";
  if (hosts.every(({ state }) => state === "unreachable")) return "unknown";
  const possible = members.filter(({ serverHost, state }) => serverHost.membership === "voter" && state !== "stopped");
  const mayServe = areQuorum(possible, votersIn(hosts)) && members.some(({ state }) => state === "unknown");
  return mayServe ? "unknown" : "down";
}

/** A former server may lead a different ensemble. */
function leadersIn(hosts: readonly HostCopies[]): readonly string[] {
  const present = hosts.filter(({ serverHost }) => serverHost.membership !== "removed");
  return present.filter(({ leads }) => leads).map(({ serverHost }) => serverHost.host);
}

function areQuorum(some: readonly HostCopies[], voters: readonly HostCopies[]): boolean {
  const names = (hosts: readonly HostCopies[]): readonly string[] => hosts.map(({ serverHost }) => serverHost.host);
  return isQuorum(voters[0]?.serverHost.weights ?? plainQuorum(names(voters)), names(some));
}

function votersIn(hosts: readonly HostCopies[]): readonly HostCopies[] {
  return hosts.filter(({ serverHost }) => serverHost.membership === "voter");
}

/** The executor's facts.py lists all phases. */
const openPhases = ["stopped", "swapping", "swapped", "started", "withdrawn", "reverting", "reverted"];

function unfinishedRestore(
  hosts: readonly HostCopies[],
  copies: readonly ListedCopy[],
  health: CopyInventory["health"],
): LastRestore | undefined {
  // A restore that is only "staged" has stopped no server, so it begins anew instead of continuing.
  const begun = hosts.flatMap(({ restore }) => (restore === undefined || restore.phase === "staged" ? [] : restore));
  const latest = Math.max(...begun.map(({ epoch }) => epoch));
  const hasServed = copies.some(({ zxid = 0n, origin }) => origin === "own" && epochOf(zxid) >= latest);
  // A restored ensemble that has served, and is down again, has newer data than its archive. A healthy one only needs the
  // restore's last steps.
  if (hasServed && health !== "healthy") return undefined;
  return begun.find(({ epoch, phase }) => epoch === latest && openPhases.includes(phase));
}

/**
 * The copy that a restore began with. Its archive is a backup, or else was packed from a server's directories, with the reason
 * "copy". The restore may since have moved those aside, and a server that was running may have added transactions. So this takes
 * the oldest copy on that node that has all packed transactions, and isn't the restored data itself.
 */
function sourceOf({ epoch, properties }: LastRestore, copies: readonly ListedCopy[]): ListedCopy | undefined {
  if (properties.get("reason") !== "copy") return copies.find(({ source }) => source === identifyBackup(properties));
  const packed = parseZxid(properties.get("zxid")) ?? 0n;
  return copies.findLast(
    ({ host, kind, dataId, zxid = 0n }) =>
      host === properties.get("node") && kind !== "backup" && restoreEpochOf(dataId) !== epoch && zxid >= packed,
  );
}

export function formatZxid(zxid: bigint): string {
  return `0x${zxid.toString(16)}`;
}

function describeTime({ time, ageSeconds = 0 }: FoundCopy): string {
  return time === undefined ? "an unknown time" : `${formatInstant(time)} (${formatAgo(ageSeconds)})`;
}

/** The sentences after the list: what to do, and what the recommended copy lacks. */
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
  const canChoose = copies.some((copy) => copy.origin === "unknown" && isUsable({ ...copy, origin: "own" }));
  if (recommended === undefined)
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

/** The hosts that couldn't be read. A removed server took no part in the last writes. */
function unreadWarnings(hosts: readonly HostCopies[]): readonly string[] {
  const unread = hosts.filter(({ serverHost, problems }) => problems.length > 0 && serverHost.membership !== "removed");
  if (unread.length === 0) return [];
  const names = joinNames(unread.map(({ serverHost }) => serverHost.host));
  return [`${names} couldn't be read, and may have newer writes. If you can repair that, do so first.`];
}

/** What a restore of data up to `zxid` discards, although a host may still have it. */
export function lossWarnings(copyInventory: CopyInventory, zxid: bigint): readonly string[] {
  const { hosts, health, copies, unfinished, comparison } = copyInventory;
  // The operator was warned when this restore began.
  if (unfinished !== undefined && parseZxid(unfinished.properties.get("zxid")) === zxid) return [];
  const newer = copies.filter(
    (copy) => (copy.origin === "own" || copy.origin === "unknown") && (copy.zxid ?? 0n) > zxid,
  );
  const newest = [
    newer.find((copy) => copy.kind !== "backup" && isUsable(copy)),
    newer.find((copy) => copy.kind === "backup" && isUsable(copy)),
  ];
  const describe = (copy: ListedCopy): string => {
    const { zxid: last = 0n, damage, origin } = copy;
    const count =
      epochOf(last) === epochOf(zxid) ? pluralize(Number(last - zxid), "more transaction") : "more transactions";
    const flaw =
      damage === undefined ? (origin === "own" ? "" : ", but may not be this ensemble's") : ", but is damaged";
    return `${operandOf(copy)} is newer${flaw}: it has ${count}, until ${describeTime(copy)}.`;
  };
  const serving = "The ensemble is serving clients. The writes that it acknowledges until it stops are lost too.";
  return [
    ...(comparison.disagrees
      ? ["The copies disagree, so earlier writes that only another side has are lost too."]
      : []),
    ...newer.filter((copy, index) => index === 0 || newest.includes(copy)).map(describe),
    ...(health === "down" ? [] : [health === "unknown" ? serving.replace("is", "may be") : serving]),
    ...(health === "healthy" ? [] : unreadWarnings(hosts)),
  ];
}

/** A copy with writes that its server has acknowledged since `before`, and that data up to `zxid` lacks. */
export function laterWrites(before: CopyInventory, now: CopyInventory, zxid: bigint): ListedCopy | undefined {
  return now.copies.find((copy) => {
    const earlier = before.copies.find(({ host, kind }) => host === copy.host && kind === "server");
    if (earlier?.origin !== "own" || copy.kind === "backup" || copy.dataId !== earlier.dataId) return false;
    // A stopped server has acknowledged nothing. If its damaged copy now shows a higher zxid, more of it has become readable.
    const wasStopped = before.hosts.some(
      ({ serverHost, state }) => serverHost.host === copy.host && state === "stopped",
    );
    if (wasStopped && earlier.damage !== undefined) return false;
    // The server's data is at the same path, or at a new one if it has been moved aside in the meantime.
    const isSameData = copy.path === earlier.path || !before.copies.some((each) => operandOf(each) === operandOf(copy));
    return isSameData && (copy.zxid ?? 0n) > zxid && (copy.zxid ?? 0n) > (earlier.zxid ?? 0n);
  });
}
