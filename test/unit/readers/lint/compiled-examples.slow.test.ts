// Compiles the examples of all checks and the fixtures, and checks the generated files as if a user had written them.
import { readFileSync } from "node:fs";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { withoutCarets } from "../../../../src/compiler/diagnostics/examples.ts";
import type { DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { compiledFiles } from "../../../helpers/compiled-files.ts";
import { goldenCaseInputs, type CorpusEntry } from "../../../helpers/corpus.ts";
import { examples } from "../../../helpers/examples.ts";
import { checkFiles, type Files } from "../../../helpers/daemon-files.ts";

type Found = DiagnosticsJson["diagnostics"];

/** The diagnostics of the generated files, and the codes of the cluster file. */
async function check(
  { files, given }: CorpusEntry,
  isStated: boolean,
  more: Files = {},
): Promise<{ found: Found; codes: Set<string> }> {
  const analysis = analysisOf(files, given);
  const compiled = compiledFiles(analysis);
  const codes = new Set([...analysis.diagnostics, ...analysis.allowed].map(({ code }) => code.code));
  if (compiled === undefined) return { found: [], codes };
  const { diagnostics } = await checkFiles(
    { ...compiled.files, ...more },
    isStated ? ["--as", compiled.stated, "."] : ["."],
  );
  return { found: diagnostics, codes };
}

const language =
  /\b(?:ensemble (?:main|zookeeper)|framework (?:marathon|chronos|mesos-\w+)|packaging|block|alias_of|ENSEMBLE|unset)\b|\w = |\w \{ |secret\(|\$\{|\d\.\.\d|\bmesosc(?! explain| check|: allow)/;

function inLanguage(found: Found): readonly string[] {
  const texts = found.flatMap(({ message, label, help, related }) => [
    message,
    label ?? "",
    help ?? "",
    ...related.map((each) => each.message),
  ]);
  return texts.filter((text) => language.test(text));
}

const applicable = examples.flatMap(({ code: { code: name, existingFiles }, kind, texts, given }) =>
  existingFiles ? [{ name, kind, files: texts, given, example: existingFiles.example }] : [],
);
const bad = applicable.filter(({ kind }) => kind === "bad");
const good = applicable.filter(({ kind }) => kind === "good");

/** Replaces the tests' mesosc.json, which turns some codes off. */
const allCodes = { "mesosc.json": "{}" };

test.each(bad)("$name is reported in the existing files of its example", async (entry) => {
  const found = entry.example
    ? (await checkFiles(entry.example)).diagnostics
    : (await check(entry, true, allCodes)).found;
  expect.soft(found.map(({ code }) => code)).toContain(entry.name);
  expect(inLanguage(found)).toEqual([]);
});

const rank = (found: Found, name: string): number =>
  Math.max(-1, ...found.filter(({ code }) => code === name).map(({ severity }) => levels.indexOf(severity)));
const levels = ["information", "warning", "error"];

test.each(bad.filter(({ example }) => example === undefined))(
  "$name is no more severe with an assumed version, and a notice only if a maintained version accepts it",
  async (entry) => {
    const [stated, assumed] = [(await check(entry, true)).found, (await check(entry, false)).found];
    expect.soft(rank(assumed, entry.name)).toBeLessThanOrEqual(rank(stated, entry.name));
    const partial = assumed.filter(({ message }) => message.includes("; this affects"));
    expect(partial.filter(({ severity }) => severity === "error")).toEqual([]);
    // The maintained versions of ZooKeeper start at 3.8.0.
    for (const { message, severity } of partial.filter((each) => each.message.includes("affects ZooKeeper")))
      expect(severity).toBe(/ 3\.(?:[4-7]\.\d+|8\.0) or later$/.test(message) ? "warning" : "information");
  },
);

const others = examples.flatMap(({ code, kind, texts, given, checked }) => {
  const isOther = "run" in code && code.existingFiles === false && checked && given.previous === undefined;
  return isOther && kind === "bad" ? [{ name: code.code, files: texts, given }] : [];
});

test.each(others)("no message about the files of $name has the language's syntax", async (entry) => {
  expect(inLanguage((await check(entry, true)).found)).toEqual([]);
});

const misconfigurations = fastGlob.sync("fixtures/misconfigurations/*.marked").map((name) => ({
  name,
  files: { "cluster.mesos": withoutCarets(readFileSync(name, "utf8")) },
  given: {},
}));

test.each(misconfigurations)("no message about the files of $name has the language's syntax", async (entry) => {
  const { found } = await check(entry, false);
  expect(inLanguage(found)).toEqual([]);
});

function addedProblems(found: Found, codes: ReadonlySet<string>): readonly string[] {
  const added = found.filter(({ code, severity }) => severity !== "information" && !codes.has(code));
  return added.map(({ code, message }) => `${code}: ${message}`);
}

test.each(good)(
  "the files of the good example of $name have no problems, whether or not their version is stated",
  async (entry) => {
    const { found, codes } = await check(entry, false);
    expect.soft(addedProblems((await check(entry, true)).found, codes)).toEqual([]);
    // A version that the files don't rule out can fail on them, which is only a notice.
    expect.soft(addedProblems(found, codes)).toEqual([]);
    expect(inLanguage(found)).toEqual([]);
  },
);

test.each(goldenCaseInputs())("the files of $name have no problems that the cluster file lacks", async (entry) => {
  const { found, codes } = await check(entry, true);
  expect.soft(addedProblems(found, codes)).toEqual([]);
  expect(inLanguage(found)).toEqual([]);
});
