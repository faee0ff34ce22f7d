import { expect, test } from "vitest";
import { firstKnownMessage } from "../../../../src/operations/logs/known-messages.ts";
import { targets } from "../../../helpers/init.ts";

test.each([
  ["java.net.ConnectException: Connection refused", "that member is down"],
  ["java.net.UnknownHostException: z4", "doesn't resolve"],
])("a specific cause needs its clue: %s", (exception, cause) => {
  const lines = ["WARN Cannot open channel to 4 at election address /10.0.0.4:3888", exception];
  const zookeeper = targets.daemons.get("zookeeper");
  expect(zookeeper && firstKnownMessage(lines, zookeeper)?.facts.cause).toContain(cause);
});
