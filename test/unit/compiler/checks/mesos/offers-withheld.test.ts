// Frameworks that get no offers.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const found = (versions: string, masters: string, agents: string, framework: string): string[] =>
  messages(
    "offers-withheld",
    `cluster c { versions { ${versions} } }
masters on m[1..3] { ${masters} }
agents on a[1..2] { ${agents} }
framework ${framework}
`,
  );

const gpus = "resources { gpus = 2 }";
const region = (name: string): string => `domain = { fault_domain: { region: { name: ${name} }, zone: { name: z } } }`;

test.each([
  ["mesos = 1.4.1  marathon = 1.4.13", "", gpus, "marathon on m1", "have GPUs"],
  ["mesos = 1.1.0  marathon = 1.4.13", "", gpus, "marathon on m1", "have GPUs"],
  ["mesos = 1.4.1", "", gpus, "chronos on m1", "have GPUs"],
  ["mesos = 1.4.1", "", "default_role = prod", "chronos on m1", "are reserved for other roles"],
  ["mesos = 1.4.1", "", "resources { cpus = { prod: 4 } }", "chronos on m1", "are reserved for other roles"],
  [
    "mesos = 1.4.1",
    "whitelist = [a1.example.com, a2.example.com]",
    "",
    "chronos on m1",
    "are missing from the masters' `whitelist`",
  ],
  ["mesos = 1.4.1", region("north"), region("south"), "chronos on m1", "are in a different region from the masters"],
  [
    "mesos = 1.4.1",
    "",
    `${gpus}  on a1 { default_role = prod  resources { gpus = 0 } }`,
    "chronos on m1",
    "are reserved for other roles or have GPUs",
  ],
])("%s: masters { %s }, agents { %s }, %s", (versions, masters, agents, framework, reason) => {
  const name = framework.split(" ")[0] ?? "";
  expect(found(versions, masters, agents, framework)).toEqual([
    `framework ${name} would get no offers, because all agents ${reason}`,
  ]);
});

test.each([
  ["mesos = 1.4.1  marathon = 1.4.13", "", gpus, "marathon on m1 { enable_features = [gpu_resources] }"],
  ["mesos = 1.4.1  marathon = 1.4.13", "filter_gpu_resources = false", gpus, "marathon on m1"],
  ["mesos = 1.4.1", "", "on a1 { resources { gpus = 2 } }", "chronos on m1"],
  ["mesos = 1.4.1", "", "default_role = prod", "chronos on m1 { mesos_role = prod }"],
  ["mesos = 1.4.1", "", 'resources { cpus = { prod: 4, "*": 4 } }', "chronos on m1"],
  ["mesos = 1.5.0  marathon = 1.9.109", "", "default_role = prod", "marathon on m1"],
  ["mesos = 1.4.1", "whitelist = [10.0.1.1]", "", "chronos on m1"],
  ["mesos = 1.5.0  marathon = 1.8.218", region("north"), region("south"), "marathon on m1"],
])("%s: masters { %s }, agents { %s }, %s gets offers", (versions, masters, agents, framework) => {
  expect(found(versions, masters, agents, framework)).toEqual([]);
});
