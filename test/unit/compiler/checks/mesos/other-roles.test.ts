// Requirements on another role are checked against the members that the service depends on.
import { expect, test } from "vitest";
import { messageOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { help, messages } from "../../../../helpers/findings.ts";

const cluster = (masters: string, agents: string, framework: string): string => `cluster c { os = centos7 }
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m*
masters on m* { ${masters} }
agents on a* { ${agents} }
framework ${framework}
`;

test("a framework loads the libmesos of its own node", () => {
  const on = (nodes: string): readonly string[] =>
    messages("framework-incompatible", cluster("version = 1.5.3", "version = 1.4.3", `marathon on ${nodes}`));
  expect(on("m[1..2]")).toEqual([]);
  expect(on("m1, a1")).toEqual([expect.stringContaining("loads libmesos 1.4.3 from the package of agents on a1")]);
});

test("the masters' version is irrelevant to a requirement on libmesos alone", () => {
  const on = (nodes: string): readonly string[] =>
    messages("framework-incompatible", cluster("version = 0.27.3", "version = 0.28.3", `chronos on ${nodes}`));
  expect(on("a*")).toEqual([]);
  expect(on("m[1..2]")).toHaveLength(1);
});

test("libprocess variables of a framework are checked against the libmesos of its node", () => {
  const on = (nodes: string): readonly string[] =>
    messages(
      "environment-unknown",
      cluster(
        "version = 1.11.0",
        "version = 1.5.3",
        `marathon on ${nodes} { environment { LIBPROCESS_SSL_ENABLE_TLS_V1_3 = true } }`,
      ),
    );
  expect(on("m[1..2]")).toEqual([]);
  expect(on("a*")).toEqual(["Mesos 1.5.3 ignores `LIBPROCESS_SSL_ENABLE_TLS_V1_3`"]);
});

test.each([
  ["mesos-dns", "0.22.1", 1],
  ["mesos-dns", "0.24.1", 1],
  ["mesos-dns", "0.25.0", 0],
  ["m3s", "0.22.1", 1],
])("%s needs an endpoint of Mesos %s in %i cases", (name, version, count) => {
  const text = cluster(`version = ${version}`, `version = ${version}`, `${name} on m1`);
  expect(messages("framework-incompatible", text)).toHaveLength(count);
});

test("every version in the other role is checked, not only the oldest", () => {
  const text = cluster(
    "version = 1.7.3  on m3 { version = 1.8.1 }",
    "version = 1.7.3",
    "mesos-dns on m1 { version = 0.6.0 }",
  );
  expect(messages("framework-incompatible", text)).toEqual([expect.stringContaining("the masters run 1.8.1")]);
});

test("M3s requires at least one agent with Docker", () => {
  const without = cluster("", "", "m3s on m1");
  expect(messages("requirement-unmet", without)).toEqual([
    "framework m3s requires `containerizers = docker` for agents",
  ]);
  const [, setting = ""] = /`(.*)`/.exec(help("requirement-unmet", without) ?? "") ?? [];
  expect(messages("requirement-unmet", cluster("", `on a1 { ${setting} }`, "m3s on m1"))).toEqual([]);
});

test.each(["m1", "m3"])("any master can be the leader: %s", (node) => {
  const reported = (code: string, masters: string, agents: string, framework = "marathon on m[1..2]") =>
    diagnosticsOf(cluster(masters, agents, framework))
      .filter((each) => each.code.code === code)
      .map((each) => `${each.code.severity}: ${messageOf(each)}`);
  const partly = [expect.stringContaining(`warning: while ${node} is the leader, `)];

  const known = (principal: string): string => `credentials = [{ principal: ${principal}, secret: s3cret }]`;
  const credential = "credential = { principal: web, secret: s3cret }";
  expect(reported("credentials-mismatch", `${known("web")}  on ${node} { ${known("db")} }`, credential)).toEqual(
    partly,
  );
  expect(reported("credentials-mismatch", `${known("ops")}  on ${node} { ${known("db")} }`, credential)).toEqual([
    expect.stringContaining("error: the principal"),
  ]);

  const filtering = `filter_gpu_resources = false  on ${node} { filter_gpu_resources = true }`;
  expect(reported("offers-withheld", filtering, "resources { gpus = 2 }")).toEqual(partly);
  const chronos = `chronos on m* { mesos_role = prod  on ${node} { mesos_role = batch } }`;
  expect(reported("offers-withheld", "", "default_role = prod", chronos)).toEqual(partly);

  const nested = "chronos on m1 { mesos_role = a/b }";
  expect(reported("role-invalid", `version = 1.3.2  on ${node} { version = 1.2.3 }`, "", nested)).toEqual([
    expect.stringMatching(/^warning: .* for Mesos master 1.2.3/),
  ]);
});
