// The remedy for keys such as `jvm.heap = 2GB`, which must be written as `jvm { heap = 2GB }`.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { reword, type Diagnostic, type Fix } from "../../diagnostics/code.ts";
import { removeItem } from "../../syntax/edits.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { BlockSyntax, SectionSyntax } from "../../syntax/syntax.ts";
import { spanText } from "../../text/source.ts";
import { isBuiltInSection, sectionOptions } from "../values/language-settings.ts";
import { isAllowedSection, type Item } from "./items.ts";

/** In `jvm.heap`, the section is `jvm` and the key is `heap`. */
interface DottedKey {
  readonly diagnostic: Diagnostic;
  readonly item: Item;
  readonly section: string;
  readonly key: string;
}

/**
 * Maps the diagnostic of each dotted key to its replacements. If a block has several keys of one section, the first gets
 * a fix that moves them all, so the errors about the others are replaced with nothing.
 */
export function explainDottedKeys(
  unknownKeys: ReadonlyMap<Diagnostic, Item>,
): ReadonlyMap<Diagnostic, readonly Diagnostic[]> {
  const dottedKeys = [...unknownKeys].flatMap(([diagnostic, item]) => parseDottedKey(diagnostic, item) ?? []);
  const groups = groupBy(
    dottedKeys,
    ({ section, item: { block } }) => `${section} ${block.span.start} ${block.span.source.uri}`,
  );
  const replacements = new Map<Diagnostic, readonly Diagnostic[]>();
  for (const [first, ...others] of groups.values()) {
    replacements.set(first.diagnostic, [explainDottedKey(first, moveIntoSection(first, others))]);
    for (const { diagnostic } of others)
      replacements.set(diagnostic, diagnostic.code.severity === "error" ? [] : [diagnostic]);
  }
  return replacements;
}

const sectionAndKey = /^(\w+)\.(.+)$/;

/** Undefined unless the part before the dot was meant as a section. Many options of daemons have dots too. */
function parseDottedKey(diagnostic: Diagnostic, item: Item): DottedKey | undefined {
  const [, section = "", key = ""] = sectionAndKey.exec(item.syntax.key.text) ?? [];
  if (item.value === undefined || !isAllowedSection(section, item)) return undefined;
  const dotted = { diagnostic, item, section, key };
  if (isBuiltInSection(section)) {
    // No key of a built-in section has a dot, unlike ZooKeeper's option `jvm.pause.monitor`.
    if (key.includes(".")) return undefined;
    if (sectionOptions[section].has(key)) return dotted;
  }
  // A key that already has a fix is a misspelling of an option, such as `kerberos.removeHostFromPrincipal`.
  return diagnostic.fix === undefined ? dotted : undefined;
}

function explainDottedKey({ diagnostic, section, key }: DottedKey, fix: Fix | undefined): Diagnostic {
  const help = `write \`${section} { ${excerpt(key)} = … }\``;
  if (diagnostic.code.severity !== "error") return reword(diagnostic, { help }, fix);
  const message = `\`${section}.${key}\` is not a setting: a dot doesn't select a key of the section \`${section}\``;
  return reword(diagnostic, { message, label: `belongs in \`${section} { … }\``, help }, fix);
}

/** Moves the settings into the block's existing section, or into a new one that replaces the first setting. */
function moveIntoSection(first: DottedKey, others: readonly DottedKey[]): Fix | undefined {
  const { diagnostic, section } = first;
  const settings = [first, ...others].map(({ item }) => item.syntax);
  const hasQuotedKey = settings.some(({ key }) => spanText(key.span) !== key.text);
  if (hasQuotedKey) return undefined;

  const title = `Write \`${section} { … }\``;
  const entries = settings.map(({ span }) => spanText(span).slice(`${section}.`.length)).join("  ");
  const existing = indexSections(first.item.block).get(section)?.block?.span;
  if (existing !== undefined) {
    const openingBrace = { ...existing, end: existing.start + 1 };
    return { title, edits: [...settings.map(removeItem), { span: openingBrace, text: `{ ${entries} ` }], safe: false };
  }
  const newSection = { span: first.item.syntax.span, text: `${section} { ${entries} }` };
  // For a version that is newer than the data, the key is no error and reaches the daemon, so the fix changes its files.
  const safe = diagnostic.code.severity === "error";
  return { title, edits: [...settings.slice(1).map(removeItem), newSection], safe };
}

const indexSections = memoize(({ items }: BlockSyntax): ReadonlyMap<string, SectionSyntax> => {
  const sections = items.filter((item) => item.kind === "section");
  return new Map(sections.map((section) => [section.key.text, section]));
});
