// Finds what `status` couldn't check because a server's two samples lack a counter, and how the user can provide that counter.
//
// Without `--ssh`, the result includes { subject: "heap", remedy: "use `--ssh`" }. If ZooKeeper rejects the command `mntr`, it
// includes { subject: "watches", remedy: "deploy a `4lw.commands.whitelist` with `mntr`" }.
import type { CounterFacts } from "../../../compiler/targets/target.ts";
import { isResponding, type ClusterStatus, type ServiceStatus } from "../status.ts";
import { measureHeap } from "./measure-heap.ts";
import type { Samples } from "./sample.ts";
import { findResponseLimit } from "./response-limit.ts";

export interface UnknownCounter {
  readonly subject: "backlog" | "latency" | "watches" | "response sizes" | "heap" | "disk space";
  /** How to enable it, or why that is impossible. */
  readonly remedy: string;
}

/** Empty for a server that has failed its health check, because that failure is reported instead. */
export function findUnknownCounters(status: ServiceStatus, from: ClusterStatus["from"]): readonly UnknownCounter[] {
  const { counters, service } = status;
  const facts = service.member.role.target.status.counters;
  if (counters === undefined || facts?.thresholds === undefined || !isResponding(status)) return [];
  return [...findServerGaps(status, counters, facts), ...findHostGaps(counters, from, facts.thresholds.heapPercent)];
}

/** The counters that the server itself reports. `asks[0].pages[0]` is the command that requests them: `mntr`. */
function* findServerGaps(
  status: ServiceStatus,
  samples: Samples,
  { asks, whitelist }: CounterFacts,
): Iterable<UnknownCounter> {
  const needs = {
    backlog: "outstanding",
    latency: "latency",
    watches: "watches",
    "response sizes": "largestResponse",
  } as const;
  let remedy = "requires a newer version";
  if (whitelist !== undefined && samples.some(({ isRestricted }) => isRestricted))
    remedy = `deploy a \`${whitelist}\` with \`${asks[0]?.pages[0] ?? ""}\``;
  // Every version's `mntr` reports the watches. If they are missing although it is permitted, it got no response.
  else if (samples.some(({ values }) => values.watches === undefined)) remedy = "no response; raise `--timeout`";
  for (const [subject, name] of Object.entries(needs)) {
    if (samples.some(({ values }) => values[name] === undefined))
      yield { subject: subject as keyof typeof needs, remedy };
  }
  if (findResponseLimit(status) === undefined) yield { subject: "response sizes", remedy: "their limit is unknown" };
}

/** The heap and the disks, which are read over SSH. `from` is "both" if `status` has read the hosts and probed the services. */
function* findHostGaps(samples: Samples, from: ClusterStatus["from"], heapPercent: number): Iterable<UnknownCounter> {
  const hosts = samples.flatMap(({ host }) => host ?? []);
  let access: string | undefined;
  if (hosts.length < samples.length) access = from === "both" ? "SSH failed" : "use `--ssh`";
  // The PID is 0 if the server's process wasn't found. Finding another user's process requires root.
  else if (hosts.some(({ pid }) => pid === 0)) access = "use `--sudo`";

  const heap = measureHeap(samples);
  // Only the JVM's hsperfdata file on the host shows whether a heap that looks full has been collected.
  const isInconclusive = heap?.isCollected === false && heap.usedPercent >= heapPercent && access !== undefined;
  if (heap === undefined || isInconclusive)
    yield { subject: "heap", remedy: access ?? "requires the JVM's hsperfdata file, and neither ZGC nor Shenandoah" };
  const [host] = hosts;
  if (host === undefined || host.disks.length === 0 || host.unreadDirectories.length > 0)
    yield { subject: "disk space", remedy: access ?? "a data directory can't be read" };
}
