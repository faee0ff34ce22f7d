// Edits that would give one role's service or data to another role.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { compile, snapshot, snapshotDiff } from "../../../../helpers/library.ts";
import { blockingDecisions } from "../../../../../src/operations/plan/plan.ts";
import { specificAnalysisOf } from "../../../../helpers/analyze.ts";
import { planBetween } from "../../../../helpers/plan.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { afterFix, help, messages } from "../../../../helpers/findings.ts";
import { temporaryFolder, writeCluster } from "../../../../helpers/folder.ts";

const code = "service-reassigned";
const cluster = (...roles: readonly string[]): string =>
  `cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0-0.9.0  marathon = 1.9.109 } }\nnode z[1..6] at 10.0.0.[1..6]\n${roles.join("\n")}\n`;
const otherPorts = "clientPort = 2182  peerPort = 2889  electionPort = 3889";
const main = "ensemble main on z[1..3]";
const kafka = `ensemble kafka on z[1..3] { ${otherPorts} }`;
const mesos = `${main}\nmasters on z[1..3]`;
const qa = "agents qa on z4 { resources { cpus = 1  mem = 1GB  ports = [31000..31099] } }";
const prod = "agents prod on z4 { port = 5052  resources { cpus = 1  mem = 1GB  ports = [31100..31199] } }";
const web = "framework marathon as web on z[1..2] { mesos_user = root }";
const batch = "framework marathon as batch on z[1..2] { http_port = 8081  mesos_user = root }";
const withData = (role: string, directory: string): string =>
  role.replace(/(?: \{(.*)\})?$/, ` { dataDir = "${directory}" $1}`);

const withLog = (role: string, directory: string): string => withData(role, directory).replace("dataDir", "dataLogDir");

type Edit = readonly [title: string, before: readonly string[], after: readonly string[]];

/** Each has the role that would take over, and the role that would lose its service or data. */
const takeovers: readonly (readonly [...Edit, taker: string, owner: string])[] = [
  ["an ensemble above another", [main], [kafka, main], "ensemble kafka", "ensemble main"],
  ["swapped ensembles", [main, kafka], [kafka, main], "ensemble kafka", "ensemble main"],
  ["the removal of the first ensemble", [main, kafka], [kafka], "ensemble kafka", "ensemble main"],
  [
    "the first ensemble leaving the nodes",
    [main, kafka],
    [main.replace("1..3", "4..6"), kafka],
    "ensemble kafka",
    "ensemble main",
  ],
  ["an ensemble above a renamed one", [main], [kafka, main.replace("main", "core")], "ensemble kafka", "ensemble core"],
  [
    "an earlier ensemble that grows",
    [kafka.replace("1..3", "4..6"), main],
    [kafka.replace("z[1..3]", "z[4..6], z1, z2"), main],
    "ensemble kafka",
    "ensemble main",
  ],
  [
    "merged ensembles",
    [main, "ensemble b on z[4..6]"],
    ["ensemble main on z1, z5, z6 { ids = { z5: 2, z6: 3 } }"],
    "ensemble main",
    "ensemble b",
  ],
  [
    "swapped ensembles with their own directories",
    [withData(main, "/a"), withData(kafka, "/b")],
    [withData(kafka, "/b"), withData(main, "/a")],
    "ensemble kafka",
    "ensemble main",
  ],
  [
    "a directory that another ensemble gives up",
    [main],
    [withData(main, "/a"), withData(kafka, "/var/lib/zookeeper/")],
    "ensemble kafka",
    "ensemble main",
  ],
  [
    "swapped log directories",
    [withLog(main, "/a"), withLog(kafka, "/b")],
    [withLog(main, "/b"), withLog(kafka, "/c")],
    "ensemble main",
    "ensemble kafka",
  ],
  [
    "the directory that the masters give up",
    [mesos],
    [`${mesos} { work_dir = "/m" }`, qa.replace("z4", "z1")],
    "agents qa",
    "masters",
  ],
  [
    "the path that a framework on other nodes gives up",
    [mesos, qa, web],
    [
      mesos,
      qa,
      web.replace("{", "{ zk = main/new "),
      "framework marathon as batch on z[3..4] { zk = main/web  mesos_user = root }",
    ],
    "framework batch",
    "framework web",
  ],
  [
    "new unnamed agents beside the earlier ones",
    [mesos, qa.replace(" qa", "")],
    [mesos, qa, prod.replace(" prod", "")],
    "the unnamed agents",
    "agents qa",
  ],
  ["agents above others", [mesos, qa], [mesos, prod, qa], "agents prod", "agents qa"],
  [
    "unnamed agents below others",
    [mesos, qa],
    [mesos, qa, prod.replace(" prod", "")],
    "the unnamed agents",
    "agents qa",
  ],
  ["the removal of the first agents", [mesos, qa, prod], [mesos, prod], "agents prod", "agents qa"],
  ["a framework above another", [mesos, qa, web], [mesos, qa, batch, web], "framework batch", "framework web"],
  [
    "the removal of the first framework",
    [mesos, qa, web, batch],
    [mesos, qa, batch],
    "framework batch",
    "framework web",
  ],
];

const harmless: readonly Edit[] = [
  ["an ensemble below another", [main], [main, kafka]],
  ["an ensemble above one on other nodes", [main], [kafka.replace("1..3", "4..6"), main]],
  ["the removal of the second ensemble", [main, kafka], [main]],
  ["a renamed ensemble", [main, kafka], [main.replace("main", "core"), kafka]],
  ["a renamed ensemble that grows", [main], ["ensemble core on z[1..5] { maxClientCnxns = 10 }"]],
  [
    "a renamed second ensemble that keeps its directory",
    [main, kafka],
    [main, withData(kafka.replace("kafka", "events"), "/var/lib/zookeeper-kafka")],
  ],
  ["a new port", [main], [`${main} { clientPort = 2183 }`]],
  [
    "an agent that moves to another declaration",
    [mesos, "agents on z[4..6]"],
    [mesos, "agents gpu on z6", "agents on z[4..5]"],
  ],
  ["named agents above unnamed ones", [mesos, qa.replace(" qa", "")], [mesos, prod, qa.replace(" qa", "")]],
  ["an agent in place of a master", [mesos, qa], [main, "masters on z1, z2, z5", qa.replace("z4", "z3")]],
];

describe.each(takeovers)("%s", (_, before, after, taker, owner) => {
  test("is an error that names both roles", () => {
    const found = messages(code, cluster(...after), { previous: cluster(...before) });
    expect(found).toEqual([expect.stringMatching(new RegExp(`^${taker} would take over .* from ${owner} on z`))]);
  });

  test("is found in a snapshot, which doesn't name the first instance", async () => {
    const saved = await snapshot({ source: { text: cluster(...before) } });
    const diff = await snapshotDiff({ source: { text: cluster(...after) } }, saved);
    expect(diff).toContain(`error[${code}]: ${taker} would take over`);
  });
});

test.each(harmless)("%s is accepted", async (_, before, after) => {
  expect(messages(code, cluster(...after), { previous: cluster(...before) })).toEqual([]);
  const saved = await snapshot({ source: { text: cluster(...before) } });
  expect(await snapshotDiff({ source: { text: cluster(...after) } }, saved)).not.toContain(code);
});

test.each<Edit>([
  ["another name with another port", [main], [kafka]],
  [
    "a new ensemble on the nodes of one that has moved",
    [main],
    [main.replace("1..3", "4..6"), "ensemble b on z[1..3]"],
  ],
])("%s is no rename", (_, before, after) => {
  expect(help(code, cluster(...after), { previous: cluster(...before) })).toContain("with a different `dataDir`");
});

test("a server that moves to an ensemble with more servers is only a warning, and doesn't block a rollout", () => {
  const before = cluster(main, "ensemble b on z[4..6]");
  const severities = (...roles: readonly string[]) =>
    specificAnalysisOf(cluster(...roles), { previous: before }).diagnostics.flatMap((each) =>
      each.code.code === code ? each.code.severity : [],
    );
  const exchanged = ["ensemble main on z1, z2, z6", "ensemble b on z4, z5, z3"];
  expect(severities(...exchanged)).toEqual(["warning", "warning"]);
  expect(blockingDecisions(planBetween(before, cluster(...exchanged)))).toEqual([]);
  expect(severities("ensemble main on z1, z5, z6")).toEqual(["error"]);
});

test("the fix moves the declaration, and the error replaces the warnings about its effects", () => {
  const given = { previous: cluster(mesos, qa) };
  expect(afterFix(code, cluster(mesos, prod, `${qa} # old`), given)).toBe(cluster(mesos, `${qa} # old`, prod));
  for (const effect of ["state-moved", "identity-changed"])
    expect(messages(effect, cluster(mesos, prod, qa), given)).toEqual([]);
});

test("a role that is first on its own nodes isn't moved behind the other, which would cost it its data", () => {
  const other = kafka.replace("1..3", "4..6");
  const [after, given] = [cluster(main.replace("1..3", "1..5"), other), { previous: cluster(main, other) }];
  expect(help(code, after, given)).toContain("keep ensemble main off z4 and z5");
  expect(help("state-moved", cluster(other, main.replace("1..3", "1..5")), given)).toMatch(
    /in the block `on z\[1..3\]`$/,
  );
});

test("the steps that retire the first ensemble are shown only once the second has its `dataDir`", () => {
  const given = { previous: cluster(main, kafka) };
  expect(help(code, cluster(kafka), given)).toMatch(
    /keep ensemble main .*\nto retire ensemble main, first set `dataDir = "\/var\/lib\/zookeeper-kafka"` in ensemble kafka;/,
  );
  const pinned = kafka.replace("{", '{ dataDir = "/var/lib/zookeeper-kafka" ');
  expect(help(code, cluster(pinned), given)).toMatch(/comment out ensemble kafka .* uncomment it unchanged/);
  expect(messages(code, cluster(pinned), { previous: cluster() })).toEqual([]);
});

test("a second ensemble that returns without its `dataDir` gets a notice", () => {
  expect(messages(code, cluster(kafka), { previous: cluster() })).toEqual([
    expect.stringContaining("any data that an earlier ensemble left in /var/lib/zookeeper"),
  ]);
  expect(messages(code, cluster(main), { previous: cluster() })).toEqual([]);
});

test.each<readonly [...Edit, directory: string]>([
  ["is renamed", [main, kafka], [main, kafka.replace("kafka", "events")], "/var/lib/zookeeper-kafka"],
  [
    "grows onto the nodes of another",
    [main, kafka.replace("1..3", "4..6")],
    [main, kafka.replace("z[1..3]", "z[4..6], z1, z2")],
    "/var/lib/zookeeper",
  ],
])("an additional instance that %s gets an empty directory, which is a warning", (_, before, after, directory) => {
  const given = { previous: cluster(...before) };
  expect(messages(code, cluster(...after), given)).toEqual([]);
  expect(help("state-moved", cluster(...after), given)).toContain(`set \`dataDir = "${directory}"\` again`);
});

test.each(["marathon", "chronos"])("a path of %s is only taken within its ensemble", (framework) => {
  const roles = [main, kafka, "masters on z[1..3] { zk = main/mesos }", qa];
  const owner = (path: string): string => `framework ${framework} as web on z[1..2] { zk = ${path} }`;
  const found = (path: string) =>
    messages(
      code,
      cluster(...roles, owner("main/new"), `framework ${framework} as batch on z[3..4] { zk = ${path} }`),
      {
        previous: cluster(...roles, owner("main/web")),
      },
    );
  expect(found("main/web")).toHaveLength(1);
  expect(found("kafka/web")).toEqual([]);
});

test("a new file under a glob is refused until it is allowed", async () => {
  const folder = temporaryFolder({ "cluster.mesos": cluster('include "roles/*.mesos"'), "roles/main.mesos": main });
  const run = () => mesosc(["compile", "cluster.mesos", "-o", "out"], { folder });
  await run();
  writeCluster(join(folder, "roles/kafka.mesos"), kafka);
  expect(await run()).toMatchObject({ exitCode: 1, messages: expect.stringContaining("a glob is sorted by name") });
  writeCluster(join(folder, "roles/kafka.mesos"), `# mesosc: allow ${code} moved by hand\n${kafka}`);
  // No rollout can exchange the data.
  expect(await run()).toMatchObject({ exitCode: 1, messages: expect.stringContaining("error[way-unsafe]") });
  const comments = [code, "way-unsafe"].map((each) => `# mesosc: allow ${each} moved by hand\n`).join("");
  writeCluster(join(folder, "roles/kafka.mesos"), comments + kafka);
  expect(await run()).toMatchObject({ exitCode: 0 });
});

test("the library's `write` rejects it", async () => {
  const folder = temporaryFolder({});
  const write = async (text: string) => (await compile({ source: { text }, folder })).write("out");
  await write(cluster(main));
  await expect(write(cluster(kafka, main))).rejects.toMatchObject({ problems: [{ code }] });
});
