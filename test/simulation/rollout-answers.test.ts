// How the executor handles ownership, locks, variables, secrets, preflight and state files. It runs against the simulated hosts.
import { isDeepStrictEqual } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";

/** One run of the playbook. */
interface Event {
  /** Whose checkout it uses; by default, Alice's. */
  readonly by?: string;
  /** The cluster file to compile first. */
  readonly source?: string;
  /** Whose state file the checkout gets before that. */
  readonly stateOf?: string;
  /** A replacement in the state file before the compile. */
  readonly stateEdit?: readonly [from: string, to: string];
  /** The blocked changes in the plan. Only `mesosc apply` creates such a plan, because `compile` rejects them. */
  readonly problems?: readonly string[];
  readonly variables?: object;
  /** Changes to the hosts before the run: attributes of `Host` in simulation/host.py, by name. */
  readonly hosts?: Readonly<Record<string, object>>;
  /** The hosts whose ZooKeeper server is stopped before the run. */
  readonly stopped?: readonly string[];
  /** The hosts whose ZooKeeper server runs outside its service. */
  readonly startedByHand?: readonly string[];
  /** The hosts on which ZooKeeper's files are edited before the run. */
  readonly edited?: readonly string[];
  /** The hosts' records get this `DB_PASSWORD` in plain text, as mesosc 0.11 stored it. */
  readonly plainPassword?: string;
  /** A new ID for the data of a ZooKeeper server, by host. */
  readonly dataIds?: Readonly<Record<string, string>>;
  /** The hosts that lose their services, data and records before the run. */
  readonly reinstalled?: readonly string[];
  /** Those of them that keep their ZooKeeper data, as on a separate disk. */
  readonly keptData?: readonly string[];
  /** How many of the masters that are elected next never read the registry. */
  readonly stalls?: number;
  /** The hosts whose master is stopped, and loses its log. */
  readonly lostLogs?: readonly string[];
  /** The hosts on which the operator creates an empty log for a master. */
  readonly initializedLogs?: readonly string[];
  /** All masters are stopped, and the log of the first of these hosts is copied to the others. */
  readonly copiedLog?: readonly string[];
  readonly limit?: readonly string[];
  readonly tags?: readonly string[];
  readonly check?: boolean;
  /** The seconds since the previous run. */
  readonly after?: number;
  /** The moment at which the controller is killed. */
  readonly killed?: string;
  readonly isReadOnly?: boolean;
  /** Runs in the checkout after the compile, with the functions of `GIT` in table.py. */
  readonly shell?: string;
  /** A replacement in the hosts' history. */
  readonly historyEdit?: readonly [from: string, to: string];
  /** Restores a backup with `source`, instead of rolling it out. */
  readonly restores?: true;
  /** Runs `mesosc apply`, with a review and then its approval, instead of the playbook. */
  readonly isApply?: boolean;
  /** First runs the playbook with --check on a copy of the hosts, for `checkStatus`. */
  readonly isChecked?: boolean;
  /** False if the operator gives no consent to downtime. */
  readonly allowsDowntime?: false;
}

interface Result {
  readonly status: number | null;
  /** The summary. */
  readonly output: string;
  /** What the playbook prints while it runs. */
  readonly progress: string;
  readonly checkStatus: number | null;
  /** Whether the run has failed before its first action. */
  readonly isRefused: boolean;
  /** The disruptive commands and their hosts. */
  readonly changed: readonly string[];
  /** The pulls of images among those commands, in their order. */
  readonly pulls: readonly string[];
  /** The commands that deliver or remove node-level files, and their hosts. */
  readonly bundles: readonly string[];
  /** The node of each bundle in the state file. */
  readonly recordedBundles: readonly string[];
  /** `HOST SERVICE REASON` for each archive on the hosts. */
  readonly archives: readonly string[];
  /** The hosts that have an archive with every acknowledged write. */
  readonly fullyBackedUp: readonly string[];
  readonly installed: readonly (readonly [host: string, command: string])[];
  /** For each host with a firewall: the hosts that can connect to its peer port. */
  readonly admitted: Readonly<Record<string, readonly string[]>>;
  /** What `mesosc apply` would ask for. */
  readonly consents: readonly string[];
  /** The variables that a refusal lists, and the consents that follow from them. */
  readonly needs: readonly string[];
  /** The executor's last advice to `mesosc apply`. */
  readonly next: string;
  readonly locked: readonly string[];
  readonly hasRecordedDrift: boolean;
  readonly hasRecordedPassword: boolean;
  readonly keptState: boolean;
  readonly review: object | null;
  /** The message that `mesosc apply` prints first. */
  readonly stale: string;
  /** For each host with a history: the outcomes of its deployments. */
  readonly outcomes: readonly string[];
}

/** The runs, and the result of the last one. */
type Case = readonly [readonly Event[], Partial<Result>];

const cluster = (more = "", name = "c", nodes = "z[1..3] at 10.0.0.[1..3]"): string =>
  `cluster ${name} { os = debian12  firewall = none }\nnode ${nodes}\nensemble main on z* { ${more} }\n`;
const withPassword = (password: string, more = ""): string => cluster(`users { app = "${password}" }  ${more}`);
const inEnvironment = 'environment { DB_PASSWORD = "hunter2" }';

const deployed: Event = { source: cluster() };
const withoutEnsemble: Event = { source: cluster().replace(/ensemble.*/, "") };
const abandoned: Event = { ...withoutEnsemble, variables: { mesosc_confirm: "main" } };
const withoutMasters: readonly Event[] = [
  { source: `${cluster()}masters on z*` },
  { ...deployed, variables: { mesosc_confirm: "masters" } },
];
const lastArchives = ["z1", "z2", "z3"].map((host) => `${host} zookeeper manual`);
const bothArchives = lastArchives.flatMap((each) => [each, each]);
const onOneFormerHost: Event = { source: cluster("ids = { z4: 2, z5: 3 }", "c", "z[1,4,5] at 10.0.0.[1,4,5]") };
const changed = cluster("maxClientCnxns = 99");
const replaced: Event = { source: cluster("ids = { z4: 3 }", "c", "z[1,2,4] at 10.0.0.[1,2,4]") };
const withNewId: Event = { source: cluster("ids = { z4: 4 }", "c", "z[1,2,4] at 10.0.0.[1,2,4]") };
/** z3 is removed, and z4 has not started. */
const halfReplaced: Event = { ...replaced, killed: "before the start of zookeeper on z4" };
const mastersOn = (nodes: string): Event => ({
  source: `${cluster().replace("z*", "z[1..3]")}node z[4..5] at 10.0.0.[4..5]\nmasters on ${nodes}\nagents on z4, z5\n`,
});
const halfMovedMaster = [
  mastersOn("z[1..3]"),
  { ...mastersOn("z1, z2, z4"), killed: "before the start of mesos-master on z4" },
];
const inContainers = (version: string): Event => ({ source: cluster(`packaging = container  version = ${version}`) });
const killed: Event = { source: changed, killed: "after the survey" };
const bob: Event = { by: "bob", source: changed, stateOf: "alice" };

const restarted = { status: 0, changed: ["change z1", "change z2", "change z3"] };
const unchanged = { status: 0, changed: [] };
const saying = (text: string): { readonly output: string } => ({ output: expect.stringContaining(text) as string });
const refused = (text: string): Partial<Result> => ({ status: 2, changed: [], ...saying(text) });

const keepingDrift: Event = { variables: { mesosc_keep_drift: true } };
const reviewed: Event = { isApply: true };
const unconsenting: Event = { ...reviewed, allowsDowntime: false, after: 60 };
const fullRestart: Event = { ...unconsenting, variables: { mesosc_full_restart: "zookeeper" } };
const z3IsOff = { z3: { has_ssh: false } };
/** A run that had begun would report that it has failed. */
const refusedInReview = (text: string): Partial<Result> => ({
  ...refused(text),
  output: expect.stringMatching(new RegExp(`^(?!.*rollout has failed).*${text}.*Nothing was changed`, "s")) as string,
});

const managed = (more = ""): string => cluster(more).replace("debian12", "debian12  install = true");
const tarballOf = (version: string): string => managed(`packaging = tarball  version = ${version}`);
const withPackage = (more = ""): string => managed(`software { packages = [extra] }  ${more}`);

const interruptedDaemon = { is_installing: true, installing_daemons: ["zookeeper"] };
const broken = { lacks_software: ["zookeeper"] };
const withoutJava = { outcomes: { java: "missing" } };
const unmounted = { outcomes: { mount: "missing /data" } };
const installing = (command: string): object => ({ mesosc_install: { zookeeper: command } });
const matching = (pattern: RegExp): { readonly output: string } => ({
  output: expect.stringMatching(pattern) as string,
});

const backup = (every = "1h"): string => `backup { to = "/backup"  every = ${every} }`;
const backedUp: Event = { source: cluster(backup()) };
const rescheduled: Event = { source: cluster(backup("2h")) };
/** Bob has a checkout of the first rollout. */
const team: readonly Event[] = [deployed, { ...bob, ...deployed }];
const committed: readonly Event[] = [deployed, backedUp].map((each) => ({ ...each, shell: "commit" }));
const uncommitted: readonly Event[] = [{ ...deployed, shell: "commit" }, backedUp];
const oldClone: Event = { ...deployed, by: "bob", shell: "base_on ~1" };
const newClone: Event = { ...rescheduled, by: "bob", shell: "base_on" };
const stale = { ...refused("would revert the last change (alice, 1970-"), bundles: [], locked: [], keptState: true };
const restoredBy = (by: string, { source = "" }: Event): Event => ({ by, source, restores: true });
/** Bob lacks Alice's change of the schedule. */
const staleBob: readonly Event[] = [backedUp, { ...bob, ...backedUp }, rescheduled];
const editedByBob: Event = { by: "bob", source: cluster(`${backup()}  maxClientCnxns = 7`) };
const serversOn = (...ids: readonly number[]): Event => ({
  source: cluster(`ids = { ${ids.map((id) => `z${id}: ${id}`).join(", ")} }`, "c", `z[${ids}] at 10.0.0.[${ids}]`),
});
const firstServers = serversOn(1, 2, 3);
const moves = [serversOn(1, 2, 3, 4, 5), serversOn(3, 4, 5), serversOn(4, 5, 6)];
/** Bob has a checkout from before the ensemble left all of its first hosts. */
const movedAway: readonly Event[] = [firstServers, { ...bob, ...firstServers }, ...moves];
const movedInGit: readonly Event[] = [firstServers, ...moves].map((each) => ({ ...each, shell: "commit" }));
const decommissioned: Event = { source: "cluster c { os = debian12 }", variables: { mesosc_confirm: "main" } };
const secondEnsemble = {
  ...refused("z1, z2 and z3 left main, which runs on 10.0.0.4 and 10.0.0.5 now, so this run would start a second"),
  locked: [],
  keptState: true,
};
const started = { status: 0, changed: ["change z1", "change z2", "change z3"] };
const withoutHistory = { z1: { history: [] }, z2: { history: [] }, z3: { history: [] } };
const all = ["z1", "z2", "z3"];
const delivered = (...hosts: string[]): Partial<Result> => ({
  ...unchanged,
  bundles: hosts.map((host) => `deliver ${host}`),
});
const removed = { ...unchanged, bundles: all.map((host) => `remove_bundle ${host}`), recordedBundles: [] };
const fiveServers: Event = { source: cluster(backup(), "c", "z[1..5] at 10.0.0.[1..5]") };
const moved = cluster(`${backup()}  dataDir = "/srv/zookeeper"`);
const archives = (reason: string, hosts = "123"): readonly string[] =>
  Array.from(hosts, (number) => `z${number} zookeeper ${reason}`);
const withMasters = (version: string): string =>
  `${cluster(backup()).replace("debian12", `debian12  versions { mesos = ${version} }`)}masters on z*`;
const replacedMasters = `${cluster()}node m[4..5] at 10.0.0.[4..5]\nmasters on z1, m*`;
const threeMasters: Event = { source: `${cluster()}masters on z*` };
const lostLogs: Event = { lostLogs: ["z2", "z3"] };
const restoreMasters = "as `mesosc explain restore-masters` describes";
const withoutResync = { status: 2, changed: [], ...matching(/^(?!.*mesosc_resync).*explain restore-masters/s) };
const withAgents = (masters = "", agents = ""): string =>
  `${cluster()}node a[4..5] at 10.0.0.[4..5]\nmasters on z* { ${masters} }\nagents on a* { ${agents} }`;
const failedElsewhere = `1 d-1 00000001 failed ${JSON.stringify({
  number: 9,
  time: 0,
  ...Object.fromEntries(
    "by mesosc goal steps checkout commit uncommitted overrides".split(" ").map((key) => [key, ""]),
  ),
})}`;
const credential = '{ principal: a, secret: "12345678" }';
const authenticated = withAgents(
  `authenticate_agents = true  credentials = [${credential}]`,
  `credential = ${credential}`,
);
const withLogDirectory: Event = { source: cluster('dataLogDir = "/txlog"') };
const misplaced: Event = { stopped: ["z2"], hosts: { z2: { outcomes: { misplaced: "found" } } } };
const resyncing = (names: string): Event => ({ variables: { mesosc_resync: names } });

const hostsOf = (numbers: string): string[] => Array.from(numbers, (number) => `z${number}`);
function firewalled(numbers: string, kind = "nftables"): Event {
  const nodes = Array.from(numbers, (number) => `z${number} at 10.0.0.${number}`).join("\nnode ");
  const ids = hostsOf(numbers).map((host, index) => `${host}: ${index + 1}`);
  const source = cluster(`ids = { ${ids.join(", ")} }`, "c", nodes).replace("firewall = none", `firewall = ${kind}`);
  return { source: `${source}client app at 10.9.0.1 { zk = main/app }\n` };
}
/** Exactly these hosts have a firewall, and they admit only each other. */
function admitting(numbers: string): Partial<Result> {
  const expected = Object.fromEntries(hostsOf(numbers).map((host) => [host, hostsOf(numbers)]));
  return { status: 0, admitted: expect.toSatisfy((found) => isDeepStrictEqual(found, expected)) as Result["admitted"] };
}
const threeRestricted = firewalled("123");
/** 10.9.0.1, 10.9.0.2 and 10.9.0.3 are connected to port 2181 of z2, and 10.9.0.4 to port 80. */
const withClients: Event = {
  ...threeRestricted,
  hosts: { z2: { connected: ["0885 0A090001", "0885 0A090002", "0885 0A090003", "0050 0A090004"] } },
};
const ignoring = (codes: string): Event => ({ ...withClients, variables: { mesosc_ignore_preflight: codes } });
const withOneAgent = (kind: string, more = ""): string =>
  `${firewalled("123", kind).source}masters on z1\nagents on z2\n${more}client ops at 10.9.0.1 { uses = [masters, tasks] }\n`;
/** Enables the firewall while the agent z2 has these attributes. Port 9C40 is 40000, 238C is 9100, and 7918 is 31000. */
const agentRestricted = (z2: object, more = ""): Event[] => [
  { source: withOneAgent("none", more) },
  { source: withOneAgent("nftables", more), hosts: { z2 } },
];
const docker = { bridges: ["docker0 AC110000 FFFF0000"] };
const onlyOpened: Event = { ...firewalled("124"), tags: ["c-firewall"] };
const withSolr = (source: string, path = "solr"): Event => ({ source: `${source}client solr { zk = main/${path} }\n` });
const replacements = [1, 2, 3, 4].map((first) => {
  const range = `[${first}..${first + 2}]`;
  const ids = [first, first + 1, first + 2].map((id) => `z${id}: ${id}`).join(", ");
  return withSolr(cluster(`ids = { ${ids} }`, "c", `z${range} at 10.0.0.${range}`));
});
const solrReplaced = withSolr(replaced.source ?? "");
const scraped = (numbers: string, more = ""): Event => ({
  source: `${cluster(`packaging = tarball  version = 3.9.7  metrics = true ${more}`, "c", `z[${numbers}] at 10.0.0.[${numbers}]`)}client prometheus\n`,
});
const resumedWithScraper = [
  scraped("1..3"),
  { ...halfReplaced, ...scraped("1,2,4", "ids = { z4: 3 }") },
  scraped("1,2,4", "ids = { z4: 3 }"),
];
const addedPassword = [withSolr(cluster()), withSolr(withPassword("one"))];
const tlsPort = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
ssl.keyStore.location = "/etc/key.pem"  ssl.trustStore.location = "/etc/ca.pem"`;
const behindFirewall = (tls: boolean, more = ""): Event => ({
  source: `${cluster(`${tlsPort} ${more}`).replace("firewall = none", "firewall = nftables")}client solr at 10.9.0.1 { tls = ${tls} }`,
});
const switchedPort = [behindFirewall(false), behindFirewall(true)];
const confirmed: Event = { variables: { mesosc_clients_updated: "all" } };
const optionalPassword = withPassword("one", "sessionRequireClientSASLAuth = false");
const requiredPassword: Event = { source: withPassword("one") };
const pausedForClients = (names: string): Partial<Result> => ({
  ...unchanged,
  ...matching(new RegExp(`has paused[^]*mesosc_clients_updated=${names}`)),
});
const withScheme = (isEnforced: boolean): string =>
  withPassword(
    "one",
    `sessionRequireClientSASLAuth = false  enforce.auth.schemes = [sasl]  enforce.auth.enabled = ${isEnforced}`,
  );
/** The servers accept two kinds of clients, and then only one. */
const lockouts = {
  "a password": [optionalPassword, withPassword("one")],
  "a password over TLS": [
    withPassword("one", `${tlsPort}  sessionRequireClientSASLAuth = false`),
    withPassword("one", tlsPort),
  ],
  "a scheme": [withScheme(false), withScheme(true)],
  "no password": [optionalPassword, cluster()],
  "a certificate": [cluster(`${tlsPort}  ssl.clientAuth = want`), cluster(tlsPort)],
  TLS: [cluster(tlsPort), cluster(`${tlsPort}  clientPort = 0`)],
  plaintext: [cluster(tlsPort), cluster()],
} as const;
const lockoutCases = Object.entries(lockouts).map(([name, [before, after]]): [string, Case] => [
  `requiring ${name} waits for the clients, also if the servers need no phase`,
  [[{ source: before }, { source: after, ...reviewed }, {}], pausedForClients("all")],
]);
const movedPath = [withSolr(cluster()), withSolr(cluster(), "search")];

const cases: Readonly<Record<string, Case>> = {
  "a second run changes nothing": [[deployed, {}], { ...unchanged, ...saying("No changes.") }],
  "a firewall precedes the first start": [
    [threeRestricted],
    { ...admitting("123"), ...matching(/Installed c-firewall[^]*Started/) },
  ],
  "a firewall that would cut a server off is refused": [
    [deployed, { ...threeRestricted, hosts: { z2: { outcomes: { source_address: "undeclared 10.7.0.2" } } } }],
    { ...refused("come from 10.7.0.2"), bundles: [] },
  ],
  "a firewall that would cut off a connected client is refused, also during a repair": [
    [deployed, { ...ignoring("connected:10.9.0.2"), stopped: ["z1"] }],
    { ...refused("on z2:\nz2: the firewall would cut off 10.9.0.3, which is connected to port 2181"), bundles: [] },
  ],
  "a firewall doesn't count a host that is declared down or gone as a client": [
    [deployed, { ...withClients, variables: { mesosc_down: "10.9.0.2", mesosc_gone: "10.9.0.3" } }],
    admitting("123"),
  ],
  "a resync of a whole node spares the only copy of a later restore": [
    [deployed, { dataIds: { z3: "restore-9" }, stopped: ["z3"], variables: { mesosc_resync: "z3" } }],
    refused("z3 has a later restore than other members, so it keeps its data"),
  ],
  "the resync of foreign data succeeds in one run": [
    [deployed, { dataIds: { z3: "other" }, variables: { mesosc_resync: "z3:zookeeper" } }],
    { status: 0, ...saying("Resynced zookeeper on z3") },
  ],
  "a resync that names the service replaces that copy": [
    [deployed, { dataIds: { z3: "restore-9" }, stopped: ["z3"], variables: { mesosc_resync: "z3:zookeeper" } }],
    { status: 0, changed: ["change z3"] },
  ],
  "a firewall cuts off the clients that the operator names": [
    [deployed, ignoring("connected:10.9.0.2,connected:10.9.0.3")],
    admitting("123"),
  ],
  "a firewall is refused if the connections are unknown": [
    [deployed, { ...threeRestricted, hosts: { z2: { connected: ["unknown"] } } }],
    { ...refused("mesosc_ignore_preflight=connected:unknown"), bundles: [] },
  ],
  "a firewall that would cut off another program's dynamic port is refused": [
    agentRestricted({ connected: ["9C40 0A090001", "238C 0A090001"] }),
    { ...refused("10.9.0.1, which is connected to port 40000 among the host's dynamic ports"), bundles: [] },
  ],
  "a firewall is compared with the host's own dynamic ports": [
    agentRestricted({
      connected: ["9C40 0A090001", "238C 0A090001", "7918 0A090001"],
      dynamic_ports: "1024 65535 80,39990-40000",
    }),
    refused("10.9.0.1, which is connected to port 9100 among"),
  ],
  "a firewall is refused if the dynamic ports are unknown": [
    agentRestricted({ dynamic_ports: "unknown" }),
    refused("its range of dynamic ports can't be read"),
  ],
  "a firewall keeps the connections of containers to their agent's tasks, and of executors to their agent": [
    agentRestricted({
      bridges: [...docker.bridges, "mesos-cni0 C0A80000 FFFF0000"],
      connected: ["7918 AC110002", "13BB C0A80002"],
    }),
    { status: 0 },
  ],
  "a firewall that would cut a container off from its agent's port is refused": [
    agentRestricted({ ...docker, connected: ["13BB AC110002"] }),
    refused("172.17.0.2, which is connected to port 5051"),
  ],
  "a firewall doesn't count a master's connection to a framework that is about to get a fixed port": [
    agentRestricted(
      { connected: ["9C40 0A000001", "9C40 0A090001"] },
      'framework chronos on z2 { zk_path = "/chronos"  chronos.user = root }\nclient cron at 10.9.0.1 { uses = [chronos] }\n',
    ),
    refused("on z2:\nz2: the firewall would cut off 10.9.0.1, which is connected to port 40000"),
  ],
  "a firewall cuts off a server that leaves": [
    [threeRestricted, { ...firewalled("124"), hosts: { z2: { connected: ["0F30 0A000003"] } } }],
    admitting("124"),
  ],
  "a firewall precedes the start on a reinstalled host": [
    [
      threeRestricted,
      { stopped: ["z2"], check: true },
      { ...threeRestricted, hosts: { z2: { services: {}, bundles: {} } }, ...resyncing("z2") },
    ],
    { ...admitting("123"), ...matching(/Installed c-firewall[^]*zookeeper on z2/) },
  ],
  "a firewall in sync is left alone": [[threeRestricted, {}], { ...delivered(), keptState: true }],
  "a firewall is enabled without a restart": [[deployed, threeRestricted], { ...unchanged, ...admitting("123") }],
  "a firewall is enabled during a replacement": [[deployed, firewalled("124")], admitting("124")],
  "a firewall is disabled during a replacement": [[threeRestricted, firewalled("124", "none")], admitting("")],
  "a firewall admits old and new servers until the steps are done": [[threeRestricted, onlyOpened], admitting("1234")],
  "a firewall closes when the rollout is resumed": [[threeRestricted, onlyOpened, firewalled("124")], admitting("124")],
  "a firewall closes when the change is reverted": [[threeRestricted, onlyOpened, threeRestricted], admitting("123")],
  "a firewall opens without a state file": [
    [threeRestricted, { ...firewalled("12345"), by: "bob" }],
    admitting("12345"),
  ],
  "a firewall closes after servers have left": [[firewalled("12345"), threeRestricted], admitting("123")],
  "a firewall is unchanged by --check": [
    [threeRestricted, { ...firewalled("124"), check: true }],
    { ...delivered(), ...saying("Would do: step 7 of 8: c-firewall: close ports") },
  ],
  "a firewall that --limit leaves closed holds back the steps": [
    [threeRestricted, { ...firewalled("12345"), limit: ["z4", "z5"] }],
    { ...unchanged, ...saying("left out z1, z2 and z3, where ports have to open first") },
  ],
  "a firewall that can't be loaded stops the rollout": [
    [threeRestricted, { ...firewalled("124"), hosts: { z2: { rejects_bundles: true } } }],
    refused("Failed to update c-firewall on z2"),
  ],
  "a stop for clients names them": [
    addedPassword,
    {
      ...restarted,
      ...matching(/has paused[^]*Client solr must change after step 1 and before step 2.*mesosc_clients_updated=solr/),
    },
  ],
  "a retry doesn't pass a stop for declared clients": [
    [...addedPassword, {}],
    { ...unchanged, ...matching(/has paused[^]*mesosc_clients_updated=solr/) },
  ],
  "the confirmation continues after a stop for clients": [
    [...addedPassword, confirmed],
    { ...restarted, ...saying("has finished") },
  ],
  "a confirmation outlasts a killed run": [
    [...addedPassword, { ...confirmed, killed: "before the restart of zookeeper on z2" }, { after: 3600 }],
    { status: 0, ...saying("has finished") },
  ],
  "a confirmation before the stop isn't recorded": [
    [withSolr(cluster()), { ...withSolr(withPassword("one")), ...confirmed }, {}],
    { ...unchanged, ...matching(/has paused[^]*mesosc_clients_updated=solr/) },
  ],
  "a new plan remembers the clients of a paused rollout": [
    [...addedPassword, withSolr(withPassword("one"))],
    refused("mesosc_clients_updated=solr"),
  ],
  ...Object.fromEntries(lockoutCases),
  "a declared user is no evidence that the client authenticates": [
    [
      { source: `${optionalPassword}client app { zk = main/app }` },
      { source: `${withPassword("one")}client app { zk = main/app }` },
    ],
    pausedForClients("app"),
  ],
  "the confirmation ends the choice of the clients with one restart": [
    [{ source: optionalPassword }, requiredPassword, confirmed],
    { ...restarted, ...saying("has finished") },
  ],
  "a new plan doesn't repeat a stop for undeclared clients": [
    [deployed, requiredPassword, requiredPassword],
    { ...restarted, ...saying("has finished") },
  ],
  "nor a stop of version 0.6": [
    [deployed, requiredPassword, { ...requiredPassword, historyEdit: [',"awaited_clients":true', ""] }],
    { ...restarted, ...saying("has finished") },
  ],
  "a run that didn't reach its stop for clients leaves it to the next one": [
    [deployed, requiredPassword, { historyEdit: ['"awaited_clients":true', '"awaited_clients":false'] }],
    pausedForClients("all"),
  ],
  "a client's old port stays open until the confirmation": [
    switchedPort,
    {
      ...unchanged,
      bundles: all.map((host) => `open_ports ${host}`),
      ...matching(
        /has paused[^]*solr must change after the step "c-firewall.*" and before step 2.*mesosc_clients_updated=solr/,
      ),
    },
  ],
  "a review cites its own step numbers, and quotes a completed step": [
    [...switchedPort, { isApply: true }],
    matching(/solr must change after the step "c-firewall.*" and before step 1,/),
  ],
  "a client's old port closes after the confirmation": [
    [...switchedPort, confirmed],
    { ...unchanged, bundles: all.map((host) => `close_ports ${host}`) },
  ],
  "a client's new port opens before the restart that waits for it": [
    [behindFirewall(false), behindFirewall(true, "clientPort = 0")],
    { ...unchanged, bundles: all.map((host) => `open_ports ${host}`), ...saying("mesosc_clients_updated=solr") },
  ],
  "a client's own change restarts nothing": [movedPath, { ...unchanged, ...saying("Use path `/search`") }],
  "a complete rollout records a client's own change": [
    [...movedPath, withSolr(cluster(), "third")],
    saying("instead of `/search`"),
  ],
  "the second replacement needs no confirmation": [
    replacements.slice(0, 3),
    { status: 0, ...saying("Client solr should change") },
  ],
  "the summary doesn't warn clients about completed steps": [
    replacements.slice(0, 2),
    matching(/^(?![^]*step \d)[^]*Client solr should change\. In its/),
  ],
  "a resumed replacement still tells clients to remove the old server": [
    [withSolr(cluster()), { ...halfReplaced, ...solrReplaced }, solrReplaced],
    matching(/has finished(?![^]*unfinished run)[^]*add `10.0.0.4:2181`, and remove `10.0.0.3:2181`/),
  ],
  "a resumed rollout mentions the changes to clients that its plan lacks": [
    resumedWithScraper,
    matching(/has finished[^]*unfinished run also affect clients/),
  ],
  "the next rollout doesn't": [
    [...resumedWithScraper, scraped("1,2,4", "ids = { z4: 3 }  maxClientCnxns = 99")],
    matching(/has finished(?![^]*unfinished run)/),
  ],
  "the health before a replacement counts the old server, and not the new one": [
    [deployed, { ...withNewId, ...reviewed }],
    { review: expect.objectContaining({ health: [expect.stringMatching(/3 of 3 .*not deployed yet: z4/)] }) as object },
  ],
  "a later run doesn't warn clients about completed steps": [
    [...replacements.slice(0, 2), { check: true }],
    matching(/^(?![^]*step \d)[^]*No changes/),
  ],
  "a variable that resembles one of mesosc's gets a warning": [
    [deployed, { variables: { mesosc_restarts: "zookeeper" } }],
    { ...unchanged, ...saying("Warning: mesosc_restarts is not a variable of mesosc. Did you mean mesosc_restart?") },
  ],
  "the user's own variables aren't taken for misspelled ones": [
    [deployed, { variables: { mesosc_zone: "a", mesosc_installer: "apt", mesosc_version: 1, mesosc_retries: 2 } }],
    { ...unchanged, ...saying("Warning: mesosc_retries is not a variable of mesosc. Did you mean mesosc_tries?") },
  ],
  "the last server of an earlier list needs a confirmation": [
    replacements,
    refused("stopping `z3` removes the last server"),
  ],
  "the confirmation lets that server leave": [
    [...replacements, { variables: { mesosc_clients_updated: "solr" } }],
    { status: 0, ...saying("has finished") },
  ],
  "a bundle is installed without a restart": [
    [deployed, backedUp],
    { ...delivered(...all), recordedBundles: all, ...saying("Installed zookeeper-backup on z1, z2 and z3.") },
  ],
  "a bundle in sync is left alone": [[backedUp, {}], { ...delivered(), keptState: true, ...saying("No changes.") }],
  "a bundle is updated without a state file": [[backedUp, { ...rescheduled, by: "bob" }], delivered(...all)],
  "a bundle is removed with its setting": [[backedUp, deployed], removed],
  "a bundle is removed without a state file": [[backedUp, { ...deployed, by: "bob" }], removed],
  "a bundle is removed with its node": [
    [fiveServers, backedUp],
    { status: 0, bundles: ["remove_bundle 10.0.0.4", "remove_bundle 10.0.0.5"], recordedBundles: all },
  ],
  "a departed host is contacted until its bundle is removed": [
    [fiveServers, { ...backedUp, killed: "before the remove_bundle of zookeeper-backup on z4" }, {}],
    { status: 0, bundles: ["remove_bundle 10.0.0.4", "remove_bundle 10.0.0.5"], recordedBundles: all },
  ],
  "a drifted bundle is repaired": [
    [backedUp, { hosts: { z2: { drifted_bundles: ["bundle@zookeeper-backup"] } } }],
    { ...delivered("z2"), ...saying("Repaired zookeeper-backup on z2.") },
  ],
  "--check only lists a bundle": [
    [backedUp, { ...deployed, check: true }],
    {
      ...delivered(),
      keptState: true,
      ...saying("Would do: step 1 of 1: zookeeper-backup: remove on z1, z2 and z3, without a restart"),
    },
  ],
  "--limit leaves the other hosts' bundles for later": [
    [backedUp, { ...rescheduled, limit: ["z1"] }],
    { ...delivered("z1"), ...saying("Still to do: zookeeper-backup: update on z2 and z3") },
  ],
  "--tags selects a bundle by its name": [
    [backedUp, { ...rescheduled, tags: ["zookeeper-backup"] }],
    delivered(...all),
  ],
  "a bundle waits for the steps of its service": [
    [backedUp, { source: cluster(`${backup("2h")}  maxClientCnxns = 99`), tags: ["zookeeper-backup"] }],
    { ...delivered(), ...saying("The rollout has paused") },
  ],
  "a failed activation fails the run": [
    [deployed, { ...backedUp, hosts: { z1: { rejects_bundles: true } } }],
    {
      ...refused("Failed to install zookeeper-backup on z1."),
      locked: [],
      recordedBundles: expect.not.arrayContaining(["z1"]) as string[],
    },
  ],
  "a renamed node replaces its lines in the state file": [
    [backedUp, { ...backedUp, stateEdit: ['"node":"z3"', '"node":"old"'] }],
    { ...unchanged, recordedBundles: all },
  ],
  "a renamed cluster adopts its bundles": [
    [backedUp, { by: "bob", source: cluster(backup(), "other"), variables: { mesosc_adopt: "all" } }],
    { status: 0, bundles: all.map((host) => `deliver ${host}`) },
  ],
  "no host can be reached": [
    [{ source: cluster("", "c", "z1 at 10.0.0.1"), hosts: { z1: { has_ssh: false } } }],
    refused("No host can be reached."),
  ],
  "a full disk stops the run before its first step": [
    [deployed, { source: changed, hosts: { z2: { is_writable: false } } }],
    refused("z2: the lock in /var/lib/mesosc can't be written"),
  ],
  "a host is in another cluster's inventory": [
    [{ ...deployed, variables: { mesosc_inventory: "other" } }],
    refused("z1 is also in another cluster's inventory"),
  ],
  "the service belongs to another cluster": [
    [deployed, { by: "bob", source: cluster("", "other") }],
    refused("zookeeper on z1 belongs to cluster c, and cluster other needs it too"),
  ],
  "a renamed cluster adopts its services": [
    [deployed, { by: "bob", source: cluster("", "other"), variables: { mesosc_adopt: "all" } }, { by: "bob" }],
    { status: 0 },
  ],
  "one host belongs to another cluster with the same name": [
    [
      { source: cluster("", "c", "z1 at 10.0.0.1") },
      { by: "bob", source: cluster("ids = { z2: 1, z3: 2, z4: 3 }", "c", "z[2..4] at 10.0.0.[2..4]") },
      { by: "carol", source: cluster() },
    ],
    refused("zookeeper on z1 belongs to another cluster c"),
  ],
  "two ensembles in one file don't take each other's servers for leftovers": [
    [
      {
        source:
          "cluster c { os = debian12  firewall = none }\nnode z[1..2] at 10.0.0.[1..2]\nensemble a on z1\nensemble b on z2\n",
      },
      {},
    ],
    unchanged,
  ],
  "the lock of one's own killed run is taken over": [[deployed, killed, {}], restarted],
  "the lock of a colleague's run is respected": [
    [deployed, killed, bob],
    refused("alice:1 has been rolling out since"),
  ],
  "a review waits for the change of a killed run": [
    [
      deployed,
      { source: changed, killed: "during the change on z2 (files placed) in the restart of zookeeper" },
      reviewed,
    ],
    { status: 0, changed: ["change z1", "change z3"] },
  ],
  "a review reports a colleague's lock, before any question": [
    [deployed, killed, { ...bob, ...reviewed }],
    { ...refused("alice:1 has been rolling out since"), review: null },
  ],
  "a review ignores a lock that the run would take over": [
    [deployed, killed, { ...bob, ...reviewed, after: 700 }],
    restarted,
  ],
  "a review refuses a restart that would lose the quorum": [
    [deployed, { source: changed, ...reviewed, hosts: z3IsOff }],
    refusedInReview("2 of the other members must be healthy, but z3 can't be reached"),
  ],
  "a review refuses to restart a server that has lost its disk": [
    [deployed, { source: changed, ...reviewed, stopped: ["z2"], hosts: { z2: { is_mounted: false } } }],
    refusedInReview("which is not mounted"),
  ],
  "a review names the restore if a majority was reinstalled": [
    [deployed, { ...deployed, ...reviewed, reinstalled: ["z2", "z3"], after: 30 }],
    { ...refusedInReview("run `mesosc restore`"), review: null },
  ],
  "a review permits a restart that begins with the stopped server": [
    [deployed, { source: changed, ...reviewed, stopped: ["z2"] }],
    restarted,
  ],
  "a review only warns if another step precedes the refused one": [
    [backedUp, { source: moved, ...reviewed, stopped: ["z1"], after: 30, limit: ["z2", "z3"] }],
    { review: { warnings: [expect.stringContaining("step 2 would be refused")] } },
  ],
  "that lock expires": [[deployed, killed, { ...bob, after: 700 }], restarted],
  "mesosc_unlock takes it over": [[deployed, killed, { ...bob, variables: { mesosc_unlock: true } }], restarted],
  "a colleague has deployed other settings": [
    [deployed, bob, { variables: { mesosc_revert: true }, source: cluster("maxClientCnxns = 50") }],
    refused("zookeeper on z1 has drifted from the plan: maxClientCnxns."),
  ],
  "without a state file, a change with phases requires a plan": [
    [
      deployed,
      {
        by: "bob",
        source: cluster('ssl.quorum.keyStore.location = "/k"  sslQuorum = true  ssl.quorum.trustStore.location = "/t"'),
      },
    ],
    refused("compile the cluster file again"),
  ],
  mesosc_restart: [[deployed, { variables: { mesosc_restart: ["zookeeper"] } }], restarted],
  "a variable without the prefix": [[deployed, { variables: { restart: "zookeeper" } }], unchanged],
  "mesosc_restart with a wrong type": [
    [deployed, { variables: { mesosc_restart: true } }],
    refused("The variable mesosc_restart must be names separated by commas, or a list"),
  ],
  "mesosc_restart with a misspelled service": [
    [deployed, { variables: { mesosc_restart: "zookeper" } }],
    refused("mesosc_restart is zookeper, but in this cluster it applies to zookeeper."),
  ],
  "`install = true` changes nothing on a running cluster": [
    [deployed, { ...reviewed, source: managed() }],
    { ...unchanged, ...saying("No changes.") },
  ],
  "`install = true` installs only on the hosts that lack something": [
    [{ source: managed(), hosts: { z2: broken } }],
    { ...restarted, ...saying("Installed on z2: zookeeper.") },
  ],
  "a new version is unpacked before the first restart": [
    [{ source: tarballOf("3.9.3") }, { ...reviewed, source: tarballOf("3.9.4") }],
    { ...restarted, ...matching(/Installed on z1, z2 and z3: ZooKeeper 3.9.4.\nRestarted .*, with version 3.9.4/) },
  ],
  "an interrupted installation is finished without other steps": [
    [{ source: managed() }, { ...reviewed, hosts: { z3: { is_installing: true } } }],
    { ...unchanged, ...saying("Installed on z3: the rest of an interrupted installation.") },
  ],
  "an interrupted installation of a daemon waits for a restart": [
    [{ source: managed() }, { ...reviewed, hosts: { z3: interruptedDaemon } }],
    { ...unchanged, ...saying("to do that now, add `--set restart=zookeeper`") },
  ],
  "that restart finishes the installation": [
    [{ source: managed() }, { hosts: { z3: interruptedDaemon }, variables: { mesosc_restart: "zookeeper" } }],
    { ...restarted, ...saying("Installed on z3: the rest of an interrupted installation, zookeeper.") },
  ],
  "mesosc_install doesn't keep an interrupted installation from finishing": [
    [{ source: managed(), hosts: { z3: interruptedDaemon }, variables: installing("true") }],
    { ...restarted, ...saying("Installed on z3: the rest of an interrupted installation") },
  ],
  "software that an installation doesn't provide stops the run before any start": [
    [{ source: managed(), hosts: { z3: withoutJava } }],
    refused("the installation didn't provide it"),
  ],
  "the hosts that lack the same software after an installation share one finding": [
    [{ source: managed(), hosts: { z1: withoutJava, z2: withoutJava } }],
    { status: 2, ...matching(/^(?!(.*didn't provide it){2}).*Preflight failed on z1 and z2.*didn't provide it/s) },
  ],
  "a role's packages wait for a restart on a host with services": [
    [deployed, { source: withPackage() }],
    { ...unchanged, ...saying("installs it when it next starts the service") },
  ],
  "a role's packages are listed with that restart": [
    [deployed, { source: withPackage("maxClientCnxns = 99"), check: true }],
    { ...unchanged, ...saying("  installs zookeeper, extra on z1, z2 and z3") },
  ],
  "mesosc_install takes precedence over `install = true`": [
    [{ source: managed(), hosts: { z2: broken }, variables: installing("true") }],
    refused("Preflight failed after the install command on z2"),
  ],
  "mesosc_install runs where the service is new": [
    [{ source: cluster("", "c", "z1 at 10.0.0.1"), variables: { mesosc_install: { zookeeper: "install it" } } }],
    { status: 0, installed: [["z1", "install it"]] },
  ],
  "a secret that the plan can't compare is the deployed one": [
    [{ source: withPassword("one") }, { ...bob, source: withPassword("one", "maxClientCnxns = 99") }],
    restarted,
  ],
  "a secret that the plan can't compare was rotated": [
    [{ source: withPassword("rotated") }, { ...bob, source: withPassword("one") }],
    refused("A colleague may have rotated it"),
  ],
  "a password in a host's record is no drift, and stays out of the state file of a killed run": [
    [
      { source: cluster(inEnvironment) },
      { ...killed, source: cluster(`${inEnvironment}  maxClientCnxns = 99`), plainPassword: "hunter2" },
    ],
    { hasRecordedPassword: false, hasRecordedDrift: false },
  ],
  "a password in a host's record equals its digest in the state file": [
    [{ source: cluster(inEnvironment) }, { source: changed, plainPassword: "hunter2" }],
    { ...restarted, hasRecordedPassword: false },
  ],
  "another password in a host's record is drift, and stays out of the state file": [
    [{ source: cluster(inEnvironment) }, { source: changed, plainPassword: "hunter3" }],
    { ...refused("DB_PASSWORD"), hasRecordedPassword: false },
  ],
  "a new secret is not drift": [
    [{ source: withPassword("one") }, { source: withPassword("rotated"), check: true }],
    { status: 0, hasRecordedDrift: false },
  ],
  "mesosc_replace_secrets replaces that secret": [
    [
      { source: withPassword("rotated") },
      { ...bob, source: withPassword("one"), variables: { mesosc_replace_secrets: true } },
    ],
    restarted,
  ],
  "a master that the next step needs gets time to recover from a restart of ZooKeeper": [
    [
      { source: `${cluster()}masters on z*` },
      {
        source: `${changed}node m4 at 10.0.0.4\nmasters on z1, z2, m4`,
        after: 100,
        hosts: { z2: { recovery_seconds: 70 } },
      },
    ],
    { status: 0 },
  ],
  "the next leader validates a step if the elected master stalls": [
    [{ source: `${cluster()}masters on z*` }, { source: `${cluster()}masters on z* { cluster = x }`, stalls: 1 }],
    { status: 0, ...matching(/Restarted mesos-master on z2, z3 and z1[^]*z3 is the leader$/) },
  ],
  "a run without steps names the restore of lost logs": [[threeMasters, lostLogs], withoutResync],
  "so does a restart": [
    [threeMasters, { ...lostLogs, source: `${cluster()}masters on z* { cluster = x }` }],
    withoutResync,
  ],
  "so does a resync of the masters": [[threeMasters, { ...lostLogs, ...resyncing("z2,z3") }], refused(restoreMasters)],
  "so does the replacement of those masters": [
    [threeMasters, { ...lostLogs, source: replacedMasters, after: 100 }],
    { status: 2, ...saying(restoreMasters) },
  ],
  "a full restart ends the restore of the log": [
    [threeMasters, { ...lostLogs, copiedLog: all, variables: { mesosc_full_restart: "mesos-master" } }],
    restarted,
  ],
  "it also does on new hosts": [
    [
      threeMasters,
      {
        ...lostLogs,
        source: replacedMasters,
        copiedLog: hostsOf("145"),
        variables: { mesosc_full_restart: "mesos-master" },
      },
    ],
    { status: 0, changed: ["change m4", "change m5", "change z1", "stop z2", "stop z3"] },
  ],
  "new masters without a log don't take part in it": [
    [
      threeMasters,
      { ...lostLogs, source: replacedMasters, copiedLog: ["z1"], variables: { mesosc_full_restart: "mesos-master" } },
    ],
    refused(restoreMasters),
  ],
  "a skipped agent that still runs blocks the change that would lock it out": [
    [{ source: withAgents() }, { ...reviewed, source: authenticated, hosts: { z5: { has_ssh: false } } }],
    refusedInReview("a5 can't be reached, but is still registered"),
  ],
  "a new agent isn't taken for a skipped one because another cluster lists its host": [
    [
      { source: withAgents() },
      {
        source: withAgents("offer_timeout = 1min").replaceAll("4..5", "4..6"),
        hosts: { z6: { has_ssh: false }, z1: { machines: { "d 1": ["n", "10.0.0.6"] }, history: [failedElsewhere] } },
      },
    ],
    { status: 0, ...matching(/^(?!.*keeps its previous settings).*a6 can't be reached/s) },
  ],
  "a colleague finds an agent that a killed run with --limit has started": [
    [
      { source: withAgents() },
      { by: "bob", source: withAgents(), stateOf: "alice" },
      {
        source: withAgents().replaceAll("4..5", "4..6"),
        limit: ["a6"],
        killed: "after the change on z6 in the start of mesos-slave",
      },
      { by: "bob", variables: { mesosc_unlock: true, mesosc_revert: true } },
    ],
    refused("mesos-slave is still on 10.0.0.6"),
  ],
  "the operator can give it up": [
    [
      { source: withAgents() },
      { source: authenticated, hosts: { z5: { has_ssh: false } }, variables: { mesosc_down: "a5" } },
    ],
    { status: 0, ...saying("a5 keeps its previous settings") },
  ],
  "a dead agent doesn't block that change": [
    [{ source: withAgents() }, { source: authenticated, hosts: { z5: { is_on: false } } }],
    { status: 0, ...saying("a5 keeps its previous settings") },
  ],
  "a skipped agent doesn't block a harmless change": [
    [
      { source: withAgents() },
      { source: withAgents("cluster = x", "gc_delay = 1days"), hosts: { z5: { has_ssh: false } } },
    ],
    { status: 0 },
  ],
  "an imported state that names a server's node isn't drift": [
    [deployed, { source: changed, stateEdit: ['"host":"10.0.0.2"', '"host":"z2"'] }],
    restarted,
  ],
  "the last master validates a step if the others stall": [
    [threeMasters, { source: `${cluster()}masters on z* { cluster = x }`, stalls: 2 }],
    { status: 0 },
  ],
  "a step is rolled back if all masters stall": [
    [threeMasters, { source: `${cluster()}masters on z* { cluster = x }`, stalls: 3 }],
    { status: 2, ...matching(/^(?![^]*after the rollback)[^]*has exited since its restart[^]*Rolled back/) },
  ],
  "a rollback after which no master leads is reported": [
    [{ source: `${cluster()}masters on z*` }, { source: `${cluster()}masters on z* { cluster = x }`, stalls: 99 }],
    { status: 2, ...matching(/^(?![^]*Not rolled back)[^]*The cluster is not healthy after the rollback/) },
  ],
  "a service is enabled at boot without a restart": [
    [deployed, { hosts: { z2: { disabled: ["zookeeper"] } } }],
    { ...unchanged, ...saying("Enabled zookeeper at boot on z2.") },
  ],
  "--tags ignores the findings of another service, also if the selected one has no step": [
    [threeMasters, { source: `${changed}masters on z*`, tags: ["mesos-master"], hosts: { z2: broken } }],
    { ...unchanged, ...saying("The rollout has paused") },
  ],
  "--tags with all checks the health of every service": [
    [threeMasters, { tags: ["all", "mesos-master"], hosts: { z2: { rejects_probes: true } } }],
    { status: 2, ...saying("zookeeper: z2 rejects") },
  ],
  "--tags with only a removed service checks the health of the remaining ones": [
    [
      { source: `${cluster()}masters on z1` },
      {
        source: cluster(),
        tags: ["mesos-master"],
        variables: { mesosc_confirm: "masters" },
        hosts: { z2: { rejects_probes: true } },
      },
    ],
    { status: 2, ...saying("zookeeper: z2 rejects") },
  ],
  "the tag of an importing playbook selects all services": [
    [{ source: managed() }, { tags: ["site"], hosts: { z2: { disabled: ["zookeeper"] } } }],
    { ...unchanged, ...saying("Enabled zookeeper at boot on z2.") },
  ],
  "and their software": [
    [{ source: managed(), tags: ["site"], hosts: { z2: broken } }],
    { ...restarted, ...saying("Installed on z2: zookeeper.") },
  ],
  "a dry run only lists the services to enable": [
    [deployed, { hosts: { z2: { disabled: ["zookeeper"] } }, check: true }, { check: true }],
    { ...unchanged, ...saying("Would do: step 1 of 1: zookeeper: enable at boot on z2, without a restart") },
  ],
  "preflight names all findings at once, and changes nothing": [
    [deployed, { source: changed, hosts: { z1: broken, z2: unmounted, z3: broken } }],
    {
      ...{ status: 2, changed: [], locked: [], keptState: true },
      ...matching(
        /^Preflight failed on z1, z2 and z3:\nz1, z3: .*cluster.mesos:3\]. Remedy: .*\nz2: \/data .*mount-missing/m,
      ),
    },
  ],
  "--check reports the steps and the findings, and fails": [
    [deployed, { source: changed, check: true, hosts: { z2: unmounted } }],
    { status: 2, ...matching(/^Would do: .*\nPreflight failed on z2:/m) },
  ],
  "an error on a host without a step is a warning": [
    [deployed, { source: cluster("on z1 { maxClientCnxns = 99 }"), hosts: { z2: unmounted } }],
    { status: 0, changed: ["change z1"], ...saying("Warning: z2: /data") },
  ],
  "a host outside --limit needs nothing": [
    [deployed, { source: changed, limit: ["z1"], hosts: { z2: broken } }],
    { status: 0, changed: ["change z1"] },
  ],
  "a host that leaves needs nothing": [
    [{ source: cluster("", "c", "z[1..5] at 10.0.0.[1..5]") }, { source: cluster(), hosts: { z4: broken } }],
    { status: 0, ...matching(/^(?![^]*Warning)[^]*Removed zookeeper on z4/) },
  ],
  "an unknown result is a warning": [
    [deployed, { source: changed, hosts: { z2: { outcomes: { mount: "unknown no fstab" } } } }],
    { ...restarted, ...matching(/Warning: z2: can't check that .*: no fstab/) },
  ],
  "mesosc_ignore_preflight turns a code into a warning": [
    [deployed, { source: changed, hosts: { z2: unmounted }, variables: { mesosc_ignore_preflight: "mount-missing" } }],
    { ...restarted, ...saying("Warning: z2: /data") },
  ],
  "mesosc_ignore_preflight applies only to the hosts that it names": [
    [deployed, { source: changed, hosts: { z1: broken, z2: unmounted }, variables: { mesosc_ignore_preflight: "z2" } }],
    refused("Preflight failed on z1:"),
  ],
  "missing software is no finding if mesosc_install installs it": [
    [{ ...deployed, hosts: { z1: broken, z2: broken }, variables: installing("install it") }],
    { ...restarted, ...matching(/^(?![^]*Warning)/) },
  ],
  "software that is missing after mesosc_install stops the run before any start": [
    [{ ...deployed, hosts: { z3: broken }, variables: installing("true") }],
    { ...refused("Preflight failed after the install command on z3:"), locked: [] },
  ],
  "--check defers the software that mesosc_install would install": [
    [{ ...deployed, check: true, hosts: { z3: broken }, variables: installing("true") }],
    { status: 0, installed: [], ...saying("(checked again after the install command)") },
  ],
  "mesosc_install doesn't defer a missing disk": [
    [{ ...deployed, hosts: { z3: unmounted }, variables: installing("install it") }],
    { ...refused("Preflight failed on z3:"), installed: [] },
  ],
  "mesosc_install defers nothing in a step that doesn't run it": [
    [deployed, { source: changed, hosts: { z3: broken }, variables: installing("install it") }],
    refused("Preflight failed on z3:"),
  ],
  "a server that is down is repaired before another host's error stops the run": [
    [deployed, { source: changed, stopped: ["z3"], hosts: { z2: broken } }],
    { status: 2, changed: ["change z3"], ...saying("zookeeper was not started or restarted on z2.") },
  ],
  "a full restart recovers an ensemble although one host isn't ready": [
    [
      deployed,
      { stopped: ["z1", "z2", "z3"], hosts: { z2: unmounted }, variables: { mesosc_full_restart: "zookeeper" } },
    ],
    { ...restarted, ...saying("Warning: z2: /data") },
  ],
  "a full restart of a healthy ensemble requires all of its hosts": [
    [deployed, { hosts: { z2: broken }, variables: { mesosc_full_restart: "zookeeper" } }],
    refused("Preflight failed on z2:"),
  ],
  "a clock that differs from the others is a warning": [
    [
      deployed,
      {
        source: changed,
        hosts: { z1: { clock_offset: 3600 }, z2: { clock_offset: 3600 }, z3: { clock_offset: 3540 } },
      },
    ],
    { ...restarted, ...matching(/healthy[^\n]*\nWarning: z3: the clock is 60 s behind the other hosts[^\n]*$/) },
  ],
  "an allowed finding is not reported": [
    [
      deployed,
      { source: `${changed.trim()} # mesosc: allow mount-missing it mounts on demand\n`, hosts: { z2: unmounted } },
    ],
    { ...restarted, ...matching(/^(?![^]*mount)/) },
  ],
  "a refused upgrade that changes no file is not recorded as drift": [
    [
      {
        source: cluster('packaging = tarball  prefix = "/opt/zookeeper"').replace(
          "debian12",
          "debian12  versions { zookeeper = 3.9.2 }",
        ),
      },
      {
        source: cluster('packaging = tarball  prefix = "/opt/zookeeper"').replace(
          "debian12",
          "debian12  versions { zookeeper = 3.9.3 }",
        ),
        hosts: { z1: { outcomes: { jar_version: "different 3.9.2" } } },
      },
    ],
    { ...refused("3.9.2 is installed, not 3.9.3"), keptState: true },
  ],
  "a first rollout and a restart take no backup": [
    [backedUp, { source: cluster(`${backup()}  maxClientCnxns = 99`) }],
    { ...restarted, archives: [] },
  ],
  "a data move begins with a backup, although the same change adds `backup`": [
    [deployed, { source: moved }],
    { ...restarted, archives: archives("data-move"), ...saying("before the data move: z1:/backup/") },
  ],
  "without a state file, a membership change begins with a backup of the old members": [
    [deployed, { by: "bob", ...fiveServers }],
    { status: 0, archives: archives("membership") },
  ],
  "--check shows the backup, and takes none": [
    [deployed, { ...fiveServers, check: true }],
    { archives: [], ...saying("zookeeper: back up z[1..3] before the membership change") },
  ],
  "a failed backup stops the rollout": [
    [deployed, { source: moved, hosts: { z2: { rejects_backups: true } } }],
    refused("add -e mesosc_skip_backup=z2"),
  ],
  "mesosc_skip_backup leaves out a host": [
    [deployed, { source: moved, hosts: { z2: { rejects_backups: true } }, variables: { mesosc_skip_backup: "z2" } }],
    { ...restarted, archives: archives("data-move", "13") },
  ],
  "a server that is down takes no backup": [
    [deployed, { source: moved, stopped: ["z3"] }],
    { ...restarted, archives: archives("data-move", "12") },
  ],
  "the only server with `backup` is down": [
    [deployed, { source: cluster(`on z1 { ${backup()} }  dataDir = "/srv/zookeeper"`), stopped: ["z1"], after: 10 }],
    refused("add -e mesosc_skip_backup=all"),
  ],
  "a failed run that resumes a change keeps its backup, and names it": [
    [deployed, { source: moved, limit: ["z1"] }, { source: moved, stopped: ["z1"], hosts: { z2: { has_ssh: false } } }],
    { status: 2, archives: archives("data-move", "1"), ...saying("run: mesosc restore z1:/backup/") },
  ],
  "the next change takes its own backup": [
    [deployed, fiveServers, backedUp],
    { status: 0, archives: archives("membership", "112233") },
  ],
  "an upgrade of the masters saves ZooKeeper and each replicated log": [
    [{ source: withMasters("1.10.0") }, { source: withMasters("1.11.0"), after: 100 }],
    { status: 0, archives: ["z1", "z2", "z3"].flatMap((z) => [`${z} zookeeper upgrade`, `${z} mesos-master upgrade`]) },
  ],
  "mesosc_resync with a node spares a healthy server": [
    [deployed, resyncing("z2")],
    { ...unchanged, ...saying("To resync it anyway, use -e mesosc_resync=z2:zookeeper") },
  ],
  "mesosc_resync with a node resyncs a stopped server": [
    [deployed, { ...resyncing("z2"), stopped: ["z2"] }],
    { status: 0, changed: ["change z2"], ...saying("Resynced zookeeper on z2") },
  ],
  "mesosc_resync with a service stops a healthy server first": [
    [deployed, resyncing("z2:zookeeper")],
    { status: 0, changed: ["change z2", "pause z2"] },
  ],
  "misplaced data blocks a restart": [
    [withLogDirectory, { ...misplaced, variables: { mesosc_restart: "zookeeper" } }],
    refused("data-misplaced"),
  ],
  "but not a resync, which moves it aside": [
    [withLogDirectory, { ...misplaced, ...resyncing("z2") }],
    { status: 0, changed: ["change z2"], ...matching(/^(?![^]*data-misplaced)/) },
  ],
  "a resync needs a majority of the others": [
    [deployed, { ...resyncing("z2:zookeeper"), stopped: ["z3"] }],
    refused("can only be resynced from 2 healthy voters"),
  ],
  "servers that await a resync aren't part of that majority": [
    [deployed, resyncing("z1:zookeeper,z2:zookeeper")],
    refused("is in mesosc_resync too"),
  ],
  "mesosc_resync with a misspelled service": [
    [deployed, resyncing("z2:zk")],
    refused("it applies to z1:zookeeper, z2:zookeeper and z3:zookeeper."),
  ],
  "mesosc_keep_drift refuses to overwrite a manual edit": [
    [deployed, { ...keepingDrift, edited: ["z2"] }],
    { ...refused("edits of /etc/zookeeper on z2. To keep the edits"), locked: [] },
  ],
  "also as part of another change, and before a review is approved": [
    [deployed, { ...keepingDrift, ...reviewed, source: changed, edited: ["z2"] }],
    refusedInReview("keep_drift=false"),
  ],
  "mesosc_keep_drift permits a run that leaves the edit alone": [
    [deployed, { ...keepingDrift, source: changed, edited: ["z2"], limit: ["z3"] }],
    { status: 0, changed: ["change z3"] },
  ],
  "mesosc_keep_drift permits a change without drift": [[deployed, { ...keepingDrift, source: changed }], restarted],
  "without mesosc_keep_drift, a manual edit is overwritten": [
    [deployed, { variables: { mesosc_keep_drift: "false" }, edited: ["z2"] }],
    { status: 0, changed: ["change z2"] },
  ],
  "a stale checkout is reported if the review is refused": [
    [...team, backedUp, { by: "bob", ...reviewed, variables: { mesosc_keep_drift: "maybe" } }],
    { status: 2, stale: expect.stringContaining("would revert the last change (alice") as string },
  ],
  "a stale checkout lacks an option": [[...team, { source: changed }, { by: "bob" }], stale],
  "a stale checkout lacks backups, with --check": [[...team, backedUp, { by: "bob", check: true }], stale],
  "a stale checkout lacks a client that only the records have": [
    [...team, { source: `${cluster()}client app at 10.9.0.7 { zk = main/app }` }, { by: "bob" }],
    stale,
  ],
  "a stale checkout lacks a change that was killed": [
    [
      ...team,
      { source: changed, killed: "after the change on z2 in the restart of zookeeper" },
      { by: "bob", after: 700 },
    ],
    { ...refused(", unfinished): zookeeper: rolling restart"), keptState: true },
  ],
  "a run without steps ends the history of one that was killed after its last step": [
    [
      deployed,
      { source: changed, killed: "before the check after the restart of zookeeper" },
      { source: changed, ...reviewed },
      reviewed,
    ],
    { ...unchanged, outcomes: all.map(() => "finished started finished") },
  ],
  "a stale checkout reverts on request": [
    [...team, backedUp, { by: "bob", variables: { mesosc_revert: true } }],
    removed,
  ],
  "a refreshed state file doesn't make a checkout current": [
    [...team, backedUp, { by: "bob", check: true, variables: { mesosc_revert: true } }, { ...deployed, by: "bob" }],
    stale,
  ],
  "a stale checkout needs consent in a review": [
    [...team, backedUp, { by: "bob", isApply: true }],
    {
      review: {
        lastChange: expect.stringMatching(/^alice, .* UTC, mesosc \d/) as string,
        consents: [{ kind: "revert" }],
        health: [],
      },
    },
  ],
  "a colleague's restart or refused run leaves a checkout current": [
    [
      ...team,
      { variables: { mesosc_restart: "zookeeper" } },
      { source: changed, stopped: ["z2"], limit: ["z1"] },
      { ...backedUp, by: "bob", check: true },
    ],
    { status: 0, outcomes: all.map(() => "finished finished") },
  ],
  "a checkout with the colleague's state file is current": [[backedUp, { ...bob, ...rescheduled }], delivered(...all)],
  "a fresh clone of an older commit is stale": [[...committed, oldClone], stale],
  "an older commit is stale despite a cached state file": [[...committed, { ...oldClone, stateOf: "alice" }], stale],
  "a fresh clone of the deployed commit is current": [[...committed, newClone], delivered(...all)],
  "a later commit is current despite an old state file": [
    [...team, { ...backedUp, shell: "commit" }, { ...newClone, shell: "base_on; commit" }],
    delivered(...all),
  ],
  "a shallow clone can't show that it is current": [
    [...committed, { shell: "commit" }, { ...newClone, shell: "base_on '' --depth=1" }],
    refused("git pull --unshallow"),
  ],
  "a clone lacks an uncommitted change": [[...uncommitted, newClone], refused("with uncommitted changes")],
  "a clone has a change that was committed later": [[...uncommitted, { shell: "commit" }, newClone], delivered(...all)],
  "without a state file and Git, staleness is unknown": [
    [backedUp, { ...rescheduled, by: "bob", check: true }, { ...rescheduled, by: "bob" }],
    { ...delivered(...all), ...saying("Warning: Neither a state file nor Git") },
  ],
  "a stale checkout stays stale after its restore": [
    [...staleBob, restoredBy("bob", backedUp), { ...backedUp, by: "bob" }],
    stale,
  ],
  "a stale checkout stays stale after a restore that was killed and repeated": [
    [
      ...staleBob,
      { ...restoredBy("bob", editedByBob), killed: "after the restore_swap on z1" },
      restoredBy("bob", editedByBob),
      editedByBob,
    ],
    stale,
  ],
  "a restore from a stale checkout leaves a colleague current": [
    [...team, { source: changed }, restoredBy("bob", deployed), { source: changed }, { source: changed }],
    restarted,
  ],
  "a restore that deploys an edit makes a colleague stale": [
    [...staleBob, restoredBy("bob", editedByBob), rescheduled],
    refused("would revert the last change (bob"),
  ],
  "a restore that doesn't deploy an edit leaves a colleague current": [
    [
      ...team,
      restoredBy("bob", { source: `${cluster()}node z4 at 10.0.0.4\nmasters on z4\n`.replace("z*", "z[1..3]") }),
      { source: changed },
    ],
    restarted,
  ],
  "a checkout that is updated after its restore is current": [
    [...staleBob, restoredBy("bob", editedByBob), { ...bob, source: cluster(`${backup("2h")}  maxClientCnxns = 7`) }],
    delivered(...all),
  ],
  "a restore without a state file and Git leaves the answer unknown": [
    [rescheduled, restoredBy("bob", editedByBob), editedByBob],
    { status: 0, ...saying("Warning: Neither a state file nor Git") },
  ],
  "a stale checkout starts no second ensemble, even with the consent to revert": [
    [...movedAway, { by: "bob", variables: { mesosc_revert: true } }],
    secondEnsemble,
  ],
  "a review reports a stale checkout on hosts that have left": [
    [...movedAway, { by: "bob", ...reviewed }],
    { ...secondEnsemble, stale: expect.stringContaining("This checkout is stale") as string },
  ],
  "a stale checkout restores no second ensemble": [[...movedAway, restoredBy("bob", firstServers)], secondEnsemble],
  "a stale checkout restores no second ensemble after a restore on other hosts": [
    [
      firstServers,
      { ...bob, ...firstServers },
      restoredBy("alice", serversOn(4, 5, 6)),
      restoredBy("bob", firstServers),
    ],
    refused("which may run on other hosts now"),
  ],
  "an old cluster file starts no second ensemble": [[...movedAway, { ...firstServers, by: "carol" }], secondEnsemble],
  "an edited clone without a state file starts no second ensemble": [
    [...movedInGit, { by: "bob", source: changed, shell: "base_on ~3" }],
    secondEnsemble,
  ],
  "a current clone without a state file starts no second ensemble": [
    [...movedInGit, { by: "bob", source: changed, shell: "base_on; commit" }],
    { ...secondEnsemble, ...saying("Declare main on its current hosts") },
  ],
  "an ensemble that can't be reached may still run": [
    [...movedAway, { ...firstServers, by: "carol", hosts: { z4: { has_ssh: false }, z5: { has_ssh: false } } }],
    refused("which may run on 10.0.0.4 and 10.0.0.5 now"),
  ],
  "a colleague with a current state file restores a destroyed ensemble on its first hosts": [
    [
      ...movedAway,
      { source: cluster("maxClientCnxns = 7  ids = { z4: 4, z5: 5, z6: 6 }", "c", "z[4..6] at 10.0.0.[4..6]") },
      {
        ...restoredBy("carol", firstServers),
        stateOf: "alice",
        hosts: { z4: { has_ssh: false }, z5: { has_ssh: false }, z6: { has_ssh: false } },
        stopped: ["z4", "z5", "z6"],
        after: 60,
        variables: { mesosc_gone: "10.0.0.4,10.0.0.5,10.0.0.6" },
      },
    ],
    { status: 0, ...saying("Restored ensemble main") },
  ],
  "a separate cluster adopts the hosts that have left": [
    [...movedAway, { ...firstServers, by: "carol", variables: { mesosc_adopt: "z1,z2,z3" } }],
    started,
  ],
  "an unrelated cluster with the same name reuses the hosts that have left": [
    [...movedAway, { by: "carol", source: changed }],
    { ...started, ...saying("left main of a cluster that is also named c") },
  ],
  "that cluster isn't compared with the history of its namesake, even after a kill": [
    [
      ...movedAway,
      { by: "carol", source: changed, killed: "before the start of zookeeper on z1" },
      { by: "carol", source: changed },
    ],
    started,
  ],
  "a cluster returns to its first hosts after it was decommissioned": [
    [...movedInGit, { ...decommissioned, shell: "commit" }, { ...firstServers, shell: "commit" }],
    started,
  ],
  "hosts without a history": [[deployed, { ...bob, stateEdit: ['"seen"', '"x"'], hosts: withoutHistory }], restarted],
  "a state file from before the history is stale": [[deployed, { ...bob, stateEdit: ['"seen"', '"x"'] }], stale],
  "records in a newer format": [
    [deployed, { historyEdit: ["1 c-", "2 c-"], variables: { mesosc_revert: true } }],
    { ...refused("A newer mesosc has deployed z1"), locked: [] },
  ],
  "a deployment by a newer version": [
    [deployed, { source: changed, historyEdit: ['"mesosc":"', '"mesosc":"9'] }],
    refused("would revert the files of a newer version"),
  ],
  "a damaged history": [[deployed, { historyEdit: ['"commit":"', '"commit":"--x'] }], refused("is unreadable")],
  "a stale compile": [
    [deployed, { source: changed, shell: "echo client app >>cluster.mesos" }],
    { ...refused("cluster.mesos changed since then"), locked: [], keptState: true },
  ],
  "a comment after the compile": [[deployed, { source: changed, shell: "echo ' # a' >>cluster.mesos" }], restarted],
  "a compile without its cluster file": [[deployed, { source: changed, shell: "rm cluster.mesos" }], restarted],
  "a first rollout needs no consent": [[deployed], { consents: [] }],
  "replacing one of three servers behind a firewall needs no consent": [
    [threeRestricted, firewalled("124")],
    { status: 0, consents: [] },
  ],
  "removing an ensemble requires its name": [
    [deployed, { ...withoutEnsemble, variables: { mesosc_confirm: "c", mesosc_unsafe: true } }],
    refused("To confirm that, add -e mesosc_confirm=main"),
  ],
  "so does removing it without a state file": [[deployed, { ...withoutEnsemble, by: "bob" }], refused("confirm=main")],
  "so does moving it to new hosts under a new name": [
    [
      deployed,
      { source: cluster("ids = { z4: 1, z5: 2, z6: 3 }", "c", "z[4..6] at 10.0.0.[4..6]").replace("main", "other") },
    ],
    refused("The data of main on z1, z2 and z3 is abandoned"),
  ],
  "so does replacing all its unreachable servers": [
    [
      { source: cluster("", "c", "z1 at 10.0.0.1") },
      {
        source: cluster("", "c", "z4 at 10.0.0.4"),
        hosts: { z1: { has_ssh: false } },
        variables: { mesosc_unsafe: true, mesosc_down: "10.0.0.1", mesosc_start_empty: "main" },
      },
    ],
    refused("zookeeper starts without the data of main on z1"),
  ],
  "a removal begins and ends with a backup, and says where the data stays": [
    [backedUp, abandoned],
    {
      archives: bothArchives,
      fullyBackedUp: all,
      ...saying("main stays in /data/zookeeper, and its backups in /backup, on z1, z2 and z3"),
    },
  ],
  "a removal without a state file takes the backup too": [
    [backedUp, { ...abandoned, by: "bob" }],
    { status: 0, archives: lastArchives, fullyBackedUp: all },
  ],
  "a failed backup stops a removal": [
    [backedUp, { ...abandoned, hosts: { z3: { rejects_backups: true } } }],
    refused("-e mesosc_skip_backup=z3"),
  ],
  "a cluster file without nodes stops everything": [
    [backedUp, { ...abandoned, source: "cluster c { os = debian12 }" }],
    { status: 0, changed: all.map((host) => `stop ${host}`), archives: bothArchives, recordedBundles: [] },
  ],
  "a removed ensemble has nothing left to do": [
    [deployed, abandoned, { ...abandoned, ...reviewed }],
    saying("No changes"),
  ],
  "a renamed cluster gets the data back without a state file": [
    [deployed, abandoned, { by: "bob", source: cluster("", "d", "z[3,1,2] at 10.0.0.[3,1,2]"), check: true }],
    { consents: [], ...saying("starts with the data that is on z3, z1 and z2") },
  ],
  "a new server joins after the returning ones": [
    [deployed, abandoned, { source: cluster("ids = { z4: 3 }", "c", "z[1,2,4] at 10.0.0.[1,2,4]") }],
    { status: 0, ...saying("Started zookeeper on z4.") },
  ],
  "a minority with the data doesn't start": [[deployed, abandoned, onOneFormerHost], refused("run `mesosc restore`")],
  "nor does a majority while a former member is unreachable": [
    [...withoutMasters, { source: `${cluster()}masters on z*`, hosts: z3IsOff }],
    refused("z3 can't be reached. Repair the connection, and run"),
  ],
  "fewer servers than before don't start": [
    [deployed, abandoned, { source: cluster("", "c", "z1 at 10.0.0.1") }],
    refused("z1 may lack its last writes"),
  ],
  "fewer masters than before start once their log is restored": [
    [...withoutMasters, { source: `${cluster()}masters on z1`, variables: { mesosc_full_restart: "mesos-master" } }],
    { status: 0, ...saying("mesos-master has the data again that was kept on z1") },
  ],
  "an empty start is explicit": [
    [deployed, abandoned, { ...onOneFormerHost, variables: { mesosc_start_empty: "main" } }],
    { status: 0 },
  ],
  "a failure ends with the state of the cluster": [
    [deployed, { source: changed, stopped: ["z1"], limit: ["z2"] }],
    refused("Current state of zookeeper: 2 of 3 healthy"),
  ],
  "a replacement needs no consent": [[deployed, replaced], { status: 0, consents: [] }],
  "nor does a new host for a node": [
    [deployed, { source: cluster("", "c", "z[1..3] at 10.0.0.[4,2,3]") }],
    { status: 0, consents: [] },
  ],
  "nor does the replacement of a stopped server": [
    [deployed, { ...replaced, stopped: ["z3"] }],
    { status: 0, consents: [] },
  ],
  "nor does one whose old host dies after its removal": [
    [deployed, halfReplaced, { ...replaced, hosts: z3IsOff }],
    { status: 0, consents: [], changed: ["change z1", "change z2", "change z4"] },
  ],
  "the revert of a replacement needs to know about an unreachable successor": [
    [...halfMovedMaster, { ...mastersOn("z[1..3]"), hosts: { z4: { has_ssh: false } } }],
    refused("may have started mesos-master on z4,"),
  ],
  "but not about another unreachable node": [
    [...halfMovedMaster, { ...mastersOn("z[1..3]"), hosts: { z5: { has_ssh: false } } }],
    { status: 0, changed: ["change z3"] },
  ],
  "a replacement of version 0.6 resumes without an unreachable agent": [
    [
      ...halfMovedMaster,
      { ...mastersOn("z1, z2, z4"), historyEdit: ['"joining"', '"other"'], hosts: { z5: { has_ssh: false } } },
    ],
    { status: 0, changed: expect.arrayContaining(["change z4"]) as string[] },
  ],
  "all images are pulled before the first server stops": [
    [inContainers("3.9.6"), inContainers("3.9.7")],
    { status: 0, pulls: ["pull_image", "pull_image", "pull_image", "change", "change", "change"] },
  ],
  "a resync of two intact servers doesn't lead to stopping the third": [
    [deployed, { variables: { mesosc_resync: "z1:zookeeper,z2:zookeeper" } }],
    { status: 2, ...matching(/can only be resynced(?![^]*with its init system)/) },
  ],
  "a dry run pulls no image": [[inContainers("3.9.6"), { ...inContainers("3.9.7"), check: true }], { pulls: [] }],
  "a departed host can be declared gone by its former name": [
    [deployed, { ...replaced, stopped: ["z3"], hosts: z3IsOff, variables: { mesosc_gone: "z3" } }],
    { status: 0, ...matching(/^(?![^]*10\.0\.0\.3)[^]*Started zookeeper on z4/) },
  ],
  "the replacement of a server that is down has downtime": [
    [deployed, { ...replaced, stopped: ["z3"], hosts: z3IsOff, variables: { mesosc_down: "10.0.0.3" } }],
    { status: 0, consents: ["downtime"], ...matching(/Restarted zookeeper.*Started zookeeper on z4/s) },
  ],
  "so has that of a server that is gone": [
    [deployed, { ...replaced, stopped: ["z3"], check: true, variables: { mesosc_gone: "10.0.0.3" } }],
    { consents: ["downtime"], ...saying("downtime), because z3 can't be removed first") },
  ],
  "a new ID needs no consent": [
    [deployed, withNewId],
    { status: 0, consents: [], ...matching(/Started zookeeper on z4.*Removed zookeeper/s) },
  ],
  "unless the old server is stopped": [
    [deployed, { ...withNewId, stopped: ["z3"] }],
    { status: 0, consents: ["downtime"], ...matching(/Removed zookeeper.*Started zookeeper on z4/s) },
  ],
  "or its health is unchecked": [
    [deployed, { ...withNewId, check: true, variables: { mesosc_unchecked: "zookeeper" } }],
    { consents: ["downtime"], ...saying("downtime), because z3 is not a healthy voter") },
  ],
  "the leader waits until the others have the address of a new server": [
    [deployed, { ...replaced, killed: "before the restart of zookeeper on z2" }, { ...replaced, limit: ["z1"] }],
    refused("an election can fail until z2 has the address of the new server"),
  ],
  "a refusal lists the consent that follows from its suggested flag": [
    [deployed, { ...withNewId, ...reviewed, hosts: z3IsOff }],
    { status: 2, changed: [], needs: ["down=10.0.0.3", "downtime"] },
  ],
  "a refusal lists the preflight findings that follow from its suggested flag": [
    [deployed, { ...withNewId, ...reviewed, hosts: { ...z3IsOff, z4: { lacks_software: ["zookeeper"] } } }],
    {
      ...refused("would still be refused:\n  Preflight failed on z4"),
      needs: ["down=10.0.0.3", "ignore_preflight=software-missing", "downtime"],
    },
  ],
  "the playbook lists all variables": [
    [deployed, { ...withNewId, hosts: { ...z3IsOff, z4: { lacks_software: ["zookeeper"] } } }],
    refused("anyway, run the playbook again with -e mesosc_down=10.0.0.3 -e mesosc_ignore_preflight="),
  ],
  "a refusal lists no command if its suggested flag leads to a blocker without one": [
    [
      deployed,
      { ...onOneFormerHost, ...unconsenting, stopped: ["z2", "z3"], hosts: { z2: { has_ssh: false }, ...z3IsOff } },
    ],
    { ...refused("mesosc restore"), needs: [], next: "resolve the problem as described above." },
  ],
  "a refusal by the gate lists a full restart, without consent to an outage that has begun": [
    [deployed, { ...unconsenting, stopped: ["z1", "z2"], edited: ["z1", "z2"] }],
    { status: 2, changed: [], needs: ["full_restart=zookeeper"] },
  ],
  "a server that was started by hand is to be stopped, and its service started": [
    [deployed, { ...reviewed, startedByHand: ["z1"], after: 30 }],
    matching(/^(?!.*restart=).*Stop that process, on this host only, and run `mesosc start zookeeper z1`/s),
  ],
  "a server that was started by hand is to keep running while the quorum needs it": [
    [deployed, { ...reviewed, startedByHand: ["z1"], stopped: ["z2"], after: 30 }],
    matching(/Keep that process running, .* Run `mesosc start zookeeper z2`/),
  ],
  "the gate doesn't advise stopping a process that the quorum needs": [
    [deployed, { source: changed, limit: ["z1"], startedByHand: ["z1"], stopped: ["z2"], after: 30 }],
    refused("Keep that process running"),
  ],
  "a stopped server with the planned files is to be started": [
    [deployed, { ...reviewed, stopped: ["z1"], after: 30 }],
    saying("Run `mesosc start zookeeper z1`."),
  ],
  "a full restart during an outage needs no consent": [
    [deployed, { ...fullRestart, stopped: ["z1", "z2"] }],
    { status: 0, consents: [] },
  ],
  "a full restart needs consent while a quorum is serving": [
    [deployed, { ...fullRestart, stopped: ["z1"] }],
    { consents: ["downtime"] },
  ],
  "a full restart without consent stops if the outage was only an election": [
    [deployed, { ...fullRestart, stopped: ["z1"], after: 0 }],
    refused("has recovered since the plan was shown"),
  ],
  "a blocked change is refused even if no service restarts, as when only a client moves": [
    [deployed, { ...reviewed, problems: ["Kafka loses its state."] }],
    { ...refused("Kafka loses its state."), needs: ["unsafe=true"] },
  ],
  "`unsafe` accepts a blocked change that restarts no service": [
    [deployed, { ...reviewed, problems: ["Kafka loses its state."], variables: { mesosc_unsafe: true } }],
    unchanged,
  ],
  "the playbook requires consent to downtime": [
    [deployed, { source: cluster("electionPort = 3999"), allowsDowntime: false }],
    { ...refused("run the playbook again with -e mesosc_allow_downtime=true"), locked: [] },
  ],
  "`unsafe` includes the consent to downtime": [
    [deployed, { source: cluster("electionPort = 3999"), allowsDowntime: false, variables: { mesosc_unsafe: true } }],
    { status: 0 },
  ],
  "the playbook lists its steps, and then reports each action": [
    [deployed, { source: changed }],
    { progress: expect.stringMatching(/^To do: step 1 of 1: .*\n[^]*^started .* z2 .*\ndone .* z2 /m) as string },
  ],
  "an unknown tag is an error": [
    [deployed, { source: changed, tags: ["zookeper"] }],
    refused("Unknown tag zookeper. Did you mean zookeeper?"),
  ],
  "the playbook skips an unreachable host that needs no change": [[deployed, { hosts: z3IsOff }], unchanged],
  "so does apply": [[deployed, { ...reviewed, hosts: z3IsOff }], unchanged],
  "a read-only project": [
    [deployed, { source: changed, isReadOnly: true }],
    { ...restarted, ...saying("can't be written (Read-only file system)") },
  ],
};

function withCheckIfLast(event: Event, index: number, events: readonly Event[]): Event {
  const isRollout = !event.isApply && !event.check && !event.restores && event.killed === undefined;
  // A dry run writes nothing, so it can't detect that the lock can't be written.
  const isWritable = !JSON.stringify(event.hosts ?? {}).includes("is_writable");
  return { ...event, isChecked: isRollout && isWritable && index === events.length - 1 };
}

describe.skipIf(lacks("python3"))("the executor", () => {
  const folder = temporaryFolder({}, afterAll);
  let results: readonly (readonly Result[])[] = [];

  beforeAll(async () => {
    const nodes = Object.fromEntries([1, 2, 3, 4, 5, 6].map((number) => [`z${number}`, `10.0.0.${number}`]));
    const runs = Object.values(cases).map(([events]) => events.map(withCheckIfLast));
    results = await simulate({ do: "run_cases", folder, nodes, cases: runs });
  });

  test("--check fails if the playbook is refused, and passes if the playbook succeeds", () => {
    const checked = Object.keys(cases).flatMap((name, index) => {
      const result = results[index]?.at(-1);
      return typeof result?.checkStatus === "number" ? [{ name, ...result }] : [];
    });
    const differing = checked.filter(
      (each) => (each.isRefused || each.status === 0) && each.checkStatus !== each.status,
    );
    expect(checked.length).toBeGreaterThan(150);
    expect(differing.map(({ name, output }) => ({ name, output }))).toEqual([]);
  });

  test.for(Object.entries(cases).map(([name, [, expected]], index) => ({ name, expected, index })))(
    "$name",
    ({ expected, index }) => {
      const result = results[index]?.at(-1);
      expect(result, result?.output).toMatchObject(expected);
    },
  );
});
