// Tests that `check` reads zoo.cfg and myid as ZooKeeper does, and that `import` says what it cleaned.
// test/integration/readers/differential compares the verdicts with ZooKeeper's own parser.
import { expect, test } from "vitest";
import type { DiagnosticsJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { basicSettings, isMistake, zooCfg } from "../../../helpers/daemon-files.ts";

type Files = Parameters<typeof temporaryFolder>[0];

async function messagesOf(files: Files, ...flags: readonly string[]): Promise<readonly string[]> {
  const { results } = await mesosc(["check", "--format", "json", ...flags, "."], { folder: temporaryFolder(files) });
  return (JSON.parse(results) as DiagnosticsJson).diagnostics
    .filter(isMistake)
    .map(({ severity, file, range, message }) => `${severity} ${file}:${range.start.line} ${message}`);
}

const utf16 = (text: string): Uint8Array => Buffer.from(`\uFEFF${text}`, "utf16le");
const withDataDir = (path: string): string => basicSettings.replace("/var/lib/zookeeper", path);
const withClientPorts = (port: number): string => zooCfg().replaceAll("3888", `3888;${port}`);
const dynamic = `${basicSettings}dynamicConfigFile=/conf/zoo.cfg.dynamic\n`;
const servers = zooCfg(undefined, "");

test.each<[string | Uint8Array, string]>([
  [
    "\uFEFFdataDir=/srv/zk\nclientPort=2181\nautopurge.purgeInterval=1\n",
    "error zoo.cfg:1 `dataDir` starts with a byte order mark, so ZooKeeper does not start",
  ],
  [`\uFEFF${zooCfg()}`, "warning zoo.cfg:1 `tickTime` starts with a byte order mark, so ZooKeeper ignores the setting"],
  [utf16(zooCfg()), "error zoo.cfg:1 the file is in UTF-16, so ZooKeeper does not start"],
  [Buffer.from(zooCfg(), "utf16le"), "error zoo.cfg:1 the file is in UTF-16, so ZooKeeper does not start"],
  [
    zooCfg().replace("2181", "2181\u00a0"),
    "error zoo.cfg:5 the value of `clientPort` contains a non-breaking space, so ZooKeeper does not start",
  ],
  [
    withDataDir("C:\\users\\zk"),
    "error zoo.cfg:4 `dataDir` has `\\u` without four hexadecimal digits, so ZooKeeper does not start",
  ],
  [
    withDataDir("C:\\zk\\data"),
    "warning zoo.cfg:4 Java reads each backslash in `dataDir` as an escape, so the data lands in a different directory",
  ],
  [
    withDataDir("/srv/données"),
    "warning zoo.cfg:4 `dataDir` is in UTF-8 instead of ISO-8859-1, so the data lands in a different directory",
  ],
  [
    zooCfg().replace("initLimit=10", "$&\\"),
    "error zoo.cfg:2 a backslash makes `syncLimit` part of the value of `initLimit`, so ZooKeeper does not start",
  ],
  [
    withClientPorts(2182),
    "error zoo.cfg:5 `clientPort` is 2181, but no server line has the same one, so ZooKeeper 3.5.0 or later does not start",
  ],
  [
    `${zooCfg()}group.1=1:2:3 \n`,
    "warning zoo.cfg:10 `group.1` ends with a blank, so ZooKeeper 3.5.0 or later does not start",
  ],
  [
    `${zooCfg()}group.east=1:2:3\n`,
    "error zoo.cfg:10 `group.east` has no number after a dot, so ZooKeeper does not start",
  ],
  [
    `${zooCfg()}weight.1=1\n`,
    "warning zoo.cfg:10 `weight.1` is set without any group, so ZooKeeper 3.5.0 or later does not start",
  ],
  [
    withDataDir("/srv/zk # données"),
    "warning zoo.cfg:4 `dataDir` is `/srv/zk # données`, so ZooKeeper does not read it as intended",
  ],
  [`${zooCfg()}group.1=1:2\n`, "error zoo.cfg:4 `server.3` is a voter, but isn't in any group"],
  [zooCfg().replace("2181", "0"), "error zoo.cfg:5 the server has no port for clients"],
  [basicSettings.replace(/dataDir.*/, ""), "error zoo.cfg:1 ZooKeeper requires `dataDir`, which isn't set"],
  [
    `${basicSettings}standaloneEnabled=false\n`,
    "error zoo.cfg:7 `standaloneEnabled` is false without any servers, so ZooKeeper 3.5.0 or later does not start",
  ],
  [
    `${zooCfg()}quorumListenOnAllIPs=yes\n`,
    "warning zoo.cfg:10 `quorumListenOnAllIPs` is `yes`, so ZooKeeper 3.7.0 or later does not start",
  ],
])("a mistake in zoo.cfg has one finding, which names its cause (%#)", async (text, expected) => {
  expect(await messagesOf({ "zoo.cfg": text })).toEqual([expected]);
});

test.each([
  `\uFEFF# ZooKeeper\n${zooCfg()}`,
  zooCfg().replace("dataDir", "# was C:\\users\\\n$&"),
  withDataDir("C:\\\\users\\\\zk"),
  zooCfg().replaceAll(":", "\\:"),
  withDataDir("{{ base | regex_replace('\\user', '') }}"),
  `{# from\n  C:\\users\u00a0x #}\n${zooCfg()}`,
  `${basicSettings}{% if a %}\ndynamicConfigFile=/conf/d\n{% else %}\n${servers}{% endif %}\n`,
])("harmless text has no finding (%#)", async (text) => {
  expect(await messagesOf({ "zoo.cfg": text })).toEqual([]);
});

test.each<[string | Uint8Array, readonly string[]]>([
  ["1 \n", ["error myid:1 `myid` has a blank after the number, so ZooKeeper does not start"]],
  ["\n1\n", ["error myid:2 `myid` has no number on its first line, so ZooKeeper does not start"]],
  ["\uFEFF1\n", ["error myid:1 `myid` starts with a byte order mark, so ZooKeeper does not start"]],
  [utf16("1\r\n"), ["error myid:1 `myid` is in UTF-16, so ZooKeeper does not start"]],
  ["1\n2\n", ["warning myid:1 `myid` has both 1 and 2, and ZooKeeper reads only the first line"]],
  ["+1\r\n# z1\r\n", []],
  ["{{ id }}\n", []],
])("only the first line of myid counts, and it isn't trimmed (%#)", async (myid, expected) => {
  expect(await messagesOf({ "zoo.cfg": zooCfg(), myid })).toEqual(expected);
});

test("a stated version decides what a warning leaves open", async () => {
  const files = { "zoo.cfg": basicSettings, myid: "1 \n" };
  const cause = "myid:1 `myid` has a blank after the number";
  expect(await messagesOf(files)).toEqual([`warning ${cause}, so ZooKeeper 3.5.0 or later does not start`]);
  expect(await messagesOf(files, "--as", "zookeeper=3.4.14")).toEqual([]);
  expect(await messagesOf(files, "--as", "zookeeper=3.8.4")).toEqual([
    `error ${cause}, so ZooKeeper 3.8.4 does not start`,
  ]);
});

function mounted(image: string, cfg: string, myid: string): Files {
  const volumes = "    volumes:\n      - ./zoo.cfg:/conf/zoo.cfg\n      - ./data:/data\n";
  const compose = `services:\n  z1:\n    image: ${image}\n${volumes}`;
  return { "compose.yaml": compose, "zoo.cfg": cfg.replace("/var/lib/zookeeper", "/data"), "data/myid": myid };
}

test("the files that a container mounts are judged with the image's version", async () => {
  expect(await messagesOf(mounted("zookeeper:3.9.2", basicSettings.replace("=5", "=5\u200b"), "1 \n"))).toEqual([
    "error data/myid:1 `myid` has a blank after the number, so ZooKeeper 3.9.2 does not start",
    "error zoo.cfg:3 the value of `syncLimit` contains an invisible character (U+200B), so ZooKeeper does not start",
  ]);
});

test("a digest alone causes no error", async () => {
  expect(await messagesOf(mounted(`zookeeper@sha256:${"0".repeat(64)}`, basicSettings, "1 \n"))).toEqual([
    expect.stringMatching(/^warning data\/myid:1 /),
  ]);
});

test.each([
  [dynamic, `\uFEFF# Servers\n${servers}`, "error zoo.cfg.dynamic:1 a line that looks like a comment"],
  [dynamic, `${servers}version=100000000\n`, "error zoo.cfg.dynamic:4 the dynamic file has `version`"],
  [dynamic + servers, servers, "error zoo.cfg:8 `server.1`, `server.2` and `server.3` can't be in the same file"],
])("the dynamic file has the servers, and nothing else (%#)", async (cfg, text, start) => {
  expect(await messagesOf({ "zoo.cfg": cfg, "zoo.cfg.dynamic": text })).toEqual([expect.stringContaining(start)]);
});

test.each<[Files, string]>([
  [{ "zoo.cfg": `\uFEFF${zooCfg()}` }, "a byte-order mark"],
  [{ "zoo.cfg": utf16(zooCfg()) }, "UTF-16"],
  [{ "zoo.cfg": zooCfg().replace("2181", "2181\u00a0").replaceAll("\n", "\r\n") }, "invisible characters"],
  [{ "zoo.cfg": zooCfg().replace("z2:2888:3888", "$& ") }, "the blank after server.2"],
  [{ "zoo.cfg": `${zooCfg()}dataLogDir=/srv\\log\n` }, "the single backslashes in dataLogDir"],
  [{ "zoo.cfg": zooCfg(), myid: "1 \n" }, "the characters around the server ID"],
])("import accepts a loose file, and says what it cleaned (%#)", async (files, remark) => {
  const { results, messages } = await mesosc(["import", "zoo.cfg"], { folder: temporaryFolder(files) });
  expect(results).toContain("ensemble main on z*");
  expect(messages).toContain(remark);
});

test("import keeps the line after a comment that ends with a backslash", async () => {
  const folder = temporaryFolder({ "zoo.cfg": `# was C:\\zk\\\nmaxClientCnxns=77\n${zooCfg()}` });
  expect((await mesosc(["import", "zoo.cfg"], { folder })).results).toMatch(/maxClientCnxns += 77/);
});

test("a host name may end with a dot, but an IP address may not", async () => {
  const messagesFor = (host: string) =>
    messagesOf({ "zoo.cfg": zooCfg(["1", "2", "3"].map((id) => host.replace("N", id))) });
  expect(await messagesFor("zN.example.com.")).toEqual([]);
  expect(await messagesFor("10.0.0.N.")).not.toEqual([]);
});
