// The staging directory, where one compile at a time writes changed files before exchanging them for the old ones.
// Otherwise, a full disk or an edited file on the last node would leave the earlier nodes already changed.
import { chmodSync, closeSync, fstatSync, lstatSync, mkdirSync, readdirSync, rmdirSync, unlinkSync } from "node:fs";
import { journalPath, recover } from "./exchange.ts";
import { takeLock } from "./lock.ts";
import { busy, damaged, foreign } from "./output-codes.ts";
import { OutputError, outputProblem, type OutputProblem } from "./problem.ts";
import { attempt, errnoOf, kindOf, openDirectory } from "./system.ts";

export interface Staging extends ReturnType<typeof openDirectory> {
  /** The parent directory, whose files are exchanged. */
  readonly target: string;
  /** The ordinary path of the staging directory, which is also valid outside this process. */
  readonly place: string;
}

/** Locks the staging directory and cleans up after an interrupted compile. `onlyName` is as in `recover`. Throws system errors. */
export function openStaging(place: string, shown: string, onlyName?: string): Staging | OutputProblem {
  for (;;) {
    attempt(() => mkdirSync(place, { mode: 0o700 }), "EEXIST");
    const directory = attempt(() => openDirectory(place), "ENOENT", "ENOTDIR", "ELOOP");
    if ("errno" in directory) {
      if (directory.errno === "ENOENT") continue; // The compile that used it has just finished.
      return outputProblem(foreign, { path: place, is: kindOf(lstatSync(place)), replaceable: false });
    }
    const staging = { ...directory, target: `${directory.path}/..`, place };
    const problem = isStagingDirectory(staging)
      ? undefined
      : outputProblem(foreign, { path: place, is: "a directory", replaceable: false });
    const holder = problem === undefined ? takeLock(`${staging.path}/lock`) : undefined;
    if (problem === undefined && holder === undefined) return recovered(staging, onlyName);
    closeSync(staging.descriptor);
    if (problem !== undefined) return problem;
    if (typeof holder === "number") {
      return outputProblem(busy, { directory: shown, pid: holder, lock: `${place}/lock` });
    }
  }
}

function recovered(staging: Staging, onlyName: string | undefined): Staging | OutputProblem {
  try {
    if (recover(staging.path, staging.target, onlyName) === "done") {
      clear(staging);
      return staging;
    }
  } catch (error) {
    // mesosc writes no journal that leads through a link, so such a journal counts as damaged.
    if (!(error instanceof OutputError)) throw error;
  }
  unlinkSync(`${staging.path}/lock`);
  closeSync(staging.descriptor);
  const what = "it doesn't describe an interrupted compile of this directory";
  const help = `move ${staging.place} away, and compile again; if a compile was interrupted, the files that it replaced are in old/ there`;
  return { ...outputProblem(damaged, { path: journalPath(staging.place), what }), help };
}

/** Removes the staging directory. Anything that cannot be removed is left for the next compile. */
export function closeStaging(staging: Staging): void {
  for (const step of [
    () => clear(staging),
    () => unlinkSync(`${staging.path}/lock`),
    () => closeSync(staging.descriptor),
    () => rmdirSync(staging.place),
  ]) {
    try {
      step();
    } catch (error) {
      if (errnoOf(error) === undefined) throw error;
    }
  }
}

function clear({ path, descriptor }: Staging): void {
  const { dev } = fstatSync(descriptor);
  for (const name of readdirSync(path)) if (name !== "lock") removeTree(`${path}/${name}`, dev);
}

/** Doesn't follow symbolic links or cross file systems. */
function removeTree(path: string, device: number): void {
  const status = lstatSync(path);
  if (!status.isDirectory()) return unlinkSync(path);
  if (status.dev !== device) return;
  // Its owner may have made it read-only.
  if ((status.mode & 0o700) !== 0o700) chmodSync(path, 0o700);
  // Another user may be able to replace a subdirectory with a link.
  const { path: stable, descriptor } = openDirectory(path);
  try {
    for (const name of readdirSync(stable)) removeTree(`${stable}/${name}`, device);
  } finally {
    closeSync(descriptor);
  }
  rmdirSync(path);
}

/** `manifest` is written by mesosc 0.1.0. */
const CONTENT = /^(?:lock(?:\..*)?|journal(?:\.new)?|stage|old|manifest)$/;

/** Whether mesosc created the directory: no other user can write to it, and it contains only expected names. */
function isStagingDirectory({ path, descriptor }: Staging): boolean {
  const status = fstatSync(descriptor);
  const isOwn = status.uid === (process.geteuid?.() ?? status.uid);
  return isOwn && (status.mode & 0o022) === 0 && readdirSync(path).every((name) => CONTENT.test(name));
}
