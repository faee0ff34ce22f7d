// client-incompatible: a client that doesn't work with the version of its ZooKeeper servers.
import { compareVersions } from "../../catalog/version.ts";
import { suggestVersion } from "../../model/abilities.ts";
import type { Member } from "../../model/cluster.ts";
import type { ClientAbilities } from "../../targets/target.ts";
import { declareCheck, type Finding } from "../check.ts";
import { eitherOf, sessionsOf, upgradeAdvice, type Session } from "./client-sessions.ts";

export default declareCheck({
  code: "client-incompatible",
  severity: "error",
  title: "client that is incompatible with the ZooKeeper version",
  why: `Some products require features of newer servers: since 2.9, Pulsar uses the persistent watches of ZooKeeper 3.6. Others fail with servers that are too new, as older versions of ClickHouse do with ZooKeeper 3.9. Kafka 4 doesn't use ZooKeeper at all.

Without \`version\`, mesosc assumes the newest version of the product that uses ZooKeeper. A partial version, such as 24.8, stands for the newest of its series.`,
  bad: `
client kafka at 10.31.0.0/24 { version = 4.0 }
                                         ^^^ no ZooKeeper support`,
  good: ["= 4.0", "= 3.9"],
  run: (cluster) => sessionsOf(cluster).flatMap((session) => findProblem(session) ?? []),
});

function findProblem({ client, abilities, ensemble, product }: Session): Finding | undefined {
  const span = client.version?.span ?? client.span;
  if (abilities.usesZooKeeper === false) {
    const help = "keep an older version until you have migrated its data out of ZooKeeper, then remove this client";
    return { span, message: `${product} doesn't support ZooKeeper`, label: "no ZooKeeper support", help };
  }
  const voters = ensemble.members.filter(({ observer }) => !observer);
  const server = voters.find((member) => unmetVersion(abilities, member) !== undefined);
  if (server === undefined) return undefined;
  const version = suggestVersion(server, (member) => unmetVersion(abilities, member) === undefined);
  const { release, versionOrigin, node } = server;
  const where = voters.every((member) => member.release === release) ? "" : ` on ${node.name}`;
  return {
    span,
    message: `${product} requires ${unmetVersion(abilities, server) ?? ""}, but ensemble ${ensemble.name} runs ${release}${where}`,
    label: `incompatible with ZooKeeper ${release}`,
    help: eitherOf(
      upgradeAdvice(client, (newer) => unmetVersion(newer, server) === undefined),
      version && `use ZooKeeper ${version}`,
      client.version === undefined ? `set \`version\` if you run an older ${product}` : undefined,
    ),
    related: versionOrigin.kind === "written" ? [{ span: versionOrigin.span, message: "ZooKeeper's version" }] : [],
  };
}

/** The requirement that a server doesn't meet. */
function unmetVersion({ zookeeper: { since, before } = {} }: ClientAbilities, { release }: Member): string | undefined {
  if (since !== undefined && compareVersions(release, since) < 0) return `ZooKeeper ${since} or newer`;
  return before !== undefined && compareVersions(release, before) >= 0 ? `a ZooKeeper older than ${before}` : undefined;
}
