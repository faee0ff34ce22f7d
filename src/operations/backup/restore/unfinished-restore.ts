// Finds a restore that was interrupted, and the copy with which it has to continue.
import type { Health } from "./ensemble-health.ts";
import { identifyBackup, parseZxid, type HostCopies, type LastRestore, type ListedCopy } from "./find-copies.ts";
import { epochOf, restoreEpochOf } from "./recommend.ts";

/** The executor's facts.py lists all phases. */
const openPhases = ["stopped", "swapping", "swapped", "started", "withdrawn", "reverting", "reverted"];

export function unfinishedRestore(
  hosts: readonly HostCopies[],
  copies: readonly ListedCopy[],
  health: Health,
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
export function sourceOf({ epoch, properties }: LastRestore, copies: readonly ListedCopy[]): ListedCopy | undefined {
  if (properties.get("reason") !== "copy") return copies.find(({ source }) => source === identifyBackup(properties));
  const packed = parseZxid(properties.get("zxid")) ?? 0n;
  return copies.findLast(
    ({ host, kind, dataId, zxid = 0n }) =>
      host === properties.get("node") && kind !== "backup" && restoreEpochOf(dataId) !== epoch && zxid >= packed,
  );
}
