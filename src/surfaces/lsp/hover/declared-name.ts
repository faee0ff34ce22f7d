// Builds the hover for the name of a node, group, role, client or `let`, and for an interpolation such as `${node.rack}`.
import { declarationAround } from "../../../compiler/link/amend/heads.ts";
import type { Cluster, Node } from "../../../compiler/model/cluster.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import type { DeclarationSyntax, LetSyntax, WordSyntax } from "../../../compiler/syntax/syntax.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import { clientOf, roleOf, type BlockContext } from "../block-context.ts";
import {
  clientCard,
  clusterCard,
  inlineCode,
  nodesCard,
  paragraphs,
  roleCard,
  type HoverText,
} from "./cluster-cards.ts";
import { formatPosition } from "../../../compiler/generate/describe-origin.ts";
import { changedBy } from "../amended-items.ts";
import { nodeValue } from "../evaluate.ts";
import { commentOn } from "./comments.ts";
import { clientSettingsText } from "./connections.ts";
import { evaluatedText } from "./evaluated.ts";
import { meaningOf } from "./meaning.ts";
import type { NameUse } from "../more-references.ts";
import { declaredNodes, namesIn, referencesAt, selectedNodes, termMatcher } from "../name-at.ts";
import type { FilePosition } from "../session.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { codeBlock, codeSpan, prose } from "../../../support/markdown.ts";
import { labelTermIn } from "../labels.ts";

const maxListed = 10;
const surroundingQuotes = /^"|"$/g;

export function hoverName(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { declaration, path, leaf } = context;
  const { analysis, offset, source } = position;
  const { cluster } = analysis;
  const term = labelTermIn(path);
  if (term !== undefined) return hoverSelectorTerm(position, term);
  if (leaf.kind === "word" && path.at(-2)?.kind === "selector") return hoverSelectorTerm(position, leaf);
  if (declaration.kind === "node" && leaf === declaration.pattern && cluster !== undefined)
    return { text: nodesCard(leaf.text, declaredNodes(cluster, leaf.span), cluster), span: leaf.span };
  const isAddress = "addresses" in declaration && declaration.addresses.some((address) => address === leaf);
  if (isAddress && leaf.kind !== "let-reference") return hoverAddress(position, context);

  const [reference] = referencesAt(analysis, source, offset);
  return (
    hoverDeclaration(position, context, reference) ??
    hoverNodeReference(position, reference) ??
    hoverInterpolation(position, context)
  );
}

function hoverSelectorTerm({ analysis }: FilePosition, term: WordSyntax): HoverText | undefined {
  const nodes = selectedNodes(analysis, term);
  if (nodes.length === 0 || analysis.cluster === undefined)
    return term.label === undefined ? hoverPattern(term.text, term.span, "names") : undefined;
  return { text: nodesCard(term.text, nodes, analysis.cluster), span: term.span };
}

function hoverAddress(position: FilePosition, { leaf }: BlockContext): HoverText | undefined {
  // A client can name the cluster's nodes instead of addresses.
  if (leaf.kind === "word" && position.analysis.selections.has(leaf)) return hoverSelectorTerm(position, leaf);
  return hoverPattern(spanText(leaf.span).replace(surroundingQuotes, ""), leaf.span, "addresses");
}

/** Lists the expansion of a pattern such as `10.0.0.[1..3]`. */
function hoverPattern(pattern: string, span: Span, nouns: "names" | "addresses"): HoverText | undefined {
  const names = namesIn(pattern);
  if (names.length < 2) return undefined;
  const shown = names.length > maxListed ? [...names.slice(0, maxListed - 1), "…", names.at(-1)] : names;
  return { text: `**${codeSpan(pattern)}** · ${names.length} ${nouns}\n\n${prose(shown.join(", "))}`, span };
}

/** Describes the declaration that the name at the cursor belongs to, or refers to. */
function hoverDeclaration(
  position: FilePosition,
  context: BlockContext,
  reference: NameUse | undefined,
): HoverText | undefined {
  const { analysis } = position;
  const declaration = isDeclaredName(context) ? context.declaration : resolveReference(reference, analysis);
  if (declaration === undefined) return undefined;
  const { span } = reference ?? context.leaf;
  if (declaration.kind === "let")
    return { text: paragraphs(describeLet(position, declaration), meaningOf(position, context)), span };
  const text = describeDeclaration(declaration, analysis);
  return text === undefined ? undefined : { text: paragraphs(text, commentOn(declaration, analysis)), span };
}

/** In `framework marathon as big`, both `marathon` and `big` count. */
function isDeclaredName({ declaration, leaf }: BlockContext): boolean {
  if ("name" in declaration && declaration.name === leaf) return true;
  return "target" in declaration && declaration.target === leaf;
}

function resolveReference(reference: NameUse | undefined, { files }: Analysis): DeclarationSyntax | undefined {
  // `${cluster.name}` is left to `hoverInterpolation`, and a user has no declaration of its own.
  if (reference === undefined || reference.kind === "cluster" || reference.kind === "user") return undefined;
  return declarationAround(reference.target, files);
}

export function describeDeclaration(declaration: DeclarationSyntax, analysis: Analysis): string | undefined {
  const { cluster } = analysis;
  if (cluster === undefined) return undefined;
  if (declaration.kind === "cluster") return clusterCard(cluster);
  if (declaration.kind === "group" && declaration.selector !== undefined) {
    const nodes = selectedNodes(analysis, declaration.selector);
    return nodes.length === 0 ? undefined : nodesCard(spanText(declaration.selector.span), nodes, cluster);
  }
  const client = clientOf(analysis, declaration);
  if (client !== undefined) return paragraphs(clientCard(client), clientSettingsText(client, cluster));
  const role = roleOf(analysis, declaration);
  return role && roleCard(role);
}

const referenceOrJsonCall = /\$|\bjson\s*\(/;

/** Shows the declaration, its comment and any override. The result is shown only if the value has to be computed. */
function describeLet(position: FilePosition, declaration: LetSyntax): string {
  const { analysis } = position;
  const { name, value, span } = declaration;
  const parts = [codeBlock(maskPasswords(spanText(span)), "mesos"), commentOn(declaration, analysis)];
  const showValue = (written: Span): string => inlineCode(spanText(written), name?.text);

  const original = changedBy(analysis, declaration).at(-1);
  if (original?.kind === "let" && original.value !== undefined)
    parts.push(`Overrides ${showValue(original.value.span)} from ${codeSpan(formatPosition(original.value.span))}.`);

  const editorValue = name && analysis.definitions.get(name.text);
  if (editorValue !== undefined)
    parts.push(`Overridden by the editor setting \`mesosc.definitions\`: ${showValue(editorValue.span)}`);
  else if (value !== undefined && referenceOrJsonCall.test(spanText(value.span)))
    parts.push(evaluatedText(position, value, name?.text));
  return paragraphs(...parts);
}

/** Describes the nodes that are named outside a selector, as in `ids = { m1: 4 }`. */
function hoverNodeReference(
  { analysis: { cluster } }: FilePosition,
  reference: NameUse | undefined,
): HoverText | undefined {
  if (reference?.kind !== "node" || cluster === undefined) return undefined;
  const term = spanText(reference.span);
  const matches = termMatcher(term);
  const nodes = cluster.nodes.filter(({ name }) => matches(name));
  return nodes.length === 0 ? undefined : { text: nodesCard(term, nodes, cluster), span: reference.span };
}

/** Shows the value of `${cluster.name}`, or that of `${node.…}` on each node. */
function hoverInterpolation({ analysis }: FilePosition, context: BlockContext): HoverText | undefined {
  const { cluster } = analysis;
  if (context.leaf.kind !== "interpolation" || cluster === undefined) return undefined;
  const { path, span } = context.leaf;
  if (path === "cluster.name") return { text: `cluster name: ${codeSpan(cluster.name)}`, span };
  if (!path.startsWith("node.")) return undefined;

  const key = path.slice("node.".length);
  const { title, nodes } = findBlockNodes(analysis, context, cluster);
  const lines = nodes.slice(0, maxListed).flatMap((node) => {
    const value = nodeValue(node, key);
    return value === undefined ? [] : [`- ${node.name}: ${inlineCode(value)}`];
  });
  if (nodes.length > maxListed) lines.push(`- … and ${nodes.length - maxListed} more nodes`);
  return { text: `**${codeSpan(`\${${path}}`)}** on ${title}\n\n${lines.join("\n")}`, span };
}

/** Finds the nodes that the innermost block around the cursor applies to. */
function findBlockNodes(
  analysis: Analysis,
  { declaration, narrowing }: BlockContext,
  cluster: Cluster,
): { readonly title: string; readonly nodes: readonly Node[] } {
  if (narrowing?.selector !== undefined) {
    const nodes = selectedNodes(analysis, narrowing.selector);
    if (nodes.length > 0) return { title: `the nodes of ${prose(spanText(narrowing.selector.span))}`, nodes };
  }
  const role = roleOf(analysis, declaration);
  if (role !== undefined)
    return { title: `the nodes of ${roleTitle(role)}`, nodes: role.members.map(({ node }) => node) };
  if (declaration.kind === "node" && declaration.pattern !== undefined) {
    const { text, span } = declaration.pattern;
    return { title: `the nodes of ${prose(text)}`, nodes: declaredNodes(cluster, span) };
  }
  return { title: "each node", nodes: cluster.nodes };
}
