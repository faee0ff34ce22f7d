// Builds the package for the test files that use it. The others run from the sources, so they need no build.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const root = join(import.meta.dirname, "../..");

/** A path in dist/, or a script that runs mesosc from there. */
const builtPath = /["'`/ ]dist["'`/]|\bscripts\/walkthrough\b/;
const relativeImport = /(?<=\b(?:from|import)[ (]")\.[^"]*/g;

/** Whether one of these test files, or a test helper that it imports, refers to the build. */
export function usesBuild(testFiles: readonly string[]): boolean {
  const files = new Set(testFiles);
  // The loop also visits the files that it adds.
  for (const file of files) {
    const source = readFileSync(file, "utf8");
    if (builtPath.test(source)) return true;
    for (const specifier of source.match(relativeImport) ?? []) {
      const path = join(dirname(file), specifier);
      if (path.startsWith(join(root, "test/")) && existsSync(path)) files.add(path);
    }
  }
  return false;
}

export function build(): void {
  execFileSync(process.execPath, [join(root, "scripts/build.ts")], { stdio: "inherit" });
}
