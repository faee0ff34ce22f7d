// Helpers for file system calls and their errors.
import { constants, existsSync, lstatSync, openSync, realpathSync, type Stats } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { isWithin } from "../workspace/is-within.ts";

/** The name of a system error, such as ENOSPC; undefined for any other error. */
export function errnoOf(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("code" in error) || typeof error.code !== "string") return undefined;
  return "syscall" in error ? error.code : undefined;
}

/** The path that a system error is about. For a link that could not be created, that is the link and not its target. */
export function pathOf(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("path" in error)) return undefined;
  const path = "syscall" in error && error.syscall === "symlink" && "dest" in error ? error.dest : error.path;
  return typeof path === "string" ? path : undefined;
}

/** Runs an action, and returns the system error if it is an expected one. */
export function attempt<Value>(
  action: () => Value,
  ...expected: readonly string[]
): Value | { readonly errno: string } {
  try {
    return action();
  } catch (error) {
    const errno = errnoOf(error);
    if (errno !== undefined && expected.includes(errno)) return { errno };
    throw error;
  }
}

/** Whether a path exists. Doesn't follow symbolic links. */
export function pathExists(path: string): boolean {
  const status = attempt(() => lstatSync(path, { throwIfNoEntry: false }), "ENOTDIR");
  return status !== undefined && !("errno" in status);
}

/** Resolves the symbolic links in a path that may not exist yet. */
export function physicalPath(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(physicalPath(dirname(path)), basename(path));
}

/** Like `isWithin`, but false for the directory itself. */
export function isInside(folder: string, path: string): boolean {
  return isWithin(folder, path) && relative(folder, path) !== "";
}

/** The type of a file, for messages. */
export function kindOf(status: Stats): string {
  if (status.isFile()) return "a file";
  if (status.isDirectory()) return "a directory";
  return status.isSymbolicLink() ? "a symbolic link" : "a special file";
}

/**
 * Opens a directory without following a symbolic link. On Linux, the returned path keeps referring to this directory even if
 * someone renames it and puts a link in its place. On other systems, it is the given path.
 */
export function openDirectory(path: string) {
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
  const stable = `/proc/self/fd/${descriptor}`;
  return { path: existsSync(stable) ? stable : path, descriptor };
}

/** The signals that end the process unless it has a listener for them. */
const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Until the result is disposed, a stop signal calls `listener` instead of ending the process. */
export function handleStopSignals(listener: (signal: NodeJS.Signals) => void): Disposable {
  for (const signal of stopSignals) process.on(signal, listener);
  return {
    [Symbol.dispose]() {
      for (const signal of stopSignals) process.off(signal, listener);
    },
  };
}
