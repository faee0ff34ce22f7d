// Which agents and frameworks have to register again after a restart of the masters.
import { describe, expect, test } from "vitest";
import { executorResult } from "./executor.ts";
import { lacks } from "../helpers/needs.ts";

/** The masters restart at second 10. Before that, they list the agents on `a` and `b`, and Marathon on `f`. */
const cluster = `
from dataclasses import replace
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.mesos import goal as goals
from mesosc_rollout.mesos import skipped
from mesosc_rollout.facts.master_state import Agent, Framework, MasterState
from mesosc_rollout.mesos.watch import stays
from mesosc_rollout.base.options import Options
from mesosc_rollout.cluster.cluster import Cluster
from mesosc_rollout.work.notes import Notes
from mesosc_rollout.work.progress import Done, Progress
def group(name, members, voters="", is_agents=False, framework_name=""):
    return Fake(**locals(), service=name, backoff=0, deadline=0, stable_seconds=0)
groups = {"m": group("m", "m", "m"), "agent": group("agent", "ab", is_agents=True), "f": group("f", "f", framework_name="marathon")}
plan = Fake(groups=[*groups.values()], group=groups.get, masters=groups["m"], nodes="mabf", node=lambda host: host, address=str, may_disconnect=False)
cluster, notes = Cluster(Fake(plan=plan), Options(lambda _: None)), Notes()
cluster.complete(Fake(reached=frozenset("mab")))
progress = Progress(Fake(selection=Fake(nodes="mabf"), steps=[Fake(group="m", hosts="m", ends_healthy=True, kind=Fake(shrinks=False))]))
progress.add(0, "m", Done(10, "m"))
goals.schedule = Fake(pending_groups=lambda _: ())
def master_state(time, hosts):
    agents = {host.upper(): Agent(host, True, 20, True, endpoint=f"{host}:1") for host in hosts if host != "f"}
    return MasterState(time, "m", time, agents, frameworks=(Framework("marathon", "", "f"),) * ("f" in hosts), active_agents=len(agents))
cluster.master_state = master_state(0, "abf")
def goal(b="working", f=ProbeResult("working")):
    cluster.note_probe_results({("a", "agent"): ProbeResult("working", agent_id="A"), ("b", "agent"): ProbeResult(b, agent_id="B"), ("f", "f"): f})
    return goals.goal_after(cluster, progress, 0, 300, is_last=False)
def master(*dead):
    return Fake(unanswered=lambda _: dead, clock=Fake(sleep=lambda _: None))
def outcome(goal, master_state, *dead):
    goal = goals.without_failed_agents(master(*dead), cluster, progress.mesos, notes, goal, master_state)
    return [goal.shortfall(master_state) if goal.problems(master_state) else "reached", *sorted(notes.warnings)]
`;

const decide = (script: string): Promise<unknown> => executorResult(cluster + script);

describe.skipIf(lacks("python3"))("after a restart of the masters", () => {
  test.each([
    ["stopped", 21, "af", ["reached"]],
    ["unknown", 21, "af", ["doubtful"]],
    ["unknown", 60, "abf", ["reached"]],
    ["unknown", 60, "af", ["reached", "straggler B"]],
    ["unknown", 60, "f", ["agents"]],
    ["working", 60, "af", ["agents"]],
  ])("the agent on b was %s, and at second %i the leader lists %s", async (status, time, hosts, expected) => {
    expect(await decide(`result = outcome(goal("${status}"), master_state(${time}, "${hosts}"))`)).toEqual(expected);
  });

  test.each([
    ["had exited before", 'ProbeResult("restarting", 5)', "reached"],
    ["has exited since", 'ProbeResult("restarting", 15)', "other"],
    ["didn't answer before", 'ProbeResult("unknown")', "doubtful"],
    ["has no SSH server", "None", "doubtful"],
  ])("a framework is missing that %s", async (_, report, expected) => {
    expect(await decide(`result = outcome(goal(f=${report}), master_state(60, "ab"))`)).toEqual([expected]);
  });

  test("an agent is recognized by its ID if its host name matches no node", async () => {
    const script = `
cluster.master_state = replace(master_state(0, "f"), agents={"B": Agent("b.example.com", True, 0, True)})
result = outcome(goal("stopped"), master_state(21, "af"))`;
    expect(await decide(script)).toEqual(["reached"]);
  });

  test.each([
    ["abf", "agents"],
    ["af", "reached"],
  ])("a dead agent is required again only once it has returned: %s", async (hosts, expected) => {
    const script = `
outcome(goal(), master_state(21, "af"), "b:1")
cluster.master_state = replace(master_state(30, "${hosts}"), recovering={"B"})
result = outcome(goal(), master_state(60, "af"))`;
    expect(await decide(script)).toEqual([expected, "dead B"]);
  });

  test("an agent that answers over SSH is cut off, not dead", async () => {
    const script = `
result = outcome(goal(), master_state(21, "af"), "b:1")
try:
    goals.require_no_cut_off_agents(cluster, progress.mesos, cluster.probe_results)
except RolloutError as error:
    result = str(error)`;
    expect(await decide(script)).toContain("The agents on b are running");
  });

  test("agents that a hidden list can't verify get a warning", async () => {
    const script = `
hidden = replace(master_state(21, "af"), agents={}, agents_hidden="acls")
result = [*stays(master(), cluster, progress.mesos, notes, goal("unknown"), hidden), *notes.warnings.values()]`;
    expect(await decide(script)).toEqual([expect.stringContaining("fell from 2 to 1")]);
  });
});

test.skipIf(lacks("python3"))("a scheduler that matches no node may run on a skipped host", async () => {
  const script = `
skipped._candidates = lambda _: ["f"]
views = [replace(master_state(0, ""), frameworks=(Framework("marathon", "", host),)) for host in ("f", "f.example.com")]
result = [hosts and sorted(hosts) for hosts in (skipped._hosts_in_use(master(), cluster, view) for view in views)]`;
  expect(await decide(script)).toEqual([["f"], null]);
});

test.skipIf(lacks("python3"))("the canary of the agents has to keep its registration", async () => {
  const outcomes = await executorResult(`
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.mesos.registration import await_registered
from mesosc_rollout.facts.master_state import Agent, MasterState
from mesosc_rollout.base.options import Options
from mesosc_rollout.work.progress import Done, Progress
def outcome(registered):
    clock = [0]
    cluster = Fake(plan=Fake(group=lambda _: Fake(backoff=0, silent_deadline=30)), options=Options(lambda _: None))
    progress = Progress(Fake(steps=[Fake(group="", service="agent", hosts="ab", kind=Fake(restarts_in_place=True))]))
    progress.add(0, "a", Done(0, "a", ProbeResult("working", agent_id="A")))
    master_state = lambda *_: MasterState(sum(clock), "m", 0, {"A": Agent("a", True, registered(sum(clock)), True)})
    try:
        master = Fake(master_state=master_state, options=cluster.options, clock=Fake(now=lambda: sum(clock), sleep=clock.append))
        await_registered(master, cluster, progress, 0)
    except RolloutError as error:
        return list(error.unhealthy)
    return sum(clock)
result = {"healthy": outcome(lambda _: 0), "crash loop": outcome(lambda time: time // 3)}`);
  expect(outcomes).toEqual({ healthy: 5, "crash loop": ["a"] });
});
