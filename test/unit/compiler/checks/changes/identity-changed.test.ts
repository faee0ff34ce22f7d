// Changes that a running agent rejects, and the suggested remedies.
import { expect, test } from "vitest";
import { expectMarked, help, messages, testMarks } from "../../../../helpers/findings.ts";

const code = "identity-changed";
const cluster = (agents: string, { mesos = "1.9.0", nodes = "node a[1..2] at 10.0.1.[1..2]" } = {}) =>
  `cluster c { versions { mesos = ${mesos} } }
node m[1..3] at 10.0.0.[1..3]
${nodes}
ensemble main on m[1..3]
masters on m[1..3]
agents on a* ${agents}
`;
const after = (agents: string) => ({ previous: cluster(agents) });

test("the first compile and an unchanged cluster are accepted", () => {
  expect(messages(code, cluster("{ port = 5052 }"))).toEqual([]);
  expect(messages(code, cluster("{ port = 5052 }"), after("{ port = 5052 }"))).toEqual([]);
});

testMarks(
  code,
  {
    "a default that is now set explicitly is not a change": cluster('{ port = 5051  default_role = "*" }'),
    "options that agents do not register with": cluster("{ gc_delay = 2d }"),
    "an agent that starts as a new one, because its state moved": cluster('{ port = 5052  work_dir = "/srv/mesos" }'),
  },
  after(""),
);

test("each setting gets one diagnostic that lists all nodes", () => {
  const program = cluster("{ port = 5052 }");
  expect(messages(code, program, after(""))).toEqual([
    "`port` changed on a1 and a2, but a running Mesos agent refuses to restart with a different value",
  ]);
  expect(help(code, program, after(""))).toContain("drains and replaces the agent");
});

test("a change that the agent's version ignores is accepted", () => {
  const [before, now] = ["", "{ port = 5052 }"].map((agents) => cluster(agents, { mesos: "0.22.2" }));
  expect(messages(code, now ?? "", { previous: before ?? "" })).toEqual([]);
});

test("a host name that mesosc derived from an address is compared too", () => {
  const named = cluster("", { nodes: 'node a[1..2] at "a[1..2].example.com"' });
  expectMarked(code, named.replace("agents on a* \n", "agents on a* \n^^^^^^ was 10.0.1.1 on a1\n"), after(""));
  expect(help(code, named, after(""))).toBe("to keep it running, set `hostname` to the old value of each node");
  const one = (address: string) => cluster("", { nodes: `node a1 at ${address}` });
  expect(help(code, one('"a1.example.com"'), { previous: one("10.0.1.1") })).toBe(
    'to keep it running, set `hostname = "10.0.1.1"`',
  );
});

test("renaming a node can change its derived host name", () => {
  const hostname = '{ hostname = "${node.name}" }';
  const renamed = cluster(hostname, { nodes: "node agent1 at 10.0.1.1" });
  expect(messages(code, renamed, after(hostname))).toHaveLength(1);
});

test("additions require an additive reconfiguration policy", () => {
  const before = after("{ attributes { rack = r1 } }");
  const attributes = "attributes { rack = r1  disk = ssd }";
  expect(help(code, cluster(`{ ${attributes} }`), before)).toBe(
    "set `reconfiguration_policy = additive` to keep the tasks",
  );
  expect(messages(code, cluster(`{ ${attributes}  reconfiguration_policy = additive }`), before)).toEqual([]);
  expect(help(code, cluster(`{ ${attributes} }`, { mesos: "1.4.1" }), before)).toContain(
    "drains and replaces the agent",
  );
});

test("the policy doesn't help if another change isn't an addition", () => {
  const before = after("{ attributes { rack = r1 } }");
  const program = cluster("{ port = 5052  attributes { rack = r1  disk = ssd } }");
  expect(messages(code, program, before)).toHaveLength(2);
  expect(help(code, program, before)).toContain("drains and replaces the agent");
});

test("a new agent is not reported", () => {
  const previous = cluster("", { nodes: "node a1 at 10.0.1.1" });
  expect(messages(code, cluster("{ on a2 { port = 5052 } }"), { previous })).toEqual([]);
});
