// Edits cluster files as a user would who follows a help.
import type { Change, Owner, Remedy } from "../../src/compiler/diagnostics/advice.ts";
import type { Edit } from "../../src/compiler/diagnostics/code.ts";
import { applyEdits } from "../../src/compiler/diagnostics/fixes.ts";
import { subjectOf } from "../../src/compiler/link/amend/heads.ts";
import { expandPattern } from "../../src/compiler/link/names/patterns.ts";
import { removeItem } from "../../src/compiler/syntax/edits.ts";
import { parse } from "../../src/compiler/syntax/parse.ts";
import type { BlockItemSyntax, BlockSyntax, DeclarationSyntax } from "../../src/compiler/syntax/syntax.ts";
import { partOf, type Span } from "../../src/compiler/text/source.ts";

export type Texts = Readonly<Record<string, string>>;

interface Holder {
  readonly span: Span;
  readonly block?: BlockSyntax | undefined;
}

export function applyRemedy(files: Texts, remedy: Remedy): Texts {
  let result = files;
  for (const change of remedy) {
    const key = change.section === "versions" ? "version" : change.key;
    if (Object.values(result).some((text) => text.includes(key)))
      result = editDeclarations(result, (declaration) => clear(declaration, change));
    result = write(result, change);
  }
  return result;
}

function editDeclarations(files: Texts, editsOf: (declaration: DeclarationSyntax) => readonly Edit[]): Texts {
  const edited = Object.entries(files).map(([name, text]) => {
    const source = { uri: name, name, text };
    return [name, applyEdits(source, parse(source).file.declarations.flatMap(editsOf))] as const;
  });
  return Object.fromEntries(edited);
}

function declares(declaration: DeclarationSyntax, { kind, name }: Owner): boolean {
  if (declaration.kind !== kind || declaration.modifier?.text === "drop") return false;
  const subject = subjectOf(declaration)?.text ?? kind;
  if (kind !== "node") return kind === "cluster" || subject === name;
  const expansion = expandPattern(subject);
  return "names" in expansion && expansion.names.includes(name);
}

/** Removes the setting, and the more specific settings that would override it. */
function clear(declaration: DeclarationSyntax, { owner, section, key }: Change): readonly Edit[] {
  if (!("block" in declaration)) return [];
  if (declares(declaration, owner) || (owner.kind === "cluster" && declaration.kind === "node"))
    return itemsNamed(declaration, section, key).map(removeItem);
  const runsMesos = key === "mesos" && (declaration.kind === "masters" || declaration.kind === "agents");
  return section === "versions" && runsMesos ? itemsNamed(declaration, undefined, "version").map(removeItem) : [];
}

function itemsNamed({ block }: Holder, section: string | undefined, key: string): readonly BlockItemSyntax[] {
  return (block?.items ?? []).flatMap((item) => {
    if (item.kind === "narrowing") return itemsNamed(item, section, key);
    if (item.kind === "removal" || item.key.text !== (section ?? key)) return [];
    if (section === undefined) return [item];
    return item.kind === "section" ? itemsNamed(item, undefined, key) : [];
  });
}

/** Changes the first file that declares or amends the owner. A new declaration is added to the main file. */
function write(files: Texts, change: Change): Texts {
  const { owner, value } = change;
  if (value === undefined) return files;
  let ownFile: string | undefined;
  const edited = editDeclarations(files, (declaration) => {
    if (!declares(declaration, owner)) return [];
    ownFile ??= declaration.span.source.uri;
    return ownFile === declaration.span.source.uri ? [setIn(declaration, change)] : [];
  });
  if (ownFile !== undefined) return edited;
  const [[main, text] = ["", ""]] = Object.entries(files);
  return write({ ...files, [main]: `${text}\n${owner.kind} ${owner.name}\n` }, change);
}

function setIn(declaration: DeclarationSyntax & Holder, { section, key, value = "" }: Change): Edit {
  const { span, block } = declaration;
  if (key === "at" && declaration.kind === "client") {
    const start = (declaration.name ?? declaration.target)?.span.end ?? span.end;
    return { span: { ...span, start, end: declaration.addresses.at(-1)?.span.end ?? start }, text: ` at ${value}` };
  }
  const item = `${key} = ${value}`;
  if (section === undefined) return add(declaration, item);
  const existing = block?.items.find((each) => each.kind === "section" && each.key.text === section);
  return existing === undefined ? add(declaration, `${section} { ${item} }`) : add(existing, item);
}

function add({ span, block }: Holder, item: string): Edit {
  if (block === undefined) return { span: { ...span, start: span.end }, text: ` { ${item} }` };
  return { span: partOf(block.span, 1, 1), text: `\n${item}\n` };
}
