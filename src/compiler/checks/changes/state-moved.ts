// state-moved: a service whose state location differs from the previous compile.
//
// If several roles run the same daemon on a node, the first gets the package's service. Each other one is an additional instance,
// whose service and directories are named after `role.instance`.
import { advise, assignment, together, type Help } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import { type Cluster, type Member, type Role, settingOf } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { roleWithVerb, roleTitle } from "../../model/role-title.ts";
import type { ClusterRecord } from "../../record/record.ts";
import type { Span } from "../../text/source.ts";
import { declareChangeCheck, mergeNodes, type Finding } from "../check.ts";
import { zkAssignment } from "../clients/keep-credentials.ts";
import { ownerOf } from "../clients/client-sessions.ts";
import { findClientSuccessions, type ClientSuccession } from "./client-state.ts";
import { previousEnsembleName } from "./ensemble-moves.ts";
import { movedZkState, predecessorOf, serversOption, type ZkMove } from "./framework-state.ts";
import { movedDirectories, previousService } from "./previous.ts";
import { findReplacedEnsembles } from "./replaced-ensembles.ts";
import { findReplacedServers } from "./replaced-servers.ts";
import { findTakeovers } from "./takeovers.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";
import { groupBy } from "../../../support/group-by.ts";

export interface Loss extends Finding {
  /** The name of the daemon. */
  readonly program: string;
  /** The option that sets the new location. */
  readonly option: string;
  readonly isMovedByPlaybook: boolean;
}

export default declareChangeCheck({
  code: "state-moved",
  severity: "error",
  title: "changed state location",
  why: `A service with an empty state directory starts as a new service and reports no error. An agent registers with a new ID, and its previous tasks are lost. Masters lose their registry, and a ZooKeeper server loses its data. Marathon and Chronos, which store their state at a path in a ZooKeeper ensemble, lose all their apps and jobs if the path or the ensemble changes, whichever nodes they run on. Unless a framework sets \`zk\`, it uses the ensemble of the masters. A declared client, such as Kafka or your own application, loses its znodes in the same way. The default path of a framework follows its name.

mesosc therefore compares these directories and paths with the deployed state or the previous compile. To move the state, work on one node at a time: stop the service, move the directory while preserving ownership, and start the service with the new files. \`mesosc apply\` does this for masters and ZooKeeper servers, so for those roles this is only a warning. An agent's directory is in use by its running tasks, so drain the agent instead and start it as a new agent.

An ensemble remains the same if its old and new servers have an address and port in common, if \`alias_of\` connects them, or if mesosc manages it under the same name. If you replace all servers of an external ensemble at once, mesosc can't determine whether the new ones have the data, so the change is blocked until you allow it. The masters then restart together, and all instances of a framework stop before the first one starts, so that neither can elect two leaders. Removing a managed ensemble while you add another is blocked too, because the new one starts without the data.

Before Mesos 1.0, an agent without \`work_dir\` uses /tmp/mesos. When you start managing such an agent with mesosc, set \`work_dir = "/tmp/mesos"\` until you have drained it.`,
  bad: {
    before: "masters on m[1..3]",
    "cluster.mesos": `
ensemble main on m[1..3] { dataDir = "/data/zookeeper" }
                                     ^^^^^^^^^^^^^^^^^ was /var/lib/zookeeper`,
  },
  good: ["/data/zookeeper", "/var/lib/zookeeper"],
  *compare(cluster, previous): Iterable<Loss | Finding> {
    const clients = findClientSuccessions(cluster, previous);
    yield* findReplacedServers(cluster, previous, clients);
    for (const client of clients) yield* findClientLoss(client, cluster, previous);
    // The finding about a user of the ensemble is more specific, and one edit shouldn't require two comments.
    const hasMovedUser =
      clients.some(({ isSameEnsemble }) => isSameEnsemble === false) ||
      cluster.frameworks.some((role) =>
        listZkMoves(role, cluster, previous).some(({ fromServers }) => fromServers !== undefined),
      );
    if (!hasMovedUser) yield* findReplacedEnsembles(cluster, previous);
    // If a role gets the service of another, as when two ensembles are declared in a new order, the directories of both change.
    // `service-reassigned` reports that cause, and a setting wouldn't remove it. So this skips the role that takes the service,
    // if it had its `own` on the node, and the service's previous `owner`.
    const exchanges = findTakeovers(cluster, previous).filter(({ takesService }) => takesService);
    const exchanging = new Set(exchanges.flatMap(({ member, own, owner }) => [own && member.role, owner?.role]));
    for (const role of cluster.roles.filter((each) => !exchanging.has(each))) {
      yield* findZkLosses(role, cluster, previous);
      const moves = role.members.flatMap((member) => {
        const before = previousService(member, previous);
        // Without `dataLogDir`, the log moves with `dataDir`, so each directory is reported once.
        const byOrigin = groupBy(before === undefined ? [] : movedDirectories(member, before), ({ from }) => from);
        // A rollout moves state only within one service. Renaming the role of an additional instance creates a new service.
        const movable = role.target.rollout.drained !== true && before?.instance === role.instance;
        return Array.from(byOrigin.values(), ([moved]) => ({
          member,
          span: settingSpan(settingOf(member, moved.option), role),
          movable,
          ...moved,
        }));
      });
      const merged = mergeNodes(moves, (move) => `${spanKey(move.span)} ${move.option} ${move.from} ${move.movable}`);
      for (const { option, from, span, nodes, movable } of merged) {
        // The role may have been extended to nodes on which the old directory belongs to another role. The help then limits the
        // setting to the nodes that have state there.
        const isPartial = nodes.length < role.members.length && role.instance !== undefined;
        const words = movable
          ? movedWording(role, formatList(nodes), option, from)
          : lostWording(
              role,
              formatList(nodes),
              option,
              from,
              isPartial ? ` in the block \`on ${joinNames(nodes)}\`` : "",
            );
        yield {
          span,
          nodes,
          program: role.target.name,
          option,
          isMovedByPlaybook: movable,
          ordered: movable ? role : undefined,
          label: `was ${from}`,
          ...words,
        };
      }
    }
  },
});

interface MemberMove extends ZkMove {
  readonly member: Member;
  readonly span: Span;
}

function listZkMoves(role: Role, cluster: Cluster, previous: ClusterRecord): readonly MemberMove[] {
  return role.members.flatMap((member) => {
    const before = predecessorOf(member, previous);
    const move = before && movedZkState(member, before, cluster, previous);
    return move === undefined ? [] : { member, span: settingSpan(settingOf(member, move.option), role), ...move };
  });
}

function* findZkLosses(role: Role, cluster: Cluster, previous: ClusterRecord): Iterable<Loss> {
  const moves = listZkMoves(role, cluster, previous);
  const keyOf = ({ span, from, fromServers }: MemberMove): string =>
    `${spanKey(span)} ${from} ${fromServers?.servers.join() ?? ""}`;
  for (const { span, nodes, ...move } of mergeNodes(moves, keyOf)) {
    const { place, label, remedy } = describeZkMove(role, move, cluster, previous);
    yield {
      span,
      nodes,
      program: role.target.name,
      option: move.option,
      isMovedByPlaybook: false,
      ordered: role,
      message: `${roleWithVerb(role, "start")} without state on ${formatList(nodes)}: the state is still in ${place}`,
      label,
      help: advise`move the state while the service is stopped, or ${remedy}`,
    };
  }
}

function* findClientLoss(
  { session: { client, zk }, before, fromServers, isSameEnsemble }: ClientSuccession,
  cluster: Cluster,
  previous: ClusterRecord,
): Iterable<Finding> {
  if (isSameEnsemble !== false && before.path === zk.path) return;
  const name = isSameEnsemble === false ? previousEnsembleName(fromServers, cluster, previous) : zk.ensemble;
  const path = before.path || "/";
  const place = name === undefined ? `${path} at ${formatList(before.servers)}` : `${path} of ensemble ${name}`;
  const remedy =
    name === undefined
      ? "use those servers again"
      : advise`set ${assignment(ownerOf(client), "zk", name + path)} in client ${client.name}`;
  const owner = before.name === client.name ? "the state" : `the state of client ${before.name}`;
  yield {
    span: zk.span,
    message: `client ${client.name} starts without state: ${owner} is still in ${place}`,
    label: name === undefined ? "was in another ensemble" : `was ${name}${path}`,
    help: advise`${remedy}; if you copy the znodes while the client is stopped, or don't need them, allow the change`,
  };
}

function describeZkMove(
  role: Role,
  { option, from, fromServers, keptServers }: ZkMove,
  cluster: Cluster,
  previous: ClusterRecord,
): { readonly place: string; readonly label: string; readonly remedy: Help } {
  const [member] = role.members;
  const zkIn = (ensemble: string): Help => zkAssignment(role, member && settingOf(member, option), ensemble + from);
  if (fromServers === undefined) {
    const kept = keptServers && previousEnsembleName(keptServers, cluster, previous);
    const remedy =
      kept === undefined
        ? `use the path ${from} in \`${option}\` again`
        : advise`set ${zkIn(kept)} in ${roleTitle(role)}`;
    return { place: from, label: `was ${from}`, remedy };
  }

  const name = previousEnsembleName(fromServers, cluster, previous);
  if (name === undefined) {
    const servers = formatList(fromServers.servers);
    const remedy = "use those servers again; if only the addresses of the ensemble changed, allow this error";
    return { place: `${from} at ${servers}`, label: "was in another ensemble", remedy };
  }
  const zk = zkIn(name);
  // The Chronos package reads its own servers from the masters' URL.
  const followsMasters = role.members.some((member) =>
    layoutOf(member)?.files.some(({ alsoRead }) => alsoRead?.includes(serversOption(role) ?? "")),
  );
  const settings = followsMasters ? together([zk, assignment(role, "packaging", "tarball")], " and ") : zk;
  const remedy = advise`set ${settings} in ${roleTitle(role)}`;
  return { place: `${from} of ensemble ${name}`, label: `was ${name}${from}`, remedy };
}

/**
 * The files that have their own directory only if this option is set: `version-2/log.*` for `dataLogDir`. Only such an option has
 * `unset`, which names the option that applies otherwise.
 */
function ownFiles({ target }: Role, option: string): string | undefined {
  const { directory, files = [], unset } = target.rollout.data?.[option] ?? {};
  return unset && formatList(files.map((name) => `\`${directory ?? "."}/${name}\``));
}

type Wording = Pick<Finding, "message" | "help">;

function movedWording(role: Role, nodes: string, option: string, from: string): Wording {
  const state = ownFiles(role, option) ?? "the state";
  return {
    message: `${state} of ${roleTitle(role)} on ${nodes} must be moved from ${from}; \`mesosc apply\` does that`,
    help: "the rollout copies it while the service is stopped; if you deploy manually, copy it yourself",
  };
}

function lostWording(role: Role, nodes: string, option: string, from: string, block: string): Wording {
  // Running tasks use the state.
  const advice =
    role.target.rollout.drained === true
      ? "allow the change so that the rollout drains and replaces the agent"
      : "move the state while the service is stopped";
  return {
    message: `${roleWithVerb(role, "start")} without state on ${nodes}: the state is still in ${from}`,
    help: advise`${advice}, or set ${assignment(role, option, JSON.stringify(from))} again${block}`,
  };
}
