// For any partial authentication setup of a framework, one help line lists all missing settings.
import { expect, test } from "vitest";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { help, messages, completeCluster } from "../../../../helpers/findings.ts";

const given = { environment: { MESOS_SECRET: "s3cr3t" } };
const known = '[{ principal: NAME, secret: secret("env:MESOS_SECRET") }]';
const cluster = (block: string, release = "1.8.222", credentials = known): string => `
cluster c { os = ubuntu16.04  versions { mesos = 1.5.0  marathon = ${release} } }
masters on m[1..3] { authenticate_frameworks = true  credentials = ${credentials} }
framework marathon on m[1..2] { ${block} }`;

const on = "mesos_authentication = true";
const principal = "mesos_authentication_principal = NAME";
const secret = 'mesos_authentication_secret_file = secret("env:MESOS_SECRET")';

test.each([
  ["requirement-unmet", "", [on, principal, secret]],
  ["option-required", on, [principal, secret]],
  ["requirement-unmet", principal, [on, secret]],
  ["framework-insecure", `${principal}  ${secret}`, [on]],
  ["credentials-mismatch", `${on}  ${principal}`, [secret]],
])("%s after `%s`", (code, block, missing) => {
  const settings = missing.join("  ");
  const advised = settings.replace("NAME", "…");
  expect(help(code, cluster(block), given)).toBe(`add \`${advised}\`, to match the masters' \`credentials\``);
  expect(
    specificDiagnosticsOf(completeCluster(cluster(`${block}  ${settings}`)), given).map((found) => found.code.code),
  ).toEqual([]);
});

test("the help omits a flag that the version doesn't have", () => {
  expect(help("requirement-unmet", cluster("", "1.1.7"), given)).toContain(
    `add \`mesos_authentication_principal = …  ${secret}\``,
  );
});

test.each([known, '"/etc/mesos/credentials"'])("a missing secret is reported with credentials %s", (credentials) => {
  expect(messages("credentials-mismatch", cluster(`${on}  ${principal}`, "1.8.222", credentials), given)).toEqual([
    "framework marathon has a principal but no secret, so it cannot authenticate with the masters",
  ]);
});

test.each([
  principal,
  `${on}  ${principal}  mesos_authentication_secret_file = "/etc/marathon/secret"`,
  `${on}  ${principal}  environment { MARATHON_MESOS_AUTHENTICATION_SECRET = secret("env:MESOS_SECRET") }`,
])("no secret is missing with %s", (block) => {
  expect(messages("credentials-mismatch", cluster(block), given)).toEqual([]);
});
