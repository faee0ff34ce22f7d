// A node that boots with its own network, root directory and init system.
import { spawn, type ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { makeGroup } from "../../helpers/cgroups.ts";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { RunResult } from "../../helpers/installed.ts";
import { eventually } from "./eventually.ts";
import type { Lab } from "./lab.ts";
import { fillLayer, hideLocalJava, maskServices } from "./layer.ts";
import { isRunning, runInBackground } from "./run-in-background.ts";
import type { Trees } from "./trees.ts";

export interface Node {
  readonly name: string;
  readonly address: string;
  /** Boots the node, with the files of the previous boot if there was one. Resolves at `multi-user.target`. */
  boot(): Promise<void>;
  /** Shuts the node down properly. Requires systemd. */
  stop(): Promise<void>;
  /** Kills the node, like a power failure. */
  cut(): Promise<void>;
  /** The command prefix that runs a command on the node as root. The node must be running. */
  enter(): readonly string[];
  /** The `/proc` directory of the node's init, with its `root` and `net`; undefined while the node is off. */
  proc(): string | undefined;
  /** Runs a command on the node as root. */
  run(program: string, ...args: readonly string[]): Promise<RunResult>;
  /** The journal of all boots, optionally of one unit. The node doesn't have to be running. */
  journal(unit?: string): Promise<string>;
}

/** Less than the 90 seconds after which systemd kills a service that doesn't stop. */
const secondsToStop = 40;

// Only the processes of this node see the overlay, so it disappears with them.
const bootRoot = `set -eu
layers=$1 name=$2 id=$3 init=$4 lower=$5 docker=$6
shift 6
for group; do echo 0 >"$group/cgroup.procs"; done
# Every node has only cgroup v2, regardless of the test host.
export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1
mount -t overlay mesosc-boot -o "lowerdir=$lower,upperdir=$layers/upper,workdir=$layers/work" "$layers/root"
set --
# Docker's own overlays can't be on an overlay.
if [ -n "$docker" ]; then
  mkdir -p "$layers/docker"
  set -- --capability=all '--system-call-filter=@keyring bpf' "--bind=$layers/docker:/var/lib/docker"
fi
# nft needs the first capability for the node's own network namespace, and dmesg the second.
exec systemd-nspawn --quiet --register=no --keep-unit --machine="$name" --uuid="$id" \
  --network-namespace-path="/run/netns/$name" --resolv-conf=off --timezone=off --link-journal=no \
  --capability=CAP_NET_ADMIN,CAP_SYSLOG --console=pipe --directory="$layers/root" "$@" "$init"`;

/** Creates nodes from compiled trees, each with its address on the bridge of the lab, without booting them. */
export async function makeNodes<Name extends string>(
  lab: Lab,
  trees: Trees,
  addresses: Readonly<Record<Name, string>>,
): Promise<Readonly<Record<Name, Node>>> {
  const entries = Object.entries<string>(addresses);
  const hosts = ["127.0.0.1 localhost", ...entries.map(([name, address]) => `${address} ${name}`), ""].join("\n");
  const made: Record<string, Node> = {};
  for (const [name, address] of entries) made[name] = await makeNode(lab, trees, { name, address, hosts });
  return made as Record<Name, Node>;
}

async function makeNode(
  lab: Lab,
  trees: Trees,
  { name, address, hosts }: { readonly name: string; readonly address: string; readonly hosts: string },
): Promise<Node> {
  const machineId = randomUUID().replaceAll("-", "");
  for (const layer of ["upper", "work", "root"]) mkdirSync(join(lab.layers, name, layer), { recursive: true });
  const upper = join(lab.layers, name, "upper");
  fillLayer(upper, { tree: join(trees.folder, name), files: trees.files(name), node: name, machineId, hosts });
  maskServices(upper, trees.root !== undefined);
  if (trees.root === undefined) hideLocalJava(upper);
  await makeNetwork(lab, name, address);
  const groups = makeGroup(lab.name, name);
  let machine: ChildProcess | undefined;
  const running = (): ChildProcess => {
    if (machine === undefined || !isRunning(machine)) throw new Error(`${name} is not running`);
    return machine;
  };
  const journal = async (unit?: string): Promise<string> => {
    const of = unit === undefined ? [] : [`--unit=${unit}`];
    const folder = join(upper, "var/log/journal");
    return (await runInBackground(["journalctl", `--directory=${folder}`, "--no-pager", "--quiet", ...of])).stdout;
  };
  const enter = (): readonly string[] => {
    const init = initOf(running().pid);
    return init === undefined ? [] : ["nsenter", "--target", String(init), "--all", "--"];
  };
  const run = (...command: readonly string[]): Promise<RunResult> => {
    const prefix = enter();
    if (prefix.length === 0) return Promise.resolve({ status: -1, stdout: "", stderr: `${name} has no init yet` });
    return runInBackground([...prefix, ...command]);
  };
  const end = async (signal: "SIGKILL" | number): Promise<void> => {
    const ending = running();
    const ended = once(ending, "close");
    const init = initOf(ending.pid);
    if (init === undefined) throw new Error(`${name} has no init to end`);
    const seconds = scaledSeconds(secondsToStop);
    const timeout = setTimeout(() => process.kill(init, "SIGKILL"), seconds * 1000);
    const start = Date.now();
    process.kill(init, signal);
    await ended;
    clearTimeout(timeout);
    if (Date.now() - start < seconds * 1000) return;
    throw new Error(`${name} did not stop in ${seconds} s\n${await journal()}`);
  };
  return {
    name,
    address,
    enter,
    run,
    journal,
    proc() {
      const init = machine !== undefined && isRunning(machine) ? initOf(machine.pid) : undefined;
      return init === undefined ? undefined : `/proc/${init}`;
    },
    async boot() {
      const [program = "", ...enter] = lab.enter;
      const script = ["unshare", "--mount", "sh", "-c", bootRoot, "boot", join(lab.folder, name), name, machineId];
      const system = [trees.init ?? "--boot", trees.root ?? "/", trees.hasDocker === true ? "yes" : ""];
      const booting = spawn(program, [...enter, ...script, ...system, ...groups], {
        stdio: ["ignore", "pipe", "pipe"],
      });
      machine = booting;
      const output: string[] = [];
      booting.stdout.on("data", (data: Buffer) => output.push(data.toString()));
      booting.stderr.on("data", (data: Buffer) => output.push(data.toString()));
      await eventually(
        `${name} at multi-user.target`,
        async () => {
          if (!isRunning(booting))
            throw new Error(`${name} ended while it booted: ${output.join("")}\n${await journal()}`);
          if (trees.init !== undefined)
            return { seen: output.join(""), reached: (await run("test", "-e", "/run/booted")).status === 0 };
          const { stdout, stderr } = await run("systemctl", "is-active", "multi-user.target");
          return { seen: stdout + stderr, reached: stdout === "active\n" };
        },
        journal,
      );
    },
    // SIGRTMIN+4 is systemd's signal for `poweroff`.
    stop: () => end(38),
    cut: () => end("SIGKILL"),
  };
}

/** Creates the network namespace `name`, with this address on the bridge of the lab. */
export async function makeNetwork(lab: Lab, name: string, address: string): Promise<void> {
  const commands = [
    `netns add ${name}`,
    `link add to-${name} type veth peer name eth0 netns ${name}`,
    `link set to-${name} master bridge up`,
    `-n ${name} link set lo up`,
    `-n ${name} address add ${address}/24 dev eth0`,
    `-n ${name} link set eth0 up`,
  ];
  for (const command of commands) {
    const { status, stderr } = await lab.run("ip", ...command.split(" "));
    if (status !== 0) throw new Error(`ip ${command}: ${stderr}`);
  }
}

/** The PID of a node's init: the first process of the innermost PID namespace below a process. */
function initOf(id: number | undefined): number | undefined {
  try {
    const namespaces = /^NSpid:\s*(.*)$/m.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]?.split("\t") ?? [];
    if (namespaces.length >= 3 && namespaces.at(-1) === "1") return id;
    const children = readFileSync(`/proc/${id}/task/${id}/children`, "utf8").trim();
    for (const child of children === "" ? [] : children.split(" ")) {
      const found = initOf(Number(child));
      if (found !== undefined) return found;
    }
  } catch {
    // The process has already exited.
  }
  return undefined;
}
