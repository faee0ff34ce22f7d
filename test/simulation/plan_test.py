"""Reading plan.json. unittest.test.ts runs this file."""

import json
import unittest
from types import SimpleNamespace

from mesosc_rollout.inputs.plan import Plan, parse_plan

REQUIRED = {
    **dict.fromkeys(("mesosc", "cluster", "inventory", "change", "registrar"), "text"),
    **{key: {} for key in ("nodes", "left", "imported")},
    **{key: [] for key in ("steps", "outline", "groups", "tags")},
    "problems": ["unsafe"],
    "isKnown": True,
    "mayDisconnect": False,
}


class PlanFile(unittest.TestCase):
    def test_optional_fields_have_defaults(self) -> None:
        plan = parse_plan(json.dumps(REQUIRED).encode())
        self.assertEqual((plan.has_state_file, plan.problems, plan.install), (True, ("unsafe",), False))

    def test_other_fields_are_required(self) -> None:
        for missing in REQUIRED:
            with self.subTest(missing), self.assertRaises(KeyError):
                parse_plan(json.dumps({key: value for key, value in REQUIRED.items() if key != missing}).encode())

    def test_services_with_one_name_are_titled_by_role(self) -> None:
        roles = {"main": "zookeeper", "web": "marathon", "batch": "marathon"}
        plan = SimpleNamespace(groups=[SimpleNamespace(role=role, service=name) for role, name in roles.items()])
        titles = [Plan.title(plan, group) for group in plan.groups]
        self.assertEqual(titles, ["zookeeper", "marathon (web)", "marathon (batch)"])
