// Racks and zones that contain a majority.
import { expect, test } from "vitest";
import { help, testMarks, testMessages } from "../../../../helpers/findings.ts";

const code = "failure-domain";
/** Nodes m1, m2 and so on with these settings. */
const nodes = (...settings: readonly string[]): string =>
  `cluster c\n${settings.map((each, index) => `node m${index + 1} at 10.0.0.${index + 1} { ${each} }\n`).join("")}`;
const racks = (...names: readonly string[]): string => nodes(...names.map((name) => `rack = ${name}`));
const all = (count: number): string => `ensemble main on m[1..${count}]\nmasters on m[1..${count}]\n`;

testMarks(code, {
  "one in each rack": racks("a", "b", "c") + all(3),
  "an ensemble and masters on the same nodes are reported once": `${racks("a", "b", "a")}
ensemble main on m[1..3]
                 ^^^^^^^ m1 and m3 share rack a
masters on m[1..3]`,
  "all names of failure domains": `${nodes("zone = x", "zone = x", "zone = y")}
ensemble main on m[1..3]
                 ^^^^^^^ m1 and m2 share zone x
masters on m[1..3]`,
  "two of five are not a majority": racks("a", "a", "b", "b", "c") + all(5),
  "a cluster in a single rack": racks("a", "a", "a") + all(3),
  "observers do not vote": `${racks("a", "b", "c", "a", "a")}
ensemble main on m[1..3] { observers = m[4..5] }
masters on m[1..3]`,
  "other settings of nodes": nodes("disk = ssd", "disk = ssd", "disk = hdd") + all(3),
});

testMessages(code, {
  "the message contains the numbers": [
    racks("a", "a", "b", "a", "c") + all(5),
    "3 of 5 voters of ensemble main and masters are in rack a: if it fails, the majority is lost",
  ],
  "a rack that only other nodes use counts as available": [`${racks("a", "a", "a", "b")}${all(3)}agents on m4`, 1],
  "a rack inside a zone": [nodes("rack = r  zone = y", "rack = r  zone = y", "rack = s  zone = z") + all(3), 1],
});

test("the help suggests a third rack, or the maximum number of nodes per rack", () => {
  expect(help(code, racks("a", "a", "b") + all(3))).toBe(
    "with two racks, one always has the majority; use a third rack",
  );
  expect(help(code, `${racks("a", "a", "b", "c")}${all(3)}agents on m4`)).toBe(
    "spread them out so that no rack has 2 of 3",
  );
});
