// Identifies a setting of a service, and prints and parses its name.
import { levelNames, sectionOptions } from "../../compiler/link/values/language-settings.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";

/** The names of the settings that a service has exactly one of. */
const singles = {
  account: "user",
  release: "release",
  packaging: "packaging",
  init: "init",
  service: "service",
  "switched-off": "switched off",
  jvm: "jvm",
  id: "id",
} as const;

type SingleKind = keyof typeof singles;

export interface SettingName {
  /** A limit is a setting in the `service` section. `launch` is a setting that describes the installation. */
  readonly kind: "option" | "variable" | "limit" | "launch" | SingleKind;
  /** Unique only within its kind: Chronos has an option `user`, and also runs as a user. */
  readonly name: string;
}

export function singleSetting(kind: SingleKind): SettingName {
  return { kind, name: singles[kind] };
}

export function isSameSetting(left: SettingName, right: SettingName): boolean {
  return left.kind === right.kind && left.name === right.name;
}

const variablePrefix = "environment ";

/** The names of mesosc's own settings. */
const takenNames: ReadonlySet<string> = new Set([
  ...Object.values(singles),
  ...levelNames,
  ...sectionOptions.service.keys(),
]);

/** `gc_delay`, `environment TZ`, `user`, `chronos.user`. The name is unique within a service. */
export function printSettingName({ kind, name }: SettingName, target: Pick<DaemonTarget, "name">): string {
  if (kind === "variable") return variablePrefix + name;
  return kind === "option" && takenNames.has(name) ? `${target.name}.${name}` : name;
}

/** An option, or `environment NAME`. */
export function readOptionOrVariable(text: string): SettingName {
  if (!text.startsWith(variablePrefix)) return { kind: "option", name: text };
  return { kind: "variable", name: text.slice(variablePrefix.length) };
}
