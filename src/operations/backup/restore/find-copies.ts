// Builds the scripts that list, check and fetch the copies of an ensemble's data on one host, and parses their output.
// src/runtime/host/copies/copies.sh defines their commands, which print blocks of key=value lines.
import { parseBlock, type Block } from "../listing.ts";
import { verdictFrom } from "../metadata.ts";
import { sha256 } from "../../../compiler/emit/digest.ts";
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import { hostScript } from "../../runtime-files.ts";
import { joinTexts, mapText, Secret, type Text } from "../../../support/secret.ts";
import type { DataCopy, RankedCopy } from "./recommend.ts";
import type { ServerHost } from "./server-hosts.ts";

export interface FoundCopy extends DataCopy {
  /** The directory with the transaction logs. Undefined for a backup. */
  readonly logs?: string | undefined;
  /** Identifies a backup by its node and its time. */
  readonly source?: string | undefined;
  /** For a backup: the node that took it. In a shared directory, that can differ from `host`. */
  readonly node?: string | undefined;
  /** How its data differs from the digest that a leader has logged. That doesn't show which of the two is wrong. */
  readonly mismatch?: string | undefined;
  /** By the host's clock. */
  readonly ageSeconds?: number | undefined;
  /** Set once ZooKeeper's code was asked to load it. */
  readonly check?: LoadCheck | undefined;
}

export type ListedCopy = RankedCopy<FoundCopy>;

export interface LoadCheck {
  /** "limited" data is intact, but exceeds `jute.maxbuffer`. */
  readonly verdict: "yes" | "no" | "limited" | "disagrees" | "unknown";
  readonly reason: string;
  /** The zxid of the snapshot to pack. Empty for the newest one. */
  readonly snapshot: string;
  /** A hash of all znodes at each requested zxid that the data passes through. */
  readonly fingerprints: ReadonlyMap<bigint, string>;
}

export interface HostCopies {
  readonly serverHost: ServerHost;
  /** A `waiting` server runs without a quorum. */
  readonly state: "serving" | "waiting" | "stopped" | "unknown" | "unreachable";
  /** Whether it was elected. A standalone server wasn't. */
  readonly leads?: boolean;
  /** Why the host, or one of its directories, can't be read. */
  readonly problems: readonly string[];
  readonly copies: readonly FoundCopy[];
  readonly restore?: LastRestore | undefined;
}

export interface LastRestore {
  readonly epoch: number;
  readonly phase: string;
  /** The properties of the archive that was restored. */
  readonly properties: Block;
}

export function buildListScript(serverHost: ServerHost): Text {
  return buildScript(serverHost, ["list_copies"]);
}

/** `marks` are the zxids at which the copy is compared with others. */
export function buildCheckScript(serverHost: ServerHost, { path, logs }: FoundCopy, marks: readonly bigint[]): Text {
  const command = logs === undefined ? ["check_archive", path] : ["check_directories", path, logs];
  return buildScript(serverHost, [...command, marks.join(" ")]);
}

/** The script prints the copy as an archive. `resumed` is an interrupted restore that began with this copy, if any. */
export function buildFetchScript(
  serverHost: ServerHost,
  { path, logs, check }: FoundCopy,
  resumed: LastRestore | undefined,
): Text {
  if (logs === undefined) return `cat ${quoteShell(path)}`;
  // After the two directories, `pack_directories` takes the zxid of the snapshot, and optionally the last zxid to include.
  if (resumed === undefined) return buildScript(serverHost, ["pack_directories", path, logs, check?.snapshot ?? ""]);
  // A restore can only resume with the same bytes, so the archive gets the same range of zxids and the same version.
  const range = ["snapshot", "zxid"].map((key) => String(parseZxid(resumed.properties.get(key)) ?? ""));
  return buildScript(serverHost, ["pack_directories", path, logs, ...range], {
    version: resumed.properties.get("version") ?? "",
  });
}

function buildScript(
  { variables }: ServerHost,
  command: readonly string[],
  overrides: ServerHost["variables"] = {},
): Text {
  const assignments = Object.entries({ ...variables, ...overrides }).map(([name, value]) =>
    typeof value === "string" || value instanceof Secret
      ? mapText(value, (text) => `${name}=${quoteShell(text)}`)
      : `${name}=(${value.map(quoteShell).join(" ")})`,
  );
  return joinTexts([...assignments, hostScript("copies"), command.map(quoteShell).join(" ")], "\n");
}

/** The caller must have checked that `buildListScript` ran to its end. */
export function parseCopies(serverHost: ServerHost, output: string): HostCopies {
  const blocks = parseBlocks(output);
  const server = blocks.find((block) => block.has("state"));
  if (server === undefined) return unreachable(serverHost, "the script printed no result");

  const ownPrefix = deriveDataIdPrefix(serverHost, server);
  const copies = blocks
    .flatMap((block) => parseCopy(block, serverHost.host, Number(server.get("now"))) ?? [])
    .map((copy) => (copy.dataId?.startsWith(ownPrefix) ? { ...copy, hasOwnId: true } : copy));
  const isUnmanaged = isUnmanagedServer(serverHost, server, copies);
  return {
    serverHost,
    state: parseServerState(server.get("state")),
    leads: server.get("state") === "leading",
    problems: [...new Set(blocks.flatMap((block) => block.get("unreadable") ?? []))],
    copies: copies.map((copy) => (isUnmanaged && copy.kind !== "backup" ? { ...copy, isUnmanaged } : copy)),
    restore: parseLastRestore(blocks),
  };
}

export function unreachable(serverHost: ServerHost, reason: string): HostCopies {
  return { serverHost, state: "unreachable", problems: [reason], copies: [] };
}

/**
 * The first half of the data IDs that this ensemble creates, by which its copies get `hasOwnId`. It must match `first_data_id` in
 * the executor. `owner` identifies the cluster that deployed the server, and its first word is that cluster's name.
 */
function deriveDataIdPrefix({ variables }: ServerHost, server: Block): string {
  const group = [server.get("owner"), variables["ensemble"], variables["service"]].join(" ");
  return sha256(group).slice(0, 6);
}

/** Whether the server's data may not be the ensemble's: this cluster didn't deploy it, or it runs standalone although it has peers. */
function isUnmanagedServer(serverHost: ServerHost, server: Block, copies: readonly FoundCopy[]): boolean {
  const owningCluster = server.get("owner")?.split(" ")[0];
  const isDeployed = serverHost.isImported || owningCluster === serverHost.cluster;
  if (!isDeployed) return true;
  // Without a state file, `hasPeers` comes from the cluster file, which may be adding the first peers to a single server.
  // A data ID shows that a rollout has set that server up, and not its package.
  const mayBeAlone =
    !serverHost.isInStateFile && copies.some(({ kind, dataId }) => kind === "server" && dataId !== undefined);
  return server.get("state") === "standalone" && serverHost.hasPeers && !mayBeAlone;
}

function parseServerState(state: string | undefined): HostCopies["state"] {
  if (state === "standalone" || state === "leading") return "serving";
  return state === "serving" || state === "waiting" || state === "stopped" ? state : "unknown";
}

function parseLastRestore(blocks: readonly Block[]): LastRestore | undefined {
  const properties = blocks.find((block) => block.has("restore"));
  const [, epoch, phase = ""] = properties?.get("restore")?.split(" ") ?? [];
  return properties && { epoch: Number(epoch), phase, properties };
}

/** Undefined if the block describes no copy, or an empty one. `now` is the host's clock, in seconds since 1970. */
function parseCopy(block: Block, host: string, now: number): FoundCopy | undefined {
  const kind = (["server", "aside", "backup"] as const).find((each) => each === block.get("kind"));
  const path = block.get("path");
  if (kind === undefined || path === undefined) return undefined;
  const zxid = parseZxid(block.get("zxid"));
  const damage = describeDamage(block, zxid)?.replace(finalPeriod, "");
  // A server that has only ever started has an empty snapshot.
  if (zxid === 0n && damage === undefined) return undefined;
  const time = parseTime(block);
  const { loadable, loadProblem } = verdictFrom(block);
  return {
    host,
    path,
    kind,
    zxid,
    ...(time !== undefined && { time, ageSeconds: Math.round(now - time / 1000) }),
    dataId: block.get("data_id"),
    damage,
    node: block.get("node"),
    mismatch: loadable === "disagrees" ? loadProblem : undefined,
    logs: kind === "backup" ? undefined : block.get("logs"),
    source: block.has("time") ? identifyBackup(block) : undefined,
  };
}

const finalPeriod = /\.$/;

function describeDamage(block: Block, zxid: bigint | undefined): string | undefined {
  if (block.has("damage")) return block.get("damage");
  const { loadable, loadProblem = "ZooKeeper can't load it" } = verdictFrom(block);
  if (loadable === "no") return loadProblem;
  return zxid === undefined ? "it has no transaction ID" : undefined;
}

const latestTime = Date.UTC(9999, 0);

/** In milliseconds since 1970. Undefined if it is implausible, because a corrupt record can have any time. */
function parseTime(block: Block): number | undefined {
  const time = block.has("seconds") ? Number(block.get("seconds")) * 1000 : Date.parse(block.get("time") ?? "");
  return time > 0 && time < latestTime ? time : undefined;
}

/** Identifies a backup in any directory, and as the archive of a restore. */
export function identifyBackup(properties: Block): string {
  return ["node", "time", "reason"].map((key) => properties.get(key)).join(" ");
}

const hexadecimalZxid = /^0x[\da-f]{1,16}$/;
const decimalZxid = /^\d+$/;
const fingerprintLine = /^fingerprint=(0x[\da-f]+):(\w+)$/gm;

export function formatZxid(zxid: bigint): string {
  return `0x${zxid.toString(16)}`;
}

export function parseZxid(text: string | undefined): bigint | undefined {
  return text !== undefined && hexadecimalZxid.test(text) ? BigInt(text) : undefined;
}

export function parseCheck(output: string): LoadCheck {
  const block = parseBlocks(output).find((each) => each.has("verdict"));
  const verdicts = ["yes", "no", "limited", "disagrees"] as const;
  const verdict = verdicts.find((each) => each === block?.get("verdict")) ?? "unknown";
  const snapshot = decimalZxid.exec(block?.get("snapshot") ?? "")?.[0] ?? "";
  const fingerprints = new Map(
    Array.from(output.matchAll(fingerprintLine), ([, zxid = "", hash = ""]) => [BigInt(zxid), hash] as const),
  );
  return { verdict, reason: block?.get("reason") ?? "the check printed no result", snapshot, fingerprints };
}

const lineWithoutValue = /^\w+=$\n?/gm;
const blankLines = /\n\n+/;

/** A key with an empty value counts as absent. */
function parseBlocks(output: string): readonly Block[] {
  return output.replaceAll(lineWithoutValue, "").split(blankLines).map(parseBlock);
}
