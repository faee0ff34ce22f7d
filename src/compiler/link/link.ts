// Links parsed cluster files: resolves names and values, and builds the cluster model.
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import type { Cluster } from "../model/cluster.ts";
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
import { createFirewallReader } from "./nodes/firewall.ts";
import { checkLabels } from "./nodes/labels.ts";
import { makeNodes, type Nodes } from "./nodes/nodes.ts";
import { createSelectors, type Selectors } from "./nodes/selectors.ts";
import { readSshSection } from "./nodes/ssh.ts";
import { withMisplacedKeys } from "./keys/misplaced.ts";
import { withRemedies } from "./remedies.ts";
import { deriveConsumerOptions } from "./roles/consumer-options.ts";
import { checkUnusedDeploymentSettings } from "./roles/deployment.ts";
import { deriveFeatureVariables } from "./roles/feature-variables.ts";
import { linkRoles } from "./roles/link-roles.ts";
import { reportOverridden } from "./roles/overridden.ts";
import { collectUses, findIdleNodes, reportUnused } from "./unused.ts";
import { withAmbiguities } from "./values/ambiguous.ts";
import { createCertificateReader } from "./values/certificate-files.ts";
import type { MissingSecret, SecretUse } from "./values/functions.ts";
import type { CompilerHost } from "./values/compiler-host.ts";
import { createResolver, type Resolver } from "./values/resolve.ts";
import { checkStrings } from "./values/pasted-text.ts";
import { applyAmendments, findAmendments, suggestAmend, type Amendments } from "./amend/amendments.ts";
import { inheritanceOf, type Inheritance } from "./amend/inheritance.ts";
import type { Includes } from "./includes.ts";

/** The main file and its included files, in include order. */
export interface ClusterFileSyntax {
  readonly files: readonly FileSyntax[];
  readonly mainSource: Source;
  /** Only `amend` and `drop` depend on it. */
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
  /** Reported separately from `diagnostics`. */
  readonly missingSecrets: readonly MissingSecret[];
  readonly secretUses: readonly SecretUse[];
  readonly includes: Includes;
  readonly amendments: Amendments;
  /** Undefined without amendments. */
  readonly inheritance: Inheritance | undefined;
}

/** Invalid input produces diagnostics, never an exception. */
export function link(
  { files, mainSource, includes = new Map() }: ClusterFileSyntax,
  targets: Targets,
  host: CompilerHost,
): Linked {
  const findings = collectFindings();
  const { report, note, diagnostics, references } = findings;

  const amendments = findAmendments(files, includes, report);
  const merged = applyAmendments(files, includes, amendments);
  const declarations = groupDeclarations(merged, targets, report);
  const { lets, groups } = declarations;
  const { name: clusterName, span: clusterSpan } = nameCluster(declarations, files, mainSource, findings);
  const uses = collectUses(files);
  recordUses(uses, declarations, findings);

  const resolver = createResolver(clusterName, declarations, host, findings);
  const clusterBlock = readClusterBlock(declarations.cluster?.block, resolver, report);
  const hasClients = declarations.clients.length > 0;
  const nodes = makeNodes(merged, {
    resolver,
    report,
    platformOf: (block, view) => platformOf(block, clusterBlock, view, targets, resolver, report),
    firewallOf: createFirewallReader(clusterBlock, { resolver, report, hasClients, uses }),
  });
  const selectors = createSelectors(nodes, groups, findings);
  const declared = { name: clusterName, span: clusterSpan, block: clusterBlock };
  const certificateSettings = readCertificateSettings(mainSource, host, { cluster: declared, resolver, report });
  const certificates = createCertificateReader(certificateSettings, host, report);
  const context: LinkContext = {
    targets,
    report,
    note,
    resolver,
    selectors,
    certificates,
    resolvePath: (path, from) => host.resolvePath?.(path, from) ?? path,
    cluster: declared,
    versions: host.versions ?? new Map(),
    precedence: new Map(),
  };
  const { selected, knownEnsembles, ...roles } = linkRoles(declarations, context);
  const { clients, hosts } = linkClients({
    ...context,
    declarations,
    nodes,
    roles: roles.roles,
    ensembles: knownEnsembles,
  });

  const idleNodes = findIdleNodes(nodes, new Set([...selected, ...hosts]), selectors.selections);
  reportUnused(declarations, nodes, roles, idleNodes, findings);
  reportOverridden(context);
  // Validate settings and declarations even if they are unused.
  const nodeBlocks = new Set([...nodes.drafts.values()].map(({ block }) => block));
  for (const block of [clusterBlock, ...nodeBlocks]) {
    checkVersions(block, targets, resolver, report);
    checkUnusedDeploymentSettings(block, diagnostics, context);
  }
  const owners = { cluster: declarations.cluster, roles: roles.roles };
  checkLabels(nodes, owners, uses, context);
  checkGroups(declarations, nodes, context);
  checkLets(declarations, resolver);
  for (const file of files) checkStrings(file, report);

  const cluster: Cluster = {
    name: clusterName,
    span: clusterSpan,
    nodes: [...nodes.drafts.values()].map(({ node }) => node),
    idleNodes,
    ...roles,
    clients,
    install: readInstall(clusterBlock, resolver, report),
    ssh: readSshSection(context),
    certificates: {
      ...certificateSettings,
      names: readCertificateNames(nodes, roles.roles, context),
      subjects: certificates.subjectsOf(clients),
      unissued: certificates.unissued(clients),
    },
  };
  // Queries cache their results for each cluster object, so steps that replace members get a copy.
  deriveFeatureVariables({ ...cluster }, context);
  deriveConsumerOptions({ ...cluster });
  const placed = withMisplacedKeys(withRemedies(diagnostics, files), owners, nodes, declarations.clients, targets);
  const explained = withAmbiguities(placed, files, declarations, resolver);
  return {
    cluster: declarations.cluster === undefined ? undefined : cluster,
    diagnostics: withoutFollowOnErrors(explained, files).map((each) => suggestAmend(each, files, includes)),
    errors: diagnostics.filter(({ code }) => code.severity === "error"),
    references,
    selections: selectors.selections,
    lets: [...lets.keys()],
    missingSecrets: [...resolver.missingSecrets(), ...certificates.missingSecrets()],
    secretUses: [...resolver.secretUses(), ...certificates.secretUses()],
    includes,
    amendments,
    inheritance: inheritanceOf(files, includes, amendments),
  };
}

/** The cluster's name, and the span for cluster-wide diagnostics (the first word, if no cluster is declared). */
function nameCluster(
  { cluster }: Declarations,
  files: readonly FileSyntax[],
  source: Source,
  { report }: Findings,
): { readonly name: string; readonly span: Span } {
  if (cluster !== undefined) return { name: cluster.name?.text ?? "", span: cluster.name?.span ?? cluster.span };
  const first = files.find(({ span }) => span.source === source)?.declarations[0];
  const start = first?.span.start ?? 0;
  const word = first === undefined ? "" : (/^[A-Za-z]*/.exec(source.text.slice(start))?.[0] ?? "");
  const span = { source, start, end: start + word.length };
  report(diagnose(missingCluster, span, null));
  return { name: "", span };
}

/** Records the targets of `$name`, `${name}` and `${cluster.name}`. */
function recordUses(
  uses: ReadonlyMap<string, readonly Span[]>,
  { lets, cluster }: Declarations,
  { note }: Findings,
): void {
  for (const [name, spans] of uses) {
    const kind = name === "cluster.name" ? "cluster" : "let";
    const target = (kind === "cluster" ? cluster : lets.get(name))?.name?.span;
    if (target !== undefined) for (const span of spans) note({ kind, span, target });
  }
}

/** Reports groups that have the same name as a node, and errors in unused groups. */
function checkGroups({ groups }: Declarations, { drafts }: Nodes, { selectors, report }: LinkContext): void {
  for (const [name, { name: word, selector }] of groups) {
    const sameNameNode = drafts.get(name)?.node;
    if (word !== undefined && sameNameNode !== undefined) {
      const related = [{ span: sameNameNode.span, message: `${name} is declared here` }];
      const words = { message: `group \`${name}\` has the same name as a node`, label: "already declared" };
      report(diagnose(duplicateName, word.span, words, { related }));
    }
    if (selector !== undefined && !selectors.selections.has(selector)) selectors.select(selector);
  }
}

/** Reports errors in unused variables. */
function checkLets({ lets }: Declarations, resolver: Resolver): void {
  for (const [name, { name: word, value }] of lets) {
    if (word === undefined || value === undefined || resolver.dependsOnNode(value)) continue;
    resolver.datum({ kind: "let-reference", name, span: word.span }, undefined);
  }
}
