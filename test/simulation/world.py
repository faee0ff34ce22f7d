"""Everything except the controller: the hosts, their services, and the time."""

from collections.abc import Callable, Mapping

from .backups import BackupWatch
from .clock import Clock
from .compiler import Files
from .host import Host, Service
from .mesos import Agents, Masters
from .moments import Moments
from .unobservable import Action, Suspicion
from .zookeeper import Ensemble

DEAD_END = "no end"
RECOVERY = (DEAD_END, "advice", "unnamed backup", "late refusal", "lock")
"""These invariants only have to hold after one fault. All others hold after any number."""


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
        self.shortfalls: dict[str, str] = {}
        """The invariants of RECOVERY that several faults have broken. They are only counted."""
        self.suspicions: list[Suspicion] = []
        self.excused: dict[Action, str] = {}
        """For each action that an unobservable fault excuses, the first invariant that it has violated."""
        self.faults = 0
        self.last_fault = 0.0
        self.struck_at: dict[str, float] = {}
        """The time of each host's last fault."""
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
        """A predecessor runs with its own files, which no rollout has written."""
        process, predecessor = service.process, service.predecessor
        if process is None or (process.is_manual and predecessor and process.files.digest == predecessor.files.digest):
            return ""
        return self.defect if self.is_defective(process.files) else ""

    def elected(self, service: Service) -> None:
        self.log(f"{service.name} on {service.host.name} is elected")
        process = service.process
        if self.defect_of(service) == "lead":
            self.clock.after(0.5, lambda: service.crash(process))

    def violate(self, invariant: str, message: str, action: Action | None = None) -> None:
        """If an action is given, unobservable.py decides at the end of the scenario whether a fault excuses it."""
        if invariant in RECOVERY and self.faults > 1:
            self.log(f"AFTER SEVERAL FAULTS: {invariant}: {message}")
            self.shortfalls.setdefault(invariant, message)
        elif action and self.faults:
            self.log(f"SUSPICION: {invariant}: {message}")
            self.suspicions.append(Suspicion(invariant, message, action))
        elif invariant not in self.violations:
            self.log(f"VIOLATION: {invariant}: {message}")
            self.violations[invariant] = message

    @property
    def problems(self) -> dict[str, str]:
        """For a written scenario, which has to reach its end after any number of faults."""
        return {**self.violations, **self.shortfalls}

    @property
    def is_over(self) -> bool:
        """Whether the operator has no reason to go on."""
        return bool(self.violations) or DEAD_END in self.shortfalls

    def tolerated(self) -> list[str]:
        """The events that a campaign reports, but doesn't fail for."""
        shortfalls = ["dead end" if each == DEAD_END else f"after several faults: {each}" for each in self.shortfalls]
        return [*shortfalls, *(f"excused: {each}" for each in self.excused.values())]

    def log(self, text: str) -> None:
        if self.trace is not None:
            self.trace.append(f"{self.clock.now % 1_000_000:7.1f} {text}")
