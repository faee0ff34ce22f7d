// The checks on declared clients.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf, type Given } from "../../../../helpers/analyze.ts";

const given: Given = {
  environment: { P: "hunter2" },
  otherFiles: {
    "kerberos.conf": "Server { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true; };",
    "jaas.conf": 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="hunter2"; };',
  },
};
const users = 'users { kafka = secret("env:P")  app = secret("env:P") }';
const jaas = `authProvider.1 = org.apache.zookeeper.server.auth.SASLAuthenticationProvider
  java.security.auth.login.config = secret("file:jaas.conf")  sessionRequireClientSASLAuth = true`;
const tls = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
  ssl.keyStore.location = "/etc/zookeeper/key.pem"  ssl.trustStore.location = "/etc/zookeeper/ca.pem"`;
const x509 = `${tls} authProvider.1 = org.apache.zookeeper.server.auth.X509AuthenticationProvider`;
const enforce = "enforce.auth.enabled = true  enforce.auth.schemes =";
const alias = 'ensemble vip { alias_of = main  servers = ["vip:2181"] }';
const external = 'ensemble other { servers = ["other:2181"] }';

function clusterFile(settings: string, rest: string): string {
  return `cluster c { os = debian12 }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m* { ${settings} }\n${rest}`;
}

type Case = readonly [title: string, ensemble: string, clients: string, ...expected: readonly RegExp[]];

/** Errors of other codes count too, so that a case can't pass because it is invalid. */
function testCases(code: string, cases: readonly Case[]): void {
  describe(code, () => {
    for (const [title, settings, rest, ...expected] of cases)
      test(title, () => {
        const found = diagnosticsOf(clusterFile(settings, rest), given)
          .filter((each) => each.code.code === code || each.code.severity === "error")
          .map((each) => `${each.code.severity}: ${inWords(each).message}; ${inWords(each).help ?? ""}`);
        expect(found).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
      });
  });
}

testCases("client-authentication", [
  ["a product without SASL", users, "client clickhouse", /^error.*SASL.*ClickHouse doesn't support/],
  ["through an alias", users, `${alias} client clickhouse { zk = vip }`, /ensemble main requires SASL/],
  ["with a JAAS file", jaas, "client clickhouse", /requires SASL/],
  ["optional authentication", `${users} sessionRequireClientSASLAuth = false`, "client clickhouse"],
  ["an older version", users, "client patroni { version = 3.0.2 }", /upgrade to Patroni 3.3.0/],
  ["Kerberos", jaas.replace("jaas.conf", "kerberos.conf"), "client kafka client patroni", /Kerberos.*Patroni/],
  ["a user for the digest scheme", "", "client clickhouse { user = own }"],
  ["a supported scheme", `${enforce} [digest]`, "client clickhouse"],
  ["an unsupported scheme", `${enforce} [digest]`, "client kafka", /requires digest/],
  ["a certificate as the alternative", `${x509} ${enforce} [digest, x509]`, "client kafka", /set `tls = true`/],
  ["the product's user", users, "client kafka as events"],
  ["no matching user", users, "client solr", /^warning.*no user for client solr/],
  ["an unknown user", users, "client kafka { user = apq }", /no user `apq`.*kafka and app/],
  ["a user without `users`", "", "client kafka { user = app }", /add `users/],
  ["a user in the JAAS file", jaas, "client kafka { user = app }"],
  ["a user that the JAAS file lacks", jaas, "client kafka { user = ap }", /add `user_ap=/],
  ["an external ensemble", "", `${external} client kafka { zk = other  user = app  tls = true }`],
]);

testCases("client-tls", [
  ["TLS on both sides", `${tls} clientPort = 0`, "client kafka"],
  [
    "required but unsupported",
    `${tls} clientPort = 0`,
    "client kafka { version = 2.4 }",
    /only TLS.*Kafka 2.5.0 or newer/,
  ],
  ["offered but unsupported", tls, "client kafka { version = 2.4 }"],
  ["requested but unsupported", tls, "client kafka { version = 2.4  tls = true }", /can't connect.*remove `tls/],
  ["required but disabled", `${tls} clientPort = 0`, "client kafka { tls = false }", /doesn't use TLS/],
  ["a required certificate", `${x509} ${enforce} [x509]`, "client kafka { tls = false }", /client certificate/],
  ["a server without TLS", `on m[1..2] { ${tls} }`, "client kafka { tls = true }", /no TLS port on m3/],
  ["an observer without TLS", `observers = o  on m* { ${tls} }`, "node o at 10.0.0.4 client kafka { tls = true }"],
  ["through an alias", "", `${alias} client kafka { zk = vip  tls = true }`, /main has no TLS port/],
  [
    "an old TLS version",
    `${tls} ssl.enabledProtocols = [TLSv1.1]`,
    "client kafka { tls = true }",
    /accept only TLSv1.1/,
  ],
  [
    "no suite for TLS 1.3",
    `${tls} ssl.enabledProtocols = [TLSv1.3]`,
    "client app { zk = main  tls = true }",
    /no cipher suite/,
  ],
]);

const tarball = "packaging = tarball  version =";
testCases("client-incompatible", [
  ["too old", `${tarball} 3.5.10`, "client pulsar", /3.6.0 or newer.*runs 3.5.10/],
  ["an older client", `${tarball} 3.5.10`, "client pulsar { version = 2.8 }"],
  ["too new", `${tarball} 3.9.1`, "client clickhouse { version = 23.3 }", /older than 3.9.0.*upgrade to ClickHouse/],
  ["a newer client", `${tarball} 3.9.1`, "client clickhouse { version = 24.8 }"],
  ["no other errors for Kafka 4", "", "client kafka { version = 4  tls = true }", /doesn't support ZooKeeper/],
  ["an invalid version isn't the newest", `${tarball} 3.5.10`, "client pulsar { version = 2.x }", /a version such as/],
]);

testCases("client-path", [
  ["default paths", "", "client kafka client kafka as b", /^error.*same ZooKeeper path, \/kafka.*main\/b/],
  ["through an alias", "", `${alias} client kafka client solr { zk = vip/kafka/ }`, /^error.*same/],
  [
    "the same servers",
    "",
    'ensemble e { servers = ["m2:2181"] } client kafka { zk = main } client kafka as b { zk = e }',
    /same/,
  ],
  ["different ensembles", "", `${external} client kafka { zk = main } client kafka as b { zk = other }`],
  ["a role's path", "", "masters on m* client kafka { zk = main/mesos }", /^error: masters and client kafka/],
  [
    "around a role's path",
    "",
    "masters on m* { zk = main/kafka/m } client kafka",
    /^warning.*masters, \/kafka\/m, is inside/,
  ],
  [
    "nested paths",
    "",
    "client solr { zk = main/kafka/a/b } client x { zk = main/kafka-2 } client kafka",
    /^warning.*client solr.*inside/,
  ],
  ["a reader", "", "client app { zk = main/solr } client solr", /^warning: client solr and client app/],
  ["twice at the root", "", "client kafka { zk = main/ } client kafka as b { zk = main/ }", /^error.*same/],
  ["distinct znodes at the root", "", "client kafka { zk = main/ } client solr { zk = main/ } client zkcli"],
  ["a product that requires a path", "", "client hbase { zk = main/ }", /can't use the ZooKeeper root/],
]);

testCases("client-timeout", [
  ["the product's default", "", "client hbase", /90 s by default.*`maxSessionTimeout = 90s`/],
  ["exactly the limit", "maxSessionTimeout = 90s", "client hbase"],
  ["an explicit timeout", "", "client hbase { session_timeout = 30s }"],
  ["one server's limit", "on m3 { maxSessionTimeout = 10s }", "client kafka", /4 s to 10 s/],
  ["a missing unit", "", "client kafka { session_timeout = 30 }", /write `30s`/],
]);

testCases("client-buffer", [
  ["without Java", "", "client clickhouse { max_buffer = 4MB }", /^warning.*no effect, because ClickHouse/],
  ["without Java, and equal", "", "client patroni { max_buffer = 1MB }", /no effect, because Patroni/],
  ["too small", "jute.maxbuffer = 8MB", "client kafka { max_buffer = 4MB }", /can read only 4194304 bytes/],
  ["inherited", "jute.maxbuffer = 8MB", "client kafka"],
  ["the default", "", "client kafka { max_buffer = 1MB }"],
  ["a Java property", 'jvm { options = ["-Djute.maxbuffer=4194304"] }', "client kafka { max_buffer = 4MB }"],
]);

testCases("client-requirement", [
  [
    "keeps existing items",
    "4lw.commands.whitelist = [srvr, dump, mntr]",
    "client solr",
    /\[srvr, dump, mntr, conf, ruok\]/,
  ],
  ["all commands", '4lw.commands.whitelist = "*"', "client solr"],
  ["a low limit", "", "client hbase", /^information.*at least 300/],
  ["no limit", "maxClientCnxns = 0", "client hbase"],
]);

test.each([users, jaas])("a lockout is reported without the secrets, and a valid user is accepted (%#)", (settings) => {
  const text = clusterFile(settings, "client kafka { user = app }\nclient clickhouse");
  const errors = diagnosticsOf(text, { withoutSecrets: true }).filter(({ code }) => code.severity === "error");
  expect(errors.map((each) => inWords(each).message)).toEqual([expect.stringContaining("ClickHouse")]);
});
