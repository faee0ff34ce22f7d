// Generates cluster files with any syntax of the language, in any layout.
import * as fc from "fast-check";
import { tokenize } from "../../grammar/tokens.ts";

const word = fc.constantFrom(
  "a",
  "m1",
  "master[1..3]",
  "rack[a,b]",
  "main/mesos",
  "30s",
  "0.23.0",
  "31000..32000",
  "slave*",
);
const name = fc.constantFrom(
  "a",
  "node1",
  "main",
  "group",
  "let",
  "cluster",
  "client",
  "from",
  "x-y",
  "a.b",
  "rack[a,b]",
);
const key = fc.constantFrom(
  "os",
  "work_dir",
  "tickTime",
  "jute.maxbuffer",
  "masters",
  "include",
  "client",
  "a",
  "observers",
  "from",
);
const url = fc.constantFrom("zk://a:2181,b:2181/mesos", "zk://h:1", "http://x.example.com/y");
const address = fc.constantFrom(
  "10.0.0.1",
  "10.0.0.[1..3]",
  "2001:db8::1",
  "10.0.0.0/8",
  "2001:db8::/64",
  '"x.example.com"',
  "::1",
);
const string = fc.constantFrom(
  '""',
  '"a b"',
  '"# no comment"',
  '"{[("',
  '"${node.name}: \\"x\\""',
  '"😀 é"',
  '"""\n    two\n      lines\n    """',
  '"""one\n  more"""',
  '"""\n\n\ttab\n\t  and blanks  \n"""',
  '"""\n  \u00a0\n    x\n     y"""',
);

const { value } = fc.letrec<{ value: string; list: string; map: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3, withCrossShrink: true },
    word,
    string,
    url,
    fc.constant("$name"),
    fc.constantFrom('secret("env:NAME")', 'file("PATH")'),
    tie("list"),
    tie("map"),
  ),
  list: fc
    .tuple(fc.array(tie("value"), { maxLength: 4 }), fc.constantFrom("", " , "))
    .map(([items, end]) => (items.length === 0 ? "[ ]" : `[ ${items.join(" , ")}${end} ]`)),
  map: fc
    .tuple(
      fc.array(fc.tuple(fc.oneof(key, string, fc.constantFrom("::1", "10.0.0.1")), tie("value")), { maxLength: 4 }),
      fc.constantFrom("", " , "),
    )
    .map(([entries, end]) =>
      entries.length === 0 ? "{ }" : `{ ${entries.map(([each, of]) => `${each} : ${of}`).join(" , ")}${end} }`,
    ),
}));

const label = fc
  .tuple(fc.oneof(key, name), fc.oneof(word, name, address, string, url, fc.constantFrom("on", "except", "$name")))
  .map(([each, of]) => `${each} = ${of}`);
const term = fc.oneof({ weight: 3, arbitrary: word }, { weight: 1, arbitrary: label });
const terms = fc.array(term, { minLength: 1, maxLength: 30 }).map((all) => all.join(" , "));

const selector = fc
  .tuple(terms, fc.array(term, { maxLength: 2 }))
  .map(([included, except]) => included + (except.length > 0 ? ` except ${except.join(" , ")}` : ""));

const { block } = fc.letrec<{ block: string; item: string }>((tie) => ({
  block: fc.array(tie("item"), { maxLength: 5 }).map((items) => `{ ${items.join(" ")} }`),
  item: fc.oneof(
    { maxDepth: 3, withCrossShrink: true },
    fc.tuple(key, value).map(([each, of]) => `${each} = ${of}`),
    fc.constant("observers = a , b"),
    selector.map((nodes) => `drop on ${nodes}`),
    fc.tuple(key, tie("block")).map(([each, of]) => `${each} ${of}`),
    fc.tuple(selector, tie("block")).map(([nodes, of]) => `on ${nodes} ${of}`),
  ),
}));

const maybe = (text: fc.Arbitrary<string>): fc.Arbitrary<string> => fc.oneof(fc.constant(""), text);
const joined = (...parts: readonly (fc.Arbitrary<string> | string)[]): fc.Arbitrary<string> =>
  fc
    .tuple(...parts.map((part) => (typeof part === "string" ? fc.constant(part) : part)))
    .map((texts) => texts.join(" "));

const declaration = fc.oneof(
  joined("include", fc.constantFrom('"a.mesos"', '"racks/*.mesos"')),
  joined("let", name, "=", value),
  joined("cluster", name, maybe(block)),
  joined("group", name, "=", selector),
  joined(
    "node",
    name,
    maybe(joined("from", fc.constantFrom('json("hosts.json#/hosts")', "$name"))),
    maybe(
      joined(
        "at",
        fc.array(address, { minLength: 1, maxLength: 3 }).map((all) => all.join(" , ")),
      ),
    ),
    maybe(block),
  ),
  joined("ensemble", name, "on", selector, maybe(block)),
  joined(
    "ensemble",
    name,
    "{ observers =",
    fc.oneof(terms, joined("[", terms, "]")),
    maybe(joined(key, "=", value)),
    "}",
  ),
  joined("masters on", selector, maybe(block)),
  joined("agents", maybe(name), "on", selector, maybe(block)),
  joined("framework", name, maybe(joined("as", name)), "on", selector, maybe(block)),
  joined("client", name, maybe(joined("as", name)), maybe(joined("at", fc.oneof(address, label))), maybe(block)),
);

/** A cluster file with one declaration per line. It may contain errors. */
export const arbitrarySource = fc.array(declaration, { maxLength: 6 }).map((all) => all.join("\n"));

const blank = fc.constantFrom(" ", "  ", "\t", " \t ");
const lineEnd = fc.constantFrom("\n", "\r\n", "\n\n", "\n  \n\n", "\r");
const comment = fc.constantFrom(
  " # plain\n",
  "\n# own line  \n",
  " // two\r\n",
  "\n  // two, own line\n",
  " /* in line */ ",
  "\n/* own line */\n",
  "/**/",
  "\n    /* several\n       lines */\n",
  " /* several\nlines */ ",
  " # mesosc: allow masters-single reason\n",
  "\n# mesosc: allow framework-single reason\n",
);

/** Whitespace, line ends and comments between two tokens. */
const between = fc.oneof(
  { weight: 12, arbitrary: blank },
  { weight: 4, arbitrary: lineEnd },
  { weight: 1, arbitrary: fc.tuple(blank, comment, blank).map((all) => all.join("")) },
);

/** The tokens of a source with arbitrary whitespace and comments between them. Its own comments are dropped. */
export function anyLayout(source: string): fc.Arbitrary<string> {
  const tokens = tokenize(source).tokens.map(({ image }) => image);
  return fc
    .array(between, { minLength: tokens.length + 1, maxLength: tokens.length + 1 })
    .map((gaps) => tokens.map((token, index) => (gaps[index] ?? "") + token).join("") + (gaps.at(-1) ?? ""));
}
