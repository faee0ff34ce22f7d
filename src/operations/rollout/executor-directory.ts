// The executor's files and a copy of the state file, in a temporary directory. Only the `save` methods change the checkout.
//
// Records have digests instead of secrets, which are computed with the output directory's key. Aliases map the digests of a
// lost key to those of the current one.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Analysis } from "../../compiler/analysis.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { ansibleOutput, type AnsibleParts } from "../deploy/ansible.ts";
import {
  createKey,
  digestWith,
  readAliases,
  readKey,
  secretDigests,
  type DigestAliases,
} from "../../compiler/emit/digest.ts";
import { entryOf } from "../../compiler/emit/manifest.ts";
import { KEY, STATE_SUFFIX, type Digest, type Output } from "../../compiler/emit/output.ts";
import { OutputError } from "../../compiler/emit/problem.ts";
import { readState, writeState } from "../../compiler/emit/state-file.ts";
import { systemReason } from "../../compiler/emit/system-reason.ts";
import { attempt, errnoOf } from "../../compiler/emit/system.ts";
import { generate } from "../../compiler/generate/generate.ts";
import type { ClusterTrees, NodeTree } from "../../compiler/generate/tree.ts";
import type { CheckedCluster, Node } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { deployedRecord } from "../../compiler/record/state-file.ts";
import type { PreviousState } from "../deploy/executor-project.ts";
import { withoutComments } from "../deploy/without-comments.ts";
import { memoize } from "../../support/memoize.ts";
import { recordSources } from "../output/sources.ts";
import { deployedBaseline, type OutputDirectory } from "../../compiler/output/output-directory.ts";
import { outputIn } from "../output/deployable-output.ts";
import { writeOutput } from "../../compiler/output/write-output.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { serviceLines } from "../state/lines.ts";
import { saveKey, withSharedSettings } from "../state/update-state.ts";
import { treeOf } from "../output/node-trees.ts";

/** A cluster, and its comparison with the deployed state. */
export interface PlannedCluster {
  readonly cluster: CheckedCluster;
  readonly analysis: Analysis;
  readonly previous: PreviousState | undefined;
}

const cachedTrees = memoize((cluster: CheckedCluster) => memoize((node: Node) => treeOf(cluster, node)));

/** The plan, the hosts and the output directory need the same files. Nodes share most of them, so keeping them takes little memory. */
export function cachedTree(cluster: CheckedCluster, node: Node): NodeTree {
  return cachedTrees(cluster)(node);
}

function treesOf(cluster: CheckedCluster): ClusterTrees {
  return { ...generate(cluster), nodes: () => cluster.nodes.map((node) => cachedTree(cluster, node)) };
}

function stripScriptComments(file: Output): Output {
  return /^tasks\/.*\.sh$/.test(file.path) ? { ...file, content: withoutComments(file.content.toString()) } : file;
}

export class ExecutorDirectory {
  readonly path: string;
  readonly #output: OutputDirectory;
  readonly #key: string;
  readonly #digest: Digest;
  readonly #mayUseKey: boolean;
  readonly #aliases: DigestAliases;
  #usesKey = false;
  #savedText: string;
  #savedTime = 0n;

  constructor(temporary: string, output: OutputDirectory) {
    this.path = join(temporary, "out");
    this.#output = output;
    // This is the key, undefined if there is none yet, or an error object if it belongs to another user. That user's key must
    // not be replaced, so a temporary one is used. Its digests match no record, so the hosts compare the secrets themselves.
    const key = attempt(() => readKey(output.compiled), "EACCES");
    this.#key = typeof key === "string" ? key : createKey();
    this.#mayUseKey = typeof key !== "object";
    this.#aliases = this.#mayUseKey ? readAliases(output.compiled) : {};
    this.#digest = (content, secret) => {
      this.#usesKey ||= secret;
      return digestWith(this.#key)(content, secret);
    };
    this.#savedText = withSharedSettings(output.state.map(({ text }) => `${text}\n`).join(""), output.state);
    const baseline = deployedBaseline(output);
    const text = this.#savedText || (baseline === undefined ? "" : serviceLines(baseline, secretDigests(this.#digest)));
    writeFileSync(this.path + STATE_SUFFIX, text);
  }

  stateText(): string {
    return readFileSync(this.path + STATE_SUFFIX, "utf8");
  }

  deployed(): ClusterRecord | undefined {
    const location = { root: this.path, shown: this.#output.compiled.shown };
    return deployedRecord(readState(location, secretDigests(this.#digest)));
  }

  /**
   * Writes plan.json, the shared scripts in tasks/, and for each node its scripts in .services/ and its backup scripts.
   * Omits the daemons' files, because the scripts contain them, and the executor, which runs in place.
   */
  async write({ cluster, analysis }: Omit<PlannedCluster, "previous">, parts: AnsibleParts): Promise<void> {
    rmSync(this.path, { recursive: true, force: true });
    this.#writeFiles(parts.playbook.filter(({ path }) => !/\.(py|yml)$/.test(path)).map(stripScriptComments));
    // This lists the cluster file and its other inputs, with their digests.
    recordSources(this.path, analysis, this.#aliases);
    // With the key, the executor replaces the passwords in the hosts' records with digests.
    writeFileSync(join(this.path, KEY), this.#key, { mode: 0o600 });
    const output = ansibleOutput(treesOf(cluster), parts);
    for (const tree of output.trees.nodes()) {
      const { outputs } = await output.format(tree, this.#digest);
      this.#writeFiles(outputs.filter(({ path }) => /^[^/]+\/(\.services\/|etc\/mesosc\/.*backup\.sh$)/.test(path)));
    }
  }

  /** Returns warnings. The hosts keep their own records, so a read-only checkout doesn't stop a rollout. */
  saveState(): readonly string[] {
    const { shown } = this.#output.compiled;
    try {
      if (this.#usesKey && this.#mayUseKey) saveKey(this.#output.compiled, this.#key);
      const text = this.stateText();
      if (text === this.#savedText) return [];
      writeState(this.#output.compiled, text);
      this.#savedText = text;
      return [];
    } catch (error) {
      const errno = errnoOf(error);
      const reason =
        error instanceof OutputError ? escapeControls(error.problem.message) : errno && systemReason(errno);
      if (reason === undefined) throw error;
      const file = shown + STATE_SUFFIX;
      return [`Warning: ${file} can't be written (${reason}), so \`mesosc plan\` won't see this run.`];
    }
  }

  /** Cheap enough to follow every action on thousands of hosts. */
  saveProgress(): void {
    const { mtimeNs } = statSync(this.path + STATE_SUFFIX, { bigint: true });
    if (mtimeNs !== this.#savedTime) this.saveState();
    this.#savedTime = mtimeNs;
  }

  /** Compiles to the output directory in the format that it has, so that no stale playbook remains. Returns warnings. */
  async saveOutput({ cluster, analysis, previous }: PlannedCluster, cli: CliContext): Promise<readonly string[]> {
    const { directory, compiled } = this.#output;
    const { manifest, root, shown } = compiled;
    // A directory with only the user's files, such as group_vars/, has nothing that could be stale.
    if (manifest === undefined && existsSync(root) && readdirSync(root).some((name) => name !== KEY)) return [];
    const [first] = manifest?.lines() ?? [];
    const isTar = first !== undefined && entryOf(...first)?.["tar"] !== undefined;
    // Only the Ansible format has `common` files, which belong to no node, such as the playbook.
    const format = manifest?.common ? "ansible" : isTar ? "tar" : "tree";
    const files = outputIn(format, treesOf(cluster), cluster, previous, analysis);
    // Only "force" overwrites files that this cluster didn't create. If it was renamed, its own files count as those.
    const mode = manifest !== undefined && manifest.cluster !== cluster.name ? "force" : "careful";
    const quiet = { ...cli, stdout: { ...cli.stdout, write: () => undefined } };
    if (
      (await writeOutput(quiet, { cluster: files, directory, keyFile: compiled.keyFile, nodes: undefined }, mode)) === 0
    ) {
      if (format === "ansible") recordSources(root, analysis, this.#aliases);
      return [];
    }
    return [
      `Warning: ${escapeControls(shown)}/ couldn't be updated. Don't deploy from it until you have compiled again.`,
    ];
  }

  #writeFiles(files: readonly Output[]): void {
    for (const { path, content } of files) {
      const file = join(this.path, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, content, { mode: 0o600 });
    }
  }
}
