// ZooKeeper settings that prevent startup or have no effect, by version and packaging.
import { expect, test } from "vitest";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";

function codesFor(release: string, packaging: string, settings: string): readonly string[] {
  const text = `cluster c { os = debian12  packaging = ${packaging}  versions { zookeeper = ${release} } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { ${settings} }
`;
  return specificDiagnosticsOf(text).map(({ code }) => code.code);
}

const prometheus = "metricsProvider.className = org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
const login = 'java.security.auth.login.config = "/etc/zookeeper/jaas.conf"';
const provider = "authProvider.1 = org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
const rootLogger = 'jvm { options = ["-Dzookeeper.root.logger=DEBUG,CONSOLE"] }';
const tls = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
  ssl.keyStore.location = "/k.pem"  ssl.trustStore.location = "/t.pem"`;

test.each([
  ["3.8.0", "debian", prometheus, ["setting-risky"]],
  ["3.8.4", "tarball", prometheus, []],
  ["3.8.4", "tarball", login, ["setting-ineffective"]],
  ["3.8.4", "tarball", `${login}  ${provider}`, []],
  ["3.8.4", "tarball", `${login}  jvm { options = ["-Dzookeeper.authProvider.1=org.example.Mine"] }`, []],
  ["3.8.4", "tarball", `${login}  quorum.auth.enableSasl = true`, []],
  ["3.8.4", "tarball", `${login}  sessionRequireClientSASLAuth = true  ${provider}`, []],
  ["3.8.4", "tarball", `${login}  sessionRequireClientSASLAuth = true`, ["setting-ineffective", "option-required"]],
  ["3.8.4", "tarball", "enforce.auth.enabled = true", ["option-required"]],
  ["3.8.4", "tarball", "enforce.auth.enabled = true  enforce.auth.schemes = [digest]", []],
  ["3.8.4", "tarball", "enforce.auth.enabled = true  enforce.auth.schemes = [sasl]", ["option-required"]],
  ["3.8.4", "tarball", "ids = { m1: 254 }  extendedTypesEnabled = true", []],
  ["3.8.4", "tarball", "ids = { m3: 255 }  extendedTypesEnabled = true", ["setting-risky"]],
  ["3.8.4", "tarball", "ids = { m3: 255 }", []],
  ["3.9.1", "tarball", tls, []],
  ["3.9.3", "tarball", tls, ["setting-risky"]],
  ["3.9.3", "tarball", `${tls}  ssl.enabledProtocols = [TLSv1.2, TLSv1.3]`, []],
  ["3.9.3", "tarball", `${login}  quorum.auth.enableSasl = true`, []],
  ["3.9.4", "tarball", `${login}  quorum.auth.enableSasl = true`, ["setting-risky"]],
  ["3.9.4", "tarball", `${login}  quorum.auth.enableSasl = true  fips-mode = false`, []],
  ["3.5.6", "tarball", "ssl.keyStore.type = PKCS12", ["not-in-enum"]],
  ["3.5.7", "tarball", "ssl.keyStore.type = PKCS12  ssl.quorum.trustStore.type = PKCS12", []],
  ["3.5.9", "tarball", "ssl.quorum.keyStore.type = BCFKS", ["not-in-enum"]],
  ["3.5.10", "tarball", "ssl.quorum.keyStore.type = BCFKS", []],
  ["3.6.2", "tarball", "ssl.trustStore.type = BCFKS", ["not-in-enum"]],
  ["3.6.3", "tarball", "ssl.trustStore.type = BCFKS", []],
  ["3.8.0", "debian", 'logging_level = DEBUG  log_dir = "/data/log"', []],
  ["3.8.0", "debian", "logging_level = WARNING", ["not-in-enum"]],
  ["3.8.0", "debian", "log_level = DEBUG", ["option-unknown"]],
  ["3.8.0", "debian", 'logback.configurationFile = "/etc/logback.xml"', ["setting-ineffective"]],
  ["3.8.4", "tarball", 'logback.configurationFile = "/etc/logback.xml"', []],
  ["3.8.4", "tarball", 'log4j.configuration = "file:///etc/log4j.properties"', ["setting-ineffective"]],
  ["3.7.2", "tarball", 'log4j.configuration = "file:///etc/log4j.properties"', []],
  ["3.8.4", "kafka", "logging_level = DEBUG", []],
  ["3.7.2", "tarball", "environment { ZOO_LOG4J_PROP = DEBUG }", ["environment-reserved"]],
  ["3.7.2", "tarball", rootLogger, ["setting-ineffective"]],
  ["3.7.2", "tarball", `${rootLogger}  log4j.configuration = "file:///etc/log4j.properties"`, []],
])("%s, %s: %s", (release, packaging, settings, codes) => {
  expect(codesFor(release, packaging, settings)).toEqual(codes);
});

test.each([
  ["debian", ["setting-risky"]],
  ["tarball", []],
])("OpenSSL with the packaging %s", (packaging, codes) => {
  const text = `cluster c { os = debian13  packaging = ${packaging}  versions { zookeeper = 3.9.3 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { ${tls}  ssl.enabledProtocols = [TLSv1.2, TLSv1.3]  ssl.sslProvider = OPENSSL }
`;
  expect(specificDiagnosticsOf(text).map(({ code }) => code.code)).toEqual(codes);
});

test.each([
  ["debian9", false],
  ["debian11", true],
])("whether the package of %s lacks Netty: %s", (os, isLacking) => {
  const text = `cluster c { os = ${os} }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory }
`;
  expect(specificDiagnosticsOf(text).map(({ code }) => code.code)).toEqual(isLacking ? ["setting-risky"] : []);
});
