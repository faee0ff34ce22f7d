// Turns a help such as "remove it" into an edit of the cluster file.
import { removedBy, type Removable } from "../../../compiler/diagnostics/advice.ts";
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { helpOf } from "../../../compiler/diagnostics/describe.ts";
import { removeItem } from "../../../compiler/syntax/edits.ts";
import type { FileSyntax, ListSyntax, Syntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { isWithin, spanText, type Span } from "../../../compiler/text/source.ts";

/** Undefined if the diagnostic isn't in the construct that its help names, such as a setting's value that is in a `let`. */
export function removalFix(diagnostic: Diagnostic, file: FileSyntax): Fix | undefined {
  const removable = removedBy(helpOf(diagnostic));
  return removable && remove(removable, diagnostic.span, file);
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
      const item = path.findLast((each) => each.kind === "setting" || each.kind === "section");
      // The diagnostic may be in a section's block without being about the section, as at the head of an override.
      if (item === undefined || (item.kind === "section" && !isWithin(span, item.key.span))) return undefined;
      return { title: `Remove \`${item.key.text}\``, edits: [removeWithSpaces(item.span)] };
    }
    case "list item": {
      const list = path.findLast((each) => each.kind === "list");
      const item = list?.items.find((each) => isWithin(span, each.span));
      // A string with spaces can have further options, which must stay.
      if (list === undefined || item === undefined || /\s/.test(spanText(item.span))) return undefined;
      return {
        title: `Remove \`${spanText(span).replaceAll('"', "").replace(/=.*/, "")}\``,
        edits: [removeFromList(item, list)],
      };
    }
  }
}

/** Removes an item with one comma. The comments in the list stay. */
function removeFromList({ span }: Syntax, list: ListSyntax): Edit {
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
