"""The warning about a Chronos that is listed as active, but has no scheduler. unittest.test.ts runs this file."""

import json
import unittest
from unittest.mock import Mock, patch

from mesosc_rollout.facts.master_state import parse_master_state
from mesosc_rollout.mesos import reelection
from mesosc_rollout.work.notes import Notes
from mesosc_rollout.work.progress import MesosProgress

METRICS = json.dumps({f"master/{name}": 1 for name in ("slaves_active", "frameworks_active", "tasks_running")})


def warns(*registrations: int | None, service: str = "chronos", is_witnessed: bool = False) -> bool:
    """Each poll shows one registration, or hides it. By the masters' clock, the election was at 5000.

    With `is_witnessed`, another master finishes the check during the last poll.
    """
    mesos, notes, remaining = MesosProgress(unverified_election=100), Notes(), list(registrations)

    def master_state(*_: str) -> object:
        time = remaining.pop(0)
        if is_witnessed and not remaining:
            mesos.unverified_election = 0
        framework = {"name": service, "active": True, "registered_time": 10, "reregistered_time": time}
        page = json.dumps({"frameworks": [framework] if time else []})
        return parse_master_state(["clock 5020", f"page metrics {METRICS}", f"page tasks {page}", "end"], 120)

    frameworks = [Mock(service=service, framework_name=service)]
    with patch.object(reelection, "polls", return_value=registrations):
        reelection.warn_of_stalled_frameworks(Mock(master_state=master_state), mesos, notes, frameworks)
    return bool(notes.warnings)


class AfterAnElection(unittest.TestCase):
    def test_an_earlier_or_hidden_registration_is_no_evidence(self) -> None:
        self.assertTrue(warns(4990, 4990))
        self.assertTrue(warns(None))

    def test_a_late_registration_counts(self) -> None:
        self.assertFalse(warns(4990, 5015))

    def test_one_master_is_enough_as_a_witness(self) -> None:
        self.assertFalse(warns(None, None, is_witnessed=True))

    def test_other_frameworks_may_keep_their_scheduler(self) -> None:
        self.assertFalse(warns(4990, service="marathon"))
