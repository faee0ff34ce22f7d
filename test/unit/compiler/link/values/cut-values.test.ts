// A comment marker inside an unquoted value is never silent, wherever the value stands.
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../../../src/compiler/diagnostics/code.ts";
import { printText } from "../../../../../src/compiler/diagnostics/formats/text.ts";
import { format } from "../../../../../src/formatter/format.ts";
import { applyToOwnText, specificAnalysisOf, specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

const head = "cluster c { os = ubuntu26.04  firewall = none }\nnode z[1..3] at 10.0.0.[1..3]\n";
const inEnsemble = (settings: string) => `${head}ensemble main on z* {\n${settings}\n}\n`;
const atTop = (line: string) => `${inEnsemble("")}${line}\n`;
const cuts = (diagnostics: readonly Diagnostic[]) => diagnostics.filter(({ code }) => code.code === "comment-in-value");
const fixedBy = (diagnostic: Diagnostic | undefined) =>
  diagnostic?.fix ? [...applyToOwnText(diagnostic.fix).values()] : [];
const formatted = (text: string) => {
  const result = format({ uri: "a", name: "a", text });
  return "text" in result ? result.text : undefined;
};

const places = [
  inEnsemble("dataDir = VALUE"),
  inEnsemble("dataDir=VALUE  tickTime = 2000"),
  inEnsemble("users {\na = VALUE\n}"),
  inEnsemble("environment { A = VALUE }"),
  inEnsemble("on z1 {\ndataDir = VALUE  # a note\n}"),
  inEnsemble("jvm { classpath = [VALUE] }"),
  inEnsemble("jvm {\nclasspath = [\n/a,\nVALUE\n]\n}"),
  inEnsemble("jvm {\nclasspath = [\nVALUE,\n/a,\n]\n}"),
  inEnsemble("jvm {\nclasspath = [\nVALUE\n, /a\n]\n}"),
  inEnsemble("users = {\na: VALUE,\n}"),
  inEnsemble("users = { a: VALUE}"),
  inEnsemble("dataDir = json(VALUE)"),
  inEnsemble("dataDir = file(\nVALUE\n)"),
  atTop("let a = VALUE"),
  atTop("node y at VALUE"),
  atTop("client app at 10.1.0.1, VALUE"),
  atTop("include VALUE"),
];
const values = ["/mnt/ssd", "abc", "10.0.0.0", "fe80::1"].flatMap((start, index) =>
  ["//", "#", "/*"].flatMap((marker) =>
    (index === 0 ? ["", "b", "/b", "*/", ".jar"] : ["b"]).map((end) => start + marker + end),
  ),
);

test.each(places)("a cut value gets a warning whose fix quotes all of it (%#)", (place) => {
  // A later comment closes a `/*`.
  for (const value of values) {
    for (const rest of value.includes("/*") ? ["", "/* the end */\n"] : [""]) {
      const source = place.replace("VALUE", value) + rest;
      const diagnostics = specificDiagnosticsOf(source);
      const [warning] = cuts(diagnostics);
      const fixed = fixedBy(warning);
      expect(fixed, source).toEqual([place.replace("VALUE", `"${value}"`) + rest]);
      for (const safe of diagnostics.filter((each) => each.fix?.safe === true))
        expect(fixedBy(safe).join(""), source).toContain(value);
      const after = formatted(source);
      if (after === undefined) continue;
      expect(after, source).toContain(value);
      expect(cuts(specificDiagnosticsOf(after)), after).toHaveLength(1);
      expect(formatted(after), after).toBe(after);
    }
  }
});

test.each([
  ["dataDir = $base//zk", 'dataDir = "${base}//zk"'],
  ["users {\na = #abc\n}", 'users {\na = "#abc"\n}'],
  ['users {\na = a#b"c\\d${e},f\n}', 'users {\na = "a#b\\"c\\\\d\\${e},f"\n}'],
  ["users {\na = a!#b\n}", 'users {\na = "a!#b"\n}'],
])("the fix for %j is %j", (before, after) => {
  const [warning] = cuts(specificDiagnosticsOf(inEnsemble(before)));
  expect(fixedBy(warning)).toEqual([inEnsemble(after)]);
});

test.each([
  "tickTime = 2000# note",
  "tickTime = 2000#note",
  "tickTime = 2000// note",
  "tickTime = 2000/*ms*/",
  "dataDir = /data# note",
  "dataDir = /data/* note */",
  "dataDir = /data #note",
  'dataDir = "/data"#note',
  "dataDir = #note\n/data",
  "environment { A = http://host/a//b#c }",
  "on z1#note\n{ tickTime = 2000 }",
])("%j has no warning", (settings) => {
  expect(specificDiagnosticsOf(inEnsemble(settings))).toEqual([]);
});

test("a name can't be quoted, so its fix adds a space", () => {
  const [warning] = cuts(specificDiagnosticsOf(atTop("client app#2")));
  expect(fixedBy(warning)).toEqual([atTop("client app #2")]);
});

test("neither the message nor the fix shows a password", () => {
  const diagnostics = specificDiagnosticsOf(inEnsemble("users {\na = hunter#two\n}"));
  const edits = diagnostics.flatMap(({ fix }) => fix?.edits.map(({ text }) => text) ?? []);
  expect(cuts(diagnostics)).toHaveLength(1);
  expect(printText(diagnostics) + edits.join()).not.toMatch(/hunter|two/);
});

test.each([
  ["/mnt/ssd//zk", "/mnt/ssd", 1],
  ["/mnt/ssd #1", "/mnt/ssd", 1],
  ['"/mnt/ssd//zk"', "/mnt/ssd//zk", 0],
  ["/mnt/*", "/mnt/*", 0],
])("-D dir=%s is %s, with %d warnings", (dir, value, count) => {
  const source = `let dir = /data\n${inEnsemble("environment { A = $dir }")}`;
  const { cluster, diagnostics } = specificAnalysisOf(source, { definitions: { dir } });
  expect(cluster?.roles[0]?.members[0]?.environment[0]?.text).toBe(value);
  expect(cuts(diagnostics)).toHaveLength(count);
});

test("the warning fails --strict, also after `fmt` and `check --fix`", async () => {
  const folder = temporaryFolder({ "cluster.mesos": inEnsemble("dataDir = /mnt/ssd//zookeeper") });
  expect((await mesosc(["fmt"], { folder })).exitCode).toBe(0);
  expect((await mesosc(["check", "--fix"], { folder })).exitCode).toBe(0);
  const { exitCode, results, messages } = await mesosc(["check", "--strict"], { folder });
  expect(exitCode).toBe(1);
  expect(results + messages).toContain("  dataDir = /mnt/ssd//zookeeper\n");
});
