// Another user can't redirect a compile that runs as root.
import { chownSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { trees } from "../../../unit/compiler/emit/trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const version = "1";

test.skipIf(lacks("root"))("root does not use a staging directory that another user owns", async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, "out/.mesosc"), { mode: 0o700, recursive: true });
  for (const path of [folder, join(folder, "out/.mesosc")]) chownSync(path, 12_345, 12_345);
  const { problems } = await writeTree(trees({ m1: { "/a": "1" } }), join(folder, "out"), { version });
  expect(problems.map(({ code }) => code)).toEqual(["output-foreign"]);
});
