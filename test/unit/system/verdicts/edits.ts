// The edits whose verdicts are compared: a list that reaches every reason to block a change, and generated ones.
import { isDeepStrictEqual } from "node:util";
import { exampleCaCertificate, exampleKeyStore } from "../../../../src/compiler/checks/tls/example-certificate.ts";
import { changeCodes } from "../../../../src/compiler/reporting.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { badExamples } from "../../../helpers/examples.ts";
import { editCluster } from "../../../helpers/oracle/edits.ts";
import { generateCluster } from "../../../helpers/oracle/generate.ts";
import { harmlessEdits, prepareFor } from "../../../helpers/oracle/harmless-edits.ts";
import { type Cluster, activeRoles } from "../../../helpers/oracle/model.ts";
import { printCluster } from "../../../helpers/oracle/print.ts";
import { Random } from "../../../helpers/oracle/random.ts";
import { clusterFile, pairedChanges, secrets, singleChanges, tlsChanges } from "../../operations/plan/order/changes.ts";
import type { Change } from "../../operations/plan/order/changes.ts";
import { dataEdit } from "./data-edits.ts";

/** The main file, cluster.mesos, comes first. */
export type Files = Readonly<Record<string, string>>;

export interface Edit {
  readonly name: string;
  readonly before: Files;
  readonly after: Files;
  /** Whether the CA is replaced too, and what happens to the keys that are deployed. */
  readonly newCa?: "keys kept" | "keys lost";
  /** Set if the verdict is known in advance. */
  readonly isBlocked?: boolean;
  /** Set if it is known in advance whether the edit has a warning. */
  readonly isWarned?: boolean;
  /** A second change, which is proposed after the first was merged with its `allow` comments. */
  readonly next?: (merged: Files) => Omit<Edit, "before">;
}

/** The `env:` secrets of all edits. */
export const environment: Readonly<Record<string, string>> = Object.assign(
  { PASSWORD: "long-enough-password", KEYSTORE: exampleKeyStore },
  secrets,
  ...badExamples.filter(({ code }) => changeCodes.includes(code.code)).map(({ given }) => given.environment),
);

/** An edit that replaces each key of `replacements` in `source` with its value. */
function replacing(name: string, isBlocked: boolean, source: string, replacements: Files): Edit {
  let edited = source;
  for (const [from, to] of Object.entries(replacements)) edited = edited.replaceAll(from, to);
  return { name, isBlocked, before: { "cluster.mesos": source }, after: { "cluster.mesos": edited } };
}

/** Follows an edit with a second one of the same kind, which the first one's comments must not accept. */
function twice(first: Edit, replacements: Files): Edit {
  const { name, isBlocked = false } = first;
  return {
    ...first,
    next: (merged) => replacing(`${name} again`, isBlocked, merged["cluster.mesos"] ?? "", replacements),
  };
}

/** Makes the edit in a base, and judges it in an environment that amends the base. */
function inBase({ name, before, after, ...rest }: Edit): Edit {
  const amending = ({ "cluster.mesos": base = "" }: Files): Files => ({
    "cluster.mesos": `include "base.mesos"
amend cluster staging
amend node m[1..3] at 10.5.0.[11..13]
amend node a[1..3] at 10.5.0.[21..23]
`,
    "base.mesos": base,
  });
  return { ...rest, name: `${name} in a base`, before: amending(before), after: amending(after) };
}

function fromChange({ name, before, after }: Change): Edit {
  return { name, before: { "cluster.mesos": clusterFile(before) }, after: { "cluster.mesos": clusterFile(after) } };
}

function exampleOf(code: string): Edit {
  const { texts = {}, given } = badExamples.find((each) => each.code.code === code) ?? {};
  return { name: `the example of ${code}`, before: { "cluster.mesos": given?.previous ?? "" }, after: texts };
}

function changeNamed(name: string): Edit {
  const change = [...singleChanges, ...pairedChanges].find((each) => each.name === name);
  if (change === undefined) throw new Error(`no change is named "${name}"`);
  return fromChange(change);
}

const zookeeper = (settings = ""): string => `cluster zk { os = debian13  firewall = nftables }
node zk[1..3] at 10.0.0.[11..13]
ensemble main on zk* { ${settings} }
client operators at 10.9.0.0/24 { uses = [main] }
`;

const mesos = `cluster prod { os = debian12  firewall = nftables  versions { mesos = 1.11.0-0.9.0  marathon = 1.9.109 } }
node m[1..3] at 10.0.0.[11..13]
node a[1..3] at 10.0.0.[21..23]
ensemble main on m*
masters on m*
agents on a*
framework marathon on m[1..2] { mesos_user = nobody }
client operators at 10.9.0.0/24 { uses = [masters, tasks, marathon] }
`;

const external = mesos.replace("main on m*", 'main { servers = ["10.1.0.1:2181", "10.1.0.2:2181", "10.1.0.3:2181"] }');
const ports = "clientPort = 2182  peerPort = 2889  electionPort = 3889";
const standalone = (node: string): string => `ensemble old-${node} on ${node} # mesosc: allow ensemble-single a test\n`;
const separate = ["z1", "z2", "z3"].map(standalone).join("");
const hosts = "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\n";
const twoEnsembles = `${hosts}ensemble main on z*\nensemble b on z* { ${ports} }\n`;
const withTls = mesos
  .replaceAll(/ on \w\*$/gm, "$& { tls = true }")
  .replace("{ mesos_user", "{ tls = true  mesos_user");
const ownTls = `sslQuorum = true
  ssl.quorum.keyStore.location = secret("env:KEYSTORE")
  ssl.quorum.trustStore.location = file("ca.pem")`;
const peers = 'peer_users { a = secret("env:A") }';
const withApplication = `${zookeeper()}client app at 10.30.0.0/24 { zk = main/app }\n`;
const withCpus = mesos.replace("on a*", "on a* { resources { cpus = 16 } }");
const credential = '{ principal: agent, secret: secret("env:A") }';
const withCredentials = mesos
  .replace("masters on m*", `$& { authenticate_agents = true  credentials = [${credential}] }`)
  .replace("on a*", `$& { credential = ${credential} }`)
  .replace(/^framework.*\n|, marathon/gm, "");
const fiveServers = { "[1..3]": "[1..5]", "[11..13]": "[11..15]" };

export const listedEdits: readonly Edit[] = [
  twice(replacing("Marathon is renamed", true, mesos, { "marathon on": "marathon as web on", "marathon]": "web]" }), {
    web: "shop",
  }),
  twice(replacing("an application's path changes", true, withApplication, { "/app": "/app2" }), { "/app2": "/app3" }),
  twice(replacing("the agents' secret changes", true, withCredentials, { "env:A": "env:B" }), {
    "env:B": "env:PASSWORD",
  }),
  replacing("Marathon is deleted", true, mesos, { "framework marathon": "# framework marathon", ", marathon]": "]" }),
  {
    ...replacing("two of three agents are removed", false, mesos, { "a[1..3] at 10.0.0.[21..23]": "a1 at 10.0.0.21" }),
    isWarned: true,
  },
  replacing("a second ensemble is deleted", true, twoEnsembles, { "ensemble b": "# ensemble b" }),
  { ...replacing("the servers get a new port", false, zookeeper(), { "{  }": "{ peerPort = 2889 }" }), isWarned: true },
  {
    ...replacing("a number is spelled differently", false, withCpus, { "= 16": "= 16.0" }),
    isWarned: false,
  },
  replacing("all servers get new addresses", true, zookeeper(), { "10.0.0.": "10.0.1." }),
  replacing("all servers of an external ensemble are replaced", true, external, { "10.1.0.": "10.2.0." }),
  replacing("an agent is rebuilt at a new address", false, mesos, { "[21..23]": "[21,22,33]" }),
  replacing("two servers exchange their IDs", true, zookeeper(), { "zk*": "zk2, zk1, zk3" }),
  ...["identity-changed", "majority-new", "principal-changed", "quorum-new", "role-changed", "upgrade-unsafe"].map(
    exampleOf,
  ),

  // The planner's blockers.
  inBase(replacing("the root cgroup changes", true, mesos, { "on a*": "on a* { cgroups_root = other }" })),
  replacing("a weight changes", true, zookeeper('group.1 = "1:2:3"'), { '3"': '3"  weight.1 = 2' }),
  replacing("the servers' password is removed", true, zookeeper(peers), { [peers]: "" }),
  replacing("standalone servers are merged", true, hosts + separate, { [separate]: "ensemble main on z*\n" }),
  replacing("an allowed ensemble takes over the data of another", true, twoEnsembles, {
    "ensemble main on z*": "# mesosc: allow service-reassigned a test",
  }),
  replacing("a second ensemble is renamed", true, twoEnsembles, {
    "b on z* {": 'c on z* { dataDir = "/var/lib/zookeeper-b" ',
  }),
  replacing("a restart outlasts a timeout", true, mesos.replace("mesos_user", "failover_timeout = 5s  mesos_user"), {
    "main on m*": "main on m* { maxClientCnxns = 99 }",
  }),
  changeNamed("authentication: optional → none; roles: batch → any"),

  // Secrets and certificates.
  changeNamed("authentication: all → other passwords"),
  replacing("TLS is turned off", false, zookeeper("tls = true"), { "tls = true": "" }),
  {
    name: "TLS with the user's own files is turned off",
    before: { "cluster.mesos": `${hosts}ensemble main on z* { ${ownTls} }\n`, "ca.pem": exampleCaCertificate },
    after: { "cluster.mesos": `${hosts}ensemble main on z*\n` },
    isBlocked: true,
  },
  { ...replacing("the CA is replaced, and its keys are lost", true, zookeeper("tls = true"), {}), newCa: "keys lost" },
  {
    ...replacing("the CA is replaced, and servers join", true, zookeeper("tls = true"), fiveServers),
    newCa: "keys kept",
  },
];

/** Variations of the listed edits, for a full run. */
export const moreEdits: readonly Edit[] = [
  ...["address-changed", "service-reassigned", "state-invalidated", "state-moved"].map(exampleOf),
  changeNamed("versions: 0.28 → 1.4"),
  changeNamed(
    "TLS: off/off/off/off → strict/downgrade/strict/strict; authentication: agents → optional, for frameworks",
  ),
  changeNamed("ZooKeeper authentication: none → masters"),
  replacing("the servers' password becomes a client's", true, zookeeper(peers), { peer_users: "users" }),
  replacing("TLS is turned on for all roles", false, withTls.replaceAll("tls = true", "tls = false"), {
    false: "true",
  }),
  replacing("TLS is turned off for all roles", false, withTls, { "tls = true": "" }),
  { ...replacing("the CA is replaced", false, withTls, {}), newCa: "keys kept" },
];

function filesOf(cluster: Cluster): Files {
  const { files, jsonFiles } = printCluster(cluster);
  return { ...files, ...jsonFiles };
}

/** One or two edits that an operator makes, which may be mistakes. */
function anyEdit(random: Random): Edit {
  const original = generateCluster(random);
  const { cluster, names } = editCluster(original, random);
  return { name: names.join("; "), before: filesOf(original), after: filesOf(cluster) };
}

function harmlessEdit(random: Random): Edit {
  const cluster = generateCluster(random);
  const [name, edit] = random.pick(Object.entries(harmlessEdits));
  const tag = prepareFor(edit, cluster, random);
  const before = filesOf(cluster);
  for (const role of cluster.roles.filter((each) => each.tag === tag)) edit.make(cluster, role, random);
  return { name, before, after: filesOf(cluster), isBlocked: false };
}

/** A change that requires an order among the roles. */
function orderedEdit(random: Random): Edit {
  return fromChange(random.pick(random.pick([singleChanges, pairedChanges, pairedChanges, tlsChanges])));
}

/** Deletes a role, which is blocked if it has data, and a warning otherwise. */
function removal(random: Random): Edit {
  const cluster = generateCluster(random);
  const before = filesOf(cluster);
  const role = random.pick(activeRoles(cluster));
  cluster.roles = cluster.roles.filter((other) => other !== role);
  const hasData = role.kind === "ensemble" ? role.hosts.length > 0 : role.kind === "masters";
  return { name: `remove ${role.kind}`, before, after: filesOf(cluster), ...(hasData && { isBlocked: true }) };
}

const generators = [anyEdit, harmlessEdit, dataEdit, anyEdit, orderedEdit, removal];

/** Both versions of the cluster compile if there is no earlier state. */
export function generateEdit(seed: number, index: number): Edit {
  const random = new Random(`${seed}/${index}`);
  const generator = generators[index % generators.length] ?? anyEdit;
  for (;;) {
    const edit = generator(random);
    if (!isDeepStrictEqual(edit.before, edit.after) && compiles(edit.after) && compiles(edit.before)) return edit;
  }
}

function compiles({ "hosts.json": addresses = "", ...files }: Files): boolean {
  const { checked, diagnostics } = analysisOf(files, { environment, otherFiles: { "hosts.json": addresses } });
  // The job requires a cluster without warnings, and mesosc.json can't turn this one off.
  return checked !== undefined && !diagnostics.some(({ code }) => code.code === "requirement-unmet");
}
