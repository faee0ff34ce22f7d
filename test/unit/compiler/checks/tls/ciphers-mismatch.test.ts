// Clients that have no TLS cipher in common with the masters.
import { expect, test } from "vitest";
import { afterFix, messages } from "../../../../helpers/findings.ts";

const tls = (more: string): string => `environment { LIBPROCESS_SSL_ENABLED = true  ${more} }`;
const ciphers = (list: string): string => `LIBPROCESS_SSL_CIPHERS = "${list}"`;
const cluster = (variables: string, client: string): string => `masters on m[1..3] { ${tls(variables)} }\n${client}\n`;
const dns = (more = ""): string => `framework mesos-dns on m1 { mesosHTTPSOn = true  ${more} }`;
const m3s = (more = ""): string => `framework m3s on m1 { MESOS_SSL = true  ${more} }`;
const modern = "ECDHE-RSA-AES128-GCM-SHA256";

test.each([
  ["", dns()],
  ["", m3s()],
  ["", "framework mesos-compose on m1 { MESOS_SSL = true }"],
  [ciphers("AES256-GCM-SHA384:ECDHE-RSA-AES256-SHA384"), dns()],
  [ciphers("DHE+AESGCM:kRSA"), dns()],
  [ciphers("DHE-RSA-AES128-SHA"), dns("version = 0.9.2")],
  [ciphers(modern), `agents on a[1..2] { ${tls("")} }`],
  [ciphers(modern), `framework marathon on m1 { ${tls("")} }`],
])("reports and fixes masters with { %s } and %s", (variables, client) => {
  const program = cluster(variables, client);
  expect(messages("ciphers-mismatch", program)).toHaveLength(1);
  expect(messages("ciphers-mismatch", afterFix("ciphers-mismatch", program))).toEqual([]);
});

test.each([
  ["", dns("version = 0.9.2")],
  ["", "framework mesos-dns on m1"],
  ["", m3s('environment { GODEBUG = "tlsrsakex=1" }')],
  ["", `agents on a[1..2] { ${tls("")} }`],
  ["LIBPROCESS_SSL_ENABLE_TLS_V1_3 = true", dns()],
  [ciphers(`AES128-SHA:${modern}`), dns()],
  [ciphers("HIGH:!aNULL"), dns()],
  [ciphers(modern), `agents on a[1..2] { ${tls(ciphers("HIGH"))} }`],
])("accepts masters with { %s } and %s", (variables, client) => {
  expect(messages("ciphers-mismatch", cluster(variables, client))).toEqual([]);
});

test("offers no fix for a list that forbids the ciphers", () => {
  const program = cluster(ciphers("HIGH:!ECDHE"), dns());
  expect(messages("ciphers-mismatch", program)).toHaveLength(1);
  expect(() => afterFix("ciphers-mismatch", program)).toThrow("offers a fix");
});
