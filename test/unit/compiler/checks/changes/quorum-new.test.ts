// Membership changes in which the quorum depends on new masters that don't have the registry.
import { expect, test } from "vitest";
import { noSettings } from "../../../../../src/compiler/settings/settings.ts";
import { help, messages } from "../../../../helpers/findings.ts";

const code = "quorum-new";
const masters = (selector: string, block = "") =>
  `cluster c\nnode m[1..9] at 10.0.0.[1..9]\nensemble main on m[1..3]\nmasters on ${selector} ${block}\n`;

test.each([
  ["m[1..3]", "m[1..5]"],
  ["m[1..5]", "m[1..9]"],
  ["m[1..3]", "m[2..4]"],
  ["m[1..5]", "m[1..3]"],
])("%s can become %s", (before, after) => {
  expect(messages(code, masters(after), { previous: masters(before) })).toEqual([]);
});

test("one master cannot become three at once", () => {
  const previous = masters("m1");
  expect(messages(code, masters("m[1..3]"), { previous })).toEqual([
    "the masters would not reach a quorum of 2: only m1 has the registry",
  ]);
  expect(help(code, masters("m[1..3]"), { previous })).toContain(
    "`mesosc apply` copies the registry to the new masters",
  );
  expect(help(code, masters("m[1..5]"), { previous })).toContain(
    "`mesosc apply` copies the registry to the new masters",
  );
  expect(messages(code, masters("m[1..3]", "{ registry = in_memory }"), { previous })).toEqual([]);
});

test("with a quorum of 1, new masters must not start an empty registry", () => {
  const previous = masters("m1");
  const settings = { ...noSettings, severities: new Map([["quorum-wrong", "off" as const]]) };
  expect(messages(code, masters("m[1..3]", "{ quorum = 1 }"), { previous, settings })).toEqual([
    "m2 and m3 can replace the registry with an empty one, because the quorum is only 1",
  ]);
  const copying = "{ quorum = 1  on m[2..3] { log_auto_initialize = false } }";
  expect(messages(code, masters("m[1..3]", copying), { previous, settings })).toEqual([]);
});

test("masters are replaced one at a time", () => {
  expect(help(code, masters("m[3..5]"), { previous: masters("m[1..3]") })).toContain("replaces one master at a time");
});

test("new masters alone start an empty registry", () => {
  const previous = masters("m[1..3]");
  expect(messages(code, masters("m[4..6]"), { previous })).toEqual([
    "no master has the registry, because all 3 are new",
  ]);
  expect(help(code, masters("m[4..6]"), { previous })).toContain("quotas, weights and maintenance schedules are lost");
});

test("three masters cannot become seven at once", () => {
  expect(help(code, masters("m[1..7]"), { previous: masters("m[1..3]") })).toBe(
    "`mesosc apply` adds the new masters in phases; to do it manually, grow from 3 to 5 masters first",
  );
});
