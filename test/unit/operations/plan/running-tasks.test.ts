// What a plan reports and passes to the playbook about running tasks: interrupted services, deadlines and drains.
import { describe, expect, test } from "vitest";
import { limitsOf } from "../../../../src/compiler/model/service-settings.ts";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { executorPlan, type ExecutorPlan } from "../../../../src/operations/deploy/plan-file.ts";
import { mayDisconnect } from "../../../../src/operations/deploy/task-protection.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { serviceGroups } from "../../../../src/operations/deploy/service-groups.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

type Parts = Partial<Record<"mesos" | "servers" | "zk" | "masters" | "on" | "agents" | "marathon" | "chronos", string>>;

const cluster = (parts: Parts = {}): string => `cluster c {
  os = debian12  cgroups = v1
  versions { mesos = ${parts.mesos ?? "1.11.0"}  marathon = 1.4.13  chronos = 2.4.0 }
}
node m[1..3] at 10.0.0.[1..3]
node z[1..2] at 10.0.0.[4..5]
node a[1..3] at 10.0.1.[1..3]
ensemble main on ${parts.servers ?? "m*"} { ${parts.zk ?? ""} }
masters on m* { ${parts.masters ?? ""} }
agents on ${parts.on ?? "a*"} { ${parts.agents ?? ""} }
framework marathon on m[1..2] { ${parts.marathon ?? ""} }
framework chronos on m[1..2] { zk_path = "/chronos"  ${parts.chronos ?? ""} }
`;

function forPlaybook(before: Parts | undefined, after: Parts): ExecutorPlan {
  const { checked } = analysisOf(cluster(after));
  if (checked === undefined) throw new Error("the cluster has errors");
  return executorPlan(serviceGroups(checked), before && planBetween(cluster(before), cluster(after)));
}

const groupIn = ({ groups }: ExecutorPlan, service: string) => groups.find((each) => each.service === service);

describe("a step names the services that it interrupts", () => {
  test.each<[string, Parts, Parts, readonly string[] | undefined]>([
    ["ZooKeeper", {}, { zk: "maxClientCnxns = 99" }, ["marathon", "chronos"]],
    ["the masters", {}, { masters: "offer_timeout = 1min" }, ["marathon"]],
    ["the agents", {}, { agents: "gc_delay = 1d" }, undefined],
    ["a framework", {}, { marathon: "max_instances_per_offer = 3" }, undefined],
    [
      "the agents of a framework without checkpoints",
      { marathon: "checkpoint = false" },
      { marathon: "checkpoint = false", agents: "gc_delay = 1d" },
      ["marathon"],
    ],
  ])("%s", (_, before, after, services) => {
    const { steps } = planJson(planBetween(cluster(before), cluster(after)));
    expect(steps.map(({ interrupts }) => interrupts)).toEqual([services]);
  });

  test("with the reason, even if the operator requests the restart", () => {
    const reason = "; this interrupts marathon (it exits when its ZooKeeper connection drops) and chronos (";
    const after = { zk: "maxClientCnxns = 99" };
    expect(printPlan(planBetween(cluster(), cluster(after)), "text")).toContain(reason);
    expect(groupIn(forPlaybook({}, {}), "zookeeper")?.inAdvance["0 0"]?.[0]?.text).toContain(reason);
  });

  test("as a possibility, if only the leader's restart does so and the step spares some masters", () => {
    const steps = stepsBetween(cluster(), cluster({ masters: "on m3 { offer_timeout = 1min }" }));
    expect(steps).toContain("; this may interrupt marathon (");
  });

  test("by role, if two have the same service", () => {
    const batch = "\nnode b1 at 10.9.0.1\nframework marathon as batch on b1 { framework_name = batch }\n";
    const steps = stepsBetween(cluster() + batch, cluster({ masters: "offer_timeout = 1min" }) + batch);
    expect(steps).toMatch(/interrupts marathon \(.* and batch \(/);
  });

  test("but not a framework that is only added", () => {
    const before = cluster().replace(/framework marathon.*/, "");
    expect(stepsBetween(before, cluster({ masters: "offer_timeout = 1min" }))).not.toContain("interrupts");
  });
});

test("frameworks, which exit on purpose, restart after five seconds", () => {
  const delays = (parts: Parts): unknown =>
    analysisOf(cluster(parts)).checked?.frameworks.flatMap(({ members }) =>
      members.slice(0, 1).map((member) => limitsOf(member).restartDelaySeconds),
    );
  expect(delays({})).toEqual([5, 5]);
  expect(delays({ marathon: "service { restart_delay = 7s }" })).toEqual([7, 5]);
});

describe("a deadline is half of the shortest timeout, deployed or new", () => {
  test.each<[Parts | undefined, Parts, number, number]>([
    [undefined, {}, 37, 300],
    [undefined, { masters: "agent_ping_timeout = 10s  max_agent_ping_timeouts = 4" }, 20, 300],
    [{ masters: "agent_ping_timeout = 6s" }, {}, 15, 300],
    [{}, { masters: "agent_ping_timeout = 1min" }, 37, 300],
    [undefined, { agents: "recovery_timeout = 50s" }, 25, 25],
  ])("agents: %j to %j", (before, after, silentDeadline, deadline) => {
    expect(groupIn(forPlaybook(before, after), "mesos-slave")).toMatchObject({ silentDeadline, deadline });
  });

  test("and agents get their backoff in addition, to register", () => {
    const plan = forPlaybook(undefined, { agents: "registration_backoff_factor = 1min" });
    expect(groupIn(plan, "mesos-slave")).toMatchObject({ silentDeadline: 37, backoff: 61 });
  });

  test("frameworks", () => {
    const plan = forPlaybook({}, { marathon: "failover_timeout = 2min" });
    expect(groupIn(plan, "marathon")).toMatchObject({ deadline: 60, registersAs: "marathon" });
    expect(groupIn(plan, "chronos")).toMatchObject({ deadline: 302_400, registersAs: "chronos*" });
  });
});

describe("a timeout that a restart would exceed", () => {
  const short = { chronos: "failover_timeout = 5s" };
  const problem = "chronos: its tasks are killed if it is down for 5 s (";

  test.each<[string, Parts, boolean]>([
    ["its own restart", { chronos: `${short.chronos}  disable_after_failures = 3` }, true],
    ["the restart that raises it", {}, true],
    ["a restart of ZooKeeper", { ...short, zk: "maxClientCnxns = 99" }, true],
    ["a restart of the masters", { ...short, masters: "offer_timeout = 1min" }, false],
    ["a restart of another framework", { ...short, marathon: "max_instances_per_offer = 3" }, false],
  ])("and %s", (_, after, isBlocked) => {
    expect(forPlaybook(short, after).problems).toEqual(isBlocked ? [expect.stringContaining(problem)] : []);
  });

  test("is the deployed one if the change raises it", () => {
    const plan = planBetween(cluster(short), cluster());
    expect(printPlan(plan, "text")).toContain("restart, which can kill tasks");
    expect(stepsBetween(cluster(short), cluster())).toMatch(
      /\(the deployed `failover_timeout`\).*: roll out the new value/,
    );
  });

  test("blocks restarts that the plan doesn't have", () => {
    const blocked = forPlaybook(undefined, short).groups.filter(({ restartProblems }) => restartProblems.length > 0);
    expect(blocked.map(({ service }) => service)).toEqual(["zookeeper", "chronos"]);
  });
});

test.each<[string, Parts, string]>([
  ["removed", { on: "a[1..2]" }, "stop"],
  ["replaced", { agents: 'on a3 { work_dir = "/srv/mesos" }' }, "replace"],
])("an agent that is %s is drained, by its deployed ID", (_, after, action) => {
  expect(forPlaybook({}, after).steps).toMatchObject([
    { action, drains: true, identityFiles: { a3: "/var/lib/mesos/meta/slaves/latest" } },
  ]);
});

test.each([
  ["in the same role", cluster({ on: "z*" })],
  ["in another role", cluster({ on: "z*" }).replace("agents on", "agents next on")],
])("new agents %s start before the old ones are drained", (_, after) => {
  const { steps } = planBetween(cluster(), after);
  expect(steps.map(({ action, nodes }) => `${action} ${nodes.join()}`)).toEqual(["start z1,z2", "stop a1,a2,a3"]);
});

test("M3s registers with a prefix", () => {
  const { checked } = analysisOf(
    `${cluster()}framework m3s on z1 { FRAMEWORK_NAME = prod  MESOS_MASTER = "10.0.0.1:5050"  K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset }`,
  );
  const groups = checked === undefined ? [] : executorPlan(serviceGroups(checked), undefined).groups;
  expect(groups.map(({ registersAs }) => registersAs)).toContain("m3sprod");
});

const tls = `environment {
  LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"
}`;

test.each<[string, Parts | undefined, Parts, boolean]>([
  ["a setting", {}, { masters: "offer_timeout = 1min" }, false],
  ["more ZooKeeper servers", {}, { servers: "m*, z*" }, false],
  ["another client port", {}, { zk: "clientPort = 2182" }, true],
  ["TLS", {}, { masters: tls, agents: tls, marathon: tls, chronos: tls }, true],
  ["an unknown deployed state", undefined, {}, true],
])("agents and frameworks may be disconnected between steps: %s", (_, before, after, expected) => {
  expect(forPlaybook(before, after).mayDisconnect).toBe(expected);
});

test.each([
  ["the same", "old-password", false],
  ["new", "new-password", true],
])("agents may be disconnected if ZooKeeper servers are added with %s credentials", (_, password, expected) => {
  const source = (servers: string, secret: string): string => `cluster c { os = debian12 }
node a1 at 10.0.1.1
agents on a1 { master = "zk://mesos:${secret}@${servers}/mesos" }
`;
  const plan = planBetween(source("z1:2181", "old-password"), source("z1:2181,z2:2181,z3:2181", password));
  expect(plan.changes).toHaveLength(1);
  expect(mayDisconnect(plan)).toBe(expected);
});
