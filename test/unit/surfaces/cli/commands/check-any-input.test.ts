// `mesosc check` on files as people save them, on damaged files, and in directories with anything in them.
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { codes } from "../../../../../src/surfaces/explain/codes.generated.ts";
import { builtinTargets } from "../../../../../src/compiler/workspace/builtin-targets.ts";
import { isClusterSource } from "../../../../../src/compiler/workspace/cluster-source.ts";
import { linkTargets } from "../../../../../src/compiler/targets/link.ts";
import { noSettings } from "../../../../../src/compiler/settings/settings.ts";
import { lint } from "../../../../../src/readers/lint/lint.ts";
import { openUserFiles } from "../../../../../src/surfaces/cli/hosts/open-user-files.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { basicSettings, composeFile, problemsIn, zooCfg } from "../../../../helpers/daemon-files.ts";
import { currentCluster } from "../cluster-files.ts";

const even = zooCfg(["a", "b"]);
const compose = composeFile("zookeeper:3.9", { a: { ZOO_MY_ID: "1", ZOO_SERVERS: "server.1=a:2888:3888;2181" } });

test("the fixtures and the examples of all codes are cluster files under any name", () => {
  const fixtures = join(import.meta.dirname, "../../../../../fixtures");
  const paths = readdirSync(fixtures, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".mesos"));
  const examples = [...codes.values()].flatMap(({ bad }) => (typeof bad === "string" ? bad : []));
  const texts = [...paths.map((path) => readFileSync(join(fixtures, path), "utf8")), ...examples];
  expect(texts.filter((text) => !isClusterSource(text, false))).toEqual([]);
});

test.each([
  "\uFEFF# a fragment\r\namend agents { gc_delay = 2d }\r\n",
  "drop framework chronos",
  'include "base.mesos"',
  "// not a comment\ncluster c {\n",
  "clustr c {\n}\nensemble main on z* {\ntickTime=2s\n}",
])("%j is a cluster file under any name", (text) => {
  expect(isClusterSource(text, false)).toBe(true);
});

test("an included file without declarations is part of its cluster", async () => {
  const files = { "c.mesos": `include "later.inc"\n${currentCluster}`, "later.inc": "# nothing yet\n" };
  expect(await problemsIn(files, ["*"])).toEqual([]);
});

test.each<[string, Buffer | string]>([
  ["CRLF", even.replaceAll("\n", "\r\n")],
  ["CR", even.replaceAll("\n", "\r")],
  ["a byte order mark", `\uFEFF${even}`],
  ["Latin-1", Buffer.from(`${even}# Größe\n`, "latin1")],
  ["no final newline", even.trimEnd()],
  ["colons", even.replaceAll("=", ": ")],
  ["tabs", even.replaceAll("=", "\t").replaceAll(/^/gm, "\t")],
  ["a continuation line", even.replace("b:2888:", "b:2888:\\\n  ")],
])("a zoo.cfg with %s has the same error", async (_, content) => {
  const folder = temporaryFolder({});
  writeFileSync(join(folder, "zoo.cfg"), content);
  const { results } = await mesosc(["check", "--format", "github", "zoo.cfg"], { folder });
  expect(results.match(/^::error .*/gm)).toEqual([expect.stringMatching(/file=zoo.cfg,line=8,.*ensemble-even/)]);
});

test("a zoo.cfg in UTF-16 has that error too, beside the one about its encoding", async () => {
  const folder = temporaryFolder({});
  writeFileSync(join(folder, "zoo.cfg"), Buffer.from(`\uFEFF${even}`, "utf16le"));
  const { results } = await mesosc(["check", "--format", "github", "zoo.cfg"], { folder });
  expect(results.match(/^::error .*/gm)).toEqual([
    expect.stringMatching(/file=zoo.cfg,line=1,.*text-misread/),
    expect.stringMatching(/file=zoo.cfg,line=8,.*ensemble-even/),
  ]);
});

test("each file gets the closest mesosc.json that isn't a manifest", async () => {
  const risky = basicSettings.replace("/var/lib", "/tmp");
  const files = {
    "dev/mesosc.json": '{ "severities": { "setting-risky": "off" }, "exclude": ["old"] }',
    "dev/old/zoo.cfg": even,
    "dev/out/mesosc.json": '{ "mesosc": "0.7.0" }',
    "dev/out/zoo.cfg": risky,
    "prod/zoo.cfg": risky,
  };
  expect(await problemsIn(files)).toEqual(["warning setting-risky prod/zoo.cfg:4"]);
});

test("the search skips pipes, link loops and large files", async () => {
  const folder = temporaryFolder({ "-a b'/zoo.cfg": even, "large.cfg": even + "#\n".repeat(600_000) });
  spawnSync("mkfifo", ["zoo.cfg"], { cwd: folder });
  symlinkSync(".", join(folder, "loop"));
  const { results } = await mesosc(["check", "."], { folder });
  expect(results).toMatch(/^1 error$/m);
  expect((await mesosc(["check", "large.cfg"], { folder })).results).toContain("exceeds the 1 MB");
});

test("unreadable files and directories get a warning", () => {
  const folder = temporaryFolder({ "zoo.cfg": even });
  mkdirSync(join(folder, "private"));
  const { disk, ...operands } = openUserFiles(["."], folder);
  // Permissions don't apply to root.
  const entries: typeof disk.store.entries = (path) => (path === folder ? disk.store.entries(path) : undefined);
  const { diagnostics } = lint({
    ...operands,
    disk: { ...disk, store: { ...disk.store, entries }, tryRead: () => undefined, isUnreadable: () => true },
    targets: linkTargets(builtinTargets()),
    stated: new Map(),
    settingsFor: () => noSettings,
  });
  expect(diagnostics).toMatchObject([
    { code: { severity: "warning" }, data: { message: "zoo.cfg and private can't be read, and were not checked" } },
  ]);
});

test("the flags for cluster files leave other files alone", async () => {
  const folder = temporaryFolder({ "zoo.cfg": even });
  expect(await mesosc(["check", "--fix", "-"], { folder, input: even })).toMatchObject({ exitCode: 1, results: even });
  expect((await mesosc(["check", "-D", "a=1", "zoo.cfg"], { folder })).messages).toContain("none of these files");
  expect((await mesosc(["check"], { folder })).messages).toContain("`mesosc check .`");
});

test("a very long key doesn't hide the other findings", async () => {
  const problems = await problemsIn({ "zoo.cfg": `${even}${"a".repeat(40_000)}=1\n` });
  expect(problems).toContain("error ensemble-even zoo.cfg:8");
});

test("a damaged file never causes an internal error", async () => {
  let state = Number(process.env["FUZZ"] ?? 1);
  const below = (limit: number): number => (state = (state * 48_271 + 1) % 2_147_483_647) % limit;
  const insertions = [..."\n\r\t\"'\\=:;,.-#[]{}$*&0é", "", "{{", "${", "99999999999999999999", "server.", "\n  "];
  for (let run = 0; run < (process.env["FUZZ"] === undefined ? 30 : 300); run++) {
    let text = run % 2 === 0 ? zooCfg() : compose;
    for (let count = 0; count < 3; count++) {
      const at = below(text.length);
      text = text.slice(0, at) + (insertions[below(insertions.length)] ?? "") + text.slice(at + below(6));
    }
    const { exitCode, messages } = await mesosc(["check", "-"], { folder: temporaryFolder({}), input: text });
    // A Compose file whose `image` key is damaged is valid, but has no server.
    const hasNoServer = messages.startsWith("mesosc: nothing could be checked in standard input; skipped");
    expect({ text, failure: exitCode === 2 && !hasNoServer ? messages : "" }).toEqual({ text, failure: "" });
  }
});
