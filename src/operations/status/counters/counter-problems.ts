// Compares the counters of each server with the thresholds of its target.
//
// `Samples` is a pair of readings, about a second apart, and `measureGrowth` is a counter's increase between them. If a ZooKeeper
// server has 400 and then 380 outstanding requests, `withCounterProblems` adds the problem `request-backlog`. A problem `isPast`
// if its number covers the whole time since the server's start, so that the cause may be over.
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isOnlyVoter } from "../../../compiler/model/backup.ts";
import * as codes from "../counter-codes.ts";
import type { CounterThresholds } from "../../../compiler/targets/target.ts";
import { formatAge, formatSize } from "../../backup/amounts.ts";
import { hasDamagedLog, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";
import { findResponseLimit } from "./response-limit.ts";
import { measureHeap, type HeapUse } from "./measure-heap.ts";
import { defaultPause, measureGrowth, type Samples } from "../probe/counter-sample.ts";
import { stallSeconds } from "./stalled-log.ts";
import { explainUncheckedDigests } from "./unknown-counters.ts";

interface Server {
  readonly status: ServiceStatus;
  readonly samples: Samples;
  readonly thresholds: CounterThresholds;
}

interface ThresholdViolation extends Omit<codes.CounterData, "service" | "node"> {
  readonly code: typeof codes.requestBacklog;
}

export function withCounterProblems(status: ClusterStatus): ClusterStatus {
  const servers = status.services.flatMap((each): readonly Server[] => {
    const thresholds = each.service.member.role.target.status.counters?.thresholds;
    return each.counters && thresholds ? [{ status: each, samples: each.counters, thresholds }] : [];
  });
  const problems = servers.flatMap((server) => {
    const { node, desired, member } = server.status.service;
    const peers = servers.filter((each) => each !== server && each.status.service.member.role === member.role);
    return findViolations(server, peers).map(({ code, ...data }): Problem => ({
      status: server.status,
      diagnostic: diagnose(code, member.span, { service: desired.name, node: node.name, ...data }),
    }));
  });
  return { ...status, problems: [...status.problems, ...problems] };
}

function findViolations(server: Server, peers: readonly Server[]): readonly ThresholdViolation[] {
  // Each of these causes the following ones.
  const [delay] = [
    ...findStalledLog(server),
    ...findConstantCollection(server),
    ...findBacklog(server),
    ...findSlowness(server, peers),
  ];
  return [
    ...findFailedWrite(server),
    ...(delay === undefined ? [] : [delay]),
    ...findFullHeap(server),
    ...findManyWatches(server),
    ...findFullDisks(server),
    ...findLargeResponse(server),
  ];
}

/** Unlike the server's own list of connections, `ss` needs no entry in the whitelist, and no client certificate. */
function describeSockets({ service: { node, endpoint } }: ServiceStatus, flags: string): string {
  return `On ${node.name}, \`ss ${flags} sport = :${endpoint?.port ?? ""}\``;
}

const formatCount = (count: number): string => Math.round(count).toLocaleString("en-US");

function* findFailedWrite({ status, samples }: Server): Iterable<ThresholdViolation> {
  if (!hasDamagedLog(status)) return;
  yield {
    code: codes.logWriteFailed,
    value: Math.max(1, samples[1].values.unrecoverableErrors ?? 0),
    threshold: 1,
    problem:
      status.logWrites === "failed"
        ? "the running process has failed to write its transaction log"
        : "the running process has had an unrecoverable error, which its text log doesn't explain; it may have been a failed write",
    cause:
      "after a full or faulty disk, ZooKeeper appends to a log that it can't replay, so the later writes exist only in memory",
    remedy: `If the disk is still full or faulty, repair it, and wait until the ensemble serves. ${describeLogRepair(status)}`,
  };
}

/** A restarted server can skip a gap in its log. Digests show that before the next server restarts, and a resync rules it out. */
function describeLogRepair(status: ServiceStatus): string {
  const { member, node, desired } = status.service;
  if (isOnlyVoter(member))
    return "Don't restart this server, which has no peer to copy from. See `mesosc explain log-write-failed`";
  const canResync = member.role.members.filter(({ observer }) => !observer).length > 2;
  let repair = `run \`mesosc restart ${desired.name}\`, which restarts one server at a time`;
  if (status.record.predecessor !== undefined)
    repair = "restart one server at a time, the leader last, and run `mesosc status --ssh` after each";
  else if (canResync && explainUncheckedDigests(status) !== undefined)
    repair = `restart one server at a time with a resync, such as \`mesosc apply --set resync=${node.name}:${desired.name}\`, because no digests can verify a plain rolling restart`;
  return `Then ${repair}. Don't stop the ensemble until that has finished`;
}

function* findStalledLog({ status }: Server): Iterable<ThresholdViolation> {
  if (status.isLogStalled !== true) return;
  const { name } = status.service.node;
  // A process can't exit while it waits for the disk, so its followers only notice the stop after a timeout.
  const pause = status.probe.leads
    ? `${name} is the leader, so writes can then pause until the others elect a new one, for 30 s or more. `
    : "";
  yield {
    code: codes.logStalled,
    value: stallSeconds,
    threshold: stallSeconds,
    problem: "requests are waiting for the transaction log, which makes no progress",
    cause: "the log's disk probably hangs, so the server acknowledges no write, and doesn't count toward the quorum",
    remedy: `Check that disk on ${name} with \`dmesg\` and \`iostat -x 1\`. To repair it, take the server out of service with \`mesosc stop ${name}\`. ${pause}Don't stop another server until then`,
  };
}

/**
 * By Little's law, the mean number of outstanding requests is their rate times their wait. `writeTime` is the sum of the waits of
 * all writes, so if it grows by 300,000 ms within 1,000 ms, 300 writes were outstanding on average.
 */
function* findBacklog({ status, samples, thresholds }: Server): Iterable<ThresholdViolation> {
  const milliseconds = measureGrowth(samples, "uptime") ?? defaultPause;
  // A burst shows in one sample only. But a lasting backlog fluctuates too, so a sample can miss it.
  const lowest = Math.min(...samples.map(({ values }) => values.outstanding ?? 0));
  const mean = (measureGrowth(samples, "writeTime") ?? 0) / milliseconds;
  // `mean` is NaN if neither `uptime` nor `writeTime` has grown.
  const value = Math.round(Math.max(lowest, mean || 0));
  // A fast server has many requests in progress, without keeping any client waiting. A short wait therefore selects the higher
  // threshold, `saturatedRequests`. An unknown wait is NaN, which selects the lower one.
  const wait = (value * milliseconds) / (measureGrowth(samples, "responses") ?? Number.NaN);
  const threshold = wait < thresholds.waitMilliseconds ? thresholds.saturatedRequests : thresholds.outstandingRequests;
  if (value < threshold) return;
  yield {
    code: codes.requestBacklog,
    value,
    threshold,
    problem: `${formatCount(value)} requests are outstanding (threshold: ${formatCount(threshold)})`,
    cause: "requests arrive faster than the ensemble completes them, which increases the latency for all clients",
    remedy: `Slow down or stop the client that sends the most. ${describeSockets(status, "-tn")} shows its connections with a large Recv-Q. If no client stands out, check the disk of the transaction log`,
  };
}

function isFull(heap: HeapUse, { heapPercent }: CounterThresholds): boolean {
  return heap.isCollected && heap.usedPercent >= heapPercent;
}

const raiseHeap = "Raise `jvm { heap = … }`, but keep it below the host's memory, and run `mesosc apply`";

function* findFullHeap({ samples, thresholds }: Server): Iterable<ThresholdViolation> {
  const heap = measureHeap(samples);
  if (heap === undefined || !isFull(heap, thresholds)) return;
  const [value, threshold, { values }] = [heap.usedPercent, thresholds.heapPercent, samples[1]];
  // The setting `jvm { heap }` counts in units of 2²⁰ bytes, so this doesn't use `formatSize`.
  const megabytes = formatCount(heap.capacity / 2 ** 20);
  const znodes = values.znodes === undefined ? "" : `, with ${formatCount(values.znodes)} znodes`;
  yield {
    code: codes.heapFull,
    value,
    threshold,
    problem: `the heap's old generation of ${megabytes} MB is ${value}% full after garbage collection${znodes} (threshold: ${threshold}%)`,
    cause: "all znodes and watches are kept in the heap, and the server stalls or crashes when they no longer fit",
    remedy: `${raiseHeap}. If znodes have piled up, also delete those that aren't needed`,
  };
}

function* findConstantCollection({ samples, thresholds }: Server): Iterable<ThresholdViolation> {
  const heap = measureHeap(samples);
  if (heap === undefined) return;
  const [value, threshold] = [heap.pausedPercent, thresholds.collectionPercent];
  // One long collection that frees the heap can fill the short time between the samples.
  const isRepeated = heap.fullCollections > 1 || isFull(heap, thresholds);
  if (!(value >= threshold && isRepeated)) return;
  yield {
    code: codes.gcConstant,
    value,
    threshold,
    problem: `garbage collection pauses the server ${value}% of the time (threshold: ${threshold}%)`,
    cause: "the heap is too small for the znodes and watches, so each collection frees little, and requests stall",
    remedy: raiseHeap,
  };
}

function* findManyWatches({ status, samples, thresholds }: Server): Iterable<ThresholdViolation> {
  const [value, threshold] = [samples[1].values.watches ?? samples[0].values.watches ?? 0, thresholds.watches];
  if (value < threshold) return;
  const growth = measureGrowth(samples, "watches") ?? 0;
  const trend = growth > 0 ? `, ${formatCount(growth)} more than in the first sample` : "";
  yield {
    code: codes.watchesExcessive,
    value,
    threshold,
    problem: `clients have set ${formatCount(value)} watches${trend} (threshold: ${formatCount(threshold)})`,
    cause: "a client probably sets watches that never fire, and each takes heap until that client disconnects",
    remedy: `Restart the client that leaks them, which frees its watches. ${describeSockets(status, "-tni")} shows the \`bytes_received\` from each client, which grow with each watch`,
  };
}

function* findFullDisks({ samples: [first, second], thresholds }: Server): Iterable<ThresholdViolation> {
  const threshold = thresholds.diskPercent;
  for (const { directories, usedPercent, freeBytes, usedInodesPercent } of (second.host ?? first.host)?.disks ?? []) {
    const value = Math.max(usedPercent, usedInodesPercent);
    if (value < threshold) continue;
    const state =
      usedPercent >= threshold
        ? `is ${usedPercent}% full, with ${formatSize(freeBytes)} free`
        : `has used ${usedInodesPercent}% of its inodes`;
    yield {
      code: codes.diskFilling,
      value,
      threshold,
      problem: `the disk of ${formatList(directories)} ${state} (threshold: ${threshold}%)`,
      cause: "snapshots, transaction logs or other files fill the disk, and the server fails when it can't write",
      remedy:
        "Enlarge the disk, or delete other files from it. Don't delete snapshots or logs yourself: to keep fewer, set `autopurge.snapRetainCount = 3` and `autopurge.purgeInterval = 1h`, and run `mesosc apply`",
    };
  }
}

/** A mean latency, and the number of requests that it covers. */
interface Latency {
  readonly milliseconds: number;
  readonly count: number;
}

function measureRecentWrites({ samples }: Server): Latency {
  const count = measureGrowth(samples, "writes") ?? 0;
  return { count, milliseconds: (measureGrowth(samples, "writeTime") ?? 0) / count };
}

/** Only writes count if the server reports them, because reads are much faster, and each server has a different mix. */
function measureOverallLatency({ samples: [, { values }] }: Server): Latency {
  const { writes, writeTime = 0, responses = 0, latency = 0 } = values;
  if (writes !== undefined) return { count: writes, milliseconds: writeTime / writes };
  // The responses include those to health checks, which have no latency.
  return { count: latency > 0 ? responses : 0, milliseconds: latency };
}

/** Reports a server whose mean latency is at least `milliseconds`, and `factor` times that of the slowest other voter. */
function* findSlowness(server: Server, peers: readonly Server[]): Iterable<ThresholdViolation> {
  const { milliseconds, factor, recentWrites, overallRequests, warmUpSeconds } = server.thresholds.latency;
  const { uptime = Infinity } = server.samples[1].values;
  // Observers are often far from the voters on purpose.
  if (server.status.service.member.observer || uptime < 1000 * warmUpSeconds) return;
  // Any mean needs this many requests. The server's own mean since its start needs more: `overallRequests`.
  const isReliable = ({ count }: Latency): boolean => count >= recentWrites;
  const recent = measureRecentWrites(server);
  if (isReliable(recent) && recent.milliseconds < milliseconds) return;

  const voters = peers.filter(({ status }) => !status.service.member.observer);
  // Without enough writes between the samples, here or on every peer, the means since the servers' starts are compared.
  const isOverall = !isReliable(recent) || !voters.map(measureRecentWrites).some(isReliable);
  const measure = isOverall ? measureOverallLatency : measureRecentWrites;
  const [own, others] = [measure(server), voters.map(measure).filter(isReliable)];
  if (others.length === 0 || (isOverall && own.count < overallRequests)) return;
  const usual = Math.max(...others.map((each) => each.milliseconds));
  const [value, threshold] = [Math.round(own.milliseconds), Math.round(Math.max(milliseconds, factor * usual))];
  if (value < threshold) return;
  const subject = isOverall ? `${describeStart(server)}, requests have taken` : "writes take";
  // Even one slow write between the samples shows that the slowness continues. Without any write, the mean is NaN.
  const isStillSlow = recent.milliseconds >= threshold;
  const isPast = isOverall && !isStillSlow;
  yield {
    code: codes.serverSlow,
    value,
    threshold,
    isPast,
    problem: `${subject} ${formatCount(value)} ms on average, against at most ${formatCount(Math.ceil(usual))} ms on its peers (threshold: ${formatCount(threshold)} ms)`,
    cause: "its network loses packets, or its host is overloaded, which delays the clients of this server",
    remedy: `${isPast ? "If this continues, check" : "Check"} ${server.status.service.node.name} for packet loss with \`ping\` to a peer, and for load with \`vmstat 1\``,
  };
}

function* findLargeResponse(server: Server): Iterable<ThresholdViolation> {
  const { status, samples, thresholds } = server;
  const limit = findResponseLimit(status);
  const { largestResponse: value = 0 } = samples[1].values;
  if (limit === undefined) return;
  const threshold = Math.ceil((limit.bytes * thresholds.responsePercent) / 100);
  if (value < threshold) return;
  const hasGrown = (measureGrowth(samples, "largestResponse") ?? 0) > 0;
  const subject = hasGrown ? "a response has just had" : `${describeStart(server)}, the largest response had`;
  const relation = value > limit.bytes ? "above" : "near";
  yield {
    code: codes.responseLarge,
    value,
    threshold,
    isPast: !hasGrown,
    problem: `${subject} ${formatCount(value)} bytes, ${relation} the \`${limit.option}\` of ${formatCount(limit.bytes)} (threshold: ${formatCount(threshold)})`,
    cause: "a znode has too many children or too much data, and a client disconnects if a response exceeds its limit",
    remedy: `If a client fails with \`ConnectionLoss\` for a znode, split that znode, or delete some of its children. To read it, start the client with \`-D${limit.option}=${2 * Math.max(value, limit.bytes)}\``,
  };
}

function describeStart({ samples: [, { values }] }: Server): string {
  const seconds = values.uptime === undefined ? undefined : Math.round(values.uptime / 1000);
  return seconds === undefined ? "since the server's start" : `since the server's start ${formatAge(seconds)} ago`;
}
