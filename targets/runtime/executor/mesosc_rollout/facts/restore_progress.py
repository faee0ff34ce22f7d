"""What a restore leaves on the hosts. host/rollout/commands.sh describes the phases."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

UNDO_PHASES = ("reverting", "reverted", "undone")
"""A host in one of these shows that the restore is being undone."""
PHASES = ("retired", "staged", "stopped", "swapping", "swapped", "started", "withdrawn", *UNDO_PHASES, "finished")


@dataclass(frozen=True)
class RestoreProgress:
    """The last restore of a service on one host."""

    backup: str
    epoch: int
    """Identifies the restore. A later one has a higher epoch."""
    phase: str

    @property
    def is_unfinished(self) -> bool:
        return self.has_reached("stopped") and not self.has_reached("undone")

    def has_reached(self, phase: str) -> bool:
        return PHASES.index(self.phase) >= PHASES.index(phase)

    @staticmethod
    def parse(service: str, fields: Sequence[str]) -> RestoreProgress:
        """Raises ValueError. An unreadable file has no fields."""
        if len(fields) != 3 or not fields[1].isdecimal() or fields[2] not in PHASES:
            raise ValueError(
                f"{service}.restore/progress doesn't show whether the last restore finished. "
                "Remove that file, and run the restore again unless it had finished"
            )
        backup, epoch, phase = fields
        return RestoreProgress(backup, int(epoch), phase)
