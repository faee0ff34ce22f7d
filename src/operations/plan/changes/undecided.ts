// Finds the values that weren't compared, and whose change would block the rollout.
import { storeFiles } from "../../../compiler/record/tls-stores.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import type { Schedule } from "../schedule.ts";
import { credentialChanges } from "../strategy/previous-credential.ts";
import type { GroupChange } from "../strategy/strategy.ts";

/** For example, "`credential` of mesos-slave" if the agents' password is missing, or masked in a snapshot. */
export function listUndecided(schedule: Schedule, { daemons }: Targets): readonly string[] {
  const { notCompared, desired, changes, groups } = schedule;
  if (notCompared.length === 0) return [];
  const services = new Map(desired.flatMap((node) => node.services).map((service) => [service.name, service]));
  const growing = new Set(changes.filter(({ kind }) => kind === "added").map(({ service }) => service.name));
  const kept = new Set(groups.flatMap(keptSettings));
  const changesCredential = changes.some((change) => credentialChanges(change).length > 0);
  const canBlock = notCompared.filter(({ service, name }) => {
    const { program = "", ca } = services.get(service) ?? {};
    const target = daemons.get(program);
    if (target === undefined) return false;
    // A rollout replaces the CA of `tls = true` by itself, unless a member joins at the same time.
    if (ca !== undefined && storeFiles(target).has(name)) return growing.has(service);
    // A phase needs the deployed value of such a setting, if that differs.
    if (kept.has(`${service} ${name}`)) return true;
    // The masters have to accept a service before and after its restart; see `credentialOrder`.
    if (target.role === "masters" && name === "credentials") return changesCredential;
    const rules = target.options.get(name)?.detours ?? [];
    // A rule with `changes` is about the version or the packaging, not about the option's value.
    return rules.some((rule) => rule.first !== undefined && rule.changes === undefined);
  });
  return [...new Set(canBlock.map(({ service, name }) => `\`${name}\` of ${service}`))];
}

/** `SERVICE SETTING` for each setting that a phase of the group holds back. */
function keptSettings({ changes: [{ service }], strategy }: GroupChange): readonly string[] {
  const names = strategy.phases.flatMap(({ facts }) => facts.flatMap(({ keeps = [] }) => keeps));
  return names.map((name) => `${service.name} ${name}`);
}
