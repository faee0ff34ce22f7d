// Import chooses a packaging only if it fits exactly, and otherwise describes the installation that runs.
import { describe, expect, test } from "vitest";
import { storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { readNode, type NodeSource } from "../../../../src/readers/import/nodes/imported-node.ts";
import { readHosts } from "../../../../src/operations/status/hosts/read-hosts.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { importAgain } from "../../../helpers/import-again.ts";
import { targets } from "../../../helpers/init.ts";

const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
const server = `${main} /srv/zk.conf`;

interface Host {
  /** The lines that the collector writes about the process's installation. */
  readonly found?: readonly string[];
  readonly directory?: string;
  readonly environment?: string;
  readonly files?: Readonly<Record<string, string>>;
}

/** A host with one process, or none if `command` is empty. */
function hostWith(command: string, { found = [], directory = "/", environment = "", files }: Host = {}): NodeSource {
  const process = {
    "/mesosc/processes/7": command.replaceAll(" ", "\0"),
    "/mesosc/environments/7": `HOME=/ ${environment}`.replaceAll(" ", "\0"),
    "/mesosc/installations/7": found.join("\n"),
    "/mesosc/folders": `7 ${directory}\n`,
  };
  const all = {
    "/etc/os-release": "ID=debian\nVERSION_ID=12\n",
    "/srv/zk.conf": "dataDir=/srv/data\nclientPort=2181\n",
    ...(command === "" ? {} : process),
    ...files,
  };
  return {
    name: "z1",
    files: storeOf(Object.entries(all).map(([path, content]) => ({ kind: "file", path, content }))),
  };
}

function daemonOf(command: string, host?: Host) {
  const [daemon, ...others] = readNode(hostWith(command, host), targets).daemons;
  if (daemon === undefined || others.length > 0) throw new Error("expected one daemon");
  return daemon;
}

const imported = (command: string, host?: Host) => importCluster([hostWith(command, host)], { name: "c", targets });

function unit(name: string, command: string): Record<string, string> {
  return {
    [`/etc/systemd/system/${name}.service`]: `[Service]\nExecStart=${command}\n`,
    [`/etc/systemd/system/multi-user.target.wants/${name}.service`]: "",
  };
}

describe("the packaging", () => {
  const tarball = "/opt/zk/bin/../lib/zookeeper-3.8.4.jar:/opt/zk/bin/../conf:";
  const debian = "/usr/share/java/zookeeper.jar";
  const [zkServer, ofDebian] = ["/opt/zk/bin/zkServer.sh", "/usr/share/zookeeper/bin/zkServer.sh"];
  const kafka = "/opt/kafka/bin/zookeeper-server-start.sh";
  const marathon = "mesosphere.marathon.Main --master zk://z:2181/mesos";

  test.each([
    ["tarball", `java -cp ${tarball} ${server}`, zkServer],
    ["debian", `java -cp ${debian} ${server}`, ofDebian],
    ["kafka", `java -cp /opt/kafka/bin/../libs/zookeeper-3.5.9.jar ${server}`, kafka],
    ["tarball", `java -cp /opt/marathon/lib/a.jar ${marathon}`, "/opt/marathon/bin/marathon"],
  ])("is %s for %s only if %s exists", (packaging, command, script) => {
    expect(daemonOf(command, { found: [`script ${script}`] }).packaging).toBe(packaging);
    expect(daemonOf(command).packaging).toBe("custom");
  });

  test.each([
    `java -cp /opt/apache-pulsar-2.8.1/lib/* ${server}`,
    `java -cp /opt/pulsar/lib/* org.apache.pulsar.zookeeper.ZooKeeperStarter /srv/zk.conf`,
    `java -cp ${tarball}/usr/share/zookeeper/* ${server}`,
    `java -cp /opt/zk/lib/* ${server}`,
    `java -cp ${debian}:/opt/auth.jar ${server}`,
    `java -cp ${debian} org.apache.zookeeper.server.ZooKeeperServerMain /srv/zk.conf`,
    "java -jar /srv/zookeeper-3.4.14.jar /srv/zk.conf",
    "java -jar /srv/marathon-assembly-1.4.13.jar --master zk://z:2181/mesos",
    "java -cp /srv/chronos-2.4.0.jar org.apache.mesos.chronos.scheduler.Main --master zk://z:2181/mesos",
    "/data/bin/mesos-master --work_dir=/data",
    "/data/mesos-slave --master=zk://z:2181/mesos",
  ])("is custom for %s, whatever else is installed", (command) => {
    const found = [zkServer, ofDebian, kafka, "/usr/bin/chronos"].map((path) => `script ${path}`);
    expect(daemonOf(command, { found })).toMatchObject({ packaging: "custom", fitsExactly: true });
  });

  test("follows the process if its service would start a different installation", () => {
    const files = unit("zookeeper", `${zkServer} start-foreground /srv/zk.conf`);
    expect(daemonOf(`java -cp ${tarball} ${server}`, { files })).toMatchObject({ packaging: "tarball" });
    expect(daemonOf(`java -cp /opt/cdh/* ${server}`, { files })).toMatchObject({ packaging: "custom" });
  });

  test.each(["zkServer.sh start-foreground /srv/zk.conf", `/usr/bin/java ${server}`])(
    "is a question if no process explains %s",
    async (command) => {
      const { text } = await imported("", { files: unit("zk", command) });
      expect(text).toContain("# TODO: How is ZooKeeper installed on z1?");
    },
  );
});

describe("a custom installation", () => {
  test.each([
    [`java -cp conf::./lib/*:conf ${server}`, {}],
    [`java --class-path=conf:.:lib/* ${server}`, {}],
    [`java -cp old -classpath conf:.:lib/* ${server}`, { environment: "CLASSPATH=old" }],
    [`java ${server}`, { environment: "CLASSPATH=conf:.:lib/*" }],
    ["java @args /srv/zk.conf", { files: { "/opt/p/args": `# comment\n-cp "conf:.:\\\n  lib/*"\n${main}\n` } }],
  ])("has the class path of %s", (command, host) => {
    const { launch, environment, jvm } = daemonOf(command, { directory: "/opt/p", ...host });
    expect(launch).toMatchObject({ classpath: "/opt/p/conf:/opt/p:/opt/p/lib/*", working_directory: "/opt/p" });
    expect([...environment.keys(), ...jvm]).toEqual([]);
  });

  test("keeps every JVM option in order, including properties that its version lacks", () => {
    const options =
      "-server -Dzookeeper.datadir.autocreate=false --add-opens a --add-opens b -Dlog4j.configuration=log4j.properties";
    const { jvm } = daemonOf(`java ${options} -cp /opt/zookeeper-3.4.5-cdh5.16.2.jar ${server}`);
    expect(jvm.join(" ")).toBe(options);
  });

  test.each([
    ["/opt/jdk/bin/java", "/opt/jdk-8/bin/java", "/opt/jdk"],
    ["java", "/opt/jdk-8/jre/bin/java", "/opt/jdk-8/jre"],
    ["java", "/usr/lib/jvm/17/bin/java", undefined],
    ["/usr/bin/java", "/usr/lib/jvm/17/bin/java", undefined],
  ])("that runs %s from %s has the Java home %s", (java, executable, home) => {
    const found = [`executable ${executable}`, "default-java /usr/lib/jvm/17/bin/java"];
    const { environment } = daemonOf(`${java} -cp /a/* ${server}`, { found, environment: "JAVA_HOME=/opt/unused" });
    expect(environment.get("JAVA_HOME")).toBe(home);
  });

  test("with positional arguments gets the equivalent options", () => {
    const { options, missing } = daemonOf(`java -cp /a/* ${main} 2182 data`, { directory: "/srv" });
    const values = Object.fromEntries([...options].map(([name, { text }]) => [name, text]));
    expect([values, missing]).toEqual([{ clientPort: "2182", dataDir: "/srv/data", maxClientCnxns: "0" }, []]);
  });

  test("doesn't start in a per-start directory, and asks about the files there", async () => {
    const directory = "/run/cloudera-scm-agent/process/42-zookeeper-server";
    const { text } = await imported(`java -cp ${directory}:/opt/cdh/* ${server}`, { directory });
    expect(text).toContain(`Its command refers to ${directory}, which a reboot can delete.`);
    expect(text).not.toMatch(/working_directory|config_file/);
  });

  test.each([
    ["java -cp /a/* org.apache.hadoop.hbase.zookeeper.HQuorumPeer start", "hbase-site.xml"],
    ["java -jar /a/zookeeper-3.4.14-fatjar.jar server /srv/zk.conf", "arguments other than a configuration file"],
  ])("can't describe %s", (command, reason) => {
    const { daemons, unread } = readNode(hostWith(command), targets);
    expect(daemons).toEqual([]);
    expect(unread.map((each) => each.reason).join("\n")).toContain(reason);
  });
});

describe("the version", () => {
  const files = { "/mesosc/packages": "zookeeper 3.8.0-11\n" };

  test.each([
    ["/a/*", ["version 3.6.3--6401e4a"], "3.6.3"],
    ["/a/*", ["library /a/org.apache.pulsar-pulsar-zookeeper-2.8.1.jar", "library /a/zookeeper-3.6.3.jar"], "3.6.3"],
    ["/a/*", ["library /a/org.apache.zookeeper-zookeeper-3.5.9.jar"], "3.5.9"],
    ["/a/zookeeper-3.4.5-cdh5.16.2.jar", [], "3.4.5"],
    ["/a/zookeeper-3.4.6.2.6.5.0-292.jar", [], "3.4.6"],
    ["/opt/apache-zookeeper-3.8.4-bin/lib/*", [], "3.8.4"],
    ["/opt/apache-pulsar-2.8.1/lib/*", [], undefined],
  ])("of %s with %j is %s, not that of an unused package", (classpath, found, version) => {
    const daemon = daemonOf(`java -cp ${classpath} ${server}`, { found, files });
    expect([daemon.version, daemon.unknownVersion]).toEqual([version, undefined]);
  });
});

test.each(["debian12", "debian7", "ubuntu14.04"])("custom installations on %s import unchanged", async (os) => {
  const { checked } = analysisOf(`cluster c { os = ${os}  cgroups = v1  packaging = custom }
    node m1 at 10.0.0.1
    ensemble main on m1 {
      user = zk
      jvm { home = "/opt/jdk"  classpath = ["lib/*"]  main_class = org.example.Main  options = ["-Da=it's $x y"] }
      service { working_directory = "/opt/a b"  config_file = "/opt/zk/conf/zk.conf" }
    }
    masters on m1 { service { executable = "/data/mesos-master" } }
    agents on m1 { service { executable = "/data/mesos-slave" } }
    framework marathon on m1 { jvm { jar = "/srv/m.jar" } }
    framework chronos on m1 { zk_path = "/chronos"  jvm { classpath = ["/srv/c.jar"] } }`);
  if (checked === undefined) throw new Error("the cluster has errors");
  const { comparison, text, skipped } = await importAgain(checked);
  expect(
    comparison?.map(({ differences }) => differences),
    text,
  ).toEqual([[], [], [], [], []]);
  expect(skipped).toEqual([]);
  expect(text.match(/packaging += custom/g)).toHaveLength(5);
  expect(text).toMatch(/config_file += "\/opt\/zk\/conf\/zk.conf"/);
});

test("a secret in a custom start script stays out of the imported cluster file", async () => {
  const { checked } = analysisOf(
    `cluster c { os = debian12 }
    node m1 at 10.0.0.1
    ensemble main on m1 { packaging = custom  jvm { jar = "/a.jar" }  environment { A = secret("env:S") } }`,
    { environment: { S: "hunter2" } },
  );
  if (checked === undefined) throw new Error("the cluster has errors");
  expect((await importAgain(checked)).text).toMatch(/A = secret\(/);
});

describe("ClusterD, whose daemons report 1.11.0 in every release,", () => {
  const master = "/usr/sbin/mesos-master --work_dir=/var/lib/mesos";
  const found = ["version 1.11.0"];

  test.each([
    ["1.11.0-0.9.0.debian12", "1.11.0-0.9.0"],
    ["1.10.0-2.0.1.debian9", "1.11.0"],
  ])("with the package %s is imported as %s", (installed, version) => {
    expect(daemonOf(master, { found, files: { "/mesosc/packages": `mesos ${installed}\n` } }).version).toBe(version);
  });

  test.each([
    ["1.11.0-0.9.0", undefined],
    ["1.10.0", "1.11.0"],
  ])("without a package, and declared as %s, has the version %s", async (declared, release) => {
    const text = `cluster c { os = debian12 }\nnode z1 at 10.0.0.1\nensemble main on z1\nmasters on z1 { version = ${declared} }`;
    const hosts = await readHosts(
      [hostWith(master, { found })],
      analysisOf(text).checked ?? expect.unreachable(),
      targets,
    );
    expect("record" in hosts && hosts.record.nodes[0]?.services.map((each) => each.release)).toEqual([release]);
  });
});
