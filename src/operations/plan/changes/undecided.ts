// Finds the values that weren't compared, and whose change would block the rollout.
import { storeFiles } from "../../../compiler/record/tls-stores.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import type { Schedule } from "../schedule.ts";

/** For example, "`credential` of mesos-slave" if the agents' password is missing, or masked in a snapshot. */
export function listUndecided({ notCompared, desired, changes }: Schedule, { daemons }: Targets): readonly string[] {
  if (notCompared.length === 0) return [];
  const services = new Map(desired.flatMap((node) => node.services).map((service) => [service.name, service]));
  const growing = new Set(changes.filter(({ kind }) => kind === "added").map(({ service }) => service.name));
  const canBlock = notCompared.filter(({ service, name }) => {
    const { program = "", ca } = services.get(service) ?? {};
    const target = daemons.get(program);
    if (target === undefined) return false;
    // A rollout replaces the CA of `tls = true` by itself, unless a member joins at the same time.
    if (ca !== undefined && storeFiles(target).has(name)) return growing.has(service);
    const rules = target.options.get(name)?.detours ?? [];
    // A rule with `changes` is about the version or the packaging, not about the option's value.
    return rules.some((rule) => rule.first !== undefined && rule.changes === undefined);
  });
  return [...new Set(canBlock.map(({ service, name }) => `\`${name}\` of ${service}`))];
}
