// Links the roles in start order: ensembles, masters, agents, frameworks. Each may depend on those before it.
//
// A role is one declaration, and a member is its service on one node. This is how m3 gets its member of
// `ensemble main on m* { tickTime = 2s  on m3 { maxClientCnxns = 200 } }`, on Debian 12:
//
//     roles.ts            drafts the role: its nodes and blocks     m1, m2 and m3
//     cascade.ts          merges the blocks that select m3          tickTime = 2s, maxClientCnxns = 200
//     deployment.ts       chooses the version and the packaging     3.8.0, from Debian's package
//     assign-options.ts   reads each key as an option               tickTime is "2000", and maxClientCnxns is "200"
//     derive.ts           adds the options that mesosc sets itself  clientPort is "2181", dataDir is "/var/lib/zookeeper", …
//     sections.ts         reads `jvm { … }`, `service { … }`, …     nothing here
//     members.ts          combines these results in a `Member`
//
// A target is the data about a daemon in targets/. An option belongs to the daemon, and a language setting, such as `version`, to
// mesosc. If two roles run the same daemon on a node, the second is an additional instance, with its own files and service.
import { isUnknown } from "../../catalog/value.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Cluster, Ensemble, Masters, Member, Role } from "../../model/cluster.ts";
import type { AgentsSyntax, FrameworkSyntax, MastersSyntax, RoleSyntax, SelectorSyntax } from "../../syntax/syntax.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { unknownName } from "../codes.ts";
import type { LinkContext } from "../context.ts";
import type { Declarations } from "../names/declarations.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import type { KnownEnsemble } from "../values/zk.ts";
import type { RoleContext, ZkOrigin } from "./context.ts";
import { derivationsIn } from "./derive.ts";
import { isAlias, linkEnsemble, type Originals } from "./ensembles.ts";
import { assignFixedPorts } from "./fixed-ports.ts";
import { addMembers } from "./members.ts";
import { draftRole, targetOf, type Occupancy, type RoleDraft } from "./roles.ts";
import { createZkDefaults } from "./zk-defaults.ts";

export interface LinkedRoles extends Pick<Cluster, "ensembles" | "masters" | "agents" | "frameworks" | "roles"> {
  /** Nodes that any role selects, including roles with errors. */
  readonly selected: ReadonlySet<NodeDraft>;
  readonly knownEnsembles: ReadonlyMap<string, KnownEnsemble>;
}

const defaultMastersPath = "/mesos";

/** Creates all roles and their members. */
export function linkRoles(declarations: Declarations, context: LinkContext): LinkedRoles {
  const occupancy: Occupancy = new Map();
  const known = new Map<string, KnownEnsemble>();
  const ensembles: Ensemble[] = [];
  const empty = { instance: undefined, masters: undefined, mastersZk: () => undefined, defaultZk: () => undefined };
  const forAllRoles = { ...context, ensembles: known };
  // The ensembles and the masters are linked before the masters' location is known.
  const beforeMasters = { ...forAllRoles, ...empty, mastersPath: defaultMastersPath };
  // An alias (`alias_of = main`) lists other addresses of an ensemble. These are the ensembles that it can refer to.
  const originals: Originals = new Map(
    declarations.ensembles.flatMap((syntax) =>
      syntax.name === undefined || isAlias(syntax) ? [] : [[syntax.name.text, syntax.name.span]],
    ),
  );
  for (const syntax of declarations.ensembles) {
    if (syntax.name === undefined) continue;
    const name = syntax.name.text;
    const own = { ...beforeMasters, target: targetOf("ensemble", context), statePath: "" };
    const linked = linkEnsemble(syntax, name, own, occupancy, originals);
    ensembles.push(linked.ensemble);
    known.set(name, linked.known);
  }
  const zkDefaults = createZkDefaults(declarations, known, context);

  const draft = (syntax: RoleSyntax, selector: SelectorSyntax, name: string, target: DaemonTarget): RoleDraft =>
    draftRole(syntax, name, target, context.selectors.select(selector, "role"), occupancy, context);

  const linkMasters = (): { readonly masters?: Masters; readonly zk?: ZkOrigin | undefined } => {
    const syntax = declarations.masters;
    if (syntax?.selector === undefined) return {};
    const target = targetOf("masters", context);
    const role = draft(syntax, syntax.selector, "masters", target);
    const own: RoleContext = {
      ...beforeMasters,
      target,
      statePath: defaultMastersPath,
      masters: { count: role.nodes.length, span: syntax.selector.span },
      defaultZk: () => zkDefaults.ofEnsemble(role, defaultMastersPath),
    };
    const masters = withMembers(syntax, role, own);
    return { masters, zk: zkOfMasters(masters, role, own) };
  };
  const { masters, zk: mastersZk } = linkMasters();

  // `statePath` is where the role stores its state if `zk = main` has no path, such as /marathon. Agents and ensembles store
  // none, so their value is unused. `mastersPath` is the default path for `master = main`.
  const contextOf = (role: RoleDraft, statePath: string): RoleContext => ({
    target: role.target,
    instance: role.instance,
    masters: undefined,
    statePath,
    // The masters' URL is only "text" if it is a missing secret. The path is then that same unknown value.
    mastersPath:
      mastersZk?.value.kind === "text" ? mastersZk.value.text : (mastersZk?.value.path ?? defaultMastersPath),
    mastersZk: () => zkDefaults.ofMasters(role, mastersZk, masters),
    defaultZk: () => zkDefaults.ofEnsemble(role, statePath, mastersZk),
    // Last, because V8 is slow to add properties after a spread.
    ...forAllRoles,
  });

  const agentDrafts = draftUnnamedFirst(
    declarations.agents,
    (syntax) =>
      syntax.selector && draft(syntax, syntax.selector, syntax.name?.text ?? "agents", targetOf("agents", context)),
  );
  const agents = agentDrafts.map(([syntax, role]) => withMembers(syntax, role, contextOf(role, defaultMastersPath)));

  const unknownFrameworks: FrameworkSyntax[] = [];
  const frameworkDrafts = draftUnnamedFirst(declarations.frameworks, (syntax) => {
    const target = frameworkTarget(syntax, context);
    if (target === undefined) unknownFrameworks.push(syntax);
    if (target === undefined || syntax.selector === undefined) return undefined;
    return draft(syntax, syntax.selector, syntax.name?.text ?? target.name, target);
  });
  const frameworks = frameworkDrafts.map(([syntax, role]) =>
    withMembers(syntax, role, contextOf(role, `/${role.name}`)),
  );
  const roles = [...ensembles, ...(masters === undefined ? [] : [masters]), ...agents, ...frameworks];
  // Behind a firewall, a framework can't listen on a random port. This comes last, to avoid the ports of all other roles.
  assignFixedPorts(
    frameworks.map(({ members }) => members),
    roles,
  );

  // Roles with an unknown product, or a duplicate or missing name (`dropped`), aren't linked. Their nodes still count as used.
  const rejected = [...declarations.dropped, ...unknownFrameworks].flatMap(({ selector }) =>
    selector === undefined ? [] : context.selectors.select(selector).nodes.map((selected) => selected.draft),
  );
  return {
    ensembles,
    masters,
    agents,
    frameworks,
    roles,
    selected: new Set([...occupancy.keys(), ...rejected]),
    knownEnsembles: known,
  };
}

/** Creates a role from its draft. Members refer to their role, so the member list is filled in afterward. */
function withMembers<Syntax extends MastersSyntax | AgentsSyntax | FrameworkSyntax>(
  syntax: Syntax,
  draft: RoleDraft,
  context: RoleContext,
) {
  const { name, span, target, instance } = draft;
  const kind: Syntax["kind"] = syntax.kind;
  const members: Member[] = [];
  const role = { kind, name, span, target, instance, syntax, members };
  addMembers(role as Role, members, draft, context);
  return role;
}

/**
 * Returns the roles with their drafts in declaration order, with additional instances last. The instance that is drafted
 * first on a node uses the package's files and service name: the unnamed instance, or otherwise the first one declared.
 */
function draftUnnamedFirst<Syntax extends AgentsSyntax | FrameworkSyntax>(
  declared: readonly Syntax[],
  draft: (syntax: Syntax) => RoleDraft | undefined,
): readonly (readonly [Syntax, RoleDraft])[] {
  const isNamed = ({ name }: Syntax): boolean => name !== undefined;
  const ordered = [...declared.filter((syntax) => !isNamed(syntax)), ...declared.filter(isNamed)];
  const drafts = new Map(ordered.map((syntax) => [syntax, draft(syntax)]));
  const inOrder = declared.flatMap((syntax) => {
    const role = drafts.get(syntax);
    return role === undefined ? [] : [[syntax, role] as const];
  });
  const isAdditional = ([, { instance }]: (typeof inOrder)[number]): boolean => instance !== undefined;
  return [...inOrder.filter((role) => !isAdditional(role)), ...inOrder.filter(isAdditional)];
}

/** The ZooKeeper URL that other roles use to discover the masters. */
function zkOfMasters({ members }: Masters, role: RoleDraft, context: RoleContext): ZkOrigin | undefined {
  // If `on` blocks give some masters a different URL, `zk-mismatch` reports it.
  const plain = role.nodes.findIndex(({ draft }) => role.cascade.settingsOf(draft) === role.cascade.common);
  const member = members[Math.max(plain, 0)];
  if (member === undefined) return undefined;
  const option = derivationsIn(member.version, context).find(({ from }) => from === "own-zk")?.option;
  const setting = option && member.settings.get(option.name);
  if (setting === undefined || !(setting.value.kind === "zk" || isUnknown(setting.value))) return undefined;
  const from = [setting.valueSpan ?? role.span];
  return {
    value: setting.value,
    ensemble: undefined,
    origin: { kind: "derived", how: "the masters' ZooKeeper URL", from },
  };
}

function frameworkTarget(
  { target: kind, name, hasError }: FrameworkSyntax,
  { targets, report }: LinkContext,
): DaemonTarget | undefined {
  if (kind === undefined) return undefined;
  const target = targets.daemons.get(kind.text);
  if (target?.role === "framework") return target;
  // The name may be half-typed.
  if (hasError === true) return undefined;
  const kinds = [...targets.daemons.values()].filter(({ role }) => role === "framework").map(({ name }) => name);
  const isSwapped = name !== undefined && kinds.includes(name.text);
  // `framework batch marathon` already has a syntax error with this advice.
  if (isSwapped && kind.span.source.text.slice(kind.span.end, name.span.start).trim() === "") return undefined;
  const advice = isSwapped
    ? `the product comes first: write \`framework ${name.text} as ${kind.text}\``
    : `available frameworks: ${kinds.join(", ")}; add others with \`--targets DIR\``;
  const data = { what: "framework", names: [kind.text], nearest: nearest(kind.text, kinds), advice };
  return report(diagnose(unknownName, kind.span, data));
}
