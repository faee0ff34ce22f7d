// Nodes from JSON, selectors by label, and amendments of such nodes.
import { describe, expect, test } from "vitest";
import type { Analysis } from "../../../../src/compiler/analysis.ts";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { printText } from "../../../../src/compiler/diagnostics/formats/text.ts";
import type { Node } from "../../../../src/compiler/model/cluster.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { applyToOwnText, specificAnalysisOf, type Files } from "../../../helpers/analyze.ts";

const hosts = {
  m3: { ip: "10.0.0.3", role: "master" },
  m1: { ip: "10.0.0.1", role: "master" },
  m2: { ip: "10.0.0.2", role: "master" },
  a10: { ip: "10.0.1.10", role: "agent", pool: "b", cpus: 16 },
  a2: { ip: "10.0.1.2", role: "agent", pool: "a", cpus: 64 },
  a1: { ip: "10.0.1.1", role: "agent", pool: "a", cpus: 64, tags: ["ssd", "gpu"] },
};
const head = "cluster prod { os = debian12  versions { mesos = 1.11.0-0.9.0 } }\n";
const roles = `ensemble main on role = master
masters on role = master
agents on role = agent { resources { cpus = "\${node.cpus}" } }
`;
const prod = `${head}node * from json("h.json")\n${roles}`;

function analyzed(files: Files, data: unknown = hosts): Analysis {
  const text = JSON.stringify(data, undefined, 2);
  return specificAnalysisOf(files, {
    otherFiles: { "h.json": text, "staging.json": text.replaceAll("10.0.", "10.1.") },
  });
}

function staging(changes: string, data: unknown = hosts, base = prod): Analysis {
  return analyzed({ "s.mesos": `include "p.mesos"\namend cluster staging\n${changes}`, "p.mesos": base }, data);
}

const found = ({ diagnostics }: Analysis) =>
  diagnostics.map(({ code, span }) => `${code.code} ${span.source.uri} ${spanText(span)}`);

/** Each node with its address, and with the label `key` if one is given. */
function nodesOf(analysis: Analysis, key?: string): string {
  expect(found(analysis)).toEqual([]);
  const valueOf = (node: Node) => (key === undefined ? node.address?.text : node.settings.get(key)?.text) ?? "-";
  return (analysis.cluster?.nodes ?? []).map((node) => `${node.name}=${valueOf(node)}`).join(" ");
}

const withA2 = (fields: object) => ({ ...hosts, a2: { ...hosts.a2, ...fields } });

describe("the entries", () => {
  const servers = (clause: string) => `${head}node ${clause}\nensemble main on zk*`;
  const addresses = "zk1=10.0.0.1 zk2=10.0.0.2 zk3=10.0.0.3";
  const each = (entry: (address: string) => unknown) =>
    Object.fromEntries([3, 1, 2].map((number) => [`zk${number}`, entry(`10.0.0.${number}`)]));

  test.each([
    ['* from json("h.json")', each((address) => address)],
    ['* from json("h.json")', each((address) => ({ address, ip: "10.9.9.9" }))],
    ['* from json("h.json")', each((ip) => ({ ansible_host: "203.0.113.1", ip, name: "other", meta: { a: 1 } }))],
    ['* from json("h.json")', each((ansible_host) => ({ ansible_host, ansible_user: "admin", public_ip: "" }))],
    ['* from json("h.json") at "${node.private_ip}"', each((private_ip) => ({ private_ip, ip: "203.0.113.1" }))],
    ['* from json("h.json#/hosts")', { hosts: { sensitive: false, type: "any", value: each((address) => address) } }],
    ['zk[1..3] from json("h.json") at 10.0.0.[1..3]', each(() => ({ owner: "ops" }))],
    ['* from $hosts\nlet hosts = json("h.json")', each((address) => address)],
  ])("node %s", (clause, data) => {
    expect(nodesOf(analyzed(servers(clause), data))).toBe(addresses);
  });

  test("are sorted by name, with numbers by value", () => {
    expect(nodesOf(analyzed(prod), "cpus")).toBe("a1=64 a2=64 a10=16 m1=- m2=- m3=-");
  });

  test("override the block, whose values can use them", () => {
    const text = prod.replace('.json")', '.json") { pool = c  place = "${node.role}-${node.pool}" }');
    const expected = "a1=agent-a a2=agent-a a10=agent-b m1=master-c m2=master-c m3=master-c";
    expect(nodesOf(analyzed(text), "place")).toBe(expected);
  });

  test("can set a node's operating system", () => {
    const { cluster } = analyzed(prod, withA2({ os: "debian11" }));
    expect(cluster?.nodes.filter(({ platform }) => platform.name === "debian11").map(({ name }) => name)).toEqual([
      "a2",
    ]);
  });

  test("name failure domains", () => {
    const data = each((ip) => ({ ip, rack: ip.endsWith("3") ? "b" : "a" }));
    const written = `${head}node zk[1..2] at 10.0.0.[1..2] { rack = a }\nnode zk3 at 10.0.0.3 { rack = b }\nensemble main on zk*`;
    const messages = ({ diagnostics }: Analysis) => diagnostics.map((each) => inWords(each).message);
    expect(messages(analyzed(servers('* from json("h.json")'), data))).toEqual(messages(analyzed(written)));
    expect(messages(analyzed(written))).toHaveLength(1);
  });

  test("keep a password out of the labels and the messages", () => {
    const analysis = analyzed(`${prod}group g = db_password = x`, withA2({ ansible_become_password: "hunter2" }));
    expect(analysis.cluster?.nodes.flatMap(({ settings }) => [...settings.keys()])).not.toContain(
      "ansible_become_password",
    );
    const used = analyzed(`${prod}group g = db_password = hunter3`, withA2({ db_password: "hunter2" }));
    expect(found(used)).toContain("selector-unmatched cluster.mesos db_password = hunter3");
    expect(printText(used.diagnostics)).not.toContain("hunter2");
  });

  test("that the pattern omits are reported", () => {
    const data = { ...each((address) => address), zk4: "10.0.0.4", web1: "10.0.2.1" };
    const { diagnostics } = analyzed(servers('zk[1..3] from json("h.json")'), data);
    expect(diagnostics.map(({ code, span }) => `${code.severity} ${spanText(span)}`)).toEqual([
      'warning "zk4"',
      'information "web1"',
    ]);
  });
});

describe("a mistake is reported once", () => {
  const renamed = (from: string, to: string) => JSON.parse(JSON.stringify(hosts).replaceAll(from, to)) as unknown;

  test.each([
    [withA2({ ip: "10.0.1.400" }), 'wrong-type h.json "10.0.1.400"'],
    [withA2({ ip: "10.0.1.1" }), 'address-duplicate h.json "10.0.1.1"'],
    [withA2({ ip: null, ansible_host: "203.0.113.1" }), 'address-unmapped h.json "ip"'],
    [withA2({ ip: undefined }), 'address-unmapped h.json "a2"'],
    [withA2({ ip: ["10.0.1.2"] }), "wrong-type h.json ["],
    [withA2({ cpus: "lots" }), 'resources-malformed h.json "lots"'],
    [withA2({ cpus: undefined }), 'unknown-name h.json "a2"'],
    [withA2({ cpus: "" }), 'unknown-name h.json "a2"'],
    [withA2({ role: "agnet" }), 'unused-declaration h.json "a2"'],
    [withA2({ role: { name: "agent" } }), "wrong-type h.json {"],
    [withA2({ rack: ["a", "b"] }), "wrong-type h.json ["],
    [withA2({ az: "a" }), 'label-unused h.json "a"'],
    [withA2({ os: "linux" }), 'os-unknown h.json "linux"'],
    [withA2({ user: "ubuntu" }), 'unknown-setting h.json "user"'],
    [{ ...hosts, m2: null }, 'address-unmapped h.json "m2"'],
    [{ ...hosts, m2: { ...hosts.m2, myid: 7 } }, "label-unused h.json 7"],
    [{ ...hosts, m2: { ...hosts.m2, observer: true } }, "label-unused h.json true"],
    [{ hosts }, 'address-unmapped h.json "hosts"'],
    [renamed('"m2"', '"m 2"'), 'name-malformed h.json "m 2"'],
    [renamed('"a2"', '"A1"'), expect.stringMatching(/^duplicate-name h.json "[aA]1"/)],
    [renamed('"ip"', '"private_ip"'), 'address-unmapped h.json "m3"'],
    [{}, "json-invalid h.json {"],
    [Object.values(hosts), "wrong-type h.json ["],
  ])("in the data: %#", (data, expected) => {
    const client = "client kafka at role = agent";
    expect(found(analyzed(prod.replace("os =", "firewall = none  os =") + client, data))).toEqual([expected]);
  });

  test("although a firewall admits the node as a client", () => {
    const text = `${prod.replace("os =", "firewall = nftables  os =")}client ops at tags = gpu { uses = [masters, tasks] }`;
    expect(found(analyzed(text, { ...hosts, a1: { ...hosts.a1, ip: "x y" } }))).toEqual(['wrong-type h.json "x y"']);
  });

  test("and an `allow` comment at the call accepts it", () => {
    const text = prod.replace("node *", "# mesosc: allow unused-declaration being repaired\nnode *");
    expect(found(analyzed(text, withA2({ role: "spare" })))).toEqual([]);
  });

  test.each([
    ["role = agent {", "role = agnet {"],
    ["role = agent {", "rol = agent {"],
    ["role = agent {", "node.role = agent {"],
    ["role = agent {", "pool = agent {"],
    ["role = agent {", "agent {"],
    ["* from json", "* at json"],
    ['json("h.json")', '"h.json"'],
  ])("in the cluster file, with a fix that restores `%s` from `%s`", (right, wrong) => {
    const { diagnostics } = analyzed(prod.replace(right, wrong));
    expect(diagnostics.map(({ fix }) => fix && [...applyToOwnText(fix).values()].join(""))).toEqual([prod]);
  });

  test("for addresses that would be assigned by position", () => {
    expect(found(analyzed(prod.replace('.json")', '.json") at 10.0.0.[1..6]')))).toEqual([
      "wrong-type cluster.mesos 10.0.0.[1..6]",
    ]);
  });
});

describe("a selector", () => {
  test.each([
    ["pool = a", "a1 a2"],
    ['pool = "b", m1', "a10 m1"],
    ["pool = $wanted\nlet wanted = b", "a10"],
    ["tags = gpu", "a1"],
    ["cpus = 64 except tags = ssd", "a2"],
    ["pool = b, pool = a", "a10 a1 a2"],
    ["os = debian12 except role = master", "a1 a2 a10"],
    ["big\ngroup big = cpus = 64", "a1 a2"],
  ])("on %s", (selector, expected) => {
    const { cluster } = analyzed(prod.replace(/agents on.*/, () => `agents on ${selector}`));
    expect(cluster?.agents[0]?.members.map(({ node }) => node.name).join(" ")).toBe(expected);
  });

  test("in an override matches only the role's nodes", () => {
    const text = prod.replace(
      "resources",
      "on pool = a { on cpus = 64 except tags = gpu { gc_delay = 3d } } resources",
    );
    const analysis = analyzed(text, { ...hosts, m1: { ...hosts.m1, pool: "a" } });
    const selected = analysis.checked?.agents[0]?.members.filter(({ settings }) => settings.has("gc_delay"));
    expect(selected?.map(({ node }) => node.name)).toEqual(["a2"]);
  });

  test.each(["pool = b", "[pool = b]"])("in `observers = %s`", (value) => {
    const { checked } = analyzed(prod.replace("master\n", `master { observers = ${value} }\n`));
    expect(checked?.ensembles[0]?.servers.map(({ id, observer }) => `${id}${observer ? "o" : ""}`)).toEqual([
      "1",
      "2",
      "3",
      "10o",
    ]);
  });

  test("in a client's addresses", () => {
    const { checked } = analyzed(`${prod}client kafka at pool = a, 10.9.0.0/24`);
    expect(checked?.clients[0]?.addresses.map(({ text }) => text)).toEqual(["10.0.1.1", "10.0.1.2", "10.9.0.0/24"]);
  });

  test("makes a handwritten label count as used", () => {
    const text = `${head}node zk[1..3] at 10.0.0.[1..3] { az = a }\nensemble main on az = a`;
    expect(found(analyzed(text))).toEqual([]);
  });

  test.each([
    ["role = agent, pool = a", ["selector-ambiguous cluster.mesos pool = a"]],
    ["a*, pool = a", ["selector-ambiguous cluster.mesos pool = a"]],
    ["pool = b, cpus = 64", []],
  ])("warns about a comma only if the terms overlap: %s", (selector, expected) => {
    expect(found(analyzed(prod.replace("role = agent", selector)))).toEqual(expected);
  });
});

describe("a server's ID", () => {
  const idsOf = (analysis: Analysis) => {
    expect(found(analysis)).toEqual([]);
    return analysis.checked?.ensembles[0]?.servers.map(({ id, member }) => `${member?.node.name}=${id}`).join(" ");
  };
  const servers = (...names: readonly string[]) =>
    Object.fromEntries(names.map((name, index) => [name, `10.0.0.${index + 1}`]));
  const text = `${head}node * from json("h.json")\nensemble main on *`;

  test("is the number in its name", () => {
    expect(idsOf(analyzed(text, servers("zk7", "zk01", "zk4.example.com")))).toBe("zk01=1 zk4.example.com=4 zk7=7");
  });

  test("of a handwritten node doesn't depend on the nodes from data before it", () => {
    expect(idsOf(analyzed(`${text}\nnode extra9 at 10.0.0.9`, servers("zk1", "zk2")))).toBe("zk1=1 zk2=2 extra9=9");
  });

  test("of a handwritten node doesn't depend on labels from data", () => {
    const written = `${head}node n[1..4] at 10.0.0.[1..4] { role = json("h.json#/\${node.name}") }
ensemble main on role = zk
client kafka at role = kafka`;
    expect(idsOf(analyzed(written, { n1: "zk", n2: "kafka", n3: "zk", n4: "zk" }))).toBe("n1=1 n3=3 n4=4");
  });

  test.each([
    [["oak", "ash", "elm"], "ash=1 elm=2 oak=3"],
    [["zk-0", "zk-1", "zk-2"], "zk-0=1 zk-1=2 zk-2=3"],
    [["n1001", "n1002", "n1003"], "n1001=1 n1002=2 n1003=3"],
  ])("must be listed for %j", (names, expected) => {
    const { diagnostics } = analyzed(text, servers(...names));
    expect(diagnostics.map(({ code }) => code.code)).toEqual(["myid-missing"]);
    const [fixed = ""] = diagnostics.flatMap(({ fix }) => (fix === undefined ? [] : [...applyToOwnText(fix).values()]));
    expect(idsOf(analyzed(fixed, servers(...names)))).toBe(expected);
  });
});

describe("an amendment", () => {
  const repoint = 'amend node * from json("staging.json")';

  test.each([
    ["", undefined, "a1=10.1.1.1 a2=10.1.1.2 a10=10.1.1.10 m1=10.1.0.1 m2=10.1.0.2 m3=10.1.0.3"],
    [
      "\ndrop node a[2,10]\namend node m[1..2] at 10.2.0.[1..2]",
      undefined,
      "a1=10.1.1.1 m1=10.2.0.1 m2=10.2.0.2 m3=10.1.0.3",
    ],
    ["\ndrop node a?\nnode a1 at 10.2.1.1 { role = agent  cpus = 1 }", "cpus", "a10=16 m1=- m2=- m3=- a1=1"],
    [" { pool = s }", "pool", "a1=s a2=s a10=s m1=s m2=s m3=s"],
    ["\namend node a* { pool = s }\namend node a2 { drop pool }", "pool", "a1=s a2=- a10=s m1=- m2=- m3=-"],
  ])("points at another file, and then has: %j", (more, key, expected) => {
    expect(nodesOf(staging(repoint + more), key)).toBe(expected);
  });

  test.each(["amend node a1 { pool = c }", "drop node a2"])(
    "keeps the order of the roles after %j in the same file",
    (change) => {
      const second = "agents second on role = agent { port = 5052 }";
      const order = (main: string) =>
        analyzed({ "p.mesos": `${main}\ninclude "more.mesos"`, "more.mesos": second }).cluster?.roles.map(
          ({ name, instance }) => [name, instance],
        );
      expect(order(prod)).toHaveLength(4);
      expect(order(prod + change)).toEqual(order(prod));
    },
  );

  test("replaces handwritten nodes with data, and data with handwritten nodes", () => {
    const written = `${head}node zk[1..3] at 10.0.0.[1..3]\nensemble main on *`;
    const data = { zk1: "10.0.0.1", zk2: "10.0.0.2", zk4: "10.0.0.4" };
    expect(nodesOf(staging(repoint, data, written))).toBe("zk1=10.1.0.1 zk2=10.1.0.2 zk4=10.1.0.4");
    const read = written.replace(/zk\[.*/, '* from json("h.json")');
    expect(nodesOf(staging("drop node *\nnode s[1..3] at 10.2.0.[1..3]", data, read))).toBe(
      "s1=10.2.0.1 s2=10.2.0.2 s3=10.2.0.3",
    );
  });

  test("names one of two declarations by its pattern", () => {
    const base = prod.replace(/node .*/, 'node m* from json("h.json")\nnode a* from json("h.json")');
    const changes = ["m*", "a*"].map((pattern) => repoint.replace("*", pattern)).join("\n");
    expect(nodesOf(staging(changes, hosts, base))).not.toContain("10.0.");
    expect(found(staging(repoint, hosts, base))).toEqual(["amend-invalid s.mesos *"]);
  });

  test("changes single nodes in the file that reads them", () => {
    expect(nodesOf(analyzed(`${prod}drop node a1\namend node a2 { cpus = 8 }`), "cpus")).toBe(
      "a2=8 a10=16 m1=- m2=- m3=-",
    );
  });

  test.each(["drop node a02", "amend node a[2..3] { pool = s }"])("warns about a missing node: %s", (change) => {
    expect(found(staging(`${repoint}\n${change}`))).toEqual([`selector-unmatched s.mesos ${change.split(" ")[2]}`]);
  });

  test("isn't needed for a node that the base drops from its own file", () => {
    const text = JSON.stringify(hosts);
    const otherFiles = { "h.json": text, "staging.json": text.replaceAll("10.0.", "10.1.").replace('"a1"', '"a5"') };
    const files = {
      "s.mesos": `include "p.mesos"\namend cluster staging\n${repoint}`,
      "p.mesos": `${prod}drop node a1`,
    };
    expect(found(specificAnalysisOf(files, { otherFiles }))).toEqual([]);
  });

  test("is required, so that the hosts aren't shared", () => {
    const { diagnostics } = staging("");
    expect(diagnostics.map((each) => inWords(each).help)).toEqual([
      expect.stringContaining('amend node * from json("PATH")'),
    ]);
  });

  test("of the addresses alone doesn't inherit the labels of other hosts", () => {
    expect(found(staging("amend node m[1..3] at 10.1.0.[1..3]\ndrop node a[2,10]\namend node a1 at 10.1.1.1"))).toEqual(
      ["value-inherited s.mesos cluster staging"],
    );
  });
});

describe("`at json(…)` with a call for each label", () => {
  const base = `${head.replace("os =", "firewall = nftables  os =")}node m[1..3] at 10.0.0.[1..3]
node a[1..2] at json("h.json#/\${node.name}/ip") {
  pool = json("h.json#/\${node.name}/pool")
  cpus = json("h.json#/\${node.name}/cpus")
}
ensemble main on m*
masters on m*
agents on a* { resources { cpus = "\${node.cpus}" } }
client operators at 10.9.0.0/24 { uses = [masters, tasks] }`;
  const { a1, a2, a10 } = hosts;

  test("reports a new host", () => {
    expect(found(analyzed(base, { a1, a2, a10 }))).toEqual(['unused-declaration h.json "a10"']);
  });

  test.each([{ a1 }, { a2 }])("reports a removed host once", (data) => {
    expect(found(analyzed(base, data))).toEqual(['json-invalid cluster.mesos "h.json#/${node.name}/ip"']);
  });

  test("rejects an environment that reads the labels of the base's hosts, unless it repeats the calls", () => {
    const addresses =
      'amend node m[1..3] at 10.1.0.[1..3]\namend node a[1..2] at json("staging.json#/${node.name}/ip")';
    const { diagnostics } = staging(addresses, { a1, a2 }, base);
    expect(diagnostics.map(({ code }) => `${code.severity} ${code.code}`)).toEqual(["error value-inherited"]);
    const labels = ["pool", "cpus"].map((key) => `${key} = json("h.json#/\${node.name}/${key}")`).join("  ");
    expect(found(staging(`${addresses} { ${labels} }`, { a1, a2 }, base))).toEqual([]);
  });
});

describe("several changes to nodes from data", () => {
  const repoint = 'amend node * from json("staging.json")';
  const staged = "a1=10.1.1.1 a2=10.1.1.2 a10=10.1.1.10 m1=10.1.0.1 m2=10.1.0.2 m3=10.1.0.3";
  const written = `${head}node m[1..3] at 10.0.0.[1..3] { role = master }\nensemble main on m*\nmasters on m*\nagents on *`;

  test.each([
    ["drop node *", prod],
    ["drop node a*\ndrop node m?", prod],
    ["drop node m[1..3]", written],
  ])("`%s` keeps the nodes that replace the dropped ones", (drop, base) => {
    expect(nodesOf(staging(`${drop}\nnode * from json("staging.json")`, hosts, base))).toBe(staged);
  });

  test("a dropped node can't be amended", () => {
    const changes = `${repoint}\ndrop node a1\namend node a1 { cpus = 8 }`;
    expect(found(staging(changes))).toEqual(["selector-unmatched s.mesos a1"]);
  });

  test("the last `at` applies", () => {
    const data = Object.fromEntries(
      Object.entries(hosts).map(([name, host]) => [name, { ...host, dns: `${name}.prod.example` }]),
    );
    const base = `${prod}amend node * at "\${node.dns}"`;
    expect(nodesOf(staging(`${repoint} at "\${node.ip}"`, data, base))).toBe(staged);
  });

  test("the block overrides the entries if the base is handwritten", () => {
    expect(nodesOf(staging(`${repoint} { pool = s }`, hosts, written), "pool")).toBe("a1=s a2=s a10=s m1=s m2=s m3=s");
  });

  test.each([
    ["amend node a2 { ip = 10.0.1.9 }", "`amend node a2 at 10.0.1.9`"],
    ["amend node m2 { observer = true }", "`observers = m2`"],
  ])("`%s` is reported as only a label", (change, help) => {
    expect(analyzed(prod + change).diagnostics.map((each) => inWords(each).help)).toEqual([
      expect.stringContaining(help),
    ]);
  });
});

test("the values that a selector could match are listed without passwords", () => {
  const { diagnostics } = analyzed(`${prod}client kafka at url = x`, withA2({ url: "https://u:hunter2@x/" }));
  expect(printText(diagnostics)).toContain("the values of `url` are https://(secret)@x/");
});

test("a fix adds no server whose name has an ID that is in use", () => {
  const data = { m1: "10.0.0.1", m2: "10.0.0.2", x1: "10.0.0.3" };
  const { diagnostics } = analyzed(`${head}node * from json("h.json")\nensemble main on m*`, data);
  expect(diagnostics.map(({ code }) => code.code)).toContain("ensemble-even");
  expect(printText(diagnostics)).not.toContain("on m*, x1");
});

describe("an `allow` comment about a value in a JSON file", () => {
  const servers = `${head}node zk[1..3] at 10.0.0.[1..3]`;
  const allow = "# mesosc: allow myid-range running\n";

  test("covers only its own call", () => {
    const data = Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((number) => [`zk${number}`, 300 + number]));
    const ids = Object.keys(data).map((name) => `${name}: json("h.json#/${name}"),\n`);
    const text = (lines: readonly string[]) =>
      `${servers.replaceAll("3]", "7]")}\nensemble main on * { ids = {\n${lines.join("")}} }`;
    expect(found(analyzed(text(ids.map((line) => allow + line)), data))).toEqual([]);
    expect(found(analyzed(text([allow, ...ids]), data))).toHaveLength(6);
  });

  test("goes where a handwritten node's label is used", () => {
    const text = (comment: string) =>
      `${servers} {\nimage = json("h.json")\n${comment}os = "\${node.image}"\n}\nensemble main on *`;
    expect(found(analyzed(text(""), "debian14"))).toEqual(['version-newer h.json "debian14"']);
    expect(found(analyzed(text("# mesosc: allow version-newer tested\n"), "debian14"))).toEqual([]);
  });
});

test("the advice for an even number of servers names the data", () => {
  const { diagnostics } = analyzed(prod, { m1: hosts.m1, m2: hosts.m2, a1: hosts.a1 });
  const advice = expect.stringContaining("with `role = master` to h.json") as string;
  expect(diagnostics.map((each) => inWords(each).help)).toEqual([advice, advice]);
});

describe("a label that silently misses its purpose", () => {
  test.each([
    ["amend node a2 { cpu = 8 }", hosts, "label-unused cluster.mesos cpu"],
    ["amend node a2 { gc_delay = 1d }", hosts, "label-unused cluster.mesos gc_delay"],
    ["", withA2({ inti: "sysv" }), 'label-unused h.json "sysv"'],
    ["", withA2({ OS: "rhel9" }), 'label-unused h.json "rhel9"'],
    ["", withA2({ packging: "tarball" }), 'label-unused h.json "tarball"'],
    ["client kafka at pool = a", { ...hosts, a10: { ...hosts.a10, pool: "A" } }, 'label-inconsistent h.json "A"'],
  ])("is reported: %s", (more, data, expected) => {
    expect(found(analyzed(prod + more, data))).toEqual([expected]);
  });

  test("isn't suspected in the fields of other tools", () => {
    const fields = { OS: "Linux", unit: 12, users: 3, host: "h", cgroup: "/a", Version: 7, init: "sysv", int: "sysv" };
    expect(found(analyzed(prod, withA2(fields))).filter((each) => each.startsWith("label-"))).toEqual([]);
  });

  test("is reported although the block has a default", () => {
    const text = prod.replace('.json")', '.json") { cpus = 8 }');
    expect(found(analyzed(text, withA2({ cpus: undefined, cpu: 64 })))).toEqual(["label-unused h.json 64"]);
  });

  test("isn't blamed on the data if the cluster file misspells it", () => {
    expect(found(analyzed(prod.replace("node.cpus", "node.cpu")))).toEqual(["unknown-name cluster.mesos ${node.cpu}"]);
  });
});

test("an environment with its own data inherits the rules for all hosts, but not the changes to the base's hosts", () => {
  const base = `${prod}drop node a1\namend node a2 { cpus = 8 }\namend node a1? { cpus = 4 }`;
  const analysis = staging('amend node * from json("staging.json")', hosts, base);
  expect(nodesOf(analysis, "cpus")).toBe("a1=64 a2=64 a10=4 m1=- m2=- m3=-");
});

test("a file that is cut off gets the advice to generate it again", () => {
  const { diagnostics } = specificAnalysisOf(prod, { otherFiles: { "h.json": JSON.stringify(hosts).slice(0, 60) } });
  expect(diagnostics.map((each) => inWords(each).help)).toEqual(["the file is incomplete; generate it again"]);
});
