// Reads the file of `json("PATH#/KEY")`, and finds the value that the keys lead to.
import { groupBy } from "../../../support/group-by.ts";
import { maskValues } from "../../../support/json.ts";
import { JsonDepthError, JsonError, locateJson, type JsonEntry, type JsonNode } from "../../../support/locate-json.ts";
import { maxJsonDepth, maxValueSize } from "../../../support/limits.ts";
import { memoize, memoizeLast } from "../../../support/memoize.ts";
import { isRelatedToPasswords } from "../../../support/plain-passwords.ts";
import { tryTo } from "../../../support/try-to.ts";
import { partSpan, plainText, type Datum, type DatumKey } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import { excerpt } from "../../syntax/problem.ts";
import { conflictIn, withoutMark } from "../../text/decode.ts";
import { spanText, type Source, type Span } from "../../text/source.ts";
import { jsonInvalid, limitExceeded } from "../codes.ts";
import type { CompilerHost } from "./compiler-host.ts";
import { maskedSource, maskSecrets } from "./json-secrets.ts";
import { isSensitive, outputOf } from "./json-wrappers.ts";
import { headOf, onlyEntry, unwrap, type JsonFile, type JsonObject, type JsonValue } from "./json-values.ts";

interface JsonRequest {
  readonly path: string;
  /** The text after `#`: keys, separated by `/`. */
  readonly pointer: string;
  readonly argument: Datum;
  readonly call: Span;
  /** The name of the node for which the call is evaluated. */
  readonly node: string | undefined;
  /** Reads the file, or reports why it can't. */
  readonly read: () => string | undefined;
}

export interface JsonFiles {
  /** Finds the value of a call, without converting it. Returns undefined if an error was reported. */
  locate(request: JsonRequest): JsonValue | undefined;
  lookups(): readonly NodeLookup[];
}

/** An object in which a call such as `json("hosts.json#/${node.name}/ip")` has found the entries of nodes. */
export interface NodeLookup {
  readonly source: Source;
  /** All keys of the object. */
  readonly entries: readonly DatumKey[];
  readonly names: string[];
}

/** By object: the lookup of each call, and the nodes whose missing entry has been reported. */
type Lookups = Map<JsonNode, { readonly bySource: Map<Source, NodeLookup>; readonly missing: Set<string> }>;

/** Parses each file once, although a call can be evaluated for each node. */
export function createJsonFiles(host: CompilerHost, report: Report): JsonFiles {
  const files = new Map<string, JsonFile | undefined>();
  const sourcesOf = memoize((_call: Span) => new Map<string, Source>());
  const valuesOf = memoize((_source: Source) => new Map<string, JsonValue | undefined>());
  const lookups: Lookups = new Map();
  const locate = (request: JsonRequest): JsonValue | undefined => {
    const { path, pointer, argument, call } = request;
    const names = host.nameFile?.(path, argument.span.source) ?? { uri: path, name: path };
    if (!files.has(names.uri)) files.set(names.uri, parseFile(request, names, report));
    const file = files.get(names.uri);
    if (file === undefined) return undefined;
    const source =
      sourcesOf(call).get(names.uri) ?? maskedSource({ ...names, text: file.shown, readBy: call }, file.text);
    sourcesOf(call).set(names.uri, source);
    const values = valuesOf(source);
    if (!values.has(pointer)) values.set(pointer, select(file, source, request, lookups, report));
    return values.get(pointer);
  };
  return { locate, lookups: () => [...lookups.values()].flatMap(({ bySource }) => [...bySource.values()]) };
}

const adviceOnSize = "extract the values that the cluster needs, for example with jq";

/** A cluster is linked again for its base, for its secrets and after each edit, usually with the same file. */
const parseText = memoizeLast((text: string): JsonFile => {
  const root = locateJson(text, maxJsonDepth);
  return { root, text, shown: maskSecrets(text, root) };
});

function parseFile(
  { path, call, read }: JsonRequest,
  names: Pick<Source, "uri" | "name">,
  report: Report,
): JsonFile | undefined {
  const content = read();
  if (content === undefined) return undefined;
  const text = withoutMark(content);
  if (text.length > maxValueSize) {
    const message = `\`${path}\` has more than ${maxValueSize.toLocaleString("en-US")} characters`;
    return report(diagnose(limitExceeded, call, { message, label: "exceeds the limit", help: adviceOnSize }));
  }
  if (text.trim() === "") {
    const help = "the command that writes it may have failed; run it again";
    return report(diagnose(jsonInvalid, call, { message: `\`${path}\` is empty`, label: "not JSON", help }));
  }
  try {
    return parseText(text);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const shown = maskValues(text);
    const start = Math.min(error.offset, text.trimEnd().length - 1);
    const span = { source: { ...names, text: shown, readBy: call }, start, end: start + 1 };
    const help =
      conflictIn(text) === undefined
        ? adviceOn(error, path, text)
        : "resolve the merge conflict, or generate the file again";
    return report(diagnose(jsonInvalid, span, { message: `invalid JSON: ${error.message}`, label: "not JSON", help }));
  }
}

function adviceOn(error: JsonError, path: string, text: string): string {
  if (error instanceof JsonDepthError) return adviceOnSize;
  const isCutOff = /^\s*[[{]/.test(text.slice(0, 100)) && !/[\]}]/.test(text.slice(error.offset));
  if (isCutOff) return "the file is incomplete; generate it again";
  return /\.json$/i.test(path)
    ? "JSON has no comments, single quotes or trailing commas; if a command writes the file, check that it prints only JSON"
    : "convert the file to JSON first, for example with `ansible-inventory --list` or `terraform output -json`";
}

/** Indexed, because each node can look up its own key. */
const entriesOf = memoize(
  (node: JsonNode): ReadonlyMap<string, readonly JsonEntry[]> =>
    new Map(groupBy(node.kind === "map" ? node.entries : [], ({ key }) => key)),
);

/** Follows the keys of the pointer. */
function select(
  file: JsonFile,
  source: Source,
  request: JsonRequest,
  lookups: Lookups,
  report: Report,
): JsonValue | undefined {
  const keyOf = ({ key, start, end }: JsonEntry): DatumKey => ({ key, keySpan: { source, start, end } });

  /** Each label of a node can have a call of its own, but a missing node is reported only for the first. */
  function lookUpNode(name: string, object: JsonObject): "found" | "missing" {
    const known = lookups.get(object) ?? { bySource: new Map<Source, NodeLookup>(), missing: new Set<string>() };
    lookups.set(object, known);
    if (!entriesOf(object).has(name)) {
      if (!known.missing.has(name)) report(missingNode(name, object, headOf(object, source), request));
      known.missing.add(name);
      return "missing";
    }
    const lookup = known.bySource.get(source) ?? { source, entries: object.entries.map(keyOf), names: [] };
    known.bySource.set(source, lookup);
    lookup.names.push(name);
    return "found";
  }

  const keys = request.pointer.split("/").filter((key) => key !== "");
  let node = unwrap(file.root, source, report, keys[0]);
  for (const [index, written] of keys.entries()) {
    if (node === undefined) return undefined;
    const key = unescapeKey(written);
    if (key === request.node && node.kind === "map" && lookUpNode(key, node) === "missing") return undefined;
    const same = entriesOf(node).get(key);
    if (same === undefined) return report(missingKey(key, node, headOf(node, source), request));
    const entry = onlyEntry(same, source, report);
    node = entry && unwrap(entry.value, source, report, keys[index + 1]);
  }
  return node && { file, source, node };
}

/** The escapes of JSON Pointer (RFC 6901). */
function unescapeKey(written: string): string {
  return written.replaceAll("~1", "/").replaceAll("~0", "~");
}

/**
 * The entries that a pointer leads to, in which a key with `${…}` matches every key. Secrets are omitted. An empty
 * pointer leads to the root, whose key is empty.
 */
export function entriesAt(pointer: string, text: string): readonly JsonEntry[] {
  const root = text.length > maxValueSize ? undefined : tryTo(() => locateJson(withoutMark(text), maxJsonDepth));
  let entries: readonly JsonEntry[] = root === undefined ? [] : [{ key: "", start: 0, end: 0, value: root }];
  for (const written of pointer.split("/").filter((key) => key !== "")) {
    entries = entries
      .flatMap(({ value }) => entriesIn(value, written))
      .filter(({ key }) => !isRelatedToPasswords(key) && (written.includes("${") || key === unescapeKey(written)));
  }
  return entries;
}

function entriesIn(node: JsonNode, next?: string): readonly JsonEntry[] {
  const value = next === "value" ? node : (outputOf(node) ?? node);
  return value.kind === "map" && !isSensitive(node) ? value.entries : [];
}

/** The escaped keys that can follow a pointer. */
export function keysAfter(pointer: string, text: string): readonly string[] {
  const readable = entriesAt(pointer, text)
    .flatMap(({ value }) => entriesIn(value))
    .filter(({ value }) => !isSensitive(value));
  return [...new Set(readable.map(({ key }) => key.replaceAll("~", "~0").replaceAll("/", "~1")))];
}

/** Thousands of nodes can each miss their key, and each suggestion compares it with all keys. */
const maxComparedKeys = 200;

const formatKeys = memoize((node: JsonNode): string => formatList([...entriesOf(node).keys()].map(excerpt)));

function missingNode(name: string, object: JsonNode, place: Span, { path, argument }: JsonRequest): Diagnostic {
  const words = {
    message: `\`${path}\` has no key \`${name}\``,
    label: `no entry for ${name}`,
    help: `add the entry, or remove ${name} from its \`node\` declaration; available keys: ${formatKeys(object) || "none"}`,
  };
  return diagnose(jsonInvalid, argument.span, words, { related: [{ span: place, message: "searched here" }] });
}

function missingKey(key: string, node: JsonNode, place: Span, { path, argument }: JsonRequest): Diagnostic {
  const start = (plainText(argument) ?? "").lastIndexOf(key);
  const span = partSpan(argument, start, start + key.length);
  const related = [{ span: place, message: "searched here" }];
  const message = `\`${path}\` has no key \`${excerpt(key)}\``;
  if (node.kind !== "map") {
    const help = node.kind === "list" ? "select the whole list; its items have no keys" : "remove this key";
    return diagnose(jsonInvalid, span, { message, label: `the value before it is not an object`, help }, { related });
  }
  const known = node.entries.slice(0, maxComparedKeys).map((entry) => excerpt(entry.key));
  const near =
    spanText(span) === key ? nearest(key.includes(".") ? (key.split(".")[0] ?? key) : key, known) : undefined;
  const instead = near !== undefined && key.startsWith(`${near}.`) ? key.replaceAll(".", "/") : near;
  const help =
    known.length === 0 ? "the object is empty; generate the file again" : `available keys: ${formatKeys(node)}`;
  const fix = instead === undefined ? undefined : replaceText(span, instead);
  return diagnose(jsonInvalid, span, { message, label: didYouMean(instead, "unknown key"), help }, { related, fix });
}
