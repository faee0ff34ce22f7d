// The ports that an ensemble with authentication leaves open: authentication-incomplete, and the exemption from firewall-missing.
import { describe, expect, test } from "vitest";
import { describe as describeDiagnostic } from "../../../../../src/compiler/diagnostics/describe.ts";
import { analysisOf, diagnosticsOf } from "../../../../helpers/analyze.ts";
import { importAgain } from "../../../../helpers/import-again.ts";

const code = "authentication-incomplete";
const users = 'users { app = secret("env:APP") }';
const peerUsers = 'peer_users { quorum = secret("env:QUORUM") }';
const both = `${users}  ${peerUsers}`;
const kerberos = (more = ""): string =>
  `kerberos { principal = "zk/_HOST@A.TEST"  keytab = "/etc/zk.keytab"  ${more} }`;
const ownJaas = `java.security.auth.login.config = "/etc/jaas.conf"  sessionRequireClientSASLAuth = true
  authProvider.1 = org.apache.zookeeper.server.auth.SASLAuthenticationProvider`;
const tarball = "packaging = tarball  version = 3.9.7";
const admin = `${tarball}  admin.serverPort = 8081`;
const jmx = (...properties: readonly string[]): string =>
  `jvm { options = [${properties.map((each) => `"-Dcom.sun.management.jmxremote.${each}"`).join(", ")}] }`;

const cluster = (settings: string, firewall = "firewall = none", nodes = "z[1..3] at z[1..3].a.test"): string =>
  `cluster c { os = debian12  ${firewall} }\nnode ${nodes}\nensemble main on z* {\n  ${settings}\n}\n`;

/** The findings of one code, in a file without other errors. */
function found(source: string, wanted = code) {
  const all = diagnosticsOf(source, { unstated: [wanted], withoutSecrets: true }).map(describeDiagnostic);
  expect(all.filter((each) => each.severity === "error" && each.code !== wanted)).toEqual([]);
  return all.filter((each) => each.code === wanted);
}

const summaries = (source: string): readonly string[] =>
  found(source).map(({ severity, message }) => `${severity} ${/port .*?(?= can)/.exec(message)?.[0]}`);

describe("the ports between servers", () => {
  test.each([
    [users, "add `peer_users {"],
    [`${users}  sessionRequireClientSASLAuth = false`, "add `peer_users {"],
    [kerberos("peers = false"), "add `peer_users {"],
    [ownJaas, "add the sections `QuorumServer`"],
    ["enforce.auth.enabled = true  enforce.auth.schemes = [digest]", "add `peer_users {"],
    ["tls = true  sslQuorum = false", "add `peer_users {"],
    ["tls = true  portUnification = true", "add `peer_users {"],
    ["tls = true  ssl.quorum.clientAuth = want", "add `peer_users {"],
    ["tls = true  ssl.quorum.trustStore.location = unset", "add `peer_users {"],
    [`${both}  quorum.auth.enableSasl = false`, "remove `quorum.auth.enableSasl`;"],
    [`${both}  on z2 { quorum.auth.serverRequireSasl = false }`, "remove `quorum.auth.serverRequireSasl`;"],
  ])("are open with %s", (settings, help) => {
    expect(summaries(cluster(settings))).toEqual([expect.stringMatching(/^error port 2888 or 3888/)]);
    expect(found(cluster(settings))[0]?.help?.slice(0, help.length)).toBe(help);
  });

  test.each([
    "",
    peerUsers,
    both,
    kerberos(),
    `${users}  tls = true`,
    "tls = true  clientPort = 2181  sslQuorum = false",
  ])("aren't reported with %j", (settings) => {
    expect(summaries(cluster(settings))).toEqual([]);
  });

  test("include the port for observers, and exist on a single server only if it isn't standalone", () => {
    const single = (settings: string): string => cluster(`${users}  ${settings}`, undefined, "z1 at 10.0.0.1");
    expect(summaries(cluster(`${users}  observerMasterPort = 2191`))).toEqual(["error port 2191, 2888 or 3888"]);
    expect(summaries(single("observerMasterPort = 2191"))).toEqual([]);
    expect(summaries(single("standaloneEnabled = false"))).toEqual(["error port 2888 or 3888"]);
  });

  test("aren't open on loopback addresses", () => {
    const local = (settings: string): string => cluster(settings, undefined, "z[1..3] at 127.0.0.[1..3]");
    expect(summaries(local(users))).toEqual([]);
    expect(summaries(local(`${users}  quorumListenOnAllIPs = true`))).toEqual(["error port 2888 or 3888"]);
  });

  test("are closed by the firewall, if every server has it and it doesn't admit everyone to them", () => {
    const behind = (more: string, nodes = "z[1..3] at 10.0.0.[1..3]"): string =>
      `${cluster(users, `firewall = nftables  ${more}`, nodes)}client kafka at 0.0.0.0/0`;
    expect(summaries(behind(""))).toEqual([]);
    expect(summaries(behind("source_addresses = [0.0.0.0/0]"))).toEqual(["error port 2888 or 3888"]);
    const partly = behind("", "z[1..2] at 10.0.0.[1..2]\nnode z3 at 10.0.0.3 { firewall = none }");
    expect(summaries(partly)).toEqual(["error port 2888 or 3888 on z3"]);
  });

  test("are allowed by import, which changes no setting", async () => {
    const { checked } = analysisOf(cluster(users), { environment: { APP: "Xk7Qm2pLw9" } });
    const { text = "" } = checked === undefined ? {} : await importAgain(checked);
    expect(text).toContain(`# mesosc: allow ${code}`);
    expect(text).not.toContain("peer_users");
  });
});

describe("the admin server and JMX", () => {
  test.each([
    [admin, 8081],
    [`${admin}  admin.snapshot.enabled = false`, 8081],
    [`${admin}  tls = true  admin.portUnification = true  admin.needClientAuth = true`, 8081],
    ['admin.serverPort = 8081  SASLAuthenticationProvider.superPassword = secret("env:SUPER")', 8081],
    ["environment { JMXPORT = 9010 }", 9010],
    [`environment { JMXPORT = 9010 }  ${jmx("authenticate=true")}`, 9010],
    [jmx("port=9010", "authenticate=false"), 9010],
    ["packaging = kafka  version = 3.8.4  environment { JMX_PORT = 9010 }", 9010],
    [`packaging = kafka  version = 3.8.4  ${jmx("port=9010")}`, 9010],
  ])("bypass the passwords with %s", (settings, port) => {
    expect(summaries(cluster(`${both}  ${settings}`))).toEqual([`warning port ${port}`]);
    expect(summaries(cluster(settings.replace("tls = true", "")))).toEqual([]);
  });

  test.each([
    "admin.serverPort = 8081",
    `${admin}  admin.serverAddress = 127.0.0.1`,
    `${admin}  admin.snapshot.enabled = false  admin.restore.enabled = false`,
    `${admin}  tls = true  admin.forceHttps = true  admin.needClientAuth = true`,
    "environment { JMXPORT = 9010  JMXAUTH = true }",
    "environment { JMXPORT = 9010  JMXDISABLE = true }",
    `environment { JMXPORT = 9010 }  ${jmx("host=127.0.0.1")}`,
    `environment { JMXPORT = 9010  JMXSSL = true }  ${jmx("ssl.need.client.auth=true")}`,
    jmx("port=9010"),
  ])("don't with %s", (settings) => {
    expect(summaries(cluster(`${both}  ${settings}`))).toEqual([]);
  });
});

test("JMX on a loopback node accepts no remote connections", () => {
  const at = (address: string): string =>
    cluster(`${tarball}  environment { JMXPORT = 9010 }`, undefined, `z1 at ${address}`);
  expect(found(at("10.0.0.1"), "firewall-jmx")).toHaveLength(1);
  expect(found(at("127.0.0.1"), "firewall-jmx")).toEqual([]);
});

describe("an ensemble without a `firewall` setting", () => {
  const errors = (settings: string, more = ""): readonly string[] =>
    found(cluster(settings, "") + more, "firewall-missing").map(({ message }) => message);

  test.each([
    both,
    kerberos(),
    "tls = true",
    `${users}  tls = true  clientPort = 2181`,
    `${both}  ${admin}  admin.serverAddress = 127.0.0.1`,
    `${both}  ${tarball}  metrics = true  metricsProvider.httpHost = 127.0.0.1`,
    `${both}  environment { JMXPORT = 9010  JMXAUTH = true }`,
    `${both}  4lw.commands.whitelist = [srvr, ruok, mntr, conf]`,
    'tls = true  4lw.commands.whitelist = "*"',
  ])("needs none with %s", (settings) => {
    expect(errors(settings)).toEqual([]);
  });

  test.each([
    [users, "port 2888 (peers) and port 3888 (elections)"],
    [peerUsers, "port 2181 (clients)"],
    [`${both}  sessionRequireClientSASLAuth = false`, "port 2181 (clients)"],
    [`${peerUsers}  enforce.auth.enabled = true  enforce.auth.schemes = [digest]`, "port 2181 (clients)"],
    ["tls = true  clientPort = 2181", "port 2181 (clients)"],
    ["tls = true  ssl.clientAuth = want", "port 2281 (clients over TLS)"],
    [`${both}  4lw.commands.whitelist = "*"`, "port 2181 (four-letter words that list znodes)"],
    [`${both}  4lw.commands.whitelist = [srvr, dump]`, "port 2181 (four-letter words that list znodes)"],
    [`${both}  packaging = tarball  version = 3.5.9  electionAlg = 1`, "a port (elections over UDP)"],
    [`${both}  jvm { options = ["-Dcom.sun.management.config.file=/etc/jmx.properties"] }`, "a port (JMX)"],
    [`${both}  admin.serverPort = 8081`, "port 8081 (admin server)"],
    [`${both}  ${tarball}  metrics = true`, "port 7000 (metrics)"],
    [`${both}  environment { JMXPORT = 9010 }`, "port 9010 (JMX)"],
    [`${both}  environment { JMXLOCALONLY = false }`, "a port (JMX)"],
    [`${both}  environment { JMXPORT = secret("env:PORT") }`, "a port (JMX)"],
    [`${both}  jvm { options = ["-javaagent:/opt/exporter.jar=7071:/etc/exporter.yaml"] }`, "a port (Java agent)"],
    [`${both}  jvm { options = [secret("env:OPTION")] }`, "a port (if a secret JVM option opens one)"],
  ])("needs one with %s", (settings, ports) => {
    expect(errors(settings)).toEqual([
      `\`firewall\` isn't set: anyone can connect to ensemble main without credentials on ${ports}`,
    ]);
  });
});

test("after `firewall = none`, the help mentions the firewall without its steps", () => {
  const text = `cluster c { os = debian12  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${users} }
client kafka`;
  expect(found(text)[0]?.help).toContain(";\nor switch to `firewall = nftables`;\nor if something else");
});
