"""No step takes an ensemble down while a voter has writes only in its memory."""

import unittest
from dataclasses import fields, replace
from unittest.mock import Mock

from mesosc_rollout.decisions.damaged_logs import describe_refusal, describe_unchecked
from mesosc_rollout.facts.probe_result import ProbeResult, parse_probe_result
from mesosc_rollout.gate import FORESEEABLE, RULES
from mesosc_rollout.gate.data import writes_in_memory_survive
from mesosc_rollout.gate.turn import Turn
from mesosc_rollout.inputs.plan import Group, Step

VOTERS = ("z1", "z2", "z3")
ROLLING = Step("restart", service="zookeeper", hosts=VOTERS, wait="each", needs_of=VOTERS, needs_count=2)
FULL = replace(ROLLING, wait="together", needs_count=0)
STOP = replace(ROLLING, action="halt", wait="later", needs_count=0)


def refusal(step: Step, verdict: str = "failed", voters: tuple[str, ...] = VOTERS, *, is_unsafe: bool = False) -> str:
    """The verdict applies to z1."""
    lines = [f"report zookeeper {fact}" for fact in ("status working", "mismatches 0", f"log-writes {verdict}", "end")]
    probe_results = {
        **dict.fromkeys((*voters, "observer"), ProbeResult("working")),
        "z1": parse_probe_result("zookeeper", lines, 0),
    }
    turn = dict.fromkeys((each.name for each in fields(Turn)), ()) | {
        "step": step,
        "group": Group("main", voters=voters),
        "batch": step.hosts,
        "probe_results": probe_results,
        "is_unsafe": is_unsafe,
    }
    return writes_in_memory_survive(Turn(**turn)) or ""


class DamagedLogs(unittest.TestCase):
    def test_the_gate_and_the_review_have_the_rule(self) -> None:
        self.assertIn(writes_in_memory_survive, set(RULES).intersection(FORESEEABLE))

    def test_the_ensemble_stays_up(self) -> None:
        for step in (FULL, STOP, replace(STOP, hosts=("z2", "z3")), replace(STOP, action="pause")):
            self.assertRegex(refusal(step), "on z1 is damaged.*`mesosc restart zookeeper`")
            self.assertIn("on z1 may be damaged", refusal(step, "suspected"))
            self.assertEqual(refusal(step, "unknown"), "")
            self.assertEqual(refusal(step, is_unsafe=True), "")

    def test_one_server_at_a_time_may_stop(self) -> None:
        self.assertEqual(refusal(ROLLING), "")
        self.assertEqual(refusal(replace(ROLLING, action="halt", hosts=("z1",))), "")
        self.assertEqual(refusal(replace(ROLLING, needs_count=1), voters=("z1", "z2")), "")

    def test_a_server_without_digests_needs_a_resync(self) -> None:
        voters = dict.fromkeys(VOTERS, ProbeResult("working", log_writes="failed"))
        self.assertIn("[[variable resync]]=z1:zookeeper", describe_refusal("zookeeper", voters))

    def test_the_review_mentions_what_is_unknown(self) -> None:
        cluster = Mock()
        cluster.plan.group.return_value = Group("main", voters=VOTERS)
        cluster.probe_result.return_value = ProbeResult("starting", log_writes="unknown")
        self.assertIn("log on z1, z2 and z3", "".join(describe_unchecked(cluster, FULL)))
        self.assertEqual([*describe_unchecked(cluster, ROLLING)], [])

    def test_an_only_voter_keeps_running(self) -> None:
        self.assertIn("no peer", refusal(replace(ROLLING, hosts=("z1",), needs_count=0), voters=("z1",)))

    def test_starts_rollbacks_and_observers_are_exempt(self) -> None:
        for step in (
            replace(FULL, action="resume"),
            replace(FULL, action="rollback"),
            replace(STOP, hosts=("observer",)),
        ):
            self.assertEqual(refusal(step), "")
