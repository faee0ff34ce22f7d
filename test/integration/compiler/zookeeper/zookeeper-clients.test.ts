// The documented examples admit only the intended clients, with each ZooKeeper version that Debian packages.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { compile } from "../../../../src/surfaces/library/api.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { nextZooKeeper, unpackedDebianPackage } from "../../../helpers/debian-packages.ts";
import { docExample } from "../../../helpers/doc-examples.ts";
import { lacks } from "../../../helpers/needs.ts";
import { certify } from "../../../e2e/boot/certificates.ts";
import { eventually } from "../../../e2e/boot/eventually.ts";
import { closeLabs, openLab, type Lab } from "../../../e2e/boot/lab.ts";
import { writeCluster } from "../../../helpers/folder.ts";

const environment = { KAFKA_PASSWORD: "s3cret", QUORUM_PASSWORD: "b3tween-servers" };
const jaasFile = `Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="kafka" password="s3cret"; };`;

/**
 * Runs a command with the files of a compiled tree, and with the classes of another version if their directory is
 * given.
 */
const onNode = `mount --bind "$1/etc/zookeeper" /etc/zookeeper
mount -t tmpfs none /var/lib/zookeeper
cp -a "$1/var/lib/zookeeper/." /var/lib/zookeeper
for jar in zookeeper zookeeper-jute; do
  [ -z "$2" ] || mount --bind "$(realpath "$2/$jar.jar")" "$(realpath "/usr/share/java/$jar.jar")"
done
. /etc/zookeeper/conf/environment
eval "$3"`;
const serve = 'exec $JAVA -Xmx128m $SERVER_JVMFLAGS -cp "$CLASSPATH" $ZOOMAIN $ZOOCFG';

const newer = unpackedDebianPackage(nextZooKeeper);
const canRun = !lacks("java", "openssl", "namespaces", "iproute2", "zookeeper");

describe.skipIf(!canRun || newer === undefined).each([
  ["debian12", ""],
  ["debian13", `${newer}/usr/share/java`],
])("ZooKeeper of %s", (os, jars) => {
  const folder = mkdtempSync(join(tmpdir(), "clients-"));
  let lab: Lab;
  beforeAll(async () => {
    const names = "127.0.0.1,DNS:localhost";
    certify(folder, { zk1: names, client: names });
    writeFileSync(join(folder, "login.conf"), jaasFile);
    lab = await openLab("10.76.0.254");
  });
  afterAll(closeLabs);
  afterAll(() => rmSync(folder, { recursive: true }));

  /** An example with one server. test/e2e/ensemble.test.ts covers the connections between servers. */
  function clusterOf(example: string): string {
    return `cluster c { os = ${os} }\nnode zk1 at 127.0.0.1\n${example.replace("zk[1..3]", "zk1")}`;
  }

  function runOnNode(name: string, command: string) {
    return lab.run("unshare", "--mount", "sh", "-c", onNode, "sh", join(folder, name, "zk1"), jars, command);
  }

  /** Starts the server of a cluster. Returns what `client-config` prints for ZooKeeper's own client. */
  async function start(name: string, text: string): Promise<string> {
    const compiled = await compile({ source: { text }, folder, environment });
    await compiled.write(name);
    void runOnNode(name, `${serve} >"${folder}/zk1.log" 2>&1`);
    writeCluster(join(folder, "c.mesos"), text);
    return (await mesosc(["client-config", "c.mesos", "--for", "zkcli"], { folder, environment })).results;
  }

  /** The output of a client that lists ZooKeeper's root. */
  async function list(name: string, script: string): Promise<string> {
    writeFileSync(join(folder, "zkcli.sh"), script);
    // A client's host has Debian's own configuration, not a server's.
    const command = `umount /etc/zookeeper && cd "${folder}" && sh zkcli.sh -timeout 9000 ls /`;
    const { stdout, stderr } = await runOnNode(name, command);
    return stdout + stderr;
  }

  /** Waits until the server serves clients. `connect` forwards a command to it, which is cheaper than a Java client. */
  async function serving(connect: string): Promise<void> {
    const probe = async () => {
      const { stdout } = await lab.run("bash", "-c", `sleep 1; cd "${folder}"; echo srvr | { ${connect}; }`);
      return { seen: stdout, reached: stdout.includes("Mode: ") };
    };
    await eventually("the server to serve clients", probe, log);
  }

  const log = () => Promise.resolve(readFileSync(join(folder, "zk1.log"), "utf8").slice(-3000));

  async function expectOnly(name: string, script: string, without: string): Promise<void> {
    let seen = "";
    const probe = async () => ({ seen, reached: (seen = await list(name, script)).includes("[zookeeper]") });
    await eventually("the client to connect", probe, log);
    expect(script).toContain(without);
    expect(await list(name, script.replace(without, ""))).not.toContain("[zookeeper]");
  }

  it("admits clients with a password", async () => {
    const script = await start("login", clusterOf(docExample("authentication", "Passwords for clients")));
    await serving("exec 3<>/dev/tcp/127.0.0.1/2181; cat >&3; timeout 9 cat <&3");
    await expectOnly("login", script, "-Djava.security.auth.login.config=login.conf");
  });

  it("admits clients with a certificate", async () => {
    const script = await start("tls", clusterOf(docExample("tls", "Your own files")));
    await serving("openssl s_client -quiet -connect 127.0.0.1:2281 -cert client.pem");
    await expectOnly("tls", script, "-Dzookeeper.ssl.keyStore.location=client.pem");
  });
});
