"""The connection from a run to a simulated host."""

from typing import TYPE_CHECKING

from mesosc_rollout.base.errors import UnreachableError
from mesosc_rollout.hosts.connection import Command, Label, Reply

from .clock import Waiter
from .commands import DISRUPTIVE, Stage
from .host import Host, Service
from .maintenance_commands import MaintenanceShell
from .moments import CommandMoments
from .unobservable import Action

if TYPE_CHECKING:
    from .invocation import Invocation

LATENCY = 0.005
CONNECT_TIMEOUT = 10
KEEPALIVE_TIMEOUT = 30


class Session:
    """One command. It keeps running if the connection is lost, or the controller is killed."""

    def __init__(
        self, run: Invocation, host: Host, command: Command, label: Label, moments: CommandMoments | None
    ) -> None:
        self.moments = moments
        self.run, self.host, self.world, self.command, self.label = run, host, host.world, command, label
        self.step = label.step if label.phase == "step" else None
        self.name = command.words[0]
        self.title = f"{self.name} on {host.name}"
        self.is_disruptive = self.name in DISRUPTIVE
        self.shell = MaintenanceShell(
            host, command, run.project.compiled.scripts.get(command.script), self._stop_service
        )
        self.shell.bundle = run.project.compiled.bundle_scripts.get(command.script)
        self.waiter, self.is_dropped = Waiter(), False
        self.reply: Reply | None = None
        self.first_stop: Action | None = None
        """Set once it has stopped a service, or found it stopped."""
        self.has_ended_quorum = False
        self.was_healthy = False
        """Whether that service was healthy, regardless of its probe results."""
        self._progress = self.shell.run()

    def send(self) -> Reply:
        world, host = self.world, self.host
        if self.moments:
            self.moments.before()
        self.run.check_killed()
        if not host.is_reachable or host.name in self.run.unreachable:
            world.clock.after(CONNECT_TIMEOUT, self.waiter)
        elif world.holds_next_command:
            self._hold()
        else:
            host.sessions.append(self)
            host.after(LATENCY + world.latency, self._resume)
            world.latency = 0
        world.clock.after(self.command.seconds, self.waiter)
        self.run.wait(self.waiter)
        lines = (str(self.reply.status), *self.reply.lines) if self.reply else ()
        self.run.replies.append("\n".join([self.title, *lines]))
        self.run.watch.answered(self)
        if self.reply is None:
            self.is_dropped = True
            world.log(f"{self.run.name}: {self.moments or self.title}: unreachable")
            raise UnreachableError("Connection timed out")
        return self.reply

    def drop(self) -> None:
        self.is_dropped = True
        self.world.clock.after(KEEPALIVE_TIMEOUT, self.waiter)

    def _hold(self) -> None:
        """The command is stuck until the worst moment: when a later run has stopped a service on another host."""
        world, boot = self.world, self.host.boot
        world.holds_next_command, self.is_dropped = False, True

        def deliver(stopped: Service) -> None:
            if stopped.host is not self.host and self.waiter.is_over and self.host.boot == boot:
                world.on_stop.remove(deliver)
                self.host.after(0, self._resume)

        world.on_stop.append(deliver)

    def _resume(self) -> None:
        try:
            wait = next(self._progress)
        except StopIteration as end:
            self._finish(Reply(end.value, tuple(self.shell.lines)))
            return
        self.host.after(wait, self._resume)
        if isinstance(wait, Stage):
            self.world.log(f"{self.run.name}: {self.title} ({wait.name})")
            self.moments.during(wait.name)

    def _finish(self, reply: Reply) -> None:
        world = self.world
        if world.trace is not None:
            shown = [
                line
                for line in reply.lines
                if " status " in line or line.startswith(("locked", "same", "changed", "new"))
            ]
            world.log(f"{self.run.name}: {self.moments or self.title}: {reply.status} {', '.join(shown)}")
        self.run.watch.finished(self, reply)
        if self.moments:
            self.moments.after()
        if not self.is_dropped:
            self.host.sessions.remove(self)
            self.reply = reply
            world.clock.after(LATENCY, self.waiter)

    def _stop_service(self, service: Service) -> None:
        self.run.watch.stop(self, service)
        self.first_stop = self.first_stop or self.run.watch.action()
        for listener in list(self.world.on_stop):
            listener(service)
