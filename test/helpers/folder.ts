// Creates temporary directories for tests, and reads their content.
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { statedFiles } from "./statements.ts";
import { currentRun } from "./test-run.ts";

type Contents = Readonly<Record<string, string | Uint8Array>>;

/**
 * Creates a directory with these files, which is removed after the test. Concurrent tests pass `onTestFinished`.
 * Cluster files get the required settings that they omit, such as `os`.
 */
export function temporaryFolder(files: Contents = {}, onFinished?: (remove: () => void) => void): string {
  return strictFolder(statedFiles(files), onFinished);
}

/** Like `temporaryFolder`, with the files exactly as they are given. */
export function strictFolder(files: Contents = {}, onFinished: (remove: () => void) => void = onTestFinished): string {
  const folder = mkdtempSync(join(currentRun().folders[1], "test-"));
  onFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Writes a cluster file with the required settings, which it may also inherit from the files that are beside it. */
export function writeCluster(path: string, text: string): void {
  const [folder, name] = [dirname(path), basename(path)];
  const others = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(?:mesos|json)$/.test(entry.name))
    .map((entry) => [entry.name, readFileSync(join(folder, entry.name), "utf8")] as const);
  writeFileSync(path, statedFiles({ ...Object.fromEntries(others), [name]: text })[name] ?? text);
}

/** Every file and link below a directory, by path: the mode and content as `0644 text`, or `-> target`. */
export function contentsOf(folder: string): Record<string, string> {
  const found: Record<string, string> = {};
  for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    const at = join(folder, path);
    const stat = lstatSync(at);
    if (stat.isSymbolicLink()) found[path] = `-> ${readlinkSync(at)}`;
    else if (stat.isFile()) found[path] = `0${(stat.mode & 0o7777).toString(8)} ${readFileSync(at, "utf8")}`;
  }
  return found;
}
