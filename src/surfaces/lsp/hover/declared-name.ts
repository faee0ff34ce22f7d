// Hovers for names of nodes, groups, roles, clients and lets, and for `${…}`.
import { declarationAround } from "../../../compiler/link/amend/heads.ts";
import type { Cluster, Node } from "../../../compiler/model/cluster.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import type { DeclarationSyntax, LetSyntax, WordSyntax } from "../../../compiler/syntax/syntax.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import { clientOf, roleOf, type BlockContext } from "../block-context.ts";
import { clientCard, clusterCard, inlineCode, nodesCard, roleCard, type HoverText } from "./cluster-cards.ts";
import { declaredNodes, namesIn, referencesAt, selectedNodes, termMatcher } from "../name-at.ts";
import type { FilePosition } from "../session.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";

export function hoverName(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { declaration, path, leaf } = context;
  const { analysis, offset, source } = position;
  const { cluster } = analysis;
  if (leaf.kind === "word" && path.at(-2)?.kind === "selector") return hoverTerm(position, leaf);
  if (declaration.kind === "node" && leaf === declaration.pattern && cluster !== undefined) {
    return { text: nodesCard(leaf.text, declaredNodes(cluster, leaf.span), cluster), span: leaf.span };
  }
  const isAddress = "addresses" in declaration && declaration.addresses.some((address) => address === leaf);
  if (isAddress && leaf.kind !== "let-reference") {
    if (leaf.kind === "word" && analysis.selections.has(leaf)) return hoverTerm(position, leaf);
    return hoverPattern(spanText(leaf.span).replace(/^"|"$/g, ""), leaf.span, "addresses");
  }
  const isName = [
    "name" in declaration ? declaration.name : undefined,
    "target" in declaration ? declaration.target : undefined,
  ].some((name) => name === leaf);
  const [reference] = referencesAt(analysis, source, offset);
  // `${cluster.name}` is handled as an interpolation below, like node settings.
  const target =
    reference === undefined || reference.kind === "cluster" || reference.kind === "user" ? undefined : reference.target;
  const declared = isName ? declaration : target && declarationAround(target, analysis.files);
  const span = reference?.span ?? leaf.span;
  const text = declared && declarationCard(declared, analysis);
  if (text !== undefined) return { text, span };
  const named = reference?.kind === "node" && cluster !== undefined ? nodesNamed(spanText(span), cluster) : [];
  if (named.length > 0 && cluster !== undefined) return { text: nodesCard(spanText(span), named, cluster), span };
  return leaf.kind === "interpolation" ? hoverInterpolation(position, leaf.path, leaf.span, context) : undefined;
}

function declarationCard(declaration: DeclarationSyntax, analysis: Analysis): string | undefined {
  const { cluster } = analysis;
  if (declaration.kind === "let") return letCard(analysis, declaration);
  if (cluster === undefined) return undefined;
  if (declaration.kind === "cluster") return clusterCard(cluster);
  if (declaration.kind === "group" && declaration.selector !== undefined) {
    const nodes = selectedNodes(analysis, declaration.selector);
    return nodes.length === 0 ? undefined : nodesCard(spanText(declaration.selector.span), nodes, cluster);
  }
  const client = clientOf(analysis, declaration);
  if (client !== undefined) return clientCard(client);
  const role = roleOf(analysis, declaration);
  return role && roleCard(role);
}

function nodesNamed(text: string, { nodes }: Cluster): readonly Node[] {
  const selects = termMatcher(text);
  return nodes.filter(({ name }) => selects(name));
}

/** The declaration, and the value from the editor's settings if there is one. */
function letCard({ definitions }: Analysis, { name, span }: LetSyntax): string {
  const written = `\`\`\`mesos\n${maskPasswords(spanText(span))}\n\`\`\``;
  const given = name === undefined ? undefined : definitions.get(name.text);
  if (given === undefined) return written;
  const text = inlineCode(spanText(given.span), name?.text);
  return `${written}\n\nOverridden by the editor setting \`mesosc.definitions\`: ${text}`;
}

function hoverInterpolation(
  position: FilePosition,
  path: string,
  span: Span,
  context: BlockContext,
): HoverText | undefined {
  const { cluster } = position.analysis;
  if (cluster === undefined) return undefined;
  if (path === "cluster.name") return { text: `cluster name: \`${cluster.name}\``, span };
  const key = path.replace(/^node\./, "");
  if (key === path) return undefined;
  const { title, nodes } = nodesOf(position, context, cluster);
  const values = nodes.slice(0, maxNamed).flatMap((node) => {
    const value = nodeValue(node, key);
    return value === undefined ? [] : [`- ${node.name}: ${inlineCode(value)}`];
  });
  const rest = nodes.length - maxNamed;
  const lines = [...values, ...(rest > 0 ? [`- … and ${rest} more nodes`] : [])];
  return { text: [`**\`\${${path}}\`** on ${title}`, lines.join("\n")].join("\n\n"), span };
}

/** The nodes that the block around the cursor applies to. */
function nodesOf({ analysis }: FilePosition, { declaration, narrowing }: BlockContext, cluster: Cluster) {
  const selected = narrowing?.selector === undefined ? [] : selectedNodes(analysis, narrowing.selector);
  if (narrowing?.selector !== undefined && selected.length > 0) {
    return { title: `the nodes of ${spanText(narrowing.selector.span)}`, nodes: selected };
  }
  const role = roleOf(analysis, declaration);
  if (role !== undefined)
    return { title: `the nodes of ${roleTitle(role)}`, nodes: role.members.map(({ node }) => node) };
  if (declaration.kind === "node" && declaration.pattern !== undefined) {
    const { text, span } = declaration.pattern;
    return { title: `the nodes of ${text}`, nodes: declaredNodes(cluster, span) };
  }
  return { title: "each node", nodes: cluster.nodes };
}

const maxNamed = 10;

function nodeValue(node: Node, key: string): string | undefined {
  if (key === "name") return node.name;
  if (key === "address") return node.address?.text;
  if (key === "os") return node.platform.name;
  return node.settings.get(key)?.text;
}

function hoverTerm({ analysis }: FilePosition, term: WordSyntax): HoverText | undefined {
  const nodes = selectedNodes(analysis, term);
  if (nodes.length === 0 || analysis.cluster === undefined) return hoverPattern(term.text, term.span, "names");
  return { text: nodesCard(term.text, nodes, analysis.cluster), span: term.span };
}

function hoverPattern(pattern: string, span: Span, nouns: "names" | "addresses"): HoverText | undefined {
  const names = namesIn(pattern);
  if (names.length < 2) return undefined;
  const shown = names.length > maxNamed ? [...names.slice(0, maxNamed - 1), "…", names.at(-1)] : names;
  return { text: `**\`${pattern}\`** · ${names.length} ${nouns}\n\n${shown.join(", ")}`, span };
}
