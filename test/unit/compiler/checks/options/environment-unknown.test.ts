// libprocess variables that a version ignores or has renamed.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { completeCluster } from "../../../../helpers/findings.ts";

function found(release: string, environment: string, role = "masters on m[1..3]"): string[] {
  const text = `cluster c { versions { mesos = ${release} } }\n${role} { environment { ${environment} } }`;
  return diagnosticsOf(completeCluster(text))
    // Without TLS, the other TLS variables have no effect.
    .filter(({ code }) => code.severity !== "information" && code.code !== "setting-ineffective")
    .map((diagnostic) => {
      const { message, label } = inWords(diagnostic);
      return `${diagnostic.code.code}: ${message}; ${label ?? ""}`;
    });
}

test.each([
  ["1.11.0", "LIBPROCESS_SSL_VERIFY_DEPTH = 3", "did you mean `LIBPROCESS_SSL_VERIFICATION_DEPTH`?"],
  ["1.3.2", 'LIBPROCESS_IP6 = "::1"', "available since 1.4.0"],
  ["0.28.3", "LIBPROCESS_SSL_ENABLED = true", "available since 1.0.0"],
])("Mesos %s ignores %s: %s", (release, variable, label) => {
  const [name = ""] = variable.split(" ");
  expect(found(release, variable)).toEqual([`environment-unknown: Mesos ${release} ignores \`${name}\`; ${label}`]);
});

test.each([
  ["SSL_SUPPORT_DOWNGRADE", "LIBPROCESS_SSL_SUPPORT_DOWNGRADE"],
  ["LIBPROCESS_SSL_VERIFY_CERT", "LIBPROCESS_SSL_VERIFY_SERVER_CERT"],
])("%s was renamed to %s", (old, name) => {
  expect(found("1.11.0", `${old} = true`)).toEqual([
    `environment-unknown: \`${old}\` was renamed and is deprecated in Mesos 1.11.0; use \`${name}\``,
  ]);
});

test("a value of the wrong type is reported", () => {
  expect(found("1.11.0", "LIBPROCESS_ADVERTISE_IP = eth0")).toEqual([
    "wrong-type: expected an IP address for `LIBPROCESS_ADVERTISE_IP`, found `eth0`; expected an IP address",
  ]);
});

test.each([
  ["1.11.0", "LIBPROCESS_SSL_SUPPORT_DOWNGRADE = 1  LIBPROCESS_NUM_WORKER_THREADS = 8  TZ = UTC"],
  ["0.28.3", "SSL_SUPPORT_DOWNGRADE = true"],
  // This variable belongs to OpenSSL.
  ["1.11.0", 'SSL_CERT_DIR = "/etc/ssl/certs"'],
])("Mesos %s accepts %s", (release, environment) => {
  expect(found(release, environment)).toEqual([]);
});

test("frameworks are checked against the cluster's Mesos version", () => {
  expect(found("1.3.2", 'LIBPROCESS_IP6 = "::1"', "framework marathon on m[1..2]")).toContain(
    "environment-unknown: Mesos 1.3.2 ignores `LIBPROCESS_IP6`; available since 1.4.0",
  );
});

test("a file is rejected where a directory is required, without showing its content", () => {
  const text = `cluster c { versions { mesos = 1.11.0 } }
masters on m[1..3] { environment { LIBPROCESS_SSL_CA_DIR = file("ca.pem") } }`;
  const found = diagnosticsOf(completeCluster(text), {
    otherFiles: { "ca.pem": "-----BEGIN CERTIFICATE-----\nMIGH\n" },
  });
  expect(found.map((diagnostic) => inWords(diagnostic).message)).toEqual([
    "expected an absolute path for `LIBPROCESS_SSL_CA_DIR`, found the contents of a file",
  ]);
});
