// `mesosc compile --format snapshot`.
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { snapshot } from "../../../../../src/surfaces/library/api.ts";
import { mesosc, type Outcome } from "../../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";

const cluster = `cluster c { os = debian13  firewall = none }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { tls = true  maxClientCnxns = 100  users = { kafka: secret("env:KAFKA") }  forceSnapshotSync = true }
`;

const project = (more: Readonly<Record<string, string>> = {}): string =>
  temporaryFolder({ "cluster.mesos": cluster, ...more });
const run = (folder: string, ...flags: readonly string[]): Promise<Outcome> =>
  mesosc(["compile", "--format", "snapshot", ...flags], { folder });

test("a snapshot doesn't depend on secrets, certificates, settings about them, or the state file", async () => {
  const bare = await run(project());
  expect(bare.results).toContain('user_kafka="(secret env:KAFKA)"');
  expect(bare.results).toMatch(/trustStore\S* 0644 root:root\n {2}\| \(certificate\)\n/);
  const strict = project({
    "out.deployed": "damaged",
    "mesosc.json": '{ "severities": { "secret-missing": "error" } }',
  });
  expect((await run(strict)).results).toBe(bare.results);
  const [folder, environment] = [project(), { KAFKA: "hunter2" }];
  expect((await mesosc(["certs"], { folder, environment })).exitCode).toBe(0);
  expect((await mesosc(["compile", "--format", "snapshot"], { folder, environment })).results).toBe(bare.results);
  expect(await snapshot({ source: { text: cluster }, folder, environment })).toBe(bare.results);
});

test("--check reports a missing snapshot, accepts a current one, and prints the diff of an old one", async () => {
  const folder = project();
  const check = (): Promise<Outcome> => run(folder, "-o", "test/c.snap", "--check");
  expect(await check()).toMatchObject({
    exitCode: 1,
    results: "",
    messages: expect.stringContaining("does not exist"),
  });
  expect(readdirSync(folder)).toEqual(["cluster.mesos"]);
  expect((await run(folder, "-o", "test/c.snap")).exitCode).toBe(0);
  expect(await check()).toMatchObject({ exitCode: 0, results: "" });
  writeCluster(join(folder, "cluster.mesos"), cluster.replace("100", "200"));
  const { exitCode, results } = await check();
  expect(exitCode).toBe(1);
  expect(results.match(/^(?!@@).+/gm)).toEqual([
    "zk[1..3]: changed file /etc/zookeeper/conf/zoo.cfg",
    "- maxClientCnxns=100",
    "+ maxClientCnxns=200",
  ]);
  // An existing snapshot implies the format.
  expect((await mesosc(["compile", "-o", "test/c.snap"], { folder })).exitCode).toBe(0);
  expect((await check()).exitCode).toBe(0);
});

test.each(["utf8", "utf16le"] as const)("--check accepts CRLF and a byte order mark in %s", async (encoding) => {
  const windows = (text: string): string => `\ufeff${text.replaceAll("\n", "\r\n")}`;
  const folder = project({ "cluster.mesos": windows(cluster) });
  writeFileSync(join(folder, "c.snap"), windows((await run(project())).results), encoding);
  expect((await run(folder, "-o", "c.snap", "--check")).exitCode).toBe(0);
  writeCluster(join(folder, "cluster.mesos"), cluster.replace("100", "100  on zk3 { maxClientCnxns = 5 }"));
  expect((await run(folder, "-o", "c.snap", "--check")).results).toMatch(/^zk3: .*\n@@.*\n- .*=100\n\+ .*=5\n$/);
});

test.each([
  [["--check"], "requires a snapshot"],
  [["-o", "."], "not a directory"],
  [["-o", "new/"], "not a directory"],
  [["-o", "notes.txt"], "is not a snapshot"],
  [["-o", "notes.txt", "--check"], "is not a snapshot"],
  [["-o", "cluster.mesos", "--force"], "can't replace a cluster file"],
  [["--node", "zk4"], "no such node"],
])("%j is a usage error", async (flags, message) => {
  const folder = project({ "notes.txt": "mine" });
  expect(await run(folder, ...flags)).toMatchObject({ exitCode: 2, messages: expect.stringContaining(message) });
  expect(readdirSync(folder).map((name) => readFileSync(join(folder, name), "utf8"))).toEqual([cluster, "mine"]);
});

test("a snapshot with a merge conflict is replaced with --undeployed, and any other file with --force", async () => {
  const folder = project({ "c.snap": "<<<<<<< HEAD\n# mesosc snapshot of cluster old\n", "notes.txt": "mine" });
  const refusal = { exitCode: 1, messages: expect.stringContaining("-o c.snap --undeployed") };
  expect(await run(folder, "-o", "c.snap")).toMatchObject(refusal);
  expect((await run(folder, "-o", "c.snap", "--undeployed")).exitCode).toBe(0);
  expect((await run(folder, "-o", "notes.txt", "--force")).exitCode).toBe(0);
  expect(readFileSync(join(folder, "notes.txt"), "utf8")).toBe(readFileSync(join(folder, "c.snap"), "utf8"));
});

test("--node limits the snapshot", async () => {
  expect((await run(project(), "--node", "zk[2..3]")).results.match(/^(?:node|on) .*/gm)).toEqual([
    "node zk[2..3] at 10.0.0.[2..3]",
    "on zk[2..3]",
    "on zk[2..3]",
  ]);
});

test("a cluster file with errors has no snapshot", async () => {
  const folder = project({ "cluster.mesos": cluster.replace("100", "many") });
  expect((await run(folder, "-o", "c.snap")).exitCode).toBe(1);
  expect(readdirSync(folder)).toEqual(["cluster.mesos"]);
  await expect(snapshot({ source: { file: "cluster.mesos" }, folder })).rejects.toMatchObject({
    name: "ClusterError",
    message: expect.stringContaining("cluster.mesos:3"),
  });
});

test("-o completes files for a snapshot, and directories otherwise", async () => {
  const complete = async (...words: readonly string[]): Promise<string> =>
    (await mesosc(["complete-words", "--", "compile", ...words, "-o", ""])).results;
  expect([await complete("--format", "snapshot"), await complete()]).toEqual([":files\n", ":folders\n"]);
});

test("the snapshot of a different cluster is replaced only with --force", async () => {
  const folder = project();
  await run(folder, "-o", "c.snap");
  writeCluster(join(folder, "cluster.mesos"), cluster.replace("cluster c", "cluster staging"));
  expect(await run(folder, "-o", "c.snap")).toMatchObject({
    exitCode: 2,
    messages: expect.stringContaining("the snapshot of cluster c"),
  });
  expect((await run(folder, "-o", "c.snap", "--force")).exitCode).toBe(0);
});

test("a directory that is named like a snapshot gets a warning", async () => {
  const folder = project({ "cluster.mesos": cluster.replace(/ \{ tls.*/, "") });
  const { exitCode, messages } = await mesosc(["compile", "-o", "c.snap"], { folder });
  expect([exitCode, messages]).toEqual([0, expect.stringContaining("add --format snapshot")]);
});
