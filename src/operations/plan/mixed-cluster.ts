// A cluster in the middle of a change, for the checks: some services are as before, and others as after it.
import { checks } from "../../compiler/checks/checks.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { membersOf, type CheckedCluster, type Cluster, type Member, type Role } from "../../compiler/model/cluster.ts";
import { printRecordValue } from "../../compiler/record/value.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { withSettings } from "./interim.ts";
import { changeFinder, type PlannedChange } from "./planned-change.ts";
import { formerSetting } from "./round-settings.ts";

/** A service that stands for all of its group with the same change. */
export interface Sample {
  /** After the change. */
  readonly member: Member;
  readonly change: PlannedChange;
}

/** What each service has at some time. */
export type State = (sample: Sample) => Member;

export function samplesOf(cluster: CheckedCluster, changes: readonly PlannedChange[]): readonly Sample[] {
  const changeOf = changeFinder(changes);
  const all: Sample[] = [];
  for (const member of membersOf(cluster.roles)) {
    const change = changeOf(member);
    if (change?.kind === "changed") all.push({ member, change });
  }
  return firstOfEach(all, sampleKey);
}

function sampleKey({ member, change }: Sample): string {
  const settings = change.changes.map(({ kind, name, before = "", after = "" }) =>
    [kind, name, printRecordValue(before), printRecordValue(after)].join(),
  );
  return [member.role.name, change.service.name, ...settings].join("\0");
}

export function beforeChange({ member, change }: Sample): Member {
  const settings = change.changes.map(formerSetting);
  const release = settings.find(({ kind }) => kind === "release")?.value ?? member.release;
  return { ...withSettings(member, settings), release: String(release) };
}

export function afterChange({ member }: Sample): Member {
  return member;
}

/** Its only members are the samples. */
export function mixedCluster(cluster: CheckedCluster, samples: readonly Sample[], state: State): Cluster {
  const withSamples = (role: Role): Role => ({
    ...role,
    members: samples.filter(({ member }) => member.role === role).map(state),
  });
  const roles = cluster.roles.map(withSamples).filter(({ members, kind }) => members.length > 0 || kind === "ensemble");
  return {
    ...cluster,
    roles,
    ensembles: roles.filter((role) => role.kind === "ensemble"),
    masters: roles.find((role) => role.kind === "masters"),
    agents: roles.filter((role) => role.kind === "agents"),
    frameworks: roles.filter((role) => role.kind === "framework"),
  };
}

export function problemsIn(cluster: Cluster): readonly Diagnostic[] {
  return checks.filter(({ holdsMeanwhile }) => holdsMeanwhile === true).flatMap((check) => check.run(cluster));
}
