// Mistakes that once passed in users' projects, and working projects that were once reported.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { strictFolder } from "../../../helpers/folder.ts";

const servers = (own: (id: number) => string): string =>
  `services:\n${[1, 2, 3].map((id) => `  z${id}:\n${own(id)}`).join("")}`;
const list = (suffix: string): string => [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888${suffix}`).join(" ");
const withoutIds = (root: string): string =>
  servers(
    (id) => `    image: zookeeper:3.9
    environment: { ZOO_SERVERS: "${list(";2181")}" }
    volumes: ["${root}/z${id}/data:/data", "${root}/z${id}/log:/datalog"]
`,
  );
const withoutPort = servers(
  (id) => `    image: zookeeper:3.5.1\n    environment: { ZOO_MY_ID: ${id}, ZOO_SERVERS: "${list("")}" }\n`,
);
const workload = (name: string, image: string, variable: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, image: "confluentinc/${image}:7.9.2", env: [${variable}] }] }
---
`;
const kafkaAt = (host: string): string =>
  workload("coord", "cp-zookeeper", '{ name: ZOOKEEPER_CLIENT_PORT, value: "2181" }') +
  workload("broker", "cp-kafka", `{ name: KAFKA_ZOOKEEPER_CONNECT, value: "${host}:2181" }`) +
  "apiVersion: v1\nkind: Service\nmetadata: { name: coord-client }\nspec: { selector: { app: coord }, ports: [{ port: 2181 }] }\n";
const master = (more: string): string => `services:
  store: { image: "zookeeper:3.9", network_mode: host }
  master:
    image: mesosphere/mesos-master:1.7.1
    network_mode: host
    environment: { MESOS_ZK: "zk://localhost:2181/mesos", MESOS_QUORUM: 1, ${more}`;
const agentOf = (address: string) => ({
  "etc/mesos/zk": `${address}\n`,
  "etc/mesos-slave/work_dir": "/var/lib/mesos\n",
});
const ownImage = 'FROM eclipse-temurin:8\nCMD ["/opt/zk/bin/zkServer.sh", "start-foreground"]\n';
const zooCfg = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n";

test.each<[string, Record<string, string>, string[]]>([
  [
    "an image that can't be pulled",
    {
      "compose.yaml":
        'services:\n  z: { image: "bitnami/zookeeper:3.9", environment: { ALLOW_ANONYMOUS_LOGIN: "yes" } }',
    },
    ["version-end-of-life"],
  ],
  [
    "no IDs, and directories of the project",
    { "compose.yaml": withoutIds(".") },
    ["myid-wrong", "myid-wrong", "myid-wrong"],
  ],
  ["no IDs, and directories that may be prepared", { "compose.yaml": withoutIds("/srv") }, []],
  [
    "no IDs, and a directory of the project whose name begins like the data directory's",
    { "compose.yaml": withoutIds("/srv").replaceAll("volumes: [", 'volumes: ["./tools:/d", ') },
    [],
  ],
  ["a workload's name", { "k.yaml": kafkaAt("coord") }, ["connection-string-wrong"]],
  ["a workload's full name", { "k.yaml": kafkaAt("coord.default.svc.cluster.local") }, ["connection-string-wrong"]],
  ["a Service of another manifest", { "k.yaml": kafkaAt("other") }, []],
  ["a master without a port", agentOf("10.70.0.5"), ["wrong-type"]],
  ["a master's name without a port", agentOf("master1"), ["wrong-type"]],
  ["a master with a port", agentOf("master1:5050"), []],
  ["an image of the owner's", { "compose.yaml": withoutPort, Dockerfile: ownImage }, []],
  ["the image of another program", { "compose.yaml": withoutPort, Dockerfile: "FROM node:26\n" }, ["option-required"]],
  [
    "loopback on one host",
    {
      "compose.yaml": master(`MESOS_WORK_DIR: /var/lib/m, MESOS_IP: 127.0.0.1 }
  agent:
    image: example/worker:1
    command: mesos-slave
    network_mode: host
    environment: { MESOS_MASTER: "zk://localhost:2181/mesos", MESOS_IP: 127.0.0.1, MESOS_WORK_DIR: /var/lib/a }`),
    },
    [],
  ],
  ["/var/tmp in a volume", { "compose.yaml": master("MESOS_WORK_DIR: /var/tmp/m }\n    volumes: [/var/tmp/m]") }, []],
  [
    "/var/tmp of the host",
    { "compose.yaml": master('MESOS_WORK_DIR: /var/tmp/m }\n    volumes: ["/var/tmp/m:/var/tmp/m"]') },
    ["setting-risky"],
  ],
  [
    "three lines with one mistake",
    { "zoo.cfg": zooCfg + [1, 2, 3].map((id) => `server.${id}=z${id}:2888\n`).join("") },
    ["server-line-invalid"],
  ],
  [
    "a group without braces",
    { "mesosc.json": '{ "exclude": ["(a|b).cfg"] }', "zoo.cfg": zooCfg },
    ["settings-invalid"],
  ],
])("%s", async (_, files, expected) => {
  const { results } = await mesosc(["check", ".", "--format", "json"], { folder: strictFolder(files) });
  const found: Record<string, string>[] = JSON.parse(results).diagnostics;
  expect(found.filter(({ severity }) => severity !== "information").map(({ code }) => code)).toEqual(expected);
});

test("import asks for a ZooKeeper URL whose file is missing", async () => {
  const folder = strictFolder({
    "m1/etc/default/mesos-master": "MESOS_ZK=file:///etc/mesos/url\nMESOS_QUORUM=1\nMESOS_WORK_DIR=/var/lib/mesos\n",
  });
  const { results } = await mesosc(["import", "m1", "-o", "-"], { folder });
  expect(results).toMatch(/TODO.*refers to file:\/\/\/etc\/mesos\/url, which is not among the files/);
  expect(results).not.toContain('zk = "');
});
