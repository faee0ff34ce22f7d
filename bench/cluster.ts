// Generates cluster files of any size for the benchmarks.
import { sized } from "./size.ts";

/** The number of masters, and the number of agents in each rack. */
function sizesOf(usual: number): { masters: number; racks: readonly number[] } {
  const nodes = sized(usual, 6);
  const masters = nodes < 20 ? 3 : 5;
  const agents = nodes - masters;
  const count = Math.ceil(agents / 200);
  const perRack = Math.ceil(agents / count);
  return { masters, racks: Array.from({ length: count }, (_, rack) => Math.min(perRack, agents - rack * perRack)) };
}

const networkOf = (rack: number): string => `10.${1 + (rack >> 7)}.${rack & 127}`;

/**
 * Five masters with ZooKeeper (three in a small cluster), and Marathon on two of them. All other nodes are agents.
 * @param nodes The number of nodes, at least six.
 */
export function clusterOf(nodes: number): string {
  const { masters, racks } = sizesOf(nodes);
  const lines = racks.map(
    (count, rack) => `node r${rack + 1}n[1..${count}] at ${networkOf(rack)}.[1..${count}] { rack = "r${rack + 1}" }`,
  );
  return `# ${nodes} nodes.
cluster bench {
  os = debian12
  firewall = none
  versions { mesos = 1.11.0  marathon = 1.11.24 }
}

node master[1..${masters}] at 10.0.0.[1..${masters}]
${lines.join("\n")}

ensemble main on master[1..${masters}] { tickTime = 2000  initLimit = 10  syncLimit = 5  forceSnapshotSync = true }

masters on master[1..${masters}] {
  work_dir = "/var/lib/mesos"
  log_dir = "/var/log/mesos"
}

agents on r* {
  hostname = "\${node.name}"
  log_dir = "/var/log/mesos"
  resources { cpus = 8  mem = 30GB  ports = [31000..32000] }
  attributes { rack = "\${node.rack}" }
}

framework marathon on master[1..2] { mesos_user = nobody }
`;
}

/**
 * One cluster in two forms: with a pattern for each rack, and with nodes from `terraform.json`, which it selects by label.
 * `json` is what `terraform output -json` prints, with an address and three labels for each node.
 */
export function labeledClusterOf(nodes: number): Record<"fromPattern" | "fromJson" | "json", string> {
  const { masters, racks } = sizesOf(nodes);
  const pools = [
    // Each master has its own rack, so that the quorums survive the loss of one.
    { prefix: "master", count: masters, network: "10.0.0", labels: { cpus: 4, rack: "${node.name}", role: "master" } },
    ...racks.map((count, rack) => ({
      prefix: `r${rack + 1}n`,
      count,
      network: networkOf(rack),
      labels: { cpus: rack % 2 === 0 ? 8 : 16, rack: `r${rack + 1}`, role: "agent" },
    })),
  ];
  const patterns = pools.map(({ prefix, count, network, labels: { cpus, rack, role } }) => {
    return `node ${prefix}[1..${count}] at ${network}.[1..${count}] { cpus = ${cpus}  rack = "${rack}"  role = ${role} }`;
  });
  const hosts = pools.flatMap(({ prefix, count, network, labels }) =>
    Array.from({ length: count }, (_, index): [string, object] => [
      `${prefix}${index + 1}`,
      {
        address: `${network}.${index + 1}`,
        ...labels,
        rack: labels.rack.replace("${node.name}", `${prefix}${index + 1}`),
      },
    ]),
  );
  // Terraform sorts keys as strings, so r1n10 precedes r1n2.
  const value = Object.fromEntries(hosts.toSorted(([left], [right]) => (left < right ? -1 : 1)));
  const type = ["map", ["object", { address: "string", cpus: "number", rack: "string", role: "string" }]];

  const sourceOf = (
    declarations: readonly string[],
    [servers, agents, canary]: readonly string[],
  ): string => `cluster bench {
  os = debian12
  firewall = none
  versions { mesos = 1.11.0 }
}

${declarations.join("\n")}

ensemble main on ${servers} { forceSnapshotSync = true }
masters on ${servers}

agents on ${agents} {
  resources { cpus = "\${node.cpus}"  mem = 30GB }
  on ${canary} { gc_delay = 3d }
}
`;
  return {
    fromPattern: sourceOf(patterns, ["master*", "r*", "r1n*"]),
    fromJson: sourceOf(['node * from json("terraform.json#/hosts")'], ["role = master", "role = agent", "rack = r1"]),
    json: `${JSON.stringify({ hosts: { sensitive: false, type, value } }, undefined, 2)}\n`,
  };
}

/** Adds a setting that restarts every agent to the result of `clusterOf`. */
export function withNewSetting(source: string): string {
  return source.replace("agents on r* {", "$&\n  gc_delay = 2d");
}

/**
 * @param count The number of agents, 125 in each network.
 * @param distance The distance between their addresses. The firewall merges adjacent ones into ranges.
 */
export function agentsWithFirewall(count: number, distance: 1 | 2): string {
  const agents = Array.from(
    { length: sized(count, 3) },
    (_, index) => `node a${index + 1} at 10.1.${Math.floor(index / 125)}.${1 + distance * (index % 125)}`,
  );
  return `cluster bench { os = debian12  firewall = nftables  versions { mesos = 1.11.0 } }
node master[1..5] at 10.0.0.[1..5]
${agents.join("\n")}
ensemble main on master* { forceSnapshotSync = true }
masters on master*
agents on a*
client operators at 10.9.0.0/24 { uses = [masters] }
`;
}

/**
 * An ensemble whose client has many networks.
 * @param count The number of networks.
 * @param variant Different variants share no network.
 */
export function clientNetworks(count: number, variant: number): string {
  const networks = Array.from(
    { length: sized(count, 3) },
    (_, index) => `${10 + variant}.${index >> 7}.${2 * (index & 127)}.0/24`,
  );
  return `cluster bench { os = debian12  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { forceSnapshotSync = true }
client app at ${networks.join(",\n  ")} { zk = main/app }
`;
}

/** Each agent has its own role, and takes five lines. */
export function rolesOf(agents: number): string {
  const own = Array.from(
    { length: sized(agents, 3) },
    (_, index) => `node n${index + 1} at 10.1.${index >> 7}.${1 + (index & 127)}
agents a${index + 1} on n${index + 1} {
  work_dir = "/var/lib/mesos"
  resources { cpus = ${1 + (index % 32)}  mem = 30GB }
}`,
  );
  return `cluster roles { os = debian12  firewall = none  versions { mesos = 1.11.0 } }
node master[1..5] at 10.0.0.[1..5]
ensemble main on master[1..5] { tickTime = 2000  initLimit = 10  syncLimit = 5  forceSnapshotSync = true }
masters on master[1..5] { work_dir = "/var/lib/mesos" }
${own.join("\n")}
`;
}

/**
 * A main file, and a file for each rack that declares its nodes one by one. 40 racks take 10,000 lines.
 * @returns The sources by path, starting with the main file.
 */
export function racksOf({ racks = 40, nodes = 30 } = {}): Readonly<Record<string, string>> {
  const main = `# One data center; each rack has its own file.
cluster racks {
  os = debian12
  firewall = none
  versions { mesos = 1.11.0  marathon = 1.11.24 }
}

include "racks/*.mesos"

node master[1..5] at 10.0.0.[1..5]

ensemble main on master[1..5] {
  forceSnapshotSync = true
  tickTime  = 2000
  initLimit = 10
  syncLimit = 5
}

masters on master[1..5] {
  work_dir = "/var/lib/mesos"
  log_dir  = "/var/log/mesos"
}

framework marathon on master[1..3] { mesos_user = nobody }
`;
  const numbers = Array.from({ length: sized(racks, 4) }, (_, index) => index + 1);
  return {
    "cluster.mesos": main,
    ...Object.fromEntries(numbers.map((rack) => [`racks/rack${rack}.mesos`, rackOf(rack, nodes)])),
  };
}

function rackOf(rack: number, nodes: number): string {
  const declared = Array.from({ length: nodes }, (_, index) => {
    const slot = index + 1;
    return `# Bought in ${2014 + (slot % 5)}.
node r${rack}n${slot} at 10.1.${rack}.${slot} {
  rack   = r${rack}
  slot   = ${slot}
  serial = "SN-${rack}-${1000 + slot}"
  disks  = ${1 + (slot % 4)}
}
`;
  });
  return `# Rack ${rack}, from top to bottom.
group rack${rack} = r${rack}n*

${declared.join("\n")}
agents rack${rack} on rack${rack} {
  work_dir = "/var/lib/mesos"
  hostname = "\${node.name}"
  resources { cpus = 16  mem = 60GB  ports = [31000..32000] }
  attributes {
    rack  = "\${node.rack}"
    slot  = "\${node.slot}"
    disks = "\${node.disks}"
  }
  on r${rack}n[1..3] { resources { cpus = 32 } }
}
`;
}
