// The bindings that a node at a loopback address gets, and the listeners that stay open.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { membersOf, type Cluster } from "../../../../src/compiler/model/cluster.ts";
import { addressOptionsOf, findUnboundListener } from "../../../../src/compiler/model/network/bindings.ts";
import { analysisOf, diagnosticsOf } from "../../../helpers/analyze.ts";

const head = "cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.9.109 } }";
const ensemble = (settings = ""): string => `ensemble main on dev { ${settings} }`;
const tarball = (version: string, settings: string): string =>
  ensemble(`packaging = tarball  version = ${version}  ${settings}`);
const mesos = (rest: string): string => `${ensemble()}\nmasters on dev\n${rest}`;
const everything = mesos(`agents on dev { work_dir = "/var/lib/agent" }
framework marathon on dev
framework mesos-dns on dev { resolvers = [10.0.0.53] }`);

function clusterOf(address: string, roles: string): Cluster {
  const { cluster } = analysisOf(`${head}\nnode dev at ${address}\n${roles}`, { withoutSecrets: true });
  if (cluster === undefined) throw new Error("no cluster");
  return cluster;
}

function bindingsOf({ roles }: Cluster): string {
  const settings = membersOf(roles).flatMap(({ role, settings }) =>
    addressOptionsOf(role.target).flatMap((name) => settings.get(name) ?? []),
  );
  return settings.map(({ option, text }) => `${option.name}=${text}`).join(" ");
}

function unboundIn({ roles }: Cluster): string {
  const listeners = membersOf(roles).flatMap((member) => findUnboundListener(member) ?? []);
  return listeners.map(({ port, purpose }) => `${port ?? "?"} ${purpose}`).join(", ");
}

test.each([
  ["127.0.0.2", "127.0.0.2", "127.0.0.2", "127.0.0.2"],
  ["localhost", "localhost", "127.0.0.1", "127.0.0.1"],
  ["::1", "::1", "127.0.0.1", "::1"],
])("every listener of a node at %s is bound", (address, host, ipv4, ip) => {
  const cluster = clusterOf(address, everything);
  expect(bindingsOf(cluster)).toBe(
    `clientPortAddress=${host} ip=${ipv4} ip=${ipv4} http_address=${host} listener=${ip} httpListener=${ip}`,
  );
  expect(unboundIn(cluster)).toBe("");
});

test.each([
  ["10.0.0.1", ensemble(), ""],
  ["127.0.0.1", ensemble("clientPortAddress = unset"), ""],
  ["127.0.0.1", ensemble("clientPortAddress = 0.0.0.0"), "clientPortAddress=0.0.0.0"],
  // ZooKeeper doesn't start with the address of a closed port.
  ["127.0.0.1", ensemble("clientPort = 0  secureClientPort = 2281"), "secureClientPortAddress=127.0.0.1"],
  ["127.0.0.1", ensemble("tls = true"), "secureClientPortAddress=127.0.0.1"],
  [
    "127.0.0.1",
    ensemble("tls = true  clientPort = 2181"),
    "clientPortAddress=127.0.0.1 secureClientPortAddress=127.0.0.1",
  ],
  ["127.0.0.1", ensemble("admin.serverPort = 0"), "clientPortAddress=127.0.0.1 admin.serverAddress=127.0.0.1"],
  ["127.0.0.1", tarball("3.7.2", "metrics = true"), "clientPortAddress=127.0.0.1"],
  ["127.0.0.1", tarball("3.9.4", "metrics = true"), "clientPortAddress=127.0.0.1 metricsProvider.httpHost=127.0.0.1"],
])("the bindings at %s of %s", (address, roles, expected) => {
  expect(bindingsOf(clusterOf(address, roles))).toBe(expected);
});

test.each([
  [ensemble("standaloneEnabled = false  observerMasterPort = 2191"), ""],
  [ensemble("clientPortAddress = 0.0.0.0"), "2181 clients"],
  [ensemble('clientPortAddress = secret("env:A")'), "2181 clients"],
  [ensemble("standaloneEnabled = false  quorumListenOnAllIPs = true"), "2888 peers"],
  [tarball("3.7.2", "metrics = true"), "7000 metrics"],
  [ensemble("environment { JMXPORT = 9010 }"), "9010 JMX"],
  [ensemble("environment { JMXDISABLE = unset }"), "? JMX"],
  [ensemble('jvm { options = ["-javaagent:/opt/exporter.jar=7071"] }'), "? Java agent"],
  [mesos('agents on dev { ip_discovery_command = "/bin/ip" }'), "5051 agent"],
  [mesos('agents on dev { executor_environment_variables = { PATH: "/bin" } }'), ""],
  [mesos('agents on dev { executor_environment_variables = { LIBPROCESS_IP: "0.0.0.0" } }'), "? executors"],
  [mesos("framework marathon on dev { environment { LIBPROCESS_IP = unset } }"), "? messages from Mesos"],
  [mesos("framework m3s on dev"), "10000 API"],
])("the unbound listener of %s", (roles, expected) => {
  expect(unboundIn(clusterOf("localhost", roles))).toBe(expected);
});

function messagesAbout(address: string, roles: string): readonly string[] {
  return diagnosticsOf(`${head}\nnode dev at ${address}\n${roles}`, { unstated: ["firewall-missing"] })
    .filter(({ code }) => /^(?:firewall|tasks|address|ip)-/.test(code.code))
    .map((diagnostic) => describe(diagnostic).message);
}

test.each(["127.0.0.1", "localhost"])("a cluster at %s needs no firewall", (address) => {
  expect(messagesAbout(address, everything)).toEqual([]);
});

test("the error names the port that a loopback node leaves open", () => {
  expect(messagesAbout("127.0.0.1", tarball("3.7.2", "metrics = true"))).toEqual([
    expect.stringContaining("port 7000 (metrics) of ensemble main isn't bound to loopback"),
  ]);
});
