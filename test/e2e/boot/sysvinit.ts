// Hosts that boot with Debian's sysvinit. Its packages conflict with systemd's, so they are only unpacked.
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { unpackedDebianPackage } from "../../helpers/debian-packages.ts";
import type { Node } from "./node.ts";
import type { Trees } from "./trees.ts";

const packages = [
  ["sysvinit-core", "3.06-4", "03a2f4838cfce53f1ef84d3a284971550442301ffb801ddf3ec07deb778016c7"],
  ["sysv-rc", "3.06-4", "4afe3c6c8a46b290554a07ed613aff4a394f0c18a2ad7c6444261043f98faa90"],
  ["startpar", "0.65-1+b1", "45d85bb64e31f536540f706fd6b444aff039117742486f0031185827a46085b2"],
] as const;

/** The directories of the unpacked packages; undefined if a download has failed. */
export function sysvinitPackages(): readonly string[] | undefined {
  const folders = packages.flatMap(
    ([name, version, sha256]) => unpackedDebianPackage({ suite: "bookworm", name, version, sha256 }) ?? [],
  );
  return folders.length === packages.length ? folders : undefined;
}

// Runlevel S is omitted, because systemd-nspawn has mounted the file systems.
const inittab = `id:2:initdefault:
si::sysinit:/bin/sh /etc/first-boot
l2:2:wait:/lib/init/rc 2
up:2:wait:/bin/touch /run/booted
l6:6:wait:/lib/init/rc 6
dn:6:wait:/bin/touch /run/stopped
`;

/** Removes the test host's services from the node. */
const firstBoot = "rm -f /etc/init.d/* /etc/rc?.d/* && insserv && : >/etc/first-boot\n";

export function withSysvinit(trees: Trees, names: readonly string[], folders: readonly string[]): Trees {
  for (const tree of names.map((name) => join(trees.folder, name))) {
    // On the test host, these directories are links into /usr.
    for (const directory of ["bin", "sbin", "lib"]) {
      const sources = folders.map((folder) => join(folder, directory)).filter((path) => existsSync(path));
      for (const source of sources)
        cpSync(source, join(tree, "usr", directory), { recursive: true, verbatimSymlinks: true });
    }
    mkdirSync(join(tree, "etc"), { recursive: true });
    writeFileSync(join(tree, "etc/inittab"), inittab);
    writeFileSync(join(tree, "etc/first-boot"), firstBoot);
  }
  return { ...trees, init: "/sbin/init" };
}

/** Expects that runlevel 6 stops the daemons. */
export async function reboot(node: Node): Promise<void> {
  await node.run("telinit", "-t", "0", "6");
  await expect.poll(() => node.run("test", "-e", "/run/stopped")).toMatchObject({ status: 0 });
  expect(await node.run("pgrep", "java")).toMatchObject({ stdout: "" });
  await node.cut();
  await node.boot();
}
