// Reads the certificate directory, and changes it in transactions.
//
// By default, certs/prod has ca.pem and nodes/zk1.crt, and secrets/certs/prod has the private files ca.key and nodes/zk1.pem.
// If the cluster file names a directory, that one has all files.
import { existsSync, readdirSync, readlinkSync, statSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { takeLock } from "../../compiler/emit/lock.ts";
import { busy } from "../../compiler/emit/output-codes.ts";
import { isInGit, IGNORE } from "../../compiler/emit/output.ts";
import {
  createOwnDirectory,
  isLink,
  linkOwn,
  listOwn,
  ownPath,
  readMounted,
  readOwn,
  refusal,
  removeOwn,
  writeOwn,
} from "../../compiler/emit/own-files.ts";
import { OutputError, outputProblem } from "../../compiler/emit/problem.ts";
import { prepareSecretsDirectory } from "../../compiler/emit/secrets-directory.ts";
import { pathExists, physicalPath } from "../../compiler/emit/system.ts";
import { tryTo } from "../../support/try-to.ts";
import { damaged } from "./codes.ts";
import { ignorePatterns, isPrivate, PREVIOUS } from "./layout.ts";
import { commitChanges, completeCommit, discardStaged, isCommitted } from "./journal.ts";
import { findStrayKeys, moveStrayKeys } from "../compat/certs/stray-keys.ts";

const LOCK = ".mesosc-lock";

/** A default directory that the cluster file has replaced with its own `directory`. */
interface UnusedRoot {
  readonly root: string;
  readonly shown: string;
}

/** Changes stay in memory until `update` commits them. File names are relative to the directory. */
export class CertificateDirectory {
  readonly root: string;
  private readonly shownRoot: string;
  /** Where private files are created. It can equal `root`. */
  readonly keyRoot: string;
  /** False if the cluster file names the directory. */
  private readonly isDefault: boolean;
  private readonly unusedRoots: readonly UnusedRoot[];
  private readonly changes = new Map<string, Buffer | undefined>();

  /**
   * If `defaultKeyRoot` doesn't exist, and `root` already has private files, they stay in `root`, because
   * the user's backups expect them there.
   */
  constructor(root: string, shownRoot: string, defaultKeyRoot = root, unusedRoots: readonly UnusedRoot[] = []) {
    this.unusedRoots = unusedRoots;
    this.root = root;
    this.shownRoot = shownRoot;
    this.keyRoot = defaultKeyRoot;
    this.isDefault = defaultKeyRoot !== root;
    const hasKeysInRoot = (): boolean => listOwn(root).some((file) => isPrivate(file) && !this.isLink(file));
    if (defaultKeyRoot !== root && !pathExists(defaultKeyRoot) && hasKeysInRoot()) this.keyRoot = root;
  }

  /** The path for messages. */
  displayPath(file = ""): string {
    return this.shownPath(this.pathOf(file));
  }

  shownPath(path: string): string {
    return join(this.shownRoot, relative(this.root, path));
  }

  private pathOf(file: string): string {
    return join(this.rootOf(file), file);
  }

  private rootOf(file: string): string {
    const { root, keyRoot } = this;
    // mesosc 0.5 wrote private files to `root`. Such a file supersedes the one in `keyRoot`, until `update` has moved it there.
    const isInRoot = keyRoot === root || !isPrivate(file) || (pathExists(join(root, file)) && !this.isLink(file));
    return isInRoot ? root : keyRoot;
  }

  private linkTarget(file: string): string {
    return relative(physicalPath(dirname(join(this.root, file))), join(physicalPath(this.keyRoot), file));
  }

  /** Whether `linkPrivateFiles` has created this entry, possibly before the cluster was renamed. */
  private isLink(file: string): boolean {
    const path = join(this.root, file);
    const target = tryTo(() => readlinkSync(path));
    if (target === undefined) return false;
    return target === this.linkTarget(file) || (target.includes("/secrets/certs/") && !existsSync(path));
  }

  /**
   * Users' scripts expect files such as nodes/zk1.pem in `root`. mesosc itself doesn't need the links. The `.key` files get none:
   * they are the keys of the CA and of pending requests.
   */
  private linkPrivateFiles(): void {
    if (this.keyRoot === this.root) return;
    const isLinked = (file: string): boolean => isPrivate(file) && !/^previous\/|\.key$/.test(file);
    for (const file of listOwn(this.root).filter(isLinked))
      if (this.isLink(file) && !existsSync(join(this.root, file))) removeOwn(this.root, file);
    for (const file of listOwn(this.keyRoot).filter(isLinked)) linkOwn(this.root, file, this.linkTarget(file));
  }

  /** An unused directory in previous/. */
  newArchive(): string {
    const numbers = this.list(PREVIOUS).map((path) => Number(/\/(\d{1,9})$/.exec(path)?.[1] ?? 0));
    return `${PREVIOUS}/${Math.max(0, ...numbers) + 1}`;
  }

  get roots(): readonly string[] {
    return [...new Set([this.root, this.keyRoot])];
  }

  /** A dangling symbolic link exists, too: its target may be on a volume that isn't mounted. */
  has(file: string): boolean {
    return this.changes.has(file) ? this.changes.get(file) !== undefined : pathExists(this.pathOf(file));
  }

  /** Undefined only if the file doesn't exist. Throws if it can't be read. */
  read(file: string): Buffer | undefined {
    if (this.changes.has(file) || !this.has(file)) return this.changes.get(file);
    const path = this.pathOf(file);
    const status = statSync(path, { throwIfNoEntry: false });
    if (status === undefined) throw this.damaged(file, "is a broken symbolic link", this.adviceToMove(file));
    if (!status.isFile()) throw this.damaged(file, "is not a regular file");
    return readMounted(path);
  }

  /** The help for a missing file that was left in a default directory when the user set `directory`. */
  adviceToMove(file: string): string | undefined {
    const left = this.unusedRoots.find(({ root }) => existsSync(join(root, file)));
    if (left === undefined) return undefined;
    return `${left.shown} has ${file}, but mesosc doesn't use that directory, because \`directory\` is set\nif the files there are current, move them all to ${this.displayPath()}, replacing the links of the same names`;
  }

  damaged(file: string, reason: string, help?: string): OutputError {
    return new OutputError(outputProblem(damaged, { path: this.displayPath(file), reason, help }));
  }

  /** The entries of a subdirectory on disk. */
  list(folder: string): readonly string[] {
    const names = this.roots.flatMap((root) => (pathExists(join(root, folder)) ? readdirSync(join(root, folder)) : []));
    return [...new Set(names)].sort().map((name) => `${folder}/${name}`);
  }

  /** Everything below a subdirectory, including new files. */
  listAll(folder: string): readonly string[] {
    const names = this.roots.flatMap((root) => listOwn(join(root, folder)));
    const added = [...this.changes.keys()].filter((file) => file.startsWith(`${folder}/`));
    return [...new Set([...names.map((name) => `${folder}/${name}`), ...added])].sort();
  }

  write(file: string, content: string | Buffer): void {
    const bytes = Buffer.from(content);
    if (this.read(file)?.equals(bytes) !== true) this.changes.set(file, bytes);
  }

  remove(file: string): void {
    if (this.has(file)) this.changes.set(file, undefined);
  }

  /** The private files that other users have permission to access. */
  exposedFiles(): readonly string[] {
    if (process.platform === "win32") return [];
    const files = [...new Set(this.roots.flatMap(listOwn))].filter(isPrivate).sort();
    return files.filter((file) => (statSync(this.pathOf(file), { throwIfNoEntry: false })?.mode ?? 0) & 0o077);
  }

  /** Whether the user has linked the file to one elsewhere, as with a mounted secret. */
  isMounted(file: string): boolean {
    return isLink(this.pathOf(file));
  }

  /** Whether a run has committed its changes, but hasn't moved them all into place. */
  get isInterrupted(): boolean {
    return isCommitted(this.root);
  }

  /** Runs `change` under a lock, and commits its changes unless it throws. First completes an interrupted run. */
  async update<Result>(change: () => Promise<Result>): Promise<Result> {
    const { root } = this;
    const rootOf = (file: string): string => this.writable(this.rootOf(file));
    this.writable(root);
    const pid = this.lock();
    if (pid !== undefined)
      throw new OutputError(outputProblem(busy, { directory: this.displayPath(), pid, lock: this.displayPath(LOCK) }));
    try {
      discardStaged(root);
      completeCommit(root, rootOf);
      const result = await change();
      // A refusal after the commit would leave the directory half changed.
      for (const file of this.changes.keys()) for (const each of [root, rootOf(file)]) ownPath(each, file);
      this.ignorePrivateFiles();
      if (this.changes.size > 0) commitChanges(root, this.changes);
      this.changes.clear();
      completeCommit(root, rootOf);
      // This must follow `change`, which throws if a stray key is outdated. Such a key must not replace the one in `keyRoot`.
      if (findStrayKeys(this).length > 0)
        moveStrayKeys({ root, keyRoot: this.writable(this.keyRoot) }, this.newArchive());
      this.linkPrivateFiles();
      return result;
    } finally {
      discardStaged(root);
      removeOwn(root, LOCK);
    }
  }

  /** A project chooses where certs/ and secrets/ are, or names the directory. It can't redirect certs/prod or secrets/certs. */
  private writable(root: string): string {
    if (isInGit(`/${this.shownRoot}`)) throw refusal(this.root, "is in .git", changeDirectory);
    const name = basename(root);
    if (root !== this.root) ownPath(dirname(dirname(root)), `certs/${name}/${LOCK}`);
    else if (this.isDefault) ownPath(dirname(root), `${name}/${LOCK}`);
    return root;
  }

  private lock(): number | undefined {
    if (statSync(this.root, { throwIfNoEntry: false })?.isDirectory() === false)
      throw this.damaged("", "is not a directory", changeDirectory);
    createOwnDirectory(this.root);
    const holder = takeLock(join(this.root, LOCK));
    if (holder === "gone" && isLink(this.root)) throw this.damaged("", "is a broken symbolic link", changeDirectory);
    return holder === "gone" ? this.lock() : holder;
  }

  /** Not part of the transaction, because Git must ignore the staged keys too. */
  private ignorePrivateFiles(): void {
    const text = readOwn(this.root, IGNORE)?.toString() ?? "# Private keys and passwords. Commit the other files.";
    const lines = text.trimEnd().split(/\r?\n/);
    const missing = ignorePatterns.filter((pattern) => !lines.includes(pattern));
    if (missing.length > 0) writeOwn(this.root, IGNORE, [...lines, ...missing, ""].join("\n"));
    // If keys are in secrets/certs, or are about to be written there, secrets/.gitignore has to cover them too.
    const certs = dirname(this.keyRoot);
    if (this.keyRoot !== this.root && (pathExists(this.keyRoot) || this.changes.keys().some(isPrivate)))
      prepareSecretsDirectory(dirname(certs), [basename(certs)]);
  }
}

const changeDirectory = "change `directory` in the `certificates` section";
