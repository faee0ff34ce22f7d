// Tracks the directories and processes of one test run, so that the run leaves nothing behind.
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeGroup, removeGroup } from "./cgroups.ts";
import { bases, ownedName } from "./leftovers.ts";

export interface Run {
  readonly name: string;
  /** Parents of temporary directories: one on disk, one in memory. */
  readonly folders: readonly [disk: string, memory: string];
  /** The cgroups in which tests run; empty if this process can't create any. */
  readonly groups: readonly string[];
}

/** Creates the directories and cgroups, and passes them to child processes in the environment. */
export function beginRun({ withGroups = true } = {}): Run {
  const name = ownedName();
  const [disk, memory] = [join(bases.disk, name), join(bases.memory, name)];
  for (const folder of new Set([disk, memory])) mkdirSync(folder, { mode: 0o755 });
  const run: Run = { name, folders: [disk, memory], groups: withGroups ? groupsOf(name) : [] };
  process.env["TMPDIR"] = disk;
  process.env["MESOSC_TESTS"] = JSON.stringify(run);
  return run;
}

/** The run that this process belongs to. */
export function currentRun(): Run {
  return JSON.parse(process.env["MESOSC_TESTS"] ?? "") as Run;
}

/** Moves this process, and its future children, into the run's cgroups. */
export function enterRun({ groups }: Run): void {
  for (const group of groups) writeFileSync(join(group, "cgroup.procs"), "0");
}

/** Kills all other processes of the run and removes its directories. */
export function endRun({ name, folders, groups }: Run): void {
  for (const group of groups) writeFileSync(join(dirname(group), "cgroup.procs"), "0");
  removeGroup(name);
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
}

function groupsOf(name: string): string[] {
  try {
    return makeGroup(name);
  } catch {
    return [];
  }
}

/** Records a prerequisite that this system lacks. The end of the run prints them. */
export function recordMissing(what: string): void {
  appendFileSync(missingFile(currentRun()), `${what}\n`);
}

/** The missing prerequisites, sorted and without duplicates. */
export function missingIn(run: Run): string[] {
  const file = missingFile(run);
  if (!existsSync(file)) return [];
  return [...new Set(readFileSync(file, "utf8").trim().split("\n"))].sort();
}

function missingFile({ folders: [disk] }: Run): string {
  return join(disk, "missing");
}
