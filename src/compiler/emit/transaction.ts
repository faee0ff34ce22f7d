// Collects the changes of one compile in the staging directory, and then applies them to the output directory together.
//
// The staging directory is out/.mesosc (`Staging`), and its `target` is the output directory. New files are written to its
// subdirectory stage/ (`Stage`). Each `Exchange` names one path, and says whether there is an `old` version to move out of the
// output directory, and a `new` one to move in. For a changed file, it is
// `{ name: "z1/etc/zookeeper/conf/zoo.cfg", old: true, new: true }`.
import { statSync } from "node:fs";
import { tryTo } from "../../support/try-to.ts";
import type { FileComparison } from "./compare-node.ts";
import { exchange, type Exchange } from "./exchange.ts";
import type { OldTree } from "./old-tree.ts";
import type { Output } from "./output.ts";
import { unwritable } from "./output-codes.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { createStage, writeToStage, type Stage } from "./stage.ts";
import type { Staging } from "./staging.ts";
import { pathExists } from "./system.ts";

/** The number of files to write in one batch. Alternating between generating and writing for each node takes a tenth longer. */
const batchSize = 500;

/** Returns the staging directory. Throws a system error if the output directory is read-only. */
export type RequireStaging = () => Staging;

export class Transaction {
  readonly #old: OldTree;
  readonly #requireStaging: RequireStaging;
  /** Whether the process may change its working directory while it writes files, which is faster. */
  readonly #mayChangeDirectory: boolean;
  readonly #exchanges: Exchange[] = [];
  readonly #batch: Output[] = [];
  #stage: Stage | undefined;

  constructor(old: OldTree, requireStaging: RequireStaging, mayChangeDirectory = false) {
    this.#old = old;
    this.#requireStaging = requireStaging;
    this.#mayChangeDirectory = mayChangeDirectory;
  }

  get hasChanges(): boolean {
    return this.#exchanges.length > 0;
  }

  get isWritable(): boolean {
    return tryTo(this.#requireStaging) !== undefined;
  }

  /**
   * Stages the `changed` files, and schedules the moves. Those use `replaced`, which has each changed file, or else its topmost
   * directory that doesn't exist yet: all files of a new node z4 move as `z4`. Call `flush` after the last node.
   */
  addNodeFiles({ changed, replaced, removed }: FileComparison): void {
    this.#batch.push(...changed);
    if (this.#batch.length >= batchSize) this.flush();
    // Removals come first, because a removed file can be inside a directory that is replaced.
    for (const { path } of removed)
      if (!replaced.has(path)) this.#exchanges.push({ name: path, old: true, new: false });
    for (const path of replaced) this.replace(path);
  }

  flush(): void {
    if (this.#batch.length > 0) writeToStage(this.#openStage(), this.#batch.splice(0), this.#mayChangeDirectory);
  }

  /** Where to write a file before passing its name to `replace`. */
  stagedPath(name: string): string {
    return `${this.#openStage().path}/${name}`;
  }

  /**
   * Schedules moving a staged file or directory into place, before or after the changes that are scheduled so far.
   * .gitignore goes first, so that Git ignores a new secret even if the compile is killed.
   */
  replace(name: string, position: "first" | "last" = "last"): void {
    const { root, names } = this.#old;
    // `names` lists the output directory. If it was empty, no path has to be looked up.
    const replacement = { name, old: names.size > 0 && pathExists(`${root}/${name}`), new: true };
    if (position === "first") this.#exchanges.unshift(replacement);
    else this.#exchanges.push(replacement);
  }

  commit(): OutputProblem | undefined {
    if (!this.hasChanges) return undefined;
    const { root, shown } = this.#old;
    const { path, target } = this.#requireStaging();
    // If the directory was replaced in the meantime, its files aren't the ones that were compared.
    if (statSync(root).ino !== statSync(target).ino)
      return outputProblem(unwritable, { path: shown, directory: shown, errno: "ESTALE" });
    exchange(path, target, this.#exchanges);
    return undefined;
  }

  #openStage(): Stage {
    return (this.#stage ??= createStage(this.#requireStaging().path));
  }
}
