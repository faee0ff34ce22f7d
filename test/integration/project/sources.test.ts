// The sources pass the type checker, the linter and the formatter, and the generated files are current.
import { test } from "vitest";
import { runAsync } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

test.concurrent.for(["types", "lint", "formatting", "generated"])("npm run %s", async (script, { expect }) => {
  const { status, stdout, stderr } = await runAsync("npm", ["run", "--silent", script]);
  expect(status, `\n${stdout}${stderr}`).toBe(0);
});

test.skipIf(lacks("shellcheck"))("shellcheck accepts the CI scripts", async ({ expect }) => {
  expect(await runAsync("shellcheck", [".ci/run", ".ci/full", ".ci/as-new-user"])).toMatchObject({
    status: 0,
    stdout: "",
  });
});
