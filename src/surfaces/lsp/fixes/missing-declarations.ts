// Fixes that declare a missing cluster, node, ensemble or masters.
import { basename } from "node:path";
import type { Analysis } from "../../../compiler/analysis.ts";
import { currentVersion } from "../../../compiler/checks/versions/lifecycle.ts";
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import {
  emptySelector,
  ensembleMissing,
  mastersMissing,
  missingCluster,
  unknownName,
  selectorUnmatched,
} from "../../../compiler/link/codes.ts";
import { collapseRanges } from "../../../compiler/link/names/collapse-ranges.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import { isGlob } from "../../../compiler/link/names/glob.ts";
import { nameFault } from "../../../compiler/link/names/legal-name.ts";
import { expandPattern, patternSize } from "../../../compiler/link/names/patterns.ts";
import { isRole, type DeclarationSyntax, type FileSyntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { isWithin, lastBefore, spanText } from "../../../compiler/text/source.ts";
import { commentsAround } from "../hover/comments.ts";
import type { AnalyzedFile } from "../session.ts";
import { declarationsOf } from "../suggest/declared-names.ts";

/** The usual order of a file. */
const order: readonly DeclarationSyntax["kind"][] = [
  "cluster",
  "node",
  "group",
  "ensemble",
  "masters",
  "agents",
  "framework",
  "client",
];

interface Missing {
  readonly kind: DeclarationSyntax["kind"];
  /** A line that ends with a space, as in `node m1 at `, lacks a value that only the user has. */
  readonly lines: readonly string[];
  readonly otherEdit?: Edit;
}

/** If several clusters share the file, the declaration goes into the main file of the cluster that lacks it. */
export function declareMissing(diagnostic: Diagnostic, own: AnalyzedFile, isShared: boolean): readonly Fix[] {
  const { analysis } = own;
  const file = (isShared ? analysis.files[0] : undefined) ?? own.file;
  return findMissing(diagnostic, own).map(({ kind, lines, otherEdit }): Fix => ({
    title: `Declare ${lines.map((line) => `\`${line.replace(/ $/, " …")}\``).join(", ")}`,
    edits: [insert(kind, lines, file, analysis), ...(otherEdit === undefined ? [] : [otherEdit])],
    // A new cluster block lacks `os`.
    ...((kind === "cluster" || lines.some((line) => line.endsWith(" "))) && { isUnfinished: true }),
  }));
}

function findMissing(diagnostic: Diagnostic, own: AnalyzedFile): readonly Missing[] {
  const { analysis, source } = own;
  const { what, names = [] } = (diagnostic.data ?? {}) as { readonly what?: string; readonly names?: string[] };
  const isDeclared = (kind: string): boolean => declarationsOf(analysis).some((each) => each.kind === kind);
  const term = spanText(withoutQuotes(diagnostic.span));
  switch (diagnostic.code.code) {
    case missingCluster.code: {
      const name = basename(source.name, ".mesos");
      return [{ kind: "cluster", lines: [`cluster ${name !== "cluster" && isName(name) ? name : "main"} {}`] }];
    }
    case ensembleMissing.code:
      // The code also stands for a choice among several ensembles.
      return isDeclared("ensemble") ? [] : roles("ensemble", "ensemble main", analysis);
    case mastersMissing.code:
      return isDeclared("masters") ? [] : roles("masters", "masters", analysis);
    case unknownName.code:
      if (!names.every(isName)) return [];
      if (what === "ensemble") return roles("ensemble", `ensemble ${names.join()}`, analysis);
      if (what !== "node or group" || !addsNodes(diagnostic, own)) return [];
      // Of `m[1..5]`, only `m[4..5]` may be missing.
      return [nodes(patternSize(term) === names.length ? [term] : collapseRanges(names.map((name) => [name])).flat())];
    case emptySelector.code:
    case selectorUnmatched.code:
      if (!isGlob(term)) return firstNodes(diagnostic, own);
      return addsNodes(diagnostic, own) ? nodesMatching(term) : [];
    case "syntax-error":
      return firstNodes(diagnostic, own);
    default:
      return [];
  }
}

function isName(name: string): boolean {
  return nameFault(name) === undefined;
}

/** The masters and the only ensemble usually share their nodes. */
function roles(kind: "ensemble" | "masters", head: string, analysis: Analysis): readonly Missing[] {
  const [partner, ...others] = declarationsOf(analysis).filter(
    (each) => each.kind === "ensemble" || each.kind === "masters",
  );
  const usual = others.length === 0 && partner?.kind !== kind ? partner?.selector : undefined;
  const blocks = kind === "ensemble" ? ["", ...tarballBlock(analysis)] : [""];
  const endings = usual === undefined ? [] : blocks.map((block) => spanText(usual.span) + block);
  return [...endings, ""].map((ending) => ({ kind, lines: [`${head} on ${ending}`] }));
}

/** Where the operating system's package is unsafe, an ensemble without a block is an error, so only this variant is offered. */
function tarballBlock({ targets }: Analysis): readonly string[] {
  const target = targets.daemons.values().find(({ role }) => role === "ensemble");
  const version = target && currentVersion(target);
  return version === undefined ? [] : [` { packaging = tarball  version = ${version} }`];
}

/** Without `at`, a node's name is its address, so an invented name would compile. */
function nodes(patterns: readonly string[]): Missing {
  return { kind: "node", lines: patterns.map((pattern) => `node ${pattern} at `) };
}

/** A new node is of no use after `except`, for a label, for the pattern before `from`, or in an override, which selects among the nodes of its role. */
function addsNodes({ span }: Diagnostic, { file }: AnalyzedFile): boolean {
  return !syntaxAt(file, span.start).some(
    (each) =>
      ["narrowing", "label", "node"].includes(each.kind) ||
      (each.kind === "selector" && each.except.some((term) => isWithin(span, term.span))),
  );
}

/** `zk*` becomes `zk[1..3]`, `r*-n?` becomes `r1-n[1..3]`, and `*` becomes `n[1..3]`. */
function nodesMatching(glob: string): readonly Missing[] {
  const pattern = glob
    .replace(/^\*/, "n*")
    .replace(/[*?](?=[^*?]*$)/, "[1..3]")
    .replaceAll(/[*?]/g, "1");
  const expansion = expandPattern(pattern);
  return "names" in expansion && expansion.names.every(isName) ? [nodes([pattern])] : [];
}

/** For `masters` or `masters on` in a cluster without nodes, declares three nodes and selects them. */
function firstNodes({ span }: Diagnostic, { analysis, file, source }: AnalyzedFile): readonly Missing[] {
  // Text that couldn't be read may declare nodes.
  const mayHaveNodes = ({ isIncomplete, declarations }: FileSyntax): boolean =>
    isIncomplete === true || declarations.some(({ kind }) => ["node", "include", "unknown-declaration"].includes(kind));
  if (analysis.files.some(mayHaveNodes)) return [];
  const role = lastBefore(span.start, file.declarations);
  if (role === undefined || !isRole(role) || (role.selector?.terms.length ?? 0) > 0) return [];
  const head = source.text.slice(role.span.start, role.block?.span.start ?? role.span.end).trimEnd();
  const end = role.span.start + head.length;
  const isNamed = role.kind === "ensemble" ? role.name : role.kind === "framework" ? role.target : role;
  if (isNamed === undefined || span.start > end || !/^[\w\s.-]+$/.test(head)) return [];
  const pattern = `${role.kind === "ensemble" ? "zk" : role.kind.charAt(0)}[1..3]`;
  const text = /\son$/.test(head) ? ` ${pattern}` : ` on ${pattern}`;
  return [{ ...nodes([pattern]), otherEdit: { span: { source, start: end, end }, text } }];
}

/**
 * Inserts after the last declaration of the same kind, because the order of nodes and ensembles decides server IDs and service
 * names. Otherwise, follows the usual order. Comments stay with their declarations.
 */
function insert(kind: Missing["kind"], lines: readonly string[], file: FileSyntax, analysis: Analysis): Edit {
  const { declarations } = file;
  const { source } = file.span;
  const lineBreak = source.text.includes("\r\n") ? "\r\n" : "\n";
  const text = lines.join(lineBreak);
  const spansOf = (declaration: DeclarationSyntax) =>
    [declaration, ...commentsAround(declaration, analysis)].map(({ span }) => span);
  const at = (start: number, inserted: string): Edit => ({ span: { source, start, end: start }, text: inserted });

  const sibling = declarations.findLast((each) => each.kind === kind);
  const next = declarations.find((each) => kind === "cluster" || order.indexOf(each.kind) > order.indexOf(kind));
  if (sibling === undefined && next !== undefined)
    return at(Math.min(...spansOf(next).map(({ start }) => start)), text + lineBreak);
  const previous = sibling ?? declarations.at(-1);
  if (previous === undefined)
    return at(source.text.length, (/\S[ \t]*$/.test(source.text) ? lineBreak : "") + text + lineBreak);
  const end = Math.max(...spansOf(previous).map((span) => span.end));
  return at(end, lineBreak + text + (/^[ \t]*\S/.test(source.text.slice(end)) ? lineBreak : ""));
}
