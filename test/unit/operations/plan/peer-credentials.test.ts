// A restarted server has to be able to rejoin the others. If new credentials prevent that, the plan isn't a rolling restart.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { planChange } from "../../../../src/operations/plan/plan.ts";
import { executorPlan } from "../../../../src/operations/deploy/plan-file.ts";
import { serviceGroups } from "../../../../src/operations/deploy/service-groups.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

const cluster = (settings: string): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
`;

const sasl = (file: string, required = true): string =>
  cluster(`java.security.auth.login.config = ${file}  quorum.auth.enableSasl = true
  quorum.auth.learnerRequireSasl = ${required}  quorum.auth.serverRequireSasl = ${required}`);

const section = (name: string, options: string): string =>
  `${name} { org.apache.zookeeper.server.auth.DigestLoginModule required ${options}; };\n`;

/** `accepted` and `own` are `user:password`. */
function jaas(accepted: readonly string[], own: string, clientPassword = "app-secret"): string {
  const [user, password] = own.split(":");
  return [
    section("Server", `user_app="${clientPassword}"`),
    section("QuorumServer", accepted.map((each) => `user_${each.replace(":", '="')}"`).join(" ")),
    section("QuorumLearner", `username="${user}" password="${password}"`),
  ].join("");
}

function kerberos(principal: string, clientPassword = "app-secret"): string {
  const module = `com.sun.security.auth.module.Krb5LoginModule required keyTab="/k" principal="${principal}"`;
  return `${section("Server", `user_app="${clientPassword}"`)}QuorumServer { ${module}; };\nQuorumLearner { ${module}; };\n`;
}

const withSecret = sasl('secret("file:jaas.conf")');
const [old, renewed, second] = ["q:old-secret", "q:new-secret", "r:second-secret"];

/** The `wait` of each step. The plan starts from the stored record, which has only digests of the secrets. */
async function waitsBetween(before: string, after: string): Promise<readonly string[]> {
  const folder = temporaryFolder({ "c.mesos": withSecret, "jaas.conf": before });
  await mesosc(["compile", "c.mesos", "-o", "out", "--format", "ansible"], { folder });
  expect(readFileSync(join(folder, "out/z1/.services/records"), "utf8")).not.toContain("-secret");
  writeFileSync(join(folder, "jaas.conf"), after);
  const { results } = await mesosc(["plan", "c.mesos", "--format", "json"], { folder });
  const { steps } = JSON.parse(results) as { readonly steps: readonly { readonly wait: string }[] };
  return steps.map(({ wait }) => wait);
}

test.each([
  ["a new password", jaas([old], old), jaas([renewed], renewed)],
  ["a new user that the old servers don't accept", jaas([old], old), jaas([old, second], second)],
  ["removing the user that the old servers use", jaas([old, second], old), jaas([second], second)],
  [
    "a new password, with the old one in a comment",
    jaas([old], old),
    `${jaas([renewed], renewed)}/* ${jaas([old], old)} */`,
  ],
  ["a switch to Kerberos", jaas([old], old), kerberos("zk/a")],
  ["a new Kerberos principal", kerberos("zk/a"), kerberos("other/a")],
])("%s restarts the servers together", async (_, before, after) => {
  expect(await waitsBetween(before, after)).toEqual(["together"]);
});

test.each([
  ["a new password for a client", jaas([old], old), jaas([old], old, "other-secret")],
  ["a new password for a client, with Kerberos between servers", kerberos("zk/a"), kerberos("zk/a", "other-secret")],
  ["adding a second user", jaas([old], old), jaas([old, second], old)],
  ["switching to the second user", jaas([old, second], old), jaas([old, second], second)],
  ["removing the first user", jaas([old, second], second), jaas([second], second)],
])("%s is a rolling restart", async (_, before, after) => {
  expect(await waitsBetween(before, after)).toEqual(["each"]);
});

test("without the digest key, a secret's unchanged name doesn't show that a rolling restart works", async () => {
  const users = 'peer_users { quorum = secret("env:PEERS") }';
  const folder = temporaryFolder({ "c.mesos": cluster(users) });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder, environment: { PEERS: "old-secret" } });
  for (const key of ["out/.mesosc.key", "secrets/out.digest-key"]) rmSync(join(folder, key), { force: true });
  writeCluster(join(folder, "c.mesos"), cluster(`${users}  users { app = secret("env:APP") }`));
  const environment = { PEERS: "new-secret", APP: "app-secret" };
  const { results } = await mesosc(["plan", "c.mesos", "--format", "json"], { folder, environment });
  expect(JSON.parse(results)).toMatchObject({ steps: [{ wait: "together" }, { wait: "each" }] });
});

test("a record without the credentials can't show that a rolling restart works", () => {
  const before = analysisOf(withSecret, { otherFiles: { "jaas.conf": jaas([old], old) } }).checked;
  const analysis = analysisOf(withSecret, { otherFiles: { "jaas.conf": jaas([old], old, "other-secret") } });
  if (before === undefined || analysis.valid === undefined) throw new Error("the cluster has errors");
  const nodes = recordOf(before).nodes.map((node) => ({
    ...node,
    services: node.services.map((service) => ({ ...service, peerCredentials: undefined })),
  }));
  expect(planChange({ cluster: "c", nodes }, analysis.valid, analysis).steps).toMatchObject([{ wait: "together" }]);
});

test.each([
  ["another file on the hosts", sasl('"/etc/new.conf"')],
  ["another section", sasl('"/etc/old.conf"  quorum.auth.learner.saslLoginContext = Other')],
  ["another service principal", sasl('"/etc/old.conf"  quorum.auth.kerberos.servicePrincipal = "zk/_HOST"')],
])("%s announces downtime", (_, after) => {
  expect(stepsBetween(sasl('"/etc/old.conf"'), after)).toContain("(a few seconds of downtime)");
});

test("the JAAS file doesn't matter to servers that don't authenticate to each other", () => {
  const [before, after] = [cluster('users { app = "old-secret" }'), cluster('users { app = "new-secret" }')];
  expect(planBetween(before, after).steps).toMatchObject([{ wait: "each" }]);
  const watched = [after, sasl('"/etc/old.conf"')].map((text) => {
    const { checked } = analysisOf(text);
    const [group] = checked === undefined ? [] : executorPlan(serviceGroups(checked), undefined).groups;
    return group?.watched.includes("java.security.auth.login.config");
  });
  expect(watched).toEqual([false, true]);
});

test("servers send credentials before they require them, and stop in the opposite order", () => {
  const [optional, required] = [sasl('"/etc/old.conf"', false), sasl('"/etc/old.conf"')];
  const phases = (before: string, after: string): unknown =>
    planBetween(before, after).steps.map(({ phase }) => phase?.settings);
  expect(phases(optional, required)).toEqual([{ "quorum.auth.serverRequireSasl": "false" }, undefined]);
  expect(phases(required, optional)).toEqual([{ "quorum.auth.learnerRequireSasl": "true" }, undefined]);
});

test.each([
  ["/old-ca.pem", "/new-ca.pem"],
  ["", "/new-ca.pem"],
  ["/old-ca.pem", ""],
])("new keys together with a change of the truststore from '%s' to '%s' are blocked", (before, after) => {
  const tls = (key: string, trust: string): string =>
    cluster(
      `sslQuorum = true  ssl.quorum.keyStore.location = "${key}"  ${trust && `ssl.quorum.trustStore.location = "${trust}"`}`,
    );
  expect(stepsBetween(tls("/old.pem", before), tls("/new.pem", after))).toContain("a truststore with both CAs");
});
