// Validates templates: their syntax, and whether they use exactly the values that manifests pass to them.
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { lineAt, lineStart } from "../../text/line-column.ts";
import { targetInvalid } from "../codes.ts";
import { viewShapes } from "../available-values.ts";
import { listText, pathText, type JsonPath, type ParsedJson } from "../parse-json.ts";
import { targetError } from "../parse-target-file.ts";
import { parseTemplate, templateNames } from "../compile-template.ts";
import type { FileFacts, Template } from "../target.ts";

/** Syntax errors in the templates next to a manifest. */
export function* templateErrors(templates: readonly Template[], manifestUri: string): Generator<Diagnostic> {
  for (const template of templates) {
    const parsed = parseTemplate(template);
    if ("names" in parsed) continue;
    const uri = manifestUri.slice(0, -"target.json".length) + template.name;
    const source = { uri, name: uri, text: template.text };
    const line = lineStart(source, parsed.line + 1);
    const span = { source, start: line + parsed.column, end: line + lineAt(source, parsed.line + 1).length };
    yield diagnose(targetInvalid, span, { problem: parsed.problem });
  }
}

/** Names that a template uses but the file's `view` does not define, and the reverse. `path` locates the file in the manifest. */
export function* viewErrors(
  json: ParsedJson,
  path: JsonPath,
  { view = {} }: FileFacts,
  template: Template,
): Generator<Diagnostic> {
  const names = templateNames(template);
  for (const name of names) {
    const reason = viewProblem(name, view);
    if (reason === undefined) continue;
    const problem = `${template.name} uses ${JSON.stringify(name)}, ${reason}`;
    yield targetError(json, [...path, "template"], { problem, nearest: nearest(name, Object.keys(view)) });
  }
  const used = new Set(names.map(rootOf));
  for (const name of Object.keys(view)) {
    if (used.has(name)) continue;
    const problem = `${template.name} does not use ${pathText([...path, "view", name])}`;
    yield targetError(json, [...path, "view", name], { problem, nearest: nearest(name, [...used]) }, "key");
  }
}

/** `servers` for `servers[].host`. */
export function rootOf(name: string): string {
  return /^[^.[]*/.exec(name)?.[0] ?? "";
}

/** The reason why a name is invalid; undefined if it is valid. */
function viewProblem(name: string, view: Readonly<Record<string, string>>): string | undefined {
  const root = rootOf(name);
  const source = view[root];
  if (source === undefined) return `but the file's view does not define it`;
  const fields = Object.hasOwn(viewShapes, source) ? viewShapes[source] : undefined;
  const rest = name.slice(root.length);
  if (rest === "") return undefined;
  if (fields === undefined) return `but ${JSON.stringify(source)} is a string`;
  const field = /^\[\]\.(\w+)$/.exec(rest)?.[1];
  if (rest === "[]" || (field !== undefined && fields.includes(field))) return undefined;
  return `but items of ${JSON.stringify(source)} only have ${listText(fields)}`;
}
