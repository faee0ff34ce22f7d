// Reads the copies of an ensemble's data over SSH, lets the operator choose one, and fetches it as an archive.
//
// It reads the backups and data directories of present and former servers. If an interrupted restore can resume, the copy that
// it began with is recommended.
import { existsSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { errnoOf } from "../../compiler/emit/system.ts";
import {
  buildCheckScript,
  buildFetchScript,
  buildListScript,
  parseCheck,
  parseCopies,
  formatZxid,
  unreachable,
  type FoundCopy,
  type HostCopies,
} from "../backup/restore/find-copies.ts";
import type { ServerHost } from "../backup/restore/server-hosts.ts";
import { operandOf } from "../backup/restore/recommend.ts";
import { buildCopyInventory, type CopyInventory } from "../backup/restore/copy-inventory.ts";
import { serverCopy } from "../backup/restore/ensemble-health.ts";
import { laterWrites } from "../backup/restore/lost-writes.ts";
import type { Text } from "../../support/secret.ts";
import { withTemporaryDirectory } from "../rollout/temporary-directory.ts";
import type { SshSettings } from "../ssh/settings.ts";
import { rootHelp, rootRequired, runOverSsh, type RemoteResult, type RemoteScript } from "../ssh/run-scripts.ts";
import { lastLine } from "../ssh/failure.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";

export interface Connection {
  readonly ssh: SshSettings;
  readonly cli: CliContext;
}

function remote({ host, destination }: ServerHost, script: Text): RemoteScript {
  return { name: host, destination, interpreter: "bash", script };
}

/** Undefined if the script succeeded. */
function failureOf(result: RemoteResult | undefined, { sudo }: SshSettings): string | undefined {
  if (result?.kind !== "output") return result?.reason ?? "no result";
  if (result.exitCode === 0) return undefined;
  const reason = lastLine(result.stderr) ?? `exit code ${result.exitCode}`;
  return result.exitCode === rootRequired && !sudo ? `${reason} (${rootHelp})` : reason;
}

export async function readCopies(serverHosts: readonly ServerHost[], { ssh, cli }: Connection): Promise<CopyInventory> {
  const scripts = serverHosts.map((serverHost) => remote(serverHost, buildListScript(serverHost)));
  const results = await runOverSsh(scripts, ssh, cli, "Looking for copies");
  const hosts = serverHosts.map((serverHost, index) => {
    const result = results[index];
    const failure = failureOf(result, ssh);
    if (failure !== undefined || result?.kind !== "output") return unreachable(serverHost, failure ?? "");
    return parseCopies(serverHost, result.stdout.toString());
  });
  return buildCopyInventory(hosts);
}

/**
 * Whether the operand has to be looked up with `readCopies`. That applies to a directory, such as `z1:/var/lib/zookeeper`, and to
 * any path on a former server. An archive on a node, such as `z1:/backup/a.tar`, can be fetched directly.
 */
export function mayNameCopy(operand: string, serverHosts: readonly ServerHost[], { cli }: Connection): boolean {
  const serverHost = serverHosts.find(({ host }) => operand.startsWith(`${host}:/`));
  if (serverHost === undefined || existsSync(resolve(cli.folder, operand))) return false;
  // A former server has no node name.
  const isNamedByAddress = serverHost.host === serverHost.destination;
  return isNamedByAddress || !/\.(tar|t?gz)$/.test(operand);
}

/** A survivor can regain its quorum at any time until the restore stops it. Returns a clause about the writes since `before`. */
export async function laterWritesSince(
  before: CopyInventory | undefined,
  zxid: bigint,
  connection: Connection,
): Promise<string | undefined> {
  // An unfinished restore has already begun to stop the old servers.
  if (before?.health !== "down" || before.unfinished !== undefined) return undefined;
  // "own" data is the ensemble's current history, as opposed to foreign data, or data that an earlier restore has replaced.
  const survivors = before.hosts
    .filter((host) => serverCopy(host, before.copies)?.origin === "own")
    .map(({ serverHost }) => serverHost);
  const later = laterWrites(before, await readCopies(survivors, connection), zxid);
  if (later === undefined) return undefined;
  const where = `${escapeControls(operandOf(later))} has them, up to ${formatZxid(later.zxid ?? 0n)}`;
  return `the old servers have accepted writes since they were read, which the chosen copy lacks. ${where}`;
}

/**
 * Loads the best copy and those that it is compared with, and repeats that if a damaged one changes the selection.
 *
 * Loading takes as long as a server's start, so the other copies aren't checked. For an unfinished restore, the choice is already made.
 */
export async function withCheckedAdvice(inventory: CopyInventory, connection: Connection): Promise<CopyInventory> {
  let copyInventory = inventory;
  for (;;) {
    const { recommended, comparison } = copyInventory;
    const wanted = [...comparison.compared, ...(recommended === undefined ? [] : [recommended])];
    // A host can spare the memory for only one check.
    const byHost = new Map(wanted.filter(({ check }) => !check).map((copy) => [copy.host, copy]));
    if (byHost.size === 0) return copyInventory;
    copyInventory = await withChecks(copyInventory, [...byHost.values()], connection);
  }
}

async function withChecks(
  copyInventory: CopyInventory,
  copies: readonly FoundCopy[],
  { ssh, cli }: Connection,
): Promise<CopyInventory> {
  const outputs = copies.map((): Buffer[] => []);
  const marks = [...new Set(copyInventory.comparison.compared.flatMap(({ zxid }) => zxid ?? []))];
  const scripts = copies.map((copy, index) => {
    const serverHost = serverHostOf(copyInventory, copy);
    return {
      ...remote(serverHost, buildCheckScript(serverHost, copy, marks)),
      receive: (bytes: Buffer) => void outputs[index]?.push(bytes),
    };
  });
  const results = await runOverSsh(scripts, ssh, cli, "Loading the data");
  const checked = (copy: FoundCopy): FoundCopy => {
    const index = copies.findIndex((each) => operandOf(each) === operandOf(copy));
    if (index === -1) return copy;
    const parsed = parseCheck(Buffer.concat(outputs[index] ?? []).toString());
    const check = { ...parsed, reason: failureOf(results[index], ssh) ?? parsed.reason };
    const damage = check.verdict === "no" ? check.reason : copy.damage;
    return { ...copy, check, damage, mismatch: check.verdict === "disagrees" ? check.reason : copy.mismatch };
  };
  return buildCopyInventory(
    copyInventory.hosts.map((host): HostCopies => ({ ...host, copies: host.copies.map(checked) })),
  );
}

function serverHostOf({ hosts }: CopyInventory, copy: FoundCopy): ServerHost {
  const found = hosts.find(({ serverHost }) => serverHost.host === copy.host);
  if (found === undefined) throw new Error(`${copy.host} wasn't read`);
  return found.serverHost;
}

/** Also accepts `dataDir` itself. An interrupted restore may have moved the directory that its command names. */
export function findCopy({ hosts, unfinished, recommended }: CopyInventory, operand: string): FoundCopy | undefined {
  const given = operand.replace(/\/+$/, "");
  const copies = hosts.flatMap((host) => host.copies);
  for (const name of [given, `${given}/version-2`]) {
    if (unfinished !== undefined && recommended !== undefined && operandOf(recommended).startsWith(`${name}.`))
      return recommended;
    const found = copies.find((copy) => operandOf(copy) === name);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Undefined if the operator chooses none. */
export async function askForCopy(
  copyInventory: CopyInventory,
  ask: NonNullable<CliContext["ask"]>,
): Promise<FoundCopy | undefined> {
  const { copies, recommended } = copyInventory;
  if (copies.length === 0) return undefined;
  const usual = copies.findIndex((copy) => recommended !== undefined && operandOf(copy) === operandOf(recommended));
  const choices = `Type its number, or press Enter ${usual === -1 ? "to quit" : `for ${usual + 1}`}: `;
  let question = "Restore which copy?";
  for (let tries = 0; tries < 3; tries++) {
    const answer = (await ask(`${question} ${choices}`)).trim();
    if (answer === "") return recommended;
    if (/^(q|quit|n|no)$/i.test(answer)) break;
    const copy = /^\d+$/.test(answer) ? copies[Number(answer) - 1] : findCopy(copyInventory, answer);
    if (copy !== undefined && copy.damage === undefined) return copy;
    question = copy === undefined ? `There is no copy "${escapeControls(answer)}".` : "That copy is damaged.";
  }
  return undefined;
}

/** Calls `use` with the path of a local archive, and then deletes it. */
export async function withFetchedCopy<Result>(
  copyInventory: CopyInventory,
  chosen: FoundCopy,
  connection: Connection,
  use: (path: string) => Promise<Result>,
): Promise<Result> {
  const { ssh, cli } = connection;
  const operand = operandOf(chosen);
  // The check also chooses the snapshot. The restore itself checks an archive.
  const isReady = chosen.check !== undefined || chosen.damage !== undefined || chosen.kind === "backup";
  const checked = isReady ? copyInventory : await withChecks(copyInventory, [chosen], connection);
  const copy = checked.hosts.flatMap(({ copies }) => copies).find((each) => operandOf(each) === operand) ?? chosen;
  if (copy.damage !== undefined)
    throw new UsageError(
      `${escapeControls(operand)} is damaged: ${escapeControls(copy.damage)}`,
      "`mesosc restore` lists the other copies",
    );
  const { unfinished, recommended } = copyInventory;
  // An unfinished restore, if there is one, resumes only with the recommended copy, which it began with.
  const isRecommended = recommended !== undefined && operandOf(recommended) === operand;
  const serverHost = serverHostOf(copyInventory, copy);
  const script = buildFetchScript(serverHost, copy, isRecommended ? unfinished : undefined);
  return withTemporaryDirectory(cli, async (directory) => {
    const path = join(directory, "copy.tar");
    const receive = (bytes: Buffer): void => writeFileSync(path, bytes, { flag: "a" });
    try {
      receive(Buffer.alloc(0));
      const [result] = await runOverSsh([{ ...remote(serverHost, script), receive }], ssh, cli, "Fetching the copy");
      const failure = failureOf(result, ssh);
      if (failure !== undefined)
        throw new UsageError(`cannot fetch ${escapeControls(operand)}: ${escapeControls(failure)}`);
    } catch (error) {
      if (errnoOf(error) !== "ENOSPC") throw error;
      throw new UsageError(
        `${escapeControls(directory)} has no space for the copy`,
        "set TMPDIR to a directory with more space",
      );
    }
    return use(path);
  });
}
