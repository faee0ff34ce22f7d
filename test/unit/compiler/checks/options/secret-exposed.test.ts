// Secrets that are visible in the process list, in a log, or on a page.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const environment = { WEB: "me:s3cr3t", ZK: "zk://u:p@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos" };
const exposed = (cluster: string, masters: string, rest: string): string[] =>
  messages(
    "secret-exposed",
    `cluster c { versions { ${cluster} } }
masters on m[1..3] ${masters}
${rest}
`,
    { environment },
  ).filter((message) => message.includes("command line"));

test.each([
  ["marathon = 1.3.6", "", 1],
  ["marathon = 1.3.7", "", 0],
  ["marathon = 1.4.13", "packaging = tarball", 1],
  ["marathon = 1.5.9", "", 1],
  ["marathon = 1.5.10", "", 0],
  ["marathon = 1.11.24", "packaging = tarball", 0],
])("%s %s", (release, packaging, count) => {
  const marathon = `framework marathon on m[1..2] { ${packaging}  http_credentials = secret("env:WEB") }`;
  expect(exposed(`mesos = 1.5.0  ${release}`, "", marathon)).toHaveLength(count);
});

test("Chronos exposes secrets with any packaging, except for the content of files", () => {
  for (const packaging of ["mesosphere", "tarball"]) {
    const block = `packaging = ${packaging}  mesos_authentication_principal = "c"  mesos_authentication_secret_file = secret("env:WEB")`;
    expect(exposed("", "", `framework chronos on m[1..2] { ${block} }`)).toEqual([]);
    expect(
      exposed(
        "",
        "",
        `framework chronos on m[1..2] { packaging = ${packaging}  http_credentials = secret("env:WEB") }`,
      ),
    ).toEqual([
      `Chronos 3.0.2 (${packaging}) gets \`http_credentials\` on its command line, which every user on the node can read`,
    ]);
  }
});

test("a password in a ZooKeeper URL is exposed unless Mesos can read the URL from a file", () => {
  expect(exposed("mesos = 0.19.1", '{ zk = secret("env:ZK") }', "")).toHaveLength(1);
  expect(exposed("mesos = 0.19.1", '{ packaging = tarball  zk = secret("env:ZK") }', "")).toEqual([]);
  expect(exposed("mesos = 0.20.0", '{ zk = secret("env:ZK") }', "")).toEqual([]);
});

const password = 'http_credentials = secret("env:WEB")';
const dns = 'mesosAuthentication = basic  mesosCredentials = { principal: dns, secret: secret("env:WEB") }';
const registry = 'containerizers = [docker]  docker_config = secret("env:DOCKER")';
const leaks = (program: string): string[] =>
  messages("secret-exposed", program, { environment: { ...environment, DOCKER: '{"auths": {}}' } }).filter((message) =>
    /\blog\b|\/v1\/config/.test(message),
  );

test.each([
  [`framework marathon on m[1..2] { version = 1.9.109  ${password} }`, "writes `http_credentials` to its log"],
  ['framework marathon on m[1..2] { version = 1.9.109  zk = secret("env:ZK") }', "writes `zk` to its log"],
  [`framework chronos on m[1..2] { ${password} }`, "writes `http_credentials` to the system log"],
  ['framework chronos on m[1..2] { environment { TOKEN = secret("env:WEB") } }', "writes `TOKEN` to the system log"],
  [`framework mesos-dns on m1 { ${dns} }`, "serves `mesosCredentials` at /v1/config"],
  [
    'masters on m[1..3] { zk = secret("env:ZK") }\nframework mesos-dns on m1 { zk = secret("env:ZK") }',
    "serves `zk` at /v1/config",
  ],
  [`agents on a1 { ${registry} }`, "writes `docker_config` to its log"],
])("a daemon discloses a secret: %s", (program, text) => {
  expect(leaks(program)).toEqual([expect.stringContaining(text)]);
});

test.each([
  `framework marathon on m[1..2] { version = 1.10.5  ${password} }`,
  'framework marathon on m[1..2] { version = 1.9.109  mesos_authentication_secret_file = secret("env:WEB") }',
  `framework chronos on m[1..2] { packaging = tarball  ${password} }`,
  `framework mesos-dns on m1 { httpOn = false  ${dns} }`,
  `agents on a1 { logging_level = WARNING  ${registry} }`,
])("the remedy removes the warning: %s", (program) => {
  expect(leaks(program)).toEqual([]);
});

test.each([
  ['jvm { options = ["-Dlogin=${web}"] }', 1],
  ['jvm { options = ["-Ddb.password=hunter2"] }', 1],
  ['environment { JAVA_OPTS = "-Dlogin=${web}" }', 1],
  ['environment { JDK_JAVA_OPTIONS = "-Dlogin=${web}"  LOGIN = $web }', 0],
])("the JVM's command line with `%s`", (settings, count) => {
  const marathon = `let web = secret("env:WEB")\nframework marathon on m[1..2] { ${settings} }`;
  expect(exposed("mesos = 1.11.0  marathon = 1.9.109", "", marathon)).toHaveLength(count);
});

test("Chronos gets the masters' password in a file, but its own on the command line", () => {
  const chronos = (more: string): string[] =>
    exposed("", '{ zk = secret("env:ZK") }', `framework chronos on m[1..2] { packaging = tarball  ${more} }`);
  expect(chronos("")).toEqual([]);
  expect(chronos('zk_auth = secret("env:WEB")')).toEqual([expect.stringContaining("`zk_auth`")]);
});

test.each([
  ['"/bin/login ${web}"', 1],
  ['["/bin/login ${web}", "/bin/logout ${web}"]', 1],
  ['"/bin/login --password hunter2"', 1],
  ['"/bin/login"', 0],
])("a unit with ExecStartPre = %s", (command, count) => {
  const program = `cluster c { os = debian12 }
let web = secret("env:WEB")
masters on m[1..3] { service { ExecStartPre = ${command} } }`;
  for (const given of [{ environment }, { withoutSecrets: true }])
    expect(messages("secret-exposed", program, given)).toHaveLength(count);
});
