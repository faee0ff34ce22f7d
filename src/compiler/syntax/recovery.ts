// Error recovery for each rule in grammar/rules.ts: the mistakes it accepts, what it reports, and where it resumes.
import type { RuleName } from "../../../grammar/notation.ts";
import type { ListHooks, PartHooks, RuleHooks } from "../../../grammar/parser.ts";
import * as t from "../../../grammar/tokens.ts";
import { isOf, type Token } from "../../../grammar/tokens.ts";
import { cover, isWithin, spanText, type Span } from "../text/source.ts";
import { withoutDigitGroups } from "./amounts.ts";
import * as problems from "./problem.ts";
import { readAddress, readName, readSelectorTerm, readWordValue, reportUnquoted } from "./read-token.ts";
import { replace, type Reader } from "./reader.ts";
import { skipRestOfHeader, skipUndeclared, skipUnexpected } from "./skip.ts";
import type { DeclarationSyntax, NodeSyntax, Syntax, ValueSyntax, WordSyntax } from "./syntax.ts";
import type { Parts } from "./tree.ts";

type Recovery = Partial<Record<RuleName, Omit<RuleHooks<Parts>, "build">>>;
type Part = PartHooks<Parts>;

/** The `missing` hook of a part whose absence is reported by another hook, or isn't an error. */
const tolerate = (): void => {};

export function recoveryFor(reader: Reader): Recovery {
  return { ...declarations(reader), ...clauses(reader), ...blocks(reader), ...values(reader) };
}

function declarations(reader: Reader): Recovery {
  const endHeader = (): void => void skipRestOfHeader(reader);
  const placement = (before: (parts: Parts) => Token | Syntax | undefined): Part => ({
    missing: (parts) => {
      if (modifierOf(parts) === undefined || reader.isWordInHeader()) reader.missing("`on`", before(parts));
    },
    after: endHeader,
  });
  const missingPath = ({ first }: Parts): void => {
    const [word] = skipRestOfHeader(reader, "return-words");
    if (word === undefined) reader.missing("a path in quotes", first);
    else reportUnquoted(reader, [word]);
  };
  const start: Part = { when: () => reader.startsDeclaration() };
  return {
    file: { list: topLevel(reader), parts: { declaration: start, amendment: start } },
    include: { parts: { STRING: { missing: missingPath, after: endHeader } } },
    let: { parts: { NAME: name(reader), ...assignment(reader, "=", endHeader) } },
    cluster: { parts: { NAME: { ...name(reader), after: ({ NAME }) => reportSpacesInName(reader, NAME) } } },
    group: {
      parts: {
        NAME: name(reader),
        "=": { missing: (parts) => reader.missing("`=`", modifierOf(parts) === "drop" ? undefined : parts.NAME) },
        selector: { after: endHeader },
      },
    },
    node: {
      parts: {
        NAME: {
          accept: [t.Name, t.Text],
          asList: headerList(reader, "a name", "name", ({ first }) => first),
          after: ({ items }) => (reader.nodeNames = items as WordSyntax[]),
        },
        addresses: {
          missing: ({ NAME }) => reader.missing("`at`", reader.isWordInHeader() ? NAME : undefined),
          after: endHeader,
        },
      },
    },
    ensemble: {
      parts: {
        NAME: { ...name(reader), after: () => reader.skipUnmatched("line") },
        // An external ensemble has no `on`, so it is only missing if something like a selector follows.
        placement: placement(({ NAME }) => (reader.isWordInHeader() ? NAME : undefined)),
      },
    },
    masters: { parts: { placement: placement(({ first }) => first) } },
    agents: {
      parts: { NAME: { ...name(reader), missing: tolerate }, placement: placement(({ NAME, first }) => NAME ?? first) },
    },
    framework: {
      parts: {
        NAME: name(reader, "the name of a framework"),
        placement: placement(({ NAME, instance }) => instance ?? NAME),
      },
    },
    client: {
      parts: {
        NAME: name(reader, "a product or a name"),
        addresses: {
          missing: ({ NAME, instance }) => reportMissingAt(reader, instance ?? NAME),
          after: () => {
            reportLateClause(reader);
            endHeader();
          },
        },
      },
    },
  };
}

/** The word before a declaration, given the parts of that declaration's rule. */
function modifierOf({ parent }: Parts): string | undefined {
  return (parent?.parent?.amend ?? parent?.parent?.drop)?.image;
}

function clauses(reader: Reader): Recovery {
  const term: Part = { accept: [t.Name, t.Text], read: (token) => readSelectorTerm(reader, token) };
  const terms = (before: (parts: Parts) => Token | undefined) => ({
    parts: { NAME: term },
    list: headerList(reader, "a node or a group", "selector", before),
  });
  const missingInstanceName = (parts: Parts): void => {
    reader.missing("a name", parts.first);
    // The placeholder keeps a framework or a client from getting its default name.
    parts.NAME = { kind: "word", text: "", span: reader.spanOf(parts.first), hasError: true };
  };
  return {
    addresses: {
      parts: {
        at: { accept: [t.At, t.On, t.Separator], read: (token) => readAt(reader, token) },
      },
      list: headerList(reader, "an address", "addresses", ({ first }) => first),
    },
    address: { parts: { NAME: { read: (token) => readAddress(reader, token) }, argument: argument(reader) } },
    instance: { parts: { NAME: { ...name(reader), missing: missingInstanceName } } },
    selector: terms(({ parent }) => parent?.on ?? parent?.["="]),
    exclusion: terms(({ first }) => first),
  };
}

function blocks(reader: Reader): Recovery {
  const key: Part = { accept: [t.Word, t.Text], read: (token) => readName(reader, token, "key") };
  return {
    block: {
      parts: {
        "{": { read: (token) => reader.enter(token, "block") },
        override: { when: () => reader.isNext(t.On) && !reader.isNext(t.Equals, 2) },
        removal: {
          when: () =>
            reader.isNext(t.Word, 2) &&
            (reader.peek(2).startLine === reader.peek(1).startLine || !reader.isNext(t.Equals, 3)),
        },
        section: { when: () => reader.startsKey() && reader.isKeyOfSection() },
        setting: { when: () => reader.startsKey() },
        "}": closer(reader, "}"),
      },
      list: { continues: () => !reader.atEnd(), unexpected: (token) => skipUnexpected(reader, token, "block") },
    },
    override: { parts: { block: { missing: ({ placement }) => reader.missing("a block", placement) } } },
    removal: {
      parts: {
        drop: { read: (token) => token },
        WORD: { accept: [t.Name, t.At, t.As, t.Except] },
        reservation,
      },
    },
    section: { parts: { WORD: key } },
    reservation: {
      parts: {
        WORD: { missing: ({ first }) => reader.missing("the name of a role", first) },
        ")": closer(reader, ")"),
      },
    },
    setting: { parts: { WORD: key, reservation, ...assignment(reader, "=") } },
  };
}

function values(reader: Reader): Recovery {
  const reportMissingArgument = ({ items, first }: Parts): void => {
    if (items.length === 0) reader.missing("a value", first);
  };
  const reportAllUnquoted = (): void => reportUnquoted(reader, reader.innermost()?.unquoted ?? []);
  const skipRest = (): void => {
    while (reader.isNext(t.Any)) skipUnexpected(reader, reader.read(), "value");
  };
  return {
    value: {
      parts: { WORD: { read: (token) => readWordValue(reader, token) }, argument: argument(reader) },
    },
    argument: {
      parts: {
        value: { asList: { ...bracketedList(reader, "a value", "call"), end: reportMissingArgument } },
        ")": closer(reader, ")"),
      },
    },
    list: {
      list: { ...bracketedList(reader, "a value", "list"), end: reportAllUnquoted },
      parts: { "]": closer(reader, "]") },
    },
    map: { list: bracketedList(reader, "a key", "map"), parts: { "}": closer(reader, "}") } },
    entry: { parts: { reservation, ...assignment(reader, ":") } },
    flagValue: { parts: { value: { missing: tolerate, after: skipRest } } },
  };
}

/** The name after a keyword. */
function name(reader: Reader, expected = "a name"): Part {
  return {
    when: () => reader.startsName(),
    accept: [t.Name, t.Text],
    missing: ({ first }) => reader.missing(expected, first),
  };
}

function argument(reader: Reader): Part {
  return {
    after({ argument: values }) {
      if (values?.[1] !== undefined) reader.misplaced(values[1].span, "call");
    },
  };
}

/** The role in `cpus(db) = 16` becomes part of the key. */
const reservation: Part = {
  after(parts) {
    const { WORD: key, reservation: role } = parts;
    if (key === undefined || role === undefined) return;
    parts.WORD = { ...key, ...role, text: key.text + role.text, span: cover(key.span, role.span) };
  },
};

function closer(reader: Reader, bracket: problems.Closer): Part {
  return { missing: tolerate, after: (parts) => reader.leave(parts[bracket]) };
}

/** `at`, or a mistake in its place: `node zk1 = 10.0.0.1`, `client solr on 10.0.0.1`. */
function readAt(reader: Reader, token: Token): Token {
  if (isOf(token, t.At)) return reader.keyword(token);
  const span = reader.spanOf(token);
  const text = isOf(token, t.On) ? "at" : " at ";
  reader.correct(span, problems.insteadOfAt(token.image), { title: "Write `at`", edits: [{ span, text }] });
  return token;
}

/** Reports a word after a client's name: its version, or an address without `at`. */
function reportMissingAt(reader: Reader, name: WordSyntax | undefined): void {
  if (!reader.isWordInHeader()) return;
  const next = reader.peek(1);
  if (/^\d+(?:\.\d+){0,2}$/.test(next.image)) reader.report(reader.spanOf(next), problems.versionInHeader(next.image));
  else reader.missing("`at`", name);
}

/** Reports `as` or `except` after a client's addresses. */
function reportLateClause(reader: Reader): void {
  const next = reader.peek(1);
  if (!reader.sameLine() || (next.image !== "as" && next.image !== "except")) return;
  reader.report(reader.spanOf(next), problems.lateClause(next.image));
}

/** Settings whose value is a selector, which needs no brackets. */
const selectorSettings: readonly string[] = ["observers"];

/** The separator and the value after a key or the name of a variable. */
function assignment(reader: Reader, expected: "=" | ":", andThen?: () => void): Record<string, Part> {
  const continues = ({ previous }: Parts): boolean => {
    if (previous === "nothing") return reader.startsValue();
    return previous === "comma" || (expected === "=" && reader.continuesValues());
  };
  const after = (parts: Parts): void => {
    const key = parts.NAME ?? parts.WORD ?? parts.STRING;
    const separator = parts[expected];
    const items = parts.items as ValueSyntax[];
    if (separator === undefined) {
      if (key !== undefined && items.length === 0 && /^--?[A-Za-z]/.test(spanText(key.span)))
        reader.report(key.span, problems.flagAsSetting(spanText(key.span)));
      else if (modifierOf(parts) !== "drop")
        reader.missing(expected === "=" && items.length === 0 ? "`=` and a value" : `\`${expected}\``, key);
    } else if (separator.image !== expected && key !== undefined) {
      const span = reader.spanOf(separator);
      // A `=` in a map can also mean that its `}` is missing.
      const isEvident = expected === "=" && items.length === 1 && /\s/.test(span.source.text.charAt(span.end));
      const text = expected === "=" && key.span.end === span.start ? " =" : expected;
      const fix = { title: `Write \`${expected}\``, edits: [{ span, text }], safe: isEvident };
      reader.report(span, problems.findListFault(spanText(key.span), expected), fix);
    } else if (items.length === 0) reader.missing("a value", separator);
    if (parts.value !== undefined && items.length > 1) {
      const span = { ...reader.since(parts.first), start: parts.value.span.start };
      parts.value = listWithoutBrackets(reader, key === undefined ? "" : spanText(key.span), items, span);
    }
    andThen?.();
  };
  return { [expected]: { accept: [t.Separator], missing: tolerate }, value: { asList: { continues }, after } };
}

function listWithoutBrackets(reader: Reader, key: string, items: readonly ValueSyntax[], span: Span): ValueSyntax {
  if (selectorSettings.includes(key)) return { kind: "list", items, span };
  const text = spanText(span);
  const hasCommaForDot = /^\d+,\d\d?[A-Za-z]*$|^\d+(?:[.,]\d+){2,3}$/.test(text) && items.length === 2;
  const number = withoutDigitGroups(text) ?? (hasCommaForDot ? text.replace(",", ".") : undefined);
  if (number === undefined) {
    const fix = { title: "Put it in brackets", edits: [{ span, text: `[${text}]` }] };
    reader.report(span, problems.listWithoutBrackets(key), fix);
  } else {
    // `100,200` and `0,1` can also be lists, unlike `60,000`, `1,5GB` and `10.0.0,1`.
    const mayBeList = !/,0\d|[A-Za-z.]/.test(text);
    reader.report(span, problems.commaInNumber(text, number, mayBeList), replace(span, mayBeList ? undefined : number));
  }
  return { kind: "list", items, span, hasError: true };
}

/** Reports missing commas, and a missing item (`expected`) between two commas or before the first. */
function commas(reader: Reader, expected: string, leadingComma: "report" | "tolerate") {
  return {
    beforeItem({ previous, items }: Parts): void {
      if (previous !== "item") return;
      const last = items.at(-1) as Syntax;
      const edits = [{ span: { ...last.span, start: last.span.end }, text: "," }];
      // In `10.0.0.1 - 10.0.0.3` and `m1 to m3`, the middle word is not an item.
      const isConnective = [spanText(last.span), reader.peek(1).image].some((word) => /^(?:[-+.]+|to|and)$/.test(word));
      reader.missing("`,`", last, isConnective ? undefined : { title: "Add a comma", edits });
    },
    afterItem(parts: Parts): void {
      if (reader.consumedComma()) parts.previous = "comma";
    },
    comma({ previous }: Parts): void {
      if (previous === "comma" || (previous === "nothing" && leadingComma === "report"))
        reader.missing(expected, reader.peek(-1));
    },
  };
}

function bracketedList(reader: Reader, expected: string, context: "list" | "map" | "call"): ListHooks<Parts> {
  return {
    ...commas(reader, expected, context === "map" ? "tolerate" : "report"),
    continues: () => !reader.atEnd(),
    unexpected: (token) => skipUnexpected(reader, token, context),
  };
}

/** A list without brackets. If it is empty, the error is reported after the token that `before` returns. */
function headerList(
  reader: Reader,
  expected: string,
  context: "selector" | "addresses" | "name",
  before: (parts: Parts) => Token | undefined,
): ListHooks<Parts> {
  return {
    ...commas(reader, expected, context === "addresses" ? "tolerate" : "report"),
    continues({ previous, parent }) {
      if (reader.isNext(t.Comma)) return true;
      const isValue = context === "addresses" && (reader.isNext(t.Text) || reader.isNext(t.LetReference));
      if (previous !== "item")
        return (isValue || reader.startsName()) && (reader.sameLine() || !reader.isNext(t.Equals, 2));
      // No block follows the selector in `drop on m1`, so the next word starts another item of the block.
      const rule = parent?.on === undefined ? parent?.parent?.parent : parent.parent;
      if (rule?.drop !== undefined && reader.innermost() !== undefined) return false;
      // Another item follows without a comma.
      if (context === "name" || !reader.isWordInHeader()) return false;
      return (isValue || reader.isNext(t.Name)) && !reader.isNext(t.Equals, 2);
    },
    end(parts) {
      const next = reader.peek(1);
      const isValue = reader.sameLine() && (isOf(next, t.LeftBracket) || isOf(next, t.LetReference));
      if (context !== "name" && parts.previous !== "item" && isValue) {
        const what = context === "addresses" ? context : "nodes";
        const problem = next.image === "[" ? problems.bracketedNames(what) : problems.variableAsNodes(next.image);
        return reader.report(reader.spanOf(next), problem);
      }
      if (parts.previous === "comma") reader.missing(expected, reader.peek(0));
      if (parts.items.length === 0) reader.missing(expected, before(parts));
    },
  };
}

/** The declarations of a file. One with an error outside of its block is marked, since it may be incomplete. */
function topLevel(reader: Reader): ListHooks<Parts> {
  let problemsBefore = 0;
  return {
    continues: () => !reader.atEnd(),
    beforeItem: () => (problemsBefore = reader.problems.length),
    afterItem({ items }) {
      const parsed = items.pop() as DeclarationSyntax;
      const split = parsed.kind === "node" ? splitNode(reader, parsed) : [parsed];
      const errors = reader.problems.slice(problemsBefore);
      const block = "block" in parsed ? parsed.block?.span : undefined;
      const hasError = errors.some(({ span }) => block === undefined || !isWithin(span, block));
      for (const declaration of split) items.push(hasError ? { ...declaration, hasError } : declaration);
    },
    unexpected(token, { items }) {
      const unknown = skipUndeclared(reader, token);
      if (unknown !== undefined) items.push(unknown);
    },
  };
}

/** Reports `node m1, m2`, and returns one declaration for each name, so that references to the names still resolve. */
function splitNode(reader: Reader, node: NodeSyntax): readonly NodeSyntax[] {
  const names = reader.nodeNames;
  const [first, last] = [names[0], names.at(-1)];
  if (first === undefined || last === undefined || first === last) return [node];
  const replacement = commonPattern(names.map(({ text }) => text));
  const span = cover(first.span, last.span);
  reader.report(span, problems.severalNames(names.length, replacement), replace(span, replacement));
  if (node.modifier !== undefined) return [node];
  const addresses = node.addresses.slice(0, 1).map((address) => ({ ...address, hasError: true }) as const);
  return names.map((pattern) => ({ ...node, pattern, addresses, span: pattern === first ? node.span : pattern.span }));
}

/** Reports `cluster my cluster`, and any other extra tokens in the header. */
function reportSpacesInName(reader: Reader, name: WordSyntax | undefined): void {
  const words = skipRestOfHeader(reader, "return-words");
  const [first, last] = [words[0], words.at(-1)];
  if (name === undefined || first === undefined || last === undefined) return;
  const replacement = [name.span, ...words].map(spanText).join("-");
  const span = cover(first, last);
  reader.report(span, problems.nameOfWords(spanText(span), replacement), replace(cover(name.span, last), replacement));
}

/** One pattern for several names: `m[1..3]` for `m1`, `m2` and `m3`. Undefined unless only a trailing number differs. */
export function commonPattern(names: readonly string[]): string | undefined {
  const parts = names.map((name) => /^([A-Za-z](?:[A-Za-z0-9_.-]*[A-Za-z_.-])?)(\d+)$/.exec(name));
  const stem = parts[0]?.[1];
  const numbers = parts.map((part) => part?.[2] ?? "");
  if (stem === undefined || parts.some((part) => part?.[1] !== stem)) return undefined;
  const [first = "", last = ""] = [numbers[0], numbers.at(-1)];
  const follows = numbers.every((number, index) => Number(number) === Number(first) + index);
  const isRange = follows && (first.length === last.length || !numbers.some((number) => /^0\d/.test(number)));
  return isRange ? `${stem}[${first}..${last}]` : `${stem}[${numbers.join(",")}]`;
}
