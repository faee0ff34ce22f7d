// Resolves the output directory, and rolls it back if a compile was interrupted while replacing files.
import { lstatSync, readlinkSync, realpathSync, statSync, type Stats } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import type { ClusterTrees } from "../generate/tree.ts";
import { journalPath } from "./exchange.ts";
import { STAGING } from "./output.ts";
import { containsCertificates, notDirectory } from "./output-codes.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { closeStaging, openStaging } from "./staging.ts";
import { attempt, pathExists, physicalPath, kindOf } from "./system.ts";
import { locateVersion03Staging } from "../compat/emit/interrupted-compiles.ts";

export interface OutputFolder {
  /** The path as the user typed it, for messages. */
  readonly shown: string;
  /** Absolute, without links. */
  readonly root: string;
  /** Undefined if the directory does not exist yet. */
  readonly status: Stats | undefined;
}

/** Every command that reads or writes an output directory starts here. Throws system errors. */
export function locate(directory: string): OutputFolder | OutputProblem {
  const root = withoutLinks(directory);
  const problem = repair(directory, root);
  if (problem !== undefined) return problem;
  const status = statSync(root, { throwIfNoEntry: false });
  if (status?.isDirectory() === true) return { shown: directory, root, status };
  if (status !== undefined) return outputProblem(notDirectory, { directory, is: kindOf(status) });
  if (isLink(resolve(directory))) return outputProblem(notDirectory, { directory, is: "a broken symbolic link" });
  return { shown: directory, root, status };
}

/** Like `locate`, but refuses a directory that contains the cluster's certificates, and thus the CA's key. */
export function locateFor({ certificateDirectory }: ClusterTrees, directory: string): OutputFolder | OutputProblem {
  const folder = locate(directory);
  if ("code" in folder || certificateDirectory === undefined) return folder;
  const inside = relative(folder.root, physicalPath(certificateDirectory));
  if (inside.split(sep)[0] === ".." || isAbsolute(inside)) return folder;
  return outputProblem(containsCertificates, { path: join(directory, inside), output: directory });
}

/** Cleans up after interrupted compiles. A running compile is a problem only while it is exchanging files. */
function repair(shown: string, root: string): OutputProblem | undefined {
  for (const place of [locateVersion03Staging(root), `${root}/${STAGING}`]) {
    if (!pathExists(place)) continue;
    const staging = attempt(() => openStaging(place, shown), "EACCES", "EPERM", "EROFS");
    if ("path" in staging) closeStaging(staging);
    else if ("code" in staging && pathExists(journalPath(place))) return staging;
  }
  return undefined;
}

/** An interrupted compile may have moved the target of a link away. */
function withoutLinks(directory: string): string {
  const path = resolve(directory);
  const real = attempt(() => realpathSync(path), "ENOENT", "ENOTDIR");
  if (typeof real === "string") return real;
  return isLink(path) ? resolve(dirname(path), readlinkSync(path)) : path;
}

function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}
