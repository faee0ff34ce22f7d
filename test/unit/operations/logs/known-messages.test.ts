import { expect, test } from "vitest";
import { firstKnownMessage } from "../../../../src/operations/logs/known-messages.ts";
import { targets } from "../../../helpers/init.ts";

test.each([
  ["java.net.ConnectException: Connection refused", "unknown"],
  ["java.net.UnknownHostException: z4", "doesn't resolve"],
])("a specific cause needs its clue: %s", (exception, cause) => {
  const lines = ["WARN Cannot open channel to 4 at election address /10.0.0.4:3888", exception];
  const zookeeper = targets.daemons.get("zookeeper");
  expect((zookeeper && firstKnownMessage(lines, zookeeper)?.facts.cause) ?? "unknown").toContain(cause);
});

test("a general message doesn't hide the exception after it", () => {
  const lines = ["ERROR Unexpected exception, exiting abnormally", "java.net.BindException: Address already in use"];
  const zookeeper = targets.daemons.get("zookeeper");
  expect(zookeeper && firstKnownMessage(lines, zookeeper)?.line).toBe(lines[1]);
});
