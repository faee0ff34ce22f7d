// Finds comments that were probably meant as part of an unquoted value: `/mnt//data`, `pass#word`, `/opt/lib/*`.
import * as t from "../../../grammar/tokens.ts";
import { endOf, isOf, type Token } from "../../../grammar/tokens.ts";

/** A marker, a space and text, as in `2000# note`. Before a bracket, a setting or another marker, it may end the value. */
const evidentLineComment = /^(?:#+|\/\/+)[\t ]+(?![#/\]}]|[\w.-]+ *=)\S/;
const evidentBlockComment = /^\/\*+[\t ](?:(?!\/\*)[^])*\*\/$/;
const maxExaminedLength = 10_000;

/** For each such comment, the offset at which its value starts. */
export function findCutValues(tokens: readonly Token[], comments: readonly Token[]): ReadonlyMap<Token, number> {
  const starts = new Map<Token, number>();
  let next = 0;
  for (const comment of comments) {
    while ((tokens[next]?.startOffset ?? Infinity) < comment.startOffset) next++;
    let start = comment.startOffset;
    for (let index = next - 1; isUnquotedBefore(tokens[index], start); index--) start = tokens[index]?.startOffset ?? 0;
    const isCut = start < comment.startOffset || isWholeValue(comment, tokens[next - 1], tokens.slice(next, next + 2));
    if (isCut && !isEvidentComment(comment)) starts.set(comment, start);
  }
  return starts;
}

function isUnquotedBefore(token: Token | undefined, offset: number): boolean {
  if (token === undefined || endOf(token) !== offset || token.image === ";") return false;
  return isOf(token, t.Word) || isOf(token, t.LetReference) || isOf(token, t.Junk);
}

/** `password = #abc`, unless a value follows the comment. */
function isWholeValue(comment: Token, before: Token | undefined, [first, second]: readonly Token[]): boolean {
  if (!isOf(before, t.Separator) || before?.endLine !== comment.startLine) return false;
  return first === undefined || isOf(first, t.Closer) || isOf(first, t.Keyword) || isOf(second, t.Separator);
}

function isEvidentComment({ image }: Token): boolean {
  return evidentLineComment.test(image) || (image.length < maxExaminedLength && evidentBlockComment.test(image));
}
