// The files that a compile writes, and the files that it preserves.
import { chmodSync, chownSync, readFileSync, rmSync, statSync, symlinkSync, unlinkSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { Secret } from "../../../../src/support/secret.ts";
import { contents, files, put } from "./folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { largeCluster, nodeTree, trees, treesOf } from "./trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const version = "1.2.3";
/** A group that differs from the default group of new files, if this user has one. */
const group = process.getuid?.() === 0 ? 12_345 : (process.getgroups?.().at(-1) ?? 0);

async function written(...[given, out, more]: [Parameters<typeof writeTree>[0], string, object?]) {
  const { result, problems } = await writeTree(given, out, { version, ...more });
  expect(problems).toEqual([]);
  return result;
}

describe("a new output directory", () => {
  test("has the files and links of each node", async () => {
    const out = join(temporaryFolder(), "out");
    const result = await written(
      trees({
        m1: { "/etc/a": "A\n", "/etc/secret": { content: new Secret("s"), mode: 0o600 } },
        m2: { "/etc/run": { content: "#!\n", mode: 0o755 }, "/etc/l": { kind: "link", content: "/dev/null" } },
      }),
      out,
    );
    expect(files(out)).toEqual({
      "m1/etc/a": "0644 A\n",
      "m1/etc/secret": "0600 s",
      "m2/etc/l": "-> /dev/null",
      "m2/etc/run": "0755 #!\n",
    });
    expect(result).toMatchObject({ written: 4, unchanged: 0, removed: 0, changed: true });
    expect(result?.nodes[0]).toEqual({ node: "m1", written: 2, unchanged: 0, removed: 0 });
  });

  test("has the right modes despite umask 077", async () => {
    const out = join(temporaryFolder(), "out");
    const former = process.umask(0o077);
    try {
      await written(trees({ m1: { "/etc/a": "A\n", "/etc/b": { content: "", mode: 0o755 } } }), out);
    } finally {
      process.umask(former);
    }
    expect(contents(out)).toMatchObject({
      m1: "0755/",
      "m1/etc": "0755/",
      "m1/etc/a": "0644 A\n",
      "m1/etc/b": "0755 ",
    });
    expect(contents(out)["mesosc.json"]).toMatch(/^0644 /);
  });

  test("is the only thing that a compile leaves behind", async () => {
    const folder = temporaryFolder();
    await written(trees({ m1: { "/a": "" } }), join(folder, "out"));
    expect(Object.keys(contents(folder)).filter((path) => !path.startsWith("out"))).toEqual([]);
  });

  test("is created with its parents", async () => {
    const out = join(temporaryFolder(), "x/y/out");
    await written(trees({ m1: { "/a": "" } }), out);
    expect(files(out)).toEqual({ "m1/a": "0644 " });
  });

  test("may exist if it is empty", async () => {
    const out = temporaryFolder();
    await written(trees({ m1: { "/a": "" } }), out);
    expect(files(out)).toEqual({ "m1/a": "0644 " });
  });

  test("may be a link to a directory", async () => {
    const folder = temporaryFolder();
    await written(trees({ m1: { "/a": "1" } }), join(folder, "real"));
    symlinkSync("real", join(folder, "out"));
    await written(trees({ m1: { "/a": "2" } }), join(folder, "out"));
    expect(contents(folder)).toMatchObject({ out: "-> real", "real/m1/a": "0644 2" });
  });

  test("has the same bytes everywhere", async () => {
    const [here, there] = [join(temporaryFolder(), "one"), join(temporaryFolder(), "another")];
    await written(largeCluster(3), here);
    await written(largeCluster(3), there);
    expect(contents(here)).toEqual(contents(there));
  });
});

describe("a second compile", () => {
  const inode = (path: string) => statSync(path).ino;

  test("changes nothing if nothing differs", async () => {
    const out = join(temporaryFolder(), "out");
    await written(largeCluster(3), out);
    const before = [inode(out), inode(join(out, "mesosc.json")), statSync(join(out, "slave1")).mtimeMs];
    expect(await written(largeCluster(3), out)).toMatchObject({
      written: 0,
      unchanged: 36,
      removed: 0,
      changed: false,
    });
    expect([inode(out), inode(join(out, "mesosc.json")), statSync(join(out, "slave1")).mtimeMs]).toEqual(before);
  });

  test("keeps unchanged files, even in a node that changes", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/a": "1", "/b": "1" }, m2: { "/a": "1" } }), out);
    const kept = ["m1/b", "m2/a"].map((path) => inode(join(out, path)));
    expect(await written(trees({ m1: { "/a": "2", "/b": "1" }, m2: { "/a": "1" } }), out)).toMatchObject({
      written: 1,
      unchanged: 2,
    });
    expect(["m1/b", "m2/a"].map((path) => inode(join(out, path)))).toEqual(kept);
    expect(files(out)["m1/a"]).toBe("0644 2");
  });

  test("deletes files that are no longer needed, and directories that become empty", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/etc/x/a": "", "/etc/b": "" }, m2: { "/a": "" } }), out);
    expect(await written(trees({ m1: { "/etc/b": "" } }), out)).toMatchObject({ removed: 2, unchanged: 1, written: 0 });
    expect(Object.keys(contents(out))).toEqual(["m1", "m1/etc", "m1/etc/b", "mesosc.json"]);
  });

  test("restores deleted files and changed modes", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/a": "1", "/b": "1" } }), out);
    unlinkSync(join(out, "m1/a"));
    chmodSync(join(out, "m1/b"), 0o600);
    expect(await written(trees({ m1: { "/a": "1", "/b": "1" } }), out)).toMatchObject({ written: 2 });
    expect(files(out)).toEqual({ "m1/a": "0644 1", "m1/b": "0644 1" });
  });

  test("replaces a file by a directory, a directory by a file, and a file by a link", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/a": "1", "/b/c": "1", "/d": "1" } }), out);
    await written(trees({ m1: { "/a/x": "2", "/b": "2", "/d": { kind: "link", content: "b" } } }), out);
    expect(files(out)).toEqual({ "m1/a/x": "0644 2", "m1/b": "0644 2", "m1/d": "-> b" });
  });

  test("writes only the manifest if nothing else differs", async () => {
    const out = join(temporaryFolder(), "out");
    await written(treesOf(nodeTree("m1", { "/a": "" }, { ids: { main: 1 } })), out);
    const before = inode(out);
    const result = await written(treesOf(nodeTree("m1", { "/a": "" }, { ids: { main: 2 } })), out);
    expect(result).toMatchObject({ written: 0, changed: true });
    expect(inode(out)).toBe(before);
    expect(readFileSync(join(out, "mesosc.json"), "utf8")).toContain('"main":2');
  });

  test("overwrites a secret that has changed", async () => {
    const out = join(temporaryFolder(), "out");
    const secret = (content: string) => trees({ m1: { "/s": { content: new Secret(content), mode: 0o600 } } });
    for (const value of ["one", "two", "three"]) await written(secret(value), out);
    expect(files(out)).toEqual({ "m1/s": "0600 three" });
  });

  test("gives new files the group of a directory with setgid", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/etc/a": "1" } }), out);
    chownSync(out, -1, group);
    chmodSync(out, 0o2775);
    await written(trees({ m1: { "/etc/a": "1" }, m2: { "/etc/a": "1" } }), out);
    expect(["m2", "m2/etc", "m2/etc/a", "mesosc.json"].map((path) => statSync(join(out, path)).gid)).toEqual(
      Array(4).fill(group),
    );
  });

  test("keeps the mode of the directory", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/a": "1" } }), out);
    chmodSync(out, 0o2750);
    await written(trees({ m1: { "/a": "2" } }), out);
    expect(statSync(out).mode & 0o7777).toBe(0o2750);
  });
});

describe("selected nodes", () => {
  test("are written, and all others stay as they are", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/a": "1" }, m2: { "/a": "1" }, gone: { "/a": "1" } }), out);
    await written(trees({ m1: { "/a": "2" }, m2: { "/a": "2" } }), out, { nodes: new Set(["m2"]) });
    expect(files(out)).toEqual({ "gone/a": "0644 1", "m1/a": "0644 1", "m2/a": "0644 2" });
    const { nodes } = JSON.parse(readFileSync(join(out, "mesosc.json"), "utf8")) as { readonly nodes: object };
    expect(Object.keys(nodes)).toEqual(["m1", "m2", "gone"]);
  });

  test("are the only ones in a new directory", async () => {
    const out = join(temporaryFolder(), "out");
    await written(trees({ m1: { "/a": "1" }, m2: { "/a": "1" } }), out, { nodes: new Set(["m2"]) });
    expect(files(out)).toEqual({ "m2/a": "0644 1" });
  });
});

test("an error while generating leaves the directory as it was", async () => {
  const folder = temporaryFolder();
  const out = join(folder, "out");
  await written(trees({ m1: { "/a": "1" } }), out);
  const before = contents(folder);
  const broken = {
    ...trees({ m1: { "/a": "2" } }),
    *nodes() {
      yield nodeTree("m1", { "/a": "2" });
      throw new Error("broken");
    },
  };
  await expect(writeTree(broken, out, { version })).rejects.toThrow("broken");
  expect(contents(folder)).toEqual(before);
});

test.each(["/../m2/a", "/a/../../m2", "//a", "/a/", "/", "a", "/a/./b", "/a\0b"])(
  "rejects the path %j",
  async (path) => {
    const folder = temporaryFolder();
    const { problems } = await writeTree(trees({ m1: { [path]: "" } }), join(folder, "out"), { version });
    expect(problems.map((problem) => problem.code)).toEqual(["output-escapes"]);
    expect(contents(folder)).toEqual({});
  },
);

test("rejects two files with the same path, and a file where a directory is needed", async () => {
  const out = join(temporaryFolder(), "out");
  const node = nodeTree("m1", { "/etc/a": "", "/etc/a/b/c": "" });
  const [file] = node.files;
  const messages = [];
  for (const files of [node.files, [file, file].flatMap((each) => each ?? [])]) {
    const { problems } = await writeTree(treesOf({ ...node, files }), out, { version });
    messages.push(...problems.map(({ code, message }) => `${code}: ${message}`));
  }
  expect(messages).toEqual([
    "output-path-conflict: /etc/a on m1 can't be a file and contain /etc/a/b/c",
    "output-path-conflict: two different files on m1 need the path /etc/a",
  ]);
});

test.each(["", ".", "..", "a/b", "../x", "mesosc.json", ".mesosc", ".mesosc.key"])(
  "rejects the node name %j",
  async (node) => {
    const folder = temporaryFolder();
    const { problems } = await writeTree(trees({ [node]: { "/a": "" } }), join(folder, "out"), { version });
    expect(problems.map((problem) => problem.code)).toEqual(["output-escapes"]);
    expect(contents(folder)).toEqual({});
  },
);

test("files that mesosc did not create are preserved, with their timestamps", async () => {
  const out = join(temporaryFolder(), "out");
  await written(trees({ m1: { "/etc/a": "1" }, m2: { "/etc/a": "1" } }), out);
  put(join(out, ".git/HEAD"), "ref\n", 0o600);
  put(join(out, "m1/etc/notes/mine"), "mine", 0o640);
  put(join(out, "m2/README"), "mine");
  put(join(out, "m2/etc/only"), "mine");
  symlinkSync("../nowhere", join(out, "m1/link"));
  utimesSync(join(out, ".git/HEAD"), 1000, 1000);
  utimesSync(join(out, "m1/etc/notes"), 1000, 1000);
  await written(trees({ m1: { "/etc/a": "2" } }), out);
  expect(files(out)).toEqual({
    ".git/HEAD": "0600 ref\n",
    "m1/etc/a": "0644 2",
    "m1/etc/notes/mine": "0640 mine",
    "m1/link": "-> ../nowhere",
    "m2/README": "0644 mine",
    "m2/etc/only": "0644 mine",
  });
  expect([".git/HEAD", "m1/etc/notes"].map((path) => statSync(join(out, path)).mtimeMs)).toEqual([1e6, 1e6]);
  rmSync(out, { recursive: true });
});
