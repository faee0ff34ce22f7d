// Every cluster in the documentation, on the website and from `mesosc init` runs on the Java version of its hosts.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { membersOf } from "../../../src/compiler/model/cluster.ts";
import { analysisOf, type Files } from "../../helpers/analyze.ts";
import { mesosc } from "../../helpers/cli.ts";
import { languageExamples } from "../../helpers/corpus.ts";
import { exampleData, shownClusters } from "../../helpers/doc-pages.ts";
import { targets } from "../../helpers/init.ts";

const root = join(import.meta.dirname, "../../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");

function javaProblems(files: Files, otherFiles = exampleData): readonly string[] {
  const { cluster, diagnostics } = analysisOf(files, { withoutSecrets: true, otherFiles });
  expect(membersOf(cluster?.roles ?? [])).not.toEqual([]);
  return diagnostics.map(({ code }) => code.code).filter((code) => ["java-unsupported", "jvm-refused"].includes(code));
}

const clusterFiles = fastGlob
  .sync(["docs/examples/**/*.mesos", "fixtures/walkthrough/*.mesos", "site/*.mesos"], { cwd: root })
  .filter((path) => /^(?:ensemble|framework) /m.test(read(path)));

test.each(clusterFiles)("%s", (path) => {
  const data = path.startsWith("site/") ? { "hosts.json": read("site/hosts.json") } : exampleData;
  expect(javaProblems(read(path), data)).toEqual([]);
});

test.each(shownClusters())("$name", ({ text }) => expect(javaProblems(text)).toEqual([]));

test.each(languageExamples())("the language guide's cluster $name", ({ files }) => {
  expect(javaProblems(files)).toEqual([]);
});

test("the editor's snippet, on each system that it offers", () => {
  const snippets = JSON.parse(read("editors/vscode/snippets.json")) as { Cluster: { body: string[] } };
  const text = snippets.Cluster.body.join("\n").replaceAll(/\$\{\d:([^}]*)\}|\$0/g, "$1");
  const [choice = "", systems = ""] = /\$\{\d\|(.*)\|\}/.exec(text) ?? [];
  expect(systems.split(",").filter((os) => javaProblems(text.replace(choice, os)).length > 0)).toEqual([]);
});

const starters = [[], ...["zookeeper", ...targets.clients.keys()].map((client) => ["--for", client])];

test.each(starters.map((flags) => ({ flags })))("mesosc init $flags, with its framework enabled", async ({ flags }) => {
  const { results } = await mesosc(["init", ...flags]);
  expect(javaProblems(results.replace(/^# (?=framework )/m, ""))).toEqual([]);
});
