// Tests `missing_mount` against the kernel's mount table.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { withPrivateMounts } from "../private-mounts.ts";

const script = join(import.meta.dirname, "../../../targets/runtime/host/lib/mounts.sh");

const fstab = (...lines: readonly string[]): string => `cat >/etc/fstab <<'END'\n${lines.join("\n")}\nEND\n`;
const data = fstab("/dev/sdb /srv/data ext4 nofail 0 2");
const bind = fstab("/dev/sdb /srv/disk ext4 nofail", "/srv/disk/zk /srv/data none bind");
const bindNow = "mkdir -p /srv/disk/zk /srv/data; mount --bind /srv/disk/zk /srv/data;";
const unit = (folder: string): string =>
  `mkdir -p /run/systemd/system ${folder}; printf '[Mount]\\nWhat=/dev/sdb\\nWhere = /srv/data\\n' >${folder}/srv-data.mount;`;
// The kernel's automounter needs a daemon, so this edits a copy of the mount table.
const automount = `disk /srv/data; sed '/ .srv.data /s/ - tmpfs / - autofs /' /proc/self/mountinfo >/run/table
  disk /proc; mkdir /proc/self; cp /run/table /proc/self/mountinfo;`;

const mounted = "1";
const missing = "/srv/data\n0";

const cases: readonly (readonly [name: string, commands: string, expected: string, directory?: string])[] = [
  ["no fstab", "", mounted],
  ["a mounted disk", `${data} disk /srv/data`, mounted],
  ["a disk above the directory", `${data} mkdir -p /srv/data/zk`, missing],
  ["a disk at the directory", data, missing, "/srv/data"],
  ["a disk with a similar name", data, mounted, "/srv/data2/zk"],
  ["a disk below the directory", data, mounted, "/srv"],
  ["the root, swap and comments", fstab("a / ext4 defaults", "b /srv/data swap sw", " #c /srv/data xfs rw"), mounted],
  ["noauto", fstab("/dev/sdb /srv/data ext4 noauto"), missing],
  ["extra slashes and CRLF", fstab("/dev/sdb\t/srv//data/\r"), missing],
  ["escapes", fstab(String.raw`a /srv/a\0401:*\134ü xfs rw`), "/srv/a 1:*\\ü\n0", "/srv/a 1:*\\ü/zk"],
  [
    "escapes, mounted",
    String.raw`${fstab(String.raw`a /srv/a\0401:*\134ü xfs rw`)} disk '/srv/a 1:*\ü'`,
    mounted,
    "/srv/a 1:*\\ü/zk",
  ],
  ["a dangling link to the disk", `${data} ln -s data/zk /srv/link`, missing, "/srv/link/version-2"],
  ["a link below the mount point", `${data} mkdir /srv/data; ln -s /var /srv/data/zk`, missing],
  ["a link in fstab", `${data} ln -s real /srv/data`, missing, "/srv/real/zk"],
  ["a link in fstab, mounted", `${data} ln -s real /srv/data; disk /srv/real`, mounted],
  ["a mount that a later one hides", `${data} disk /srv/data; disk /srv; mkdir /srv/data`, missing],
  ["a bind mount", `${bind} disk /srv/disk; ${bindNow}`, mounted],
  ["a missing bind mount", `${bind} disk /srv/disk`, missing],
  ["a bind mount from a missing disk", `${bind} ${bindNow}`, "/srv/disk\n0"],
  ["a bind mount that preceded its disk", `${bind} ${bindNow} disk /srv/disk; mkdir /srv/disk/zk`, missing],
  ["an automount that failed", `${data} ${automount}`, missing],
  ["a failed automount that isn't in fstab", automount, missing],
  ["a mount unit", unit("/etc/systemd/system"), missing],
  ["a mount unit, mounted", `${unit("/etc/systemd/system")} disk /srv/data`, mounted],
  [
    "a masked mount unit",
    `${unit("/run/systemd/system")} mkdir -p /etc/systemd/system; ln -s /dev/null /etc/systemd/system/srv-data.mount`,
    mounted,
  ],
  ["an unreadable fstab", "mkdir /etc/fstab", "can't read the configured mounts: cat: /etc/fstab: Is a directory\n2"],
  [
    "no mount table",
    "disk /proc",
    "can't read the configured mounts: cat: /proc/self/mountinfo: No such file or directory\n2",
  ],
  ["a relative path", "", "zk is not an absolute path\n2", "zk"],
];

describe.skipIf(lacks("namespaces", "dash")).each(["dash", "bash"])("under %s", (shell) => {
  test.each(cases)("%s", (_, commands, expected, directory = "/srv/data/zk") => {
    const check = `set -u; . '${script}'; missing_mount '${directory}' && echo 0 || echo $?`;
    expect(withPrivateMounts(`${commands}\n${check}`, shell)).toEqual({
      status: 0,
      stdout: `${expected}\n`,
      stderr: "",
    });
  });
});

test.skipIf(lacks("shellcheck"))("shellcheck has no warnings", () => {
  expect(run("shellcheck", ["--shell=sh", script]).stdout).toBe("");
});
