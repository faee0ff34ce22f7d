// `amend` and `drop`: merging, mistakes, and the comparison with the base cluster.
import { describe, expect, test } from "vitest";
import type { Analysis } from "../../../../src/compiler/analysis.ts";
import { describe as describeDiagnostic, messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { applyFix } from "../../../../src/compiler/diagnostics/fixes.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { analysisOf, diagnosticsOf } from "../../../helpers/analyze.ts";

const production = "cluster prod { os = debian12 }\nnode m[1..5] at 10.0.0.[1..5]\n";
const header = 'include "prod"\namend cluster staging\namend node m[1..3] at 10.1.0.[1..3]\n';
const ensemble = "ensemble main on m*";
const masters = `${ensemble}\nmasters on m*`;

function staging(inherited: string, changes: string, start = header): Analysis {
  return analysisOf({ staging: start + changes, prod: production + inherited }, { withoutSecrets: true });
}

function problems({ diagnostics }: Analysis): string[] {
  return diagnostics
    .filter(({ code }) => code.severity !== "information")
    .map(({ code, span }) => `${code.code} in ${span.source.name} at ${spanText(span)}`);
}

function recordIn(analysis: Analysis): unknown {
  expect(analysis.checked, problems(analysis).join("\n")).toBeDefined();
  const record = analysis.checked && recordOf(analysis.checked);
  return JSON.parse(
    JSON.stringify(record, (key, value: unknown) =>
      /origin|span/i.test(key) ? undefined : value instanceof Map ? Object.fromEntries(value) : value,
    ),
  );
}

test.each([
  [
    `${ensemble} { tickTime = 1000  initLimit = 20 }`,
    "amend ensemble main { tickTime = 3000 }",
    `${ensemble} { tickTime = 3000  initLimit = 20 }`,
  ],
  ["ensemble main on m[1..5] { tickTime = 1000 }", "amend ensemble main on m[1..3]", `${ensemble} { tickTime = 1000 }`],
  [
    `${ensemble} { environment { A = 1  B = 2  C = 3 } }`,
    "amend ensemble main { environment { drop A  B = 4 } }",
    `${ensemble} { environment { B = 4  C = 3 } }`,
  ],
  [
    `${ensemble} { environment { A = 1 } }`,
    "amend ensemble main { drop environment  environment { B = 2 } }",
    `${ensemble} { environment { B = 2 } }`,
  ],
  [
    `${ensemble} { on m4,m5 { maxClientCnxns = 9 }  dataDir = "/srv/zk" }`,
    "amend ensemble main { drop on m4, m5  drop dataDir }",
    ensemble,
  ],
  [
    `${ensemble} { on m1 { maxClientCnxns = 9 } }`,
    "amend ensemble main { on m1 { maxClientCnxns = 8 } }",
    `${ensemble} { on m1 { maxClientCnxns = 8 } }`,
  ],
  [`${masters} { cluster = x }`, "amend masters {\ndrop cluster\n}", masters],
  [`let t = 1000\n${ensemble} { tickTime = $t }`, "amend let t = 3000", `${ensemble} { tickTime = 3000 }`],
  ["group g = m[1..5]\nensemble main on g", "amend group g = m*", ensemble],
  [`${masters}\nagents on g\ngroup g = m5\nlet x = 1`, "drop agents\ndrop group g\ndrop let x\ndrop masters", ensemble],
  [
    `${masters}\nagents on m1\nagents on m5`,
    "drop agents on m5\namend agents { gc_delay = 1d }",
    `${masters}\nagents on m1 { gc_delay = 1d }`,
  ],
  [
    `${masters}\nframework marathon as batch on m*`,
    "amend framework batch { http_port = 8082 }",
    `${masters}\nframework marathon as batch on m* { http_port = 8082 }`,
  ],
  [
    `${masters}\nnode a1\nnode a2\nagents on a*`,
    "drop node a*\nnode a1 at 10.1.1.1",
    `${masters}\nnode a1 at 10.1.1.1\nagents on a1`,
  ],
])("%j with %j equals the cluster written in full", (inherited, changes, whole) => {
  const expected = analysisOf(`cluster staging { os = debian12 }\nnode m[1..3] at 10.1.0.[1..3]\n${whole}`);
  expect(recordIn(staging(inherited, changes))).toEqual(recordIn(expected));
});

test("a client keeps its product and settings at other addresses", () => {
  const { cluster } = staging(
    `${ensemble}\nclient solr as search at 10.3.0.0/24 { zk = main/s }`,
    "amend client search at 10.4.0.1",
  );
  expect(cluster?.clients).toMatchObject([
    { name: "search", product: expect.anything(), addresses: [{ text: "10.4.0.1" }], zk: { path: "/s" } },
  ]);
});

test("an environment can be amended in turn, and is compared with every base", () => {
  const dev = (network: number): Analysis =>
    analysisOf({
      dev: `include "staging"\namend cluster dev\namend node m[1..3] at 10.${network}.0.[1..3]`,
      staging: `${header}amend ensemble main { tickTime = 3000 }`,
      prod: production + ensemble,
    });
  expect(dev(2).checked?.ensembles[0]?.members[0]?.settings.get("tickTime")?.text).toBe("3000");
  for (const network of [0, 1])
    expect(problems(dev(network))).toEqual([`cluster-overlap in dev at 10.${network}.0.[1..3]`]);
});

test("two files that amend each other are an include cycle", () => {
  const analysis = staging(`${ensemble}\ninclude "staging"\namend let x = 2`, "let x = 1");
  expect(problems(analysis)).toContain('include-cycle in prod at "staging"');
});

test.each([
  "node amend\nnode drop\nmasters on amend, drop\nagents drop on drop",
  "let drop = amend\nlet amend = drop\nnode a",
  "masters on a { drop = drop  cluster = amend  group = 1  drop { } }",
])("`amend` and `drop` are ordinary words in %j", (text) => {
  const { file, diagnostics } = parse({ uri: "a", name: "a", text });
  expect(diagnostics).toEqual([]);
  expect(file.declarations.filter(({ modifier }) => modifier !== undefined)).toEqual([]);
});

test.each([
  ["amend masters { }", "no file that this file includes declares `masters`"],
  ["amend main { }", "expected a declaration after `amend`"],
  ["amend ensemble main { drop tickTime }", "has no `tickTime` to drop"],
  ["amend ensemble main { tickTime = 2000  tickTime = 3000 }", "is set twice"],
  ["amend ensemble main\namend ensemble main", "already amended"],
  ["drop ensemble main { tickTime = 1 }", "removes a whole declaration"],
  ["drop cluster prod", "can't be dropped"],
  ["drop node a2", "only a part of `node a[1..2]`"],
  ["amend node a1 { rack = r }", "only a part of `node a[1..2]`"],
  ["amend node a[1..3] at 10.2.0.[1..3]", "matches 2 declarations"],
  ["amend node a* { rack = r }", "doesn't accept wildcards"],
  ["masters on m* { drop quorum }", "requires `amend`"],
])("%j is one error", (changes, message) => {
  const { diagnostics } = staging(`${ensemble}\nnode a[1..2]\nnode a3`, changes);
  expect(diagnostics.filter(({ code }) => code.severity === "error").map(messageOf)).toEqual([
    expect.stringContaining(message),
  ]);
});

test("a duplicate is reported in the including file, with a fix that amends", () => {
  const { diagnostics } = staging(ensemble, ensemble);
  const fixed = diagnostics.flatMap(({ code, fix }) =>
    code.code === "duplicate-name" && fix ? [...applyFix(fix).values()] : [],
  );
  expect(fixed).toEqual([`${header}amend ${ensemble}`]);
});

test("a second cluster suggests `amend`, in a file without other amendments", () => {
  expect(problems(staging(ensemble, "cluster staging", 'include "prod"\n'))).toEqual([
    "duplicate-name in staging at staging",
  ]);
});

test("amendments are formatted", async () => {
  const input = "amend   agents {drop   port drop on a1 ,a2 strict=true}\ndrop\nlet x";
  expect((await mesosc(["fmt", "-"], { input })).results).toBe(
    "amend agents { drop port  drop on a1, a2  strict = true }\ndrop let x\n",
  );
});

test("a half-typed amendment never causes a diagnostic in production", () => {
  const changes = 'amend ensemble main on m* { jvm { drop heap }  drop on m1  dataDir = "/z" }\ndrop masters';
  for (let length = 0; length <= changes.length; length++) {
    const analysis = staging(`${ensemble} { jvm { heap = 1GB }  on m1 { } }\nmasters on m*`, changes.slice(0, length));
    expect(problems(analysis).filter((problem) => problem.includes(" in prod "))).toEqual([]);
  }
});

describe("diagnostics", () => {
  test("of staging alone move to staging, and have no fix in production", () => {
    const analysis = staging(`${masters} { quorum = 3 }`, "amend masters on m1");
    const found = analysis.diagnostics.find(({ code }) => code.code.startsWith("quorum-"));
    expect(found).toMatchObject({ span: { source: { name: "staging" } }, fix: undefined });
    expect(found?.related[0]?.span.source.name).toBe("prod");
  });

  test("that production has too stay in production", () => {
    expect(problems(staging(`${ensemble} { tickTim = 2000 }`, "amend ensemble main { initLimit = 20 }"))).toEqual([
      "option-unknown in prod at tickTim",
    ]);
  });

  test("can be allowed in staging", () => {
    const start = 'include "prod"\namend node m1 at 10.1.0.1\namend cluster staging';
    expect(problems(staging(ensemble, "", start))).toEqual(["ensemble-single in staging at cluster staging"]);
    expect(problems(staging(ensemble, " # mesosc: allow ensemble-single small", start))).toEqual([]);
  });

  test("omit the comments and groups that only production needs", () => {
    const inherited = `${ensemble}\ngroup g = m1\nmasters on g # mesosc: allow masters-single small`;
    expect(problems(staging(inherited, "drop masters"))).toEqual([]);
  });
});

describe("the comparison with the base", () => {
  test("requires another name", () => {
    const start = header.replace("amend cluster staging", "");
    expect(problems(staging(ensemble, "", start))).toEqual(["cluster-overlap in staging at node m[1..3]"]);
  });

  test.each([
    ["cluster-overlap", `${masters}\nnode a1 at 10.0.1.1\nagents on a1`, "amend node a1 at 10.1.1.1"],
    [
      "cluster-overlap",
      'ensemble e { servers = ["a:2181", "b:2181", "c:2181"] }\nmasters on m*',
      "amend masters { zk = e/staging }",
    ],
    [
      "secret-shared",
      `${ensemble} { users { a = secret("env:A") } }`,
      'amend ensemble main { users { a = secret("env:A") } }',
    ],
    [
      "secret-shared",
      `${ensemble} { environment { KEY = secret("file:\${node.name}.pem") } }`,
      "amend ensemble main { drop environment }",
    ],
    ["value-inherited", `${masters} { hostname = "\${node.name}.example.com" }`, "amend masters { drop hostname }"],
    ["value-inherited", `${ensemble}\nclient app at 10.3.0.0/24 { zk = main/app }`, "drop client app"],
    [
      "value-inherited",
      `${ensemble}\nensemble lb { servers = ["zk:2181"]  alias_of = main }\nclient kafka { zk = lb }`,
      'amend ensemble lb { servers = ["zk.staging:2181"] }',
    ],
    [
      "cluster-overlap",
      `${ensemble}\nensemble e { servers = ["a:2181", "b:2181", "c:2181"] }\nclient kafka { zk = e }`,
      "amend client kafka { zk = e/staging/kafka }",
    ],
  ])("reports %s for %j", (code, inherited, correction) => {
    expect(problems(staging(inherited, ""))).toEqual([`${code} in staging at cluster staging`]);
    expect(problems(staging(inherited, correction))).toEqual([]);
  });
});

test("inherited source addresses are reported once, unless an amendment repeats them", () => {
  const sources = "{ source_addresses = [10.5.0.0/28] }";
  const inherited = `node n[1..2] ${sources}\n${ensemble}, n*\nclient kafka`;
  const moved = "amend node n[1..2] at n[1..2].staging";
  expect(problems(staging(inherited, moved))).toEqual(["value-inherited in staging at node n[1..2]"]);
  expect(problems(staging(inherited, `${moved} ${sources}`))).toEqual([]);
});

test.each(["amend", "drop"])("%s with a client's product suggests its name", (modifier) => {
  const { diagnostics } = staging(`${ensemble}\nclient kafka as events`, `${modifier} client kafka`);
  expect(diagnostics.map((each) => describeDiagnostic(each).help).join()).toContain(`${modifier} client events`);
});

test("dropping `SECTION.KEY` doesn't suggest dropping the whole section", () => {
  const inherited = `${masters}\nagents on m* { resources { cpus = 8  mem = 30GB } }`;
  const { diagnostics } = staging(inherited, "amend agents { drop resources.mem }");
  const invalid = diagnostics.filter(({ code }) => code.code === "amend-invalid");
  expect(invalid.map((each) => describeDiagnostic(each).label)).toEqual(["not inherited"]);
});

test.each([
  ["ensemble main on m[1..5]", "amend ensemble main on NODES"],
  [`${ensemble} { on m5 { maxClientCnxns = 9 } }`, "amend ensemble main { drop on m5 }"],
  [`${ensemble} { observers = m5 }`, "amend ensemble main { observers = … }"],
])("the help for an error inherited from %s names the part to amend", (inherited, advice) => {
  const { diagnostics } = staging(inherited, "amend ensemble main { tickTime = 3000 }");
  const errors = diagnostics.filter(({ code }) => code.severity === "error");
  expect(errors.map((each) => describeDiagnostic(each).help)).toEqual([expect.stringContaining(`\`${advice}\``)]);
});

test("an error in an inherited option hides no other error of an amended role", () => {
  const base =
    "cluster b\nnode z[1..4] at 10.0.0.[1..4]\nensemble main on z* { tickTime = 2s  initLimit = 9  snapCount = x }";
  for (const padding of [0, 40, 80, 200]) {
    const main = `include "b.mesos" # ${"-".repeat(padding)}\namend cluster c\namend ensemble main { tickTime = 3s  initLimit = 8 }`;
    const codes = diagnosticsOf({ "c.mesos": main, "b.mesos": base }).map(({ code }) => code.code);
    expect(codes, `${padding}`).toEqual(expect.arrayContaining(["wrong-type", "ensemble-even"]));
  }
});
