// Huge, binary and malicious inputs yield ordinary diagnostics.
import { describe, expect, test } from "vitest";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { specificAnalysisOf } from "../../helpers/analyze.ts";

const valid =
  "cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0 } }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m[1..3]\nmasters on m[1..3]\n";

/** The diagnostic codes of a source, after checking that all spans are inside it. */
function codes(text: string): string[] {
  const { diagnostics } = specificAnalysisOf(text, { unstated: true });
  for (const { span } of diagnostics) {
    expect(span.start).toBeGreaterThanOrEqual(0);
    expect(span.end).toBeLessThanOrEqual(text.length);
    expect(span.end).toBeGreaterThanOrEqual(span.start);
  }
  return [...new Set(diagnostics.map(({ code }) => code.code))];
}

test("an empty file has no cluster", () => {
  expect(codes("")).toEqual(["missing-cluster"]);
});

test("a binary file is a syntax error", () => {
  expect(codes("\x7fELF\0\0\0\x01\xff\0")).toContain("syntax-error");
});

test.each([
  ["a word of 10 MB", "x".repeat(10_000_000)],
  ["a string of 10 MB", `${valid}masters on "${"y".repeat(10_000_000)}"`],
  ["10 MB of commas", `${valid}group g = ${"a,".repeat(5_000_000)}`],
  ["100,000 nested braces", `${valid}${"a {".repeat(100_000)}`],
  ["100,000 nested brackets", `${valid}let x = ${"[".repeat(100_000)}`],
  ["100,000 closing braces", `${valid}${"}".repeat(100_000)}`],
  ["a comment with 1 MB of blanks", `# mesosc: allow ${" ".repeat(1_000_000)}\u2028`],
  ["100,000 open strings", `${valid}${'"\n'.repeat(100_000)}`],
])("%s", (_, text) => {
  expect(codes(text).length).toBeGreaterThan(0);
});

test("a pattern for a billion nodes is rejected without expanding it", () => {
  expect(codes("cluster c\nnode m[1..1000000000] at 10.0.0.1\n").length).toBeGreaterThan(0);
  expect(codes("cluster c\nnode a[1..999]b[1..999]c[1..999]\n").length).toBeGreaterThan(0);
});

describe("names cannot become paths", () => {
  const isRejected = (text: string): boolean => specificAnalysisOf(text).checked === undefined;
  test.each(["../../etc/passwd", "/etc/passwd", "..", ".", "a/../../b", "mesosc.json", "con\u0000", "a\nb"])(
    "node %j",
    (name) => {
      expect(isRejected(`cluster c\nnode ${name} at 10.0.0.9\n`)).toBe(true);
    },
  );
  test.each(["../../etc/passwd", "/etc/passwd", ".."])("ensemble and framework %j", (name) => {
    expect(isRejected(valid.replace("main", name))).toBe(true);
    expect(isRejected(`${valid}framework marathon as ${name} on m1\n`)).toBe(true);
  });
  test("a path cannot contain `..`", () => {
    const { checked } = specificAnalysisOf(
      valid.replace("m[1..3]\nmasters", 'm[1..3] { dataDir = "/a/../../../etc" }\nmasters'),
    );
    expect(checked === undefined).toBe(true);
  });
});

describe("values cannot become code", () => {
  const nasty = String.raw`'\"\n$(touch /tmp/pwned)%n` + "`id`" + String.raw`\\ end script\nend script\n\u{1F600}`;
  test.each(["debian12", "centos6", "ubuntu14.04", "debian7"])("on %s", (os) => {
    const clusterFile = `cluster c { os = ${os} }\nnode m[1..3] at 10.0.0.[1..3]\nnode s1 at 10.0.1.1\nensemble main on m[1..3]
masters on m[1..3] { cluster = "${nasty}"  environment { X = "${nasty}" } }
agents on s1 { packaging = tarball  attributes { rack = r1 }  environment { X = "${nasty}" } }
framework chronos on m[1..2] { packaging = tarball  jvm { version = 8 }  mesos_framework_name = "${nasty}"  environment { X = "${nasty}" }  zk_path = /chronos }\n`;
    const { checked, diagnostics } = specificAnalysisOf(clusterFile);
    expect(diagnostics.map(({ code }) => code.code)).toEqual(os === "debian7" ? ["service-not-enabled"] : []);
    if (checked === undefined) throw new Error("the cluster has errors");
    for (const { node, files } of generate(checked).nodes()) {
      const paths = files.map(({ path }) => path);
      expect(
        paths.every((path) => /^(\/[\w.?@()*+-]+)+$/.test(path)),
        `${node}: ${paths.join(" ")}`,
      ).toBe(true);
    }
  });
});
