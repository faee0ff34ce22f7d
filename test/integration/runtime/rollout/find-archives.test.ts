// The search for the backups of an ensemble that is about to start empty.
import { describe, test } from "vitest";
import { printedBy } from "./host-scripts.ts";
import { lacks } from "../../../helpers/needs.ts";

const prelude = String.raw`
save() {
  printf '%s\n' format=1 "cluster=$2" "ensemble=$3" node=old "time=$4" >/backup.properties
  mkdir -p "$(dirname "$1")" && tar -cf "$1" -C / backup.properties
}
search() { bash /node.sh find_archives c main c-main- "$@"; }
`;

const cases = [
  ["finds nothing on a blank host", "search /backup", []],
  [
    "finds the newest archive under any name",
    "save /backup/a.tar c main 2027-01-01; save /backup/b.tar c main 2027-01-03; save /old/c.tar c main 2027-01-02; search /backup /old",
    ["newest /backup/b.tar"],
  ],
  [
    "ignores other clusters and ensembles, even with the same prefix",
    "save /backup/c-main-2-z1.tar c main-2 1; save /backup/c-main-z1.tar c-main z1 1; echo x >/backup/d-main-z1.tar; search /backup",
    [],
  ],
  [
    "counts a damaged archive by its name",
    "mkdir /backup; echo x >/backup/c-main-z1.tar; search /backup",
    ["newest /backup/c-main-z1.tar"],
  ],
  [
    "searches the directories of other nodes",
    "save '/backup/old name/a.tar' c main 1; other_directories='/backup/*' search /backup/z1",
    ["newest /backup/old name/a.tar"],
  ],
  [
    "reports a file system that isn't mounted",
    "echo '/dev/sdb /backup ext4 nofail' >/etc/fstab; search /backup/zookeeper",
    ["unreadable /backup is not mounted"],
  ],
  [
    "reports a link without a target",
    "ln -s /disk/backup /backup; search /backup/zookeeper",
    ["unreadable /backup links to /disk/backup, which doesn't exist"],
  ],
  [
    "reports a directory that can't be listed",
    "touch /backup; search /backup",
    ["unreadable can't read /backup: Not a directory"],
  ],
] as const;

describe.skipIf(lacks("namespaces", "iproute2"))("find_archives", () => {
  test.for(cases)("%s", async ([, steps, lines], { expect }) => {
    expect(await printedBy(prelude + steps)).toBe([...lines, "end"].join("\n"));
  });
});
