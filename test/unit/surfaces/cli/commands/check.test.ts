import { expect, test } from "vitest";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import type { DiagnosticsJson } from "../../../../../src/compiler/diagnostics/formats/json.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { invalidCluster, currentCluster, clusterWithWarning } from "../cluster-files.ts";

test("a valid cluster has no problems", async () => {
  const folder = temporaryFolder({ "c.mesos": currentCluster });
  expect(await mesosc(["check", "c.mesos"], { folder })).toEqual({
    exitCode: 0,
    results: "",
    messages: "no problems found\n",
  });
});

test("an error fails the check and is printed with its location", async () => {
  const folder = temporaryFolder({ "c.mesos": invalidCluster });
  const { exitCode, results } = await mesosc(["check", "c.mesos"], { folder });
  expect(exitCode).toBe(1);
  expect(results).toMatch(/^error\[quorum-wrong\]: .*\n ┌─ c\.mesos:4:31\n/);
  expect(results).toMatch(/\n1 error\n$/);
});

test("a warning fails only a strict check", async () => {
  const folder = temporaryFolder({ "c.mesos": clusterWithWarning });
  expect((await mesosc(["check", "c.mesos"], { folder })).exitCode).toBe(0);
  expect((await mesosc(["check", "--strict", "c.mesos"], { folder })).exitCode).toBe(1);
});

test("the JSON output is one object, with and without problems", async () => {
  const folder = temporaryFolder({ "good.mesos": currentCluster, "bad.mesos": invalidCluster });
  const { exitCode, results } = await mesosc(["check", "--format", "json", "good.mesos", "bad.mesos"], { folder });
  expect(exitCode).toBe(1);
  expect(JSON.parse(results)).toMatchObject({
    diagnostics: [{ code: "quorum-wrong", file: "bad.mesos" }],
    counts: { errors: 1 },
  });
  expect(JSON.parse((await mesosc(["check", "--format", "json", "good.mesos"], { folder })).results)).toMatchObject({
    diagnostics: [],
  });
});

test("several clusters are checked separately", async () => {
  const folder = temporaryFolder({ "a.mesos": invalidCluster, "b.mesos": invalidCluster });
  const { results } = await mesosc(["check", "a.mesos", "b.mesos"], { folder });
  expect(results).toMatch(/a\.mesos:4:31[^]*b\.mesos:4:31[^]*\n2 errors\n$/);
});

test("globs are expanded, and included files are not checked as clusters", async () => {
  const folder = temporaryFolder({
    "clusters/a.mesos":
      'cluster a { os = ubuntu26.04  firewall = none }\ninclude "nodes.mesos"\nensemble main on m[1..3]\n',
    "clusters/nodes.mesos": "node m[1..3] at 10.0.0.[1..3]\n",
  });
  expect(await mesosc(["check", "clusters/*.mesos"], { folder })).toMatchObject({ exitCode: 0, results: "" });
  expect(await mesosc(["check", "clusters/*.txt"], { folder })).toMatchObject({
    exitCode: 2,
    messages: "mesosc: no files match clusters/*.txt\n",
  });
});

test("a directory expands to the cluster files below it, except in .git and node_modules", async () => {
  const folder = temporaryFolder({
    "a.mesos": invalidCluster,
    "deep/er/b.mesos": invalidCluster,
    "deep/notes.txt": "",
    ".git/c.mesos": invalidCluster,
    "node_modules/x/d.mesos": invalidCluster,
  });
  const { results } = await mesosc(["check", "--format", "json", ".", "deep"], { folder });
  const { diagnostics } = JSON.parse(results) as { diagnostics: { file: string }[] };
  expect(diagnostics.map(({ file }) => file)).toEqual(["a.mesos", "deep/er/b.mesos"]);
});

test("the base of an environment is also checked on its own", async () => {
  const folder = temporaryFolder({
    "prod.mesos": "cluster prod\nnode m[1..4] at 10.0.0.[1..4]\nensemble main on m*\n",
    "staging.mesos": 'include "prod.mesos"\namend cluster staging\namend node m[1..3] at 10.1.0.[1..3]\n',
  });
  expect((await mesosc(["check", "staging.mesos"], { folder })).exitCode).toBe(0);
  expect((await mesosc(["check"], { folder })).results).toContain("error[ensemble-even]");
});

test("--omit-allowed leaves suppressed results out of SARIF", async () => {
  const text =
    "cluster c { os = debian12 }\nnode a at 10.0.0.1\nensemble e on a # mesosc: allow ensemble-single a laptop\n";
  const folder = temporaryFolder({ "c.mesos": text });
  const words = ["check", "--format", "sarif"];
  expect((await mesosc(words, { folder })).results).toContain('"ruleId": "ensemble-single"');
  expect((await mesosc([...words, "--omit-allowed"], { folder })).results).not.toContain("ensemble-single");
});

test("sarif and github are printed even without problems", async () => {
  const folder = temporaryFolder({ "c.mesos": currentCluster });
  const { results } = await mesosc(["check", "--format", "sarif", "c.mesos"], { folder });
  expect(JSON.parse(results)).toMatchObject({ version: "2.1.0", runs: [{ results: [] }] });
  expect(await mesosc(["check", "--format", "github", "c.mesos"], { folder })).toMatchObject({
    exitCode: 0,
    results: "",
  });
});

test("- is standard input", async () => {
  expect(await mesosc(["check", "-"], { input: currentCluster })).toMatchObject({ exitCode: 0 });
  expect((await mesosc(["check", "-"], { input: invalidCluster })).results).toContain("<stdin>:4:31");
});

test("-D with an unknown name gets a suggestion", async () => {
  const folder = temporaryFolder({ "c.mesos": `let release = 1.11.0\n${currentCluster}` });
  const { exitCode, messages } = await mesosc(["check", "-D", "relaese=1.0.0", "c.mesos"], { folder });
  expect(exitCode).toBe(2);
  expect(messages).toBe("mesosc: -D relaese: no such variable\n  did you mean `release`?\n");
});

test("-D overrides a let", async () => {
  const folder = temporaryFolder({
    "c.mesos": `let wanted = 2\n${invalidCluster.replace("quorum = 1", "quorum = $wanted")}`,
  });
  expect((await mesosc(["check", "c.mesos"], { folder })).exitCode).toBe(0);
  expect((await mesosc(["check", "-D", "wanted=3", "c.mesos"], { folder })).exitCode).toBe(1);
});

test.each([
  [["check", "-D", "wanted", "c.mesos"], /^mesosc: -D wanted: missing value\n/],
  [["check", "cc.mesos"], "mesosc: cc.mesos: no such file or directory\n  did you mean c.mesos?\n"],
  [["check", "empty"], "mesosc: no *.mesos files in empty, and no configuration of ZooKeeper or Mesos\n"],
  [["check", "--format", "yaml", "c.mesos"], /^mesosc: .*yaml.*github, gitlab, json, sarif, text/],
])("%j is a usage error with advice", async (words, messages) => {
  const outcome = await mesosc(words, { folder: temporaryFolder({ "c.mesos": currentCluster, "empty/readme": "" }) });
  expect(outcome).toMatchObject({ exitCode: 2, results: "" });
  expect(outcome.messages).toEqual(typeof messages === "string" ? messages : expect.stringMatching(messages));
});

test("a mesosc.json is not accepted as a cluster file", async () => {
  const folder = temporaryFolder({ "mesosc.json": "{}" });
  const { exitCode, messages } = await mesosc(["check", "mesosc.json"], { folder });
  expect(exitCode).toBe(2);
  expect(messages).toMatch(/^mesosc: mesosc\.json is not a cluster file\n/);
});

test("a semicolon is reported with a fix, and parsing continues", async () => {
  const text = "cluster c { os = debian12;init = systemd }\nnode m1 at 10.0.0.1;\n";
  const folder = temporaryFolder({ "cluster.mesos": text });
  const { results } = await mesosc(["check", "--format", "json", "cluster.mesos"], { folder });
  const { diagnostics } = JSON.parse(results) as DiagnosticsJson;
  const found = diagnostics.filter(({ code }) => code === "syntax-error");
  expect(found.map(({ message, fix }) => [message, fix?.title, fix?.edits[0]?.text])).toEqual([
    ["unexpected `;`", "Remove `;`", " "],
    ["unexpected `;`", "Remove `;`", ""],
  ]);
});

test.each([
  ["a repository", { ".git/HEAD": "" }, undefined],
  ["a worktree or submodule", { ".git": "gitdir: /elsewhere" }, undefined],
  ["GitHub's checkout without .git", {}, "GITHUB_WORKSPACE"],
  ["GitLab's checkout without .git", {}, "CI_PROJECT_DIR"],
])("formats for code hosting services use paths relative to the root of %s", async (_, files, variable) => {
  const root = temporaryFolder({ ...files, "ops/c.mesos": invalidCluster });
  const given = { folder: `${root}/ops`, environment: variable === undefined ? {} : { [variable]: root } };
  for (const file of ["c.mesos", `${root}/ops/c.mesos`]) {
    expect((await mesosc(["check", "--format", "github", file], given)).results).toContain("file=ops/c.mesos,");
    expect((await mesosc(["check", "--format", "sarif", file], given)).results).toContain('"uri": "ops/c.mesos"');
    expect((await mesosc(["check", "--format", "gitlab", file], given)).results).toContain('"path": "ops/c.mesos"');
  }
  expect((await mesosc(["check", "--format", "json", "c.mesos"], given)).results).toContain('"file": "c.mesos"');
});

test("GitLab's report has relative paths outside a repository too", async () => {
  const folder = temporaryFolder({ "ops/c.mesos": invalidCluster, "hosts/zoo.cfg": "tickTime=2s\n" });
  const { results } = await mesosc(["check", "--format", "gitlab", `${folder}/ops`, `${folder}/hosts`], { folder });
  expect(new Set(results.match(/(?<="path": ")[^"]+/g))).toEqual(new Set(["hosts/zoo.cfg", "ops/c.mesos"]));
});
