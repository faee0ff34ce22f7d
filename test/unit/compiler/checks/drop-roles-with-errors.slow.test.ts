// An error in one role neither hides problems in others nor causes follow-on errors.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { knownCodes } from "../../../../src/compiler/codes.generated.ts";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import { isRole, type Syntax } from "../../../../src/compiler/syntax/syntax.ts";
import { visit } from "../../../../src/compiler/syntax/walk.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { specificDiagnosticsOf } from "../../../helpers/analyze.ts";
import { badExamples } from "../../../helpers/examples.ts";
import { fewOf, runs, someOf } from "../../../helpers/fuzz.ts";
import { clusterFiles, goodExamples, languageSources, type LabeledSources } from "../../../helpers/cluster-files.ts";
import { validCluster } from "../../../helpers/valid-cluster.ts";

const cluster = `cluster c { versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
node s[1..4] at 10.0.1.[1..4]
ensemble main on m[1..3]
masters on m[1..3] { quorum = 1 }
agents one on s[1..2] { hostname = x }
agents two on s[3..4]
framework marathon on m[1..2] { http_port = 5050 }
`;

describe("an error does not hide problems elsewhere", () => {
  test.each([
    ["a value", "agents two on s[3..4]", "agents two on s[3..4] { port = no }", "wrong-type"],
    ["an unknown setting", "agents two on s[3..4]", "agents two on s[3..4] { bogus = 3 }", "option-unknown"],
    ["a half-typed setting", "agents two on s[3..4]", "agents two on s[3..4] { por }", "syntax-error"],
    ["a node that is not there", "agents two on s[3..4]", "agents two on s[3..5]", "unknown-name"],
  ])("%s", (_, before, after, code) => {
    expect(codesIn(specificDiagnosticsOf(cluster.replace(before, after)))).toEqual(
      ["hostname-duplicate", "port-clash", "quorum-wrong", code].sort(),
    );
  });

  test.each([
    [
      "an invalid version",
      "masters on m[1..3] { version = v1.9.0 }\nagents on m[1..3] { version = 1.9.0 }",
      "not-in-enum",
    ],
    ["masters in two blocks", "masters on m[1..2]\nmasters on m3", "duplicate-name"],
    [
      "a framework in two blocks",
      "masters on m[1..3]\nframework marathon on m1\nframework marathon on m2",
      "duplicate-name",
    ],
  ])("%s is reported once", (_, roles, code) => {
    const program = `cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3]\n${roles}\n`;
    expect(codesIn(specificDiagnosticsOf(program))).toEqual([code]);
  });

  test.each([
    ["in the same role", "http_port = 5050", "http_port = 5050  bogus = 3", "option-unknown"],
    ["outside of all roles", "at 10.0.1.[1..4]", "at 10.0.1.[1..3]", "address-count"],
    ["in an ensemble", "ensemble main on m[1..3]", "ensemble main on m[1..3] { bogus = 3 }", "option-unknown"],
    ["that several roles have in common", "ensemble main on m[1..3]\n", "", "ensemble-missing"],
    ["in a block without an end", "{ quorum = 1 }", "{ quorum = 1", "syntax-error"],
  ])("an error %s", (_, before, after, code) => {
    expect(codesIn(specificDiagnosticsOf(cluster.replace(before, after)))).toEqual(
      ["hostname-duplicate", "port-clash", "quorum-wrong", code].sort(),
    );
  });

  test.each([
    ["in the cluster's block", "mesos = 1.11.0", "mseos = 1.11.0", "unknown-setting"],
    ["whose end is unknown", "masters on", "/* masters on", "syntax-error"],
  ])("an error %s can affect every role", (_, before, after, code) => {
    expect(codesIn(specificDiagnosticsOf(cluster.replace(before, after)))).toEqual([code]);
  });
});

test.each([
  ["a key without a value before a section", "ensemble other on x* { bogus  jvm { heap = 1GB } }", ["syntax-error"]],
  ["a node pattern without its `[`", "node y1..3] at 10.0.2.[1..3]\nensemble other on y[1..3]", ["syntax-error"]],
  ["an option of a family", "ensemble other on x* { group.1 = { a: [] }  weight.1 = 2 }", ["wrong-type"]],
  [
    "an alias",
    'ensemble other { bogus\n servers = ["zk.example.com:2181"]  alias_of = main }\nagents on x* { master = other/mesos }',
    ["syntax-error"],
  ],
])("an error in %s causes no others", (_, text, expected) => {
  const base = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nnode x[1..3] at 10.0.1.[1..3]\nensemble main on m*";
  expect(codesIn(specificDiagnosticsOf(`${base}\nmasters on m* { zk = main/mesos }\n${text}\n`))).toEqual(expected);
});

describe("an invalid value counts as set", () => {
  test.each([
    ["credentials-missing", "masters on m[1..3] { authenticate_agents = true  authenticators = x }", "authenticators"],
    [
      "ensemble-even",
      'ensemble main on m[1..4] { group.1 = "1:2:3:4"  "weight.1" = 2 }\nmasters on m[1..3]',
      '"weight.1"',
    ],
    [
      "ensemble-observers",
      "ensemble main on m1 { observers = m2  standaloneEnabled = false }\nmasters on m[1..3]",
      "standaloneEnabled",
    ],
    ["module-missing", 'masters on m[1..3] { authenticators = other  modules_dir = "/modules" }', "modules_dir"],
    [
      "resources-port-clash",
      'masters on m[1..3] { port = 31500 }\nagents on m[1..3] { resources = "cpus:1;ports:[40000-41000]" }',
      "resources",
    ],
    ["setting-ineffective", "agents on m4 { isolation = cgroups/perf_event  perf_events = [cycles] }", "isolation"],
    ["zk-session-timeouts", "ensemble main on m[1..3] { minSessionTimeout = 60s  tickTime = 4000 }", "tickTime"],
    [
      "zk-timing",
      "ensemble main on m[1..3] { tickTime = 4000 }\nmasters on m[1..3] { zk_session_timeout = 70s }",
      "tickTime",
    ],
  ])("%s", (code, roles, key) => {
    const lacking = ["ensemble main on m[1..3]", "masters on m[1..3]"].filter(
      (role) => !roles.includes(role.split(" ")[0] ?? ""),
    );
    const program = `cluster c\nnode m[1..4] at 10.0.0.[1..4]\n${[...lacking, roles, ""].join("\n")}`;
    // Changes the last occurrence, which is the one in the `on` block if there is one.
    const written = program.lastIndexOf(`${key} =`);
    const at = (text: string): string =>
      program.slice(0, written) + text + program.slice(written).replace(/^[^=]+ = (?:"[^"]*"|\S+)/, "");
    expect(codesIn(specificDiagnosticsOf(program))).not.toContain(code);
    expect(codesIn(specificDiagnosticsOf(at("")))).toContain(code);
    const found = codesIn(specificDiagnosticsOf(at(`${key} = $nowhere`)));
    expect(found).toContain("unknown-name");
    expect(found).not.toContain(code);
  });

  test("an invalid value is not compared with others", () => {
    const program = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3] { on m1 { initLimit = 20 } }\n";
    expect(codesIn(specificDiagnosticsOf(program))).toEqual(["members-differ"]);
    expect(codesIn(specificDiagnosticsOf(program.replace("20", "$nowhere")))).toEqual(["unknown-name"]);
  });
});

/** Variants of a cluster file, each with one error in one role. */
function damagedVariants(program: string): string[] {
  const { declarations } = parse({ uri: "cluster.mesos", name: "cluster.mesos", text: program }).file;
  const put = (start: number, end: number, text: string): string => program.slice(0, start) + text + program.slice(end);
  return declarations.filter(isRole).flatMap((role) => {
    const damages: string[] = [];
    visit(role, (syntax: Syntax) => {
      const { start, end } = syntax.span;
      if (syntax.kind === "block" && spanText(syntax.span).startsWith("{")) {
        damages.push(put(start + 1, start + 1, " bogus_key = 1 "), put(start + 1, start + 1, " bogus_key "));
      }
      if (syntax.kind === "setting" && syntax.value !== undefined) {
        damages.push(put(start, end, `${syntax.key.text} = { a: [] }`), put(start, end, `${syntax.key.text} =`));
        damages.push(put(start, end, `${syntax.key.text} = $nowhere`));
      }
      if (syntax.kind === "selector") damages.push(put(start, end, "nowhere"), put(start, end, ""));
    });
    return damages;
  });
}

const checkCodes = new Set([...knownCodes].filter(([, { layer }]) => layer === "checks").map(([code]) => code));

/** The codes that checks report for the damaged file but not for the original. Syntax and link errors don't count. */
function followOnErrors(damaged: string, before: readonly string[]): string[] {
  return codesIn(specificDiagnosticsOf(damaged)).filter((code) => checkCodes.has(code) && !before.includes(code));
}

function expectNoFollowOnErrors(program: string): void {
  const before = codesIn(specificDiagnosticsOf(program));
  for (const damaged of someOf(damagedVariants(program))) expect(followOnErrors(damaged, before), damaged).toEqual([]);
}

const bad: LabeledSources = badExamples.flatMap(({ code, texts }) => {
  const [main, ...others] = Object.values(texts);
  return main === undefined || others.length > 0 ? [] : [[`the bad example of ${code.code}`, main] as const];
});
/** Files without a role have nothing to damage. */
const programs: LabeledSources = [...clusterFiles, ...goodExamples, ...languageSources, ...bad].filter(
  ([, source]) => damagedVariants(source).length > 0,
);

describe("an error causes no follow-on errors", () => {
  test("there are cluster files to damage", () => {
    expect(programs.length).toBeGreaterThan(100);
  });

  test.each(fewOf(programs))("in %s", (_, program) => {
    expectNoFollowOnErrors(program);
  });

  test("in any cluster", async () => {
    await fc.assert(fc.property(validCluster(), expectNoFollowOnErrors), runs(10));
  });

  test("a cluster with all daemons has only the expected diagnostics", () => {
    expect(codesIn(specificDiagnosticsOf(everyRole("", "")))).toEqual(everywhere);
  });

  test.each(["zookeeper", "mesos-master", "mesos-agent", "marathon", "chronos"])("of any option of %s", (name) => {
    const options = linkedBuiltinTargets().daemons.get(name)?.optionNames ?? [];
    expect(options.length).toBeGreaterThan(50);
    for (const option of someOf(options)) {
      const damaged = everyRole(name, `"${option}" = $nowhere`);
      expect(damaged).toContain("$nowhere");
      // Mesos can't authenticate, so it conflicts with any value of `users`.
      expect(followOnErrors(damaged, everywhere), option).toEqual(option === "users" ? ["requirement-unmet"] : []);
    }
  });
});

const everywhere: readonly string[] = [];

/** A cluster with all daemons and interdependent values, and one additional setting for one daemon. */
function everyRole(program: string, setting: string): string {
  const more = (name: string): string => (name === program ? setting : "");
  return `cluster c { versions { zookeeper = 3.8.0  mesos = 1.11.0  marathon = 1.11.24  chronos = 3.0.2 } }
node m[1..3] at 10.0.0.[1..3]
node s1 at 2001:db8::1 { v4 = 10.0.1.1 }
node s2 at 2001:db8::2 { v4 = 10.0.1.2 }
ensemble main on m[1..3] { tickTime = 2000  minSessionTimeout = 4000  ${more("zookeeper")} }
masters on m[1..3] { zk = main/mesos  max_agent_ping_timeouts = 6  credentials = "/etc/mesos/c"  ${more("mesos-master")} }
agents on s[1..2] { ip = "\${node.v4}"  advertise_port = 5052  ${more("mesos-agent")} }
framework marathon on m[1..2] { mesos_authentication_principal = x  mesos_authentication = true  mesos_authentication_secret_file = "/etc/secret"  ${more("marathon")} }
framework chronos on m[1..2] { zk = main/jobs  http_port = 4400  mail_server = "a:25"  mail_from = "b@c"  jvm { version = 8 }  ${more("chronos")} }
`;
}

function codesIn(found: readonly Diagnostic[]): string[] {
  return [...new Set(found.map((diagnostic) => diagnostic.code.code))].sort();
}
