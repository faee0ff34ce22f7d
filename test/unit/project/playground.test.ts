// The playground plans a change only in an example that has an earlier version.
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

test("an example about a change is compared with its earlier version", async () => {
  expect((await resultOf(before.replaceAll("1..3", "1..5")))?.plan).toContain("start `zk4`");
});

test("any other text has the plan of a first rollout, whatever its addresses", async () => {
  const text = before.replace("example", "prod").replace("10.0.0", "10.5.0");
  const alone = await compile({ files: { "cluster.mesos": text } });
  expect(alone.picture).not.toContain("way-unsafe");
  expect(alone.result?.plan).toContain("start `zk[1..3]` together");
  expect(await resultOf(text)).toEqual(alone.result);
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
