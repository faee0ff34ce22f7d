// Determines the variables of a container in a pod. Those from a Secret are unknown.
import { unknownMarker } from "../../syntax/shell-words.ts";
import { expanded, join, replaceAll, setting, type TracedSetting, type Traced } from "../../syntax/traced.ts";
import { listAt, textAt, traceKey, valueAt, type ConfigMap, type ConfigMaps } from "./resources.ts";
import type { Pod, Workload } from "./workloads.ts";
import { withoutSubstitutions } from "../../syntax/placeholders.ts";

export interface PodVariables {
  readonly values: ReadonlyMap<string, TracedSetting>;
  /** Whether `envFrom` can add any other variable. */
  readonly hasUnknownSource: boolean;
  readonly sources: readonly ConfigMap[];
}

/** `env` overrides `envFrom`, and a later entry overrides an earlier one. Without `pod`, the values that differ between pods are unknown. */
export function readVariables(container: unknown, workload: Workload, configMaps: ConfigMaps, pod?: Pod): PodVariables {
  const { resource } = workload;
  const values = new Map<string, TracedSetting>();
  const sources: ConfigMap[] = [];
  const set = (name: Traced, value: Traced): unknown => values.set(name.text, setting("variable", name, value));
  let hasUnknownSource = false;
  for (const source of listAt(container, "envFrom")) {
    const configMap = configMaps.take(textAt(source, "configMapRef.name"), resource);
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
    const field = traceKey(valueAt(entry, "valueFrom.fieldRef"), "fieldPath");
    if (field !== undefined) {
      set(name, readField(field, workload, pod));
      continue;
    }
    const configMap = configMaps.find(textAt(entry, "valueFrom.configMapKeyRef.name"), resource);
    const configMapValue = configMap?.data.get(textAt(entry, "valueFrom.configMapKeyRef.key"));
    if (configMap !== undefined) sources.push(configMap);
    set(name, configMapValue === undefined ? { text: unknownMarker } : withoutSubstitutions(configMapValue.value));
  }
  return { values, hasUnknownSource, sources };
}

/** `zk-0` for `metadata.name`, and `0` for `metadata.labels['apps.kubernetes.io/pod-index']`. */
function readField(path: Traced, { resource, metadata }: Workload, pod: Pod | undefined): Traced {
  const [, section = "", key = path.text] = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path.text) ?? [];
  const inTemplate = traceKey(valueAt(metadata, section), key);
  if (inTemplate !== undefined) return withoutSubstitutions(inTemplate);
  if (key === "metadata.namespace" && resource.namespace !== "") return expanded(path, resource.namespace);
  if (key === "apps.kubernetes.io/pod-index" && pod?.ordinal !== undefined) return expanded(path, String(pod.ordinal));
  const isName = key === "metadata.name" || key === "statefulset.kubernetes.io/pod-name";
  if (!isName || pod === undefined) return { text: unknownMarker };
  const hasRandomSuffix = pod.ordinal === undefined && resource.kind !== "Pod";
  return expanded(path, hasRandomSuffix ? `${resource.name}-${unknownMarker}` : pod.name);
}

/** Expands `$(NAME)`. Kubernetes adds variables for Services, so a name that the manifest doesn't set is unknown. */
export function expandReferences(text: Traced, values: PodVariables["values"]): Traced {
  return replaceAll(text, /\$\$|\$\(([\w.-]+)\)/g, ([, name]) =>
    name === undefined ? "$" : (values.get(name)?.origin.value ?? unknownMarker),
  );
}
