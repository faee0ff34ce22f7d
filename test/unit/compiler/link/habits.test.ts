// Notations of HCL, YAML, Ansible and the shell, and valid values that were probably meant differently.
import { describe, expect, test } from "vitest";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import { describe as inWords, fullText } from "../../../../src/compiler/diagnostics/describe.ts";
import { format } from "../../../../src/formatter/format.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { applyToOwnText, specificAnalysisOf, type Files } from "../../../helpers/analyze.ts";

/** Adds the declarations that a snippet lacks. */
function complete(text: string): string {
  const defaults = {
    cluster: "cluster c { os = ubuntu26.04  firewall = none }",
    node: "node m[1..3] at 10.0.0.[1..3]",
    ensemble: "ensemble main on m*",
  };
  const missing = Object.entries(defaults).filter(([keyword]) => !new RegExp(`^ *${keyword} `, "m").test(text));
  return [text, ...missing.map(([, line]) => line), /^agents/m.test(text) ? "masters on m*" : ""].join("\n");
}

const ensemble = (block: string): string => `ensemble main on m* { ${block} }`;
const withDirectory = (value: string): string => `let d = "/srv/a"\n${ensemble(`dataDir = ${value}`)}`;
const nodes = (block: string): string => `node m[1..3] at 10.0.0.[1..3] { ${block} }`;
const agents = (block: string): string => `agents on m* { ${block} }`;
const backup = (block: string): string => ensemble(`backup { ${block} }`);

function problemsIn(files: Files): readonly Diagnostic[] {
  const { diagnostics } = specificAnalysisOf(typeof files === "string" ? complete(files) : files);
  return diagnostics.filter(({ code }) => code.severity !== "information");
}

function formatted(text: string): unknown {
  return format({ uri: "", name: "", text: text.replaceAll(/\s+/g, " ") });
}

const safe: readonly (readonly [written: string, place: string, meant: string])[] = [
  [ensemble("jvm = { heap = 2GB }"), "=", ensemble("jvm { heap = 2GB }")],
  [ensemble('jvm={ heap = 2GB, options = ["-Da=b"], }'), "=", ensemble('jvm { heap = 2GB  options = ["-Da=b"] }')],
  [ensemble("jvm: { heap: 2GB }"), ":", ensemble("jvm { heap = 2GB }")],
  [ensemble("jvm.heap = 2GB"), "jvm.heap", ensemble("jvm { heap = 2GB }")],
  [
    ensemble('backup.to = "/b"  tickTime = 2000  backup.keep = 3'),
    "backup.to",
    ensemble('backup { to = "/b"  keep = 3 }  tickTime = 2000'),
  ],
  ["cluster c { versions.zookeeper = 3.8.0 }", "versions.zookeeper", "cluster c { versions { zookeeper = 3.8.0 } }"],
  ["cluster c = { os = debian12 }", "=", "cluster c { os = debian12 }"],
  [ensemble("ids = {\nm1=4\nm2 = 5\n}"), "=", ensemble("ids = { m1: 4, m2: 5 }")],
  [ensemble("tickTime: 2000"), ":", ensemble("tickTime = 2000")],
  [ensemble("tickTime = 2000,initLimit = 10"), ",", ensemble("tickTime = 2000  initLimit = 10")],
  ["node m[01:03] at 10.0.0.[1..3]", "01:03", "node m[01..03] at 10.0.0.[1..3]"],
  ["node m[a:c] at 10.0.0.[1..3]", "a:c", "node m[a,b,c] at 10.0.0.[1..3]"],
  ["node m[1..3] at 10.0.0.[1:5:2]", "1:5:2", "node m[1..3] at 10.0.0.[1,3,5]"],
  ["node m{1..3} at 10.0.0.[1..3]", "m{1..3}", "node m[1..3] at 10.0.0.[1..3]"],
  ["node m{a..c} at 10.0.0.[1..3]", "m{a..c}", "node m[a,b,c] at 10.0.0.[1..3]"],
  ['node m[1..3] at "m{1..3}.example"', "{1..3}", 'node m[1..3] at "m[1..3].example"'],
  ["ensemble main on m{1,2,3} { tickTime = 2000 }", "m{1,2,3}", "ensemble main on m[1,2,3] { tickTime = 2000 }"],
  ['ensemble main on [m1, "m2", m3,]', "[", "ensemble main on m1, m2, m3"],
  [ensemble("on [m1, m2] { maxClientCnxns = 99 }"), "[", ensemble("on m1, m2 { maxClientCnxns = 99 }")],
  ["group g = [m1, m2, m3]\nensemble main on g", "[", "group g = m1, m2, m3\nensemble main on g"],
  ["node m[1..3] at [10.0.0.1, 10.0.0.[2..3]]", "[", "node m[1..3] at 10.0.0.1, 10.0.0.[2..3]"],
  [
    "node m[1..2] at 10.0.0.[1..2]\nnode m3 ansible_host=10.0.0.3",
    "ansible_host=",
    "node m[1..2] at 10.0.0.[1..2]\nnode m3 at 10.0.0.3",
  ],
  [withDirectory('"${var.d}/zk"'), "${var.d}", withDirectory('"${d}/zk"')],
  [withDirectory("${d}/zk"), "${d}/zk", withDirectory('"${d}/zk"')],
  ["ensemble main on m1, \\\n  m2, m3", "\\", "ensemble main on m1, m2, m3"],
];

const workers = "node w[1..2] at 10.0.1.[1..2] { role = worker }\nnode m[1..3] at 10.0.0.[1..3]\n";
const framework = (head: string): string => `masters on m*\nframework ${head} on m*`;
const options = (value: string): string => ensemble(`jvm { options = ${value} }`);

const suggestions: typeof safe = [
  [ensemble("\n  jvm:\n    heap: 2GB\n  tickTime = 2000"), ":", ensemble("jvm { heap = 2GB }  tickTime = 2000")],
  [
    ensemble('jvm { heap = 2GB }  jvm.options = ["-Da=b"]'),
    "jvm.options",
    ensemble('jvm { options = ["-Da=b"]  heap = 2GB }'),
  ],
  [
    "cluster c {\n  os = ubuntu26.04  firewall = none\n  ensemble main on m*\n}",
    "ensemble",
    "cluster c { os = ubuntu26.04  firewall = none }\n ensemble main on m*",
  ],
  ["cluster c { tls = false }\nensemble main on m*", "tls", "cluster c {}\nensemble main on m* { tls = false }"],
  ["cluster c { heap = 1GB }\nensemble main on m*", "heap", "cluster c {}\nensemble main on m* { jvm { heap = 1GB } }"],
  [ensemble("tls { enabled = false }"), "tls", ensemble("tls = false")],
  [ensemble("maxClientConnections = 300"), "maxClientConnections", ensemble("maxClientCnxns = 300")],
  [ensemble('dataDirectory = "/srv/zk"'), "dataDirectory", ensemble('dataDir = "/srv/zk"')],
  [ensemble('jvm { options =\n  - "-Da=b"\n  - "-Dc=d"\n}'), "-", ensemble('jvm { options = ["-Da=b", "-Dc=d"] }')],
  [
    ensemble("jvm {\noptions:\n- -Da=b\n- -Dc=d\nheap = 1GB }"),
    "-",
    ensemble('jvm { options = ["-Da=b", "-Dc=d"] heap = 1GB }'),
  ],
  [ensemble('jvm { options =\n  - "-Da=b" }'), "-", ensemble('jvm { options = ["-Da=b"] }')],
  [ensemble("\n  jvm {\n    heap = 2GB\n\n  tickTime = 2000\n"), "B", ensemble("jvm { heap = 2GB }  tickTime = 2000")],
  [
    ensemble("\n  jvm { heap = 2GB\n  environment { A = 1 }\n"),
    "B",
    ensemble("jvm { heap = 2GB }  environment { A = 1 }"),
  ],
  [ensemble("\n  ids = { m1: 4\n  tickTime = 2000\n"), "4", ensemble("ids = { m1: 4 }  tickTime = 2000")],
  [ensemble("environment { export TZ=UTC }"), "export", ensemble("environment { TZ=UTC }")],
  [ensemble("environment { A = set\nset TZ=UTC }"), "set", ensemble("environment { A = set  TZ=UTC }")],
  [ensemble("environment { Environment=TZ=UTC }"), "Environment=", ensemble("environment { TZ=UTC }")],
  [ensemble("env { A = 1 }"), "env", ensemble("environment { A = 1 }")],
  [ensemble("maxClientCnxns = null"), "null", ensemble("")],
  ["ensemble main on all", "all", "ensemble main on *"],
  [backup('to = "/b"  keep = 7d'), "7d", backup('to = "/b"  keep = 168')],
  [backup('to = "/b"  keep = 2w  every = 1d'), "2w", backup('to = "/b"  keep = 14  every = 1d')],
  [backup('to = "/b"  every = daily'), "daily", backup('to = "/b"  every = 1d')],
  [withDirectory("$d/zk"), "$d/zk", withDirectory('"${d}/zk"')],
  [withDirectory("{{ d }}"), "{{ d }}", withDirectory('"${d}"')],
  [withDirectory('"{{ d }}/zk"'), '"{{ d }}/zk"', withDirectory('"${d}/zk"')],
  [withDirectory("var.d"), "var.d", withDirectory("$d")],
  [nodes("note = <<EOT\n  a = 'b\n  EOT\n"), "<<EOT", nodes('note = """\n  a = \'b\n  """')],
  [`var d = "/srv/a"\n${ensemble("dataDir = $d")}`, "var", withDirectory("$d")],
  [withDirectory('$d + "/zk"'), "+", withDirectory('"${d}/zk"')],
  [withDirectory('"/a" ~ $d ~ "/zk"'), "~", withDirectory('"/a${d}/zk"')],
  [withDirectory('f"{d}/zk"'), 'f"{d}/zk"', withDirectory('"${d}/zk"')],
  [withDirectory("`${d}/zk`"), "`${d}/zk`", withDirectory('"${d}/zk"')],
  [`let a = [-Xss1m]\n${options('$a + ["-Dc=d"]')}`, "+", `let a = [-Xss1m]\n${options('[$a, "-Dc=d"]')}`],
  [options('("-Da=b", "-Dc=d")'), "(", options('["-Da=b", "-Dc=d"]')],
  [options("[-Da=b]"), "=", options('["-Da=b"]')],
  [ensemble("tickTime = 2 * 1000"), "*", ensemble("tickTime = 2000")],
  [ensemble("tickTime = 2_000"), "2_000", ensemble("tickTime = 2000")],
  [ensemble("tickTime := 2000"), ":=", ensemble("tickTime = 2000")],
  [ensemble('"tickTime": 2000, "initLimit": 10'), '"tickTime":', ensemble("tickTime = 2000  initLimit = 10")],
  [ensemble("jvm { heap = -Xmx2g }"), "-Xmx2g", ensemble("jvm { heap = 2GB }")],
  [ensemble('environment { A = "-Da=b \\\n  -Dc=d" }'), "\\", ensemble('environment { A = "-Da=b -Dc=d" }')],
  [nodes("\n  note = |\n    a b\n"), "|", nodes('note = """\n    a b"""')],
  [agents("gc_disk_headroom = 10%"), "10%", agents("gc_disk_headroom = 0.1")],
  ["cluster c { os = debian 12 }", "debian 12", "cluster c { os = debian12 }"],
  ["cluster c { os = Ubuntu 22.04.3 LTS }", "Ubuntu 22.04.3 LTS", "cluster c { os = ubuntu22.04 }"],
  [`${workers}agents on role:worker`, "role:worker", `${workers}agents on role = worker`],
  [`${workers}agents on w* and m1`, "and", `${workers}agents on w*, m1`],
  [ensemble("tickTime = 2000\\\n  initLimit = 10"), "\\", ensemble("tickTime = 2000  initLimit = 10")],
  [nodes("labels { owner = r1 }"), "labels", nodes("owner = r1")],
  [agents("resources { cpus = 8 cores }"), "8 cores", agents("resources { cpus = 8 }")],
  ["ensemble main on m1..m3", "m1..m3", "ensemble main on m[1..3]"],
  [`${workers}group g = role:worker\nagents on g`, "role:worker", `${workers}group g = role = worker\nagents on g`],
  ["agents on m* but not m1", "but not", "agents on m* except m1"],
  ["agents on m*:!m1", "!", "agents on m* except m1"],
  ["ensemble main in m*", "in", "ensemble main on m*"],
  ["masters main on m*", "main", "masters on m*"],
  [
    `${framework("marathon batch")} { mesos_user = root }`,
    "batch",
    `${framework("marathon as batch")} { mesos_user = root }`,
  ],
  ["client kafka events at 10.3.0.1", "events", "client kafka as events at 10.3.0.1"],
  [`let $d = "/srv/a"\n${ensemble("dataDir = $d")}`, "$d", withDirectory("$d")],
];

describe.each([
  [true, safe],
  [false, suggestions],
])("safe: %s", (isSafe, cases) => {
  test.each(cases)("%s", (written, place, meant) => {
    const found = problemsIn(written);
    expect(found.map(({ span, fix }) => [spanText(span), fix?.safe === true])).toEqual([[place, isSafe]]);
    const [fixed = ""] = found.flatMap(({ fix }) => (fix === undefined ? [] : [...applyToOwnText(fix).values()]));
    expect(formatted(fixed)).toEqual(formatted(complete(meant)));
    expect(problemsIn({ "cluster.mesos": fixed }).map(inWords)).toEqual([]);
  });
});

test.each([
  ["cluster c { tls = true }", "write `tls = true` in the block of ensemble main"],
  [ensemble('jvm = "-Xmx2g"'), "its keys are heap, options"],
  [backup('to = "s3://b/zk"'), 'after = "aws s3 cp $1 s3://b/zk/"'],
  [backup('to = "/b"  every = "0 3 * * *"'), "instead of a cron expression"],
  ["let h = [m1, m2, m3]\nensemble main on $h", "`group h = NODE, NODE`"],
  [ensemble('dataDir = env("HOME")'), 'secret("env:NAME")'],
  [ensemble('dataDir = "/srv/${count.index}"'), "there are no loops"],
  ['variable "d" { default = "/srv" }', "`let NAME = …`"],
  [ensemble("on m3 { peerType = observer }"), "write `observers = m3`"],
  [
    `node m[1..4] at 10.0.0.[1..4]\n${ensemble("observers = m4  peerType = participant")}`,
    "remove `peerType` to keep the observers",
  ],
  [`node m[1..5] at 10.0.0.[1..5]\n${ensemble("observers = m4, m5  peerType = participant")}`, "remove `observers`"],
  ['client kafka { zookeeper.connect = "a:2181/k" }', "`zk = ENSEMBLE/PATH`"],
  ['client solr { zkHost = "a:2181/s" }', "`zk = ENSEMBLE/PATH`"],
  ["client hbase { hbase.zookeeper.quorum = a }", "`zk = ENSEMBLE/PATH`"],
  ["client kafka { zookeeper.session.timeout.ms = 18000 }", "`session_timeout = DURATION`"],
  ["node m[1..3] at 10.0.0.[20..23]", "`10.0.0.[20..22]` has 3 addresses"],
  ['node m[1..3] at "h[08..09].example"', '`"h[08..10].example"` has 3 addresses'],
  ["\nensemble main on m* {\n  jvm {\n    heap = 1GB\n  options = [-Xss1m]\n  }", "opened on line 2"],
  [agents("attributes { rack = r[1..3] }"), "patterns aren't expanded"],
  [withDirectory('$d ? "/a" : "/b"'), "`-D NAME=VALUE`"],
  [ensemble('dataDir = "/a/" + file("f")'), "`let NAME = …`"],
  [ensemble("dataDir = $(pwd)"), "can't run commands"],
  [ensemble("jvm { heap = 50% }"), "an absolute amount"],
  [
    `node w1 at 10.0.1.1 { role = a  pool = b }\nnode w2 at 10.0.1.2 { role = a  pool = c }
node m[1..3] at 10.0.0.[1..3]
agents on w* { on role = a pool = b { gc_delay = 3d } }`,
    "can't require two conditions",
  ],
  [`${workers}agents on w* where role == "worker"`, '`on role = "worker" { … }`'],
  ["masters on m* { --no-hostname_lookup }", "`hostname_lookup = false`"],
  [withDirectory('"/srv/"$d'), "write one string"],
  [options('"-Da=b" \\\n "-Dc=d"'), "or a list"],
  [framework("marathon 1.9.109"), "`{ version = 1.9.109 }`"],
  ["tickTime=2000", "`tickTime = …` in an ensemble"],
  ["-- a comment", "comments start with"],
  ["for i in 1..3 { }", "there are no loops"],
])("%s gets one error with a remedy", (text, remedy) => {
  expect(problemsIn(text).map((each) => fullText(inWords(each)))).toEqual([expect.stringContaining(remedy)]);
});

test.each([
  ["hosts.ini", "[zk]\nm1 ansible_host=10.0.0.1\n", "ansible-inventory"],
  ["hosts", "m1\nm2\n", "ansible-inventory"],
  ["hosts.yml", "all:\n  hosts:\n    m1:\n", "ansible-inventory"],
  ["out.json", '{ "zk": [] }', "json("],
])("including %s is one error, in the including file", (name, text, remedy) => {
  const found = problemsIn({ "c.mesos": `cluster c\ninclude "${name}"\nensemble main on m*`, [name]: text });
  expect(found.map((each) => [spanText(each.span), inWords(each).help])).toEqual([
    [`"${name}"`, expect.stringContaining(remedy)],
  ]);
});

test("a cluster file can have any name, and keeps its own errors", () => {
  const main = 'cluster c { os = debian12 }\ninclude "n.ini"\nensemble main on m*';
  expect(problemsIn({ "c.mesos": main, "n.ini": nodes("") })).toEqual([]);
  const found = problemsIn({ "c.mesos": main.replace("ini", "conf"), "n.conf": nodes("rack r1") });
  expect(found.map(({ span }) => span.source.name)).toEqual(["n.conf"]);
});

describe("an ambiguous file compiles with one warning", () => {
  test.each([
    [nodes("shelf = r[1..3]"), "pattern-literal"],
    [nodes('fqdn = "m[1..3].example.com"'), "pattern-literal"],
    [`let r = r[a,b,c]\n${nodes("shelf = $r")}`, "pattern-literal"],
    [ensemble("environment { ID = z[1..3] }"), "pattern-literal"],
    ["node m1 { ip = 10.0.0.1 }\nnode m[2..3]", "label-unused"],
    ["node m1 { primary = 10.0.0.1 }\nnode m[2..3]", "label-unused"],
    [ensemble('environment { Environment="TZ=UTC" }'), "environment-unknown"],
    [nodes("count = 3"), "label-unused"],
    [nodes("versions.zookeeper = 3.8.0"), "label-unused"],
    [withDirectory('"/srv/$d/zk"'), "interpolation-missing"],
    [withDirectory('"/srv/$(d)"'), "interpolation-missing"],
    [ensemble('dataDir = "/srv/$node.name"'), "interpolation-missing"],
    [ensemble('dataDir = "/srv/{{ inventory_hostname }}"'), "interpolation-missing"],
    [nodes('note = """ \t\r\n  a\r\n  """'), "string-blank-line"],
    [agents('resources { cpus = 8  mem = 4GB }  on m1 { resources = "cpus:4" }'), "section-replaced"],
    [agents('attributes = "a:1;b:2"  on m1 { attributes { a = 3 } }'), "section-replaced"],
  ])("%s", (text, code) => {
    expect(problemsIn(text).map((each) => each.code.code)).toEqual([code]);
    expect(specificAnalysisOf(complete(text)).checked).toBeDefined();
  });

  test("an amendment that replaces a section", () => {
    const base = complete(agents("resources { cpus = 8  mem = 4GB }")).replace(/^cluster.*/m, "");
    const main = 'cluster c { os = debian12 }\ninclude "b.mesos"\namend agents { resources = "cpus:4" }';
    expect(problemsIn({ "a.mesos": main, "b.mesos": base }).map(({ code }) => code.code)).toEqual(["section-replaced"]);
  });
});

test.each([
  `let d = a\n${ensemble('dataDir = "/srv/\\$d/${d}"')}`,
  backup('to = "/b"  after = "cp $1 $HOME/$(hostname)"'),
  nodes('ip = 10.9.0.1  note = "[1..3] {{.Name}}"  filter = "a[1,2]"'),
  ensemble("environment { A =\n - B = export  set = 1 }"),
  ensemble("environment { Environment = production }"),
  nodes("a = on  role = worker  b = 1  if = 2  or = f  c = [a, -, b]"),
  "node m[1..3] at 10.0.0.[1..3]\nnode and at 10.0.1.1\nnode\nagents at 10.0.1.2\nagents in on m1, and, agents",
  "node m[1..3] at 2001:db8::[1:1,1:2,1:3]",
  "node m[1..4] at 10.0.0.[1..4]\nensemble main on m* { observers = m[4..4] }",
  agents('resources { cpus = 8  mem = 4GB }  on m1 { resources = "cpus:4;mem(db):4096" }'),
])("%s is not ambiguous", (text) => {
  expect(problemsIn(text).map(inWords)).toEqual([]);
});
