// `textDocument/inlayHint`: derived values such as the quorum, node counts and units; in a generated file, where each value came from.
import { InlayHintRequest, type InlayHint } from "vscode-languageserver";
import type { Analysis } from "../../../compiler/analysis.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { isGlob } from "../../../compiler/link/names/glob.ts";
import { settingOf, type Member } from "../../../compiler/model/cluster.ts";
import { majority } from "../../../compiler/model/voters.ts";
import { isRole, type DeclarationSyntax, type SelectorSyntax } from "../../../compiler/syntax/syntax.ts";
import { isWithin, spanText, type Span } from "../../../compiler/text/source.ts";
import { roleOf } from "../block-context.ts";
import { originHints } from "../generated-lines.ts";
import { quantityOf } from "../hover/meaning.ts";
import { declaredNodes, namesIn, selectedNodes } from "../name-at.ts";
import { rangeOf, spanOf } from "../positions.ts";
import { declareRequest } from "../request.ts";
import { isOpenEnded } from "../../../compiler/link/nodes/selectors.ts";

export const inlayHint = declareRequest(
  InlayHintRequest.type,
  { inlayHintProvider: true },
  ({ textDocument: { uri }, range }, session): InlayHint[] => {
    const found = session.analyzedFile(uri);
    if (found === undefined) return originHints(uri, range, session);
    const { start, end } = spanOf(found.source, range);
    const shown = found.file.declarations.filter(({ span }) => span.start <= end && start <= span.end);
    return shown.flatMap((declaration) => [
      ...hintsOf(declaration, found.analysis),
      ...unitHints(declaration, found.analysis),
    ]);
  },
);

function hintAfter(span: Span, label: string, tooltip?: string): InlayHint {
  return { position: rangeOf(span).end, label, paddingLeft: true, ...(tooltip === undefined ? {} : { tooltip }) };
}

function hintsOf(declaration: DeclarationSyntax, analysis: Analysis): readonly InlayHint[] {
  if (declaration.kind === "node" && declaration.pattern !== undefined) {
    const { text, span } = declaration.pattern;
    const { cluster } = analysis;
    const names =
      cluster !== undefined && isGlob(text) ? declaredNodes(cluster, span).map(({ name }) => name) : namesIn(text);
    return names.length > 1 ? [countHint(names, span)] : [];
  }
  if (declaration.kind === "group" && declaration.selector !== undefined) {
    const names = selectedNodes(analysis, declaration.selector).map(({ name }) => name);
    return names.length === 0 ? [] : [countHint(names, declaration.selector.span)];
  }
  if (!isRole(declaration) || declaration.selector === undefined) return [];
  const role = roleOf(analysis, declaration);
  const after = declaration.selector.span;
  const [member] = role?.members ?? [];
  if (role === undefined || member === undefined) return [];
  if (role.kind === "ensemble") {
    const selected = new Set(selectedNodes(analysis, declaration.selector));
    const text = idsText(role.members.filter(({ node }) => selected.has(node)));
    const voters = role.members.filter(({ observer }) => !observer).length;
    // Without observers, the IDs show the number of voters.
    const quorum =
      voters < role.members.length
        ? [hintAfter(after, `${pluralize(voters, "voter")}, quorum ${majority(voters)}`)]
        : [];
    return [...quorum, hintAfter(after, text, `ZooKeeper IDs (myid): ${role.members.map(idOf).join(", ")}`)];
  }
  const count = isPlain(declaration.selector) ? [] : [hintAfter(after, `× ${role.members.length}`)];
  if (role.kind !== "masters") return count;
  const quorum = settingOf(member, "quorum");
  if (quorum?.origin.kind !== "derived") return count;
  return [...count, hintAfter(after, `quorum ${quorum.text}`, quorum.origin.how)];
}

/** The duration or size after a bare number, unless it differs between the nodes. */
function unitHints(declaration: DeclarationSyntax, analysis: Analysis): readonly InlayHint[] {
  const amounts = new Map<Span, Set<string | undefined>>();
  for (const member of roleOf(analysis, declaration)?.members ?? []) {
    for (const setting of member.settings.values()) {
      const { valueSpan: span, origin } = setting;
      if (span === undefined || origin.kind !== "written" || !isWithin(span, declaration.span)) continue;
      if (!/^[1-9]\d*$/.test(spanText(span))) continue;
      amounts.set(span, (amounts.get(span) ?? new Set()).add(quantityOf(setting, member)?.text));
    }
  }
  return [...amounts].flatMap(([span, [amount, ...others]]) =>
    amount === undefined || others.length > 0 ? [] : hintAfter(span, `= ${amount}`),
  );
}

/** Whether the number of nodes is obvious from the selector. */
function isPlain({ terms, except }: SelectorSyntax): boolean {
  return except.length === 0 && terms.every((term) => !isOpenEnded(term) && /\[|\d$/.test(term.text));
}

/** `ids 1–3`, or a list if they aren't consecutive. They are in the order of the selector. */
function idsText(members: readonly Member[]): string {
  const ids = members.flatMap(({ id }) => id ?? []);
  const [first = 0] = ids;
  const isRun = ids.length > 2 && ids.every((id, index) => id === first + index);
  const text = isRun ? `${first}–${ids.at(-1) ?? first}` : ids.join(", ");
  return ids.length === 1 ? `id ${text}` : `ids ${text}`;
}

function idOf({ node, id, observer }: Member): string {
  return `${node.name} ${id ?? "none"}${observer ? " (observer)" : ""}`;
}

function countHint(names: readonly string[], after: Span): InlayHint {
  const shown = names.length < 4 ? names.join(", ") : `${names[0] ?? ""} to ${names.at(-1) ?? ""}`;
  return hintAfter(after, `× ${names.length}`, `${pluralize(names.length, "node")}: ${shown}`);
}
