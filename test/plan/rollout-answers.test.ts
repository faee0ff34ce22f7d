// What does the playbook do with the answers of its machines? Its Python runs here without Ansible.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { ansibleOutput } from "../../src/compiler/emit/ansible.ts";
import { ansibleFiles } from "../../src/compiler/workspace/builtin-targets.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import { ansibleProject } from "../../src/operations/plan/ansible-project.ts";
import type { CheckedCluster } from "../../src/compiler/model/cluster.ts";
import { planChange } from "../../src/operations/plan/plan.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
import { serviceLines } from "../../src/compiler/record/stored.ts";
import { analysisOf } from "../kit/analyse.ts";
import { temporaryFolder } from "../kit/folder.ts";
import { needsProgram, run } from "../kit/real.ts";

const plugins = join(import.meta.dirname, "../../targets/ansible/action_plugins");

interface Step {
  readonly text: string;
  readonly hosts: readonly string[];
}

interface Survey {
  readonly problem: string;
  readonly blocked: string;
  readonly steps: readonly Step[];
  readonly left: readonly string[];
}

let interpreter: string | undefined;

/** `python3` can be a script, such as that of pyenv, which takes as long as Python itself. */
function python(): string {
  return (interpreter ??= run("python3", ["-c", "import sys; print(sys.executable)"]).stdout.trim());
}

/** The result of an expression in Python, which has the playbook's modules, and these variables. */
function evaluate(expression: string, variables: object): unknown {
  const script = `import json, sys
sys.dont_write_bytecode = True
sys.path.insert(0, sys.argv[1])
from mesosc_rollout import machines, records, steps
globals().update(json.load(sys.stdin))
print(json.dumps(${expression}))`;
  const { stdout, stderr } = spawnSync(python(), ["-c", script, plugins], {
    input: JSON.stringify(variables),
    encoding: "utf8",
  });
  if (stderr !== "") throw new Error(stderr);
  return JSON.parse(stdout);
}

function call(name: string, ...values: readonly unknown[]): unknown {
  return evaluate(`${name}(*values)`, { values });
}

const ensemble = (nodes: string, more = ""): string => `cluster c { os = debian12 }
${nodes}
ensemble main on z* { ${more} } # mesosc: allow ensemble-even it is a test
`;
const three = "node z[1..3] at 10.0.0.[1..3]";

/** What a machine keeps of its service. */
function lineOf(cluster: string, node: string): string {
  const own = recordOf(analysisOf(cluster).cluster as CheckedCluster);
  const nodes = own.nodes.filter(({ name }) => name === node);
  return serviceLines({ ...own, nodes }, () => "").trim();
}

/** A compiled project, and what its machines would say. Without `before`, nobody knew what they had. */
async function project(before: string | undefined, after: string) {
  const folder = join(temporaryFolder({}, afterAll), "out");
  const analysis = analysisOf(after, { previous: before });
  if (analysis.checked === undefined) throw new Error(analysis.diagnostics.map(({ code }) => code.code).join());
  const former = before === undefined ? undefined : analysisOf(before).cluster;
  const record = former && recordOf(former);
  const known = record && { record, plan: planChange(record, analysis.checked, analysis) };
  const trees = generate(analysis.checked);
  const output = ansibleOutput(trees, ansibleProject(analysis.checked, ansibleFiles(), known));
  const write = (path: string, content: unknown): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), String(content));
  };
  for (const file of output.common ?? []) {
    if (file.kind === "file") write(file.path, file.content);
  }
  for (const tree of trees.nodes())
    for (const file of (await output.format(tree, String)).outputs)
      if (file.kind === "file" && /\/(records|former|look)$/.test(file.path)) write(file.path, file.content);
  const { inventory } = JSON.parse(readFileSync(join(folder, "plan.json"), "utf8")) as { readonly inventory: string };
  /** What a machine says that has the files of a cluster file. */
  const told = (cluster: string, node: string): string =>
    `inventory ${inventory}\nchanged zookeeper\nrecord zookeeper zookeeper c 12\ntold ${lineOf(cluster, node)}\nend`;
  const survey = (said: Readonly<Record<string, string>>, ...wishes: readonly string[]): Survey => {
    const expression =
      "steps.survey(said, records.places(said, folder), machines.belongings(said, folder), folder, *wishes)";
    return evaluate(expression, { said, folder, wishes }) as Survey;
  };
  return { folder, inventory, told, survey };
}

/** What is left to do. */
function todo({ problem, steps }: Survey): readonly string[] {
  return problem === ""
    ? steps.flatMap(({ text, hosts }) => (hosts.length > 0 ? `${text}: ${hosts.join()}` : []))
    : [problem];
}

const sameOf = (inventory: string): string =>
  `inventory ${inventory}\nsame zookeeper\nrecord zookeeper zookeeper c 12\nend`;

describe.skipIf(!needsProgram("python3"))("with a plan", () => {
  const [old, now] = [ensemble(three), ensemble(three, "maxClientCnxns = 99")];

  test("an interrupted rollout goes on where it was, and a second one changes nothing", async () => {
    const { told, survey, inventory } = await project(old, now);
    const [first, second] = [told(old, "z1"), told(old, "z2")];
    expect(todo(survey({ z1: first, z2: second, z3: told(old, "z3") }))).toEqual([
      expect.stringMatching(/^step 1 of 1: zookeeper: restart z\[1..3\] one at a time, .*: z1,z2,z3$/),
    ]);
    expect(todo(survey({ z1: first, z2: sameOf(inventory), z3: sameOf(inventory) }))).toEqual([
      expect.stringMatching(/: z1$/),
    ]);
    expect(todo(survey({ z1: sameOf(inventory), z2: sameOf(inventory), z3: sameOf(inventory) }))).toEqual([]);
  });

  test("nothing happens if somebody with another checkout was there", async () => {
    const { told, survey } = await project(old, now);
    const other = ensemble(three, "maxClientCnxns = 50");
    expect(todo(survey({ z1: told(other, "z1"), z2: told(old, "z2") }))).toEqual([
      expect.stringContaining("zookeeper on z1 has other settings than this playbook expects: maxClientCnxns. "),
    ]);
  });

  test("a file that somebody changed is corrected", async () => {
    const { told, survey, inventory } = await project(now, now);
    expect(todo(survey({ z1: told(now, "z1"), z2: sameOf(inventory), z3: sameOf(inventory) }))).toEqual([
      expect.stringMatching(/^zookeeper: restart z1, and wait .*: z1$/),
    ]);
  });

  test("two ensembles in one file don't take each other's servers for leftovers", async () => {
    const both = `cluster c { os = debian12 }\n${three}\nnode y[1..3] at 10.0.1.[1..3]\nensemble a on z*\nensemble b on y*\n`;
    const { survey, inventory } = await project(both, both);
    const nodes = ["z1", "z2", "z3", "y1", "y2", "y3"];
    expect(todo(survey(Object.fromEntries(nodes.map((node) => [node, sameOf(inventory)]))))).toEqual([]);
  });

  test("a service restarts without a change if somebody wants that", async () => {
    const { survey, inventory } = await project(now, now);
    const said = { z1: sameOf(inventory), z2: sameOf(inventory), z3: sameOf(inventory) };
    expect(todo(survey(said, "zookeeper"))).toEqual([expect.stringMatching(/: z1,z2,z3$/)]);
  });

  test.each([
    ["somebody stopped", "machine c 12 z1 10.0.0.1\nended zookeeper\n"],
    ["was on a machine that was installed anew", ""],
  ])("a server that %s joins as a new one", async (_, answer) => {
    const { folder, survey, told, inventory } = await project(old, now);
    const list = "machine c 12 z3 10.0.0.3\nend";
    const said = {
      z1: told(old, "z1").replace("end", list),
      z2: told(old, "z2").replace("end", list),
      z3: `inventory ${inventory}\nnew zookeeper\n${answer}end`,
    };
    expect(todo(survey(said))).toEqual([expect.stringMatching(/^zookeeper on z3 is not there any more. .*compile/)]);
    writeFileSync(`${folder}.deployed`, ["z1", "z2", "z3"].map((node) => lineOf(old, node)).join("\n"));
    call("records.refresh_copy", folder, said, []);
    expect(readFileSync(`${folder}.deployed`, "utf8")).not.toContain('"node":"z3"');
  });

  test("an account that a machine lacks blocks a change that is safe otherwise", async () => {
    const { survey, told } = await project(old, now);
    const said = { z1: told(old, "z1"), z2: told(old, "z2"), z3: told(old, "z3") };
    expect(survey(said).blocked).toBe("");
    const lacking = { ...said, z2: said.z2.replace(/end$/, "lacks chronos web\nend") };
    expect(survey(lacking).blocked).toBe("chronos runs tasks as web, an account that z2 doesn't have.");
  });

  test("a server that was imported, and not rolled out yet, has its data", async () => {
    const { survey, told, inventory } = await project(old, now);
    const list = "machine c 12 z3 10.0.0.3\nend";
    const said = { z1: told(old, "z1").replace("end", list), z2: told(old, "z2").replace("end", list) };
    const imported = `inventory ${inventory}\nnew zookeeper\n${list}`;
    expect(todo(survey({ ...said, z3: imported }))).toEqual([expect.stringMatching(/^step 1 of 1: .*: z1,z2,z3$/)]);
  });
});

describe.skipIf(!needsProgram("python3"))("without a plan", () => {
  const isNew = (inventory: string): string => `inventory ${inventory}\nnew zookeeper\nend`;

  test("new servers start together, or join those with the data", async () => {
    const { survey, inventory, told } = await project(undefined, ensemble(three));
    const none = isNew(inventory);
    expect(todo(survey({ z1: none, z2: none, z3: none }))).toEqual([
      expect.stringMatching(/^zookeeper: start z1, z2 and z3 together.*: z1,z2,z3$/),
    ]);
    const single = told(ensemble("node z1 at 10.0.0.1"), "z1");
    expect(todo(survey({ z1: single, z2: none, z3: none }))).toEqual([
      "zookeeper: restart z1; clients wait until the next step: z1",
      expect.stringMatching(/^zookeeper: start z2.*: z2$/),
      expect.stringMatching(/^zookeeper: start z3.*: z3$/),
    ]);
  });

  test("a change that needs more than a restart waits for a plan", async () => {
    const stores = 'ssl.quorum.keyStore.location = "/k"  ssl.quorum.trustStore.location = "/t"';
    const { survey, told } = await project(undefined, ensemble(three, `${stores}  sslQuorum = true`));
    const said = Object.fromEntries(["z1", "z2", "z3"].map((node) => [node, told(ensemble(three, stores), node)]));
    expect(todo(survey(said))).toEqual([expect.stringContaining("compile the cluster file again")]);
  });
});

describe.skipIf(!needsProgram("python3"))("nothing changes", () => {
  test("if no machine can be reached", async () => {
    const { survey } = await project(undefined, ensemble("node z1 at 10.0.0.1"));
    expect(todo(survey({}))).toEqual([]);
  });

  test.each([
    [
      "without root",
      () => "bash: you must be root",
      "Log in as root, or add --become. It said: bash: you must be root",
    ],
    ["with the machines of another cluster", () => "inventory other\nend", "z1 is also in another inventory"],
    [
      "while somebody else is at it",
      (inventory: string) => `inventory ${inventory}\nlocked 2026-12-21T12:00:00 bob@desk:1\nend`,
      "bob@desk:1 has been rolling out since 2026-12-21T12:00:00",
    ],
    [
      "if another cluster has the service",
      (inventory: string) => `inventory ${inventory}\nchanged zookeeper\nrecord zookeeper zookeeper other 34\nend`,
      "zookeeper on z1 belongs to cluster other, and cluster c needs it too",
    ],
  ])("%s", async (_, answer, problem) => {
    const { survey, inventory } = await project(undefined, ensemble("node z1 at 10.0.0.1"));
    expect(survey({ z1: answer(inventory) }).problem).toContain(problem);
  });

  test.each([
    ["other 34", "zookeeper on z3 belongs to cluster other, and cluster c needs it too"],
    ["c 34", "zookeeper on z3 belongs to another cluster c, and cluster c needs it too"],
  ])("if one of the machines belongs to %s, whatever the others say", async (owner, problem) => {
    const { survey, inventory } = await project(undefined, ensemble(three));
    const own = sameOf(inventory);
    expect(survey({ z1: own, z2: own, z3: own.replace("zookeeper c 12", `zookeeper ${owner}`) }).problem).toContain(
      problem,
    );
  });
});

describe.skipIf(!needsProgram("python3"))("nodes take a step", () => {
  const step = {
    service: "zookeeper",
    group: "main zookeeper",
    action: "restart",
    wait: "each",
    text: "restart",
    files: "",
    clients: "",
    hosts: ["a", "b", "c"],
    missing: [],
    isWhole: false,
    needs: { of: ["a", "b", "c"], count: 2 },
    serial: [1],
  };
  const turn = (states: object, more: object = {}, done: readonly unknown[] = [], before: readonly object[] = []) =>
    call("steps.turn", states, [...before, { ...step, ...more }], before.length, done) as {
      readonly problem: string;
      readonly waits: string;
      readonly hosts: readonly string[];
      readonly serial: readonly unknown[];
    };

  test("the leader last, broken ones first", () => {
    expect(turn({ a: "leading", b: "working", c: "starting" })).toMatchObject({ hosts: ["c", "b", "a"], serial: [1] });
  });

  test("together if it works nowhere", () => {
    expect(turn({ a: "starting", b: "stopped", c: "starting" })).toMatchObject({ problem: "", serial: ["100%"] });
  });

  test("only while enough others work, and all of them know each other", () => {
    expect(turn({ a: "leading", b: "working", c: "stopped" }, { hosts: ["a", "b"] }).problem).toBe(
      "zookeeper only works on a and b. Before it stops on a, 2 others have to work.",
    );
    expect(turn({ a: "leading", b: "sole", c: "working" }).problem).toContain("they don't run together");
    expect(turn({ a: "refused" }).problem).toContain("-e unchecked=zookeeper");
    expect(turn({ a: "leading", b: "working" }, { isWhole: true, missing: ["c"] }).problem).toContain(
      "c can't be reached",
    );
  });

  test("also if --limit leaves out the first of them", () => {
    const all = ["a", "b", "c"];
    expect(call("steps.asked", { ...step, asks: false }, all, ["a"])).toEqual(["b"]);
    expect(call("steps.asked", { ...step, asks: true, members: all }, all, ["a"])).toEqual(all);
  });

  test("after all others have taken the steps before it, and clients have changed", () => {
    const states = { a: "leading", b: "working", c: "working" };
    const earlier = { ...step, text: "first", hosts: ["a"] };
    const waits = "a didn't take an earlier step, so this one has to wait: first";
    expect(turn(states, {}, [[]], [earlier])).toMatchObject({ hosts: [], waits });
    const done = [["a"]];
    expect(turn(states, {}, done, [earlier])).toMatchObject({ hosts: ["b", "c", "a"], waits: "" });
    const clients = "clients can use both ports";
    expect(turn(states, {}, done, [{ ...earlier, clients }])).toMatchObject({
      hosts: [],
      waits: "Now clients can use both ports. Change them, and run this playbook again: it goes on from here.",
    });
  });
});

test.skipIf(!needsProgram("python3"))("the copy of what the machines have follows them", async () => {
  const [old, now] = [ensemble(three), ensemble(three, "maxClientCnxns = 99")];
  const { folder, told } = await project(old, now);
  /** What the copy has after a function of records.py. */
  const after = (name: string, ...values: readonly unknown[]): readonly string[] => {
    call(`records.${name}`, folder, ...values);
    const text = readFileSync(`${folder}.deployed`, "utf8");
    const found = text.split("\n").flatMap((line) => {
      if (line === "") return [];
      const { node, unreached, service } = JSON.parse(line) as {
        readonly node: string;
        readonly unreached?: string;
        readonly service: { readonly options: Readonly<Record<string, string>> };
      };
      return `${node} ${service.options["maxClientCnxns"] ?? "-"}${unreached === undefined ? "" : " unreached"}`;
    });
    return found.sort();
  };
  const said = { z1: told(old, "z1"), z2: told(old, "z2") };
  expect(after("refresh_copy", said, [])).toEqual(["z1 -", "z2 -"]);
  expect(after("update_copy", { z1: { zookeeper: "" } })).toEqual(["z1 99", "z2 -"]);
  expect(after("update_copy", { z2: { zookeeper: "" }, z3: { zookeeper: "" } })).toEqual(["z1 99", "z2 99", "z3 99"]);
  const left = { ...JSON.parse(told(old, "z3").split("told ")[1]?.split("\n")[0] ?? ""), address: "10.0.0.9" };
  writeFileSync(`${folder}.deployed`, `${JSON.stringify(left)}\n`);
  expect(after("refresh_copy", said, [])).toEqual(["z1 -", "z2 -", "z3 - unreached"]);
  expect(after("refresh_copy", said, [], "10.0.0.9")).toEqual(["z1 -", "z2 -"]);
  // A machine that left has no files in the project.
  writeFileSync(`${folder}.deployed`, `${JSON.stringify(left)}\n`);
  expect(after("update_copy", { "10.0.0.9": { zookeeper: "" } })).toEqual([]);
  // Another cluster can have services on these machines.
  const foreign = [["z2", "zookeeper"]];
  expect(after("refresh_copy", said, foreign)).toEqual(["z1 -"]);
});

test.skipIf(!needsProgram("python3"))("a lock is taken over only from a run of one's own that is over", () => {
  const own = String(call("machines.rollout_id")).replace(/:\d+$/, "");
  const isStale = (who: string): unknown => call("machines.has_stale_lock", `locked 2026-12-21T12:00:00 ${who}\nend`);
  // No process has such a number.
  expect(isStale(`${own}:99999999`)).toBe(true);
  expect(isStale("bob@desk:99999999")).toBe(false);
  expect(call("machines.has_stale_lock", "end")).toBe(false);
});
