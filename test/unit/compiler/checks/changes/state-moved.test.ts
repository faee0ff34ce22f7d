// Changes after which a service can't find its state.
import { expect, test } from "vitest";
import { executorPlan } from "../../../../../src/operations/deploy/plan-file.ts";
import { messages, testMarks } from "../../../../helpers/findings.ts";
import { planBetween } from "../../../../helpers/plan.ts";

const code = "state-moved";
const cluster = (ensemble = "", rest = "") => `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] ${ensemble}
masters on m[1..3]
${rest}`;

test("a different spelling of the same directory is not a move", () => {
  const previous = cluster('{ dataDir = "/data" }');
  expect(messages(code, cluster('{ dataDir = "/data/" }'), { previous })).toEqual([]);
});

test("transaction logs are in `dataDir` by default, and move separately", () => {
  const previous = cluster('{ dataDir = "/data" }');
  expect(messages(code, cluster('{ dataDir = "/data"  dataLogDir = "/data" }'), { previous })).toEqual([]);
  const apart = cluster('{ dataDir = "/data"  dataLogDir = "/logs" }');
  expect(messages(code, apart, { previous })).toEqual([
    "`version-2/log.*` of ensemble main on m1, m2 and m3 must be moved from /data; `mesosc apply` does that",
  ]);
  expect(messages(code, previous, { previous: apart })).toEqual([
    "`version-2/log.*` of ensemble main on m1, m2 and m3 must be moved from /logs; `mesosc apply` does that",
  ]);
  const swapped = cluster('{ dataDir = "/logs"  dataLogDir = "/data" }');
  expect(messages(code, swapped, { previous: apart })).toEqual([
    "the state of ensemble main on m1, m2 and m3 must be moved from /data; `mesosc apply` does that",
    "`version-2/log.*` of ensemble main on m1, m2 and m3 must be moved from /logs; `mesosc apply` does that",
  ]);
});

test("the plan moves only the data whose location changes", () => {
  const kindsOf = (before: string, after: string) => planBetween(before, after).changes.map(({ kind }) => kind);
  const [together, apart] = [cluster('{ dataDir = "/data" }'), cluster('{ dataDir = "/data"  dataLogDir = "/logs" }')];
  const named = cluster('{ dataDir = "/data"  dataLogDir = "/data" }');
  expect(new Set(kindsOf(together, named))).toEqual(new Set(["changed"]));
  expect(new Set(kindsOf(together, apart))).toEqual(new Set(["stateless"]));
  expect(new Set(kindsOf(apart, together))).toEqual(new Set(["stateless"]));
});

test("a move is a manual action, and blocks the plan only if the rollout can't move the data", () => {
  const moved = planBetween(cluster(), cluster('{ dataDir = "/data" }'));
  expect(moved.decisions.map((each) => each.code)).toMatchObject([{ code, severity: "warning" }]);
  expect(executorPlan([], moved).problems).toEqual([]);
  const agent = planBetween(cluster("", "agents on m1"), cluster("", 'agents on m1 { work_dir = "/data" }'));
  expect(executorPlan([], agent).problems).toHaveLength(1);
});

testMarks(
  code,
  {
    "a renamed framework, whose path in ZooKeeper follows from its name": cluster(
      "",
      `framework marathon as web on m[1..2]
^^^^^^^^^^^^^^^^^^^^^^^^^ was /marathon
`,
    ),
  },
  { previous: cluster("", "framework marathon on m[1..2]\n") },
);

test("adding a ZooKeeper server doesn't move a framework's state", () => {
  const framework = "framework marathon on m[1..2]\n";
  const previous = cluster("", framework).replace("main on m[1..3]", "main on m1");
  expect(messages(code, cluster("", framework), { previous })).toEqual([]);
});

test("a move is detected if a different packaging renames the service", () => {
  const agents = (block: string) => cluster("", `node a1 at 10.0.1.1\nagents on a1 ${block}\n`);
  const previous = agents("{ version = 1.9.0  packaging = mesosphere }");
  expect(messages(code, agents("{ version = 1.9.0  packaging = tarball }"), { previous })).toEqual([]);
  expect(messages(code, agents('{ version = 1.9.0  packaging = tarball  work_dir = "/srv" }'), { previous })).toEqual([
    "agents start without state on a1: the state is still in /var/lib/mesos",
  ]);
});

test("a new instance of a daemon has no state to move", () => {
  const first = "node a1 at 10.0.1.1\nagents on a1\n";
  const second = 'agents preprod on a1 { port = 5052  work_dir = "/srv/preprod" }\n';
  expect(messages(code, cluster("", first + second), { previous: cluster("", first) })).toEqual([]);
  expect(messages(code, cluster("", second + first), { previous: cluster("", first + second) })).toEqual([]);
});

test("an ensemble whose servers are all replaced has none with the data", () => {
  const moved = cluster().replace("10.0.0.", "10.1.0.");
  expect(messages("way-unsafe", moved, { previous: cluster() })).toContain(
    "zookeeper: none of the 3 voters that have the data would remain",
  );
});
