// The value that an option has if the cluster file doesn't set it.
import type { Option } from "../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import { derivedDescriptions } from "../../compiler/targets/derived-value.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";

/** The default that mesosc or the daemon uses; undefined if there is none or if it depends on the cluster. */
export function defaultValue(target: DaemonTarget, option: Option): string | number | boolean | undefined {
  const derivation = target.derived[option.name];
  if (derivation === undefined) return option.default;
  if (typeof derivation === "string") return undefined;
  if (!inVersionRange(derivation, option.version)) return option.default;
  if (derivation.for === "further-instances") return option.default;
  if (!("value" in derivation)) return undefined;
  return typeof derivation.value === "string" ? derivation.value.replaceAll("{instance}", "") : derivation.value;
}

/** Describes the default that mesosc writes, in one version or in all; undefined if mesosc omits the option. */
export function describeDefault(target: DaemonTarget, name: string, version: Version | undefined): string | undefined {
  const derivation = target.derived[name];
  if (derivation === undefined) return undefined;
  if (typeof derivation === "string") return derivedDescriptions[derivation];
  if (version !== undefined && !inVersionRange(derivation, version)) return undefined;
  const since = derivation.since === undefined || version !== undefined ? "" : ` since ${derivation.since}`;
  const value = "from" in derivation ? derivedDescriptions[derivation.from] : String(derivation.value);
  const named = value.replaceAll("{instance}", "-NAME").replace(/^-NAME/, "NAME");
  if (derivation.for === "further-instances") return `${named}${since}, only for an instance NAME`;
  const unnamed = value.replaceAll("{instance}", "");
  return `${unnamed}${since}${named === unnamed ? "" : `, or ${named} for an instance NAME`}`;
}
