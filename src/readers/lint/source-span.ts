// Converts a position in the text that a reader saw to a span in the user's file.
// Readers see a file without carriage returns, invisible characters and template tags, but with the same lines.
import { partOf, spanText, type Source, type Span } from "../../compiler/text/source.ts";
import { memoizeByText } from "../../support/memoize.ts";
import { traceBack, type Position } from "../hosts/syntax/trace-back.ts";
import { decoded, fromFile, join, matchAll, type Traced } from "../hosts/syntax/traced.ts";
import { traceWithoutTags } from "../hosts/syntax/placeholders.ts";

/** The span has no surrounding whitespace. */
export function toSpan({ content, start, end }: Position, source: Source): Span {
  const sourceRange = content === source.text ? { start, end } : traceBack(alignLines(source, content), { start, end });
  const span = { source, start: sourceRange?.start ?? 0, end: sourceRange?.end ?? 0 };
  const text = spanText(span);
  const length = text.trimEnd().length;
  return partOf(span, Math.min(length, text.length - text.trimStart().length), length);
}

/** Returns `content` with the positions of the source. */
const alignLines = memoizeByText((source: Source, content): Traced => {
  const written = [...matchAll(traceWithoutTags(fromFile(source.name, source.text)), linePattern)];
  const lines = [...matchAll({ text: content }, linePattern)].flatMap(([line, read = line, ending = line], index) => {
    const [, sourceLine = { text: "" }, ownEnding = sourceLine] = written[index] ?? [];
    return [decoded(sourceLine, read.text), decoded(ownEnding, ending.text)];
  });
  return join(lines);
});

const linePattern = /([^\r\n]*)(\r\n?|\n|$)/dg;
