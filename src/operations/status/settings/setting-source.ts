// Finds the source of a service's setting: a location in the cluster file, or a default.
import type { Member, Setting, Origin } from "../../../compiler/model/cluster.ts";
import { findHeap } from "../../../compiler/model/java/jvm-limits.ts";
import { isList } from "../../../compiler/record/value.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { ServiceRecord } from "../../../compiler/record/record.ts";
import type { Span } from "../../../compiler/text/source.ts";

/** Empty if the source is unknown. */
export interface SettingSource {
  readonly span?: Span;
  /** A description, for a value that the cluster file doesn't set: `mesosc's default`. */
  readonly source?: string;
}

const ownDefault: SettingSource = { source: "mesosc's default" };

/** `desired` is the member's record. */
export function sourceOf(member: Member, desired: ServiceRecord, { kind, name, before, after }: Change): SettingSource {
  const { role, jvm } = member;
  switch (kind) {
    case "option": {
      const setting = member.settings.get(name);
      if (setting !== undefined) return ofSetting(setting);
      // An ensemble's server list isn't a setting.
      return Object.hasOwn(desired.options, name) ? {} : { source: `${role.target.title}'s default` };
    }
    case "limit":
      return ofSetting(member.service.get(name));
    case "launch":
      return ofSetting(member.service.get(name) ?? jvm.get(name));
    case "variable": {
      if (name === "JAVA_HOME" && jvm.has("home")) return ofSetting(jvm.get("home"));
      const span = member.environment.find((variable) => variable.name === name)?.keySpan;
      return span === undefined ? ownDefault : { span };
    }
    case "jvm": {
      const [from, to] = [before, after].map((words) =>
        words && isList(words) ? findHeap(words.map(String)) : undefined,
      );
      const isAboutHeap = from !== to && jvm.has("heap");
      return ofSetting(jvm.get(isAboutHeap ? "heap" : "options"));
    }
    case "account":
      return ofOrigin(member.userOrigin);
    case "release": {
      // The default can be the version of the operating system's package.
      const origin = member.versionOrigin;
      return origin.kind === "default" ? { source: origin.how } : ofOrigin(origin);
    }
    case "packaging":
      return ofOrigin(member.packagingOrigin);
    case "id":
      if (role.kind !== "ensemble") return {};
      return ofOrigin(role.servers.find((server) => server.member?.node === member.node)?.idOrigin);
    case "init":
    case "service":
    case "switched-off":
      return {};
  }
}

function ofSetting(setting: Setting | undefined): SettingSource {
  return setting?.keySpan === undefined ? ofOrigin(setting?.origin) : { span: setting.keySpan };
}

function ofOrigin(origin: Origin | undefined): SettingSource {
  if (origin === undefined) return ownDefault;
  switch (origin.kind) {
    case "written":
      return { span: origin.span };
    case "default":
      return ownDefault;
    case "derived":
      return { source: "derived by mesosc" };
    case "command-line":
      return { source: `from -D ${origin.name}` };
  }
}
