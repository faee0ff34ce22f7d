import { expect, test } from "vitest";
import { nearest } from "../../../../src/compiler/diagnostics/nearest.ts";

const known = [
  "tickTime",
  "initLimit",
  "offer_timeout",
  "work_dir",
  "quorum",
  "zk",
  "zk_session_timeout",
  "hostname",
  "ip",
  "port",
];

test.each([
  ["qorum", "quorum", "a letter is missing"],
  ["quorumm", "quorum", "a letter is too many"],
  ["quprum", "quorum", "a letter is another"],
  ["qourum", "quorum", "two letters are swapped"],
  ["ticktime", "tickTime", "the case differs"],
  ["tick_time", "tickTime", "the words are joined otherwise"],
  ["offer-timeout", "offer_timeout", "the words are joined by another sign"],
  ["zksessiontimeout", "zk_session_timeout", "the words are not parted"],
  ["ZK", "zk", "the case differs in a short name"],
])("%s matches %s: %s", (name, expected) => {
  expect(nearest(name, known)).toBe(expected);
});

test.each(["xyz", "zl", "i", "", "checkpoint"])("%j has no close match", (name) => {
  expect(nearest(name, known)).toBeUndefined();
});

test("the first of several equally similar names wins", () => {
  expect(nearest("slave9", ["slave1", "slave2"])).toBe("slave1");
});

test("a difference in case weighs less than a different letter", () => {
  expect(nearest("Port", ["Porto", "Part", "port"])).toBe("port");
});

test("a name of more than 200 characters has no close match", () => {
  expect(nearest("a".repeat(200), [`${"a".repeat(199)}b`])).toBe(`${"a".repeat(199)}b`);
  expect(nearest("a".repeat(201), [`${"a".repeat(200)}b`])).toBeUndefined();
});

test("finds the right one of ten thousand names", () => {
  const names = Array.from({ length: 10_000 }, (_, index) => `rack${index % 100}-machine${index}`);
  expect(nearest("rack11-machnie4711", names)).toBe("rack11-machine4711");
});
