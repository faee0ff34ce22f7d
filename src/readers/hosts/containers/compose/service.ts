// Converts a Compose service to the equivalent `docker run` command.
import type { NodeFiles } from "../../files/node-files.ts";
import type { ImportIssue } from "../../daemon-arguments.ts";
import { splitTracedWords } from "../../syntax/unit.ts";
import { serviceWith, type ComposeKey, type ServiceDefinition } from "../../init/service-definition.ts";
import { buildComposeSpec, type ServiceValue } from "./spec.ts";
import { expand, expandTraced, optionsFor, resolveSource, type KeyContext } from "./keys.ts";
import { mergeLayers } from "./merge.ts";
import { readNetwork } from "./network.ts";
import { resolvePath, type ServiceLayer, type Project } from "./project.ts";
import { interpolate } from "./variables.ts";
import { fieldsOf, textOf, textsOf, traceText, traceTexts, type YamlEntry } from "./yaml.ts";
import {
  join,
  matchAll,
  replaceAll,
  setting,
  toText,
  toTraced,
  trim,
  type TracedSetting,
  type Traceable,
  type Traced,
} from "../../syntax/traced.ts";

/** A key of a service in one file. */
interface Entry {
  /** `ports`, or `ulimits.nofile` for a key inside another. */
  readonly key: string;
  readonly value: unknown;
  readonly context: KeyContext;
  readonly yaml: YamlEntry;
}

/** Keys that define the image, name and command, and don't become options. */
const commandKeys: ReadonlySet<string> = new Set(["image", "build", "container_name", "entrypoint", "command"]);

/** Returns undefined if the files don't specify the service's image. `unbuiltImage` stands in for a missing Dockerfile. */
export function readService(
  name: string,
  layers: readonly ServiceLayer[],
  project: Project,
  files: NodeFiles,
  unbuiltImage?: string,
): ServiceDefinition | undefined {
  const unset = new Set<string>();
  const fileVariables = new Map<string, Traced>();
  const entries = mergeLayers(layers).map(({ key, yaml, layer }): Entry => ({
    key,
    yaml,
    value: yaml.value,
    context: { layer, project, files, unset, fileVariables },
  }));
  const find = (key: string): Entry | undefined => entries.find((entry) => entry.key === key);
  const file = project.files.find((path) => layers.some((layer) => layer.file === path)) ?? "";
  const built = imageBuiltBy(find("build"));
  const image = built?.image ?? textIn(find("image"))?.text ?? (find("build") && unbuiltImage);
  if (image === undefined) return undefined;
  if (image === "")
    return serviceWith({ name: file, file, init: "other", importIssues: [unknownImage(unset, name, file)] });

  const options: Traceable[] = [...(built?.options ?? [])];
  const keys: ComposeKey[] = find("build") === undefined ? [] : [{ name: "build", file, option: "--build" }];
  // `environment` overrides `env_file`, which overrides the image.
  const isFile = ({ key }: Entry): boolean => key === "env_file";
  for (const { key, yaml, context } of [...entries.filter(isFile), ...entries.filter((entry) => !isFile(entry))]) {
    if (commandKeys.has(key)) continue;
    const keyOptions = optionsFor(key, yaml, context);
    if (keyOptions === undefined) keys.push({ name: key, file: context.layer.file, option: undefined });
    for (const option of keyOptions ?? []) {
      options.push(option);
      keys.push({ name: key, file: context.layer.file, option: toText(option).replace(/=.*/s, "") });
    }
  }
  const [executable, ...first] = wordsIn(find("entrypoint"));
  if (executable !== undefined) options.push(`--entrypoint=${executable.text}`);
  const words = ["docker", "run", ...options, image, ...first, ...wordsIn(find("command"))].map(toTraced);
  const environment = entries.findLast(({ key }) => key === "environment");
  const listsVariables = environment === undefined ? entries.some(isFile) : Array.isArray(environment.value);
  return serviceWith({
    name: textIn(find("container_name"))?.text ?? name,
    init: "other",
    file,
    commands: [words.map(toText)],
    traced: { commands: [words], variables: [], keys: entries.map(traceKey) },
    compose: {
      name,
      hosts: [name, ...hostsOf(entries)],
      files: project.files,
      keys,
      listsVariables,
      unsetVariables: unset,
      network: readNetwork(project),
      spec: buildComposeSpec({
        name,
        image,
        options: options.map(toTraced),
        command: [...wordsIn(find("entrypoint")), ...wordsIn(find("command"))],
        unset,
        resolvesExternalNames: readNetwork(project).resolvesExternalNames,
        nameOfNetwork: (key) => interpolate(textOf(project.networks.get(key)?.["name"]) ?? key, project.variables).text,
        valuesOf: (key) => entries.filter((entry) => entry.key === key).map(toServiceValue),
      }),
    },
    importIssues: [...project.importIssues, unsetVariables(unset, name, file)],
  });
}

function toServiceValue({ yaml, context }: Entry): ServiceValue {
  return {
    yaml,
    interpolate: (text) => interpolate(text, context.layer.variables),
    // `$PWD` is read as `.`, but it is the project's directory even in an included file.
    resolveSource: (mount, written) =>
      resolveSource(mount, /^\$\{?PWD\b/.test(written) ? "/" : context.layer.folder, context),
  };
}

/** A key inside another has only its own name, such as `memory`. */
function traceKey({ key, yaml, context }: Entry): TracedSetting {
  const scalar = traceText(yaml);
  return setting(
    "key",
    yaml.key ?? key,
    scalar === undefined ? yaml.sourceText : interpolate(scalar, context.layer.variables),
  );
}

function hostsOf(entries: readonly Entry[]): readonly string[] {
  return entries.flatMap(({ key, value, context }) => {
    const networks = key === "networks" ? Object.values(fieldsOf(value)).map(fieldsOf) : [];
    const inNetworks = networks.flatMap((network) => [network["aliases"], network["ipv4_address"]]);
    const hostNames = key === "container_name" || key === "hostname" ? [value] : inNetworks;
    return hostNames.flatMap(textsOf).map((text) => interpolate(text, context.layer.variables).text);
  });
}

function unknownImage(unset: ReadonlySet<string>, service: string, file: string): ImportIssue {
  const names = [...unset];
  return { names, file, reason: `the service ${service} uses ${names.join(", ")}, which no file sets` };
}

function unsetVariables(unset: ReadonlySet<string>, service: string, file: string): ImportIssue {
  const names = [...unset];
  const explain: ImportIssue["explain"] = (_, shown) =>
    `The service ${service} in ${shown} uses this, but no file sets it. Assumed the default in the file, or an empty value.`;
  const question = {
    ask: `Was Compose started with ${names.join(", ")}`,
    help: "If so, add the values to `.env` and import again.",
  };
  return { names, file, reason: explain(names, file), explain, question };
}

function textIn(entry: Entry | undefined): Traced | undefined {
  const text = entry && traceText(entry.yaml);
  return entry === undefined || text === undefined ? undefined : expandTraced(text, entry.context);
}

/** A command is either a string or a list of words. */
function wordsIn(entry: Entry | undefined): readonly Traced[] {
  if (entry === undefined) return [];
  const text = textIn(entry);
  return text === undefined
    ? traceTexts(entry.yaml).map((word) => expandTraced(word, entry.context))
    : splitTracedWords(text);
}

/** Reads a Dockerfile's base image and variables. The rest isn't analyzed, so `build` is reported as not imported. */
function imageBuiltBy(build: Entry | undefined): { image: string; options: readonly Traceable[] } | undefined {
  if (build === undefined) return undefined;
  const { value, context } = build;
  const place = textOf(value) ?? textOf(fieldsOf(value)["context"]) ?? ".";
  const name = textOf(fieldsOf(value)["dockerfile"]) ?? "Dockerfile";
  const path = resolvePath(expand(name, context), resolvePath(expand(place, context), context.layer.folder));
  const content = replaceAll(context.files.trace(path) ?? { text: "" }, /\r/g, () => "");
  const lines = Array.from(
    matchAll(
      replaceAll(content, /\\\n/g, () => " "),
      /[^\n]+/g,
    ),
    ([line]) => line,
  );
  const from = lines.map(toText).findLast((line) => /^\s*FROM\s/i.test(line));
  const image = from
    ?.trim()
    .split(/\s+/)
    .slice(1)
    .find((word) => !word.startsWith("--"));
  if (image === undefined) return undefined;
  const variables = lines.flatMap(variablesSetBy).map((variable) => join(["--env=", expandTraced(variable, context)]));
  return { image: expand(image, context), options: [`--build=${path}`, ...variables] };
}

/** `ENV NAME value` or `ENV A=1 B=2`. */
function variablesSetBy(line: Traced): readonly Traced[] {
  const [[, name, value = line] = []] = matchAll(line, /^\s*ENV\s+(\w+)(?=\s)\s+(.*)$/dgi);
  if (name !== undefined) return [join([name, "=", trim(value)])];
  const [[, assignments] = []] = matchAll(line, /^\s*ENV\s+(\w+=.*)$/dgi);
  return assignments === undefined ? [] : splitTracedWords(assignments);
}
