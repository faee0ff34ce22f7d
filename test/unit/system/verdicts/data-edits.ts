// Sequences of two edits that change only the JSON file of a cluster, each with its expected verdict.
import type { Random } from "../../../helpers/oracle/random.ts";
import type { Edit, Files } from "./edits.ts";

const source = `cluster prod { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0-0.9.0 } }
node * from json("hosts.json")
ensemble main on role = zookeeper
masters on role = master
agents on role = agent {
  resources { cpus = "\${node.cpus}" }
}
`;

interface Host {
  readonly ip: string;
  readonly role: string;
  readonly cpus?: number;
  readonly owner?: string;
}

type Hosts = readonly (readonly [name: string, host: Host])[];

interface DataChange extends Pick<Required<Edit>, "isBlocked" | "isWarned"> {
  /** `subnet` has no hosts yet. */
  readonly make: (hosts: Hosts, subnet: number, random: Random) => Hosts;
}

const withRole = (hosts: Hosts, role: string): Hosts => hosts.filter(([, host]) => host.role === role);

function changing(hosts: Hosts, chosen: Hosts, change: (host: Host, index: number) => Partial<Host>): Hosts {
  return hosts.map((each, index) =>
    chosen.includes(each) ? [each[0], { ...each[1], ...change(each[1], index) }] : each,
  );
}

const replacing =
  (role: string, count: number): DataChange["make"] =>
  (hosts, subnet, random) =>
    changing(hosts, random.shuffle(withRole(hosts, role)).slice(0, count), (_, index) => ({
      ip: `10.${subnet}.0.${index + 1}`,
    }));

const losingAgents =
  (countOf: (agents: number) => number): DataChange["make"] =>
  (hosts, _, random) => {
    const agents = random.shuffle(withRole(hosts, "agent"));
    return hosts.filter((each) => !agents.slice(0, countOf(agents.length)).includes(each));
  };

const [harmless, warned] = [false, true].map((isWarned) => ({ isBlocked: false, isWarned })) as [
  DataChange,
  DataChange,
];

const changes: Readonly<Record<string, DataChange>> = {
  "an agent shrinks": {
    isBlocked: true,
    isWarned: false,
    make: (hosts, _, random) =>
      changing(hosts, [random.pick(withRole(hosts, "agent"))], ({ cpus = 0 }) => ({ cpus: cpus / 2 })),
  },
  "just over a third of the agents vanish": { ...warned, make: losingAgents((count) => Math.floor(count / 3) + 1) },
  "a third of the agents leave": { ...harmless, make: losingAgents((count) => Math.floor(count / 3)) },
  "two servers are replaced": { ...warned, make: replacing("zookeeper", 2) },
  "two masters are replaced": { ...warned, make: replacing("master", 2) },
  "one server is replaced": { ...harmless, make: replacing("zookeeper", 1) },
  "an unused field changes": {
    ...harmless,
    make: (hosts, subnet) => changing(hosts, hosts, () => ({ owner: `team${subnet}` })),
  },
};

function filesOf(text: string, hosts: Hosts): Files {
  return { "cluster.mesos": text, "hosts.json": JSON.stringify(Object.fromEntries(hosts), undefined, 2) };
}

export function dataEdit(random: Random): Edit {
  const counts = { zookeeper: 3, master: 3, agent: random.pick([6, 9, 14]) };
  const original = Object.entries(counts).flatMap(([role, length], subnet) =>
    Array.from(
      { length },
      (_, index) => [`${role}${index + 1}`, { ip: `10.0.${subnet}.${index + 1}`, role, cpus: 16 }] as const,
    ),
  );
  // The same kind twice is the case in which a comment that was left behind matches.
  const first = random.pick(Object.entries(changes));
  const second = random.chance(70) ? first : random.pick(Object.entries(changes));
  const step = ([name, { make, ...verdict }]: typeof first, hosts: Hosts, subnet: number) => ({
    name,
    verdict,
    hosts: make(hosts, subnet, random),
  });
  const one = step(first, original, 1);
  const two = step(second, one.hosts, 2);
  return {
    name: `data: ${one.name}`,
    ...one.verdict,
    before: filesOf(source, original),
    after: filesOf(source, one.hosts),
    next: (merged) => ({
      name: `data: ${one.name}, then ${two.name}`,
      ...two.verdict,
      after: filesOf(merged["cluster.mesos"] ?? "", two.hosts),
    }),
  };
}
