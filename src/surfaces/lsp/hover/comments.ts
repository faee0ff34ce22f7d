// Finds the comment that documents a declaration.
import type { Analysis } from "../../../compiler/analysis.ts";
import type { CommentSyntax, DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { historyOf } from "../amended-items.ts";
import { prose } from "../../../support/markdown.ts";

/** The comments on the lines directly above a declaration, and the one after it on the same line. */
export function commentsAround(
  { span }: Pick<DeclarationSyntax, "span">,
  { files }: Analysis,
): readonly CommentSyntax[] {
  const { text } = span.source;
  const comments = files.find((file) => file.span.source === span.source)?.comments ?? [];
  const after = comments.find((each) => each.span.start >= span.end);
  const found = after !== undefined && /^[ \t]*$/.test(text.slice(span.end, after.span.start)) ? [after] : [];
  let next = span.start;
  for (const comment of comments.filter((each) => each.span.end <= span.start).reverse()) {
    const { start, end } = comment.span;
    const startsLine = text.slice(text.lastIndexOf("\n", start) + 1, start).trim() === "";
    if (!startsLine || !/^[ \t]*\r?\n[ \t]*$/.test(text.slice(end, next))) break;
    found.unshift(comment);
    next = start;
  }
  return found;
}

/** The text of those comments as Markdown, without `allow` comments. An amendment without a comment has that of its original. */
export function commentOn(declaration: DeclarationSyntax, analysis: Analysis): string | undefined {
  const texts = historyOf(analysis, declaration).map((each) =>
    commentsAround(each, analysis)
      .map(({ text }) => text.replace(/^(?:#+|\/\/+|\/\*+)|\*\/$|^[ \t]*\*(?!\/)/gm, "").trim())
      .filter((text) => !/^mesosc\s*:/.test(text))
      .join("\n"),
  );
  const text = texts.findLast((each) => each !== "");
  return text && maskPasswords(text).split("\n").map(prose).join("\n");
}
