// Decides which copy of an ensemble's data loses the fewest writes. Pure: find-copies.ts reads the copies on the hosts.
//
// A zxid orders the transactions of one history, and a data ID, which servers store with their data, names that history. If zk1's
// data (zxid 0x100000063) and its backup (0x100000005) have the ID `a`, and zk2's data has the ID `b`, zk1's data is recommended.
// zk2's is `foreign`, however high its zxid is.

/** A server's current data, data that was moved aside, or a backup. */
export interface DataCopy {
  /** A node's name, or the address of a former server. */
  readonly host: string;
  /** Of the archive, or of the directory with the snapshots. */
  readonly path: string;
  readonly kind: "server" | "aside" | "backup";
  /** The last transaction, other than the empty ones that a restore adds. Undefined if the copy is too damaged to show it. */
  readonly zxid?: bigint | undefined;
  /** Of that transaction, in milliseconds since 1970. */
  readonly time?: number | undefined;
  /** The contents of `mesosc.id`. Imported data and older backups have none. */
  readonly dataId?: string | undefined;
  /** Whether the ID was derived from this ensemble's name. After a rename of the ensemble, its own data lacks this mark too. */
  readonly hasOwnId?: boolean | undefined;
  /** Set for the data of a server that isn't known to be this cluster's, such as one that its package has started. */
  readonly isUnmanaged?: boolean | undefined;
  /** Why ZooKeeper can't use it. */
  readonly damage?: string | undefined;
}

/**
 * - `own`: part of the ensemble's current history.
 * - `replaced`: from before a restore, which has discarded its last writes on purpose.
 * - `foreign`: from a different history.
 * - `unknown`: nothing shows whose data it is.
 */
export type Origin = "own" | "replaced" | "foreign" | "unknown";

export type RankedCopy<T extends DataCopy = DataCopy> = T & { readonly origin: Origin };

export interface Recommendation<T extends DataCopy = DataCopy> {
  /** Newest first. Foreign copies are last, because their transaction IDs aren't comparable. */
  readonly copies: readonly RankedCopy<T>[];
  /** Undefined if no intact copy is known to be the ensemble's. */
  readonly recommended: RankedCopy<T> | undefined;
}

/**
 * Transaction IDs order the copies of one history, also across restores, because each restore begins a later epoch.
 * The executor ranks the members' data by the same rules (fixtures/data-order.json).
 */
export function recommend<T extends DataCopy>(candidates: readonly T[]): Recommendation<T> {
  const originOf = createOriginClassifier(candidates);
  const copies = candidates.map((copy) => ({ ...copy, origin: originOf(copy) })).toSorted(newestFirst);
  return { copies, recommended: copies.find(isUsable) };
}

/** A backup names its ensemble, so one from before a restore is still a last resort. */
export function isUsable({ origin, kind, zxid, damage }: RankedCopy): boolean {
  return (
    zxid !== undefined && damage === undefined && (origin === "own" || (origin === "replaced" && kind === "backup"))
  );
}

export function operandOf({ host, path }: Pick<DataCopy, "host" | "path">): string {
  return `${host}:${path}`;
}

export function epochOf(zxid: bigint): number {
  return Number(zxid >> 32n);
}

/** Restored data has the ID `restore-EPOCH`. 0 for any other ID. */
export function restoreEpochOf(dataId: string | undefined): number {
  return Number(/^restore-(\d+)$/.exec(dataId ?? "")?.[1] ?? 0);
}

/** Among equal copies, an archive needs no packing, and can't change. */
const kindOrder = ["backup", "server", "aside"];

function newestFirst(left: RankedCopy, right: RankedCopy): number {
  return (
    Number(left.origin === "foreign") - Number(right.origin === "foreign") ||
    Number((right.zxid ?? -1n) - (left.zxid ?? -1n)) ||
    kindOrder.indexOf(left.kind) - kindOrder.indexOf(right.kind)
  );
}

/** Determines the ensemble's data ID from its servers and its latest backup, and classifies each copy by it. */
function createOriginClassifier(copies: readonly DataCopy[]): (copy: DataCopy) => Origin {
  const servers = copies.filter(({ kind, isUnmanaged }) => kind === "server" && !isUnmanaged);
  const unmanagedBackups = findUnmanagedBackups(copies);
  const backups = copies.filter((copy) => copy.kind === "backup" && !unmanagedBackups.has(copy));
  // Older backups don't count, because they can be from an earlier history.
  const latestBackup = backups.toSorted((left, right) => (right.time ?? 0) - (left.time ?? 0)).slice(0, 1);
  const currentCopies = [...servers, ...latestBackup];
  const ids = likeliestIds(currentCopies.length > 0 ? currentCopies : copies.filter(({ isUnmanaged }) => !isUnmanaged));
  const [id] = ids;
  const restoreEpoch = restoreEpochOf(id);
  const identified = currentCopies.filter(({ dataId }) => dataId === id);
  // A copy without an ID is compared with these. Servers have the current data, so the backup is used only without any.
  const trusted = identified.some(({ kind }) => kind === "server")
    ? identified.filter(({ kind }) => kind === "server")
    : identified;

  return (copy) => {
    const { kind, dataId, zxid } = copy;
    const isUnmanaged = copy.isUnmanaged === true || unmanagedBackups.has(copy);
    // If several IDs are equally likely, none is known to be the ensemble's.
    if (dataId !== undefined && ids.includes(dataId)) return ids.length === 1 ? "own" : "unknown";
    if (zxid !== undefined && epochOf(zxid) < restoreEpoch && !isUnmanaged) return "replaced";
    // A server that missed the latest restore keeps the ensemble's former ID, even after it has copied the restored data from the
    // leader. Its zxid is then in the restore's epoch, or a later one.
    const isEnsemblesId = copy.hasOwnId === true || restoreEpochOf(dataId) > 0;
    const hasFormerId = isEnsemblesId && restoreEpochOf(dataId) < restoreEpoch;
    const hasCaughtUp = epochOf(zxid ?? 0n) >= restoreEpoch;
    if (hasFormerId && hasCaughtUp) return "own";
    if (dataId !== undefined) return ids.length === 0 ? "unknown" : "foreign";
    // Without an ID, only its time and its zxid can show that the copy is from a different history.
    if (trusted.some((each) => contradicts(each, copy) || contradicts(copy, each))) return "foreign";
    // A new member moves the data of an earlier service aside, which has no ID.
    return isUnmanaged || (kind === "aside" && id !== undefined) ? "unknown" : "own";
  };
}

/**
 * The backups without an ID that may have been taken from an unmanaged server's data, and so are as uncertain as that data. If no
 * copy has an ID, the result is empty: each backup names this ensemble, and there is no better evidence.
 */
function findUnmanagedBackups(copies: readonly DataCopy[]): ReadonlySet<DataCopy> {
  const unidentified = copies.filter(({ dataId }) => dataId === undefined);
  if (unidentified.length === copies.length) return new Set();
  const unmanagedData = unidentified.filter(({ isUnmanaged }) => isUnmanaged);
  return new Set(
    unidentified.filter((copy) => copy.kind === "backup" && unmanagedData.some((data) => mayContinue(data, copy))),
  );
}

/** Whether the data can be a later state of the backup: on the same host, in the same epoch, and not behind it. */
function mayContinue({ host, zxid }: DataCopy, backup: DataCopy): boolean {
  if (host !== backup.host) return false;
  if (zxid === undefined || backup.zxid === undefined) return true;
  return zxid >= backup.zxid && epochOf(zxid) === epochOf(backup.zxid);
}

/** The ID of the latest restore, which a server that missed it lacks, or else the ensemble's own, or else the most frequent ones. */
function likeliestIds(copies: readonly DataCopy[]): readonly string[] {
  const ids = copies.flatMap(({ dataId }) => dataId ?? []);
  const distinct = [...new Set(ids)];
  const ownIds = new Set(copies.filter(({ hasOwnId }) => hasOwnId).map(({ dataId }) => dataId));
  // A restore's epoch is at least the number of seconds since 2020, so it outweighs any count.
  const weigh = (id: string): number =>
    restoreEpochOf(id) || ids.filter((each) => each === id).length + (ownIds.has(id) ? ids.length : 0);
  const highest = Math.max(...distinct.map(weigh));
  return distinct.filter((id) => weigh(id) === highest);
}

/** Each leader dates transactions with its own clock. */
const clockTolerance = 10 * 60 * 1000;

/** In one history, a transaction with a higher ID isn't older. */
function contradicts(lower: DataCopy, higher: DataCopy): boolean {
  if (lower.zxid === undefined || higher.zxid === undefined || lower.zxid >= higher.zxid) return false;
  return lower.time !== undefined && higher.time !== undefined && lower.time > higher.time + clockTolerance;
}
