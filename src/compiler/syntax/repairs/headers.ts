// Repairs a missing, extra or wrong word in the header of a declaration, which is the part before its block.
import * as t from "../../../../grammar/tokens.ts";
import { isOf, startsLine, type Token, type TokenType } from "../../../../grammar/tokens.ts";
import * as problems from "../problem.ts";
import { consume, getSpan, isAny, isTopLevel, peek, report, retype, suggest, type Scan } from "./scan.ts";

/** Repairs the word before the nodes of a role, or before the addresses of a client. */
export function repairHeaderWord(scan: Scan, token: Token): boolean {
  if (!isTopLevel(scan) || token === scan.firstOnLine) return false;
  return repairWordAfterProduct(scan, token) || repairNamedMasters(scan, token) || repairPreposition(scan, token);
}

const versionNumber = /^\d+(?:\.\d+)+$/;

/** Skips the version in `framework marathon 1.8 on m1`. Any other word in its place may be a name that lacks `as`. */
function repairWordAfterProduct(scan: Scan, token: Token): boolean {
  const next = peek(scan, 1);
  if (!isDeclarationKeyword(scan, -2, t.Framework, t.Client)) return false;
  if (isOf(next, t.On) && versionNumber.test(token.image)) {
    report(scan, getSpan(scan, token), problems.versionInHeader(token.image));
    return consume(scan, 1);
  }
  // Only a client's block can follow the name. `framework marathon m1 {` lacks `on`, not `as`.
  const endsName = isAny(next, t.On, t.At) || (isOf(next, t.LeftBrace) && isOf(peek(scan, -2), t.Client));
  return endsName && repairMissingAs(scan, token);
}

const optionallyQuotedName = /^"?([A-Za-z][\w-]*)"?$/;

/** Reads `client kafka events` as `client kafka as events`. */
function repairMissingAs(scan: Scan, token: Token): boolean {
  const keyword = peek(scan, -2);
  const product = peek(scan, -1);
  const [, name] = optionallyQuotedName.exec(token.image) ?? [];
  if (name === undefined || !isOf(product, t.Bare) || !isAny(token, t.Bare, t.String)) return false;
  const span = getSpan(scan, token);
  const problem = problems.nameWithoutAs(`${keyword?.image} ${product?.image}`, name);
  report(scan, span, problem, { title: "Add `as`", edits: [{ span, text: `as ${name}` }] });
  return consume(scan, 1, retype(token, t.As, "as"), retype(token, t.Bare, name));
}

/** Reads `masters main on m*` as `masters on m*`. */
function repairNamedMasters(scan: Scan, name: Token): boolean {
  const next = peek(scan, 1);
  if (next === undefined || !isOf(next, t.On)) return false;
  if (!isOf(name, t.Bare) || !isDeclarationKeyword(scan, -1, t.Masters)) return false;
  const span = getSpan(scan, name);
  const edits = [{ span: { ...span, end: next.startOffset }, text: "" }];
  report(scan, span, problems.namedMasters(name.image), { title: "Remove the name", edits });
  return consume(scan, 1);
}

const ipv4Start = /^\d+\.\d/;

/** Reads the preposition in `masters at m*` and `ensemble main in zk*` as `on`. */
function repairPreposition(scan: Scan, token: Token): boolean {
  if (!isOf(token, t.At) && token.image !== "in") return false;
  const followsName = isOf(peek(scan, -1), t.Bare) && isDeclarationKeyword(scan, -2, t.Ensemble, t.Agents, t.Framework);
  if (!followsName && !isDeclarationKeyword(scan, -1, t.Masters, t.Agents)) return false;
  const next = peek(scan, 1);
  if (next === undefined || !isOf(next, t.Bare) || startsLine(next, token)) return false;
  // An address isn't a node, so `on` would be wrong too.
  if (ipv4Start.test(next.image)) return false;
  suggest(scan, getSpan(scan, token), problems.insteadOfOn(token.image), "on");
  return consume(scan, 1, retype(token, t.On, "on"));
}

/** Reads `agents as big` as `agents big`. Only frameworks and clients are named with `as`. */
export function repairExtraAs(scan: Scan, token: Token): boolean {
  const keyword = peek(scan, -1);
  const name = peek(scan, 1);
  if (!isTopLevel(scan) || keyword === undefined || name === undefined) return false;
  if (!startsHeader(scan, -1) || !isAny(keyword, t.Agents, t.Ensemble) || !isOf(name, t.Bare)) return false;
  const span = getSpan(scan, token);
  const edits = [{ span: { ...span, end: name.startOffset }, text: "" }];
  const safe = !startsLine(name, token);
  report(scan, span, problems.nameAfterAs(keyword.image, name.image), { title: "Remove `as`", edits, safe });
  return consume(scan, 1);
}

/** Reads `node m1 ansible_host=10.0.0.1`, from an Ansible inventory, as `node m1 at 10.0.0.1`. */
export function repairInventoryAddress(scan: Scan, token: Token): boolean {
  const equals = peek(scan, 1);
  if (token.image !== "ansible_host" || equals?.image !== "=") return false;
  if (!isTopLevel(scan) || !isOf(peek(scan, -2), t.Node)) return false;
  const span = getSpan(scan, token, equals);
  const edits = [{ span, text: "at " }];
  report(scan, span, problems.insteadOfAt("ansible_host="), { title: "Write `at`", edits, safe: true });
  return consume(scan, 2, retype(token, t.At, "at"));
}

/** Reads `node from json("hosts.json")` as `node * from json("hosts.json")`. In `node from at …`, `from` is the node's name. */
export function repairMissingPattern(scan: Scan, token: Token): boolean {
  const precedesData = isAny(peek(scan, 1), t.String, t.LetReference) || peek(scan, 2)?.image === "(";
  if (!precedesData || !isTopLevel(scan) || !isDeclarationKeyword(scan, -1, t.Node)) return false;
  suggest(scan, getSpan(scan, token), problems.dataWithoutPattern, "* from");
  return consume(scan, 1, retype(token, t.Bare, "*"), token);
}

/** Whether the token at `distance` is one of `keywords`, and starts a declaration. */
function isDeclarationKeyword(scan: Scan, distance: number, ...keywords: readonly TokenType[]): boolean {
  if (!startsHeader(scan, distance) || !isAny(peek(scan, distance), ...keywords)) return false;
  // The line may continue the previous one with a node that is named `masters`.
  const isName = isAny(peek(scan, distance - 1), t.Keyword, t.Clause, t.Comma, t.Equals);
  return !isName;
}

/** Whether the token at `distance` starts the current line, or follows `amend` or `drop`. */
function startsHeader(scan: Scan, distance: number): boolean {
  return peek(scan, distance) === scan.firstOnLine || isOf(peek(scan, distance - 1), t.Modifier);
}
