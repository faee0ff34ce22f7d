// TLS for masters, agents and frameworks.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const tls = 'SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"';
const on = `environment { LIBPROCESS_${tls} }`;
const optional = `environment { LIBPROCESS_${tls}  LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true }`;
const found = (masters: string, agents: string, marathon: string): string[] =>
  messages(
    "tls-mismatch",
    `cluster c { versions { mesos = 1.5.0  marathon = 1.8.218 } }
masters on m[1..3] { ${masters} }
agents on a[1..2] { ${agents} }
framework marathon on m[1..2] { ${marathon} }
`,
  );

test.each([
  [on, on, "", ["masters only accept TLS connections, but TLS is not enabled for framework marathon"]],
  [on, `on a1 { ${on} }`, on, ["masters only accept TLS connections, but TLS is not enabled for agents on a2"]],
  ["", on, "", ["agents only accept TLS connections, but TLS is not enabled for masters"]],
])("one side only: masters { %s }, agents { %s }, marathon { %s }", (masters, agents, marathon, expected) => {
  expect(found(masters, agents, marathon)).toEqual(expected);
});

test.each([
  ["", "", ""],
  [on, on, on],
  [optional, "", ""],
  ["", optional, ""],
  [on, optional, optional],
])("works: masters { %s }, agents { %s }, marathon { %s }", (masters, agents, marathon) => {
  expect(found(masters, agents, marathon)).toEqual([]);
});

test.each([
  [optional, "mesos-compose on m1 { MESOS_USERNAME = a  MESOS_PASSWORD = b }", 1],
  [optional, 'mesos-dns on m1 { mesosAuthentication = basic  mesosCredentials = { principal: "a", secret: "b" } }', 1],
  [optional, "mesos-compose on m1 { MESOS_USERNAME = a  MESOS_PASSWORD = b  MESOS_SSL = true }", 0],
  [optional, "mesos-compose on m1", 0],
  ["", "mesos-compose on m1 { MESOS_USERNAME = a  MESOS_PASSWORD = b }", 0],
])("a password in plaintext: masters { %s }, framework %s", (masters, framework, count) => {
  const text = `cluster c { os = debian12  versions { mesos = 1.11.0 } }
masters on m[1..3] { ${masters} }
framework ${framework}`;
  expect(messages("credentials-plaintext", text)).toHaveLength(count);
});
