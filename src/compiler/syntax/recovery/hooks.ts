// Error recovery for each rule in grammar/rules.ts: the mistakes it accepts, what it reports, and where it resumes.
//
// The tables have an entry for each rule, and in its `parts`, an entry for each token or subrule. grammar/parser.ts
// defines the hooks. For example, `missing` runs if a part is absent, and lets the parser continue without it.
//
//     cluster c { a 5 }   assignments.ts reports "expected `=` after `a`"
//     masters on m1 m2    lists.ts reports "expected `,` after `m1`"
//
// The `Reader` is the parser's state: the next tokens, the open brackets and the diagnostics. `Parts` has what the current rule
// has matched.
import type { RuleName } from "../../../../grammar/notation.ts";
import type { PartHooks, RuleHooks } from "../../../../grammar/parser.ts";
import * as t from "../../../../grammar/tokens.ts";
import { cover } from "../../text/source.ts";
import type { Closer } from "../problem.ts";
import { readAddress, readName, readSelectorTerm, readWordValue, reportUnquoted } from "../read-token.ts";
import type { Reader } from "../reader.ts";
import { skipRestOfHeader, skipUnexpected } from "../skip.ts";
import type { WordSyntax } from "../syntax.ts";
import type { Parts } from "../tree.ts";
import { expectAssignedValue } from "./assignments.ts";
import {
  expectDeclarations,
  expectName,
  expectPlacement,
  getModifier,
  readAtKeyword,
  reportLateClause,
  reportMissingInstanceName,
  reportMissingPath,
  reportSpacesInName,
  reportWordAfterClient,
  startsNodeRemoval,
} from "./declarations.ts";
import { getSelectorKey, reportLabelAsAddress, reportMissingLabelValue, startsLabelValue } from "./labels.ts";
import { expectBracketedList, expectHeaderList } from "./lists.ts";

type Recovery = Partial<Record<RuleName, Omit<RuleHooks<Parts>, "build">>>;

export function createRecoveryHooks(reader: Reader): Recovery {
  return {
    ...recoverDeclarations(reader),
    ...recoverClauses(reader),
    ...recoverBlocks(reader),
    ...recoverValues(reader),
  };
}

/** The `missing` hook of a part whose absence is reported by another hook, or isn't an error. */
function tolerate(): void {}

function recoverDeclarations(reader: Reader): Recovery {
  const endHeader = (): void => void skipRestOfHeader(reader);
  const declarationStart: PartHooks<Parts> = { when: () => reader.startsDeclaration() };
  const name = expectName(reader, "a name");
  return {
    file: {
      list: expectDeclarations(reader),
      parts: {
        declaration: declarationStart,
        nodeRemoval: { when: () => reader.startsDeclaration() && startsNodeRemoval(reader) },
        amendment: declarationStart,
      },
    },
    nodeRemoval: { parts: { selector: { after: endHeader } } },
    include: { parts: { STRING: { missing: ({ first }) => reportMissingPath(reader, first), after: endHeader } } },
    let: { parts: { NAME: name, "=": anySeparator, value: expectAssignedValue(reader, "=", endHeader) } },
    cluster: { parts: { NAME: { ...name, after: ({ NAME }) => reportSpacesInName(reader, NAME) } } },
    group: {
      parts: {
        NAME: name,
        "=": {
          missing(parts) {
            if (getModifier(parts) !== "drop") reader.missingToken("=", parts.NAME, reader.sameLine());
          },
        },
        selector: { after: endHeader },
      },
    },
    node: {
      parts: {
        // Accepts `node m1, m2`, which `splitNode` reports once the whole declaration is parsed.
        NAME: {
          accept: [t.Name, t.Text],
          asList: expectHeaderList(reader, "names"),
          after: ({ items }) => (reader.nodeNames = items as WordSyntax[]),
        },
        addresses: {
          missing({ NAME, data }) {
            if (data === undefined && reader.isWordInHeader()) reader.missingToken("at", NAME, true);
          },
          after: endHeader,
        },
      },
    },
    ensemble: {
      parts: {
        NAME: { ...name, after: () => reader.skipUnmatched("line") },
        // An external ensemble has no `on`, so it is only missing if something like a selector follows.
        placement: expectPlacement(reader, ({ NAME }) => (reader.isWordInHeader() ? NAME : undefined)),
      },
    },
    masters: { parts: { placement: expectPlacement(reader, ({ first }) => first) } },
    agents: {
      parts: {
        NAME: { ...name, missing: tolerate },
        placement: expectPlacement(reader, ({ NAME, first }) => NAME ?? first),
      },
    },
    framework: {
      parts: {
        NAME: expectName(reader, "the name of a framework"),
        placement: expectPlacement(reader, ({ NAME, instance }) => instance ?? NAME),
      },
    },
    client: {
      parts: {
        NAME: expectName(reader, "a product or a name"),
        addresses: {
          missing: ({ NAME, instance }) => reportWordAfterClient(reader, instance ?? NAME),
          after() {
            // This comes first, because `endHeader` skips the clause with a less specific error.
            reportLateClause(reader);
            endHeader();
          },
        },
      },
    },
  };
}

function recoverClauses(reader: Reader): Recovery {
  const term: PartHooks<Parts> = { accept: [t.Name, t.Text], read: (token) => readSelectorTerm(reader, token) };
  return {
    data: {
      parts: {
        address: {
          when: () => !reader.startsDeclaration(),
          missing: ({ first }) => reader.missing('`json("PATH")`', first),
        },
      },
    },
    addresses: {
      parts: { at: { accept: [t.At, t.On, t.Separator], read: (token) => readAtKeyword(reader, token) } },
      list: expectHeaderList(reader, "addresses"),
    },
    address: {
      parts: {
        NAME: { read: (token) => readAddress(reader, token) },
        argument: expectOneArgument(reader),
        equality: { when: () => reader.isNext(t.Name, 0), after: (parts) => reportLabelAsAddress(reader, parts) },
      },
    },
    instance: {
      parts: {
        NAME: { ...expectName(reader, "a name"), missing: (parts) => reportMissingInstanceName(reader, parts) },
      },
    },
    selector: { list: expectHeaderList(reader, "nodes", ({ parent }) => parent?.on ?? parent?.["="] ?? parent?.node) },
    exclusion: { list: expectHeaderList(reader, "nodes") },
    term: { parts: { NAME: term } },
    equality: {
      parts: {
        labelValue: {
          when: () => startsLabelValue(reader),
          missing: ({ first }) => reportMissingLabelValue(reader, first),
        },
      },
    },
  };
}

function recoverBlocks(reader: Reader): Recovery {
  const key: PartHooks<Parts> = { accept: [t.Word, t.Text], read: (token) => readName(reader, token, "key") };
  return {
    block: {
      parts: {
        "{": { read: (token) => reader.enter(token, "block") },
        // `on = 1` is a setting.
        override: { when: () => reader.isNext(t.On) && !reader.isNext(t.Equals, 2) },
        removal: { when: () => hasKeyAfterDrop(reader) },
        section: { when: () => reader.startsKey() && reader.isKeyOfSection() },
        setting: { when: () => reader.startsKey() },
        "}": expectCloser(reader, "}"),
      },
      list: { continues: () => !reader.atEnd(), unexpected: (token) => skipUnexpected(reader, token, "block") },
    },
    override: { parts: { block: { missing: ({ placement }) => reader.missing("a block", placement) } } },
    removal: {
      parts: {
        // Bypasses the check for doubled keywords, because `drop drop` removes a key named `drop`.
        drop: { read: (token) => token },
        // Any word but `on`, which starts a placement.
        WORD: { accept: [t.Name, t.At, t.As, t.Except] },
        reservation,
      },
    },
    section: { parts: { WORD: key } },
    reservation: {
      parts: {
        WORD: { missing: ({ first }) => reader.missing("the name of a role", first) },
        ")": expectCloser(reader, ")"),
      },
    },
    setting: {
      parts: {
        WORD: { ...key, after: (parts) => (reader.selectorKey = getSelectorKey(parts)) },
        reservation,
        "=": anySeparator,
        value: expectAssignedValue(reader, "=", () => (reader.selectorKey = undefined)),
      },
    },
  };
}

function recoverValues(reader: Reader): Recovery {
  const reportMissingArgument = ({ items, first }: Parts): void => {
    if (items.length === 0) reader.missing("a value", first);
  };
  const reportUnquotedItems = (): void => reportUnquoted(reader, reader.innermost()?.unquoted ?? []);
  const skipRestOfInput = (): void => {
    while (reader.isNext(t.Any)) skipUnexpected(reader, reader.read(), "value");
  };
  return {
    value: {
      parts: {
        WORD: { read: (token) => readWordValue(reader, token) },
        argument: expectOneArgument(reader),
        equality: { when: () => reader.startsLabelTerm(0) },
      },
    },
    argument: {
      parts: {
        value: { asList: { ...expectBracketedList(reader, "call"), end: reportMissingArgument } },
        ")": expectCloser(reader, ")"),
      },
    },
    list: {
      list: { ...expectBracketedList(reader, "list"), end: reportUnquotedItems },
      parts: { "]": expectCloser(reader, "]") },
    },
    map: { list: expectBracketedList(reader, "map"), parts: { "}": expectCloser(reader, "}") } },
    entry: { parts: { reservation, ":": anySeparator, value: expectAssignedValue(reader, ":") } },
    flagValue: { parts: { value: { missing: tolerate, after: skipRestOfInput } } },
  };
}

/** `expectAssignedValue` reports a wrong or missing separator, because the error depends on the value after it. */
const anySeparator: PartHooks<Parts> = { accept: [t.Separator], missing: tolerate };

/** The role in `cpus(db) = 16` becomes part of the key. */
const reservation: PartHooks<Parts> = {
  after(parts) {
    const { WORD: key, reservation: role } = parts;
    if (key === undefined || role === undefined) return;
    parts.WORD = { ...key, ...role, text: key.text + role.text, span: cover(key.span, role.span) };
  },
};

/** A `key =` on the next line is another setting, and not the key to drop. */
function hasKeyAfterDrop(reader: Reader): boolean {
  if (!reader.isNext(t.Word, 2)) return false;
  return reader.peek(2).startLine === reader.peek(1).startLine || !reader.isNext(t.Equals, 3);
}

function expectOneArgument(reader: Reader): PartHooks<Parts> {
  return {
    after({ argument: values }) {
      if (values?.[1] !== undefined) reader.misplaced(values[1].span, "call");
    },
  };
}

function expectCloser(reader: Reader, bracket: Closer): PartHooks<Parts> {
  return { missing: tolerate, after: (parts) => reader.leave(parts[bracket]) };
}
