// Detects whether a change only adds attributes or resources.
import { expect, test } from "vitest";
import { isAddition, isEquivalent } from "../../../../../src/compiler/checks/changes/additions.ts";
import type { Parts } from "../../../../../src/compiler/record/record.ts";

/** `cpus:4;mem:1024` */
function parts(text: string | undefined): Parts | undefined {
  return text === undefined
    ? undefined
    : { parts: Object.fromEntries(text.split(";").map((part) => part.split(/:(.*)/, 2) as [string, string])) };
}

test.each([
  ["rack:r1;disk:ssd", "disk:ssd;rack:r1"],
  ["cpus(*):4", "cpus:4"],
  ["ports:[31000-32000]", "ports:[31501-32000, 31000-31500]"],
  ["disks:{sda,sdb}", "disks:{sdb,sda}"],
  [undefined, undefined],
])("%s is the same as %s", (before, after) => {
  expect(isEquivalent(parts(before), parts(after))).toBe(true);
});

test.each([
  ["rack:r1", "rack:r2"],
  ["rack:r1", "rack:r1;disk:ssd"],
  ["rack:r1", undefined],
  [undefined, "rack:r1"],
  ["10.0.0.1", "10.0.0.2"],
  ["cpus:4", "cpus(web):4"],
])("%s is not the same as %s", (before, after) => {
  expect(isEquivalent(parts(before), parts(after))).toBe(false);
});

test.each([
  ["cpus:4;ports:[31000-32000]", "cpus:8;ports:[30000-33000];gpus:1"],
  ["disks:{sda}", "disks:{sda,sdb}"],
  [undefined, "cpus:4"],
])("%s can grow to %s", (before, after) => {
  expect(isAddition(parts(before), parts(after), "amounts")).toBe(true);
});

test.each([
  ["cpus:4", "cpus:2"],
  ["cpus:4;mem:1024", "cpus:4"],
  ["ports:[31000-32000]", "ports:[31000-31499,31501-32000]"],
  ["disks:{sda,sdb}", "disks:{sda}"],
  ["cpus:4", undefined],
])("%s cannot grow to %s", (before, after) => {
  expect(isAddition(parts(before), parts(after), "amounts")).toBe(false);
});

test("the number of a label cannot grow", () => {
  expect(isAddition(parts("generation:3"), parts("generation:4"), "labels")).toBe(false);
});
