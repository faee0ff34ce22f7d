// Generates the cluster that the manual recommends: hosts from JSON at scattered addresses, labels, selectors, clients and the firewall.
import { sized } from "./size.ts";

export interface Inventory {
  readonly "cluster.mesos": string;
  readonly "hosts.json": string;
}

interface Variant {
  readonly firewall?: "nftables" | "none";
  /** Declares the agents of each rack separately. */
  readonly isByRack?: boolean;
  /** Adds a setting that restarts every agent. */
  readonly isChanged?: boolean;
}

const agentsPerRack = 20;
const agentsPerClient = 10;

/** Distinct, and almost never adjacent, as a cloud provider assigns them. */
function addressOf(number: number): string {
  const scattered = (number * 611_953) % 2 ** 20;
  return `10.${16 + (scattered >> 16)}.${(scattered >> 8) & 255}.${scattered & 255}`;
}

/** 15 fields, of which the cluster file uses five. */
function hostOf(number: number, role: string, rack: string): object {
  const tags = Array.from({ length: 9 }, (_, index) => [`tag${index + 1}`, `value${(number + index) % 7}`]);
  const own = { ip: addressOf(number), role, rack, cpus: 16 * (1 + (number % 2)), state: "active" };
  return { ...own, instance_id: `i-${number.toString(16).padStart(12, "0")}`, ...Object.fromEntries(tags) };
}

/** Three masters with ZooKeeper, and the agents. There is an `on` block for every 20 agents, and a client for every 10. */
export function inventoryOf(usual: number, { firewall = "nftables", isByRack, isChanged }: Variant = {}): Inventory {
  const agents = sized(usual, 3);
  const numbers = (length: number): number[] => Array.from({ length: Math.ceil(length) }, (_, index) => index + 1);
  const racks = numbers(agents / agentsPerRack).map((number) => `r${number}`);
  const hosts = [
    ...numbers(3).map((number) => [`master${number}`, hostOf(number, "master", `core${number}`)]),
    ...numbers(agents).map((number) => {
      const rack = `r${Math.ceil(number / agentsPerRack)}`;
      return [`${rack}-agent${number}`, hostOf(3 + number, "agent", rack)];
    }),
  ];
  const patterns = isByRack === true ? ["master*", ...racks.map((rack) => `${rack}-*`)] : ["*"];
  const overrides = racks.map((rack, index) => `  on rack = ${rack} { gc_disk_headroom = 0.${1 + (index % 3)} }`);
  const clients = numbers(agents / agentsPerClient).map(
    (number) => `client app${number} at ${addressOf(500_000 + number)} { zk = main/app${number} }`,
  );
  const source = `cluster bench { os = debian12  firewall = ${firewall}  versions { mesos = 1.11.0 } }

${patterns.map((pattern) => `node ${pattern} from json("hosts.json")`).join("\n")}

ensemble main on role = master { forceSnapshotSync = true }
masters on role = master

agents on role = agent {${isChanged === true ? "\n  gc_delay = 2d" : ""}
  resources { cpus = "\${node.cpus}"  mem = 30GB }
  attributes { rack = "\${node.rack}"  state = "\${node.state}" }
${overrides.join("\n")}
}

client operators at 10.9.0.0/24 { uses = [main, masters, agents, tasks] }
${clients.join("\n")}
`;
  return { "cluster.mesos": source, "hosts.json": `${JSON.stringify(Object.fromEntries(hosts), undefined, 2)}\n` };
}
