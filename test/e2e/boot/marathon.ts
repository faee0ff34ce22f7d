// Queries to Marathon.
import { requestJson } from "./http.ts";
import type { Lab } from "./lab.ts";
import { eventually } from "./eventually.ts";
import type { Node } from "./node.ts";
import { journals } from "./services.ts";

/** Waits until Marathon responds on these nodes and all agree on a leader among them. Resolves with that node. */
export async function leadingMarathon(lab: Lab, nodes: readonly Node[]): Promise<Node> {
  let found: Node | undefined;
  await eventually(
    "a leading Marathon",
    async () => {
      const page = { port: 8080, path: "/v2/leader" };
      const replies = await Promise.all(nodes.map((node) => requestJson<{ readonly leader: string }>(lab, node, page)));
      found = nodes.find(({ address }) => replies.every((answer) => answer?.leader === `${address}:8080`));
      return { seen: replies.map((answer) => answer?.leader ?? "none").join(", "), reached: found !== undefined };
    },
    () => journals(nodes, "marathon"),
  );
  if (found === undefined) throw new Error("no leading Marathon");
  return found;
}

export interface App {
  readonly id: string;
  readonly cmd: string;
  readonly instances: number;
  /** The time between SIGTERM and SIGKILL. */
  readonly taskKillGracePeriodSeconds?: number;
}

export interface AppTask {
  readonly id: string;
  /** The host name of its agent. */
  readonly host: string;
  readonly state: string;
}

/** Creates an app through this node's Marathon, and waits until its instances run. */
export async function runApp(lab: Lab, marathon: Node, app: App): Promise<readonly AppTask[]> {
  const body = JSON.stringify({ cpus: 0.01, mem: 32, portDefinitions: [], ...app });
  const options = ["--silent", "--show-error", "--fail-with-body", "--noproxy", "*", "--json", body];
  const { status, stdout, stderr } = await lab.run("curl", ...options, `http://${marathon.address}:8080/v2/apps`);
  if (status !== 0) throw new Error(`Marathon rejects the app ${app.id}: ${stdout}${stderr}`);
  let tasks: readonly AppTask[] = [];
  await eventually(
    `the tasks of ${app.id}`,
    async () => {
      tasks = (await runningTasks(lab, marathon, app.id)) ?? [];
      return { seen: JSON.stringify(tasks), reached: tasks.length === app.instances };
    },
    () => journals([marathon], "marathon"),
  );
  return tasks;
}

/** Undefined if Marathon doesn't respond. */
export async function runningTasks(lab: Lab, marathon: Node, appId: string): Promise<readonly AppTask[] | undefined> {
  const page = { port: 8080, path: `/v2/apps/${appId.replace(/^\//, "")}/tasks` };
  const reply = await requestJson<{ readonly tasks: readonly AppTask[] }>(lab, marathon, page);
  return reply?.tasks.filter(({ state }) => state === "TASK_RUNNING");
}
