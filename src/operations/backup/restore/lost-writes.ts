// Which writes a restore loses.
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { formatInstant } from "../../../support/instant.ts";
import { formatAgo } from "../amounts.ts";
import type { CopyInventory } from "./copy-inventory.ts";
import { parseZxid, type FoundCopy, type HostCopies, type ListedCopy } from "./find-copies.ts";
import { epochOf, isUsable, operandOf } from "./recommend.ts";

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

/** The hosts that couldn't be read. A removed server took no part in the last writes. */
export function unreadWarnings(hosts: readonly HostCopies[]): readonly string[] {
  const unread = hosts.filter(({ serverHost, problems }) => problems.length > 0 && serverHost.membership !== "removed");
  if (unread.length === 0) return [];
  const names = joinNames(unread.map(({ serverHost }) => serverHost.host));
  return [`${names} couldn't be read, and may have newer writes. If you can repair that, do so first.`];
}

export function describeTime({ time, ageSeconds = 0 }: FoundCopy): string {
  return time === undefined ? "an unknown time" : `${formatInstant(time)} (${formatAgo(ageSeconds)})`;
}
