// Look-alike characters, merge conflicts, blanks in secrets and unquoted passwords.
import { truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { specificDiagnosticsOf, type Given } from "../../../helpers/analyze.ts";
import { contentsOf, temporaryFolder } from "../../../helpers/folder.ts";

const head =
  "cluster c { os = centos7  firewall = none  versions { zookeeper = 3.9.7 } }\nnode m[1..3] at 10.0.0.[1..3]\n";
const ensemble = (settings: string): string => `${head}ensemble main on m* {\n${settings}\n}\n`;

const findings = (text: string, given?: Given): readonly string[] =>
  specificDiagnosticsOf(text, given).map(
    (each) => `${each.code.severity} ${each.code.code}: ${describe(each).message}`,
  );

function fixed(text: string): string {
  const edits = specificDiagnosticsOf(text).flatMap(({ fix }) => fix?.edits ?? []);
  return edits.reduceRight((rest, { span, text: own }) => rest.slice(0, span.start) + own + rest.slice(span.end), text);
}

test("any one character in full width is named and fixed, without other errors", () => {
  const text = `${head}ensemble main on m1,m2,m3 { tickTime = 2000  jvm { options = ["-XX:+UseG1GC"] } }`;
  for (let index = head.length; index < text.length; index++) {
    if (' "'.includes(text.charAt(index))) continue;
    const wide = String.fromCharCode(text.charCodeAt(index) + 0xfee0);
    const changed = text.slice(0, index) + wide + text.slice(index + 1);
    expect(findings(changed), changed).toEqual([expect.stringMatching(/^error .*\(U\+FF..\) only looks like/)]);
    expect(fixed(changed)).toBe(text);
  }
});

test.each([
  ["tickTime ＝ ２０００", "tickTime = 2000", "error syntax-error"],
  ["tickTim\u0435 = 2000", "tickTime = 2000", "error syntax-error"],
  ['dataDir = "/srv/zk”', 'dataDir = "/srv/zk"', "error syntax-error"],
  ['jvm { options = ["–Xss1m"] }', 'jvm { options = ["-Xss1m"] }', "error look-alike-character"],
  ['jvm { options = ["-Dname＝生产"] }', 'jvm { options = ["-Dname=生产"] }', "warning look-alike-character"],
  ['dataDir = "/srv/d\u0430ta"', 'dataDir = "/srv/data"', "warning look-alike-character"],
  ['environment { A = "-a\u3000–b" }', 'environment { A = "-a -b" }', "warning look-alike-character"],
])("%s", (written, correct, kind) => {
  expect(findings(ensemble(written))).toEqual([expect.stringContaining(kind)]);
  expect(fixed(ensemble(written))).toBe(ensemble(correct));
});

test.each(["Bob’s “Prod” – EU", "Bob’s", "北京（一），二", "Москва", "сор", "Café–Bar"])("%s is free text", (text) => {
  expect(findings(ensemble(`# ${text}：\nenvironment { SITE = "${text}" }`))).toEqual([]);
});

const conflict = "<<<<<<< HEAD\ntickTime = 1000\n||||||| base\n=======\ntickTime = 3000\n>>>>>>> main";

test.each(["\n", "\r\n"])("each conflict marker is named, with line ending %j", (ending) => {
  const markers = conflict.split("\n").filter((line) => !line.startsWith("tick"));
  expect(findings(ensemble(conflict).replaceAll("\n", ending))).toEqual(
    markers.map((line) => `error syntax-error: Git conflict marker \`${line}\``),
  );
});

test("markers in a comment are text", () => {
  expect(findings(ensemble(`/*\n${conflict}\n*/`))).toEqual([]);
});

test.each(['file("a")', 'secret("file:a")', `"""\n${conflict}\n"""`])("a conflict in %j is an error", (value) => {
  const text = `${ensemble("")}masters on m* { whitelist = ${value} }`;
  expect(findings(text, { otherFiles: { a: conflict } })).toContainEqual(
    expect.stringContaining("error conflict-marker"),
  );
});

test.each([
  ["pw  \n", "pw  ", "at the end"],
  ["pw\t", "pw\t", "at the end"],
  [" pw\n", " pw", "at the start"],
  ["\ufeffpw\r\n", "pw", undefined],
])("the secret file %j is the password %j", async (content, password, warning) => {
  const folder = temporaryFolder({ "c.mesos": ensemble('users { a = secret("file:pw") }'), pw: content });
  const { exitCode, results, messages } = await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(exitCode).toBe(0);
  expect(/contains whitespace (at the \w+)/.exec(results + messages)?.[1]).toBe(warning);
  expect(Object.values(contentsOf(join(folder, "out/m1"))).join()).toContain(`user_a="${password}"`);
});

test("a secret that can't be read isn't called missing", async () => {
  const folder = temporaryFolder({ "c.mesos": ensemble('users { a = secret("file:pw") }'), "pw/inner": "" });
  const { messages } = await mesosc(["check", "c.mesos"], { folder });
  expect(messages).toContain("unreadable secrets were not checked: file:pw (it is a directory)\n");
  expect(messages).not.toContain("missing");
});

test.each([
  ['file("big")', "`big`: it is larger than 64 MB"],
  ['secret("file:big")', /error\[out-of-range\]: `file:big` .*larger than 64 MB/],
])("%s names the size limit", async (value, message) => {
  const folder = temporaryFolder({ "c.mesos": `${ensemble("")}masters on m* { whitelist = ${value} }`, big: "" });
  truncateSync(join(folder, "big"), 65e6);
  const { results, messages } = await mesosc(["check", "c.mesos"], { folder });
  expect(results + messages).toMatch(message);
});

test.each([
  "chronos:hunter2@10.0.0.1:2181",
  "[chronos:hunter2@zk1:2181, zk2:2181]",
  "chronos:hunter=hunter@zk1",
  "chronos:hunter!hunter:1@zk1",
  "chronos:hunter#hunter@zk1",
  "'chronos:hunter2@10.0.0.1:2181'",
])("the password in %s isn't printed", async (value) => {
  const text = `${ensemble("")}masters on m*\nframework chronos on m* {\n  zk_hosts = ${value}\n}`;
  const folder = temporaryFolder({ "c.mesos": text });
  for (const format of ["text", "json", "sarif", "github", "gitlab"]) {
    const { results, messages } = await mesosc(["check", "c.mesos", "--format", format], { folder });
    expect(results + messages).toContain("a value with a user and a password must be in double quotes");
    expect(results + messages).not.toMatch(/hunter|option-unknown/);
  }
});
