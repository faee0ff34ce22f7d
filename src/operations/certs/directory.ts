// Reads the certificate directory, and changes it in transactions.
import * as fs from "node:fs";
import { dirname, join, sep } from "node:path";
import { takeLock } from "../../compiler/emit/lock.ts";
import { busy } from "../../compiler/emit/output-codes.ts";
import { OutputError, outputProblem } from "../../compiler/emit/problem.ts";
import { pathExists } from "../../compiler/emit/system.ts";
import { replaceFile } from "../../compiler/emit/whole-file.ts";
import { damaged } from "./codes.ts";
import { ignorePatterns, isPrivate } from "./layout.ts";

const [LOCK, STAGED, COMMITTED, JOURNAL] = [".mesosc-lock", ".mesosc-staged", ".mesosc-committed", "journal.json"];

/** The content of the entry at index N is in the file N, next to the journal. */
type Journal = readonly { readonly file: string; readonly isRemoved: boolean }[];

/** Changes stay in memory until `update` commits them. File names are relative to the directory. */
export class CertificateDirectory {
  readonly root: string;
  private readonly shownRoot: string;
  private readonly changes = new Map<string, Buffer | undefined>();

  constructor(root: string, shownRoot: string) {
    this.root = root;
    this.shownRoot = shownRoot;
  }

  /** The path for messages. */
  shown(file = ""): string {
    return join(this.shownRoot, file);
  }

  /** A dangling symbolic link exists, too: its target may be on a volume that isn't mounted. */
  has(file: string): boolean {
    return this.changes.has(file) ? this.changes.get(file) !== undefined : pathExists(join(this.root, file));
  }

  /** Undefined only if the file doesn't exist. Throws if it can't be read. */
  read(file: string): Buffer | undefined {
    if (this.changes.has(file) || !this.has(file)) return this.changes.get(file);
    const path = join(this.root, file);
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
    const names = this.has(folder) ? fs.readdirSync(join(this.root, folder)) : [];
    return names.sort().map((name) => `${folder}/${name}`);
  }

  /** Everything below a subdirectory, including new files. */
  listAll(folder: string): readonly string[] {
    const names = this.has(folder)
      ? fs.readdirSync(join(this.root, folder), { recursive: true, encoding: "utf8" })
      : [];
    const added = [...this.changes.keys()].filter((file) => file.startsWith(`${folder}/`));
    return [...new Set([...names.map((name) => `${folder}/${name.replaceAll(sep, "/")}`), ...added])].sort();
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
    if (process.platform === "win32" || !this.has("")) return [];
    const files = fs.readdirSync(this.root, { recursive: true, encoding: "utf8" }).filter(isPrivate).sort();
    return files.filter((file) => (fs.statSync(join(this.root, file), { throwIfNoEntry: false })?.mode ?? 0) & 0o077);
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
      const [from, to] = [join(this.root, COMMITTED, String(index)), join(this.root, file)];
      if (isRemoved) fs.rmSync(to, { force: true });
      else if (pathExists(from)) {
        fs.mkdirSync(dirname(to), { recursive: true });
        fs.renameSync(from, to);
      }
    }
    this.discard(COMMITTED);
  }
}
