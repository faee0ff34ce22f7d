// `tls = true` derives options and variables, and the certificates that they require.
import { assert, expect, test } from "vitest";
import { exampleIssuedFiles } from "../../../../src/compiler/checks/tls/example-certificate.ts";
import { requiredCertificates } from "../../../../src/compiler/model/tls/certificates.ts";
import type { CheckedCluster, Cluster } from "../../../../src/compiler/model/cluster.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { analysisOf, type Given } from "../../../helpers/analyze.ts";
import { help } from "../../../helpers/findings.ts";
import { importAgain } from "../../../helpers/import-again.ts";

function analyzed(roles: string, settings = "", given: Given = {}): { cluster: Cluster; problems: readonly string[] } {
  const text = `cluster c { os = debian12  ${settings} }\nnode m[1..3] at 10.0.0.[1..3]\n${roles}`;
  const { cluster, diagnostics } = analysisOf(text, {
    otherFiles: exampleIssuedFiles,
    environment: { S: "-Da=b" },
    ...given,
  });
  const problems = diagnostics.filter(({ code }) => code.severity !== "information").map(({ code }) => code.code);
  assert(cluster !== undefined);
  return { cluster, problems };
}

const ensemble = (settings = ""): string => `ensemble main on m* { tls = true  ${settings} }\n`;
const targets = linkedBuiltinTargets();

test.each(targets.daemons.get("zookeeper")?.releases ?? [])(
  "ZooKeeper %s has no additional warning, or lacks TLS",
  (version) => {
    const installed = `packaging = tarball  version = ${version}`;
    const without = analyzed(`ensemble main on m* { ${installed} }`).problems;
    const added = analyzed(ensemble(installed)).problems.filter((code) => !without.includes(code));
    expect(added).toEqual(/^3\.4\.|^3\.5\.[0-4]$/.test(version) ? ["feature-unavailable"] : []);
  },
);

test.each(["debian", "container", "bigtop", "kafka  version = 3.8.4", "confluent  version = 3.8.4"])(
  "packaging = %s",
  (packaging) => {
    const without = analyzed(`ensemble main on m* { packaging = ${packaging} }`).problems;
    expect(analyzed(ensemble(`packaging = ${packaging}`)).problems).toEqual(without);
  },
);

test.each([
  ["", "", "clientPort", "0"],
  ["", "client kafka", "clientPort", "0"],
  ["", "client kafka { version = 2.4 }", "clientPort", "2181"],
  ["", "client kafka { tls = false }", "clientPort", "2181"],
  ["", "masters on m*", "clientPort", "2181"],
  ["", 'masters on m* { zk = "zk://m1:2181,m2:2181,m3:2181/mesos" }', "clientPort", "2181"],
  ["clientPort = 2182", "", "clientPort", "2182"],
  ["secureClientPort = unset", "", "clientPort", "2181"],
  ['clientPortAddress = "${node.address}"', "", "secureClientPortAddress", "10.0.0.1"],
  ['clientPortAddress = "${node.address}"', "", "clientPort", "0"],
  ['clientPortAddress = "${node.address}"', "", "clientPortAddress", undefined],
  ['clientPortAddress = "${node.address}"  clientPort = 0', "", "clientPortAddress", undefined],
  ['clientPortAddress = "${node.address}"  clientPort = 2181', "", "clientPort", "2181"],
  ['clientPortAddress = "${node.address}"  clientPort = 2181', "", "clientPortAddress", "10.0.0.1"],
  ['clientPortAddress = "${node.address}"', "masters on m*", "clientPortAddress", "10.0.0.1"],
  ["sslQuorum = false", "", "sslQuorum", "false"],
  ["jvm { version = 8 }", "", "ssl.enabledProtocols", "TLSv1.2"],
  ["jvm { version = 8 }", "", "ssl.ciphersuites", undefined],
  ['jvm { options = [secret("env:S")] }', "", "ssl.enabledProtocols", "TLSv1.2,TLSv1.3"],
  ["", "client solr", "4lw.commands.whitelist", "srvr,ruok,mntr,stat,isro,conf"],
  ["4lw.commands.whitelist = [srvr]", "client solr", "4lw.commands.whitelist", "srvr"],
])("with { %s } and `%s`, %s is %s", (settings, others, key, value) => {
  const { cluster } = analyzed(ensemble(settings) + others);
  expect(cluster.ensembles[0]?.members[0]?.settings.get(key)?.text).toBe(value);
});

test.each([
  ['clientPortAddress = "${node.address}"', []],
  ['clientPortAddress = "${node.address}"  secureClientPortAddress = "${node.address}"', []],
  ['clientPortAddress = "${node.address}"  secureClientPortAddress = 0.0.0.0', ["setting-fatal"]],
  ['clientPortAddress = "${node.address}"  secureClientPortAddress = 0.0.0.0  clientPort = 2181', []],
  ["clientPortAddress = 10.0.0.1", ["address-duplicate"]],
  ["clientPortAddress = 127.0.0.1", ["address-loopback"]],
])("the listen address in { %s } has the problems %j", (settings, problems) => {
  expect([...new Set(analyzed(ensemble(settings)).problems)]).toEqual(problems);
});

test("the plan shows that a plaintext port closes, if only the listen address had kept it", () => {
  const bound = 'clientPortAddress = "${node.address}"';
  const record = (settings: string) => recordOf(analyzed(ensemble(settings)).cluster);
  const [change] = compare(record(`${bound}  clientPort = 2181`), record(bound), targets).services;
  expect(change?.changes.map(({ name, after }) => [name, after])).toEqual([
    ["clientPort", undefined],
    ["clientPortAddress", undefined],
  ]);
});

test("certificates have every name of their node, and only TLS clients get one", () => {
  const { cluster } = analyzed(
    `${ensemble('otherPeerAddresses = ["2001:db8::1"]')}
ensemble public { alias_of = main  servers = ["ZK.example.com:2281"] }
masters on m* { tls = true  hostname = "\${node.name}.example.com"  advertise_ip = 192.0.2.1 }
client solr
client kafka { tls = false }`,
    'certificates { issuer = external  names = ["${node.name}.internal"] }',
  );
  const required = requiredCertificates(cluster);
  expect(required.map(({ name }) => name)).toEqual(["m1", "m2", "m3", "solr", "mesosc"]);
  expect(required[0]).toMatchObject({
    dnsNames: ["zk.example.com", "m1.example.com", "m1.internal"],
    ipAddresses: ["10.0.0.1", "2001:db8::1", "192.0.2.1"],
  });
});

test.each([
  ['names = ["zk:2181"]', "wrong-type"],
  ['directory = secret("env:S")', "wrong-type"],
  ['directory = "~/pki"', "wrong-type"],
  ["issuer = vault", "not-in-enum"],
  ["validity = 365", "wrong-type"],
  ["renew_before = 30", "wrong-type"],
  ["valid = 3d", "unknown-setting"],
  ['names = ["zk.example.com"]', "certificate-outdated"],
])("certificates { %s } reports %s", (settings, code) => {
  expect(analyzed(ensemble(), `certificates { ${settings} }`).problems).toEqual([code]);
});

test.each([
  ["ssl.keyStore.type = JKS", "set `ssl.keyStore.type = PEM`"],
  ['ssl.keyStore.password = secret("env:S")', "remove the password"],
])("the help for a leftover `%s` is to correct the option", (setting, expected) => {
  const text = `cluster c { os = debian12 }\nnode m[1..3] at 10.0.0.[1..3]\n${ensemble(setting)}`;
  expect(help("certificate-unusable", text, { otherFiles: exampleIssuedFiles, environment: { S: "a" } })).toBe(
    expected,
  );
});

test.each([
  [ensemble("on m1 { tls = false }"), true],
  [ensemble("on m1 { sslQuorum = false  portUnification = true }"), true],
  [ensemble("portUnification = true  on m1 { sslQuorum = false }"), false],
  [`${ensemble()}masters on m* { on m1 { tls = true } }`, true],
  [
    `${ensemble()}masters on m* { on m1 { tls = true  environment { LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true } } }`,
    false,
  ],
])("TLS on some members: %s", (roles, isReported) => {
  expect(analyzed(roles).problems.includes("peer-tls")).toBe(isReported);
});

const mesos = (tls: boolean, agents = ""): string => `ensemble main on m*
masters on m* { tls = ${tls} }
agents on m* { tls = ${tls}  work_dir = "/var/lib/agent"  ${agents} }
framework marathon on m* { tls = ${tls} }`;

test.each([
  ["1.0.1", "1.3.0", "LIBPROCESS_SSL_VERIFY_CERT"],
  ["1.9.0", "1.9.109", "LIBPROCESS_SSL_VERIFY_CERT"],
  ["1.11.0", "1.11.24", "LIBPROCESS_SSL_VERIFY_SERVER_CERT"],
])("Mesos %s and Marathon %s verify servers with %s", (version, marathon, variable) => {
  const versions = `versions { mesos = ${version}  marathon = ${marathon} }`;
  const { cluster, problems } = analyzed(mesos(true), versions);
  expect(problems).toEqual(analyzed(mesos(false), versions).problems);
  for (const { members } of cluster.roles.slice(1))
    expect(members[0]?.environment.map(({ name }) => name).filter((name) => name.endsWith("_CERT"))).toEqual([
      variable,
    ]);
});

test("executors get the TLS variables if their agent rejects plaintext", () => {
  const passed = (settings: string): string | undefined =>
    analyzed(mesos(true, settings)).cluster.agents[0]?.members[0]?.settings.get("executor_environment_variables")?.text;
  expect(passed("")).toBeUndefined();
  expect(passed("environment { LIBPROCESS_SSL_SUPPORT_DOWNGRADE = unset }")).toContain("LIBPROCESS_SSL_KEY_FILE");
});

test("a custom framework keeps its own option named tls", () => {
  const chronos = targets.daemons.get("chronos");
  assert(chronos !== undefined);
  const options = new Map(chronos.options).set("tls", { name: "tls", type: "boolean" });
  const daemons = new Map(targets.daemons).set("chronos", { ...chronos, options, features: {} });
  const { cluster } = analyzed(`${mesos(false)}\nframework chronos on m* { tls = true }`, "", {
    targets: { ...targets, daemons },
  });
  const member = cluster.frameworks[1]?.members[0];
  expect([member?.features, member?.settings.get("tls")?.text]).toEqual([[], "true"]);
});

test("import recovers the same configuration, and hides only its secrets", async () => {
  const { comparison, text } = await importAgain(analyzed(mesos(true)).cluster as CheckedCluster);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
  expect(text.match(/LIBPROCESS_SSL_ENABLED += true/g)).toHaveLength(3);
});
