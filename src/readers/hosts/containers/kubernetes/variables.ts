// Determines the variables of a container in a pod. Those from a Secret or from the pod's own fields are unknown.
import { unknownText } from "../../syntax/shell-words.ts";
import { join, replaceAll, setting, type Setting, type Traced } from "../../syntax/traced.ts";
import { listAt, textAt, traceKey, valueAt, type ConfigMap, type ConfigMaps, type Resource } from "./resources.ts";
import { withoutSubstitutions } from "../../syntax/placeholders.ts";

export interface PodVariables {
  readonly values: ReadonlyMap<string, Setting>;
  /** Whether `envFrom` can add any other variable. */
  readonly hasUnknownSource: boolean;
  readonly sources: readonly ConfigMap[];
}

/** `env` overrides `envFrom`, and a later entry overrides an earlier one. */
export function readVariables(container: unknown, workload: Resource, configMaps: ConfigMaps): PodVariables {
  const values = new Map<string, Setting>();
  const sources: ConfigMap[] = [];
  const set = (name: Traced, value: Traced): unknown => values.set(name.text, setting("variable", name, value));
  let hasUnknownSource = false;
  for (const source of listAt(container, "envFrom")) {
    const configMap = configMaps.take(textAt(source, "configMapRef.name"), workload);
    if (configMap === undefined) hasUnknownSource = true;
    else sources.push(configMap);
    for (const { key, value } of configMap?.data.values() ?? [])
      set(join([textAt(source, "prefix"), key]), withoutSubstitutions(value));
  }
  for (const entry of listAt(container, "env")) {
    const name = traceKey(entry, "name");
    if (name === undefined) continue;
    if (valueAt(entry, "valueFrom") === undefined) {
      set(name, withoutSubstitutions(expandReferences(traceKey(entry, "value") ?? { text: "" }, values)));
      continue;
    }
    const configMap = configMaps.find(textAt(entry, "valueFrom.configMapKeyRef.name"), workload);
    const found = configMap?.data.get(textAt(entry, "valueFrom.configMapKeyRef.key"));
    if (configMap !== undefined) sources.push(configMap);
    set(name, found === undefined ? { text: unknownText } : withoutSubstitutions(found.value));
  }
  return { values, hasUnknownSource, sources };
}

/** Expands `$(NAME)`. Kubernetes adds variables for Services, so a name that the manifest doesn't set is unknown. */
export function expandReferences(text: Traced, values: PodVariables["values"]): Traced {
  return replaceAll(text, /\$\$|\$\(([\w.-]+)\)/g, ([, name]) =>
    name === undefined ? "$" : (values.get(name)?.origin.value ?? unknownText),
  );
}
