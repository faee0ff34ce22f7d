// Compares what surrounds a server in a container with the server's effective configuration.
//
// Suppose that the Compose service `zk` has `ports: ["2182:2181"]` and `volumes: ["zk:/data"]`, and that the service `kafka` has
// `KAFKA_ZOOKEEPER_CONNECT: zk:2182`:
//
//   context.ts              pairs the server with the spec of its container (`ContainerizedServer`)
//   listeners.ts            finds its client port, 2181
//   volumes.ts              reports that its transaction log in /datalog isn't in a volume
//   project.ts              resolves the name `zk` among the containers that start together
//   connection-strings.ts   finds `zk:2182` among the variables of `kafka`
//   clients.ts              reports that a published port applies only on the host, and advises `zk:2181`
import zkMismatch from "../../../compiler/checks/clients/zk-mismatch.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { position } from "../../../compiler/text/line-column.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import type { InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import type { VersionMatrix } from "../version-matrix.ts";
import { checkStandaloneServers } from "../ensemble/separate-servers.ts";
import type { CheckedDaemon } from "../locate.ts";
import { checkClientImages } from "./client-images.ts";
import { checkClients } from "./clients.ts";
import { listContainerizedServers, listUnknownImages } from "./context.ts";
import { checkHealthChecks } from "./health-checks.ts";
import { checkHostNetwork } from "./host-network.ts";
import { checkBoundAddresses, checkWildcardLines } from "./own-address.ts";
import { listProjects } from "./project.ts";
import { checkPublishedPorts, checkSharedPorts } from "./published-ports.ts";
import { checkClientData, checkSharedVolumes, checkVolumes } from "./volumes.ts";

export function* checkContainers(
  ensembles: readonly InferredEnsemble[],
  versionMatrix: VersionMatrix,
  sourceOf: CheckedDaemon["sourceOf"],
): Iterable<Diagnostic> {
  for (const ensemble of ensembles) {
    yield* checkWildcardLines(ensemble, versionMatrix, sourceOf);
    const servers = listContainerizedServers([ensemble], sourceOf);
    yield* checkSharedVolumes(servers);
    yield* checkSharedPorts(servers);
    yield* checkHostNetwork(servers);
  }
  const findings = listContainerizedServers(ensembles, sourceOf).flatMap((server) => [
    ...checkVolumes(server, versionMatrix),
    ...checkPublishedPorts(server),
    ...checkHealthChecks(server, versionMatrix),
    ...checkBoundAddresses(server),
  ]);
  const ofUnknownImages = listUnknownImages(ensembles, sourceOf).flatMap((server) => [
    ...checkVolumes(server, versionMatrix),
  ]);
  // Replicas, and services with a common anchor, have the same mistake in the same place.
  yield* firstOfEach(
    [...findings, ...ofUnknownImages],
    ({ code, span }) => `${code.code} ${span.source.uri}:${span.start}`,
  );
}

/** A project can have several clusters, so this takes the ensembles and the findings of all. */
export function* checkProjects(
  ensembles: readonly InferredEnsemble[],
  reported: readonly Diagnostic[],
  targets: Targets,
  sourceOf: CheckedDaemon["sourceOf"],
): Iterable<Diagnostic> {
  // The compiler's checks compare the URLs of Mesos and its frameworks with each other.
  const mismatches = new Set(reported.filter(({ code }) => code.code === zkMismatch.code).map(identifyLine));
  for (const project of listProjects(listContainerizedServers(ensembles, sourceOf), targets)) {
    yield* checkStandaloneServers(project);
    yield* checkClientImages(project, targets);
    yield* checkClientData(project, targets);
    yield* [...checkClients(project)].filter((each) => !mismatches.has(identifyLine(each)));
  }
}

function identifyLine({ span: { source, start } }: Diagnostic): string {
  return `${source.uri}:${position(source, start).line}`;
}
