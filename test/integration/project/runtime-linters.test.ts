// The playbook's scripts pass the linters and type checkers.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run, runAsync } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { joinedScripts } from "../runtime/rollout/host-scripts.ts";

const root = join(import.meta.dirname, "../../..");
const folder = join(root, "src/runtime/adapters/ansible");

test.skipIf(lacks("shellcheck"))("shellcheck has no warnings", () => {
  // The facts about a service precede the scripts. The last script calls functions by name.
  const { stdout } = run(
    "shellcheck",
    ["--shell=bash", "--severity=info", "--exclude=SC2154,SC2317,SC2329", "-"],
    joinedScripts,
  );
  expect(stdout).toBe("");
});

// The two plugins have the same module name.
test.skipIf(lacks("mypy"))("mypy has no errors", () => {
  const options = [
    "--python-version=3.15",
    "--strict",
    "--disallow-any-explicit",
    "--ignore-missing-imports",
    "--no-site-packages",
    // The runs share the results for the standard library and the executor.
    `--cache-dir=${temporaryFolder()}`,
  ];
  for (const plugin of [
    "action_plugins/mesosc.py",
    "lookup_plugins/mesosc.py",
    "../ssh/__main__.py",
    "../ssh/checkout.py",
  ]) {
    const { stdout } = run("env", [
      `MYPYPATH=${folder}/action_plugins:${root}/src/runtime/executor`,
      "mypy",
      ...options,
      join(folder, plugin),
    ]);
    expect(stdout).toContain("no issues found");
  }
});

test.skipIf(lacks("ruff")).each([["check"], ["format", "--diff"]])("ruff %s has no findings", (...words) => {
  const options = ["--no-cache", "--quiet", "--config", ".ruff.toml"];
  const { status, stdout, stderr } = run("env", ["-C", root, "ruff", ...words, ...options, "src", "test"]);
  expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: "" });
});

test.skipIf(lacks("ansible-lint"))("ansible-lint has no findings", async () => {
  const cluster = readFileSync(join(root, "fixtures/walkthrough/cluster.mesos"), "utf8");
  const project = temporaryFolder({ "c.mesos": cluster });
  const compile = ["compile", "c.mesos", "-o", "out", "--format", "ansible"];
  expect(await mesosc(compile, { folder: project })).toMatchObject({ exitCode: 0 });
  const lint = ["ansible-lint", "--offline", "--strict", "--nocolor", "--profile=production", "rollout.yml"];
  const { status, stdout, stderr } = await runAsync("env", ["-C", join(project, "out"), `HOME=${project}`, ...lint]);
  expect(status, stdout + stderr).toBe(0);
});
