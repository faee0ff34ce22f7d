// Combines the copies of an ensemble's data (data directories and backups) into an inventory, and recommends one for a restore.
//
// Suppose that zk1 runs without a quorum, and that zk2 and zk3 have lost their data. `mesosc restore` then takes these steps:
//
//     server-hosts.ts         lists the present and former servers   zk1, zk2 and zk3
//     find-copies.ts          lists the copies on each host          on zk1, data up to 0x100000063 and a backup up to 0x100000005
//     recommend.ts            ranks the copies                       both are the ensemble's `own`, and the server's data is newer
//     ensemble-health.ts      does the ensemble need a restore?      it is "down"
//     unfinished-restore.ts   has a restore already begun?           no
//     compare-copies.ts       do the servers' latest copies agree?   no other server has one, so that data is `recommended`
//     copy-advice.ts          what should the operator do?           "Recommended: …, the newest intact copy."
//     lost-writes.ts          what would the chosen copy lose?       for the backup, 94 transactions
//     plan.ts                 plans the restore of the chosen copy
import { groupBy } from "../../../support/group-by.ts";
import { compareCopies, type Comparison } from "./compare-copies.ts";
import { healthOf, type Health } from "./ensemble-health.ts";
import type { FoundCopy, HostCopies, LastRestore, ListedCopy } from "./find-copies.ts";
import { operandOf, recommend, restoreEpochOf } from "./recommend.ts";
import { sourceOf, unfinishedRestore } from "./unfinished-restore.ts";

export interface CopyInventory {
  readonly hosts: readonly HostCopies[];
  readonly health: Health;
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
export function limitIn(copies: readonly ListedCopy[]): string | undefined {
  return copies.find(({ kind, check }) => kind === "server" && check?.verdict === "limited")?.check?.reason;
}

/** Hosts can share their backup directory. */
function withoutShared(copies: readonly FoundCopy[]): readonly FoundCopy[] {
  const same = groupBy(copies, (copy) => (copy.source === undefined ? operandOf(copy) : `${copy.source} ${copy.path}`));
  return [...same.values()].flatMap((each) => each.find(({ damage }) => damage === undefined) ?? each.slice(0, 1));
}
