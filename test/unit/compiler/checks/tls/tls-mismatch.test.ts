// TLS for masters, agents and frameworks.
import { expect, test } from "vitest";
import { describe } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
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

test.each([
  ["true", 1],
  ["false", 0],
  [undefined, 0],
])("the secret %s as the flag is compared by its value, unless it is missing", (value, count) => {
  const text = `cluster c { versions { mesos = 1.5.0 } }
masters on m[1..3] { ${on.replace("true", 'secret("env:TLS")')} }
agents on a[1..2]`;
  const given = value === undefined ? { withoutSecrets: true } : { environment: { TLS: value } };
  expect(messages("tls-mismatch", text, given)).toHaveLength(count);
  expect(messages("tls-mismatch", `${text} { ${on} }`, given)).toHaveLength(value === "false" ? 1 : 0);
});

test("a secret as the flag doesn't make the executors' variables a secret", () => {
  const text = `cluster c { versions { mesos = 1.5.0 } }
masters on m[1..3] { ${on} }
agents on a[1..2] { ${on.replace("true", 'secret("env:TLS")')} }`;
  expect(messages("secret-exposed", text, { environment: { TLS: "true" } })).toEqual([]);
});

test.each([
  ["tls = true", ", or set"],
  ["", " and set `tls = true` for framework marathon too, or set"],
])("Marathon 0.8.2 with { %s } needs an upgrade for TLS", (settings, rest) => {
  const text = `cluster c { versions { mesos = 1.0.1  marathon = 0.8.2 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m* { tls = true }
framework marathon on m1 { ${settings} }`;
  const mismatch = diagnosticsOf({ "cluster.mesos": text }).find(({ code }) => code.code === "tls-mismatch");
  expect(mismatch && describe(mismatch).help).toContain(
    `upgrade framework marathon to 1.9.109 or newer (set \`versions { marathon = 1.9.109 }\` in the cluster block) with Mesos 1.11.0 (set \`versions { mesos = 1.11.0 }\` in the cluster block)${rest}`,
  );
});
