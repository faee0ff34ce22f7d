// Finds the values that weren't compared, and whose change would block the rollout.
import { featureOf, membersOf, type Cluster } from "../../../compiler/model/cluster.ts";
import { layoutOf } from "../../../compiler/model/layout-of.ts";
import { storeFiles } from "../../../compiler/record/tls-stores.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import type { NotCompared } from "../../../readers/records/compare-settings.ts";
import type { Schedule } from "../schedule.ts";
import { credentialChanges } from "../strategy/previous-credential.ts";
import type { GroupChange } from "../strategy/strategy.ts";

/** For example, "`credential` of mesos-slave" if the agents' password is missing, and the earlier state doesn't name its secret. */
export function listUndecided(schedule: Schedule, { roles }: Cluster, { daemons }: Targets): readonly string[] {
  const { notCompared, desired, changes, groups } = schedule;
  if (notCompared.length === 0) return [];
  const services = new Map(desired.flatMap((node) => node.services).map((service) => [service.name, service]));
  const growing = new Set(changes.filter(({ kind }) => kind === "added").map(({ service }) => service.name));
  const kept = new Set(groups.flatMap(keptSettings));
  const changesCredential = changes.some((change) => credentialChanges(change).length > 0);
  const withTls = membersOf(roles).filter((member) => featureOf(member, "tls") !== undefined);
  const stores = new Map(withTls.map((member) => [layoutOf(member)?.service.name, storeFiles(member.role.target)]));
  const isIssued = ({ service, name }: NotCompared): boolean => stores.get(service)?.has(name) === true;
  const canBlock = notCompared.filter((setting) => {
    const { service, name } = setting;
    const target = daemons.get(services.get(service)?.program ?? "");
    if (target === undefined || setting.isSameReference === true) return false;
    // A rollout replaces the CA of `tls = true` by itself, unless a member joins at the same time.
    if (isIssued(setting)) return growing.has(service);
    // A phase needs the deployed value of such a setting, if that differs.
    if (kept.has(`${service} ${name}`)) return true;
    // The masters have to accept a service before and after its restart; see `credentialOrder`.
    if (target.role === "masters" && name === "credentials") return changesCredential;
    const rules = target.options.get(name)?.detours ?? [];
    // A rule with `changes` is about the version or the packaging, not about the option's value.
    return rules.some((rule) => rule.first !== undefined && rule.changes === undefined);
  });
  const titles = canBlock.map(
    (each) => `${isIssued(each) ? "the certificates" : `\`${each.name}\``} of ${each.service}`,
  );
  return [...new Set(titles)];
}

/** `SERVICE SETTING` for each setting that a phase of the group holds back. */
function keptSettings({ changes: [{ service }], strategy }: GroupChange): readonly string[] {
  const names = strategy.phases.flatMap(({ facts }) => facts.flatMap(({ keeps = [] }) => keeps));
  return names.map((name) => `${service.name} ${name}`);
}
