// Provides the archive on the command line as a plain local tar file, which is what the executor copies.
import { existsSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { errnoOf } from "../../compiler/emit/system.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { Cluster } from "../../compiler/model/cluster.ts";
import { metadataMember } from "../backup/metadata.ts";
import type { Connection } from "./copies.ts";
import { isPlainArchive, plainArchive } from "./plain-archive.ts";
import { withTemporaryDirectory } from "../rollout/temporary-directory.ts";
import { unknownName, UsageError } from "../../compiler/cli-context.ts";
import { rootHelp, runOverSsh, scriptOn } from "../ssh/run-scripts.ts";
import { lastLine } from "../ssh/failure.ts";

interface Context extends Connection {
  readonly cluster: Cluster;
}

/** `operand` is a path or `NODE:PATH`. Calls `use` with an absolute path, and then deletes any copies. */
export async function withLocalArchive<Result>(
  operand: string,
  context: Context,
  use: (path: string) => Promise<Result>,
): Promise<Result> {
  const given = resolve(context.cli.folder, operand);
  // As for scp, a colon before the first slash names a host. An existing file takes precedence.
  const [, node, remotePath = ""] = (existsSync(given) ? undefined : /^([^/:]+):(.*)$/s.exec(operand)) ?? [];
  if (node === undefined) requireFile(operand, given);
  if (node === undefined && (await isPlainArchive(operand, given))) return use(given);

  return withTemporaryDirectory(context.cli, async (directory) => {
    let path = node === undefined ? given : join(directory, "fetched");
    try {
      if (node !== undefined) await download(node, remotePath, path, context);
      path = await plainArchive(operand, path, directory);
    } catch (error) {
      if (errnoOf(error) !== "ENOSPC") throw error;
      const help = "set TMPDIR to a directory with more space";
      throw new UsageError(`${escapeControls(directory)} has no space for a copy of the archive`, help);
    }
    return use(path);
  });
}

function requireFile(operand: string, path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  const shown = escapeControls(operand);
  if (stats === undefined) {
    const help = "for an archive on a host, use NODE:PATH; `mesosc backups` lists them";
    throw new UsageError(`${shown}: no such file`, help);
  }
  if (stats.isDirectory() && existsSync(join(path, metadataMember))) return;
  if (stats.isDirectory()) throw new UsageError(`${shown} is a directory, not an archive`, "name one of its archives");
  if (!stats.isFile()) throw new UsageError(`${shown} is not a regular file`, "save the archive to a file first");
}

async function download(name: string, from: string, to: string, { cluster, ssh, cli }: Context): Promise<void> {
  const node = cluster.nodes.find((each) => each.name === name);
  if (node === undefined) {
    const names = cluster.nodes.map((each) => each.name);
    const help = "use a node of the cluster file, or copy the archive to this host first";
    throw unknownName(`${escapeControls(name)}: no such node`, name, names, help);
  }
  if (!from.startsWith("/")) {
    const help = "`mesosc backups` prints NODE:PATH for each archive";
    throw new UsageError(`${name}:${escapeControls(from)}: the path must be absolute`, help);
  }
  writeFileSync(to, "");
  const receive = (bytes: Buffer): void => writeFileSync(to, bytes, { flag: "a" });
  const script = { ...scriptOn(node, "sh", `LC_ALL=C cat ${quoteShell(from)}`), receive };
  const [result] = await runOverSsh([script], ssh, cli, "Fetching the archive");
  const failure = `cannot fetch the archive from ${name}`;
  if (result?.kind !== "output") throw new UsageError(`${failure}: ${result?.reason}`, result?.help);
  if (result.exitCode === 0) return;
  const reason = lastLine(result.stderr)?.replace(/^cat: /, "") ?? `exit code ${result.exitCode}`;
  const help = reason.includes("Permission denied") && !ssh.sudo ? rootHelp : "`mesosc backups` lists the archives";
  throw new UsageError(`${failure}: ${reason}`, help);
}
