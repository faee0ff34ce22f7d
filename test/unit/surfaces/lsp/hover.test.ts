// The contents of hovers.
import { expect, test } from "vitest";
import type { MarkupContent } from "vscode-languageserver";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { inlineCode } from "../../../../src/surfaces/lsp/hover/cluster-cards.ts";
import { hover } from "../../../../src/surfaces/lsp/requests/hover.ts";
import { openTexts, placeAt, type OpenOptions } from "./in-memory.ts";

/** The hover at the `|` in a source. */
async function hoverAt(marked: string, options: OpenOptions = {}): Promise<string | undefined> {
  const offset = marked.indexOf("|");
  const text = marked.replace("|", "");
  const session = openTexts(text, options);
  const answer = await hover.answer({ textDocument: { uri: session.uri() }, position: placeAt(text, offset) }, session);
  return answer === null ? undefined : (answer.contents as MarkupContent).value;
}

function around(setting: string, role = "masters on m[1..3]"): string {
  return `cluster c { versions { mesos = 1.11.0 } }
node m[1..5] at 10.0.0.[1..5] { rack = "r-\${node.name}" }
node s[1..2] at 10.0.1.[1..2] { rack = "r-\${node.name}" }
group watchers = m[4..5]
${role} { ${setting} }
${role.startsWith("ensemble") ? "" : "ensemble main on m[1..3]"}
`;
}

const ensemble = "ensemble main on m[1..3]";

test.each([
  ["observers = m[4|..5]", "**`m[4..5]`** · 2 nodes"],
  ["observers = [m4, |m5]", "**`m5`** · 10.0.0.5 · Debian 12"],
  ["observers = [m[4..|5]]", "**`m[4..5]`** · 2 nodes"],
  ["observers = watch|ers", "**`m[4..5]`** · 2 nodes"],
])("the nodes of %s", async (setting, expected) => {
  expect((await hoverAt(around(setting, ensemble)))?.split("\n")[0]).toBe(expected);
});

test.each([
  ["ids|", "- takes server IDs, normally between 1 and 255, such as { m1: 1, m3: 9 }"],
  ["observers|", "- takes nodes such as zk4, zk[4..5], [zk4, zk5] or site = backup"],
  ["servers|", '- takes a list of addresses with the client port, such as ["zk1:2181", "zk2:2181"]'],
])("the type of %s", async (key, expected) => {
  expect(await hoverAt(around(`${key} = x`, ensemble))).toContain(expected);
});

test("resources", async () => {
  const agents = "agents on s[1..2]";
  expect(await hoverAt(around("resources { cp|us = 8 }", agents))).toBe("**`cpus`** · resource\n\nCPUs, for example 8");
  expect(await hoverAt(around("resources { bog|us = 8 }", agents))).toBe(
    "**`bogus`** · resource\n\ncustom resource, for frameworks that support it",
  );
});

test("variables of libprocess", async () => {
  expect(await hoverAt(around("environment { LIBPROCESS_|SSL_ENABLED = true }"))).toBe(
    `**\`LIBPROCESS_SSL_ENABLED\`** · mesos 1.11.0

Enable TLS.

- takes true or false
- default \`false\`

Requires a key, a certificate and a build with SSL support.`,
  );
  expect(await hoverAt(around("environment { TZ| = UTC }"))).toBeUndefined();
});

const { releases: versions = [] } = linkedBuiltinTargets().daemons.get("mesos-master") ?? {};
const known = `${versions.length} versions, 0.19.0 to ${versions.at(-1) ?? ""}`;

const versionCard = (version: string) => hoverAt(around("").replace("1.11.0", version.replace(".", "|.")));

test.each([
  ["1.9.0", `- one of ${known}\n- used by masters`],
  ["1.5.15", "- newer than the data in mesosc; treated like `1.5.3`\n- used by masters"],
  ["0.5.15", `- unknown version; mesosc supports ${known}`],
])("the version %s", async (version, expected) => {
  expect(await versionCard(version)).toBe(`**\`${version}\`** · Mesos agent, Mesos master\n\n${expected}`);
});

test("the latest version is labeled, and none as the default", async () => {
  expect(await versionCard("1.11.0")).toContain(`\n- one of ${known}\n- used by masters`);
  expect(await versionCard(versions.at(-1) ?? "")).toContain(`\n- latest of ${versions.length} versions\n`);
});

test.each([
  [
    "acls = { run_|tasks: [] }",
    `**\`run_tasks\`** · field of \`acls\` in Mesos master 1.11.0

- takes list of { principals, users }
- versions: since 0.20.0`,
  ],
  [
    "acls = { update_weights: [{ princi|pals: { type: ANY } }] }",
    `**\`principals\`** · field of \`acls.update_weights\` in Mesos master 1.11.0

- takes { type, values }
- required
- versions: since 1.0.0`,
  ],
  [
    "acls = { run_tasks: [{ principals: { type: A|NY } }] }",
    `**\`type\`** · field of \`acls.run_tasks.principals\` in Mesos master 1.11.0

- takes SOME | ANY | NONE
- versions: since 0.20.0`,
  ],
  [
    'credentials = [{ "princip|al": "p", secret: "s" }]',
    `**\`principal\`** · field of \`credentials\` in Mesos master 1.11.0

- takes string
- required
- versions: since 0.19.0`,
  ],
])("the field in %s", async (setting, expected) => {
  expect(await hoverAt(around(setting))).toBe(expected);
});

test.each([
  ["let r|el = 1.9.0", {}, "```mesos\nlet rel = 1.9.0\n```"],
  [
    "let r|el = 1.9.0",
    { rel: "1.8.0" },
    "```mesos\nlet rel = 1.9.0\n```\n\nOverridden by the editor setting `mesosc.definitions`: `1.8.0`",
  ],
  [
    "let rel = 1.9.0\ncluster c { versions { mesos = $r|el } }",
    { rel: "1.8.0" },
    "```mesos\nlet rel = 1.9.0\n```\n\nOverridden by the editor setting `mesosc.definitions`: `1.8.0`",
  ],
])("%s, with %o", async (text, definitions, expected) => {
  expect(await hoverAt(text, { definitions })).toBe(expected);
});

test.each([
  ["agents on s[1..2]", "**`${node.rack}`** on the nodes of agents\n\n- s1: `r-s1`\n- s2: `r-s2`"],
  ["masters on m2", "**`${node.rack}`** on the nodes of masters\n\n- m2: `r-m2`"],
])("a setting of the nodes of %s", async (role, expected) => {
  expect(await hoverAt(around('hostname = "${node.ra|ck}"', role))).toBe(expected);
});

test("a setting of nodes in an `on` block and in a node declaration", async () => {
  const narrowed = around('on m2 { hostname = "${node.ra|ck}" }');
  expect(await hoverAt(narrowed)).toBe("**`${node.rack}`** on the nodes of m2\n\n- m2: `r-m2`");
  const declared = 'cluster c\nnode a\nnode b[1..2] { rack = "${node.na|me}" }\n';
  expect(await hoverAt(declared)).toBe("**`${node.name}`** on the nodes of `b[1..2]`\n\n- b1: `b1`\n- b2: `b2`");
});

test("an address pattern", async () => {
  expect(await hoverAt("cluster c\nnode m[1..3] at 10.0.0.[1..|3]\n")).toContain("· 3 addresses");
});

test("init systems", async () => {
  expect(await hoverAt(around("init = sys|temd"))).toMatch(
    /^\*\*`systemd`\*\* · init system of Amazon Linux 2, Amazon Linux 2023, CentOS 7, …$/,
  );
});

test("long and multi-line values are shortened", () => {
  expect(inlineCode("one\ntwo\nthree\n")).toBe("`one` and 2 more lines");
  expect(inlineCode("x".repeat(200))).toBe(`\`${"x".repeat(120)}…\``);
  expect(inlineCode("a`b")).toBe("``a`b``");
});

test("editors without Markdown support get plain text", async () => {
  const capabilities = { textDocument: { hover: { contentFormat: ["plaintext" as const] } } };
  expect(await hoverAt(around("").replace("node m[", "node |m["), { capabilities })).toBe(
    `m[1..5] · 5 nodes

node  address   roles
m1    10.0.0.1  ensemble main, masters
m2    10.0.0.2  ensemble main, masters
m3    10.0.0.3  ensemble main, masters
m4    10.0.0.4
m5    10.0.0.5`,
  );
  expect(await hoverAt(around("").replace("masters on", "mast|ers on"), { capabilities })).not.toMatch(/---|\*\*|`|\|/);
});

test("the settings that select a Java version are distinct from the daemon's `version`", async () => {
  expect(await hoverAt(around('jvm { ho|me = "/opt/jdk8" }', ensemble))).toContain("contains `bin/java`");
  expect(await hoverAt(around("jvm { ver|sion = 8 }", ensemble))).toContain("major version of the Java");
});

test("backup settings, and the backups of an ensemble", async () => {
  expect(await hoverAt(around('backup { to = "/b"  ev|ery = 6h }', ensemble))).toMatch(/on m1: `6h.*interval/s);
  const overridden = 'backup { to = "/b" }  on m3 { backup { keep = 3 } }';
  expect(await hoverAt(around(overridden, ensemble).replace("main", "ma|in"))).toContain(
    "- backups of m1 and m2: every 1h to `/b`, keeping 48\n- backups of m3: every 1h to `/b`, keeping 3",
  );
});

test.each([
  ["initLimit = 1|0", "equals 20 s (10 × `tickTime` of 2 s)"],
  ["tickTime = 3s  sync|Limit = 10s", "equals 12 s (4 × `tickTime` of 3 s)"],
  ["tick|Time = 3000", "`maxSessionTimeout` equals 1 min (20 × `tickTime` of 3 s)"],
  ["preAllocSize = 655|36", "equals 64MB"],
  ["autopurge.purgeInterval = |0", "`0` disables"],
  ["jvm { heap = 40|96 }", "equals 4GB"],
  ["4lw.commands.whitelist = [mn|tr]", "**`mntr`** · metrics for monitoring"],
  ["maxCnxns = 5  on m2 { max|Cnxns = 7 }", "overrides `5` from `cluster.mesos:5:28`"],
  ["max|Cnxns = 5  on m[2..3] { maxCnxns = 7 }", "overridden on m2 and m3 by `7`"],
  ["maxCnxns = 5  on m[2..3] { max|Cnxns = 7 }", "effective value on m2: `7`"],
  ["jvm { heap = 1GB }  on m2 { jvm { heap = 2|GB } }", "overrides `1GB`"],
])("the meaning of %s", async (setting, expected) => {
  expect(await hoverAt(around(setting, ensemble))).toContain(expected);
});

test("Mesos' timeouts and inherited versions", async () => {
  expect(await hoverAt(around("max_agent_ping_timeouts = |8"))).toContain(
    "equals 2 min (8 × `agent_ping_timeout` of 15 s)",
  );
  expect(await hoverAt(around("version = 1.|9.0"))).toContain("overrides `1.11.0` from `cluster.mesos:1:24`");
});

const otherFiles = {
  "prod.mesos": `# The data disk.\nlet disk = "/data"\n${around('tickTime = 4s  dataDir = $disk  users { app = "hunter22" }', ensemble)}`,
  "tf.json": '{ "ips": { "value": ["10.0.0.1", "10.0.0.2"] }, "db": { "password": "hunter22", "port": 5 } }',
};

test.each([
  ["amend ensemble main { tick|Time = 1s }", "overrides `4s` from `prod.mesos:7:28`"],
  ['amend ensemble main { users { a|pp = "x" } }', "overrides the value from"],
  ['amend let di|sk = "/ssd"', 'The data disk.\n\nOverrides `"/data"` from `prod.mesos:2:12`.'],
  ["amend ensemble main { dataLogDir = $di|sk }", "The data disk."],
  ['let log = "${disk}/log" # Separate.\nlet b = $l|og', 'Separate.\n\nvalue: `"/data/log"`'],
  ['let a = js|on("tf.json#/ips")', 'value: `["10.0.0.1", "10.0.0.2"]`'],
  ['let a = json("tf.js|on#/db")', "port: 5 }`"],
  ['let a| = json("tf.json#/db/password")', "********"],
])("the origin of %s", async (text, expected) => {
  const shown = await hoverAt(`include "prod.mesos"\namend cluster staging\n${text}\n`, { otherFiles });
  expect(shown).toContain(expected);
  expect(shown).not.toContain("hunter22");
});

test.each([
  ["isolation = [cgroups/c|pu, cgroups/mem]", "**`cgroups/cpu`** · Divides CPU time"],
  ['isolation = ["cgroups/cpu", "cgroups/m|em"]', "**`cgroups/mem`** · Limits the memory"],
  ['isolation = "cgroups/cpu, cgroups/m|em"', "**`cgroups/mem`** · Limits the memory"],
  ['isolation = "cgroups/c|pu,misspelled"', "**`cgroups/cpu`** · Divides CPU time"],
  ["on s1 { containerizers = [|docker] }", "**`docker`** · Runs containers through"],
  ["recover = clean|up", "**`cleanup`** · Kills the executors"],
  ["agent_features = { capabilities: [{ type: MULTI|_ROLE }] }", "**`MULTI_ROLE`** · Runs tasks"],
])("the item at the cursor is described: %s", async (setting, expected) => {
  expect(await hoverAt(`${around(setting, "agents on s*")}masters on m[1..3]`)).toContain(expected);
});

test("a four-letter word is described inside a string", async () => {
  expect(await hoverAt(around('4lw.commands.whitelist = "srvr, ru|ok"', ensemble))).toContain("**`ruok`** · ");
});

test("an option that describes its values describes exactly those that some version accepts", () => {
  const options = [...linkedBuiltinTargets().daemons.values()].flatMap((target) => [...target.options.values()]);
  for (const { name, valueSummaries, shape, values = [], words = [], types = [] } of options) {
    if (valueSummaries === undefined || shape !== undefined) continue;
    const accepted = [...values, ...words.map((word) => word.name), ...types.flatMap((type) => type.values ?? [])];
    expect(new Set(Object.keys(valueSummaries)), name).toEqual(new Set(accepted));
  }
});
