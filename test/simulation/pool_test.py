"""The playbook's processes, after one of them was killed. unittest.test.ts runs this file."""

import os
import runpy
import unittest
from pathlib import Path
from types import SimpleNamespace

from mesosc_rollout.base.errors import UnreachableError
from mesosc_rollout.hosts.connection import Reply

PLUGIN = Path(__file__).parents[2] / "src/runtime/adapters/ansible/action_plugins/mesosc_ansible"


def outcomes(*hosts: str) -> list[bool]:
    """Whether each host answers, with two processes. A command for `fatal` ends its process."""
    connections = {"fatal": SimpleNamespace(run=lambda: os._exit(1)), "ok": SimpleNamespace(run=lambda: Reply(0, ()))}
    pool = runpy.run_path(str(PLUGIN / "pool.py"))["Pool"](connections, 2)

    def answers(host: str) -> bool:
        try:
            return pool.call(host, "run").status == 0
        except UnreachableError:
            return False

    try:
        return [answers(host) for host in hosts]
    finally:
        pool.close()


class KilledProcess(unittest.TestCase):
    def test_only_fails_its_own_command(self) -> None:
        self.assertEqual(outcomes("fatal", "ok", "ok"), [False, True, True])

    def test_fails_all_commands_if_it_was_the_last(self) -> None:
        self.assertEqual(outcomes("fatal", "fatal", "ok", "ok"), [False] * 4)
