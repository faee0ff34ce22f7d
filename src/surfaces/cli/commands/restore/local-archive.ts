// Provides the archive on the command line as an uncompressed local file, which is what the executor copies.
import { createReadStream, createWriteStream, existsSync, statSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { visible } from "../../../../compiler/diagnostics/visible.ts";
import { errnoOf } from "../../../../compiler/emit/system.ts";
import { quoteShell } from "../../../../compiler/generate/quote/shell.ts";
import type { Cluster } from "../../../../compiler/model/cluster.ts";
import { damaged } from "../../../../operations/backup/archive-codes.ts";
import { refusal } from "../../../../operations/backup/verify.ts";
import { withTemporaryDirectory } from "../../deploy/temporary-directory.ts";
import { unknownName, UsageError, type Shell } from "../../shell.ts";
import type { SshSettings } from "../../hosts/ssh-flags.ts";
import { destinationOf, lastLine, rootHelp, runOverSsh } from "../../hosts/ssh.ts";

interface Context {
  readonly cluster: Cluster;
  readonly ssh: SshSettings;
  readonly shell: Shell;
}

/** `operand` is a path or `NODE:PATH`. Calls `use` with an absolute path, and then deletes any copies. */
export async function withLocalArchive<Result>(
  operand: string,
  context: Context,
  use: (path: string) => Promise<Result>,
): Promise<Result> {
  const given = resolve(context.shell.folder, operand);
  // As for scp, a colon before the first slash names a host. An existing file takes precedence.
  const [, node, remotePath = ""] = (existsSync(given) ? undefined : /^([^/:]+):(.*)$/s.exec(operand)) ?? [];
  if (node === undefined) requireFile(operand, given);
  if (node === undefined && !(await isGzipped(given))) return use(given);

  return withTemporaryDirectory(context.shell, async (directory) => {
    const [fetched, uncompressed] = [join(directory, "fetched"), join(directory, "uncompressed")];
    let path = node === undefined ? given : fetched;
    try {
      if (node !== undefined) await download(node, remotePath, fetched, context);
      if (await isGzipped(path)) {
        await gunzip(operand, path, uncompressed);
        path = uncompressed;
      }
    } catch (error) {
      if (errnoOf(error) !== "ENOSPC") throw error;
      const help = "set TMPDIR to a directory with more space";
      throw new UsageError(`${visible(directory)} has no space for a copy of the archive`, help);
    }
    return use(path);
  });
}

function requireFile(operand: string, path: string): void {
  const found = statSync(path, { throwIfNoEntry: false });
  const shown = visible(operand);
  if (found === undefined) {
    const help = "for an archive on a host, use NODE:PATH; `mesosc backups` lists them";
    throw new UsageError(`${shown}: no such file`, help);
  }
  if (found.isDirectory()) throw new UsageError(`${shown} is a directory, not an archive`, "name one of its archives");
  if (!found.isFile()) throw new UsageError(`${shown} is not a regular file`, "save the archive to a file first");
}

async function isGzipped(path: string): Promise<boolean> {
  const file = await open(path);
  try {
    const { buffer } = await file.read(Buffer.alloc(2), 0, 2, 0);
    return buffer[0] === 0x1f && buffer[1] === 0x8b;
  } finally {
    await file.close();
  }
}

async function gunzip(archive: string, from: string, to: string): Promise<void> {
  try {
    await pipeline(createReadStream(from), createGunzip({ chunkSize: 2 ** 20 }), createWriteStream(to));
  } catch (error) {
    if (errnoOf(error) !== undefined) throw error;
    throw refusal(damaged, { archive, what: `it can't be decompressed (${(error as Error).message})` });
  }
}

async function download(name: string, from: string, to: string, { cluster, ssh, shell }: Context): Promise<void> {
  const node = cluster.nodes.find((each) => each.name === name);
  if (node === undefined) {
    const names = cluster.nodes.map((each) => each.name);
    const help = "use a node of the cluster file, or copy the archive to this host first";
    throw unknownName(`${visible(name)}: no such node`, name, names, help);
  }
  if (!from.startsWith("/")) {
    const help = "`mesosc backups` prints NODE:PATH for each archive";
    throw new UsageError(`${name}:${visible(from)}: the path must be absolute`, help);
  }
  writeFileSync(to, "");
  const script = {
    name,
    destination: destinationOf(node),
    interpreter: "sh",
    script: `cat ${quoteShell(from)}`,
    receive: (bytes: Buffer) => writeFileSync(to, bytes, { flag: "a" }),
  } as const;
  const [result] = await runOverSsh([script], ssh, shell, "Fetching the archive");
  const failure = `cannot fetch the archive from ${name}`;
  if (result?.kind !== "output") throw new UsageError(`${failure}: ${result?.reason}`, result?.help);
  if (result.exitCode === 0) return;
  const reason = lastLine(result.stderr)?.replace(/^cat: /, "") ?? `exit code ${result.exitCode}`;
  const help = reason.includes("Permission denied") && !ssh.sudo ? rootHelp : "`mesosc backups` lists the archives";
  throw new UsageError(`${failure}: ${reason}`, help);
}
