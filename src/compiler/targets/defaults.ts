// The defaults that apply if the cluster file does not set an option or an operating system.
import type { DaemonTarget, Platform, Targets } from "./target.ts";

/** The platform that is assumed for nodes without an operating system. */
export function defaultPlatform(platforms: Targets["platforms"]): Platform {
  const [first] = platforms.values();
  const platform = [...platforms.values()].find(({ isUsual }) => isUsual) ?? first;
  if (platform === undefined) throw new Error("no target describes a platform");
  return platform;
}

/** The options that stop mesosc from deriving this one, such as `hostname_lookup` for `hostname`. */
export function replacementsOf({ derived }: DaemonTarget, name: string): readonly string[] {
  const derivation = derived[name];
  return typeof derivation === "object" ? (derivation.unless ?? []) : [];
}
