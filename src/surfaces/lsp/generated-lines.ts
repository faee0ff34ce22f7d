// The origins of the lines of a generated file, as `mesosc why` reports them.
import type { InlayHint, Position, Range } from "vscode-languageserver";
import { describeOrigin, formatPosition, summarizeOrigin } from "../../compiler/generate/describe-origin.ts";
import { originsOf } from "../explain/why.ts";
import { firstOfEach } from "../../support/group-by.ts";
import type { Origin } from "../../compiler/model/cluster.ts";
import { lineAt as textOfLine, position } from "../../compiler/text/line-column.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { hidden } from "./node-files.ts";
import type { Session } from "./session.ts";
import { parseVirtualUri } from "./virtual-documents.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";
import { codeBlock, codeSpan, prose } from "../../support/markdown.ts";

export interface GeneratedLine {
  readonly text: string;
  /** The origins of the values in the line. Empty if the line has none. */
  readonly origins: readonly Origin[];
  /** The origins of the file as a whole. */
  readonly ofFile: readonly Origin[];
}

/** Empty for other documents, and while the cluster has errors. */
function linesOf(uri: string, session: Session): readonly GeneratedLine[] {
  const document = parseVirtualUri(uri);
  if (document?.kind !== "node" || document.path === "") return [];
  for (const { analysis } of session.analyzedFiles(document.program)) {
    const cluster = analysis.valid;
    const node = cluster?.nodes.find(({ name }) => name === document.node);
    const found = cluster && node && originsOf(cluster, node, document.path, analysis);
    if (found === undefined) continue;
    const { lines, secret, whole } = found;
    const ofFile = distinct(whole);
    // A secret file is shown as a single placeholder line.
    if (secret)
      return [{ text: hidden, origins: distinct([...lines.flatMap(({ origins }) => origins), ...whole]), ofFile }];
    return lines.map(({ text, origins }) => ({ text, origins: distinct(origins), ofFile }));
  }
  return [];
}

function distinct(origins: readonly Origin[]): readonly Origin[] {
  return firstOfEach(origins, describeOrigin);
}

export function lineAt(uri: string, { line }: Position, session: Session): GeneratedLine | undefined {
  return linesOf(uri, session)[line];
}

/** The cluster file spans that produced a line. A line without values falls back to the origins of its file. */
export function spansOf({ origins, ofFile }: GeneratedLine): readonly Span[] {
  return (origins.length > 0 ? origins : ofFile).flatMap(sourceSpansOf);
}

function sourceSpansOf(origin: Origin): readonly Span[] {
  if (origin.kind === "written") return [origin.span];
  return origin.kind === "derived" ? origin.from : [];
}

/** The hover for a line: its origins, quoting the cluster file. */
export function originCard({ origins, ofFile }: GeneratedLine): string {
  if (origins.length > 0) return origins.map(originText).join("\n\n");
  // Origins don't record which lines of a service definition each `service` setting affects.
  const about = ofFile.length > 0 ? "mesosc's default, unless overridden here:" : "mesosc's default";
  return [about, ...ofFile.map(originText)].join("\n\n");
}

const maxJsonLine = 200;

function originText(origin: Origin): string {
  const written = sourceSpansOf(origin).map((span) => {
    const line = textOfLine(span.source, position(span.source, span.start).line).trim();
    const isJson = span.source.readBy !== undefined;
    // A generated JSON file can be a single line.
    const text = maskPasswords(isJson && line.length > maxJsonLine ? spanText(span) : line);
    return `${codeSpan(formatPosition(span))}\n\n${codeBlock(text, isJson ? "json" : "mesos")}`;
  });
  return [...(origin.kind === "written" ? [] : [prose(summarizeOrigin(origin))]), ...written].join("\n\n");
}

/** VS Code truncates hints that are longer than 43 characters. */
function shortText(origin: Origin): string {
  if (origin.kind === "written") return formatPosition(origin.span);
  return origin.kind === "default" ? "default" : summarizeOrigin(origin);
}

/** Shows the origins after each line that has values. */
export function originHints(uri: string, { start, end }: Range, session: Session): InlayHint[] {
  return linesOf(uri, session).flatMap(({ text, origins }, line) => {
    if (origins.length === 0 || line < start.line || line > end.line) return [];
    const label = origins.map((origin, index) => {
      const [span] = sourceSpansOf(origin);
      const value = `${index === 0 ? "" : ", "}${shortText(origin)}`;
      return span === undefined ? { value } : { value, location: session.location(span) };
    });
    return [{ position: { line, character: text.length }, label, paddingLeft: true }];
  });
}
