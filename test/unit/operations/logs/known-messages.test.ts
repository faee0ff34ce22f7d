import { expect, test } from "vitest";
import { all, firstKnownMessage } from "../../../../src/operations/logs/known-messages.ts";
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

test.each([
  ["chronos", "ERROR Chronos has exited because of an unexpected error: null"],
  ["marathon", "ERROR Terminating due to uncaught exception in thread main:1"],
])("%s: a general message is the cause only if its exception is unknown", (name, general) => {
  const daemon = targets.daemons.get(name);
  const known = "java.lang.UnsatisfiedLinkError: no mesos in java.library.path";
  expect(daemon && firstKnownMessage([general, known], daemon)?.line).toBe(known);
  expect(daemon && firstKnownMessage([general, "com.example.Surprise"], daemon)?.line).toBe(general);
});

test("a message whose help only points to the reason is general or inconclusive", () => {
  const pointer = /^The [^.]*(?:exception|line|message)[^.]* (?:give|show)s? the reason[^.]*$/;
  const pointers = all(targets.daemons.values()).filter(({ facts }) => pointer.test(facts.help ?? ""));
  expect(pointers).not.toEqual([]);
  expect(pointers.flatMap(({ facts }) => ((facts.general ?? facts.inconclusive) ? [] : facts.text))).toEqual([]);
});
