"""Rules of the gate for states that the simulated faults don't produce. unittest.test.ts runs this file."""

from __future__ import annotations

import unittest
from dataclasses import fields
from types import SimpleNamespace

from mesosc_rollout.cluster.membership import Membership
from mesosc_rollout.decisions.gate import Turn, current_data_remains, membership_change_reaches_all
from mesosc_rollout.facts.report import Report
from mesosc_rollout.inputs.plan import Group, Step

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


def restart_beside_a_stopped_leaver(status: str) -> Turn:
    reports = {"s1": Report(status), "s2": CURRENT, "leaver": Report("stopped")}
    known = {
        "step": Step("restart", wait="each"),
        "group": Group("masters", voters=("s1", "s2"), is_registrar=True),
        "hosts": ("s1",),
        "owner": "c",
        "reports": reports,
        "leaving": ["leaver"],
        "configured_quorum": 2,
        "present": Membership(tuple(reports)),
    }
    return Turn(**{each.name: known.get(each.name, ()) for each in fields(Turn)})


class RestartOfMaster(unittest.TestCase):
    def test_counts_as_a_lost_vote_if_its_health_is_unknown(self) -> None:
        self.assertIn("without its vote", membership_change_reaches_all(restart_beside_a_stopped_leaver("unknown")))

    def test_loses_no_vote_if_it_is_down(self) -> None:
        self.assertIsNone(membership_change_reaches_all(restart_beside_a_stopped_leaver("stopped")))
