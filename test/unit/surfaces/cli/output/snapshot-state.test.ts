// A snapshot is the earlier state for the checks of changes, as an output directory is.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checks } from "../../../../../src/compiler/checks/checks.ts";
import { describe } from "../../../../../src/compiler/diagnostics/describe.ts";
import { comparesStates } from "../../../../../src/compiler/reporting.ts";
import { noSettings } from "../../../../../src/compiler/settings/settings.ts";
import { snapshotState } from "../../../../../src/readers/hosts/stores/snapshot-state.ts";
import { compile, snapshot, snapshotDiff } from "../../../../helpers/library.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";
import { examples } from "../../../../helpers/examples.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

const servers = (range: string, settings = ""): string =>
  `cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0  marathon = 1.11.24 } }\nnode z[${range}] at 10.0.0.[${range}]\nensemble main on z* { ${settings} }\n`;

/** These IDs are valid by themselves, so only a comparison with z[1..3] shows that they have changed. */
const renumbering = "ids = { z2: 1, z3: 2, z4: 3 }";

/** Writes the snapshot of `before`, and returns a function that compiles another cluster file to it. */
async function commit(before: string, edit = (text: string) => text, ...always: readonly string[]) {
  const folder = temporaryFolder({});
  const path = join(folder, "c.snap");
  const run = (input: string, ...flags: readonly string[]): Promise<Outcome> =>
    mesosc(["compile", "-", "--format", "snapshot", "-o", "c.snap", ...always, ...flags], { folder, input });
  expect((await run(before)).exitCode).toBe(0);
  writeFileSync(path, edit(readFileSync(path, "utf8")));
  return { run, read: () => readFileSync(path, "utf8") };
}

const withGaps = {
  ...noSettings,
  severities: new Map([["myid-positional", "off" as const]]),
};

async function expectSameFindings(before: string, after: string): Promise<readonly string[]> {
  const recorded = analysisOf(after, { previous: before, withoutSecrets: true });
  const { checked: cluster, targets } = analysisOf(after, { withoutSecrets: true, settings: withGaps });
  if (cluster === undefined) throw new Error("the cluster has errors");
  const { record, gaps } =
    snapshotState(await snapshot({ source: { text: before } })).recover?.(cluster, targets) ?? {};
  const diagnostics = analysisOf(after, { previousRecord: record, withoutSecrets: true }).diagnostics.filter(
    comparesStates,
  );
  expect(diagnostics.map(describe)).toEqual(recorded.diagnostics.filter(comparesStates).map(describe));
  expect(gaps).toEqual([]);
  return diagnostics.map(({ code }) => code.code);
}

test.each(checks.filter(({ comparesCompiles }) => comparesCompiles).map(({ code }) => code))(
  "the example of %s has the same diagnostics with a snapshot as with a record",
  async (name) => {
    const example = examples.find(({ code, kind }) => code.code === name && kind === "bad");
    const after = example?.texts["cluster.mesos"] ?? "";
    expect(await expectSameFindings(example?.given.previous ?? "", after)).toContain(name);
  },
);

test.each(["tarball", "container", "confluent"])("IDs and directories are read with packaging %s", async (name) => {
  const settings = `packaging = ${name}  version = 3.8.4  users = { kafka: secret("env:K") }`;
  const before = servers("1..3", settings);
  expect(await expectSameFindings(before, servers("2..4", settings))).toEqual(["myid-changed"]);
  expect(await expectSameFindings(before, servers("1..3", `${settings}  dataDir = "/zk"`))).toEqual(["state-moved"]);
});

test("each of several ensembles keeps its own IDs", async () => {
  const cluster = (first: string, second: string): string =>
    `cluster c { os = debian12 }\nnode z[1..8] at 10.0.0.[1..8]\nensemble a on ${first}\nensemble b on ${second}\n`;
  const before = cluster("z[1..3]", "z[4..6]");
  expect(await expectSameFindings(before, cluster("z[1..3]", "z[5..7]"))).toEqual(["myid-changed"]);
  expect(await expectSameFindings(before, cluster("z[1..2], z8", "z[4..5], z7"))).toEqual([]);
});

test.each([
  ["LF", (text: string) => text],
  ["CRLF", (text: string) => text.replaceAll("\n", "\r\n")],
  ["no final newline", (text: string) => text.trimEnd()],
])("renumbered servers are refused by --check, an update and the library, with %s", async (_, edit) => {
  const { run, read } = await commit(servers("1..3"), edit);
  const [saved, renumbered] = [read(), servers("2..4", renumbering)];
  const remedy = "ids = { z2: 2, z3: 3, z4: 4 }";
  for (const flags of [["--check"], [], ["--force"]]) {
    const { exitCode, messages } = await run(renumbered, ...flags);
    expect([exitCode, read()]).toEqual([1, saved]);
    expect(messages).toContain(remedy);
    expect(messages).not.toContain("without --check");
  }
  expect(await snapshotDiff({ source: { text: renumbered } }, saved)).toMatch(/^error\[myid-changed\]/);
  expect((await run(servers("2..4", remedy))).exitCode).toBe(0);
});

test("after a server is removed, the advice has the snapshot's IDs instead of the new positions", async () => {
  const { run, read } = await commit(servers("1..5"));
  const [saved, removed, remedy] = [read(), servers("1,3,5"), "ids = { z1: 1, z3: 3, z5: 5 }"];
  for (const flags of [["--check"], []]) {
    const { exitCode, messages } = await run(removed, ...flags);
    expect([exitCode, read()]).toEqual([1, saved]);
    expect(messages).toContain(`to keep the IDs, set \`${remedy}`);
    expect(messages).not.toContain("myid-positional");
  }
  await expect(snapshotDiff({ source: { text: removed } }, saved)).rejects.toMatchObject({
    diagnostics: [{ code: "myid-changed" }],
  });
  const allowed = removed.replace("ensemble", "# mesosc: allow myid-changed never deployed\nensemble");
  expect((await run(allowed)).messages).toContain("error[myid-positional]");
});

test("an allow comment accepts the change, and isn't reported as unused later", async () => {
  const { run } = await commit(servers("1..3"));
  const allowed = (settings = ""): string =>
    servers("2..4", `${renumbering}  ${settings}`).replace(
      "ensemble",
      "# mesosc: allow myid-changed never deployed\nensemble",
    );
  expect((await run(allowed())).exitCode).toBe(0);
  const { messages } = await run(allowed("maxClientCnxns = 100"), "--check");
  expect(messages).not.toContain("allow-unused");
  expect(messages).toContain("repeat the command without --check");
});

test("a notice changes the advice of --check, and doesn't block an update", async () => {
  const { run } = await commit(servers("1..3"));
  const moved = servers("1..3", 'dataDir = "/zk"');
  expect((await run(moved, "--check")).messages).toMatch(/before you update it, read state-moved above\n$/);
  expect(await run(moved)).toMatchObject({ exitCode: 0, messages: expect.stringContaining("state-moved") });
});

test("the nodes outside a partial snapshot aren't new, and keep their IDs", async () => {
  const masters = "masters on z*\n";
  const { run } = await commit(servers("1..3") + masters, undefined, "--node", "z2");
  const harmless = await run(servers("1..3", "maxClientCnxns = 100") + masters, "--check");
  expect(harmless.messages).toContain("repeat the command without --check");
  expect((await run(servers("2..4", renumbering) + masters)).messages).toContain("ids = { z2: 2, z3: 3, z4: 4 }");
});

test("a snapshot with a merge conflict is reported as not compared", async () => {
  const { run } = await commit(servers("1..3"), (text) => text.replace(/.*tickTime.*\n/, "<<<<<<< HEAD\n$&"));
  const { messages } = await run(servers("2..4", renumbering), "--check");
  expect(messages).toContain("changes were not checked: c.snap was edited, is cut off or has a merge conflict");
  expect(messages).not.toContain("without --check");
});

test("a service whose files can't be read is neither new nor unchanged", async () => {
  const withoutFiles = (text: string): string => text.replaceAll(/\n(?:file|link) .*\n(?: .*\n)*/g, "");
  const { messages } = await (await commit(servers("1..3"), withoutFiles)).run(servers("2..4", renumbering), "--check");
  expect(messages).toMatch(/the server ID, `dataDir`.* of zookeeper on z\[1\.\.3\] can't be read/);
  expect(messages).not.toMatch(/majority-new|without --check/);
});

test("a masked value is reported as not compared, but the path after masked credentials is compared", async () => {
  const cluster = (path: string): string => `${servers("1..3")}masters on z*
let password = secret("env:P")
agents on z1 { attributes = "token:abc123" }  # mesosc: allow secret-suspected a label
framework marathon on z1 { zk = "zk://user:\${password}@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/${path}"  mesos_user = root }`;
  const { messages } = await (await commit(cluster("old"))).run(cluster("new"), "--check");
  expect(messages).toContain("`attributes` of mesos-slave on z1 can't be read from the snapshot");
  expect(messages).toContain("the state is still in /old");
  expect(messages).not.toContain("identity-changed");
});

test("the library doesn't write renumbered servers over an earlier compile", async () => {
  const folder = temporaryFolder({});
  const write = async (range: string) =>
    (await compile({ source: { text: servers(range, range === "2..4" ? renumbering : "") }, folder })).write("out");
  await write("1..3");
  await expect(write("2..4")).rejects.toMatchObject({ problems: [{ code: "myid-changed" }] });
});
