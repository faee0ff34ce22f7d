// JSON files that a cluster file reads, in the editor.
import { expect, test } from "vitest";
import { openDiagnostics } from "../../../../src/surfaces/lsp/diagnostics.ts";
import { accepted, offeredAt } from "./accept.ts";
import { openTexts } from "./in-memory.ts";

test("an error in a JSON file is published for that file, which is watched", () => {
  const text = 'cluster c { os = debian12 }\nnode zk[1..3] at json("my hosts.json")\nensemble main on zk*\n';
  const json = '{\n  "zk1": "10.0.0.1",\n  "zk2": "10.0.0.300",\n  "zk3": "10.0.0.3"\n}\n';
  const session = openTexts(text, { otherFiles: { "my hosts.json": json } });
  expect(openDiagnostics(session).get(session.uri("my%20hosts.json"))).toMatchObject([
    {
      code: "wrong-type",
      range: { start: { line: 2, character: 9 } },
      relatedInformation: [{ location: { uri: session.uri() }, message: "read here" }],
    },
  ]);
  expect(session.project.openClusterFiles()[0]?.valueFiles).toContain("/memory/my hosts.json");
});

const otherFiles = {
  "h.json": JSON.stringify({
    zk1: { ip: "10.0.0.1", "a/b~": 1, 'a"b': 1 },
    zk2: { ip: "10.0.0.2", rack: "r1", list: [{ item: 1 }] },
    tokens: { hunter2: "alice" },
  }),
  "tf.json": `\ufeff${JSON.stringify({
    hosts: { sensitive: false, type: "map", value: { zk1: "10.0.0.1" } },
    admin: { sensitive: true, type: "map", value: { hunter2: "hunter2" } },
  })}`,
  "broken.json": '{ "a": ',
};

async function completionsIn(marked: string) {
  const line = `node zk1 at json("${marked}`;
  const text = line.replace("|", "");
  return { text, items: await offeredAt(openTexts(text, { otherFiles }), text, line.indexOf("|")) };
}

test.each([
  ['h.json#/|")', ["tokens", "zk1", "zk2"]],
  ["h.json#/|", ["tokens", "zk1", "zk2"]],
  ['h.json#|") {}', ["tokens", "zk1", "zk2"]],
  ['h.json#/zk1/|")', ["a~1b~0", "ip"]],
  ['h.json#/${node.name}/|")', ["a~1b~0", "ip", "list", "rack"]],
  ['h.json#/zk2/list/|")', []],
  ['h.json#/tokens/|")', []],
  ['tf.json#/|")', ["hosts"]],
  ['tf.json#/hosts/|")', ["zk1"]],
  ['tf.json#/hosts/value/|")', ["zk1"]],
  ['tf.json#/admin/|")', []],
  ['tf.json#/admin/value/|")', []],
  ['broken.json#/|")', []],
  ['missing.json#/|")', []],
])('completes the keys in json("%s', async (marked, labels) => {
  const { items } = await completionsIn(marked);
  expect(items.map(({ label }) => label)).toEqual(labels);
  expect(JSON.stringify(items)).not.toMatch(/hunter2|10\.0/);
});

test("a completion replaces one key of the pointer", async () => {
  const { text, items } = await completionsIn('h.json#/z|k1/ip")');
  expect(items.map((item) => accepted(text, item))).toContain('node zk1 at json("h.json#/zk2/ip")');
});
