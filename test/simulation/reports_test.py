"""Conclusions from combinations of reports that the generated scenarios rarely reach."""

from __future__ import annotations

import unittest
from types import SimpleNamespace

from mesosc_rollout.hosts.report import Report
from mesosc_rollout.repairs import caught_up_hosts
from mesosc_rollout.review import health_lines
from mesosc_rollout.run import Scope


class Reports(unittest.TestCase):
    def test_only_the_latest_restore_counts_even_if_its_servers_are_down(self) -> None:
        reports = {"a": Report("leading", data_id="restore-9", epoch=10), "b": Report("working", data_id="x", epoch=10)}
        self.assertEqual(caught_up_hosts(reports), ["b"])
        self.assertEqual(caught_up_hosts({**reports, "c": Report("stopped", data_id="restore-20", epoch=21)}), [])

    def test_hosts_that_are_out_of_service_share_a_clause(self) -> None:
        group = SimpleNamespace(service="zookeeper", members=("a", "b"), before=(), retained="")
        run = SimpleNamespace(plan=SimpleNamespace(groups=[group], host=str), scope=Scope())
        health = {(host, "zookeeper"): Report("stopped", stop="by ann") for host in group.members}
        self.assertEqual(health_lines(run, health), ["zookeeper: 0 of 2 healthy; a and b are out of service"])
