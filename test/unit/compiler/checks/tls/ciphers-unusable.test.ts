// Cipher lists that don't work with the service's own key or TLS versions.
import { expect, test } from "vitest";
import { exampleKeyStore } from "../../../../../src/compiler/checks/tls/example-certificate.ts";
import { messageOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";

const rsa = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
const ecdsa = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
const tls13 = "TLS_AES_128_GCM_SHA256";
const ecKey = 'ssl.keyStore.location = secret("file:ec.pem")';

function findings(roles: string): string {
  const text = `cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.9.109 } }
    node m[1..3] at 10.0.0.[1..3]\n${roles}`;
  return diagnosticsOf(text, { otherFiles: { "ec.pem": exampleKeyStore } })
    .filter(({ code }) => code.code === "ciphers-unusable")
    .map((each) => `${each.code.severity} ${messageOf(each)}`)
    .join("\n");
}

test.each([
  ["tls = true", /^$/],
  ["tls = true  ssl.ciphersuites = [ECDHE-RSA-AES128-GCM-SHA256]", /^error Java rejects `ECDHE.*$/],
  [`tls = true  ssl.ciphersuites = [${rsa}, TLS_AES_128_GCM_SHA265]`, /^error Java rejects .*SHA265.*$/],
  [`tls = true  ssl.ciphersuites = "${rsa},${tls13}"`, /^$/],
  ["tls = true  ssl.quorum.enabledProtocols = [TLS1.2]", /^error Java rejects `TLS1.2.*$/],
  [`tls = true  ssl.ciphersuites = [${ecdsa}, ${rsa}]`, /^$/],
  [`tls = true  ssl.ciphersuites = [${tls13}]`, /^$/],
  [`tls = true  ssl.ciphersuites = [${ecdsa}]`, /^error .*RSA key$/],
  [`tls = true  ssl.ciphersuites = [${ecdsa}, ${tls13}]`, /^warning .*for TLSv1.2 that .*RSA key$/],
  [`tls = true  ssl.ciphersuites = [${rsa}]  ssl.enabledProtocols = [TLSv1.3]`, /^error .*for TLSv1.3$/],
  [`tls = true  ssl.quorum.ciphersuites = [${ecdsa}, ${tls13}]`, /^error `ssl.quorum.*RSA key$/],
  [`tls = true  ssl.quorum.ciphersuites = [${tls13}]`, /^error .*for TLSv1.2$/],
  [`tls = true  ssl.quorum.ciphersuites = [${tls13}]  packaging = tarball  version = 3.9.4`, /^$/],
  [`tls = true  ssl.ciphersuites = [${ecdsa}]  ${ecKey}`, /^$/],
  [`tls = true  ssl.ciphersuites = [${ecdsa}]  ssl.keyStore.location = "/etc/key.jks"`, /^$/],
  [`secureClientPort = 2281  ssl.ciphersuites = [${rsa}]  ${ecKey}`, /^warning .*EC key$/],
  [`ssl.ciphersuites = [${rsa}]  ${ecKey}`, /^$/],
])("ZooKeeper with %s", (settings, expected) => {
  expect(findings(`ensemble main on m* { ${settings} }`)).toMatch(expected);
});

const ciphers = (list: string): string => `tls = true  environment { LIBPROCESS_SSL_CIPHERS = "${list}" }`;

test.each([
  ["tls = true", /^$/],
  [ciphers("HIGH"), /^$/],
  [ciphers("ECDHE-ECDSA-AES128-GCM-SHA256:AES128-SHA"), /^$/],
  [ciphers("ECDHE-ECDSA-AES128-GCM-SHA256"), /^error .*RSA key$/],
  [
    'environment { LIBPROCESS_SSL_ENABLED = 1  LIBPROCESS_SSL_CERT_FILE = file("ec.pem") }',
    /^warning the default.*EC key$/,
  ],
])("Mesos with %s", (settings, expected) => {
  for (const role of ["masters", "masters on m*\nagents", "masters on m*\nframework marathon"])
    expect(findings(`ensemble main on m*\n${role} on m* { ${settings} }`), role).toMatch(expected);
});
