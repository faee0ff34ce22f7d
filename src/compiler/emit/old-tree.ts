// Inspects the files in an existing output directory: whether they are up to date, and whether mesosc wrote them.
import { lstatSync, readdirSync, readFileSync, readlinkSync, type Stats } from "node:fs";
import { isNewerThanManifest } from "../compat/emit/undigested-secrets.ts";
import type { OptionFolder } from "../generate/tree.ts";
import type { Manifest, WrittenFile } from "./manifest.ts";
import { parentOf, type Digest, type Output } from "./output.ts";
import { edited, foreign } from "./output-codes.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { kindOf } from "./system.ts";

/** The existing output directory. */
export interface OldTree {
  readonly root: string;
  /** The root's name in messages. */
  readonly shown: string;
  /** The entries of the root; empty if the root does not exist. */
  readonly names: ReadonlySet<string>;
  readonly manifest: Manifest | undefined;
  readonly digest: Digest;
}

/** Node would convert the string "utf8" to such an object on every call, which is a fifth of the time to read a small file. */
const asText = { encoding: "utf8" } as const;

export type FileState = "same" | "other mode" | "changed";

export function compareWithDisk({ root }: OldTree, { path, kind, mode, content }: Output): FileState {
  const status = lstatSync(`${root}/${path}`, { throwIfNoEntry: false });
  if (status === undefined) return "changed";
  if (kind === "link")
    return status.isSymbolicLink() && readlinkSync(`${root}/${path}`) === content ? "same" : "changed";
  if (!status.isFile() || status.size !== Buffer.byteLength(content)) return "changed";
  const hasContent =
    typeof content === "string"
      ? readFileSync(`${root}/${path}`, asText) === content
      : readFileSync(`${root}/${path}`).equals(content);
  if (!hasContent) return "changed";
  return (status.mode & 0o7777) === mode ? "same" : "other mode";
}

/** A stray is a file that the daemon would read as an option, but that isn't generated for the node. */
export function findStrays(
  root: string,
  wanted: ReadonlySet<string>,
  optionFolders: readonly OptionFolder[],
  isDirectory: (path: string) => boolean,
): readonly string[] {
  const folders = new Map(optionFolders.map(({ path, ignores }) => [path, ignores]));
  // Options with several parts, such as attributes, are directories of their own.
  for (const path of wanted) {
    const ignores = folders.get(parentOf(parentOf(path)));
    if (ignores !== undefined) folders.set(parentOf(path), ignores);
  }
  const found: string[] = [];
  for (const [folder, ignores] of folders) {
    // The files behind a link are outside the output directory.
    for (const name of isDirectory(folder) ? readdirSync(`${root}/${folder}`) : []) {
      const path = `${folder}/${name}`;
      if (!wanted.has(path) && !new RegExp(ignores).test(name) && !isDirectory(path)) found.push(path);
    }
  }
  return found.sort();
}

/** The files that would be lost by replacing a file or a whole directory. */
export function* findOverwrittenData(
  old: OldTree,
  path: string,
  written: ReadonlyMap<string, WrittenFile>,
): Iterable<readonly [path: string, problem: OutputProblem]> {
  const status = lstatSync(`${old.root}/${path}`, { throwIfNoEntry: false });
  if (status === undefined) return;
  if (status.isDirectory()) {
    for (const name of readdirSync(`${old.root}/${path}`).sort())
      yield* findOverwrittenData(old, `${path}/${name}`, written);
    return;
  }
  const problem = checkForLoss(old, path, written.get(path), "overwritten");
  if (problem !== undefined) yield [path, problem];
}

/** Nothing is lost if the file is unchanged since mesosc wrote it. `written` is undefined if the manifest doesn't list the file. */
export function checkForLoss(
  old: OldTree,
  path: string,
  written: WrittenFile | undefined,
  fate: "overwritten" | "deleted",
): OutputProblem | undefined {
  const status = lstatSync(`${old.root}/${path}`);
  const shown = `${old.shown}/${path}`;
  if (written === undefined) return outputProblem(foreign, { path: shown, is: kindOf(status), replaceable: true });
  return isEdited(old, written, status) ? outputProblem(edited, { path: shown, fate }) : undefined;
}

function isEdited({ root, digest }: OldTree, written: WrittenFile, status: Stats): boolean {
  const path = `${root}/${written.path}`;
  if (written.target !== undefined) return !status.isSymbolicLink() || readlinkSync(path) !== written.target;
  if (!status.isFile()) return true;
  if (written.secret && written.digest === undefined) return isNewerThanManifest(status, root);
  return digest(readFileSync(path), written.secret) !== written.digest;
}
