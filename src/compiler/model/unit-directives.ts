// The systemd directives and the hardening that a member's `service` section sets.
import { maskPasswords } from "../../support/plain-passwords.ts";
import { directives } from "../targets/directives.ts";
import type { Member, Setting } from "./cluster.ts";
import { layoutOf } from "./layout-of.ts";

/** The comments that start the parts of a unit that come from the `service` section. `import` relies on them. */
export const unitComments = {
  hardening: "# service { hardening = true }",
  directives: "# From the service section of the cluster file:",
} as const;

/** The variables with this prefix hold the secrets of a unit's commands, in a file that only root can read. */
export const secretVariablePrefix = "MESOSC_SECRET_";

export function isSecretVariable({ name }: { readonly name: string }): boolean {
  return name.startsWith(secretVariablePrefix);
}

export function secretVariablesOf(member: Member): Member["environment"] {
  return hasUnit(member) ? member.environment.filter(isSecretVariable) : [];
}

export function secretVariablesPath(service: string): string {
  return `/etc/mesosc/${service}/secrets.env`;
}

export function hasUnit({ init }: Member): boolean {
  return init.name === "systemd";
}

/** The version of systemd on the member's node; undefined if the platform doesn't state it. */
export function systemdVersion({ node }: Member): number | undefined {
  const version = node.platform.facts["systemd"];
  return typeof version === "number" ? version : undefined;
}

/** In the order of the cluster file, and regardless of the init system. */
export function directivesOf({ service }: Member): readonly Setting[] {
  return service.size === 0 ? [] : [...service.values()].filter(({ option }) => directives.has(option.name));
}

/** A directive, if it restricts the daemon's process: systemd has it, and Docker doesn't start the process. */
export function effectiveDirective(member: Member, name: string): Setting | undefined {
  const setting = member.service.get(name);
  if (setting === undefined || !hasUnit(member) || layoutOf(member)?.isImage === true) return undefined;
  return (systemdVersion(member) ?? Infinity) < (directives.get(name)?.since ?? 0) ? undefined : setting;
}

/** The setting `hardening = true`, if it has an effect. */
export function hardeningOf(member: Member): Setting | undefined {
  const setting = member.service.get("hardening");
  if (setting?.text !== "true" || !hasUnit(member) || member.role.target.hardening === undefined) return undefined;
  return layoutOf(member)?.isImage === true ? undefined : setting;
}

/** Whether a name in a record's `limits` is one that only some services have, so that its absence means "not set". */
export function isUnitSetting(name: string): boolean {
  return name === "hardening" || directives.has(name);
}

/** The settings that change the unit, with their values for a record. A password that had to stay in a directive is masked. */
export function unitSettingsOf(member: Member): readonly (readonly [string, string])[] {
  if (!hasUnit(member)) return [];
  const hardening = hardeningOf(member);
  return [...(hardening === undefined ? [] : [hardening]), ...directivesOf(member)].map(({ option, text }) => [
    option.name,
    maskPasswords(text),
  ]);
}
