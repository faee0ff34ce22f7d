// Every shell command in the manual runs in a test, or is listed in test/helpers/manual-exceptions.ts.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import { manualPages } from "../../helpers/doc-pages.ts";
import { runByCi, testSuites, untestable } from "../../helpers/manual-exceptions.ts";
import { commandsIn, follow, select, shellIn, type Command } from "../../helpers/manual.ts";
import { stepsOfJob } from "../../helpers/pull-request-job.ts";

const root = join(import.meta.dirname, "../../..");
const read = (file: string): string => readFileSync(join(root, file), "utf8");

const commands = manualPages.flatMap((page) => commandsIn(page));
const testFiles = fastGlob.sync("test/**/*.{test,scenario}.ts", { cwd: root });

/** The selectors in the calls of `follow`, except in comments. */
function selectorsIn(source: string): string[] {
  const code = source.replace(/^\s*(?:\/\/.*|\/\*[^]*?\*\/)/gm, "");
  return Array.from(code.matchAll(/\bfollow\(\s*(["'])(.*?)\1,/g), ([, , selector = ""]) => selector);
}

const otherFiles = testFiles.filter((file) => join(root, file) !== import.meta.filename);
const followed = otherFiles.flatMap((file) => selectorsIn(read(file)));
const listed = [...Object.keys(untestable), ...runByCi];

const selectAll = (selectors: readonly string[]): Command[] => selectors.flatMap((each) => select(each, commands));
// pull-request-job.test.ts runs these as whole jobs.
const jobSteps = new Set([...stepsOfJob("github"), ...stepsOfJob("gitlab")].map(({ run }) => run.trim()));
const inJobs = select("docs/pipelines.md#check-pull-requests", commands).filter(({ text }) => jobSteps.has(text));
const tested = new Set([...commands.filter(({ isExample }) => isExample), ...selectAll(followed), ...inJobs]);
const names = (some: readonly Command[]): string[] => some.map(({ section, text }) => `${section}: ${text}`);

function suiteOf({ text }: Command): string | undefined {
  const call = `${text.replace(/^(?:\w+=\S* )*/, "")} `;
  return /[;&|\n]/.test(call) ? undefined : testSuites.find((suite) => call.startsWith(`${suite} `));
}

test("every command runs in a test, or is listed", () => {
  const known = new Set([...tested, ...selectAll(listed)]);
  expect(commands.length).toBeGreaterThan(100);
  expect(names(commands.filter((command) => !known.has(command) && suiteOf(command) === undefined))).toEqual([]);
});

test("every selector in a test or in the list has a command", () => {
  expect([...followed, ...listed].filter((selector) => select(selector, commands).length === 0)).toEqual([]);
});

test("no listed command runs in a test", () => {
  expect(names(selectAll(listed).filter((command) => tested.has(command)))).toEqual([]);
});

test(".ci/run has the commands that the list assigns to it", () => {
  const script = read(".ci/run").replace(/^\s*#.*/gm, "");
  expect(names(selectAll(runByCi).filter(({ text }) => !script.includes(text)))).toEqual([]);
});

test.each(testSuites)("the suite `%s` exists, and has the files that the manual selects", (suite) => {
  const { scripts } = JSON.parse(read("package.json")) as { scripts: object };
  expect(suite.replace(/^npm (?:run )?/, "") in scripts || existsSync(join(root, suite))).toBe(true);
  const calls = commands.filter((command) => suiteOf(command) === suite);
  expect(calls).not.toEqual([]);
  const filters = calls.flatMap(({ text }) => /(?<= -- )[^-].*?(?= -|$)/.exec(text)?.[0].split(" ") ?? []);
  expect(filters.filter((filter) => !testFiles.some((file) => file.includes(filter)))).toEqual([]);
});

test("the workflows use no action that needs Node 20", () => {
  // Both actions run on Node 24 from version 5.
  const actions = manualPages.flatMap((page) => read(page).match(/(?<=uses: )\S+@\S+/g) ?? []);
  expect(actions).not.toEqual([]);
  expect(
    actions.filter((action) => !/^actions\/(checkout|setup-node|setup-python)@v([5-9]|\d\d)$/.test(action)),
  ).toEqual([]);
});

test("every installation from Git has the flag that npm 12 requires", () => {
  const installations = manualPages.flatMap((page) => read(page).match(/npm install.*(?:git\+|MESOSC_URL)/g) ?? []);
  expect(installations).not.toEqual([]);
  expect(installations.filter((command) => !command.includes(" --allow-git=all "))).toEqual([]);
});

test("commands are found in every kind of block", () => {
  const page = `# A page
~~~bash
# a comment
one |
  two  # another
three && four
~~~
## In a \`list\`
1. Run:
   ~~~console
   $ five
   output
   ~~~
~~~yaml
job: { before_script: [six], script: seven, steps: [{ run: eight }, { uses: other }] }
~~~
~~~console
$ nine
~~~
`.replaceAll("~~~", "```");
  const found = commandsIn("page.md", page);
  expect(names(found)).toEqual([
    "page.md#a-page: one |\n  two",
    "page.md#a-page: three && four",
    ...["five", "six", "seven", "eight", "nine"].map((text) => `page.md#in-a-list: ${text}`),
  ]);
  expect(found.filter(({ isExample }) => isExample).map(({ text }) => text)).toEqual(["nine"]);
});

test("a call in a comment doesn't count", () => {
  expect(selectorsIn('// follow("a", x)\n/*\nfollow("b", x)\n*/\nfollow(\n"c",\nx)')).toEqual(["c"]);
});

test("`follow` stops at a command that fails, and rejects a missing placeholder", async () => {
  const shell = shellIn({ folder: root });
  const [first = "", second = ""] = select("docs/tls.md#enable-tls", commands).map(({ text }) => text);
  const values = { [first]: "false && true", [second]: "echo continued" };
  expect(await follow("docs/tls.md#enable-tls", shell, { values, exit: 1 })).toBe("");
  await expect(follow("docs/tls.md#enable-tls", shell, { values: { ABSENT: "" } })).rejects.toThrow("ABSENT");
});
