// The examples of all codes: `bad` has exactly the marked diagnostics, `good` has none, and the fix works.
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import { applyFix } from "../../../../src/compiler/diagnostics/fixes.ts";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { withoutCarets } from "../../../../src/compiler/diagnostics/examples.ts";
import { commonNotices, diagnosticsOf } from "../../../helpers/analyze.ts";
import { badExamples, examples, type CodeExample } from "../../../helpers/examples.ts";
import { drawMarked, markOf } from "../../../helpers/marked.ts";
import { statedFiles } from "../../../helpers/statements.ts";

/** The codes whose bad example has an automatic fix. */
const fixable: readonly string[] = [
  "amend-invalid",
  "attributes-joined",
  "backup-invalid",
  "ciphers-mismatch",
  "class-unknown",
  "comment-in-value",
  "default-recommended",
  "default-unsafe",
  "directive-name-unknown",
  "ensemble-even",
  "ensemble-observers",
  "ensemble-single",
  "environment-unknown",
  "field-unknown",
  "firewall-jmx",
  "firewall-missing",
  "framework-single",
  "hostname-duplicate",
  "instances-interfere",
  "interpolation-missing",
  "invalid-escape",
  "json-invalid",
  "label-inconsistent",
  "label-unused",
  "look-alike-character",
  "masters-even",
  "masters-single",
  "module-missing",
  "myid-changed",
  "myid-duplicate",
  "myid-missing",
  "myid-positional",
  "myid-unstable",
  "network-malformed",
  "not-in-enum",
  "option-conflict",
  "option-deprecated",
  "option-managed",
  "option-removed",
  "option-unknown",
  "os-assumed",
  "os-unknown",
  "port-clash",
  "product-unknown",
  "quorum-unreachable",
  "quorum-wrong",
  "reconfig-enabled",
  "resource-unusual",
  "server-line-invalid",
  "service-reassigned",
  "setting-misplaced",
  "setting-overridden",
  "string-blank-line",
  "sync-unsafe",
  "syntax-error",
  "unit-implausible",
  "unit-missing",
  "unknown-declaration",
  "unknown-name",
  "unknown-setting",
  "user-required",
  "version-unpinned",
  "wildcard-stray",
  "zk-mismatch",
  "zk-path-missing",
  "zk-path-shared",
];

const replacements = examples.flatMap(({ kind, code: { code, bad, good } }) =>
  kind === "bad" && typeof good !== "string" ? [[code, bad, good[0]] as const] : [],
);

test.each(replacements)("the text that the good example of %s replaces occurs once", (_, bad, replaced) => {
  const lines = typeof bad === "string" ? bad : Object.values(bad).join("\n");
  expect(withoutCarets(lines).split(replaced)).toHaveLength(2);
});

/** Almost every example also has some of the common notices. */
function findingsIn(texts: CodeExample["texts"], { code: own, given }: CodeExample): readonly Diagnostic[] {
  return diagnosticsOf(texts, given).filter(({ code }) => code.code === own.code || !commonNotices.includes(code.code));
}

const results = badExamples.map((example) => ({ ...example, found: findingsIn(example.texts, example) }));

test("exactly the fixable codes offer a fix for their bad example", () => {
  const offering = results.filter(({ found }) => found.some(({ fix }) => fix !== undefined));
  expect(offering.map(({ code }) => code.code)).toEqual(fixable);
});

test("no good example lacks a required setting, also if its code requires running hosts", () => {
  const incomplete = examples.filter(
    ({ kind, texts }) => kind === "good" && !isDeepStrictEqual(statedFiles(texts), texts),
  );
  expect(incomplete.map(({ code }) => code.code)).toEqual([]);
});

describe.each(results.map((result) => [result.code.code, result] as const))("%s", (name, result) => {
  const { code, marked, texts, found } = result;

  test("the bad example has exactly the marked diagnostics", () => {
    expect([...new Set(found.map((diagnostic) => diagnostic.code.code))]).toEqual([name]);
    const drawn = Object.entries(texts).map(([file, text]) => {
      const here = found.filter(({ span }) => span.source.uri === file);
      return [file, drawMarked(text, here.map(markOf))];
    });
    expect(Object.fromEntries(drawn)).toEqual(marked);
  });

  test("the good example has no diagnostics", () => {
    const good = examples.find((other) => other.code === code && other.kind === "good");
    expect(findingsIn(good?.texts ?? {}, result).map((diagnostic) => inWords(diagnostic).message)).toEqual([]);
  });

  test("each message is one line", () => {
    for (const { data } of found) expect(code.message(data as never)).not.toContain("\n");
  });
});

test.each(results.filter(({ code }) => fixable.includes(code.code)))(
  "the fix of $code.code corrects its bad example",
  ({ code, texts, given, found }) => {
    const fixes = found.flatMap(({ fix }) => fix ?? []);
    expect(fixes).not.toEqual([]);
    for (const fix of fixes) {
      const changed: Record<string, string> = { ...texts };
      for (const [source, text] of applyFix(fix)) changed[source.uri] = text;
      expect(diagnosticsOf(changed, given).map((diagnostic) => diagnostic.code.code)).not.toContain(code.code);
    }
  },
);
