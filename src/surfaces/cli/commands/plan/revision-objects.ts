// Reads single directories, links and files from Git's object store. In a partial clone, Git fetches each one on demand.
import { createHash } from "node:crypto";
import { existsSync, lstatSync, mkdtempSync, readlinkSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, resolve, sep } from "node:path";
import { UsageError } from "../../../../compiler/cli-context.ts";
import { readBytes } from "../../../../compiler/workspace/real-disk.ts";
import { findSubmodule, runGitIn, type Repository } from "../../../../support/git.ts";
import { maxFileSize } from "../../../../support/limits.ts";
import { tryTo } from "../../../../support/try-to.ts";

/** The revision of the repository, or the commit of a submodule. */
export interface Checkout {
  readonly repository: Repository;
  /** The ID of the commit or of its tree. */
  readonly id: string;
  /** Where the revision has it. A submodule may have been moved or removed since. */
  readonly root: string;
}

/** An entry of a Git tree. */
export interface GitObject {
  readonly type: "file" | "link" | "directory" | "submodule";
  readonly id: string;
  /** The absolute path that it has in a checkout of the revision. */
  readonly path: string;
  readonly checkout: Checkout;
}

export interface Directory {
  readonly checkout: Checkout;
  names(): readonly string[];
  get(name: string): GitObject | undefined;
}

/** A file for `checkOut`, and the `.gitattributes` files of the directories above it. */
export interface FileWithAttributes {
  readonly file: GitObject;
  readonly attributes: readonly GitObject[];
}

/** Git has failed, so the content is unknown. That is different from a file that the revision doesn't have. */
export class UnreadableObject extends UsageError {
  /** The file that the cluster names, if it isn't the cluster file. */
  path: string | undefined;
}

/** A private temporary directory, which is created on first use. */
export class Scratch {
  #root: string | undefined;

  newDirectory(): string {
    this.#root ??= mkdtempSync(join(tmpdir(), "mesosc-"));
    return mkdtempSync(join(this.#root, "git-"));
  }

  remove(): void {
    if (this.#root !== undefined) rmSync(this.#root, { recursive: true, force: true });
  }
}

const settings: readonly string[] = [
  // Git would write the shared part of a split index into the repository.
  "core.splitIndex=false",
  // Git would ignore the attributes of directories outside a sparse checkout.
  "core.sparseCheckout=false",
  // A fetch of a missing object would start to repack the repository.
  "maintenance.auto=false",
  "gc.auto=0",
].flatMap((setting) => ["-c", setting]);

/** Throws `UnreadableObject` if Git fails. */
export function git(
  repository: Repository,
  words: readonly string[],
  options?: Parameters<typeof runGitIn>[2],
): string {
  const output = runGitIn(repository, [...settings, ...words], options);
  if (typeof output === "string") return output;
  const help =
    "in a partial clone, check that the remote is reachable; otherwise, check the repository and its filters";
  throw new UnreadableObject(`git failed: ${output.reason}`, help);
}

/** Splits the output of a command with `-z`. */
export function splitRecords(output: string): string[] {
  return output.split("\0").slice(0, -1);
}

/** By the first two digits of the mode. */
const types: Readonly<Record<string, GitObject["type"]>> = { "04": "directory", "12": "link", "16": "submodule" };

const maxSearches = 20;

export function readDirectory(object: GitObject, scratch: Scratch): Directory {
  const checkout = object.type === "submodule" ? openSubmodule(object, scratch) : object.checkout;
  // A record is `100644 blob ID\tNAME\0`.
  const listing = git(checkout.repository, ["ls-tree", "-z", object.id]);
  const nameIn = (record: string): string => record.slice(record.indexOf("\t") + 1);
  let index: ReadonlyMap<string, string> | undefined;
  const indexed = (): ReadonlyMap<string, string> =>
    (index ??= new Map(splitRecords(listing).map((record) => [nameIn(record), record])));
  let searches = 0;

  /** Indexing thousands of unrelated files takes longer than a few searches. */
  function recordOf(name: string): string | undefined {
    if (index !== undefined || ++searches > maxSearches) return indexed().get(name);
    const tab = listing.indexOf(`\t${name}\0`);
    if (tab < 0) return undefined;
    const record = listing.slice(listing.lastIndexOf("\0", tab) + 1, tab + 1 + name.length);
    // The match may be the end of a name that contains a tab.
    return nameIn(record) === name ? record : indexed().get(name);
  }

  return {
    checkout,
    names: () => [...indexed().keys()].sort(),
    get(name) {
      const [mode, , id] = recordOf(name)?.split(/[ \t]/, 3) ?? [];
      if (mode === undefined || id === undefined) return undefined;
      return { type: types[mode.slice(0, 2)] ?? "file", id, path: join(object.path, name), checkout };
    },
  };
}

export function readLink({ id, path, checkout }: GitObject): string {
  const current = tryTo(() => readlinkSync(path));
  if (current !== undefined && hasId(Buffer.from(current), id)) return current;
  return git(checkout.repository, ["cat-file", "blob", id]);
}

/** Whether the working tree has the file's content, so that reading it needs no Git process. */
export function isUnchanged({ id, path }: GitObject): boolean {
  const stat = tryTo(() => lstatSync(path));
  const bytes = stat?.isFile() === true && stat.size <= maxFileSize ? readBytes(path) : undefined;
  return bytes !== undefined && hasId(bytes, id);
}

function hasId(blob: Uint8Array, id: string): boolean {
  const hash = createHash(id.length === 40 ? "sha1" : "sha256");
  return hash.update(`blob ${blob.length}\0`).update(blob).digest("hex") === id;
}

/**
 * Writes files of one checkout to a temporary directory, which stands for its root and is returned. Git applies line endings,
 * encodings and filters such as git-crypt. It takes the attributes from the working tree, or else from the index.
 */
export function checkOut(
  { repository, root }: Checkout,
  files: readonly FileWithAttributes[],
  scratch: Scratch,
): string {
  const nameOf = ({ path }: GitObject): string => relative(root, path).replaceAll(sep, "/");
  const isRemoved = (each: GitObject): boolean => !existsSync(join(repository.workTree, nameOf(each)));
  const objects = files.flatMap(({ file, attributes }) => [file, ...attributes.filter(isRemoved)]);
  const input = objects.map((each) => `100644 ${each.id}\t${nameOf(each)}\0`).join("");
  const directory = scratch.newDirectory();
  // Leaves the repository's own index untouched.
  const environment = { GIT_INDEX_FILE: join(directory, "index") };
  git(repository, ["update-index", "-z", "--index-info"], { input, environment });
  git(repository, ["checkout-index", "--all", `--prefix=${directory}/tree/`], { environment });
  return join(directory, "tree");
}

/** Finds a repository that has the submodule's commit. It is never cloned or fetched, because that would write. */
function openSubmodule(submodule: GitObject, scratch: Scratch): Checkout {
  const { id, path } = submodule;
  const hasCommit = (repository: Repository): boolean =>
    typeof runGitIn(repository, [...settings, "cat-file", "-e", id]) === "string";
  const current = findSubmodule(path);
  if (current !== undefined && hasCommit(current)) return { repository: current, id, root: path };
  const stored = storedSubmodules(submodule).map((gitDirectory): Repository => ({
    gitDirectory,
    workTree: scratch.newDirectory(),
    isSubmodule: true,
  }));
  const repository = stored.find(hasCommit);
  if (repository !== undefined) return { repository, id, root: path };

  const name = relative(submodule.checkout.root, path);
  if (current === undefined && stored.length === 0) {
    const help =
      "run `git submodule update --init --recursive`; if the submodule has been removed, run it in a checkout of that revision";
    throw new UnreadableObject(`submodule ${name} isn't initialized`, help);
  }
  const location = current === undefined ? stored[0]?.gitDirectory : path;
  throw new UnreadableObject(
    `submodule ${name} doesn't have commit ${id}`,
    `run \`git -C ${location} fetch origin ${id}\``,
  );
}

/** Git keeps a submodule's repository under the submodule's name, even after it is moved, removed or deinitialized. */
function storedSubmodules({ path, checkout: { repository, root, id } }: GitObject): readonly string[] {
  const words = [
    "config",
    "-z",
    "--no-includes",
    `--blob=${id}:.gitmodules`,
    "--get-regexp",
    String.raw`^submodule\..*\.path$`,
  ];
  const paths = splitRecords(git(repository, words, { allowedStatus: 1 }));
  const name = paths
    .map((record) => /^submodule\.(.+)\.path\n(.+)$/.exec(record) ?? [])
    .find(([, , at]) => at !== undefined && resolve(root, at) === path)?.[1];
  // With `..`, a commit could name a directory of the checkout as the repository.
  if (name === undefined || name.split(/[\\/]/).includes("..")) return [];
  // A linked work tree has its own submodules, but those of the main one may have the commit too.
  const parents = git(repository, ["rev-parse", "--git-dir", "--git-common-dir"]).trimEnd().split("\n");
  const directories = parents.map((parent) => join(resolve(repository.workTree, parent), "modules", name));
  return [...new Set(directories)].filter((directory) => existsSync(join(directory, "HEAD")));
}
