// Observes hosts from the outside, so that no scenario depends on a driver's output.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { mainProcess } from "../../e2e/boot/services.ts";

/** Runs a script on a host as root, and returns its output. Throws if the script fails. */
export async function shell(host: Node, script: string, ...args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await host.run("bash", "-ec", script, "bash", ...args);
  if (status !== 0) throw new Error(`${host.name}: ${script}\n${stdout}${stderr}`);
  return stdout.trim();
}

export async function writeOnHost(host: Node, path: string, content: string): Promise<void> {
  await shell(host, 'mkdir -p "${1%/*}"; printf %s "$2" >"$1"', path, content);
}

/** Whether a process listens on port 2181 or 2281 (0885 and 08E9 in hexadecimal). A connection would show up in the server's log. */
export function isListening(host: Node): boolean {
  const proc = host.proc();
  if (proc === undefined) return false;
  return ["tcp6", "tcp"].some((table) => {
    try {
      return /:(?:0885|08E9) 0+:0000 0A /.test(readFileSync(`${proc}/net/${table}`, "utf8"));
    } catch {
      // The host has just lost power, or the kernel has no IPv6.
      return false;
    }
  });
}

/** The PID of the ZooKeeper service on each host. */
export async function pids(hosts: readonly Node[]): Promise<Record<string, string>> {
  const entries = hosts.map(async (host) => [host.name, await mainProcess(host, "zookeeper")] as const);
  return Object.fromEntries(await Promise.all(entries));
}

/** Polls a condition, and returns whether it became true in time. */
export async function within(seconds: number, condition: () => boolean | Promise<boolean>): Promise<boolean> {
  const deadline = Date.now() + scaledSeconds(seconds) * 1000;
  while (!(await condition())) {
    if (Date.now() > deadline) return false;
    await sleep(150);
  }
  return true;
}

/** Like `within`, for a condition that the scenario can't continue without. */
export async function waitFor(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  if (!(await within(90, condition))) throw new Error(`timed out waiting for ${description}`);
}

/** Waits until one of these servers stops, and returns it with the others. */
export async function firstToStop(servers: readonly Node[]): Promise<{ first: Node; others: Node[] }> {
  let first: Node | undefined;
  await within(90, () => (first = servers.find((host) => !isListening(host))) !== undefined);
  if (first === undefined) throw new Error("no server was stopped");
  return { first, others: servers.filter((host) => host !== first) };
}

/** A killed server can't exit while strace delays one of its threads, so strace ends when the main thread has exited. */
const blockSyncs = `strace -p "$2" -e trace=fsync,fdatasync -e inject=fsync,fdatasync:delay_enter=900s &
while grep -q "^State:.[^Z]" "/proc/$1/status"; do sleep 1; done
kill -KILL $!`;

/** Blocks `fsync` in the thread that writes the transaction log, until the server or the unit `hung-disk` stops. Requires strace. */
export async function hangDisk(host: Node): Promise<void> {
  await writeOnHost(host, "/root/block-syncs", blockSyncs);
  await shell(
    host,
    `pid=$(systemctl show -p MainPID --value zookeeper)
    thread=$(dirname "$(grep -l ^SyncThread /proc/"$pid"/task/*/comm)")
    systemd-run --quiet --collect --unit hung-disk sh /root/block-syncs "$pid" "\${thread##*/}"
    timeout 20 sh -c 'while grep -q "^TracerPid:.0$" "$0/status"; do sleep 0.1; done' "$thread"`,
  );
}
