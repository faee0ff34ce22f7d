// Samples the servers of each ensemble again if their first responses differ, and reports servers that lack the leader's data.
import { setTimeout as pause } from "node:timers/promises";
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { dataDiverged } from "../codes.ts";
import { groupBy } from "../../../support/group-by.ts";
import { probeService } from "../probe/probe-service.ts";
import type { ProbeResult } from "../probe/probe-result.ts";
import { epochOf } from "../../backup/restore/recommend.ts";
import { agree, divergence, zxidOf, type Position, type Sample } from "./history.ts";
import { runningVersion, type Problem, type ServiceStatus } from "../status.ts";

const sampleCount = 10;
const pauseMilliseconds = 200;

/** `milliseconds` is the timeout for each response. An ensemble without exactly one leader is reported as `leader-missing`. */
export async function divergedServers(
  services: readonly ServiceStatus[],
  milliseconds: number,
): Promise<readonly Problem[]> {
  const servers = services.filter(({ probe }) => probe.state === "working" && zxidOf(probe) !== undefined);
  const checks: Promise<Problem | undefined>[] = [];
  for (const members of groupBy(servers, ({ service }) => service.member.role).values()) {
    const [leader, ...otherLeaders] = members.filter(({ probe }) => probe.leads);
    if (leader === undefined || otherLeaders.length > 0) continue;
    for (const server of members) if (server !== leader) checks.push(checkServer(server, leader, milliseconds));
  }
  return (await Promise.all(checks)).filter((problem) => problem !== undefined);
}

async function checkServer(
  server: ServiceStatus,
  leader: ServiceStatus,
  milliseconds: number,
): Promise<Problem | undefined> {
  // Versions differ in their internal znodes, such as /zookeeper/config.
  const comparesCounts = runningVersion(server) === runningVersion(leader);
  const initial = sampleOf(server.probe, leader.probe, comparesCounts);
  if (initial === undefined || agree([initial])) return undefined;
  const samples: Sample[] = [];
  while (samples.length < sampleCount) {
    await pause(pauseMilliseconds);
    const sample = sampleOf(
      await probeAgain(server, milliseconds),
      await probeAgain(leader, milliseconds),
      comparesCounts,
    );
    // Samples from before and after an election can't be compared.
    if (sample === undefined || epochOf(sample.leader.zxid) !== epochOf(initial.leader.zxid)) return undefined;
    samples.push(sample);
    if (agree(samples)) return undefined;
  }
  const why = divergence(samples);
  if (why === undefined) return undefined;
  const { node, desired } = server.service;
  const data = { service: desired.name, node: node.name, other: leader.service.node.name, why };
  return { status: server, diagnostic: diagnose(dataDiverged, node.span, data) };
}

/** Omits the request for the configuration, which can open a session and thereby cause a transaction. */
export function probeAgain({ service }: ServiceStatus, milliseconds: number): Promise<ProbeResult> {
  const asks = service.member.role.target.status.asks.filter(({ tells }) => tells.transaction !== undefined);
  return probeService(service, milliseconds, asks);
}

/** Undefined if one of the two has stopped serving or has changed its role. */
function sampleOf(serverProbe: ProbeResult, leaderProbe: ProbeResult, comparesCounts: boolean): Sample | undefined {
  const server = positionOf(serverProbe, comparesCounts);
  const leader = positionOf(leaderProbe, comparesCounts);
  if (server === undefined || leader === undefined || serverProbe.leads || !leaderProbe.leads) return undefined;
  return { server, leader };
}

function positionOf(probe: ProbeResult, withCount: boolean): Position | undefined {
  const zxid = zxidOf(probe);
  const znodes = Number(probe.facts.znodes);
  return zxid === undefined ? undefined : { zxid, znodes: withCount && Number.isInteger(znodes) ? znodes : undefined };
}
