// TypeScript that uses the library of the previous release compiles with today's declarations.
import { spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { previous, root } from "./releases.ts";

/** Compiles with the settings of `tsc --init`, and returns the lines with errors. */
function rejectedLines(source: string, ...flags: string[]): readonly string[] {
  const cwd = temporaryFolder({ "consumer.ts": source, "package.json": '{ "type": "module" }' });
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/mesosc"));
  const tsc = (...words: string[]) =>
    spawnSync(process.execPath, [join(root, "node_modules/native-typescript/bin/tsc"), ...words], {
      cwd,
      encoding: "utf8",
    });
  expect(tsc("--init").status).toBe(0);
  const { status, stdout, stderr } = tsc("--noEmit", "--pretty", "false", "--lib", "es2022", ...flags);
  const errors = stdout.split("\n").filter((line) => /^\S/.test(line));
  expect(status === 0, stdout + stderr).toBe(errors.length === 0);
  return errors.map((error) => {
    const [, line] = /^consumer\.ts\((\d+),/.exec(error) ?? [];
    const code = source.split("\n")[Number(line) - 1];
    if (code === undefined) throw new Error(stdout);
    return code;
  });
}

test("the consumer of the previous release compiles with the settings of tsc --init, with and without exact optional properties", () => {
  const source = previous.text("consumer.ts");
  const exact = rejectedLines(source, "--noPropertyAccessFromIndexSignature");
  const inexact = rejectedLines(source, "--exactOptionalPropertyTypes", "false");
  previous.expectOnlyExceptions("types", [...exact, ...inexact]);
});
