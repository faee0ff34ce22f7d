"""The facts that are gathered from each host before the first step. host/rollout/gather.sh prints them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from ipaddress import ip_address

from ..inputs.deployment import Deployment
from ..inputs.records import NewerFormatError, Record
from .drift import FileDrift
from .lock import Lock
from .report import Report, parse_report, words_after

HOST_LISTS = ("machine ", "intended ")

UNDO_PHASES = ("reverting", "reverted", "undone")
"""A host in one of these shows that the restore is being undone."""
PHASES = ("retired", "staged", "stopped", "swapping", "swapped", "started", "withdrawn", *UNDO_PHASES, "finished")


@dataclass(frozen=True)
class DeployedBundle:
    state: str
    """`same` as in the project, `changed`, or `drifted`, which includes an interrupted change."""
    owner: str
    record: Record | None
    temporary_rules: str | None = None
    """For a firewall: the rules that an unfinished rollout has added, as JSON."""


@dataclass(frozen=True)
class Backup:
    """An archive from before a change that isn't complete. host/rollout/backup.sh lists it."""

    host: str
    service: str
    change: str
    time: int
    """When the run that ordered it began its steps."""
    reason: str
    origin: str
    path: str

    @property
    def id(self) -> str:
        return f"{self.change}.{self.time}"

    @property
    def location(self) -> str:
        return f"{self.host}:{self.path}"


@dataclass(frozen=True)
class Mark:
    """How far a restart has come on a host; see run/restart_progress.py."""

    key: str = ""
    id: int = 0
    time: int = 0
    phase: str = ""
    """`begun`, `running` or `ran` for the operator's command, `rebooting`, `done` after the health check, or `closed` after all hosts."""
    boot: str = ""


@dataclass(frozen=True)
class RestoreProgress:
    """The last restore of a service on one host. host/rollout/commands.sh describes the phases."""

    backup: str
    epoch: int
    """Identifies the restore. A later one has a higher epoch."""
    phase: str

    @property
    def is_unfinished(self) -> bool:
        return self.has_reached("stopped") and not self.has_reached("undone")

    def has_reached(self, phase: str) -> bool:
        return PHASES.index(self.phase) >= PHASES.index(phase)

    @staticmethod
    def parse(service: str, fields: Sequence[str]) -> RestoreProgress:
        """Raises ValueError. An unreadable file has no fields."""
        if len(fields) != 3 or not fields[1].isdecimal() or fields[2] not in PHASES:
            raise ValueError(
                f"{service}.restore/progress doesn't show whether the last restore finished. "
                "Remove that file, and run the restore again unless it had finished"
            )
        backup, epoch, phase = fields
        return RestoreProgress(backup, int(epoch), phase)


@dataclass(frozen=True)
class Facts:
    unreachable: str = ""
    """Why the connection failed. Then nothing else is known."""
    problem: str = ""
    """Why the facts are incomplete, although the host was reached."""
    is_unwritable: bool = False
    """Whether that problem is a full or read-only disk."""
    machine: str = ""
    """The same at all addresses of a host, and different on all other hosts."""
    lock: Lock | None = None
    """The lock of another run."""
    released: frozenset[str] = frozenset()
    """Runs that have ended, but couldn't remove their lock from every host."""
    files: Mapping[str, str] = field(default_factory=dict)
    """By service: `same` as in the project, `changed`, `new` on this host, or `off` if it must not run there."""
    drifted: frozenset[str] = frozenset()
    """The services whose files differ from those of their last rollout."""
    drift: tuple[FileDrift, ...] = ()
    """How their files differ, and those of bundles. A second command reads that."""
    leaving: frozenset[str] = frozenset()
    """The services that the plan stops somewhere, and that are present."""
    ended: Mapping[str, int | None] = field(default_factory=dict)
    """The services that a rollout has removed, with the quorum of their group: 0 if other members kept the data, None if unknown."""
    unused_data: Mapping[str, Report] = field(default_factory=dict)
    """For voters that aren't deployed here: a probe, which shows the data in their directories. A second command reads that."""
    unrecorded_members: Mapping[str, Report] = field(default_factory=dict)
    """The same for voters that only the state file has, as on a reinstalled host."""
    retained: Mapping[str, Report] = field(default_factory=dict)
    """The same for leaving servers whose vote the plan needs, unless their health is unchecked."""
    old_scripts: frozenset[str] = frozenset()
    """The services whose files are in sync, except for mesosc's own code."""
    outdated: frozenset[str] = frozenset()
    """The services whose files are in sync, but whose stored facts are not."""
    disabled: frozenset[str] = frozenset()
    """The services whose files are in sync, but that don't start at boot."""
    owners: Mapping[str, str] = field(default_factory=dict)
    """The cluster of each service that was rolled out here. Early versions of mesosc stored none."""
    records: Mapping[str, Record] = field(default_factory=dict)
    """The deployed configuration, unless it is the project's."""
    pending: Mapping[str, Record] = field(default_factory=dict)
    """The configuration that an interrupted change was deploying."""
    hosts: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """The addresses of each cluster after its last complete rollout, by owner."""
    intended: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """The same for rollouts that began, and didn't finish."""
    named: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """The addresses in both lists that have a different name. A departed host is listed under its address."""
    obstacles: tuple[tuple[str, str], ...] = ()
    """The imported services that can't be handed over, each with the reason."""
    reports: Mapping[str, Report] = field(default_factory=dict)
    bundles: Mapping[str, DeployedBundle] = field(default_factory=dict)
    restores: Mapping[str, RestoreProgress] = field(default_factory=dict)
    held: frozenset[str] = frozenset()
    """The services that a restore has stopped, and that the start guard blocks."""
    missed_restore: frozenset[str] = frozenset()
    """The services whose data is from before a restore. `mark_late_members` infers that from all members."""
    backups: tuple[Backup, ...] = ()
    volatile_data: tuple[tuple[str, str, str], ...] = ()
    """Before a reboot: the service, `volatile` or `unknown`, and a description of each data directory at risk."""
    marks: tuple[Mark, ...] = ()
    displaced: tuple[int, str] = (0, "[]")
    """On a master: the version and the JSON of the record in steps/relocation.py."""
    deployments: tuple[Deployment, ...] = ()
    """The latest one of each cluster."""
    earlier_deployments: tuple[Deployment, ...] = ()
    """On a host from which a service was removed: the cluster, the goal and the commit of all recorded deployments."""
    connections: tuple[tuple[int, str], ...] | None = ()
    """Before a firewall changes: the port and the source of each connection from another host. None if they are unknown."""
    source_addresses: frozenset[str] = frozenset()
    """At the same time: this host's addresses in its connections."""


def parse_facts(host: str, output: Sequence[str], time: float) -> Facts:
    # Each host lists all hosts of its cluster, so these lines are set aside before the search for other keywords.
    lists = tuple(line for line in output if line.startswith(HOST_LISTS))
    lines = [line for line in output if not line.startswith(HOST_LISTS)]

    def words(keyword: str) -> list[list[str]]:
        return [rest.split() for rest in words_after(keyword, lines)]

    def names(keyword: str) -> frozenset[str]:
        return frozenset(words_after(keyword, lines))

    def records(keyword: str) -> dict[str, Record]:
        return {each.name: each for each in map(Record.parse, filter(None, words_after(keyword, lines)))}

    for problem in words_after("problem", lines):
        return Facts(problem=f"{host}: {problem}", is_unwritable="unwritable" in lines)
    if "end" not in lines:
        return Facts(problem=f"The facts of {host} can't be gathered: {' '.join(lines)[-300:]}")
    try:
        deployments = tuple(map(Deployment.parse, words_after("history", lines)))
        deployed, pending, bundles = records("deployed"), records("pending"), records("bundle-record")
        restores = {service: RestoreProgress.parse(service, fields) for service, *fields in words("restore")}
        marks = tuple(
            Mark(key, int(first), int(last), phase, boot) for key, first, last, phase, boot in words("progress")
        )
        displaced = [(int(version), text) for version, text in (line.split(" ", 1) for line in names("displaced"))]
    except NewerFormatError:
        problem = f"A newer mesosc has deployed {host}, and this version can't read its records. Upgrade mesosc."
        return Facts(problem=problem)
    except ValueError as error:
        return Facts(problem=f"A record in /var/lib/mesosc on {host} is damaged: {error}.")
    files = {service: kind for kind in ("off", "new", "changed", "same") for service in names(kind)}
    reports = {service: parse_report(service, lines, time) for service in files}
    temporary = {name: " ".join(rules) for name, *rules in words("temporary-rules")}
    locks = [Lock(holder, since, int(age)) for since, holder, age in words("locked")]
    return Facts(
        machine=next(iter(names("here")), ""),
        lock=next(iter(locks), None),
        released=names("released"),
        files=files,
        drifted=names("drifted"),
        leaving=names("left"),
        ended={name: int(rest[0]) if rest and rest[0].isdecimal() else None for name, *rest in words("ended")},
        old_scripts=names("old-scripts"),
        outdated=names("outdated"),
        disabled=names("disabled"),
        owners={service: " ".join(owner) for service, *owner in words("record")},
        records=deployed,
        pending=pending,
        hosts=_by_owner(lists, "machine"),
        intended=_by_owner(lists, "intended"),
        named=_by_owner(lists, "machine", "intended", only_named=True),
        obstacles=tuple((each.partition(" ")[0], each) for each in words_after("obstacle", lines)),
        reports={service: report for service, report in reports.items() if report},
        restores=restores,
        volatile_data=tuple((service, state, " ".join(text)) for service, state, *text in words("storage")),
        marks=marks,
        displaced=max(displaced, default=(0, "[]")),
        deployments=deployments,
        earlier_deployments=tuple(
            Deployment(cluster, goal=goal, commit="".join(commit)) for cluster, goal, *commit in words("earlier")
        ),
        held=names("held"),
        bundles={
            name: DeployedBundle(state, " ".join(owner), bundles.get(name), temporary.get(name))
            for name, state, *owner in words("bundle")
        },
        backups=tuple(parse_backups(host, lines)),
        connections=_connections(words("connected")),
        source_addresses=frozenset(map(_address, names("connects-from"))),
    )


def parse_backups(host: str, lines: Sequence[str]) -> list[Backup]:
    matches = (re.fullmatch(r"backup (\S+) (\w+)\.(\d+) (\S+) (\S+) (/.*)", line) for line in lines)
    return [Backup(host, each[1], each[2], int(each[3]), each[4], each[5], each[6]) for each in matches if each]


def _connections(entries: Sequence[Sequence[str]]) -> tuple[tuple[int, str], ...] | None:
    if ["unknown"] in entries:
        return None
    return tuple(sorted((int(port, 16), _address(source)) for port, source in entries))


def _address(digits: str) -> str:
    return str(ip_address(bytes.fromhex(digits)))


@lru_cache(maxsize=16)
def _by_owner(lines: tuple[str, ...], *keywords: str, only_named: bool = False) -> Mapping[str, frozenset[str]]:
    """Each entry is an optional owner, a name and an address. Most hosts have the same lines."""
    addresses: dict[str, set[str]] = {}
    for keyword, *entry in map(str.split, lines):
        if keyword in keywords and len(entry) >= 2 and not (only_named and entry[-2] == entry[-1]):
            addresses.setdefault(" ".join(entry[:-2]), set()).add(entry[-1])
    return {owner: frozenset(each) for owner, each in addresses.items()}
