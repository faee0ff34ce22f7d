// Completions for the settings of a block's sections: `heap` becomes `jvm { heap = | }`.
//
// A completion can place the cursor only within the text that it inserts at the cursor. So if the block already has the section,
// that section moves to the cursor with its comments, and gets the new setting at its end.
import { parse } from "../../../compiler/syntax/parse.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import type { SectionArea } from "../../../compiler/link/values/blocks.ts";
import { removeItem } from "../../../compiler/syntax/edits.ts";
import { sectionWords, type BlockItemSyntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import { hasUnit, isUnitSetting } from "../../../compiler/model/unit-directives.ts";
import { scopeAt } from "../block-context.ts";
import { indentationAt, literal, type Suggestion, type Suggestions } from "../completion-items.ts";
import { analyzeCursor, type Cursor } from "../cursor.ts";
import { commentsAround } from "../hover/comments.ts";
import type { FilePosition } from "../session.ts";
import { fitKeys } from "./fit.ts";
import { inheritedItems, keysOfSection, requiredSnippets, sectionsAt } from "./keys.ts";
import { createKeyFilter } from "./valid.ts";

/** After the block's own keys. */
const rank = 5;

export function suggestSectionKeys(position: FilePosition, cursor: Cursor): Suggestions {
  if (cursor.section !== undefined || cursor.setting !== undefined) return [];
  const items = itemsAround(position, cursor);
  const inherited = inheritedItems(position, cursor);
  const areas = sectionsAt(position, cursor).filter(createKeyFilter(position, cursor));
  const { members } = scopeAt(position);
  const lacksUnits = members.length > 0 && !members.some(hasUnit);
  const suggestions = areas.flatMap((area): Suggestions => {
    const existing = items.find((item) => item.kind !== "removal" && keyOf(item) === area);
    const insert = existing === undefined ? create(area, inherited.has(area)) : extend(existing, position, cursor);
    // Other formats write `jvm.heap`.
    const prefix = spanText(cursor.word).startsWith(`${area}.`) ? `${area}.` : "";
    return keysOfSection(area, position, cursor, false).flatMap(({ kind, label: name, deprecated = false }) => {
      const insertion = lacksUnits && area === "service" && isUnitSetting(name) ? undefined : insert(name);
      if (insertion === undefined) return [];
      const option = { section: area, offset: position.offset, name };
      return { kind, label: prefix + name, detail: `${area} { ${name} = … }`, option, deprecated, rank, ...insertion };
    });
  });
  // In `hea| = 1GB`, only a label would fit, and it isn't valid without its section.
  return fitKeys(suggestions, cursor).filter(({ label, snippet }) => snippet !== literal(label));
}

/** The documentation of a suggestion from `suggestSectionKeys`. */
export function documentSectionKey(position: FilePosition, section: string, name: string): string | undefined {
  const area = sectionWords.find((word) => word === section);
  return keysOfSection(area, position, analyzeCursor(position)).find(({ label }) => label === name)?.documentation;
}

/** Undefined if the setting can't be added. */
type Insert = (key: string) => Pick<Suggestion, "snippet" | "removes" | "linesAt"> | undefined;

/** An inherited section already has the required settings. */
function create(area: SectionArea, isInherited: boolean): Insert {
  return (key) => {
    const settings = [...(isInherited ? [] : requiredSnippets(area, key)), `${literal(key)} = $0`];
    return { snippet: `${area} { ${settings.join("  ")} }` };
  };
}

/** Keeps the form and the layout of the section. One that is a variable or a string, as in `jvm = $common`, can't be extended. */
function extend(section: BlockItemSyntax, { source, analysis }: FilePosition, cursor: Cursor): Insert {
  const body = section.kind === "section" ? section.block : section.kind === "setting" ? section.value : undefined;
  if ((body?.kind !== "block" && body?.kind !== "map") || source.text[body.span.end - 1] !== "}")
    return () => undefined;
  const entries = body.kind === "map" ? body.entries : body.items;
  const present = new Set(entries.map((each) => "key" in each && each.key && spanText(withoutQuotes(each.key.span))));

  const { start, end } = section.span;
  const comments = commentsAround({ span: { source, start, end } }, analysis).map(({ span }) => span);
  const moved: Span = {
    source,
    start: Math.min(start, comments[0]?.start ?? start),
    end: Math.max(end, comments.at(-1)?.end ?? end),
  };
  // The editor indents a snippet like the line of the cursor.
  const lineStart = new RegExp(`\\r?\\n(?:${indentationAt(section.span)})?`, "g");
  const copy = (text: string): string => literal(text.replace(lineStart, "\n"));

  // The new setting follows the last entry and any comment after it, and a map needs a comma between them.
  const last = entries.at(-1)?.span;
  const lastEnd = last?.end ?? body.span.start + 1;
  const rest = source.text.slice(lastEnd, body.span.end - 1);
  const closing = rest.slice(rest.trimEnd().length);
  const comma = body.kind === "map" && last !== undefined && !rest.trimStart().startsWith(",") ? "," : "";
  const outer = indentationAt(section.span);
  const inner = last === undefined || indentationAt(last) === outer ? `${outer}  ` : indentationAt(last);
  const space = body.kind === "map" || last === undefined ? " " : "  ";
  const separator = closing.includes("\n") ? `\n${inner}` : space;

  // Each comment must stay on its own side of the section, and must not swallow the rest of the cursor's line.
  const lineBefore = moved.start < start && !cursor.startsLine ? "\n" : "";
  const lineAfter = end < moved.end && cursor.following.length > 0 ? "\n" : "";
  const before = copy(lineBefore + source.text.slice(moved.start, lastEnd) + comma + rest.trimEnd() + separator);
  const after = copy(`${closing || " "}${source.text.slice(body.span.end - 1, moved.end)}${lineAfter}`);
  const removes = withBlanks(moved, cursor.word);
  const sign = body.kind === "map" ? ":" : " =";
  return (key) =>
    present.has(key)
      ? undefined
      : { snippet: `${before}${literal(key)}${sign} $0${after}`, removes, linesAt: cursor.word };
}

/** Adds the blanks before a section, unless they still separate two items, as in `a = 1 jvm {}|`. Never overlaps the word. */
function withBlanks(section: Span, word: Span): Span {
  if (section.end === word.start || /\S/.test(section.source.text.charAt(section.end))) return section;
  const { span } = removeItem({ span: section });
  return section.end < word.start
    ? { ...span, end: span.end > word.start ? section.end : span.end }
    : { ...span, start: Math.max(span.start, word.end) };
}

/** The items of the block around the cursor. They are parsed without the half-typed word, which can take the next key as its value. */
function itemsAround({ file, source }: FilePosition, { declaration, word }: Cursor): readonly BlockItemSyntax[] {
  const start = declaration?.span.start ?? 0;
  const end = file.declarations.find(({ span }) => span.start > word.end)?.span.start;
  const [before, after] = [source.text.slice(start, word.start), source.text.slice(word.end, end)];
  if (!sectionWords.some((area) => before.includes(area) || after.includes(area))) return [];
  // Spaces keep the offsets, and line breaks keep the indentation of each line.
  const text = source.text.slice(0, start).replace(/\S/g, " ") + before + " ".repeat(word.end - word.start) + after;
  // A block that isn't closed yet would end before the cursor. After a closed block, the parser skips the extra brace.
  const blocks = syntaxAt(parse({ ...source, text: `${text}\n}` }).file, word.start).filter(
    (syntax) => syntax.kind === "block",
  );
  // In `jvm { … }|`, the cursor touches a block that it isn't in.
  const isClosed = ({ end }: Span): boolean => end <= word.start && text[end - 1] === "}";
  return blocks.findLast(({ span }, index) => index === 0 || !isClosed(span))?.items ?? [];
}
