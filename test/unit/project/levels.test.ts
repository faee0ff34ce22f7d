// No test is outside `npm test`, `.ci/run` and `.ci/full`.
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import glob from "fast-glob";
import { expect, test } from "vitest";
import { ciRun, npmTest, parts, releaseCheck, samplesPart, type Selection } from "../../levels.ts";

const root = join(import.meta.dirname, "../../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");

function find(patterns: readonly string[], exclude: readonly string[] = []): string[] {
  const ignore = ["**/node_modules", "**/dist", "out", "fixtures", ...exclude];
  return glob.sync([...patterns], { cwd: root, ignore }).sort();
}

const filesOf = ({ include, exclude }: Selection): string[] => find(include, exclude);

const levels = [npmTest, ciRun, ...parts];
const selected = new Set(levels.flatMap(filesOf));
const sources = find(["test/**/*.{ts,mts,mjs,py}"]);

test("a command runs each test file", () => {
  const testFiles = find(["**/*.{test,spec,scenario}.*"]);
  expect(testFiles.length).toBeGreaterThan(400);
  expect(testFiles.filter((file) => !selected.has(file))).toEqual([]);
});

test(".ci/run repeats no file of npm test", () => {
  const quick = new Set(filesOf(npmTest));
  expect(filesOf(ciRun).filter((file) => quick.has(file))).toEqual([]);
});

test("a file that declares tests is run, or imported by a file that is", () => {
  const reached = new Set(selected);
  for (const file of reached) {
    const imports = Array.from(read(file).matchAll(/"(\.\.?\/[^"]*\.ts)";/g), ([, path = ""]) =>
      join(file, "..", path),
    );
    for (const path of imports) if (sources.includes(path)) reached.add(path);
  }
  const declaresTests = /^\s*(?:test|it|describe|scenario|mesosScenario)[.(]/m;
  expect(sources.filter((file) => declaresTests.test(read(file)) && !reached.has(file))).toEqual([]);
});

test("a test file runs each of Python's test cases", () => {
  const runners = [...selected].map(read).filter((text) => text.includes('"unittest"'));
  const isRun = (module: string, name: string): boolean =>
    runners.some((text) => text.includes(`"${module}"`) || (text.includes(`${module}.`) && text.includes(`"${name}"`)));
  const cases = sources.flatMap((file) =>
    Array.from(
      read(file).matchAll(/^class (\w+)\(.*\bTestCase\)/gm),
      ([, name = ""]) => [basename(file, ".py"), name] as const,
    ),
  );
  expect(cases).not.toEqual([]);
  expect(cases.filter(([module, name]) => !isRun(module, name))).toEqual([]);
});

/** The variables that tests read, and that no part has in its `environment`. */
const otherVariables = {
  "set by every command, or by .ci/full": ["CI", "FUZZ", "MESOSC_DAEMONS", "NO_SKIP", "SCENARIO_OUTPUT", "TEST_REPORT"],
  "set by the system or the test run": [
    ...["GIT_CONFIG_GLOBAL", "MESOSC_TESTS", "NODE_EXTRA_CA_CERTS", "PATH", "REGISTRY_CA_CERTS", "TMPDIR"],
    "XDG_CACHE_HOME",
    "npm_execpath",
  ],
  "repeats existing tests with other inputs or output": [
    ...[
      "DRIVER",
      "KINDS",
      "MESOSC",
      "MESOSC_SOURCES",
      "ORACLE_CLUSTERS",
      "SCENARIO",
      "SCREENSHOTS",
      "TABLE",
      "TRACES",
      "UPDATE",
      "VERDICT_EDITS",
      "ZOOKEEPER",
      "ZOOKEEPER_VERSION",
    ],
  ],
};

test("no test depends on a variable that no command sets", () => {
  const known = [
    ...Object.values(otherVariables).flat(),
    ...parts.flatMap((part) => Object.keys(part.environment ?? {})),
  ];
  const unknown = [...sources].flatMap((file) => {
    // The simulated daemons and the scripts for hosts have the environment that their test gives them.
    if (/\/simulators\/(?!real-daemons)|\/scripts\//.test(file)) return [];
    const text = read(file);
    const indexed = text.match(/(?<=process\.env\[")\w+/g) ?? [];
    const destructured = (text.match(/\{[^{}]*\} = process\.env\b/g) ?? []).flatMap(
      (each) => each.match(/\b[A-Z_]{2,}\b/g) ?? [],
    );
    return [...indexed, ...destructured].filter((name) => !known.includes(name)).map((name) => `${file}: ${name}`);
  });
  expect(unknown).toEqual([]);
});

test("each pattern matches a file", () => {
  const patterns = [
    ...levels.flatMap(({ include, exclude = [] }) => [...include, ...exclude]),
    ...parts.flatMap(({ area = [] }) => area),
  ];
  const alternatives = glob.generateTasks(patterns).flatMap(({ positive }) => positive);
  expect(alternatives.filter((pattern) => find([pattern]).length === 0)).toEqual([]);
});

test("each part is either in the release check, or has an area", () => {
  expect(parts.filter(({ area = [] }) => area.length === 0)).toEqual([...releaseCheck, samplesPart]);
});

test("each other part has a sample among its own files", () => {
  const lacking = parts.filter((part) => !filesOf(part).includes(`test/${part.sample?.file}.ts`));
  expect(lacking.map(({ name }) => name)).toEqual([samplesPart.name]);
});

test("the area of a part has the pages whose commands it runs", () => {
  const missing = parts.flatMap((part) => {
    if (part.area === undefined) return [];
    const area = find(part.area);
    const followers = filesOf(part).filter((file) => file.startsWith("test/scenarios/"));
    const pages = followers.flatMap((file) => read(file).match(/(?<=["`])(?:docs\/[\w/-]+|README)\.md(?=#)/g) ?? []);
    return pages.filter((page) => !area.includes(page)).map((page) => `${part.name}: ${page}`);
  });
  expect(missing).toEqual([]);
});

test("a file that samples its inputs is also run with all of them", () => {
  const calling = (pattern: RegExp): string[] => [...selected].filter((file) => pattern.test(read(file))).sort();
  const seeded = parts.filter(({ isSeeded }) => isSeeded === true).flatMap(filesOf);
  const sampling = calling(
    /^import \{.*\b(?:fewOf|isFull|runs|seed|someOf)\b.*\/fuzz\.ts"|^import .*\/every-(?:line|service)\.ts"/m,
  );
  expect(sampling.filter((file) => !seeded.includes(file))).toEqual([]);
});

test("the commands use these selections, and the release checklist has .ci/full", () => {
  expect(read("package.json")).toMatch(/"test": ".* --mode basic"/);
  expect(read(".ci/run")).toMatch(/npm test'.*NO_SKIP=1 npx vitest run .* --mode ci /s);
  expect(read("docs/internals/development.md").split("## Release mesosc")[1]).toContain("`.ci/full`");
});
