"""A run releases its locks even after a bug in the executor. unittest.test.ts runs this file."""

import unittest
from unittest.mock import DEFAULT, MagicMock, patch

from mesosc_rollout import session
from mesosc_rollout.work.request import Request

STAGES = ("_needs_preflight", "_approve", "_proceed")


class Crash(unittest.TestCase):
    def test_is_followed_by_the_release(self) -> None:
        for stage in STAGES:
            others = dict.fromkeys((*STAGES, "_release", "_save_state", "_ending", "_report"), DEFAULT)
            with self.subTest(stage), patch.multiple(session, gather=DEFAULT, decide=MagicMock()):
                session.decide.return_value.refusal = None
                session.gather.gather = lambda _hosts, _cluster, _request, survey, _amend: survey
                with patch.multiple(session._Session, **others) as stages:
                    stages[stage].side_effect = KeyError
                    session._Session(MagicMock(), Request(is_playbook=True), MagicMock()).run()
                stages["_release"].assert_called_once()
