// All changes of who votes, from 1 to 7 voters, and what else can change at the same time.
import type { ClusterChange } from "./changes.ts";

/** What the cluster has before and after the change, besides its voters. */
export interface Kind {
  readonly title: string;
  readonly service: ClusterChange["service"];
  readonly before: Settings;
  readonly after: Settings;
}

interface Settings {
  readonly release?: string;
  readonly options?: string;
}

const tls = 'ssl.quorum.keyStore.location = "/k"  ssl.quorum.trustStore.location = "/t"  sslQuorum = true';

export const kinds: readonly Kind[] = [
  { title: "servers", service: "zookeeper", before: {}, after: {} },
  { title: "masters", service: "mesos-master", before: {}, after: {} },
  { title: "servers of 3.4", service: "zookeeper", before: { release: "3.4.14" }, after: { release: "3.4.14" } },
  { title: "an upgrade from 3.4", service: "zookeeper", before: { release: "3.4.14" }, after: {} },
  { title: "a downgrade", service: "zookeeper", before: {}, after: { release: "3.6.3" } },
  { title: "TLS", service: "zookeeper", before: {}, after: { options: tls } },
  { title: "no TLS any more", service: "zookeeper", before: { options: tls }, after: {} },
  { title: "another port", service: "zookeeper", before: {}, after: { options: "electionPort = 3999" } },
  { title: "TLS on another port", service: "zookeeper", before: {}, after: { options: `${tls}  electionPort = 3999` } },
  { title: "another limit", service: "mesos-master", before: {}, after: { options: "max_completed_frameworks = 9" } },
  { title: "a setting", service: "zookeeper", before: {}, after: { options: "maxClientCnxns = 99" } },
  {
    title: "a setting with TLS",
    service: "zookeeper",
    before: { options: tls },
    after: { options: `${tls}  maxClientCnxns = 99` },
  },
  { title: "a data move", service: "zookeeper", before: {}, after: { options: 'dataDir = "/srv/zookeeper"' } },
  {
    title: "a data move and TLS",
    service: "zookeeper",
    before: {},
    after: { options: `${tls}  dataDir = "/srv/zookeeper"` },
  },
];

/** Up to so many voters before and after it. Some stay, some join, and some leave, which can be the first or the last ones. */
export function changesOf(kind: Kind, voters: number): readonly ClusterChange[] {
  const changes: ClusterChange[] = [];
  for (let staying = 0; staying <= voters; staying++)
    for (let joining = 0; staying + joining <= voters; joining++)
      for (let leaving = 0; staying + leaving <= voters; leaving++) {
        if (staying + joining === 0 || staying + leaving === 0) continue;
        if (joining + leaving === 0 && kind.before === kind.after) continue;
        const [stay, join, leave] = [nodes("s", staying), nodes("j", joining), nodes("l", leaving)];
        const name = `${kind.title}: ${String(staying)} stay, ${String(joining)} join, ${String(leaving)} leave`;
        changes.push(changeOf(kind, name, [...stay, ...leave], [...stay, ...join]));
        // Then the new ones get the lowest IDs.
        if (staying > 0 && joining > 0 && leaving > 0)
          changes.push(changeOf(kind, `${name} first`, [...leave, ...stay], [...stay, ...join]));
      }
  return changes;
}

/** The role of a server before and after a change, by the first letter of its name. */
const sorts = {
  s: { before: "voter", after: "voter" },
  j: { before: "absent", after: "voter" },
  l: { before: "voter", after: "absent" },
  p: { before: "observer", after: "voter" },
  d: { before: "voter", after: "observer" },
  o: { before: "observer", after: "observer" },
  n: { before: "absent", after: "observer" },
  r: { before: "observer", after: "absent" },
} as const;

/**
 * Changes with observers and up to so many servers in all. Besides the voters that stay, join and leave, servers are promoted
 * and demoted, and at most one observer each stays, is new and is removed.
 */
export function observerChangesOf(kind: Kind, servers: number): readonly ClusterChange[] {
  let selections: readonly (readonly string[])[] = [[]];
  for (const letter of Object.keys(sorts)) {
    selections = selections.flatMap((names) => {
      const most = Math.min(servers - names.length, "onr".includes(letter) ? 1 : servers);
      return Array.from({ length: most + 1 }, (_, count) => [...names, ...nodes(letter, count)]);
    });
  }
  return selections.flatMap((names) => observerChangeOf(kind, names) ?? []);
}

/** Undefined if the change has no observers, or if ZooKeeper doesn't start with one of the two cluster files. */
export function observerChangeOf(kind: Kind, names: readonly string[]): ClusterChange | undefined {
  const having = (time: "before" | "after", role: string): readonly string[] =>
    names.filter((name) => sorts[name.charAt(0) as keyof typeof sorts][time] === role);
  const [old, now] = [having("before", "voter"), having("after", "voter")];
  const observers = { old: having("before", "observer"), now: having("after", "observer") };
  const starts = (voters: readonly string[], { length }: readonly string[]): boolean =>
    voters.length > Math.min(length, 1);
  if (observers.old.length + observers.now.length === 0) return undefined;
  if (!starts(old, observers.old) || !starts(now, observers.now)) return undefined;
  if (kind.before === kind.after && names.every((name) => /^[so]/.test(name))) return undefined;
  return changeOf(kind, `${kind.title}: ${names.join(" ")}`, old, now, observers);
}

function nodes(prefix: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}${String(index + 1)}`);
}

export function changeOf(
  { service, before, after }: Kind,
  name: string,
  old: readonly string[],
  now: readonly string[],
  observers: ClusterChange["observers"] = { old: [], now: [] },
): ClusterChange {
  const write = service === "zookeeper" ? ensembleOn : mastersOn;
  const [allOld, allNow] = [
    [...old, ...observers.old],
    [...now, ...observers.now],
  ];
  const ids = new Map(allOld.map((node, index) => [node, index + 1]));
  const free = allOld.flatMap((node) => (allNow.includes(node) ? [] : [ids.get(node) ?? 0]));
  const idOf = (node: string): number => ids.get(node) ?? free.shift() ?? allOld.length + allNow.indexOf(node) + 1;
  return {
    name,
    service,
    old,
    now,
    observers,
    before: write(ids, before, observers.old),
    after: write(new Map(allNow.map((node) => [node, idOf(node)])), after, observers.now),
  };
}

type Ids = ReadonlyMap<string, number>;

function ensembleOn(ids: Ids, { release = "3.8.4", options = "" }: Settings, observers: readonly string[]): string {
  const observing = observers.length === 0 ? "" : `observers = [${observers.join(", ")}]`;
  const list = [...ids].map(([node, id]) => `${node}: ${String(id)}`);
  return `cluster c { firewall = none  versions { zookeeper = ${release} } }
${machines(ids)}
# mesosc: allow ensemble-even on the way to an odd number
ensemble main on ${[...ids.keys()].join(", ")} { packaging = tarball  user = zookeeper  ids = { ${list.join(", ")} }  ${observing}  ${options} }
`;
}

function mastersOn(ids: Ids, { options = "" }: Settings): string {
  return `cluster c { firewall = none }
${machines(ids)}
node z[1..3] at 10.0.9.[1..3]
ensemble main on z*
# mesosc: allow masters-even on the way to an odd number
masters on ${[...ids.keys()].join(", ")} { ${options} }
`;
}

function machines(ids: Ids): string {
  return [...ids.keys()]
    .map((name) => `node ${name} at 10.0.${String(Object.keys(sorts).indexOf(name.charAt(0)))}.${name.slice(1)}`)
    .join("\n");
}

/** What the simulation needs of a change. `before` is empty for a first rollout. */
export type Rollout = Pick<ClusterChange, "name" | "before" | "after"> & {
  readonly service: string;
  /** Whether `before` runs without mesosc, so that the rollout is a handover. */
  readonly imported?: boolean;
  /** A cluster file without the service, which was rolled out after `before`. */
  readonly removal?: string;
  /** Whether `after` lacks the service. `before` is then rolled out again at the end. */
  readonly removes?: boolean;
  /** How the first run is usually started; see `STARTS` in scenario.py. */
  readonly start?: string;
};

function kindOf(title: string): Kind {
  const kind = kinds.find((each) => each.title === title);
  if (kind === undefined) throw new Error(`no kind of change is called ${title}`);
  return kind;
}

function membership(title: string, staying: number, joining: number, leaving: number): Rollout {
  const name = `${title}: ${String(staying)} stay, ${String(joining)} join, ${String(leaving)} leave`;
  const stay = nodes("s", staying);
  return changeOf(kindOf(title), name, [...stay, ...nodes("l", leaving)], [...stay, ...nodes("j", joining)]);
}

/** The new server doesn't take the ID of the one that it replaces. */
function withNewId(rollout: Rollout): Rollout {
  return { ...rollout, name: `new ID, ${rollout.name}`, after: rollout.after.replace(/j1: \d+/, "j1: 9") };
}

function withObservers(title: string, names: string): Rollout {
  const change = observerChangeOf(kindOf(title), names.split(" "));
  if (change === undefined) throw new Error(`${names} is no change with observers`);
  return change;
}

function firstRollout({ service, after }: Rollout, name: string): Rollout {
  return { name: `first rollout: ${name}`, service, before: "", after };
}

function imported(rollout: Rollout): Rollout {
  return { ...rollout, name: `imported, ${rollout.name}`, imported: true };
}

/** The same change adds `backup`. */
function withBackup(rollout: Rollout): Rollout {
  const section = 'backup { to = "/backup" }';
  const after = rollout.after.replace(/^(ensemble main on [^{\n]*)(?:\{(.*)\})?$/m, `$1 { ${section} $2 }`);
  return { ...rollout, name: `backup, ${rollout.name}`, after };
}

/** Both cluster files have a firewall. */
function withFirewall(rollout: Rollout): Rollout {
  const uses = rollout.service === "zookeeper" ? "" : " uses = [masters] ";
  const add = (source: string): string =>
    `${source.replace("firewall = none", "firewall = nftables")}client app at 10.9.0.1 { zk = main/app ${uses}}\n`;
  return { ...rollout, name: `firewall, ${rollout.name}`, before: add(rollout.before), after: add(rollout.after) };
}

/** The new voter's node has another role, so a revert doesn't take it out of the cluster. */
function withSpareNode(rollout: Rollout): Rollout {
  const agents = "agents on j1\n";
  const before = `${rollout.before}node j1 at 10.0.1.1\n${agents}`;
  return { ...rollout, name: `spare node, ${rollout.name}`, before, after: rollout.after + agents };
}

/** With `packages`, the new version replaces the running one, instead of getting its own directory. */
function withInstallation(rollout: Rollout, source: "tarball" | "packages"): Rollout {
  const section = source === "tarball" ? "" : 'software { command = "true"  packages = ["zk=$2"] }';
  const add = (text: string): string =>
    text.replace(/(versions \{ zookeeper = (\S+) [^]*packaging = tarball)/, `install = true  $1  ${section}`);
  return { ...rollout, name: `${source}, ${rollout.name}`, before: add(rollout.before), after: add(rollout.after) };
}

const withoutService = ({ service, before }: Rollout): string =>
  before.replace(service === "zookeeper" ? /^(#.*\n)?ensemble .*/m : /^(#.*\n)?masters .*/m, "");

function removal(rollout: Rollout): Rollout {
  const before = withBackup({ ...rollout, after: rollout.before }).after;
  return {
    name: `removal, ${rollout.name}`,
    service: rollout.service,
    before,
    after: withoutService(rollout),
    removes: true,
  };
}

function redeclaration(rollout: Rollout): Rollout {
  return { ...rollout, name: `redeclaration, ${rollout.name}`, removal: withoutService(rollout) };
}

function resync(rollout: Rollout): Rollout {
  return { ...rollout, name: `resync, ${rollout.name}`, start: "forced-resync" };
}

function agents(count: number, options: string, masters = ""): string {
  return `cluster c { firewall = none }
node m1 at 10.0.8.1
node a[1..${String(count)}] at 10.0.7.[1..${String(count)}]
ensemble main on m1
masters on m1 { ${masters} }
agents on a* { ${options} }
`;
}

function mesosTls(more = ""): string {
  const files = 'LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"';
  return `environment { LIBPROCESS_SSL_ENABLED = true  ${files}  ${more} }`;
}

function mastersWithAgents(options: string): string {
  return `cluster c { firewall = none }
node s[1..3] at 10.0.8.[1..3]
node a1 at 10.0.7.1
ensemble main on s1
masters on s* { ${options} }
agents on a1
`;
}

/** One change of each shape. These get the most faults. */
export const typicalRollouts: readonly Rollout[] = [
  ...[1, 3, 5].map((voters) => membership("a setting", voters, 0, 0)),
  ...[1, 3].map((voters) => membership("a data move", voters, 0, 0)),
  membership("a setting with TLS", 3, 0, 0),
  membership("TLS", 3, 0, 0),
  membership("another port", 3, 0, 0),
  membership("servers", 1, 2, 0),
  membership("servers", 3, 2, 0),
  membership("servers", 2, 1, 1),
  membership("servers", 3, 0, 2),
  withObservers("a setting", "s1 s2 s3 o1"),
  withObservers("servers", "s1 s2 p1 d1"),
  withObservers("servers", "s1 s2 s3 n1 r1"),
  membership("another limit", 3, 0, 0),
  membership("masters", 1, 2, 0),
  membership("masters", 3, 2, 0),
  membership("masters", 2, 1, 1),
  firstRollout(membership("servers", 3, 0, 0), "three servers"),
  firstRollout(withObservers("a setting", "s1 s2 s3 o1"), "an observer"),
  firstRollout(membership("masters", 3, 0, 0), "three masters"),
  imported(membership("a setting", 3, 0, 0)),
  imported(membership("servers", 2, 1, 1)),
  imported(membership("masters", 1, 2, 0)),
  withBackup(membership("an upgrade from 3.4", 3, 0, 0)),
  withBackup(membership("a data move", 1, 0, 0)),
  withBackup(membership("masters", 3, 2, 0)),
  withBackup(imported(membership("servers", 2, 1, 1))),
  resync(membership("servers", 3, 0, 0)),
  resync(membership("masters", 3, 0, 0)),
  {
    name: "agents: 3 change, 1 joins",
    service: "mesos-slave",
    before: agents(3, ""),
    after: agents(4, "gc_delay = 1days"),
  },
  {
    name: "agents: 2 are replaced",
    service: "mesos-slave",
    before: agents(2, ""),
    after: agents(2, 'attributes = "rack:a" # mesosc: allow identity-changed they are replaced\n'),
  },
  {
    name: "masters with agents",
    service: "mesos-master",
    before: mastersWithAgents(""),
    after: mastersWithAgents("offer_timeout = 1min"),
  },
  {
    name: "agents: 20 change, 1 leaves",
    service: "mesos-slave",
    before: agents(21, ""),
    after: agents(20, "gc_delay = 1days"),
  },
  {
    name: "agents: between two restarts of the masters",
    service: "mesos-master",
    before: agents(2, ""),
    after: agents(2, mesosTls("LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true"), mesosTls()),
  },
  {
    name: "agents: before the masters",
    service: "mesos-slave",
    before: agents(
      2,
      'credential = { principal: a, secret: "12345678" }',
      'credentials = [{ principal: a, secret: "12345678" }]',
    ),
    after: agents(2, ""),
  },
  withInstallation(membership("an upgrade from 3.4", 3, 0, 0), "packages"),
  withInstallation(membership("servers", 3, 2, 0), "tarball"),
  withFirewall(membership("servers", 3, 2, 0)),
  withFirewall(membership("servers", 2, 1, 1)),
  withFirewall(membership("another port", 3, 0, 0)),
  withFirewall(membership("masters", 2, 1, 1)),
  removal(membership("servers", 3, 0, 0)),
  removal(membership("masters", 3, 0, 0)),
  redeclaration(membership("a setting", 3, 0, 0)),
  redeclaration(membership("servers", 2, 1, 1)),
  imported(membership("a setting", 2, 1, 1)),
  withNewId(membership("servers", 2, 1, 1)),
  withSpareNode(membership("masters", 2, 1, 1)),
];

function withCa(directory: "old" | "new", servers: number, options = "tls = true"): string {
  const numbers = Array.from({ length: servers }, (_, index) => index + 1);
  return `cluster c { os = debian12  firewall = none  certificates { directory = "${directory}" } }
${numbers.map((each) => `node s${each} at 10.0.0.${each}`).join("\n")}
ensemble main on s* { ${options}  ids = { ${numbers.map((each) => `s${each}: ${each}`).join(", ")} } }
`;
}

/** The certificates are issued once per directory, so each of these needs its own simulation. */
export const caRotations: readonly Rollout[] = [3, 5].map((servers) => ({
  name: `a new CA: ${servers} servers`,
  service: "zookeeper",
  before: withCa("old", servers),
  after: withCa("new", servers),
}));

const users = 'users { app = "12345678" }';
const peerUsers = 'peer_users { quorum = "87654321" }';
const ownClientTls = `clientPort = 0  secureClientPort = 2281  ssl.keyStore.location = "/k"  ssl.trustStore.location = "/t"
  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory  ssl.clientAuth = none`;
const tlsChanges = {
  "no TLS": ["", ""],
  "own certificates": ["", `${tls}  ${ownClientTls}`],
  "TLS on": ["", "tls = true"],
  "TLS off": ["tls = true", ""],
} as const;
const passwordChanges = {
  "no passwords": ["", ""],
  "client passwords": ["", users],
  "optional client passwords": [users, `${users}  sessionRequireClientSASLAuth = false`],
  "peer passwords": ["", peerUsers],
  "all passwords": ["", `${users}  ${peerUsers}`],
} as const;

/** Their transition rules share phases, and most of them stop for clients. */
export const securityChanges: readonly Rollout[] = Object.entries(tlsChanges)
  .flatMap(([tlsName, [oldTls, newTls]]) =>
    Object.entries(passwordChanges).map(([name, [oldPasswords, newPasswords]]) => ({
      name: `${tlsName}, ${name}`,
      service: "zookeeper",
      before: withCa("old", 3, `${oldTls}  ${oldPasswords}`),
      after: withCa("old", 3, `${newTls}  ${newPasswords}`),
    })),
  )
  .filter(({ before, after }) => before !== after);
