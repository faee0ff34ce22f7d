"""The host commands of targets/runtime/host/rollout/restore*.sh. test/integration interrupts the real scripts on real files."""

from __future__ import annotations

from dataclasses import replace

from .commands import PHASE, ExitError, Shell, Waiting
from .compiler import Files
from .host import Data, Service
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

    def open_restore(self, backup: str, epoch: str, *allowed: str) -> Waiting[str]:
        yield from self.open_records()
        restore = self.service.restore
        phase = restore.phase if (restore.backup, restore.epoch) == (backup, int(epoch)) else ""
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
        yield PHASE
        yield from self.stop_predecessor(service)
        self.stop_service(service)
        yield PHASE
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
        restore.phase, restore.staged = "", None
        self.require_space(2)
        yield PHASE
        restore.staged = Data(self.world.ensemble.backup, int(epoch) * EPOCH + FENCE, mark=int(epoch))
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
        restore.phase = "swapping"
        yield PHASE
        service.placed = service.deployed = self.files
        service.owner, service.attempt, service.undo, service.has_drift, service.is_ended = (
            owner,
            None,
            None,
            False,
            False,
        )
        yield PHASE
        if restore.staged:
            service.data, restore.staged = replace(restore.staged, id=self.variables["data_id"]), None
            service.has_marker = False
            self.world.ensemble.swapped(restore.epoch)
        yield PHASE
        restore.phase = "swapped"
        self.end_restore_command()

    def do_restore_start(self, backup: str, epoch: str) -> Waiting[None]:
        phase, service = (yield from self.open_restore(backup, epoch, "swapped", "started", "finished")), self.service
        if phase == "swapped":
            self.require_restored_data()
            self.require_space(4)
            service.restore.phase = "started"
            yield PHASE
        if service.restore.is_held:
            service.is_paused = service.restore.is_held = False
        reached = (yield from self.await_health(service, "")) if self.restart_cleanly(service) else None
        if reached is None:
            raise ExitError(3, f"{service.name} is not healthy with the restored data.")
        self.report_process(service, reached)
        self.end_restore_command()

    def do_restore_finish(self, backup: str, epoch: str) -> Waiting[None]:
        if (yield from self.open_restore(backup, epoch, "started", "finished")) == "started":
            if not self.service.is_up or self.service.process.is_overloaded:
                raise ExitError(3, "It doesn't report its version.")
            self.require_space(4)
            self.service.restore.phase = "finished"
        self.end_restore_command()
