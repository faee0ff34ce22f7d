// Reads the certificate directory, and changes it in transactions.
//
// By default, the private files are in a second directory, `keyRoot`. Otherwise, `keyRoot` equals `root`, which has all files.
//
//     root      certs/prod           ca.pem, nodes/zk1.crt, and a link for nodes/zk1.pem
//     keyRoot   secrets/certs/prod   ca.key, and nodes/zk1.pem, which has the key and the certificate
//
// A stray key is a real private file in `root` although `keyRoot` differs. mesosc 0.5 wrote such files.
import * as fs from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { takeLock } from "../../compiler/emit/lock.ts";
import { busy } from "../../compiler/emit/output-codes.ts";
import { OutputError, outputProblem } from "../../compiler/emit/problem.ts";
import { prepareSecretsDirectory } from "../../compiler/emit/secrets-directory.ts";
import { attempt, pathExists, physicalPath } from "../../compiler/emit/system.ts";
import { tryTo } from "../../support/try-to.ts";
import { replaceFile } from "../../compiler/emit/whole-file.ts";
import { damaged } from "./codes.ts";
import { ignorePatterns, isPrivate, PREVIOUS } from "./layout.ts";
import { listFiles } from "./list-files.ts";
import { moveStrayKeys } from "../compat/certs/stray-keys.ts";

const [LOCK, STAGED, COMMITTED, JOURNAL] = [".mesosc-lock", ".mesosc-staged", ".mesosc-committed", "journal.json"];

/** The content of the entry at index N is in the file N, next to the journal. */
type Journal = readonly { readonly file: string; readonly isRemoved: boolean }[];

/** Changes stay in memory until `update` commits them. File names are relative to the directory. */
export class CertificateDirectory {
  readonly root: string;
  private readonly shownRoot: string;
  /** Where private files are created. */
  readonly keyRoot: string;
  private readonly changes = new Map<string, Buffer | undefined>();

  /**
   * `inSecrets` is for the private files. If it doesn't exist, and `root` already has private files, they stay in `root`, because
   * the user's backups expect them there.
   */
  constructor(root: string, shownRoot: string, inSecrets = root) {
    this.root = root;
    this.shownRoot = shownRoot;
    this.keyRoot = inSecrets;
    const hasOwnKeys = (): boolean => listFiles(root).some((file) => isPrivate(file) && !this.isLink(file));
    if (inSecrets !== root && !pathExists(inSecrets) && hasOwnKeys()) this.keyRoot = root;
  }

  /** The path for messages. */
  shown(file = ""): string {
    return this.shownPath(this.pathOf(file));
  }

  shownPath(path: string): string {
    return join(this.shownRoot, relative(this.root, path));
  }

  private pathOf(file: string): string {
    const own = join(this.root, file);
    // A stray key takes precedence until `update` has moved it, because it supersedes the one in `keyRoot`.
    const isOwn = this.keyRoot === this.root || !isPrivate(file) || (pathExists(own) && !this.isLink(file));
    return isOwn ? own : join(this.keyRoot, file);
  }

  private linkTarget(file: string): string {
    return relative(physicalPath(dirname(join(this.root, file))), join(physicalPath(this.keyRoot), file));
  }

  /** Whether `linkPrivateFiles` has created this entry, possibly before the cluster was renamed. */
  private isLink(file: string): boolean {
    const path = join(this.root, file);
    const target = tryTo(() => fs.readlinkSync(path));
    if (target === undefined) return false;
    return target === this.linkTarget(file) || (target.includes("/secrets/certs/") && !fs.existsSync(path));
  }

  /**
   * Users' scripts expect files such as nodes/zk1.pem in `root`. mesosc itself doesn't need the links. The `.key` files get none:
   * they are the keys of the CA and of pending requests.
   */
  private linkPrivateFiles(): void {
    if (this.keyRoot === this.root) return;
    const isLinked = (file: string): boolean => isPrivate(file) && !/^previous\/|\.key$/.test(file);
    for (const file of listFiles(this.root).filter(isLinked))
      if (this.isLink(file) && !fs.existsSync(join(this.root, file))) fs.unlinkSync(join(this.root, file));
    for (const file of listFiles(this.keyRoot).filter(isLinked)) {
      fs.mkdirSync(dirname(join(this.root, file)), { recursive: true });
      attempt(() => fs.symlinkSync(this.linkTarget(file), join(this.root, file)), "EEXIST", "EPERM", "ENOTSUP");
    }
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
    const status = fs.statSync(path, { throwIfNoEntry: false });
    if (status === undefined) throw this.damaged(file, "is a broken symbolic link");
    if (!status.isFile()) throw this.damaged(file, "is not a regular file");
    return fs.readFileSync(path);
  }

  damaged(file: string, reason: string, help?: string): OutputError {
    return new OutputError(outputProblem(damaged, { path: this.shown(file), reason, help }));
  }

  /** The entries of a subdirectory on disk. */
  list(folder: string): readonly string[] {
    const names = this.roots.flatMap((root) =>
      pathExists(join(root, folder)) ? fs.readdirSync(join(root, folder)) : [],
    );
    return [...new Set(names)].sort().map((name) => `${folder}/${name}`);
  }

  /** Everything below a subdirectory, including new files. */
  listAll(folder: string): readonly string[] {
    const names = this.roots.flatMap((root) => listFiles(join(root, folder)));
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
    const files = [...new Set(this.roots.flatMap(listFiles))].filter(isPrivate).sort();
    return files.filter((file) => (fs.statSync(this.pathOf(file), { throwIfNoEntry: false })?.mode ?? 0) & 0o077);
  }

  /** Whether a run has committed its changes, but hasn't moved them all into place. */
  get isInterrupted(): boolean {
    return this.has(COMMITTED);
  }

  /** Runs `change` under a lock, and commits its changes unless it throws. First completes an interrupted run. */
  async update<Result>(change: () => Promise<Result>): Promise<Result> {
    const pid = this.lock();
    if (pid !== undefined)
      throw new OutputError(outputProblem(busy, { directory: this.shown(), pid, lock: this.shown(LOCK) }));
    try {
      this.discard(STAGED);
      this.applyCommitted();
      const result = await change();
      this.ignorePrivateFiles();
      if (this.changes.size > 0) this.commit();
      this.applyCommitted();
      // This must follow `change`, which throws if a stray key is outdated. Such a key must not replace the one in `keyRoot`.
      moveStrayKeys(this, this.newArchive());
      this.linkPrivateFiles();
      return result;
    } finally {
      this.discard(STAGED);
      fs.unlinkSync(join(this.root, LOCK));
    }
  }

  private lock(): number | undefined {
    if (fs.statSync(this.root, { throwIfNoEntry: false })?.isDirectory() === false)
      throw this.damaged("", "is not a directory", "change `directory` in the `certificates` section");
    fs.mkdirSync(this.root, { recursive: true });
    const holder = takeLock(join(this.root, LOCK));
    return holder === "gone" ? this.lock() : holder;
  }

  private discard(folder: string): void {
    fs.rmSync(join(this.root, folder), { recursive: true, force: true });
  }

  /** Not part of the transaction, because Git must ignore the staged keys too. */
  private ignorePrivateFiles(): void {
    const text = this.read(".gitignore")?.toString() ?? "# Private keys and passwords. Commit the other files.";
    const lines = text.trimEnd().split(/\r?\n/);
    const missing = ignorePatterns.filter((pattern) => !lines.includes(pattern));
    if (missing.length > 0) replaceFile(join(this.root, ".gitignore"), [...lines, ...missing, ""].join("\n"));
    // If keys are in secrets/certs, or are about to be written there, secrets/.gitignore has to cover them too.
    const certs = dirname(this.keyRoot);
    if (this.keyRoot !== this.root && (pathExists(this.keyRoot) || [...this.changes.keys()].some(isPrivate)))
      prepareSecretsDirectory(dirname(certs), [basename(certs)]);
  }

  /** The final rename is the commit point. */
  private commit(): void {
    const staged = join(this.root, STAGED);
    fs.mkdirSync(staged, { mode: 0o700 });
    const journal: Journal = [...this.changes].map(([file, content], index) => {
      const options = { mode: isPrivate(file) ? 0o600 : 0o644, flush: true };
      if (content !== undefined) fs.writeFileSync(join(staged, String(index)), content, options);
      return { file, isRemoved: content === undefined };
    });
    fs.writeFileSync(join(staged, JOURNAL), Buffer.from(JSON.stringify(journal)), { flush: true });
    fs.renameSync(staged, join(this.root, COMMITTED));
    this.changes.clear();
  }

  /** Idempotent, so that it can be interrupted at any point. */
  private applyCommitted(): void {
    const journal = JSON.parse(this.read(`${COMMITTED}/${JOURNAL}`)?.toString() ?? "[]") as Journal;
    for (const [index, { file, isRemoved }] of journal.entries()) {
      const [from, to] = [join(this.root, COMMITTED, String(index)), this.pathOf(file)];
      if (isRemoved) fs.rmSync(to, { force: true });
      else if (pathExists(from)) {
        fs.mkdirSync(dirname(to), { recursive: true });
        // secrets/ can be a different file system.
        if (attempt(() => fs.renameSync(from, to), "EXDEV") !== undefined) fs.copyFileSync(from, to);
      }
    }
    this.discard(COMMITTED);
  }
}
