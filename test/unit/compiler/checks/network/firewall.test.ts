// The checks of `firewall = nftables`.
import { expect, test } from "vitest";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { testMessages } from "../../../../helpers/findings.ts";

const ensemble = "cluster c { firewall = nftables }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m*";
const masters = `${ensemble}\nmasters on m*`;
const solr = "\nclient solr at 10.30.0.0/24 { zk = main/solr }";
const blocks = "the firewall blocks";

testMessages("firewall-no-clients", {
  "a scraper is no client of an ensemble": [
    `${ensemble} { packaging = tarball  metrics = true }\nclient prometheus at 10.9.0.5`,
    `${blocks} every client of ensemble main (port 2181)`,
  ],
  "metrics without a scraper": [
    `${ensemble} { packaging = tarball  metrics = true }${solr}`,
    `${blocks} every client of the metrics of ensemble main (port 7000)`,
  ],
  "each ensemble needs a client": [
    `${ensemble}${solr}\nnode z at 10.0.1.1\nensemble other on z`,
    `${blocks} every client of ensemble other (port 2181)`,
  ],
  "masters are clients of their ensemble": [masters, `${blocks} every client of masters (port 5050)`],
});

test("a framework needs a client, while its masters and tasks only get warnings", () => {
  const found = diagnosticsOf(`${masters}\nagents on m*\nframework marathon on m1`).filter(
    ({ code }) => code.code === "firewall-no-clients",
  );
  found.sort((left, right) => left.span.start - right.span.start);
  expect(found.map(({ code }) => code.severity)).toEqual(["warning", "warning", "error"]);
});

testMessages("firewall-source", {
  "a client without addresses": [`${ensemble}\nclient solr`, `${blocks} client solr, which has no addresses`],
  "no firewall": [`${ensemble.replace("nftables", "none")}\nclient solr`, 0],
  "a client of the other family": [
    `${ensemble}\nclient solr at "fd00::/64"`,
    `${blocks} client solr, which has no IPv4 address, but connects to m1 over IPv4`,
  ],
  "a client of both families": [`${ensemble}\nclient solr at "fd00::/64", 10.30.0.1`, 0],
  "a node without a firewall is a source too": [
    `${masters}\nnode a { firewall = none }\nagents on a`,
    `${blocks} a: rules can't match a name such as a`,
  ],
  "a name with source addresses": [
    `${masters}\nnode a { source_addresses = 10.0.1.1 }\nagents on a\nclient solr at a`,
    0,
  ],
  "nodes of different families": [`${ensemble}\nnode m4 at "fd00::4"`, 2],
  "a single host needs no address": ["cluster c { firewall = nftables }\nnode m\nensemble main on m\nmasters on m", 0],
  "a possible alias": [
    `${masters} { zk = "zk://zk.example.com:2181/mesos" }`,
    "the firewall has no rule for connections from masters to zk.example.com",
  ],
});

testMessages("firewall-unsupported", {
  "a random libprocess port": [`${masters}\nframework marathon on m1 { environment { LIBPROCESS_PORT = 0 } }`, 0],
  "unknown task ports": [
    `${masters}\nagents on m1 { resources = "file:///etc/resources" }`,
    "the firewall can't restrict the task ports of agents",
  ],
});

test.each(["at 10.0.0.300", "at 10.30.0.1 { zk = mian/kafka }"])("`client kafka %s` has only its own error", (rest) => {
  expect(diagnosticsOf(`${ensemble}\nclient kafka ${rest}`)).toHaveLength(1);
});

const rmiPort = (port: number): string => `jvm { options = ["-Dcom.sun.management.jmxremote.rmi.port=${port}"] }`;

const unrestricted = ensemble.replace("nftables", "none");

testMessages("firewall-jmx", {
  "a JMX port leaves the connections on a random one": [
    `${unrestricted} { environment { JMXPORT = 9010 } }`,
    "JMX of ensemble main accepts remote connections on a random port in addition to 9010",
  ],
  "both ports are set": [`${unrestricted} { environment { JMXPORT = 9010 }  ${rmiPort(9011)} }`, 0],
  "the firewall covers the random port": [`${ensemble} { environment { JMXPORT = 9010 } }${solr}`, 0],
  "the firewall covers the local connector": [`${ensemble} { environment { JMXLOCALONLY = false } }${solr}`, 0],
});

testMessages("port-clash", {
  "JMX can use one port for both": [`${ensemble} { environment { JMXPORT = 9010 }  ${rmiPort(9010)} }${solr}`, 0],
});

test.each([
  ["", "syntax-error"],
  ["10.0.0.[1..2]", "address-count"],
  ["10.0.0.[254..256]", "wrong-type"],
])("the error in `at %s` doesn't make the firewall take the nodes' names for addresses", (addresses, expected) => {
  const source = `cluster c { firewall = nftables }
node zk[1..3] at ${addresses}
ensemble main on zk*
client kafka at 10.30.0.0/24`;
  expect(diagnosticsOf(source).map(({ code }) => code.code)).toEqual([expected]);
});
