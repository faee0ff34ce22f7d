// Opens the files that mesosc keeps for itself: those in out/, secrets/ and certs/, and the state file.
//
// Any commit can supply these files, so they are input. A project chooses where each directory is, so `root` may be a link.
// Nothing below `root` leads elsewhere:
//
//     ownPath("out", "../cluster.mesos")           refused: the name leaves the directory
//     ownPath("out", "z1/.git/config")             refused: Git would run the programs that such a file names
//     ownPath("certs/prod", "nodes/zk1.crt")       refused if nodes is a link
//     writeOwn("secrets", ".gitignore", "*\n")     refused if .gitignore is a link or a pipe
//
// A refusal is an `OutputError`. All functions also throw system errors.
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
  type Stats,
} from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { maxOwnFileSize } from "../../support/limits.ts";
import { unsafePath } from "./output-codes.ts";
import { isInGit, isSafePath, parentOf } from "./output.ts";
import { OutputError, outputProblem } from "./problem.ts";
import { attempt, isInside, kindOf, physicalPath } from "./system.ts";
import { createFile, replaceFile } from "./whole-file.ts";

/** `what` completes a sentence about the path, such as "is a symbolic link". */
export function refusal(path: string, what: string, help?: string): OutputError {
  const shown = isAbsolute(path) && isInside(process.cwd(), path) ? relative(process.cwd(), path) : path;
  return new OutputError(outputProblem(unsafePath, { path: shown, what, help }));
}

/** Refuses a directory whose links lead into Git's own files, such as `secrets -> .git/hooks`. */
export function requireOutsideGit(root: string): void {
  const path = resolve(root);
  if (isInGit(physicalPath(path)) && !isInGit(path)) throw refusal(root, "leads into .git");
}

/** The path of `name` below `root`, whose last part may be missing or a link. `name` has forward slashes. */
export function ownPath(root: string, name: string): string {
  if (!isSafePath(`/${name}`)) throw refusal(`${root}/${name}`, "is not a name that mesosc uses");
  // From the top, because a lookup below a link would follow it.
  const parts = name.split("/");
  for (let depth = 1; depth < parts.length; depth++) {
    const directory = `${root}/${parts.slice(0, depth).join("/")}`;
    if (statusOf(directory)?.isSymbolicLink() === true) throw refusal(directory, "is a symbolic link");
  }
  return `${root}/${name}`;
}

/** Like `ownPath`, for a file that is either regular or missing. */
export function ownFile(root: string, name: string): string {
  const path = ownPath(root, name);
  const status = statusOf(path);
  if (status?.isFile() === false) throw refusal(path, `is ${kindOf(status)}`);
  return path;
}

/** Undefined if the file doesn't exist. */
export function readOwn(root: string, name: string): Buffer | undefined {
  const path = ownFile(root, name);
  const status = statusOf(path);
  return status && readWhole(path, status);
}

/**
 * Reads a key, a certificate or the state file, which may be a link to a regular file, as mounted secrets are.
 * Undefined if the file or the target of its link doesn't exist.
 */
export function readMounted(path: string): Buffer | undefined {
  const status = attempt(() => statSync(path, { throwIfNoEntry: false }), "ENOTDIR");
  if (status === undefined || "errno" in status) return undefined;
  if (!status.isFile()) throw refusal(path, `is ${isLink(path) ? "a link to " : ""}${kindOf(status)}`);
  return readWhole(path, status);
}

function readWhole(path: string, { size }: Stats): Buffer {
  if (size > maxOwnFileSize) throw refusal(path, `is larger than ${maxOwnFileSize / 1e6} MB`, "restore the file");
  return readFileSync(path);
}

export function isLink(path: string): boolean {
  return statusOf(path)?.isSymbolicLink() === true;
}

/** Creates `root` and its parents. `mode` applies only to `root`. Returns false if it exists. */
export function createOwnDirectory(root: string, mode?: number): boolean {
  requireOutsideGit(root);
  return createDirectories(resolve(root), mode) !== undefined;
}

/** Returns the topmost directory that it created. Node's `recursive` option never returns for a path below /proc. */
export function createDirectories(path: string, mode?: number): string | undefined {
  if (statusOf(path) !== undefined) return undefined;
  const topmost = createDirectories(dirname(path));
  return attempt(() => mkdirSync(path, mode), "EEXIST") === undefined ? (topmost ?? path) : topmost;
}

/** Creates or replaces a file, and creates its directories. `mode` applies only to a new file. */
export function writeOwn(root: string, name: string, content: string | Uint8Array, mode?: number): void {
  prepareParent(root, name);
  const path = ownFile(root, name);
  if (statusOf(path) === undefined) createFile(path, content, mode);
  else replaceFile(path, content);
}

/** Removes a file, a link or a whole directory, if it exists. The targets of links stay. */
export function removeOwn(root: string, name: string): void {
  rmSync(ownPath(root, name), { recursive: true, force: true });
}

/** Moves a regular file, which gets no more permissions than `mode`. If the destination is a link, the link is replaced, and its target stays. */
export function moveOwn(from: OwnName, to: OwnName, mode: number): void {
  const [source, path] = [ownFile(...from), prepareParent(...to)];
  if ((lstatSync(source).mode & 0o777 & ~mode) !== 0) chmodSync(source, mode);
  if (attempt(() => renameSync(source, path), "EXDEV") === undefined) return;
  // secrets/ can be a different file system. The source stays until the copy is complete, so an interruption loses nothing.
  rmSync(path, { force: true });
  writeFileSync(path, readFileSync(source), { mode, flag: "wx", flush: true });
  rmSync(source);
}

type OwnName = readonly [root: string, name: string];

/** Creates a symbolic link, unless the name is taken or the file system has no links. */
export function linkOwn(root: string, name: string, target: string): void {
  const path = prepareParent(root, name);
  attempt(() => symlinkSync(target, path), "EEXIST", "EPERM", "ENOTSUP");
}

/** Everything below a directory, which doesn't have to exist. A link is listed, but not the files behind it. */
export function listOwn(root: string): readonly string[] {
  const entries = attempt(() => readdirSync(root, { withFileTypes: true }), "ENOENT", "ENOTDIR");
  if ("errno" in entries) return [];
  return entries.flatMap((entry) => {
    const below = entry.isDirectory() ? listOwn(join(root, entry.name)) : [];
    return [entry.name, ...below.map((name) => `${entry.name}/${name}`)];
  });
}

/** Returns a cached test of whether a path is a directory that is reached without following links. */
export function directoryLookup(root: string): (path: string) => boolean {
  const known = new Map([["", true]]);
  const isDirectory = (path: string): boolean => {
    const answer = known.get(path);
    if (answer !== undefined) return answer;
    const status = isDirectory(parentOf(path)) ? lstatSync(`${root}/${path}`, { throwIfNoEntry: false }) : undefined;
    const found = status?.isDirectory() === true;
    known.set(path, found);
    return found;
  };
  return isDirectory;
}

function prepareParent(root: string, name: string): string {
  requireOutsideGit(root);
  const path = ownPath(root, name);
  createDirectories(resolve(dirname(path)));
  return path;
}

function statusOf(path: string): Stats | undefined {
  const status = attempt(() => lstatSync(path, { throwIfNoEntry: false }), "ENOTDIR");
  return status === undefined || "errno" in status ? undefined : status;
}
