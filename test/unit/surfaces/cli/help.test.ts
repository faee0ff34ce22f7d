// The help pages agree with each other.
import { expect, test } from "vitest";
import { variableKinds } from "../../../../src/operations/deploy/variables.generated.ts";
import { commands } from "../../../../src/surfaces/cli/commands.generated.ts";
import { mesosc } from "../../../helpers/cli.ts";

const pages = new Map<string, string>();
for (const name of commands.keys()) pages.set(name, (await mesosc([name, "--help"])).results);

/** Each flag and its description, without the choices and the default of `--format`. */
function flagsOf(page: string): ReadonlyMap<string, string> {
  const entries = page.matchAll(/^ {2}(-\S.*?) {2,}(.*(?:\n {4,}.*)*)/gm);
  return new Map(
    [...entries].map(([, flag = "", text = ""]) => [flag, text.replaceAll(/\s+/g, " ").replace(/ \(choices:.*/, "")]),
  );
}

test.each([...pages])("%s describes its flags like every other command, in the same order", (_, page) => {
  const own = flagsOf(page);
  expect([...own.keys()]).toContain("-h, --help");
  for (const other of [...pages.values()].map(flagsOf))
    expect([...own].filter(([flag]) => other.has(flag))).toEqual([...other].filter(([flag]) => own.has(flag)));
  expect(page).not.toMatch(/mesosc \S+ --help/);
});

test("the list of commands starts with writing and compiling, and has every command in a group", async () => {
  const { results } = await mesosc(["--help"]);
  expect(results).toMatch(/print help\n\nWrite and compile a cluster file:\n {2}init .*\n {2}check .*\n {2}compile /);
  expect(results).not.toContain("Other commands:");
});

const unlistedVariables = (command: string): string[] =>
  [...variableKinds.keys()].filter((name) => !new RegExp(` ${name}\\b`).test(pages.get(command) ?? ""));

test("the help of restore lists all variables", () => {
  expect(unlistedVariables("restore")).toEqual([]);
});

test("the help of apply omits only the variables of other commands", () => {
  expect(unlistedVariables("apply")).toEqual(["reboot_timeout", "restore_again", "run_timeout"]);
});

test("the help of apply says what each variable does, within 80 columns", () => {
  const [, variables = ""] = /^Variables .*\n([^]*?)\n\n/m.exec(pages.get("apply") ?? "") ?? [];
  const lines = variables.split("\n");
  expect(variables.replaceAll(/\s+/g, " ")).toContain(
    "tries=600 allow this many seconds for a service to become healthy (default: 300, or three times `initLimit`)",
  );
  expect(lines.filter((line) => line.length > 80 || !/^ {2}(\S+=\S+)? {2,}\S/.test(line))).toEqual([]);
});

test.each(["restart", "stop", "start"])("the help of %s lists only the variables that it reads", (command) => {
  expect(pages.get(command)).toContain("run_timeout");
  expect(pages.get(command)).not.toContain("resync");
});
