// Drafts a role: its daemon, its blocks and its nodes.
import { diagnose } from "../../diagnostics/code.ts";
import type { Role } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import type { RoleSyntax } from "../../syntax/syntax.ts";
import type { RoleKind } from "../../catalog/data-types.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { roleConflict } from "../codes.ts";
import type { LinkContext } from "../context.ts";
import { roleSpan } from "../names/declarations.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import type { SelectedNode, Selection } from "../nodes/selectors.ts";
import { readBlock, type BlockPlace } from "../values/blocks.ts";
import { languageSetting, sectionsOf } from "../values/language-settings.ts";
import { createCascade, type Cascade } from "./cascade.ts";

/** A role before it has members. */
export interface RoleDraft extends Pick<Role, "name" | "span" | "target" | "instance"> {
  readonly kind: RoleSyntax["kind"];
  /** `agents gpu`: for messages. */
  readonly title: string;
  readonly cascade: Cascade;
  readonly nodes: readonly SelectedNode[];
}

/** The daemons on each node whose default files and service name are taken. Only one instance per host can use them. */
export type Occupancy = Map<NodeDraft, Set<DaemonTarget>>;

/** The types of options whose value can be written as a block. */
export const mapTypes: readonly unknown[] = ["json", "credentials", "weights", "resources", "attributes", "users"];

/** The settings and sections that are allowed in a role's block. */
export function rolePlace(target: DaemonTarget): BlockPlace {
  return {
    title: target.title,
    sections: sectionsOf(target),
    settings: { has: (key) => target.options.has(key) || languageSetting(key, target.role) !== undefined },
    takesMap: (key) => mapTypes.includes((languageSetting(key, target.role)?.facts ?? target.options.get(key))?.type),
    narrowings: "allowed",
    wholeRole: { has: (key) => languageSetting(key, target.role)?.narrowing === "refused" },
  };
}

/**
 * Reads the blocks of a role. If another role already runs the same daemon on one of the nodes, this role is an
 * additional instance, which requires a name. Without a name, those nodes are reported and omitted.
 */
export function draftRole(
  syntax: RoleSyntax,
  name: string,
  target: DaemonTarget,
  selection: Selection,
  occupancy: Occupancy,
  context: LinkContext,
): RoleDraft {
  const title = roleTitle({ kind: syntax.kind, name });
  const place = rolePlace(target);
  const cascade = createCascade(readBlock(syntax.block, place, context), selection, place, context);
  const isTaken = ({ draft }: SelectedNode): boolean => occupancy.get(draft)?.has(target) === true;
  const taken = selection.nodes.filter(isTaken);
  const hasName = syntax.kind !== "masters" && syntax.name !== undefined;
  const instance = hasName && taken.length > 0 ? name : undefined;
  if (instance === undefined) reportConflicts(taken, title, context);
  const nodes = instance === undefined ? selection.nodes.filter((node) => !isTaken(node)) : selection.nodes;
  for (const { draft } of nodes) {
    const daemons = occupancy.get(draft) ?? new Set<DaemonTarget>();
    occupancy.set(draft, daemons);
    if (instance === undefined) daemons.add(target);
  }
  return { kind: syntax.kind, name, span: roleSpan(syntax), title, target, instance, cascade, nodes };
}

function reportConflicts(nodes: readonly SelectedNode[], role: string, { report }: LinkContext): void {
  for (const span of new Set(nodes.map((node) => node.span))) {
    const names = nodes.filter((node) => node.span === span).map(({ draft }) => draft.node.name);
    report(diagnose(roleConflict, span, { nodes: names, role }));
  }
}

/** The daemon for a kind of role. Frameworks name their daemon explicitly. */
export function targetOf(role: Exclude<RoleKind, "framework">, { targets }: LinkContext): DaemonTarget {
  for (const daemon of targets.daemons.values()) if (daemon.role === role) return daemon;
  throw new Error(`no target describes ${role}`);
}
