import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { linkedBuiltinTargets } from "../../../../../src/compiler/workspace/workspace.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { mesosc } from "../../../../helpers/cli.ts";

/** The codes that `check` reports for a file, which must also compile. */
async function codesIn(source: string): Promise<readonly string[]> {
  const folder = temporaryFolder({ "cluster.mesos": source });
  if (/^ {2}tls = true/m.test(source)) await mesosc(["certs"], { folder });
  const compiled = await mesosc(["compile", "--format", "snapshot", "-o", "cluster.snap"], { folder });
  expect(compiled.exitCode, compiled.messages).toBe(0);
  const { results } = await mesosc(["check"], { folder });
  return [...new Set(results.match(/(?<=^\w+\[).*?(?=\])/gm))].sort();
}

async function starter(flags: string): Promise<string> {
  const { results } = await mesosc(`init ${flags}`.trim().split(" "));
  expect(results).not.toContain("mesosc: allow");
  expect(results).toMatch(/^# +mesosc compile .*\n# +mesosc apply /m);
  return results;
}

const withSourceAddresses = (source: string): string => source.replace("# source_addresses", "source_addresses");

const operators = "--clients 10.9.0.0/24";
const targets = linkedBuiltinTargets();

test.each([
  ...[3, 4, 7, 25].map((count) => `--nodes 10.0.0.[1..${count}] ${operators}`),
  ...[...targets.clients.keys()].flatMap((client) => [`--for ${client}`, `--for ${client} --production`]),
  "",
  `--for kafka ${operators}`,
  "--production --nodes 2001:db8::[1..3] --clients fd00::/64",
])("init %s has a firewall and no problems, and compiles", async (flags) => {
  const source = await starter(flags);
  expect(source).toMatch(/^ {2}firewall = nftables$/m);
  expect(await codesIn(source)).toEqual([]);
});

test.each([
  [`--nodes 10.0.0.[1..2] ${operators}`, ["ensemble-single", "masters-single"], "list three nodes"],
  ["--for kafka --nodes 10.0.0.1", ["ensemble-single"], "declare three nodes"],
  ["--nodes 2001:db8::[1..3] --clients fd00::/64", ["ip-missing"], "at their IPv4 addresses"],
  [`--os rhel8 ${operators}`, ["version-end-of-life"], "with a newer `os`"],
  ["--os ubuntu14.04 --for kafka", ["java-unsupported"], 'home = "/opt/java"'],
])("init %s lacks an input, so it keeps %j and shows the remedy", async (flags, codes, remedy) => {
  const source = await starter(flags);
  expect(await codesIn(source)).toEqual(codes);
  expect(source).toContain(remedy);
});

test.each([...targets.platforms.keys()])("the starters for %s report only the age of the system", async (os) => {
  const ofOldSystems = ["java-unsupported", "service-not-enabled", "tasks-unrestricted", "version-end-of-life"];
  const expected = targets.platforms.get(os)?.cgroups === "v2" ? [] : ofOldSystems;
  for (const flags of [operators, "--for zookeeper"]) {
    const codes = await codesIn(await starter(`--os ${os} ${flags}`));
    expect(codes.filter((code) => !expected.includes(code))).toEqual([]);
  }
});

test("the starters name only tested versions", async () => {
  const tested = readFileSync(join(import.meta.dirname, "../../../../../docs/reference/tested.md"), "utf8");
  const sources = await Promise.all(["", "--os centos7", "--production"].map(starter));
  const versions = sources.join("").match(/(?<=(?:version|mesos) += (?:1\.11\.0-)?)[\d.]+(?=\s)/g) ?? [];
  expect(versions).not.toEqual([]);
  expect(versions.filter((version) => !tested.includes(` ${version}`))).toEqual([]);
});

test.each([[""], ["--for solr --os rhel9 --clients 10.30.0.0/24,10.9.0.[1..2] fd00::/64"]])(
  "--production %s has no problems once it has certificates",
  async (flags) => {
    const folder = temporaryFolder();
    await mesosc(`init --production -o cluster.mesos ${flags}`.trim().split(" "), { folder });
    await mesosc(["certs"], { folder });
    expect(await mesosc(["check", "--strict"], { folder })).toMatchObject({ exitCode: 0, results: "" });
    expect(await mesosc(["fmt", "--check", "cluster.mesos"], { folder })).toMatchObject({ exitCode: 0 });
    expect(readFileSync(join(folder, "cluster.mesos"), "utf8")).toMatch(/^ {2}install = true[^]*^ {2}tls = true/m);
  },
);

test.each([
  ["", "master[1..3]"],
  ["--for zookeeper", "zk[1..3]"],
  ["--production", "zk[1..3]"],
])("init %s invents no network for its clients, and warns that it admits only %s", async (flags, nodes) => {
  const words = `init ${flags}`.trim().split(" ");
  const { results, messages } = await mesosc(words);
  expect(new Set(results.match(/(?<=^client .* at )\S+/gm))).toEqual(new Set([nodes]));
  expect(messages).toContain("the firewall admits only the cluster's own nodes");
  expect((await mesosc([...words, ...operators.split(" ")])).messages).toBe("");
});

test.each(["", "--for kafka", "--production"])("init %s says why CentOS 7 gets no firewall", async (flags) => {
  const folder = temporaryFolder();
  const { messages } = await mesosc(`init --os centos7 -o cluster.mesos ${flags}`.trim().split(" "), { folder });
  expect(messages).toContain("the ports are open, because the kernel of CentOS 7 is too old");
  expect(await mesosc(["fmt", "--check", "cluster.mesos"], { folder })).toMatchObject({ exitCode: 0 });
  const source = readFileSync(join(folder, "cluster.mesos"), "utf8");
  expect(source).toMatch(/too old .*\n.*\n {2}firewall = none$/m);
  await codesIn(source);
});

test.each([
  ["--production --nodes zk[1..3].example.com", []],
  ["--production --nodes alpha beta 10.0.0.3 --clients 10.30.0.0/24", []],
  ["--production --nodes 10.0.0.1,10.0.0.2,2001:db8::1", []],
  ["--nodes alpha beta gamma", ["ip-missing"]],
])("init %s keeps the firewall, and fails until the user enters the nodes' networks", async (flags, codes) => {
  const { results: input, messages } = await mesosc(["init", ...flags.split(" ")]);
  expect(messages).toContain("enter the nodes' networks in `source_addresses`");
  expect((await mesosc(["check", "-"], { input })).results).toContain("error[firewall-source]");
  expect((await mesosc(["fmt", "-"], { input })).results).toBe(input);
  expect(await codesIn(withSourceAddresses(input))).toEqual(codes);
});

test.each([
  ["--nodes localhost --for kafka", ["ensemble-single"]],
  ["--nodes localhost", ["ensemble-single", "masters-single"]],
])("init %s needs no `source_addresses`", async (flags, codes) => {
  const { results } = await mesosc(["init", ...flags.split(" ")]);
  expect(results).not.toContain("source_addresses");
  expect(await codesIn(results)).toEqual(codes);
});

test.each([
  ["--clients fd00::/64", "--clients has no IPv4 address"],
  ["--for kafka --nodes 2001:db8::[1..3] --clients 10.0.0.1", "--clients has no IPv6 address"],
  ["--production --clients app.example.com", "invalid address"],
  ["--production --clients 10.0.0.0/33", "invalid address"],
  ["--os windows", "unknown operating system"],
])("rejects %s", async (flags, message) => {
  expect((await mesosc(["init", ...flags.split(" ")])).messages).toContain(message);
});

test("the commented-out framework leaves no problems", async () => {
  const source = (await starter("")).replace(/# (?=framework )/, "");
  expect(source).toMatch(/^framework /m);
  expect(await codesIn(source.replace("tasks]", "tasks, marathon]"))).toEqual([]);
});

test("the commented-out settings are valid", async () => {
  const input = (await starter(operators)).replace(/^ {2}# (?=\w+ +[={])/gm, "  ");
  expect(input).toMatch(/^ {2}attributes \{/m);
  expect((await mesosc(["check", "-"], { input })).results).not.toContain("error");
});

test.each([...targets.clients.keys()])("an ensemble for %s accepts host names and IPv6", async (client) => {
  // NiFi rejects IPv6 addresses, so `check` warns.
  for (const nodes of client === "nifi" ? ["a,b,c"] : ["a,b,c", "2001:db8::[1..3]"]) {
    const input = withSourceAddresses(await starter(`--for ${client} --nodes ${nodes}`));
    expect((await mesosc(["check", "--strict", "-"], { input })).messages).toBe("no problems found\n");
  }
});

test("Solr's admin UI is allowed to query the state of the servers", async () => {
  expect((await mesosc(["init", "--for", "solr"])).results).toMatch(/4lw.commands.whitelist = ".*conf.*mntr.*ruok/);
});

test("several clients are declared, and the ensemble satisfies all of them", async () => {
  const names = [...targets.clients.keys(), "prometheus"].filter((name) => name !== "plain");
  for (const flags of [
    names.flatMap((name) => ["--for", name]),
    ["--for", names.toReversed().join(), "--for", "solr"],
  ]) {
    const { results: input } = await mesosc(["init", ...flags]);
    expect(input.match(/(?<=^client )\w+/gm)?.sort()).toEqual([...names, "zkcli"].toSorted());
    expect(input.match(/maxClientCnxns = .*/g)).toEqual(["maxClientCnxns = 2000"]);
    expect((await mesosc(["check", "--strict", "-"], { input })).results).toBe("");
    expect((await mesosc(["fmt", "-"], { input })).results).toBe(input);
  }
});

test("an ensemble requires an odd number of hosts", async () => {
  const { exitCode, messages } = await mesosc(["init", "--for", "kafka", "--nodes", "10.0.0.[1..4]"]);
  expect(exitCode).toBe(2);
  expect(messages).toContain("4 servers tolerate no more failures than 3");
});

test("-o creates a file and never overwrites one", async () => {
  const folder = temporaryFolder();
  expect((await mesosc(["init", "-o", "c.mesos"], { folder })).exitCode).toBe(0);
  const written = readFileSync(join(folder, "c.mesos"), "utf8");
  expect(written).toBe(
    (await mesosc(["init"])).results.replaceAll("cluster.mesos", "c.mesos").replace("cluster example", "cluster c"),
  );
  expect((await mesosc(["init", "--nodes", "a", "-o", "c.mesos"], { folder })).exitCode).toBe(2);
  expect(readFileSync(join(folder, "c.mesos"), "utf8")).toBe(written);
});

test.each([
  [["-o", "prod.mesos"], "prod.mesos"],
  [["--for", "kafka", "-o", "kafka.mesos"], "kafka.mesos"],
  [["-o", "my cluster.mesos"], "'my cluster.mesos'"],
])("the header of init %j names the file, and recommends import for running servers", async (words, name) => {
  const folder = temporaryFolder();
  await mesosc(["init", ...words], { folder });
  const text = readFileSync(join(folder, words.at(-1) ?? ""), "utf8");
  const named = [...text.matchAll(/^# +mesosc \S+ (.*?\.mesos'?) /gm)].map(([, file]) => file);
  expect(new Set(named)).toEqual(new Set([name]));
  expect(text).toMatch(/already run ZooKeeper.*, use `mesosc import` instead/);
});

test.each([
  ["kafka.mesos", "kafka"],
  ["my cluster.mesos", "my-cluster"],
  ["1.mesos", "example"],
  ["cluster.mesos", "example"],
])("the cluster in %s is called %s", async (file, name) => {
  const folder = temporaryFolder();
  await mesosc(["init", "--for", "zookeeper", "-o", file], { folder });
  expect(readFileSync(join(folder, file), "utf8")).toContain(`\ncluster ${name} {\n`);
});

test("the file for Mesos explains how to create only a ZooKeeper ensemble", async () => {
  expect((await mesosc(["init"])).results).toContain("`mesosc init --for kafka`");
});
