// Passwords, certificates and Kerberos with real ZooKeeper servers and an MIT KDC.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { nextZooKeeper, unpackedDebianPackage } from "../helpers/debian-packages.ts";
import {
  canRun,
  clusterWith,
  expectConfinement,
  openEnsemble,
  users,
  type TestEnsemble,
} from "../integration/compiler/zookeeper/ensemble.ts";
import { closeLabs } from "../e2e/boot/lab.ts";
import { installed, maven } from "../integration/compiler/clients/products.ts";
import { writeCluster } from "../helpers/folder.ts";

afterEach(closeLabs);

const all = ["zk1", "zk2", "zk3"];
const newer = unpackedDebianPackage(nextZooKeeper);
const peers = (...names: string[]): string =>
  `peer_users { ${names.map((name) => `${name} = secret("env:${name}")`).join("  ")} }`;

/** The KDC is unpacked, because installing it would start a service. It must match the host's Kerberos libraries. */
const unpackKdc = `apt-get -qq -o APT::Sandbox::User=root download krb5-kdc krb5-admin-server libkdb5-10 libkadm5srv-mit12 \
  libgssrpc4 libverto1 libverto-libev1 libev4
for package in *.deb; do dpkg-deb --extract "$package" kdc; done
ln -s kdc/usr/lib/*-linux-gnu lib`;

/** Writes NAME.keytab for each server and client. */
async function startKdc({ folder, shell }: TestEnsemble): Promise<void> {
  execFileSync("sh", ["-ec", unpackKdc], { cwd: folder });
  const configuration = `[libdefaults]
default_realm = LAB.TEST
dns_lookup_kdc = false
[realms]
LAB.TEST = {
  kdc = 10.77.0.254
  database_name = ${folder}/principals
  key_stash_file = ${folder}/stash
}
[dbmodules]
db_module_dir = ${folder}/lib/krb5/plugins/kdb
`;
  writeFileSync(join(folder, "krb5.conf"), configuration);
  const script = `set -e; cd "$1"
export KRB5_CONFIG=$1/krb5.conf KRB5_KDC_PROFILE=$1/krb5.conf LD_LIBRARY_PATH=$1/lib PATH=$1/kdc/usr/sbin:$PATH
kdb5_util create -s -P master
add() { kadmin.local addprinc -randkey "$1"; kadmin.local ktadd -k "$2.keytab" "$1"; }
for node in zk1 zk2 zk3; do add "zk/$node.lab.test" "$node"; done
for user in admin kafka solr; do add "$user" "$user"; done
krb5kdc`;
  const { status, stderr } = await shell(script);
  expect(status, stderr).toBe(0);
}

/** Acts as a company's CA with an intermediate, and writes all certificates to `signed`. */
const signRequests = `set -e; cd "$1"; mkdir signed
ca() { openssl req -x509 -newkey rsa:2048 -nodes -days 900 -subj "/CN=$1" -keyout "$1.key" -out "signed/$1.crt" $2; }
ca root
ca issuing "-CA signed/root.crt -CAkey root.key"
for request in $(find certs/c/requests -name '*.csr'); do
  openssl x509 -req -in "$request" -CA signed/issuing.crt -CAkey issuing.key -days 90 -copy_extensions copy
done >signed/all.pem`;

describe.skipIf(!canRun || newer === undefined).each([
  ["debian12", ""],
  ["debian13", `${newer}/usr/share/java`],
])("ZooKeeper of %s", { timeout: 900_000 }, (os, jars) => {
  const certificate = 'cp ../certs/c/ca.pem .; cp "../certs/c/clients/$2.pem" client.pem';
  const withTls = (settings: string): string =>
    `${clusterWith(`tls = true  clientPort = 2181  ${settings}`, os)}client zkcli as admin\n`.replaceAll(
      /^client .*/gm,
      "$& { tls = true }",
    );

  test("a wrong password keeps a server out, and each step of a rotation admits it", async () => {
    const ensemble = await openEnsemble(jars);
    const cluster = (section: string): string => clusterWith(`${users}  ${section}`, os);
    await ensemble.start(cluster(peers("first")), "zk1", "zk2");
    await ensemble.start(cluster('peer_users { first = secret("env:second") }'), "zk3");
    await ensemble.serving("zk1", "zk2");
    await ensemble.logs("zk3", /Authentication failed against server/);
    expect(await ensemble.srvr("zk3")).toContain("not currently serving");
    for (const section of [peers("first", "second"), peers("second", "first"), peers("second")]) {
      for (const node of all.toReversed()) {
        await ensemble.start(cluster(section), node);
        await ensemble.serving(...all);
      }
    }
    await expectConfinement(ensemble);
  });

  test.each([
    ["users", users],
    ["certificates", 'X509AuthenticationProvider.superUser = "CN=admin"'],
  ])("with TLS and passwords between servers, ACLs separate %s", async (_, settings) => {
    const ensemble = await openEnsemble(jars);
    await ensemble.start(withTls(`${peers("first")}  ${settings}`), ...all);
    await ensemble.serving(...all);
    await expectConfinement(ensemble, certificate, "--tls");
  });

  test("ACLs separate certificates from a company's CA, whose subjects have several attributes", async () => {
    const ensemble = await openEnsemble(jars);
    const superuser = 'X509AuthenticationProvider.superUser = "CN=admin,O=Example,C=DE"';
    const text = withTls(superuser).replace(os, `${os}  certificates { issuer = external }`);
    writeCluster(join(ensemble.folder, "c.mesos"), text);
    await ensemble.command("certs", "--subject", "/C=DE/O=Example");
    expect(await ensemble.shell(signRequests)).toMatchObject({ status: 0 });
    await ensemble.command("certs", "--accept", "signed");
    await ensemble.start(text, ...all);
    await ensemble.serving(...all);
    await expectConfinement(ensemble, certificate, "--tls");
  });

  test.each([
    ["clients and servers", "", "superUser = admin"],
    ["servers only", "clients = false", users],
    ["clients only", "peers = false", `superUser = admin  ${peers("first")}`],
  ])("Kerberos for %s", async (_, party, others) => {
    const ensemble = await openEnsemble(jars);
    await startKdc(ensemble);
    const kerberos = `kerberos { principal = "zk/_HOST@LAB.TEST"  keytab = "${ensemble.folder}/\${node.name}.keytab"  ${party} }`;
    await ensemble.start(clusterWith(`${kerberos}  ${others}`, os), ...all);
    await ensemble.serving(...all);
    await expectConfinement(ensemble, 'cp "../$2.keytab" client.keytab');
  });
});

test.skipIf(!canRun)("ZooKeeper 3.9.4, whose default FIPS mode rejects passwords, forms a quorum", async ({ skip }) => {
  const home = installed("zookeeper-metrics", `${maven} -Dzookeeper=3.9.4`, "zookeeper-metrics.pom.xml") ?? skip();
  const ensemble = await openEnsemble();
  await ensemble.shell('ln -s "$2" "$1/server-jars"', home);
  await ensemble.start(clusterWith(`packaging = tarball  version = 3.9.4  ${users}  ${peers("first")}`), ...all);
  await ensemble.serving(...all);
  expect(await ensemble.srvr("zk1")).toContain("3.9.4");
});
