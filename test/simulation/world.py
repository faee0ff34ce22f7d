"""Everything except the controller: the hosts, their services, and the time."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from .backups import BackupWatch
from .clock import Clock
from .compiler import Files
from .host import Host, Service
from .mesos import Agents, Masters
from .moments import Moments
from .zookeeper import Ensemble


class World:
    def __init__(self, nodes: Mapping[str, str]) -> None:
        """`nodes` maps names to addresses."""
        self.clock = Clock()
        self.hosts: dict[str, Host] = {}
        self.add_hosts(nodes)
        self.ensemble, self.masters, self.agents = Ensemble(self), Masters(self), Agents(self)
        self.backups = BackupWatch()
        self.undone: set[int] = set()
        """The epochs of the restores that a host has begun to undo."""
        self.violations: dict[str, str] = {}
        """The first violation of each invariant."""
        self.excused = ""
        self.last_fault = 0.0
        self.injected: set[str] = set()
        """The kinds of the faults so far."""
        self.has_other_faults = False
        """Whether anything has gone wrong besides the `defect`."""
        self.trace: list[str] | None = None
        self.favorite = 0
        """The index of the host that wins tied elections."""
        self.first_pid = 0
        """Processes up to this one count as equally old."""
        self.defect = ""
        """How new files fail: `start`, `hang`, `lead` if only in a leader, or `register` if masters and agents don't connect."""
        self.proven: set[str] = set()
        """The digests of the files without that defect."""
        self.moments = Moments()
        self.on_stop: list[Callable[[Service], None]] = []
        self.latency = 0.0
        """An additional delay for the next command."""
        self.holds_next_command = False
        self.has_rival = False
        """Whether a second run is in progress."""
        self._number = 0

    def add_hosts(self, nodes: Mapping[str, str]) -> None:
        for name, address in nodes.items():
            self.hosts.setdefault(address, Host(self, name, address, len(self.hosts)))

    def host(self, name: str) -> Host:
        return next(host for host in self.hosts.values() if host.name == name)

    def services(self) -> list[Service]:
        return [service for host in self.hosts.values() for service in host.services.values()]

    def model(self, service: Service) -> Ensemble | Masters | Agents:
        if service.name == self.ensemble.name:
            return self.ensemble
        return self.masters if service.name == self.masters.name else self.agents

    def changed(self, service: Service) -> None:
        self.model(service).update()

    def next_number(self) -> int:
        self._number += 1
        return self._number

    def rank(self, host: Host) -> int:
        return (host.index - self.favorite) % len(self.hosts)

    def is_defective(self, files: Files | None) -> bool:
        return bool(self.defect) and files is not None and files.digest not in self.proven

    def defect_of(self, service: Service) -> str:
        return self.defect if service.process and self.is_defective(service.process.files) else ""

    def elected(self, service: Service) -> None:
        self.log(f"{service.name} on {service.host.name} is elected")
        process = service.process
        if self.defect_of(service) == "lead":
            self.clock.after(0.5, lambda: service.crash(process))

    def violate(self, invariant: str, message: str) -> None:
        if invariant not in self.violations and not self.excused:
            self.log(f"VIOLATION: {invariant}: {message}")
            self.violations[invariant] = message

    def excuse(self, reason: str) -> None:
        """No executor could finish this scenario, so the rest of it doesn't count."""
        self.log(f"EXCUSED: {reason}")
        self.excused = self.excused or reason

    def log(self, text: str) -> None:
        if self.trace is not None:
            self.trace.append(f"{self.clock.now % 1_000_000:7.1f} {text}")
