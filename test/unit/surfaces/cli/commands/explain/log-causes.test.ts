// `explain` separates the causes of a log message, and shows each caution of an option with its condition.
import { expect, test } from "vitest";
import { listOf, type Conditional } from "../../../../../../src/compiler/catalog/condition.ts";
import { describeOption } from "../../../../../../src/surfaces/explain/describe-option.ts";
import { linkedBuiltinTargets } from "../../../../../../src/compiler/workspace/workspace.ts";
import { messagesLike } from "../../../../../../src/surfaces/cli/commands/explain/log-messages.ts";
import { mesosc } from "../../../../../helpers/cli.ts";

const daemons = [...linkedBuiltinTargets().daemons.values()];
const explain = async (...words: string[]): Promise<string> =>
  (await mesosc(["explain", ...words])).results.replace(/\s+/g, " ");

const following = (exception: string, ...methods: string[]): string =>
  [
    "2024-03-01 10:00:00,123 [myid:2] - WARN  [QuorumPeer[myid=2]:Follower@129] - Exception when following the leader",
    exception,
    ...[...methods, "followLeader"].map(
      (name) => `\tat org.apache.zookeeper.server.quorum.Learner.${name}(Learner.java:1)`,
    ),
  ].join("\n");
const timeout = "java.net.SocketTimeoutException: Read timed out";
const noToken = "Error in authenticating with a Zookeeper Quorum member: the quorum member's saslToken is null.";

test.each([
  [following(timeout, "readPacket", "registerWithLeader"), "within `initLimit`", "syncLimit"],
  [following(timeout, "readPacket", "syncWithLeader"), "within `initLimit`", "syncLimit"],
  [following(timeout, "readPacket"), "within `syncLimit`", "initLimit"],
  [following("java.net.ConnectException: Connection refused", "connectToLeader"), "peer port", "Limit"],
  [`Client will use GSSAPI as SASL mechanism.\n${noToken}`, "different principal", "password"],
  [
    "Cannot open channel to 2 at election address zk2:3888\njava.net.UnknownHostException: zk2",
    "doesn't resolve",
    "is down",
  ],
  [
    "Unable to load database on disk\njava.lang.IllegalStateException: Committed proposal cached out of order: 0x4 is not the next proposal of 0x2",
    "resync=NODE",
    "Kerberos",
  ],
])("%s", async (text, cause, other) => {
  const page = await explain(text);
  expect(page).toContain(cause);
  expect(page).not.toContain(other);
});

test.each([
  ["Exception when following the leader … Read timed out", ["initLimit", "syncLimit", "stack trace"]],
  ["saslToken is null", ["password", "principal"]],
  ["Could not determine the current leader", ["has no leader", "stale"]],
])("without a clue, %s lists its causes", async (text, causes) => {
  const page = await explain(text);
  for (const cause of causes) expect(page).toContain(cause);
});

test("every clue selects its own cause", () => {
  for (const daemon of daemons) {
    for (const facts of daemon.messages) {
      for (const clue of facts.clues ?? []) {
        const found = messagesLike(`${daemon.inLogs[0] ?? ""} ${facts.text}\n${clue}`, [daemon]);
        expect(found.filter((each) => each.facts.text === facts.text).map((each) => each.facts)).toEqual([facts]);
      }
    }
  }
});

test("a caution about a path names the directory that it applies to", async () => {
  expect(await explain("zookeeper", "dataLogDir")).toContain(
    "If the value is inside `/tmp`, `dataLogDir` can be deleted",
  );
});

test("every conditional caution is shown with its conditions, in words", () => {
  const conditionsOf = ({ when, unless }: Conditional) =>
    [...listOf(when), ...listOf(unless)].filter(({ stated }) => stated !== true);
  for (const { options, variables, releases } of daemons) {
    for (const facts of [...options.values(), ...variables.flatMap(({ known }) => [...known.values()])]) {
      const { risky, outside, ineffective } = describeOption(facts, options, releases);
      const texts = [...risky, ...outside].map(({ text }) => text);
      const cautions = [...(facts.fatal ?? []), ...(facts.risky ?? []), ...(facts.outside ?? [])];
      for (const text of texts) {
        const own = cautions.filter((each) => text.includes("why" in each ? each.why : each.text));
        if (own.every((each) => conditionsOf(each).length > 0)) expect(text).toMatch(/^(If|Unless) /);
      }
      // A regular expression needs `means` or `stated`.
      const conditions = ineffective.map(({ condition }) => condition);
      expect([...texts, ...conditions].join("\n"), facts.name).not.toMatch(/ (matches|doesn't match) `/);
    }
  }
});

test.each([
  ["backup", "mesosc explain restore"],
  ["backup keep", "backup { keep = … }"],
  ["restore", "recommends the newest intact copy"],
  ["start-empty", "--set full_restart=zookeeper"],
  ["restore-masters", "--set full_restart=mesos-master"],
  ["restore-masters", "archive may be newer"],
  ["resync", "--set resync=NODE"],
])("explain %s", async (word, command) => {
  expect(await explain(word)).toContain(command);
});

test("every ZooKeeper message about corrupt data points to a resync and to a restore", () => {
  const messages = daemons.find(({ name }) => name === "zookeeper")?.messages ?? [];
  const aboutData = messages.filter(({ cause }) => /corrupt|differs from the leader|Epoch` file/.test(cause));
  expect(aboutData.length).toBeGreaterThan(10);
  for (const { text, recovery } of aboutData) expect(recovery, text).toMatch(/--set resync=NODE.*mesosc restore/);
});
