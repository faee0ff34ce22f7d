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
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { currentRun } from "./test-run.ts";

/** Creates a directory with these files, which is removed after the test. Concurrent tests pass `onTestFinished`. */
export function temporaryFolder(
  files: Readonly<Record<string, string | Uint8Array>> = {},
  onFinished: (remove: () => void) => void = onTestFinished,
): string {
  const folder = mkdtempSync(join(currentRun().folders[1], "test-"));
  onFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Like `temporaryFolder`, but with the severities that users have, so a cluster file needs `os` and its versions. */
export function strictFolder(files: Readonly<Record<string, string>> = {}): string {
  const inside = Object.entries(files).map(([name, text]) => [`project/${name}`, text] as const);
  const folder = join(temporaryFolder({ "mesosc.json": "{}", ...Object.fromEntries(inside) }), "project");
  mkdirSync(folder, { recursive: true });
  return folder;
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
