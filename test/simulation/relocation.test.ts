// When the tasks of a drained agent count as replaced, and what later runs do if they don't.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { executorResult } from "./executor.ts";

const cluster = (agents = ""): string => `cluster c { os = debian12  firewall = none  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
node a[1..3] at 10.0.1.[1..3]
ensemble main on m*
masters on m*
agents on a* { ${agents} }
`;
const nodes = Object.fromEntries(
  [1, 2, 3].flatMap((id) => [
    [`m${id}`, `10.0.0.${id}`],
    [`a${id}`, `10.0.1.${id}`],
  ]),
) as object;
const replacement = cluster('attributes = "rack:a" # mesosc: allow identity-changed they are replaced\n');
const crashing = { frameworks: { replacements_last: false } };
const full = { frameworks: { replaces_tasks: false } };
const repaired = { frameworks: { replacements_last: true } };
const accepted = { variables: { mesosc_ignore_lost_tasks: true } };

/** Plays the events of table.py on the deployed cluster. Each result has the exit status, and the number of drains. */
async function play(...cases: readonly (readonly object[])[]): Promise<string[][]> {
  const results = await simulate<{ status: number; drains: number }[][]>({
    do: "run_cases",
    folder: temporaryFolder(),
    nodes,
    cases: cases.map((events) => [{ source: cluster() }, ...events]),
  });
  return results.map((runs) => runs.slice(1).map(({ status, drains }) => `exit ${status}, ${drains} drained`));
}

describe.skipIf(lacks("python3"))("after replacements have crashed", () => {
  test.each([
    ["the playbook", { source: replacement }],
    ["apply", { source: replacement, isApply: true }],
    ["restart --reboot", { maintain: "restart a1 a2 a3 --reboot" }],
  ])("%s only continues when they are back, or their loss is accepted", async (_, run) => {
    const [first, colleague] = [
      { ...run, ...crashing },
      { source: cluster(), ...run, by: "bob", stateOf: "alice" },
    ];
    expect(await play([first, colleague, { ...run, ...repaired }], [first, { ...run, ...accepted }])).toEqual([
      ["exit 2, 1 drained", "exit 2, 0 drained", "exit 0, 2 drained"],
      ["exit 2, 1 drained", "exit 0, 2 drained"],
    ]);
  });

  test("stop and other commands refuse too, also without the master that verified the drain", async () => {
    const first = { maintain: "stop a1 a2", ...crashing };
    const withoutM1 = { hosts: { m1: { has_ssh: false } } };
    const runs = [
      first,
      { maintain: "stop a1 a2" },
      { maintain: "restart a3 --reboot", ...withoutM1, after: 30 * 86_400 },
      { maintain: "stop a2", ...accepted },
    ];
    expect(await play(runs)).toEqual([
      ["exit 2, 1 drained", "exit 2, 0 drained", "exit 2, 0 drained", "exit 0, 1 drained"],
    ]);
  });

  test("all agents can still be removed", async () => {
    const removal = { source: cluster().replace(/^(node a|agents).*\n/gm, ""), variables: { mesosc_unsafe: true } };
    expect(await play([{ maintain: "stop a1 a2", ...crashing }, removal])).toEqual([
      ["exit 2, 1 drained", expect.stringContaining("exit 0")],
    ]);
  });

  test("the last drain fails too, and a task that can't move only protects its app for some days", async () => {
    const next = { maintain: "stop a2" };
    expect(
      await play(
        [{ maintain: "restart a1 --reboot", ...crashing }],
        [{ maintain: "stop a1", ...full }, next, { ...next, after: 7 * 86_400 }],
      ),
    ).toEqual([["exit 2, 1 drained"], ["exit 0, 1 drained", "exit 2, 0 drained", "exit 0, 1 drained"]]);
  });
});

/** The agent A is drained at second 100. `before` and `after` return the tasks at a time, from `task(ID, NAME, AGENT)`. */
const drain = `
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.steps import relocation
from mesosc_rollout.facts.marathon import parse_apps
from mesosc_rollout.facts.master_state import parse_master_state
from mesosc_rollout.base.options import Options
from mesosc_rollout.cluster.cluster import Cluster
from mesosc_rollout.work.notes import Notes
from mesosc_rollout.work.progress import Progress
clock = Fake()
def sleep(seconds):
    clock.now += seconds
def task(id, name, agent, state="RUNNING", at=0, results=None, **status):
    own = {"results": [passed] if results is None else results, **({"health_check": {}} if status.pop("checked", 0) else {})}
    return {"id": str(id), "name": name, "slave_id": agent, "state": f"TASK_{state}", "statuses": [{"timestamp": at, **status}], **own}
def master_state(*_):
    tasks = (case.after if clock.is_drained else case.before)(clock.now)
    running = [each["slave_id"] for each in tasks if each["state"] == "TASK_RUNNING"]
    agents = {"slaves": [{"id": id, "TASK_RUNNING": running.count(id), "active": id != "A" or not clock.is_drained} for id in "AB"]}
    metrics = {"master/tasks_running": len(running), "master/slaves_active": 2, "master/frameworks_active": 1}
    listed = {"frameworks": [{"name": case.framework, "tasks": [each for each in tasks if each["name"] != "secret"]}]}
    pages = {"metrics": metrics, "agents": agents, "frameworks": agents, "tasks": listed}
    return parse_master_state([f"clock {int(clock.now)}", *(f"page {name} {json.dumps(page)}" for name, page in pages.items()), "end"], clock.now)
def apps(_):
    if clock.is_drained and isinstance(case.answer, int):
        return parse_apps([f"HTTP/1.1 {case.answer} No"], [])
    tasks = (case.after if clock.is_drained else case.before)(clock.now)
    own = [{**each, "slaveId": each["slave_id"], "startedAt": "2", "healthCheckResults": each["results"]} for each in tasks]
    app = {"id": "/web", "instances": 9, "healthChecks": [{}], "tasks": own, **(case.answer if clock.is_drained else {})}
    body = json.dumps({"apps": [app] if app["id"] else []})
    chunked = ["HTTP/1.1 200 OK", "Transfer-Encoding: chunked", "", "9", body[:9], "ff", body[9:], "0", ""]
    return parse_apps(chunked, ["HTTP/1.1 404 Not Found"])
passed, failed, stale = {"alive": True, "lastSuccess": "3"}, {"alive": False, "lastFailure": "3"}, {"alive": True, "lastSuccess": "1"}
marathon = Fake(service="marathon", is_agents=False, framework_name="marathon", members="m")
def plan():
    groups = [Fake(service="agent", is_agents=True, members="ab"), *[marathon] * (case.answer is not None)]
    return Fake(groups=groups, masters=Fake(members="", service="m"), sync_seconds=0)
def outcome():
    clock.now, clock.is_drained = 100, False
    cluster, notes = Cluster(Fake(plan=plan()), Options(lambda _: None)), Notes()
    progress = Progress(Fake(steps=[Fake(drains=True, hosts="b")]))
    host = Fake(name="m", master_state=master_state, apps=apps, run_locked=lambda _: None, checked=lambda *_: None, events=Fake(show=lambda _: None))
    host.plan, host.options, host.clock = cluster.plan, cluster.options, Fake(now=lambda: clock.now, sleep=sleep)
    def before_drain(name):
        batch = Fake(cluster=cluster, progress=progress, index=0, hosts=name, identities=lambda: {name: name.upper()})
        relocation.before_drain(host, [host], batch, notes)
    try:
        for _ in range(case.batches):
            clock.is_drained = False
            before_drain("a")
            clock.is_drained = True
            before_drain(case.resumes) if case.resumes else relocation.after_drains(host, [host], cluster, progress, notes, 0)
    except RolloutError as error:
        return str(error).split(": ", 1)[1].split(". ")[0]
    return " ".join([f"passed after {clock.now - 100:.0f} s", *(each for each in sorted(notes.warnings) if each.startswith(case.warnings))])
`;

/** `answer` has the fields that Marathon changes after the drain, or its HTTP status. Without it, Marathon isn't in the cluster file. */
type Row = readonly [name: string, before: string, after: string, expected: string, answer?: string];

/** With `resumes`, the drain of that host follows instead of the check. */
async function expectOutcomes(
  rows: readonly Row[],
  { framework = "marathon", resumes = "", batches = 1, warnings = "hidden" } = {},
) {
  const cases = rows.map(
    ([name, before, after, , answer = "None"]) => `
case = Fake(framework="${framework}", resumes="${resumes}", batches=${batches}, warnings="${warnings}", answer=${answer}, before=lambda t: [${before}], after=lambda t: [${after}])
result["${name}"] = outcome()`,
  );
  const expected = Object.fromEntries(rows.map(([name, , , outcome]) => [name, outcome]));
  expect(await executorResult(`${drain}result = {}${cases.join("")}`)).toEqual(expected);
}

const [onA, onB] = ['task(1, "web", "A")', 'task(2, "web", "B")'];
const missing = "marathon web (1 of 1 missing)";
const unhealthy = "marathon web (1 of 1 missing; failing their health check: 1)";
const undecided = "marathon web (1 of 1 missing; not yet passing their health check: 1)";

describe.skipIf(lacks("python3"))("the check after a drain", () => {
  test("requires lasting tasks of the same Marathon app", async () => {
    await expectOutcomes([
      ["a replacement", onA, onB, "passed after 31 s"],
      ["no tasks on the agent", onB, "", "passed after 0 s"],
      ["the loss of an unrelated task", `${onA}, task(3, "db", "B")`, onB, "passed after 31 s"],
      ["a replacement in the last second", onA, `*[${onB}] * (t >= 158)`, "passed after 91 s"],
      ["a task of another app", onA, 'task(2, "db", "B")', missing],
      ["a task that is still listed on the drained agent", onA, onA, missing],
      ["an unhealthy replacement", onA, 'task(2, "web", "B", healthy=False)', unhealthy],
      ["a replacement in the grace period of Mesos' check", onA, 'task(2, "web", "B", checked=True)', undecided],
      ["a replacement that never starts", onA, 'task(2, "web", "B", "STAGING")', missing],
      ["a crash every 25 s", onA, 'task(t // 25, "web", "B")', missing],
      ["a crash loop that reuses its ID", onA, 'task(2, "web", "B", at=t // 8)', missing],
      ["a hidden task in place of a visible one", onA, 'task(2, "secret", "B")', missing],
      [
        "a replacement that exits with 0",
        onA,
        'task(2, "web", "B", "FINISHED", 101)',
        "marathon web (1 of 1 missing; crashed replacements: 1)",
      ],
      ["an earlier crash loop", 'task(t, "web", "A"), task(0, "web", "A", "FAILED", 99)', "", "passed after 30 s"],
      ["a hidden replacement", 'task(1, "secret", "A")', 'task(2, "secret", "B")', "passed after 61 s hidden tasks"],
      [
        "a hidden crash loop",
        'task(1, "secret", "A")',
        '*[task(t, "secret", "B")] * (t % 8 < 3)',
        "hidden tasks (1 of 1 missing)",
      ],
    ]);
  });

  test("accepts that the tasks of other frameworks finish", async () => {
    await expectOutcomes(
      [
        ["a task that has finished", onA, 'task(1, "web", "A", "FINISHED", 101)', "passed after 0 s"],
        ["a short replacement", onA, 'task(2, "web", "B", "FINISHED", 101)', "passed after 0 s"],
        ["a new name for each task", onA, 'task(2, "web-2", "B")', "passed after 31 s"],
        ["a task that finished earlier", onA, 'task(0, "web", "B", "FINISHED", 50)', "batch (1 of 1 missing)"],
        ["a task of another job", `${onA}, ${onB}`, `${onB}, task(3, "db", "B")`, "batch web (1 of 2 missing)"],
      ],
      { framework: "batch" },
    );
  });

  test("follows Marathon's health checks and its intended number of instances", async () => {
    const checked = (results: string): string => `task(2, "web", "B", results=${results})`;
    const two = `${onA}, task(3, "web", "B")`;
    await expectOutcomes([
      ["a healthy replacement", onA, onB, "passed after 31 s", "{}"],
      ["a replacement that fails its check", onA, checked("[failed]"), unhealthy, "{}"],
      ["one of two checks", onA, checked("[passed]"), undecided, '{"healthChecks": [{}, {}]}'],
      ["no result", onA, checked("[]"), undecided, "{}"],
      ["the result of the killed task", onA, checked("[stale]"), undecided, "{}"],
      ["a slow start", onA, checked("[passed] * (t >= 300)"), "passed after 201 s", "{}"],
      ["an app without checks", onA, checked("[]"), "passed after 31 s", '{"healthChecks": []}'],
      ["an app that was unhealthy before", 'task(1, "web", "A", results=[failed])', "", "passed after 0 s", "{}"],
      ["a new leader without results", 'task(1, "web", "A", results=[passed] * (t >= 110))', "", missing, "{}"],
      ["a smaller app", two, 'task(3, "web", "B")', "passed after 31 s", '{"instances": 1}'],
      ["a deleted app", onA, "", "passed after 0 s", '{"id": ""}'],
      ["an app that keeps its size", two, 'task(3, "web", "B")', "marathon web (1 of 2 missing)", '{"instances": 2}'],
    ]);
  });

  test("passes with a warning if the framework can't be asked", async () => {
    const unknown = (seconds: number): string => `passed after ${seconds} s unknown health marathon`;
    await expectOutcomes(
      [
        ["an answer", onA, onB, "passed after 31 s", "{}"],
        ["a Marathon outside the cluster file", onA, onB, unknown(31)],
        ["rejected credentials", onA, onB, unknown(31), "401"],
        ["no leader", onA, onB, unknown(122), "502"],
        ["an app that it hides", onA, onB, unknown(31), '{"id": ""}'],
      ],
      { warnings: "unknown" },
    );
  });

  test("warns if the drain stops all instances of an app", async () => {
    await expectOutcomes(
      [
        ["all instances", `${onA}, task(3, "web", "A")`, `${onB}, task(4, "web", "B")`, "passed after 31 s stopped a"],
        ["one of two", `${onA}, task(3, "web", "B")`, `${onB}, task(3, "web", "B")`, "passed after 31 s"],
      ],
      { warnings: "stopped" },
    );
  });

  test("takes less time after the canary", async () => {
    await expectOutcomes([["two batches", onA, onB, "passed after 43 s"]], { batches: 2 });
  });

  test("lets a killed run resume with the host that a task is pinned to, but with no other", async () => {
    await expectOutcomes([["the same host", onA, "", "passed after 0 s"]], { resumes: "a" });
    await expectOutcomes([["another host", onA, "", missing]], { resumes: "b" });
  });
});
