// Tests which unread files the report mentions.
import { expect, test } from "vitest";
import { importHosts, zooKeeperHost } from "./hosts.ts";

async function reported(path: string, content: string): Promise<readonly string[]> {
  const { skipped } = await importHosts({ z1: { ...zooKeeperHost(""), [path]: content } });
  return skipped.map((each) => each.path);
}

const settings = "tickTime=2000\ndataDir=/tmp/zookeeper\n";

test.each([
  ["/etc/zookeeper/conf/zoo_sample.cfg", settings],
  ["/etc/zookeeper/conf/zoo.cfg.dpkg-dist", settings],
  ["/etc/zookeeper/conf/zoo.cfg.rpmnew", settings],
  ["/etc/zookeeper/conf/zoo.cfg~", settings],
  ["/etc/zookeeper/conf.dist/zoo.cfg", settings],
  ["/etc/zookeeper/conf_example/log4j.properties", "log4j.rootLogger=INFO, CONSOLE\n"],
  ["/etc/zookeeper/conf/configuration.xsl", "<xsl/>\n"],
  ["/etc/zookeeper/conf/notes", "# Nothing is set here.\n"],
  ["/etc/zookeeper/zooinspector/defaultConnectionSettings.cfg", "hosts=localhost\ntimeout=5000\n"],
  ["/etc/kafka/server.properties", "broker.id=0\nlog.dirs=/var/lib/kafka\n"],
])("%s isn't mentioned", async (path, content) => {
  expect(await reported(path, content)).toEqual([]);
});

test.each([
  ["/etc/zookeeper/conf/second.cfg", settings, "/etc/zookeeper/conf/second.cfg"],
  ["/etc/zookeeper/conf/jaas.conf", "Server {};\n", "/etc/zookeeper/conf/jaas.conf"],
  ["/etc/mesos-dns/config.json", '{ "zk": "zk://z1:2181/mesos" }\n', "/etc/mesos-dns"],
  ["/etc/m3s/m3s.env", "MESOS_MASTER=z1:5050\n", "/etc/m3s"],
  ["/etc/mesos-compose/mesos-compose.env", "MESOS_MASTER=z1:5050\n", "/etc/mesos-compose"],
])("%s is mentioned", async (path, content, shown) => {
  expect(await reported(path, content)).toEqual([shown]);
});
