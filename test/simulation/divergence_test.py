"""The executor's rule for diverged servers passes the same cases as that of `status`. unittest.test.ts runs this file."""

import json
import unittest
from pathlib import Path

from mesosc_rollout.decisions.divergence import Server, find_divergence

CASES = json.loads((Path(__file__).parent / "../helpers/divergence-cases.json").read_text())
FIELDS = {"isLeader": "is_leader", "isVoter": "is_voter"}


class Culprits(unittest.TestCase):
    def test_shared_cases(self) -> None:
        for case in CASES:
            servers = [Server(**{FIELDS.get(key, key): each[key] for key in each}) for each in case["servers"]]
            with self.subTest(case["name"]):
                found = find_divergence(servers)
                self.assertEqual(found and list(found.culprits), case["culprits"])
