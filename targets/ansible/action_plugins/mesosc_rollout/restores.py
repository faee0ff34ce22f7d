"""What a restore leaves on the hosts. tasks/commands.sh describes the phases."""

from __future__ import annotations

from dataclasses import dataclass

PHASES = ("staged", "stopped", "swapping", "swapped", "started", "finished")


@dataclass(frozen=True)
class RestoreProgress:
    """The last restore of a service on one host."""

    backup: str
    epoch: int
    """Identifies the restore. A later one has a higher epoch."""
    phase: str

    def has_reached(self, phase: str) -> bool:
        return PHASES.index(self.phase) >= PHASES.index(phase)

    @staticmethod
    def parse(backup: str, epoch: str, phase: str) -> RestoreProgress:
        """Raises ValueError."""
        if phase not in PHASES:
            raise ValueError(f"a restore has the unknown phase {phase}")
        return RestoreProgress(backup, int(epoch), phase)


def data_id_for(epoch: int) -> str:
    """Restored data gets a new ID, which later rollouts pass on to new and resynced members."""
    return f"restore-{epoch}"
