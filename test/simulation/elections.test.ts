// The order of a rolling reboot, compared with all other orders, for every placement of three roles and their leaders.
// Also the services that a review lists as interrupted by an election.
import { expect, test } from "vitest";
import { lacks } from "../helpers/needs.ts";
import { executorResult } from "./executor.ts";

const script = `
from itertools import combinations, product
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.inputs.plan import Step
from mesosc_rollout.maintenance.turns import rank
from mesosc_rollout.work import master_connections

# All masters can connect to each other.
master_connections.cut_off = lambda *_: []

def chosen(left, roles):
    steps = [Step("cycle", service=name, group=name, hosts=tuple(h for h in hosts if h in left)) for name, hosts, _ in roles]
    leaders = {name: leader for name, _, leader in roles}
    probe_result = lambda host, service: ProbeResult("leading" if leaders[service] == host else "working")
    cluster = Fake(probe_result=probe_result, plan=Fake(masters=Fake(name="masters")))
    return [min(left, key=lambda host: rank(cluster, steps, host))]

def elections(left, roles, candidates):
    """In the worst case, in which a host that hasn't rebooted yet wins each election."""
    def after(host):
        rest = left.replace(host, "")
        successors = [([h for h in hosts if h in rest] or [""]) if leader == host else [leader] for _, hosts, leader in roles]
        outcomes = ([(*role[:2], leader) for role, leader in zip(roles, each)] for each in product(*successors))
        return sum(leader == host for *_, leader in roles) + max(elections(rest, each, candidates) for each in outcomes)
    return min(map(after, candidates(left, roles))) if left else 0

placements = [("".join(hosts), leader) for size in (1, 2, 3) for hosts in combinations("abc", size) for leader in hosts]
clusters = [
    [("zookeeper", "abc", zookeeper), ("masters", *masters), ("marathon", *marathon)]
    for zookeeper, masters, marathon in product("abc", placements, placements)
]
result = {
    "clusters": len(clusters),
    "worse": [each for each in clusters if elections("abc", each, chosen) > elections("abc", each, lambda left, _: left)],
    "first": chosen("abc", [("zookeeper", "abc", "c"), ("masters", "abc", "a"), ("marathon", "abc", "b")]),
}`;

test.skipIf(lacks("python3"))("no order of three hosts has fewer elections, and the leading master waits", async () => {
  expect(await executorResult(script)).toEqual({ clusters: 432, worse: [], first: ["b"] });
});

const interruptions = `
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.inputs.plan import Step
from mesosc_rollout.maintenance.maintenance_steps import _MaintenancePlanner

def announced(leader, needs_count=2, by_standby=""):
    group = Fake(members="abc", majority=2, interrupts="marathon", interrupts_by_downtime="marathon", interrupts_by_standby=by_standby)
    probe_result = lambda host, _: ProbeResult("leading" if host == leader else "working")
    planner = Fake(cluster=Fake(plan=Fake(group=lambda _: group), probe_result=probe_result))
    return _MaintenancePlanner._interruption(planner, Step("halt", service="m", group="m", hosts=("a",), needs_count=needs_count))

result = {
    "leader": announced("a"),
    "standby": announced("b"),
    "unknown": announced(None),
    "standby without a quorum": announced("b", needs_count=0),
    "follower with its own clients": announced("b", by_standby="marathon"),
}`;

test.skipIf(lacks("python3"))("a stop announces the effects of an election only if it may cause one", async () => {
  const certain = "for m, this interrupts marathon";
  expect(await executorResult(interruptions)).toEqual({
    leader: certain,
    standby: "",
    unknown: "for m, this may interrupt marathon",
    "standby without a quorum": certain,
    "follower with its own clients": certain,
  });
});
