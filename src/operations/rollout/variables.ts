// The executor's variables: from `--set`, and from the files that Ansible reads in the output directory.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import type { OutputLocation } from "../../compiler/emit/state-file.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import { serviceGroups } from "../deploy/service-groups.ts";
import { variableKinds } from "../deploy/variables.generated.ts";
import { listOf, parseYaml, textOf } from "../../readers/hosts/containers/compose/yaml.ts";
import { isObject } from "../../support/json.ts";
import { unknownName, UsageError } from "../../compiler/cli-context.ts";

export type Variables = Readonly<Record<string, string>>;

/** The last value of a name wins. Errors omit the value, because an install command can contain a secret. */
export function variablesOf(assignments: readonly string[], cluster: CheckedCluster): Variables {
  const entries = assignments.map((word) => {
    const [, name = word, value] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
    const installs = [...new Set(serviceGroups(cluster).map(({ service }) => `install.${service}`))];
    const names = [...variableKinds.keys()].flatMap((each) => (each === "install" ? installs : each));
    if (!names.includes(name)) {
      const message = `--set ${escapeControls(name)}: no such variable`;
      throw unknownName(message, name.replace(/^mesosc_/, ""), names, `the variables are ${names.join(", ")}`);
    }
    if (value === undefined) throw new UsageError(`--set ${name}: missing value`, `use --set ${name}=VALUE`);
    return [name, value] as const;
  });
  return Object.fromEntries(entries);
}

export interface InventoryVariables {
  readonly variables: Variables;
  /** A line for each file whose variables are used. */
  readonly notes: readonly string[];
  /** The settings that only Ansible can apply. */
  readonly ignored: readonly { readonly what: string; readonly help: string }[];
}

const setHelp = "only literal values of known variables in group_vars/all apply; use --set";
const connectionHelp = "declare the connection with `ssh { … }` in `cluster`, or in ~/.ssh/config";

/** Literal values for all hosts apply as they do in the playbook. */
export function inventoryVariables({ root, shown }: OutputLocation): InventoryVariables {
  const values = new Map<string, Variables>();
  const notes: string[] = [];
  const ignored: InventoryVariables["ignored"][number][] = [];
  for (const path of ["group_vars", "host_vars"].flatMap((each) => variableFiles(root, each))) {
    const file = `${shown}/${path}`;
    const parsed = parseYaml(readFileSync(join(root, path), "utf8"));
    if ("problem" in parsed) {
      ignored.push({ what: `${file}, which is encrypted or isn't plain YAML`, help: setHelp });
      continue;
    }
    const used: string[] = [];
    for (const [key, value] of Object.entries(parsed.fields)) {
      if (key.startsWith("ansible_")) ignored.push({ what: `${key} in ${file}`, help: connectionHelp });
      if (!key.startsWith("mesosc_")) continue;
      const literal = /^group_vars\/all($|\/|\.\w+$)/.test(path) ? literalVariables(key, value) : undefined;
      if (literal === undefined) ignored.push({ what: `${key} in ${file}`, help: setHelp });
      else used.push(key);
      if (literal !== undefined) values.set(key, literal);
    }
    if (used.length > 0) notes.push(`using ${used.join(", ")} from ${file}`);
  }
  const variables = Object.fromEntries(values.values().flatMap((each) => Object.entries(each)));
  return { variables, notes, ignored };
}

/** In Ansible's order, without hidden files and editors' backups. */
function variableFiles(root: string, path: string): readonly string[] {
  const status = statSync(join(root, path), { throwIfNoEntry: false });
  if (status?.isDirectory() !== true) return status?.isFile() === true ? [path] : [];
  // A host's name can contain dots.
  const isRead = (name: string): boolean => path === "host_vars" || /^[^.]+$|\.(ya?ml|json)$/.test(name);
  const names = readdirSync(join(root, path)).filter((name) => !/^\.|~$/.test(name) && isRead(name));
  return names.sort().flatMap((name) => variableFiles(root, `${path}/${name}`));
}

/** Undefined for a template or an unknown name, and if only one of the value and the variable is a map. */
function literalVariables(key: string, value: unknown): Variables | undefined {
  const name = key.replace(/^mesosc_/, "");
  const kind = variableKinds.get(name);
  const texts = (isObject(value) ? Object.values(value) : listOf(value)).map(textOf);
  if (kind === undefined || texts.some((text) => text === undefined || /\{[{%#]/.test(text))) return undefined;
  if (isObject(value) !== (kind === "commands")) return undefined;
  if (isObject(value))
    return Object.fromEntries(Object.keys(value).map((service, index) => [`${name}.${service}`, texts[index] ?? ""]));
  return { [name]: texts.join(",") };
}
