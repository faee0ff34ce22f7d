import { join } from "node:path";
import { expect, test } from "vitest";
import { usesBuild } from "../../helpers/build.ts";

const unit = (name: string): string => join(import.meta.dirname, "..", `${name}.test.ts`);

test("a test of the sources needs no build", () => {
  expect(usesBuild([unit("compiler/settings/settings"), unit("grammar/parser")])).toBe(false);
});

test.each([
  ["directly", "surfaces/cli/process.slow"],
  ["through a test helper", "surfaces/lsp/hover"],
  ["through a script", "system/walkthrough"],
  ["as a package", "surfaces/library.slow"],
])("a test that runs the bundle %s needs a build", (_, name) => {
  expect(usesBuild([unit("grammar/parser"), unit(name)])).toBe(true);
});
