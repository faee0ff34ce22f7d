// Moves a cluster's diagnostics out of the files that it inherits, so that staging's problems are fixed in staging.
//
// Suppose that prod.mesos has `MemoryMax = 6GB`, and staging.mesos includes it, and amends the heap to 8GB. The check reports
// `MemoryMax` in prod.mesos. `relocate` moves that warning to `amend ensemble main` in staging.mesos, and adds the help:
//
//     to change it for this cluster only, edit this amendment: `amend ensemble main { service { MemoryMax = … } }`
//
// The inherited files (`sources`) are either a complete cluster, which is the `base`, or a template, which isn't checked alone.
import { either, remediesOf } from "../../diagnostics/advice.ts";
import type { Diagnostic, Fix } from "../../diagnostics/code.ts";
import { describe, helpOf, messageOf } from "../../diagnostics/describe.ts";
import type { Amendments } from "../../link/amend/amendments.ts";
import { declarationAround, headOf, titleOf } from "../../link/amend/heads.ts";
import { unusedDeclaration } from "../../link/codes.ts";
import type { Linked } from "../../link/link.ts";
import { atJsonCall } from "../../link/values/json-diagnostics.ts";
import { spanKey } from "../../model/spans.ts";
import type { DeclarationSyntax, FileSyntax, SettingSyntax, Syntax } from "../../syntax/syntax.ts";
import { childrenOf } from "../../syntax/walk.ts";
import { inClusterFile, isWithin, spanText, type Span } from "../../text/source.ts";
import { baseCodes } from "./compare-with-base.ts";

/** `shared` are the problems that the inherited files have on their own, which keep their location and their fix. */
export function relocate(
  diagnostics: readonly Diagnostic[],
  shared: readonly Diagnostic[],
  files: readonly FileSyntax[],
  { inheritance, amendments }: Linked,
): readonly Diagnostic[] {
  if (inheritance === undefined) return diagnostics;
  // A diagnostic moves to the `anchor` if no amendment concerns its declaration. That is `amend cluster`, if there is one.
  const { sources, anchor } = inheritance;
  const sharedByKey = new Map(shared.map((diagnostic) => [keyOf(diagnostic), diagnostic]));
  // Fixes that edit an inherited file are dropped, except for the safe fixes of a template. They only change its notation, and
  // can't be offered elsewhere, because a template isn't checked alone.
  const isForTemplate = (fix: Fix | undefined): boolean => fix?.safe === true && inheritance.base === undefined;
  const ownFix = (fix: Fix | undefined): Fix | undefined =>
    !isForTemplate(fix) && fix?.edits.some(({ span }) => sources.has(span.source)) === true ? undefined : fix;

  // A problem in a JSON file that only this cluster has must be allowed in this cluster's file, and not at the inherited call.
  const needsOwnComment = (diagnostic: Diagnostic): boolean =>
    diagnostic.code.allowable !== false &&
    sources.has(inClusterFile(diagnostic.span).source) &&
    !sharedByKey.has(keyOf(diagnostic));

  return diagnostics.flatMap((found): Diagnostic[] => {
    const diagnostic = needsOwnComment(found) ? atJsonCall(found) : found;
    const { code, span, related } = diagnostic;
    const own = { ...diagnostic, fix: ownFix(diagnostic.fix), otherFix: ownFix(diagnostic.otherFix) };
    if (!sources.has(span.source)) return [withReplacedList(own, files, amendments)];
    const same = sharedByKey.get(keyOf(diagnostic));
    if (same !== undefined) return [{ ...diagnostic, fix: same.fix, otherFix: same.otherFix }];
    const declaration = declarationAround(span, files);
    // Other clusters may use an inherited declaration. But an unused node is a host of this cluster, so it is still reported.
    if (code.code === unusedDeclaration.code && declaration?.kind !== "node") return [];
    const change = declaration && amendments.get(declaration)?.written.at(-1);
    const { label = "written here" } = describe(diagnostic);
    const help = helpOf(diagnostic);
    const ownChange = change === undefined || sources.has(change.span.source) ? undefined : change;
    const advice = declaration && amendAdvice(declaration, ownChange, diagnostic, files);
    // Help such as "remove it" would otherwise read as advice to edit the inherited file. The help of `baseCodes`, which
    // compare the cluster with its base, already names the amendment to write.
    const lines = either([help, !baseCodes.has(code.code) && advice], "\n");
    return [
      {
        ...own,
        code: { ...code, label: () => `inherited from ${span.source.name}`, help: () => lines },
        span: headOf(ownChange ?? anchor),
        related: [{ span, message: label }, ...related],
      },
    ];
  });
}

/** A required item is often missing because the amendment was meant to extend the inherited list. */
function withReplacedList(diagnostic: Diagnostic, files: readonly FileSyntax[], amendments: Amendments): Diagnostic {
  const { code, span, related } = diagnostic;
  const declaration = code.code === "option-required" ? declarationAround(span, files) : undefined;
  if (declaration === undefined) return diagnostic;
  const list = listsIn(declaration).find((each) => isWithin(span, each.span));
  const history: readonly DeclarationSyntax[] = amendments.get(declaration)?.written ?? [];
  const inherited = history
    .slice(0, history.indexOf(declaration))
    .flatMap(listsIn)
    .findLast(({ key }) => key.text === list?.key.text);
  if (inherited === undefined) return diagnostic;
  const note = "an amendment replaces the inherited list as a whole, so also repeat the inherited items that you need";
  const help = either([helpOf(diagnostic), note], ";\n");
  return {
    ...diagnostic,
    code: { ...code, help: () => help },
    related: [...related, { span: inherited.span, message: "replaced by the amendment" }],
  };
}

function listsIn(declaration: DeclarationSyntax): readonly SettingSyntax[] {
  const items = "block" in declaration ? (declaration.block?.items ?? []) : [];
  return items.filter((item) => item.kind === "setting").filter(({ value }) => value?.kind === "list");
}

/** Advice on which amendment to write. `ownChange` is this cluster's existing amendment of the declaration, if it has one. */
function amendAdvice(
  declaration: DeclarationSyntax,
  ownChange: DeclarationSyntax | undefined,
  diagnostic: Diagnostic,
  files: readonly FileSyntax[],
): string | undefined {
  const part = partFor(declaration, diagnostic);
  // The cause of such a change, like a new name, address or version, is outside the declaration.
  if (part === "" && diagnostic.code.comparesCompiles === true) return undefined;
  const dropped = part.replace(/(\S+) = \u2026(?= \})/, "drop $1");
  const orDrop = (title: string): string =>
    dropped !== part && isObsolete(diagnostic, part) ? `\nto remove it, write \`amend ${title}${dropped}\`` : "";
  // A file can amend a declaration only once, so the existing amendment has to be edited. Its title is used, because an
  // amendment of the cluster has the new name.
  if (ownChange !== undefined) {
    const title = titleOf(ownChange);
    return `to change it for this cluster only, edit this amendment${part && `: \`amend ${title}${part}\``}${orDrop(title)}`;
  }
  // `titleToAmend` may add the old selector, and an amendment can't have two `on` clauses.
  const title = part === " on NODES" ? titleOf(declaration) : titleToAmend(declaration, files);
  return `to change it for this cluster only, write \`amend ${title}${part}\`${orDrop(title)}`;
}

/** A finding about a change can underline a name or a selector, although its help adds a setting, such as `ids`. */
function partFor(declaration: DeclarationSyntax, diagnostic: Diagnostic): string {
  const part = partToAmend(declaration, diagnostic.span);
  if (diagnostic.code.comparesCompiles !== true || part.includes("{")) return part;
  const [[change, ...others] = []] = remediesOf(helpOf(diagnostic));
  const isOwnSetting = change?.owner.kind === declaration.kind && change.section === undefined && others.length === 0;
  return isOwnSetting ? ` { ${change.key} = … }` : part;
}

/** The codes for a setting whose nodes or option the derived cluster no longer has. */
const obsoleteCodes = new Set([
  "unknown-name",
  "empty-selector",
  "selector-unmatched",
  "option-too-new",
  "option-removed",
]);

/** Whether the inherited setting may have no valid value in this cluster, so that the help also suggests dropping it. */
function isObsolete(diagnostic: Diagnostic, part: string): boolean {
  // Dropping `ids` is never suggested, because the servers would get new IDs.
  if (obsoleteCodes.has(diagnostic.code.code)) return !part.includes(" ids = ");
  const changes = remediesOf(helpOf(diagnostic)).flat();
  // A change without a value is the advice to remove that setting.
  return changes.some(({ key, value }) => value === undefined && part.includes(` ${key} = `));
}

function titleToAmend(declaration: DeclarationSyntax, files: readonly FileSyntax[]): string {
  const title = titleOf(declaration);
  if (declaration.kind === "cluster") return "cluster NAME";
  if (declaration.kind !== "agents" || declaration.selector === undefined) return title;
  // Several agents without a name differ in their selectors.
  const alike = files
    .flatMap(({ declarations }) => declarations)
    .filter((each) => each.modifier === undefined && titleOf(each) === title);
  return alike.length > 1 ? `${title} on ${spanText(declaration.selector.span)}` : title;
}

/** The clause or setting at a span, as it follows the name in an `amend`: ` on NODES`, ` { jvm { heap = … } }`. */
function partToAmend(syntax: Syntax, span: Span): string {
  if (syntax.kind === "let") return " = …";
  if (syntax.kind === "group") return " = NODES";
  if (syntax.kind === "node" && syntax.data !== undefined && isWithin(span, syntax.data.span))
    return ' from json("PATH")';
  if ("addresses" in syntax && syntax.addresses.some((address) => isWithin(span, address.span))) return " at ADDRESSES";
  const child = childrenOf(syntax).find((each) => isWithin(span, each.span));
  switch (child?.kind) {
    case "selector":
      return " on NODES";
    case "block":
      return ` {${partToAmend(child, span) || " …"} }`;
    case "section":
      return ` ${child.key.text}${partToAmend(child, span) || " { … }"}`;
    case "setting":
      return ` ${child.key.text} = …`;
    case "narrowing": {
      // An override is identified by its selector, so a different selector replaces it only after a `drop`.
      const { selector } = child;
      const head = `on ${selector === undefined ? "NODES" : spanText(selector.span)}`;
      return selector !== undefined && isWithin(span, selector.span)
        ? ` drop ${head}`
        : ` ${head}${partToAmend(child, span)}`;
    }
    default:
      return "";
  }
}

function keyOf(diagnostic: Diagnostic): string {
  return `${diagnostic.code.code} ${spanKey(diagnostic.span)} ${messageOf(diagnostic)}`;
}
