// Samples the counters of each server twice, so that the differences describe the present.
//
// A counter is a number that a server reports about its load, such as `zk_outstanding_requests` in ZooKeeper's response to
// `mntr`. The server's target (targets/zookeeper/target.yaml) names it `outstanding`, and has its threshold. For a busy server:
//
//     this file             takes two samples, 1 s apart        { outstanding: 400, responses: 5000, uptime: 600000, … }
//                                                               { outstanding: 380, responses: 5020, uptime: 601000, … }
//     host-resources.ts     adds the host's data, with --ssh    the use of the disks and of the heap
//     stalled-log.ts        watches the transaction log         `isLogStalled`, if requests wait for it in vain
//     log-writes.ts         checks for failed writes to it      `logWrites`, such as "failed" after a full disk
//     counter-problems.ts   applies the thresholds              request-backlog: 380 requests are outstanding
//     unknown-counters.ts   lists what couldn't be checked      heap and disk space (use `--ssh`)
//     print-counters.ts     prints both results
import { setTimeout as pause } from "node:timers/promises";
import type { Node } from "../../../compiler/model/cluster.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import type { Relay } from "../probe/host-connection.ts";
import { probeService } from "../probe/probe-service.ts";
import { isResponding, withServices, type ClusterStatus, type ServiceStatus } from "../status.ts";
import { readResources } from "./host-resources.ts";
import { defaultPause, hasValues, parseCounter, type Sample } from "../probe/counter-sample.ts";
import { judgeLogWrites } from "./log-writes.ts";
import { isLogStalled, type LogProbe } from "./stalled-log.ts";

export interface Sampling {
  /** The timeout of the command, which the two samples share. */
  readonly milliseconds: number;
  /** With `--ssh`, the function that runs a script on each node's host. */
  readonly relays?: ReadonlyMap<Node, Relay>;
  /** Work that runs between the two samples. Its result must have the same services in the same order. */
  readonly meanwhile?: () => Promise<ClusterStatus>;
  /** The minimum time between the starts of the two samples. */
  readonly pauseMilliseconds?: number;
  /** How long a transaction log may make no progress. */
  readonly stallSeconds?: number;
}

/** Adds the samples of the running servers whose target has counters. */
export async function withCounters(status: ClusterStatus, sampling: Sampling): Promise<ClusterStatus> {
  const { meanwhile, pauseMilliseconds = defaultPause } = sampling;
  const sampleAll = (earlier: readonly (Sample | undefined)[] = []): Promise<readonly (Sample | undefined)[]> =>
    Promise.all(status.services.map((each, index) => takeSample(each, sampling, earlier[index])));
  const timer = new AbortController();
  const due = pause(pauseMilliseconds, undefined, { signal: timer.signal }).catch(() => undefined);
  const first = await sampleAll();
  // A heap needs a second sample too, to measure the time that garbage collection takes.
  const hasRates = first.some((each) => each !== undefined && (hasValues(each) || each.host?.heap !== undefined));
  const result = (await meanwhile?.()) ?? status;
  if (!hasRates) timer.abort();
  await due;
  const second = hasRates ? await sampleAll(first) : first;
  const services = result.services.map(async (each, index): Promise<ServiceStatus> => {
    const [before, after] = [first[index], second[index]];
    if (before === undefined || after === undefined) return each;
    const isStalled = await isLogStalled(after.values, createLogProbe(each, sampling), sampling.stallSeconds);
    const { node, desired } = each.service;
    const logWrites = await judgeLogWrites(desired.name, [before, after], sampling.relays?.get(node));
    return { ...each, counters: [before, after], isLogStalled: isStalled, logWrites };
  });
  return withServices(result, await Promise.all(services));
}

/** `write` sends the client request of the health check, which opens and closes a session. Its response is ignored. */
function createLogProbe(status: ServiceStatus, { milliseconds }: Sampling): LogProbe {
  const request = healthOf(status.service.member)?.client?.sends;
  return {
    readCounters: async () => (await takeSample(status, { milliseconds }, undefined))?.values ?? {},
    write: async () => request && (await probeService(status.service, milliseconds / 2, [], request)),
  };
}

/**
 * Undefined if the server isn't running ("down"), or if a different application has its port ("strange"). A server that runs but
 * has failed its health check isn't asked for counters. Its host is still read, because a full heap can be the cause.
 */
export async function takeSample(
  status: ServiceStatus,
  { milliseconds, relays }: Sampling,
  earlier: Sample | undefined,
): Promise<Sample | undefined> {
  const { service, probe } = status;
  const facts = service.member.role.target.status.counters;
  if (facts === undefined || probe.state === "down" || probe.state === "strange") return undefined;
  // `asks` lists the requests for counters. The first one, `mntr` for ZooKeeper, replaces the health check.
  const { asks } = facts;
  const result = isResponding(status)
    ? await probeService(service, milliseconds / 2, asks, asks[0]?.pages[0])
    : undefined;
  const values = Object.entries(result?.facts ?? {}).map(([name, fact]) => [name, parseCounter(fact)] as const);
  const relay = relays?.get(service.node);
  return {
    values: Object.fromEntries(values.filter(([, value]) => !Number.isNaN(value))),
    // True if ZooKeeper's whitelist rejects `mntr`.
    isRestricted: result?.withholdsSettings === true,
    // The PID from the first sample saves a second search for the process.
    host: relay && (await readResources(status, relay, earlier?.host?.pid)),
  };
}
