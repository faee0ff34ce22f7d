// Uses repeated samples to determine whether a ZooKeeper server and its leader share one history.
import { epochOf } from "../../backup/restore/recommend.ts";
import type { ProbeResult } from "../probe/probe-result.ts";

/** A server's position in its transaction history. */
export interface Position {
  readonly zxid: bigint;
  /** Undefined if the server doesn't report it, or if the two servers count differently. */
  readonly znodes: number | undefined;
}

/** The server was read first, and the leader after it. */
export interface Sample {
  readonly server: Position;
  readonly leader: Position;
}

export function zxidOf({ facts: { transaction } }: ProbeResult): bigint | undefined {
  return typeof transaction === "string" && /^0x[0-9a-f]+$/.test(transaction) ? BigInt(transaction) : undefined;
}

/** A new leader reports its epoch with a counter of 0. Until the next write, its followers can report the previous zxid. */
function hasWritten({ zxid }: Position): boolean {
  return zxid !== BigInt(epochOf(zxid)) << 32n;
}

/** Whether the two servers have passed through the same zxids with the same numbers of znodes, so no more samples are needed. */
export function agree(samples: readonly Sample[]): boolean {
  const [first] = samples;
  const last = samples.at(-1);
  if (first === undefined || last === undefined) return false;
  const hasCaughtUp = last.server.zxid >= first.leader.zxid || !hasWritten(last.leader);
  return hasCaughtUp && first.server.zxid <= last.leader.zxid && !countsDiffer(samples);
}

/**
 * Why the samples can't come from one history; undefined if they can. They all have the same leader and epoch. Under write load,
 * a server lags behind and the number of znodes changes, so neither proves anything in a single sample.
 */
export function divergence(samples: readonly Sample[]): string | undefined {
  const [first] = samples;
  const middle = samples[Math.floor(samples.length / 2)];
  const last = samples.at(-1);
  if (first === undefined || middle === undefined || last === undefined) return undefined;
  const { server, leader } = last;
  const zxids = `0x${server.zxid.toString(16)}, the leader's is 0x${leader.zxid.toString(16)}`;
  if (first.server.zxid > leader.zxid) return `its zxid is ahead, at ${zxids}`;
  if (hasWritten(first.leader) && server.zxid < first.leader.zxid) {
    if (epochOf(server.zxid) !== epochOf(leader.zxid)) return `its zxid is from another epoch, ${zxids}`;
    const isIdle = first.server.zxid === server.zxid && first.leader.zxid === leader.zxid;
    return isIdle ? `its zxid stays at ${zxids}` : undefined;
  }
  const overlaps = middle.server.zxid >= first.leader.zxid || !hasWritten(leader);
  if (!overlaps || !countsDiffer(samples)) return undefined;
  return `it has ${String(server.znodes)} znodes, the leader has ${String(leader.znodes)}`;
}

/** Whether every count of one server is below every count of the other. */
function countsDiffer(samples: readonly Sample[]): boolean {
  const serverCounts = samples.flatMap(({ server }) => server.znodes ?? []);
  const leaders = samples.flatMap(({ leader }) => leader.znodes ?? []);
  if (serverCounts.length < samples.length || leaders.length < samples.length) return false;
  return Math.max(...serverCounts) < Math.min(...leaders) || Math.min(...serverCounts) > Math.max(...leaders);
}
