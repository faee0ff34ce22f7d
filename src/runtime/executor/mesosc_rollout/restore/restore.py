"""What one run of a restore has to do. restore_steps.py determines it, and explains the phases."""

from collections.abc import Mapping
from dataclasses import dataclass

from ..base.advice import suggested_flag
from ..base.wording import by_key
from ..facts.facts import UNDO_PHASES, RestoreProgress
from .restore_plan import Archive, RestorePlan


@dataclass(frozen=True)
class Restore:
    plan: RestorePlan
    archive: Archive
    epoch: int
    is_new: bool
    servers: Mapping[str, RestoreProgress | None]
    """The servers that take part, with their progress in this restore before this run."""
    to_retire: Mapping[str, tuple[str, ...]]
    """The services on former servers, by host."""
    left_out: tuple[str, ...]
    """The servers that don't have the restored data after this run."""
    phases: Mapping[tuple[str, str], str]
    """The phase that this restore had reached before this run, by host and service. It includes former servers."""

    @property
    def is_undoing(self) -> bool:
        """Whether an earlier run has begun to bring back the previous data. If so, this run only finishes that undo."""
        return bool(self.in_phases(*UNDO_PHASES))

    def in_phases(self, *phases: str) -> dict[str, list[str]]:
        """The services that are in one of these phases, by host."""
        return by_key(member for member, phase in self.phases.items() if phase in phases)

    @property
    def again_flag(self) -> str:
        """The flag that starts the restore anew.

        It names the restore to supersede, so a repeated command doesn't discard data twice.
        """
        return suggested_flag("restore_again", self.epoch)

    def command_args(self, command: str, *more: str) -> tuple[str, ...]:
        """The arguments of a host command. Each command names the restore that it belongs to."""
        return (command, self.archive.digest, str(self.epoch), *more)

    def services_on(self, host: str) -> set[str]:
        return {*self.to_retire.get(host, ()), *filter(None, [self.plan.services.get(host)])}

    def servers_before(self, phase: str) -> list[str]:
        """The servers that hadn't reached the phase when this run began.

        If z1 is `started`, and z2 and z3 are `swapped`, `servers_before("started")` is `["z2", "z3"]`, and
        `servers_before("finished")` has all three.
        """
        return [host for host, each in self.servers.items() if each is None or not each.has_reached(phase)]

    def hosts(self, action: str) -> list[str]:
        """The hosts of a step.

        Until a server has started, a rerun repeats all its steps, which replaces a copy that was lost.
        """
        if action == "retire":
            return list(self.to_retire)
        return self.servers_before("finished" if action in ("start", "finish") else "started")
