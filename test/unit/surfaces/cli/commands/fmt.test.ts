import {
  chmodSync,
  linkSync,
  lstatSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { contentsOf, temporaryFolder } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";

const unformatted = "let a=1\nlet long=2\n";
const canonical = "let a    = 1\nlet long = 2\n";
const faulty = "cluster c {\n";

test("unformatted files are rewritten and listed", async () => {
  const folder = temporaryFolder({ "a.mesos": unformatted, "b.mesos": canonical });
  expect(await mesosc(["fmt", "a.mesos", "b.mesos"], { folder })).toEqual({
    exitCode: 0,
    results: "a.mesos\n",
    messages: "1 file formatted, 1 unchanged\n",
  });
  expect(readFileSync(join(folder, "a.mesos"), "utf8")).toBe(canonical);
  expect(await mesosc(["fmt", "."], { folder })).toMatchObject({ results: "", messages: "2 unchanged\n" });
});

test("--check writes nothing and prints a diff", async () => {
  const folder = temporaryFolder({ "a.mesos": unformatted, "b.mesos": canonical });
  const before = contentsOf(folder);
  const { exitCode, results, messages } = await mesosc(["fmt", "--check", "."], { folder });
  expect({ exitCode, messages }).toEqual({ exitCode: 1, messages: "1 file needs formatting, 1 unchanged\n" });
  expect(results).toBe(
    "--- a/a.mesos\n+++ b/a.mesos\n@@ -1,2 +1,2 @@\n-let a=1\n-let long=2\n+let a    = 1\n+let long = 2\n",
  );
  expect(contentsOf(folder)).toEqual(before);
  expect(await mesosc(["fmt", "--check", "b.mesos"], { folder })).toMatchObject({ exitCode: 0, results: "" });
});

const windows = (text: string): string => text.replaceAll("\n", "\r\n");

test.each([
  ["CRLF", (text: string) => Buffer.from(windows(text))],
  ["a byte order mark", (text: string) => Buffer.from(`\ufeff${text}`)],
  ["UTF-16", (text: string) => Buffer.from(`\ufeff${windows(text)}`, "utf16le")],
])("%s is accepted and kept", async (_, saved) => {
  const folder = temporaryFolder({ "a.mesos": saved(unformatted), "b.mesos": saved(canonical) });
  expect(await mesosc(["fmt", "--check", "b.mesos"], { folder })).toMatchObject({ exitCode: 0 });
  expect(await mesosc(["fmt"], { folder })).toMatchObject({ results: "a.mesos\n" });
  expect(readFileSync(join(folder, "a.mesos"))).toEqual(saved(canonical));
});

test("mixed line endings become the more frequent one", async () => {
  const formatted = async (input: string): Promise<string> => (await mesosc(["fmt", "-"], { input })).results;
  expect(await formatted(`# a\n${windows(canonical)}`)).toBe(windows(`# a\n${canonical}`));
  expect(await formatted(`# a\r\n${canonical}`)).toBe(`# a\n${canonical}`);
});

test("- is formatted to standard output", async () => {
  expect(await mesosc(["fmt", "-"], { input: unformatted })).toEqual({ exitCode: 0, results: canonical, messages: "" });
  expect((await mesosc(["fmt", "-", "--check"], { input: unformatted })).results).toMatch(/^--- a\/<stdin>\n/);
});

test("a file with syntax errors is skipped; the others are formatted", async () => {
  const folder = temporaryFolder({ "a.mesos": unformatted, "bad.mesos": faulty });
  const { exitCode, results, messages } = await mesosc(["fmt", "."], { folder });
  expect({ exitCode, results }).toEqual({ exitCode: 1, results: "a.mesos\n" });
  expect(messages).toMatch(
    /^error\[syntax-error\]: .*\n ┌─ bad\.mesos:1:11\n[^]*\n1 file formatted, 1 skipped because of errors\n$/,
  );
  expect(readFileSync(join(folder, "bad.mesos"), "utf8")).toBe(faulty);
  expect(await mesosc(["fmt", "-"], { input: faulty })).toMatchObject({ exitCode: 1, results: "" });
});

test("files that are not UTF-8 are skipped", async () => {
  const folder = temporaryFolder({ "a.mesos": 'let a="x\uFFFD"\n' });
  expect(await mesosc(["fmt", "a.mesos"], { folder })).toMatchObject({ exitCode: 1, results: "" });
});

test("file modes, symbolic links and hard links are preserved", async () => {
  const folder = temporaryFolder({ "a.mesos": unformatted, "b.mesos": unformatted });
  chmodSync(join(folder, "a.mesos"), 0o640);
  symlinkSync("a.mesos", join(folder, "link.mesos"));
  linkSync(join(folder, "b.mesos"), join(folder, "other.mesos"));
  expect(await mesosc(["fmt", "link.mesos", "b.mesos"], { folder })).toMatchObject({ exitCode: 0 });
  expect(statSync(join(folder, "a.mesos")).mode & 0o777).toBe(0o640);
  expect(readlinkSync(join(folder, "link.mesos"))).toBe("a.mesos");
  expect(["a", "link", "b", "other"].map((name) => readFileSync(join(folder, `${name}.mesos`), "utf8"))).toEqual(
    Array.from({ length: 4 }, () => canonical),
  );
  expect(readdirSync(folder).sort()).toEqual(["a.mesos", "b.mesos", "link.mesos", "other.mesos"]);
});

test("files that a link leads to outside the project are not written", async () => {
  const outside = temporaryFolder({ "x.mesos": unformatted });
  const folder = temporaryFolder({ "a.mesos": unformatted });
  symlinkSync(outside, join(folder, "elsewhere"));
  symlinkSync(join(outside, "x.mesos"), join(folder, "x.mesos"));
  expect((await mesosc(["fmt", "."], { folder })).results).toBe("a.mesos\n");
  expect(readFileSync(join(outside, "x.mesos"), "utf8")).toBe(unformatted);
  expect(lstatSync(join(folder, "x.mesos")).isSymbolicLink()).toBe(true);
});

test.each([
  [["fmt", "b.mesos"], "mesosc: b.mesos: no such file or directory\n  did you mean a.mesos?\n"],
  [["fmt", "*.txt"], "mesosc: no files match *.txt\n"],
])("%j is a usage error", async (words, messages) => {
  const outcome = await mesosc(words, { folder: temporaryFolder({ "a.mesos": unformatted }) });
  expect(outcome).toMatchObject({ exitCode: 2, results: "" });
  expect(outcome.messages).toEqual(typeof messages === "string" ? messages : expect.stringMatching(messages));
});
