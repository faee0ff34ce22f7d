// Finds comments that suppress diagnostics: `# mesosc: allow CODE reason`.
import { position } from "../text/line-column.ts";
import type { Source, Span } from "../text/source.ts";
import type { CommentSyntax, FileSyntax } from "./syntax.ts";
import { memoize } from "../../support/memoize.ts";

/** The caller validates the code and the reason. */
export interface Allow {
  /** Empty if missing. */
  readonly code: string;
  /** The word after `mesosc:`, if it isn't `allow`. */
  readonly instead?: string;
  readonly reason: string;
  readonly span: Span;
  /** The lines whose diagnostics it suppresses: its own and, if it is alone on that line, the next line with code. */
  readonly targetLines: readonly number[];
}

export const allowPattern = /^(?:#|\/\/)\s*mesosc\s*:\s*(\S*)[ \t]*(\S*)[ \t]*([^]*)$/;

/** All comments that start with `mesosc:`, in source order. */
export const findAllows = memoize((file: FileSyntax): readonly Allow[] => {
  const allows: Allow[] = [];
  let next: { readonly comment: CommentSyntax; readonly line: number | undefined } | undefined;
  // Backwards, so that a run of comments needs only one search for the next line with code.
  for (const comment of file.comments.toReversed()) {
    const { source, start, end } = comment.span;
    const offset = nextVisible(source, end);
    const lineBehind =
      offset !== undefined && offset === next?.comment.span.start ? next.line : offset && position(source, offset).line;
    next = { comment, line: lineBehind };
    const found = allowPattern.exec(comment.text);
    if (found === null) continue;
    const { line } = position(source, start);
    const targetLines = lineBehind !== undefined && standsAlone(comment) ? [line, lineBehind] : [line];
    const [, word = "", code = "", reason = ""] = found;
    const allow = { code, reason: reason.trim(), span: comment.span, targetLines };
    allows.push(word === "allow" ? allow : { ...allow, instead: word });
  }
  return allows.reverse();
});

/**
 * Identifies a comment by its code and a hash (FNV-1a) of its reason: `identity-changed:5d2c01ab`. Moving the comment, or changing
 * its blanks or the case of its letters, doesn't make it a different one.
 */
export function consentOf({ code, reason }: Allow): string {
  let hash = 0x811c9dc5;
  for (const character of reason.normalize().toLowerCase().replaceAll(/\s/g, ""))
    hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return `${code}:${(hash >>> 0).toString(16).padStart(8, "0")}`;
}

/** If the reason of a comment names some of the `nodes`, it allows a problem on a host only for those nodes. */
export function allowsNode(reason: string, node: string | undefined, nodes: ReadonlySet<string>): boolean {
  const named = (reason.match(/[\w.-]*\w/g) ?? []).filter((word) => nodes.has(word));
  return named.length === 0 || named.includes(node ?? "");
}

function standsAlone(comment: CommentSyntax): boolean {
  const { source, start } = comment.span;
  let offset = start;
  while (offset > 0 && /[ \t\uFEFF]/.test(source.text.charAt(offset - 1))) offset -= 1;
  return offset === 0 || /[\n\r]/.test(source.text.charAt(offset - 1));
}

function nextVisible(source: Source, start: number): number | undefined {
  const visible = /\S/g;
  visible.lastIndex = start;
  return visible.exec(source.text)?.index;
}
