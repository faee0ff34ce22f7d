// Warns about valid values that were probably meant differently: patterns, references and blank lines that are literal.
import { invisible } from "../../../../grammar/scan.ts";
import { groupBy } from "../../../support/group-by.ts";
import { diagnose, replaceText, reword, type Diagnostic } from "../../diagnostics/code.ts";
import { describe } from "../../diagnostics/describe.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { DeclarationSyntax, FileSyntax, StringSyntax, Syntax, WordSyntax } from "../../syntax/syntax.ts";
import { visit } from "../../syntax/walk.ts";
import { isWithin, lastBefore, partOf, spanText, type Span } from "../../text/source.ts";
import { interpolationMissing, nullLiteral, patternLiteral, stringBlankLine, unusedDeclaration } from "../codes.ts";
import { patternSize } from "../names/patterns.ts";
import type { Resolver } from "./resolve.ts";
import { intendedPath, isSettingPath, type Names } from "./variable-names.ts";

interface Ambiguity {
  /** The whole value. */
  readonly span: Span;
  readonly warning: Diagnostic;
  /** The variable or setting that the value was meant to use. */
  readonly path?: string | undefined;
}

/** Errors that only state that a value is invalid. */
const symptoms: readonly string[] = ["wrong-type", "not-in-enum", "attributes-malformed", "resources-malformed"];

/** Adds the warnings. If a value is also invalid, its error gets the warning's remedy instead. */
export function withAmbiguities(
  linked: readonly Diagnostic[],
  files: readonly FileSyntax[],
  names: Names,
  resolver: Resolver,
): readonly Diagnostic[] {
  const diagnostics = withBareUses(linked, files, names);
  const found = [
    ...files.flatMap(({ declarations }) => declarations.flatMap((each) => ambiguitiesIn(each, names, resolver))),
    ...diagnostics.flatMap((diagnostic) => bareVariable(diagnostic, names)),
  ];
  if (found.length === 0) return diagnostics;
  const bySource = groupBy(
    found.toSorted((left, right) => left.span.start - right.span.start),
    ({ span }) => span.source,
  );
  const paths = new Set(found.map(({ path }) => path));
  const explained = new Set<Span>();
  const others = diagnostics.flatMap((diagnostic): Diagnostic[] => {
    const { code, span } = diagnostic;
    if (code.code === unusedDeclaration.code && names.lets.has(spanText(span)) && paths.has(spanText(span))) return [];
    const cause = symptoms.includes(code.code) ? lastBefore(span.start, bySource.get(span.source) ?? []) : undefined;
    if (cause === undefined || !isWithin(span, cause.span)) return [diagnostic];
    explained.add(cause.span);
    // `withRemedies` has already given the advice.
    if (cause.warning.code === nullLiteral) return [diagnostic];
    const { message, label, help } = describe(cause.warning);
    return [
      reword(
        diagnostic,
        { label, help: cause.warning.code === patternLiteral ? `${message}; ${help}` : message },
        cause.warning.fix,
      ),
    ];
  });
  return [...others, ...found.filter(({ span }) => !explained.has(span)).map(({ warning }) => warning)];
}

/** Points from an unused variable to a value that is its name without `$`: `user = u`, or `at addresses`. */
function withBareUses(
  diagnostics: readonly Diagnostic[],
  files: readonly FileSyntax[],
  { lets }: Names,
): readonly Diagnostic[] {
  const isUnused = ({ code, span }: Diagnostic): boolean =>
    code.code === unusedDeclaration.code && lets.has(spanText(span));
  if (!diagnostics.some(isUnused)) return diagnostics;
  const uses = new Map<string, Span>();
  for (const file of files) {
    visit(file, (syntax, ancestors) => {
      // The name in its own declaration would be a cycle.
      if (syntax.kind === "let") return "skip";
      if (syntax.kind === "word" && isValue(syntax, ancestors.at(-1))) uses.set(syntax.text, syntax.span);
      return undefined;
    });
  }
  return diagnostics.map((diagnostic) => {
    const name = spanText(diagnostic.span);
    const span = isUnused(diagnostic) ? uses.get(name) : undefined;
    if (span === undefined) return diagnostic;
    const reworded = reword(
      diagnostic,
      { help: `to use the variable, write \`$${name}\`` },
      replaceText(span, `$${name}`),
    );
    return { ...reworded, related: [{ span, message: "a literal string, not the variable" }] };
  });
}

function ambiguitiesIn(declaration: DeclarationSyntax, names: Names, resolver: Resolver): readonly Ambiguity[] {
  const found: Ambiguity[] = [];
  if (declaration.kind === "include" || !mayBeAmbiguous(spanText(declaration.span))) return found;
  visit(declaration, (syntax, ancestors) => {
    if (syntax.hasError === true && syntax !== declaration) return "skip";
    if (syntax.kind === "string") found.push(...literalReferences(syntax, names), ...blankLine(syntax));
    if (syntax.kind === "word") found.push(...bareNull(syntax, ancestors));
    if (!isValue(syntax, ancestors.at(-1))) return undefined;
    if (syntax.kind === "word") found.push(...bareReference(syntax, names));
    const setting = ancestors.findLast((each) => each.kind === "setting");
    // `observers` takes a selector of nodes, in which a pattern such as `z[4..5]` is expanded.
    if (setting === undefined || setting.key.text === "observers") return undefined;
    const origin = syntax.kind === "let-reference" ? resolver.origin(syntax) : undefined;
    if (origin?.kind === "written") found.push(...literalPattern(origin.span, declaration));
    if (syntax.kind === "word" || syntax.kind === "string") found.push(...literalPattern(syntax.span, declaration));
    return undefined;
  });
  return found;
}

/**
 * Whether the syntax is the value of a setting, a variable or a map entry, or an item of a list. A node's address counts only
 * if it is the only one, as when `at addresses` is written for `at $addresses`.
 */
function isValue(syntax: Syntax, parent: Syntax | undefined): boolean {
  if (parent?.kind === "node") return parent.addresses.length === 1 && parent.addresses[0] === syntax;
  return parent !== undefined && (parent.kind === "list" || ("value" in parent && parent.value === syntax));
}

/** Much faster than visiting the syntax, for files with thousands of plain declarations. */
function mayBeAmbiguous(text: string): boolean {
  const equals = text.indexOf("=");
  const hasMarker = /\$|\{\{|"""|(?:node|cluster|var|local)\.|null|NULL|nil|None|undefined/.test(text);
  return hasMarker || (equals >= 0 && text.includes("[", equals));
}

/** `null` is a value of JSON, which maps and lists are converted to, and of systemd's `StandardOutput`. */
function bareNull(word: WordSyntax, ancestors: readonly Syntax[]): readonly Ambiguity[] {
  const { text, span } = word;
  const parent = ancestors.at(-1);
  if (!isNullWord(text) || parent === undefined) return [];
  if (!("addresses" in parent ? parent.addresses.includes(word) : isValue(word, parent))) return [];
  const isStream = parent.kind === "setting" && parent.key.text.startsWith("Standard");
  const isJson = ancestors.some((each) => each.kind === "map");
  if (text === "null" && (isStream || isJson)) return [];
  return [{ span, warning: diagnose(nullLiteral, span, text) }];
}

/** What other languages print for a missing value. */
export function isNullWord(text: string): boolean {
  return /^(?:null|NULL|nil|None|undefined)$/.test(text);
}

/** `node.rack` or `var.dir`, but not `node.example.com`. */
function bareReference({ text, span }: WordSyntax, names: Names): readonly Ambiguity[] {
  const isSetting = isSettingPath(text, names);
  const path = isSetting ? text : /^(?:var|local)\./.test(text) ? intendedPath(text, names) : undefined;
  if (path === undefined) return [];
  const instead = isSetting ? `"\${${path}}"` : `$${path}`;
  const words = {
    message: `\`${text}\` is a literal string, not a reference`,
    label: didYouMean(instead, undefined),
    help: `if you mean the literal string, write \`"${text}"\``,
  };
  return [{ span, path, warning: diagnose(interpolationMissing, span, words, { fix: replaceText(span, instead) }) }];
}

/** `heap = g` for `heap = $g`. If the word is a valid value, it is probably meant literally. */
function bareVariable({ code, span, fix }: Diagnostic, { lets }: Names): readonly Ambiguity[] {
  const path = symptoms.includes(code.code) && fix?.safe !== true ? spanText(span) : "";
  // A source with `readBy` is a JSON file from `json(…)`, which can't refer to variables.
  if (!lets.has(path) || span.source.readBy !== undefined) return [];
  const words = {
    message: `\`${path}\` is a literal string, not the variable`,
    label: didYouMean(`$${path}`, undefined),
  };
  return [{ span, path, warning: diagnose(interpolationMissing, span, words, { fix: replaceText(span, `$${path}`) }) }];
}

/** Escape sequences come first, so that `\$dir` is skipped. */
const references =
  /\\[^]|\$((?:node|cluster|var)\.\w+|\w+)|\$\((\w+)\)|\{\{ *([A-Za-z_][\w.]*) *(?:\|[^{}\n]{0,80})?\}\}/g;

/** A few are enough to show the mistake in one string. */
const maxReferencesShown = 5;

/** `"$dir"`, `"$(dir)"` or `"{{ dir }}"`. The shell's forms are only reported for names that the cluster file declares. */
function literalReferences({ span }: StringSyntax, names: Names): readonly Ambiguity[] {
  const found: Ambiguity[] = [];
  for (const { 0: text, 1: shell, 2: command, 3: jinja, index } of spanText(span).matchAll(references)) {
    const name = shell ?? command ?? jinja;
    const isDeclared = name !== undefined && (names.lets.has(name) || name.includes("."));
    const path = name !== undefined && (isDeclared || jinja !== undefined) ? intendedPath(name, names) : undefined;
    if (path === undefined && jinja === undefined) continue;
    const place = partOf(span, index, index + text.length);
    const instead = `\${${path ?? "NAME"}}`;
    const words = {
      message: `\`${excerpt(text)}\` is literal text, because only \`\${…}\` is interpolated`,
      label: path === undefined ? "not interpolated" : didYouMean(instead, undefined),
      help:
        jinja === undefined
          ? `write \`${instead}\`; if you mean the literal text, write \`\\${text}\``
          : `write \`${instead}\`${path === undefined ? " for a `let` variable, or `${node.KEY}` for a setting of the node" : ""}`,
    };
    const fix = path === undefined || text.includes("|") ? undefined : replaceText(place, instead);
    if (
      found.push({ span, path, warning: diagnose(interpolationMissing, place, words, { fix }) }) >= maxReferencesShown
    )
      break;
  }
  return found;
}

const blankFirstLine = new RegExp(`^"""(?:[^\\S\\r\\n]|[${invisible}]){1,1000}(?=[\\r\\n])`);

function blankLine({ span }: StringSyntax): readonly Ambiguity[] {
  const [opening] = blankFirstLine.exec(spanText(span)) ?? [];
  if (opening === undefined) return [];
  const fix = { title: "Remove the whitespace", edits: [{ span: partOf(span, 3, opening.length), text: "" }] };
  return [{ span, warning: diagnose(stringBlankLine, partOf(span, 0, opening.length), null, { fix }) }];
}

/** `r[1..3]`. In quotes, it is only reported in the block of a node pattern with as many names. */
function literalPattern(span: Span, declaration: DeclarationSyntax): readonly Ambiguity[] {
  const written = spanText(span);
  const [, quote, text = ""] = /^("?)([\w./:-][\w./:,[\] -]{0,200})\1$/.exec(written) ?? [];
  const count = countOf(text);
  const pattern = declaration.kind === "node" ? declaration.pattern?.text : undefined;
  if (count < 2 || (quote !== "" && countOf(pattern ?? "") !== count)) return [];
  const remedy =
    pattern === undefined
      ? 'for a value that differs by node, use `on` blocks or "${node.KEY}"'
      : "declare nodes with different values separately";
  const words = {
    message: `\`${excerpt(text)}\` is a single value, because patterns aren't expanded in settings`,
    label: "not expanded",
    help: quote === "" && pattern === undefined ? `${remedy}; if you mean the literal text, put it in quotes` : remedy,
  };
  return [{ span, warning: diagnose(patternLiteral, span, words) }];
}

function countOf(pattern: string): number {
  const size = patternSize(pattern);
  if (typeof size === "number") return size;
  // A range in another notation.
  return ["colon", "dash", "letters"].includes(size.fault) ? 2 : 0;
}
