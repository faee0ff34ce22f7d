// The paths in a file: its includes, the files that `file(…)`, `json(…)` and `secret(…)` read, and settings with a local path.
import { dirname, resolve } from "node:path";
import type { FileSyntax, StringSyntax, Syntax } from "../../compiler/syntax/syntax.ts";
import { visit } from "../../compiler/syntax/walk.ts";
import { partOf, spanText, type Span } from "../../compiler/text/source.ts";
import type { AnalyzedFile } from "./session.ts";
import { pathOf, uriOf } from "./documents.ts";

/** A path that is relative to the file that contains it, or absolute. */
export interface WrittenPath {
  readonly kind: "include" | "call" | "setting";
  /** Without `file:`, the keys after `#`, and everything from the first `${…}`. */
  readonly text: string;
  readonly span: Span;
  /** False if the path continues with `${…}`. */
  readonly isComplete: boolean;
  readonly string: StringSyntax;
}

/** The key in each section whose value is a path on the computer that runs mesosc. */
const localPaths: ReadonlyMap<string, string> = new Map([
  ["certificates", "directory"],
  ["software", "tarball"],
]);

export function pathsIn(file: FileSyntax): readonly WrittenPath[] {
  const paths: WrittenPath[] = [];
  visit(file, (syntax) => void paths.push(...pathsOf(syntax)));
  return paths;
}

function pathsOf(syntax: Syntax): readonly WrittenPath[] {
  if (syntax.kind === "include") return readPath("include", syntax.path);
  if (syntax.kind === "call") return readPath("call", syntax.argument, syntax.callee.text);
  if (syntax.kind !== "section") return [];
  return (syntax.block?.items ?? []).flatMap((item) =>
    item.kind === "setting" && item.key.text === localPaths.get(syntax.key.text) ? readPath("setting", item.value) : [],
  );
}

function readPath(kind: WrittenPath["kind"], string: Syntax | undefined, callee?: string): readonly WrittenPath[] {
  if (string?.kind !== "string" || string.hasError === true) return [];
  const [first, ...others] = string.parts;
  if (first === undefined) return [];
  const prefix = callee === "secret" ? "file:" : "";
  const literal = first.kind === "text" ? first : { text: "", span: partOf(first.span, 0, 0) };
  if (!literal.text.startsWith(prefix)) return [];
  const hasKeys = callee === "json" && literal.text.includes("#");
  const endOf = (text: string): number => (hasKeys ? text.indexOf("#") : text.length);
  const text = literal.text.slice(prefix.length, endOf(literal.text));
  const next = first.kind === "text" ? others[0] : first;
  // A variable at the start could hold an absolute path. A node's name can't.
  if (text === "" && (next?.kind !== "interpolation" || next.path !== "node.name")) return [];
  const span = partOf(literal.span, prefix.length, endOf(spanText(literal.span)));
  return [{ kind, text, span, isComplete: hasKeys || next === undefined, string }];
}

/** Each path's span without quotes, and its target URIs. A glob can have several targets. */
export function linksIn({ file, clusterFile, source }: AnalyzedFile) {
  const own = pathOf(source.uri);
  return pathsIn(file).flatMap(({ kind, text, span: { start }, isComplete, string }) => {
    if (!isComplete || kind === "setting") return [];
    const span: Span = { source, start, end: string.span.end - 1 };
    if (kind === "call") return [{ span, targets: [uriOf(resolve(dirname(own), text))] }];
    const found = clusterFile.find(text, { identity: own, source });
    return "reason" in found ? [] : [{ span, targets: found.map((each) => each.source.uri) }];
  });
}
