"""The host commands of src/runtime/host/rollout/restore*.sh. test/integration interrupts the real scripts on real files."""

from copy import copy
from dataclasses import replace

from .commands import ExitError, Shell, Stage, Waiting
from .compiler import Files
from .host import Data, Restore, Service
from .zookeeper import EPOCH

FENCE = 502


def epoch_of(data: Data | None) -> int:
    return data.position // EPOCH if data else 0


class RestoreShell(Shell):
    """Adds restores to the commands of a rollout."""

    def do_gather(self, *words: str) -> Waiting[None]:
        yield from super().do_gather(*words)
        restored = [each for each in self.host.services.values() if each.restore.phase]
        self.lines += [f"restore {s.name} {s.restore.backup} {s.restore.epoch} {s.restore.phase}" for s in restored]
        self.lines += [f"held {each.name}" for each in self.host.services.values() if each.restore.is_held]

    def report_data(self, service: Service, files: Files | None) -> None:
        super().report_data(service, files)
        if files and service.name == self.world.ensemble.name:
            self.report_fact(service, f"epoch {epoch_of(service.data) if self.host.is_mounted else 0}")
            self.report_progress(service)
            if service.restore.phase in ("started", "withdrawn"):
                self.report_fact(service, f"undo {self.undo_state(service)}")

    def report_progress(self, service: Service) -> None:
        restore = service.restore
        self.report_fact(service, restore.phase and f"restore {restore.backup} {restore.epoch} {restore.phase}")

    def end_restore_command(self) -> None:
        self.report_progress(self.service)
        self.report_host(self.service)

    def do_change(self, owner: str) -> Waiting[None]:
        if self.service.restore.is_held:
            raise ExitError(2, "A restore was interrupted on this host. Run it again to finish it.")
        yield from super().do_change(owner)

    def open_restore(self, backup: str, epoch: str, *allowed: str, service: Service | None = None) -> Waiting[str]:
        yield from self.open_records()
        restore = (service or self.service).restore
        phase = restore.phase if (restore.backup, restore.epoch) == (backup, int(epoch)) else ""
        phase = "" if phase == "retired" and service is None else phase
        if allowed and phase not in allowed:
            raise ExitError(2, f"The restore is {phase or 'not staged'} on this host, but it must be {allowed[0]}.")
        return phase

    def refuse_later_epoch(self, epoch: str) -> None:
        if epoch_of(self.service.data) > int(epoch):
            raise ExitError(2, f"{self.service.name} is already in a later epoch.")

    def has_restored_data(self) -> bool:
        service, restore = self.service, self.service.restore
        is_in_place = restore.phase not in ("staged", "stopped") and service.data and service.data.mark == restore.epoch
        return self.host.is_mounted and bool(restore.staged or is_in_place)

    def require_restored_data(self) -> None:
        if not self.has_restored_data():
            raise ExitError(2, "The unpacked backup is missing.")

    def stop_for_restore(self) -> Waiting[None]:
        service = self.service
        self.require_space(4)
        service.is_paused = service.restore.is_held = True
        yield Stage("held")
        yield from self.stop_predecessor(service)
        self.stop_service(service)
        yield Stage("stopped")
        if service.process:
            raise ExitError(4, f"{service.name} is stopped, but its port is held by a process.")

    def do_restore_stage(self, backup: str, epoch: str) -> Waiting[None]:
        phase, restore = (yield from self.open_restore(backup, epoch)), self.service.restore
        if phase in ("started", "finished") or (phase and self.has_restored_data()):
            self.end_restore_command()
            return
        self.refuse_later_epoch(epoch)
        if not self.host.is_mounted or not self.command.upload:
            raise ExitError(2, "The backup can't be unpacked on this host.")
        restore.phase, restore.staged, restore.previous, restore.failure = "", None, None, ()
        self.require_space(2)
        yield Stage("unpacking")
        restore.staged = Data(self.world.ensemble.backup, int(epoch) * EPOCH + FENCE, mark=int(epoch))
        restore.staged.is_corrupt = bool(getattr(self.world.ensemble, "flaw", ""))
        restore.backup, restore.epoch, restore.phase = backup, int(epoch), "staged"
        self.end_restore_command()

    def do_restore_discard(self, backup: str, epoch: str) -> Waiting[None]:
        if (yield from self.open_restore(backup, epoch, "staged", "")):
            self.service.restore = replace(self.service.restore, phase="", staged=None)

    def do_restore_stop(self, backup: str, epoch: str) -> Waiting[None]:
        phase = yield from self.open_restore(
            backup, epoch, "staged", "stopped", "swapping", "swapped", "started", "finished"
        )
        if phase == "staged":
            self.refuse_later_epoch(epoch)
            if not self.service.restore.is_held:
                self.require_space(4)
                self.service.restore.intact = "paused" if self.service.is_paused else "running"
            yield from self.stop_for_restore()
            self.service.restore.phase = "stopped"
        self.end_restore_command()

    def do_restore_swap(self, backup: str, epoch: str, owner: str) -> Waiting[None]:
        phase = yield from self.open_restore(backup, epoch, "stopped", "swapping", "swapped", "started", "finished")
        service, restore = self.service, self.service.restore
        if phase not in ("stopped", "swapping"):
            self.end_restore_command()
            return
        self.require_restored_data()
        yield from self.stop_for_restore()
        if phase == "stopped":
            self.refuse_later_epoch(epoch)
            restore.previous, restore.has_lost_previous = _saved(service) if restore.intact else None, False
        restore.phase, restore.intact = "swapping", ""
        yield Stage("previous data saved")
        service.placed = service.deployed = self.files
        service.owner, service.attempt, service.undo, service.has_drift, service.is_ended = (
            owner,
            None,
            None,
            False,
            False,
        )
        yield Stage("files placed")
        if restore.staged:
            service.replace_data(replace(restore.staged, id=self.variables["data_id"]))
            service.has_marker, restore.staged = False, None
            self.world.ensemble.swapped(restore.epoch)
        yield Stage("data swapped")
        restore.phase = "swapped"
        self.end_restore_command()

    def do_restore_start(self, backup: str, epoch: str) -> Waiting[None]:
        phase = yield from self.open_restore(backup, epoch, "swapped", "started", "withdrawn", "finished")
        service = self.service
        if phase in ("swapped", "withdrawn"):
            self.require_restored_data()
            self.require_space(4)
            service.restore.phase = "started"
            yield Stage("marked")
        if service.restore.is_held:
            service.is_paused = service.restore.is_held = False
        service.stopped_by = ""
        reached = (yield from self.await_health(service, "")) if self.restart_cleanly(service) else None
        if reached is None:
            cause = getattr(self.world.ensemble, "flaw", "") if service.logs_corruption else ""
            facts = ["logged Unable to load database", f"cause {cause}"] if cause else []
            service.restore.failure = (f"{service.name} is not healthy with the restored data.", *facts)
            self.lines += service.restore.failure
            raise ExitError(3, "")
        self.report_process(service, reached)
        self.end_restore_command()

    def do_restore_finish(self, backup: str, epoch: str) -> Waiting[None]:
        if (yield from self.open_restore(backup, epoch, "started", "finished")) == "started":
            if not self.service.is_up or self.service.process.is_overloaded:
                raise ExitError(3, "It doesn't report its version.")
            self.require_space(4)
            self.service.restore.phase, self.service.restore.previous = "finished", None
        self.end_restore_command()

    # restore-undo.sh

    def keep_retired(self, service: Service) -> Restore | None:
        if "restore" not in self.variables:
            return None
        backup, epoch = self.variables["restore"].split()
        if (service.restore.epoch, service.restore.phase) != (int(epoch), "retired"):
            service.restore = Restore(backup, int(epoch), "retired", previous=_saved(service))
        return service.restore

    def undo_state(self, service: Service) -> str:
        data, restore = service.data, service.restore
        if not (self.host.is_mounted and data and data.mark == restore.epoch):
            return "unknown"
        if data.position != restore.epoch * EPOCH + FENCE:
            return "used"
        return "possible" if restore.previous and not restore.has_lost_previous else "unkept"

    def do_restore_withdraw(self, backup: str, epoch: str) -> Waiting[None]:
        yield from self.open_restore(backup, epoch, "started", "withdrawn")
        if self.undo_state(self.service) != "possible":
            raise ExitError(2, "The restore can't be undone on this host.")
        yield from self.stop_for_restore()
        self.service.restore.phase = "withdrawn"
        self.end_restore_command()

    def do_restore_revert(self, backup: str, epoch: str, name: str) -> Waiting[None]:
        service = self.host.service(name)
        allowed = ("withdrawn", "retired", "reverting", "reverted", "undone")
        phase, restore = (yield from self.open_restore(backup, epoch, *allowed, service=service)), service.restore
        self.lines += [f"failure {line}" for line in restore.failure]
        if phase not in ("reverted", "undone"):
            if not self.host.is_mounted or (phase == "withdrawn" and self.undo_state(service) == "used"):
                raise ExitError(2, "The previous data can't be put back.")
            self.require_space(4)
            service.is_paused = restore.is_held = True
            restore.phase, previous = "reverting", restore.previous
            self.world.undone.add(restore.epoch)
            yield Stage("marked")
            self.stop_service(service)
            if service.data is None or service.data.mark == restore.epoch:
                service.data = None if restore.has_lost_previous else previous.data
            yield Stage("data reverted")
            self.require_space(4)
            for field in ("placed", "has_drift", "deployed", "owner", "is_ended", "attempt", "has_marker"):
                setattr(service, field, getattr(previous, field))
            service.predecessor = copy(previous.predecessor)
            service.stopped_by = service.stopped_by or previous.stopped_by
            yield Stage("files reverted")
            restore.phase = "reverted"
        self.report_progress(service)
        self.report_host(service)

    def do_restore_restart(self, backup: str, epoch: str, name: str) -> Waiting[None]:
        service = self.host.service(name)
        restore, is_running = service.restore, True
        if (yield from self.open_restore(backup, epoch, "reverted", "undone", service=service)) == "reverted":
            service.is_paused, restore.is_held = restore.previous.restore.intact == "paused", False
            if not service.is_paused and self.has_predecessor(service):
                service.predecessor.is_disabled = False
            yield Stage("unmarked")
            if not (service.is_paused or service.stopped_by or service.process) and (
                service.deployed or self.has_predecessor(service)
            ):
                is_running = self.start_as_before(service) and (yield from self.await_health(service, ""))
            self.require_space(4)
            restore.phase, restore.previous = "undone", None
        if not is_running:
            raise ExitError(3, f"{name} doesn't start with its previous data and files either.")
        self.report_progress(service)
        self.report_host(service)

    def do_restore_forget(self, backup: str, epoch: str, name: str) -> Waiting[None]:
        service = self.host.service(name)
        if (yield from self.open_restore(backup, epoch, service=service)) == "retired":
            service.restore = Restore()


def _saved(service: Service) -> Service:
    return replace(service, restore=copy(service.restore), predecessor=copy(service.predecessor))
