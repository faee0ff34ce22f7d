// Looks up a daemon's options without assuming a version, and describes how ZooKeeper reads them.
import type { Option } from "../../compiler/catalog/option.ts";
import type { Version } from "../../compiler/catalog/version.ts";
import { mistyped, nearest } from "../../compiler/diagnostics/nearest.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { memoizeByText } from "../../support/memoize.ts";
import { resolveOption } from "../hosts/resolve-option.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";

const noValue = { text: undefined, content: undefined, file: "" };

/** The option in the newest version that has it. */
export const newestOption = memoizeByText((target: DaemonTarget, name): Option | undefined => {
  const inVersion = (version: string): Option | undefined => resolveOption(target, version, name, noValue)?.option;
  const version = target.releases.findLast((each) => inVersion(each) !== undefined);
  return version === undefined ? undefined : inVersion(version);
});

/** The option in the daemon's version, or else in the newest version that has it. */
export function optionNamed({ target, version }: ImportedDaemon, name: string): Option | undefined {
  const inVersion = version === undefined ? undefined : resolveOption(target, version, name, noValue);
  return inVersion?.option ?? newestOption(target, name);
}

/** The option that an unknown name was probably meant to be. */
export const nearestOption = memoizeByText((target: DaemonTarget, name): string | undefined => {
  const { propertyPrefix, optionNames } = target;
  if (propertyPrefix === undefined) return nearest(name, optionNames);
  // `ssl.keyStore.pwd` is closer to `ssl.keyStore.type`, which must not get a password.
  const bare = name.replace(propertyPrefix, "").replace(/\.(?:pwd?|pass)$/, ".password");
  if (newestOption(target, bare) !== undefined) return bare;
  // The keys of plugins often resemble a short option by chance.
  const longNames = optionNames.filter((each) => each.length > 7);
  return mistyped(bare, optionNames) ?? nearest(bare, longNames);
});

/** Like `nearestOption`, but a version that lacks that option gets its replacement, or nothing. */
export function suggestOption(target: DaemonTarget, name: string, version: Version | undefined): string | undefined {
  const near = nearestOption(target, name);
  if (near === undefined || version === undefined) return near;
  const exists = (option: string): boolean => resolveOption(target, version, option, noValue) !== undefined;
  const replacement = target.options.get(near)?.deprecated?.use;
  return [near, replacement].find((each) => each !== undefined && exists(each));
}

/** The keys that ZooKeeper's `QuorumPeerConfig` parses itself, instead of turning them into system properties. */
export function isParsedKey({ notProperties }: DaemonTarget, name: string): boolean {
  return notProperties.includes(name) || /^(?:server|group|weight|metricsProvider)\./.test(name);
}

/** A JVM flag can set such an option too, and ZooKeeper mostly falls back to its default if the value is invalid. */
export function isSystemProperty(target: DaemonTarget, name: string): boolean {
  const { propertyPrefix, otherProperties } = target;
  return propertyPrefix !== undefined && (!isParsedKey(target, name) || Object.values(otherProperties).includes(name));
}
