// Values that the members of another role do not accept.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const found = (masters: string, rest: string): string[] =>
  messages(
    "value-refused",
    `cluster c { versions { mesos = 0.28.3  marathon = 1.1.7 } }
masters on m[1..3] { ${masters} }
${rest}
`,
  );

test.each([
  [
    "framework marathon on m[1..2] { mesos_role = batch }",
    "mesos_role of framework marathon contains batch, but roles of masters is web",
  ],
  [
    "framework chronos on m[1..2] { mesos_role = batch }",
    "mesos_role of framework chronos contains batch, but roles of masters is web",
  ],
  ["agents on a[1..2] { default_role = batch }", "default_role of agents contains batch, but roles of masters is web"],
  [
    "agents on a[1..2] { resources { cpus = { batch: 4 } } }",
    "resources of agents contains batch, but roles of masters is web",
  ],
])("a role that the masters don't list is reported: %s", (rest, message) => {
  expect(found("roles = [web]", rest)).toEqual([message]);
});

test.each([
  ["roles = [web]", "framework marathon on m[1..2] { mesos_role = web }"],
  ["roles = [web]", "framework marathon on m[1..2]"],
  ["roles = [web]", 'framework marathon on m[1..2] { mesos_role = "*" }'],
  ["", "framework marathon on m[1..2] { mesos_role = batch }"],
  ["roles = [web]", "agents on a[1..2] { resources { cpus = 4 } }"],
])("masters { %s }, %s", (masters, rest) => {
  expect(found(masters, rest)).toEqual([]);
});

test.each([
  ["mesos-compose", "mc"],
  ["m3s", "m3s"],
])("the default role of %s", (name, role) => {
  const framework = `framework ${name} on m1 { MESOS_MASTER = "m1:5050" }`;
  expect(found("roles = [web]", framework)).toEqual([
    `FRAMEWORK_ROLE of framework ${name} is ${role} by default, but roles of masters is web`,
  ]);
  expect(found(`roles = [web, ${role}]`, framework)).toEqual([]);
});
