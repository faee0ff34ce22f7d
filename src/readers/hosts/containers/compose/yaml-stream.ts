// Reads each document of a YAML file on its own, so that one that is invalid, or a template, says nothing about the others.
import { memoizeLast } from "../../../../support/memoize.ts";
import { hasTags, hasTagAsNode } from "../../syntax/placeholders.ts";
import { slice, type Traced } from "../../syntax/traced.ts";
import { parseYamlDocuments, type YamlError } from "./yaml.ts";

export type StreamDocument = { readonly text: string } & (
  | { readonly form: "parsed"; readonly value: unknown }
  /** It becomes YAML only when it is rendered. Tags inside strings, as in `tag: "{{.Name}}"`, don't make a template. */
  | { readonly form: "template" }
  | { readonly form: "invalid"; readonly error: YamlError }
);

/** These markers end a document wherever they are, even inside a string or a block. */
const marker = /^(?:\uFEFF?---(?=\s|$)|(\.\.\.[ \t]*\r?\n))/gm;

/** `kubectl` also accepts JSON objects that follow each other without a marker. */
const endOfObject = /(\}\s*)(?=\{\s*"\w+"\s*:)/g;

/** A line that is neither a marker, a comment nor a directive such as `%YAML 1.1`. */
const content = /^(?!%|---[ \t]*$)[ \t]*[^\s#]/m;

/**
 * Omits empty documents. The last of two equal keys counts, as it does for Helm and `kubectl`.
 * `a: 1⏎---⏎b: {{ b }}⏎---⏎c: [` has a parsed document, a template and an invalid document.
 */
export function* readStream(file: Traced): Iterable<StreamDocument> {
  let start = 0;
  let linesBefore = 0;
  for (const end of findEnds(file.text)) {
    const sourceText = slice(file, start, end);
    if (content.test(sourceText.text)) yield* readDocument(sourceText, linesBefore);
    linesBefore += splitLines(sourceText.text).length - 1;
    start = end;
  }
}

/** `---` belongs to the next document, and `...` to the previous one. */
function* findEnds(text: string): Iterable<number> {
  const isJson = /^\s*\{\s*"/.test(text) && text.search(marker) < 0;
  for (const { index, 1: ending = "" } of text.matchAll(isJson ? endOfObject : marker)) yield index + ending.length;
  yield text.length;
}

/** The schemas of operators are most of the YAML in many repositories. They configure no daemon, so they aren't parsed. */
const definitionKind = /^kind: CustomResourceDefinition\r?$/m;
const definition = { apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition" };

function readDocument(sourceText: Traced, linesBefore: number): readonly StreamDocument[] {
  const { text } = sourceText;
  if (definitionKind.test(text)) return [{ text, form: "parsed", value: definition }];
  const parsed = parseYamlDocuments(sourceText, { allowsRepeatedKeys: true });
  if ("documents" in parsed) {
    if (parsed.hasMapAsKey && hasTags(text)) return [{ text, form: "template" }];
    return parsed.documents.map((value) => ({ text, form: "parsed", value }));
  }
  const { line = 1 } = parsed;
  const failsAtTag = hasTags(splitLines(text)[line - 1] ?? "");
  if (failsAtTag || hasTagAsNode(text)) return [{ text, form: "template" }];
  return [{ text, form: "invalid", error: { ...parsed, line: linesBefore + line } }];
}

function splitLines(text: string): readonly string[] {
  return text.split(/\r\n?|\n/);
}

/** Like `readStream`, without positions. Several reports need the documents of the same file. */
export const listDocuments = memoizeLast((text: string): readonly StreamDocument[] => [...readStream({ text })]);

export function isYamlTemplate(text: string): boolean {
  return hasTags(text) && listDocuments(text).some(({ form }) => form === "template");
}
