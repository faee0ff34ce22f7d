// A user with write access to the parent directory can't redirect a running compile.
import { mkdirSync, readdirSync, renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { files, put } from "./folder.ts";
import { nodeTree, trees, treesOf } from "./trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const version = "1";

/** Compiles two nodes into an existing output directory, and runs `attack` between the two. */
async function compileUnder(attack: (folder: string) => void) {
  const folder = temporaryFolder();
  const out = join(folder, "out");
  await writeTree(trees({ m1: { "/a": "old" }, m2: { "/a": "old" } }), out, { version });
  put(join(folder, "victim/stage/out/mine"), "mine");
  const cluster = {
    ...treesOf(nodeTree("m1", {}), nodeTree("m2", {})),
    *nodes() {
      yield nodeTree("m1", { "/a": "new" });
      attack(folder);
      yield nodeTree("m2", { "/a": "new" });
    },
  };
  const { problems } = await writeTree(cluster, out, { version });
  expect(files(join(folder, "victim"))).toEqual({ "stage/out/mine": "0644 mine" });
  return { out, problems: problems.map(({ message }) => message.replace(out, "out")) };
}

test.skipIf(lacks("linux"))("a link in place of the staging directory is not followed", async () => {
  const { out, problems } = await compileUnder((folder) => {
    renameSync(join(folder, "out/.mesosc"), join(folder, "out/away"));
    symlinkSync("../victim", join(folder, "out/.mesosc"));
  });
  expect(problems).toEqual([]);
  expect(files(out)).toEqual({ ".mesosc": "-> ../victim", "m1/a": "0644 new", "m2/a": "0644 new" });
  expect(readdirSync(join(out, "away"))).toEqual([]);
});

test("another directory in place of the output directory is not deleted", async () => {
  const { out, problems } = await compileUnder((folder) => {
    renameSync(join(folder, "out"), join(folder, "away"));
    mkdirSync(join(folder, "out"));
    put(join(folder, "out/mine"), "mine");
  });
  expect(problems).toEqual(["cannot write out: another process replaced it in the meantime (ESTALE)"]);
  expect(files(out)).toEqual({ mine: "0644 mine" });
});
