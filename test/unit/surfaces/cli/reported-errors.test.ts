// Every command prints the error that stops it, and none ignores a broken mesosc.json.
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { commands } from "../../../../src/surfaces/cli/commands.generated.ts";
import { check } from "../../../../src/surfaces/library/api.ts";
import { contentsOf, temporaryFolder } from "../../../helpers/folder.ts";
import { mesosc } from "../../../helpers/cli.ts";

const cluster = "cluster c { os=debian12 }\nnode z1 at 127.0.0.1\nensemble main on z1";

const withoutSettings = new Set(["complete-words", "completion", "explain", "import", "init", "lsp"]);
const operands: Readonly<Record<string, readonly string[]>> = {
  "client-config": ["--for", "kafka"],
  compile: ["-o", "out"],
  restore: ["backup.tar"],
};

async function compiledProject(): Promise<string> {
  const folder = temporaryFolder({ "cluster.mesos": cluster, "backup.tar": "" });
  expect(await mesosc(["compile", "-o", "out"], { folder })).toMatchObject({ exitCode: 0 });
  return folder;
}

async function expectFailure(words: readonly string[], folder: string, error: string): Promise<void> {
  const before = contentsOf(folder);
  const { exitCode, results, messages } = await mesosc(words, { folder });
  expect((results + messages).split(error), results + messages).toHaveLength(2);
  expect(exitCode).not.toBe(0);
  expect(contentsOf(folder)).toEqual(before);
}

describe.each([...commands.keys()].filter((name) => !withoutSettings.has(name)))("%s", (name) => {
  const words = [name, ...(operands[name] ?? [])];

  test.each([
    ['{ "exclude": ["*.mesos"] ', "settings-invalid"],
    ['{ "exclude": ["*.mesos"], "other": 1 }', "settings-invalid"],
    ['{ "cluster": "c", "exclude": ["*.mesos"] }', "settings-invalid"],
    ...(name === "fmt" ? [] : [['{ "severities": { "ensemble-single": "error" } }', "ensemble-single"]]),
  ])("with %s reports %s", async (settings, code) => {
    const folder = await compiledProject();
    writeFileSync(join(folder, "mesosc.json"), settings);
    await expectFailure(words, folder, `error[${code}]`);
  });

  test.each(["missing.json", "out"])("reports a mesosc.json that links to %s", async (target) => {
    const folder = await compiledProject();
    symlinkSync(target, join(folder, "mesosc.json"));
    await expectFailure(words, folder, "mesosc.json: ");
  });
});

test.each(["json", "sarif", "github", "gitlab"])("check --format %s reports invalid settings once", async (format) => {
  const folder = temporaryFolder({ "cluster.mesos": cluster, "mesosc.json": '{ "severities": { "xyz": "off" } }' });
  await expectFailure(["check", "--format", format], folder, "xyz");
});

test.each([
  ['{ "severities": { "look-alike-character": "off" } }', ""],
  ['{ "severities": { "look-alike-character": "warning" } }', ""],
  ["{}", "# mesosc: allow look-alike-character pasted"],
])("an error that prevents compiling is reported despite %s %s", async (settings, comment) => {
  const text = `${cluster} { jvm { options = ["\u2013Xss1m"] } } ${comment}`;
  const folder = temporaryFolder({ "cluster.mesos": text, "mesosc.json": settings });
  await expectFailure(["compile", "-o", "out"], folder, "error[look-alike-character]");
});

test("an error that hides the variable of -D is reported", async () => {
  const folder = temporaryFolder({ "cluster.mesos": `include "variables.mesos"\n${cluster}` });
  await expectFailure(["check", "-D", "heap=1GB"], folder, "error[include-");
});

test("the library reports invalid and unreadable settings", async () => {
  const source = { text: cluster };
  const { diagnostics } = await check({ source, folder: temporaryFolder({ "mesosc.json": "{" }) });
  expect(diagnostics.map(({ code }) => code)).toContain("settings-invalid");
  const folder = temporaryFolder({ "mesosc.json/file": "" });
  await expect(check({ source, folder })).rejects.toThrow("not a regular file");
});
