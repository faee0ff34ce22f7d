// Asks all services of a cluster at once, and finds what differs from the cluster file.
import type { Cluster } from "../../compiler/model/cluster.ts";
import { compareServices } from "../../compiler/record/compare.ts";
import { TextUnknown } from "../../support/secret.ts";
import { askService } from "./ask-service.ts";
import { divergedServers } from "./diverged-servers.ts";
import { findProblems } from "./find-problems.ts";
import { withRegisteredLeaders } from "./registrations.ts";
import { runningService } from "./running-record.ts";
import { hostNameIn, servicesOf } from "./service.ts";
import { withSilentLeaders } from "./silent-leader.ts";
import type { ClusterStatus, ServiceStatus } from "./status.ts";

/** Services that are asked at the same time. More are no faster, and answers would wait until their time is over. */
const maxAtOnce = 100;

/**
 * `nodes` has the names of those to ask; undefined for all. The time is for each answer. Rejects with `TextUnknown` and all secrets
 * that are missing for logins.
 */
export async function askCluster(
  cluster: Cluster,
  nodes?: ReadonlySet<string>,
  milliseconds = 2000,
): Promise<ClusterStatus> {
  const hostName = hostNameIn(cluster);
  const services = servicesOf(cluster).filter(({ node }) => nodes?.has(node.name) ?? true);
  const found: ServiceStatus[] = [];
  // All workers take their next service from this one iterator.
  const waiting = services.entries();
  const missing = new Set<string>();
  const noteMissing = (error: unknown): undefined => {
    if (!(error instanceof TextUnknown)) throw error;
    for (const name of error.missing) missing.add(name);
  };
  const work = async (): Promise<void> => {
    for (const [index, service] of waiting) {
      const told = await askService(service, milliseconds).catch(noteMissing);
      if (told === undefined) continue;
      const { record, notKnown } = runningService(service, told);
      const { changes } = compareServices(record, service.written, service.member.role.target, hostName);
      found[index] = { service, told, record, changes, notKnown };
    }
  };
  await Promise.all(Array.from({ length: maxAtOnce }, work));
  if (missing.size > 0) throw new TextUnknown([...missing]);
  const all = withRegisteredLeaders(withSilentLeaders(found));
  const { problems, agents } = findProblems(cluster, all);
  const diverged = await divergedServers(all, milliseconds);
  return { cluster, from: "programs", services: all, problems: [...problems, ...diverged], agents };
}
