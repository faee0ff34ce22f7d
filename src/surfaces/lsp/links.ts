// Links in a file: its includes, and the files that `file(…)`, `json(…)` and `secret(…)` read.
import { dirname, resolve } from "node:path";
import type { StringSyntax } from "../../compiler/syntax/syntax.ts";
import { plainText } from "../../compiler/syntax/literal-value.ts";
import { visit } from "../../compiler/syntax/walk.ts";
import type { Span } from "../../compiler/text/source.ts";
import type { AnalyzedFile } from "./session.ts";
import { pathOf, uriOf } from "./documents.ts";

/** Each path's span without quotes, and its target URIs. A glob can have several targets. */
export function linksIn({ file, clusterFile, source }: AnalyzedFile) {
  const links: { readonly span: Span; readonly targets: readonly string[] }[] = [];
  const own = pathOf(source.uri);
  visit(file, (syntax) => {
    if (syntax.kind === "include" && syntax.path !== undefined) {
      const found = clusterFile.find(plainText(syntax.path) ?? "", { identity: own, source });
      if ("reason" in found) return "skip";
      links.push({ span: inner(syntax.path, ""), targets: found.map((each) => each.source.uri) });
      return "skip";
    }
    if (syntax.kind !== "call" || syntax.argument?.kind !== "string") return undefined;
    const [first] = syntax.argument.parts;
    // Only the keys after `#` can be interpolated.
    const jsonPath =
      syntax.callee.text === "json" && first?.kind === "text" ? /^(.*?)#/.exec(first.text)?.[1] : undefined;
    const text = jsonPath ?? plainText(syntax.argument);
    const prefix = syntax.callee.text === "secret" ? "file:" : "";
    if (text === undefined || text === prefix || !text.startsWith(prefix)) return undefined;
    const path = resolve(dirname(own), text.slice(prefix.length));
    links.push({ span: inner(syntax.argument, prefix), targets: [uriOf(path)] });
    return undefined;
  });
  return links;
}

function inner({ span }: StringSyntax, prefix: string): Span {
  return { source: span.source, start: span.start + 1 + prefix.length, end: Math.max(span.start + 1, span.end - 1) };
}
