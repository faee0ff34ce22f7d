// Tasks that run as a user who only exists on the hosts of another service.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

test.each([
  ["marathon on m1 { mesos_user = marathon }", "", "marathon runs tasks as marathon, a user that doesn't exist on a1"],
  [
    "chronos on m1 { chronos.user = zookeeper }",
    "",
    "chronos runs tasks as zookeeper, a user that doesn't exist on a1",
  ],
  ["marathon on a1, m1 { mesos_user = marathon }", "", undefined],
  ["marathon on m1 { mesos_user = marathon }", "switch_user = false", undefined],
  ["marathon on m1 { mesos_user = web }", "", undefined],
  ["marathon on m1 { user = web }", "", undefined],
])("framework %s, agents { %s }", (framework, agents, message) => {
  const text = `cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.11.24 } }
node m1 at 10.0.0.1
node a1 at 10.0.1.1
ensemble main on m1
masters on m1
agents on a1, m1 { ${agents} }
framework ${framework}
`;
  expect(messages("account-missing", text)).toEqual(message === undefined ? [] : [`framework ${message}`]);
});
