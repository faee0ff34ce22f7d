// Values that are too long for an argument or an environment variable.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

const program = (role: string): string => `ensemble main on m[1..3] ${role.startsWith("{") ? role : ""}
${role.startsWith("{") ? "" : role}
`;
const long = "x".repeat(131_072);

test("both options and variables are checked", () => {
  const role = `framework marathon on m1 { framework_name = "${long}"  environment { NOTE = "${long}" } }`;
  expect(messages("value-too-long", program(role))).toEqual([
    expect.stringMatching(/^framework_name has 131072 bytes/),
    expect.stringMatching(/^NOTE has 131072 bytes/),
  ]);
});

test("the length is measured in bytes, not characters", () => {
  const name = (text: string) => program(`framework marathon on m1 { framework_name = "${text}" }`);
  expect(messages("value-too-long", name("ü".repeat(66_000)))).toHaveLength(1);
  expect(messages("value-too-long", name("u".repeat(66_000)))).toEqual([]);
});

testMarks("value-too-long", {
  "zoo.cfg has no limit": program(`{ superUser = "${long}" }`),
});
