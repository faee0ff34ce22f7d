// Groups all declarations except nodes by kind, and reports invalid and duplicate names.
import language from "../../targets/language.generated.json" with { type: "json" };
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Words } from "../../diagnostics/code.ts";
import {
  declarationWords,
  isRole,
  modifierWords,
  sectionWords,
  type AgentsSyntax,
  type ClientSyntax,
  type ClusterSyntax,
  type DeclarationSyntax,
  type EnsembleSyntax,
  type FileSyntax,
  type FrameworkSyntax,
  type GroupSyntax,
  type LetSyntax,
  type MastersSyntax,
  type RoleSyntax,
  type WordSyntax,
} from "../../syntax/syntax.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Targets } from "../../targets/target.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import { amendInvalid, duplicateName, nameMalformed, unknownDeclaration } from "../codes.ts";
import { nameFault } from "./legal-name.ts";
import { whereToWrite } from "../keys/homes.ts";

export interface Declarations {
  readonly cluster: ClusterSyntax | undefined;
  readonly lets: ReadonlyMap<string, LetSyntax>;
  readonly groups: ReadonlyMap<string, GroupSyntax>;
  /** The keys that are valid after `node.` for at least one node. */
  readonly nodeKeys: ReadonlySet<string>;
  readonly ensembles: readonly EnsembleSyntax[];
  readonly masters: MastersSyntax | undefined;
  readonly agents: readonly AgentsSyntax[];
  readonly frameworks: readonly FrameworkSyntax[];
  readonly clients: readonly ClientSyntax[];
  /** Roles with a duplicate name. They are omitted from the model, but the nodes that they select count as used. */
  readonly dropped: readonly RoleSyntax[];
}

/** Doesn't resolve references, because declarations can appear in any order. */
export function groupDeclarations(files: readonly FileSyntax[], targets: Targets, report: Report): Declarations {
  const kept = new Map<string, DeclarationSyntax>();
  const dropped: RoleSyntax[] = [];
  const declarations = files.flatMap((file) => file.declarations);
  for (const declaration of declarations) {
    const { kind } = declaration;
    if (kind === "include" || kind === "node") continue;
    if (kind === "unknown-declaration") {
      const { text: keyword, span } = declaration.keyword;
      if (modifierWords.some((word) => word === keyword)) {
        const help = `repeat the keyword of the included declaration, as in \`${keyword} ensemble main\``;
        report(diagnose(amendInvalid, span, { message: `expected a declaration after \`${keyword}\``, help }));
        continue;
      }
      const meant =
        nearestDeclaration(keyword) ?? nearest(keyword, modifierWords) ?? declarationOfDaemon(keyword, targets);
      const lacksName = meant === "ensemble" && /^\S+\s+(?:on\s|\{)/.test(spanText(declaration.span));
      const near = lacksName ? "ensemble main" : meant;
      const isSection = sectionWords.some((word) => word === keyword);
      const advice = isSection ? whereToWrite(keyword, targets) : adviceOn(keyword, near);
      const data = { keyword, nearest: near, known: declarationWords, advice };
      report(diagnose(unknownDeclaration, span, data));
      continue;
    }
    const name = nameOf(declaration);
    const isSingleton = kind === "cluster" || kind === "masters";
    // Names are optional for agents. For other kinds, a missing name was already reported as a syntax error.
    const isNamed = isSingleton || (name !== undefined && name.text !== "");
    const key = isSingleton ? kind : `${kind} ${isNamed ? name?.text : kept.size}`;
    const first = kept.get(key);
    if (first !== undefined) {
      const related = [{ span: nameSpan(first), message: "first declared here" }];
      const words = { label: "already declared", ...duplicate(kind, name?.text ?? "") };
      report(diagnose(duplicateName, nameSpan(declaration), words, { related }));
    }
    const isKept = first === undefined && (isNamed || kind === "agents");
    if (isKept) kept.set(key, declaration);
    else if (isRole(declaration)) dropped.push(declaration);
    // A framework's kind is checked when it is looked up.
    const isOwn = kind !== "framework" || declaration.name !== undefined;
    if ((isKept || kind === "cluster") && isOwn) checkName(kind === "agents" ? "agents block" : kind, name, report);
  }
  const all = [...kept.values()];
  const ofKind = <Kind extends DeclarationSyntax["kind"]>(kind: Kind) =>
    all.filter((each): each is Extract<DeclarationSyntax, { kind: Kind }> => each.kind === kind);
  return {
    cluster: ofKind("cluster")[0],
    lets: new Map(ofKind("let").map((each) => [each.name?.text ?? "", each])),
    groups: new Map(ofKind("group").map((each) => [each.name?.text ?? "", each])),
    nodeKeys: nodeKeysIn(declarations),
    ensembles: ofKind("ensemble"),
    masters: ofKind("masters")[0],
    agents: ofKind("agents"),
    frameworks: ofKind("framework"),
    clients: ofKind("client"),
    dropped,
  };
}

function adviceOn(keyword: string, near: string | undefined): string | undefined {
  if (keyword === "---") return "remove it: a cluster file is not YAML";
  if (["for", "foreach", "for_each"].includes(keyword))
    return "there are no loops: declare several nodes with a pattern, such as `node zk[1..3]`";
  if (["if", "else", "when"].includes(keyword))
    return "there are no conditions: put each variant in its own file, which includes this one and uses `amend`";
  return near === "let" ? "declare each variable with `let NAME = …`, and refer to it as `$NAME`" : undefined;
}

function nodeKeysIn(declarations: readonly DeclarationSyntax[]): ReadonlySet<string> {
  const keys = new Set(["name", "address", "os"]);
  for (const declaration of declarations) {
    if (declaration.kind !== "node") continue;
    for (const item of declaration.block?.items ?? []) if (item.kind === "setting") keys.add(item.key.text);
  }
  return keys;
}

function duplicate(kind: DeclarationSyntax["kind"], name: string): Words {
  switch (kind) {
    case "cluster":
      return { message: "a file can declare only one cluster", help: "put each cluster in its own file" };
    case "masters": {
      const help = "list all masters in one selector, and use `on` in the block for settings that differ";
      return { message: "a cluster can have only one `masters` declaration", help };
    }
    case "client": {
      const help = "list all its addresses after one `at`, or give them different names: `client PRODUCT as NAME at …`";
      return { message: `client \`${name}\` is declared twice`, help };
    }
    default: {
      const help = kind === "framework" ? "give them different names: `framework KIND as NAME on …`" : undefined;
      return { message: `${kind} \`${name}\` is declared twice`, help };
    }
  }
}

function checkName(what: string, name: WordSyntax | undefined, report: Report): void {
  const fault = name === undefined || name.hasError === true ? undefined : nameFault(name.text);
  if (name === undefined || fault === undefined) return;
  report(diagnose(nameMalformed, name.span, { message: `invalid ${what} name \`${name.text}\``, label: fault }));
}

/** Synonyms that users may write instead of a keyword, such as `host` for `node`. */
const synonyms = new Map(Object.entries(language.otherWords));

/** The declaration that an unknown keyword most likely means. */
export function nearestDeclaration(keyword: string): string | undefined {
  return synonyms.get(keyword) ?? nearest(keyword, declarationWords);
}

/** If the keyword resembles a daemon's name, the declaration of the role that runs it. Likewise for a client. */
function declarationOfDaemon(keyword: string, { daemons, clients }: Targets): string | undefined {
  if (clients.has(keyword)) return `client ${keyword}`;
  const name = nearest(keyword, daemons.keys());
  const target = name === undefined ? undefined : daemons.get(name);
  return target?.role === "framework" ? `framework ${target.name}` : target?.role;
}

/** A framework's name defaults to its kind, and a client's to its product. */
export function nameOf(declaration: DeclarationSyntax): WordSyntax | undefined {
  const name = "name" in declaration ? declaration.name : undefined;
  return "target" in declaration ? (name ?? declaration.target) : name;
}

function nameSpan(declaration: DeclarationSyntax): Span {
  return nameOf(declaration)?.span ?? (isRole(declaration) ? keywordSpan(declaration) : declaration.span);
}

export function keywordSpan(declaration: RoleSyntax | ClientSyntax): Span {
  const { start, end } = declaration.span;
  return partOf(declaration.span, 0, Math.min(declaration.kind.length, end - start));
}

/** The span of the keyword and the name, for diagnostics about a whole role or client. */
export function roleSpan(declaration: RoleSyntax | ClientSyntax): Span {
  const name = nameOf(declaration);
  return name === undefined
    ? keywordSpan(declaration)
    : partOf(declaration.span, 0, name.span.end - declaration.span.start);
}
