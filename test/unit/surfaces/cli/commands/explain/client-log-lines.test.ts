// `explain` recognizes the messages of ZooKeeper's clients.
import { expect, test } from "vitest";
import { codes } from "../../../../../../src/surfaces/explain/codes.generated.ts";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";
import { messagesLike } from "../../../../../../src/surfaces/cli/commands/explain/log-messages.ts";
import { mesosc } from "../../../../../helpers/cli.ts";

const explain = async (line: string): Promise<string> => (await mesosc(["explain", line])).results.replace(/\s+/g, " ");
const loss = "org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /a";

test.each([
  [
    "org.apache.solr.common.cloud.ZooKeeperException: A chroot was specified in ZkHost but the znode doesn't exist. z1:2181/solr",
    /^Solr:.*ZK_CREATE_CHROOT/,
  ],
  [
    "org.apache.solr.common.SolrException: java.util.concurrent.TimeoutException: Could not connect to ZooKeeper z1:2181 within 30000 ms",
    /^Solr:.*--for solr/,
  ],
  [
    "Code: 33. DB::Exception: Cannot read all data. Bytes read: 0. Bytes expected: 4: while receiving handshake from ZooKeeper. (CANNOT_READ_ALL_DATA)",
    /^ClickHouse:.*<secure>1/,
  ],
  ["Coordination::Exception: Unexpected handshake length received: 352518400 (Marshalling error)", /TLS alert/],
  ["Coordination::Exception: Unexpected handshake length received: 37 (Marshalling error)", /ZooKeeper 3\.9/],
  [
    "java.lang.IllegalStateException: Invalid host:port pair entry '[2001:db8::1]:2181' in nifi.properties nifi.zookeeper.connect.string' property",
    /^NiFi:.*IPv6/,
  ],
  [
    "org.apache.zookeeper.KeeperException$UnimplementedException: KeeperErrorCode = Unimplemented for /nifi/leaders/Primary Node",
    /^NiFi:.*3\.5/,
  ],
  [
    "ERROR Error while creating ephemeral at /brokers/ids/1, node already exists and owner '7' does not match current session '8' (kafka.zk.KafkaZkClient$CheckedEphemeral)",
    /^Kafka:.*broker\.id/,
  ],
  ["ERROR: Can't get master address from ZooKeeper; znode data == null", /^HBase:/],
  ["org.apache.curator.CuratorConnectionLossException: KeeperErrorCode = ConnectionLoss", /Possible cause 6/],
  [
    "INFO Socket error occurred: localhost/127.0.0.1:2181: Connection refused (org.apache.zookeeper.ClientCnxn)",
    /nothing listening/,
  ],
  ["Socket error occurred: zk1/10.0.0.1:2181: No route to host", /can't reach the server/],
  ["java.net.SocketException: Protocol family unavailable", /preferIPv4Stack/],
  ["Container 'a' for executor 'b' failed to start: Failed to chown work directory", /switch_user = false/],
  ["Failed to chown directory to 'root': Operation not permitted", /agent-unprivileged/],
])("%s", async (line, page) => {
  expect(await explain(line)).toMatch(page);
});

test.each([
  ["java.io.IOException: Packet len 352518400 is out of range!", "uses TLS"],
  ["java.io.IOException: Packet len 5000000 is out of range!", "jute.maxbuffer"],
  ["java.net.ConnectException: Connection refused", "can't reach the server"],
])("a lost connection after %s isn't blamed on the quorum", async (before, cause) => {
  const page = await explain(`${before}\n${loss}`);
  expect(page).toContain(cause);
  expect(page).not.toContain("quorum");
});

test("every client message finds itself, and has a remedy and known codes", () => {
  const { daemons, clients } = linkedBuiltinTargets();
  for (const facts of [...clients.values()].flatMap(({ messages = [] }) => messages)) {
    const line = `com.example.Client: ${facts.text.replaceAll("…", "x")} ${facts.clues?.[0] ?? ""}`;
    expect(messagesLike(line, daemons.values(), clients.values()).map((each) => each.facts)).toContain(facts);
    expect(facts.help, facts.text).toBeDefined();
    for (const code of facts.codes ?? []) expect(codes.has(code), code).toBe(true);
  }
});
