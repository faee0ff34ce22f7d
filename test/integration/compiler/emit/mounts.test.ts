// Writing to full disks, read-only disks and mount points leaves only complete files.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { bundleChild } from "../../../unit/compiler/emit/bundled-child.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";

let folder: string;
let child: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "mesosc-child-"));
  child = bundleChild(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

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
