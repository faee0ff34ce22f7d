// The environment variables of a feature, which daemons that load the same library share.
import type { FeatureVariable } from "./feature-facts.ts";
import type { DaemonTarget, Targets } from "../target.ts";

export function featureVariables(target: DaemonTarget, name: string, { daemons }: Targets): readonly FeatureVariable[] {
  const { variables = [], variablesOf = "" } = target.features[name] ?? {};
  return [...(daemons.get(variablesOf)?.features[name]?.variables ?? []), ...variables];
}
