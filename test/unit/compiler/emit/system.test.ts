// The path that is reported for a system error.
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { errnoOf, pathOf } from "../../../../src/compiler/emit/system.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

function refusal(action: () => void): unknown {
  try {
    action();
  } catch (error) {
    return error;
  }
  throw new Error("the system did not refuse");
}

test("is the file that can't be written", () => {
  const path = join(temporaryFolder({}), "gone/a");
  const error = refusal(() => writeFileSync(path, ""));
  expect([errnoOf(error), pathOf(error)]).toEqual(["ENOENT", path]);
});

test("is the link that can't be created, not its target", () => {
  const path = join(temporaryFolder({}), "a");
  mkdirSync(path);
  const error = refusal(() => symlinkSync("../b", path));
  expect([errnoOf(error), pathOf(error)]).toEqual(["EEXIST", path]);
});

test("is absent for other errors", () => {
  const error = new TypeError("x is not a function");
  expect([errnoOf(error), pathOf(error)]).toEqual([undefined, undefined]);
});
