// Healthy ensembles that a restarted server can't rejoin.
import { X509Certificate } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { assert } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertFinishes, assertNoOutage, assertRefuses, assertSucceeded } from "./harness/assertions.ts";
import type { Checkout } from "./harness/checkout.ts";
import {
  clusterFile,
  harmlessSetting,
  ignorePreflight,
  installations,
  network,
  nodeRange,
  nodesByName,
} from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { shell } from "./harness/hosts.ts";
import { scenario, type Scenario, type Setup } from "./harness/scenario.ts";

const fullRestart = "--set full_restart=zookeeper";
const allowEven = "# mesosc: allow ensemble-even temporary\n";

const withTls = clusterFile({
  settings: `sslQuorum = true
  ssl.quorum.keyStore.location = secret("file:\${node.name}.pem")
  ssl.quorum.keyStore.type = PEM
  ssl.quorum.trustStore.location = file("ca.pem")
  ssl.quorum.trustStore.type = PEM`,
});

/** Issues a certificate for each server. Unlike `openssl x509`, `openssl ca` accepts an exact expiry time. */
async function issueCertificates(checkout: Checkout, seconds: number): Promise<void> {
  const expiry = new Date(Date.now() + seconds * 1000).toISOString().replace(/[-:T]|\.\d+/g, "");
  const newKey = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";
  const settings =
    "database=index\nserial=serial\nnew_certs_dir=.\ndefault_md=sha256\npolicy=names\ncopy_extensions=copy";
  checkout.write("ca.cnf", `[ca]\ndefault_ca=own\n[own]\n${settings}\n[names]\ncommonName=supplied\n`);
  const script = `set -e
[ -e ca.pem ] || openssl req -x509 ${newKey} -subj /CN=ca -days 400 -keyout ca.key -out ca.pem
: >index
for id in 1 2 3; do
  openssl req ${newKey} -subj /CN=z$id -addext subjectAltName=IP:${network}.$id -keyout key.pem -out request.pem
  openssl ca -batch -notext -config ca.cnf -rand_serial -cert ca.pem -keyfile ca.key -enddate ${expiry} -in request.pem -out cert.pem
  cat key.pem cert.pem >z$id.pem
done`;
  assertSucceeded(await checkout.run(script), "openssl");
}

const shortLived: Setup = {
  baseline: withTls,
  prepare: ({ checkout }) => issueCertificates(checkout, scaledSeconds(60)),
};

async function renewAfterExpiry(checkout: Checkout): Promise<void> {
  await sleep(Date.parse(new X509Certificate(checkout.read("cert.pem")).validTo) + 1000 - Date.now());
  await issueCertificates(checkout, 365 * 86_400);
}

scenario("expired certificates between the servers are renewed", shortLived, async (run) => {
  await renewAfterExpiry(run.checkout);
  await assertRefuses(run, withTls);
  assertNoOutage(run);
  await assertFinishes(run, withTls, fullRestart);
});

const keyStore = "/etc/server.pem";
const withKeysOnHosts = (settings = "") =>
  withTls.replace(/secret\(.*\)/, `"${keyStore}"  user = zookeeper  ${settings}`);

async function copyKeys({ checkout, hosts }: Pick<Scenario, "checkout" | "hosts">): Promise<void> {
  for (const host of [hosts.z1, hosts.z2, hosts.z3])
    await shell(host, `echo '${checkout.read(`${host.name}.pem`)}' >${keyStore}`);
}

const keysOnHosts: Setup = {
  baseline: withKeysOnHosts(),
  prepare: async (run) => {
    await issueCertificates(run.checkout, scaledSeconds(60));
    await copyKeys(run);
  },
};

scenario("one of two remaining voters restarts after the other's certificate has expired", keysOnHosts, async (run) => {
  const { checkout, hosts } = run;
  await shell(hosts.z3, "systemctl disable --now zookeeper; rm -r /var/lib/mesosc /var/lib/zookeeper/version-2");
  await checkout.run("rm -r out out.deployed");
  await renewAfterExpiry(checkout);
  await copyKeys(run);
  const { output } = await checkout.rollOut(withKeysOnHosts(`on z2 { ${harmlessSetting} }`));
  assert.match(output, /z2 couldn't rejoin z1 after a restart: .* has expired.* make z1,z2 the only voters/);
  const postponed = withKeysOnHosts().replace(nodeRange("1..3"), nodeRange("1..2"));
  const args = `${fullRestart} ${defaultTimeout}`;
  await assertFinishes(run, postponed.replace(/^ensemble/m, `${allowEven}$&`), args, [hosts.z1, hosts.z2]);
  await assertFinishes(run, withKeysOnHosts());
});

const twoVoters = (settings = "") =>
  clusterFile({ settings: `observers = [z3]  ${settings}` }).replace(/^ensemble/m, `${allowEven}$&`);

scenario(
  "a voter and an observer restart while the other voter's port is closed",
  { baseline: twoVoters() },
  async (run) => {
    const changed = twoVoters(`on z[2..3] { ${harmlessSetting} }`);
    const rule = "tcp dport 3888 tcp flags syn reject with tcp reset";
    await shell(run.hosts.z1, `nft 'table inet cut { chain input { type filter hook input priority 0; ${rule}; }; }'`);
    await assertRefuses(run, changed, run.servers, ignorePreflight);
    assertNoOutage(run);
    await shell(run.hosts.z1, "nft delete table inet cut");
    await assertFinishes(run, changed, defaultTimeout);
  },
);

/** Debian's version sends its own address to its peers, so that address must be right. */
const named = { nodes: nodesByName, installation: installations.debian };
const byName: Setup = { baseline: clusterFile(named), acls: "shared" };

scenario("each server's own name resolves to 127.0.1.1", byName, async (run) => {
  const changed = clusterFile({ ...named, settings: harmlessSetting });
  for (const host of run.servers)
    await shell(host, `sed -i 's/.* ${host.name}.lab.test/127.0.1.1 ${host.name}.lab.test/' /etc/hosts`);
  await assertRefuses(run, changed, run.servers, ignorePreflight);
  for (const host of run.servers) await shell(host, `sed -i s/^127.0.1.1/${host.address}/ /etc/hosts`);
  await assertFinishes(run, changed);
  assertNoOutage(run);
});

const withSasl = clusterFile({
  installation: `${installations.tarball}  fips-mode = false`,
  settings: `quorum.auth.enableSasl = true
  quorum.auth.learnerRequireSasl = true
  quorum.auth.serverRequireSasl = true
  java.security.auth.login.config = secret("file:jaas.conf")`,
});

function writeJaasFile(checkout: Checkout, password: string): void {
  const module = "org.apache.zookeeper.server.auth.DigestLoginModule required";
  const server = `QuorumServer { ${module} user_peer="${password}"; };`;
  const learner = `QuorumLearner { ${module} username="peer" password="${password}"; };`;
  checkout.write("jaas.conf", `${server}\n${learner}\n`);
}

const peerPassword: Setup = {
  baseline: withSasl,
  prepare: ({ checkout }) => writeJaasFile(checkout, "first-password"),
};

scenario("the SASL password between the servers changes", peerPassword, async (run) => {
  writeJaasFile(run.checkout, "second-password");
  // Old and new servers reject each other, so the plan has to announce downtime.
  const { output } = await run.checkout.run("mesosc plan prod.mesos");
  assert.match(output, /full restart of z\[1\.\.3\]/);
  await assertFinishes(run, withSasl);
});
