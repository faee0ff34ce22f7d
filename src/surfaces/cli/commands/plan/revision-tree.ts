// The file system as it would be if a Git revision were checked out in place of the working tree.
//
// If the revision of /repo has the link `current -> sites/a`, and `sites` is a submodule, then `/repo/current/nodes.mesos` is
// the file `a/nodes.mesos` in the submodule's commit. Only the directories on that path are read.
import { lstatSync, readlinkSync } from "node:fs";
import { basename, dirname, join, parse, relative, sep } from "node:path";
import { groupBy } from "../../../../support/group-by.ts";
import { tryTo } from "../../../../support/try-to.ts";
import {
  checkOut,
  isUnchanged,
  readDirectory,
  readLink,
  UnreadableObject,
  type Checkout,
  type Directory,
  type GitObject,
  type Scratch,
} from "./revision-objects.ts";

/** A file or a directory. Its path has no symbolic links. It has no `id` if it is outside the repository. */
export type Located = GitObject | { readonly type: "outside"; readonly path: string };

/** Each method throws `UnreadableObject` if Git can't read an object that it needs. */
export class RevisionTree {
  readonly #top: Checkout;
  readonly #scratch: Scratch;
  /** The keys of all three maps are paths whose parent has no symbolic links. */
  readonly #located = new Map<string, Located | undefined>();
  readonly #directories = new Map<string, Directory | UnreadableObject>();
  readonly #copies = new Map<string, string>();

  constructor(top: Checkout, scratch: Scratch) {
    this.#top = top;
    this.#scratch = scratch;
  }

  /** Follows links. Undefined if the absolute path doesn't exist. */
  locate(path: string): Located | undefined {
    if (dirname(path) === path) return this.#locateLocal(path);
    return this.#step(this.locate(dirname(path)), basename(path));
  }

  /** Undefined for anything but a directory of the revision. */
  open(located: Located | undefined): Directory | undefined {
    if (located?.type !== "directory" && located?.type !== "submodule") return undefined;
    let directory = this.#directories.get(located.path);
    try {
      directory ??= readDirectory(located, this.#scratch);
    } catch (error) {
      if (!(error instanceof UnreadableObject)) throw error;
      // Otherwise, each file in the directory would wait for an unreachable remote again.
      directory = error;
    }
    this.#directories.set(located.path, directory);
    if (directory instanceof UnreadableObject) throw directory;
    return directory;
  }

  /** For each file, the path of a local file with its content. Reading them together saves Git processes. */
  copiesOf(files: readonly GitObject[]): readonly string[] {
    for (const file of files)
      if (!this.#copies.has(file.path) && isUnchanged(file)) this.#copies.set(file.path, file.path);
    const changed = files.filter(({ path }) => !this.#copies.has(path));
    for (const [checkout, group] of groupBy(changed, (file) => file.checkout)) {
      const withAttributes = group.map((file) => ({ file, attributes: this.#attributesAbove(file.path, checkout) }));
      const copy = checkOut(checkout, withAttributes, this.#scratch);
      for (const { path } of group) this.#copies.set(path, join(copy, relative(checkout.root, path)));
    }
    return files.map(({ path }) => this.#copies.get(path) ?? path);
  }

  #attributesAbove(path: string, checkout: Checkout): readonly GitObject[] {
    if (path === checkout.root) return [];
    const own = this.open(this.locate(dirname(path)))?.get(".gitattributes");
    return [...this.#attributesAbove(dirname(path), checkout), ...(own?.type === "file" ? [own] : [])];
  }

  #step(parent: Located | undefined, name: string): Located | undefined {
    if (parent === undefined || parent.type === "file") return undefined;
    if (name === "" || name === ".") return parent;
    if (name === "..") return this.locate(dirname(parent.path));
    const path = join(parent.path, name);
    if (this.#located.has(path)) return this.#located.get(path);
    // Until it is resolved, the path counts as missing, which ends a loop of links.
    this.#located.set(path, undefined);
    try {
      const found = parent.type === "outside" ? this.#locateLocal(path) : this.open(parent)?.get(name);
      const located = found?.type === "link" ? this.#follow(path, readLink(found)) : found;
      this.#located.set(path, located);
      return located;
    } catch (error) {
      this.#located.delete(path);
      throw error;
    }
  }

  /** For a path whose parent is outside the repository. */
  #locateLocal(path: string): Located | undefined {
    if (path === this.#top.root) return { type: "directory", id: this.#top.id, path, checkout: this.#top };
    const stat = tryTo(() => lstatSync(path));
    return stat?.isSymbolicLink() === true ? this.#follow(path, readlinkSync(path)) : stat && { type: "outside", path };
  }

  /** Takes one name at a time, because in `a/../b`, `a` may be a link. */
  #follow(link: string, target: string): Located | undefined {
    const { root } = parse(target);
    const names = target.slice(root.length).replaceAll(sep, "/").split("/");
    return names.reduce((parent, name) => this.#step(parent, name), this.locate(root === "" ? dirname(link) : root));
  }
}
