// The examples that users copy into production are safe to deploy.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { ownPortsOn } from "../../../src/compiler/model/network/connections.ts";
import { noSettings } from "../../../src/compiler/settings/settings.ts";
import { mesosc } from "../../helpers/cli.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { pages } from "../../helpers/doc-pages.ts";

const root = join(import.meta.dirname, "../../..");

const unsafe = ["runs-as-root", "version-unpinned", "version-vulnerable"];

function risksOf(source: string): readonly string[] {
  const { cluster, diagnostics } = analysisOf(source, { settings: noSettings, withoutSecrets: true });
  const risks = new Set<string>(diagnostics.map(({ code }) => code.code).filter((code) => unsafe.includes(code)));
  if (cluster === undefined) return [];
  for (const { node, packaging } of cluster.ensembles.flatMap(({ members }) => members)) {
    if (packaging === "debian") risks.add("the system's package");
    const admitsOperators = ownPortsOn(cluster, node).some(
      ({ serves, sources }) => serves === "sessions" && sources.some(({ client }) => client?.name === "operators"),
    );
    if (node.firewall !== undefined && !admitsOperators) risks.add("the firewall blocks status");
  }
  return [...risks];
}

test("an unsafe example is detected", () => {
  const source = `cluster c { os = debian13  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = tarball  version = 3.8.0  user = root  forceSnapshotSync = true }
client solr at 10.30.0.0/24`;
  expect(risksOf(source)).toEqual(["runs-as-root", "version-vulnerable", "the firewall blocks status"]);
  expect(risksOf(source.replace(/\{ packaging.*/, "{ forceSnapshotSync = true }"))).toContain("the system's package");
});

test("the examples in the documentation and on the website are safe", () => {
  const files = fastGlob.sync(["README.md", "{docs,grammar}/**/*.{md,mesos}", "site/*.mesos"], { cwd: root });
  expect(files).toContain("docs/examples/production.mesos");
  const risks = files.flatMap((file) => {
    const text = readFileSync(join(root, file), "utf8");
    const sources = file.endsWith(".md") ? (text.match(/(?<=^```mesos\n)[^]*?(?=^```)/gm) ?? []) : [text];
    return sources.flatMap(risksOf).map((risk) => `${file}: ${risk}`);
  });
  // The tutorial ends with the walkthrough's cluster. The page shows this diagnostic, and warns against deploying it.
  expect(risks).toEqual(["docs/tutorial.md: version-vulnerable"]);
  expect(readFileSync(join(root, "docs/tutorial.md"), "utf8")).toContain("**don't deploy it**");
});

// docs.test.ts runs the examples that start with a file's name.
test("the other complete examples have no errors", () => {
  const manual = pages.map((page) => readFileSync(join(root, page), "utf8")).join("\n");
  const sources = manual.match(/(?<=^```mesos\n)cluster [^]*?(?=^```)/gm) ?? [];
  const diagnostics = sources.flatMap((source) => analysisOf(source, { settings: noSettings }).diagnostics);
  expect(sources).not.toEqual([]);
  expect(diagnostics.filter(({ code }) => code.severity === "error").map(({ code }) => code.code)).toEqual([]);
});

test.each(["init", "init --for zookeeper", "init --for solr,prometheus"])(
  "%s is safe, with its suggestions",
  async (command) => {
    const { results } = await mesosc(command.split(" "));
    expect(results).toContain("ensemble main");
    expect(risksOf(results.replaceAll(/# (?=tls =)/g, ""))).toEqual([]);
  },
);
