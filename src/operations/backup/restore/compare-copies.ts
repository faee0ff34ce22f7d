// Decides whether the servers' latest copies have the same data. It never decides which is right: a server that lacks writes can
// have the highest zxid, and can pass its data on to a majority.
//
// There are two kinds of evidence. A copy has a `mismatch` if its data differs from a digest in its own log. The leader's copy
// never has one, and a later snapshot hides it. So two copies are also compared by their fingerprints at the older one's last zxid:
//
//     copy   last zxid     fingerprint at 0x500000004   at 0x500000006   side
//     zk2    0x500000006   7a                           7b               A
//     zk1    0x500000004   c3                           -                B
//     zk3    0x500000004   c3                           -                B
import { groupBy } from "../../../support/group-by.ts";
import type { FoundCopy } from "./find-copies.ts";
import { isUsable, type RankedCopy } from "./recommend.ts";

type Copy = RankedCopy<FoundCopy>;

export interface Comparison {
  /** The copies that have to be loaded to compare them, newest first. */
  readonly compared: readonly Copy[];
  readonly disagrees: boolean;
  /** Empty unless the copies disagree. The copies of one side have the same data. A copy is omitted if its side is unknown. */
  readonly sides: readonly (readonly Copy[])[];
}

/** `copies` are sorted newest first, and `best` is the one that would be recommended. */
export function compareCopies(copies: readonly Copy[], best: Copy | undefined): Comparison {
  const usable = copies.filter((copy) => isUsable(copy) && copy.origin === best?.origin);
  const byServer = [...groupBy(usable, ownerOf).values()];
  const lastBackups = byServer.flatMap((own) => own.find(({ kind }) => kind === "backup") ?? []);
  // Data that was moved aside doesn't count, because a resync has replaced it on purpose.
  const latest = byServer.map(
    (own) => own.find(({ kind }) => kind === "server") ?? own.find((each) => lastBackups.includes(each)),
  );
  // A server may have copied the leader's data since its last backup, which is then all that remains of the other side.
  const mismatched = lastBackups.filter(({ mismatch }) => mismatch !== undefined);
  const compared = usable.filter((copy) =>
    [best, ...latest, ...mismatched].some((each) => each?.host === copy.host && each.path === copy.path),
  );
  const disagrees = compared.some(
    (copy) => copy.mismatch !== undefined || compared.some((other) => haveSameData(copy, other) === false),
  );
  return { compared, disagrees, sides: disagrees ? findSides(compared) : [] };
}

/** The server whose data a copy is. */
export function ownerOf({ node, host }: Copy): string {
  return node ?? host;
}

/** Undefined if that is unknown: a copy wasn't loaded, or the newer one can't be loaded as it was at the older one's last zxid. */
export function haveSameData(left: Copy, right: Copy): boolean | undefined {
  const [leftZxid, rightZxid] = [left.zxid ?? 0n, right.zxid ?? 0n];
  const zxid = leftZxid < rightZxid ? leftZxid : rightZxid;
  const [first, second] = [left.check?.fingerprints.get(zxid), right.check?.fingerprints.get(zxid)];
  return first === undefined || second === undefined ? undefined : first === second;
}

function findSides(copies: readonly Copy[]): readonly (readonly Copy[])[] {
  const sides: Copy[][] = [];
  for (const copy of copies) {
    const differsFrom = (side: readonly Copy[]): boolean => side.some((each) => haveSameData(copy, each) === false);
    const possible = sides.filter((side) => !differsFrom(side));
    const [side, ...others] = possible.filter((members) => members.some((each) => haveSameData(copy, each)));
    const isCompared = copies.some((other) => other !== copy && haveSameData(copy, other) !== undefined);
    // A copy from before the disagreement fits several sides.
    if (side !== undefined && others.length === 0) side.push(copy);
    else if (possible.length === 0 && isCompared) sides.push([copy]);
  }
  return sides;
}
