// Reports `data-diverged` or `digest-mismatched` for the ensembles in which a server has counted digest mismatches.
//
// The counter lasts until a restart, so only its growth shows a disagreement with the present leader. The servers of such an
// ensemble are therefore read again, before and after a write. find-divergence.ts draws the conclusions.
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { Role } from "../../../compiler/model/cluster.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import { groupBy } from "../../../support/group-by.ts";
import { dataDiverged, type DivergenceData } from "../codes.ts";
import { digestMismatched } from "../counter-codes.ts";
import { probeAgain } from "../members/diverged-servers.ts";
import { zxidOf } from "../members/history.ts";
import { probeService } from "../probe/probe-service.ts";
import { isResponding, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";
import { findDivergence, type CountingServer, type Divergence } from "./find-divergence.ts";
import { takeSample } from "./sample-counters.ts";
import { computesDigests } from "./unknown-counters.ts";

/** `status` has the samples of the counters. `milliseconds` is the timeout for each response. */
export async function withDigestMismatches(status: ClusterStatus, milliseconds: number): Promise<ClusterStatus> {
  let { problems } = status;
  for (const [role, services] of groupBy(status.services, ({ service }) => service.member.role)) {
    if (!services.some((each) => countedEarlier(each) > 0)) continue;
    const servers = await readServers(role, services, milliseconds);
    const divergence = findDivergence(servers);
    // Old counters are cleared last: a resync requires a quorum of the others, so a stopped suspect has to return first.
    if (divergence === undefined && services.some(({ divergedAs }) => divergedAs !== undefined)) continue;
    const found = services.flatMap((each) => describeServer(each, servers, divergence));
    // The comparison of zxids and znodes blames each server that differs from the leader, even if the leader is the culprit.
    const isExplained = ({ status: own, diagnostic }: Problem): boolean =>
      diagnostic.code.code === dataDiverged.code &&
      own?.service.member.role === role &&
      own.divergedAs === undefined &&
      divergence !== undefined;
    problems = [...problems.filter((each) => !isExplained(each)), ...found];
  }
  return { ...status, problems };
}

function countedEarlier({ counters }: ServiceStatus): number {
  return Math.max(0, ...(counters ?? []).map(({ values }) => values.digestMismatches ?? 0));
}

/** Includes the members that weren't checked, because a majority refers to all voters. */
function readServers(role: Role, services: readonly ServiceStatus[], milliseconds: number): Promise<CountingServer[]> {
  const servers = role.members.map(async (member): Promise<CountingServer> => {
    const known = { name: member.node.name, isVoter: !member.observer, isLeader: false };
    const status = services.find(({ service }) => service.member === member);
    return status !== undefined && isResponding(status)
      ? { ...known, ...(await readServer(status, milliseconds)) }
      : known;
  });
  return Promise.all(servers);
}

async function readServer(
  status: ServiceStatus,
  milliseconds: number,
): Promise<Omit<CountingServer, "name" | "isVoter">> {
  const count = async (): Promise<number | undefined> =>
    (await takeSample(status, { milliseconds }, undefined))?.values.digestMismatches;
  const before = await count();
  const first = zxidOf(await probeAgain(status, milliseconds));
  // The health check's request opens and closes a session.
  const write = healthOf(status.service.member)?.client?.sends;
  if (write !== undefined) await probeService(status.service, milliseconds, [], write);
  const last = await probeAgain(status, milliseconds);
  const after = await count();

  const zxid = zxidOf(last);
  // Without a transaction, as with `localSessionsEnabled` on an idle ensemble, the server has compared nothing.
  const hasApplied = first !== undefined && zxid !== undefined && zxid !== first;
  const growth = Number(after) - Number(before);
  const counted = Math.max(countedEarlier(status), before ?? 0, after ?? 0);
  return {
    // With `leaderServes = no`, the leader reports no zxid, and its role was inferred from the other servers.
    isLeader: zxid === undefined ? status.probe.leads : last.leads,
    zxid,
    mismatches: counted > 0 || (after !== undefined && computesDigests(status)) ? counted : undefined,
    growth: hasApplied && growth >= 0 ? growth : undefined,
  };
}

/** Empty for a server that is neither a culprit nor a suspect, and has no counter to clear. */
function describeServer(
  status: ServiceStatus,
  servers: readonly CountingServer[],
  divergence: Divergence | undefined,
): readonly Problem[] {
  const { node, desired, member } = status.service;
  const { mismatches = 0, isLeader = false } = servers.find(({ name }) => name === node.name) ?? {};
  const counted = `it has counted ${pluralize(mismatches, "digest mismatch", "digest mismatches")}`;
  const report = (data: Omit<DivergenceData, "service" | "node">): readonly Problem[] => [
    { status, diagnostic: diagnose(dataDiverged, node.span, { service: desired.name, node: node.name, ...data }) },
  ];

  if (divergence?.culprits.includes(node.name)) {
    const why = isLeader
      ? `it is the leader, and ${joinNames(divergence.differing)} count digest mismatches`
      : `${counted}, while most voters agree with the leader`;
    return report({ other: "the other servers", why, digests: "culprit" });
  }
  // The repair of the culprits comes first.
  if (mismatches === 0 || divergence?.culprits.length) return [];
  if (divergence !== undefined)
    return report({
      other: "a leader",
      why: `${counted}, and it is unknown whose data is wrong`,
      digests: "unconfirmed",
    });
  const diagnostic = diagnose(digestMismatched, member.span, {
    service: desired.name,
    node: node.name,
    value: mismatches,
    threshold: 1,
    isPast: true,
    problem: `${counted}, but its data agrees with the leader's now`,
    cause: "a few are normal after a snapshot sync while clients write; many can mean that the data had diverged",
    remedy: `To clear the counter, run \`mesosc apply --set resync=${node.name}:${desired.name}\` while few clients write`,
  });
  return [{ status, diagnostic }];
}
