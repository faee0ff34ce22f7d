import { expect, test } from "vitest";
import { memoizeFiles } from "../../../src/readers/hosts/files/memoize-files.ts";
import { createNodeFiles, storeOf } from "../../../src/readers/hosts/files/node-files.ts";

test("hosts share a result until a file or a directory that it depends on differs", () => {
  const read = memoizeFiles((files) => files.list("/etc/a").map((name) => files.read(`/etc/a/${name}`)));
  const on = (texts: Record<string, string>) =>
    read(createNodeFiles(storeOf(Object.entries(texts).map(([path, content]) => ({ kind: "file", path, content })))));
  const first = on({ "/etc/a/x": "1", "/etc/hostname": "h1" });
  expect(on({ "/etc/a/x": "1", "/etc/hostname": "h2" })).toBe(first);
  expect(on({ "/etc/a/x": "2", "/etc/hostname": "h3" })).toEqual(["2"]);
  expect(on({ "/etc/a/x": "1", "/etc/a/y": "3", "/etc/hostname": "h4" })).toEqual(["1", "3"]);
});
