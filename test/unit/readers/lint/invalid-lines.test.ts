// Tests the findings about invalid `server.N` lines: the cause, the versions that fail, and the fix.
import { expect, test } from "vitest";
import {
  basicSettings,
  checkFiles,
  composeFile,
  isMistake,
  problemsIn,
  zooCfg,
} from "../../../helpers/daemon-files.ts";

const withSecond = (value: string): string => zooCfg().replace("z2:2888:3888", value);

async function findMessages(cfg: string, version?: string): Promise<readonly string[]> {
  const stated = version === undefined ? [] : ["--as", `zookeeper=${version}`];
  const { diagnostics } = await checkFiles({ "zoo.cfg": cfg }, [...stated, "zoo.cfg"]);
  const problems = diagnostics.filter(isMistake);
  return problems.map(({ severity, message }) => `${severity}: ${message}`);
}

test.each([
  ["z2:2888:3888:2181", "has a third port, 2181", "z2:2888:3888"],
  ["z2:2888:3888:2182", "has a third port, 2182", undefined],
  ['"z2:2888:3888"', "has quotes around its value", "z2:2888:3888"],
  ["tcp://z2:2888:3888", "is a URL instead of an address", "z2:2888:3888"],
  ["z2:2888:3888,", "ends with `,`", "z2:2888:3888"],
  ["z2: 2888:3888", "has a blank next to a port", "z2:2888:3888"],
  ["z2:2888:3888:Particpant", "has the unknown role `Particpant`", "z2:2888:3888:participant"],
  ["2001:db8::2:2888:3888", "has an IPv6 address without brackets", "[2001:db8::2]:2888:3888"],
  ["z2:2888:70000", "has the invalid port `70000`", undefined],
  ["z2:2888", "has only one port", undefined],
  ["", "has no value", undefined],
  ["z2:2888:3888server.4=z4:2888:3888", "has the addresses of several servers", undefined],
])("no version starts with `%s`", async (value, cause, fixed) => {
  const { diagnostics } = await checkFiles({ "zoo.cfg": withSecond(value) });
  expect(diagnostics).toMatchObject([
    {
      code: "server-line-invalid",
      severity: "error",
      message: `\`server.2\` ${cause}, so ZooKeeper doesn't start`,
      range: { start: { line: 8 } },
      fix: fixed === undefined ? null : { edits: [{ text: fixed }] },
    },
  ]);
});

test.each([
  ["z2:2888:3888 ", "ends with a blank, so ZooKeeper 3.5.0 or later", "warning", "3.6.4", "3.4.14"],
  ["z2:2888:3888:participant ", "ends with a blank, so ZooKeeper 3.5.0 to 3.5.10", "information", "3.5.10", "3.6.4"],
  ["z2:2888:3888;", "ends with `;`, so ZooKeeper 3.4.14 or earlier", "information", "3.4.14", "3.6.4"],
])("the versions disagree about `%s`", async (value, words, severity, rejecting, accepting) => {
  expect(await findMessages(withSecond(value))).toEqual([`${severity}: \`server.2\` ${words} doesn't start`]);
  expect(await findMessages(withSecond(value), rejecting)).toEqual([expect.stringMatching(/^error: `server.2` ends/)]);
  expect(await findMessages(withSecond(value), accepting)).toEqual([]);
});

test("a client port shows that a file isn't meant for the versions that lack it", async () => {
  const cfg = withSecond("z2:2888:3888;2181");
  expect(await findMessages(cfg)).toEqual([]);
  expect(await findMessages(cfg, "3.4.14")).toEqual([
    "error: `server.2` has a client port, so ZooKeeper 3.4.14 doesn't start",
  ]);
});

test("a line that ZooKeeper accepts but can't use gets a warning", async () => {
  expect(await findMessages(withSecond(":2888:3888"))).toEqual([
    "warning: `server.2` has no host, so the other servers can't connect to that server",
  ]);
  expect(await findMessages(withSecond("z2:2888:2888"), "3.4.14")).toEqual([
    expect.stringMatching(/^warning: .* if it is elected$/),
  ]);
});

test.each(["server.c", "server.", "server.3.1", "server.realm"])("the key `%s` gets one error", async (key) => {
  expect(await findMessages(zooCfg().replace("server.3", key))).toEqual([
    `error: \`${key}\` has no valid server ID, so ZooKeeper doesn't start`,
  ]);
});

test("`server.02` has the same ID as `server.2`", async () => {
  expect(await problemsIn({ "zoo.cfg": zooCfg().replace("server.3", "server.02") })).toEqual([
    "error myid-duplicate zoo.cfg:9",
  ]);
  expect(await problemsIn({ "zoo.cfg": zooCfg().replace("server.3", "server.03"), myid: "3\n" })).toEqual([]);
});

test("several addresses require a JVM flag", async () => {
  const cfg = withSecond("z2:2888:3888|z2b:2888:3888");
  expect(await problemsIn({ "zoo.cfg": cfg })).toEqual(["warning server-line-invalid zoo.cfg:8"]);
  expect(await findMessages(cfg, "3.5.10")).toEqual([
    "error: `server.2` has several addresses, so ZooKeeper 3.5.10 doesn't start",
  ]);

  const check = async (flags: string): Promise<readonly string[]> => {
    const servers = [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888|10.1.0.${id}:2888:3888;2181`).join(" ");
    const services = [1, 2, 3].map(
      (id) => [`z${id}`, { ZOO_MY_ID: `${id}`, ZOO_SERVERS: servers, JVMFLAGS: flags }] as const,
    );
    const problems = await problemsIn({ "compose.yaml": composeFile("zookeeper:3.9", Object.fromEntries(services)) });
    return problems.filter((problem) => problem.includes("server-line-invalid"));
  };
  expect(await check("-Dzookeeper.multiAddress.enabled=true")).toEqual([]);
  expect(await check("-Xmx1g")).toContain("error server-line-invalid compose.yaml:6");
});

test("a fix removes trailing blanks, and moves a comment above its line", async () => {
  const cfg = `${basicSettings}server.1=z1:2888:3888 \t\r\nserver.2=z2:2888:3888 # rack 2\r\nserver.3=z3:2888:3888\r\n`;
  const { diagnostics } = await checkFiles({ "zoo.cfg": cfg }, ["--as", "zookeeper=3.9.7", "."]);
  const edit = (line: number, start: number, end: number, text: string): object => ({
    range: { start: { line, column: start }, end: { line, column: end } },
    text,
  });
  expect(diagnostics.map(({ fix }) => fix)).toMatchObject([
    { safe: true, edits: [edit(7, 10, 24, "z1:2888:3888")] },
    { safe: true, edits: [edit(8, 1, 1, "# rack 2\r\n"), edit(8, 10, 31, "z2:2888:3888")] },
  ]);
});
