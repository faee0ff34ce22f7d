// Maps diagnostics to the roles and nodes where the picture marks them.
import type { Analysis } from "../../compiler/analysis.ts";
import type { Diagnostic, Severity } from "../../compiler/diagnostics/code.ts";
import { describe, type Description } from "../../compiler/diagnostics/describe.ts";
import { rankByHarm } from "../../compiler/diagnostics/notices.ts";
import type { Client } from "../../compiler/model/clients/client.ts";
import type { Cluster, Member, Node, Role } from "../../compiler/model/cluster.ts";
import { isWithin, type Span } from "../../compiler/text/source.ts";

export interface DiagramFinding extends Description {
  /** The number on its badges in the picture. */
  readonly number: number;
  readonly why: string;
  readonly span: Span;
  readonly role: Role | undefined;
  readonly client?: Client | undefined;
  /** Undefined if the finding applies to the whole role, or to no node. */
  readonly nodes: ReadonlySet<Node> | undefined;
}

const severities: readonly Severity[] = ["error", "warning", "information"];
const maxFindings = 20;

/** The most harmful findings, up to `maxFindings`, and the number of the others. */
export function findingsOf(
  { diagnostics, files }: Analysis,
  cluster: Cluster,
): { readonly findings: readonly DiagramFinding[]; readonly more: number } {
  const declarations = files.flatMap((file) => file.declarations.map(({ span }) => span));
  const { inFull, versions } = rankByHarm(diagnostics);
  const all = severities.flatMap((severity) => inFull.filter(({ code }) => code.severity === severity));
  if (versions !== undefined) all.push(versions);
  const findings = all.slice(0, maxFindings).map((diagnostic, index) => ({
    ...describe(diagnostic),
    number: index + 1,
    why: diagnostic.code.why,
    span: diagnostic.span,
    // The versions can belong to several roles.
    ...(diagnostic === versions ? { role: undefined, nodes: undefined } : subjectOf(diagnostic, cluster, declarations)),
  }));
  return { findings, more: all.length - findings.length };
}

function subjectOf(
  diagnostic: Diagnostic,
  cluster: Cluster,
  declarations: readonly Span[],
): Pick<DiagramFinding, "role" | "client" | "nodes"> {
  const { span } = diagnostic;
  const named = namedNodes(diagnostic, cluster);
  const role = cluster.roles.find(({ syntax }) => isWithin(span, syntax.span));
  if (role !== undefined) {
    const members = role.members.filter((member) =>
      named.size > 0 ? named.has(member.node) : spansOf(member).some((each) => overlap(each, span)),
    );
    const isPart = members.length > 0 && (members.length < role.members.length || members.length === 1);
    return { role, nodes: isPart ? new Set(members.map(({ node }) => node)) : undefined };
  }
  const declaration = declarations.find((each) => isWithin(span, each));
  const client = cluster.clients.find((each) => declaration !== undefined && isWithin(each.span, declaration));
  if (client !== undefined) return { role, client, nodes: undefined };
  if (named.size > 0) return { role, nodes: named };
  const nodes = cluster.nodes.filter((node) =>
    declaration === undefined ? isInEntry(span, node) : isWithin(node.span, declaration),
  );
  return { role, nodes: nodes.length === 0 ? undefined : new Set(nodes) };
}

/** Whether a span is the key, the address or a label of a node in a JSON file. */
function isInEntry(span: Span, { entry, address, settings }: Node): boolean {
  const own = [entry, address?.span, ...Array.from(settings.values(), (label) => label.span)];
  return own.some((each) => each !== undefined && overlap(each, span));
}

/** The nodes that a diagnostic's data names, if any. */
function namedNodes({ data }: Diagnostic, { nodes }: Cluster): ReadonlySet<Node> {
  const { node, nodes: several } = (data ?? {}) as { readonly node?: unknown; readonly nodes?: unknown };
  const names = new Set<unknown>(Array.isArray(several) ? several : [node]);
  return new Set(nodes.filter(({ name }) => names.has(name)));
}

/** The source spans of a member's selector and settings. */
function spansOf({ span, settings }: Member): readonly Span[] {
  return [span, ...settings.values().flatMap(({ keySpan, valueSpan }) => [keySpan ?? span, valueSpan ?? span])];
}

function overlap(one: Span, other: Span): boolean {
  return one.source === other.source && one.start < other.end && other.start < one.end;
}
