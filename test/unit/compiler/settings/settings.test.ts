import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { knownCodes } from "../../../../src/compiler/codes.generated.ts";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { examplesOf } from "../../../../src/compiler/diagnostics/examples.ts";
import { settingsInvalid } from "../../../../src/compiler/settings/codes.ts";
import { readSettings } from "../../../../src/compiler/settings/read-settings.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { currentCluster, clusterWithWarning } from "../../surfaces/cli/cluster-files.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { drawMarked, markOf, readMarked } from "../../../helpers/marked.ts";

function read(text: string) {
  return readSettings({ uri: "mesosc.json", name: "mesosc.json", text }, knownCodes);
}

test("severities and globs are read", () => {
  const text = `{ "$schema": "x", "severities": { "masters-single": "off", "zk-timing": "error" }, "exclude": ["old/**"] }`;
  expect(read(text)).toEqual({
    severities: new Map([
      ["masters-single", "off"],
      ["zk-timing", "error"],
    ]),
    exclude: ["old/**"],
    diagnostics: [],
  });
});

test.each([
  ['{ "severities": { "master-single": "off" } }', 'unknown code "master-single"', "did you mean `masters-single`?"],
  [
    '{ "severities": { "quorum-wrong": "warning" } }',
    "quorum-wrong is an error, and the severity of errors cannot be lowered",
    "remove this entry",
  ],
  [
    '{ "severities": { "zk-timing": "eror" } }',
    'expected one of "off", "information", "warning", "error" for severities.zk-timing, found "eror"',
    'did you mean "error"?',
  ],
  ['{ "excludes": [] }', 'unknown key "excludes"; available keys: "severities", "exclude"', 'did you mean "exclude"?'],
  ['{ "exclude": "old" }', 'expected a list of globs for exclude, found "old"', undefined],
  ['{ "exclude": [3] }', 'expected a glob such as "old/**" for exclude[0], found 3', undefined],
  ["[]", "expected an object, found an empty list", undefined],
  ["{", "invalid JSON: expected `}`, found the end of the text", undefined],
  ["", "invalid JSON: expected a value, found the end of the text", undefined],
])("%s: %s", (text, message, help) => {
  expect(read(text).diagnostics.map(inWords)).toMatchObject([{ code: "settings-invalid", message, help }]);
});

test("an error can be set to error", () => {
  expect(read('{ "severities": { "quorum-wrong": "error" } }').diagnostics).toEqual([]);
});

test("the examples of the documentation are correct", () => {
  const { bad, good } = examplesOf(settingsInvalid);
  const { clusterFile: program } = readMarked(bad.whole["mesosc.json"] ?? "");
  expect(drawMarked(program, read(program).diagnostics.map(markOf))).toBe(bad.whole["mesosc.json"]);
  expect(read(good.whole["mesosc.json"] ?? "").diagnostics).toEqual([]);
});

const quiet = '{ "severities": { "unused-declaration": "off" } }';
const strict = '{ "severities": { "unused-declaration": "error" } }';

test("check and compile use the closest settings file", async () => {
  const folder = temporaryFolder({
    "mesosc.json": quiet,
    "a/b/c.mesos": clusterWithWarning,
    "strict/c.mesos": clusterWithWarning,
    "strict/mesosc.json": strict,
  });
  expect(await mesosc(["check", "a/b/c.mesos"], { folder })).toMatchObject({
    exitCode: 0,
    messages: "no problems found\n",
  });
  const raised = await mesosc(["check", "strict/c.mesos"], { folder });
  expect(raised.exitCode).toBe(1);
  expect(raised.results).toMatch(/^error\[unused-declaration\]/);
  const compiled = await mesosc(["compile", "strict/c.mesos", "-o", "out"], { folder });
  expect(compiled).toMatchObject({ exitCode: 1, results: "" });
});

test("a severity can be information", async () => {
  const folder = temporaryFolder({ "mesosc.json": quiet.replace("off", "information"), "c.mesos": clusterWithWarning });
  expect(await mesosc(["check", "--strict", "c.mesos"], { folder })).toMatchObject({ exitCode: 0 });
});

test("an invalid settings file is an error", async () => {
  const folder = temporaryFolder({
    "mesosc.json": '{\n  "severities": { "zk-timin": "off" }\n}\n',
    "c.mesos": currentCluster,
  });
  const { exitCode, results } = await mesosc(["check", "c.mesos"], { folder });
  expect(exitCode).toBe(1);
  expect(results).toContain("┌─ mesosc.json:2:19\n");
});

test("an allow comment for a disabled code is not reported as unused", async () => {
  const text = `${currentCluster}group unused = m1  # mesosc: allow unused-declaration for later\n`;
  const folder = temporaryFolder({ "mesosc.json": quiet, "c.mesos": text });
  expect(await mesosc(["check", "--strict", "c.mesos"], { folder })).toMatchObject({ exitCode: 0, results: "" });
});

test("check and fmt skip excluded files, and say so if the file was named", async () => {
  const folder = temporaryFolder({
    "mesosc.json": '{ "exclude": ["old", "*.draft.mesos"] }',
    "c.mesos": currentCluster,
    "x.draft.mesos": "let a=",
    "old/deep/d.mesos": "let a=",
  });
  expect(await mesosc(["check", "."], { folder })).toEqual({
    exitCode: 0,
    results: "",
    messages: "no problems found\n",
  });
  expect((await mesosc(["fmt", "*.mesos", "old"], { folder })).messages).toBe(
    "skipped old: excluded by mesosc.json\n1 unchanged\n",
  );
  expect((await mesosc(["check", "old/deep/d.mesos"], { folder })).messages).toBe(
    "skipped old/deep/d.mesos: excluded by mesosc.json\nno problems found\n",
  );
});

test("a manifest next to cluster files is not a settings file", async () => {
  const folder = temporaryFolder({ "mesosc.json": quiet });
  mkdirSync(join(folder, "here"));
  writeCluster(join(folder, "here/c.mesos"), clusterWithWarning);
  expect((await mesosc(["compile", "c.mesos", "-o", "out"], { folder: join(folder, "here") })).exitCode).toBe(0);
  writeCluster(join(folder, "here/out/c.mesos"), clusterWithWarning);
  // The search skips the manifest, and finds the settings in the parent directory.
  expect(await mesosc(["check", "here/out/c.mesos"], { folder })).toMatchObject({
    exitCode: 0,
    messages: "no problems found\n",
  });
});

test.each([[[]], [["--force"]]])("settings in the output directory are never overwritten %j", async (more) => {
  const folder = temporaryFolder({ "mesosc.json": quiet, "c.mesos": currentCluster });
  const { exitCode, messages } = await mesosc(["compile", "c.mesos", "-o", ".", ...more], { folder });
  expect(exitCode).toBe(2);
  expect(messages).toContain("error[output-settings]: ");
  expect(messages).toContain("the manifest would overwrite the settings in ");
});
