// `mesosc check --fix` writes only safe fixes, and only those that are right for every cluster.
import { chmodSync, lstatSync, readFileSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { contentsOf, temporaryFolder } from "../../../../helpers/folder.ts";

const head = "cluster c { os = ubuntu26.04  firewall = none }\nnode z[1..3] at 10.0.0.[1..3]\n";
const before = `${head}ensemble main on z* { initLimit = '10'; }\n`;
const after = `${head}ensemble main on z* { initLimit = 10 }\n`;

async function fix(files: Readonly<Record<string, string>>, ...words: string[]) {
  const folder = temporaryFolder(files);
  const outcome = await mesosc(["check", "--fix", ...words], { folder });
  const texts = Object.keys(files).map((name) => [name, readFileSync(join(folder, name), "utf8")] as const);
  return { ...outcome, files: Object.fromEntries(texts) };
}

test("fixes are repeated until none is left, and suggestions remain", async () => {
  const rest = "client kafka { sesion_timeout = 4 }\n";
  const { files, messages, results, exitCode } = await fix({ "c.mesos": before + rest });
  expect(files).toEqual({ "c.mesos": after + rest });
  expect(messages).toBe(
    'fixed[syntax-error]: c.mesos:3: Write `"10"`\nfixed[wrong-type]: c.mesos:3: Write `10`\n' +
      "fixed[syntax-error]: c.mesos:3: Remove `;`\nfixed 3 problems in 1 file\n",
  );
  expect(results).toContain("sesion_timeout");
  expect(exitCode).toBe(1);
});

test.each(["json", "sarif", "github"])("the %s report has only the remaining problems", async (format) => {
  const { results, exitCode } = await fix({ "c.mesos": before }, "--format", format);
  const again = await fix({ "c.mesos": after }, "--format", format);
  expect(results.replace(/"fixed": \[[^]*\]/, '"fixed": []')).toBe(again.results);
  expect(results.includes('"title": "Remove `;`"')).toBe(format === "json");
  expect(exitCode).toBe(0);
});

const windows = (text: string) => `\uFEFF# é 😀\n${text}`.replaceAll("\n", "\r\n");

test.each([
  ["UTF-8", (text: string) => Buffer.from(windows(text))],
  ["UTF-16LE", (text: string) => Buffer.from(windows(text), "utf16le")],
  ["UTF-16BE", (text: string) => Buffer.from(windows(text), "utf16le").swap16()],
])("a linked, included file keeps %s, its line endings and its mode", async (_, encode) => {
  const folder = temporaryFolder({ "c.mesos": 'include "link.mesos"\n', "real.mesos": encode(before) });
  const [link, real] = [join(folder, "link.mesos"), join(folder, "real.mesos")];
  symlinkSync("real.mesos", link);
  chmodSync(real, 0o640);
  expect(await mesosc(["check", "--fix"], { folder })).toMatchObject({ exitCode: 0 });
  expect(readFileSync(real)).toEqual(encode(after));
  expect([lstatSync(link).isSymbolicLink(), statSync(real).mode & 0o777]).toEqual([true, 0o640]);
});

test.each([
  ["it is read-only", { "p.mesos": before }, 0o444],
  ["it is not valid UTF-8 or UTF-16", { "p.mesos": Buffer.from(`${before}# caf\xe9\n`, "latin1") }, 0o644],
  ["mesosc.json excludes it", { "p.mesos": before, "mesosc.json": '{ "exclude": ["p.mesos"] }' }, 0o644],
  ["its mesosc.json is invalid", { "p.mesos": before, "mesosc.json": '{ "exclud": [] }' }, 0o644],
])("a file is not changed if %s", async (reason, files, mode) => {
  const folder = temporaryFolder({ ...files, "c.mesos": 'include "p.mesos"\n' });
  chmodSync(join(folder, "p.mesos"), mode);
  const { messages, exitCode } = await mesosc(["check", "--fix", "c.mesos"], { folder });
  expect({ messages, exitCode }).toEqual({ messages: `not fixed: p.mesos: ${reason}\n`, exitCode: 1 });
  expect(readFileSync(join(folder, "p.mesos"))).toEqual(Buffer.from(files["p.mesos"]));
});

test("standard input is printed, and no file is changed", async () => {
  const folder = temporaryFolder({ "p.mesos": "let a = 1;\n" });
  const contents = contentsOf(folder);
  const run = (input: string, ...more: string[]) => mesosc(["check", "--fix", "-", ...more], { folder, input });
  expect(await run(windows(before))).toMatchObject({ results: windows(after), exitCode: 0 });
  const including = `${after}include "p.mesos"\n`;
  expect(await run(including)).toMatchObject({ results: including, exitCode: 1 });
  expect(await run(before, "p.mesos")).toMatchObject({ results: "", exitCode: 2 });
  expect(contentsOf(folder)).toEqual(contents);
});

const [oldName, newName] = ["slave_ping_timeout", "agent_ping_timeout"];

function mesos(version: string, comment = ""): string {
  const start = `let v = ${version}\ncluster c { os = centos7  firewall = none  versions { mesos = $v  zookeeper = 3.9.7 } }\nnode z[1..3] at 10.0.0.[1..3]\n`;
  return `${start}ensemble main on z*\nmasters on z* {\n  ${oldName} = 20s${comment}\n}\n`;
}

test.each<[string, Record<string, string>, string[]]>([
  ["an `allow` comment", { "c.mesos": mesos("1.11.0", " # mesosc: allow option-deprecated our habit") }, []],
  ["`off`", { "c.mesos": mesos("1.11.0"), "mesosc.json": '{ "severities": { "option-deprecated": "off" } }' }, []],
  ["--as", { "c.mesos": mesos("0.28.3") }, ["--as", "mesos=1.11.0"]],
  ["-D", { "c.mesos": mesos("0.28.3") }, ["-D", "v=1.11.0"]],
  ["an invalid flag", { "c.mesos": mesos("1.11.0") }, ["-D", "unknown=1"]],
])("nothing is written with %s", async (_, files, words) => {
  expect((await fix(files, ...words)).files).toEqual(files);
});

function staging(item: string): string {
  return `include "../prod/c.mesos"\namend cluster s\namend node z[1..3] at 10.1.0.[1..3]\namend masters { ${item} }\n`;
}

test("a key is renamed together with its amendment", async () => {
  const { files } = await fix({ "prod/c.mesos": mesos("1.11.0"), "staging/c.mesos": staging(`${oldName} = 9s`) });
  expect(Object.values(files).map((text) => text.includes(newName))).toEqual([true, true]);
});

test("a fix is skipped if it would break a cluster that isn't on the command line", async () => {
  const others = { ".git/HEAD": "", "staging/c.mesos": staging(`drop ${oldName}`) };
  const { files } = await fix({ ...others, "prod/c.mesos": mesos("1.11.0", ";") }, "prod");
  expect(files).toEqual({ ...others, "prod/c.mesos": mesos("1.11.0") });
});

test("a template that two clusters amend is fixed once", async () => {
  const cluster = (id: number) =>
    `include "t.mesos"\ncluster c${id} { os = debian12 }\nnode z[1..3] at 10.${id}.0.[1..3]\namend ensemble main on z*\n`;
  const template = 'ensemble main { initLimit = "10" }\n';
  const { files, messages } = await fix({ "a.mesos": cluster(1), "b.mesos": cluster(2), "t.mesos": template });
  expect(files["t.mesos"]).toBe("ensemble main { initLimit = 10 }\n");
  expect(messages).toContain("fixed 1 problem in 1 file");
});
