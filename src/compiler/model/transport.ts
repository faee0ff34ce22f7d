// Determines how option values are passed to a daemon.
//
// A `Transport` says `by` which means a value gets there, and what the start script `alters` on the way. For the options of
// Marathon 1.11, it is `{ by: "environment", alters: ["dash-at-start"] }`: a value that starts with `-` is mistaken for an
// option.
import { entryForVersion } from "../catalog/version.ts";
import { memoize } from "../../support/memoize.ts";
import type { Cluster, Member, Role, Setting } from "./cluster.ts";
import { layoutOf } from "./layout-of.ts";
import { isOnCommandLine, isPassedInFile } from "./secret-settings.ts";
import type { Transport } from "../targets/target.ts";
import { groupBy } from "../../support/group-by.ts";

/** A role's relevant settings, each with a member and its transport. Omits those that arrive unchanged in a file. */
export function* passedSettings(role: Role, isRelevant: (setting: Setting) => boolean) {
  for (const { setting, member } of distinctSettings(role).filter((each) => isRelevant(each.setting))) {
    const transport = transportOf(setting, member);
    if (transport !== undefined) yield { setting, member, transport };
  }
}

interface MemberSetting {
  readonly setting: Setting;
  readonly member: Member;
}

/** Each setting, once for every combination of version and packaging that uses it. */
export const distinctSettings = memoize(({ members }: Role): readonly MemberSetting[] => {
  const distinct: MemberSetting[] = [];
  for (const group of groupBy(members, ({ packaging, version }) => `${packaging} ${version}`).values()) {
    // Most settings are shared by many members.
    const seen = new Set<Setting>();
    for (const member of group) {
      for (const setting of member.settings.values()) {
        if (seen.has(setting)) continue;
        seen.add(setting);
        distinct.push({ setting, member });
      }
    }
  }
  return distinct;
});

/** The distinct settings of all roles, of their sections, and of the cluster's `certificates`. */
export const settingsIn = memoize(({ roles, certificates }: Cluster): ReadonlySet<Setting> => {
  const settings = new Set(roles.flatMap((role) => distinctSettings(role).map(({ setting }) => setting)));
  const sections = new Set([certificates.written]);
  for (const { members } of roles) {
    for (const { service, jvm, kerberos, backup } of members)
      for (const section of [service, jvm, kerberos, backup?.written]) if (section !== undefined) sections.add(section);
  }
  for (const section of sections) for (const setting of section.values()) settings.add(setting);
  return settings;
});

/** Undefined if the value is passed unchanged in a file, or if the daemon receives only a file path. */
export function transportOf(setting: Setting, member: Member): Transport | undefined {
  const { option } = setting;
  const layout = layoutOf(member);
  if (layout === undefined || isPassedInFile(member, setting)) return undefined;
  if (isOnCommandLine({ member, layout }, setting))
    return { by: "command-line", alters: layout.service.arguments?.alters ?? [] };
  // The layout (the packaging's files and service) lists transports by version. Java system properties have their own list.
  const ranges = option.facts.systemProperty === undefined ? layout.transport : layout.propertyTransport;
  return ranges === undefined ? undefined : entryForVersion(ranges, member.version);
}
