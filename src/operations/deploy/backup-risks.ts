// The parts of `plan.json` from which mesosc_rollout/decisions/backups.py decides which backups a run takes.
import { sha256 } from "../../compiler/emit/digest.ts";
import { stateDirectoriesOf } from "../../compiler/model/state-directories.ts";
import type { Plan } from "../plan/plan.ts";
import type { ServiceGroup } from "./service-groups.ts";
import type { Risk } from "../plan/steps/step.ts";

export interface BackupFacts {
  /** The members that have a backup script. */
  readonly backupNodes: readonly string[];
  /** For an ensemble: the groups whose risky changes begin with its backup. */
  readonly protects: readonly string[];
  /** "" if the group's change isn't risky, or if there is no plan. */
  readonly risk: Risk | "";
  /** The settings whose change moves the data. */
  readonly dataSettings: readonly string[];
}

export function backupFacts({ id, target, backedUp, protects }: ServiceGroup, plan: Plan | undefined): BackupFacts {
  return {
    backupNodes: backedUp.map(({ node }) => node.name),
    protects,
    risk: plan?.risks.get(id) ?? "",
    dataSettings: target.stateDirectories,
  };
}

/**
 * Identifies a risky change by its result: the members, their versions and their data directories. It stays the same if the
 * operator corrects another setting and compiles again.
 */
export function changeId(groups: readonly ServiceGroup[]): string {
  const members = groups.filter(({ role }) => role.kind !== "agents").flatMap((group) => group.members);
  const lines = members.map((member) => {
    const { node, role, observer, release, packaging } = member;
    const directories = stateDirectoriesOf(member).map(({ base }) => base);
    return JSON.stringify([
      node.address?.text ?? node.name,
      role.target.name,
      observer,
      release,
      packaging,
      directories,
    ]);
  });
  return sha256(lines.toSorted().join("\n")).slice(0, 12);
}
