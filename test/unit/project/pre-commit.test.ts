// The pre-commit hooks use commands and flags that mesosc has.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { mesosc } from "../../helpers/cli.ts";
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

test("there is one hook each for `check`, `check --fix` and `fmt`", () => {
  expect(hooks.map(({ id }) => id)).toEqual(["mesosc-check", "mesosc-fix", "mesosc-fmt"]);
});

test.each(hooks.map((hook) => [hook["id"] ?? "", hook] as const))("%s passes a valid file", async (_, hook) => {
  const parts = {
    "c.mesos": `include "n.mesos"\n${validCluster.replace(/node.*\n/, "")}`,
    "n.mesos": "node m[1..3] at 10.0.0.[1..3]\n",
  };
  expect((await run(hook, parts)).exitCode).toBe(0);
});

test.each(hooks.map((hook) => [hook["id"] ?? "", hook] as const))("%s fails for an invalid file", async (id, hook) => {
  const files = { "c.mesos": id === "mesosc-fmt" ? "cluster c {" : invalidCluster };
  expect((await run(hook, files)).exitCode).toBe(1);
});

// With `files`, pre-commit would skip a commit that changes `hosts.json`, or only deletes a file.
test.each(hooks.slice(0, 2))("$id runs for every commit, and passes without cluster files", async (hook) => {
  expect(hook["always_run"]).toBe("true");
  expect((await run(hook, { "README.md": "" })).exitCode).toBe(0);
});
