// Turns a help such as "remove it" into an edit of the cluster file.
import { removedBy, type Removable } from "../../../compiler/diagnostics/advice.ts";
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { helpOf } from "../../../compiler/diagnostics/describe.ts";
import { duplicateSetting } from "../../../compiler/link/codes.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import { removeItem } from "../../../compiler/syntax/edits.ts";
import type { FileSyntax, ListSyntax, MapSyntax, Syntax } from "../../../compiler/syntax/syntax.ts";
import { childrenOf, syntaxAt } from "../../../compiler/syntax/walk.ts";
import { isWithin, spanText, type Span } from "../../../compiler/text/source.ts";

/** Undefined if the diagnostic isn't in the construct that its help names, such as a setting's value that is in a `let`. */
export function removalFix(diagnostic: Diagnostic, file: FileSyntax): Fix | undefined {
  const removable = isExactDuplicate(diagnostic, file) ? "setting" : removedBy(helpOf(diagnostic));
  return removable && remove(removable, diagnostic.span, file);
}

/** "Remove one of them" is a single edit if one block or map has the same text twice. Otherwise, the user has to choose. */
function isExactDuplicate({ code, span, related: [first] }: Diagnostic, file: FileSyntax): boolean {
  if (code.code !== duplicateSetting.code || first?.span.source.uri !== span.source.uri) return false;
  const path = syntaxAt(file, span.start);
  const item = path.findLast(hasKey);
  if (item === undefined) return false;
  const siblings = childrenOf(path[path.indexOf(item) - 1] ?? file).filter((each) => each !== item);
  return siblings.some((each) => isWithin(first.span, each.span) && spanText(each.span) === spanText(item.span));
}

function hasKey(syntax: Syntax): syntax is Extract<Syntax, { kind: "setting" | "section" | "entry" }> {
  return syntax.kind === "setting" || syntax.kind === "section" || syntax.kind === "entry";
}

function remove(removable: Removable, span: Span, file: FileSyntax): Fix | undefined {
  const path = syntaxAt(file, span.start).filter((each) => isWithin(span, each.span));
  switch (removable) {
    case "comment":
      return { title: "Remove the comment", edits: [removeItem({ span })] };
    case "declaration": {
      const declaration = file.declarations.find((each) => isWithin(span, each.span));
      return declaration && { title: `Remove the \`${declaration.kind}\``, edits: [removeItem(declaration)] };
    }
    case "setting": {
      const item = path.findLast(hasKey);
      // The diagnostic may be in a section's block without being about the section, as at the head of an override.
      if (item === undefined || (item.kind === "section" && !isWithin(span, item.key.span))) return undefined;
      // Other roles may need an entry of a variable.
      if (path.some((each) => each.kind === "let")) return undefined;
      // In `service = { KillMode: process, Nice: 1 }`, only the entry is removed.
      const parent = path[path.indexOf(item) - 1];
      const edit = parent?.kind === "map" ? removeWithComma(item, parent) : removeWithSpaces(item.span);
      return { title: `Remove \`${spanText(withoutQuotes(item.key.span))}\``, edits: [edit] };
    }
    case "list item": {
      const list = path.findLast((each) => each.kind === "list");
      const item = list?.items.find((each) => isWithin(span, each.span));
      // A string with spaces can have further options, which must stay.
      if (list === undefined || item === undefined || /\s/.test(spanText(item.span))) return undefined;
      // An empty list is an error.
      if (list.items.length === 1) return remove("setting", span, file);
      return {
        title: `Remove \`${spanText(span).replaceAll('"', "").replace(/=.*/, "")}\``,
        edits: [removeWithComma(item, list)],
      };
    }
  }
}

/** Removes an item with one comma. The comments in the list or map stay. */
function removeWithComma({ span }: Syntax, list: ListSyntax | MapSyntax): Edit {
  const { source, start, end } = span;
  const [after = ""] = /^[ \t]*,/.exec(source.text.slice(end, list.span.end)) ?? [];
  const [before = ""] = after === "" ? (/,[ \t]*$/.exec(source.text.slice(list.span.start, start)) ?? []) : [];
  return removeWithSpaces({ source, start: start - before.length, end: end + after.length });
}

/** The first of several items in a bracket or on a line takes the spaces after it, so that the next item moves into its place. */
function removeWithSpaces(span: Span): Edit {
  const { source, start, end } = span;
  const isFirst = /(?:^|[[{])$/.test(source.text.slice(source.text.lastIndexOf("\n", start) + 1, start).trim());
  const [spaces] = /^[ \t]+(?=\S)/.exec(source.text.slice(end)) ?? [];
  return isFirst && spaces !== undefined
    ? { span: { ...span, end: end + spaces.length }, text: "" }
    : removeItem({ span });
}
