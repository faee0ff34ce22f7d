// Mistakes from real clusters get helpful diagnostics. The first line of each file names its source.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { describe, expect, test } from "vitest";
import { codes } from "../../../src/surfaces/explain/codes.generated.ts";
import { describe as inWords } from "../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../helpers/analyze.ts";
import { drawMarked, markOf, readMarked } from "../../helpers/marked.ts";

const folder = fileURLToPath(new URL("../../../fixtures/misconfigurations", import.meta.url));
const names = fastGlob.sync("*.marked", { cwd: folder }).sort();

/** The expected diagnostics are `# CODE: message` lines at the end. `# env NAME = text` lines set variables. */
function read(name: string) {
  const text = readFileSync(`${folder}/${name}`, "utf8");
  const expected = [...text.matchAll(/^# ([a-z-]+): (.*)$/gm)].map(([line]) => line);
  const environment = Object.fromEntries(
    [...text.matchAll(/^# env (\w+) = (.*)$/gm)].map(([, variable = "", value = ""]) => [variable, value]),
  );
  return { text, said: expected, environment };
}

describe.each(names)("%s", (name) => {
  const { text, said: expected, environment } = read(name);
  const [first = ""] = text.split("\n");

  test(first.replace(/^# /, ""), () => {
    const { clusterFile: program } = readMarked(text);
    const found = specificDiagnosticsOf(program, { environment, unstated: true });
    expect(drawMarked(program, found.map(markOf))).toBe(text);
    expect(found.map((each) => `# ${each.code.code}: ${inWords(each).message}`)).toEqual(expected);
  });

  test("names its source and has diagnostics", () => {
    expect(first).toMatch(/^# \S/);
    expect(expected.length).toBeGreaterThan(0);
    for (const line of expected) expect(codes.has(/^# ([a-z-]+):/.exec(line)?.[1] ?? "")).toBe(true);
  });
});

test("there are at least 40 files", () => {
  expect(names.length).toBeGreaterThanOrEqual(40);
});
