// Moves a value out of its place: into a variable or, if it is a password, into the environment.
import type { Diagnostic, Fix } from "../../../compiler/diagnostics/code.ts";
import { secretInSource, secretSuspected, type HardCodedSecret } from "../../../compiler/link/codes.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import type { Syntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { isUnset } from "../../../compiler/syntax/literal-value.ts";
import { isWithin, partOf, spanText, type Span } from "../../../compiler/text/source.ts";
import { findPasswords, hasPassword } from "../../../support/plain-passwords.ts";
import { surroundingsOf } from "../block-context.ts";
import { sameSpan } from "../name-at.ts";
import type { AnalyzedFile } from "../session.ts";
import { letAbove } from "./declarations.ts";

/** Extracts the innermost value around a selection. `files` is the file in each cluster that includes it. */
export function extractVariable(selection: Span, files: readonly AnalyzedFile[]): Fix | undefined {
  const [first] = files;
  if (first === undefined) return undefined;
  const path = syntaxAt(first.file, selection.start);
  const { declaration, setting, entry } = surroundingsOf(path);
  const value = path.findLast(
    (syntax, index) => isValueOf(path[index - 1], syntax) && isWithin(selection, syntax.span),
  );
  if (declaration === undefined || setting === undefined || value === undefined) return undefined;
  if (value.kind === "let-reference" || (value.kind === "word" && isUnset(value))) return undefined;
  const key = entry !== undefined && isWithin(value.span, entry.span) ? entry.key : setting.key;
  const name = unusedVariable(identifier(textOf(key)), files);
  const edits = [
    letAbove(declaration, name, spanText(value.span), first.analysis),
    { span: value.span, text: `$${name}` },
  ];
  return { title: `Extract into variable \`${name}\``, edits };
}

function isValueOf(parent: Syntax | undefined, syntax: Syntax): boolean {
  return parent?.kind === "list" || (parent !== undefined && "value" in parent && parent.value === syntax);
}

/** Replaces a hard-coded password with `secret("env:NAME")`. A password inside a longer string needs a variable. */
export function useSecret({ code, span, data }: Diagnostic, files: readonly AnalyzedFile[]): Fix | undefined {
  const [first] = files;
  if (first === undefined || ![secretInSource.code, secretSuspected.code].includes(code.code)) return undefined;
  const { key, advice } = data as HardCodedSecret;
  const path = syntaxAt(first.file, span.start + 1);
  const { declaration } = surroundingsOf(path);
  const literal = path.find((each) => (each.kind === "string" || each.kind === "word") && sameSpan(each.span, span));
  if (declaration === undefined || literal === undefined || advice === "remove") return undefined;

  // With this advice, the value already names a source: `$NAME`, `env:NAME` or `file:PATH`.
  const named = advice === "wrap" ? textOf(literal).replace(/^\$/, "env:") : undefined;
  const stem = identifier(secretName(path, key));
  const isTaken = (name: string): boolean =>
    files.some(({ analysis }) => analysis.sources.some(({ text }) => text.includes(`"env:${name}"`)));
  const call = `secret("${named ?? `env:${firstUnused(stem.toUpperCase(), isTaken)}`}")`;
  const title = `Replace the password with \`${call}\``;
  if (advice !== "interpolate") return { title, edits: [{ span, text: call }] };

  // A reference to an ensemble is only recognized with its quotes.
  const searched = hasPassword(textOf(literal), key) ? withoutQuotes(span) : span;
  const [password, other] = findPasswords(spanText(searched), key);
  if (literal.kind !== "string" || password === undefined || other !== undefined) return undefined;
  // A secret is inserted as it is, so an escape sequence would change its meaning.
  if (/\\|\$\{/.test(password.text)) return undefined;
  const name = unusedVariable(stem.toLowerCase(), files);
  // In a URL, the finding includes the user name.
  const userLength = spanText(searched).endsWith("://", password.start) ? password.text.indexOf(":") + 1 : 0;
  const use = { span: partOf(searched, password.start + userLength, password.end), text: `\${${name}}` };
  return { title, edits: [letAbove(declaration, name, call, first.analysis), use] };
}

/** Names a secret after its principal or its key: `marathon_password`, `API_TOKEN`. */
function secretName(path: readonly Syntax[], option: string): string {
  const { declaration, setting, entry } = surroundingsOf(path);
  const entries = path.findLast((syntax) => syntax.kind === "map")?.entries ?? [];
  const principal = entries.find(({ key }) => textOf(key) === "principal")?.value;
  const owner = principal ?? entry?.key ?? setting?.key ?? (declaration?.kind === "let" ? declaration.name : undefined);
  const name = owner === undefined ? option : textOf(owner);
  return /(?:password|secret|token|key)$/i.test(name) ? name : `${name}_password`;
}

function textOf({ span }: Syntax): string {
  return spanText(withoutQuotes(span));
}

function identifier(text: string): string {
  return text.replace(/\W+/g, "_").replace(/^[\d_]+/, "") || "value";
}

function unusedVariable(stem: string, files: readonly AnalyzedFile[]): string {
  const declarations = files.flatMap(({ analysis }) => analysis.files).flatMap((file) => file.declarations);
  const names = new Set(declarations.map((each) => (each.kind === "let" ? each.name?.text : undefined)));
  return firstUnused(stem, (name) => names.has(name) || files.some(({ analysis }) => analysis.definitions.has(name)));
}

function firstUnused(stem: string, isTaken: (name: string) => boolean): string {
  let name = stem;
  for (let number = 2; isTaken(name); number++) name = `${stem}_${number}`;
  return name;
}
