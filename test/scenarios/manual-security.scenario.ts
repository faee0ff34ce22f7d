// The commands in the guides to clients, secrets, authentication, TLS and certificates.
import { assert, expect } from "vitest";
import { modeOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { follow } from "../helpers/manual.ts";
import { fromConda } from "../integration/compiler/clients/products.ts";
import { controllerAddress, network } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { manualScenario, prod, type Reader } from "./harness/reader.ts";
import { startInLab } from "./harness/scripts.ts";

const kafka = `client kafka at ${network}.20\n`;

/** Starts Vault's development server on the lab's loopback interface. */
async function startVault({ lab, variables, terminal }: Reader): Promise<void> {
  const home = fromConda("vault", "2.0.1");
  assert(home !== undefined, "Vault can't be downloaded");
  const PATH = `${variables["PATH"]}:${home}/bin`;
  Object.assign(variables, { PATH, VAULT_ADDR: "http://127.0.0.1:8200", VAULT_TOKEN: "lab" });
  startInLab(lab, ["vault", "server", "-dev", "-dev-root-token-id=lab"], { env: variables, stdio: "ignore" });
  await waitFor("Vault", async () => (await terminal("vault kv put secret/zookeeper kafka=from-vault")).exit === 0);
}

manualScenario("the manual: clients, passwords and ACLs", {}, async (reader) => {
  const { terminal, edit, run, checkout, variables, hosts } = reader;
  Object.assign(variables, {
    JAVA_TOOL_OPTIONS: quickJava,
    ADMIN_PASSWORD: "admin-password",
    QUORUM_PASSWORD: "quorum-password",
  });
  edit(`${prod()}${kafka}client zkcli as operators at ${controllerAddress}\n`);
  await run("mesosc apply");
  expect(await follow("docs/clients.md#connect-with-zkcli", terminal)).toContain("[zookeeper]");

  await startVault(reader);
  const users = 'users { admin = secret("env:ADMIN_PASSWORD")  kafka = secret("env:KAFKA_PASSWORD") }';
  edit(prod(`superUser = admin  ${users}  peer_users { quorum = secret("env:QUORUM_PASSWORD") }`) + kafka);
  expect(await follow("docs/secrets.md#keep-secrets-out-of-git", terminal)).toContain("clients_updated");
  await shell(hosts.z1, "grep -r from-vault /etc/zookeeper");
  variables["KAFKA_PASSWORD"] = "from-vault";
  await follow("docs/clients.md#update-clients-during-a-change", terminal);
  await run("mesosc plan --check");

  await run("mesosc client-config main/ --for zkcli >zkcli.sh");
  const [login = ""] = /(?<=^# )Client .*/m.exec(checkout.read("zkcli.sh")) ?? [];
  checkout.write("login.conf", login.replace("NAME", "admin").replace("PASSWORD", "admin-password"));
  await follow("docs/authentication.md#confine-clients-with-acls", terminal);
  expect(await run("sh zkcli.sh getAcl /kafka")).toContain("'sasl,'kafka");
});

/** Signs the nodes' certificates again, so that they expire after this many days. */
const expireAfter = (days: number): string => `for node in zk1 zk2 zk3; do
  pem=secrets/certs/prod/nodes/$node.pem
  openssl pkey -in $pem -out key.pem
  openssl x509 -x509toreq -copy_extensions copy -in $pem -key key.pem |
    openssl x509 -req -copy_extensions copy -CA certs/prod/ca.pem -CAkey secrets/certs/prod/ca.key -days ${days} >certs/prod/nodes/$node.crt
  cat key.pem certs/prod/nodes/$node.crt >$pem
done`;

async function expectCurrentCertificate({ run, hosts }: Reader): Promise<void> {
  const client = `openssl s_client -connect ${hosts.z1.address}:2281 -cert secrets/certs/prod/mesosc.pem`;
  const presented = await run(`(${client} </dev/null 2>/dev/null || true) | openssl x509 -checkend 9000000 -text`);
  expect(presented).toContain(await run("openssl x509 -in certs/prod/nodes/zk1.crt -noout -text"));
}

manualScenario("the manual: TLS", {}, async (reader) => {
  const { terminal, edit, run, hosts, lab } = reader;
  edit(prod() + kafka);
  await run("mesosc apply");
  edit(prod("tls = true") + kafka);
  await follow("docs/tls.md#enable-tls", terminal);
  await expectCurrentCertificate(reader);
  expect(await modeOf(lab, hosts.z1)).toBe("silent");
});

manualScenario("the manual: certificates", {}, async (reader) => {
  const { terminal, edit, run, checkout, servers, hosts } = reader;
  edit(prod("tls = true") + kafka);
  await run("mesosc certs");
  await run(expireAfter(1));
  await run("mesosc apply");
  await follow("docs/certificates.md#renew", terminal);
  await expectCurrentCertificate(reader);

  await run(expireAfter(-1));
  for (const [index, host] of servers.entries()) {
    const replace = 'for file in /etc/zookeeper/*keyStore*.pem; do printf %s "$1" >"$file"; done';
    await shell(
      host,
      `${replace}; systemctl restart zookeeper`,
      checkout.read(`secrets/certs/prod/nodes/zk${index + 1}.pem`),
    );
  }
  await follow("docs/certificates.md#expired-certificates", terminal);
  await expectCurrentCertificate(reader);

  const key = checkout.read("secrets/certs/prod/nodes/zk1.pem");
  await run("rm -rf secrets out out.deployed");
  await follow("docs/certificates.md#a-lost-controller: mesosc certs --recover", terminal);
  expect(checkout.read("secrets/certs/prod/nodes/zk1.pem")).toBe(key);
  await follow("docs/certificates.md#a-lost-controller: mesosc certs --new-ca", terminal);
  await follow("docs/certificates.md#a-lost-controller: mesosc apply", terminal);
  const trusted = await shell(hosts.z1, "cat /etc/zookeeper/ssl.trustStore.location.pem");
  expect(trusted).toContain(checkout.read("certs/prod/ca.pem").trim());
});
