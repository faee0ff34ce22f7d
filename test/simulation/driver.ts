// Starts the simulation, which is in Python, and compiles its cluster files.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { recommend, type DataCopy } from "../../src/operations/backup/restore/recommend.ts";
import { mesosc, type Outcome } from "../helpers/cli.ts";
import { backupArchive } from "../helpers/backup-archive.ts";
import { currentRun } from "../helpers/test-run.ts";
import { writeBlockedProject } from "./blocked-project.ts";
import { provideCertificates } from "./certificates.ts";
import { writeCluster } from "../helpers/folder.ts";

type Message =
  | { readonly ready: true }
  | { readonly compile: string; readonly playbook: string }
  | { readonly recommend: readonly (Omit<DataCopy, "zxid"> & { readonly zxid: string })[] }
  | { readonly boot: string }
  | { readonly result: unknown };

/** `do` names a function of `__main__.py`. `folder` is an empty one for projects and state files. */
interface Request extends Readonly<Record<string, unknown>> {
  readonly do:
    | "run"
    | "trace"
    | "events"
    | "summaries"
    | "mutate"
    | "revert"
    | "search"
    | "fixes"
    | "record"
    | "run_cases"
    | "run_sequences"
    | "read"
    | "contract"
    | "contract_gaps";
  readonly folder?: string;
  /** The directory for the traces of traces.py; by default, the variable TRACES. */
  readonly traces?: string;
}

/** Boots a host, after a power failure if it is running. Resolves with the `/proc` directory of its init. */
type Boot = (host: string) => Promise<string | undefined>;

export async function simulate<Result>(request: Request, boot?: Boot): Promise<Result> {
  // The simulations of one test run share their bytecode.
  const bytecode = { PYTHONPYCACHEPREFIX: join(currentRun().folders[0], "bytecode"), PYTHONDONTWRITEBYTECODE: "" };
  const python = spawn("python3", ["-m", "simulation"], {
    cwd: dirname(import.meta.dirname),
    env: { ...process.env, ...bytecode, PYTHONHASHSEED: "0", TRACES: request.traces ?? process.env["TRACES"] },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const closed = once(python, "close");
  const send = (message: object): boolean => python.stdin.write(`${JSON.stringify(message)}\n`);
  for await (const line of createInterface({ input: python.stdout })) {
    const message = JSON.parse(line) as Message;
    if ("result" in message) {
      send({});
      await closed;
      return message.result as Result;
    }
    if ("boot" in message) send({ proc: await boot?.(message.boot) });
    else if ("recommend" in message) send({ index: recommendedIndex(message) });
    else send("compile" in message ? await compile(message.compile, message.playbook) : request);
  }
  throw new Error("The simulation has crashed. Its traceback is above.");
}

/** -1 if no copy is usable. JSON has the transaction IDs as strings. */
function recommendedIndex({ recommend: found }: Extract<Message, { recommend: unknown }>): number {
  const { recommended } = recommend(found.map((copy) => ({ ...copy, zxid: BigInt(copy.zxid) })));
  return found.findIndex(({ host, path }) => host === recommended?.host && path === recommended.path);
}

async function compile(folder: string, playbook: string): Promise<object> {
  const file = join(folder, "cluster.mesos");
  writeCluster(file, readFileSync(file, "utf8"));
  await provideCertificates(folder);
  const { exitCode, messages } = await (playbook === "restore"
    ? writeRestore(folder)
    : mesosc(["compile", "cluster.mesos", "--format", "ansible"], { folder }));
  const isBlocked = exitCode === 1 && playbook !== "restore" && (await writeBlockedProject(folder));
  return exitCode === 0 || isBlocked ? {} : { error: messages };
}

/** Runs `mesosc restore` with an `ansible-playbook` that does nothing. */
function writeRestore(folder: string): Promise<Outcome> {
  const archive = join(folder, "backup.tar");
  if (!existsSync(archive)) {
    writeFileSync(archive, backupArchive({ properties: { version: "3.4.14", node: "s1" } }));
    writeFileSync(join(folder, "ansible-playbook"), "#!/bin/sh\n", { mode: 0o755 });
  }
  return mesosc(["restore", archive, "cluster.mesos", "--clone", "--confirm", "main"], {
    folder,
    environment: { PATH: folder },
  });
}
