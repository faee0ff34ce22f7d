// Generates a second cluster, which is checked together with the first.
import { generateCluster, harmless, mainEnsemble } from "./generate.ts";
import { activeRoles, ensemblesOf, type Cluster } from "./model.ts";
import type { Random } from "./random.ts";

/** A cluster on other hosts. It often uses an ensemble of `first`, with the same paths or with others. */
export function generateNeighbor(first: Cluster, random: Random): Cluster {
  const { servers } = random.chance(70)
    ? mainEnsemble(first)
    : random.pick([...ensemblesOf(first), ...first.externals]);
  const neighbor = generateCluster(random, {
    number: 1,
    path: random.pick(["/mesos", "/staging"]),
    servers: random.pick([
      servers,
      servers,
      random.shuffle(servers),
      random.shuffle(servers).slice(0, 3),
      servers.map((server) => server.replace(/\d+$/, "2381")),
      undefined,
    ]),
  });
  return nameAsSecond(neighbor, random);
}

/** Another file for the same hosts. */
export function generateAlternative(first: Cluster, random: Random): Cluster {
  const alternative = structuredClone(first);
  const { kind, settings } = random.pick(activeRoles(alternative));
  Object.assign(settings, harmless[kind]);
  return nameAsSecond(alternative, random);
}

/** Its files sort before or after those of the first cluster, whose name it may have. */
function nameAsSecond(cluster: Cluster, random: Random): Cluster {
  const name = random.pick(["staging", "staging", cluster.name]);
  return { ...cluster, name, filePrefix: random.pick(["another-", "second-"]) };
}
