"""The invariants of the backups that precede a risky change."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from .host import Archive

if TYPE_CHECKING:
    from .invocation import Invocation
    from .session import Session


@dataclass
class BackupWatch:
    """Observes all runs of a scenario."""

    change: str = ""
    """The ID of the risky change; empty if the scenario has none, or no `backup`."""
    members: set[tuple[str, str]] = field(default_factory=set)
    """The hosts and services that had data before it."""
    earlier: list[Archive] = field(default_factory=list)
    """The ensemble's archives from before the first disruptive action."""
    has_changed: bool = False
    """Whether a service has completed a step. Only tracked while no fault can have hidden that from a later run."""

    def stopped(self, session: Session) -> None:
        run, world = session.run, session.world
        if run.project.plan.change != self.change:
            self.change = ""
        if not self.change or self.earlier:
            return
        hosts = world.hosts.values()
        self.earlier = [each for host in hosts for each in host.archives if each.service == "zookeeper"]
        # A run can only replace an earlier backup if the ensemble serves.
        required = run.watch.acknowledged if not world.last_fault else 0
        # Without a healthy server, the operator has to skip the backup.
        is_waived = "mesosc_skip_backup" in run.flags.variables and any(host.has_lost_data for host in hosts)
        if not is_waived and not any(not required & ~archive.writes for archive in self.earlier):
            world.violate("no backup", f"{session.title}, without a backup of the acknowledged writes")

    def finished(self, session: Session) -> None:
        """Called when a command has succeeded."""
        host, world = session.host, session.world
        if session.run.project.plan.change != self.change:
            return
        if session.name == "back_up" and self.has_changed and self._listed(session.run):
            world.violate("backup replaced", f"{session.title}, although the change had begun")
        if session.name == "revert":
            self.has_changed = False
        if session.name != "change" or session.step.is_fresh(host.name) or host.has_lost_data:
            return
        name = session.step.service
        was_member = (host.name, name) in self.members
        self.has_changed |= was_member and not world.has_other_faults
        if was_member and name == world.masters.name and name not in {each.service for each in host.archives}:
            world.violate("no backup", f"{session.title}, without a backup of its replicated log")

    def ended(self, run: Invocation) -> None:
        paths = [archive.path for archive in self._listed(run)]
        is_named = any(
            f":{path}" in line for path in paths for line in run.output.splitlines() if "mesosc restore" in line
        )
        if run.status == 2 and paths and not is_named and not run.world.has_rival:
            run.world.violate("unnamed backup", f"a failed run doesn't say how to restore {paths[0]}: {run.output}")

    def _listed(self, run: Invocation) -> list[Archive]:
        """The earlier archives that the hosts have reported to this run."""
        replies = [each.reply.lines for _, each in run.sessions if each.reply]
        readable = {
            line for lines in replies if not any(each.startswith("problem") for each in lines) for line in lines
        }
        return [archive for archive in self.earlier if archive.line in readable]
