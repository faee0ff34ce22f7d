// Decides whether a keyword starts a declaration or is an ordinary word, such as the name of a node.
//
// `node` starts a declaration in `node m1`, but `group` doesn't in `node group at …`. The token classes are:
//
//     Word      any unquoted key or value
//     Clause    the words `on`, `at`, `as` and `except`
//     Name      any other word: a Keyword such as `node`, a Modifier (`amend`, `drop`), or an ordinary one, such as Bare
//     Text      a string of any form
import * as t from "../../../grammar/tokens.ts";
import { isOf, startsLine, type Token, type TokenType } from "../../../grammar/tokens.ts";

/** The token at a distance: 0 is the previous one, 1 the next. */
export type LookAhead = (distance: number) => Token;

/** Changes a keyword token to an ordinary word in place, so that later lookbehind doesn't expect a name after it. */
export function demoteKeyword(token: Token): void {
  if (!isOf(token, t.Keyword) && !isOf(token, t.Clause) && !isOf(token, t.From)) return;
  token.tokenType = t.Bare;
  token.tokenTypeIdx = t.Bare.tokenTypeIdx ?? token.tokenTypeIdx;
}

/**
 * Whether the next token starts a declaration. Where a name or a value is expected, as in `node group at …`, a keyword is
 * an ordinary word, unless a complete declaration starts on a new line, in which case the name is missing. Inside
 * brackets, a declaration means that a closing bracket is missing.
 */
export function startsDeclaration(peek: LookAhead, place: "file" | "brackets"): boolean {
  const [before, token, next] = [peek(0), peek(1), peek(2)];
  if (isOf(token, t.Modifier)) return startsAmendment(peek, place);
  if (!isOf(token, t.Keyword)) return false;
  const leadsLine = startsLine(token, before);
  if (place === "brackets" || expectsName(before)) {
    // `x = masters` and `agents agents on a` are valid, even if the keyword that is used as a name starts an indented line.
    const isName =
      isOf(before, t.Equals) ||
      (isOf(next, t.On) && [t.Ensemble, t.Agents, t.Framework, t.As].some((type) => isOf(before, type)));
    // But after `let x =`, an unindented line `masters on m1` is a declaration, and the value is missing.
    const hasOwnLine = token.startColumn === 1 && next.startLine === token.endLine;
    return leadsLine && (!isName || hasOwnLine) && looksLikeDeclaration(peek);
  }
  // `Cluster c` at the start of a line is a misspelled keyword. Elsewhere, a capitalized word is more likely a name.
  if (token.image !== token.image.toLowerCase()) return leadsLine && canStartDeclaration(peek);
  // The second `cluster` in `cluster my cluster {` starts no declaration.
  if (!leadsLine && isOf(before, t.Word) && !canStartDeclaration(peek)) return false;
  // In `let = 5` the name is missing, but `cluster = x` is a setting outside of its block. `ensemble: main` is a
  // declaration with a stray colon.
  return !isOf(next, t.Separator) || (leadsLine && (isOf(next, t.Colon) || isOf(token, t.Let) || isOf(token, t.Group)));
}

/** Whether the next token, `amend` or `drop`, modifies a declaration. In a block, `drop cluster` removes an option. */
function startsAmendment(peek: LookAhead, place: "file" | "brackets"): boolean {
  const [before, token, next] = [peek(0), peek(1), peek(2)];
  if (!isOf(next, t.Keyword)) return false;
  if (place === "file" && !expectsName(before)) return true;
  // In `amend cluster = x`, `cluster` is the key of a setting, and `amend` is a key that lacks its value.
  if (place === "brackets" && (isOf(token, t.Drop) || isOf(peek(3), t.Equals))) return false;
  return startsLine(token, before) && !startsLine(next, token);
}

/** Whether the next keyword may start a declaration, possibly an incomplete one. */
function canStartDeclaration(peek: LookAhead): boolean {
  const [{ tokenType }, next] = [peek(1), peek(2)];
  if (tokenType === t.Include) return isOf(next, t.Text);
  if (isOf(next, t.On)) return tokenType === t.Masters || tokenType === t.Agents;
  const isNamed = isOf(next, t.Name) || isOf(next, t.Text);
  // `masters` has no name, and `let` and `group` require `=` after theirs.
  if (!isNamed || tokenType === t.Masters) return false;
  return tokenType === t.Let || tokenType === t.Group ? isOf(peek(3), t.Equals) : true;
}

/** The tokens that can follow the name in each declaration. */
const afterName = new Map<TokenType, readonly TokenType[]>([
  [t.Let, [t.Equals]],
  [t.Group, [t.Equals]],
  [t.Cluster, [t.LeftBrace]],
  [t.Node, [t.From, t.At, t.LeftBrace]],
  [t.Ensemble, [t.On, t.LeftBrace]],
  [t.Agents, [t.On]],
  [t.Framework, [t.On, t.As]],
  [t.Client, [t.At, t.As, t.LeftBrace]],
]);

/** Stricter than `canStartDeclaration`: the first tokens must be valid. */
function looksLikeDeclaration(peek: LookAhead): boolean {
  const [token, next, last] = [peek(1), peek(2), peek(3)];
  if (isOf(token, t.Include)) return isOf(next, t.Text);
  if (isOf(next, t.On) && (isOf(token, t.Masters) || isOf(token, t.Agents))) return true;
  const isNamed = isOf(next, t.Word) && !(isOf(next, t.Keyword) && startsLine(next, token));
  return isNamed && (afterName.get(token.tokenType)?.some((type) => isOf(last, type)) ?? false);
}

/** Whether a name or a value must follow a token. */
function expectsName(token: Token): boolean {
  if (isOf(token, t.Include) || isOf(token, t.Masters)) return false;
  return [t.Keyword, t.Clause, t.Comma, t.Equals].some((type) => isOf(token, type));
}
