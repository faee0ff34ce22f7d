// Text from a user's files stays text in Markdown: in the plan's comment, and in the editor's hovers.
import * as fc from "fast-check";
import { Marked, type Token } from "marked";
import { expect, test } from "vitest";
import type { MarkupContent } from "vscode-languageserver";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { printPlan } from "../../../src/operations/plan/output/print-plan.ts";
import { planChange, type Plan } from "../../../src/operations/plan/plan.ts";
import { codeBlock, codeSpan, prose, tableCell } from "../../../src/support/markdown.ts";
import { hover } from "../../../src/surfaces/lsp/requests/hover.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { openTexts, placeAt } from "../surfaces/lsp/in-memory.ts";

/** Any markup that a marker produces contains `zz`. Most settings accept only the later ones. */
const markers = [
  "a`zz``<img src=zz>```\\n```\\n# zz\\n\\n![zz](zz) @zz #1zz | *zz* <zz>",
  "a`zz``<zz>[zz](zz)@zz#1zz|*zz*",
  "<zz>@zz",
  "@zz/_zz_",
  "a._zz_",
];

const marked = new Marked();

/** The elements that a marker has produced, and the mentions and references that GitHub would link. */
function markupIn(markdown: string): readonly string[] {
  const found: string[] = [];
  void marked.walkTokens(marked.lexer(markdown), (token: Token) => {
    const isMarkup = ["link", "image", "html", "em", "del", "heading", "blockquote"].includes(token.type);
    const isLinked = token.type === "text" && token.tokens === undefined && /@zz|#1zz/.test(token.raw);
    if ((isMarkup && token.raw.includes("zz")) || isLinked) found.push(`${token.type} ${token.raw} in ${markdown}`);
  });
  return found;
}

const pieces = [
  "`",
  "``",
  "```",
  " ",
  "\n",
  "\\",
  "|",
  "(",
  ")",
  ".",
  "!",
  ":",
  "/",
  "'s",
  "a",
  "-",
  "=",
  "`".repeat(90),
];
const markup = ["<zz>", "[zz](zz)", "[zz]", "@zz", "#1zz", "*zz*", "_zz_", "~zz~", "www.zz.example", "http://zz"];
const strings = fc.array(fc.constantFrom(...pieces, ...markup), { maxLength: 12 }).map((parts) => parts.join(""));

test("no string becomes markup, or leaves its cell", async () => {
  await fc.assert(
    fc.property(strings, strings, (first, second) => {
      const cells = [prose(first), codeSpan(second), prose(second)];
      const table = `| a | b | c | d |\n| - | - | - | - |\n| ${cells.map(tableCell).join(" | ")} | last |`;
      expect(markupIn(`- a ${cells.join(" ")}\n\n${codeBlock(first)}\n\n${table}`)).toEqual([]);
      expect(marked.parse(table)).toContain("<td>last</td>");
    }),
    { numRuns: 2000 },
  );
});

test.each([
  ["restart `z[1..3]` (a few seconds of downtime), then 10 %", undefined],
  ["`a`/`b`, `a b`'s value (see `c d`).", undefined],
  ["install Java in /opt/a`b`c first", "install Java in ``/opt/a`b`c`` first"],
  ["see GH-1, or use secret(x).", "see `GH-1`, or use `secret(x)`."],
])("prose keeps the text of %s", (text, expected = text) => {
  expect(prose(text)).toBe(expected);
});

/** `§` is the place of a setting. */
const roles: Readonly<Record<string, string>> = {
  zookeeper: "ensemble main on m* { § }",
  "mesos-master": "ensemble main on m*\nmasters on m* { § }",
  "mesos-agent": "ensemble main on m*\nmasters on m*\nagents on m1 { § }",
  marathon: "ensemble main on m*\nmasters on m*\nframework marathon on m* { § }",
};
const clusterWith = (declarations: string): string =>
  `cluster c { os = debian12 }\nnode m[1..3] at 10.0.0.[1..3]\n${declarations}\n`;

/** `¶` is the place of a marker. */
const sections = [
  'jvm { home = "/¶" }',
  'jvm { options = ["-Da=¶"] }',
  'environment { A = "¶" }',
  'service { Description = "¶" }',
  'backup { to = "/¶" }',
  'users { "¶" = "password1" }',
  'attributes { rack = "¶" }',
  'packaging = tarball  prefix = "/¶"',
  'user = "¶"',
];

/** The plans that add and remove a value, with the first marker that the setting accepts. */
function plansFor(template: string, setting: string): readonly Plan[] {
  const before = clusterWith(template.replace("§", ""));
  for (const marker of markers) {
    const after = clusterWith(template.replace("§", setting.replaceAll("¶", marker)));
    if (analysisOf(after).checked !== undefined) return [...planOf(before, after), ...planOf(after, before)];
  }
  return [];
}

/** Allows the errors about the change, so that there is a plan. */
function planOf(before: string, after: string): readonly Plan[] {
  const previous = analysisOf(before).cluster;
  const analysis = analysisOf(after, { previous: before });
  const checked = analysis.valid;
  return previous === undefined || checked === undefined ? [] : [planChange(recordOf(previous), checked, analysis)];
}

test.each(Object.entries(roles))(
  "no setting of %s becomes markup in a plan",
  { timeout: 120_000 },
  (daemon, template) => {
    const options = [...(linkedBuiltinTargets().daemons.get(daemon)?.options.values() ?? [])];
    const settings = options
      .filter(({ name, type }) => /^\w+$/.test(name) && typeof type === "string" && /string|path|list/.test(type))
      .map(({ name }) => `${name} = "/¶"`);
    const comments = [...sections, ...settings]
      .flatMap((setting) => plansFor(template, setting))
      .map((plan) => printPlan(plan, "markdown"));
    expect(comments.filter((text) => text.includes("zz")).length).toBeGreaterThan(10);
    expect(comments.flatMap(markupIn)).toEqual([]);
  },
);

test("no client's setting becomes markup in a plan", () => {
  const template = "ensemble main on m*\nclient solr at 10.1.0.1 { zk = § }";
  const [before = "", after = ""] = ["main/a", "main/_zz_"].map((zk) => clusterWith(template.replace("§", zk)));
  const comments = planOf(before, after).map((plan) => printPlan(plan, "markdown"));
  expect(comments.join("")).toMatch(/### Clients[^]*zz/);
  expect(comments.flatMap(markupIn)).toEqual([]);
});

/** A hover also appears while the file has errors, so the markers are in places that reject them too. */
const hovered = `# ¶
cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3] { rack = "¶"  "¶" = a }
node n[1..2] at "¶[1..2]"
node o at "¶"
/* ¶ */
let a = "¶"
let b = "\${a}"
group g = m* | o
ensemble main on m* {
  dataDir = "/\${node.rack}"
  jvm { home = "/¶" }
  backup { to = "/¶" }
  users { "¶" = "password1" }
  on m1 { dataDir = "/¶" }
}
masters on m* { cluster = $b  zk = "main/¶"  version = "¶" }
agents on o { attributes { "¶" = "¶" }  resources { "¶" = 1 } }
client solr at "¶" { zk = "main/¶"  version = "¶" }
client kafka at 10.1.0.1 { zk = "main/¶" }
`;

test.each(markers)("%s becomes no markup in a hover", async (marker) => {
  const text = hovered.replaceAll("¶", marker);
  const name = `${marker.replaceAll("/", "")}.mesos`;
  const session = openTexts({ [name]: text });
  const cards = new Set<string>();
  for (const { index } of text.matchAll(/\w+/g)) {
    const answer = await hover.answer(
      { textDocument: { uri: session.uri(name) }, position: placeAt(text, index) },
      session,
    );
    if (answer !== null) cards.add((answer.contents as MarkupContent).value);
  }
  expect([...cards].filter((card) => card.includes("zz")).length).toBeGreaterThan(5);
  expect([...cards].flatMap(markupIn)).toEqual([]);
});
