// Explains a ZooKeeper server that can't be a member of its ensemble: it runs standalone, or is a copy of another server.
import type { Diagnosis, ServiceStatus } from "../status.ts";

/** `peers` are the other services of its role. `isDeployed` is set if the host has the files of a rollout. */
export function misplacedServer(
  { service: { node, desired }, probe, record: { id }, drifted = [] }: ServiceStatus,
  peers: readonly ServiceStatus[],
  isDeployed: boolean,
): Pick<Diagnosis, "cause" | "remedy"> | undefined {
  if (probe.isStandalone) {
    const resync =
      `${node.name} may have writes that the ensemble lacks, so compare their data with \`mesosc restore --dry-run\`. ` +
      `To keep the ensemble's data, run \`mesosc apply --set resync=${node.name}:${desired.name}\`, which moves ${node.name}'s data aside`;
    return {
      cause: "it was started without the `server.N` lines of the other servers",
      remedy: peers.some((peer) => peer.probe.leads) ? resync : "Run `mesosc apply` to deploy them",
    };
  }
  // If `myid` is as a rollout has written it, that rollout was for another host.
  if (!isDeployed || id === undefined || id === desired.id || drifted.some((path) => path.endsWith("/myid")))
    return undefined;
  const original = peers.find(({ service, record }) => service.desired.id === id && record.id === id);
  if (original === undefined) return undefined;
  const { name } = original.service.node;
  return {
    cause: `it has the ID ${id} of ${name}, so its disk is probably a copy of ${name}'s`,
    remedy: `Leave ${name} as it is. On ${node.name}, stop ${desired.name}, and rename /var/lib/mesosc and each \`version-2\` directory. Then run \`mesosc apply\``,
  };
}
