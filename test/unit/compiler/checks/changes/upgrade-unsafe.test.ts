// Upgrades that need more than a rolling restart.
import { expect, test } from "vitest";
import { help, messages } from "../../../../helpers/findings.ts";

const code = "upgrade-unsafe";
const marathon = (release: string, nodes = "m[1..2]") => `cluster c { versions { marathon = ${release} } }
framework marathon on ${nodes}
`;

test.each([
  ["1.4.9", "1.7.236"],
  ["1.7.236", "1.11.24"],
  ["1.5.15", "1.4.13"],
])("%s can become %s", (from, to) => {
  expect(messages(code, marathon(to), { previous: marathon(from) })).toEqual([]);
});

test("the help names an intermediate version that can read the old state", () => {
  const previous = marathon("1.4.9");
  expect(messages(code, marathon("1.11.24"), { previous })).toEqual(["Marathon 1.11.24 can't read the state of 1.4.9"]);
  expect(help(code, marathon("1.11.24"), { previous })).toBe(
    "upgrade to 1.7.236 first (set `versions { marathon = 1.7.236 }` in the cluster block)",
  );
});

test("versions with incompatible leader elections can't run side by side", () => {
  expect(messages(code, marathon("1.3.14"), { previous: marathon("1.1.7") })).toEqual([
    "Marathon 1.1.7 and 1.3.14 would both elect a leader during a rolling restart",
  ]);
  expect(messages(code, marathon("1.1.7"), { previous: marathon("1.3.14") })).toEqual([
    "Marathon 1.3.14 and 1.1.7 would both elect a leader during a rolling restart",
  ]);
  expect(messages(code, marathon("1.3.14", "m1"), { previous: marathon("1.1.7", "m1") })).toEqual([]);
});
