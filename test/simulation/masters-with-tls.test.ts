// The executor's decisions about masters with TLS. test/scenarios/mesos-tls.scenario.ts runs them with real masters.
import { describe, expect, test } from "vitest";
import { executorResult } from "./executor.ts";
import { lacks } from "../helpers/needs.ts";

/**
 * Finds the exits that fail a step, and the hosts whose log is read.
 * A probe is `[host, seconds, status]`, and the masters in `changed` have restarted.
 */
const watch = (probes: unknown, changed: string): string => `
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.mesos.watch import Watch
cluster = Fake(plan=Fake(masters=Fake(service="master", members="abc")))
watch = Watch(cluster, None, Fake(read_errors=lambda host, _: result["read"].append(host.name)))
changed = {(host, "master"): ProbeResult("working") for host in "${changed}"}
result = {"failed": [], "read": []}
for name, time, status in ${JSON.stringify(probes)}:
    if watch._find_exit(Fake(name=name, probe=lambda _: ProbeResult(status, time)), changed):
        result["failed"].append(name)`;

const exits = (host: string, status: string, seconds: number) => [
  [host, 0, status],
  [host, seconds, "restarting"],
  [host, seconds + 1, "working"],
];

describe.skipIf(lacks("python3"))("masters with TLS", () => {
  test.each([
    ["one master stalls", exits("a", "starting", 60), "abc", []],
    ["a master loses its first write", exits("a", "starting", 18), "abc", []],
    ["all masters stall", ["a", "b", "c"].flatMap((host) => exits(host, "starting", 60)), "abc", ["c"]],
    ["a master exits right after its election", exits("a", "starting", 2), "abc", ["a"]],
    ["a leader exits after its recovery", [["a", 0, "starting"], ...exits("a", "leading", 60)], "abc", ["a"]],
    ["a standby exits", exits("a", "working", 60), "abc", ["a"]],
    ["the next leader may have the old settings", exits("a", "starting", 60), "ab", ["a"]],
  ])("the exits that fail a step if %s", async (_, probes, changed, expected) => {
    expect(await executorResult(watch(probes, changed))).toEqual({ failed: expected, read: expected });
  });

  test.each([
    ["rollback", "working", true],
    ["rollback", "restarting", true],
    ["rollback", "leading", false],
    ["rollback", "unknown", false],
    ["rollback", "stopped", false],
    ["restart", "working", false],
  ])("a %s beside a master that isn't ready and one that is %s passes the gate: %s", async (action, status, passes) => {
    const script = `
from dataclasses import fields
from mesosc_rollout.cluster.membership import Membership
from mesosc_rollout.gate.quorum import quorum_remains
from mesosc_rollout.gate.turn import Turn
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.inputs.plan import Group, Step
turn = dict.fromkeys((each.name for each in fields(Turn)), ()) | dict(
    step=Step("${action}", needs_of="abc", needs_count=2), hosts="a", owner="",
    group=Group("m", voters="abc", members="abc", is_masters=True), membership=Membership(tuple("abc")),
    probe_results=dict(a=ProbeResult("working"), b=ProbeResult("starting"), c=ProbeResult("${status}")))
result = quorum_remains(Turn(**turn)) is None`;
    expect(await executorResult(script)).toBe(passes);
  });
});
