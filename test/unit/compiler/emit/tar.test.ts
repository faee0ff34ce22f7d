// Archives are reproducible, and GNU tar extracts the right files from them.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { digestWith } from "../../../../src/compiler/emit/digest.ts";
import { packNode } from "../../../../src/compiler/emit/tar.ts";
import { Secret } from "../../../../src/support/secret.ts";
import { contents, files, put } from "./folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { largeCluster, nodeTree, trees, type GivenFile } from "./trees.ts";
import { writeTars, writeTree } from "../../../helpers/write-trees.ts";

const version = "1";
const tar = (...given: readonly string[]) =>
  execFileSync("tar", given, { encoding: "utf8", env: { ...process.env, TZ: "UTC" } });

async function archive(given: Readonly<Record<string, GivenFile>>) {
  const out = join(temporaryFolder(), "out");
  expect((await writeTars(trees({ m1: given }), out, { version })).problems).toEqual([]);
  return { out, path: join(out, "m1.tar") };
}

test("have owners by name, no directories, and times that depend on the content", async () => {
  const { path } = await archive({
    "/etc/a": { content: "A\n", owner: "zookeeper", group: "adm", mode: 0o640 },
    "/etc/x/l": { kind: "link", content: "../a" },
  });
  expect(tar("-tvf", path).trim().split("\n").map((line) => line.replace(/ +/g, " "))).toEqual([
    "-rw-r----- zookeeper/adm 2 2001-12-02 17:08 etc/a",
    "lrwxrwxrwx root/root 0 2004-12-07 20:46 etc/x/l -> ../a",
  ]); // prettier-ignore
});

test("contain the same files as a directory", async () => {
  const long = `/${"long/".repeat(60)}${"name".repeat(40)}`;
  const given = {
    "/a": "A\n",
    [long]: "L\n",
    "/ünï": "ü",
    "/empty": "",
    "/l": { kind: "link" as const, content: long },
  };
  const { path } = await archive(given);
  const [extracted, out] = [temporaryFolder(), join(temporaryFolder(), "out")];
  tar("-xpf", path, "-C", extracted, "--no-same-owner");
  await writeTree(trees({ m1: given }), out, { version });
  expect(contents(extracted)).toEqual(contents(join(out, "m1")));
});

test("have the same bytes for the same files", async () => {
  const [first = nodeTree("m1", {})] = largeCluster(1).nodes();
  const digest = digestWith("key");
  expect(await packNode(first, digest)).toEqual(await packNode(first, digest));
});

test("replace a file on the host if the option has become a directory", async () => {
  const given = nodeTree(
    "s1",
    { "/etc/mesos-slave/resources/cpus": "4\n" },
    { optionFolders: [{ path: "/etc/mesos-slave", ignores: "^\\." }] },
  );
  const node = temporaryFolder({ "etc/mesos-slave/resources": "cpus:2\n", "s1.tar": "" });
  writeFileSync(join(node, "s1.tar"), await packNode(given, digestWith("key")));
  tar("-xpf", join(node, "s1.tar"), "-C", node, "--no-same-owner");
  expect(readFileSync(join(node, "etc/mesos-slave/resources/cpus"), "utf8")).toBe("4\n");
});

test("are readable only by their owner and have a keyed digest, if they contain a secret", async () => {
  const { out } = await archive({ "/s": { content: new Secret("hunter2"), mode: 0o600 } });
  expect(contents(out)["m1.tar"]).toMatch(/^0600 /);
  const manifest = readFileSync(join(out, "mesosc.json"), "utf8");
  expect(manifest).toContain('"tar":{"secret":true,"hmac":"');
  expect(manifest).not.toMatch(/hunter2|sha256/);
});

test("are not written again, and not overwritten after an edit", async () => {
  const { out, path } = await archive({ "/a": "1" });
  const again = () => writeTars(trees({ m1: { "/a": "1" } }), out, { version });
  expect((await again()).result).toMatchObject({ unchanged: 1, changed: false });
  put(path, "mine");
  expect((await again()).problems.map(({ code }) => code)).toEqual(["output-edited"]);
});

test("replace directory output, and vice versa", async () => {
  const { out } = await archive({ "/a": "1" });
  await writeTree(trees({ m1: { "/a": "1" } }), out, { version });
  expect(files(out)).toEqual({ "m1/a": "0644 1" });
  await writeTars(trees({ m1: { "/a": "1" } }), out, { version });
  expect(Object.keys(files(out))).toEqual(["m1.tar"]);
});

test("contain no path outside the extraction directory", async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, "out"));
  const { problems } = await writeTars(trees({ m1: { "/../x": "" } }), join(folder, "out"), { version });
  expect(problems.map(({ code }) => code)).toEqual(["output-escapes"]);
});

test("use the numeric ID of an owner that has no name on the host", async () => {
  const { path } = await archive({ "/etc/a": { content: "A\n", owner: "1000", group: "1000" } });
  expect(tar("--numeric-owner", "-tvf", path)).toContain(" 1000/1000 ");
});
