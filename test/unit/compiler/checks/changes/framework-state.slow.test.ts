// State in ZooKeeper is identified by its ensemble and its path, and belongs to a role on whichever nodes.
import { describe, expect, test } from "vitest";
import { snapshot, snapshotDiff } from "../../../../helpers/library.ts";
import { blockingDecisions } from "../../../../../src/operations/plan/plan.ts";
import type { Cluster } from "../../../../../src/compiler/model/cluster.ts";
import { recordOf } from "../../../../../src/compiler/record/record-of.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { help, messages } from "../../../../helpers/findings.ts";
import { planBetween } from "../../../../helpers/plan.ts";

const code = "state-moved";
const cluster = (roles: readonly string[]): string =>
  `cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0  marathon = 1.9.109 } }
node z[1..9] at 10.0.0.[1..9]
${roles.join("\n")}\n`;
const main = "ensemble main on z[1..3]";
const other = "ensemble other on z[4..6]";
const external = (name: string, hosts: readonly string[], more = ""): string =>
  `ensemble ${name} { servers = ${JSON.stringify(hosts.map((host) => `${host}:2181`))} ${more} }`;
const [first, second] = [
  ["10.9.0.1", "10.9.0.2", "10.9.0.3"],
  ["10.8.0.1", "10.8.0.2", "10.8.0.3"],
];
const masters = (ensemble = "main"): string => `masters on z[1..3] { zk = ${ensemble}/mesos }`;

type Edit = readonly [title: string, before: readonly string[], after: readonly string[]];

describe.each(["marathon", "chronos"])("%s", (daemon) => {
  const framework = (on = "z[1..2]", settings = "", name = ""): string => {
    const path = daemon === "chronos" && name === "" && settings === "" ? 'zk_path = "/chronos"' : "";
    const user = daemon === "chronos" ? "chronos.user = root" : "mesos_user = root";
    return `framework ${daemon} ${name && `as ${name}`} on ${on} { packaging = tarball  ${user}  jvm { home = "/opt/java" } ${path}${settings} }`;
  };
  const usual = [main, masters(), framework()];

  const losses: readonly Edit[] = [
    ["follows the masters to another ensemble", [other, ...usual], [main, other, masters("other"), framework()]],
    ["moves to another ensemble", usual, [main, other, masters(), framework("z[1..2]", `zk = other/${daemon}`)]],
    ["moves to a new ensemble, which replaces the old one", usual, [external("x", first), masters("x"), framework()]],
    [
      "keeps the name of an external ensemble, whose servers get another name",
      [external("x", first), masters("x"), framework()],
      [external("x", second), external("old", first), masters("x"), framework()],
    ],
    ["moves to an external ensemble with the same name", usual, [external("main", first), masters(), framework()]],
    ["moves to a managed ensemble with the same name", [external("main", first), masters(), framework()], usual],
    [
      "follows a server that joins another ensemble",
      usual,
      ["ensemble main on z1, z2, z7 { ids = { z7: 3 } }", "ensemble other on z[3..5]", masters("other"), framework()],
    ],
    ["changes its nodes and its name", usual, [main, masters(), framework("z[7..8]", "", "prod")]],
    ["changes its nodes and its path", usual, [main, masters(), framework("z[7..8]", "zk = main/apps")]],
    ["changes its nodes and its ensemble", usual, [main, other, masters("other"), framework("z[7..8]")]],
  ];

  test.each(losses)("loses its state if it %s", async (_, before, after) => {
    expect(messages(code, cluster(after), { previous: cluster(before) })).toEqual([
      expect.stringMatching(/^framework \w+ starts without state on z\d and z\d: the state is still in \//),
    ]);
    const saved = await snapshot({ source: { text: cluster(before) } });
    expect(await snapshotDiff({ source: { text: cluster(after) } }, saved)).toContain(`error[${code}]`);
  });

  const alias = external("lb", ["zk.example.com"], "alias_of = main");
  const secure = (on: string): string => framework(on, "", "secure");
  const harmless: readonly Edit[] = [
    ["its ensemble grows", usual, ["ensemble main on z[1..5]", masters(), framework()]],
    ["the client port changes", usual, [`${main} { clientPort = 2182 }`, masters(), framework()]],
    ["its ensemble is renamed", usual, ["ensemble core on z[1..3]", masters("core"), framework()]],
    ["it starts to use an alias", usual, [main, alias, masters("lb"), framework()]],
    ["it stops using an alias", [main, alias, masters("lb"), framework()], [alias, ...usual]],
    [
      "its ensemble becomes external",
      usual,
      [external("x", ["10.0.0.1", "10.0.0.2", "10.0.0.3"]), masters("x"), framework()],
    ],
    [
      "an external ensemble keeps one server",
      [external("x", first), masters("x"), framework()],
      [external("y", ["10.9.0.3", "10.8.0.1", "10.8.0.2"]), masters("y"), framework()],
    ],
    [
      "its earlier external servers become an alias",
      [external("x", first), masters("x"), framework()],
      [external("x", second), external("old", first, "alias_of = x"), masters("x"), framework()],
    ],
    [
      "it stays behind when the masters move",
      [other, ...usual],
      [main, other, masters("other"), framework("z[1..2]", `zk = main/${daemon}`)],
    ],
    ["it changes its nodes", usual, [main, masters(), framework("z[7..8]")]],
    [
      "it changes its nodes and its name, but not its path",
      usual,
      [main, masters(), framework("z[7..8]", `zk = main/${daemon}`, "prod")],
    ],
    ["it is removed", usual, [main, masters()]],
    ["a second one takes over its nodes", [...usual, secure("z3")], [main, masters(), secure("z[1..3]")]],
    ["a new one takes over one of its nodes", usual, [main, masters(), framework("z2"), secure("z1")]],
  ];

  test.each(harmless)("is quiet if %s", async (_, before, after) => {
    for (const each of [code, "service-reassigned"])
      expect(messages(each, cluster(after), { previous: cluster(before) })).toEqual([]);
    const saved = await snapshot({ source: { text: cluster(before) } });
    expect(await snapshotDiff({ source: { text: cluster(after) } }, saved)).not.toMatch(
      /\[(state-moved|service-reassigned)\]/,
    );
  });

  test.each<Edit>([
    ["all servers are replaced", usual, ["ensemble main on z[4..6]", masters(), framework()]],
    ["its alias is removed", [main, alias, masters("lb"), framework("z[1..2]", `zk = lb/${daemon}`)], usual],
  ])("keeps its ensemble by name if %s", (_, before, after) => {
    expect(messages(code, cluster(after), { previous: cluster(before) })).toEqual([]);
  });

  test.each(["x", "y"])("may lose its state if all external servers are replaced by those of %s", async (name) => {
    const before = cluster([external("x", first), masters("x"), framework()]);
    const text = cluster([external(name, second), masters(name), framework()]);
    const message = `all servers of ensemble ${name} are replaced, which can leave the state of the masters and framework ${daemon} behind`;
    expect(messages(code, text, { previous: before })).toEqual([message]);
    expect(await snapshotDiff({ source: { text } }, await snapshot({ source: { text: before } }))).toContain(message);
  });

  test("stops before it restarts, and the masters restart together, once a comment accepts the new external servers", () => {
    const allowed = `# mesosc: allow state-moved the same ensemble\n${external("x", second)}`;
    const roles = (ensemble: string): string => cluster([ensemble, masters("x"), framework()]);
    const plan = planBetween(roles(external("x", first)), roles(allowed));
    expect(plan.decisions.map((each) => each.code.code)).toEqual(["order-required", "order-required"]);
    expect(plan.strategies.get("masters mesos-master")?.splitsGroup).toBe(true);
    expect(plan.steps.filter(({ service }) => service === daemon).map(({ action }) => action)).toEqual([
      "pause",
      "restart",
    ]);
  });

  test("loses its state if its host is replaced while its path changes", () => {
    const previous = cluster([main, masters(), framework("z9")]);
    const replaced = (settings: string): string =>
      cluster([main, masters(), framework("z9", settings)]).replace("0.0.[1..9]", "0.0.[1..8,19]");
    expect(messages(code, replaced("zk = main/apps"), { previous })).toHaveLength(1);
    expect(messages(code, replaced(""), { previous })).toEqual([]);
  });

  test("is quiet if it had a server on localhost, as an imported one can", () => {
    const local = cluster([main, masters(), framework("z[1..2]", `zk = "zk://localhost:2181/${daemon}"`)]);
    const previousRecord = recordOf(analysisOf(local).cluster as Cluster);
    expect(messages(code, cluster(usual), { previousRecord })).toEqual([]);
  });

  test("is advised to stay in its ensemble", () => {
    expect(help(code, cluster([main, other, masters("other"), framework()]), { previous: cluster(usual) })).toContain(
      `set \`zk = main/${daemon}\` in framework ${daemon}`,
    );
  });
});

test("the advice for a renamed Marathon is the setting that keeps its state", () => {
  const roles = (rest: string): string => cluster([main, masters(), `framework marathon ${rest}`]);
  const given = { previous: roles("on z[1..2]") };
  expect(help(code, roles("as web on z[1..2]"), given)).toContain("set `zk = main/marathon` in framework web");
  expect(messages(code, roles("as web on z[1..2] { zk = main/marathon }"), given)).toEqual([]);
});

test("the advice for the Chronos package, which follows the masters, resolves the warning", () => {
  const roles = (ensemble: string, settings = ""): string =>
    cluster([
      main,
      other,
      masters(ensemble),
      `framework chronos on z[1..2] { zk_path = "/chronos"  jvm { home = "/opt/java" } ${settings} }`,
    ]);
  const given = { previous: roles("main") };
  expect(help(code, roles("other"), given)).toContain("`zk = main/chronos` and `packaging = tarball`");
  const advised = roles("other", "zk = main/chronos  packaging = tarball");
  expect([code, "file-clash"].flatMap((each) => messages(each, advised, given))).toEqual([]);
});

test("a framework on new nodes is still compared with its earlier settings", () => {
  const marathon = (on: string, role: string): string =>
    cluster([main, masters(), `framework marathon on ${on} { mesos_role = ${role} }`]);
  expect(messages("state-invalidated", marathon("z[7..8]", "web"), { previous: marathon("z[1..2]", "apps") })).toEqual([
    expect.stringContaining("changes `mesos_role`"),
  ]);
});

describe("the plan", () => {
  const marathon = "framework marathon on z[1..2] { zk = main/marathon }";
  const splitsMasters = (after: readonly string[]): boolean | undefined =>
    planBetween(cluster([main, other, masters(), marathon]), cluster(after)).strategies.get("masters mesos-master")
      ?.splitsGroup;

  test("restarts the masters together only if they get another ensemble", () => {
    expect(splitsMasters([main, other, masters("other"), marathon])).toBe(true);
    expect(splitsMasters(["ensemble main on z1, z2, z3, z7, z8", other, masters(), marathon])).toBe(false);
    expect(splitsMasters([`${main} { clientPort = 2182 }`, other, masters(), marathon])).toBe(false);
  });

  test("blocks a framework that loses its state, and doesn't say that the masters beside it do", () => {
    const roles = (ensemble: string) => cluster([main, other, masters(ensemble), "framework marathon on z[1..2]"]);
    const plan = planBetween(roles("main"), roles("other"));
    expect(blockingDecisions(plan).map((each) => each.code.code)).toEqual([code]);
    expect(plan.changes.filter(({ kind }) => kind === "stateless").map(({ service }) => service.name)).toEqual([
      "marathon",
      "marathon",
    ]);
  });

  test("lets a second Marathon take over a node, and advises migrating the first one's apps", () => {
    const secure = (on: string): string => `framework marathon as secure on ${on}`;
    const before = cluster([main, masters(), "framework marathon on z1", secure("z3")]);
    const plan = planBetween(before, cluster([main, masters(), secure("z[1,3]")]));
    expect(plan.decisions.map((each) => each.code.code)).toEqual(["data-abandoned"]);
    expect(plan.outside.map(({ text }) => text)).toEqual([expect.stringContaining("migrate its apps first")]);
  });
});
