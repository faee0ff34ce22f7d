"""Simulated hosts: their files, data and processes, the init system, and the start guard (targets/runtime/host/guard)."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from .compiler import BundleFiles, Files

if TYPE_CHECKING:
    from .session import Session
    from .world import World

STARTUP_SECONDS = 2
HEALTHY = ("working", "leading", "sole")


@dataclass
class Data:
    writes: int = 0
    """A bit for each write of the client."""
    position: int = 0
    is_initialized: bool = False
    """Whether a master's replica may vote."""
    id: str = ""
    is_foreign: bool = False
    is_diverged: bool = False
    """Only its digest differs from the other servers'."""
    is_corrupt: bool = False
    """A running process is unaffected, but the next one exits."""
    time: float = 0
    """Of its last transaction."""
    mark: int = 0
    """The epoch of the restore that unpacked it."""


@dataclass
class Restore:
    """The directory SERVICE.restore."""

    backup: str = ""
    epoch: int = 0
    phase: str = ""
    staged: Data | None = None
    is_held: bool = False
    """Whether SERVICE.paused is a restore's."""
    intact: str = ""
    """The file SERVICE.intact."""
    previous: Service | None = None
    """A copy of the service from before the swap or the removal."""
    has_lost_previous: bool = False
    failure: tuple[str, ...] = ()


@dataclass(eq=False)
class Process:
    files: Files
    pid: int
    is_manual: bool = False
    """Started manually, so the init system doesn't manage it."""
    started: float = 0
    is_listening: bool = False
    is_overloaded: bool = False
    """It serves its clients, but health checks time out."""
    has_expired_certificate: bool = False
    mismatches: int = 0
    logged_writes: int | None = None
    """After a failed write of its transaction log: the writes from before it, which are all that outlast the process."""
    leader: Service | None = None
    """The leader that it follows, which may be its own service."""
    registered: float | None = None
    """When an agent found a leading master, which doesn't necessarily list the agent."""


@dataclass
class Attempt:
    """The directory SERVICE.change, or SERVICE.undo."""

    before: str
    identity: str
    joined: bool
    is_saved: bool = False
    """Whether former.tar exists."""
    former: Files | None = None
    had_drift: bool = False
    pending: Files | None = None
    previous: Files | None = None
    """The deployed files before the change."""
    is_emptied: bool = False
    keeps_data: bool = False
    backup: tuple[Data | None, bool, str] = (None, False, "")
    """The data, the marker and the identity from before a fresh start."""


@dataclass
class Predecessor:
    """What ran an imported daemon."""

    files: Files
    is_service: bool
    """It starts at boot, unless it is disabled."""
    is_disabled: bool = False
    is_saved: bool = False
    """Whether SERVICE.predecessor exists."""
    respawns: bool = False
    is_shared: bool = False
    """Its unit also runs something else."""

    @property
    def starts_at_boot(self) -> bool:
        return self.is_service and not self.is_disabled


@dataclass(frozen=True)
class Archive:
    service: str
    id: str
    reason: str
    origin: str
    data: Data
    time: float

    @property
    def writes(self) -> int:
        return self.data.writes

    @property
    def path(self) -> str:
        return f"/backup/{self.service}-{self.id}-{self.reason}.tar"

    @property
    def line(self) -> str:
        return f"backup {self.service} {self.id} {self.reason} {self.origin} {self.path}"


@dataclass
class Bundle:
    owner: str
    files: BundleFiles
    """The deployed files, or those of an interrupted first delivery."""
    is_interrupted: bool = False
    temporary_rules: str = ""
    """For a firewall: the text of their file."""


@dataclass(eq=False)
class Service:
    host: Host = field(repr=False)
    name: str
    placed: Files | None = None
    """The files that the service starts with."""
    has_drift: bool = False
    deployed: Files | None = None
    """The files that /var/lib/mesosc lists."""
    owner: str | None = None
    is_ended: bool = False
    last_quorum: str = ""
    is_paused: bool = False
    stopped_by: str = ""
    attempt: Attempt | None = None
    undo: Attempt | None = None
    data: Data | None = None
    aside: list[Data] = field(default_factory=list)
    """The data that was moved aside."""
    has_marker: bool = False
    identity: str = ""
    process: Process | None = None
    predecessor: Predecessor | None = None
    restore: Restore = field(default_factory=Restore)
    logs_corruption: bool = False
    restart_token: int = 0
    """Not 0 while the init system is about to start the service again."""

    @property
    def pid(self) -> int:
        """0 unless the init system has started it."""
        return self.process.pid if self.process and not self.process.is_manual else 0

    @property
    def is_up(self) -> bool:
        """Whether its peers can talk to it."""
        return self.process is not None and self.process.is_listening and not self.host.is_frozen

    @property
    def is_healthy(self) -> bool:
        return self.is_up and self.host.world.model(self).status(self) in HEALTHY

    @property
    def archived(self) -> list[Data]:
        return [each.data for each in self.host.archives if each.service == self.name]

    def replace_data(self, data: Data | None) -> None:
        self.aside += filter(None, [self.data])
        self.data, self.logs_corruption = data, False

    def start(self) -> bool:
        files, world = self.placed, self.host.world
        if self.pid or files is None or self.stopped_by or (files.directories and not self.host.is_mounted):
            return bool(self.pid)
        if self.process or self.is_paused or (files.directories and self.has_marker and self.data is None):
            self._restart_later()
            return False
        if files.directories:
            self.data, self.has_marker = self.data or Data(), True
        process = self.launch(files)
        if world.defect_of(self) == "start" or self.name in self.host.lacks_software:
            world.clock.after(0.5, lambda: self.crash(process))
        return True

    def launch(self, files: Files, *, is_manual: bool = False) -> Process:
        world = self.host.world
        process = self.process = Process(files, world.next_number(), is_manual, world.clock.now)
        self.restart_token = 0

        def listen() -> None:
            if self.process is process and world.defect_of(self) != "hang":
                process.is_listening = True
                world.changed(self)

        is_corrupt = bool(self.data and self.data.is_corrupt)
        # The scripts read only the log of the generated service.
        self.logs_corruption = self.logs_corruption if is_manual else is_corrupt
        if is_corrupt:
            world.clock.after(0.5, lambda: self.crash(process))
        world.clock.after(STARTUP_SECONDS, listen)
        return process

    def start_predecessor(self) -> None:
        """It has no start guard, but no `myid` either if its data is gone."""
        if self.process is None and self.host.is_mounted and (self.data or not self.predecessor.files.directories):
            self.launch(self.predecessor.files, is_manual=True)

    def resume_predecessor(self) -> None:
        """The boot hook of handover.sh."""
        predecessor, attempt = self.predecessor, self.attempt
        if not (predecessor and predecessor.is_service and predecessor.is_disabled and attempt and attempt.is_saved):
            return
        has_data = not predecessor.files.directories or (self.data and self.host.is_mounted and not attempt.is_emptied)
        if has_data and not (self.deployed or self.is_paused or self.process or self.restart_token):
            self.placed, predecessor.is_disabled = attempt.former, False
            self.start_predecessor()

    def stop(self) -> None:
        self.restart_token = 0
        if self.pid:
            self.kill()

    def kill(self) -> None:
        if self.process and self.data and self.process.logged_writes is not None:
            self.data.writes &= self.process.logged_writes
        self.process, self.restart_token = None, 0
        self.host.world.changed(self)

    def crash(self, process: Process | None) -> None:
        if process is not None and self.process is process:
            self.host.world.log(f"{self.name} on {self.host.name} exits")
            self.kill()
            if not process.is_manual:
                self._restart_later()

    def _restart_later(self) -> None:
        token = self.restart_token = self.host.world.next_number()
        self.host.after(self.host.restart_delay, lambda: self.start() if self.restart_token == token else None)


@dataclass(eq=False)
class Host:
    world: World = field(repr=False)
    name: str
    address: str
    index: int
    services: dict[str, Service] = field(default_factory=dict)
    is_on: bool = True
    is_frozen: bool = False
    has_ssh: bool = True
    is_mounted: bool = True
    is_writable: bool = True
    """False if the disk of /var/lib/mesosc is full. Files can still be created empty, renamed and deleted."""
    rejects_probes: bool = False
    """Its services are healthy, but reject the credentials of the health check."""
    recovery_seconds: float = 0
    """How long its master is not ready after the start of a ZooKeeper server."""
    has_lost_data: bool = False
    installed: list[str] = field(default_factory=list)
    """The packages and the directories of tarballs that rollouts have installed."""
    is_installing: bool = False
    installing_daemons: list[str] = field(default_factory=list)
    lacks_software: list[str] = field(default_factory=list)
    """The services that exit when they start. A running process is unaffected."""
    disabled: list[str] = field(default_factory=list)
    """The services that `gather` reports as not enabled at boot."""
    outcomes: dict[str, str] = field(default_factory=dict)
    """The outcomes of preflight tests, by name, in place of `ok`. Nothing else depends on them."""
    storage: list[str] = field(default_factory=list)
    """The data directories that aren't known to survive a reboot, as `gather` prints them."""
    drifted_bundles: list[str] = field(default_factory=list)
    connected: list[str] = field(default_factory=list)
    """The connections from other hosts, as `gather` prints them. So are the next two."""
    dynamic_ports: str = "32768 60999"
    bridges: list[str] = field(default_factory=list)
    rejects_bundles: bool = False
    """The activation of a bundle fails."""
    rejects_backups: bool = False
    lacks_backup_disk: bool = False
    """The directory for backups is full."""
    archives: list[Archive] = field(default_factory=list)
    restart_delay: float = 20
    clock_offset: float = 0
    boot: int = 1
    blocks_masters: bool = False
    """Only the connection tests fail. The model's masters still replicate their log."""
    ignores_reboots: bool = False
    requested_reboots: int = 0
    commands_run: int = 0
    sessions: list[Session] = field(default_factory=list)
    postponed: list[Callable[[], object]] = field(default_factory=list)

    # /var/lib/mesosc
    lock: str = ""
    lock_renewed: float = 0
    is_busy: bool = False
    released: list[str] = field(default_factory=list)
    bundles: dict[str, Bundle] = field(default_factory=dict)
    open_backups: list[Archive] = field(default_factory=list)
    machines: dict[str, tuple[str, ...]] = field(default_factory=dict)
    displaced: str = ""
    progress: dict[str, str] = field(default_factory=dict)
    history: list[str] = field(default_factory=list)
    intended: dict[str, tuple[str, ...]] = field(default_factory=dict)

    @property
    def is_reachable(self) -> bool:
        return self.is_on and self.has_ssh and not self.is_frozen

    def service(self, name: str) -> Service:
        if name not in self.services:
            self.services[name] = Service(self, name)
        return self.services[name]

    def after(self, seconds: float, action: Callable[[], object]) -> None:
        """Schedules an action of a local process. A freeze delays the action, and a power failure cancels it."""
        boot = self.boot

        def act() -> None:
            if self.is_frozen and self.boot == boot:
                self.postponed.append(act)
            elif self.boot == boot:
                action()

        self.world.clock.after(seconds, act)

    def drop_sessions(self) -> None:
        for session in self.sessions:
            session.drop()
        self.sessions = []

    def power_off(self) -> None:
        self.is_on = self.is_busy = self.is_frozen = False
        self.boot += 1
        self.drop_sessions()
        for service in self.services.values():
            service.kill()

    def power_on(self) -> None:
        if not self.is_on:
            self.is_on = True
            for service in self.services.values():
                if service.predecessor and service.predecessor.starts_at_boot:
                    service.start_predecessor()
                service.start()
                service.resume_predecessor()

    def freeze(self) -> None:
        self.is_frozen = self.is_on
        self.drop_sessions()
        for service in self.services.values():
            self.world.changed(service)

    def thaw(self) -> None:
        self.is_frozen = False
        for action in self.postponed:
            self.world.clock.after(0, action)
        self.postponed = []
        for service in self.services.values():
            self.world.changed(service)
