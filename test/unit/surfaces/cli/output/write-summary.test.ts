import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import { printProblems } from "../../../../../src/compiler/emit/problem.ts";
import { printWriteSummary } from "../../../../../src/compiler/output/write-summary.ts";

test("prints one line per node and a total, in columns", () => {
  const nodes = [
    { node: "master1", written: 3, unchanged: 20, removed: 0 },
    { node: "slave10", written: 0, unchanged: 9, removed: 1 },
    { node: "gone", written: 0, unchanged: 0, removed: 5 },
  ];
  expect(printWriteSummary({ nodes, written: 3, unchanged: 29, removed: 6, changed: true }, "out/")).toBe(
    `master1  23 files  (3 written, 20 unchanged)
slave10   9 files  (9 unchanged, 1 removed)
gone      0 files  (5 removed)
2 nodes  32 files  (3 written, 29 unchanged, 6 removed) in out/
`,
  );
});

test("consecutive nodes with the same counts share a line", () => {
  const nodes = [
    { node: "m1", written: 9, unchanged: 0, removed: 0 },
    ...Array.from({ length: 1000 }, (_, index) => ({ node: `s${index + 1}`, written: 1, unchanged: 0, removed: 0 })),
  ];
  expect(printWriteSummary({ nodes, written: 1009, unchanged: 0, removed: 0, changed: true }, "out/")).toBe(
    `m1             9 files       (9 written)
s[1..1000]     1 file each   (1 written)
1001 nodes  1009 files       (1009 written) in out/
`,
  );
});

test("uses the singular for one file", () => {
  const counts = { written: 1, unchanged: 0, removed: 0 };
  expect(printWriteSummary({ nodes: [{ node: "a", ...counts }], ...counts, changed: true }, "o")).toBe(
    "a       1 file   (1 written)\n1 node  1 file   (1 written) in o\n",
  );
});

test("the reason why nothing was written is formatted like a diagnostic", () => {
  const problem = {
    code: "output-foreign",
    message: "out/ holds files of others",
    help: "choose an empty folder\nor --force",
  };
  expect(printProblems([problem], plain)).toBe(
    `error[output-foreign]: out/ holds files of others
 = help: choose an empty folder
         or --force
`,
  );
});
