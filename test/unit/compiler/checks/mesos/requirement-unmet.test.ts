// Settings of one role that another role must match.
import { expect, test } from "vitest";
import { messages, testMarks } from "../../../../helpers/findings.ts";

const given = { environment: { OPS: "s3cr3t" } };
const found = (versions: string, masters: string, rest: string): string[] => {
  const program = `cluster c { versions { ${versions} } }\nmasters on m[1..3] { ${masters} }\n${rest}`;
  return messages("requirement-unmet", program, given);
};
const credentials = 'credentials = [{ principal: ops, secret: secret("env:OPS") }]';

testMarks(
  "requirement-unmet",
  {
    "masters that require authentication, with agents and a framework that don't authenticate": `
cluster c { versions { mesos = 1.4.1  marathon = 1.4.13 } }
masters on m[1..3] {
  authenticate_frameworks = true
  authenticate_agents = true
  credentials = [{ principal: ops, secret: secret("env:OPS") }]
}
agents on a[1..2]
^^^^^^ requires \`credential\`
framework marathon on m[1..2]
^^^^^^^^^^^^^^^^^^ requires \`mesos_authentication = true\``,
  },
  given,
);

test.each([
  ["marathon = 0.15.7", "marathon", "requires `mesos_authentication_principal`"],
  ["marathon = 1.1.7", "marathon", "requires `mesos_authentication_principal` and `mesos_authentication_secret_file`"],
  ["chronos = 2.3.2", "chronos", "requires authentication, which Chronos 2.3.2 does not support"],
])("how %s authenticates", (version, framework, text) => {
  const masters = `authenticate = true  ${credentials}`;
  expect(found(`mesos = 0.28.3  ${version}`, masters, `framework ${framework} on m[1..2]`)).toEqual([
    expect.stringContaining(text),
  ]);
});

test.each([
  ['agents on a[1..2] { credential = { principal: ops, secret: secret("env:OPS") } }'],
  ['agents on a[1..2] { credential = "/etc/mesos/credential" }'],
  ['agents on a[1..2] { environment { MESOS_CREDENTIAL = "/etc/mesos/credential" } }'],
])("agents that authenticate: %s", (agents) => {
  expect(found("mesos = 1.4.1", `authenticate_agents = true  ${credentials}`, agents)).toEqual([]);
});

test("only the agents without a credential are named", () => {
  const agents = 'agents on a[1..2] { on a1 { credential = "/etc/mesos/credential" } }';
  expect(found("mesos = 1.4.1", `authenticate_agents = true  ${credentials}`, agents)).toEqual([
    "`authenticate_agents = true` of masters requires `credential` for agents on a2",
  ]);
});

const domain = "domain = { fault_domain: { region: { name: north }, zone: { name: n1 } } }";

test("fault domains must be set on both masters and agents", () => {
  expect(found("mesos = 1.8.1", "require_agent_domain = true", "agents on a[1..2]")).toEqual([
    "`require_agent_domain = true` of masters requires `domain` for agents",
  ]);
  expect(found("mesos = 1.8.1", "", `agents on a[1..2] { ${domain} }`)).toEqual([
    "`domain` of agents requires `domain` for masters",
  ]);
});

test("masters that reject root's frameworks require a different user", () => {
  const of = (marathon: string) => found("mesos = 1.5.0  marathon = 1.8.218", "root_submissions = false", marathon);
  expect(of("framework marathon on m[1..2] { mesos_user = root }")).toEqual([
    "`root_submissions = false` of masters requires a `mesos_user` other than root for framework marathon",
  ]);
  expect(of("framework marathon on m[1..2] { mesos_user = web }")).toEqual([]);
});

test("Mesos doesn't support SASL for ZooKeeper", () => {
  const ensemble = "ensemble main on m[1..3] { sessionRequireClientSASLAuth = true }";
  const needs = "`sessionRequireClientSASLAuth = true` of ensemble main requires SASL for ZooKeeper, which Mesos";
  expect(found("mesos = 1.5.0  zookeeper = 3.8.0", "", `${ensemble}\nagents on a[1..2]`)).toEqual([
    `${needs} master 1.5.0 does not support`,
    `${needs} agent 1.5.0 does not support`,
  ]);
});

test("the message names `users` if that section requires SASL", () => {
  const ensemble = 'ensemble main on m[1..3] { users { mesos = secret("env:OPS") } }';
  expect(found("mesos = 1.5.0  zookeeper = 3.8.0", "", ensemble)).toEqual([
    "`users` of ensemble main requires SASL for ZooKeeper, which Mesos master 1.5.0 does not support",
  ]);
});
