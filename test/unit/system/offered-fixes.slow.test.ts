// Every edit that is offered removes its diagnostic, adds no error, and leaves no placeholder. An edit that needs an address or a
// selector from the user leaves a gap instead, which must be an error.
import { expect, test } from "vitest";
import type { CodeAction, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import { codes } from "../../../src/surfaces/explain/codes.generated.ts";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { describe } from "../../../src/compiler/diagnostics/describe.ts";
import { examplesOf, withoutCarets } from "../../../src/compiler/diagnostics/examples.ts";
import { applyEdits } from "../../../src/compiler/diagnostics/fixes.ts";
import { keepVerifiedFixes, maxVerifications } from "../../../src/compiler/workspace/verify-fixes.ts";
import { spanOf } from "../../../src/surfaces/lsp/positions.ts";
import { codeAction } from "../../../src/surfaces/lsp/requests/code-action.ts";
import { analysisOf, applyToOwnText, diagnosticsOf } from "../../helpers/analyze.ts";
import { isFull, seed } from "../../helpers/fuzz.ts";
import { openTexts, placeAt } from "../surfaces/lsp/in-memory.ts";

const placeholder = /\b(?:CHANGE_ME|REASON|NAME|VALUE|HOST|PATH|NODES?|EXAMPLE)\b|…/;

const gap = / (?:at|on) $|^, ""/m;

const count = (diagnostics: readonly Diagnostic[], code: string): number =>
  diagnostics.filter((each) => each.code.code === code).length;

test("the editor's fixes work for the examples of the diagnostics", async () => {
  const examples = [...codes.values()].filter((_, index) => isFull || index % 4 === seed % 4);
  const faults: string[] = [];
  let offered = 0;
  for (const example of examples) {
    const text = withoutCarets(examplesOf(example).bad.whole["cluster.mesos"] ?? "");
    const session = openTexts(text);
    const analyze = () => session.analyzedFile(session.uri())?.analysis.diagnostics ?? [];
    const before = analyze();
    const range = { start: placeAt(text, 0), end: placeAt(text, text.length) };
    const params = { textDocument: { uri: session.uri() }, range, context: { diagnostics: [], only: ["quickfix"] } };
    for (const { title, edit, diagnostics } of (await codeAction.answer(params, session)) as CodeAction[]) {
      const code = diagnostics?.[0]?.code;
      if (edit === undefined || typeof code !== "string" || title.startsWith("Allow ")) continue;
      offered += 1;
      const source = { uri: "", name: "", text };
      const changes = (edit.documentChanges?.[0] as TextDocumentEdit).edits as TextEdit[];
      const edits = changes.map((each) => ({ span: spanOf(source, each.range), text: each.newText }));
      session.type(applyEdits(source, edits));
      const after = analyze();
      // An example has one mistake, so no other error was hidden.
      const added = after.filter(({ code: each }) => each.severity === "error" && count(before, each.code) === 0);
      if (count(after, code) >= count(before, code)) faults.push(`${code}: ${title}: remains`);
      // Only the user can choose the statements of a new cluster block.
      if (code === "missing-cluster") expect(added.filter(({ code: each }) => each.isAssumption !== true)).toEqual([]);
      else if (!edits.some((each) => gap.test(each.text)))
        for (const error of added) faults.push(`${code}: ${title}: adds ${error.code.code}`);
      else if (added.length === 0) faults.push(`${code}: ${title}: compiles without the user's value`);
      // A fix can copy the example's own text, such as the realm EXAMPLE.COM.
      const words = edits.flatMap((each) => each.text.match(new RegExp(placeholder, "g")) ?? []);
      if (words.some((word) => !text.includes(word))) faults.push(`${code}: ${title}: has a placeholder`);
    }
  }
  expect(faults).toEqual([]);
  expect(offered).toBeGreaterThan(10);
});

const head = "cluster c { os = ubuntu26.04  firewall = none }\nnode m[1..3] at 10.0.0.[1..3]\n";
const mesos = "ensemble main on m*\nmasters on m*\n";

/** The text after the fix of the first error, if one is offered. */
function fixFirstError(body: string): string | undefined {
  const { fix } = keepVerifiedFixes(analysisOf(head + body)).find(({ code }) => code.severity === "error") ?? {};
  return fix && [...applyToOwnText(fix).values()].join("").slice(head.length);
}

test.each([
  ["zookeeper on m*", "ensemble main on m*"],
  ["ensemble main on m1 m2, m3", "ensemble main on m1, m2, m3"],
  ["node z[1..3] at 10.0.1.1-10.0.1.3", "node z[1..3] at 10.0.1.[1..3]"],
  [
    `${mesos}agents on m*\nagents big on m3 { resources { cpus = 8 } }\n`,
    `${mesos}agents on m* { on m3 { resources { cpus = 8 } } }\n`,
  ],
  // The fixed error was hiding another one.
  ["ensemble main on m1 m2, m3 m4", "ensemble main on m1, m2, m3 m4"],
  ["zookeeper main on m* { tickTime = soon }", "ensemble main on m* { tickTime = soon }"],
])("%j is fixed", (body, fixed) => {
  expect(fixFirstError(body)).toBe(fixed);
});

test.each([
  "ensemble main on m* { maxClientCnxn = 100  maxClientCnxns = 200 }",
  "node z[1..3] at 10.0.1.1 - 10.0.1.3",
  'variable "d" { default = "/srv" }',
  `${mesos}agents on m1, m2\nagents big on m2, m3 { resources { cpus = 8 } }`,
])("%j gets no fix", (body) => {
  expect(fixFirstError(body)).toBeUndefined();
});

test("fixes beyond the limit are not offered", () => {
  const lets = Array.from({ length: maxVerifications + 5 }, (_, index) => `let v${index} = [1 2]\n`);
  const fixes = keepVerifiedFixes(analysisOf(head + lets.join(""))).filter(({ fix }) => fix !== undefined);
  expect(fixes).toHaveLength(maxVerifications);
});

test("an existing comment with the reason REASON still allows its diagnostic", () => {
  const found = diagnosticsOf(`${head}ensemble main on m*\nmasters on m[1..2]  # mesosc: allow masters-even REASON`);
  expect(found.filter(({ code }) => code.severity !== "information")).toEqual([]);
});

test.each([
  ["WARN,ROLLINGFILE", "WARN"],
  ["error, CONSOLE", "ERROR"],
  ["loud", "…"],
])("the advice for ZOO_LOG4J_PROP keeps the level of %j", (value, level) => {
  const found = diagnosticsOf(`${head}ensemble main on m* { environment { ZOO_LOG4J_PROP = "${value}" } }`);
  expect(found.map((each) => describe(each).label)).toContain(`write \`logging_level = ${level}\``);
});
