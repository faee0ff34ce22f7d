// Compares the counters of each server with the thresholds of its target.
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import * as codes from "../../../compiler/record/counter-codes.ts";
import type { CounterThresholds } from "../../../compiler/targets/target.ts";
import { formatAge, formatSize } from "../../backup/amounts.ts";
import type { ClusterStatus, Problem, ServiceStatus } from "../status.ts";
import { describeClientSearch, describeWatchSearch, findResponseLimit } from "./server-settings.ts";
import { measureGrowth, type Samples } from "./sample.ts";

interface Server {
  readonly status: ServiceStatus;
  readonly samples: Samples;
  readonly thresholds: CounterThresholds;
}

interface Excess extends Omit<codes.CounterData, "service" | "node"> {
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
    return findExcesses(server, peers).map(({ code, ...data }): Problem => ({
      status: server.status,
      diagnostic: diagnose(code, member.span, { service: desired.name, node: node.name, ...data }),
    }));
  });
  return { ...status, problems: [...status.problems, ...problems] };
}

function findExcesses(server: Server, peers: readonly Server[]): readonly Excess[] {
  const overload = [...findConstantCollection(server), ...findBacklog(server)];
  return [
    ...overload,
    ...findFullHeap(server),
    ...findManyWatches(server),
    ...findFullDisks(server),
    // An overloaded server is slow, which is only a consequence.
    ...(overload.length > 0 ? [] : findSlowness(server, peers)),
    ...findLargeResponse(server),
  ];
}

const formatCount = (count: number): string => Math.round(count).toLocaleString("en-US");

/** A burst shows in one sample only. */
function* findBacklog({ status, samples, thresholds }: Server): Iterable<Excess> {
  const counts = samples.map(({ values }) => values.outstanding ?? 0);
  const [value, threshold] = [Math.min(...counts), thresholds.outstandingRequests];
  if (value < threshold) return;
  yield {
    code: codes.requestBacklog,
    value,
    threshold,
    problem: `${counts.map(formatCount).join(", then ")} requests are outstanding (threshold: ${formatCount(threshold)})`,
    cause: "requests arrive faster than the ensemble completes them, so the requests of all clients wait",
    remedy: `Slow down or stop the client that sends the most. ${describeClientSearch(status)} If no client stands out, check the disk of the transaction log`,
  };
}

/** The lower of the two samples. Undefined unless a collection has shown that the objects are alive. */
function measureLiveHeap(samples: Samples): number | undefined {
  const [first, second] = samples.map(({ host }) => host?.heap);
  if (first === undefined || second?.isCollected !== true) return undefined;
  return Math.floor((100 * Math.min(first.used, second.used)) / second.capacity);
}

const raiseHeap = "Raise `jvm { heap = … }`, but keep it below the host's memory, and run `mesosc apply`";

function* findFullHeap({ samples, thresholds }: Server): Iterable<Excess> {
  const [value, threshold] = [measureLiveHeap(samples) ?? 0, thresholds.heapPercent];
  const { host, values } = samples[1];
  if (value < threshold || host?.heap === undefined) return;
  const znodes = values.znodes === undefined ? "" : `, with ${formatCount(values.znodes)} znodes`;
  yield {
    code: codes.heapFull,
    value,
    threshold,
    problem: `the heap's old generation of ${formatSize(host.heap.capacity)} is ${value}% full after garbage collection${znodes} (threshold: ${threshold}%)`,
    cause: "all znodes and watches are kept in the heap, and the server stalls or crashes when they no longer fit",
    remedy: `${raiseHeap}. Then delete the znodes that are no longer needed`,
  };
}

function* findConstantCollection({ samples, thresholds }: Server): Iterable<Excess> {
  const [first, second] = samples.map(({ host }) => host);
  if (first?.heap === undefined || second?.heap === undefined) return;
  const share = (second.heap.pausedSeconds - first.heap.pausedSeconds) / (second.seconds - first.seconds);
  const [value, threshold] = [Math.min(100, Math.floor(100 * share)), thresholds.collectionPercent];
  // One long collection that frees the heap can fill the short time between the samples.
  const isRepeated = second.heap.fullCollections - first.heap.fullCollections > 1;
  const willRepeat = (measureLiveHeap(samples) ?? 0) >= thresholds.heapPercent;
  if (!(value >= threshold && (isRepeated || willRepeat))) return;
  yield {
    code: codes.gcConstant,
    value,
    threshold,
    problem: `garbage collection pauses the server ${value}% of the time (threshold: ${threshold}%)`,
    cause: "the heap is too small for the znodes and watches, so each collection frees little, and clients wait",
    remedy: raiseHeap,
  };
}

function* findManyWatches({ status, samples, thresholds }: Server): Iterable<Excess> {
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
    remedy: `Restart the client that leaks them, which frees its watches. ${describeWatchSearch(status)}`,
  };
}

function* findFullDisks({ samples: [first, second], thresholds }: Server): Iterable<Excess> {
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
      cause: "snapshots, transaction logs or other files fill the disk, and the server exits when it can't write",
      remedy:
        "Enlarge the disk, or delete other files from it. Don't delete snapshots or logs yourself: to keep fewer, lower `autopurge.snapRetainCount` and `autopurge.purgeInterval`, and run `mesosc apply`",
    };
  }
}

/** In milliseconds; undefined if there were too few requests. */
type MeasureLatency = (server: Server) => number | undefined;

/** Only writes are compared if possible, because reads are much faster, and each server has a different mix. */
const recentLatency: MeasureLatency = ({ samples, thresholds }) => {
  const [writes = 0, time] = [measureGrowth(samples, "writes"), measureGrowth(samples, "writeTime")];
  return writes >= thresholds.latency.recentWrites && time !== undefined ? time / writes : undefined;
};

const overallLatency: MeasureLatency = ({ samples: [, { values }], thresholds }) => {
  const { writes, writeTime, responses, latency } = values;
  const [count = 0, mean] = writes && writeTime !== undefined ? [writes, writeTime / writes] : [responses, latency];
  return count >= thresholds.latency.overallRequests ? mean : undefined;
};

function* findSlowness(server: Server, peers: readonly Server[]): Iterable<Excess> {
  const { milliseconds, factor, warmUpSeconds } = server.thresholds.latency;
  const { uptime = Infinity } = server.samples[1].values;
  // Observers are often far from the voters on purpose.
  if (server.status.service.member.observer || uptime < 1000 * warmUpSeconds) return;
  const voters = peers.filter(({ status }) => !status.service.member.observer);
  const measure = [recentLatency, overallLatency].find(
    (each) => each(server) !== undefined && voters.some((peer) => each(peer) !== undefined),
  );
  if (measure === undefined) return;
  const usual = Math.max(...voters.flatMap((peer) => measure(peer) ?? []));
  const [value, threshold] = [Math.round(measure(server) ?? 0), Math.round(Math.max(milliseconds, factor * usual))];
  if (value < threshold) return;
  const isPast = measure === overallLatency;
  const subject = isPast ? `${describeStart(server)}, requests have taken` : "writes take";
  yield {
    code: codes.serverSlow,
    value,
    threshold,
    isPast,
    problem: `${subject} ${formatCount(value)} ms on average, against at most ${formatCount(Math.ceil(usual))} ms on its peers (threshold: ${formatCount(threshold)} ms)`,
    cause: "its network loses packets, or its disk or CPU is overloaded, which delays the clients of this server",
    remedy: `On ${server.status.service.node.name}, check for packet loss with \`ping\` to a peer, and for load with \`vmstat 1\``,
  };
}

function* findLargeResponse(server: Server): Iterable<Excess> {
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
    remedy: `Split that znode, or delete some of its children. To read it, start the client with \`-D${limit.option}=${2 * Math.max(value, limit.bytes)}\``,
  };
}

function describeStart({ samples: [, { values }] }: Server): string {
  const seconds = values.uptime === undefined ? undefined : Math.round(values.uptime / 1000);
  return seconds === undefined ? "since the server's start" : `since the server's start ${formatAge(seconds)} ago`;
}
