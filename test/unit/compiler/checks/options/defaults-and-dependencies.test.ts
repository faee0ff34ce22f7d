// Findings that depend on a default, or on a second setting, and the changes that their messages recommend.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";

const nodes = "node m[1..3] at 10.0.0.[1..3]\nnode o1 at 10.0.0.9";

const zookeeper =
  (version: string, packaging = "tarball", selector = "m*") =>
  (settings: string): string =>
    `cluster c { os = debian12  versions { zookeeper = ${version} } }
${nodes}
ensemble main on ${selector} { packaging = ${packaging}  ${settings} }`;

const mesos = (roles: string): string => `cluster c { os = centos7  versions { mesos = 1.11.0  marathon = 1.4.13 } }
${nodes}
${roles}`;

const tarball = zookeeper("3.9.4");
const debian = zookeeper("3.8.0", "debian");
const kafka = zookeeper("3.8.4", "kafka");
const masters = (settings: string): string => mesos(`ensemble main on m*\nmasters on m* { ${settings} }`);
const agents = (settings: string): string => `${masters("")}\nagents on o1 { ${settings} }`;
const marathon = (settings: string): string => `${masters("")}\nframework marathon on m* { ${settings} }`;

const codes = [
  "setting-risky",
  "setting-ineffective",
  "limits-disagree",
  "memory-below-heap",
  "firewall-jmx",
  "options-disagree",
  "gpus-mismatch",
];

/** The findings of the checks under test, and all errors. */
function findingsIn(text: string): readonly string[] {
  return diagnosticsOf(text, { environment: { FLAGS: "-Xmx64m" } })
    .map((diagnostic) => inWords(diagnostic))
    .filter(({ code, severity }) => codes.includes(code) || severity === "error")
    .map(({ severity, message, help }) => `${severity}: ${message} (${help ?? "no help"})`);
}

const limit = "service { MemoryMax = 256M }";
const oldLimit = "service { MemoryLimit = 256M }";
const rmiPort = "-Dcom.sun.management.jmxremote.rmi.port=9010";
const sha1 = `DigestAuthenticationProvider.superDigest = "super:${"A".repeat(27)}="`;
const sha256 = `DigestAuthenticationProvider.superDigest = "super:${"A".repeat(43)}="`;
const algorithm = 'DigestAuthenticationProvider.digestAlg = "SHA-256"';
const images =
  "isolation = [filesystem/linux, docker/runtime]  image_providers = [docker]  executor_registration_timeout = 5min";
const image = 'default_container_info = { type: MESOS, mesos: { image: { type: DOCKER, docker: { name: "a" } } } }';
const dns = 'default_container_dns = { docker: [{ network_mode: BRIDGE, dns: { nameservers: ["10.0.0.1"] } }] }';
const httpUsers = 'authenticate_http_readwrite = true  http_credentials = "/etc/mesos/users"';
const gpus =
  "isolation = [filesystem/linux, cgroups/devices, gpu/nvidia]  resources { gpus = 2 }  on m1 { nvidia_gpu_devices = [0, 1] }";
const acls = "acls = { register_frameworks: [{ principals: { values: [web] }, roles: { values: [web] } }] }";

/** Each row has a cluster, its settings, the expected finding, and the settings after following the advice. */
describe.each([
  [
    debian,
    "readonlymode.enabled = true",
    /^warning: .*serves no clients/,
    "readonlymode.enabled = true  localSessionsEnabled = true  localSessionsUpgradingEnabled = true",
  ],
  [tarball, 'jvm { options = ["-Dreadonlymode.enabled=true"] }', /^warning: .*serves no clients/, ""],
  [tarball, "syncEnabled = false", /^information: .*only to observers/, ""],
  [tarball, "observer.reconnectDelayMs = 1s", /^information: .*no observers/, ""],
  [
    tarball,
    "admin.snapshot.enabled = true",
    /^information: .*admin server is disabled/,
    "admin.snapshot.enabled = true  admin.enableServer = true",
  ],
  [
    tarball,
    "admin.serverPort = 8081  admin.enableServer = false",
    /^information: .*is disabled/,
    "admin.serverPort = 8081",
  ],
  [tarball, "txnLogSizeLimitInKb = 64MB", /^information: .*greater than preAllocSize/, "txnLogSizeLimitInKb = 128MB"],
  [tarball, sha256, /^information: .*longer digest/, sha1],
  [tarball, `${sha1}  ${algorithm}`, /^information: .*SHA-1 digest never matches/, `${sha256}  ${algorithm}`],
  [tarball, limit, /^information: .*default heap of 1000 MB.*MemoryMax = 1500MB/, "service { MemoryMax = 1500MB }"],
  [kafka, limit, /^information: .*default heap of 512 MB/, `${limit}  jvm { heap = 128MB }`],
  [marathon, oldLimit, /^information: .*default heap of 512 MB/, `${oldLimit}  jvm { heap = 128MB }`],
  [tarball, "service { LimitAS = 512M }", /^warning: .*default heap/, ""],
  [
    debian,
    `${limit}  jvm { options = ["-Xmx1g"] }`,
    /^warning: .*1024 MB from `options`/,
    `${limit}  jvm { options = ["-Xmx128m"] }`,
  ],
  [debian, `${limit}  jvm { options = ["-Xms1g"] }`, /^warning: .*1024 MB from `options`/, limit],
  [
    tarball,
    `${limit}  environment { ZK_SERVER_HEAP = 2048 }`,
    /^warning: .*in `ZK_SERVER_HEAP`/,
    `${limit}  environment { ZK_SERVER_HEAP = 128 }`,
  ],
  [
    debian,
    "jvm { heap = 2GB }  service { MemoryHigh = 1G }",
    /^information: .*MemoryHigh = 3072MB/,
    "jvm { heap = 2GB }  service { MemoryHigh = 3072MB }",
  ],
  [
    debian,
    "environment { JMXPORT = 9010 }",
    /^information: .*random port in addition to 9010.*jvm \{ options/,
    `environment { JMXPORT = 9010 }  jvm { options = ["${rmiPort}"] }`,
  ],
  [
    tarball,
    'environment { JMXPORT = 9010  JVMFLAGS = "-Da=b" }',
    /^information: .*to `JVMFLAGS`/,
    `environment { JMXPORT = 9010  JVMFLAGS = "-Da=b ${rmiPort}" }`,
  ],
  [tarball, "environment { JMXAUTH = true }", /^information: .*only if `JMXPORT` is set/, ""],
  [
    tarball,
    "environment { JMXPORT = 9010  JMXDISABLE = true }",
    /^information: .*ignores it if `JMXDISABLE`/,
    "environment { JMXDISABLE = true }",
  ],
  [
    tarball,
    `environment { JMXPORT = 9010  JMXLOCALONLY = true }  jvm { options = ["${rmiPort}"] }`,
    /^information: .*ignores it if `JMXPORT`/,
    "environment { JMXLOCALONLY = true }",
  ],
  [
    masters,
    "quiet = true  log_dir = unset",
    /^information: .*discards all messages/,
    'quiet = true  log_dir = "/logs"',
  ],
  [
    masters,
    acls,
    /^information: .*any framework can claim/,
    `${acls}  authenticate_frameworks = true  credentials = "/etc/mesos/users"`,
  ],
  [agents, "isolation = [filesystem/linux, docker/runtime]", /^information: .*set `image_providers`/, images],
  [agents, image, /^information: .*fails every task/, `${image}  ${images}`],
  [
    agents,
    dns,
    /^information: .*Docker containerizer/,
    `${dns}  containerizers = [docker]  executor_registration_timeout = 5min`,
  ],
  [
    agents,
    httpUsers,
    /^information: .*prevents pods/,
    `${httpUsers}  authenticate_http_executors = true  jwt_secret_key = "/etc/mesos/key"`,
  ],
])("%$: $1", (cluster, settings, expected, remedied) => {
  test("is reported", () => {
    expect(findingsIn(cluster(settings))).toEqual([expect.stringMatching(expected)]);
  });

  test("is resolved by the advice", () => {
    expect(findingsIn(cluster(remedied))).toEqual([]);
  });
});

test.each([
  ["read-only mode before 3.7", zookeeper("3.6.4")("readonlymode.enabled = true")],
  ["read-only mode on a single server", zookeeper("3.9.4", "tarball", "m1")("readonlymode.enabled = true")],
  ["an option for observers that the voters have too", tarball("observers = o1  syncEnabled = false")],
  ["an unlimited transaction log", tarball("preAllocSize = 128MB")],
  ["a transaction log limit of 0", tarball("txnLogSizeLimitInKb = 0")],
  ["a heap that Java derives from the limit", debian(limit)],
  ["a start script without a default heap", zookeeper("3.4.14")(limit)],
  ["options that replace the start script's heap", marathon(`${oldLimit}  jvm { options = ["-Da=b"] }`)],
  ["a secret that may set the heap", tarball(`${limit}  environment { JVMFLAGS = secret("env:FLAGS") }`)],
  ["JMX without a port or a firewall", tarball('environment { TZ = "UTC" }')],
])("doesn't report %s", (_, text) => {
  expect(findingsIn(text)).toEqual([]);
});

test("compares a framework's buffer with a system property of the ensemble", () => {
  const roles = 'ensemble main on m* { jvm { options = ["-Djute.maxbuffer=8388608"] } }\nmasters on m*';
  expect(findingsIn(mesos(`${roles}\nframework marathon on m*`))).toEqual([
    expect.stringMatching(/^information: .*can't read znodes/),
  ]);
});

test.each([
  [masters("role_sorter = drf  on m3 { role_sorter = random }"), /^warning: .*must be the same/],
  [`${masters("")}\nagents on m* { ${gpus}  on m[2..3] { nvidia_gpu_devices = [0] } }`, /^warning: .*offer 2 gpus/],
])("compares the values of every override: %#", (text, expected) => {
  expect(findingsIn(text)).toEqual([expect.stringMatching(expected)]);
});
