// The steps that install the software of new and upgraded services, with `install = true`.
// A rollout derives the same steps from preflight (mesosc_rollout/work/software.py), and omits the software that a host has.
//
// Most software is installed in a step before all others. But a package can restart its running service, so on a host in use, the
// daemon is installed at the node's turn: within the step that restarts or starts the service on that node.
import { layoutOf } from "../../../compiler/model/layout-of.ts";
import { createsUser } from "../../../compiler/model/service-user.ts";
import type { Cluster, Member } from "../../../compiler/model/cluster.ts";
import { daemonSoftware } from "../../../compiler/model/software.ts";
import { groupBy } from "../../../support/group-by.ts";
import { changesVersion, memberOf, needsInstallation, type PlannedChange } from "../changes/planned-change.ts";
import { groupOf } from "../groups.ts";
import { kindOf } from "./step-kinds.ts";
import { nodeLevelStep, type Step } from "./step.ts";
import { hasPackageSource, javaPackageOf } from "../../preflight/packages.ts";

interface Installation {
  readonly node: string;
  readonly group: string;
  /** The software that can't affect a running service. */
  readonly early: readonly string[];
  /** The software that waits for the node's turn. Undefined on a new host, or if the operator has to provide the daemon. */
  readonly atTurn: readonly string[] | undefined;
}

/** `inUse` has the nodes that already run a service. */
export function withSoftwareSteps(
  steps: readonly Step[],
  changes: readonly PlannedChange[],
  inUse: ReadonlySet<string>,
  cluster: Cluster,
): readonly Step[] {
  // Every step needs a daemon's `rollout` facts. An `install` step belongs to no daemon, so any daemon's facts will do.
  const rollout = steps[0]?.rollout;
  if (cluster.install !== true || rollout === undefined) return steps;
  const installations = changes.flatMap((change) => {
    const member = change.kind === "added" || needsInstallation(change) ? memberOf(change, cluster) : undefined;
    return member === undefined ? [] : installationOf(change, member, inUse.has(change.node));
  });
  return [...earlySteps(installations, rollout), ...steps.map((step) => withSoftware(step, installations))];
}

function installationOf(change: PlannedChange, member: Member, isInUse: boolean): Installation {
  const { node, service, previous } = change;
  const { packages, command, tarball } = daemonSoftware(member);
  // `command` is the role's own installation command from `software { … }`. It isn't shown, because it can contain a password.
  const daemon = command === "" ? packages : [`${service.name} with its command`, ...packages];
  const layout = layoutOf(member);
  const isProvidedByService = layout !== undefined && createsUser(member, layout);
  const needsUser = !isProvidedByService && ![undefined, "root", previous?.user].includes(service.user);
  const early = [
    // Java is installed only for a new service, since a deployed one already runs with it.
    previous === undefined ? javaPackageOf(member) : undefined,
    ...(isInUse ? [] : daemon),
    tarball?.title,
    needsUser ? `the user ${service.user}` : undefined,
  ].filter((name) => name !== undefined);
  // In an upgrade, only a package whose name has the planned version counts. Any other would install the newest version.
  const isProvided = tarball !== undefined || hasPackageSource(member, changesVersion(change));
  return { node, group: groupOf(service), early, atTurn: isInUse && isProvided ? daemon : undefined };
}

/** Nodes with the same software share a step. */
function earlySteps(installations: readonly Installation[], rollout: Step["rollout"]): readonly Step[] {
  const byNode = Array.from(
    groupBy(installations, ({ node }) => node),
    ([node, onNode]) => ({
      node,
      software: [...new Set(onNode.flatMap(({ early }) => early))],
    }),
  ).filter(({ software }) => software.length > 0);
  return Array.from(groupBy(byNode, ({ software }) => software.join()).values(), (sameSoftware) => ({
    ...nodeLevelStep(
      "install",
      "software",
      sameSoftware.map(({ node }) => node),
    ),
    software: sameSoftware[0].software,
    rollout: { ...rollout, until: "preflight passes" },
  }));
}

function withSoftware(step: Step, installations: readonly Installation[]): Step {
  const { adds, removes } = kindOf(step);
  // Software is needed by a step that changes the version or the packaging (`installs`), and by one that starts new services.
  // `replace` both removes and adds members, but their hosts already have the daemon.
  const startsNewServices = adds && !removes;
  if (step.installs.length === 0 && !startsNewServices) return step;
  const nodes = new Set(step.nodes);
  const inStep = installations.filter(
    ({ group, node, atTurn }) => group === step.group && nodes.has(node) && atTurn !== undefined,
  );
  return inStep.length === 0 ? step : { ...step, software: [...new Set(inStep.flatMap(({ atTurn = [] }) => atTurn))] };
}
