// Agents that are older than the masters.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const found = (masters: string, agents: string): string[] =>
  messages(
    "agents-outdated",
    `cluster c { versions { mesos = ${masters} } }
agents on a[1..2] { on a2 { version = ${agents} } }
`,
  );

test.each([
  ["1.4.1", "0.28.3", "agents run Mesos 0.28.3, but masters with 1.4.1 require 1.0.0 or newer"],
  ["0.24.0", "0.22.2", "agents run Mesos 0.22.2, but masters with 0.24.0 require 0.23.0 or newer"],
])("masters %s reject agents %s", (masters, agents, message) => {
  expect(found(masters, agents)).toEqual([message]);
});

test.each([
  ["1.4.1", "1.0.4"],
  ["1.1.3", "0.28.3"],
  ["0.23.1", "0.22.2"],
  ["0.28.3", "1.0.0"],
])("masters %s accept agents %s", (masters, agents) => {
  expect(found(masters, agents)).toEqual([]);
});
