// The diagnostics about the counters of running servers.
import { declare } from "../../compiler/diagnostics/code.ts";

export interface CounterData {
  readonly service: string;
  readonly node: string;
  /** The measured number, in the unit of `threshold`. */
  readonly value: number;
  readonly threshold: number;
  /** Set if the number covers the whole time since the server's start, so that the problem may have stopped. */
  readonly isPast?: boolean;
  /** A clause with both numbers. */
  readonly problem: string;
  readonly cause: string;
  readonly remedy: string;
}

const wording = {
  message: ({ service, node, problem }: CounterData): string => `${service} on ${node}: ${problem}`,
};

export const logWriteFailed = declare<CounterData>({
  code: "log-write-failed",
  severity: "error",
  title: "failed write of the transaction log",
  why: `The server's process has failed to write its transaction log, usually because the disk was full. Unless its service makes it exit, it rejoins the ensemble, and appends to a log that can't be replayed past the failure. Its later writes exist only in memory, so stopping all servers loses them. The server doesn't count toward the fault tolerance, and \`stop\` and \`apply\` refuse to take the ensemble down. \`mesosc status\` exits with 1.

Repair the disk, wait until the ensemble serves, and run \`mesosc restart zookeeper\`. This is safe even if all servers are affected, because each one copies the missing writes from the leader, which restarts last. If a server can't load its log, or skips a gap in it, the restart stops and prints the command that resyncs that server. Only digests show such a gap, so without them, as before ZooKeeper 3.6, resync each affected server in turn with \`mesosc apply --set resync=NODE:SERVICE\`.

An ensemble's only voter has no peer to copy from. Keep it running until it has begun a new \`log.*\` file and completed a newer snapshot, which takes up to \`snapCount\` writes. Then restart it with \`--set unsafe=true\`.

The evidence is the counter of unrecoverable errors in \`mntr\`, since ZooKeeper 3.6, and the server's text log. An error that the text log doesn't explain, for example because that log was rotated, counts as a failed write.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow log-write-failed a1 restarts tonight"],
  ...wording,
});

export const logStalled = declare<CounterData>({
  code: "log-stalled",
  severity: "error",
  title: "stalled transaction log",
  why: `Requests were waiting for the server's transaction log, and the server took none of them for 10 seconds, or until its leader dropped it. The usual cause is a hung disk. The server still responds, and can even remain the leader, but it acknowledges no write. It therefore doesn't count toward the fault tolerance, and \`apply\`, \`restart\` and \`stop\` don't count it as healthy. \`mesosc status\` exits with 1.

Check the disk of \`dataLogDir\`, or of \`dataDir\` if that isn't set. The server catches up by itself when the disk responds again. To repair the disk, take the server out of service with \`mesosc stop\`. If it is the leader, writes can then pause until the others elect a new one, because a process can't exit while it waits for a disk.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow log-stalled a1 gets a new disk"],
  ...wording,
});

export const gcConstant = declare<CounterData>({
  code: "gc-constant",
  severity: "error",
  title: "constant garbage collection",
  why: `Between two samples, garbage collection paused the server for most of the time, and didn't free the heap. The server can still pass its health check, but its clients see high latency, and may lose their sessions. \`mesosc status\` exits with 1.

Raise \`jvm { heap }\`, and run \`mesosc apply\`. If \`watches-excessive\` is reported too, restart the client that leaks the watches first.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow gc-constant a1 gets more memory tonight"],
  ...wording,
});

export const requestBacklog = declare<CounterData>({
  code: "request-backlog",
  severity: "error",
  title: "backlog of requests",
  why: `For about a second, the server had many requests that it had accepted but not answered. It still passes its health check, but new requests wait behind these. At \`globalOutstandingLimit\`, the server stops reading from its clients. \`mesosc status\` exits with 1.

Usually, one client sends many asynchronous requests without waiting for the responses. Slow that client down. If no client stands out, the disk of the transaction log may be too slow.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow request-backlog a bulk import runs until Friday"],
  ...wording,
});

export const watchesExcessive = declare<CounterData>({
  code: "watches-excessive",
  severity: "warning",
  title: "too many watches",
  why: `Each watch takes a few hundred bytes of the heap until it fires, or until its client disconnects. A client that keeps watching new paths, such as znodes that never appear, eventually fills the heap. This warning doesn't change the exit code of \`mesosc status\`.

Restart that client, and correct it. Restarting the server doesn't help, because the client sets its watches again. If your clients need this many watches, allow the warning.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow watches-excessive each broker watches all topics"],
  ...wording,
});

export const heapFull = declare<CounterData>({
  code: "heap-full",
  severity: "warning",
  title: "nearly full heap",
  why: `The old generation of the heap is nearly full even after a garbage collection. ZooKeeper keeps all znodes and watches there. If they keep growing, the server collects constantly, and then runs out of memory. All servers have the same znodes, so they tend to fail together. This warning doesn't change the exit code of \`mesosc status\`.

Raise \`jvm { heap }\`, and run \`mesosc apply\`. Then delete the znodes that are no longer needed.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow heap-full a1 gets more memory tonight"],
  ...wording,
});

export const diskFilling = declare<CounterData>({
  code: "disk-filling",
  severity: "warning",
  title: "nearly full disk",
  why: `The file system of \`dataDir\` or \`dataLogDir\` has little space left, or few inodes. A server that can't write its transaction log stops serving, and that log can be damaged (\`log-write-failed\`). This warning doesn't change the exit code of \`mesosc status\`.

Enlarge the disk, or delete other files from it. To keep fewer snapshots and logs, set \`autopurge.snapRetainCount = 3\` and \`autopurge.purgeInterval = 1h\`. Deleting them yourself can lose data.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow disk-filling a1 gets a new disk"],
  ...wording,
});

export const serverSlow = declare<CounterData>({
  code: "server-slow",
  severity: "warning",
  title: "high latency",
  why: `A server takes several times as long for a request as the other voters do. The usual causes are packet loss, a slow disk and an overloaded host. This warning doesn't change the exit code of \`mesosc status\`.

\`status\` compares the writes between two samples. If there were too few, or the servers don't report them, it compares the means since each server's start, and labels the warning "possibly in the past". Observers and servers that have just started aren't judged.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow server-slow a3 is in another region"],
  ...wording,
});

export const responseLarge = declare<CounterData>({
  code: "response-large",
  severity: "warning",
  title: "very large response",
  why: `The server has sent a response whose size is near \`jute.maxbuffer\`, or above it. The usual cause is a znode with very many children. A Java client disconnects if a response exceeds its own \`jute.maxbuffer\`, which should equal the server's, and the server logs nothing. This warning doesn't change the exit code of \`mesosc status\`.

Split the znode, or raise \`jute.maxbuffer\` on all servers and clients. The server only reports its largest response since its start, so the warning is labeled "possibly in the past", and remains until the server restarts.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow response-large the queue was emptied on Monday"],
  ...wording,
});

export const digestMismatched = declare<CounterData>({
  code: "digest-mismatched",
  severity: "warning",
  title: "digest mismatches",
  why: `The server has counted transactions after which its data differed from the leader's, but it agrees with the leader now. This warning doesn't change the exit code of \`mesosc status\`, unlike \`data-diverged\`, which reports a present difference.

A few mismatches are normal when a server catches up from a snapshot while clients write, because a snapshot isn't atomic. But the counter doesn't distinguish that from an earlier divergence, in which the wrong data may have replaced the right data. If you haven't repaired a diverged server, and the count is large, check the znodes that your applications have changed recently.

The counter lasts until the server restarts, and a restart can count the same transactions again while it replays the log. To clear the warning, resync the servers one at a time, while few clients write.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow digest-mismatched a1 received a snapshot on Monday"],
  ...wording,
});

/** In the order in which they are reported: first the errors, which mean that data is at risk, or that requests are delayed now. */
export const counterCodes = [
  logWriteFailed,
  logStalled,
  gcConstant,
  requestBacklog,
  watchesExcessive,
  heapFull,
  diskFilling,
  serverSlow,
  responseLarge,
  digestMismatched,
];
