// A lab is a set of namespaces with a network bridge, in which nodes boot. The kernel removes it when the test process
// exits.
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { removeGroup } from "../../helpers/cgroups.ts";
import type { RunResult } from "../../helpers/installed.ts";
import { isRunning, runInBackground } from "./run-in-background.ts";

export interface Lab {
  /** The name of its control groups. */
  readonly name: string;
  /** A directory on the test host, for compiled trees. */
  readonly folder: string;
  /** A tmpfs for the layers of the nodes' file systems, at the path that the nodes see. */
  readonly layers: string;
  /** The command prefix that runs a command in the lab, in the bridge's network namespace. */
  readonly enter: readonly string[];
  /** Runs a command in the lab, as a client on the nodes' network. */
  run(program: string, ...args: readonly string[]): Promise<RunResult>;
}

// A new `/run` hides the real one, so that `ip netns` and systemd-nspawn leave nothing on the test host.
const prepare = `set -eu
mount -t tmpfs -o mode=755 mesosc-boot /run
mount -t tmpfs -o mode=755,size=4G mesosc-boot "$1"
# From Linux 6.1, nodes can have their own socket tables. Otherwise, each read of /proc/net/tcp scans the test host's.
echo 1024 2>/dev/null >/proc/sys/net/ipv4/tcp_child_ehash_entries || true
ip link set lo up
ip link add bridge type bridge
ip address add "$2/24" dev bridge
ip link set bridge up
echo ready
# With this signal ignored, the kernel reaps the orphans that the first process inherits.
exec env --ignore-signal=CHLD cat >/dev/null`;

const openLabs = new Map<string, { readonly init: ChildProcessWithoutNullStreams; readonly folder: string }>();

process.once("exit", () => {
  for (const { init } of openLabs.values()) init.kill("SIGKILL");
});

/**
 * Opens a lab whose bridge has this address, in a /24 network with its nodes. Always use it with `afterAll(closeLabs)`.
 *
 * Its first process is the init of a PID namespace and reads from a pipe that only this process holds open. However this
 * process ends, that one ends too, and the kernel kills the nodes and removes mounts and networks. Only an empty directory
 * and empty control groups can remain, and the test run removes them.
 */
export async function openLab(address: string): Promise<Lab> {
  const folder = mkdtempSync(join(tmpdir(), "lab-"));
  const name = basename(folder);
  const init = spawn("unshare", [
    ...["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc", "--propagation", "private"],
    ...["sh", "-c", prepare, "lab", folder, address],
  ]);
  openLabs.set(name, { init, folder });
  const id = await firstProcess(init);
  const enter = ["nsenter", "--target", String(id), "--mount", "--net", "--pid", "--"];
  return {
    name,
    folder,
    layers: join("/proc", String(id), "root", folder),
    enter,
    run: (...command) => runInBackground([...enter, ...command]),
  };
}

/** Kills all processes in the labs of this process, and removes what they created. */
export async function closeLabs(): Promise<void> {
  for (const [name, { init, folder }] of openLabs) {
    const ended = isRunning(init) ? once(init, "close") : undefined;
    init.kill("SIGKILL");
    await ended;
    removeGroup(name);
    rmSync(folder, { recursive: true, force: true });
    openLabs.delete(name);
  }
}

/** Resolves with the PID of the lab's first process once it is ready. */
async function firstProcess({ pid, stdout, stderr }: ChildProcessWithoutNullStreams): Promise<number> {
  const errorOutput = text(stderr);
  for await (const data of stdout) {
    if (!String(data).includes("ready")) continue;
    return Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim());
  }
  throw new Error(`the lab could not be created: ${await errorOutput}`);
}
