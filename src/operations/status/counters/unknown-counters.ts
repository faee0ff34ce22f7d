// Finds what `status` couldn't check because a server's two samples lack a counter, and how the user can provide that counter.
//
// Without `--ssh`, the result includes { subject: "heap", remedy: "use `--ssh`" }. If ZooKeeper rejects the command `mntr`, it
// includes { subject: "watches", remedy: "deploy a `4lw.commands.whitelist` with `mntr`" }.
import type { CounterFacts } from "../../../compiler/targets/target.ts";
import { explainSkippedCommit } from "../members/probe-writes.ts";
import { hasSilentLeader } from "../members/silent-leader.ts";
import { hasUnexplainedErrors } from "../problems/verdict.ts";
import { isResponding, type ClusterStatus, type ServiceStatus } from "../status.ts";
import { measureHeap } from "./measure-heap.ts";
import { hasValues, type Samples } from "../probe/counter-sample.ts";
import { findResponseLimit } from "./response-limit.ts";

export interface UnknownCounter {
  readonly subject: "backlog" | "latency" | "watches" | "response sizes" | "heap" | "disk space";
  /** How to enable it, or why that is impossible. */
  readonly remedy: string;
}

/** Empty for a server that has failed its health check, because that failure is reported instead. */
export function findUnknownCounters(status: ServiceStatus, source: ClusterStatus["source"]): readonly UnknownCounter[] {
  const { counters, service } = status;
  const facts = service.member.role.target.status.counters;
  if (counters === undefined || facts?.thresholds === undefined || !isResponding(status)) return [];
  return [...findServerGaps(status, counters, facts), ...findHostGaps(counters, source, facts.thresholds.heapPercent)];
}

/** How to enable the comparison of a server's digests. Undefined if they are compared, or if the server has no peer. */
export function explainUncheckedDigests(status: ServiceStatus): string | undefined {
  const { counters } = status;
  const { target, members } = status.service.member.role;
  const facts = target.status.counters;
  if (counters === undefined || facts?.thresholds === undefined || !isResponding(status) || members.length < 2)
    return undefined;
  if (counters.every(({ values }) => values.digestMismatches === undefined))
    return explainMissingCounter(status, counters, facts);
  return computesDigests(status) ? undefined : "deploy `digest.enabled = true`";
}

/** The counters that the server itself reports. */
function* findServerGaps(status: ServiceStatus, samples: Samples, facts: CounterFacts): Iterable<UnknownCounter> {
  const needs = {
    backlog: "outstanding",
    latency: "latency",
    watches: "watches",
    "response sizes": "largestResponse",
  } as const;
  const remedy = explainMissingCounter(status, samples, facts);
  for (const [subject, name] of Object.entries(needs)) {
    if (samples.some(({ values }) => values[name] === undefined))
      yield { subject: subject as keyof typeof needs, remedy };
  }
  if (findResponseLimit(status) === undefined) yield { subject: "response sizes", remedy: "their limit is unknown" };
}

/** A server without digests reports a counter of 0. */
export function computesDigests({ record }: ServiceStatus): boolean {
  return record.options["digest.enabled"] !== "false" && !record.jvm.includes("-Dzookeeper.digest.enabled=false");
}

/** `asks[0].pages[0]` is the command that requests the counters: `mntr`. */
function explainMissingCounter(status: ServiceStatus, samples: Samples, { asks, whitelist }: CounterFacts): string {
  if (whitelist !== undefined && samples.some(({ isRestricted }) => isRestricted))
    return `deploy a \`${whitelist}\` with \`${asks[0]?.pages[0] ?? ""}\``;
  if (status.probe.leads && hasSilentLeader(status.service) && !samples.some(hasValues))
    return "with `leaderServes = no`, the leader reports no counters";
  // Every version's `mntr` reports the watches. If they are missing although it is permitted, it got no response.
  if (samples.some(({ values }) => values.watches === undefined)) return "no response; raise `--timeout`";
  return "requires a newer version";
}

/**
 * Why a voter's transaction log could be stalled unnoticed; undefined if it was checked. The check needs two counters, and a write
 * that moves them. `report_log` in src/runtime/host/rollout/stalled-log.sh has the same cases.
 */
export function explainUncheckedLog(status: ServiceStatus): string | undefined {
  const { counters, service, isLogStalled } = status;
  const facts = service.member.role.target.status.counters;
  if (counters === undefined || facts?.thresholds === undefined || !isResponding(status)) return undefined;
  if (isLogStalled === true || service.member.observer) return undefined;
  const { logQueued, logDequeued } = counters[1].values;
  if (logQueued === undefined || logDequeued === undefined) return explainMissingCounter(status, counters, facts);
  return explainSkippedCommit(service);
}

/** Why a failed write of a server's transaction log could go unnoticed; undefined if that was checked. */
export function explainUncheckedLogWrites(status: ServiceStatus, source: ClusterStatus["source"]): string | undefined {
  const { counters, service, logWrites } = status;
  const facts = service.member.role.target.status.counters;
  if (counters === undefined || facts?.thresholds === undefined || !isResponding(status)) return undefined;
  if (logWrites !== "unknown") return undefined;
  if (!hasUnexplainedErrors(status)) return explainMissingCounter(status, counters, facts);
  return `the server has had an unrecoverable error; use \`${source === "both" ? "--sudo" : "--ssh"}\``;
}

/** The heap and the disks, which are read over SSH. */
function* findHostGaps(
  samples: Samples,
  source: ClusterStatus["source"],
  heapPercent: number,
): Iterable<UnknownCounter> {
  const hosts = samples.flatMap(({ host }) => host ?? []);
  let access: string | undefined;
  if (hosts.length < samples.length) access = source === "both" ? "SSH failed" : "use `--ssh`";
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
