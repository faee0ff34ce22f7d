// The examples of `target-invalid`.
import { expect, test } from "vitest";
import { describe as words } from "../../../../src/compiler/diagnostics/describe.ts";
import { validateTargets } from "../../../../src/compiler/targets/validate/validate-targets.ts";
import { targetInvalid } from "../../../../src/compiler/targets/codes.ts";
import { examplesOf, type Example } from "../../../../src/compiler/diagnostics/examples.ts";

const none = {
  daemons: new Set<string>(),
  inits: new Map(),
  platforms: new Set<string>(),
  shapes: new Set<string>(),
  variables: new Set<string>(),
  clients: new Set<string>(),
};
const caretLine = /^ *(\^+) (.*)$/;

const { bad, good } = examplesOf(targetInvalid);
const manifestOf = ({ whole }: Example): string => whole["targets/singularity/target.json"] ?? "";

function errorsIn(text: string): ReturnType<typeof validateTargets>["diagnostics"] {
  const manifest = { uri: "target.json", name: "target.json", text };
  return validateTargets(
    {
      targets: [{ manifest, options: [], templates: [], messages: [] }],
      platforms: [],
      shapes: [],
      variables: [],
      clients: [],
    },
    none,
  ).diagnostics;
}

test("the good manifest is valid", () => {
  expect(errorsIn(manifestOf(good))).toEqual([]);
});

test("the bad manifest has one error, at the carets", () => {
  const lines = manifestOf(bad).split("\n");
  const carets = lines.findIndex((line) => caretLine.test(line));
  const [, marks = "", label] = caretLine.exec(lines[carets] ?? "") ?? [];
  const text = lines.toSpliced(carets, 1).join("\n");
  const start = lines.slice(0, carets - 1).join("\n").length + 1 + (lines[carets] ?? "").indexOf("^");
  const [error, ...others] = errorsIn(text);
  expect(others).toEqual([]);
  expect(error?.span).toMatchObject({ start, end: start + marks.length });
  expect(error && words(error).label).toBe(label);
});
