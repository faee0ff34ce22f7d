// The built command accepts every golden case, and writes the files that the case shows.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { test } from "vitest";
import { strictFolder } from "../../helpers/folder.ts";
import { goldenCaseInput, readGoldenCase } from "../../helpers/golden-case.ts";
import { runAsync } from "../../helpers/installed.ts";

const root = join(import.meta.dirname, "../../..");
const cases = fastGlob.sync("fixtures/golden/**/*.golden", { cwd: root }).sort();

test.for(cases)("%s", async (name, { expect }) => {
  const { files, given } = goldenCaseInput(join(root, name));
  const folder = strictFolder({ ...files, ...given.otherFiles });
  const { status, stdout, stderr } = await runAsync("env", [
    `--chdir=${folder}`,
    ...Object.entries(given.environment ?? {}).map(([variable, value]) => `${variable}=${value}`),
    process.execPath,
    join(root, "dist/mesosc.js"),
    ...["compile", "cluster.mesos", "-o", "out"],
    ...Object.entries(given.definitions ?? {}).map(([variable, value]) => `-D${variable}=${value}`),
  ]);
  expect(status, stdout + stderr).toBe(0);

  for (const { title, text } of readGoldenCase(readFileSync(join(root, name), "utf8")).parts) {
    const [, node, path] = /^file (.*?):(.*)/.exec(title) ?? [];
    if (node === undefined || path === undefined || text === "no such file\n") continue;
    expect(readFileSync(join(folder, "out", node, path), "utf8"), title).toBe(text.replace(/⏎ without newline\n$/, ""));
  }
});
