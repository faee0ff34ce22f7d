// While a declaration is half-typed or has a single typo, diagnostics stay correct and formatting does no harm.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { format } from "../../../src/formatter/format.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { diagnosticsOf } from "../../helpers/analyze.ts";
import { fewOf, runs, someOf } from "../../helpers/fuzz.ts";
import { validCluster } from "../../helpers/valid-cluster.ts";
import { stated, statementCodes } from "../../helpers/statements.ts";

/** Has one mistake in each of several roles. `dependencies` lists the declarations that each mistake depends on. */
const clusterFile = `cluster c { os = ubuntu26.04  firewall = none  cgroups = v1  versions { mesos = 1.4.3 } }
let port = 5052
group spare = s[3..4]
node m[1..3] at 10.0.0.[1..3] { rack = r1 }
node s[1..4] at 10.0.1.[1..4]
node x[1..2] at 10.0.2.[1..2]
node y1 at 10.0.3.1
ensemble main on m[1..3] { initLimit = 20  jvm { heap = 512MB } }
masters on m[1..3] { quorum = 1  zk = main/mesos }
agents on s[1..2] { work_dir = "/srv/mesos"  attributes { rack = "\${node.name}" } }
agents spare on spare { port = $port  isolation = [posix/cpu, posix/mem] }
agents other on x[1..2] { hostname = same }
agents last on y1 { bogus = 1 }
framework marathon as web on m[1..2] { mesos_user = root  version = 1.4.13  http_port = 8081  jvm { version = 8 } }
`;
const dependencies: Readonly<Record<string, readonly string[]>> = {
  "quorum-wrong": ["cluster c", "node m", "masters"],
  "hostname-duplicate": ["cluster c", "node x", "agents other"],
  "option-unknown": ["cluster c", "node y1", "agents last"],
};

interface Declaration {
  readonly start: number;
  readonly text: string;
}

function declarationsOf(text: string): readonly Declaration[] {
  const { declarations } = parse({ uri: "a.mesos", name: "a.mesos", text }).file;
  return declarations.map(({ span: { start, end } }) => ({ start, text: text.slice(start, end) }));
}

/** The text of a declaration after each keystroke, from the first to the last but one. */
function prefixes({ text }: Declaration): string[] {
  return Array.from({ length: text.length - 1 }, (_, index) => text.slice(0, index + 1));
}

/** Variants of the declaration with a missing bracket, a doubled keyword, or a missing letter. */
function typos({ text }: Declaration): string[] {
  const changed = (pattern: RegExp, change: (found: string) => string): string[] =>
    [...text.matchAll(pattern)].map(
      ({ 0: found, index }) => text.slice(0, index) + change(found) + text.slice(index + found.length),
    );
  return [
    ...changed(/[[\]{}]/g, () => ""),
    ...changed(
      /\b(?:on|at|as|let|group|node|ensemble|masters|agents|framework|client|cluster) /g,
      (word) => word + word,
    ),
    ...changed(/[A-Za-z_]{3,}/g, (word) => word[0] + word.slice(2)),
  ];
}

function replaceIn(text: string, declaration: Declaration, instead: string): string {
  return text.slice(0, declaration.start) + instead + text.slice(declaration.start + declaration.text.length);
}

function codesIn(found: readonly Diagnostic[]): string[] {
  return found.map(({ code }) => code.code);
}

/** New codes outside of a declaration that itself has an error. */
function followOnErrors(text: string, declaration: Declaration, instead: string, before: readonly string[]): string[] {
  const found = diagnosticsOf(replaceIn(text, declaration, instead), { unstated: true });
  const isInside = ({ span }: Diagnostic): boolean =>
    span.start >= declaration.start - 1 && span.start <= declaration.start + instead.length + 1;
  if (!found.some((each) => isInside(each) && each.code.severity === "error")) return [];
  const outside = found.filter((each) => !isInside(each) && !(isUnused(each) && isComplete(instead)));
  // Until a cluster block states its versions, the roles do lack them.
  const expected = instead.startsWith("cluster") ? [...before, ...statementCodes] : before;
  return codesIn(outside).filter((each) => !expected.includes(each));
}

function isUnused({ code }: Diagnostic): boolean {
  return code.code === "unused-declaration";
}

/** Without a syntax error, the declaration may be intended, so `unused-declaration` is legitimate. */
function isComplete(text: string): boolean {
  return parse({ uri: "a.mesos", name: "a.mesos", text }).diagnostics.length === 0;
}

const before = codesIn(diagnosticsOf(clusterFile));

test("the cluster file has the expected mistakes", () => {
  expect(before.toSorted()).toEqual(Object.keys(dependencies).sort());
});

describe.each(declarationsOf(clusterFile).map((each) => [each.text, each] as const))("%s", (_, declaration) => {
  test("an error in it causes no others, and hides none", () => {
    for (const instead of fewOf(someOf([...prefixes(declaration), ...typos(declaration)]))) {
      expect(followOnErrors(clusterFile, declaration, instead, before), instead).toEqual([]);
      const codes = codesIn(diagnosticsOf(replaceIn(clusterFile, declaration, instead)));
      const independent = Object.entries(dependencies).flatMap(([code, starts]) =>
        starts.some((start) => declaration.text.startsWith(start)) ? [] : [code],
      );
      expect(codes, instead).toEqual(expect.arrayContaining(independent));
    }
  });

  test("formatting it half-typed does not change the final result", () => {
    for (const typed of [...someOf(prefixes(declaration)), declaration.text])
      expectSameAfterFormat(clusterFile, declaration, typed);
  });
});

function formatted(text: string): string | undefined {
  const result = format({ uri: "a.mesos", name: "a.mesos", text });
  return "text" in result ? result.text : undefined;
}

/** Formats while `typed` is there, types the rest, and formats again. */
function expectSameAfterFormat(text: string, declaration: Declaration, typed: string): void {
  const first = formatted(replaceIn(text, declaration, typed));
  if (first === undefined) return;
  expect(formatted(first), typed).toBe(first);
  const solid = (text.slice(0, declaration.start) + typed).replace(/[\s,]/g, "").length;
  const end = [...first.matchAll(/[^\s,]/g)][solid - 1]?.index ?? 0;
  const rest = (/\s$/.test(typed) ? " " : "") + declaration.text.slice(typed.length);
  expect(formatted(first.slice(0, end + 1) + rest + first.slice(end + 1)), typed).toBe(formatted(text));
}

const typing = fc.tuple(
  validCluster(),
  fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
);

test("both properties hold in any cluster", async () => {
  await fc.assert(
    fc.property(typing, ([generated, which, where]) => {
      const text = stated(generated);
      const declarations = declarationsOf(text);
      const declaration = declarations[Math.floor(which * declarations.length)];
      if (declaration === undefined) throw new Error("the cluster has no declarations");
      const states = [...prefixes(declaration), ...typos(declaration)];
      const instead = states[Math.floor(where * states.length)] ?? "";
      expect(followOnErrors(text, declaration, instead, codesIn(diagnosticsOf(text))), instead).toEqual([]);
      if (declaration.text.startsWith(instead)) expectSameAfterFormat(text, declaration, instead);
    }),
    runs(1000),
  );
});

test("an ambiguous ensemble is not also reported as unused", () => {
  const text = `cluster c
node m[1..6] at 10.0.0.[1..6]
ensemble main on m[1..3]
ensemble other on m[4..6]
masters on m[1..3]
`;
  expect(codesIn(diagnosticsOf(text))).toEqual(["ensemble-missing"]);
});

test.each([
  ["node , at 10.0.0.1", ["syntax-error"]],
  ["ensemble main on on m[1..3]\nmasters on m[1..3] { quorum = 1 }", ["syntax-error", "quorum-wrong"]],
  [
    "ensemble main on m[1..2] { intLimit = 10 }\nmasters on m[1..2]",
    ["ensemble-even", "option-unknown", "masters-even"],
  ],
])("%s", (text, codes) => {
  expect(
    codesIn(diagnosticsOf(`cluster c\nnode m[1..3] at 10.0.0.[1..3]\n${text}\n`)).filter(
      (each) => each !== "unused-declaration",
    ),
  ).toEqual(codes);
});
