// client-incompatible: a client that doesn't work with the version or the addresses of its ZooKeeper servers.
import { isIPv6 } from "../../catalog/ip-address.ts";
import { compareVersions, inVersionRange } from "../../catalog/version.ts";
import { advise, either } from "../../diagnostics/advice.ts";
import { type Cluster, type Member } from "../../model/cluster.ts";
import type { ClientAbilities, ClientLimitation } from "../../targets/target.ts";
import { declareCheck, type Finding } from "../check.ts";
import { suggestVersion } from "../member-advice.ts";
import { sessionsOf, upgradeAdvice, type Session } from "./client-sessions.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "client-incompatible",
  severity: "error",
  existingFiles: {
    example: {
      "compose.yaml": `
services:
  zk: { image: "zookeeper:3.9" }
  kafka:
    image: confluentinc/cp-kafka:8.0.0
    environment: { KAFKA_ZOOKEEPER_CONNECT: "zk:2181" }`,
    },
  },
  title: "client that is incompatible with its ensemble",
  why: `Some products require features of newer servers: since 2.9, Pulsar uses the persistent watches of ZooKeeper 3.6. Others fail with servers that are too new, as older versions of ClickHouse do with ZooKeeper 3.9. Kafka 4 doesn't use ZooKeeper at all.

Other problems are warnings. Since 1.10, NiFi can't form a cluster with ZooKeeper 3.4, and NiFi rejects IPv6 addresses in its connection string. The status page of Solr before 8.6 fails with newer servers.

Without \`version\`, mesosc assumes the newest version of the product that uses ZooKeeper. A partial version, such as 24.8, stands for the newest of its series.`,
  bad: `
client kafka at 10.31.0.0/24 { version = 4.0 }
                                         ^^^ no ZooKeeper support`,
  good: ["= 4.0", "= 3.9"],
  run: (cluster) =>
    sessionsOf(cluster).flatMap((session) =>
      [findProblem(session, cluster) ?? findLimitation(session, cluster), findIPv6(session)].filter(
        (each) => each !== undefined,
      ),
    ),
});

function findProblem({ client, abilities, ensemble, product }: Session, cluster: Cluster): Finding | undefined {
  const span = client.version?.span ?? client.span;
  if (abilities.usesZooKeeper === false) {
    const first = client.product?.versions?.find(({ usesZooKeeper }) => usesZooKeeper === false)?.since;
    const where = existingFilesAt(client) === undefined ? ` (\`version\` in client ${client.name})` : "";
    const help = `keep a version before ${first ?? "this one"}${where} until you have migrated its data out of ZooKeeper, then remove this client`;
    return { span, message: `${product} doesn't support ZooKeeper`, label: "no ZooKeeper support", help };
  }
  const voters = ensemble.members.filter(({ observer }) => !observer);
  const server = voters.find((member) => unmetVersion(abilities, member) !== undefined);
  if (server === undefined) return undefined;
  const version = suggestVersion(cluster, server, (member) => unmetVersion(abilities, member) === undefined);
  const { release, versionOrigin, node } = server;
  const where = voters.every((member) => member.release === release) ? "" : ` on ${node.name}`;
  return {
    span,
    message: `${product} requires ${unmetVersion(abilities, server) ?? ""}, but ensemble ${ensemble.name} runs ${release}${where}`,
    label: `incompatible with ZooKeeper ${release}`,
    help: either([
      upgradeAdvice(client, (newer) => unmetVersion(newer, server) === undefined),
      version && advise`use ZooKeeper ${version}`,
      client.version === undefined ? `set \`version\` if you run an older ${product}` : undefined,
    ]),
    related: versionOrigin.kind === "written" ? [{ span: versionOrigin.span, message: "ZooKeeper's version" }] : [],
  };
}

function findLimitation({ client, abilities, ensemble, product }: Session, cluster: Cluster): Finding | undefined {
  const limitationOf = ({ limitations }: ClientAbilities, { release }: Member): ClientLimitation | undefined =>
    limitations?.find((each) => inVersionRange(each, release) && (!each.replicated || ensemble.members.length > 1));
  const server = ensemble.members.find((member) => !member.observer && limitationOf(abilities, member) !== undefined);
  if (server === undefined) return undefined;
  const { effect = "" } = limitationOf(abilities, server) ?? {};
  const version = suggestVersion(
    cluster,
    server,
    (member) => (limitationOf(abilities, member) ?? unmetVersion(abilities, member)) === undefined,
  );
  return {
    severity: "warning",
    span: client.version?.span ?? client.span,
    message: `${product} ${effect} with ZooKeeper ${server.release} of ensemble ${ensemble.name}`,
    label: `limited with ZooKeeper ${server.release}`,
    help: either([
      upgradeAdvice(client, (newer) => limitationOf(newer, server) === undefined),
      version && advise`use ZooKeeper ${version}`,
      client.version === undefined ? `set \`version\` if you run an older ${product}` : undefined,
    ]),
  };
}

/** A warning, because the operator may configure the client with DNS names that the cluster file doesn't have. */
function findIPv6({ client, abilities, access, ensemble, product }: Session): Finding | undefined {
  const address = abilities.ipv6 === false ? access.servers.find(({ host }) => isIPv6(host))?.host : undefined;
  if (address === undefined) return undefined;
  return {
    severity: "warning",
    span: client.span,
    message: `${product} rejects IPv6 addresses in its connection string, but ensemble ${ensemble.name} has a server at ${address}`,
    label: "no IPv6 support for ZooKeeper",
    help: 'use DNS names for the nodes of the ensemble: `at "z[1..3].example.com"`',
  };
}

/** The requirement that a server doesn't meet. */
function unmetVersion({ zookeeper: { since, before } = {} }: ClientAbilities, { release }: Member): string | undefined {
  if (since !== undefined && compareVersions(release, since) < 0) return `ZooKeeper ${since} or newer`;
  return before !== undefined && compareVersions(release, before) >= 0 ? `a ZooKeeper older than ${before}` : undefined;
}
