// Parses Kubernetes manifests, and finds the resources that a workload refers to.
import { groupBy } from "../../../../support/group-by.ts";
import { maxExpansionSize } from "../../../../support/limits.ts";
import { tryTo } from "../../../../support/try-to.ts";
import type { NodeFiles } from "../../files/node-files.ts";
import type { Traced } from "../../syntax/traced.ts";
import { valueWithoutTags } from "../../syntax/placeholders.ts";
import { readStream } from "../compose/yaml-stream.ts";
import { validateAliases } from "../compose/yaml-aliases.ts";
import { entryOf, fieldsOf, listOf, textOf, traceText } from "../compose/yaml.ts";

export interface Resource {
  readonly kind: string;
  readonly name: string;
  /** Empty if the command that applies the manifest decides. */
  readonly namespace: string;
  readonly file: string;
  /** The whole document, as it was parsed. */
  readonly value: unknown;
}

/** Omits the documents that are invalid or templates. */
export function parseResources(
  file: string,
  files: NodeFiles,
  mayRunDaemon: (text: string) => boolean = () => true,
): readonly Resource[] {
  const content = files.trace(file) ?? { text: "" };
  const documents = [...readStream(content)].flatMap((document) => {
    if (document.form !== "parsed") return [];
    // A document that exceeds a limit stops the check only if it concerns a daemon.
    return mayRunDaemon(document.text) || hasModestAliases(document.value, document.text) ? [document.value] : [];
  });
  validateAliases({ documents }, content);
  return documents.flatMap(listItems).map((value) => ({
    kind: textAt(value, "kind"),
    name: textAt(value, "metadata.name"),
    namespace: textAt(value, "metadata.namespace"),
    file,
    value,
  }));
}

function hasModestAliases(value: unknown, text: string): boolean {
  const validate = (): boolean => {
    validateAliases({ value }, { text });
    return true;
  };
  return tryTo(validate) === true;
}

/** The items of a `List`, or else the document itself. */
export function listItems(document: unknown): readonly unknown[] {
  return textAt(document, "kind").endsWith("List") ? listAt(document, "items") : [document];
}

/** `path` has keys that are separated by dots. */
export function valueAt(parent: unknown, path: string): unknown {
  return path.split(".").reduce((value, key) => fieldsOf(value)[key], parent) ?? undefined;
}

export function listAt(parent: unknown, path: string): readonly unknown[] {
  return listOf(valueAt(parent, path));
}

/** A tag such as `{{ name }}` becomes `unknownMarker`. */
export function textAt(parent: unknown, path: string): string {
  return valueWithoutTags({ text: textOf(valueAt(parent, path)) ?? "" }).text;
}

/** Like `textAt`, with the position. */
export function traceKey(parent: unknown, key: string | number): Traced | undefined {
  const value = traceText(entryOf(parent, key));
  return value && valueWithoutTags(value);
}

export function sharesNamespace(left: Resource, right: Resource): boolean {
  return left.namespace === right.namespace || left.namespace === "" || right.namespace === "";
}

export interface ConfigMap {
  readonly resource: Resource;
  readonly data: ReadonlyMap<string, { readonly key: Traced; readonly value: Traced }>;
}

export function readConfigMap(resource: Resource): ConfigMap {
  const data = valueAt(resource.value, "data");
  const entries = Object.keys(fieldsOf(data)).map((name) => {
    const entry = entryOf(data, name);
    return [name, { key: entry.key ?? { text: name }, value: traceText(entry) ?? { text: "" } }] as const;
  });
  return { resource, data: new Map(entries) };
}

export interface ConfigMaps {
  /** Undefined if no manifest has the ConfigMap, or if several could be meant. */
  readonly find: (name: string, user: Resource) => ConfigMap | undefined;
  /** Like `find`, for a user of all its keys. */
  readonly take: (name: string, user: Resource) => ConfigMap | undefined;
}

/** The workload's own file comes first, because a directory can have several variants of a ConfigMap. */
export function indexConfigMaps(all: readonly ConfigMap[]): ConfigMaps {
  const byName = groupBy(all, ({ resource }) => resource.name);
  const byFile = groupBy(all, ({ resource }) => `${resource.file}\0${resource.name}`);
  const find: ConfigMaps["find"] = (name, user) => {
    const named = byFile.get(`${user.file}\0${name}`) ?? byName.get(name) ?? [];
    const candidates = named.length > maxVariants ? [] : named;
    const [only, ...others] = candidates.filter(({ resource }) => sharesNamespace(resource, user));
    return others.length === 0 ? only : undefined;
  };
  // If thousands of workloads each took a large ConfigMap, the time would be quadratic. The later ones get an unknown one.
  let remaining = maxExpansionSize;
  const take: ConfigMaps["take"] = (name, user) => {
    const configMap = remaining > 0 ? find(name, user) : undefined;
    for (const [key, { value }] of configMap?.data ?? []) remaining -= key.length + value.text.length;
    return configMap;
  };
  return { find, take };
}

/** More resources than this with one name or selector are a collection of examples. */
export const maxVariants = 20;
