// Changes that endanger a quorum, an ID or a URL. Some results are harmless, and mesosc has to report the others.
import { addGroups, electionKey, generateReference, mainEnsemble, pinIds } from "./generate.ts";
import { activeRoles, type Cluster, type Kind, type Role, type Settings } from "./model.ts";
import type { Random } from "./random.ts";

interface Mistake {
  readonly kinds: readonly Kind[];
  make(role: Role, random: Random, cluster: Cluster): void;
}

const mistakes: Readonly<Record<string, Mistake>> = {
  "one member fewer": { kinds: ["ensemble", "masters"], make: removeLastMember },
  "a voter that becomes an observer": {
    kinds: ["ensemble"],
    make: (role) => role.observers.unshift(...role.hosts.splice(-1)),
  },
  "a server type on one node": {
    kinds: ["ensemble"],
    make: (role, random) => setSomewhere(role, random, { peerType: "observer" }),
  },
  "groups and weights": {
    kinds: ["ensemble"],
    make(role, random) {
      if (random.chance(70)) removeLastMember(role);
      if (role.hosts.length > 2 && random.chance(20)) removeLastMember(role);
      const ids = addGroups(role, random.pick([1, 1, 2, 3]));
      if (random.chance(40)) role.settings[`weight.${random.pick(ids)}`] = random.pick(["0", "1", "2"]);
    },
  },
  "a weight, with or without groups": {
    kinds: ["ensemble"],
    make(role, random) {
      if (random.chance(50)) removeLastMember(role);
      setSomewhere(role, random, { "weight.1": random.pick(["0", "1", "2"]) });
    },
  },
  "a group that may omit voters": {
    kinds: ["ensemble"],
    make: (role, random) => setSomewhere(role, random, { "group.1": random.pick(['"1:2"', '"1:2:3"']) }),
  },
  "an oracle for ties": {
    kinds: ["ensemble"],
    make(role, random) {
      removeLastMember(role);
      setSomewhere(role, random, { oraclePath: '"/etc/zookeeper/oracle"' });
    },
  },
  "an ID that may be taken": {
    kinds: ["ensemble"],
    make(role, random) {
      if (random.chance(50)) pinIds(role, 1);
      role.ids.splice(0, 1, { host: random.pick([...role.hosts, ...role.observers]), id: random.pick([1, 2, 3, 258]) });
    },
  },
  "a different port": {
    kinds: ["ensemble"],
    make: (role, random) =>
      setSomewhere(role, random, { [random.pick(["clientPort", "peerPort", "electionPort"])]: "2999" }),
  },
  "a written quorum": {
    kinds: ["masters"],
    make: (role, random) => setSomewhere(role, random, { quorum: random.pick(["1", "2", "3", "4", "unset"]) }),
  },
  "a different URL of the masters": {
    kinds: ["masters", "agents", "agents", "agents", "marathon", "chronos", "mesos-dns"],
    make(role, random, cluster) {
      setSomewhere(role, random, { [electionKey(role.kind)]: generateWrongUrl(cluster, random, "/mesos") });
    },
  },
  "a different URL of a framework's state": {
    kinds: ["marathon", "chronos"],
    make: (role, random, cluster) =>
      setSomewhere(role, random, { zk: generateWrongUrl(cluster, random, `/${role.tag}`) }),
  },
};

export function makeMistake(cluster: Cluster, random: Random): void {
  const candidates = Object.values(mistakes).flatMap((mistake) =>
    mistake.kinds.flatMap((kind) => activeRoles(cluster, kind).map((role) => ({ mistake, role }))),
  );
  if (candidates.length === 0) return;
  const { mistake, role } = random.pick(candidates);
  mistake.make(role, random, cluster);
}

function removeLastMember(role: Role): void {
  if (role.hosts.length < 2) return;
  role.hosts.pop();
  role.overrides = [];
  if (role.ids.length > 0) pinIds(role, 1);
}

/** Sets the values for the whole role, or for one of its nodes. */
function setSomewhere(role: Role, random: Random, settings: Settings): void {
  if (random.chance(50)) Object.assign(role.settings, settings);
  else role.overrides = [{ host: random.pick(role.hosts), settings }];
}

export function generateWrongUrl(cluster: Cluster, random: Random, path: string): string {
  const [first = "", ...others] = mainEnsemble(cluster).servers;
  const literal = (...servers: readonly string[]): string => `"zk://${servers.join(",")}${path}"`;
  return random.pick([
    generateReference(cluster, random, `${path}2`),
    generateReference(cluster, random, `${path}/a`),
    ...[...activeRoles(cluster, "ensemble"), ...cluster.externals].map(({ name }) => `${name}${path}`),
    literal(...others),
    literal(...others, ...others.slice(-1)),
    literal(
      first.replace(/\d+$/, (port) => `${Number(port) + 1}`),
      ...others,
    ),
    literal(first, ...others, "10.8.0.1:2181"),
    literal("10.8.0.1:2181", "10.8.0.2:2181", "10.8.0.3:2181"),
  ]);
}
