// Members of a role whose ZooKeeper URLs have different credentials.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const code = "members-differ";
const url = (credentials: string, path: string): string =>
  `zk = "zk://${credentials}10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/${path}"`;
const cluster = (role: string, third: string, path = "mesos"): string => `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
let p = secret("env:P")
let q = secret("env:Q")
${role} on m* { ${url("u:${p}@", path)}  on m3 { ${url(third, path)} } }`;
const environment = { P: "first", Q: "second" };

test.each(["u:${q}@", "other:${p}@", ""])("one master has the credentials %j", (third) => {
  expect(messages(code, cluster("masters", third), { environment })).toEqual([
    "the ZooKeeper URL of masters has different credentials on m3 than on the other members",
  ]);
});

test("the instances of a framework are compared too", () => {
  const text = cluster("masters on m*\nframework marathon", "u:${q}@", "marathon");
  expect(messages(code, text, { environment })).toHaveLength(1);
});

test("two secrets with the same value, or with unknown values, aren't reported", () => {
  const text = cluster("masters", "u:${q}@");
  expect(messages(code, text, { environment: { P: "same", Q: "same" } })).toEqual([]);
  expect(messages(code, text, { withoutSecrets: true })).toEqual([]);
});
