// Probes all services of a cluster concurrently, and compares the results with the cluster file.
import pLimit from "p-limit";
import type { Cluster } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { compareServices } from "../../readers/records/compare-settings.ts";
import { TextUnknown } from "../../support/secret.ts";
import { probeCertificates } from "./probe/presented-certificates.ts";
import { probeService } from "./probe/probe-service.ts";
import { probeWhereDeployed, recordFinder, withDeployed } from "./probe/deployed-service.ts";
import { divergedServers } from "./members/diverged-servers.ts";
import { ownProblems, roleProblems } from "./problems/find-problems.ts";
import { withRegisteredLeaders } from "./members/registrations.ts";
import { buildRunningRecord } from "./settings/running-record.ts";
import { hostNameIn, servicesOf, type LiveService, type TlsIdentity } from "./probe/service.ts";
import { withSilentLeaders } from "./members/silent-leader.ts";
import type { ClusterStatus, ServiceStatus } from "./status.ts";
import { tlsDifference } from "./probe/tls-mode.ts";

/** More concurrent probes are no faster, and their responses would time out while waiting to be read. */
export const maxConcurrency = 100;

/**
 * `nodes` names the nodes to probe; undefined means all. The timeout applies to each response. If credentials depend on missing
 * secrets, rejects with a `TextUnknown` that lists all of them. `state` is the state file, which has the deployed ports.
 */
export async function probeCluster(
  cluster: Cluster,
  nodes?: ReadonlySet<string>,
  milliseconds = 2000,
  identity?: TlsIdentity,
  state?: ClusterRecord,
): Promise<ClusterStatus> {
  const hostName = hostNameIn(cluster);
  const services = servicesOf(cluster, identity).filter(({ node }) => nodes?.has(node.name) ?? true);
  const missing = new Set<string>();
  const noteMissing = (error: unknown): undefined => {
    if (!(error instanceof TextUnknown)) throw error;
    for (const name of error.missing) missing.add(name);
  };
  const findRecord = recordFinder(state);
  const inspect = async (declared: LiveService): Promise<ServiceStatus> => {
    const known = withDeployed(declared, findRecord(declared));
    const { service, probe } = await probeWhereDeployed(cluster, known, (each) => probeService(each, milliseconds));
    const { record, notKnown } = buildRunningRecord(service, probe);
    const { changes } = compareServices(record, service.desired, service.member.role.target, hostName);
    const certificates = await probeCertificates(service, probe, milliseconds);
    const tls = await tlsDifference(service, probe, milliseconds);
    return { service, probe, record, changes, notKnown, certificates, tlsDifference: tls };
  };
  const limit = pLimit(maxConcurrency);
  const inspected = await Promise.all(services.map((service) => limit(() => inspect(service)).catch(noteMissing)));
  if (missing.size > 0) throw new TextUnknown([...missing]);
  const all = withRegisteredLeaders(withSilentLeaders(inspected.filter((each) => each !== undefined)));
  const serviceProblems = all.flatMap((status) => ownProblems(status).map((diagnostic) => ({ status, diagnostic })));
  const { problems, agents } = roleProblems(cluster, all);
  const diverged = await divergedServers(all, milliseconds);
  return { cluster, source: "probes", services: all, problems: [...serviceProblems, ...problems, ...diverged], agents };
}
