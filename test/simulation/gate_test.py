"""Rules of the gate for states that the simulated faults don't produce. unittest.test.ts runs this file."""

from __future__ import annotations

import unittest
from types import SimpleNamespace

from mesosc_rollout.decisions.gate import current_data_remains
from mesosc_rollout.facts.report import Report
from mesosc_rollout.inputs.plan import Step

CURRENT = Report("working", data="present", data_id="a")
UNREADABLE = Report("working", data="unknown", data_detail="Input/output error")


def removal_that_leaves(**staying: Report) -> SimpleNamespace:
    reports = {**staying, "leaver": CURRENT}
    group = SimpleNamespace(name="main", voters=tuple(staying))
    return SimpleNamespace(
        owner="c", group=group, step=Step("stop"), reports=reports, report=reports.get, joining=(), healthy=list
    )


class Removal(unittest.TestCase):
    def test_is_refused_if_only_unreadable_data_remains(self) -> None:
        self.assertRegex(current_data_remains(removal_that_leaves(s1=UNREADABLE)), "s1 .*Input/output error")

    def test_is_permitted_if_one_current_copy_remains(self) -> None:
        self.assertIsNone(current_data_remains(removal_that_leaves(s1=UNREADABLE, s2=CURRENT)))
