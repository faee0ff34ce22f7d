// Repairs the name and the operator of an assignment that is written as in another language.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token } from "../../../../grammar/tokens.ts";
import { spanText } from "../../text/source.ts";
import * as problems from "../problem.ts";
import {
  consume,
  consumeText,
  getSpan,
  isAny,
  isInside,
  isTopLevel,
  peek,
  peekText,
  report,
  retype,
  suggest,
  type Scan,
} from "./scan.ts";

/** Reads `options += […]` as `options = […]`. There is no fix, because `=` would replace the inherited value. */
export function repairCompoundAssignment(scan: Scan, token: Token): boolean {
  const equals = peek(scan, 1);
  if (equals?.image !== "=" || equals.startOffset !== endOf(token)) return false;
  // `+` and `-` are word characters, so the token is either the sign alone, or `options+`.
  if (!token.image.endsWith("+") && !token.image.endsWith("-")) return false;
  const attachedKey = token.image.slice(0, -1);
  if (attachedKey !== "") scan.output.push(retype(token, t.Bare, attachedKey));
  const key = scan.output.at(-1)?.image ?? "";
  const operator = { ...getSpan(scan, equals), start: equals.startOffset - 1 };
  report(scan, operator, problems.compoundAssignment(spanText(operator), key));
  return consume(scan, 2, equals);
}

/** Reads `key := value` and `key => value` as `key = value`. */
export function repairAssignmentOperator(scan: Scan, separator: Token): boolean {
  const next = peek(scan, 1);
  if (next?.startOffset !== endOf(separator) || isInside(scan, "values")) return false;
  const span = getSpan(scan, separator, next);
  const operator = spanText(span);
  if (operator !== ":=" && operator !== "=>") return false;
  suggest(scan, span, problems.otherAssignment(operator), "=");
  return consume(scan, 2, retype(separator, t.Equals, "="));
}

const nameWithSigilOrType = /^\$?([\w.-]+)(?: *: *\w+)?(?= *=)/;

/** Reads `let $port = 1` and `let port: int = 1` as `let port = 1`. */
export function repairVariableName(scan: Scan, token: Token): boolean {
  const followsLet = peek(scan, -1) === scan.firstOnLine && isOf(scan.firstOnLine, t.Let);
  if (!followsLet || !isTopLevel(scan)) return false;
  const [written, name] = nameWithSigilOrType.exec(peekText(scan, token)) ?? [];
  if (written === undefined || name === undefined || written === name) return false;
  const span = consumeText(scan, token, written, name);
  suggest(scan, span, problems.decoratedVariable(written, name), name);
  return true;
}

/** The commands that set a variable in the shell, on Windows and in a Dockerfile. */
const environmentCommands = new Set(["export", "set", "ENV"]);

/** In the `environment` section, reads `export TZ=UTC` and systemd's `Environment=TZ=UTC` as `TZ=UTC`. */
export function repairEnvironmentPrefix(scan: Scan, token: Token): boolean {
  const isDirective = token.image === "Environment" && peek(scan, 1)?.image === "=";
  if (!isDirective && !environmentCommands.has(token.image)) return false;
  if (!startsEnvironmentSetting(scan)) return false;
  const prefixLength = isDirective ? 2 : 1;
  const name = peek(scan, prefixLength);
  const precedesAssignment = isOf(name, t.Word) && peek(scan, prefixLength + 1)?.image === "=";
  if (name === undefined || !precedesAssignment || startsLine(name, token)) return false;

  const span = getSpan(scan, token, peek(scan, prefixLength - 1));
  const prefix = spanText(span);
  const edits = [{ span: { ...span, end: name.startOffset }, text: "" }];
  // The fix isn't safe, because the value may use the other tool's expansions.
  report(scan, span, problems.variablePrefix(prefix, name.image), { title: `Remove \`${prefix}\``, edits });
  return consume(scan, prefixLength);
}

function startsEnvironmentSetting({ tokens, open, output }: Scan): boolean {
  const sectionKey = tokens[(open.at(-1)?.openerIndex ?? 0) - 1];
  return sectionKey?.image === "environment" && !isAny(output.at(-1), t.Separator, t.Drop);
}
