// The syntax of terms that select nodes by label, and of `node … from`.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import { visit } from "../../../../src/compiler/syntax/walk.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { outline } from "../../../helpers/outline.ts";

const read = (text: string) => parse({ uri: "a.mesos", name: "a.mesos", text });

describe("a term is read in any layout, whichever words it has", () => {
  const keys = [
    ..."rack from node masters agents include group let cluster client amend drop observers jvm".split(" "),
    ..."and or with where not all in ansible_host 1 10.0.0.1 2001:db8::1 a[1..2]".split(" "),
  ];
  const values = [...keys, "on", "at", "as", "except", "::1", "*", "-", "zk://a/b", '"a b"', "$rack"];
  const terms = [...keys.map((key) => [key, "a"]), ...values.map((value) => ["rack", value])];

  test.each([
    "masters on TERM",
    "agents on a , TERM , TERM except TERM , b { x = 1 }",
    "group g = TERM node n at 10.0.0.1",
    "group g = TERM masters on g",
    "agents on a { x = 1 on TERM , TERM { x = 1 } }",
    "agents on a { drop on TERM x = { a : 1 } drop on TERM on b { } }",
    "ensemble e { observers = TERM x = 1 }",
    "ensemble e { observers = a , TERM , TERM jvm { } }",
    "amend ensemble e { observers = [ TERM , a , TERM , ] }",
    "client c at TERM , 10.0.0.0/8 , TERM { x = 1 }",
  ])("%s", (template) => {
    for (const gap of [" ", "\n", " # note\n", " /* note */ "]) {
      for (const [key = "", value = ""] of terms) {
        const term = [key, "=", value].join(gap);
        // Without this indentation, the term would be directly below `observers`.
        const text = template.replaceAll(" ", gap).replace("observers", " observers").replaceAll("TERM", term);
        const { file, diagnostics } = read(text);
        const found: string[] = [];
        visit(file, ({ kind, span }) => kind === "label" && found.push(spanText(span)));
        expect({ found, diagnostics }, text).toEqual({ found: template.match(/TERM/g)?.fill(term), diagnostics: [] });
      }
    }
  });
});

test.each([
  ["node from at from", "node from at <from> ?"],
  ['node from from json("a") at "b"', 'node from from json("a") at <"b"> ?'],
  ['node from at json("a")', 'node from at <json("a")> ?'],
  ["let from = from\ngroup from = from", "let from = from\ngroup from = <from>"],
  ["agents from on from except from", "agents from on <from except from> ?"],
  ["client from as from at from", "client from as from at <from> ?"],
  ["cluster from { from { from = [from] }  drop from }", "cluster from {from {from = [from]}; drop from}"],
])("`from` is an ordinary word in %j", (text, tree) => {
  const { file, diagnostics } = read(text);
  expect([outline(file), diagnostics]).toEqual([tree, []]);
});

test.each(["drop except", "x = on", "drop on a"])("a map can follow `%s`", (item) => {
  expect(read(`ensemble e { ${item}  ids = { a: 1 } }`).diagnostics).toEqual([]);
});

const noValue = "expected a value after `=`";
const noLabelValue = "expected the value of a label after `=`";
const list = "a selector compares a label with one value, found a list";

test.each([
  ["cluster c { key = a = b }", noValue],
  ["let observers = a = b", noValue],
  ["node n { observers = a = b }", noValue],
  ["ensemble e { environment { observers = a = b } }", noValue],
  ["ensemble e { observers = a  key = a = b }", noValue],
  ["ensemble e {\n  observers =\n  tickTime = 2s\n}", noValue],
  ["ensemble e {\n  observers = a,\n  tickTime = 2s\n}", "unexpected `,` in a block"],
  ["ensemble e {\n  observers = [a\n  tickTime = 2s\n}", "missing `]` for the list opened on line 2"],
  ["node n at a = b", "expected an address after `at`, found `a = b`"],
  ["node * from a = b", 'expected `json("PATH")` after `from`, found `a = b`'],
  ['node from json("a")', "expected a pattern before `from`"],
  ["amend node from $hosts", "expected a pattern before `from`"],
  ["agents on rack = { gc_delay = 3d }", noLabelValue],
  ["agents on a {\n  on b, rack = {\n    gc_delay = 3d\n    resources { cpus = 1 }\n  }\n}", noLabelValue],
  ["agents on rack =\nmasters on a", noLabelValue],
  ["masters on m* = { quorum = 2 }", "unexpected `=` before the block of a declaration"],
  ["agents on role = agent rack = a", "a selector can't require two conditions: `rack = a`"],
  ["agents on a {\n  on os = b rack = a {\n    x = 1\n  }\n}", "a selector can't require two conditions: `rack = a`"],
  ["agents on role = agent and rack = $a", "a selector can't require two conditions: `and rack = $a`"],
  ["agents on role == agent", "a selector compares a label only with `=`, found `role == agent`"],
  ["agents on rack = [a, b]", list],
  ["agents on rack in [a, b]", list],
  ["agents on a {\n  on rack in (a, b) {\n    x = 1\n  }\n}", list],
])("%j has one error", (text, message) => {
  expect(read(text).diagnostics.map((diagnostic) => inWords(diagnostic).message)).toEqual([message]);
});
