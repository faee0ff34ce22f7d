// Safe fixes are applied without review, so they must keep the meaning.
import { expect, test } from "vitest";
import type { Datum } from "../../../../src/compiler/catalog/datum.ts";
import { optionIn, type Option } from "../../../../src/compiler/catalog/option.ts";
import { readValue } from "../../../../src/compiler/catalog/types.ts";
import type { Fix } from "../../../../src/compiler/diagnostics/code.ts";
import { applyFix } from "../../../../src/compiler/diagnostics/fixes.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { fixAll } from "../../../../src/compiler/workspace/fix-all.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { quoted, word } from "../../../helpers/datum.ts";

function cluster(settings: string, lets = ""): string {
  return `cluster c { os = ubuntu26.04  firewall = none }\n${lets}\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* {\n${settings}\n}\n`;
}

function fixesOf(source: string): readonly Fix[] {
  return diagnosticsOf(source).flatMap(({ fix }) => fix ?? []);
}

function safeResults(fixes: readonly Fix[]): readonly string[] {
  return fixes.filter(({ safe }) => safe === true).flatMap((fix) => [...applyFix(fix).values()]);
}

test.each([
  ['maxSessionTimeout = "60000"', "maxSessionTimeout = 60000"],
  ['initLimit = "10"', "initLimit = 10"],
  ['jvm { heap = "4096" }', "jvm { heap = 4096 }"],
  ["jvm { heap = 4 GB }", "jvm { heap = 4GB }"],
  ["dataDir = '/data'", 'dataDir = "/data"'],
  ["dataDir = \u201c/data\u201d", 'dataDir = "/data"'],
  ["jvm { heap = 4G }", "jvm { heap = 4GB }"],
  ['jvm { heap = "4 GiB" }', "jvm { heap = 4GB }"],
  ["maxSessionTimeout = 60 seconds", "maxSessionTimeout = 60secs"],
  ["metrics = True", "metrics = true"],
  ['dataDir = "/data\u201d', 'dataDir = "/data"'],
  ["initLimit = 10;", "initLimit = 10"],
])("%s has a safe fix", (before, after) => {
  expect(safeResults(fixesOf(cluster(before)))).toEqual([cluster(after)]);
});

test.each([
  "jvm { heap = 4 }",
  "ids = { z1: 1, z2: 1, z3: 3 }",
  "clientPort = 2888",
  "tickTim = 3000",
  "; initLimit = 10",
  "metrics = yes",
  "ssl.keyStore.password = abc,def=1",
  "ssl.keyStore.password = abc;#def",
  "ssl.keyStore.password = 'it''s'",
  'dataDir = "/a \u201cb\u201d c',
  "environment { TIMEOUT = 24 hours }",
  'on "except" { tickTime = 2000 }',
  "dataDir = '/${data}'",
])("%s has only suggestions", (settings) => {
  const fixes = fixesOf(cluster(settings));
  expect(fixes).not.toEqual([]);
  expect(safeResults(fixes)).toEqual([]);
});

test("no fix replaces an interpolation with its value", () => {
  expect(fixesOf(cluster('maxClientCnxns = "${limit}0"', "let limit = 100"))).toEqual([]);
});

test("a fix that changes a variable is a suggestion", () => {
  expect(fixesOf(cluster("maxClientCnxns = $limit", 'let limit = "100"'))).toMatchObject([{ safe: false }]);
});

function read(datum: Datum, option: Option): { isValid: boolean; fixes: readonly Fix[] } {
  const fixes: Fix[] = [];
  const value = readValue(datum, option, ({ fix }) => void (fix && fixes.push(fix)));
  return { isValid: value !== undefined, fixes };
}

test("for every option, a valid value in quotes is fixed by removing them, and no other fix is safe", () => {
  const options = [...linkedBuiltinTargets().daemons.values()].flatMap(({ options: all, releases }) =>
    [...all.values()].flatMap((facts) => [0, -1].flatMap((at) => optionIn(facts, releases.at(at) ?? "") ?? [])),
  );
  const wrong: string[] = [];
  let fixed = 0;
  for (const option of options) {
    for (const text of ["-1", "0", "4", "60000", "0.5", "30s", "1024B", "2GB", "true", "yes"]) {
      const [bare, inQuotes] = [read(word(text), option), read(quoted(text), option)];
      const results = safeResults([...bare.fixes, ...inQuotes.fixes]);
      const needsFix = bare.isValid && !inQuotes.isValid;
      if (results.some((result) => result !== text) || (needsFix && results.length === 0))
        wrong.push(`${option.name} = "${text}"`);
      fixed += results.length;
    }
  }
  expect(wrong).toEqual([]);
  expect(fixed).toBeGreaterThan(1000);
});

/** How people miswrite a value; the meaning if the option takes text; and the meaning, if any is evident, for other types. */
const miswritten: readonly (readonly [written: string, text: string, typed?: string])[] = [
  ['"60000"', "60000", "60000"],
  ["'8';", "8", "8"],
  ["\u201c0.5\u201d", "0.5", "0.5"],
  ["4", "4"],
  ["1,000", "1,000"],
  ["1 000 ms", "1 000 ms"],
  ["30 s", "30 s", "30s"],
  ["2 hours", "2 hours", "2hrs"],
  ['"30 S"', "30 S", "30s"],
  ['"3 0s"', "3 0s"],
  ["5M", "5M", "5MB"],
  ["2 GB;", "2 GB", "2GB"],
  ["2Gi", "2Gi", "2GB"],
  ["'True'", "True", "true"],
  ["no", "no"],
];

function fixedText(text: string): string {
  const main = { identity: "c", source: { uri: "c", name: "c", text } };
  const host = { secret: () => undefined, file: () => undefined, definitions: new Map() };
  const input = { main, find: () => [], host, targets, targetDiagnostics: [] };
  return fixAll({ clusters: [input], others: [], accepts: () => true }).texts.get("c") ?? text;
}

const targets = linkedBuiltinTargets();

test.each([...targets.daemons.values()])("fix-all gives every option of $name the intended value", (target) => {
  const { role, name, program, releases } = target;
  const version = releases.at(-1) ?? "";
  const options = [...target.options.values()].flatMap((facts) => optionIn(facts, version) ?? []);
  const head = { ensemble: "ensemble main", framework: `framework ${name}` }[role as string] ?? role;
  const start = `cluster c { os = debian12  versions { ${program} = ${version} } } node z at 10.0.0.1 ${head} on z {`;
  const wrong: string[] = [];
  let fixed = 0;
  for (const [written, text, typed] of miswritten) {
    const lines = fixedText([start, ...options.map((option) => `${option.name} = ${written}`), "}"].join("\n")).split(
      "\n",
    );
    for (const [index, option] of options.entries()) {
      const result = lines[index + 1]?.slice(`${option.name} = `.length);
      const isTyped = ["boolean", "integer", "number", "port", "duration", "size"].includes(option.type);
      const intended = [written, written.replace(/;$/, ""), `"${text}"`, ...(isTyped ? [typed] : [])];
      if (!intended.includes(result)) wrong.push(`${option.name} = ${written} became ${result}`);
      if (result === typed) fixed++;
    }
  }
  expect(wrong).toEqual([]);
  expect(fixed).toBeGreaterThan(0);
});
