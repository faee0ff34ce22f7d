"""The host commands of maintenance.sh."""

from dataclasses import replace

from .commands import ExitError, Stage, Waiting
from .host import Service
from .restore_commands import RestoreShell

SHUTDOWN_SECONDS, BOOT_SECONDS, COMMAND_SECONDS = 5, 20, 50
"""The command outlasts a permit."""


class MaintenanceShell(RestoreShell):
    def do_gather(self, *words: str) -> Waiting[None]:
        yield from super().do_gather(*words)
        self.lines += [f"progress {line}" for line in self.host.progress.values()]

    def do_note_progress(self, phase: str) -> Waiting[None]:
        yield from self.open_under_lock()
        self.record_progress(phase)

    def record_progress(self, phase: str) -> None:
        self.require_space(4)
        progress = self.variables["progress"]
        self.host.progress[progress.split()[0]] = f"{progress} {phase} {self.host.boot}"

    def do_run_command(self) -> Waiting[None]:
        yield from self.do_note_progress("running")
        yield Stage("running")
        yield COMMAND_SECONDS
        if self.command.input == b"false":
            raise ExitError(4, "The command has failed with exit status 1.")
        self.record_progress("ran")
        self.host.commands_run += 1

    def do_retire_agent(self, name: str) -> Waiting[None]:
        yield from self.open_under_lock()
        yield from self.retire(self.host.service(name))

    def do_reboot_host(self, *names: str) -> Waiting[None]:
        host = self.host

        def shut_down() -> None:
            host.requested_reboots += 1
            host.power_off()
            self.clock.after(BOOT_SECONDS, host.power_on)

        yield from self.do_note_progress("rebooting")
        for name in names:
            self.stop_service(host.service(name))
            yield Stage("stopped")
        if not host.ignores_reboots:
            host.after(SHUTDOWN_SECONDS, shut_down)

    def do_restart_service(self, name: str) -> Waiting[None]:
        yield from self.open_under_lock()
        yield from self.restart_as_deployed(self.host.service(name))

    def do_add_voter(self, name: str) -> Waiting[None]:
        service, line = self.host.service(name), self.variables["new_record"]
        yield from self.open_under_lock()
        self.require_space(4)
        service.placed, service.has_drift = replace(service.placed, line=line), True
        yield Stage("files placed")
        yield from self.restart_as_deployed(service)
        yield Stage("started")
        self.require_space(4)
        service.deployed = replace(service.deployed, line=line)

    def restart_as_deployed(self, service: Service) -> Waiting[None]:
        self.stop_service(service)
        yield Stage("stopped")
        if absence := int(self.variables.get("absence", 0)):
            yield absence
        yield from self.start_and_await(service, service.identity)

    def do_start_service(self, name: str) -> Waiting[None]:
        yield from self.open_under_lock()
        self.host.service(name).stopped_by = ""
        yield Stage("unmarked")
        yield from self.start_and_await(self.host.service(name), "")

    def start_and_await(self, service: Service, identity: str) -> Waiting[None]:
        reached = (yield from self.await_health(service, identity)) if service.start() else None
        if reached is None:
            raise ExitError(3, f"{service.name} is not healthy. It has exited.")
        self.report_process(service, reached)
        self.report_fact(service, service.identity and f"identity {service.identity}")
        self.report_host(service)

    def do_stop_service(self, name: str) -> Waiting[None]:
        service = self.host.service(name)
        yield from self.open_under_lock()
        if not service.stopped_by:
            self.require_space(4)
            service.stopped_by = self.variables["stopped_by"]
        yield Stage("marked")
        yield from self.retire(service)
        self.stop_service(service)
        self.report_process(service, "stopped")
        self.report_host(service)
