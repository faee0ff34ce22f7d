// The summary of `mesosc check` says what was checked, and never hides relevant input that was skipped.
import { execFileSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { lacks } from "../../../../helpers/needs.ts";
import { basicSettings, checkFiles, withoutSyncNotice, zooCfg, type Files } from "../../../../helpers/daemon-files.ts";

const server = { "z1/zoo.cfg": zooCfg(), ...withoutSyncNotice };
const manifest = "apiVersion: apps/v1\nkind: StatefulSet\nspec:\n  containers:\n    - image: zookeeper:3.9\n";
const template = manifest.replace("3.9", "{{ .Values.tag }}");
const advice = "(template for Kubernetes; run `helm template CHART | mesosc check -`)";
const chart = {
  "chart/Chart.yaml": "apiVersion: v2\nname: zookeeper\n",
  "chart/values.yaml": "zookeeper:\n  image: zookeeper:3.9\n",
  "chart/templates/set.yaml": manifest,
};
const loop = "{% for h in hosts %}\nserver.{{ loop.index }}={{ h }}:2888:3888\n{% endfor %}\n";

test.each<[string, string, Files]>([
  ["kubernetes", "set.yaml", { "set.yaml": template }],
  ["kubernetes", "chart", chart],
  ["container-script", "run.sh", { "run.sh": "docker run -d \\\n  acme/zookeeper:3.9\n" }],
  ["container-script", "Dockerfile", { Dockerfile: "FROM zookeeper:3.9\n" }],
  ["too-large", "big.cfg", { "big.cfg": `${"#\n".repeat(600_000)}${basicSettings}` }],
  ["unknown-image", "compose.yaml", { "compose.yaml": "services:\n  a:\n    image: acme/zookeeper\n" }],
  ["unknown-servers", "role/zoo.cfg.j2", { "role/zoo.cfg.j2": basicSettings + loop }],
  ["sample", "z1/zoo.cfg.bak", { "z1/zoo.cfg.bak": zooCfg() }],
  ["unrecognized", "setup.sh", { "setup.sh": "#!/bin/sh\necho server.1=a:2888:3888 >> zoo.cfg\n" }],
  ["unused", "a/b/myid", { "a/b/myid": "1\n" }],
])("reports as %s: %s", async (reason, file, files) => {
  expect((await checkFiles({ ...server, ...files })).skipped).toEqual([{ file, reason }]);
  const { messages } = await mesosc(["check", "."], { folder: temporaryFolder({ ...server, ...files }) });
  expect(messages).toMatch(new RegExp(String.raw`^[^\n]*checked \d ZooKeeper[^\n]*; skipped [^\n]*${file} \(.*\)\n$`));
});

test("reports a symbolic link that it doesn't follow", async () => {
  const folder = temporaryFolder(server);
  symlinkSync(join(temporaryFolder({ other: basicSettings }), "other"), join(folder, "zoo.cfg"));
  expect((await mesosc(["check", "."], { folder })).messages).toContain("skipped zoo.cfg (symbolic link)");
});

test("doesn't report unrelated files, clients, or excluded files", async () => {
  const files = {
    ...server,
    "web.yaml": manifest.replace("zookeeper", "nginx"),
    Dockerfile: "FROM debian\n",
    "snapshot.100": "x".repeat(1_100_000),
    "compose.yaml": "services:\n  kafka:\n    image: kafka\n    environment:\n      KAFKA_ZOOKEEPER_CONNECT: z1\n",
    "attic/set.yaml": manifest,
    "mesosc.json": '{ "severities": { "sync-unsafe": "off" }, "exclude": ["attic/**"] }',
  };
  const { messages } = await mesosc(["check", "."], { folder: temporaryFolder(files) });
  expect(messages).toBe("no problems found: checked 1 ZooKeeper server\n");
});

test("the line stays short if much was skipped", async () => {
  const many = Array.from({ length: 40 }, (_, index): Files => ({
    [`${index}/set.yaml`]: template,
    [`${index}/Dockerfile`]: "FROM zookeeper\n",
    [`${index}/setup.sh`]: "#!/bin/sh\necho tickTime=1\n",
    [`${index}/zoo.cfg.bak`]: basicSettings,
  }));
  const folder = temporaryFolder(Object.fromEntries([server, ...many].flatMap((each) => Object.entries(each))));
  expect((await mesosc(["check", "."], { folder })).messages).toBe(
    `no problems found: checked 1 ZooKeeper server; skipped 0/set.yaml and 39 more ${advice}, ` +
      "and 120 more that --format json lists\n",
  );
});

test("long names don't make the line long", async () => {
  const folder = "directory/".repeat(20);
  const files = { ...server, [`${folder}set.yaml`]: template, [`${folder}Dockerfile`]: "FROM zookeeper\n" };
  expect((await mesosc(["check", "."], { folder: temporaryFolder(files) })).messages).toBe(
    `no problems found: checked 1 ZooKeeper server; skipped …/directory/directory/directory/set.yaml ${advice}, ` +
      "and 1 more that --format json lists\n",
  );
});

test.each([
  ["unrecognized", "invalid YAML on line 4", "services:\n  a:\n    image: zookeeper\n   b: [\n"],
  ["unrecognized", "invalid YAML on line 8", `kind: Secret\n---\n${manifest}   b: [\n`],
  ["unrecognized", "resource of an operator", "apiVersion: example.com/v1\nkind: ZookeeperCluster\n"],
  ["unused", "no server that mesosc recognizes", "apiVersion: v1\nkind: Service\nmetadata: { name: zookeeper }\n"],
])("reports as %s, and says why: %s", async (reason, detail, text) => {
  const files = { ...server, "stack.yml": text };
  expect((await checkFiles(files)).skipped).toEqual([{ file: "stack.yml", reason, detail }]);
  expect((await mesosc(["check", "."], { folder: temporaryFolder(files) })).messages).toContain(
    `stack.yml (${detail})`,
  );
});

test("a directory in which everything was skipped isn't a success", async () => {
  const folder = temporaryFolder(chart);
  expect(await mesosc(["check", "."], { folder })).toMatchObject({
    exitCode: 2,
    messages: `mesosc: nothing could be checked in the current directory; skipped chart ${advice}\n`,
  });
  expect(await mesosc(["check", "--daemon-files", "."], { folder, environment: { PRE_COMMIT: "1" } })).toMatchObject({
    exitCode: 0,
    messages: `checked no daemon; skipped chart ${advice}\n`,
  });
});

describe.skipIf(lacks("git"))("directories that Git ignores", () => {
  const wrong = zooCfg(["a", "b"]);

  function createRepository(files: Files, ...tracked: readonly string[]): string {
    const folder = temporaryFolder(files);
    execFileSync("git", ["init", "--quiet"], { cwd: folder });
    for (const path of tracked) execFileSync("git", ["add", "--force", path], { cwd: folder });
    return folder;
  }

  async function runCheck(folder: string, operand = "."): Promise<number> {
    return (await mesosc(["check", operand], { folder })).exitCode;
  }

  test.each<[string, Files, number]>([
    ["are not searched", { ".gitignore": "build/\n" }, 0],
    ["can be in a nested .gitignore", { "build/.gitignore": "a/\n" }, 0],
    ["can be included again", { ".gitignore": "build/*\n!build/a\n" }, 1],
  ])("%s", async (_, rules, exitCode) => {
    expect(await runCheck(createRepository({ ...server, ...rules, "build/a/zoo.cfg": wrong }))).toBe(exitCode);
  });

  const files = { ...server, ".gitignore": "build/\n", "build/a/b/zoo.cfg": wrong };

  test.each(["build", "build/a"])("are searched if the user names %s", async (operand) => {
    expect(await runCheck(createRepository(files), operand)).toBe(1);
  });

  test("are searched if they have tracked files, or outside a repository", async () => {
    expect(await runCheck(createRepository(files, "build/a/b/zoo.cfg"))).toBe(1);
    expect(await runCheck(temporaryFolder(files))).toBe(1);
  });

  test.each(["hosts/*\n!hosts/z1", "hosts/*/\n!hosts/z1"])(
    "are searched below an operand with the rule %j",
    async (rule) => {
      const hosts = { ".gitignore": rule, "hosts/z1/zoo.cfg": zooCfg(), "hosts/a/zoo.cfg": wrong };
      expect(await runCheck(createRepository(hosts), "hosts")).toBe(1);
    },
  );

  test("are searched if nothing else was found, except by a commit hook", async () => {
    const folder = createRepository({ ".gitignore": "hosts\n", "hosts/zoo.cfg": wrong });
    expect(await runCheck(folder)).toBe(1);
    const inHook = await mesosc(["check", "--daemon-files"], { folder, environment: { PRE_COMMIT: "1" } });
    expect(inHook.exitCode).toBe(0);
  });

  test("are listed as skipped if they have a daemon's files", async () => {
    const folder = createRepository({ ...files, ".gitignore": "build/\ncache/\n", "cache/notes.txt": "" });
    const { results } = await mesosc(["check", "--format", "json", "."], { folder });
    expect(JSON.parse(results).skipped).toMatchObject([{ file: "build", detail: expect.stringContaining("Git") }]);
  });
});
