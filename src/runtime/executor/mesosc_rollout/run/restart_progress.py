"""How far `mesosc restart` has come on each host. The hosts record that, so any checkout can resume it.

A host's `RestartProgress` has the restart's key and ID, and the latest phase: `begun`, `running` and `ran` around the operator's
command, `rebooting`, `done` after the host's health check, or `closed` after all hosts are done. At the time 2000, `inspect`
returns:

    no progress                                     Restart(key, id=2000, is_resumed=False)
    `done`, from the same command with ID 1000      Restart(key, id=1000, is_resumed=True)
    `closed`, from the same command with ID 1000    Restart(key, id=2000, is_resumed=False)
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256

from ..facts.facts import Facts, RestartProgress
from .run import Run, RunTable

RESUME_SECONDS = 6 * 24 * 3600
"""A restart without progress for this long counts as abandoned. It is less than a week, so that a weekly job starts over."""

_table: RunTable[Restart] = RunTable("maintenance")


@dataclass(frozen=True)
class Restart:
    key: str = ""
    """A digest of the cluster and the command, which identifies a restart that can be resumed."""
    id: int = 0
    """The time at which the restart began. It exceeds this command's earlier IDs, even if clocks differ."""
    is_resumed: bool = False
    superseded: int = 0
    """The ID of the latest restart, if that had other arguments, and has finished only some hosts."""

    def on_host(self, facts: Facts, service: str = "") -> RestartProgress:
        """The host's progress in this restart. `service` is empty in a step for whole hosts."""
        found = (each for each in facts.restarts if each.key == f"{self.key}.{service}")
        return next((each for each in found if each.id == self.id), RestartProgress())


def current(run: Run) -> Restart:
    return _table(run).get() or Restart()


def variables(run: Run, service: str = "") -> dict[str, str]:
    """The variables for a `Command` that records a phase: `{"progress": "KEY.SERVICE ID TIME"}`."""
    progress = current(run)
    return {"progress": f"{progress.key}.{service} {progress.id} {int(run.controller.now())}"}


def inspect(run: Run) -> Restart:
    """Determines whether this run resumes a restart.

    A restart has ended if any one host has recorded its end, because the end follows the last health check.
    """
    request, now = run.maintenance, int(run.controller.now())
    command = [request["command"], request["selection"], request["run"], request["reboots"]]
    key = sha256(json.dumps([run.cluster.ownership.owner, *command]).encode()).hexdigest()[:16]
    restarts = [progress for each in run.cluster.facts.values() for progress in each.restarts]
    own = [each for each in restarts if each.key.startswith(f"{key}.")]
    latest = max((each.id for each in own), default=0)
    is_resumed = bool(_unfinished(own, now)) and not request["isFresh"]
    superseded = next((each.id for each in _unfinished(restarts, now) if each.phase == "done" and each.id > latest), 0)
    _table(run).put(Restart(key, latest if is_resumed else max(now, latest + 1), is_resumed, superseded))
    return current(run)


def _unfinished(restarts: Sequence[RestartProgress], now: int) -> list[RestartProgress]:
    """The hosts' progress in the latest restart, unless it has ended or was abandoned."""
    latest = max((each.id for each in restarts), default=0)
    own = [each for each in restarts if each.id == latest]
    is_open = all(each.phase != "closed" for each in own) and any(now - each.time < RESUME_SECONDS for each in own)
    return own if is_open else []


def has_rebooted(run: Run, host: str, phase: str = "rebooting") -> bool:
    """Whether the host has rebooted in this phase of an earlier run."""
    facts = run.cluster.facts_of(host)
    progress = current(run).on_host(facts)
    current_boot_id = facts.host_id.rpartition(" ")[2]
    return progress.phase == phase and progress.boot != current_boot_id
