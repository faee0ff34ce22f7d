// service-reassigned: a service or a data directory that belonged to a different role in the previous compile.
import { groupBy } from "../../../support/group-by.ts";
import { advise, assignment, assignments, type Advice, type Help } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { settingOf, type Ensemble, type Member, type Role } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { isWritten, settingSpan } from "../../model/spans.ts";
import type { ClusterRecord } from "../../record/record.ts";
import { optionValue } from "../../record/value.ts";
import { removeItem } from "../../syntax/edits.ts";
import { spanText } from "../../text/source.ts";
import { declareChangeCheck, mergeNodes, type Finding } from "../check.ts";
import { movedDirectories, previousNode, previousService } from "./previous.ts";
import { findTakeovers, type Takeover } from "./takeovers.ts";

export interface Reassignment extends Finding {
  /** The role that would get the service or the data. */
  readonly role: Role;
  /** A rollout sets the other ensemble's data aside, so only other deployment methods require manual action. */
  readonly isMovedByPlaybook: boolean;
}

export default declareChangeCheck({
  code: "service-reassigned",
  severity: "error",
  isNeverForced: true,
  title: "service or data reassigned to another role",
  why: `If a node runs several instances of a daemon, the first one gets the package's service and data directory, and the others get services and directories that are named after them. An unnamed role comes first, and the others follow the order of their declarations. Adding, removing or moving a declaration can therefore give one role's data to another role. The daemons report no error: the clients of one ensemble see the other ensemble's data, or none.

mesosc compares each node's services with the deployed state, the last compile or the snapshot. You can rename a role, or move an agent to a different \`agents\` declaration. An ensemble counts as renamed only if it keeps its client port, so change the port in a separate rollout. Moving a minority of the servers to another ensemble is only a warning, because \`mesosc apply\` makes them join without their data.

If you deploy with your own tools, you can also retire the first instance in one step: give the remaining role its earlier data directory, allow this error and the \`way-unsafe\` that follows it, and stop both services before you install the new files.`,
  bad: {
    before: "ensemble main on m[1..3]",
    "cluster.mesos": `
ensemble kafka on m[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }
^^^^^^^^^^^^^^ would get the service of ensemble main
ensemble main on m[1..3]
masters on m[1..3] { zk = main/mesos }`,
  },
  good: `
ensemble main on m[1..3]
ensemble kafka on m[1..3] {
  clientPort = 2182  peerPort = 2889  electionPort = 3889
}
masters on m[1..3] { zk = main/mesos }`,
  *compare(cluster, previous): Iterable<Reassignment> {
    for (const [role, takeovers] of groupBy(findTakeovers(cluster, previous), ({ member }) => member.role)) {
      for (const takeover of mergeNodes(takeovers, ({ taken }) => taken.role ?? "")) {
        const { member, owner, takesService, state, nodes } = takeover;
        const [title, ownerTitle] = [titleOf(role), titleOfOwner(takeover)];
        const span = takesService ? role.span : settingSpan(state && settingOf(member, state.option), role);
        const isMovedByPlaybook = joinsEmpty(takeover, nodes.length, previous);
        yield {
          span,
          role,
          nodes,
          isMovedByPlaybook,
          ordered: role,
          message: `${title} would take over ${describeTaken(takeover)} from ${ownerTitle} on ${formatList(nodes)}`,
          label: `would get the ${takesService ? "service" : "data"} of ${ownerTitle}`,
          help: isMovedByPlaybook ? joiningHelp : suggestRemedy(takeover, nodes, previous),
          fix:
            takesService && owner !== undefined && !isFirstElsewhere(role, previous)
              ? moveAfter(role, owner.role)
              : undefined,
        };
      }
    }
    for (const ensemble of cluster.ensembles) yield* findPossibleReturn(ensemble, previous);
  },
});

/**
 * After both ensembles were removed, the earlier state lists their nodes, but no server. An ensemble that is then declared
 * with a second instance's client port, but with the package's directory, may be the second one that returns.
 */
function* findPossibleReturn(role: Ensemble, previous: ClusterRecord): Iterable<Reassignment> {
  const isReturning = (member: Member): boolean =>
    previousNode(member.node, previous) !== undefined &&
    !isWritten(settingOf(member, "dataDir")) &&
    isWritten(settingOf(member, "clientPort")) &&
    optionValue(member, "clientPort") !== "2181";
  const [first] = role.members;
  if (first === undefined || role.instance !== undefined || !role.members.every(isReturning)) return;
  if (previous.nodes.some(({ services }) => services.some(({ program }) => program === role.target.name))) return;
  const directory = settingOf(first, "dataDir")?.text ?? "";
  const own = `${directory}-${role.name}`;
  yield {
    span: role.span,
    role,
    isMovedByPlaybook: false,
    severity: "information",
    message: `${titleOf(role)} would take over any data that an earlier ensemble left in ${directory}; if it ran beside that ensemble, its own data is in ${own}`,
    label: "no `dataDir`",
    help: advise`set ${assignment(role, "dataDir", JSON.stringify(own))} to keep that data`,
  };
}

/** Whether the hosts only move from one ensemble to another, whose own servers outnumber them and keep its data. */
function joinsEmpty({ member, own, owner, takesService }: Takeover, hosts: number, previous: ClusterRecord): boolean {
  if (member.role.kind !== "ensemble" || !takesService || own !== undefined || owner !== undefined) return false;
  return member.role.members.filter((each) => previousService(each, previous) !== undefined).length > hosts;
}

const joiningHelp =
  "`mesosc apply` sets that data aside; if you deploy manually, stop the server and move its `version-2` directories away first";

/** A snapshot of 0.11 or earlier doesn't name the first instance on a node, so the name of a removed role can be unknown. */
function titleOfOwner({ member, taken, owner }: Takeover): string {
  if (owner !== undefined) return titleOf(owner.role);
  const { kind } = member.role;
  return taken.role === undefined ? `the removed ${kind}` : titleOf({ kind, name: taken.role });
}

/** Beside named agents, `agents` alone would read as all of them. */
function titleOf(role: Pick<Role, "kind" | "name">): string {
  return role.name === "agents" ? "the unnamed agents" : roleTitle(role);
}

/** `the service zookeeper and the data in /var/lib/zookeeper` */
function describeTaken({ taken, takesService, state }: Takeover): string {
  const parts: string[] = [];
  if (takesService) parts.push(`the service ${taken.name}`);
  if (state !== undefined) parts.push(`the data in ${state.location}`);
  return parts.join(" and ");
}

/** Whether the role has the package's service on other nodes, which it would lose by becoming an additional instance. */
function isFirstElsewhere({ members }: Role, previous: ClusterRecord): boolean {
  return members.some((member) => {
    const own = previousService(member, previous);
    return own !== undefined && own.instance === undefined;
  });
}

function suggestRemedy(takeover: Takeover, nodes: readonly string[], previous: ClusterRecord): Help {
  const { member, own, owner, takesService, state } = takeover;
  const { role } = member;
  const [title, ownerTitle] = [titleOf(role), titleOfOwner(takeover)];
  const ownState = restoreState(takeover);

  // Only a setting points to the other role's data.
  if (!takesService) {
    if (ownState !== undefined) return advise`to keep the data of both, set ${ownState} in ${title} again`;
    if (own !== undefined && state !== undefined)
      return `to keep the data of both, restore the earlier \`${state.option}\` of ${title}`;
    return `to keep the data apart, give ${title} a different \`${state?.option ?? ""}\``;
  }

  // In either order, one of the two roles would become an additional instance on all of its nodes.
  if (owner !== undefined && isFirstElsewhere(role, previous))
    return `to keep the data with its role, keep ${title} off ${formatList(nodes)}; both roles are deployed as the first instance, so they can't share a node`;

  // Both roles are on the node, but in the other order.
  if (owner !== undefined) {
    const isUnnamed = role.syntax.kind !== "masters" && role.syntax.name === undefined;
    const move = isUnnamed ? `give ${title} a name, and move that declaration` : `declare ${title}`;
    const isIncluded = role.span.source !== owner.role.span.source;
    const order = isIncluded
      ? "; a file's declarations precede those that it includes, and a glob is sorted by name"
      : "";
    return `to keep the data with its role, ${move} after ${ownerTitle}${order}`;
  }

  // The first instance has left the node, so the second one becomes the first.
  if (own !== undefined) {
    // Once both roles are removed, no earlier state has the directory. So the steps are shown only after it has been set.
    const retire =
      ownState === undefined
        ? `or accept downtime: remove ${ownerTitle} and comment out ${title} in one rollout, which requires allowing \`data-abandoned\`, and uncomment it unchanged in the next`
        : `to retire ${ownerTitle}, first set ${ownState.text ?? ""} in ${title}; this error then has the next step`;
    return `to keep the data with its role, keep ${ownerTitle} on these nodes\n${retire}`;
  }

  // One ensemble replaces another on the node.
  const replace = `remove ${ownerTitle} from these nodes in one rollout, and add ${title} with a different \`dataDir\` in the next`;
  return `to keep the data apart, ${replace}; if you are renaming the ensemble, change only its name first`;
}

/** The settings with which the member would keep its own state. Undefined if it keeps it anyway, or has none. */
function restoreState({ member, own }: Takeover): Advice | undefined {
  if (own === undefined) return undefined;
  // An unset `dataLogDir` follows `dataDir`.
  const directories = movedDirectories(member, own).filter(({ option }) => option in own.options);
  if (directories.length === 0) return undefined;
  return assignments(
    member.role,
    directories.map(({ option, from }) => [option, JSON.stringify(from)]),
  );
}

/** Undefined if the two roles aren't declared in that order in one file. */
function moveAfter(role: Role, other: Role): Fix | undefined {
  const [moved, anchor] = [role.syntax.span, other.syntax.span];
  if (moved.source !== anchor.source || moved.start > anchor.start) return undefined;
  const { source } = anchor;
  const lineEnd = /\r?\n|$/g;
  lineEnd.lastIndex = anchor.end;
  const end = lineEnd.exec(source.text)?.index ?? anchor.end;
  const newline = source.text.includes("\r\n") ? "\r\n" : "\n";
  return {
    title: `Move \`${spanText(role.span)}\` after \`${spanText(other.span)}\``,
    edits: [removeItem(role.syntax), { span: { source, start: end, end }, text: newline + spanText(moved) }],
  };
}
