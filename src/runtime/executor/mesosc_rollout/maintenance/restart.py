"""How far `mesosc restart` has come on each host. The hosts record that, so any checkout can resume it.

A host's `RestartProgress` has the restart's key and ID, and the latest phase: `begun`, `running` and `ran` around the operator's
command, `rebooting`, `done` after the host's health check, or `closed` after all hosts are done. At the time 2000, `find_restart`
returns:

    no progress                                     Restart(key, id=2000, is_resumed=False)
    `done`, from the same command with ID 1000      Restart(key, id=1000, is_resumed=True)
    `closed`, from the same command with ID 1000    Restart(key, id=2000, is_resumed=False)
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256

from ..cluster.cluster import Cluster
from ..facts.facts import Facts, RestartProgress
from ..inputs.types_generated import Maintenance

RESUME_SECONDS = 6 * 24 * 3600
"""A restart without progress for this long counts as abandoned. It is less than a week, so that a weekly job starts over."""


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

    def variables(self, now: float, service: str = "") -> dict[str, str]:
        """The variables for a `Command` that records a phase: `{"progress": "KEY.SERVICE ID TIME"}`."""
        return {"progress": f"{self.key}.{service} {self.id} {int(now)}"}

    def has_rebooted(self, facts: Facts, phase: str = "rebooting") -> bool:
        """Whether the host has rebooted in this phase of an earlier run."""
        recorded, current_boot_id = self.on_host(facts), facts.host_id.rpartition(" ")[2]
        return recorded.phase == phase and recorded.boot != current_boot_id


def find_restart(cluster: Cluster, request: Maintenance, now: int) -> Restart:
    """Determines whether this run resumes a restart.

    A restart has ended if any one host has recorded its end, because the end follows the last health check.
    """
    command = [request["command"], request["selection"], request["run"], request["reboots"]]
    key = sha256(json.dumps([cluster.ownership.owner, *command]).encode()).hexdigest()[:16]
    restarts = [progress for each in cluster.facts.values() for progress in each.restarts]
    own = [each for each in restarts if each.key.startswith(f"{key}.")]
    latest = max((each.id for each in own), default=0)
    is_resumed = bool(_unfinished(own, now)) and not request["isFresh"]
    superseded = next((each.id for each in _unfinished(restarts, now) if each.phase == "done" and each.id > latest), 0)
    return Restart(key, latest if is_resumed else max(now, latest + 1), is_resumed, superseded)


def _unfinished(restarts: Sequence[RestartProgress], now: int) -> list[RestartProgress]:
    """The hosts' progress in the latest restart, unless it has ended or was abandoned."""
    latest = max((each.id for each in restarts), default=0)
    own = [each for each in restarts if each.id == latest]
    is_open = all(each.phase != "closed" for each in own) and any(now - each.time < RESUME_SECONDS for each in own)
    return own if is_open else []
