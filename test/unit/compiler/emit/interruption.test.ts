// A compile that is killed or runs out of disk space leaves only complete files.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { locate } from "../../../../src/compiler/emit/output-folder.ts";
import { writeTree } from "../../../../src/compiler/emit/tree.ts";
import { bundleChild } from "./bundled-child.ts";
import { contents } from "./folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { waitTimeout } from "../../../helpers/timeouts.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { lacks } from "../../../helpers/needs.ts";
import { largeCluster } from "./trees.ts";

const NODES = 150;
let folder: string;
let child: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "mesosc-child-"));
  child = bundleChild(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Compiles in a process that is killed after some milliseconds. */
async function killed(out: string, salt: string, milliseconds: number): Promise<"killed" | "finished"> {
  const running = spawn(process.execPath, [child, out, String(NODES), salt], { stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(running, "exit");
  await once(running.stdout, "data");
  const timer = setTimeout(() => running.kill("SIGKILL"), milliseconds);
  const [, signal] = (await exited) as [number | null, string | null];
  clearTimeout(timer);
  return signal === null ? "finished" : "killed";
}

test("after a kill at any time, the next command finds all old or all new files, and cleans up", async () => {
  const parent = temporaryFolder();
  const out = join(parent, "out");
  const trees = new Map<string, string>();
  for (const salt of ["a", "b"]) {
    await writeTree(largeCluster(NODES, salt), join(folder, salt), { version: "1" });
    trees.set(JSON.stringify(contents(join(folder, salt))), salt);
  }
  await writeTree(largeCluster(NODES, "a"), out, { version: "1" });
  let current = "a";
  let kills = 0;
  const { numRuns } = runs(60);
  for (let moment = 0; kills < numRuns; moment = (moment + 67) % 160) {
    const next = current === "a" ? "b" : "a";
    if ((await killed(out, next, moment)) === "killed") kills++;
    locate(out);
    const found = trees.get(JSON.stringify(contents(out)));
    expect(["a", "b"]).toContain(found);
    current = found ?? current;
  }
  expect((await writeTree(largeCluster(NODES, "a"), out, { version: "1" })).problems).toEqual([]);
  expect(trees.get(JSON.stringify(contents(out)))).toBe("a");
  expect(Object.keys(contents(parent)).filter((path) => !path.startsWith("out"))).toEqual([]);
});

test("Ctrl-C during the exchange leaves no mix of old and new files", async () => {
  const out = join(temporaryFolder(), "out");
  await writeTree(largeCluster(NODES, "a"), out, { version: "1" });
  const first = join(out, "slave1/etc/mesos/zk");
  const { ino } = statSync(first);
  const running = spawn(process.execPath, [child, out, String(NODES), "b"], { stdio: "ignore" });
  const deadline = Date.now() + waitTimeout;
  while (statSync(first, { throwIfNoEntry: false })?.ino === ino && Date.now() < deadline);
  running.kill("SIGINT");
  await once(running, "exit");
  expect(readFileSync(join(out, `slave${NODES}/etc/mesos/zk`), "utf8")).toContain("/mesosb");
});

/** Whether this user can mount file systems in a private namespace. */

describe.skipIf(lacks("namespaces"))("with mounts", () => {
  /** Runs a shell script that can use `compile NODES SALT` and `$OUT`, and returns the lines that it prints. */
  function confined(parent: string, script: string) {
    const compile = `compile() { "${process.execPath}" "${child}" "$OUT" "$@" | tail -n 1; }`;
    const listing = `listing() { (cd "$OUT" && find . -type f -print0 | sort -z | xargs -0 sha256sum); }`;
    const text = `set -e; cd "${parent}"; OUT="${parent}/out"; ${compile}; ${listing}\n${script}`;
    const lines = execFileSync("unshare", ["-m", "sh", "-c", text], { encoding: "utf8" }).trimEnd().split("\n");
    return lines;
  }
  const codeAndHelp = (line: string | undefined) =>
    (JSON.parse(line ?? "") as { problems: { code: string; message: string }[] }).problems.map(
      ({ code, message }) => `${code} ${/\((\w+)\)$/.exec(message)?.[1] ?? ""}`,
    );

  test("a full disk leaves the old files and nothing else", () => {
    const lines = confined(
      temporaryFolder(),
      `mkdir disk; mount -t tmpfs -o size=2m,nr_inodes=4k none disk; OUT="$PWD/disk/out"
       compile 20 a >/dev/null; listing | sha256sum; compile 400 b; listing | sha256sum; ls -A disk`,
    );
    expect(codeAndHelp(lines[1])).toEqual(["output-unwritable ENOSPC"]);
    expect(lines[2]).toBe(lines[0]);
    expect(lines.slice(3)).toEqual(["out"]);
  });

  test("a read-only disk is an error only if something has to be written", () => {
    const lines = confined(
      temporaryFolder(),
      `compile 2 a >/dev/null; mount --bind . .; mount -o remount,bind,ro .; cd "$PWD"; compile 2 b; compile 2 a; listing | wc -l`,
    );
    expect(codeAndHelp(lines[0])).toEqual(["output-unwritable EROFS"]);
    expect(JSON.parse(lines[1] ?? "")).toEqual({ changed: false, written: 0, problems: [] });
    expect(lines[2]).toBe("25");
  });

  test.each([
    ["another file system", "mount -t tmpfs none out"],
    ["the same file system", "mount --bind out out"],
  ])("in a mount point of %s, only the entries are replaced", (_, mount) => {
    const lines = confined(
      temporaryFolder(),
      `mkdir out; ${mount}; compile 3 a; echo mine >out/mine; compile 2 b; ls -A . out; cat out/slave1/etc/mesos/zk`,
    );
    expect(lines.slice(0, 2).map((line) => JSON.parse(line) as object)).toEqual([
      { changed: true, written: 36, problems: [] },
      { changed: true, written: 4, problems: [] },
    ]);
    expect(lines.slice(2)).toEqual([
      ".:", "out", "", "out:", "mesosc.json", "mine", "slave1", "slave2", expect.stringContaining("/mesosb"),
    ]); // prettier-ignore
  });

  test("the working directory is not replaced, only its entries", () => {
    const lines = confined(temporaryFolder(), `mkdir out; cd out; OUT=.; compile 1 a; compile 1 b; ls -A; ls -A ..`);
    expect(lines.slice(2)).toEqual(["mesosc.json", "slave1", "out"]);
  });

  test("without write permission for the parent, only the entries are replaced", () => {
    const lines = confined(
      temporaryFolder(),
      `mkdir out; chown 12345 out; chmod 755 .; chmod 755 "${folder}"
       as_user() { setpriv --reuid 12345 --regid 0 --clear-groups -- "$@"; }
       as_user "${process.execPath}" "${child}" "$OUT" 1 a | tail -n 1; as_user "${process.execPath}" "${child}" "$OUT" 1 b | tail -n 1
       ls -A . out`,
    );
    expect(lines.map((line) => (line.startsWith("{") ? codeAndHelp(line) : line))).toEqual(
      [[], [], ".:", "out", "", "out:", "mesosc.json", "slave1"],
    ); // prettier-ignore
  });
});

test("reports a name that is too long for the file system", async () => {
  const parent = temporaryFolder();
  const { nodeTree, treesOf } = await import("./trees.ts");
  const { problems } = await writeTree(treesOf(nodeTree("m1", { [`/${"x".repeat(300)}`]: "" })), join(parent, "out"), {
    version: "1",
  });
  expect(problems[0]).toMatchObject({
    code: "output-unwritable",
    message: expect.stringContaining("(ENAMETOOLONG)") as string,
  });
  expect(problems[0]?.message).toContain(join(parent, "out/m1/xxx"));
  expect(contents(parent)).toEqual({});
});

test("reports an output directory below a file", async () => {
  const parent = temporaryFolder();
  execFileSync("touch", [join(parent, "file")]);
  const { problems } = await writeTree(largeCluster(1), join(parent, "file/out"), { version: "1" });
  expect(problems.map(({ code }) => code)).toEqual(["output-unwritable"]);
});
