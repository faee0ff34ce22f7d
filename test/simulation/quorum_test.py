"""What a quorum is, and how the gate uses it. unittest.test.ts runs this file."""

import json
import unittest
from itertools import combinations
from pathlib import Path

from mesosc_rollout.cluster.membership import Membership
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.gate.quorum import quorum_remains
from mesosc_rollout.inputs.plan import Group, Step
from mesosc_rollout.inputs.quorum import Quorum

from .gate_test import CURRENT, turn_with


class SharedCases(unittest.TestCase):
    def test_have_exactly_the_listed_quorums(self) -> None:
        for case in json.loads((Path(__file__).parents[1] / "helpers/quorums.json").read_text()):
            ids = [str(number) for number in range(1, case["servers"] + 1)]
            quorum = Quorum.in_options([f"server.{each}" for each in ids], case["options"])
            for present in (each for size in range(len(ids) + 1) for each in combinations(ids, size)):
                is_listed = any(set(each) <= set(present) for each in case["quorums"])
                self.assertEqual(quorum.is_met_by(f"server.{each}" for each in present), is_listed, (case, present))

    def test_a_secret_in_a_record_is_not_a_plain_majority(self) -> None:
        voters = ["server.1", "server.2", "server.3"]
        secret = {"secret": "0123456789abcdef"}
        for options in ({"group.1": secret}, {"group.1": "1:2:3", "weight.1": secret}):
            quorum = Quorum.in_options(voters, options)
            self.assertTrue(quorum.is_met_by(voters))
            self.assertFalse(any(quorum.is_met_without([each]) for each in voters))


def refusal_of_restart(host: str, *stopped: str) -> str | None:
    weights = {"z1": 2, "z2": 2, "z3": 1, "z4": 1, "z5": 1}
    group = Group("main", voters=tuple(weights), members=tuple(weights), weights=(weights,))
    probe_results = {each: ProbeResult("stopped") if each in stopped else CURRENT for each in weights}
    step = Step("restart", service="zookeeper", wait="each", needs_of=group.voters, needs_count=4)
    known = {"owner": "c", "hosts": (host,), "probe_results": probe_results, "membership": Membership()}
    return quorum_remains(turn_with(step=step, group=group, **known))


class WeightedRestart(unittest.TestCase):
    def test_is_refused_if_a_majority_of_the_servers_has_too_little_weight(self) -> None:
        self.assertIn("a weighted quorum of the other members must be healthy, but z1", refusal_of_restart("z2", "z1"))

    def test_is_permitted_if_the_others_have_enough_weight(self) -> None:
        self.assertIsNone(refusal_of_restart("z3", "z1"))
        self.assertIsNone(refusal_of_restart("z3", "z4", "z5"))
