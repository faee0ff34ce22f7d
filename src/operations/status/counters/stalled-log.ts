// Detects a server that no longer writes its transaction log, as with a hung disk. Such a server passes its health check
// while the others have a quorum without it, but it acknowledges no write.
//
// src/runtime/host/rollout/stalled-log.sh has the same rule. test/helpers/stalled-logs.ts has the cases that both must pass.
import { setTimeout as pause } from "node:timers/promises";
import type { Sample } from "../probe/counter-sample.ts";

/** A busy disk can take seconds for one `fsync`. This is also how long the health check of a rollout waits for a write. */
export const stallSeconds = 10;

export interface LogProbe {
  readCounters(): Promise<Sample["values"]>;
  /** Sends a request that every server has to log. */
  write(): Promise<unknown>;
}

/**
 * Whether new requests join the log's queue, and none leaves it for `seconds`. With a hung disk, `logQueued` and
 * `logDequeued` go from 590 and 453 to 592 and 453, and stay there. A missing or reset counter is no evidence by itself.
 *
 * The difference alone proves nothing, because a server discards its queue when it loses its leader. So if no request
 * arrives, this sends one, which a healthy server dequeues at once.
 *
 * A leader drops a follower that acknowledges nothing for `syncLimit` ticks, usually 10 s. That follower then reports no
 * counters, so it also counts as stalled if they vanish after five pauses without progress.
 */
export async function isLogStalled(first: Sample["values"], probe: LogProbe, seconds = stallSeconds): Promise<boolean> {
  if (first.logQueued === undefined || first.logDequeued === undefined) return false;
  if (first.logQueued <= first.logDequeued) return false;
  const deadline = AbortSignal.timeout(1000 * seconds);
  let hasWritten = false;
  let pauses = 0;
  for (;;) {
    const { logQueued, logDequeued } = await probe.readCounters();
    if (logQueued === undefined || logDequeued === undefined) return pauses >= 5;
    if (logDequeued !== first.logDequeued) return false;
    if (logQueued > first.logQueued) {
      if (deadline.aborted) return true;
      await pause(200);
      pauses++;
    } else if (hasWritten) {
      return false;
    } else {
      await probe.write();
      hasWritten = true;
    }
  }
}
