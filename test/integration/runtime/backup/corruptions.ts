// Corrupts copies of a real server's data, and compares the load check's verdict with what a real server does.
import { cpSync, readFileSync, renameSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { installationOf } from "../../../../src/compiler/generate/installation.ts";
import { loadVariables } from "../../../../src/compiler/generate/load-check.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { openSession } from "../../../scenarios/scripts/session.ts";
import { eventually } from "../../simulators/harness/processes.ts";
import { startEnsemble, type EnsembleSetup, type Server } from "./ensemble.ts";
import { clusterIn, filesIn } from "./script.ts";

const library = join(import.meta.dirname, "../../../../targets/runtime/host/lib");

/** Runs `load_verdict` with the variables of the first server in a cluster file. `NAME=value` words override them. */
export async function loadVerdict(source: string, words: readonly string[], ...overrides: string[]): Promise<string> {
  const cluster = clusterIn(source);
  const [member] = cluster.ensembles.flatMap(({ members }) => members);
  if (member === undefined) throw new Error("the cluster has no server");
  const variables = Object.entries(loadVariables(installationOf(cluster, member))).map((entry) => entry.join("="));
  const script = '. "$0/load-class.generated.sh"; . "$0/load.sh"; load_verdict "$@"';
  const command = [...variables, "load_user=root", ...overrides, "bash", "-c", script, library, ...words];
  const { stdout, stderr } = await runAsync("env", command);
  return (stdout + stderr).trimEnd();
}

export interface Saved {
  readonly server: Server;
  /** A copy of the stopped server's `version-2` directory, with several snapshots and logs. */
  readonly folder: string;
  readonly zxid: string;
  readonly znodes: string;
}

/** All transactions but the first create a znode, so the number of znodes shows whether any is missing. */
export async function savedData(setup: Omit<EnsembleSetup, "voters"> = {}, bytes = 40): Promise<Saved> {
  const [server] = startEnsemble({ ...setup, voters: 1 });
  const session = await eventually("a session", () => openSession(server.endpoint), server.output);
  for (let index = 0; index < 30; index++) await session.create(`/größe${index}`, { bytes: index === 29 ? bytes : 40 });
  const { zxid = "", znodes = "" } = (await stateOf(server)) ?? {};
  await server.stop();
  const folder = temporaryFolder();
  for (const directory of [server.snapshots, server.logs]) cpSync(directory, folder, { recursive: true });
  return { server, folder, zxid, znodes };
}

async function stateOf(server: Server): Promise<{ readonly zxid: string; readonly znodes: string } | undefined> {
  const [, zxid, znodes = ""] = /^Zxid: (.*)$[^]*^Node count: (.*)$/m.exec(await server.srvr()) ?? [];
  return zxid === undefined ? undefined : { zxid, znodes };
}

type Random = (limit: number) => number;

const damages: Readonly<Record<string, (bytes: Buffer, at: number, random: Random) => Buffer | undefined>> = {
  "a flipped bit": (bytes, at, random) => bytes.fill((bytes[at] ?? 0) ^ (1 << random(8)), at, at + 1),
  "a changed byte": (bytes, at, random) => bytes.fill((bytes[at] ?? 0) ^ (1 + random(255)), at, at + 1),
  "a zeroed block": (bytes, at) => bytes.fill(0, at, Math.min(at + 512, bytes.length)),
  "a lost byte": (bytes, at) => Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + 1)]),
  truncation: (bytes, at) => bytes.subarray(0, at),
  deletion: () => undefined,
};

function pick<Item>(items: readonly Item[], random: Random): Item {
  const item = items[random(items.length)];
  if (item === undefined) throw new Error("there is nothing to pick");
  return item;
}

function zxidOf(name: string): number {
  return Number.parseInt(name.split(".")[1] ?? "", 16);
}

function filesOfKind(folder: string, kind: string): readonly string[] {
  return filesIn(folder)
    .filter((name) => name.startsWith(kind))
    .toSorted((left, right) => zxidOf(left) - zxidOf(right));
}

/** Damages one of the files that a server reads. Half of the cases have no older snapshot, like an archive. */
function corrupt(folder: string, seed: number): string {
  let state = seed;
  const random: Random = (limit) => {
    state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9;
    return (state >>> 8) % limit;
  };
  const [snapshots, logs] = [filesOfKind(folder, "snapshot."), filesOfKind(folder, "log.")];
  if (random(2) === 0) for (const name of snapshots.slice(0, -1)) rmSync(join(folder, name));
  const name = pick([...snapshots.slice(-1), ...logs.slice(-2)], random);
  const [kind, damage] = pick(Object.entries(damages), random);
  const bytes = readFileSync(join(folder, name));
  const at = random(bytes.findLastIndex((byte) => byte !== 0) + 1);
  const damaged = damage(bytes, at, random);
  if (damaged === undefined) rmSync(join(folder, name));
  else writeFileSync(join(folder, name), damaged);
  return `seed ${seed}: ${kind} at ${at} of ${name}`;
}

export interface Comparison {
  readonly damage: string;
  readonly verdict: string;
  /** `incomplete` if it starts, but lacks transactions. */
  readonly server: "complete" | "incomplete" | "failed";
}

/** Gives a persistent znode an owner in the newest snapshot, which then fails its checksum. */
export function corruptOwner(folder: string): string {
  const name = filesOfKind(folder, "snapshot.").at(-1);
  const file = join(folder, name ?? "");
  const bytes = readFileSync(file);
  // The path is followed by the data with its length, the ACL, four zxids and times, three versions, and the owner.
  bytes[bytes.indexOf("/größe0") + Buffer.byteLength("/größe0") + 44 + 8 + 32 + 12 + 7] = 1;
  writeFileSync(file, bytes);
  return `a wrong owner in ${name}`;
}

/** A snapshot can include transactions after the one in its name. This leaves a snapshot with one that is in no log. */
export function coveredGap(folder: string): string {
  const [snapshot = "", ...older] = filesOfKind(folder, "snapshot.").toReversed();
  const [firstLog = "", secondLog = ""] = filesOfKind(folder, "log.");
  for (const name of [...older, firstLog]) rmSync(join(folder, name));
  renameSync(join(folder, snapshot), join(folder, `snapshot.${(zxidOf(secondLog) - 2).toString(16)}`));
  return `a gap that ${snapshot} covers`;
}

/** Leaves all logs, and only the beginning of the newest snapshot. */
export function incompleteSnapshot(folder: string): string {
  const [snapshot = "", ...older] = filesOfKind(folder, "snapshot.").toReversed();
  for (const name of older) rmSync(join(folder, name));
  truncateSync(join(folder, snapshot), 100);
  return `only a part of ${snapshot}`;
}

/** `how` is a seed, or a function that damages the directory. */
export async function compareWithServer(
  { server, folder, zxid, znodes }: Saved,
  how: number | typeof corruptOwner,
): Promise<Comparison> {
  rmSync(server.snapshots, { recursive: true });
  cpSync(folder, server.snapshots, { recursive: true });
  const damage = typeof how === "number" ? corrupt(server.snapshots, how) : how(server.snapshots);
  const verdict = await loadVerdict(server.source, [server.snapshots, server.snapshots, zxid]);
  server.start();
  const state = await eventually("the server's start or exit", async () =>
    server.hasExited() ? ("failed" as const) : await stateOf(server),
  );
  await server.stop();
  if (state === "failed") return { damage, verdict, server: state };
  return { damage, verdict, server: state.zxid === zxid && state.znodes === znodes ? "complete" : "incomplete" };
}

export function agrees({ verdict, server }: Comparison): boolean {
  return verdict.startsWith(server === "complete" ? "yes " : "no ");
}
