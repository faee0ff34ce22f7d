// The library's `check` reads a daemon's own file as the command does.
import { expect, test } from "vitest";
import { check } from "../../../src/surfaces/library/api.ts";
import { check as checkInBrowser } from "../../../src/surfaces/library/browser.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { basicSettings, checkFiles, composeFile, zooCfg, type Files } from "../../helpers/daemon-files.ts";

const even = zooCfg(["a", "b"]);

test.each<[string, Files, boolean]>([
  ["zoo.cfg", { "zoo.cfg": even }, false],
  ["z1/zoo.cfg", { "z1/zoo.cfg": zooCfg(), "z1/myid": "7\n" }, false],
  ["zoo.cfg", { "zoo.cfg": basicSettings, "mesosc.json": '{ "severities": { "ensemble-single": "error" } }' }, false],
  ["zoo.cfg.j2", { "zoo.cfg.j2": `${basicSettings}{{ servers }}\n` }, true],
  ["compose.yaml", { "compose.yaml": composeFile("zookeeper:3.9.3", { zk: { ZOO_TICK_TIME: "2s" } }) }, false],
])("%s has the findings of the command (%#)", async (file, files, ok) => {
  const { counts: _, ...report } = await checkFiles(files, [file]);
  expect(await check({ source: { file }, folder: temporaryFolder(files) })).toEqual({ ...report, ok });
  expect(await checkInBrowser({ source: { file }, files })).toEqual({ ...report, ok });
});

test("recognizes a zoo.cfg in a string", async () => {
  const { diagnostics } = await check({ source: { text: even }, folder: temporaryFolder() });
  expect(diagnostics).toMatchObject([{ code: "ensemble-even", file: "<stdin>" }]);
});
