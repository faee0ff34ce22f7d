import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import type { Client } from "../../../../src/compiler/model/clients/client.ts";
import { format } from "../../../../src/surfaces/library/api.ts";
import { specificAnalysisOf, specificDiagnosticsOf } from "../../../helpers/analyze.ts";
import { testFixes } from "../../../helpers/findings.ts";

const base = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m*
masters on m*
agents web on a1
agents batch on a2
framework marathon on m[1..2]
`;

function clientIn(text: string): Client | undefined {
  const { cluster, errors } = specificAnalysisOf(base + text);
  expect(errors.map((error) => inWords(error).message)).toEqual([]);
  return cluster?.clients[0];
}

function problemsIn(text: string): readonly string[] {
  return specificDiagnosticsOf(base + text, { environment: { X: "hunter2" } })
    .filter(({ span }) => span.start >= base.length)
    .map(
      (each) =>
        `${each.code.code}: ${inWords(each).message} (${inWords(each).label ?? ""}) ${inWords(each).help ?? ""}`,
    );
}

test("links every setting", () => {
  const settings = "zk = main/a/b/  version = 9.10  user = u  tls = true  session_timeout = 30s  max_buffer = 4MB";
  expect(clientIn(`client solr as search { ${settings} }`)).toMatchObject({
    name: "search",
    product: { name: "solr" },
    version: { value: "9.10" },
    zk: {
      ensemble: "main",
      path: "/a/b",
      user: { value: "u" },
      tls: { value: true },
      timeout: { value: 30_000 },
      maxBuffer: { value: 4 * 2 ** 20 },
    },
  });
});

test.each([
  ["client kafka", "/kafka"],
  ["client kafka { zk = main }", "/kafka"],
  ["client kafka { zk = main/ }", ""],
  ["client billing { zk = main }", ""],
  ["client prometheus", undefined],
])("the path of `%s` is %j", (text, path) => expect(clientIn(text)?.zk?.path).toBe(path));

test.each([
  ["10.1.[1..2].0/24, 10.1.1.0/24", "ipv4 10.1.1.0/24, ipv4 10.1.2.0/24"],
  ["2001:DB8:0::/33, ::/0, fd00::[1..2]", "ipv6 2001:DB8:0::/33, ipv6 ::/0, ipv6 fd00::1, ipv6 fd00::2"],
  ['b.example.com, "${net}"\nlet net = 0.0.0.0/0', "name b.example.com, ipv4 0.0.0.0/0"],
  ["a*, m1, last\ngroup last = m3", "ipv4 10.0.1.1, ipv4 10.0.1.2, ipv4 10.0.0.1, ipv4 10.0.0.3"],
])("expands the addresses %j", (written, expected) => {
  const addresses = clientIn(`client kafka at ${written}`)?.addresses ?? [];
  expect(addresses.map(({ kind, text }) => `${kind} ${text}`).join(", ")).toBe(expected);
});

test.each([
  ["client ops { uses = [main, masters, marathon, main] }", "main/api masters/api marathon/api"],
  ["client ops { uses = agents }", "web/api batch/api"],
  ["client lb { uses = [tasks] }", "web/tasks batch/tasks"],
  ["client lb { uses = [web/tasks] }", "web/tasks"],
  ["client prometheus", "main/metrics masters/metrics web/metrics batch/metrics marathon/metrics"],
  ["client prometheus { uses = [masters/metrics] }", "masters/metrics"],
  ['client ops { uses = [vip] }\nensemble vip { alias_of = main  servers = ["vip:2181"] }', "main/api"],
])("resolves the uses of %j", (text, expected) => {
  expect(clientIn(text)?.uses.map(({ role, access }) => `${role.name}/${access}`)).toEqual(expected.split(" "));
});

test.each([
  ["client kafka at 10.1.0.5/24", /^network-malformed.*host bits/],
  ["client kafka at 2001:db8:4000::/33", /^network-malformed.*host bits/],
  ["client kafka at 10.1.0.0/33", /from 0 to 32/],
  ["client kafka at 10.1.0.0/255.255.0.0", /netmask/],
  ["client kafka at 10.1.0/24", /an IP address before/],
  ["client kafka at 10.1.*", /write `10.1.0.0\/16`/],
  ["client kafka at 10.1.0.1-6", /write `10.1.0.\[1..6\]`/],
  ["client kafka at 0.0.0.0", /write `0.0.0.0\/0`/],
  ["client kafka at 10.1.0.300", /^wrong-type/],
  ["client kafka at 10.1.0.1:9092", /unexpected port/],
  ["client kafka at m[1..4]", /^unknown-name.*m4/],
  ["client kafka at 10.1.[0..255].[0..255], 10.2.[0..255].[0..255]", /^limit-exceeded/],
  ["client kafka on m*", /expected `at`/],
  ["client kafka 10.1.0.1", /expected `at`/],
  ["client kafka 3.9 at 10.1.0.1", /version = 3.9/],
  ["client kafka at 10.1.0.1 as k", /the name comes first/],
  ["client kafka at m* except m1", /declare a `group`/],
  ["client kafka at [10.1.0.1, 10.1.0.2]", /without brackets/],
  ["client at 10.1.0.1", /expected a product or a name/],
  ["kafka at 10.1.0.1", /did you mean `client kafka`/],
  ["client kafak", /^client-incomplete.*did you mean `kafka`/],
  ["client kafka2 { zk = main/k }", /^product-unknown.*`kafka as kafka2`/],
  ["client ops { uses = [] }", /^empty-value/],
  ["client ops { use = [main] }", /did you mean `uses`/],
  ["client ops { uses = [maraton] }", /did you mean `marathon`/],
  ["client ops { uses = [main/ops] }", /a path belongs in `zk`/],
  ["client ops { uses = [main]  user = ops }", /^client-incomplete.*requires `zk`/],
  ["client kafka\nclient kafka", /^duplicate-name/],
  ["client kafka as a/b", /^name-malformed/],
  ["client kafka { zk = mian/kafka }", /did you mean `main`/],
  ["client kafka { zk = /kafka }", /such as main\/kafka/],
  ["client kafka { zk = main/zookeeper }", /outside \/zookeeper/],
  ['client kafka { zk = "zk://u:hunter2@h:2181/k" }', /^wrong-type(?!.*hunter2)/],
  ['client kafka { user = secret("env:X") }', /^wrong-type(?!.*hunter2)/],
  ["client kafka { version = latest }", /a version such as/],
  ['client kafka { user = "${node.name}" }', /node/],
  ["client kafka { zk = main/k\nclient ops { uses = [main] }", /missing `}`/],
])("reports one problem in %j", (text, expected) => {
  expect(problemsIn(text)).toEqual([expect.stringMatching(expected)]);
});

describe("fixes", () => {
  testFixes("syntax-error", { "replaces `on`": ["client kafka on m*", "client kafka at m*"] });
  testFixes("network-malformed", {
    "clears host bits": ["client kafka at fd00::1:5/112", "client kafka at fd00::1:0/112"],
  });
});

test.each([" ", "\n"])("`client` is still a valid name, key and value, with %j between words", (space) => {
  const text = `cluster client { os = debian12 } let client = client node client at 10.0.0.1 { client = client }
    ensemble client on client { environment { CLIENT = $client Client = client } on client { tickTime = 2000 } }
    masters on client { zk = client } agents client on client framework marathon as client on client`;
  expect(specificAnalysisOf(text.replace(/\s+/g, space)).checked?.clients).toEqual([]);
});

test("a node that only runs a client isn't unused", () => {
  expect(problemsIn("node k1 at 10.0.2.1\nclient kafka at k1")).toEqual([]);
});

test("the formatter aligns adjacent clients", () => {
  expect(format("client solr at 10.30.0.0/24{zk=main/solr}\nclient kafka as k at ::/0,a{tls=true}")).toEqual({
    text: "client solr       at 10.30.0.0/24 { zk = main/solr }\nclient kafka as k at ::/0, a      { tls = true }\n",
  });
});
