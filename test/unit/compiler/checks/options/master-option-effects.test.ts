// Effects of Mesos master options on other services, and options without effect. Based on the Mesos sources.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { planBetween, stepsBetween } from "../../../../helpers/plan.ts";

const cluster = (settings: string, mesos = "1.11.0", more = ""): string => `cluster c {
  os = debian9  packaging = tarball  versions { mesos = ${mesos}  zookeeper = 3.4.14 }
}
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m*
masters on m* { ${settings} }
agents on a*
${more}`;

const found = (text: string): string[] =>
  specificDiagnosticsOf(text).map((each) => `${each.code.code}: ${inWords(each).message}`);

const any = 'principals: { type: "ANY" }';
const frameworks = `register_frameworks: [{ ${any}, roles: { type: "ANY" } }]`;
const tasks = `run_tasks: [{ ${any}, users: { type: "ANY" } }]`;
const agents = `register_agents: [{ ${any}, agents: { type: "ANY" } }]`;
const endpoints = (path: string): string => `acls = { get_endpoints: [{ ${any}, paths: { values: ["${path}"] } }] }`;
const disabled = (path: string): string => `firewall_rules = { disabled_endpoints: { paths: ["${path}"] } }`;
const tls = (more: string): string => `environment {
  LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"  ${more}
}`;

test.each([
  [
    `acls = { permissive: false, ${tasks}, ${agents} }`,
    "1.11.0",
    "setting-risky: `acls` with `permissive: false` rejects all frameworks",
  ],
  [
    `acls = { permissive: false, ${frameworks}, ${tasks} }`,
    "1.3.0",
    "setting-risky: `acls` with `permissive: false` rejects all agents",
  ],
  [
    `acls = { permissive: false, ${frameworks} }`,
    "1.2.3",
    "setting-risky: `acls` with `permissive: false` prevents frameworks from launching tasks",
  ],
  [endpoints("/master/state"), "1.11.0", "not-in-enum: invalid value for `acls.get_endpoints[0].paths.values[0]`"],
  [endpoints("/files/debug.json"), "1.7.0", "not-in-enum: invalid value for `acls.get_endpoints[0].paths.values[0]`"],
  [
    disabled("/state"),
    "0.24.0",
    "setting-risky: `firewall_rules` doesn't disable master endpoints that lack the `/master` prefix",
  ],
  ["recovery_agent_removal_limit = 0%", "1.11.0", "makes each new leader exit"],
  ["recovery_slave_removal_limit = 0%", "0.28.3", "makes each new leader exit"],
  ["authenticate_http = true", "0.28.3", "option-required: `authenticate_http` requires `credentials`"],
  ["http_authenticators = basic", "1.11.0", "HTTP requests don't require authentication"],
  ["http_framework_authenticators = basic", "1.11.0", "it requires `authenticate_http_frameworks = true`"],
  ["initialize_driver_logging = true", "1.11.0", "only schedulers and executors read it"],
  ['hostname_lookup = true  hostname = "${node.name}"', "1.11.0", "`hostname` is set"],
  [
    "role_sorter = random  framework_sorter = random  fair_sharing_excluded_resource_names = [gpus]",
    "1.11.0",
    "the `random` sorter doesn't compare shares",
  ],
  ["environment { LIBPROCESS_MEMORY_PROFILING = true }", "1.11.0", "the `memory_profiling` option overrides it"],
  [tls('LIBPROCESS_SSL_CA_FILE = "/ca"'), "1.9.0", "only checked with `LIBPROCESS_SSL_VERIFY_CERT = true`"],
  [tls('LIBPROCESS_SSL_CA_FILE = "/ca"'), "1.10.0", "only checked with `LIBPROCESS_SSL_VERIFY_SERVER_CERT = true`"],
  [
    tls("LIBPROCESS_SSL_REQUIRE_CERT = true  LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true"),
    "1.11.0",
    "`LIBPROCESS_SSL_REQUIRE_CERT` provides no protection",
  ],
  [
    tls("LIBPROCESS_SSL_VERIFY_SERVER_CERT = true  LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME = openssl"),
    "1.11.0",
    "`LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME` also requires `LIBPROCESS_SSL_VERIFY_IPADD = true`",
  ],
  [tls("LIBPROCESS_SSL_ENABLE_TLS_V1_2 = false"), "1.11.0", "leaves no TLS version"],
  [tls("LIBPROCESS_SSL_ENABLE_TLS_V1_3 = true"), "1.11.0", "executors can't reconnect"],
])("%s in %s: %s", (settings, mesos, message) => {
  expect(found(cluster(settings, mesos))).toContainEqual(expect.stringContaining(message));
});

test.each([
  [`acls = { permissive: false, ${frameworks}, ${tasks}, ${agents} }`, "1.11.0"],
  [`acls = { permissive: false, ${frameworks}, ${tasks} }`, "1.2.3"],
  ["acls = { permissive: true }", "1.11.0"],
  ['acls = "/etc/mesos/acls.json"', "1.11.0"],
  [endpoints("/files/debug.json"), "1.6.2"],
  [endpoints("/metrics/snapshot"), "1.11.0"],
  [disabled("/master/state"), "1.11.0"],
  [disabled("/files/browse"), "1.11.0"],
  [disabled("/state"), "0.23.1"],
  ["recovery_agent_removal_limit = 10%", "1.11.0"],
  ["hostname_lookup = false", "1.11.0"],
])("%s in %s is fine", (settings, mesos) => {
  expect(found(cluster(settings, mesos))).toEqual([]);
});

test.each([
  [
    "mesos-dns = 0.6.0",
    "resolvers = [10.0.0.53]",
    "framework mesos-dns 0.6.0 requires Mesos 1.7.3 or older, but the masters run 1.11.0",
  ],
  ["mesos-dns = 0.10.1", 'resolvers = ["ns.example.com"]', "expected an IP address for `resolvers[0]`"],
  [
    "mesos-dns = 0.10.1",
    "resolvers = [10.0.0.53]  dnsOn = false  httpOn = false",
    "`httpOn = false` and `dnsOn = false` cannot be used together",
  ],
  ["mesos-dns = 0.10.1", 'resolvers = ["10.0.0.53", "10.0.0.54:5353", "2001:db8::1", "[2001:db8::2]:53"]', undefined],
])("%s { %s }: %s", (version, settings, message) => {
  const text = cluster('whitelist = ["elsewhere"]', `1.11.0  ${version}`, `framework mesos-dns on m3 { ${settings} }`);
  // Mesos-DNS needs no offers.
  expect(found(text)).toEqual(message === undefined ? [] : [expect.stringContaining(message)]);
});

const encrypted = (more = ""): string => cluster(tls(more)).replace("agents on a*", `agents on a* { ${tls(more)} }`);
test.each([
  ["web", "wbe", "framework marathon has the role wbe, but agents are reserved for web, which no framework has"],
  ["web", "web", undefined],
  ["web", "db", undefined],
  ["team1", "team2", undefined],
])("an agent is reserved for %s, and Marathon has %s", (reserved, role, message) => {
  const text = cluster(
    "",
    "1.4.3  marathon = 1.4.13",
    `framework marathon on m[1..2] { mesos_role = ${role} }`,
  ).replace("agents on a*", `agents on a* { on a2 { default_role = ${reserved} } }`);
  expect(found(text)).toEqual(message === undefined ? [] : [`offers-withheld: ${message}`]);
});

const credentials = 'credentials = "/etc/mesos/credentials"';
const login = `${credentials}  authenticate_http_readwrite =`;

test.each([
  [
    "weights change",
    cluster('weights = "a=2"'),
    cluster('weights = "a=3"'),
    "through the leader's `/weights` endpoint",
  ],
  ["roles are listed", cluster(""), cluster("roles = [web]"), "one of the `roles`"],
  ["browsers go elsewhere", cluster(""), cluster('hostname = "${node.name}.example.com"'), "reach the new `hostname`"],
  [
    "tools need a login",
    cluster(`${login} false`),
    cluster(`${login} true`),
    "configure credentials in tools that use `/api/v1`",
  ],
  ["metrics end", cluster(""), cluster("publish_per_framework_metrics = false"), "remove `master/frameworks/…`"],
  ["GPUs", cluster("filter_gpu_resources = false"), cluster(""), "the GPU_RESOURCES capability"],
  ["modules", cluster('modules = "/m"', "1.10.0"), cluster('modules = "/m"'), "modules built for the new version"],
  ["other links", cluster(""), encrypted(), "use `https` only if TLS is enabled"],
  [
    "browsers need a certificate",
    encrypted(),
    encrypted("LIBPROCESS_SSL_REQUIRE_CLIENT_CERT = true"),
    "client certificate",
  ],
  ["pages end", cluster("", "1.7.3"), cluster("", "1.8.0"), "`/state`, `/tasks` and `/roles`"],
  ["logins as text", cluster(credentials, "1.10.0"), cluster(credentials), "convert the `credentials` file to JSON"],
  ["open pages", cluster(credentials, "0.26.2"), cluster(credentials, "0.27.0"), "no longer protect `/teardown`"],
])("outside the cluster file: %s", (_, before, after, text) => {
  expect(planBetween(before, after).outside.map((each) => each.text)).toContainEqual(expect.stringContaining(text));
});

const domain = (region: string, zone: string): string =>
  `domain = { fault_domain: { region: { name: ${region} }, zone: { name: ${zone} } } }`;
const north = domain("north", "n1");
const oneName = 'credentials = [{ principal: "agent", secret: "s3cret" }]';
const ownLogin = 'credential = { principal: "agent", secret: "s3cret" }';

test.each([
  ["a master exits if the leader is in another region", north, domain("south", "s1"), "", "", "stop m[1..3], because"],
  ["zones can differ", north, domain("north", "n2"), "", "", "rolling restart of m[1..3]"],
  ["masters without a domain refuse agents that have one", north, "", north, "", "drain a[1..2]"],
  ["masters without credentials refuse agents that log in", oneName, "", ownLogin, "", "rolling restart of a[1..2]"],
])("first step: %s", (_, before, after, agentsBefore, agentsAfter, first) => {
  const of = (masters: string, own: string): string =>
    cluster(masters).replace("agents on a*", `agents on a* { ${own} }`);
  expect(stepsBetween(of(before, agentsBefore), of(after, agentsAfter)).split("\n")[0]).toContain(first);
});

test("no external action is required if mesosc writes the credentials, or if they only protect HTTP", () => {
  const inline = cluster('credentials = [{ principal: "a", secret: "b" }]', "1.10.0");
  const isProtected = `${credentials}  authenticate_http = true`;
  expect(planBetween(inline, inline.replace("1.10.0", "1.11.0")).outside).toEqual([]);
  const texts = planBetween(cluster(credentials, "0.26.2"), cluster(isProtected, "0.27.0")).outside.map(
    ({ text }) => text,
  );
  expect(texts.join("\n")).not.toContain("/teardown` and other endpoints");
});
