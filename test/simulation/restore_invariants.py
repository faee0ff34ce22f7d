"""The invariants of a restore. It discards writes on purpose, but only once, and the old data returns only if the backup never served."""

from typing import TYPE_CHECKING

from mesosc_rollout.hosts.connection import Reply

from .host import Service
from .invariants import Watch
from .restore_commands import epoch_of
from .zookeeper import Ensemble

if TYPE_CHECKING:
    from .session import Session
    from .world import World


class RestoredEnsemble(Ensemble):
    """A generation is the history that descends from one restore. It is named after that restore's epoch."""

    def __init__(self, world: World, backup: int) -> None:
        vars(self).update(vars(world.ensemble))
        self.backup = backup
        """The writes in the archive."""
        self.epochs = {0}
        self.generation = 0
        """The latest one that has served."""
        self.may_rewind = True
        """Whether the operator has asked for a restore that hasn't served yet."""
        self.flaw = ""
        """What a server logs when it fails to start with the backup."""

    def destroy(self, victim: Service) -> None:
        """After the last copy of the restored data is destroyed, the same restore has no writes to discard."""
        super().destroy(victim)
        services = [host.service(self.name) for host in self.world.hosts.values()]
        copies = [copy for each in services for copy in (each.data, *each.aside)]
        self.may_rewind |= all(epoch_of(copy) < self.generation for copy in copies)

    def swapped(self, epoch: int) -> None:
        self.epochs.add(epoch)

    def write(self, leader: Service, followers: list[Service]) -> None:
        generation, name = max(each for each in self.epochs if each <= epoch_of(leader.data)), leader.host.name
        if generation < self.generation:
            self.world.violate("old data", f"{name} serves data from before the restore")
        if generation in self.world.undone:
            self.world.violate("undone data", f"{name} serves the backup, although the restore was undone")
        if generation > self.generation:
            if leader.data.writes != self.backup:
                self.world.violate("wrong data", f"{name} serves something other than the backup")
            if not self.may_rewind:
                self.world.violate("second rewind", f"{name} serves the backup again, although nobody asked for that")
            self.generation, self.acknowledged, self.holders, self.may_rewind = generation, self.backup, set(), False
        super().write(leader, followers)

    def check_partitions(self) -> None:
        if self.generation == max(self.epochs - self.world.undone):
            super().check_partitions()


class RestoreWatch(Watch):
    """Observes one run of restore.yml."""

    def stop(self, session: Session, service: Service) -> None:
        run = self.run
        if run.flags.check or not run.flags.variables.get("mesosc_confirm_restore"):
            self.world.violate("unconfirmed", f"{session.title} without a confirmation")
        unready = [host.name for host in self.world.hosts.values() if host.lacks_software]
        if session.name == "stop":
            # A former server that returns after the restore is removed without a restart of the others.
            unready = [host for host in unready if not self.world.host(host).service(service.name).is_healthy]
        if service.pid and set(unready) & set(run.project.plan.nodes):
            message = f"{session.title}, although the server can't start on {unready[0]}"
            self.world.violate("late refusal", message, self.action())
        if session.shell.predecessor_pid(service) and service.predecessor.is_disabled:
            service.kill()
        service.stop()
        self.has_disrupted = True

    def finished(self, session: Session, reply: Reply) -> None:
        """The invariants of a rollout's commands don't apply."""

    def ended(self) -> None:
        run, world = self.run, self.world
        for host in world.hosts.values() if run.status is not None else ():
            if host.lock == str(run.holder) and host not in self.unreached:
                world.violate("lock", f"the run has ended, and kept its lock on {host.name}")
        if world.ensemble.generation in world.undone:
            world.violate("lost write", "the restore was undone, although its data had served")
        is_restored = world.ensemble.has_quorum() and world.ensemble.generation == max(world.ensemble.epochs) > 0
        if run.status == 0 and run.output.startswith("Restored") and not world.has_rival and not is_restored:
            message = "exit status 0, but the ensemble doesn't serve the restored data"
            world.violate("false success", message, self.last_check)
