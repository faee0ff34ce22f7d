// Labels of nodes that nothing reads.
import { expect, test } from "vitest";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { afterFix, help, messages, testMarks } from "../../../../helpers/findings.ts";

const cluster = (labels: string, settings = ""): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3] { ${labels} }
ensemble main on z* { ${settings} }
`;

testMarks("label-unused", {
  "an option of a daemon on the node": `cluster c
node z[1..3] at 10.0.0.[1..3] { dataDir = "/data/zk" }
                                ^^^^^^^ a setting of ensemble main
ensemble main on z*`,
  "a setting of a section": `cluster c
node z[1..3] at 10.0.0.[1..3] { heap = 2GB }
                                ^^^^ a setting of \`jvm\`
ensemble main on z*`,
  "a different spelling of an option, once for each name": `cluster c
node z1      at 10.0.0.1      { data_dir = "/a" }
                                ^^^^^^^^ resembles \`dataDir\` of ensemble main
node z[2..3] at 10.0.0.[2..3] { data_dir = "/b" }
ensemble main on z*`,
  "an option on the node that has the role": `cluster c
node x1      at 10.0.1.1      { tickTime = 1 }
node z[1..3] at 10.0.0.[1..3] { tickTime = 1 }
                                ^^^^^^^^ a setting of ensemble main
ensemble main on z*`,
  "a server ID": `cluster c
node z1 at 10.0.0.1 { myid = 7 }
                      ^^^^ not the server's ID
ensemble main on z*`,
});

const withLabel = (label: string, block = ""): string =>
  `cluster c { os = debian12 }\nnode a at 10.0.0.1 { ${label} }\nnode b at 10.0.0.2\nnode c at 10.0.0.3\nensemble main on a, b, c ${block}`;
const codesWith = (label: string, block?: string): readonly string[] =>
  specificDiagnosticsOf(withLabel(label, block)).map(({ code }) => code.code);

test.each(["id", "ID", "sid", "node_id", "zoo_my_id", "zookeeper_myid", "zk_server_id"])(
  "the label %s gets a notice if it differs from the server's ID",
  (key) => expect(codesWith(`${key} = 3`)).toEqual(["setting-misplaced"]),
);

test.each([
  ["id = 1", ""],
  ["id = 4711", ""],
  ['id = "i-0abc"', ""],
  ["broker_id = 3", ""],
  ["id = 3", "{ ids = { a: 7 } }"],
  ["id = 3", '{ dataDir = "/data/${node.id}" }'],
])("the label %s isn't mistaken for the server's ID %s", (label, block) => {
  expect(codesWith(label, block)).not.toContain("setting-misplaced");
});

test.each([
  ["az", "zone"],
  ["availability_zone", "zone"],
  ["availabilityZone", "zone"],
  ["Zone", "zone"],
  ["zoen", "zone"],
  ["rakc", "rack"],
  ["rack_id", "rack"],
  ["dc", "datacenter"],
  ["data_centre", "datacenter"],
  ["fault_domain", "domain"],
])("%s is renamed to the failure domain %s", (label, domain) => {
  expect(afterFix("label-unused", cluster(`${label} = a`))).toBe(cluster(`${domain} = a`));
});

test("a short label isn't taken for a misspelled setting", () => {
  expect(messages("unknown-setting", cluster("unit = 7"))).toEqual([]);
});

test("labels that only document a node aren't reported", () => {
  const names = `owner team env environment_name tier stage role purpose comment note description contact size color
    model vendor serial asset project product instance_type cost_center room row slot id kernel provider backup`;
  const labels = names.split(/\s+/).map((name) => `${name} = x`);
  const roles = "masters on z*\nagents on z*\nframework marathon on z*\nframework chronos on z* { http_port = 4400 }";
  expect(messages("label-unused", cluster(labels.join("  ")) + roles)).toEqual([]);
});

test("a failure domain that the node already has isn't suggested", () => {
  expect(messages("label-unused", cluster("zone = a  az = b"))).toEqual([]);
});

test.each([
  ["rack = r1  zone = a  datacenter = d  region = r  domain = x", ""],
  ['dataDir = "/data/zk"', 'dataDir = "${node.dataDir}"'],
  ['az = a  zone = "${node.az}"', ""],
  ["disk = ssd", 'environment { DISK = "${node.disk}" }'],
  ["os = debian12  user = zk", ""],
])("%s is read", (labels, settings) => {
  expect(messages("label-unused", cluster(labels, settings))).toEqual([]);
});

test("the suggested reference to an option is accepted", () => {
  const [, reference = ""] = /`(.*)`$/.exec(help("label-unused", cluster("maxClientCnxns = 5")) ?? "") ?? [];
  for (const code of ["label-unused", "wrong-type"])
    expect(messages(code, cluster("maxClientCnxns = 5", reference))).toEqual([]);
});

test.each([
  ["inti = sysv", "init"],
  ["niit = sys5", "init"],
  ["int = upstart", "init"],
  ["init_system = sysv", "init"],
  ["usr = zk", "user"],
  ["uesr = zk", "user"],
])("`%s` was meant as `%s`", (label, setting) => {
  expect(codesWith(label)).toEqual(["label-unused"]);
  expect(afterFix("label-unused", withLabel(label))).toContain(`{ ${label.replace(/\w+/, setting)} }`);
});

test.each(["unit = 12", "int = eth0", "use = batch", "role = db", "host = h1", "tier = 1", "driver = systemd"])(
  "`%s` is only a label",
  (label) => expect(codesWith(label)).toEqual([]),
);
