// Finds the block around a position, and the daemon and version that its settings apply to.
import { optionIn } from "../../compiler/catalog/option.ts";
import type { Step } from "./value-parts.ts";
import type { Version } from "../../compiler/catalog/version.ts";
import type { SectionArea } from "../../compiler/link/values/blocks.ts";
import { asMap } from "../../compiler/link/values/block-forms.ts";
import { sectionsIn, type Place as SettingScope } from "../../compiler/link/values/language-settings.ts";
import type { Client } from "../../compiler/model/clients/client.ts";
import { membersOf, type Cluster, type Member, type Node, type Role } from "../../compiler/model/cluster.ts";
import { withoutQuotes } from "../../compiler/link/names/findings.ts";
import { layoutOf } from "../../compiler/model/layout-of.ts";
import { memoize } from "../../support/memoize.ts";
import {
  isRole,
  type DeclarationSyntax,
  type NarrowingSyntax,
  type RoleSyntax,
  type SectionSyntax,
  type Syntax,
} from "../../compiler/syntax/syntax.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { syntaxAt } from "../../compiler/syntax/walk.ts";
import { declaredNodes, selectedNodes } from "./name-at.ts";
import type { FilePosition } from "./session.ts";
import { isWithin, lastBefore, spanText, type Span } from "../../compiler/text/source.ts";
import type { Analysis } from "../../compiler/analysis.ts";
import { knownVersion } from "../../compiler/catalog/newer-version.ts";
import { amended } from "../../compiler/link/amend/amendments.ts";
import { sectionDocs } from "../explain/language-docs.ts";

export type Surroundings = ReturnType<typeof surroundingsOf>;

export interface BlockContext extends Surroundings {
  readonly declaration: DeclarationSyntax;
  /** The syntax at the position, outermost first. */
  readonly path: readonly Syntax[];
  readonly leaf: Syntax;
}

/** The declaration around a position, and the innermost syntax of each kind in it. */
export function surroundingsOf(written: readonly Syntax[]) {
  const path = normalized(written);
  const last = <Kind extends Syntax["kind"]>(kind: Kind): Extract<Syntax, { kind: Kind }> | undefined =>
    path.findLast((syntax): syntax is Extract<Syntax, { kind: Kind }> => syntax.kind === kind);
  return {
    declaration: path[1] as DeclarationSyntax | undefined,
    section: last("section"),
    narrowing: last("narrowing"),
    setting: last("setting"),
    entry: last("entry"),
  };
}

/** A section can be written as a map, and a map as a section. */
function normalized(path: readonly Syntax[]): readonly Syntax[] {
  const at = path.findIndex(({ kind }) => kind === "section" || kind === "setting");
  const first = path[at];
  if (first?.kind !== "section" || areaOf(first) !== undefined) return withSections(path);
  // Reads `ids { m1 = 1 }` as a setting with a map.
  const converted = path.slice(at).map((syntax): Syntax => {
    if (syntax.kind !== "section" && syntax.kind !== "setting") return syntax;
    const value = syntax.kind === "setting" ? syntax.value : syntax.block && asMap(syntax.block, () => {});
    return { kind: syntax === first ? "setting" : "entry", key: syntax.key, value, span: syntax.span };
  });
  return [...path.slice(0, at), ...converted];
}

/** Reads `jvm = { heap: 1GB }` as a section with a setting. */
function withSections(path: readonly Syntax[]): readonly Syntax[] {
  const at = path.findIndex(({ kind }) => kind === "setting");
  const [setting, map, entry, ...inner] = at < 0 ? [] : path.slice(at);
  if (setting?.kind !== "setting" || map?.kind !== "map" || !Object.hasOwn(sectionDocs, setting.key.text)) return path;
  const section: Syntax = { kind: "section", key: setting.key, block: undefined, span: setting.span };
  if (entry?.kind !== "entry" || entry.key.kind !== "word") return [...path.slice(0, at), section];
  return [...path.slice(0, at), section, { ...entry, kind: "setting", key: entry.key }, ...inner];
}

/** The steps from a setting's value to the end of a path, through lists and maps. */
export function stepsTo(path: readonly Syntax[]): readonly Step[] {
  return normalized(path).flatMap((syntax): readonly Step[] => {
    if (syntax.kind === "list") return [{ kind: "item" }];
    return syntax.kind === "entry" ? [{ kind: "entry", key: spanText(withoutQuotes(syntax.key.span)) }] : [];
  });
}

export function keywordAt(declaration: DeclarationSyntax): Span | undefined {
  const { source, end } = declaration.span;
  const start = declaration.keywordStart ?? declaration.span.start;
  if (declaration.kind === "unknown-declaration") return declaration.keyword.span;
  const last = start + declaration.kind.length;
  return last <= end && source.text.startsWith(declaration.kind, start) ? { source, start, end: last } : undefined;
}

/** Which of mesosc's own settings a declaration's block accepts. */
export function settingScopeOf(declaration: DeclarationSyntax | undefined): SettingScope | undefined {
  return (Object.keys(sectionsIn) as SettingScope[]).find((scope) => scope === declaration?.kind);
}

/** Undefined if the declaration has errors that prevent linking it. */
export function roleOf(
  { cluster, amendments }: Analysis,
  declaration: DeclarationSyntax | undefined,
): Role | undefined {
  return cluster && declaration && rolesBySyntax(cluster).get(amended(declaration, amendments));
}

const rolesBySyntax = memoize(
  ({ roles }: Cluster): ReadonlyMap<DeclarationSyntax, Role> => new Map(roles.map((role) => [role.syntax, role])),
);

/** Undefined if the declaration isn't a client, or has errors that prevent linking it. */
export function clientOf({ cluster, amendments }: Analysis, declaration: DeclarationSyntax): Client | undefined {
  const result = amended(declaration, amendments);
  return cluster?.clients.find(({ span }) => isWithin(span, result.span));
}

type ActiveDaemon = NonNullable<ReturnType<typeof daemonOf>>;

/** The daemon that a role's block configures, its version, and the first member that the block applies to. */
export function daemonOf(analysis: Analysis, declaration: DeclarationSyntax | undefined, narrowing?: NarrowingSyntax) {
  if (declaration === undefined || !isRole(declaration)) return undefined;
  const role = roleOf(analysis, declaration);
  const target = role?.target ?? targetFor(analysis, declaration);
  if (target === undefined) return undefined;
  const member = (role === undefined ? undefined : narrowed(analysis, role, narrowing)) ?? role?.members[0];
  return { target, member, version: member?.version ?? versionFor(analysis, target) };
}

/**
 * The variables of libraries, such as libprocess, that `environment` can set. Excludes those that the start script
 * sets. Each variable comes with the name and version of the daemon that ships the library.
 */
export function variablesOf(analysis: Analysis, active: ActiveDaemon) {
  const { member, target, version } = active;
  const layout = member === undefined ? undefined : layoutOf(member);
  const reserved = new Set(layout?.reservedVariables?.map(({ name }) => name));
  return target.variables.flatMap(({ known, program }) => {
    const owner = analysis.targets.daemons.values().find((each) => each.program === program);
    const inUse = target.program === program || owner === undefined ? version : versionFor(analysis, owner);
    return [...known.values()].flatMap((facts) => {
      const option = reserved.has(facts.name) ? undefined : optionIn(facts, inUse);
      return option === undefined ? [] : [{ option, program: `${program} ${inUse}` }];
    });
  });
}

function narrowed(analysis: Analysis, { members }: Role, narrowing: NarrowingSyntax | undefined): Member | undefined {
  if (narrowing?.selector === undefined) return undefined;
  const selected = new Set(selectedNodes(analysis, narrowing.selector));
  return members.find(({ node }) => selected.has(node));
}

/** The nodes that the innermost block around the cursor applies to, and their services. */
export function scopeAt({ analysis, file, offset }: FilePosition) {
  const { cluster } = analysis;
  const declaration = lastBefore(offset, file.declarations);
  const role = roleOf(analysis, declaration);
  const pattern = declaration?.kind === "node" ? declaration.pattern : undefined;
  let nodes: readonly Node[] = role?.members.map(({ node }) => node) ?? cluster?.nodes ?? [];
  if (cluster !== undefined && pattern !== undefined) nodes = declaredNodes(cluster, pattern.span);
  for (const syntax of syntaxAt(file, offset)) {
    if (syntax.kind !== "narrowing" || syntax.selector === undefined) continue;
    if (syntax.block === undefined || offset <= syntax.block.span.start) continue;
    const selected = new Set(selectedNodes(analysis, syntax.selector));
    nodes = nodes.filter((node) => selected.has(node));
  }
  const inScope = new Set(nodes);
  const members = (role?.members ?? membersOf(cluster?.roles ?? [])).filter(({ node }) => inScope.has(node));
  return { nodes, members };
}

function targetFor({ targets }: Analysis, declaration: RoleSyntax): DaemonTarget | undefined {
  const daemons = [...targets.daemons.values()];
  if (declaration.kind === "framework") return daemons.find(({ name }) => name === declaration.target?.text);
  return daemons.find(({ role }) => role === declaration.kind);
}

/** The version to assume for a role without members: that of a related role, or the one in `versions`. */
function versionFor({ cluster, files }: Analysis, target: DaemonTarget): Version {
  const relative = cluster?.roles.find((role) => role.target.program === target.program && role.members.length > 0);
  const used = relative?.members[0]?.version;
  if (used !== undefined) return used;
  const versions = files
    .flatMap(({ declarations }) => declarations)
    .flatMap((declaration) => (declaration.kind === "cluster" ? (declaration.block?.items ?? []) : []))
    .flatMap((item) => (item.kind === "section" && item.key.text === "versions" ? (item.block?.items ?? []) : []));
  const version = versions.find((item) => item.kind === "setting" && item.key.text === target.program);
  const text = version?.kind === "setting" && version.value?.kind === "word" ? version.value.text : "";
  return knownVersion(target, text) ?? target.defaultRelease;
}

export function areaOf(section: SectionSyntax | undefined): SectionArea | undefined {
  return (Object.keys(sectionDocs) as SectionArea[]).find((area) => area === section?.key.text);
}
