// An exchange that is interrupted at any point is either completed or rolled back.
import { mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { compareOutput } from "../../../../src/compiler/emit/compare.ts";
import { readDeployedCluster } from "../../../../src/readers/hosts/stores/deployed-state.ts";
import { exchange, movesOf, recover, writeJournal, type Exchange } from "../../../../src/compiler/emit/exchange.ts";
import { treeOutput } from "../../../../src/compiler/emit/tree.ts";
import { contents, files, put } from "./folder.ts";
import { targets } from "../../../helpers/init.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { nodeTree, trees, treesOf } from "./trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const changed: Exchange = { name: "changed/x", old: true, new: true };
const gone: Exchange = { name: "gone/x", old: true, new: false };
const fresh: Exchange = { name: "fresh", old: false, new: true };
const exchanges = [changed, gone, fresh];
const before = { "changed/x": "0644 old", "gone/x": "0644 old" };
const after = { "changed/x": "0644 new", fresh: "0644 new" };

function prepared() {
  const folder = temporaryFolder();
  const [work, base] = [join(folder, "work"), join(folder, "base")];
  put(join(base, "changed/x"), "old");
  put(join(base, "gone/x"), "old");
  put(join(work, "stage/changed/x"), "new");
  put(join(work, "stage/fresh"), "new");
  mkdirSync(join(work, "old"));
  return { work, base, moves: [...movesOf(work, base, exchanges)] };
}

test("exchanges all entries", () => {
  const { work, base } = prepared();
  exchange(work, base, exchanges);
  expect(files(base)).toEqual(after);
  expect(contents(base)).not.toHaveProperty("gone");
});

test("rolls back everything if a rename fails", () => {
  const { work, base } = prepared();
  const missing = { name: "missing", old: true, new: false };
  expect(() => exchange(work, base, [...exchanges, missing])).toThrow("ENOENT");
  expect(files(base)).toEqual(before);
  expect(files(work)).toEqual({ "stage/changed/x": "0644 new", "stage/fresh": "0644 new" });
});

test.each([0, 1, 2, 3, 4])("is rolled back or complete after an interruption at rename %i", (done) => {
  const { work, base, moves } = prepared();
  writeJournal(work, exchanges);
  for (const [from, to] of moves.slice(0, done)) renameSync(from, to);
  expect(recover(work, base)).toBe("done");
  expect(files(base)).toEqual(done === moves.length ? after : before);
});

test("resumes an interrupted rollback", () => {
  const { work, base, moves } = prepared();
  writeJournal(work, exchanges);
  for (const [from, to] of moves.slice(0, 3)) renameSync(from, to);
  for (const [from, to] of moves.slice(1, 3).toReversed()) renameSync(to, from);
  recover(work, base);
  expect(files(base)).toEqual(before);
});

test.each([1, 2])("keeps a file that was written after an interruption at rename %i", (done) => {
  const { work, base, moves } = prepared();
  writeJournal(work, exchanges);
  for (const [from, to] of moves.slice(0, done)) renameSync(from, to);
  put(join(base, "changed/x"), "mine");
  utimesSync(join(base, "changed/x"), new Date(), new Date(Date.now() + 1000));
  recover(work, base);
  expect(files(base)).toEqual({ ...before, "changed/x": "0644 mine" });
});

test("doesn't follow a link that replaced a directory after an interruption", () => {
  const { work, base, moves } = prepared();
  writeJournal(work, exchanges);
  for (const [from, to] of moves.slice(0, 1)) renameSync(from, to);
  const elsewhere = temporaryFolder();
  rmSync(join(base, "changed"), { recursive: true });
  symlinkSync(elsewhere, join(base, "changed"));
  recover(work, base);
  expect(contents(elsewhere)).toEqual({});
});

test("rolls back an exchange that the first version of mesosc started", () => {
  const { work, base } = prepared();
  writeFileSync(join(work, "journal"), '{"exchanges":[{"name":"changed","old":true,"new":true}]}');
  renameSync(join(base, "changed"), join(work, "old/changed"));
  expect(recover(work, base)).toBe("done");
  expect(files(base)).toEqual(before);
});

test("changes nothing if the journal is damaged", () => {
  const { work, base } = prepared();
  writeFileSync(join(work, "journal"), '{"exchanges":[{"name":"../x","old":true,"new":true}]}');
  expect(recover(work, base)).toBe("damaged");
  expect(files(base)).toEqual(before);
});

test("doesn't follow a link that the rollback itself has moved to the staging directory", () => {
  const { work, base } = prepared();
  const elsewhere = temporaryFolder();
  symlinkSync(elsewhere, join(base, "link"));
  put(join(work, "old/link/x"), "planted");
  // The last entry is undone first. It swaps the link for a directory, whose file the first entry then moves behind the link.
  writeJournal(work, [{ name: "link/x", old: false, new: true }, { ...gone }, { name: "link", old: true, new: true }]);
  expect(() => recover(work, base)).toThrow("path-unsafe");
  expect(contents(elsewhere)).toEqual({});
});

describe("the next compile after an earlier version of mesosc was interrupted", () => {
  const old = treesOf(nodeTree("m1", { "/a": "old" }, { ids: { main: 7 } }));
  const next = treesOf(nodeTree("m1", { "/a": "next" }, { ids: { main: 7 } }));

  /** `out` has the old files, and the new ones are in the staging directory. */
  async function interrupted(moves: number, journal: "with journal" | "without journal") {
    const folder = temporaryFolder();
    const [out, work] = [join(folder, "out"), join(folder, ".out.mesosc")];
    await writeTree(trees({ m1: { "/a": "staged" } }), join(work, "stage/out"), { version: "1" });
    await writeTree(old, join(folder, "o"), { version: "1" });
    renameSync(join(folder, "o"), out);
    mkdirSync(join(work, "old"));
    const whole = [{ name: "out", old: true, new: true }];
    if (journal === "with journal") writeJournal(work, whole);
    for (const [from, to] of [...movesOf(work, folder, whole)].slice(0, moves)) renameSync(from, to);
    return { folder, out, work };
  }

  test.each([
    [0, "without journal"],
    [0, "with journal"],
    [1, "with journal"],
    [2, "with journal"],
    [2, "without journal"],
  ] as const)("repairs an exchange interrupted after %i renames %s", async (moves, journal) => {
    const { folder, out } = await interrupted(moves, journal);
    expect((await writeTree(next, out, { version: "1" })).problems).toEqual([]);
    expect(files(folder)).toEqual({ "out/m1/a": "0644 next", "out/mesosc.json": expect.any(String) as string });
  });

  test("restores the old files even if it fails itself", async () => {
    const { folder, out, work } = await interrupted(1, "with journal");
    put(join(work, "old/out/m1/a"), "edited");
    const { problems } = await writeTree(next, out, { version: "1" });
    expect(problems.map(({ code }) => code)).toEqual(["output-edited"]);
    expect(files(folder)["out/m1/a"]).toBe("0644 edited");
    expect(contents(folder)).not.toHaveProperty([".out.mesosc"]);
  });

  test("repairs the target of a link", async () => {
    const { folder, out } = await interrupted(1, "with journal");
    symlinkSync("out", join(folder, "link"));
    expect((await writeTree(next, join(folder, "link"), { version: "1" })).problems).toEqual([]);
    expect(files(out)).toEqual({ "m1/a": "0644 next" });
  });

  test("is left to a write: reading changes nothing, and reports it", async () => {
    const { folder, out } = await interrupted(1, "with journal");
    const found = contents(folder);
    await expect(readDeployedCluster(out, targets)).rejects.toThrow("output-interrupted");
    const differences = [];
    for await (const difference of compareOutput(treeOutput(next), out, { version: "1" })) differences.push(difference);
    expect(differences).toMatchObject([{ code: "output-interrupted" }]);
    expect(contents(folder)).toEqual(found);
  });

  test("repairs an exchange of single entries", async () => {
    const out = join(temporaryFolder(), "out");
    await writeTree(old, out, { version: "1" });
    const work = join(out, ".mesosc");
    put(join(work, "stage/m1/a"), "staged");
    mkdirSync(join(work, "old"), { recursive: true });
    const entries = [{ name: "m1", old: true, new: true }];
    writeJournal(work, entries);
    renameSync(...([...movesOf(work, out, entries)][0] as [string, string]));
    expect((await writeTree(old, out, { version: "1" })).result).toMatchObject({ changed: false });
    expect(Object.keys(contents(out))).toEqual(["m1", "m1/a", "mesosc.json"]);
    expect(readFileSync(join(out, "m1/a"), "utf8")).toBe("old");
  });
});
