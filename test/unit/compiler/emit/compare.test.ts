// The diff that `compile --check` prints, which must not show secrets.
import { execFileSync } from "node:child_process";
import { chmodSync, rmSync, symlinkSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compareOutput } from "../../../../src/compiler/emit/compare.ts";
import { tarOutput } from "../../../../src/compiler/emit/tar.ts";
import { treeOutput } from "../../../../src/compiler/emit/tree.ts";
import type { ClusterTrees } from "../../../../src/compiler/generate/tree.ts";
import { Secret } from "../../../../src/support/secret.ts";
import { contents, put } from "./folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { largeCluster, nodeTree, trees, treesOf, type GivenFile } from "./trees.ts";
import { writeTars, writeTree } from "../../../helpers/write-trees.ts";

const version = "1";
type Files = Readonly<Record<string, GivenFile>>;

async function shown(given: ClusterTrees, out: string, more: object = {}): Promise<string> {
  let text = "";
  for await (const item of compareOutput(treeOutput(given), out, { version, ...more }))
    text += "code" in item ? `${item.code}\n` : item.text;
  return text;
}

async function between(first: Files, second: Files, change: (node: string) => void = () => {}): Promise<string> {
  const out = join(temporaryFolder(), "out");
  await writeTree(trees({ m1: first }), out, { version });
  change(join(out, "m1"));
  const before = contents(out);
  const text = await shown(trees({ m1: second }), out);
  expect(contents(out)).toEqual(before);
  return text;
}

test("shows nothing if nothing would change", async () => {
  expect(await between({ "/a": "1\n" }, { "/a": "1\n" })).toBe("");
});

test("shows a changed line with its context", async () => {
  expect(await between({ "/a": "1\n2\n3\n" }, { "/a": "1\nx\n3\n" })).toBe(
    "diff --git a/m1/a b/m1/a\n--- a/m1/a\n+++ b/m1/a\n@@ -1,3 +1,3 @@\n 1\n-2\n+x\n 3\n",
  );
});

test("shows a new file, here without a newline at the end", async () => {
  expect(await between({}, { "/a": "1" })).toBe(
    "diff --git a/m1/a b/m1/a\nnew file mode 100644\n--- /dev/null\n+++ b/m1/a\n@@ -0,0 +1 @@\n+1\n\\ No newline at end of file\n",
  );
});

test("shows a file that would be deleted", async () => {
  expect(await between({ "/a": "1\n" }, {})).toBe(
    "diff --git a/m1/a b/m1/a\ndeleted file mode 100644\n--- a/m1/a\n+++ /dev/null\n@@ -1 +0,0 @@\n-1\n",
  );
});

test("shows a changed mode", async () => {
  expect(await between({ "/a": "1\n" }, { "/a": "1\n" }, (node) => chmodSync(join(node, "a"), 0o600))).toBe(
    "diff --git a/m1/a b/m1/a\nold mode 100600\nnew mode 100644\n",
  );
});

test("shows the changed target of a link", async () => {
  const link = (content: string): GivenFile => ({ kind: "link", content });
  expect(await between({ "/l": link("x") }, { "/l": link("y") })).toContain("-x\n\\ No newline at end of file\n+y\n");
});

test("shows a file that becomes a link as deleted and new", async () => {
  const text = await between({ "/l": "1\n" }, { "/l": { kind: "link", content: "x" } });
  expect(text.match(/^(deleted|new) file mode .*$/gm)).toEqual(["deleted file mode 100644", "new file mode 120000"]);
});

test("shows a manual edit", async () => {
  expect(await between({ "/a": "1\n" }, { "/a": "1\n" }, (node) => put(join(node, "a"), "mine\n"))).toContain(
    "-mine\n+1\n",
  );
});

test("shows only that a binary file differs", async () => {
  expect(await between({ "/a": "1\n" }, { "/a": "1\n" }, (node) => put(join(node, "a"), "\0"))).toContain(
    "Binary files a/m1/a and b/m1/a differ\n",
  );
});

test("never shows the content behind a link", async () => {
  const relink = (node: string) => {
    put(join(node, "../../outside/a"), "hidden\n");
    rmSync(join(node, "etc"), { recursive: true });
    symlinkSync("../../outside", join(node, "etc"));
  };
  const text = await between({ "/etc/a": "1\n" }, { "/etc/a": "1\n" }, relink);
  expect(text).toContain("+1\n");
  expect(text).not.toContain("hidden");
});

test("shows only that a secret differs, even if it is new, deleted or no longer secret", async () => {
  const secret = (content: string): GivenFile => ({ content: new Secret(content), mode: 0o600 });
  expect(await between({}, { "/s": secret("hunter") })).toContain("Secret files /dev/null and b/m1/s differ\n");
  expect(await between({ "/s": secret("hunter") }, { "/s": secret("hunter2") })).toBe(
    "diff --git a/m1/s b/m1/s\nSecret files a/m1/s and b/m1/s differ\n",
  );
  for (const second of [
    {},
    { "/s": "public" },
    { "/s": secret("hunter2") },
    { "/s": { kind: "link" as const, content: "x" } },
  ]) {
    expect(await between({ "/s": secret("hunter") }, second)).not.toContain("hunter");
  }
});

const manifestDiffers = "diff --git a/mesosc.json b/mesosc.json\nManifests a/mesosc.json and b/mesosc.json differ\n";

test("reports a changed manifest if all files are the same", async () => {
  const out = join(temporaryFolder(), "out");
  const given = (id: number) => treesOf(nodeTree("m1", { "/a": "" }, { ids: { main: id } }));
  await writeTree(given(1), out, { version });
  expect(await shown(given(2), out)).toBe(manifestDiffers);
});

test("reports a manifest with a different order, but not one from a different mesosc version", async () => {
  const out = join(temporaryFolder(), "out");
  await writeTree(trees({ m1: {}, m2: {} }), out, { version });
  expect(await shown(trees({ m1: {}, m2: {} }), out, { version: "2" })).toBe("");
  expect(await shown(trees({ m2: {}, m1: {} }), out)).toBe(manifestDiffers);
});

test("shows only selected nodes", async () => {
  const out = join(temporaryFolder(), "out");
  await writeTree(trees({ m1: { "/a": "1" }, m2: { "/a": "1" }, m3: {} }), out, { version });
  const text = await shown(trees({ m1: { "/a": "2" }, m2: { "/a": "2" } }), out, { nodes: new Set(["m2"]) });
  expect(text.match(/^diff .*$/gm)).toEqual(["diff --git a/m2/a b/m2/a"]);
});

test("reports a damaged manifest", async () => {
  const out = temporaryFolder();
  put(join(out, "mesosc.json"), "x");
  expect(await shown(trees({ m1: {} }), out)).toContain("output-damaged\n");
});

test.skipIf(lacks("git"))("prints a diff that git can apply", async () => {
  const out = join(temporaryFolder(), "out");
  const [first, second] = [largeCluster(2, "a"), largeCluster(3, "b")];
  await writeTree(first, out, { version });
  const patch = (await shown(second, out)).replace(/^--- a\/mesosc\.json[^]*/m, "");
  execFileSync("git", ["apply", "-"], { cwd: out, input: patch, stdio: ["pipe", "pipe", "inherit"] });
  unlinkSync(join(out, "mesosc.json"));
  const wanted = join(temporaryFolder(), "out");
  await writeTree(second, wanted, { version });
  unlinkSync(join(wanted, "mesosc.json"));
  expect(contents(out)).toEqual(contents(wanted));
});

test("shows which archives differ", async () => {
  const out = join(temporaryFolder(), "out");
  await writeTars(trees({ m1: { "/a": "1" } }), out, { version });
  const differences = async (given: ClusterTrees) => {
    const paths: string[] = [];
    for await (const item of compareOutput(tarOutput(given), out, { version }))
      paths.push("code" in item ? item.code : item.path);
    return paths;
  };
  expect(await differences(trees({ m1: { "/a": "1" } }))).toEqual([]);
  expect(await differences(trees({ m1: { "/a": "2" } }))).toEqual(["m1.tar"]);
});
