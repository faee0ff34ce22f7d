// mesosc recognizes the files that it generates. See also system/corpus.slow.test.ts.
// The end-to-end tests check the same on booted hosts.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CheckedCluster } from "../../../../../src/compiler/model/cluster.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { analysisOf, type Given } from "../../../../helpers/analyze.ts";
import { shownClusters } from "../../../../helpers/doc-pages.ts";
import { fewOf } from "../../../../helpers/fuzz.ts";
import { expectedQuestions, importAgain } from "../../../../helpers/import-again.ts";
import { targets } from "../../../../helpers/init.ts";
import { expectInSync } from "../in-sync.ts";

const root = join(import.meta.dirname, "../../../../..");

async function expectRecognized(cluster: CheckedCluster | undefined): Promise<void> {
  if (cluster === undefined) throw new Error("the cluster file has errors");
  await expectInSync(cluster);
  const { comparison, questions, text } = await importAgain(cluster);
  expect(questions, text).toEqual(expectedQuestions(cluster));
  expect(
    comparison?.flatMap(({ differences }) => differences),
    text,
  ).toEqual([]);
}

const secrets: Given = { environment: { AGENT_SECRET: "moon-42", MARATHON_SECRET: "sun-43" } };

// The others have errors on purpose, or require more files.
const examples = readdirSync(join(root, "docs/examples"))
  .filter((name) => name.endsWith(".mesos"))
  .map((name) => ({ name, text: readFileSync(join(root, "docs/examples", name), "utf8") }))
  .concat(shownClusters())
  .map(({ name, text }) => ({ name, ...analysisOf(text, secrets) }))
  .filter(({ checked }) => checked !== undefined);

test.each(fewOf(examples))("the example $name", ({ checked }) => expectRecognized(checked));

const clients = [...targets.clients.keys()].map((name) => `--for=${name}`);

test.each(fewOf(["", ...clients]))("the starter of `mesosc init %s`", async (flag) => {
  const { results } = await mesosc(["init", ...(flag === "" ? [] : [flag]), "--nodes", "10.0.0.[1..5]"]);
  await expectRecognized(analysisOf(results).checked);
});

test("values with Windows line endings and invisible characters", async () => {
  const text = `cluster c
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { whitelist = file("hosts")  environment { TEAM = "a\u00a0b" } }
`;
  const { checked } = analysisOf(text, { otherFiles: { hosts: "a1\r\na2\u200b\r\n" } });
  if (checked === undefined) throw new Error("the cluster file has errors");
  await expectInSync(checked);
});
