// The connection table, and the settings that it depends on.
import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../../src/compiler/model/cluster.ts";
import { sourcesOf } from "../../../../src/compiler/model/network/connection-sources.ts";
import { connectionsOf, ownPortsOn } from "../../../../src/compiler/model/network/connections.ts";
import { formatPorts } from "../../../../src/compiler/model/network/destinations.ts";
import { specificAnalysisOf } from "../../../helpers/analyze.ts";

const head = "cluster c { firewall = nftables }\nnode m[1..3] at 10.0.0.[1..3]\nnode a[1..2] at 10.0.1.[1..2]\n";
const mesos = `${head}ensemble main on m*\nmasters on m*\n`;

function clusterOf(text: string): Cluster {
  const { cluster } = specificAnalysisOf(text, { withoutSecrets: true });
  if (cluster === undefined) throw new Error("no cluster");
  return cluster;
}

function portsOn(text: string, name: string): readonly string[] {
  const cluster = clusterOf(text);
  return cluster.nodes
    .filter((node) => node.name === name)
    .flatMap((node) => ownPortsOn(cluster, node))
    .map(({ ports, protocol, sources }) =>
      [`${formatPorts(ports)}/${protocol}`, ...sources.map(({ role, client }) => (role ?? client)?.name)].join(" "),
    );
}

function addressesOf(text: string, title: string): string | undefined {
  return sourcesOf(clusterOf(text))
    .find((source) => source.title === title)
    ?.addresses.map((address) => address.text)
    .join(" ");
}

test("each port of a Mesos cluster has only the sources that need it", () => {
  const text = `${mesos}agents on a*
framework marathon on m[1..2]
framework mesos-dns on m1
client ops at 10.9.0.0/24 { uses = [masters, agents] }
client lb at 10.8.0.1 { uses = [marathon, tasks] }
client prometheus at 10.9.1.5`;
  expect(portsOn(text, "m1")).toEqual([
    "53/tcp main masters agents marathon mesos-dns",
    "53/udp main masters agents marathon mesos-dns",
    "2181/tcp masters agents marathon mesos-dns",
    "2888/tcp main",
    "3888/tcp main",
    "5050/tcp masters agents marathon mesos-dns ops",
    "5151/tcp masters agents",
    "8080/tcp marathon lb prometheus",
    "8123/tcp main masters agents marathon mesos-dns",
  ]);
  expect(portsOn(text, "a1")).toEqual([
    "5051/tcp masters marathon ops",
    "31000-32000/tcp agents marathon lb",
    "31000-32000/udp agents marathon lb",
    "dynamic/tcp",
  ]);
});

const rmiPort = (port: number): string => `jvm { options = ["-Dcom.sun.management.jmxremote.rmi.port=${port}"] }`;

test.each([
  ["", "", []],
  ["", "framework marathon on m1 { environment { LIBPROCESS_PORT = 0 } }", ["dynamic/tcp masters"]],
  ["", 'agents on m1 { resources = "file:///etc/resources" }', ["dynamic/tcp agents", "dynamic/tcp"]],
  ["environment { JMXLOCALONLY = false }", "", ["dynamic/tcp"]],
  [`environment { JMXPORT = 9010 }  ${rmiPort(9010)}`, "", ["dynamic/tcp"]],
  [`environment { JMXPORT = 9010 }  ${rmiPort(0)}`, "", ["dynamic/tcp prometheus"]],
])("the dynamic ports with %j and %j", (settings, role, expected) => {
  const text = `${head}ensemble main on m* { ${settings} }\nmasters on m*\n${role}\nclient prometheus at 10.9.1.5`;
  expect(portsOn(text, "m1").filter((port) => port.startsWith("dynamic"))).toEqual(expected);
});

test("the optional ports of ZooKeeper", () => {
  const text = `${head}ensemble main on m* {
  packaging = tarball  metrics = true  observers = a1  observerMasterPort = 2191
  secureClientPort = 2281  admin.serverPort = 8081
  environment { JMXPORT = 9010 }
}
client kafka at 10.30.0.1
client solr at 10.30.0.2 { tls = true }
client ops at 10.9.0.1 { uses = [main] }
client prometheus at 10.9.1.5`;
  expect(portsOn(text, "m1")).toEqual([
    "2181/tcp kafka ops",
    "2191/tcp main",
    "2281/tcp solr ops",
    "2888/tcp main",
    "3888/tcp main",
    "7000/tcp prometheus",
    "8081/tcp ops",
    "9010/tcp prometheus",
    "dynamic/tcp prometheus",
  ]);
  expect(portsOn(text.replace("8081", "8081  admin.serverAddress = 127.0.0.1"), "m1")).toContain("8081/tcp");
});

test.each([
  ["an alias", "front/mesos", "2181/tcp masters"],
  ["node names", '"zk://m1:2181,m2:2181/mesos"', "2181/tcp masters"],
  ["a missing secret", 'secret("env:ZK")', "2181/tcp masters"],
  ["other servers", '"zk://10.7.0.1:2181/mesos"', "2181/tcp"],
])("a ZooKeeper URL with %s", (_, url, expected) => {
  const alias = 'ensemble front { servers = ["zk.example.com:12181"]  alias_of = main }';
  expect(portsOn(`${head}ensemble main on m*\n${alias}\nmasters on a1 { zk = ${url} }`, "m3")[0]).toBe(expected);
});

test("additional addresses are sources, and their ports are destinations", () => {
  const text = `${head}ensemble main on m* { on m1 { otherPeerAddresses = ["[fd00::1]:2889:3889"] } }
masters on m2 { advertise_ip = 203.0.113.2 }`;
  expect(addressesOf(text, "ensemble main")).toBe("10.0.0.1 fd00::1 10.0.0.2 203.0.113.2 10.0.0.3");
  expect(portsOn(text, "m1")).toContain("3889/tcp main");
});

test("`source_addresses` replaces a node's name, also for a client on that node", () => {
  const text = "cluster c\nnode z { source_addresses = [10.0.0.0/24] }\nensemble main on z\nclient solr at z";
  expect([addressesOf(text, "ensemble main"), addressesOf(text, "client solr")]).toEqual([
    "10.0.0.0/24",
    "10.0.0.0/24",
  ]);
});

test("the number of rows doesn't depend on the number of agents", () => {
  const text = `${mesos}agents on a*`;
  expect(connectionsOf(clusterOf(text.replaceAll("[1..2]", "[1..200]")))).toHaveLength(
    connectionsOf(clusterOf(text)).length,
  );
});

describe("the libprocess port", () => {
  const portsIn = (text: string): readonly string[] =>
    connectionsOf(clusterOf(text))
      .filter(({ source, destination }) => source.title === "masters" && destination.serves === "mesos")
      .map(({ destination }) => formatPorts(destination.ports));

  test("is dynamic without a firewall", () => {
    expect(portsIn(`${mesos.replace("nftables", "none")}framework marathon on m1`)).toEqual(["dynamic"]);
  });

  test.each([
    ["{ environment { LIBPROCESS_PORT = 9000 } }", ["9000"]],
    ["{ environment { LIBPROCESS_PORT = unset } }", ["dynamic"]],
    ["\nframework marathon as second on m1 { http_port = 5151 }", ["5152", "5153"]],
    ["\nagents on m1 { resources { ports = [5100..5199] } }", ["5200"]],
  ])("with %s", (rest, expected) => {
    expect(portsIn(`${mesos}framework marathon on m1 ${rest}`)).toEqual(expected);
  });
});

test.each([
  ["", "client solr at 10.30.0.1"],
  ["{ tls = true }", ""],
])("servers with derived options keep their peer ports next to a framework: %s%s", (block, client) => {
  const text = `${head}ensemble main on m* ${block}\nmasters on m*\nframework marathon on m1\n${client}`;
  expect(portsOn(text, "m3")).toEqual(expect.arrayContaining(["2888/tcp main", "3888/tcp main"]));
});

test.each([
  [true, ["2181/tcp"]],
  [false, ["2181/tcp", "2888/tcp main", "3888/tcp main"]],
])("a single server with standaloneEnabled = %s", (value, expected) => {
  expect(portsOn(`${head}ensemble main on m1 { standaloneEnabled = ${value} }`, "m1")).toEqual(expected);
});

const jmx = "-Dcom.sun.management.jmxremote.port";

test.each([
  `jvm { options = ["${jmx}=\${port}"] }`,
  "jvm { options = $flags }",
  `environment { JVMFLAGS = "${jmx}=9010" }`,
  "environment { JMXPORT = 9010 }",
  "packaging = kafka  environment { JMX_PORT = 9010 }",
])("the JMX port is listed once: %s", (settings) => {
  const text = `${head}let port = 9010\nlet flags = ["${jmx}=9010"]\nensemble main on m* { ${settings} }`;
  expect(portsOn(text, "m1").filter((port) => port.startsWith("9010"))).toEqual(["9010/tcp"]);
});

const client = "client kafka at 10.30.0.1";

test.each([
  ["", "firewall = dmz", "", false, []],
  ["", "firewall = dmz", client, false, []],
  ["", "firewalld = off  source_addresses = any", "", false, []],
  ["", 'firewall = nftables  note = "${node.firewall}"', "", true, ["firewall-no-clients"]],
  ["", "firewall = nftables", "", true, ["firewall-no-clients"]],
  ["", "firewal = nftables", client, false, ["label-unused"]],
  ["", "firewall = nftable", client, false, ["not-in-enum"]],
  ["", "firewall = nftables", client, true, []],
  ["firewall = nftables", "firewall = none", client, false, []],
  ["firewall = nftables", "firewall = off", client, false, ["not-in-enum"]],
  ["firewall = nftables", 'source_addresses = ["10.0.0.0/33"]', client, true, ["network-malformed"]],
  ["firewall = nftables", "source_addresses = [10.0.0.5/8]", client, true, ["network-malformed"]],
  ["firewall = nftables", "source_addresses = [gateway]", client, true, ["wrong-type"]],
])("cluster { %s }, node { %s }, %s", (cluster, node, rest, hasFirewall, codes) => {
  const text = `cluster c { ${cluster} }\nnode z[1..3] at 10.0.0.[1..3] { ${node} }\nensemble main on z*\n${rest}`;
  const { diagnostics, cluster: linked } = specificAnalysisOf(text, { unstated: ["firewall-missing"] });
  expect(diagnostics.map(({ code }) => code.code).filter((code) => code !== "firewall-missing")).toEqual(codes);
  expect(linked?.nodes[0]?.firewall !== undefined).toBe(hasFirewall);
});
