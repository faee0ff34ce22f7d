// Finds unused variables, groups and ensembles, and nodes without a role.
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import { formatList } from "../diagnostics/wording.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { Node, Role } from "../model/cluster.ts";
import { roleTitle } from "../model/role-title.ts";
import type { DeclarationSyntax, FileSyntax, WordSyntax } from "../syntax/syntax.ts";
import { visit } from "../syntax/walk.ts";
import { spanText, type Span } from "../text/source.ts";
import { unusedDeclaration } from "./codes.ts";
import type { Declarations } from "./names/declarations.ts";
import { type Findings, nameIn } from "./names/findings.ts";
import type { NodeDraft, Nodes } from "./nodes/nodes.ts";
import { isOpenEnded, type Selectors } from "./nodes/selectors.ts";
import type { LinkedRoles } from "./roles/link-roles.ts";

/** Collects all variable references and interpolation paths, including those in blocks with errors. `on rack = a` uses `node.rack`. */
export function collectUses(files: readonly FileSyntax[]): ReadonlyMap<string, readonly Span[]> {
  return merge(files.map(usesInFile));
}

const usesInFile = memoize(({ declarations }: FileSyntax): ReadonlyMap<string, readonly Span[]> => {
  const uses = new Map<string, Span[]>();
  for (const declaration of declarations) {
    if (!mayHaveUses(declaration)) continue;
    visit(declaration, (syntax) => {
      if (syntax.kind === "label") add(uses, `node.${syntax.key.text}`, [syntax.key.span]);
      if (syntax.kind === "let-reference") add(uses, syntax.name, [nameIn(syntax)]);
      if (syntax.kind === "interpolation") add(uses, syntax.path, [nameIn(syntax)]);
    });
  }
  return uses;
});

/** Much faster than visiting the syntax, for files with thousands of plain declarations. */
function mayHaveUses({ kind, modifier, span }: DeclarationSyntax): boolean {
  const text = spanText(span);
  return text.includes("$") || ((kind !== "node" || modifier !== undefined) && kind !== "let" && text.includes("="));
}

function merge(all: readonly ReadonlyMap<string, readonly Span[]>[]): ReadonlyMap<string, readonly Span[]> {
  const merged = new Map<string, Span[]>();
  for (const uses of all) for (const [name, spans] of uses) add(merged, name, spans);
  return merged;
}

function add(uses: Map<string, Span[]>, name: string, spans: readonly Span[]): void {
  const others = uses.get(name) ?? [];
  uses.set(name, others);
  for (const span of spans) others.push(span);
}

/** The nodes that are neither `used` nor set aside. Empty after an invalid term, which may have been meant to match them. */
export function findIdleNodes(
  { drafts }: Nodes,
  used: ReadonlySet<NodeDraft>,
  selections: Selectors["selections"],
): ReadonlySet<Node> {
  if ([...selections].some(([{ kind }, { isValid }]) => !isValid && kind !== "selector")) return new Set();
  const idle = new Set(drafts.values()).difference(used);
  const select = (term: WordSyntax) => selections.get(term)?.nodes.map(({ draft }) => draft) ?? [];
  for (const selector of selections.keys()) {
    if (selector.kind !== "selector" || selector.except.length === 0 || idle.size === 0) continue;
    const included = new Set(selector.terms.flatMap(select));
    // `agents on * except m*` divides the nodes among the roles, so an m4 without a role is still an oversight.
    const settingAside = selector.except.filter(
      (term) => !isOpenEnded(term) || !select(term).some((each) => used.has(each)),
    );
    for (const draft of settingAside.flatMap(select)) if (included.has(draft)) idle.delete(draft);
  }
  return new Set(Array.from(idle, ({ node }) => node));
}

/** Reports variables, groups and ensembles that nothing refers to, and nodes without a role. */
export function reportUnused(
  declarations: Declarations,
  { drafts }: Nodes,
  { ensembles, roles }: Pick<LinkedRoles, "ensembles" | "roles">,
  idleNodes: ReadonlySet<Node>,
  { references, report }: Findings,
): void {
  const unused = ({ text, span }: WordSyntax, what: "let" | "group" | "ensemble"): void => {
    const message = `unused ${what === "let" ? "variable" : what} \`${text}\``;
    report(diagnose(unusedDeclaration, span, { what, message, label: "unused" }));
  };
  const targets = new Set(
    references.filter(({ kind }) => kind === "let" || kind === "group").map(({ target }) => target),
  );
  for (const { name } of declarations.lets.values()) if (name && !targets.has(name.span)) unused(name, "let");
  for (const { name } of declarations.groups.values()) if (name && !targets.has(name.span)) unused(name, "group");
  const used = references.filter(({ kind }) => kind === "ensemble").map(({ target }) => target);
  const hasUsers = declarations.masters !== undefined || declarations.frameworks.length > 0;
  // A single ensemble is used implicitly. If no ensemble is referenced, the URLs have errors and their intent is unknown.
  if (hasUsers && ensembles.length > 1 && used.length > 0) {
    // A managed ensemble may serve other applications, such as Kafka. An alias may exist only to identify the
    // addresses in a ZooKeeper URL.
    for (const { syntax, external, aliasOf } of ensembles) {
      if (!external || aliasOf !== undefined) continue;
      if (syntax.name && !used.includes(syntax.name.span)) unused(syntax.name, "ensemble");
    }
  }
  for (const [{ pattern }, declared] of groupBy([...drafts.values()], ({ syntax }) => syntax)) {
    const withoutRole = declared.filter(({ node }) => idleNodes.has(node)).map(({ node }) => node.name);
    if (pattern === undefined || withoutRole.length === 0) continue;
    const them = withoutRole.length === 1 ? "it" : "them";
    const first = declared.find(({ node }) => idleNodes.has(node))?.node;
    if (first?.entry !== undefined) {
      report(diagnoseIdleEntries(first, first.entry, withoutRole, roles));
      continue;
    }
    const node = `node \`${pattern.text}\``;
    const [message, label] =
      withoutRole.length === declared.length
        ? [`${node} has no role`, "no role"]
        : [
            `${formatList(withoutRole)} in ${node} ${withoutRole.length === 1 ? "has" : "have"} no role`,
            "some nodes have no role",
          ];
    const help = `add ${them} after \`on\` in ${likelyRoles(declared, roles)}, or remove ${them}: mesosc generates no files for a node without a role`;
    report(diagnose(unusedDeclaration, pattern.span, { what: "node", message, label, help }));
  }
}

/** For nodes from data. Points to the labels of the first one that the roles' selectors compare. */
function diagnoseIdleEntries(first: Node, entry: Span, names: readonly string[], roles: readonly Role[]): Diagnostic {
  const keys = new Set(
    roles.flatMap(({ syntax }) => syntax.selector?.terms.flatMap(({ label }) => label?.key.text ?? []) ?? []),
  );
  const labels = [...keys].flatMap((key) => first.settings.get(key) ?? []);
  const terms = new Set(roles.flatMap(({ syntax }) => syntax.selector?.terms.map(({ span }) => spanText(span)) ?? []));
  const others = `* except ${terms.size === 0 || terms.size > maxNamedRoles ? "NODES" : [...terms].join(", ")}`;
  const [verb, them, pattern] = names.length === 1 ? ["has", "it", first.name] : ["have", "them", others];
  const words = {
    what: "node",
    message: `${formatList(names)} ${verb} no role, so mesosc generates no files for ${them}`,
    label: "no role",
    help: `check the labels, add ${them} after \`on\` in a role, or write \`drop node ${pattern}\``,
  };
  return diagnose(unusedDeclaration, entry, words, {
    related: labels.map(({ span }) => ({ span, message: "matches no role" })),
  });
}

/** A longer list of roles would not be a useful hint. */
const maxNamedRoles = 3;

/** The roles of other nodes in the same declaration or, failing that, all roles: `ensemble main or masters`. */
function likelyRoles(declared: readonly NodeDraft[], roles: readonly Role[]): string {
  const withNodes = roles.filter(({ members }) => members.length > 0);
  const ofOthers = withNodes.filter((role) => declared.some(({ node }) => nodesOf(role).has(node)));
  const likely = ofOthers.length > 0 ? ofOthers : withNodes;
  return likely.length === 0 || likely.length > maxNamedRoles ? "a role" : likely.map(roleTitle).join(" or ");
}

const nodesOf = memoize(({ members }: Role) => new Set(members.map(({ node }) => node)));
