// The steps that install the software of new and upgraded services, with `install = true`.
// A rollout derives the same steps from preflight (mesosc_rollout/run/software.py), and omits the software that a host has.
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
  // The text of a command can contain a password.
  const daemon = command === "" ? packages : [`${service.name} with its command`, ...packages];
  const early = [
    previous === undefined ? javaPackageOf(member) : undefined,
    ...(isInUse ? [] : daemon),
    tarball?.title,
    [undefined, "root", previous?.user].includes(service.user) ? undefined : `the user ${service.user}`,
  ].filter((name) => name !== undefined);
  const isProvided = tarball !== undefined || hasPackageSource(member, changesVersion(change));
  return { node, group: groupOf(service), early, atTurn: isInUse && isProvided ? daemon : undefined };
}

/** Nodes with the same software share a step. */
function earlySteps(installations: readonly Installation[], rollout: Step["rollout"]): readonly Step[] {
  const byNode = Array.from(
    groupBy(installations, ({ node }) => node),
    ([node, own]) => ({
      node,
      software: [...new Set(own.flatMap(({ early }) => early))],
    }),
  ).filter(({ software }) => software.length > 0);
  return Array.from(groupBy(byNode, ({ software }) => software.join()).values(), (alike) => ({
    ...nodeLevelStep(
      "install",
      "software",
      alike.map(({ node }) => node),
    ),
    software: alike[0].software,
    rollout: { ...rollout, until: "preflight passes" },
  }));
}

function withSoftware(step: Step, installations: readonly Installation[]): Step {
  const { adds, removes } = kindOf(step);
  if (step.installs.length === 0 && (!adds || removes)) return step;
  const nodes = new Set(step.nodes);
  const own = installations.filter(
    ({ group, node, atTurn }) => group === step.group && nodes.has(node) && atTurn !== undefined,
  );
  return own.length === 0 ? step : { ...step, software: [...new Set(own.flatMap(({ atTurn = [] }) => atTurn))] };
}
