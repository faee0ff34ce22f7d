// state-moved: a service whose state location differs from the previous compile.
//
// If several roles run the same daemon on a node, the first gets the package's service. Each other one is an additional instance,
// whose service and directories are named after `role.instance`.
import { advise, assignment, together, type Help } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import { type Cluster, type Role, settingOf } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { roleWithVerb, roleTitle } from "../../model/role-title.ts";
import type { ClusterRecord } from "../../record/record.ts";
import { declareChangeCheck, mergeNodes, type Finding } from "../check.ts";
import { zkAssignment } from "../clients/keep-credentials.ts";
import { previousEnsembleName } from "./ensemble-moves.ts";
import { compareZkState, movedZkState, predecessorOf, serversOption, type ZkMove } from "./framework-state.ts";
import { movedDirectories, previousService } from "./previous.ts";
import { findTakeovers } from "./takeovers.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";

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
  why: `A service with an empty state directory starts as a new service and reports no error. An agent registers with a new ID, and its previous tasks are lost. Masters lose their registry, and a ZooKeeper server loses its data. Marathon and Chronos, which store their state at a path in a ZooKeeper ensemble, lose all their apps and jobs if the path or the ensemble changes, whichever nodes they run on. Unless a framework sets \`zk\`, it uses the ensemble of the masters.

mesosc therefore compares these directories and paths with the deployed state or the previous compile. To move the state, work on one node at a time: stop the service, move the directory while preserving ownership, and start the service with the new files. \`mesosc apply\` does this for masters and ZooKeeper servers, so this warning doesn't block it for those roles. An agent's directory is in use by its running tasks, so drain the agent instead and start it as a new agent.

An ensemble remains the same if it keeps its name, or if its old and new servers have an address and port in common. A snapshot, an imported state and the output of mesosc 0.10 or earlier have no names for external servers. If all of those change, the ensemble can't be compared, and you get a notice.

Before Mesos 1.0, an agent without \`work_dir\` uses /tmp/mesos. When you start managing such an agent with mesosc, set \`work_dir = "/tmp/mesos"\` until you have drained it.`,
  bad: {
    before: "masters on m[1..3]",
    "cluster.mesos": `
ensemble main on m[1..3] { dataDir = "/data/zookeeper" }
                                     ^^^^^^^^^^^^^^^^^ was /var/lib/zookeeper`,
  },
  good: ["/data/zookeeper", "/var/lib/zookeeper"],
  *compare(cluster, previous): Iterable<Loss> {
    // If a role gets the service of another, as when two ensembles are declared in a new order, the directories of both change.
    // `service-reassigned` reports that cause, and a setting wouldn't remove it. So this skips the role that takes the service,
    // if it had its `own` on the node, and the service's previous `owner`.
    const exchanges = findTakeovers(cluster, previous).filter(({ takesService }) => takesService);
    const exchanging = new Set(exchanges.flatMap(({ member, own, owner }) => [own && member.role, owner?.role]));
    for (const role of cluster.roles.filter((each) => !exchanging.has(each))) {
      yield* findZkLosses(role, cluster, previous);
      yield* findUnconfirmedEnsemble(role, cluster, previous);
      const moves = role.members.flatMap((member) => {
        const before = previousService(member, previous);
        const [moved] = before === undefined ? [] : movedDirectories(member, before);
        if (moved === undefined) return [];
        // A rollout moves state only within one service. Renaming the role of an additional instance creates a new service.
        const movable = role.target.rollout.drained !== true && before?.instance === role.instance;
        return [{ member, span: settingSpan(settingOf(member, moved.option), role), movable, ...moved }];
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
          label: `was ${from}`,
          ...words,
        };
      }
    }
  },
});

function* findZkLosses(role: Role, cluster: Cluster, previous: ClusterRecord): Iterable<Loss> {
  const moves = role.members.flatMap((member) => {
    const before = predecessorOf(member, previous);
    const move = before && movedZkState(member, before, cluster, previous);
    return move === undefined ? [] : { member, span: settingSpan(settingOf(member, move.option), role), ...move };
  });
  const keyOf = ({ span, from, fromServers }: (typeof moves)[number]): string =>
    `${spanKey(span)} ${from} ${fromServers?.servers.join() ?? ""}`;
  for (const { span, nodes, ...move } of mergeNodes(moves, keyOf)) {
    const { place, label, remedy } = describeZkMove(role, move, cluster, previous);
    yield {
      span,
      nodes,
      program: role.target.name,
      option: move.option,
      isMovedByPlaybook: false,
      message: `${roleWithVerb(role, "start")} without state on ${formatList(nodes)}: the state is still in ${place}`,
      label,
      help: advise`move the state while the service is stopped, or ${remedy}`,
    };
  }
}

/** Only a notice, because new addresses for the same ensemble are more common than a move that declares no earlier ensemble. */
function* findUnconfirmedEnsemble(role: Role, cluster: Cluster, previous: ClusterRecord): Iterable<Loss> {
  for (const member of role.members) {
    const before = predecessorOf(member, previous);
    const comparisons = before === undefined ? [] : compareZkState(member, before, cluster, previous);
    for (const { option, from, unconfirmed } of comparisons) {
      if (unconfirmed === undefined) continue;
      yield {
        span: settingSpan(settingOf(member, option), role),
        severity: "information",
        program: role.target.name,
        option,
        isMovedByPlaybook: false,
        message: `${roleTitle(role)} keeps its state only if its new ZooKeeper servers are the same ensemble as ${formatList(unconfirmed.servers)}, which wasn't checked`,
        label: "was at other addresses",
        help: `the earlier state has no name for those servers; if they are another ensemble, move ${from} while the service is stopped`,
      };
    }
  }
}

function describeZkMove(
  role: Role,
  { option, from, fromServers }: ZkMove,
  cluster: Cluster,
  previous: ClusterRecord,
): { readonly place: string; readonly label: string; readonly remedy: Help } {
  if (fromServers === undefined)
    return { place: from, label: `was ${from}`, remedy: `use the path ${from} in \`${option}\` again` };

  const name = previousEnsembleName(fromServers, cluster, previous);
  if (name === undefined) {
    const servers = formatList(fromServers.servers);
    const remedy = "use those servers again; if only the addresses of the ensemble changed, allow this warning";
    return { place: `${from} at ${servers}`, label: "was in another ensemble", remedy };
  }
  const [member] = role.members;
  const zk = zkAssignment(role, member && settingOf(member, option), name + from);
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
    message: `${state} of ${roleTitle(role)} on ${nodes} must be moved from ${from}`,
    help: "`mesosc apply` copies it while the service is stopped; if you deploy manually, copy it yourself",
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
