// Reports the mistakes in a daemon's service for which Compose refuses to start the project.
import type { Problem } from "../../compiler/checks/check.ts";
import { replaceText, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import { mistyped, nearest } from "../../compiler/diagnostics/nearest.ts";
import { didYouMean } from "../../compiler/diagnostics/wording.ts";
import { spanText, type Source } from "../../compiler/text/source.ts";
import { isYamlTemplate } from "../hosts/containers/compose/yaml-stream.ts";
import { composeInvalid } from "./codes.ts";
import { groupBy } from "../../support/group-by.ts";
import { isObject } from "../../support/json.ts";
import { memoize } from "../../support/memoize.ts";
import { mergeLayers, type Entry } from "../hosts/containers/compose/merge.ts";
import { isFirstVersion, type ServiceLayer } from "../hosts/containers/compose/project.ts";
import { interpolate } from "../hosts/containers/compose/variables.ts";
import {
  entryOf,
  fieldsOf,
  textOf,
  traceText,
  withoutTag,
  type Fields,
  type YamlEntry,
} from "../hosts/containers/compose/yaml.ts";
import { parseVolume } from "../hosts/containers/container-spec.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import { traceBack } from "../hosts/syntax/trace-back.ts";
import { matchAll, slice, type Traced } from "../hosts/syntax/traced.ts";
import { hasTags } from "../hosts/syntax/placeholders.ts";
import type { ComposeDefinition } from "../import/loose-files/read-host.ts";
import { finding } from "./finding.ts";
import { locateDaemon, locateText, type CheckedDaemon } from "./locate.ts";

interface Mistake extends Problem {
  /** Undefined if the mistake has no position of its own. It is then reported at the daemon. */
  readonly at: Traced | undefined;
  /** The text to suggest instead. */
  readonly replacement?: string | undefined;
  /** Set if the daemon's variables aren't those that the user meant. */
  readonly hidesVariables?: boolean;
}

interface LocatedMistake {
  readonly diagnostic: Diagnostic;
  readonly hidesVariables: boolean;
}

/** Drops the other findings if a daemon's variables couldn't be read, because those would judge the defaults of its image. */
export function withComposeErrors(
  checkedDaemons: readonly CheckedDaemon[],
  others: readonly Diagnostic[],
): readonly Diagnostic[] {
  const mistakes = checkedDaemons.flatMap((checkedDaemon): readonly LocatedMistake[] => {
    const { definition, name = "" } = checkedDaemon.host.compose ?? {};
    if (definition === undefined) return [];
    return [...checkService(name, definition)].flatMap((mistake) => locateMistake(mistake, checkedDaemon) ?? []);
  });
  const diagnostics = mistakes.map(({ diagnostic }) => diagnostic);
  return mistakes.some(({ hidesVariables }) => hidesVariables) ? diagnostics : [...diagnostics, ...others];
}

const classifySource = memoize(({ text }: Source): "plain" | "template" =>
  isYamlTemplate(text) ? "template" : "plain",
);

/** Undefined for a mistake in a template or in a value with tags, which becomes valid only when it is rendered. */
function locateMistake(mistake: Mistake, checkedDaemon: CheckedDaemon): LocatedMistake | undefined {
  const { at, replacement, hidesVariables = false, ...problem } = mistake;
  const exactSpan = at && locateText(checkedDaemon, at);
  const span = exactSpan ?? locateDaemon(checkedDaemon);
  if (classifySource(span.source) === "template" || (exactSpan && hasTags(spanText(exactSpan)))) return undefined;
  const fix = exactSpan === undefined || replacement === undefined ? undefined : replaceText(exactSpan, replacement);
  const label = "Compose rejects this, and starts no service";
  return { diagnostic: finding(composeInvalid, span, { label, fix, ...problem }), hidesVariables };
}

/** Checks the keys and values that remain after the service's definitions are merged. */
function* checkService(name: string, definition: ComposeDefinition): Iterable<Mistake> {
  const layers = definition.project.services.get(name) ?? [];
  const entries = mergeLayers(layers);
  for (const layer of layers) yield* checkKeys(layer, entries);
  for (const entry of entries) {
    // The shape is checked first, because the items of a value with the wrong shape would only cause follow-on errors.
    const wrongShape = checkShape(entry);
    if (wrongShape !== undefined) yield wrongShape;
    else for (const item of listItems(entry.yaml)) yield* checkItem(item, entry, definition);
  }
  yield* checkContainerName(name, definition);
}

function* checkKeys({ fields, parsed }: ServiceLayer, entries: readonly Entry[]): Iterable<Mistake> {
  for (const [key, value] of Object.entries(fields)) {
    const at = entryOf(parsed, key).key;
    const intendedKey = guessIntendedKey(key);
    const message = `a Compose service has no key \`${key}\``;
    if (intendedKey !== undefined) {
      // Both `environment` and `env_file` set variables.
      const hidesVariables = intendedKey.startsWith("env");
      yield { at, message, help: didYouMean(intendedKey, undefined), replacement: intendedKey, hidesVariables };
    } else if (variableName.test(key)) {
      yield { at, message, help: "indent the variable below `environment`", hidesVariables: true };
    } else if (value === null && expectedShapes.has(key)) {
      const isSetInOtherLayer = entries.some((entry) => entry.key === key);
      const help = "remove the key, or indent its entries below it";
      if (!isSetInOtherLayer) yield { at, message: `\`${key}\` is empty`, help };
    }
  }
}

const variableName = /^[A-Z][A-Z\d_]+$/;

/** Only a key that resembles one of these is reported, because Compose keeps adding keys. */
const commonKeys: readonly string[] =
  `command container_name depends_on entrypoint env_file environment expose extends extra_hosts healthcheck hostname
  image mem_limit network_mode networks ports profiles restart volumes`.split(/\s+/);

/** Options of `docker run` that have a different name in Compose. */
const keyAliases: ReadonlyMap<string, string> = new Map(Object.entries({ env: "environment", network: "networks" }));

/** Undefined if the key may be valid. Keys that start with `x-` are extensions, which Compose ignores. */
function guessIntendedKey(key: string): string | undefined {
  if (commonKeys.includes(key) || key.startsWith("x-")) return undefined;
  return keyAliases.get(key) ?? mistyped(key, commonKeys);
}

type Shape = "a list" | "a list or a map" | "a string";

const expectedShapes = new Map<string, Shape>([
  ...["ports", "expose", "volumes", "links", "profiles"].map((key) => [key, "a list"] as const),
  ...["environment", "networks", "depends_on", "extra_hosts"].map((key) => [key, "a list or a map"] as const),
  ...[
    "image",
    "hostname",
    "container_name",
    "restart",
    "user",
    "network_mode",
    "healthcheck.interval",
    "healthcheck.timeout",
  ].map((key) => [key, "a string"] as const),
]);

function checkShape({ key, yaml: { key: at, value } }: Entry): Mistake | undefined {
  const shape = expectedShapes.get(key);
  // A template can render `"{{ ports }}"` as a value of any shape.
  if (shape === undefined || value === unknownMarker || hasShape(value, shape)) return undefined;
  const message = `\`${at?.text ?? key}\` must be ${shape}`;
  return { at, message, help: explainShape(key, shape), hidesVariables: key === "environment" };
}

function hasShape(value: unknown, shape: Shape): boolean {
  switch (shape) {
    case "a string":
      return typeof value === "string";
    case "a list":
      return Array.isArray(value);
    case "a list or a map":
      return Array.isArray(value) || isObject(value);
  }
}

function explainShape(key: string, shape: Shape): string {
  if (shape !== "a string") return "write each entry on a line of its own, after a dash and a space";
  return key.startsWith("healthcheck") ? "write a duration, such as `10s`" : "put the value in quotes";
}

/** The items of a list or a map. Any other value is its own only item. */
function listItems(yaml: YamlEntry): readonly YamlEntry[] {
  const { value } = yaml;
  if (Array.isArray(value)) return value.map((_, index) => entryOf(value, index));
  return isObject(value) ? Object.keys(value).map((name) => entryOf(value, name)) : [yaml];
}

function* checkItem(item: YamlEntry, entry: Entry, definition: ComposeDefinition): Iterable<Mistake> {
  const { key, layer, yaml } = entry;
  // Variable references are checked as they are written. Ports, volumes and names are checked after interpolation.
  const sourceText = traceText(item);
  if (sourceText !== undefined) yield* checkInterpolation(sourceText, key);
  const text = sourceText && interpolate(sourceText, layer.variables);
  switch (key) {
    case "environment":
      yield* checkVariable(item, yaml.key);
      break;
    case "ports":
      yield* checkAccidentalMap(item, key);
      if (isResolved(text)) yield* checkPort(text);
      break;
    case "volumes":
      yield* checkAccidentalMap(item, key);
      if (isResolved(text)) yield* checkVolume(text, layer, definition);
      break;
    case "networks":
      if (!isOptional(item)) yield* checkReference("network", item.key ?? text, definition);
      break;
    case "depends_on":
    case "links":
      if (!isOptional(item)) yield* checkReference("service", item.key ?? text, definition);
      break;
    case "command":
    case "entrypoint":
      if (Array.isArray(yaml.value)) yield* checkArgument(item, key);
      break;
    case "healthcheck.test":
      if (Array.isArray(yaml.value)) yield* checkHealthTest(yaml);
      break;
  }
}

/** Whether there is a text, and the values of all variables in it are known. */
function isResolved(text: Traced | undefined): text is Traced {
  return text !== undefined && !text.text.includes(unknownMarker);
}

function isOptional({ value }: YamlEntry): boolean {
  return fieldsOf(value)["required"] === false;
}

/**
 * A valid `${` is followed by a name, and then by a closing brace or an operator such as `:-`. The pattern also consumes the
 * escape `$$`, so that its second dollar sign can't start a reference.
 */
const escapeOrInvalidReference = /\$\$|\$\{(?![A-Za-z_]\w*(?:\}|:?[-+?]))/g;

function* checkInterpolation(sourceText: Traced, key: string): Iterable<Mistake> {
  for (const [at] of matchAll(sourceText, escapeOrInvalidReference)) {
    if (at.text === "$$") continue;
    const help = "write `${NAME}` or `${NAME:-default}`, or `$$` for a dollar sign that the container should get";
    yield { at, message: `invalid variable reference in \`${key}\``, help };
  }
}

function* checkArgument({ value, sourceText }: YamlEntry, key: string): Iterable<Mistake> {
  if (typeof value === "string") return;
  yield { at: sourceText, message: `each item of \`${key}\` must be a string`, help: "put the item in quotes" };
}

function* checkHealthTest(list: YamlEntry): Iterable<Mistake> {
  const firstItem = textOf(entryOf(list.value, 0).value) ?? "";
  // A variable may expand to one of the keywords.
  if (/^(?:CMD|CMD-SHELL|NONE)$/.test(firstItem) || firstItem.includes("$") || firstItem.includes(unknownMarker))
    return;
  const message = "the list in `test` must start with `CMD`, `CMD-SHELL` or `NONE`";
  yield { at: list.key, message, help: "add `CMD` as the first item" };
}

/** `environment` is either a map with `NAME: VALUE`, or a list with `- NAME=VALUE`. */
function* checkVariable(item: YamlEntry, environmentKey: Traced | undefined): Iterable<Mistake> {
  const { key, sourceText } = item;
  const value = withoutTag(item.value);
  if (key !== undefined) {
    if (typeof value !== "object" || value === null) return;
    const message = `the value of \`${key.text}\` must be a string or a number`;
    yield { at: key, message, help: "write the value as one string, in quotes", hidesVariables: true };
  } else if (isObject(value)) {
    yield describeMapInVariableList(value);
  } else if (typeof value !== "string") {
    const at = traceBack(sourceText) === undefined ? environmentKey : sourceText;
    yield { at, message: "each item of `environment` must be a string", help: "write `- NAME=VALUE`" };
  } else {
    for (const [at, name = at] of matchAll(sourceText, /^([\w.]+) +=/dg)) {
      const message = `the variable \`${name.text}\` is followed by a space`;
      yield { at, message, help: "remove the spaces around `=`", hidesVariables: true };
    }
  }
}

/** YAML reads both `- NAME: value` and `- NAME=some: value` as a map. */
function describeMapInVariableList(map: Fields): Mistake {
  const [key = ""] = Object.keys(map);
  // The part after `=` can be a secret, so the message omits it.
  const name = key.replace(/=.*/s, "");
  const isColonInValue = name !== key;
  return {
    at: entryOf(map, key).key,
    message: `\`${name}\` is followed by a colon, which makes this item of \`environment\` a map`,
    help: isColonInValue
      ? "put the whole item in quotes"
      : `write \`- ${name}=VALUE\`, or remove the dashes from all variables`,
    hidesVariables: isColonInValue,
  };
}

/** YAML reads `- 2181: 2181` as a map with one key. Compose's long syntax is a map too, but its only key can be `target`. */
function* checkAccidentalMap({ value }: YamlEntry, key: "ports" | "volumes"): Iterable<Mistake> {
  const [firstKey, ...otherKeys] = Object.keys(fieldsOf(value));
  if (firstKey === undefined || otherKeys.length > 0 || firstKey === "target") return;
  const message = `a space follows the colon, which makes this item of \`${key}\` a map`;
  yield { at: entryOf(value, firstKey).key, message, help: "remove the space" };
}

/** `[ADDRESS:][PUBLISHED:]TARGET[/PROTOCOL]`, where a port can be a range. */
const portSyntax =
  /^(?:(?:(?:[\d.]*|\[?[\da-f:]*:[\da-f:.]*\]?):)?(?:\d+(?:-\d+)?)?:)?\d+(?:-\d+)?(?:\/(?:tcp|udp|sctp)?)?$/i;

const maxPort = 65_535;

function* checkPort(mapping: Traced): Iterable<Mistake> {
  if (isValidPortMapping(mapping.text)) return;
  const help = `write \`HOST_PORT:CONTAINER_PORT\`, with numbers up to ${maxPort}`;
  yield { at: mapping, message: `\`${mapping.text}\` is not a valid port mapping`, help };
}

function isValidPortMapping(text: string): boolean {
  if (!portSyntax.test(text)) return false;
  return text.match(/\d+/g)?.every((digits) => Number(digits) <= maxPort) === true;
}

function* checkVolume(mapping: Traced, { file }: ServiceLayer, definition: ComposeDefinition): Iterable<Mistake> {
  // Version 1 of the format has no declarations.
  if (definition.project.documents.get(file)?.some(isFirstVersion) === true) return;
  const { kind, source = "" } = parseVolume(mapping);
  // A single letter can be a Windows drive.
  const isNamedVolume = kind === "volume" && source.length > 1;
  if (isNamedVolume) yield* checkReference("volume", slice(mapping, 0, source.length), definition);
}

/** A suggestion compares a name with each candidate, so only the first declarations are candidates. */
const maxCandidates = 50;

/** Reports a name that isn't declared. That is only a warning if the user can pass another file, which may have the declaration. */
function* checkReference(
  kind: "service" | "network" | "volume",
  reference: Traced | undefined,
  { project, isStandalone, isDeclaredElsewhere }: ComposeDefinition,
): Iterable<Mistake> {
  // A link can have an alias: `SERVICE:ALIAS`.
  const name = reference?.text.replace(/:.*/s, "") ?? unknownMarker;
  const declared = project[`${kind}s`];
  const isImplicit = kind === "network" && name === "default";
  if (declared.has(name) || isImplicit) return;
  // The name may depend on an unknown variable, or be declared in a part of the project that couldn't be read.
  if (name.includes(unknownMarker) || project.problems.length > 0) return;
  if (!isStandalone && isDeclaredElsewhere(`${kind}s`, name)) return;

  const suggestion = nearest(name, [...declared.keys()].slice(0, maxCandidates));
  const orPath = kind === "volume" ? `, or write \`./${name}\` for a directory` : "";
  yield {
    at: reference,
    message: `the ${kind} \`${name}\` is not declared`,
    help: didYouMean(suggestion, `add it to the top-level \`${kind}s\`${orPath}`),
    ...(!isStandalone && { severity: "warning", label: "Compose rejects this, unless another file declares it" }),
  };
}

/** Of the services that share a container name, all but the first are reported. */
function* checkContainerName(service: string, definition: ComposeDefinition): Iterable<Mistake> {
  const name = findContainerName(definition.project.services.get(service) ?? []);
  const servicesWithName = indexContainerNames(definition).get(name?.text ?? "") ?? [];
  const [first = service] = servicesWithName.includes(service) ? servicesWithName : [];
  if (first === service || !isResolved(name)) return;
  yield {
    at: name,
    message: `the services ${first} and ${service} have the same container name, \`${name.text}\``,
    help: "give each container its own name",
  };
}

function findContainerName(layers: readonly ServiceLayer[]): Traced | undefined {
  const layer = layers.findLast(({ fields }) => "container_name" in fields);
  const text = layer && traceText(entryOf(layer.parsed, "container_name"));
  return layer && text && interpolate(text, layer.variables);
}

/** The services by container name. Omits those with a profile, because they need not start with the others. */
const indexContainerNames = memoize(
  ({ project, services }: ComposeDefinition): ReadonlyMap<string, readonly string[]> =>
    groupBy(services, (name) => {
      const layers = project.services.get(name) ?? [];
      return layers.some(({ fields }) => "profiles" in fields) ? undefined : findContainerName(layers)?.text;
    }),
);
