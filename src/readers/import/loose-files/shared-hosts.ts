// Gives each ZooKeeper server a node of its own if several share a host, which a cluster file can't describe.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { groupsOfSeveral } from "../../../support/group-by.ts";
import type { ImportedDaemon, ImportedNode } from "../nodes/imported-node.ts";
import type { Question } from "../report/question.ts";
import { inferEnsembles, sharesHost, type InferredEnsemble } from "./ensembles.ts";
import { nodesOf } from "./cluster-nodes.ts";
import { idsOnSharedHosts, linesIn } from "./server-lines.ts";

export interface ArrangedNodes {
  readonly nodes: readonly ImportedNode[];
  /** They precede all other questions. */
  readonly questions: readonly Question[];
  /** Whether some nodes aren't the hosts that run their daemons today. There is no deployed state then. */
  readonly hasNewHosts: boolean;
}

/**
 * Each node was read from a directory of its own, but several of them can run on one host. If s1, s2 and s3 all list
 * `server.1=localhost:2881:3881` and so on, the result has the same three nodes without addresses, which list
 * `server.1=s1:2881:3881`. All other nodes are unchanged.
 */
export function withSeparateHosts(nodes: readonly ImportedNode[]): ArrangedNodes {
  const sharing = new Set(nodes.filter(({ daemons }) => daemons.some(listsHostTwice)));
  // `inferEnsembles` groups servers by their lists and their paths. These nodes have no paths, so their names stand in.
  const hosts = [...sharing].map((node) => ({ node, path: `/${node.name}`, paths: [] }));
  const areRelated = true;
  const ensembles = inferEnsembles(hosts, areRelated).filter(sharesHost);
  if (ensembles.length === 0) return { nodes, questions: [], hasNewHosts: false };
  return {
    nodes: [...nodes.filter((node) => !sharing.has(node)), ...nodesOf({ hosts, ensembles }).values()],
    questions: ensembles.map(askAboutSharedHost),
    hasNewHosts: true,
  };
}

/** Two lines with the same ports are a mistake rather than two servers. */
function listsHostTwice({ options }: ImportedDaemon): boolean {
  const groups = [...groupsOfSeveral(linesIn(options), ({ host }) => host).values()];
  return groups.some((same) => new Set(same.map(({ ports }) => ports[0])).size > 1);
}

/**
 * The question for an ensemble whose servers share a host. If no two `server.N` lines have the same host, they are the containers
 * of one Compose file. `servers` are those whose files were read, so the list can have more, or be incomplete.
 */
export function askAboutSharedHost({ servers, majorityLines }: InferredEnsemble): Question {
  const shared = idsOnSharedHosts(majorityLines);
  const repeated = [...new Set(majorityLines.filter(({ id }) => shared.has(id)).map(({ host }) => host))];
  const place = repeated.length > 0 ? `the host ${joinNames(repeated)}` : "a Compose file";
  return {
    text: `On which hosts should the ${Math.max(majorityLines.length, servers.length)} ZooKeeper servers run? They share ${place}, but mesosc can deploy only one server of an ensemble on each host. Assumed a new host for each, so there is no deployed state.`,
    help: "Give each `node` the address of its host. A rollout creates a new ensemble, and doesn't move the data.",
  };
}
