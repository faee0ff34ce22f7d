// Files in memory behave like files on disk.
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Disk } from "../../../../src/support/disk.ts";
import { memoryDisk } from "../../../../src/surfaces/library/memory-disk.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

const files = {
  "cluster.mesos": "cluster c",
  "mesosc.json": "{}",
  "racks/a.mesos": "a",
  "racks/b.mesos": "b",
  "racks/deep/c.mesos": "c",
  "racks/notes.txt": "n",
};

function answers(disk: Disk, folder: string) {
  const at = (path: string) => join(folder, path);
  const found = (paths: readonly string[]) => paths.map((path) => path.slice(folder.length));
  return {
    text: disk.text(at("racks/a.mesos")),
    beginnings: ["mesosc.json", "missing"].map((path) => disk.beginning(at(path))),
    kinds: ["cluster.mesos", "racks", "missing"].map((path) => disk.kind(at(path))),
    entries: ["", "racks", "missing"].map((path) => disk.entries(at(path))),
    globs: ["racks/*.mesos", "racks/**/*.mesos", "{racks,other}/a.*", "./racks/[ab].mesos", "*.txt"].map((glob) =>
      found(disk.glob(glob, folder)),
    ),
    below: found(disk.clusterFilesBelow(folder)),
  };
}

test("both disks return the same results", () => {
  const folder = temporaryFolder(files);
  const memory = memoryDisk(new Map(Object.entries(files).map(([path, text]) => [`/work/${path}`, text])));
  expect(answers(memory, "/work")).toEqual(answers(realDisk, folder));
  expect(() => memory.beginning("/work/racks")).toThrow("it is a directory");
  expect(() => realDisk.beginning(join(folder, "racks"))).toThrow("it is not a regular file");
});

test("errors for unreadable files state the reason", () => {
  const memory = memoryDisk(new Map([["/racks/a.mesos", ""]]));
  expect(() => memory.text("/racks")).toThrow("it is a directory");
  expect(() => memory.text("/missing")).toThrow("no such file");
});
