// Server IDs that differ from the previous compile.
import { expect, test } from "vitest";
import { expectMarked, help, messages, testFixes } from "../../../../helpers/findings.ts";

const code = "myid-changed";
const cluster = (ensembles: string): string => `cluster c\nnode zk[1..5] at 10.0.0.[1..5]\nensemble ${ensembles}`;
/** The previous ensemble. */
const given = (ids: Readonly<Record<string, number>>) => {
  const map = Object.entries(ids).map(([node, id]) => `${node}: ${id}`);
  return { previous: cluster(`main on ${Object.keys(ids).join()} { ids = { ${map.join()} } }`) };
};

test.each([
  ["the first compile", "main on zk[1..3]", undefined],
  ["unchanged IDs", "main on zk[1..3]", { zk1: 1, zk2: 2, zk3: 3 }],
  ["new members at the end", "main on zk[1..5]", { zk1: 1, zk2: 2, zk3: 3 }],
  ["another ensemble on the same nodes", "main on zk[1..3]\nensemble other on zk[4..5]", { zk1: 1, zk4: 4 }],
])("%s", (_, ensembles, ids) => {
  expect(messages(code, cluster(ensembles), ids && given(ids))).toEqual([]);
});

test("a new member at the start changes all IDs, which is reported once", () => {
  const carets = "                 ^^^^^^^^^^^^^ zk1 had ID 1, zk2 had ID 2";
  expectMarked(code, `${cluster("main on zk5, zk1, zk2")}\n${carets}`, given({ zk1: 1, zk2: 2 }));
});

test("the value of `ids` is underlined", () => {
  const carets = "                                  ^^^^^^^^^^ zk1 had ID 1";
  const text = `${cluster("main on zk[1..3] { ids = { zk1: 4 } }")}\n${carets}`;
  expectMarked(code, text, given({ zk1: 1, zk2: 2, zk3: 3 }));
});

test.each([
  ["main", "zk2, zk3, zk4", { zk2: 2, zk3: 3 }, "zk2 from 2 to 1 and zk3 from 3 to 2"],
  ["renamed", "zk2, zk1", { zk1: 1, zk2: 2 }, "zk2 from 2 to 1 and zk1 from 1 to 2"],
])("ensemble %s on %s after %j", (name, nodes, ids, changes) => {
  const message = `the server IDs of ensemble ${name} would change: ${changes}`;
  expect(messages(code, cluster(`${name} on ${nodes}`), given(ids))).toEqual([message]);
  // Renaming the nodes doesn't hide the change.
  const renamed = cluster(`${name} on ${nodes}`).replaceAll("zk", "server");
  expect(messages(code, renamed, given(ids))).toEqual([message.replaceAll("zk", "server")]);
});

test.each([
  ["zk1, zk5, zk3", { zk1: 2, zk2: 1, zk3: 3 }, "{ zk1: 2, zk5: 4, zk3: 3 }"],
  ["zk5, zk4, zk1", { zk1: 1 }, "{ zk5: 2, zk4: 3, zk1: 1 }"],
  ["zk1, zk5, zk3", { zk1: 1, zk3: 4 }, "{ zk1: 1, zk5: 5, zk3: 4 }"],
  ["zk1, zk5, zk3 { ids = { zk5: 2 } }", { zk1: 1, zk3: 4 }, "{ zk1: 1, zk5: 2, zk3: 4 }"],
])("new members of %s get unused IDs", (nodes, ids, kept) => {
  expect(help(code, cluster(`main on ${nodes}`), given(ids))).toBe(`to keep the IDs, set \`ids = ${kept}\``);
});

testFixes(
  code,
  {
    "the fix adds a block": [cluster("main on zk2, zk3"), cluster("main on zk2, zk3 { ids = { zk2: 2, zk3: 3 } }")],
    "the fix adds a line to a block": [
      cluster("main on zk2, zk3 {\n  tickTime = 2000\n}"),
      cluster("main on zk2, zk3 {\n  ids = { zk2: 2, zk3: 3 }\n  tickTime = 2000\n}"),
    ],
    "the fix rewrites `ids`": [
      cluster("main on zk2, zk3 { ids = { zk3: 9 } }"),
      cluster("main on zk2, zk3 { ids = { zk2: 2, zk3: 3 } }"),
    ],
  },
  given({ zk2: 2, zk3: 3 }),
);

test("a replaced server keeps its ID", () => {
  const replaced = (block: string): string =>
    cluster(`main on zk[1..3] ${block}`).replace("0.0.[1..5]", "0.0.[1,9,3..5]");
  const before = given({ zk1: 1, zk2: 2, zk3: 3 });
  expect(messages(code, replaced(""), before)).toEqual([]);
  expect(messages(code, replaced("{ ids = { zk2: 7 } }"), before)).toHaveLength(1);
});
