// Unexpected files are reported in directories where every file is an option.
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compareOutput } from "../../../../src/compiler/emit/compare.ts";
import { treeOutput } from "../../../../src/compiler/emit/tree.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { files } from "./folder.ts";
import { nodeTree, treesOf } from "./trees.ts";
import { writeTars, writeTree } from "../../../helpers/write-trees.ts";

const version = "1";
const given = treesOf(
  nodeTree(
    "m1",
    { "/etc/mesos-slave/ip": "1\n", "/etc/mesos-slave/attributes/rack": "r\n", "/etc/other": "" },
    { optionFolders: [{ path: "/etc/mesos-slave", ignores: "^\\." }] },
  ),
);

async function written(): Promise<string> {
  const out = join(temporaryFolder(), "out");
  expect((await writeTree(given, out, { version })).problems).toEqual([]);
  return out;
}

test.each(["etc/mesos-slave/ip.bak", "etc/mesos-slave/attributes/zone"])(
  "%s is rejected, and deleted with --force",
  async (path) => {
    const out = await written();
    writeFileSync(join(out, "m1", path), "mine");
    const { result, problems } = await writeTree(given, out, { version });
    expect(result).toBeUndefined();
    expect(problems.map(({ code, message }) => `${code}: ${message}`)).toEqual([
      `output-stray: ${out}/m1/${path} would be read as an option, but mesosc did not create it`,
    ]);
    expect(files(out)[`m1/${path}`]).toBe("0644 mine");
    expect((await writeTree(given, out, { version, force: true })).result).toMatchObject({ written: 0, removed: 1 });
    expect(files(out)).not.toHaveProperty(`m1/${path}`);
  },
);

test("a link counts as a file", async () => {
  const out = await written();
  symlinkSync("ip", join(out, "m1/etc/mesos-slave/also"));
  expect((await writeTree(given, out, { version })).problems).toHaveLength(1);
});

test("--check shows the file but not its content", async () => {
  const out = await written();
  writeFileSync(join(out, "m1/etc/mesos-slave/x~"), "mine");
  const found = [];
  for await (const each of compareOutput(treeOutput(given), out, { version })) found.push(each);
  expect(found).toMatchObject([{ path: "m1/etc/mesos-slave/x~", change: "remove" }]);
  expect(JSON.stringify(found)).not.toContain("mine");
});

test("hidden files, directories and files elsewhere are accepted", async () => {
  const out = await written();
  for (const path of ["etc/mesos-slave/.ip.swp", "etc/README", "etc/mesos-slave/old/ip"]) {
    mkdirSync(join(out, "m1", path, ".."), { recursive: true });
    writeFileSync(join(out, "m1", path), "mine");
  }
  expect((await writeTree(given, out, { version })).result).toMatchObject({ changed: false });
});

test("the ignored files depend on the package", async () => {
  const folder = { path: "/etc/mesos-agent", ignores: "\\.rpmnew$" };
  const trees = treesOf(nodeTree("m1", { "/etc/mesos-agent/ip": "1\n" }, { optionFolders: [folder] }));
  const out = join(temporaryFolder(), "out");
  await writeTree(trees, out, { version });
  for (const name of [".gitkeep", "ip.rpmnew"]) writeFileSync(join(out, "m1/etc/mesos-agent", name), "");
  const { problems } = await writeTree(trees, out, { version });
  expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining("/.gitkeep would be read")]);
});

test("files next to archives are accepted", async () => {
  const out = join(temporaryFolder(), "out");
  await writeTars(given, out, { version });
  writeFileSync(join(out, "ip.bak"), "mine");
  expect((await writeTars(given, out, { version })).problems).toEqual([]);
});
