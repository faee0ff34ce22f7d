// Detects a server that has failed to write its transaction log. It rejoins its ensemble and passes its health check, but its later
// writes exist only in its memory.
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import type { Samples } from "../probe/counter-sample.ts";
import type { Relay } from "../probe/host-connection.ts";
import type { LogWrites } from "../status.ts";

const verdicts: readonly LogWrites[] = ["failed", "suspected", "intact", "unknown"];

/** With access to the server's process, src/runtime/host/lib/log-writes.sh decides, as it does for the gate. */
export async function judgeLogWrites(service: string, samples: Samples, relay: Relay | undefined): Promise<LogWrites> {
  const errors = samples[1].values.unrecoverableErrors ?? samples[0].values.unrecoverableErrors;
  const pid = samples[1].host?.pid ?? 0;
  if (relay !== undefined && pid !== 0) {
    const output = await relay(`service=${quoteShell(service)}\njudge_log_writes ${pid} '${errors ?? ""}'\n`, 30);
    const lines = "reason" in output ? [] : output.stdout.toString().split("\n");
    const verdict = verdicts.find((each) => lines.includes(each));
    if (verdict !== undefined) return verdict;
  }
  if (errors === 0) return "intact";
  return errors !== undefined && hasFailedFlushes(samples) ? "failed" : "unknown";
}

/**
 * Whether more flushes have begun than ended, apart from one that may be in progress. After a full disk, the difference is about
 * 20. It can prove a failure, but not rule one out: a busy server completes further flushes while it prints its counters.
 */
function hasFailedFlushes(samples: Samples): boolean {
  return samples.every(({ values }) => Number(values.flushesBegun) - Number(values.flushesEnded) > 1);
}
