// Another compile can act between any two system calls of this one.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { takeLock } from "../../../../src/compiler/emit/lock.ts";
import { locate } from "../../../../src/compiler/emit/output-folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";

/** Runs `action`, and calls `interfere` right after its first call of a file system function. */
function interleaved<Result>(name: "statSync" | "readlinkSync", interfere: () => void, action: () => Result): Result {
  const original = fs[name] as (...values: unknown[]) => never;
  const spy = vi.spyOn(fs, name).mockImplementationOnce((...values: unknown[]) => {
    try {
      return original(...values);
    } finally {
      interfere();
    }
  });
  syncBuiltinESMExports();
  try {
    return action();
  } finally {
    spy.mockRestore();
    syncBuiltinESMExports();
  }
}

test("an output directory that another compile has just created isn't a broken link", () => {
  const out = join(temporaryFolder(), "out");
  const create = (): void => fs.mkdirSync(out);
  expect(interleaved("statSync", create, () => locate(out, "write"))).toMatchObject({ root: out });
  expect(fs.existsSync(out)).toBe(true);
});

test("a lock that has just changed owners is never moved", () => {
  const folder = temporaryFolder();
  const lock = join(folder, "lock");
  fs.symlinkSync("4194305:1", lock);
  const handOver = (): void => {
    fs.unlinkSync(lock);
    fs.symlinkSync(String(process.ppid), lock);
    fs.utimesSync(folder, 0, 0);
  };
  expect(interleaved("readlinkSync", handOver, () => takeLock(lock))).toBe(process.ppid);
  expect(fs.statSync(folder).mtimeMs).toBe(0);
});
