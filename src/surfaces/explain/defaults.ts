// The value that an option has if the cluster file doesn't set it.
import { inVersions, versionIntervals } from "../../compiler/catalog/availability.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import { hasDefect, isNeededIn } from "../../compiler/targets/defaults.ts";
import { derivedDescriptions } from "../../compiler/targets/derived-value.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";

/** The default that mesosc or the daemon uses; undefined if there is none or if it depends on the cluster. */
export function defaultValue(target: DaemonTarget, option: Option): string | number | boolean | undefined {
  const derivation = target.derived[option.name];
  if (derivation === undefined) return option.default;
  if (typeof derivation === "string") return undefined;
  if (!inVersionRange(derivation, option.version) || !isNeededIn([option.version], target, option.name))
    return option.default;
  if (derivation.for === "further-instances") return option.default;
  if (!("value" in derivation) || derivation.isAssumed === true) return undefined;
  return typeof derivation.value === "string" ? derivation.value.replaceAll("{instance}", "") : derivation.value;
}

/** Describes the default that mesosc writes, in one version or in all; undefined if mesosc omits the option. */
export function describeDefault(target: DaemonTarget, name: string, version: Version | undefined): string | undefined {
  const derivation = target.derived[name];
  if (derivation === undefined) return undefined;
  if (typeof derivation === "string") return derivedDescriptions[derivation];
  if (version !== undefined && !inVersionRange(derivation, version)) return undefined;
  if (version !== undefined && !isNeededIn([version], target, name)) return undefined;
  const since = derivation.since === undefined || version !== undefined ? "" : ` since ${derivation.since}`;
  const value = "from" in derivation ? derivedDescriptions[derivation.from] : String(derivation.value);
  if (derivation.prevents !== undefined) {
    const defects = derivation.prevents.filter((defect) => version === undefined || hasDefect(version, defect));
    const where = version === undefined ? ` ${versionsWithWorkaround(target, name)}` : "";
    if (derivation.isAssumed === true) return `none${where}, because neither value is safe (\`sync-undecided\`)`;
    return `${value}${where}, to prevent lost writes from ${formatList(defects.map((defect) => defect.name))}`;
  }
  if ("needsCredentials" in derivation) return `${value} with its credentials, because ${derivation.needsCredentials}`;
  const named = value.replaceAll("{instance}", "-NAME").replace(/^-NAME/, "NAME");
  if (derivation.for === "further-instances") return `${named}${since}, only for an instance NAME`;
  const unnamed = value.replaceAll("{instance}", "");
  return `${unnamed}${since}${named === unnamed ? "" : `, or ${named} for an instance NAME`}`;
}

/** `in 3.5.5 to 3.8.4 and 3.9.3` */
function versionsWithWorkaround(target: DaemonTarget, name: string): string {
  const isDerivedIn = (version: Version): boolean =>
    findOption(target, version, name) !== undefined && isNeededIn([version], target, name);
  return inVersions(versionIntervals(target.releases, isDerivedIn), target.releases);
}
