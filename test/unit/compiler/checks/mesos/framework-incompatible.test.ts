// Framework versions that are incompatible with the masters or with each other.
import { expect, test } from "vitest";
import { messages, testMarks, testMessages } from "../../../../helpers/findings.ts";

const versions = (releases: string): string => `cluster c { versions { ${releases} } }\n`;

test.each([
  ["1.4.13", "1.0.4", "1.1.0"],
  ["1.4.13", "1.1.0", undefined],
  ["1.7.37", "1.4.3", "1.5.0"],
  ["1.7.37", "1.5.0", undefined],
  ["1.3.0", "0.25.0", "0.28.3"],
  ["1.3.14", "0.28.3", undefined],
  ["0.10.0", "0.23.0", undefined],
])("Marathon %s with Mesos %s needs %s", (marathon, mesos, least) => {
  const text = `${versions(`marathon = ${marathon}  mesos = ${mesos}`)}framework marathon on m[1..2]`;
  const message = `framework marathon ${marathon} requires Mesos ${least} or newer, but the masters run ${mesos}`;
  expect(messages("framework-incompatible", text)).toEqual(least === undefined ? [] : [message]);
});

testMessages("framework-incompatible", {
  "Chronos 3.0 has the Java library of Mesos 1.0, which older versions reject": [
    `${versions("mesos = 0.25.0  chronos = 3.0.0")}framework chronos on m[1..2]`,
    "framework chronos 3.0.0 requires Mesos 0.28.3 or newer, but the masters run 0.25.0",
  ],
  "the oldest master is the one that counts": [
    `${versions("mesos = 1.5.0")}masters on m[1..3] { on m3 { version = 1.4.3 } }\nframework marathon on m[1..2]`,
    1,
  ],
  "the message names the instances with their versions": [
    `${versions("mesos = 1.1.0")}framework chronos on m[1..3] { version = 2.4.0  on m1 { version = 2.1.0 } }`,
    "framework chronos would elect two leaders, because m1 (2.1.0) cannot see m2 (2.4.0) and m3 (2.4.0)",
  ],
});

testMarks("framework-incompatible", {
  "instances with incompatible leader elections": `${versions("mesos = 1.1.0  marathon = 1.3.14")}
framework marathon on m[1..2] { on m2 { version = 1.1.7 } }
^^^^^^^^^^^^^^^^^^ mixes versions before and after 1.3.0`,
});
