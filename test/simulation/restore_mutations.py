"""Disables one safety rule of a restore at a time, like mutations.py."""

from unittest.mock import patch

from mesosc_rollout.playbook import request
from mesosc_rollout.restore import restore_actions, undo
from mesosc_rollout.restore.old_servers import OldServers
from mesosc_rollout.restore.restore_steps import RestorePlanner
from mesosc_rollout.stages import decide

from .mutations import Disable, Witness, returning
from .restore_commands import RestoreShell

SAME, MOVED = "restore: the same hosts", "restore: new hosts, and the old ones run"

RULES: dict[str, tuple[Disable, Witness]] = {
    "confirmation": (returning(request, "_require_confirmed_restore"), Witness(SAME, (), start="unconfirmed")),
    "resume": (returning(RestorePlanner, "resumed_epoch"), Witness(SAME, ())),
    "new_epoch": (returning(RestorePlanner, "new_epoch", 2), Witness(SAME, ())),
    "late_server": (returning(RestorePlanner, "may_have_new_writes", False), Witness(SAME, ("s3 dies",))),
    "old_quorum": (
        returning(OldServers, "require_no_quorum"),
        Witness(MOVED, ("l1 loses-ssh", "l2 loses-ssh")),
    ),
    "same_voters": (
        returning(OldServers, "require_harmless_returns"),
        Witness("restore: more servers", ("s2 dies",)),
    ),
    "unknown_servers": (returning(OldServers, "require_known"), Witness(MOVED, (), start="no-state")),
    "retire": (returning(restore_actions, "_retire", []), Witness(MOVED, ())),
    "preflight": (
        lambda: patch.object(RestorePlanner, "_checked", lambda _, work: work),
        Witness(SAME, ("s2 lacks-software",)),
    ),
    "rollout_refuses": (
        returning(decide, "require_finished_restores"),
        Witness(SAME, ("killed-at-first-stop",), "rollout", "one-fork"),
    ),
    "undo": (returning(undo, "_is_complete", False), Witness(MOVED, ("backup-is-corrupt",))),
    "undo_without_writes": (
        returning(RestoreShell, "undo_state", "possible"),
        Witness(SAME, ("probes-are-rejected during the restore_start on s1 (marked)",)),
    ),
    "undo_is_final": (
        lambda: patch.object(RestorePlanner, "phases", lambda *_: {}),
        Witness(SAME, ("backup-is-corrupt", "controller-is-killed after the restore_revert on s1 in the undo")),
    ),
    "resync": (returning(decide, "mark_late_members"), Witness(SAME, ("s3 dies",))),
}
