// Finds a service where it is deployed, if the cluster file has a change that wasn't rolled out.
//
// If the cluster file has `clientPort = 2182`, and the deployed record has 2181, the service is probed at 2181. It is then out of
// sync instead of down. A record can be outdated too, so the endpoint in the cluster file remains a candidate.
import type { Cluster, Member } from "../../../compiler/model/cluster.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import { portsOf } from "../../../compiler/model/network/ports.ts";
import type { ClusterRecord, ServiceRecord } from "../../../compiler/record/record.ts";
import { clientOf, peerPortsOf } from "../../../compiler/record/server-address.ts";
import { compareServices } from "../../../readers/records/compare-settings.ts";
import { isSameService } from "../../../readers/records/compare.ts";
import { ownLine } from "../../plan/changes/observers.ts";
import { withSettings } from "../../plan/strategy/interim.ts";
import { previousSetting } from "../../plan/strategy/phase.ts";
import type { Endpoint } from "./connection.ts";
import { isRecognized, type ProbeResult } from "./probe-result.ts";
import { probeEndpointOf, type LiveService } from "./service.ts";

/** Returns a function that looks a service up in the state file. A renamed node keeps its address. */
export function recordFinder(state: ClusterRecord | undefined): (service: LiveService) => ServiceRecord | undefined {
  const byHost = new Map(state?.nodes.map(({ name, address, services }) => [address ?? name, services]));
  return ({ node, desired }) =>
    byHost.get(node.address?.text ?? node.name)?.find((each) => isSameService(each, desired));
}

/** Sets `deployed` if the record differs from the cluster file. */
export function withDeployed(service: LiveService, record: ServiceRecord | undefined): LiveService {
  if (record === undefined) return service;
  const { member, desired } = service;
  const { changes } = compareServices(record, desired, member.role.target, (host) => host);
  // A record has no usable secrets, so those of the cluster file stay.
  const login = healthOf(member)?.login;
  const settings = changes
    .map(previousSetting)
    .filter(({ name, value }) => typeof value !== "object" && name !== login);
  if (settings.length === 0) return service;
  return { ...service, deployed: withServerLine(withSettings(member, settings), record) };
}

/** A ZooKeeper server's own `server.N` line has its ports for the peers, and can have its client port. */
function withServerLine(member: Member, record: ServiceRecord): Member {
  const { role, node } = member;
  const line = ownLine(record);
  if (role.kind !== "ensemble" || line === undefined) return member;
  const [peerPort = 0, electionPort = 0] = peerPortsOf(line).map(Number);
  const servers = role.servers.map((each) => (each.member?.node === node ? { ...each, peerPort, electionPort } : each));
  const { port } = clientOf(line);
  const settings = port === undefined ? [] : [{ kind: "option", name: "clientPort", value: port } as const];
  return withSettings({ ...member, role: { ...role, servers } }, settings);
}

interface Probed {
  /** Has the endpoint that the result is about, for the requests that follow. */
  readonly service: LiveService;
  readonly probe: ProbeResult;
}

/** Probes the deployed endpoint and the one in the cluster file, until the service responds. */
export async function probeWhereDeployed(
  cluster: Cluster,
  declared: LiveService,
  probe: (service: LiveService) => Promise<ProbeResult>,
): Promise<Probed> {
  const probeAt = async (service: LiveService): Promise<Probed> => ({ service, probe: await probe(service) });
  const deployed = atDeployedEndpoint(cluster, declared);
  if (deployed === undefined) return probeAt(declared);
  // A new port may still belong to a different service. But a port that the cluster file keeps doesn't show which side is current.
  const isPortKept = portsOf(declared.member).some(({ port }) => port === deployed.endpoint?.port);
  const first = await probeAt(isPortKept ? declared : deployed);
  if (isRecognized(first.probe)) return first;
  const second = await probeAt(isPortKept ? deployed : declared);
  if (isRecognized(second.probe)) return second;
  // A firewall drops the connections to a port that isn't deployed, so a failure there says nothing about the service.
  return isPortKept ? second : first;
}

/** Undefined unless the deployed endpoint is known, and differs from the one in the cluster file. */
function atDeployedEndpoint(cluster: Cluster, service: LiveService): LiveService | undefined {
  const { deployed, endpoint: declared, names, identityCertificates, connectOnHost } = service;
  const found = deployed && probeEndpointOf(cluster, deployed, names, service);
  if (found === undefined || declared === undefined || isSameEndpoint(found, declared)) return undefined;
  // Credentials that the cluster file protects with TLS are never sent without it.
  const isExposed = found.tls === undefined && (declared.tls ?? declared.secure) !== undefined;
  const endpoint = isExposed ? { ...found, credentials: "" } : found;
  // A cluster file without TLS selects no certificate, but the checkout may still have the one from `mesosc certs`.
  const lacksCertificate = connectOnHost === undefined && service.clientCertificates.length === 0;
  const clientCertificates = lacksCertificate ? identityCertificates : service.clientCertificates;
  return { ...service, endpoint, otherEndpoint: endpoint.secure, declaredEndpoint: declared, clientCertificates };
}

function isSameEndpoint(left: Endpoint, right: Endpoint): boolean {
  return left.host === right.host && left.port === right.port && (left.tls === undefined) === (right.tls === undefined);
}
