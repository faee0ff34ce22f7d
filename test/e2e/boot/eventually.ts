// Waits for a condition, and fails with the logs on a timeout.
import { setTimeout as pause } from "node:timers/promises";
import { waitTimeout } from "../../helpers/timeouts.ts";

export interface ProbeResult {
  /** The current state, for the message. */
  readonly seen: string;
  readonly reached: boolean;
}

/** Polls five times per second. On a timeout, rejects with the last state and the logs. */
export async function eventually(
  what: string,
  probe: () => Promise<ProbeResult>,
  logs: () => Promise<string>,
): Promise<void> {
  const end = Date.now() + waitTimeout;
  for (;;) {
    const { seen, reached } = await probe();
    if (reached) return;
    if (Date.now() > end) throw new Error(`timed out waiting for ${what}; last seen: ${seen}\n${await logs()}`);
    await pause(200);
  }
}
