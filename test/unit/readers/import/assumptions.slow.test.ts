// The values that `mesosc import` has to guess or rewrite fit each other, and leave a cluster file that compiles.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { importHosts, unit, zooKeeperHost, type Files } from "./hosts.ts";

const standalone = "tickTime=2000\ndataDir=/srv/zookeeper\nclientPort=2181\n";

/** Imports the operand, and asserts that the result compiles, and has no warning other than about the original's risks. */
async function importing(files: Files, operand = "."): Promise<{ readonly folder: string; readonly text: string }> {
  const folder = temporaryFolder(files);
  await mesosc(["import", operand, "-o", "c.mesos"], { folder });
  const { results, messages } = await mesosc(["check", "c.mesos"], { folder });
  // The test's directory is temporary, so data in it is at risk.
  expect((results + messages).match(/^(?:error|warning)\[(?!\w+-single|setting-risky).*/gm)).toBeNull();
  return { folder, text: readFileSync(join(folder, "c.mesos"), "utf8") };
}

test("a lone zoo.cfg gets the operating system and the version of `init`", async () => {
  const { text } = await importing({ "zoo.cfg": standalone });
  const { results } = await mesosc(["init", "--for", "zookeeper"]);
  expect(/^ +os += (\S+)/m.exec(text)?.[1]).toBe(/^ +os += (\S+)/m.exec(results)?.[1]);
  expect(/zookeeper = (\S+)/.exec(text)?.[1]).toBe(/^ +version += (\S+)/m.exec(results)?.[1]);
});

function tarballHost(files: Files): Files {
  const command = "/opt/zookeeper/bin/zkServer.sh start-foreground /etc/zookeeper/conf/zoo.cfg";
  const all = { ...unit("zookeeper", command), "/etc/zookeeper/conf/zoo.cfg": standalone, ...files };
  return Object.fromEntries(Object.entries(all).map(([path, text]) => [`z1${path}`, text]));
}

test("the assumed operating system has a Java that accepts the JVM options", async () => {
  const { text } = await importing(tarballHost({ "/etc/zookeeper/conf/java.env": "JVMFLAGS=-XX:+UseParNewGC\n" }));
  expect(text).toContain("UseParNewGC");
  expect(text).not.toMatch(/os += debian12/);
});

test("a different Java is assumed if the default can't run the assumed version", async () => {
  const { text } = await importing(tarballHost({ "/etc/os-release": 'ID=debian\nVERSION_ID="8"\n' }));
  expect(text).toContain("TODO: Which Java runs zookeeper?");
  expect(text).toMatch(/jvm +\{ version = 8 \}/);
});

test("the assumed version runs on the host's Java", async () => {
  const { text } = await importing(tarballHost({ "/mesosc/java-version": "1.6.0_45\n" }));
  expect(text).toMatch(/zookeeper = 3\.[45]\./);
});

const compose = (source: string): Files => ({
  "app/compose.yaml": `services:\n  zk:\n    image: zookeeper:3.8.4\n    volumes: ["${source}:/data"]\n`,
});

test.each([
  ["./data", "app/data", "app"],
  ["../data", "data", "app/compose.yaml"],
  ["$PWD/a/b", "app/a/b", "."],
])("the volume %s is relative to the Compose file", async (source, path, operand) => {
  const { folder, text } = await importing(compose(source), operand);
  expect(text).toContain(`= "${join(folder, path)}"`);
  expect(text).toMatch(/^# TODO: Which dataDir .* starts without its data/m);
  // The directory is only assumed, so correcting it doesn't move the data.
  writeCluster(join(folder, "c.mesos"), text.replaceAll(join(folder, path), "/big/zk"));
  expect((await mesosc(["plan", "c.mesos"], { folder })).results).not.toContain("/big/zk");
});

test.each(["data", "~/data"])("the data in the volume %s has to be located or copied", async (source) => {
  const { text } = await importing(compose(source), "app");
  expect(text).toMatch(/^# TODO: Which dataDir .* or copy the data/m);
});

test("a single node's name is no reference in a path, a user or a JVM option", async () => {
  const { text } = await importHosts({
    zookeeper: {
      ...zooKeeperHost("dataLogDir=/srv/zookeeper"),
      "/etc/zookeeper/conf/java.env": "JVMFLAGS=-Dzookeeper.log.file=zookeeper.log\n",
    },
  });
  expect(text).toContain("/srv/zookeeper");
  expect(text).not.toContain("${node.");
});

test("a node's name is a reference only where other nodes have the same value", async () => {
  const servers = "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=log:2888:3888";
  const host = (id: number, path: string): Files => zooKeeperHost(`${servers}\ndataLogDir=${path}`, { id });
  const { text } = await importHosts({ a: host(1, "/zk/a"), b: host(2, "/zk/b"), log: host(3, "/var/log/zk") });
  expect(text).toContain('"/zk/${node.name}"');
  expect(text).toContain('"/var/log/zk"');
});

test("host names lose their trailing dot, without a change in the plan", async () => {
  const hosts = [1, 2, 3].map((id) => `zk${id}.example.com.`);
  const servers = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888\n`).join("");
  const zk = `zk://${hosts.map((host) => `${host}:2181`).join()}/mesos`;
  const files = [1, 2, 3].flatMap((id) =>
    Object.entries({
      ...zooKeeperHost(`initLimit=10\nsyncLimit=5\n${servers}`, { id }),
      ...unit("mesos-master", `/usr/sbin/mesos-master --zk=${zk} --quorum=2 --work_dir=/srv/m --ip=10.0.0.${id}`),
    }).map(([path, text]) => [`z${id}${path}`, text] as const),
  );
  const { folder, text } = await importing(Object.fromEntries(files));
  expect(text).toContain('at "zk1.example.com"');
  expect(text).toContain("can't end with a dot");
  const { results } = await mesosc(["plan", "c.mesos", "--format", "json"], { folder });
  expect(results).not.toMatch(/"(?:server\.\d|zk)"/);
});

test("another import of named masters forgets the last deployment", async () => {
  const master = unit("mesos-master", "/usr/sbin/mesos-master --cluster=prod --work_dir=/srv/m --ip=10.0.0.1");
  const folder = temporaryFolder(Object.fromEntries(Object.entries(master).map(([path, text]) => [`m1${path}`, text])));
  const state = join(folder, "out.deployed");
  await mesosc(["import", "m1", "-o", "a.mesos"], { folder });
  const first = readFileSync(state, "utf8");
  expect(first).toContain('"cluster":"prod"');
  writeFileSync(state, first.replace("{", '{"seen":"abc",'));
  await mesosc(["import", "m1", "-o", "b.mesos"], { folder });
  expect(readFileSync(state, "utf8")).toBe(first);
});
