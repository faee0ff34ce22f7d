// Included files are found on disk, and devices are never read.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findOnDisk, readReference, readMain } from "../../../src/compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../src/compiler/workspace/real-disk.ts";
import { temporaryFolder } from "../../helpers/folder.ts";

function found(pattern: string, files: Readonly<Record<string, string>>): unknown {
  const folder = temporaryFolder({ "main/cluster.mesos": "", ...files });
  execFileSync("mkfifo", [join(folder, "main/pipe")]);
  const main = readMain(realDisk, "main/cluster.mesos", folder, () => "");
  const answer = findOnDisk(realDisk, main, folder)(pattern, main);
  return "reason" in answer ? answer.reason : answer.map(({ source: { name, uri, text } }) => [name, uri, text]);
}

test("paths are relative to the including file, and shown relative to the main file", () => {
  expect(found("../shared/a.mesos", { "shared/a.mesos": "x" })).toEqual([["../shared/a.mesos", "shared/a.mesos", "x"]]);
});

test("a glob finds files in sorted order", () => {
  const files = { "main/racks/b.mesos": "2", "main/racks/a.mesos": "1", "main/racks/c.txt": "3" };
  expect(found("racks/*.mesos", files)).toEqual([
    ["racks/a.mesos", "main/racks/a.mesos", "1"],
    ["racks/b.mesos", "main/racks/b.mesos", "2"],
  ]);
  expect(found("racks/*.cfg", files)).toBe("no file matches");
});

test.each([
  ["nothing.mesos", "no such file"],
  ["racks", "it is a directory; to include the files in it, write `racks/*.mesos`"],
  ["racks/", "it is a directory; to include the files in it, write `racks/*.mesos`"],
  ["pipe", "it is not a regular file"],
  ["/dev/zero", "it is not a regular file"],
])("%s: %s", (pattern, reason) => {
  expect(found(pattern, { "main/racks/a.mesos": "" })).toBe(reason);
});

test.each(["/**/*.mesos", "/{etc,home}/**/*.mesos", `${"../".repeat(20)}**/*.mesos`])(
  "%s does not search the whole disk",
  (pattern) => {
    expect(found(pattern, {})).toBe("`**` would search the whole disk; start the path with a directory");
  },
);

test("a secret is never read from a device", () => {
  const folder = temporaryFolder({ "cluster.mesos": "", secret: "s3cret\n" });
  const main = readMain(realDisk, "cluster.mesos", folder, () => "");
  expect(readReference(realDisk, "secret", "cluster.mesos", main)).toBe("s3cret\n");
  expect(readReference(realDisk, "/dev/zero", "cluster.mesos", main)).toBeUndefined();
  expect(readReference(realDisk, "nothing", "cluster.mesos", main)).toBeUndefined();
});
