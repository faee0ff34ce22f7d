// Commands never leave a partially written file, even on a full disk. The tests use a small tmpfs.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";

const program = join(import.meta.dirname, "../../../../dist/mesosc.js");

/** Unformatted. Formatting makes it a few kilobytes longer. */
const cluster = `cluster c{os=debian12}\nnode m at 10.0.0.1\nensemble main on m{\n${"#x\n".repeat(4000)}}\n`;

/** Runs a script on a 64 KB file system that contains `cluster.mesos`. `fill` uses up the free space. */
function onSmallDisk(script: string): string {
  const folder = temporaryFolder({ "cluster.mesos": cluster });
  const helpers = `mesosc() { "${process.execPath}" "${program}" "$@" >"$OLDPWD/out" 2>&1 || sed -n 's/^mesosc: .*disk.//p' "$OLDPWD/out"; }
    fill() { cat /dev/zero > full 2>/dev/null || true; }`;
  const text = `set -e; cd "${folder}"; mkdir disk; mount -t tmpfs -o size=64k none disk; cp cluster.mesos disk; cd disk
    ${helpers}\n${script}`;
  return execFileSync("unshare", ["-m", "sh", "-c", text], { encoding: "utf8" });
}

describe.skipIf(lacks("namespaces"))("on a full disk", () => {
  test.each([
    ["a file", ""],
    ["a file with two names", "ln cluster.mesos other"],
    ["somebody else's file", "chown 1234 cluster.mesos"],
  ])("fmt leaves %s unchanged, and creates no other file", (_, prepare) => {
    const script = `${prepare}\nls -A > ../before; fill; mesosc fmt cluster.mesos; cmp cluster.mesos ../cluster.mesos
      rm full; ls -A | cmp - ../before; mesosc fmt cluster.mesos; cmp -s cluster.mesos ../cluster.mesos || echo formatted`;
    expect(onSmallDisk(script)).toBe("cluster.mesos: no space left on device\nformatted\n");
  });

  test.each([
    ["init", "init -o new.mesos", "new.mesos"],
    ["graph", "graph cluster.mesos -o new.svg", "new.svg"],
  ])("%s creates nothing", (_, command, file) => {
    const said = `${file}: no space left on device\n`;
    expect(onSmallDisk(`fill; mesosc ${command}; rm full; ls -A`)).toBe(`${said}cluster.mesos\n`);
  });

  test("graph keeps the previous picture", () => {
    const script = `echo former > new.svg; fill; mesosc graph cluster.mesos -o new.svg; cat new.svg`;
    expect(onSmallDisk(script)).toBe("new.svg: no space left on device\nformer\n");
  });
});
