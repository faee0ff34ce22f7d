"""Conclusions from combinations of probe results that the generated scenarios rarely reach."""

import json
import unittest
from pathlib import Path
from types import SimpleNamespace

from mesosc_rollout.cluster.data_order import DataOrder, first_data_id
from mesosc_rollout.cluster.ownership import clones
from mesosc_rollout.facts.facts import Facts
from mesosc_rollout.facts.probe_result import ProbeResult
from mesosc_rollout.inputs.plan import Group
from mesosc_rollout.inputs.records import Record
from mesosc_rollout.work import clients
from mesosc_rollout.work.review import health_lines


def summary(*statuses: str, stopped_by: str = "") -> list[str]:
    """The health line of an ensemble whose servers a, b and so on have these statuses."""
    health = {
        (host, "zk"): ProbeResult(each, stopped_by=stopped_by) for host, each in zip("abc", statuses, strict=False)
    }
    hosts = tuple(host for host, _ in health)
    group = SimpleNamespace(
        service="zk", members=hosts, voters=hosts, existing_members=(), retained="", is_ensemble=True
    )
    plan = SimpleNamespace(groups=[group], masters=SimpleNamespace(service=""), host=str, title=lambda _: "zk")
    return health_lines(SimpleNamespace(plan=plan), (), health)


def order_of(probe_results: dict[str, ProbeResult]) -> DataOrder:
    return DataOrder("c 1", Group("main", voters=tuple(probe_results)), probe_results)


def stopped_with(*copies: str) -> DataOrder:
    """Each copy is `ID EPOCH`, as in fixtures/data-order.json."""
    ids = {"own": first_data_id("c 1", "main", ()), "own2": first_data_id("c 1", "main", ["other"]), "-": ""}
    probe_results = [
        ProbeResult("stopped", data_id=ids.get(name, name), epoch=int(epoch)) for name, epoch in map(str.split, copies)
    ]
    return order_of(dict(zip("abcde", probe_results, strict=False)))


class ProbeResults(unittest.TestCase):
    def test_copies_have_the_statuses_that_a_restore_gives_them(self) -> None:
        for case in json.loads((Path(__file__).parents[2] / "fixtures/data-order.json").read_text()):
            with self.subTest(case["name"]):
                order = stopped_with(*case["copies"])
                self.assertEqual(
                    " ".join(map(order.status_of, order.probe_results)), case.get("executor", case["standings"])
                )

    def test_older_data_is_only_replaceable_if_a_majority_has_the_restore(self) -> None:
        self.assertEqual(stopped_with("restore-9 10", "restore-9 10", "own 2").with_wrong_data, ["c"])
        self.assertEqual(stopped_with("restore-9 10", "x 2", "x 2").with_wrong_data, [])

    def test_only_the_latest_restore_counts_even_if_its_servers_are_down(self) -> None:
        probe_results = {
            "a": ProbeResult("leading", data_id="restore-9", epoch=10),
            "b": ProbeResult("working", data_id="x", epoch=10),
        }
        self.assertEqual(order_of(probe_results).caught_up, ["b"])
        self.assertEqual(
            order_of({**probe_results, "c": ProbeResult("stopped", data_id="restore-20", epoch=21)}).caught_up, []
        )

    def test_advice_cites_no_step_that_the_review_omits(self) -> None:
        plan = SimpleNamespace(outline=[{"text": "stop z1"}, {"text": "start z4"}, {"text": "restart"}])
        work = SimpleNamespace(planned_numbers=(2, 3, 3))
        self.assertEqual(clients.citations(plan, work, "the rollout"), ["the rollout", "step 1", 'the step "restart"'])

    def test_hosts_that_are_out_of_service_share_a_clause(self) -> None:
        self.assertEqual(
            summary("stopped", "stopped", stopped_by="by ann"), ["zk: 0 of 2 healthy; a and b are out of service"]
        )

    def test_an_ensemble_with_two_leaders_has_no_healthy_members(self) -> None:
        self.assertEqual(summary("leading", "stopped", "leading"), ["zk: several leaders (a and c); b is stopped"])

    def test_a_standalone_member_is_neither_healthy_nor_the_leader(self) -> None:
        self.assertEqual(
            summary("sole", "working", "leading"), ["zk: 2 of 3 healthy; a runs standalone; c is the leader"]
        )
        self.assertIn("1 of 3 healthy; a is the leader", summary("sole", "new", "new")[0])

    def test_a_copied_disk_is_a_clone_but_swapped_disks_are_not(self) -> None:
        plan = SimpleNamespace(nodes={"z1": "1", "z4": "4"}, address=lambda host: host[1:])

        def disk_of(number: int) -> Facts:
            record = Record({"node": f"z{number}", "address": str(number)}, {"name": "zk", "id": number})
            return Facts(owners={"zk": "c 1"}, records={"zk": record})

        self.assertEqual(clones(plan, {"z1": disk_of(1), "z4": disk_of(1)}), [("z4", "zk", "z1")])
        self.assertEqual(clones(plan, {"z1": disk_of(4), "z4": disk_of(1)}), [])
        self.assertEqual(clones(plan, {"z1": Facts(), "z4": disk_of(1)}), [])
