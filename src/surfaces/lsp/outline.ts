// Builds the outline of a file for symbol lists.
import { SymbolKind, type DocumentSymbol } from "vscode-languageserver";
import { subjectOf } from "../../compiler/link/amend/heads.ts";
import type { BlockItemSyntax, DeclarationSyntax } from "../../compiler/syntax/syntax.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { itemsIn } from "./amended-items.ts";
import { keywordAt } from "./block-context.ts";
import { rangeOf } from "./positions.ts";

const kinds: Readonly<Record<Exclude<DeclarationSyntax["kind"], "unknown-declaration">, SymbolKind>> = {
  include: SymbolKind.File,
  let: SymbolKind.Variable,
  cluster: SymbolKind.Namespace,
  group: SymbolKind.Array,
  node: SymbolKind.Object,
  ensemble: SymbolKind.Class,
  masters: SymbolKind.Class,
  agents: SymbolKind.Class,
  framework: SymbolKind.Class,
  client: SymbolKind.Interface,
};

/** Every editor has `Class`, whereas `Object` is optional. */
export function symbolKindOf(declaration: keyof typeof kinds, hasKind: (kind: SymbolKind) => boolean): SymbolKind {
  return hasKind(kinds[declaration]) ? kinds[declaration] : SymbolKind.Class;
}

export function symbolOf(
  declaration: DeclarationSyntax,
  hasKind: (kind: SymbolKind) => boolean,
): DocumentSymbol | undefined {
  if (declaration.kind === "unknown-declaration") return undefined;
  const name = (declaration.kind === "include" ? declaration.path : subjectOf(declaration))?.span;
  const keyword = `${declaration.modifier?.text ?? ""} ${declaration.kind}`.trimStart();
  return {
    name: name === undefined ? keyword : `${keyword} ${spanText(name).replace(/^"|"$/g, "")}`,
    detail: detailOf(declaration),
    kind: symbolKindOf(declaration.kind, hasKind),
    range: rangeOf(declaration.span),
    selectionRange: rangeOf(name ?? keywordAt(declaration) ?? declaration.span),
    children: itemsIn(declaration).map(itemSymbol),
  };
}

function detailOf(declaration: DeclarationSyntax): string {
  if (declaration.kind === "node" && declaration.data !== undefined) return `from ${firstLine(declaration.data.span)}`;
  if ("addresses" in declaration && declaration.addresses.length > 0) {
    return `at ${declaration.addresses.map(({ span }) => spanText(span)).join(", ")}`;
  }
  if (declaration.kind === "let" && declaration.value !== undefined) return firstLine(declaration.value.span);
  if (!("selector" in declaration) || declaration.selector === undefined) return "";
  const selector = spanText(declaration.selector.span);
  return declaration.kind === "group" ? selector : `on ${selector}`;
}

function itemSymbol(item: BlockItemSyntax): DocumentSymbol {
  if (item.kind === "removal") {
    const range = rangeOf(item.span);
    return { name: firstLine(item.span), kind: SymbolKind.Property, range, selectionRange: range };
  }
  const name = item.kind === "narrowing" ? item.selector?.span : item.key.span;
  const selected = name === undefined ? "on" : `on ${spanText(name)}`;
  return {
    // Editors reject symbols with an empty name.
    name: item.kind === "narrowing" ? selected : item.key.text || "…",
    detail: item.kind === "setting" && item.value !== undefined ? firstLine(item.value.span) : "",
    kind: item.kind === "setting" ? SymbolKind.Property : SymbolKind.Module,
    range: rangeOf(item.span),
    selectionRange: rangeOf(name ?? item.span),
    children: itemsIn(item).map(itemSymbol),
  };
}

/** At most 60 characters. */
export function firstLine(span: Span): string {
  const text = spanText(span);
  const line = text.split(/[\n\r]/, 1)[0] ?? "";
  return line.length < text.length || line.length > 60 ? `${line.slice(0, 59)}…` : line;
}
