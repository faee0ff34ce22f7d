// Tests that a loopback name identifies only the host on which it is written, and that import names the hosts that it wasn't given.
import { expect, test } from "vitest";
import type { ImportResult } from "../../../../src/readers/import/import-cluster.ts";
import { importHosts, unit, zooKeeperHost, type Files } from "./hosts.ts";

const packages = { "/mesosc/packages": "mesos 1.11.0-2.0.1\nmarathon 1.8.222\n" };
const master = (zk: string, quorum = 1): Files => ({
  ...packages,
  ...unit("mesos-master", `/usr/sbin/mesos-master --work_dir=/var/lib/mesos ${zk && `--zk=${zk} --quorum=${quorum}`}`),
});
const agent = (masters: string): Files => ({
  ...packages,
  ...unit("mesos-slave", `/usr/sbin/mesos-slave --work_dir=/var/lib/mesos --master=${masters}`),
});
const marathon = (zk: string): Files => ({
  ...packages,
  ...unit("marathon", `/usr/share/marathon/bin/marathon --master ${zk}/mesos --zk ${zk}/marathon`),
});

const hostsFile = { "/etc/hosts": "127.0.0.1 localhost zk\n127.0.1.1 ubuntu\n" };
const loopback = ["localhost", "LOCALHOST", "127.0.0.1", "127.0.1.1", "0.0.0.0", "zk", "ubuntu"];

function membersOf({ cluster }: ImportResult): readonly string[] {
  return cluster.roles.map(({ kind, members }) => `${kind} ${members.map(({ node }) => node.name).join()}`);
}

test.each(loopback)("three single-host clusters at %s aren't merged", async (host) => {
  const zk = `zk://${host}:2181`;
  const server = zooKeeperHost(`server.1=${host}:2888:3888`);
  const files = { ...hostsFile, ...server, ...master(`${zk}/mesos`), ...agent(`${zk}/mesos`), ...marathon(zk) };
  const imported = await importHosts({ a: files, b: files, c: files });
  expect(membersOf(imported)).toEqual(["ensemble a", "masters a", "agents a", "framework a"]);
  expect(imported.questions[0]).toMatch(/3 independent clusters.* on a\. .*: b; c\.$/);
  expect(imported.otherMembers).toEqual([]);
});

test.each([...loopback, "[::1]"])("standalone servers at %s are separate ensembles", async (host) => {
  const files = { ...hostsFile, ...zooKeeperHost(`server.1=${host}:2888:3888`) };
  expect(membersOf(await importHosts({ a: files, b: files }))).toEqual(["ensemble a", "ensemble b"]);
});

test("frameworks that store their state on their own hosts are separate", async () => {
  const files = { ...zooKeeperHost(""), ...marathon("zk://localhost:2181") };
  const roles = membersOf(await importHosts({ a: files, b: files }));
  expect(roles).toEqual(["ensemble a", "ensemble b", "framework a", "framework b"]);
});

test("masters without ZooKeeper are separate, and keep running without it", async () => {
  const imported = await importHosts({ a: master(""), b: master(""), x: agent("a:5050"), y: agent("b:5050") });
  expect(membersOf(imported)).toEqual(["masters a", "agents x"]);
  expect(imported.questions[0]).toMatch(/: b, y\.$/);
  expect(imported.comparison?.flatMap(({ differences }) => differences)).toEqual([]);
});

const servers = "initLimit=5\nsyncLimit=2\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888";
const member = (id: number, files: Files): Files => ({ ...zooKeeperHost(servers, { id }), ...files });

test("masters that each use their own server of one ensemble are one cluster", async () => {
  const files = master("zk://localhost:2181/mesos");
  const imported = await importHosts({ a: member(1, files), b: member(2, files), c: member(3, files) });
  expect(membersOf(imported)).toEqual(["ensemble a,b,c", "masters a,b,c"]);
});

test("clusters that share an ensemble are separated by their paths", async () => {
  const [one, two] = [master("zk://a:2181/one"), master("zk://a:2181/two")];
  const imported = await importHosts({ a: member(1, two), b: member(2, one), c: member(3, one) });
  expect(membersOf(imported)).toEqual(["ensemble a,b,c", "masters b,c"]);
});

test("a master that can't reach its quorum alone is not a cluster", async () => {
  const [right, wrong] = [master("zk://a:2181/mesos", 2), master("zk://a:2181/typo", 2)];
  const imported = await importHosts({ a: member(1, right), b: member(2, right), c: member(3, wrong) });
  expect(membersOf(imported)).toEqual(["ensemble a,b,c", "masters a,b,c"]);
});

test("other members come from server lines, ZooKeeper URLs and the addresses of masters", async () => {
  const { otherMembers } = await importHosts({
    a: member(1, {}),
    x: agent("zk://user:secret@zk1.example.com:2181,localhost:2181/mesos"),
    y: agent("10.0.0.7:5050"),
  });
  expect(otherMembers).toEqual(["10.0.0.7", "b", "c", "zk1.example.com"]);
});
