// `explain` and `status` find the same message in a line, and a similar line has the same status codes.
import { expect, test } from "vitest";
import { firstKnownMessage } from "../../../../../../src/operations/logs/known-messages.ts";
import { messagesLike } from "../../../../../../src/surfaces/cli/commands/explain/log-messages.ts";
import { targets } from "../../../../../helpers/init.ts";
import { temporaryFolder } from "../../../../../helpers/folder.ts";
import { mesosc } from "../../../../../helpers/cli.ts";

const daemons = [...targets.daemons.values()];
const causesOf = (line: string): readonly string[] => messagesLike(line, daemons).map(({ facts }) => facts.cause);

test.each(["1/FAILURE", "143/n/a", "217/USER", "2030/EXEC", "101/n/a"])(
  "status=%s isn't taken for another",
  (status) => {
    expect(causesOf(`zookeeper.service: Main process exited, code=exited, status=${status}`)).toEqual([]);
  },
);

test.each([
  ["zookeeper.service: Main process exited, code=exited, status=203/EXEC", "systemd can't run"],
  ["marathon.service: Main process exited, code=exited, status=101/n/a", "lost its connection to ZooKeeper"],
])("the status identifies the message: %s", (line, cause) => {
  expect(causesOf(line)[0]).toContain(cause);
});

test("a longer number is a different exit code", () => {
  expect(causesOf("shutting down with exit code 1010")).toEqual([]);
});

test("both causes of a message with a precondition are listed", async () => {
  const { results } = await mesosc(["explain", "connectToLeader exceeded on retries"], {
    folder: temporaryFolder(),
  });
  expect(results).toMatch(/Possible cause 1: the server cannot reach[^]*Possible cause 2: the leader had failed/);
});

test("`explain` finds each message that `status` finds in ZooKeeper's log", () => {
  const zookeeper = targets.daemons.get("zookeeper") ?? expect.unreachable();
  const lines = zookeeper.messages.map(({ text }) => `${zookeeper.inLogs[0]} ${text.replaceAll("…", "x7")}`);
  const missed = lines.filter((line) => {
    const known = firstKnownMessage([line], zookeeper);
    return known !== undefined && !messagesLike(line, [zookeeper]).some(({ facts }) => facts.text === known.facts.text);
  });
  expect(missed).toEqual([]);
});
