// Which operands `mesosc check` reads as the files of daemons, and what it prints about them.
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import {
  basicSettings,
  checkFiles,
  composeFile,
  problemsIn,
  walkthroughByHand,
  zooCfg,
  type Files,
} from "../../../../helpers/daemon-files.ts";
import { currentCluster, invalidCluster } from "../cluster-files.ts";
import { stated } from "../../../../helpers/statements.ts";

const even = zooCfg(["a", "b"]);

test.each(["zoo.cfg", "zookeeper.properties", "notes.txt", "zoo.mesos", "my ensemble"])(
  "recognizes a zoo.cfg named %s",
  async (name) => {
    expect(await problemsIn({ [name]: even }, [name])).toEqual([`error ensemble-even ${name}:8`]);
  },
);

test.each(["zoo.cfg", "docker-compose.yml", "prod"])("a cluster file named %s stays one", async (name) => {
  expect(await problemsIn({ [name]: stated(invalidCluster) }, [name])).toEqual([`error quorum-wrong ${name}:4`]);
});

test("recognizes standard input", async () => {
  const { results } = await mesosc(["check", "-"], { folder: temporaryFolder({}), input: even });
  expect(results).toContain("┌─ <stdin>:8:10");
});

test("doesn't check other files without arguments, in the hook for cluster files, or beside cluster files", async () => {
  const folder = temporaryFolder({ "zoo.cfg": even });
  expect(await mesosc(["check"], { folder })).toMatchObject({ exitCode: 2, results: "" });
  expect(await mesosc(["check", "."], { folder, environment: { PRE_COMMIT: "1" } })).toMatchObject({ exitCode: 0 });
  expect(await problemsIn({ "zoo.cfg": even, "cluster.mesos": currentCluster })).toEqual([]);
});

test.each([
  ["a.out", "\x7fELF\0\0\0", "a.out is a binary file"],
  ["README.md", `# Setup\n\n${"These are the steps.\n".repeat(9)}${even}`, "README.md is not a cluster file"],
])("%s gets one line", async (name, text, start) => {
  const { exitCode, results } = await mesosc(["check", name], { folder: temporaryFolder({ [name]: text }) });
  expect(exitCode).toBe(1);
  expect(results).toMatch(new RegExp(String.raw`^error\[file-unrecognized\]: ${start}.*\n\n1 error\n$`));
});

test("--strict, mesosc.json and allow comments apply", async () => {
  const risky = basicSettings.replace("/var/lib", "/tmp");
  const exitCodeOf = async (files: Files): Promise<number> =>
    (await mesosc(["check", "--strict", "."], { folder: temporaryFolder(files) })).exitCode;
  expect(await exitCodeOf({ "zoo.cfg": risky })).toBe(1);
  expect(await exitCodeOf({ "zoo.cfg": risky, "mesosc.json": '{ "severities": { "setting-risky": "off" } }' })).toBe(0);
  expect(
    await exitCodeOf({ "old/zoo.cfg": risky, "zoo.cfg": basicSettings, "mesosc.json": '{ "exclude": ["old/**"] }' }),
  ).toBe(0);
  expect(
    await exitCodeOf({ "zoo.cfg": risky.replace("dataDir", "# mesosc: allow setting-risky a test\ndataDir") }),
  ).toBe(0);
});

test("reports what depends on the version only if the version is stated", async () => {
  const files = { "zoo.cfg": `${zooCfg()}admin.enableServer=false\n` };
  expect(await problemsIn(files, ["zoo.cfg"])).toEqual([]);
  expect(await problemsIn(files, ["--as", "zookeeper=3.4.6,os=debian12", "zoo.cfg"])).toEqual([
    expect.stringMatching(/ option-too-new zoo.cfg:10$/),
  ]);
  const { messages } = await mesosc(["check", "zoo.cfg"], { folder: temporaryFolder(files), terminal: "terminal" });
  expect(messages).toMatch(/--as zookeeper=[\d.]+,os=\w+\n/);
});

test.each([
  ["Jinja", "{{ x }}", "{% for h in hosts %}\nserver.{{ loop.index }}={{ h }}:2888:3888\n{% endfor %}"],
  ["ERB", "<%= @x %>", "<% @hosts.each do |h| -%>\nserver.<%= h.id %>=<%= h.name %>:2888:3888\n<% end -%>"],
  ["Go", "{{ .X }}", "{{ range .Hosts }}server.{{ .ID }}={{ .Name }}:2888:3888\n{{ end }}"],
  ["ZooKeeper's own tests", "CLIENTPORT", ""],
  ["envsubst", "${X}", "$SERVERS"],
  ["sed", "SOME_VALUE", "server.1=@a@:2888:3888\nserver.2=@b@:2888:3888\nserver.3=@c@:2888:3888"],
])("the placeholders of %s cause no problems", async (_, value, servers) => {
  const names = ["tickTime", "initLimit", "syncLimit", "dataDir", "clientPort", "maxSessionTimeout", "sslQuorum"];
  const text = `${names.map((name) => `${name}=${value}\n`).join("")}${servers}\n`;
  expect((await checkFiles({ "zoo.cfg.in": text })).counts).toMatchObject({ errors: 0, warnings: 0 });
});

const servers = "server.1=a:2888:3888;2181 server.2=b:2888:3888;2181 server.3=c:2888:3888;2181";

test.each<[string, Files, string]>([
  ["a zoo.cfg", { "zoo.cfg": zooCfg() }, "zoo.cfg"],
  [
    "a Compose file",
    {
      "stack.yml": composeFile(
        "zookeeper:3.9",
        Object.fromEntries(
          ["a", "b", "c"].map((name, index) => [name, { ZOO_MY_ID: String(index + 1), ZOO_SERVERS: servers }]),
        ),
      ),
    },
    "stack.yml",
  ],
  ["the files of six hosts", walkthroughByHand(), "."],
  ["two ensembles", { "dev/zoo.cfg": basicSettings, "prod/z1/zoo.cfg": zooCfg(), "prod/z2/zoo.cfg": zooCfg() }, "."],
])("the last line turns %s into a valid cluster file", async (_, files, operand) => {
  const folder = temporaryFolder(files);
  const { messages } = await mesosc(["check", operand], { folder, terminal: "terminal" });
  const words = /: mesosc (import .*)\n$/.exec(messages)?.[1]?.split(" ") ?? [];
  expect((await mesosc(words, { folder })).messages).toMatch(/^read \d+ nodes?: ZooKeeper on \d/);
  expect(await mesosc(["check", "cluster.mesos"], { folder })).toMatchObject({ exitCode: 0 });
});

test.each(["// Staging.\n", "/* Staging,\n   tickTime=1 */\n\n# More.\n"])(
  "an amendment after %j is a cluster file",
  async (comment) => {
    const staging = `${comment}include "prod.mesos"\namend cluster staging\n`;
    const { results } = await mesosc(["check", "staging"], {
      folder: temporaryFolder({ "prod.mesos": currentCluster, staging }),
    });
    expect(results).not.toContain("file-unrecognized");
  },
);

test("the other commands say how to turn a zoo.cfg into a cluster file", async () => {
  const { exitCode, messages } = await mesosc(["compile", "zoo.cfg"], {
    folder: temporaryFolder({ "zoo.cfg": zooCfg() }),
  });
  expect(exitCode).toBe(2);
  expect(messages).toMatch(
    /^mesosc: zoo.cfg is the configuration of a daemon.*\n.*mesosc import zoo.cfg -o cluster.mesos`\n$/,
  );
});
