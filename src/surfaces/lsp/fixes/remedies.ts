// Turns changes of settings, such as those that a help recommends, into edits of the cluster file.
import type { Analysis } from "../../../compiler/analysis.ts";
import type { Change, Owner, Remedy } from "../../../compiler/diagnostics/advice.ts";
import type { Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { subjectOf } from "../../../compiler/link/amend/heads.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { expandPattern } from "../../../compiler/link/names/patterns.ts";
import { appendItems, removeItem } from "../../../compiler/syntax/edits.ts";
import type { BlockItemSyntax, DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import { historyOf, itemsIn } from "../amended-items.ts";
import { isInherited } from "../session.ts";

/**
 * For the change `backup.to = "/backup/zookeeper"`, the fix inserts that setting into the ensemble's `backup { }`, or adds the
 * section. `at` is the declaration with the diagnostic. The title names any other declaration that the fix edits.
 *
 * Undefined unless all changes can be made in the cluster's own files. A base, which this cluster amends, also serves other
 * clusters. Also undefined if a value is only an example, since a firewall with an invented network would compile.
 */
export function fixFor(remedy: Remedy, analysis: Analysis, at: DeclarationSyntax | undefined): Fix | undefined {
  if (remedy.some(({ isExample }) => isExample === true)) return undefined;
  if (remedy.some(({ owner }) => declarationOf(owner, analysis) === undefined)) return undefined;
  const edits: Edit[] = [];
  const titles: string[] = [];
  for (const [declaration, all] of groupBy(remedy, ({ owner }) => declarationOf(owner, analysis))) {
    // The block of `node z[1..3]` applies to all three nodes, so each of them must need each change.
    const byText = [...groupBy(all, describeChange).values()];
    if (declaration.kind === "node" && byText.some(({ length }) => length < namesOf(declaration).length))
      return undefined;
    const changes = byText.map(([first]) => first);
    const own = editsIn(declaration, changes);
    if (own === undefined) return undefined;
    edits.push(...own);
    const [{ owner }] = all;
    const name = owner.kind === "node" ? (subjectOf(declaration)?.text ?? owner.name) : owner.name;
    const place = owner.kind === "cluster" ? "the cluster block" : roleTitle({ ...owner, name });
    titles.push(changes.map(describeChange).join(", ") + (declaration === at ? "" : ` in ${place}`));
  }
  const title = titles.join(", and ");
  return edits.length === 0 ? undefined : { title: title.charAt(0).toUpperCase() + title.slice(1), edits };
}

function describeChange({ section, key, value }: Change): string {
  const item = value === undefined ? key : `${key} = ${value}`;
  return `${value === undefined ? "remove" : "set"} \`${section === undefined ? item : `${section} { ${item} }`}\``;
}

/** The owner's latest declaration or amendment. */
function declarationOf({ kind, name }: Owner, analysis: Analysis): DeclarationSyntax | undefined {
  const own = analysis.files.filter(({ span: { source } }) => !isInherited({ analysis, source }));
  const found = own
    .flatMap(({ declarations }) => declarations)
    .find((each) => each.kind === kind && (kind === "cluster" || namesOf(each).includes(name)));
  const latest = found && (historyOf(analysis, found).at(-1) ?? found);
  return latest?.modifier?.text === "drop" ? undefined : latest;
}

/** `node z[1..3]` declares three names. A role without a name, like `masters`, goes by its kind. */
const namesOf = memoize((declaration: DeclarationSyntax): readonly string[] => {
  const subject = subjectOf(declaration)?.text ?? declaration.kind;
  const expansion = declaration.kind === "node" ? expandPattern(subject) : undefined;
  return expansion !== undefined && "names" in expansion ? expansion.names : [subject];
});

type Holder = DeclarationSyntax | BlockItemSyntax;

function editsIn(holder: Holder, changes: readonly Change[]): readonly Edit[] | undefined {
  const edits: Edit[] = [];
  const added: string[] = [];
  // `groupBy` omits the changes without a section, which the second loop handles.
  for (const [section, same] of groupBy(changes, (change) => change.section)) {
    const item = itemsIn(holder).find((each) => keyOf(each) === section);
    const inner = same.map((change) => ({ ...change, section: undefined }));
    if (item === undefined && same.every(({ value }) => value !== undefined)) {
      added.push(`${section} { ${same.map(({ key, value }) => `${key} = ${value}`).join("  ")} }`);
      continue;
    }
    const own = item?.kind === "section" || item?.kind === "narrowing" ? editsIn(item, inner) : undefined;
    if (own === undefined) return undefined;
    edits.push(...own);
  }
  for (const { key, value } of changes.filter(({ section }) => section === undefined)) {
    const items = itemsNamed(holder, key);
    // An inherited setting isn't in this block.
    if (value === undefined && items.length === 0) return undefined;
    for (const item of items) edits.push(value === undefined ? removeItem(item) : replaceValue(item, key, value));
    if (value !== undefined && !itemsIn(holder).some((item) => keyOf(item) === key)) added.push(`${key} = ${value}`);
  }
  return added.length === 0 ? edits : [...edits, afterRemovals(appendItems(holder, added), edits)];
}

/** New lines are appended before the last line break of a block. If a removal includes that line break, they follow the removal. */
function afterRemovals(addition: Edit, edits: readonly Edit[]): Edit {
  const { start } = addition.span;
  const removed = edits.find(({ span }) => span.start < start && start < span.end)?.span;
  if (removed === undefined) return addition;
  return { span: { ...removed, start: removed.end }, text: addition.text.replace(/^(\r?\n)(.*)/s, "$2$1") };
}

/** Includes the items in overrides. */
function itemsNamed(holder: Holder, key: string): readonly BlockItemSyntax[] {
  return itemsIn(holder).flatMap((item) =>
    item.kind === "narrowing" ? itemsNamed(item, key) : keyOf(item) === key ? item : [],
  );
}

function replaceValue(item: BlockItemSyntax, key: string, value: string): Edit {
  const span = item.kind === "setting" ? item.value?.span : undefined;
  return span === undefined ? { span: item.span, text: `${key} = ${value}` } : { span, text: value };
}
