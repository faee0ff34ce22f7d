// Reads every text that mesosc can show to an operator: the strings in its sources, the targets' data, and the manual.
import { readdirSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { load } from "js-yaml";
import ts from "typescript";

const root = join(import.meta.dirname, "../..");

export interface AdviceText {
  readonly file: string;
  /** A string or a paragraph, on one line. */
  readonly text: string;
}

/** The texts of the files that match `filter`, which saves parsing the others. */
export function adviceTexts(filter: RegExp): readonly AdviceText[] {
  const below = (directory: string): string[] =>
    readdirSync(join(root, directory), { recursive: true, encoding: "utf8" }).map((file) => `${directory}/${file}`);
  return ["README.md", ...["docs", "src", "targets"].flatMap(below)].flatMap((file) => {
    const read = readers[extname(file)];
    if (read === undefined) return [];
    const source = readFileSync(join(root, file), "utf8");
    return filter.test(source) ? read(source).map((text) => ({ file, text: text.replaceAll(/\s+/g, " ").trim() })) : [];
  });
}

const paragraphs = (source: string): string[] => source.split(/\n\s*\n|\n(?=\|)/);

const readers: Readonly<Record<string, (source: string) => string[]>> = {
  ".md": paragraphs,
  ".txt": paragraphs,
  ".yaml": (source) => stringsInData(load(source)),
  ".ts": (source) => stringsInTypeScript(ts.createSourceFile("", source, ts.ScriptTarget.Latest)),
  // Docstrings are comments, and adjacent strings are one.
  ".py": (source) => quotedIn(source.replaceAll(/"""[^]*?"""/g, "").replaceAll(/"\n\s*f?"/g, "")),
  ".sh": quotedIn,
  ".hbs": quotedIn,
};

function quotedIn(source: string): string[] {
  const code = source.replaceAll(/^\s*(?:#|trap ).*/gm, "");
  return [...code.matchAll(/"((?:[^"\\\n]|\\.)*)"|'([^'\n]*)'/g)].map(([, double, single]) => double ?? single ?? "");
}

/** Omits the `text` of a log message, which is the daemon's, and the descriptions of options. */
function stringsInData(data: unknown): string[] {
  if (typeof data === "string") return [data];
  if (typeof data !== "object" || data === null) return [];
  const omitted = "cause" in data ? ["text", "clues"] : ["summary"];
  return Object.entries(data).flatMap(([key, value]) => (omitted.includes(key) ? [] : stringsInData(value)));
}

function stringsInTypeScript(node: ts.Node): string[] {
  if (ts.isStringLiteralLike(node)) return paragraphs(node.text);
  const strings = ts.isTemplateExpression(node)
    ? paragraphs([node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join("…"))
    : [];
  node.forEachChild((child) => void strings.push(...stringsInTypeScript(child)));
  return strings;
}
