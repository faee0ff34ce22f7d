// Queries about the services of a node.
import { eventually } from "./eventually.ts";
import type { Node } from "./node.ts";

/** The standard output and error of a command on a node, without the final newline. */
export async function outputOf(node: Node, ...command: readonly [string, ...string[]]): Promise<string> {
  const { stdout, stderr } = await node.run(...command);
  return (stdout + stderr).trim();
}

export function mainProcess(node: Node, service: string): Promise<string> {
  return outputOf(node, "systemctl", "show", "-P", "MainPID", service);
}

/** The main processes of the services that the playbook has deployed, and digests of their files and of its records. */
export function serviceState(node: Node): Promise<string> {
  const script = `cd /var/lib/mesosc || exit
for each in *.program; do systemctl show -p Id -p MainPID "\${each%.program}"; done
{ find . -type f; sed 's|^|/|' ./*.files; } | sort | xargs md5sum 2>&1`;
  return outputOf(node, "sh", "-c", script);
}

/** Waits until a service has a new main process. Resolves with its PID. */
export async function untilRestarted(node: Node, service: string, former: string): Promise<string> {
  let id = former;
  await eventually(
    `another process of ${service}`,
    async () => {
      id = await mainProcess(node, service);
      return { seen: id, reached: id !== former && id !== "0" };
    },
    () => node.journal(service),
  );
  return id;
}

/** The last lines that a service logged on each of these nodes. */
export async function journals(nodes: readonly Node[], service: string): Promise<string> {
  const ends = nodes.map(async (node) => {
    const lines = (await node.journal(service)).split("\n");
    return `== ${service} on ${node.name}\n${lines.slice(-40).join("\n")}`;
  });
  return (await Promise.all(ends)).join("\n");
}
