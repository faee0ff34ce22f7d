// `mesosc status` reads the certificates that real ZooKeeper servers present.
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { afterEach, describe, expect, test } from "vitest";
import type { StatusJson } from "../../../src/operations/status/output/status-json.ts";
import schema from "../../../src/operations/status/status.schema.generated.json" with { type: "json" };
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { certify } from "../../e2e/boot/certificates.ts";
import { closeLabs, openLab } from "../../e2e/boot/lab.ts";
import { zooKeeperCommand } from "../simulators/harness/zookeeper.ts";
import { unwrapped } from "../../helpers/status-output.ts";

const prelude = `cd "$0"
PATH=$PWD:$PATH
mesosc() { "${process.execPath}" "${join(import.meta.dirname, "../../../dist/mesosc.js")}" "$@"; }
status() { mesosc status --timeout 120 "$@"; }
start() {
  mesosc compile -o out
  echo "127.0.0.1 localhost $(hostname)" >hosts
  mount --bind hosts /etc/hosts
  unshare --mount sh -c 'for path in etc var/lib; do mount --bind out/z1/$path/zookeeper /$path/zookeeper; done; exec "$@"' \\
    sh ${zooKeeperCommand("/etc/zookeeper/conf/zoo.cfg").join(" ")} >log 2>&1 &
  for port; do until ss -ltn | grep -q ":$port "; do kill -0 $! || { cat log; exit 1; }; sleep 0.2; done; done
}`;

type Shell = (script: string, exitCode?: number) => Promise<string>;

/** The lab is both the operator's host and z1, so its `ssh` only runs the script. */
async function openHost(declarations: string): Promise<{ folder: string; shell: Shell }> {
  const folder = temporaryFolder({
    "c.mesos": `cluster c { os = debian12 }\n${declarations}`,
    ssh: "#!/bin/sh\nexec bash -s\n",
  });
  chmodSync(join(folder, "ssh"), 0o755);
  const lab = await openLab("10.82.0.1");
  const shell: Shell = async (script, exitCode = 0) => {
    const { status, stdout, stderr } = await lab.run("bash", "-ec", `${prelude}\n${script}`, folder);
    expect(status, stdout + stderr).toBe(exitCode);
    return stdout;
  };
  return { folder, shell };
}

const canRun = !lacks("java", "openssl", "namespaces", "iproute2", "zookeeper");

describe.skipIf(!canRun)("presented certificates", () => {
  afterEach(closeLabs);

  test("an expired JKS store next to a plaintext port, and a PKCS#12 store for the quorum", async () => {
    const { folder, shell } = await openHost(`node z[1..3] at 10.82.0.[1..3]
ensemble main on z* {
  secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory  sslQuorum = true
  ssl.keyStore.location = "/run/z1.jks"  ssl.keyStore.password = "moon-42"
  ssl.quorum.keyStore.location = "/run/z1.p12"  ssl.quorum.keyStore.password = "moon-42"
  ssl.trustStore.location = file("ca.pem")  ssl.quorum.trustStore.location = file("ca.pem")
}`);
    certify(folder, { z1: "10.82.0.1" });
    await shell(`keytool -genkeypair -keyalg EC -dname CN=old -startdate '2020/01/01 12:00:00' -validity 1 -J-Duser.timezone=UTC \\
  -storetype JKS -keystore /run/z1.jks -storepass moon-42 -keypass moon-42
openssl pkcs12 -export -in z1.pem -out /run/z1.p12 -passout pass:moon-42
start 2181 2281 3888`);
    for (const flags of ["", "--ssh --deadline 600"]) {
      const json = JSON.parse(await shell(`status --node z1 --format json ${flags}`, 1)) as StatusJson;
      expect(new Ajv({ strict: false }).validate(schema, json)).toBe(true);
      expect(json.services[0]?.certificates).toMatchObject([
        { port: 2281, subject: "CN=old", expires: expect.stringMatching(/^2020-01-02T12/), inSync: null },
        { port: 3888, subject: "CN=z1", issuer: "CN=ca" },
      ]);
      const codes = json.services[0]?.problems.map(({ code }) => code);
      expect(codes).toEqual(expect.arrayContaining(["certificate-expired", "certificate-expiring"]));
    }
  });

  test("`tls = true` before a new CA is rolled out, and without the nodes' keys", async () => {
    const { shell } = await openHost("node z1 at 10.82.0.1\nensemble main on z1 { tls = true }");
    await shell("mesosc certs; start 2281");
    await expect.poll(() => shell("status"), { timeout: 300_000 }).toMatch(/leader, certificate expiry \S+ +in sync/);
    await shell("mesosc certs --new-ca; rm secrets/certs/c/nodes/z1.pem secrets/certs/c/ca.key");
    expect(unwrapped(await shell("status", 1))).toMatch(
      /leader, .* 1 out of sync\n\n.*at port 2281 differs from the issued one/,
    );
    expect(await shell("rm -r certs/c/nodes; status")).toContain("leader, certificate expiry");
    expect(unwrapped(await shell("rm -r certs/c/previous secrets/certs/c/previous; status", 1))).toMatch(
      /certificate expiry \S+ +1 unknown\n\n.*check mesosc.pem/,
    );
    expect(unwrapped(await shell("rm secrets/certs/c/mesosc.pem; status", 1))).toContain("mesosc.pem is missing");
  });
});
