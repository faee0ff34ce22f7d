"""The warning about a Chronos that is listed as active, but has no scheduler. unittest.test.ts runs this file."""

from __future__ import annotations

import json
import unittest
from unittest.mock import Mock, patch

from mesosc_rollout.facts.master_state import parse_master_state
from mesosc_rollout.mesos import reelection

METRICS = json.dumps({f"master/{name}": 1 for name in ("slaves_active", "frameworks_active", "tasks_running")})


def warns(*registrations: int | None, service: str = "chronos", elections: tuple[int, ...] = (100, 100, 100)) -> bool:
    """Each poll shows one registration, or hides it. By the masters' clock, the election was at 5000."""
    master_states = []
    for time in registrations:
        framework = {"name": service, "active": True, "registered_time": 10, "reregistered_time": time}
        page = json.dumps({"frameworks": [framework] if time else []})
        master_states.append(
            parse_master_state(["clock 5020", f"page metrics {METRICS}", f"page tasks {page}", "end"], 120)
        )
    task = Mock(**{"host.master_state.side_effect": master_states, "run.polls.return_value": master_states})
    with patch.object(reelection, "unverified_election", return_value=Mock(**{"get.side_effect": elections})):
        reelection.warn_of_stalled_frameworks(task, [Mock(service=service, framework_name=service)])
    return task.run.warnings.put.called


class AfterAnElection(unittest.TestCase):
    def test_an_earlier_or_hidden_registration_is_no_evidence(self) -> None:
        self.assertTrue(warns(4990, 4990))
        self.assertTrue(warns(None))

    def test_a_late_registration_counts(self) -> None:
        self.assertFalse(warns(4990, 5015))

    def test_one_master_is_enough_as_a_witness(self) -> None:
        self.assertFalse(warns(None, None, elections=(100, 100, 0)))

    def test_other_frameworks_may_keep_their_scheduler(self) -> None:
        self.assertFalse(warns(4990, service="marathon"))
