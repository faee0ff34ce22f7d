// Effects of ZooKeeper's authentication, TLS, monitoring and admin server options, in combination and by version.
import { expect, test } from "vitest";
import { describe } from "../../../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { planBetween } from "../../../../helpers/plan.ts";

const clusterWith = (release: string, settings: string): string =>
  `cluster c { os = debian12  packaging = tarball  versions { zookeeper = ${release} } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { ${settings} }
`;

function messagesFor(release: string, settings: string): readonly string[] {
  return specificDiagnosticsOf(clusterWith(release, settings))
    .filter(({ code }) => code.code !== "secret-in-source" && code.code !== "reconfig-enabled")
    .map((diagnostic) => describe(diagnostic).message);
}

const netty = "serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory";
const trust = 'ssl.trustStore.location = "/t.pem"';
const both = "ssl.enabledProtocols = [TLSv1.2, TLSv1.3]";
const clients = `secureClientPort = 2281  ${netty}  ssl.keyStore.location = "/k.pem"`;
const stores = 'ssl.quorum.keyStore.location = "/k.pem"  ssl.quorum.trustStore.location = "/t.pem"';
const servers = `sslQuorum = true  ${stores}`;
const https = `admin.serverPort = 8090  admin.forceHttps = true  ${stores}`;
const login = `java.security.auth.login.config = "/jaas.conf"  quorum.auth.enableSasl = true  quorum.auth.serverRequireSasl = true`;

test.each([
  // The admin server.
  ["3.9.5", 'admin.commandURL = "/x"', "admin server is disabled unless `admin.enableServer = true`"],
  ["3.9.5", 'admin.serverPort = 8090  admin.commandURL = "/x"', ""],
  ["3.9.5", "admin.serverPort = 8090  admin.commandURL = x", "unless the value begins with `/`"],
  ["3.9.5", "admin.serverPort = 8090  admin.forceHttps = true", "set `ssl.quorum.keyStore.location`"],
  ["3.9.5", https, ""],
  ["3.9.5", `${https}  admin.httpVersion = 20`, "unless the value is `11`"],
  ["3.9.5", `${https}  admin.needClientAuth = true`, ""],
  [
    "3.9.5",
    "admin.serverPort = 8090  admin.needClientAuth = true",
    "doesn't use TLS without `admin.forceHttps = true`",
  ],
  ["3.9.5", "4lw.commands.whitelist = [srvr, ruok]", ""],
  ["3.9.5", "4lw.commands.whitelist = [srvr, rouk]", "has an entry that ZooKeeper ignores"],
  // Authentication and permissions.
  [
    "3.8.4",
    `${clients}  ${trust}  ssl.enabledProtocols = TLSv1.3`,
    "prevents clients from connecting, because the default cipher suites",
  ],
  ["3.8.4", `${clients}  ${trust}  ssl.enabledProtocols = TLSv1.3  ssl.ciphersuites = TLS_AES_128_GCM_SHA256`, ""],
  ["3.8.4", `${servers}  ssl.quorum.protocol = "TLSv1.3"`, "prevents servers from connecting to each other"],
  ["3.9.5", "enforce.auth.enabled = true  enforce.auth.schemes = [ip]", "every client has an IP address"],
  ["3.9.5", "enforce.auth.schemes = [ip]", "without `enforce.auth.enabled = true`"],
  ["3.9.5", 'DigestAuthenticationProvider.superDigest = "super:secret"', "not the password itself"],
  ["3.9.5", 'DigestAuthenticationProvider.superDigest = "super:xQJmxLMiHGwaqBvst5y6rkB6HQs="', ""],
  ["3.9.5", "authProvider.1 = org.apache.zookeeper.server.auth.SaslAuthenticationProvider", "has no class"],
  ["3.9.5", "authProvider.1 = org.example.Provider", ""],
  ["3.9.5", `${clients}  ${trust}  ${both}  X509AuthenticationProvider.superUser = "CN=a, O=b"`, "without spaces"],
  ["3.9.5", `${clients}  ${trust}  ${both}  X509AuthenticationProvider.superUser = "CN=a,O=b"`, ""],
  ["3.9.3", login, "requires `true` in `quorum.auth.learnerRequireSasl`"],
  ["3.9.3", `${login}  quorum.auth.learnerRequireSasl = true`, ""],
  ["3.9.5", "quorum.cnxn.threads.size = 10", "uses only values above 20"],
  ["3.5.7", "quorum.cnxn.threads.size = 30", "without `quorum.auth.enableSasl = true`"],
  ["3.5.8", "quorum.cnxn.threads.size = 30", ""],
  ["3.9.5", "skipACL = yes", ""],
  ["3.9.5", "skipACL = yes  reconfigEnabled = true", "any client to replace the servers"],
  // TLS between servers.
  ["3.8.4", stores, "servers don't use TLS without `sslQuorum = true`"],
  ["3.8.4", `${servers}  ssl.quorum.hostnameVerification = true`, ""],
  ["3.9.0", `${servers}  ssl.quorum.hostnameVerification = true`, "with `fips-mode = true`"],
  ["3.9.1", `${servers}  ssl.quorum.protocol = TLS`, "specify a version"],
  ["3.9.2", `${servers}  ssl.quorum.protocol = TLS`, ""],
  ["3.9.5", `${servers}  ssl.quorum.clientAuth = want`, "join as a server without a certificate"],
  ["3.9.5", `${servers}  portUnification = true`, "join as a server without TLS"],
  // TLS for clients.
  ["3.8.4", clients, "rejects all clients, because the server can't verify their certificates"],
  ["3.8.4", `${clients}  ssl.clientAuth = none`, ""],
  ["3.8.4", `${clients}  ${trust}  ssl.ciphersuites = [TLS_AES_256_GCM_SHA384]`, "a TLS 1.2 suite"],
  ["3.8.4", `${clients}  ${trust}  ssl.hostnameVerification = false`, "doesn't verify client hostnames"],
  ["3.9.5", `${clients}  ${trust}  ${both}  ssl.clientHostnameVerification = true`, "rejects all clients in FIPS mode"],
  ["3.9.5", `${clients}  ${trust}  ${both}  ssl.clientHostnameVerification = true  fips-mode = false`, "`localhost`"],
  ["3.8.4", "client.portUnification = true", "it requires `serverCnxnFactory"],
  ["3.6.4", `client.portUnification = true  ${netty}  ssl.keyStore.location = "/k.pem"  ${trust}`, ""],
  ["3.7.0", `client.portUnification = true  ${netty}  ssl.keyStore.location = "/k.pem"  ${trust}`, "authProvider.x509"],
  ["3.9.5", `${clients}  ${trust}  ssl.protocol = "TLSv1.2"  ${both}`, "`ssl.enabledProtocols` takes precedence"],
  ["3.9.6", `${clients}  ${trust}  ssl.protocol = "TLSv1.2"`, "accepts all versions that Java allows"],
  ["3.8.4", `${clients}  ${trust}  ssl.ocsp = true`, ""],
  ["3.9.3", `${clients}  ${trust}  ${both}  ssl.ocsp = true`, "a bug that is fixed in ZooKeeper 3.9.4"],
  ["3.9.3", `${clients}  ${both}  ssl.clientAuth = none  ssl.ocsp = true`, "a bug that is fixed in ZooKeeper 3.9.4"],
  ["3.9.4", `${clients}  ${trust}  ${both}  ssl.ocsp = true`, ""],
  // Metrics and logs.
  ["3.9.5", "metricsProvider.httpPort = 7001", "metrics are exported only with"],
  ["3.9.5", "audit.enable = true", ""],
  ["3.9.5", "audit.enable = true  logging_level = WARN", "logs only failed operations"],
  ["3.7.2", "jmx.log4j.disable = true", ""],
  ["3.8.4", "jmx.log4j.disable = true", "logs with logback"],
])("%s: %s: %s", (release, settings, expected) => {
  const found = messagesFor(release, settings);
  if (expected === "") expect(found).toEqual([]);
  else expect(found.join("\n")).toContain(expected);
});

/** The actions that a change requires outside the cluster file. */
function outside(before: string, after: string): readonly string[] {
  const plan = planBetween(clusterWith("3.8.4", before), clusterWith("3.8.4", after));
  return plan.outside.map(({ text }) => text);
}

test.each([
  [`${clients}  ${trust}`, `${clients}  ${trust}`.replace("/k.pem", "/new.pem"), "trust the new server certificates"],
  [`${clients}  ${trust}`, `${clients}  ${trust}  ssl.crl = true`, "client certificates specify a revocation list"],
  [servers, `${servers}  ssl.quorum.ocsp = true`, "server certificates specify an OCSP responder"],
  ["admin.serverPort = 8090", "admin.serverPort = 8091", "update the admin server's port"],
  ["", "DigestAuthenticationProvider.enabled = false", "to a different scheme"],
  ["skipACL = yes", "", "znode ACLs grant clients the permissions"],
])("%s → %s: %s", (before, after, expected) => {
  expect(outside(before, after).join("\n")).toContain(expected);
});

test("a setting that ZooKeeper ignores requires no external action", () => {
  expect(outside('ssl.keyStore.location = "/k.pem"', 'ssl.keyStore.location = "/new.pem"')).toEqual([]);
});
