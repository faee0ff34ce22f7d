// Groups all declarations except nodes by kind, and reports invalid and duplicate names.
import { groupBy } from "../../../support/group-by.ts";
import { memoizeText } from "../../../support/memoize.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic, type Words } from "../../diagnostics/code.ts";
import {
  isRole,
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
import type { Targets } from "../../targets/target.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import { duplicateName, nameMalformed } from "../codes.ts";
import { nameFault } from "./legal-name.ts";
import { collectPasswordLets } from "./password-lets.ts";
import { diagnoseUnknownKeyword } from "./unknown-keywords.ts";
import { diagnoseLooseOverride } from "./loose-overrides.ts";

export interface Declarations {
  readonly cluster: ClusterSyntax | undefined;
  readonly lets: ReadonlyMap<string, LetSyntax>;
  /** The variables that some setting uses as a password. */
  readonly passwordLets: ReadonlySet<string>;
  readonly groups: ReadonlyMap<string, GroupSyntax>;
  /** The keys that are valid after `node.` for at least one node. */
  readonly nodeKeys: ReadonlySet<string>;
  readonly ensembles: readonly EnsembleSyntax[];
  readonly masters: MastersSyntax | undefined;
  readonly agents: readonly AgentsSyntax[];
  readonly frameworks: readonly FrameworkSyntax[];
  readonly clients: readonly ClientSyntax[];
  /** Roles with a duplicate or missing name. They are omitted from the model, but their nodes count as used. */
  readonly dropped: readonly RoleSyntax[];
}

/** Doesn't resolve references, because declarations can appear in any order. */
export function groupDeclarations(files: readonly FileSyntax[], targets: Targets, report: Report): Declarations {
  const declarations = files.flatMap((file) => file.declarations);
  const { kept, dropped } = checkDeclarations(declarations, targets, report);
  return {
    cluster: kept.find((each) => each.kind === "cluster"),
    lets: indexByName(kept.filter((each) => each.kind === "let")),
    passwordLets: collectPasswordLets(declarations),
    groups: indexByName(kept.filter((each) => each.kind === "group")),
    nodeKeys: collectNodeKeys(declarations),
    ensembles: kept.filter((each) => each.kind === "ensemble"),
    masters: kept.find((each) => each.kind === "masters"),
    agents: kept.filter((each) => each.kind === "agents"),
    frameworks: kept.filter((each) => each.kind === "framework"),
    clients: kept.filter((each) => each.kind === "client"),
    dropped: dropped.filter(isRole),
  };
}

/** Keeps the first declaration of each kind and name. An invalid name is reported, but its declaration is kept. */
function checkDeclarations(
  declarations: readonly DeclarationSyntax[],
  targets: Targets,
  report: Report,
): Record<"kept" | "dropped", readonly DeclarationSyntax[]> {
  const kept = new Map<string | DeclarationSyntax, DeclarationSyntax>();
  const dropped: DeclarationSyntax[] = [];
  const rolesByIdentity = groupBy(declarations.filter(isRole), identify);
  const headOf = memoizeText((identity) => combinedHead(rolesByIdentity.get(identity) ?? []));
  for (const declaration of declarations) {
    const { kind } = declaration;
    if (kind === "include" || kind === "node") continue;
    if (kind === "unknown-declaration") {
      report(diagnoseLooseOverride(declaration, declarations, targets) ?? diagnoseUnknownKeyword(declaration, targets));
      continue;
    }
    const identity = identify(declaration);
    // A declaration without a name is its own key, so that it is never a duplicate.
    const key = identity ?? declaration;
    const first = kept.get(key);
    if (first !== undefined) report(diagnoseDuplicate(declaration, first, headOf(identity ?? "")));

    // Names are optional for agents. For other kinds, the parser has reported the missing name.
    const lacksRequiredName = identity === undefined && kind !== "agents";
    const isKept = first === undefined && !lacksRequiredName;
    if (isKept) kept.set(key, declaration);
    else dropped.push(declaration);

    // A duplicate repeats a name that was already checked, except that a second cluster can have any name.
    if (isKept || kind === "cluster") checkName(declaration, report);
  }
  return { kept: [...kept.values()], dropped };
}

/** The words that must be unique, such as `ensemble main` or just `masters`. Undefined if the name is missing. */
function identify(declaration: DeclarationSyntax): string | undefined {
  const { kind } = declaration;
  if (kind === "cluster" || kind === "masters") return kind;
  const name = declaredName(declaration)?.text ?? "";
  return name === "" ? undefined : `${kind} ${name}`;
}

const maxQuotedTerms = 9;

/** `framework marathon on m1, m2` for one declaration on m1 and one on m2. Undefined if they can't be one role. */
function combinedHead(roles: readonly RoleSyntax[]): string | undefined {
  const [first] = roles;
  const products = new Set(roles.map((role) => (role.kind === "framework" ? role.target?.text : undefined)));
  if (first === undefined || products.size > 1 || roles.some(({ selector }) => selector === undefined))
    return undefined;
  const terms = new Set(roles.flatMap(({ selector }) => selector?.terms.map(({ span }) => spanText(span)) ?? []));
  // An `except` would apply to the terms of the other declarations too.
  const isQuotable = terms.size <= maxQuotedTerms && roles.every(({ selector }) => selector?.except.length === 0);
  return `${spanText(roleSpan(first))} on ${isQuotable ? [...terms].join(", ") : "NODE, NODE"}`;
}

function diagnoseDuplicate(
  duplicate: DeclarationSyntax,
  first: DeclarationSyntax,
  head: string | undefined,
): Diagnostic {
  const words = describeDuplicate(duplicate.kind, declaredName(duplicate)?.text ?? "", head);
  const related = [{ span: nameSpan(first), message: "first declared here" }];
  return diagnose(duplicateName, nameSpan(duplicate), { label: "already declared", ...words }, { related });
}

function describeDuplicate(kind: DeclarationSyntax["kind"], name: string, head: string | undefined): Words {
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
    case "framework": {
      const separate = "give them different names: `framework KIND as NAME on …`";
      const help =
        head === undefined
          ? separate
          : `for failover, declare it once on all its nodes: \`${head}\`; for independent instances, ${separate}`;
      return { message: `framework \`${name}\` is declared twice`, help };
    }
    default: {
      const help = head && `declare it once on all its nodes: \`${head}\`; or give the two different names`;
      return { message: `${kind} \`${name}\` is declared twice`, help };
    }
  }
}

function checkName(declaration: DeclarationSyntax, report: Report): void {
  // Without `as NAME`, a framework is named after its kind, which is checked when its target is looked up.
  const name = declaration.kind === "framework" ? declaration.name : declaredName(declaration);
  if (name === undefined || name.hasError === true) return;
  const fault = nameFault(name.text);
  if (fault === undefined) return;
  const noun = declaration.kind === "agents" ? "agents block" : declaration.kind;
  report(diagnose(nameMalformed, name.span, { message: `invalid ${noun} name \`${name.text}\``, label: fault }));
}

function indexByName<Named extends LetSyntax | GroupSyntax>(
  declarations: readonly Named[],
): ReadonlyMap<string, Named> {
  return new Map(declarations.map((each) => [each.name?.text ?? "", each]));
}

function collectNodeKeys(declarations: readonly DeclarationSyntax[]): ReadonlySet<string> {
  const keys = new Set(["name", "address", "os"]);
  for (const declaration of declarations) {
    if (declaration.kind !== "node") continue;
    for (const item of declaration.block?.items ?? []) if (item.kind === "setting") keys.add(item.key.text);
  }
  return keys;
}

/** A framework's name defaults to its kind, and a client's to its product. */
export function declaredName(declaration: DeclarationSyntax): WordSyntax | undefined {
  const name = "name" in declaration ? declaration.name : undefined;
  return "target" in declaration ? (name ?? declaration.target) : name;
}

function nameSpan(declaration: DeclarationSyntax): Span {
  return declaredName(declaration)?.span ?? (isRole(declaration) ? keywordSpan(declaration) : declaration.span);
}

export function keywordSpan(declaration: RoleSyntax | ClientSyntax): Span {
  const { start, end } = declaration.span;
  return partOf(declaration.span, 0, Math.min(declaration.kind.length, end - start));
}

/** The span of the keyword and the name, for diagnostics about a whole role or client. */
export function roleSpan(declaration: RoleSyntax | ClientSyntax): Span {
  const name = declaredName(declaration);
  return name === undefined
    ? keywordSpan(declaration)
    : partOf(declaration.span, 0, name.span.end - declaration.span.start);
}
