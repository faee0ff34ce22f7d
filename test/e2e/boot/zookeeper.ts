// Queries and commands for an ensemble.
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Lab } from "./lab.ts";
import type { Node } from "./node.ts";
import { eventually } from "./eventually.ts";
import { journals } from "./services.ts";

export const zkClient = "/usr/share/zookeeper/bin/zkCli.sh";

export type Mode = "leader" | "follower" | "observer" | "standalone" | "not serving" | "silent";

const serving: readonly Mode[] = ["leader", "follower", "observer", "standalone"];

/** A port for clients. */
export interface Port {
  readonly number: number;
  /** If the port has TLS: a file with the key and the certificate of a client. */
  readonly certificate?: string;
}

export const plain: Port = { number: 2181 };

const queryPlaintext = `exec 3<>"/dev/tcp/$1/$2" && printf %s "$0" >&3 && cat <&3`;
const queryWithTls = `printf %s "$0" | openssl s_client -quiet -no-CAfile -connect "$1:$2" -cert "$3"`;

/** The response of a node's server to a four-letter command; empty if it doesn't respond. */
export async function responseOf(lab: Lab, { address }: Node, command: string, port = plain): Promise<string> {
  const { number, certificate = "" } = port;
  const words = [certificate === "" ? queryPlaintext : queryWithTls, command, address, String(number), certificate];
  return (await lab.run("timeout", String(scaledSeconds(10)), "bash", "-c", ...words)).stdout;
}

/** The mode of a node's server; `silent` if it doesn't respond. */
export async function modeOf(lab: Lab, node: Node, port = plain): Promise<Mode> {
  const answer = await responseOf(lab, node, "srvr", port);
  if (answer.includes("not currently serving requests")) return "not serving";
  const reported = /^Mode: (.*)$/m.exec(answer)?.[1];
  return serving.find((mode) => mode === reported) ?? "silent";
}

/** Waits until the sorted modes of the servers are these. Rejects with their journals. */
export async function untilModes(
  lab: Lab,
  nodes: readonly Node[],
  modes: readonly Mode[],
  port = plain,
): Promise<void> {
  const wanted = modes.toSorted().join(", ");
  await eventually(
    wanted,
    async () => {
      const found = await Promise.all(nodes.map((node) => modeOf(lab, node, port)));
      const seen = nodes.map(({ name }, index) => `${name} ${found[index] ?? ""}`).join(", ");
      return { seen, reached: found.sort().join(", ") === wanted };
    },
    () => journals(nodes, "zookeeper"),
  );
}

/** The node that leads. */
export async function leaderOf(lab: Lab, nodes: readonly Node[]): Promise<Node> {
  const leaders: Node[] = [];
  for (const node of nodes) if ((await modeOf(lab, node)) === "leader") leaders.push(node);
  const [leader] = leaders;
  if (leader === undefined || leaders.length > 1) throw new Error(`${leaders.length} leaders`);
  return leader;
}

/** Runs a command of ZooKeeper's client against the server of this node. Resolves with its output. */
export function zkCli(node: Node, ...command: readonly string[]): Promise<string> {
  return zkCliAt(`${node.address}:2181`, node, ...command);
}

/** Like `zkCli`, with a connection string. */
export async function zkCliAt(connect: string, node: Node, ...command: readonly string[]): Promise<string> {
  const { stdout, stderr } = await node.run(zkClient, "-server", connect, ...command);
  return stdout + stderr;
}
