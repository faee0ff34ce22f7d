// `textDocument/foldingRange`: folds blocks, multi-line values, comments and regions.
import { FoldingRangeKind, FoldingRangeRequest, type FoldingRange } from "vscode-languageserver";
import type { FileSyntax } from "../../../compiler/syntax/syntax.ts";
import { visit } from "../../../compiler/syntax/walk.ts";
import { cover, spanText, type Span } from "../../../compiler/text/source.ts";
import { declareRequest } from "../request.ts";
import type { Session } from "../session.ts";

const folded: ReadonlySet<string> = new Set(["block", "list", "map", "string"]);

export const foldingRange = declareRequest(
  FoldingRangeRequest.type,
  { foldingRangeProvider: true },
  ({ textDocument: { uri } }, session): FoldingRange[] => {
    const found = session.analyzedFile(uri);
    if (found === undefined) return [];
    const ranges: FoldingRange[] = [];
    visit(found.file, (syntax) => {
      if (folded.has(syntax.kind)) ranges.push(...foldOf(syntax.span, session, undefined));
    });
    for (const span of commentRuns(found.file)) ranges.push(...foldOf(span, session, FoldingRangeKind.Comment));
    for (const span of regions(found.file)) ranges.push(...foldOf(span, session, FoldingRangeKind.Region));
    return ranges;
  },
);

function foldOf(span: Span, session: Session, kind: FoldingRangeKind | undefined): FoldingRange[] {
  const { start, end } = session.range(span);
  // Editors that fold whole lines should still show the closing bracket.
  const closes = /[}\])]$/.test(span.source.text.slice(span.start, span.end));
  const endLine = session.client.lineFoldingOnly && closes ? end.line - 1 : end.line;
  if (endLine <= start.line) return [];
  const characters = session.client.lineFoldingOnly
    ? {}
    : { startCharacter: start.character + (closes ? 1 : 0), endCharacter: end.character - (closes ? 1 : 0) };
  return [{ startLine: start.line, endLine, ...characters, ...(kind === undefined ? {} : { kind }) }];
}

/** Regions from `# region` to `# endregion`, which can be nested. */
function regions({ comments }: FileSyntax): readonly Span[] {
  const open: Span[] = [];
  return comments.flatMap(({ span }) => {
    const [, end, word] = /^(?:#|\/\/|\/\*)\s*#?(end)?(region)\b/.exec(spanText(span)) ?? [];
    if (word === undefined) return [];
    if (end === undefined) {
      open.push(span);
      return [];
    }
    const first = open.pop();
    return first === undefined ? [] : [cover(first, span)];
  });
}

/** Comments on consecutive lines. */
function commentRuns({ comments, span: { source } }: FileSyntax): readonly Span[] {
  const runs: Span[] = [];
  for (const { span } of comments) {
    const run = runs.at(-1);
    if (run !== undefined && /^\r?\n?[ \t]*$/.test(source.text.slice(run.end, span.start)))
      runs[runs.length - 1] = cover(run, span);
    else runs.push(span);
  }
  return runs;
}
