// `check` compares a cluster with its default output directory, as `compile` does.
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createHistoryReader } from "../../../../../src/surfaces/cli/history-reader.ts";
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";

const before = `cluster p { os = ubuntu26.04  firewall = none }
node zk[1..3] at 10.0.0.[11..13]
ensemble main on zk*
`;
const after = before.replace("[1..3]", "[2..4]").replace("[11..13]", "[12..14]");

/** Compiles `before` in prod/, and replaces it with `after`. */
async function renumbered() {
  const folder = temporaryFolder({ "prod/c.mesos": before });
  const path = (name: string): string => join(folder, "prod", name);
  const run = (...words: readonly string[]): Promise<Outcome> => mesosc(words, { folder });
  expect(await run("compile", "prod/c.mesos")).toMatchObject({ exitCode: 0 });
  writeCluster(path("c.mesos"), after);
  async function codes(...words: readonly string[]): Promise<readonly string[]> {
    const { results } = await run("check", "--format", "json", ...words);
    return (JSON.parse(results) as { diagnostics: { code: string }[] }).diagnostics.map(({ code }) => code);
  }
  return { folder, path, run, codes };
}

test("check prints the same error as compile", async () => {
  const { run } = await renumbered();
  const checked = await run("check");
  expect(checked.exitCode).toBe(1);
  expect(checked.results).toContain("error[myid-changed]");
  expect((await run("compile", "prod/c.mesos")).messages).toContain(checked.results);
});

test("--fix, SARIF and explain have the error too, and --fix doesn't choose the IDs", async () => {
  const { run, codes, path } = await renumbered();
  expect(await codes("--fix")).toEqual(["myid-changed"]);
  expect(readFileSync(path("c.mesos"), "utf8")).toBe(after);
  expect((await run("check", "--format", "sarif")).results).toContain("ids = { zk2: 2, zk3: 3, zk4: 4 }");
  expect((await run("explain", "myid-changed", "prod/c.mesos")).results).toContain("zk2 had ID 2");
});

test("standard input is compared with out/ in the working directory", async () => {
  const { path } = await renumbered();
  expect((await mesosc(["check", "-"], { folder: path("."), input: after })).results).toContain("myid-changed");
});

test("a comment allows the error, but the new IDs have to be stated, as they must after the next compile", async () => {
  const { codes, path } = await renumbered();
  const allowed = after.replace("zk*", "zk* # mesosc: allow myid-changed never deployed");
  writeCluster(path("c.mesos"), allowed);
  expect(await codes()).toEqual(["myid-positional"]);
  writeCluster(path("c.mesos"), allowed.replace("zk*", "zk* { ids = { zk2: 1, zk3: 2, zk4: 3 } }"));
  expect(await codes()).toEqual([]);
});

test("--as doesn't compare, because its versions aren't being deployed", async () => {
  const { codes } = await renumbered();
  expect(await codes("--as", "zookeeper=3.9.3")).not.toContain("myid-changed");
});

test("a cluster ignores the output directory of its neighbor or its base, even with a damaged state file", async () => {
  const { codes, path } = await renumbered();
  writeCluster(path("other.mesos"), after.replace("cluster p", "cluster q"));
  const staging = 'include "c.mesos"\namend cluster staging\namend node zk[2..4] at 10.1.0.[2..4]\n';
  writeCluster(path("staging.mesos"), staging);
  expect(await codes("prod/staging.mesos")).toEqual(["myid-positional"]);
  expect(await codes("prod/other.mesos")).toEqual(["myid-positional"]);
  writeFileSync(path("out.deployed"), "<<<<<<< HEAD\n");
  expect(await codes("prod/other.mesos")).toEqual(["myid-positional"]);
});

type Damage = (path: (name: string) => string) => void;

test.each<[string, Damage]>([
  ["a damaged manifest", (path) => writeFileSync(path("out/mesosc.json"), "{")],
  ["a damaged state file", (path) => writeFileSync(path("out.deployed"), "<<<<<<< HEAD\n")],
  ["a directory as the state file", (path) => mkdirSync(path("out.deployed"))],
  ["a broken link as the state file", (path) => symlinkSync("missing", path("out.deployed"))],
  [
    "a cycle of links as the output directory",
    (path) => {
      rmSync(path("out"), { recursive: true });
      symlinkSync("out", path("out"));
    },
  ],
])("%s is reported, but doesn't fail the check", async (_, damage) => {
  const { run, path } = await renumbered();
  damage(path);
  // These IDs differ from the compiled ones, which only a comparison could find.
  writeCluster(path("c.mesos"), after.replace("zk*", "zk* { ids = { zk2: 1, zk3: 2, zk4: 3 } }"));
  const { exitCode, results } = await run("check", "--strict", "prod/c.mesos");
  expect(results).toContain("notice[comparison-skipped]");
  expect(exitCode).toBe(0);
});

test("an unrelated file named out is no history", async () => {
  const { codes, path } = await renumbered();
  rmSync(path("out"), { recursive: true });
  writeFileSync(path("out"), "");
  expect(await codes("prod/c.mesos")).toEqual(["myid-positional"]);
});

test("the directory is read again only after it has changed", async () => {
  const { folder, path, run } = await renumbered();
  const reader = createHistoryReader();
  const read = () => reader(folder, "prod/out", "prod/c.mesos");
  const first = await read();
  expect(await read()).toBe(first);
  writeCluster(path("c.mesos"), before.replace("zk*", "zk* { maxClientCnxns = 99 }"));
  await run("compile", "prod/c.mesos");
  expect(await read()).not.toBe(first);
});
