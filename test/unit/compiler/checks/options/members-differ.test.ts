// Members of one role with different settings.
import { expect, test } from "vitest";
import { messages, testMarks, testMessages } from "../../../../helpers/findings.ts";

const ensemble = (settings: string): string => `ensemble main on m[1..3] { ${settings} }\n`;

testMarks("members-differ", {
  "a different tick on one server of an ensemble": `ensemble main on m[1..3] {
  on m2 { tickTime = 3000 }
                     ^^^^ 2000 on the other members
}`,
  "options that may differ, and members with the same default": `
ensemble main on m[1..3] { on m3 { snapCount = 5000 } }
masters on m[1..3] { on m3 { agent_reregister_timeout = 10min  logging_level = INFO } }`,
});

testMessages("members-differ", {
  "the message names the node and both values": [
    ensemble("syncLimit = 5  on m3 { syncLimit = 8 }"),
    "syncLimit of ensemble main is 8 on m3, but 5 on the other members",
  ],
  "an option that some members don't have": [
    `framework marathon on m[1..3] { on m[1..2] { mesos_role = web } }`,
    "mesos_role of framework marathon is * on m3, but web on the other members",
  ],
});

test("different secrets are not shown", () => {
  const text = `masters on m[1..3] {
  credentials = [{ principal: a, secret: secret("env:A") }]
  on m3 { credentials = [{ principal: a, secret: secret("env:B") }] }
}
`;
  expect(messages("members-differ", text, { environment: { A: "first", B: "second" } })).toEqual([
    "credentials of masters has a different value on m3 than on the other members",
  ]);
});
