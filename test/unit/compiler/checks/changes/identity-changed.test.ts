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

test("a replaced agent is a new host, whatever else changes on it", () => {
  const nodes = "node a[1..2] at 10.0.1.[1,9]";
  const settings = '{ on a2 { port = 5052  attributes { rack = r2 }  resources { cpus = 2 }  work_dir = "/srv" } }';
  for (const agents of ["", settings, "{ on a2 { attributes { rack = r2 } } }"])
    for (const each of [code, "state-moved"]) expect(messages(each, cluster(agents, { nodes }), after(""))).toEqual([]);
});

test("agents that swap their addresses are compared with their hosts", () => {
  const nodes = "node a[1..2] at 10.0.1.[2,1]";
  const rack = (node: string): string => `{ on ${node} { attributes { rack = r1 } } }`;
  expect(messages(code, cluster(rack("a2"), { nodes }), after(rack("a1")))).toEqual([]);
  expect(messages(code, cluster(rack("a1"), { nodes }), after(rack("a1")))).toHaveLength(2);
});

test("a node without an address is compared by its name", () => {
  const previous = cluster("", { nodes: "node a[1..2]" });
  expectMarked(code, cluster("").replace("agents on a* \n", "agents on a* \n^^^^^^ was a1 on a1\n"), { previous });
  expect(help(code, cluster(""), { previous })).toBe(
    "to keep it running, set `hostname` to the old value of each node",
  );
});

test("the host name of an agent that stays is compared, and the help applies only to that agent", () => {
  const named = '{ on a2 { hostname = "a2.example.com" } }';
  expect(messages(code, cluster(named), after(""))).toHaveLength(1);
  expect(help(code, cluster(""), after(named))).toBe(
    'to keep it running, set `hostname = "a2.example.com"` in the block `on a2`',
  );
  const one = (agents: string): string => cluster(agents, { nodes: "node a2 at 10.0.1.2" });
  expect(help(code, one(""), { previous: one(named) })).toBe('to keep it running, set `hostname = "a2.example.com"`');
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
