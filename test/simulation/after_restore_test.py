"""Which restores block a rollout. unittest.test.ts runs this file."""

import unittest
from types import SimpleNamespace

from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.decisions.after_restore import require_finished_restores
from mesosc_rollout.facts.facts import Facts, RestoreProgress


def cluster_with_later_restore_on(host: str) -> SimpleNamespace:
    restores = {"a1": RestoreProgress("x", 1, "started"), host: RestoreProgress("y", 2, "finished")}
    groups = [SimpleNamespace(role=name, service="zookeeper", members=(f"{name}1", f"{name}2")) for name in "ab"]
    return SimpleNamespace(
        facts={name: Facts(restores={"zookeeper": each}) for name, each in restores.items()},
        plan=SimpleNamespace(groups=groups),
        ownership=SimpleNamespace(foreign=[("foreign", "zookeeper")]),
    )


class UnfinishedRestore(unittest.TestCase):
    def test_only_a_restore_of_the_same_ensemble_supersedes_it(self) -> None:
        require_finished_restores(cluster_with_later_restore_on("a2"))
        for host in ("b1", "foreign"):
            with self.subTest(host), self.assertRaisesRegex(RolloutError, "unfinished on a1"):
                require_finished_restores(cluster_with_later_restore_on(host))
