// The messages of syntax errors.
import type { Words } from "../diagnostics/code.ts";
import { declarationWords } from "./syntax.ts";
import { cue } from "../../support/password-patterns.ts";
import { describeLookAlike } from "../text/look-alikes.ts";

export interface Problem extends Words {
  /** True if other errors on the same line are probably caused by this one. */
  readonly isCause?: true;
  /** The key of a setting that is outside any block. */
  readonly looseKey?: string;
  /** Set if the text is several values without brackets or quotes. The option's type decides which it needs. */
  readonly isBareValues?: true;
  /** Set if the message states its own line number. */
  readonly namesLine?: true;
}

/** `what` is `` `=` `` or `a value`, for example; `after` is the text before it. */
export function expected(what: string, after?: string): Problem {
  const place = after === undefined ? "" : ` after ${quote(after)}`;
  return { message: `expected ${what}${place}`, label: `expected ${what}` };
}

export type Closer = "}" | "]" | ")";

const bracketed: Readonly<Record<Closer, string>> = { "}": "block", "]": "list", ")": "parenthesis" };

/** `line` is the line of the opening bracket. */
export function unclosed(closer: Closer, line: number): Problem {
  const message = `missing \`${closer}\` for the ${bracketed[closer]} opened on line ${line}`;
  return { message, label: `expected \`${closer}\``, namesLine: true };
}

export function unopened(closer: string): Problem {
  const help = `remove it, or check for an extra \`${closer}\` before it`;
  return { message: `unmatched \`${closer}\``, help };
}

const places = {
  file: {
    name: "between declarations",
    help: `a declaration starts with ${declarationWords.slice(0, -1).join(", ")} or ${declarationWords.at(-1) ?? ""}`,
  },
  header: {
    name: "in this declaration",
    help: "put text with spaces in quotes, and separate node names with commas",
  },
  block: {
    name: "in a block",
    help: "a block contains `key = value`, `key { … }` and `on NODES { … }`, without separators",
  },
  list: { name: "in a list", help: "separate the values of a list with commas" },
  map: { name: "in a map", help: "write map entries as `key: value`, separated by commas" },
  call: {
    name: "in these parentheses",
    help: 'write secret("env:NAME"), secret("file:PATH"), file("PATH") or json("PATH#/KEY")',
  },
  value: { name: "after the value", help: "put text with spaces in quotes" },
  selector: { name: "in a list of nodes", help: "select nodes by name, pattern or group, separated by commas" },
};

export type ParsingContext = keyof typeof places;

export function misplaced(text: string, place: ParsingContext): Problem {
  const { name, help } = places[place];
  return { message: `unexpected ${quote(text)} ${name}`, help };
}

export function looseSetting(key: string): Problem {
  const help = `move \`${excerpt(key)} = …\` between the braces of the cluster, node or role that it applies to; for a variable, write \`let ${excerpt(key)} = …\``;
  return { message: `setting ${quote(key)} is outside any block`, help, looseKey: key };
}

export const looseBlock: Problem = {
  message: "this block does not belong to a declaration",
  help: "write the block right after its declaration: `node NAME at ADDRESS { … }`",
};

/** `cpus: 8` in a block, or `cpus = 8` in a map. */
export function wrongSeparator(key: string, wanted: "=" | ":"): Problem {
  const [written, help] =
    wanted === "="
      ? [":", "use `key = value` in blocks and `key: value` in maps"]
      : ["=", "use `key: value` in maps and `key = value` in blocks"];
  const message = `expected \`${wanted}\` after ${quote(key)}, found \`${written}\``;
  return { message, label: `expected \`${wanted}\``, help };
}

/** `zk1:2181` without quotes. `count` is the number of such words in the same list. */
export function unquoted(text: string, count: number): Problem {
  const help = `${count > 1 ? "put each value in quotes, for example" : "write"} "${excerpt(text)}"`;
  return { message: `${quote(text)} must be in quotes`, label: "must be in quotes", help };
}

/** `as "batch"` or `"cpus" = 3`. `instead` is a valid name or key, if there is one. */
export function quoted(what: "name" | "key", text: string, instead: string | undefined): Problem {
  const rule = what === "name" ? "names consist of letters, digits, `_`, `-` and `.`" : "a key must be a single word";
  const help = instead === undefined ? rule : `write \`${instead}\``;
  return { message: `a ${what} must not be in quotes: ${quote(text)}`, label: "remove the quotes", help };
}

/** `'main'` or `“main”`. */
export function otherQuotes(text: string, instead: string): Problem {
  const [written, wanted] = text.startsWith("'") ? ["single", "double"] : ["curly", "straight"];
  const message = `${quote(text)} is in ${written} quotes`;
  return { message, label: `must be in ${wanted} quotes`, help: `write ${excerpt(instead)}` };
}

/** `ensemble: main`. */
export function colonAfterKeyword(keyword: string): Problem {
  const message = `unexpected \`:\` after \`${keyword}\``;
  return { message, label: "remove this", help: `write \`${keyword} …\`` };
}

/** `node zk1 = 10.0.0.1`. */
export function insteadOfAt(separator: string): Problem {
  return { message: `expected \`at\` before an address, found \`${separator}\``, label: "write `at`" };
}

/** `at [10.0.0.1, 10.0.0.2]` or `on [m1, m2]`. */
export function bracketedNames(what: "addresses" | "nodes"): Problem {
  const help = `write ${what} without brackets, separated by commas`;
  return { message: `unexpected \`[\` before a list of ${what}`, label: "remove the brackets", help };
}

/** `on $hosts`. */
export function variableAsNodes(variable: string): Problem {
  const name = excerpt(variable.slice(1));
  const help = `name a set of nodes with \`group ${name} = NODE, NODE\`, and refer to it as \`${name}\``;
  return { message: `a variable can't select nodes: ${quote(variable)}`, label: "expected a node or a group", help };
}

/** `$dir/zk`. `instead` is the content of the string. */
export function unquotedTemplate(text: string, instead: string): Problem {
  const help = `write "${instead}"; for a variable on its own, \`$NAME\` also works`;
  return { message: `${quote(text)} must be a string with \`\${…}\``, label: "must be in quotes", help };
}

export const heredoc: Problem = {
  message: "heredocs are not supported",
  label: 'write `"""`',
  help: 'enclose a multi-line string in `"""`',
};

/** `list` is the value in brackets. */
export function dashedList(key: string, list: string): Problem {
  const help = `${adviseValue(key, list)}; a list can span several lines`;
  return { message: "a list must be in brackets, without YAML's dashes", label: "expected `[`", help };
}

/** `export TZ=UTC`. */
export function variablePrefix(prefix: string, name: string): Problem {
  const help = `write \`${excerpt(name)} = …\`; every variable in \`environment\` is passed to the service`;
  return { message: `unexpected ${quote(prefix)} before the variable ${quote(name)}`, label: "remove this", help };
}

/** `m{1..3}`. */
export function braceExpansion(text: string, instead: string): Problem {
  const help = "patterns of names and addresses use square brackets";
  return { message: `${quote(text)} uses the shell's braces`, label: `write ${quote(instead)}`, help };
}

/** `jvm = { heap = 2GB }`, or `cluster c = { … }` if `section` is undefined. */
export function assignedBlock(separator: string, section: string | undefined): Problem {
  const message = `unexpected \`${separator}\` before ${section === undefined ? "the block of a declaration" : `the section \`${section}\``}`;
  return { message, label: "remove this", help: `write \`${section ?? "…"} { key = value }\`` };
}

/** `cluster c { node … }`. */
export function nestedDeclaration(keyword: string): Problem {
  const help = "close the cluster's block with `}` first: it contains only settings, and declarations follow it";
  return { message: `\`${keyword}\` is declared inside the cluster block`, label: "must be outside the block", help };
}

/** `jvm:` before indented lines. */
export function indentedSection(section: string): Problem {
  const help = `write \`${section} { key = value }\`; indentation has no meaning`;
  return { message: `the section \`${section}\` has no braces`, label: "expected `{`", help };
}

/** `client solr 9.8`. */
export function versionInHeader(version: string): Problem {
  return {
    ...misplaced(version, "header"),
    help: `a version belongs in the block: \`{ version = ${excerpt(version)} }\``,
  };
}

/** `client solr at 10.0.0.1 as search`, or `client solr at m* except m1`. */
export function lateClause(clause: "as" | "except"): Problem {
  const help =
    clause === "as"
      ? "the name comes first: `client PRODUCT as NAME at ADDRESSES`"
      : "list only the client's own addresses; to exclude nodes, declare a `group` and use its name";
  return { ...misplaced(clause, "header"), help };
}

/** `on on m1`. */
export function doubled(keyword: string): Problem {
  return { message: `duplicate \`${keyword}\``, label: "remove this" };
}

/** `CLUSTER c`. */
export function keywordCase(written: string, keyword: string): Problem {
  const message = `unknown keyword \`${written}\`: keywords are lowercase`;
  return { message, label: `did you mean \`${keyword}\`?`, help: `write \`${keyword}\`` };
}

/** `node m1, m2`; `instead` is a pattern for all of them, if there is one. */
export function severalNames(count: number, instead: string | undefined): Problem {
  const message = `expected one name or pattern in a \`node\` declaration, found ${count}`;
  if (instead === undefined) return { message, label: "expected one", help: "declare each node separately" };
  const help = `write \`node ${instead} at …\`, or declare each node separately`;
  return { message, label: `write \`${instead}\``, help };
}

/** `cluster my cluster`. */
export function nameOfWords(text: string, instead: string): Problem {
  const message = `a name must be a single word, found ${quote(text)}`;
  return { message, label: "remove this", help: `write \`${instead}\`` };
}

/** `at 10.0.0.1:5050`. */
export function addressPort(address: string, port: string): Problem {
  const help = `remove ${quote(port)}: ports are set by the options of each daemon`;
  return { message: `unexpected port after the address ${quote(address)}`, label: "remove this", help };
}

/** `30 secs`. */
export function splitAmount(text: string, instead: string): Problem {
  const write = `write \`${instead}\``;
  return { message: `unexpected space between a number and its unit: \`${text}\``, label: write, help: write };
}

/** `roles = web, batch`. */
export function listWithoutBrackets(key: string, list: string): Problem {
  const message = `missing brackets around the list for ${quote(key)}`;
  return { message, label: "must be in `[` and `]`", help: adviseValue(key, list), isBareValues: true };
}

/** The longest list or string that a help repeats. */
const maxAdvisedLength = 100;

/**
 * Reads as "write `roles = [web, batch]`". `key` is empty if it is unknown. A value is shown as `[…]` if it is long, has a
 * comment, or may contain a password.
 */
export function adviseValue(key: string, value: string): string {
  const line = value.replaceAll(/\s+/g, " ");
  const isShown = line.length <= maxAdvisedLength && !cue.test(`${key} ${line}`) && !line.includes("#");
  const shown = isShown ? line : `${line.charAt(0)}…${line.at(-1)}`;
  return key === "" ? `write \`${shown}\`` : `write \`${excerpt(key)} = ${shown}\``;
}

/** `60,000` or `0,5`. */
export function commaInNumber(text: string, number: string, mayBeList: boolean): Problem {
  const help = `write \`${number}\`${mayBeList ? ` for one number, or \`[${text.replaceAll(",", ", ")}]\` for a list` : ""}`;
  return { message: `unexpected \`,\` in the number ${quote(text)}`, label: "contains a comma", help };
}

/** `a.service b.service`, or `1m 30s` with its sum. The message omits the text, which can be a password. */
export function severalWords(amount: string | undefined): Problem {
  const problem = { message: "an unquoted value can't contain spaces", label: "several words" };
  if (amount !== undefined) return { ...problem, help: `write \`${amount}\`` };
  return { ...problem, help: 'put text with spaces in quotes, "a b", or write a list, `[a, b]`', isBareValues: true };
}

/** The message omits the value, which can be a password. */
export function unquotedSign(sign: string): Problem {
  const help = `put the whole value in double quotes${sign === "\\" ? ", and write each `\\` as `\\\\`" : ""}`;
  return { message: `a value that contains \`${sign}\` must be in quotes`, label: "must be in quotes", help };
}

export function callInString(call: string): Problem {
  const help = `write \`let NAME = ${excerpt(call)}\` on a line of its own, and \`\${NAME}\` in the string`;
  return { message: "a string can't call a function", label: "only variables are interpolated", help };
}

export function compoundAssignment(operator: string, key: string): Problem {
  const help = `\`=\` replaces the whole value, so repeat the items that you keep, or share them: \`let common = […]\`, and \`${excerpt(key)} = [$common, …]\``;
  return { message: `\`${operator}\` is not supported`, label: "expected `=`", help };
}

export function unitHeading(heading: string): Problem {
  const help = "write the directives in `service { … }` without headings; mesosc puts each one in its section";
  return { message: `unexpected heading \`${heading}\` of a systemd unit`, label: "remove this", help };
}

export function iniHeading(name: string, isInBlock: boolean): Problem {
  const help = isInBlock
    ? `enclose the settings of a section in braces: \`${excerpt(name)} { … }\``
    : "enclose settings in the braces of a declaration, such as `ensemble main on NODES { … }`";
  return { message: `unexpected heading ${quote(`[${name}]`)}`, label: "cluster files have no headings", help };
}

export function allNodes(text: string): Problem {
  return { message: `${quote(text)} is not a selector`, label: "write `*`", help: "`*` selects all nodes" };
}

export function nameAfterAs(keyword: string, name: string): Problem {
  const help = `write \`${keyword} ${excerpt(name)} on …\`; only frameworks and clients are named with \`as\``;
  return { message: `unexpected \`as\` after \`${keyword}\``, label: "remove this", help };
}

export function otherComment(marker: string): Problem {
  return {
    message: `\`${marker}\` doesn't start a comment`,
    label: "write `#`",
    help: "comments start with `#` or `//`",
  };
}

export const lineContinuation: Problem = {
  message: "unexpected `\\` at the end of the line",
  label: "remove this",
  help: "remove it: declarations, lists and settings can span several lines without it",
};

/** `--no-hostname_lookup` or `-Xmx2g`, without a value. */
export function flagAsSetting(flag: string): Problem {
  const [, negation, name] = /^--(no-|disable-)?(.+)/.exec(flag) ?? [];
  const help =
    name === undefined
      ? `write \`${flag.startsWith("-Xmx") ? "heap = SIZE" : `options = ["${excerpt(flag)}"]`}\` in \`jvm { … }\``
      : `write \`${excerpt(name)} = ${negation === undefined}\``;
  return { message: `${quote(flag)} is a command-line flag, not a setting`, label: "expected `key = value`", help };
}

export function otherAssignment(operator: string): Problem {
  return { message: `expected \`=\`, found \`${operator}\``, label: "write `=`", help: "write `key = value`" };
}

/** `let $port = 1` or `let port: int = 1`. */
export function decoratedVariable(text: string, name: string): Problem {
  const help = `write \`let ${excerpt(name)} = …\`: variables have no declared type, and only their uses start with \`$\``;
  return { message: `expected only a name after \`let\`, found ${quote(text)}`, label: `write ${quote(name)}`, help };
}

export function jsonKey(key: string): Problem {
  const help = `write \`${excerpt(key)} = …\`, without quotes around the keys or commas between the settings`;
  return { message: "a block contains settings, not JSON", label: "expected `key = value`", help };
}

function noOperator(sign: string, purpose: string, help: string): Problem {
  return { message: `\`${sign}\` can't ${purpose}: there are no expressions`, label: "not an operator", help };
}

/** `instead` is the interpolated string, if it is evident. */
export function joinedStrings(sign: string, instead: string | undefined): Problem {
  const string = instead ?? 'one string, with `${NAME}` for each variable: "a.${NAME}"';
  return noOperator(sign, "build a string", `write ${string.length > 80 ? excerpt(string) : string}`);
}

export const adjacentValues: Problem = {
  message: "a setting takes one value, and adjacent values aren't joined",
  label: "continues the value",
  help: 'write one string, with `${NAME}` for each variable, or a list: `["a", "b"]`',
};

export function joinedCall(sign: string): Problem {
  const help = 'assign the function\'s result with `let NAME = …`, and write one string: "user:${NAME}"';
  return noOperator(sign, "build a string", help);
}

export function joinedLists(sign: string): Problem {
  return noOperator(sign, "join lists", "write one list; a list variable in it adds its items: `[$common, a]`");
}

export function arithmetic(sign: string, result: string | undefined): Problem {
  return noOperator(sign, "calculate a value", `write the result${result === undefined ? "" : `, \`${result}\``}`);
}

export function conditional(sign: string): Problem {
  const help =
    "write one value; to vary it, use an `on NODES { … }` block, `amend` in another file, or `-D NAME=VALUE`";
  return noOperator(sign, "choose a value", help);
}

export const commandSubstitution: Problem = {
  message: "a cluster file can't run commands",
  label: "not evaluated",
  help: 'write the value in double quotes, or use a variable and set it on the command line: `-D NAME="$(COMMAND)"`',
};

/** `f"…"`, `r"…"` or a template literal. */
export function otherString(instead: string): Problem {
  const help = `write ${excerpt(instead)}`;
  return { message: "a string must be in plain double quotes", label: "another language's string", help };
}

/** `list` is the value in brackets. */
export function tuple(key: string, list: string): Problem {
  const message = "a list must be in brackets, not in parentheses";
  return { message, label: "expected `[`", help: adviseValue(key, list) };
}

export function blockScalar(marker: string): Problem {
  return { ...heredoc, message: `YAML's \`${marker}\` doesn't start a multi-line string` };
}

/** `a* and gpu1`. */
export function connective(text: string, meant: "," | "except", what: "addresses" | "nodes"): Problem {
  const help = meant === "," ? `to list more ${what}, separate them with commas` : "write `NODES except NODES`";
  return { message: `unexpected ${quote(text)} in a list of ${what}`, label: `write \`${meant}\``, help };
}

/** `on role == worker`. `selector` is what to write instead. */
export function labelOperator(text: string, selector: string): Problem {
  const help = `write \`${excerpt(selector)}\``;
  return { message: `a selector compares a label only with \`=\`, found ${quote(text)}`, label: "expected `=`", help };
}

/** `on cpus > 8`. */
export function labelComparison(text: string, key: string): Problem {
  const help = `list the values, as in \`${excerpt(key)} = A, ${excerpt(key)} = B\`, or give those nodes a label of their own`;
  return { message: `a selector compares a label only with \`=\`, found ${quote(text)}`, label: "expected `=`", help };
}

export const whereForOn: Problem = { message: "expected `on`, found `where`", label: "write `on`" };

/** `on a* where rack = r1`, or `on role = agent and rack = r1`. */
export function labelFilter(text: string, term: string): Problem {
  const help = `to configure those nodes, put \`on ${excerpt(term)} { … }\` inside the block of the first condition; to leave out the others, use \`except\``;
  return { message: `a selector can't require two conditions: ${quote(text)}`, label: "second condition", help };
}

/** `on rack = [a, b]`, or `on rack in [a, b]`. */
export function labelList(key: string, values: readonly string[]): Problem {
  const terms = values.map((value) => `${key} = ${value}`).join(", ");
  const help = `repeat the label for each value: \`${excerpt(terms)}\``;
  return { message: "a selector compares a label with one value, found a list", label: "expected one value", help };
}

/** `on rack = { … }`. */
export function labelWithoutValue(key: string): Problem {
  const help = `write \`${excerpt(key)} = VALUE\`; if ${quote(key)} is a node or a group, remove \`=\``;
  return { ...expected("the value of a label", "="), help };
}

/** `node m1 at rack = a`. */
export function labelAsAddress(text: string, clause: "at" | "from"): Problem {
  const wanted = clause === "at" ? "an address" : '`json("PATH")`';
  const help = `to give a node a label, put \`{ ${excerpt(text)} }\` at the end of its declaration`;
  return { message: `expected ${wanted} after \`${clause}\`, found ${quote(text)}`, label: `expected ${wanted}`, help };
}

export const dataWithoutPattern: Problem = {
  message: "expected a pattern before `from`",
  label: "missing pattern",
  help: "write `node * from` to declare a node for each entry",
};

/** `framework marathon batch`. `head` is the keyword and the product. */
export function nameWithoutAs(head: string, name: string): Problem {
  const help = `write \`${excerpt(head)} as ${excerpt(name)}\``;
  return { message: `expected \`as\` before the name ${quote(name)}`, label: "missing `as`", help };
}

export function namedMasters(name: string): Problem {
  const help = "write `masters on NODES`; a cluster has only one set of masters";
  return { message: `\`masters\` takes no name, found ${quote(name)}`, label: "remove this", help };
}

export function insteadOfOn(word: string): Problem {
  return { message: `expected \`on\` before the nodes of a role, found \`${word}\``, label: "write `on`" };
}

export const semicolon: Problem = {
  message: "unexpected `;`",
  help: "remove it: settings and declarations are separated by whitespace",
};

export function characters(text: string): Problem {
  if (text === "!")
    return {
      message: "unexpected `!`",
      help: "to exclude nodes, write `on NODES except NODES`; put other text with `!` in quotes",
    };
  const help = text.startsWith("'")
    ? 'use double quotes for strings: "…"'
    : "use quotes for text that contains anything other than letters, digits and `_ . - * ? % + /`";
  return { message: `unexpected ${quote(text)}`, help };
}

/** `character` is the first look-alike of the text that should be `instead`. */
export function lookAlike(character: string, instead: string): Problem {
  const help = "retype it with ASCII characters; an input method or a word processor may have replaced it";
  return { message: describeLookAlike(character), label: `write ${quote(instead)}`, help, isCause: true };
}

export function conflict(line: string): Problem {
  const help = "resolve the merge conflict: keep one side, and remove the marker lines";
  return { message: `Git conflict marker ${quote(line)}`, label: "unresolved merge conflict", help, isCause: true };
}

export const unquotedCredentials: Problem = {
  message: "a value with a user and a password must be in double quotes",
  label: "must be in double quotes",
  help: 'write "user:${password}@host", with `let password = secret("env:NAME")`',
};

export const openComment: Problem = {
  message: "unterminated comment",
  help: "close it with `*/`, or quote the value that contains `/*`",
  isCause: true,
};

export function tooDeep(limit: number): Problem {
  const message = `brackets are nested more than ${limit} levels deep`;
  return { message, help: "check for brackets that are opened but never closed", isCause: true };
}

export function tooLong(limit: number): Problem {
  const message = `the file is too long: it has more than ${limit.toLocaleString("en-US")} tokens`;
  return { message, help: "split the cluster into several files with `include`", isCause: true };
}

export const notText: Problem = {
  message: "this is a binary file, not a cluster file",
  help: "pass the path of a `.mesos` file",
};

export const otherEncoding: Problem = {
  message: "the file is not encoded as UTF-8",
  help: "save the file as UTF-8; if it is from Windows, `iconv -f windows-1252 -t utf-8` converts it",
};

export const utf16: Problem = { message: "the file is encoded as UTF-16", help: "save the file as UTF-8" };

/** The decoder replaces invalid UTF-8 with U+FFFD. */
export function brokenCharacter(code: string): Problem {
  const message = code === "FFFD" ? "invalid UTF-8" : `invalid character U+${code}`;
  return { message, help: "save the file as UTF-8", isCause: true };
}

const maxExcerptLength = 40;

/** The first line of a string, shortened for messages. */
export function excerpt(text: string): string {
  const line = text.split(/[\n\r]/, 1)[0] ?? "";
  if (line.length === text.length && line.length <= maxExcerptLength) return line;
  // By code points, so that surrogate pairs aren't split.
  return [...line.slice(0, 2 * maxExcerptLength)].slice(0, maxExcerptLength - 1).join("") + "…";
}

function quote(text: string): string {
  return `\`${excerpt(text)}\``;
}
