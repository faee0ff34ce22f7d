// Compares what surrounds a server in a container with the server's effective configuration.
//
// Suppose that the Compose service `zk` has `ports: ["2182:2181"]` and `volumes: ["zk:/data"]`, and that the service `kafka` has
// `KAFKA_ZOOKEEPER_CONNECT: zk:2182`:
//
//   context.ts              pairs the server with the facts about its container (`ContainedServer`)
//   listeners.ts            finds its client port, 2181
//   volumes.ts              reports that its transaction log in /datalog isn't in a volume
//   project.ts              resolves the name `zk` among the containers that start together
//   connection-strings.ts   finds `zk:2182` among the variables of `kafka`
//   clients.ts              reports that a published port applies only on the host, and advises `zk:2181`
//
// A project is a set of containers that start together. A server's `lines` are the `server.N` lines of its configuration, and an
// ensemble's `lines` are those that most of its servers have. A network is open if names from outside the project can resolve.
import zkMismatch from "../../../compiler/checks/clients/zk-mismatch.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { position } from "../../../compiler/text/line-column.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import type { PlainEnsemble } from "../../import/plain/ensembles.ts";
import type { Assumptions } from "../assumptions.ts";
import { separateServers } from "../ensemble/separate-servers.ts";
import type { Subject } from "../locate.ts";
import { checkClientImages } from "./client-images.ts";
import { checkClients } from "./clients.ts";
import { listContainedServers, listUnknownImages } from "./context.ts";
import { checkHealthChecks } from "./health-checks.ts";
import { checkBoundAddresses, checkWildcardLines } from "./own-address.ts";
import { listProjects } from "./project.ts";
import { checkPublishedPorts, checkSharedPorts } from "./published-ports.ts";
import { checkClientData, checkSharedVolumes, checkVolumes } from "./volumes.ts";

export function* checkContainers(
  ensembles: readonly PlainEnsemble[],
  assumptions: Assumptions,
  sourceOf: Subject["sourceOf"],
): Iterable<Diagnostic> {
  for (const ensemble of ensembles) {
    yield* checkWildcardLines(ensemble, assumptions, sourceOf);
    const servers = listContainedServers([ensemble], sourceOf);
    yield* checkSharedVolumes(servers);
    yield* checkSharedPorts(servers);
  }
  const found = listContainedServers(ensembles, sourceOf).flatMap((server) => [
    ...checkVolumes(server, assumptions),
    ...checkPublishedPorts(server),
    ...checkHealthChecks(server, assumptions),
    ...checkBoundAddresses(server),
  ]);
  const ofUnknownImages = listUnknownImages(ensembles, sourceOf).flatMap((server) => [
    ...checkVolumes(server, assumptions),
  ]);
  // Replicas, and services with a common anchor, have the same mistake in the same place.
  yield* firstOfEach(
    [...found, ...ofUnknownImages],
    ({ code, span }) => `${code.code} ${span.source.uri}:${span.start}`,
  );
}

/** A project can have several clusters, so this takes the ensembles and the findings of all. */
export function* checkProjects(
  ensembles: readonly PlainEnsemble[],
  reported: readonly Diagnostic[],
  targets: Targets,
  sourceOf: Subject["sourceOf"],
): Iterable<Diagnostic> {
  // The ordinary checks compare the URLs of Mesos and its frameworks with each other.
  const mismatches = new Set(reported.filter(({ code }) => code.code === zkMismatch.code).map(identifyLine));
  for (const project of listProjects(listContainedServers(ensembles, sourceOf), targets)) {
    yield* separateServers(project);
    yield* checkClientImages(project, targets);
    yield* checkClientData(project, targets);
    yield* [...checkClients(project)].filter((each) => !mismatches.has(identifyLine(each)));
  }
}

function identifyLine({ span: { source, start } }: Diagnostic): string {
  return `${source.uri}:${position(source, start).line}`;
}
