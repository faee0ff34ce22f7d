// Explicit options that break what `tls = true` derives.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const cluster = "cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.9.109 } }\n";

test.each([
  ["", /^$/],
  ["ssl.trustStore.location = unset", /^`secureClientPort`, .* rejects all clients/],
  ["ssl.trustStore.location = unset  ssl.clientAuth = none", /^$/],
  ["ssl.quorum.trustStore.location = unset", /^`sslQuorum`, .* only certificates from public CAs/],
])("an ensemble with { %s }", (settings, expected) => {
  const text = `${cluster}ensemble main on m[1..3] { tls = true  ${settings} }`;
  expect(messages("setting-risky", text).join("\n")).toMatch(expected);
});

test.each([
  ["12345", ["`ssl_keystore_password` is too short for `keytool`, which builds the keystore"]],
  ["123456", []],
])("Marathon's keystore with the password %s", (password, expected) => {
  const text = `${cluster}framework marathon on m[1..2] { tls = true  ssl_keystore_password = secret("env:P") }`;
  expect(messages("setting-fatal", text, { environment: { P: password } })).toEqual(expected);
});
