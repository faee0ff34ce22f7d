// A mistake that several hosts share is reported once, and each of its places stays visible.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { basicSettings, checkFiles, problemsIn, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

function onThreeHosts(text: string): Files {
  return { "z1/zoo.cfg": text, "z2/zoo.cfg": text, "z3/zoo.cfg": text };
}

const misspelled = `${zooCfg()}maxClientCnxn=10\n`;

test.each([
  ["a misspelled key", misspelled],
  ["an invalid value", zooCfg().replace("2000", "2s")],
  ["a repeated ID", zooCfg().replace("server.3", "server.3=z4:2888:3888\nserver.3")],
  ["a risky value", zooCfg().replace("/var/lib", "/tmp")],
  ["an invalid server line", zooCfg(["z1", "z2", "z3:2888:x"])],
  ["a mistake of separate servers", basicSettings.replace("/var/lib", "/tmp")],
])("%s is reported once, with the other files as related locations", async (_, text) => {
  const { diagnostics } = await checkFiles(onThreeHosts(text));
  const problems = diagnostics.filter(({ severity }) => severity !== "information");
  expect(problems.map(({ file }) => file)).toEqual(["z1/zoo.cfg"]);
  const others = problems[0]?.related.filter(({ message }) => message === "also here");
  expect(others?.map(({ file }) => file)).toEqual(["z2/zoo.cfg", "z3/zoo.cfg"]);
});

test("the fix corrects every file", async () => {
  const { diagnostics } = await checkFiles(onThreeHosts(misspelled));
  const { fix } = diagnostics.find(({ code }) => code === "option-unknown") ?? {};
  expect(fix?.edits.map(({ file }) => file)).toEqual(["z1/zoo.cfg", "z2/zoo.cfg", "z3/zoo.cfg"]);
});

test.each(["text", "github"])("the format %s names the other places", async (format) => {
  const folder = temporaryFolder(onThreeHosts(misspelled));
  const { results } = await mesosc(["check", "--format", format, "."], { folder });
  expect(results).toContain("also in z2/zoo.cfg:10 and z3/zoo.cfg:10\n");
});

test.each([
  ["option-unknown", misspelled, "maxClientCnxn=", 10],
  ["setting-risky", zooCfg().replace("/var/lib", "/tmp"), "dataDir=", 4],
])("an allow comment for %s covers its own cluster", async (code, text, lineStart, line) => {
  const allowed = text.replace(lineStart, `# mesosc: allow ${code} a test\n${lineStart}`);
  for (const path of ["z1/zoo.cfg", "z3/zoo.cfg"])
    expect(await problemsIn({ ...onThreeHosts(text), [path]: allowed })).toEqual([]);
  const other = { "other/y1/zoo.cfg": text.replaceAll("=z", "=y") };
  const files = { ...onThreeHosts(text), "z1/zoo.cfg": allowed, ...other };
  expect(await problemsIn(files)).toEqual([`warning ${code} other/y1/zoo.cfg:${line}`]);
});
