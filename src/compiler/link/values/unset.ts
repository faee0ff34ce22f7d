// The word `unset`, which omits an option or a variable that mesosc would otherwise set.
import { memoize } from "../../../support/memoize.ts";
import { jmxBindingVariable, optionsVariable } from "../../model/java/java-environment.ts";
import { isUnset } from "../../syntax/literal-value.ts";
import { featureVariables } from "../../targets/facts/feature-variables.ts";
import type { DaemonTarget, Targets } from "../../targets/target.ts";
import type { Entry } from "./blocks.ts";
import { addressOptionsOf } from "../../model/network/bindings.ts";

/** For any other option, `unset` is an ordinary word. */
export function unsetsOption({ value }: Entry, option: string, target: DaemonTarget): boolean {
  return isUnset(value) && canUnsetOption(option, target);
}

/** The options that mesosc sets, log directories, where `unset` means no log files, and passwords with an unsafe default. */
export function canUnsetOption(option: string, target: DaemonTarget): boolean {
  const { derived, features, logDirectories } = target;
  const ofFeatures = Object.values(features).flatMap(({ sets = [] }) => sets);
  return (
    Object.hasOwn(derived, option) ||
    logDirectories.includes(option) ||
    addressOptionsOf(target).includes(option) ||
    target.options.get(option)?.unsafeDefault?.keep === "unset" ||
    ofFeatures.some((each) => each.option === option)
  );
}

export function unsetsVariable({ key, value }: Entry, target: DaemonTarget, targets: Targets): boolean {
  return isUnset(value) && canUnsetVariable(key, target, targets);
}

export function canUnsetVariable(key: string, target: DaemonTarget, targets: Targets): boolean {
  const ofFeatures = Object.keys(target.features).flatMap((name) => featureVariables(target, name, targets));
  return generatedVariables(target).has(key) || ofFeatures.some(({ name }) => name === key);
}

/** Excludes reserved variables, which the generated files depend on. */
const generatedVariables = memoize(({ packagings }: DaemonTarget): ReadonlySet<string> => {
  const names = new Set([optionsVariable, jmxBindingVariable]);
  for (const { service, reservedVariables = [] } of Object.values(packagings).flat()) {
    for (const name of Object.keys(service.environment ?? {}))
      if (reservedVariables.every((reserved) => reserved.name !== name)) names.add(name);
  }
  return names;
});
