// A report verifies the fixes of existing files together, and offers only the right ones.
import { expect, test } from "vitest";
import { basicSettings, checkFiles, composeFile, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

/** The code of each error and warning, and whether it has a fix. */
async function listFixes(files: Files): Promise<readonly string[]> {
  const { diagnostics } = await checkFiles(files);
  const problems = diagnostics.filter(({ severity }) => severity !== "information");
  return problems.map(({ file, range, fix }) => `${file}:${range.start.line} ${fix === null ? "none" : "fix"}`);
}

/** Separate projects, each with its own mistake. */
function createProjects(count: number): Files {
  const project = (seconds: number): string => composeFile("zookeeper:3.9.4", { zk: { ZOO_TICK_TIME: `${seconds}s` } });
  return Object.fromEntries(
    Array.from({ length: count }, (_, index) => [`app${index}/compose.yaml`, project(index + 1)]),
  );
}

/** The corrected name makes ZooKeeper read a value that stops it. */
const withWrongFix = `${basicSettings}maxSessionTimeout=4000\nminSesionTimeout=9000\n`;

test("the number of fixes isn't limited, and a wrong one affects no other cluster", async () => {
  const fixes = await listFixes({ ...createProjects(52), "wrong/zoo.cfg": withWrongFix });
  expect(fixes.filter((each) => each.endsWith("none"))).toEqual(["wrong/zoo.cfg:8 none"]);
  expect(fixes).toHaveLength(53);
});

test("a wrong fix is found among the others of its file", async () => {
  const others = ["maxClientCnxn=10", "snapCont=50000", "preAlocSize=65536", "cnxTimeot=5000", "syncEnabld=true"];
  const fixes = await listFixes({ "zoo.cfg": `${withWrongFix}${others.join("\n")}\n` });
  expect(fixes).toEqual(["zoo.cfg:8 none", ...[9, 10, 11, 12, 13].map((line) => `zoo.cfg:${line} fix`)]);
});

test("a fix that several clusters share must be right in each", async () => {
  const harmless = `${zooCfg()}minSesionTimeout=9000\n`;
  expect(await listFixes({ "a/zoo.cfg": harmless, "b/zoo.cfg": harmless.replaceAll("=z", "=y") })).toEqual([
    "a/zoo.cfg:10 fix",
  ]);
  expect(await listFixes({ "a/zoo.cfg": harmless, "b/zoo.cfg": withWrongFix })).toEqual(["a/zoo.cfg:10 none"]);
});
