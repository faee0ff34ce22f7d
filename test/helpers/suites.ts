// What the tests in each directory of test/ may use, and how long one of them may take.
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join, relative, sep } from "node:path";
import { isFull } from "./fuzz.ts";
import { findProgram, run } from "./installed.ts";
import type { Need } from "./needs.ts";
import type { Run } from "./test-run.ts";
import { scaledSeconds } from "./timeouts.ts";

const baseNeeds = ["bash", "git", "linux", "util-linux"] as const;

/** The suites that need neither root nor downloads, with the needs that their tests may declare. */
export const basicSuites: Readonly<Record<string, readonly Need[]>> = {
  unit: baseNeeds,
  simulation: [...baseNeeds, "python3"],
};

export function suiteOf(testFile: string): string {
  return relative(join(import.meta.dirname, ".."), testFile).split(sep)[0] ?? "";
}

/** In milliseconds, for a test or a hook. The slowest tests need half of it on a slow machine, so only one that hangs reaches it. */
export function timeoutOf(suite: string): number {
  const minutes = { unit: 10, scenarios: 60 }[suite] ?? 20;
  const isEnlarged = isFull || process.env["SIMULATE"] !== undefined;
  return scaledSeconds(minutes * 60) * 1000 * (isEnlarged ? 10 : 1);
}

function programsFolder({ folders: [disk] }: Run, suite: string): string {
  return join(disk, `${suite}-programs`);
}

/** Links the only programs that the basic suites can find, so that they behave the same on every machine. */
export function linkPrograms(testRun: Run): void {
  const names = readFileSync(join(import.meta.dirname, "base-programs.txt"), "utf8")
    .trim()
    .split(/\s+/);
  const found = {
    ...Object.fromEntries(names.map((name) => [name, findProgram(name)])),
    // The commands on the PATH may be a version manager's scripts, which need other programs.
    node: process.execPath,
    npm: process.env["npm_execpath"] ?? findProgram("npm"),
  };
  for (const suite of Object.keys(basicSuites)) {
    const folder = programsFolder(testRun, suite);
    mkdirSync(folder);
    for (const [name, path] of Object.entries(found)) if (path !== undefined) symlinkSync(path, join(folder, name));
  }
  const printPath = "import shlex, sys; print(shlex.quote(sys.executable))";
  const python = run("env", [`PATH=${fullPath}`, "python3", "-c", printPath]);
  if (python.status !== 0) return;
  // With -S, only the standard library can be imported.
  const script = `#!/bin/sh\nexec ${python.stdout.trim()} -S "$@"\n`;
  writeFileSync(join(programsFolder(testRun, "simulation"), "python3"), script, { mode: 0o755 });
}

/** The virtual environment with the packages of `.ci/requirements.txt`. Its directory `path` has the programs for the tests. */
export const pythonTools = join(import.meta.dirname, "../../node_modules/.cache/python-tools");

const fullPath = [join(pythonTools, "path"), process.env["PATH"], "/usr/local/sbin", "/usr/sbin", "/sbin"].join(
  delimiter,
);

/** The PATH of a suite's tests. */
export function pathOf(testRun: Run, suite: string): string {
  return suite in basicSuites ? programsFolder(testRun, suite) : fullPath;
}
