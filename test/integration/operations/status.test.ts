// `mesosc status` reports the problems of a cluster of real ZooKeeper servers and simulated daemons.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { healthOnHosts } from "./local-relay.ts";
import { startCluster, type RunningCluster } from "./loopback-cluster.ts";
import { eventually, makeProcesses } from "../simulators/harness/processes.ts";
import { startZooKeeper } from "../simulators/harness/zookeeper.ts";
import { unwrapped } from "../../helpers/status-output.ts";

const isReady = !lacks("java", "zookeeper");

const clusterText = (folder: string): string => `cluster wall {
  os = debian12  packaging = tarball
  versions { zookeeper = 3.8.0  mesos = 1.11.0  marathon = 1.11.24 }
}
node m[1..3] at 127.0.89.[1..3]
node a[1..2] at 127.0.89.[11..12]
ensemble main on m* {
  packaging = debian  tickTime = 500  clientPortAddress = "\${node.address}"
  dataDir = "${folder}/out/\${node.name}/zookeeper-data"
  4lw.commands.whitelist = [srvr, conf]
}
masters on m* { zk_session_timeout = 4s  offer_timeout = 90s }
agents on a* {
  gc_delay = 2days  gc_disk_headroom = 0.50
  attributes { rack = a  zone = b }
  resources { cpus = 2  mem = 1GB  ports = [31000..32000] }
}
framework marathon on m[1..2] {
  http_address = "\${node.address}"  zk_session_timeout = 4s
  environment { MESOS_NATIVE_JAVA_LIBRARY = "/opt/mesos-1.11.0/lib/libmesos.so" }
  mesos_user = root
}
`;

describe.skipIf(!isReady)("a running cluster", () => {
  const processes = makeProcesses();
  let folder = "";
  let remove = (): void => undefined;
  let cluster: RunningCluster;
  let last = "";

  beforeAll(async () => {
    folder = temporaryFolder({}, (finished) => (remove = finished));
    writeCluster(join(folder, "wall.mesos"), clusterText(folder));
    const master = ["zookeeper", "mesos-master"];
    const services = { m1: [...master, "marathon"], m2: [...master, "marathon"], m3: master };
    cluster = await startCluster(
      processes,
      folder,
      clusterText(folder),
      { ...services, a1: ["mesos-agent"], a2: ["mesos-agent"] },
      {
        versions: { mesos: "1.11.0", marathon: "1.11.24", chronos: "3.0.2" },
        packaging: { mesos: "tarball", marathon: "tarball", chronos: "tarball" },
      },
    );
  });
  afterAll(async () => {
    await processes.stopAll();
    remove();
  });

  const status = async () => unwrapped((await mesosc(["status", "wall.mesos", "--timeout", "60"], { folder })).results);
  const expectStatus = (text: string): Promise<string> =>
    eventually(
      text,
      async () => {
        last = await status();
        return last.includes(text) ? text : undefined;
      },
      () => last,
    );

  test("is in sync, and each later change is reported", async () => {
    await expectStatus("all 10 services are in sync");
    expect(await status()).toMatch(/^a\[1\.\.2\] +mesos-agent +1\.11\.0 +2 registered +in sync$/m);
    expect(await healthOnHosts(clusterText(folder))).toMatch(
      /^ok: [^]*\n\n(.* leader m\d in sync\n){3}.* 2 registered in sync\n/,
    );

    // Drift on one host.
    const unit = join(folder, "out/a1/etc/systemd/system/mesos-agent.service");
    await cluster.stop("a1", "mesos-agent");
    expect(await status()).toMatch(/^a1 +mesos-agent +connection refused at port 5051 +wall\.mesos:6$/m);
    writeFileSync(unit, readFileSync(unit, "utf8").replace("gc_delay=2days", "gc_delay=1weeks"));
    cluster.start("a1", "mesos-agent");
    await expectStatus("gc_delay 1weeks, not 2days  wall.mesos:14\n\nNot checked: ");
    expect(await status()).toContain("\n\n1 of 10 services");

    await cluster.stop("m3", "zookeeper");
    expect(await status()).toMatch(/^m3 +zookeeper +connection refused at port 2181/m);
    await cluster.stop("m2", "zookeeper");
    await expectStatus("it is not serving clients: it is starting or has no quorum");
    // A server that is losing its quorum closes its connections, so its state can be unknown at first.
    await expect
      .poll(() => healthOnHosts(clusterText(folder)), { timeout: 60_000 })
      .toContain("zookeeper 3.8.0 2 down, 1 unhealthy");
  });
});

test.skipIf(!isReady)("a leader that serves no clients is still reported as the leader", async () => {
  const processes = makeProcesses();
  const folder = temporaryFolder({});
  onTestFinished(() => processes.stopAll());
  const text = `cluster c { os = debian12  versions { zookeeper = 3.8.0 } }
node z[1..3] at 127.0.87.[1..3]
ensemble main on z* {
  tickTime = 500  clientPortAddress = "\${node.address}"  dataDir = "${folder}/out/\${node.name}/zookeeper-data"
  4lw.commands.whitelist = [srvr, conf]  leaderServes = no
}
`;
  writeCluster(join(folder, "c.mesos"), text);
  const cluster = await startCluster(
    processes,
    folder,
    text,
    { z1: ["zookeeper"], z2: ["zookeeper"], z3: ["zookeeper"] },
    {
      versions: { mesos: "1.11.0", marathon: "1.11.24", chronos: "3.0.2" },
      packaging: { mesos: "tarball", marathon: "tarball", chronos: "tarball" },
    },
  );
  let results = "";
  const expectStatus = async (expected: RegExp): Promise<void> => {
    await eventually(
      String(expected),
      async () => {
        results = unwrapped((await mesosc(["status", "c.mesos"], { folder })).results);
        return expected.test(results) || undefined;
      },
      () => results,
    );
    expect(results).toMatch(expected);
  };
  await expectStatus(
    /^ok: .* tolerates 1 failure\n\nz\[1\.\.3\] +zookeeper +3\.8\.0 +leader z\d +in sync \(not all settings reported\)\n\nNot checked: watches[^]*\n\nall 3 services are in sync/,
  );
  // Without a quorum, there is no leader.
  await cluster.stop("z1", "zookeeper");
  await cluster.stop("z2", "zookeeper");
  await expectStatus(/^z3 +zookeeper +it is not serving clients: it is the leader, is starting, or has no quorum /m);
});

test.skipIf(!isReady || lacks("openssl"))("a TLS server whose key store is only a path is unknown", async () => {
  const processes = makeProcesses();
  onTestFinished(() => processes.stopAll());
  const folder = temporaryFolder({});
  const [key, certificate, store] = [join(folder, "key"), join(folder, "ca.pem"), join(folder, "store.pem")];
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=z1 -addext subjectAltName=IP:127.0.86.1,IP:127.0.0.1`;
  run("openssl", [...request.split(" "), "-keyout", key, "-out", certificate]);
  writeFileSync(store, readFileSync(key, "utf8") + readFileSync(certificate, "utf8"));
  const settings = {
    secureClientPort: "2281",
    secureClientPortAddress: "127.0.86.1",
    dataDir: folder,
    serverCnxnFactory: "org.apache.zookeeper.server.NettyServerCnxnFactory",
    "ssl.trustStore.location": certificate,
    "ssl.keyStore.location": store,
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(join(folder, "zoo.cfg"), `${lines.join("")}admin.enableServer=false\n`);
  startZooKeeper(processes, join(folder, "zoo.cfg"));
  const statusWith = async (keyStore: string) => {
    const text = `cluster c { os = debian12 }
node z1 at 127.0.86.1
ensemble main on z1 {
  clientPort = 0  secureClientPort = 2281  serverCnxnFactory = ${settings.serverCnxnFactory}
  ssl.trustStore.location = "/etc/zookeeper/ca.pem"  ssl.keyStore.location = ${keyStore}
}`;
    writeCluster(join(folder, "c.mesos"), text);
    return mesosc(["status", "c.mesos", "--timeout", "60"], { folder });
  };
  let last = "";
  await eventually(
    "a healthy server",
    async () => {
      const { results, messages } = await statusWith('secret("file:store.pem")');
      last = results + messages;
      if (messages.includes("error[")) throw new Error(messages);
      return /3\.8\.\d+ +leader/.test(results) || undefined;
    },
    () => last,
  );
  const { results, exitCode } = await statusWith('"/etc/zookeeper/store.pem"');
  expect(unwrapped(results)).toMatch(/unknown: .*if it requires a client certificate, load its PEM key store/);
  expect(results).toContain("1 of 1 service unknown");
  expect(exitCode).toBe(1);
});

/** A network that drops all packets to 10.9.9.2. */
const cutOff = `ip link set lo up && ip link add v0 type veth peer name v1 && ip address add 10.9.9.1/24 dev v0 &&
ip link set v0 up && ip link set v1 up && ip neighbour replace 10.9.9.2 lladdr 02:00:00:00:00:02 dev v0 nud permanent &&
exec "$@"`;

test.skipIf(lacks("namespaces", "iproute2"))("an unreachable host is reported quickly", () => {
  const folder = temporaryFolder({
    "c.mesos": "cluster c { os = debian12 }\nnode z1 at 10.9.9.2\nensemble main on z1\n",
  });
  const command = join(import.meta.dirname, "../../../dist/mesosc.js");
  const words = ["--net", "bash", "-c", cutOff, "bash", process.execPath, command, "status", join(folder, "c.mesos")];
  expect(run("unshare", words).stdout).toContain("z1  zookeeper  unknown: no connection within 0.7 s at port 2181");
});

test.skipIf(lacks("util-linux"))("--watch redraws a terminal", async () => {
  const folder = temporaryFolder({
    "c.mesos": "cluster c { os = debian12 }\nnode z1 at 127.9.3.1\nensemble main on z1\n",
  });
  const command = join(import.meta.dirname, "../../../dist/mesosc.js");
  const watch = `exec "${process.execPath}" "${command}" status "${join(folder, "c.mesos")}" --watch`;
  const processes = makeProcesses();
  onTestFinished(() => processes.stopAll());
  const terminal = processes.start(["script", "--quiet", "--command", watch, "/dev/null"]);
  // The last screen may be incomplete.
  const screens = () => terminal.output().split("\u001B[H\u001B[J").slice(1, -1);
  await expect.poll(() => screens().length).toBeGreaterThan(1);
  for (const screen of screens()) expect(screen).toContain("z1  zookeeper  connection refused at port 2181");
});
