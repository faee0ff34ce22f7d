// Starts long-running tasks, and finds their processes on the hosts: a task can outlive the masters' record of it.
import { readFileSync, readdirSync } from "node:fs";
import type { Lab } from "../../e2e/boot/lab.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { waitFor } from "../harness/hosts.ts";
import { chronosAddress, marathonAddresses } from "./cluster-files.ts";

/** Each kind of task sleeps for a different time, which identifies its process. */
const durations = { pinned: "86401", movable: "86402", job: "86403", pod: "86404" };

export type TaskKind = keyof typeof durations;

export interface Task {
  readonly kind: TaskKind;
  readonly host: Node;
  readonly pid: string;
}

export const command = (kind: TaskKind): string => `exec sleep ${durations[kind]}`;

/** Starts one pinned task on each of two agents, and one that can run on either. */
export async function startApps(lab: Lab, marathon = `http://${marathonAddresses[0]}:8080`): Promise<void> {
  const url = `${marathon}/v2/apps`;
  const size = { cpus: 0.1, mem: 32 };
  const constraints = [["hostname", "UNIQUE"]];
  await post(lab, url, { id: "/pinned", cmd: command("pinned"), instances: 2, constraints, ...size });
  await post(lab, url, { id: "/movable", cmd: command("movable"), instances: 1, ...size });
}

/** Listens on a TCP port and a UDP port, and returns each datagram to its sender. */
const echoServer = `python3 -c 'import socket, sys
address = sys.argv[1], int(sys.argv[2])
tcp, udp = socket.create_server(address), socket.socket(type=socket.SOCK_DGRAM)
udp.bind(address)
while True: udp.sendto(*udp.recvfrom(64))'`;

/** Starts an app and a pod on each agent. They use different executors, and the app listens on its task port. */
export async function startAppAndPod(lab: Lab, marathon: string, agentCount: number): Promise<void> {
  const resources = { cpus: 0.1, mem: 32 };
  await post(lab, `${marathon}/v2/apps`, {
    id: "/pinned",
    cmd: `${echoServer} "$HOST" "$PORT0" & ${command("pinned")}`,
    instances: agentCount,
    constraints: [["hostname", "UNIQUE"]],
    ...resources,
  });
  await post(lab, `${marathon}/v2/pods`, {
    id: "/pod",
    containers: [{ name: "main", exec: { command: { shell: command("pod") } }, resources }],
    scaling: { kind: "fixed", instances: agentCount },
    scheduling: { placement: { constraints: [{ fieldName: "hostname", operator: "UNIQUE" }] } },
  });
}

export async function startJob(lab: Lab): Promise<void> {
  const job = { name: "job", command: command("job"), schedule: "R//PT24H", cpus: 0.1, mem: 32, disk: 1 };
  await post(lab, `http://${chronosAddress}:4400/v1/scheduler/iso8601`, job);
}

async function post(lab: Lab, url: string, body: object): Promise<void> {
  const request = ["--insecure", "--header", "Content-Type: application/json", "--data", JSON.stringify(body), url];
  await waitFor(url, async () => {
    const { stdout } = await lab.run("curl", "-m", "60", "-o", "/dev/null", "-w", "%{http_code}", ...request);
    // 409: an earlier attempt timed out, but created the app.
    return /^(2..|409)$/.test(stdout);
  });
}

export function runningTasks(hosts: readonly Node[]): Task[] {
  return hosts.flatMap((host) => {
    const init = host.proc();
    if (init === undefined) return [];
    const proc = `${init}/root/proc`;
    return readdirSync(proc).flatMap((pid) => {
      const kind = kindOf(`${proc}/${pid}`);
      return kind === undefined ? [] : [{ kind, host, pid }];
    });
  });
}

function kindOf(processFolder: string): TaskKind | undefined {
  try {
    const commandLine = readFileSync(`${processFolder}/cmdline`, "utf8");
    return (Object.keys(durations) as TaskKind[]).find((kind) => commandLine === `sleep\0${durations[kind]}\0`);
  } catch {
    // The entry isn't a process, or the process has exited.
    return undefined;
  }
}

/** The tasks that are no longer running. */
export function endedTasks(tasks: readonly Task[]): Task[] {
  return tasks.filter((task) => !runningTasks([task.host]).some(({ pid }) => pid === task.pid));
}
