// Resolves the output directory. Before a write, also rolls it back if a compile was interrupted while replacing files.
import { readlinkSync, realpathSync, statSync, type Stats } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { secretsDirectory } from "../../support/secret.ts";
import type { ClusterTrees } from "../generate/tree.ts";
import { hasJournal } from "./exchange.ts";
import { STAGING } from "./output.ts";
import { containsCertificates, interrupted, notDirectory } from "./output-codes.ts";
import { isLink, refusal, requireOutsideGit } from "./own-files.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { closeStaging, openStaging } from "./staging.ts";
import { isWithin } from "../workspace/is-within.ts";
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

/** "read" changes nothing and takes no lock. "write" is for a command that is about to write the directory. */
export type Access = "read" | "write";

/** Every command that reads or writes an output directory starts here. Throws `OutputError` and system errors. */
export function locate(
  directory: string,
  access: Access,
  shown = directory,
  keyFile?: string,
): OutputFolder | OutputProblem {
  const unrepaired = access === "write" ? repair(directory, keyFile) : undefined;
  if (unrepaired !== undefined) return unrepaired;
  const root = outputRoot(directory, keyFile);
  if (access === "read" && [locateVersion03Staging(root), `${root}/${STAGING}`].some(hasJournal))
    return outputProblem(interrupted, { directory: shown });
  const status = statSync(root, { throwIfNoEntry: false });
  if (status?.isDirectory() === true) return { shown: directory, root, status };
  if (status !== undefined) return outputProblem(notDirectory, { directory, is: kindOf(status) });
  if (isLink(resolve(directory))) return outputProblem(notDirectory, { directory, is: "a broken symbolic link" });
  return { shown: directory, root, status };
}

/** Like `locate`, but refuses a directory that contains the cluster's certificates, and thus the CA's key. */
export function locateFor(
  { certificateDirectory }: ClusterTrees,
  directory: string,
  access: Access,
): OutputFolder | OutputProblem {
  const folder = locate(directory, access);
  if ("code" in folder || certificateDirectory === undefined) return folder;
  const certificates = physicalPath(certificateDirectory);
  if (!isWithin(folder.root, certificates)) return folder;
  const path = join(directory, relative(folder.root, certificates));
  return outputProblem(containsCertificates, { path, output: directory });
}

/** Cleans up after interrupted compiles. A running compile is a problem only while it is exchanging files. */
function repair(directory: string, keyFile: string | undefined): OutputProblem | undefined {
  const root = outputRoot(directory, keyFile);
  // The first step can put something else in the directory's place, so the second one resolves it again.
  return (
    repairStaging(locateVersion03Staging(root), directory, basename(root)) ??
    repairStaging(`${outputRoot(directory, keyFile)}/${STAGING}`, directory)
  );
}

function repairStaging(place: string, shown: string, onlyName?: string): OutputProblem | undefined {
  if (!pathExists(place)) return undefined;
  const staging = attempt(() => openStaging(place, shown, onlyName), "EACCES", "EPERM", "EROFS");
  if ("path" in staging) closeStaging(staging);
  return "code" in staging && hasJournal(place) ? staging : undefined;
}

/**
 * The directory without links. A compile deletes the files that the manifest or the journal lists, and a commit can supply those
 * along with a link such as `out -> .`. A link therefore can't lead to the project itself, or to the project's keys.
 */
export function outputRoot(directory: string, keyFile?: string): string {
  const path = resolve(directory);
  const root = withoutLinks(path);
  if (root === path) return root;
  requireOutsideGit(path);
  if (!isLink(path)) return root;
  // The cluster file is beside the link, or else beside the secrets/ that has `keyFile`.
  for (const project of [dirname(path), ...(keyFile === undefined ? [] : [dirname(dirname(keyFile))])]) {
    const pathOf = (name: string): string => physicalPath(join(project, name));
    const certificates = [pathOf("certs"), pathOf(`${secretsDirectory}/certs`)];
    const contained = [pathOf("."), pathOf(secretsDirectory), ...certificates];
    if (contained.some((each) => isWithin(root, each)) || certificates.some((each) => isWithin(each, root))) {
      const help = "point the link to a directory that has only mesosc's output";
      throw refusal(directory, "is a link to the project itself, or to its keys", help);
    }
  }
  return root;
}

/** An interrupted compile may have moved the target of a link away. */
function withoutLinks(path: string): string {
  const real = attempt(() => realpathSync(path), "ENOENT", "ENOTDIR");
  if (typeof real === "string") return real;
  return isLink(path) ? resolve(dirname(path), readlinkSync(path)) : path;
}
