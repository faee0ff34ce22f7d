// The ensemble in a reference with credentials is a name like any other.
import { expect, test } from "vitest";
import type { MarkupContent } from "vscode-languageserver";
import { definition } from "../../../../src/surfaces/lsp/requests/definition.ts";
import { hover } from "../../../../src/surfaces/lsp/requests/hover.ts";
import { rename } from "../../../../src/surfaces/lsp/requests/rename.ts";
import { accept, edited, labelsAt } from "./accept.ts";
import { openTexts, placeOf } from "./in-memory.ts";

const cluster = (value: string): string => `cluster c { os = debian12  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
let pw = secret("env:PW")
let literal = "main:hunter2@main"
ensemble main on m*
masters on m* { zk = ${value} }
`;

async function hoverAt(text: string, word: string, into: number): Promise<string | undefined> {
  const session = openTexts(text);
  const at = { textDocument: { uri: session.uri() }, position: placeOf(text, word, into) };
  return ((await hover.answer(at, session))?.contents as MarkupContent | undefined)?.value;
}

test("completion replaces only the ensemble and the path", async () => {
  expect(await accept(cluster('"u:${pw}@ma|"'), "main/mesos")).toContain('zk = "u:${pw}@main/mesos');
  expect(await labelsAt(cluster('"u|:${pw}@main/mesos"'))).not.toContain("main/mesos");
});

test("hover describes the ensemble and the path as for a plain reference", async () => {
  const [plain, withPassword] = [cluster('"main/mesos"'), cluster('"u:${pw}@main/mesos"')];
  expect(await hoverAt(withPassword, 'main/mesos" }', 1)).toBe(await hoverAt(plain, 'main/mesos" }', 1));
  expect(await hoverAt(withPassword, 'main/mesos" }', 7)).toContain(
    "`10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos`",
  );
});

test("the definition of the name is the ensemble", async () => {
  const text = cluster('"main:${pw}@main/mesos"');
  const session = openTexts(text);
  const at = { textDocument: { uri: session.uri() }, position: placeOf(text, "}@main", 3) };
  expect(JSON.stringify(await definition.answer(at, session))).toContain(JSON.stringify(placeOf(text, "main on", 0)));
});

test("hover masks a literal password", async () => {
  expect(await hoverAt(cluster("$literal"), "$literal", 2)).toContain('"main:(secret)@main"');
});

test.each(['"main:${pw}@main/main"', '"main:${pw}@main/${cluster.name}"'])(
  "rename changes only the ensemble in %s",
  async (value) => {
    const text = cluster(value);
    const session = openTexts(text);
    const at = { textDocument: { uri: session.uri() }, position: placeOf(text, "}@main", 3) };
    const answer = await rename.answer({ ...at, newName: "hq" }, session);
    const edits =
      answer?.changes?.[session.uri()] ??
      answer?.documentChanges?.flatMap((each) => ("edits" in each ? each.edits : []));
    expect(
      edited(
        text,
        (edits ?? []).filter((each) => "newText" in each),
      ),
    ).toBe(cluster(value.replace("@main", "@hq")).replace("ensemble main", "ensemble hq"));
  },
);
