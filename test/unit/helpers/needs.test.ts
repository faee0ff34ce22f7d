// The unit tests need nothing but Node and basic Unix tools, and the simulation only adds Python.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import glob from "fast-glob";
import { expect, test } from "vitest";
import { findProgram } from "../../helpers/installed.ts";
import { basicSuites, suiteOf } from "../../helpers/suites.ts";

const tests = join(import.meta.dirname, "../..");
const testFiles = glob.sync("**/*.test.ts", { cwd: tests, absolute: true });
const codeOf = (file: string): string => readFileSync(file, "utf8").replaceAll(/^\s*(\/\/|\/?\*).*/gm, "");

/** The test files of a suite, and the files in test/ that they import, directly or not. */
function filesOf(suite: string): readonly string[] {
  const files = new Set(testFiles.filter((file) => suiteOf(file) === suite));
  for (const file of files) {
    for (const [, path = ""] of codeOf(file).matchAll(/^import [^";]*"(\.[^"]*\.ts)";/gm)) {
      const imported = join(dirname(file), path);
      if (imported.startsWith(tests)) files.add(imported);
    }
  }
  return [...files].filter((file) => file !== join(tests, "helpers/needs.ts"));
}

test.each(Object.entries(basicSuites))("test/%s declares only %j, and downloads nothing", (suite, allowed) => {
  const excess = filesOf(suite).flatMap((file) =>
    [...codeOf(file).matchAll(/\b(?:lacks|downloadFailed)\(([^)]*)\)/g)]
      .flatMap(([, names = ""]) => names.split(", "))
      .filter((name) => !allowed.some((need) => name === `"${need}"`))
      .map((name) => `${file}: ${name}`),
  );
  expect(excess, "move these tests to test/integration").toEqual([]);
});

test("a unit test can't find optional programs, even if they are installed", () => {
  const programs = ["node", "java", "python3", "openssl", "ps", "mount", "unshare", "curl", "ssh"];
  expect(programs.filter((name) => findProgram(name) !== undefined)).toEqual(["node"]);
});
