// The samples that ZooKeeper, Kafka, Solr and NiFi ship get no warning until somebody edits or uses them.
import { expect, test } from "vitest";
import { checkFiles, problemsIn, withoutSyncNotice, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

const limits = "tickTime=2000\ninitLimit=10\nsyncLimit=5\n";
const temporary = "dataDir=/tmp/zookeeper\nclientPort=2181\n";
const kafkaPath = "kafka/config/zookeeper.properties";
const kafka = { [kafkaPath]: `${temporary}maxClientCnxns=0\n` };
const solr = { "home/zoo.cfg": limits, "home/solr.xml": "<solr/>\n" };
const nifiPath = "nifi/zookeeper.properties";
const nifi = (dataDir: string, starts: string): Files => ({
  [nifiPath]: `${limits}dataDir=./state/${dataDir}\nserver.1=\n`,
  "nifi/nifi.properties": `nifi.state.management.embedded.zookeeper.start=${starts}\n`,
});
const ensemble = { "ensemble/zoo.cfg": zooCfg(), ...withoutSyncNotice };

test.each<[string, Files]>([
  [kafkaPath, kafka],
  ["confluent/etc/kafka/zookeeper.properties", { "confluent/etc/kafka/zookeeper.properties": temporary }],
  ["zk/conf/zoo_sample.cfg", { "zk/conf/zoo_sample.cfg": limits + temporary }],
  ["home/zoo.cfg", solr],
  [nifiPath, nifi("edited", "false")],
  [nifiPath, nifi("zookeeper", "{{ embedded }}")],
])("%s has no problems, and is skipped beside a configuration", async (path, files) => {
  expect(await problemsIn(files)).toEqual([]);
  expect(await problemsIn(files, [path])).toEqual([]);
  expect(await checkFiles({ ...files, ...ensemble })).toMatchObject({
    diagnostics: [],
    skipped: [{ file: path, reason: "sample" }],
  });
});

const unit = "[Service]\nExecStart=/opt/kafka/bin/zookeeper-server-start.sh /opt/kafka/config/zookeeper.properties\n";
const risky = (path: string): readonly string[] => [`warning setting-risky ${path}:1`];

test.each<[string, Files, readonly string[]]>([
  ["an edited sample", { [kafkaPath]: temporary.replace("2181", "2182") }, risky(kafkaPath)],
  ["temporary data in an edited zoo_sample.cfg", { "zk/zoo_sample.cfg": temporary }, []],
  [
    "a mistake in zoo_sample.cfg",
    { "zk/zoo_sample.cfg": `${temporary}tickTime=soon\n` },
    ["error wrong-type zk/zoo_sample.cfg:3"],
  ],
  ["a sample that was copied to zoo.cfg", { "zk/zoo.cfg": temporary + limits }, risky("zk/zoo.cfg")],
  ["a sample that a unit uses", { ...kafka, "units/zookeeper.service": unit }, risky(kafkaPath)],
  ["a sample with its product's unit", { ...kafka, "product/lib/systemd/system/zookeeper.service": unit }, []],
  ["a sample that an image uses", { ...kafka, Dockerfile: `FROM kafka\nCOPY ${kafkaPath} /etc/\n` }, risky(kafkaPath)],
  ["a sample that NiFi uses", nifi("zookeeper", "true"), [`error server-line-invalid ${nifiPath}:5`]],
  [
    "Solr's edited file",
    { ...solr, "home/zoo.cfg": `${limits}maxClientCnxns=many\n` },
    ["error wrong-type home/zoo.cfg:4"],
  ],
  ["the same settings without Solr, which another program may complete", { "home/zoo.cfg": limits }, []],
])("%s", async (_, files, expected) => {
  expect(await problemsIn({ ...files, ...ensemble })).toEqual(expected);
});
