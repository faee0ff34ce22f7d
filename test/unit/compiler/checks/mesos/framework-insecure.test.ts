// Settings of frameworks that fail open.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

const zk = "zk://u:p@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/marathon";
const given = { environment: { LOGIN: "admin:a:b", NAME: "admin", ZK: zk } };

test.each(["admin", "admin:", ":password", "admin password"])("credentials %j leave the API open", (NAME) => {
  const text = 'framework marathon on m[1..2] { http_credentials = secret("env:NAME") }';
  expect(messages("framework-insecure", text, { environment: { NAME } })).toEqual([
    "http_credentials of framework marathon is not in the form user:password, so anyone can use the API",
  ]);
});

testMarks(
  "framework-insecure",
  {
    "passwords can contain colons": 'framework chronos on m[1..2] { http_credentials = secret("env:LOGIN") }',
    "older Marathon versions reject invalid credentials": `
cluster c { versions { marathon = 0.8.1  mesos = 0.23.0 } }
framework marathon on m[1..2] { http_credentials = secret("env:NAME") }`,
    "the keystore password can come from the environment": `
framework marathon on m[1..2] {
  ssl_keystore_path = "/k"
  environment { MARATHON_SSL_KEYSTORE_PASSWORD = secret("env:NAME") }
}`,
    "a principal alone only names the framework":
      "framework marathon on m[1..2] { mesos_authentication_principal = marathon }",
    "a principal and a secret without the flag": `
framework marathon on m[1..2] { mesos_authentication_principal = marathon  mesos_authentication_secret = secret("env:NAME") }
                                                                 ^^^^^^^^ requires mesos_authentication`,
    "explicitly disabled authentication": `
framework marathon on m[1..2] { mesos_authentication_principal = marathon  mesos_authentication = false }`,
  },
  given,
);

const principal = "mesos_authentication_principal = p";
test.each([
  ["marathon", "0.15.7", principal, 0],
  ["marathon", "1.1.7", principal, 1],
  ["marathon", "1.1.7", `${principal}  mesos_authentication_secret_file = "/s"`, 0],
  ["marathon", "1.1.7", 'zk = secret("env:ZK")', 1],
  ["marathon", "1.3.14", 'zk = secret("env:ZK")', 0],
  ["chronos", "2.3.4", principal, 0],
  ["chronos", "2.4.0", principal, 1],
  ["chronos", "2.5.1", `${principal}  mesos_authentication_secret_file = "/s"`, 1],
  ["chronos", "3.0.2", `${principal}  mesos_authentication_secret_file = "/s"`, 0],
])("%s %s with %s: %i", (framework, release, settings, count) => {
  const versions = `cluster c { versions { ${framework} = ${release}  mesos = 0.28.3 } }`;
  const text = `${versions}\nframework ${framework} on m[1..2] { ${settings} }`;
  expect(messages("framework-insecure", text, given)).toHaveLength(count);
});

test.each([
  ["mesos-compose", 'AUTH_PASSWORD = "x"', "AUTH_USERNAME = me"],
  ["m3s", "AUTH_USERNAME = me", 'AUTH_PASSWORD = "x"'],
  ["m3s", 'SSL_CRT_BASE64 = "eA=="', 'SSL_KEY_BASE64 = "eA=="'],
  ["mesos-compose", 'MESOS_PASSWORD = "x"', "MESOS_USERNAME = me"],
  ["mesos-dns", 'caCertFile = "/etc/ca.pem"', "mesosHTTPSOn = true"],
  ["chronos", 'mesos_authentication_secret_file = "/etc/secret"', "mesos_authentication_principal = me"],
])("%s: %s requires %s", (name, first, second) => {
  const check = (settings: string): string[] =>
    messages("framework-insecure", `framework ${name} on m1 { ${settings} }`);
  expect(check(first)).toHaveLength(1);
  expect(check(`${first}  ${second}`)).toEqual([]);
});

test.each([
  ["1.8.218", "u:${pw}@", "", 1],
  ["1.8.218", "u:${pw}@", "zk = main/marathon", 1],
  ["1.8.218", "u:${pw}@", 'zk = "v:${pw}@main/marathon"', 0],
  ["1.8.218", "", "", 0],
  ["1.1.7", "u:${pw}@", "", 0],
])("Marathon %s, with %j in the masters' URL and %j, has %i notices about its state", (version, login, own, count) => {
  const text = `cluster c { versions { mesos = 1.5.0  marathon = ${version} } }
let pw = secret("env:NAME")
masters on m[1..3] { zk = "${login}main/mesos" }
framework marathon on m[1..2] { ${own} }`;
  const notice =
    "the masters' ZooKeeper credentials don't protect the state of framework marathon; add credentials to its own `zk`";
  expect(messages("framework-insecure", text, given)).toEqual(Array.from({ length: count }, () => notice));
});
