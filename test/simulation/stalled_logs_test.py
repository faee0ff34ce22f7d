"""What the review of a maintenance says about transaction logs. No fault of the simulation stalls one."""

import unittest
from unittest.mock import Mock

from mesosc_rollout.facts.probe_result import ProbeResult, parse_probe_result
from mesosc_rollout.inputs.plan import Group, Step
from mesosc_rollout.maintenance import stalled_logs

VOTERS = ("z1", "z2", "z3")


def describe(fact_of_z1: str, *hosts: str, needs_count: int = 2) -> str:
    lines = [f"report zookeeper {fact}" for fact in ("status working", fact_of_z1, "end")]
    cluster = Mock()
    cluster.plan.group.return_value = Group("main", voters=VOTERS)
    cluster.probe_result = lambda host, _: (
        parse_probe_result("zookeeper", lines, 0) if host == "z1" else ProbeResult("working")
    )
    step = Step("cycle", service="zookeeper", hosts=hosts, needs_of=VOTERS, needs_count=needs_count)
    return "\n".join(stalled_logs.describe(cluster, step))


class StalledLogs(unittest.TestCase):
    def test_a_pause_is_announced_for_the_stalled_server(self) -> None:
        self.assertIn("writes can pause until the others elect", describe("log-stalled", "z1"))
        self.assertEqual(describe("log-stalled", "z2"), "")
        self.assertEqual(describe("log-stalled", *VOTERS, needs_count=0), "")

    def test_an_unchecked_log_is_mentioned_if_the_step_relies_on_it(self) -> None:
        for cause, reason in stalled_logs.UNCHECKED_REASONS.items():
            fact = f"log-unchecked {cause}"
            self.assertIn(f"log of z1 is stalled ({reason})", describe(fact, "z2"))
            self.assertIn(reason, describe(fact, *VOTERS))
            self.assertEqual(describe(fact, "z1"), "")
