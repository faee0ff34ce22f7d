// The playground plans a change from the first version of the cluster in its editor.
import { expect, test } from "vitest";
import { compile } from "../../../site/client/compile.ts";
import { firstCluster } from "../../../site/playground.ts";

const before =
  "cluster example { os = debian12  firewall = none }\nnode zk[1..3] at 10.0.0.[1..3]\nensemble main on zk*\n";

async function resultOf(text: string) {
  return (await compile({ state: { files: { "cluster.mesos": text }, before } })).result;
}

test("an edited cluster is compared with its first version", async () => {
  const result = await resultOf(before.replaceAll("1..3", "1..5"));
  expect(result?.plan).toContain("start `zk4`");
  expect(result?.before).toBe(before);
});

test.each([
  ["name", before.replace("example", "prod").replaceAll("1..3", "1..5")],
  ["nodes", before.replaceAll("zk", "db").replace("10.0.0", "10.5.0")],
])("a pasted cluster with its own %s becomes the first version", async (_, text) => {
  expect(await resultOf(text)).toMatchObject({ before: text, plan: (await resultOf(before))?.plan });
});

test("the first example has no findings, and allows none", async () => {
  expect((await compile({ state: firstCluster })).picture).toContain("no findings");
  expect(Object.values(firstCluster.files).join("")).not.toContain("allow");
});
