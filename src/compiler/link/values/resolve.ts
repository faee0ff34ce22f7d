// Resolves variables, interpolations and calls in values, for one node or for all nodes.
import { maxReferences } from "../../../support/limits.ts";
import { joinTexts, type Text } from "../../../support/secret.ts";
import { outOfRange, wrongType } from "../../catalog/codes.ts";
import { showDatum, type Datum, type DatumEntry } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { allOf } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { Origin } from "../../model/cluster.ts";
import type {
  CallSyntax,
  InterpolationSyntax,
  ListSyntax,
  MapSyntax,
  StringSyntax,
  ValueSyntax,
  WordSyntax,
} from "../../syntax/syntax.ts";
import type { Source, Span } from "../../text/source.ts";
import { memoize } from "../../../support/memoize.ts";
import { referenceCycle, unknownName } from "../codes.ts";
import type { Declarations } from "../names/declarations.ts";
import type { Findings } from "../names/findings.ts";
import type { MapResolver } from "./block-forms.ts";
import { reportTwice } from "./blocks.ts";
import { functionNamed, type CallContext, type MissingSecret, type SecretUse, locateJsonValue } from "./functions.ts";
import type { CompilerHost } from "./compiler-host.ts";
import { createJsonFiles, type NodeLookup } from "./json-file.ts";
import { maskedText } from "./json-secrets.ts";
import { interpolateNode, type NodeView } from "./node-view.ts";
import { namedPassword, notedPasswords, withName } from "./passwords.ts";
import { createSizeLimiter } from "./size-limit.ts";
import { unknownVariable, type Names } from "./variable-names.ts";
import type { JsonValue } from "./json-values.ts";

export interface Resolver extends MapResolver {
  /** Returns undefined if an error was reported. `node` is required if the value depends on the node. */
  datum(value: ValueSyntax, node: NodeView | undefined): Datum | undefined;
  /** Like `datum`, but a value from `json(…)` isn't converted, because only parts of it may be needed. */
  data(value: ValueSyntax): Datum | JsonValue | undefined;
  /** Whether the value may differ from node to node. */
  dependsOnNode(value: ValueSyntax): boolean;
  /** Where the value is defined, following references to a `let` or to `-D`. */
  origin(value: ValueSyntax): Origin;
  /** The missing secrets in the values that have been resolved so far. */
  missingSecrets(): readonly MissingSecret[];
  /** All secrets in those values. */
  secretUses(): readonly SecretUse[];
  /** The objects in JSON files in which those values have looked up nodes by name. */
  nodeLookups(): readonly NodeLookup[];
}

type ResolvedLets = Map<string, Datum | undefined>;

/** State that is shared by all values in a cluster file. */
interface Context extends CallContext, Names, Pick<Declarations, "passwordLets">, Pick<Findings, "note"> {
  readonly clusterName: string;
  /** Cached variables that don't depend on the node. */
  readonly sharedLets: ResolvedLets;
  readonly dependsOnNode: (value: ValueSyntax) => boolean;
  readonly limitSize: (datum: Datum) => Datum | undefined;
}

/** State for resolving one value. */
interface Scope {
  readonly node: NodeView | undefined;
  /** The stack of variables that are being resolved. */
  readonly stack: readonly string[];
  /** Cached variables that depend on the node. Without the cache, repeated references could take exponential time. */
  readonly nodeLets: ResolvedLets;
}

export function createResolver(
  clusterName: string,
  { lets, passwordLets, nodeKeys }: Declarations,
  host: CompilerHost,
  { report, note }: Findings,
): Resolver {
  const context: Context = {
    clusterName,
    lets,
    passwordLets,
    nodeKeys,
    host,
    report,
    note,
    sharedLets: new Map(),
    missingSecrets: new Map(),
    secretUses: new Map(),
    jsonFiles: createJsonFiles(host, report),
    dependsOnNode: createDependence((name) => definitionOf(name, context)),
    limitSize: createSizeLimiter(report),
  };
  return {
    datum: (value, node) => resolveWhole(value, node, context),
    data: (value) => resolveData(value, context),
    dependsOnNode: context.dependsOnNode,
    origin: (value) => originOf(value, context),
    definition: (value) => followVariables(value, context),
    missingSecrets: () => [...context.missingSecrets.values()],
    secretUses: () => [...context.secretUses.values()],
    nodeLookups: () => context.jsonFiles.lookups(),
  };
}

function resolveWhole(value: ValueSyntax, node: NodeView | undefined, context: Context): Datum | undefined {
  const datum = resolve(value, { node, stack: [], nodeLets: new Map() }, context);
  // A string with only an interpolation is treated as a word: if the node has `heap = 2GB`, `"${node.heap}"` is a size.
  const isAlone = value.kind === "string" && value.parts.length === 1 && value.parts[0]?.kind === "interpolation";
  const isWord = isAlone && datum?.kind === "string" && /^[\w.*?%+/-]+$/.test(datum.text);
  return isWord ? { ...datum, kind: "word" } : datum;
}

function resolveData(value: ValueSyntax, context: Context): Datum | JsonValue | undefined {
  const call = followVariables(value, context);
  if (call.kind !== "call" || call.callee.text !== "json" || call.hasError === true || call.argument === undefined)
    return resolveWhole(value, undefined, context);
  const argument = resolve(call.argument, { node: undefined, stack: [], nodeLets: new Map() }, context);
  return argument && locateJsonValue(argument, call.span, context);
}

function resolve(value: ValueSyntax, scope: Scope, context: Context): Datum | undefined {
  // A syntax error was reported.
  if (value.hasError === true) return undefined;
  switch (value.kind) {
    case "word":
      return { kind: "word", text: value.text, span: value.span };
    case "string":
      return resolveString(value, scope, context);
    case "let-reference":
      return resolveLet(value.name, value.span, scope, context);
    case "list":
      return resolveList(value, scope, context);
    case "map":
      return resolveMap(value, scope, context);
    case "call":
      return resolveCall(value, scope, context);
  }
}

function resolveString(string: StringSyntax, scope: Scope, context: Context): Datum | undefined {
  const { parts } = string;
  const span = labelInJson(string, scope) ?? string.span;
  const list =
    parts.length === 1 && parts[0]?.kind === "interpolation"
      ? interpolateList(parts[0], span, scope, context)
      : undefined;
  if (list !== undefined) return list;
  const texts: Text[] = [];
  const passwords: string[] = [];
  for (const part of parts) {
    const text = part.kind === "text" ? part.text : interpolate(part, scope, context, passwords);
    if (text === undefined) return undefined;
    texts.push(text);
  }
  const text = joinTexts(texts);
  const datum: Datum = typeof text === "string" ? { kind: "string", text, span } : { kind: "secret", text, span };
  return context.limitSize(passwords.length === 0 ? datum : { ...datum, passwords: [...new Set(passwords)] });
}

/** For `"${node.cpus}"` or `"${node.mem}GB"`, an invalid value is a mistake in the JSON file that has the label, if one does. */
function labelInJson(string: StringSyntax, { node }: Scope): Span | undefined {
  const [label, unit, other] = string.parts;
  if (label?.kind !== "interpolation" || !label.path.startsWith("node.") || other !== undefined) return undefined;
  if (unit !== undefined && (unit.kind !== "text" || !/^[A-Za-z%]+$/.test(unit.text))) return undefined;
  const span = node?.valueSpan?.(label.path.slice("node.".length));
  if (span?.source.readBy === undefined) return undefined;
  if (node?.entry !== undefined) return span;
  // For a label such as `cpus = json(…)`, the `allow` comment goes where the label is used. Only the call's own source has masks.
  return maskedText(span) === undefined ? { ...span, source: sourceReadBy(string)(span.source) } : undefined;
}

const sourceReadBy = memoize(({ span }: StringSyntax) =>
  memoize((source: Source): Source => ({ ...source, readBy: span })),
);

/** A string with only an interpolation of a label that is a list, such as `"${node.ports}"`, is that list. */
function interpolateList(part: InterpolationSyntax, span: Span, { node }: Scope, context: Context): Datum | undefined {
  const items = part.path.startsWith("node.") ? node?.itemsOf?.(part.path.slice("node.".length)) : undefined;
  const joined = items && interpolateNode(part, node, context);
  if (items === undefined || joined === undefined) return undefined;
  return context.limitSize({ kind: "list", items: items.map((text) => ({ kind: "word", text, span })), span, joined });
}

/** Adds the passwords in the result to `passwords`. */
function interpolate(part: InterpolationSyntax, scope: Scope, context: Context, passwords: string[]): Text | undefined {
  const { path, span } = part;
  if (path === "cluster.name") return context.clusterName;
  if (path.startsWith("node.")) {
    const label = interpolateNode(part, scope.node, context);
    passwords.push(...namedPassword(path, label ?? ""));
    return label;
  }
  if (path.startsWith("cluster.") && !context.lets.has(path)) {
    return context.report(diagnose(unknownName, span, { what: "variable", names: [path], nearest: "cluster.name" }));
  }
  const datum = resolveLet(path, span, scope, context);
  if (datum === undefined) return undefined;
  passwords.push(...notedPasswords(datum));
  if (datum.kind !== "list" && datum.kind !== "map") return datum.text;
  const data = { key: `\${${path}}`, expected: "a single string", found: showDatum(datum) };
  return context.report(diagnose(wrongType, span, data));
}

/** `span` is the location of the reference. */
function resolveLet(name: string, span: Span, scope: Scope, context: Context): Datum | undefined {
  const { lets, report } = context;
  const { stack } = scope;
  if (!lets.has(name)) return report(unknownVariable(name, span, context));
  if (stack.includes(name)) {
    const path = [...stack.slice(stack.indexOf(name)), name];
    return report(diagnose(referenceCycle, span, { what: "variable", path }));
  }
  if (stack.length >= maxReferences) {
    const range = `nested at most ${maxReferences} levels deep`;
    return report(diagnose(outOfRange, span, { key: `$${name}`, found: "nested too deeply", range }));
  }
  const value = definitionOf(name, context);
  if (value === undefined) return undefined;
  const resolved = context.dependsOnNode(value) ? scope.nodeLets : context.sharedLets;
  if (!resolved.has(name)) {
    const datum = resolve(value, { ...scope, stack: [...stack, name] }, context);
    resolved.set(name, datum && withName(datum, context.passwordLets.has(name) ? "password" : name));
  }
  return resolved.get(name);
}

function resolveList(list: ListSyntax, scope: Scope, context: Context): Datum | undefined {
  const items = allOf(list.items.map((item) => resolve(item, scope, context)));
  const written = items && context.limitSize({ kind: "list", items, span: list.span });
  if (items === undefined || written === undefined) return undefined;
  // A list from a variable or a file contributes its items.
  const spliced = items.map((item, index) =>
    item.kind === "list" && list.items[index]?.kind !== "list" ? item.items : item,
  );
  if (!spliced.some((each) => Array.isArray(each))) return written;
  return { kind: "list", items: spliced.flat(), nested: items, span: list.span };
}

function resolveMap(map: MapSyntax, scope: Scope, context: Context): Datum | undefined {
  const entries = new Map<string, DatumEntry>();
  let isValid = true;
  for (const { key, value } of map.entries) {
    const name = key.kind === "word" ? key.text : resolveKey(key, scope, context);
    const resolved = value === undefined ? undefined : resolve(value, scope, context);
    if (name === undefined) {
      isValid = false;
      continue;
    }
    const first = entries.get(name);
    if (first !== undefined) reportTwice(name, key.span, first.keySpan, context.report);
    else if (resolved === undefined) isValid = false;
    else entries.set(name, { key: name, keySpan: key.span, value: resolved });
  }
  return isValid ? context.limitSize({ kind: "map", entries: [...entries.values()], span: map.span }) : undefined;
}

function resolveKey(key: StringSyntax, scope: Scope, context: Context): string | undefined {
  const datum = resolveString(key, scope, context);
  if (datum === undefined || datum.kind === "string") return datum?.text;
  return rejectValue(datum, { name: "key" }, "a string", context.report);
}

function resolveCall(call: CallSyntax, scope: Scope, context: Context): Datum | undefined {
  const read = functionNamed(call.callee, context.report);
  if (read === undefined || call.argument === undefined) return undefined;
  const argument = resolve(call.argument, scope, context);
  if (argument === undefined) return undefined;
  const content = read(argument, call.span, context, scope.node?.name);
  return content === undefined ? undefined : context.limitSize(content);
}

/** The value from `-D` or `let`; undefined if the variable isn't declared or has a syntax error. */
function definitionOf(name: string, { lets, host }: Context): ValueSyntax | undefined {
  if (!lets.has(name)) return undefined;
  return host.definitions.get(name) ?? lets.get(name)?.value;
}

function followVariables(value: ValueSyntax, context: Context): ValueSyntax {
  let current = value;
  for (let depth = 0; current.kind === "let-reference" && depth < maxReferences; depth++)
    current = definitionOf(current.name, context) ?? current;
  return current;
}

function originOf(value: ValueSyntax, { lets, host }: Context): Origin {
  const seen = new Set<string>();
  let current = value;
  while (current.kind === "let-reference" && !seen.has(current.name)) {
    seen.add(current.name);
    if (lets.has(current.name) && host.definitions.has(current.name)) {
      return { kind: "command-line", name: current.name };
    }
    current = lets.get(current.name)?.value ?? current;
  }
  return { kind: "written", span: current.span };
}

/**
 * Determines which values can differ between nodes. Only those are resolved for each node.
 * `definition` returns the value of a variable.
 */
function createDependence(definition: (name: string) => ValueSyntax | undefined): (value: ValueSyntax) => boolean {
  const depends = new Map<ValueSyntax, boolean>();

  function dependsOnNode(value: ValueSyntax, depth: number): boolean {
    if (value.kind === "word") return false;
    const known = depends.get(value);
    if (known !== undefined) return known;
    // Prevents infinite recursion if a variable refers to itself.
    depends.set(value, false);
    const found = depth < maxReferences && refersToNode(value, depth);
    depends.set(value, found);
    return found;
  }

  function refersToNode(value: Exclude<ValueSyntax, WordSyntax>, depth: number): boolean {
    const within = (inner: ValueSyntax): boolean => dependsOnNode(inner, depth);
    switch (value.kind) {
      case "string":
        return value.parts.some((part) => part.kind === "interpolation" && pathRefersToNode(part.path, depth));
      case "let-reference":
        return pathRefersToNode(value.name, depth);
      case "list":
        return value.items.some(within);
      case "map":
        return value.entries.some(
          ({ key, value: inner }) => (key.kind === "string" && within(key)) || (inner !== undefined && within(inner)),
        );
      case "call":
        return value.argument !== undefined && within(value.argument);
    }
  }

  function pathRefersToNode(path: string, depth: number): boolean {
    if (path.startsWith("node.")) return true;
    const value = definition(path);
    return value !== undefined && dependsOnNode(value, depth + 1);
  }

  return (value) => dependsOnNode(value, 0);
}
