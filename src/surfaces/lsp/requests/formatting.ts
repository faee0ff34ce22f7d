// `textDocument/formatting` and `rangeFormatting`.
import {
  DocumentFormattingRequest,
  DocumentRangeFormattingRequest,
  LSPErrorCodes,
  ResponseError,
  type Range,
  type TextEdit,
} from "vscode-languageserver";
import { describe } from "../../../compiler/diagnostics/describe.ts";
import type { Problem } from "../../../compiler/syntax/problem.ts";
import { formatRange } from "../../../formatter/format.ts";
import { position } from "../../../compiler/text/line-column.ts";
import { spanOf } from "../positions.ts";
import { declareRequest } from "../request.ts";
import type { Session } from "../session.ts";

export const formatting = declareRequest(
  DocumentFormattingRequest.type,
  { documentFormattingProvider: true },
  ({ textDocument: { uri } }, session) => format(uri, undefined, session),
);

export const rangeFormatting = declareRequest(
  DocumentRangeFormattingRequest.type,
  { documentRangeFormattingProvider: true },
  ({ textDocument: { uri }, range }, session) => format(uri, range, session),
);

/** Throws an error that the editor shows if the file has syntax errors. */
function format(uri: string, range: Range | undefined, session: Session): TextEdit[] | null {
  const source = session.analyzedFile(uri)?.source;
  if (source === undefined) return null;
  const whole = { source, start: 0, end: source.text.length };
  const formatted = formatRange(source, range === undefined ? whole : spanOf(source, range));
  if ("edits" in formatted) {
    return formatted.edits.map(({ span, text }) => ({ range: session.range(span), newText: text }));
  }
  const [first] = formatted.diagnostics;
  const why = first === undefined ? "it cannot be parsed" : describe(first).message;
  const needsLine = first !== undefined && (first.data as Partial<Problem> | undefined)?.namesLine !== true;
  const where = needsLine ? ` in line ${position(source, first.span.start).line}` : "";
  throw new ResponseError(LSPErrorCodes.RequestFailed, `cannot format the file: ${why}${where}`);
}
