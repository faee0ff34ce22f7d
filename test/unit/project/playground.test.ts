// The playground plans a change from the first version of the cluster in its editor.
import { expect, test } from "vitest";
import { compile } from "../../../site/client/compile.ts";
import { highlight } from "../../../site/html.ts";
import { firstCluster, nodesFromJson } from "../../../site/playground.ts";

const before = `cluster example { os = debian12  firewall = none }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { packaging = tarball  version = 3.9.7 }
`;

async function resultOf(text: string) {
  return (await compile({ files: { "cluster.mesos": text }, before: { "cluster.mesos": before } })).result;
}

test("an edited cluster is compared with its first version", async () => {
  const result = await resultOf(before.replaceAll("1..3", "1..5"));
  expect(result?.plan).toContain("start `zk4`");
  expect(result?.before).toEqual({ "cluster.mesos": before });
});

test.each([
  ["name", before.replace("example", "prod").replaceAll("1..3", "1..5")],
  ["nodes", before.replaceAll("zk", "db").replace("10.0.0", "10.5.0")],
])("a pasted cluster with its own %s becomes the first version", async (_, text) => {
  expect(await resultOf(text)).toMatchObject({
    before: { "cluster.mesos": text },
    plan: (await resultOf(before))?.plan,
  });
});

test("an edit of a JSON file is a change of the cluster", async () => {
  expect((await compile({ files: nodesFromJson.files })).picture).toContain("no findings");
  const { files: before } = nodesFromJson;
  const files = { ...before, "hosts.json": before["hosts.json"]?.replace('"a4"', '"a5"').replace(".24", ".25") ?? "" };
  expect((await compile({ files, before })).result?.plan).toContain("`a5`");
});

test("the first example has no findings, and allows none", async () => {
  expect((await compile({ files: firstCluster.files })).picture).toContain("no findings");
  expect(Object.values(firstCluster.files).join("")).not.toContain("allow");
});

test.each([
  ['node a[1, 2] from json("a") at x', ["node", "from", "at"]],
  ["node from at x { from = from }", ["node", "at"]],
  ["agents on tls = on except from", ["agents", "on", "except"]],
])("the keywords of `%s` are highlighted", (text, keywords) => {
  expect(highlight(text).match(/(?<=tok-keyword">)\w+/g)).toEqual(keywords);
});
