// Merges the definitions that several files have of one Compose service, by Compose's rules for each key.
//
// Each definition is a layer. A later one can tag a value with `!override`, which replaces the earlier values, or with `!reset`,
// which removes them. Both are parsed as a `Replacement`. `withoutTag` returns its value, which is undefined for `!reset`.
import { isObject } from "../../../../support/json.ts";
import { toText } from "../../syntax/traced.ts";
import { parseVolume } from "../container-spec.ts";
import { shortPort } from "./keys.ts";
import type { ServiceLayer } from "./project.ts";
import { interpolate } from "./variables.ts";
import { selectEntries } from "./yaml-positions.ts";
import { entryOf, fieldsOf, Replacement, textOf, textsOf, withoutTag, type YamlEntry } from "./yaml.ts";

/** A key of a service in one file. */
export interface Entry {
  /** `ports`, or `ulimits.nofile` for a key inside another. */
  readonly key: string;
  readonly yaml: YamlEntry;
  readonly layer: ServiceLayer;
}

/** Keys whose nested keys are read individually. */
const nested = /^(?:deploy(?:\.resources(?:\.limits)?)?|healthcheck|logging|ulimits)$/;
/** Keys whose values accumulate across files. For other keys, a later file replaces the value. */
const accumulating = new Set(
  `environment env_file ports expose volumes volumes_from tmpfs extra_hosts cap_add devices security_opt log_opt logging.options
  networks links external_links depends_on profiles`.split(/\s+/),
);

/** Returns the effective entries, in order. */
export function mergeLayers(layers: readonly ServiceLayer[]): readonly Entry[] {
  let entries: Entry[] = [];
  const add = (key: string, yaml: YamlEntry, layer: ServiceLayer): void => {
    const value = withoutTag(yaml.value);
    // A key without a value has no effect, except that it restores the image's command.
    const isEmptied = value === null && (key === "command" || key === "entrypoint");
    if (yaml.value instanceof Replacement || isEmptied)
      entries = entries.filter((entry) => entry.key !== key && !entry.key.startsWith(`${key}.`));
    if (value === undefined || value === null) return;
    if (nested.test(key) && isObject(value)) {
      for (const inner of Object.keys(value)) add(`${key}.${inner}`, entryOf(value, inner), layer);
      return;
    }
    if (!accumulating.has(key)) entries = entries.filter((entry) => entry.key !== key);
    entries.push({ key, layer, yaml: { ...yaml, value } });
  };
  for (const layer of layers) for (const key of Object.keys(layer.fields)) add(key, entryOf(layer.parsed, key), layer);
  return withoutReplacedItems(entries);
}

/** The effective items of a list such as `profiles`, or the keys of a map such as `depends_on`. */
export function listValues(layers: readonly ServiceLayer[], key: string): readonly string[] {
  let values: readonly string[] = [];
  for (const { fields, variables } of layers) {
    const value = withoutTag(fields[key]);
    const layerValues = isObject(value)
      ? Object.keys(value)
      : textsOf(value).map((text) => interpolate(text, variables).text);
    values = fields[key] instanceof Replacement ? layerValues : [...values, ...layerValues];
  }
  return values;
}

/** An item replaces the earlier one with the same identity. */
const identities: Readonly<Record<string, (item: YamlEntry, expand: (value: unknown) => string) => string>> = {
  environment: ({ key, value }, expand) => key?.text ?? expand(value).replace(/=.*/s, ""),
  volumes({ value }, expand) {
    const target = isObject(value) ? expand(value["target"]) : toText(parseVolume({ text: expand(value) }).target);
    return target.replace(/(?<=.)\/$/, "");
  },
  ports: ({ value }, expand) => expand(shortPort(value)).replace(/\/tcp$/, ""),
};

/** Keeps only the last item of each identity. Items that are tagged `!reset` are removed too. */
function withoutReplacedItems(entries: readonly Entry[]): readonly Entry[] {
  const seen = new Set<string>();
  // `environment: { A: !reset null }` removes an earlier A only while the earlier variables are a map. Each merge turns them into
  // a list, so only the second layer can do that: after `{ A: 1 }`, but not after `[A=1]`, or after `{ A: 1 }` and `{ B: 1 }`.
  // Any other `!reset` item has no effect on the earlier ones.
  const [first, second] = entries.filter(({ key }) => key === "environment");
  const resetting = isObject(first?.yaml.value) ? second : undefined;
  const results = entries.toReversed().map((entry): Entry => {
    const { key, yaml, layer } = entry;
    const identify = Object.hasOwn(identities, key) ? identities[key] : undefined;
    if (identify === undefined || typeof yaml.value !== "object") return entry;
    const expand = (value: unknown): string => interpolate(textOf(value) ?? "", layer.variables).text;
    const names = Array.isArray(yaml.value) ? [...yaml.value.keys()] : Object.keys(fieldsOf(yaml.value));
    const kept = names.toReversed().filter((name) => {
      const item = entryOf(yaml.value, name);
      const identity = identify(item, expand);
      const isReplaced = identity !== "" && seen.has(`${key} ${identity}`);
      const isReset = withoutTag(item.value) === undefined;
      if (!isReset || entry === resetting) seen.add(`${key} ${identity}`);
      return !isReplaced && !isReset;
    });
    return { ...entry, yaml: { ...yaml, value: selectEntries(yaml.value, kept.toReversed()) } };
  });
  return results.toReversed();
}
