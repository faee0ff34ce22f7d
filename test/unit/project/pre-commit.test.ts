// The pre-commit hooks use commands and flags that mesosc has.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { mesosc } from "../../helpers/cli.ts";
import { zooCfg } from "../../helpers/daemon-files.ts";
import { invalidCluster, validCluster } from "../surfaces/cli/cluster-files.ts";

const text = readFileSync(new URL("../../../.pre-commit-hooks.yaml", import.meta.url), "utf8");

/** The hooks in `.pre-commit-hooks.yaml`, which has every value on the line of its key. */
const hooks = text
  .split(/^- /m)
  .slice(1)
  .map(
    (hook) =>
      Object.fromEntries(
        hook.split("\n").flatMap((line) => {
          const [, key, value] = /^\s*(\w+): (.*)$/.exec(line) ?? [];
          return key === undefined || value === undefined ? [] : [[key, value]];
        }),
      ) as Readonly<Record<string, string>>,
  );

/** Runs a hook as pre-commit does, in a project with these files. */
async function run(hook: Readonly<Record<string, string>>, files: Readonly<Record<string, string>>) {
  const [program, ...words] = (hook["entry"] ?? "").split(" ");
  expect(program).toBe("mesosc");
  const wanted = Object.keys(files).filter((name) => new RegExp(hook["files"] ?? "").test(name));
  const passed = hook["pass_filenames"] === "false" ? [] : wanted;
  return mesosc([...words, ...passed], { folder: temporaryFolder(files), environment: { PRE_COMMIT: "1" } });
}

test("there is one hook each for `check`, `check --fix`, `check --daemon-files` and `fmt`", () => {
  expect(hooks.map(({ id }) => id)).toEqual(["mesosc-check", "mesosc-fix", "mesosc-check-daemon-files", "mesosc-fmt"]);
});

const daemonHook = hooks.find(({ id }) => id === "mesosc-check-daemon-files") ?? {};
const clusterHooks = hooks.filter((hook) => hook !== daemonHook);

test.each(hooks.map((hook) => [hook["id"] ?? "", hook] as const))("%s passes a valid file", async (_, hook) => {
  const parts = {
    "c.mesos": `include "n.mesos"\n${validCluster.replace(/node.*\n/, "")}`,
    "n.mesos": "node m[1..3] at 10.0.0.[1..3]\n",
  };
  expect((await run(hook, parts)).exitCode).toBe(0);
});

test.each(clusterHooks)("$id fails for an invalid file", async (hook) => {
  const files = { "c.mesos": hook["id"] === "mesosc-fmt" ? "cluster c {" : invalidCluster };
  expect((await run(hook, files)).exitCode).toBe(1);
});

// With `files`, pre-commit would skip a commit that changes `hosts.json`, or only deletes a file.
test.each(hooks.slice(0, 3))("$id runs for every commit, and passes without cluster files", async (hook) => {
  expect(hook["always_run"]).toBe("true");
  expect((await run(hook, { "README.md": "" })).exitCode).toBe(0);
});

const servers = { "z1/zoo.cfg": zooCfg(), "z2/zoo.cfg": zooCfg(), "z3/zoo.cfg": zooCfg() };
const disagreeing = { ...servers, "z3/zoo.cfg": zooCfg(["z1", "z2:2889:3888", "z3"]) };

test.each([{}, { "c.mesos": invalidCluster }])("the hook for daemon files compares the servers (%#)", async (more) => {
  expect((await run(daemonHook, { ...servers, ...more })).exitCode).toBe(0);
  const { exitCode, results } = await run(daemonHook, { ...disagreeing, ...more });
  expect(exitCode).toBe(1);
  expect(results).toContain("z3/zoo.cfg:8");
});

test.each(clusterHooks.slice(0, 2))("$id ignores the files of daemons", async (hook) => {
  expect((await run(hook, disagreeing)).exitCode).toBe(0);
});

test("the hook for daemon files skips compiled files", async () => {
  const even = "cluster c { os = debian12 }\nnode z[1..2]\nensemble main on z* # mesosc: allow ensemble-even a test\n";
  const folder = temporaryFolder({ "c.mesos": even });
  expect((await mesosc(["compile", "c.mesos"], { folder })).exitCode).toBe(0);
  const hook = await mesosc(["check", "--daemon-files", "."], { folder, environment: { PRE_COMMIT: "1" } });
  expect(hook.exitCode).toBe(0);
});

test("`--daemon-files` accepts only directories", async () => {
  const folder = temporaryFolder({ "zoo.cfg": zooCfg() });
  const { exitCode, messages } = await mesosc(["check", "--daemon-files", "zoo.cfg"], { folder });
  expect([exitCode, messages]).toEqual([2, expect.stringContaining("zoo.cfg is not a directory")]);
});
