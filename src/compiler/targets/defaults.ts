// The defaults that apply if the cluster file does not set an option or an operating system.
import { inVersionRange, type Version } from "../catalog/version.ts";
import type { DaemonTarget, Platform, SyncDefect, Targets } from "./target.ts";

/** The platform that is assumed for nodes without an operating system. */
export function defaultPlatform(platforms: Targets["platforms"]): Platform {
  const [first] = platforms.values();
  const platform = platforms.values().find(({ isUsual }) => isUsual) ?? first;
  if (platform === undefined) throw new Error("no target describes a platform");
  return platform;
}

/** The options that stop mesosc from deriving this one, such as `hostname_lookup` for `hostname`. */
export function replacementsOf({ derived }: DaemonTarget, name: string): readonly string[] {
  const derivation = derived[name];
  return typeof derivation === "object" ? (derivation.unless ?? []) : [];
}

/** Whether the derived value is no default, but only what mesosc assumes until the cluster file sets the option. */
export function isAssumed({ derived }: DaemonTarget, name: string): boolean {
  const derivation = derived[name];
  return typeof derivation === "object" && derivation.isAssumed === true;
}

export function hasDefect(version: Version, { versions }: SyncDefect): boolean {
  return versions.some((range) => inVersionRange(range, version));
}

/** False if mesosc derives the option as a workaround for defects that none of the versions has. */
export function isNeededIn(versions: readonly Version[], { derived }: DaemonTarget, name: string): boolean {
  const derivation = derived[name];
  if (typeof derivation !== "object" || derivation.prevents === undefined) return true;
  return derivation.prevents.some((defect) => versions.some((version) => hasDefect(version, defect)));
}
