// Links parsed cluster files: resolves names and values, and builds the cluster model.
//
//     node z[1..3] at 192.0.2.[1..3]
//     ensemble main on z* { tickTime = 3s }
//     client kafka at 198.51.100.0/24 { zk = main/kafka }
//
//     amend/     applies `amend` and `drop`           nothing changes here
//     names/     groups declarations by kind          one ensemble and one client
//     nodes/     creates the nodes                    z1 at 192.0.2.1, z2 and z3
//     roles/     creates each role's members          three servers, each with `tickTime`, which values/ has resolved
//     clients/   links the clients to the roles       kafka has a session with main, at the path /kafka
//
// keys/ and remedies/ only improve the diagnostics. A role is a daemon that is assigned to nodes, and a member is one role on one
// node. A selector, such as `z*`, chooses a role's nodes. A span is a range in a source file.
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import type { Cluster, Node } from "../model/cluster.ts";
import type { FileSyntax } from "../syntax/syntax.ts";
import type { Targets } from "../targets/target.ts";
import type { Source, Span } from "../text/source.ts";
import { linkClients } from "./clients/clients.ts";
import { duplicateName, missingCluster } from "./codes.ts";
import type { LinkContext } from "./context.ts";
import { withoutFollowOnErrors } from "./follow-on-errors.ts";
import { groupDeclarations, type Declarations } from "./names/declarations.ts";
import { collectFindings, type Findings, type Reference } from "./names/findings.ts";
import { readCertificateNames, readCertificateSettings } from "./nodes/certificates.ts";
import { checkVersions, platformOf, readClusterBlock, readInstall } from "./nodes/cluster-block.ts";
import { checkDataLabels } from "./nodes/data-labels.ts";
import { createFirewallReader } from "./nodes/firewall.ts";
import { checkLabels } from "./nodes/labels.ts";
import { makeNodes, type Nodes } from "./nodes/nodes.ts";
import { createSelectors, type Selectors } from "./nodes/selectors.ts";
import { readSshSection } from "./nodes/ssh.ts";
import { withMisplacedKeys } from "./keys/misplaced.ts";
import { withRemedies } from "./remedies/remedies.ts";
import { deriveConsumerOptions } from "./roles/consumer-options.ts";
import { checkUnusedDeploymentSettings } from "./roles/deployment.ts";
import { deriveFeatureVariables } from "./roles/feature-variables.ts";
import { linkRoles, type LinkedRoles } from "./roles/link-roles.ts";
import { reportOverridden } from "./roles/overridden.ts";
import { collectUses, findIdleNodes, reportUnused } from "./unused.ts";
import { withAmbiguities } from "./values/ambiguous.ts";
import { createCertificateReader } from "./values/certificate-files.ts";
import type { MissingSecret, SecretUse } from "./values/functions.ts";
import type { CompilerHost } from "./values/compiler-host.ts";
import type { NodeLookup } from "./values/json-file.ts";
import { createResolver, type Resolver } from "./values/resolve.ts";
import { checkStrings } from "./values/pasted-text.ts";
import { applyAmendments, findAmendments, suggestAmend, type Amendments } from "./amend/amendments.ts";
import { inheritanceOf, type Inheritance } from "./amend/inheritance.ts";
import type { Includes } from "./includes.ts";
import { hasData, type DroppedNodes } from "./amend/node-changes.ts";
import { findDroppedNodes, findDropSelectors } from "./nodes/dropped-nodes.ts";
import type { NodeContext } from "./nodes/node-blocks.ts";

/** The main file and its included files, in include order. */
export interface ClusterFileSyntax {
  readonly files: readonly FileSyntax[];
  readonly mainSource: Source;
  /** Which files each file includes. Only `amend` and `drop` depend on it. */
  readonly includes?: Includes;
}

export interface Linked {
  /** Undefined only if no cluster is declared. After errors, the model is as complete as possible. */
  readonly cluster: Cluster | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** All errors, including the cascading errors that `diagnostics` omits. */
  readonly errors: readonly Diagnostic[];
  /** The declaration that each name refers to. */
  readonly references: readonly Reference[];
  /** The nodes that each selector and selector term matches. */
  readonly selections: Selectors["selections"];
  /** The names of all `let` variables, which `-D` can override. */
  readonly lets: readonly string[];
  /** Secrets that couldn't be read. Each has its own diagnostic, which isn't in `diagnostics`. */
  readonly missingSecrets: readonly MissingSecret[];
  readonly secretUses: readonly SecretUse[];
  readonly nodeLookups: readonly NodeLookup[];
  readonly includes: Includes;
  readonly amendments: Amendments;
  /** Undefined without amendments. */
  readonly inheritance: Inheritance | undefined;
}

/** Where each variable and interpolation path is used, by its name: `heap`, `node.rack`. */
type Uses = ReadonlyMap<string, readonly Span[]>;

/** The input of `link`, and the collector that all steps report to. */
interface LinkInput extends Required<ClusterFileSyntax> {
  readonly targets: Targets;
  readonly host: CompilerHost;
  readonly findings: Findings;
}

/** The declarations, before any value is resolved. */
interface Names {
  readonly amendments: Amendments;
  readonly inheritance: Inheritance | undefined;
  /** The files with all amendments applied. */
  readonly amendedFiles: readonly FileSyntax[];
  readonly declarations: Declarations;
  readonly clusterName: string;
  readonly clusterSpan: Span;
  readonly uses: Uses;
}

/** The nodes and the cluster-wide settings, which roles and clients refer to. */
interface Infrastructure {
  readonly nodes: Nodes;
  readonly certificateSettings: ReturnType<typeof readCertificateSettings>;
  readonly context: LinkContext;
}

/** What runs on the nodes. */
interface Workloads {
  /** All roles, in one list and by kind. */
  readonly daemons: Omit<LinkedRoles, "selected" | "knownEnsembles">;
  readonly clients: Cluster["clients"];
  readonly idleNodes: ReadonlySet<Node>;
}

/**
 * Invalid input produces diagnostics, never an exception.
 *
 * Values and selectors are resolved on first use, which also reports their errors and records their references and secrets.
 * Of several diagnostics with the same code and span, only the first is kept. So the order of the steps affects the result.
 */
export function link(
  { files, mainSource, includes = new Map() }: ClusterFileSyntax,
  targets: Targets,
  host: CompilerHost,
): Linked {
  const findings = collectFindings();
  const input: LinkInput = { files, mainSource, includes, targets, host, findings };

  // 1. Collect all declarations first, because a name can be used before it is declared.
  const names = collectNames(input);
  const { declarations, amendments } = names;

  // 2. Create the nodes. The selectors of roles and clients match them.
  const infrastructure = linkInfrastructure(input, names);
  const { resolver, selectors, certificates } = infrastructure.context;

  // 3. Assign roles and clients to the nodes.
  const workloads = linkWorkloads(declarations, infrastructure);

  // 4. Report what step 3 didn't use. This precedes step 5, which resolves unused groups: their references would count as uses.
  reportUnused(declarations, infrastructure.nodes, workloads.daemons, workloads.idleNodes, findings);
  reportOverridden(infrastructure.context);

  // 5. Validate everything else, because a declaration that nothing has resolved hasn't reported its errors yet.
  validateRemaining(input, names, infrastructure, workloads);

  // 6. Build the model, and add the settings that depend on other roles or on clients.
  const cluster = {
    ...buildCluster(declarations, infrastructure, workloads),
    platforms: targets.platforms,
    daemons: targets.daemons,
  };
  deriveDependentSettings(cluster, infrastructure.context);

  // 7. Improve the diagnostics and list the secrets. This comes last, because step 6 still reads values and certificates.
  const diagnostics = refineDiagnostics(input, declarations, infrastructure, workloads);
  return {
    cluster: declarations.cluster === undefined ? undefined : cluster,
    diagnostics,
    errors: findings.diagnostics.filter(({ code }) => code.severity === "error"),
    references: findings.references,
    selections: selectors.selections,
    lets: [...declarations.lets.keys()],
    missingSecrets: [...resolver.missingSecrets(), ...certificates.missingSecrets()],
    secretUses: [...resolver.secretUses(), ...certificates.secretUses()],
    nodeLookups: resolver.nodeLookups(),
    includes,
    amendments,
    inheritance: names.inheritance,
  };
}

function collectNames({ files, mainSource, includes, targets, findings }: LinkInput): Names {
  // Amendments are applied first, so that the later steps get one declaration for each name.
  const amendments = findAmendments(files, includes, findings.report);
  const amendedFiles = applyAmendments(files, includes, amendments);
  const declarations = groupDeclarations(amendedFiles, targets, findings.report);
  const { name: clusterName, span: clusterSpan } = nameCluster(declarations, files, mainSource, findings);

  // Uses come from the original files, so a variable counts as used even if an amendment replaces its only use.
  const uses = collectUses(files);
  recordUses(uses, declarations, findings);
  const inheritance = inheritanceOf(files, includes, amendments);
  return { amendments, inheritance, amendedFiles, declarations, clusterName, clusterSpan, uses };
}

function linkInfrastructure(
  { files, mainSource, includes, targets, host, findings }: LinkInput,
  { amendments, inheritance, amendedFiles, declarations, clusterName, clusterSpan, uses }: Names,
): Infrastructure {
  const { report, note } = findings;
  // The fields of data are added once they are known.
  const nodeKeys = new Set(declarations.nodeKeys);
  const resolver = createResolver(clusterName, { ...declarations, nodeKeys }, host, findings);

  // The cluster block precedes the nodes, because it has the defaults for their platform and their firewall.
  const clusterBlock = readClusterBlock(declarations.cluster?.block, resolver, report);
  const hasClients = declarations.clients.length > 0;
  const create = (own: NodeContext, dropped: DroppedNodes | undefined): Nodes =>
    makeNodes(amendedFiles, {
      ...own,
      uses,
      amendments,
      dropped,
      platformOf: (block, view) => platformOf(block, clusterBlock, view, targets, own.resolver, own.report),
      firewallOf: createFirewallReader(clusterBlock, { ...own, hasClients, uses }),
    });
  const drops = findDropSelectors(files, declarations.groups);
  const discarded = collectFindings();
  const inTrial = { resolver: createResolver(clusterName, declarations, host, discarded), report: discarded.report };
  const trial =
    drops.length === 0
      ? undefined
      : createSelectors(create(inTrial, undefined), declarations.groups, resolver, findings);
  const dropped = trial === undefined ? new Map() : findDroppedNodes(drops, trial, includes, amendments);
  const nodes = create({ resolver, report }, dropped);
  for (const fields of new Set(nodes.drafts.values().map(({ entry }) => entry?.allFields)))
    for (const key of fields ?? []) nodeKeys.add(key);
  const selectors = createSelectors(nodes, declarations.groups, resolver, findings, trial);

  const cluster: LinkContext["cluster"] = { name: clusterName, span: clusterSpan, block: clusterBlock };
  const certificateSettings = readCertificateSettings(mainSource, host, { cluster, resolver, report });
  const context: LinkContext = {
    targets,
    report,
    note,
    resolver,
    selectors,
    certificates: createCertificateReader(certificateSettings, host, report),
    resolvePath: (path, from) => host.resolvePath?.(path, from) ?? path,
    cluster,
    versions: host.versions ?? new Map(),
    baseSources: inheritance?.base && inheritance.sources,
    precedence: new Map(),
  };
  return { nodes, certificateSettings, context };
}

function linkWorkloads(declarations: Declarations, { nodes, context }: Infrastructure): Workloads {
  // Roles precede clients, because a client can refer to any role or ensemble.
  const { selected: roleNodes, knownEnsembles, ...daemons } = linkRoles(declarations, context);
  const { clients, hosts: clientNodes } = linkClients({
    ...context,
    declarations,
    nodes,
    roles: daemons.roles,
    ensembles: knownEnsembles,
  });
  // Unused groups aren't resolved yet, so an `except` in one of them doesn't set a node aside.
  const idleNodes = findIdleNodes(nodes, roleNodes.union(clientNodes), context.selectors.selections);
  return { daemons, clients, idleNodes };
}

/** Validates the settings and declarations that no role or client has read, and the strings of all files. */
function validateRemaining(
  { files, findings }: LinkInput,
  { declarations, uses }: Names,
  { nodes, context }: Infrastructure,
  { daemons }: Workloads,
): void {
  const { targets, resolver, report } = context;
  // The nodes of one declaration, such as `m[1..3]`, share a block.
  const nodeBlocks = new Set(nodes.drafts.values().map(({ block }) => block));
  for (const block of [context.cluster.block, ...nodeBlocks]) {
    checkVersions(block, targets, resolver, report);
    // This skips the values for which a role has already reported an error, so it must follow the roles.
    checkUnusedDeploymentSettings(block, findings.diagnostics, context);
  }
  const declared = { cluster: declarations.cluster, roles: daemons.roles };
  checkLabels(nodes, declared, uses, context);
  checkDataLabels(nodes, declared, uses, context);
  checkGroups(declarations, nodes, context);
  checkLets(declarations, files, resolver);
  for (const file of files) checkStrings(file, report);
}

function buildCluster(
  declarations: Declarations,
  { nodes, certificateSettings, context }: Infrastructure,
  { daemons, clients, idleNodes }: Workloads,
): Cluster {
  const { cluster, resolver, report, certificates } = context;
  return {
    name: cluster.name,
    span: cluster.span,
    syntax: declarations.cluster,
    nodes: [...nodes.drafts.values()].map(({ node }) => node),
    idleNodes,
    ...daemons,
    clients,
    install: readInstall(cluster.block, resolver, report),
    ssh: readSshSection(context),
    certificates: {
      ...certificateSettings,
      names: readCertificateNames(nodes, daemons.roles, context),
      subjects: certificates.subjectsOf(clients),
      unissued: certificates.unissued(clients),
    },
  };
}

/**
 * Replaces members in the lists of the cluster's roles. Queries cache their results for each cluster object, so each step gets
 * its own shallow copy. Otherwise, a later query could return a member that has been replaced.
 */
function deriveDependentSettings(cluster: Cluster, context: LinkContext): void {
  deriveFeatureVariables({ ...cluster }, context);
  deriveConsumerOptions({ ...cluster });
}

/** A step reports only the symptom that it finds. These passes have all diagnostics and files, so they can name the cause. */
function refineDiagnostics(
  { files, includes, targets, findings }: LinkInput,
  declarations: Declarations,
  { nodes, context }: Infrastructure,
  { daemons }: Workloads,
): readonly Diagnostic[] {
  // Remedies come first, because the next two passes keep the advice that a remedy has given.
  const remedied = withRemedies(findings.diagnostics, files);
  const owners = { cluster: declarations.cluster, roles: daemons.roles };
  const placed = withMisplacedKeys(remedied, owners, nodes, declarations.clients, targets);
  const explained = withAmbiguities(placed, files, declarations, context.resolver);
  // The passes above add diagnostics, which must be filtered too.
  const independent = withoutFollowOnErrors(explained, files);
  // This can move an error to another file, so it follows the filter, which depends on where errors were found.
  return independent.map((diagnostic) => suggestAmend(diagnostic, files, includes));
}

/** The cluster's name, and the span for cluster-wide diagnostics (the first word, if no cluster is declared). */
function nameCluster(
  { cluster }: Declarations,
  files: readonly FileSyntax[],
  mainSource: Source,
  { report }: Findings,
): { readonly name: string; readonly span: Span } {
  if (cluster !== undefined) return { name: cluster.name?.text ?? "", span: cluster.name?.span ?? cluster.span };
  const firstDeclaration = files.find(({ span }) => span.source === mainSource)?.declarations[0];
  const start = firstDeclaration?.span.start ?? 0;
  const keyword = firstDeclaration === undefined ? "" : (/^[A-Za-z]*/.exec(mainSource.text.slice(start))?.[0] ?? "");
  const span: Span = { source: mainSource, start, end: start + keyword.length };
  report(diagnose(missingCluster, span, null));
  return { name: "", span };
}

/** Records the declarations that `$name`, `${name}` and `${cluster.name}` refer to. */
function recordUses(uses: Uses, { lets, cluster }: Declarations, { note }: Findings): void {
  for (const [name, spans] of uses) {
    const kind = name === "cluster.name" ? "cluster" : "let";
    const declaration = kind === "cluster" ? cluster : lets.get(name);
    const target = declaration?.name?.span;
    if (target === undefined) continue;
    for (const span of spans) note({ kind, span, target });
  }
}

/** Reports groups that have the same name as a node, and errors in unused groups. */
function checkGroups({ groups }: Declarations, { drafts }: Nodes, { selectors, report }: LinkContext): void {
  for (const [name, { name: nameSyntax, selector }] of groups) {
    const sameNameNode = drafts.get(name)?.node;
    if (nameSyntax !== undefined && sameNameNode !== undefined) {
      const related = [{ span: sameNameNode.span, message: `${name} is declared here` }];
      const words = { message: `group \`${name}\` has the same name as a node`, label: "already declared" };
      report(diagnose(duplicateName, nameSyntax.span, words, { related }));
    }
    // Resolving a selector reports its errors.
    if (selector !== undefined && !selectors.selections.has(selector)) selectors.select(selector);
  }
}

/** Reports errors in unused variables, by resolving each variable. A value that depends on a node can't be resolved here. */
function checkLets({ lets }: Declarations, files: readonly FileSyntax[], resolver: Resolver): void {
  // The fields that the nodes don't use can hold anything.
  const data = new Set(
    files.flatMap(({ declarations }) => declarations.filter(hasData).map((node) => resolver.definition(node.data))),
  );
  for (const [name, { name: nameSyntax, value }] of lets) {
    if (nameSyntax === undefined || value === undefined || resolver.dependsOnNode(value)) continue;
    const reference = { kind: "let-reference", name, span: nameSyntax.span } as const;
    if (data.has(resolver.definition(reference))) resolver.data(reference);
    else resolver.datum(reference, undefined);
  }
}
