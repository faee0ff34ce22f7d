"""The facts that are gathered from each host before the first step, and their parser.

host/rollout/gather.sh prints one fact per line, starting with a keyword, and lists the format of each line.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from ipaddress import IPv4Network, ip_address

from ..inputs.firewall_rules import DynamicPorts
from ..inputs.history_entry import HistoryEntry
from ..inputs.records import NewerFormatError, Record
from .drift import FileDrift
from .lock import Lock
from .placed_files import record_in_place
from .probe_result import ProbeResult, parse_probe_result, words_after

HOST_LISTS = ("machine ", "intended ")
"""The prefixes of the lines that list the hosts of a cluster."""

BACKUP_LINE = re.compile(r"backup (\S+) (\w+)\.(\d+) (\S+) (\S+) (/.*)")
"""`backup SERVICE CHANGE.TIME REASON STATE_DIGESTS PATH`"""

UNDO_PHASES = ("reverting", "reverted", "undone")
"""If any host is in one of these phases, the restore is being undone."""
PHASES = ("retired", "staged", "stopped", "swapping", "swapped", "started", "withdrawn", *UNDO_PHASES, "finished")
"""The phases of a restore on one host, in order."""


@dataclass(frozen=True)
class DeployedBundle:
    """A bundle of node-level files that is on the host."""

    state: str
    """`same` as in the compiled output, `changed`, or `drifted`, which includes an interrupted change."""
    owner: str
    record: Record | None
    temporary_rules: str | None = None
    """For a firewall: the rules that an unfinished rollout has added, as JSON."""


@dataclass(frozen=True)
class Backup:
    """An archive that was taken before a change which is still unfinished. host/rollout/backup.sh lists these archives."""

    host: str
    service: str
    change: str
    time: int
    """The time at which the run that ordered the backup began its steps."""
    reason: str
    state_digests: str
    """Digests of the cluster's state before the change; see decisions/backups.py."""
    path: str

    @property
    def id(self) -> str:
        return f"{self.change}.{self.time}"

    @property
    def location(self) -> str:
        return f"{self.host}:{self.path}"


@dataclass(frozen=True)
class Archives:
    """The result of searching a host for the backups of one group."""

    newest: str = ""
    """The path of the newest archive; empty if none was found."""
    problem: str = ""
    """Why the search may have missed some."""


@dataclass(frozen=True)
class RestartProgress:
    """The progress of `mesosc restart` on a host; see maintenance/restart.py."""

    key: str = ""
    id: int = 0
    time: int = 0
    phase: str = ""
    """The latest phase that the host has recorded.

    The phases are `begun`; `running` and `ran`, before and after the operator's command; `rebooting`; `done`, after the
    host's health check; and `closed`, after all hosts are done.
    """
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
        """Raises ValueError. If the host couldn't read its progress file, there are no fields."""
        if len(fields) != 3 or not fields[1].isdecimal() or fields[2] not in PHASES:
            raise ValueError(
                f"{service}.restore/progress doesn't show whether the last restore finished. "
                "Remove that file, and run the restore again unless it had finished"
            )
        backup, epoch, phase = fields
        return RestoreProgress(backup, int(epoch), phase)


@dataclass(frozen=True)
class Facts:
    """The state of one host. `parse_facts` reads most fields, and the last group is added afterward."""

    # Failures. If the host is unreachable or the parser has found a problem, the other fields have their defaults.

    unreachable: str = ""
    """Why the connection failed."""
    problem: str = ""
    """Why the facts are incomplete, although the host was reached."""
    is_unwritable: bool = False
    """Whether the problem is a full or read-only disk."""

    # The host and its lock.

    host_id: str = ""
    """A unique ID of the host, which shows whether two addresses lead to the same host."""
    lock: Lock | None = None
    """The lock of another run."""
    runs_with_stale_locks: frozenset[str] = frozenset()
    """The runs that have ended, but couldn't remove their lock from every host."""

    # The services, compared with the compiled output.

    files: Mapping[str, str] = frozendict()
    """The state of each service's files: `same` as compiled, `changed`, `new` on this host, or `off` if it must not run."""
    drifted_services: frozenset[str] = frozenset()
    """The services whose files differ from those of their last rollout."""
    services_with_old_scripts: frozenset[str] = frozenset()
    """The services whose files are in sync, except for mesosc's own scripts."""
    services_with_stale_variables: frozenset[str] = frozenset()
    """The services whose files are in sync, but whose stored variables are not."""
    disabled_services: frozenset[str] = frozenset()
    """The services whose files are in sync, but that don't start at boot."""
    services_to_remove: frozenset[str] = frozenset()
    """The services on this host that the plan removes from at least one host."""
    handover_blockers: tuple[tuple[str, str], ...] = ()
    """The imported services that can't be handed over, each with a message that gives the reason."""
    probe_results: Mapping[str, ProbeResult] = frozendict()
    """The health and the data of each deployed service."""
    volatile_data: tuple[tuple[str, str, str], ...] = ()
    """The data directories that a reboot may erase: the service, `volatile` or `unknown`, and a description. Only read before a reboot."""

    # The results of earlier rollouts.

    owners: Mapping[str, str] = frozendict()
    """The cluster that owns each deployed service. It is empty if an early version of mesosc deployed the service."""
    records: Mapping[str, Record] = frozendict()
    """The deployed configuration of each service, unless it equals the compiled one."""
    pending_records: Mapping[str, Record] = frozendict()
    """The configuration that an interrupted change was deploying, by service, or that of an earlier one if it is still in place."""
    records_on_disk: Mapping[str, Record] = frozendict()
    """For the same services, if their files show voters: the configuration in `pending_records` or in `records` that has those."""
    bundles: Mapping[str, DeployedBundle] = frozendict()
    removed_services: Mapping[str, int | None] = frozendict()
    """The services that a rollout has removed from this host.

    If the whole group was removed, the value is its last quorum. It is 0 if other members kept the data, and None if that
    is unknown.
    """
    history_entries: tuple[HistoryEntry, ...] = ()
    """The latest entry in each cluster's history."""
    earlier_deployments: tuple[HistoryEntry, ...] = ()
    """The cluster, the goal and the commit of every recorded deployment. Only read if a service was removed from this host."""

    # The addresses of each cluster's hosts, by owner.

    deployed_addresses: Mapping[str, frozenset[str]] = frozendict()
    """The addresses after the cluster's last complete rollout."""
    pending_addresses: Mapping[str, frozenset[str]] = frozendict()
    """The addresses in a rollout that has begun, but hasn't finished."""
    node_addresses: Mapping[str, frozenset[str]] = frozendict()
    """The addresses in either list that are listed with a node name. A former host is listed by its address alone."""

    # The progress of operations that a later run can resume.

    restores: Mapping[str, RestoreProgress] = frozendict()
    """The last restore of each service."""
    stopped_for_restore: frozenset[str] = frozenset()
    """The services that a restore has stopped, and that the start guard keeps from starting."""
    backups: tuple[Backup, ...] = ()
    restarts: tuple[RestartProgress, ...] = ()
    evicted_tasks: tuple[int, str] = (0, "[]")
    """On a master: the record of the tasks that have to return after a drain, as a version and JSON; see steps/relocation.py."""

    # The open connections, which are only read before a firewall changes.

    connections: tuple[tuple[int, str], ...] | None = ()
    """The local port and the source address of each connection from another host. None if the connections can't be listed."""
    source_addresses: frozenset[str] = frozenset()
    """The addresses that this host connects from."""
    dynamic_ports: DynamicPorts | None = field(default_factory=DynamicPorts)
    """None if the range can't be read."""
    bridges: tuple[tuple[str, IPv4Network], ...] = ()
    """The name and the network of each bridge for containers."""

    # Added after parsing, by further commands in stages/read_host.py or by comparing the hosts.

    drift: tuple[FileDrift, ...] = ()
    """How the files of the drifted services and bundles differ."""
    leftover_data: Mapping[str, ProbeResult] = frozendict()
    """A probe of each server or master that isn't deployed here yet, which shows any data that is left in its directories."""
    archives: Mapping[str, Archives] = frozendict()
    """By the name of each group that has no data; see work/archives.py."""
    unrecorded_members: Mapping[str, ProbeResult] = frozendict()
    """A probe of each server or master that is in the state file but has no files here, as on a reinstalled host."""
    leaving_voter_probe_results: Mapping[str, ProbeResult] = frozendict()
    """A probe of each leaving server whose vote the plan needs, unless its health checks are turned off."""
    missed_restore: frozenset[str] = frozenset()
    """The services whose data is from before the latest restore. `mark_late_members` infers that from all members."""


class _Output:
    """The lines that gather.sh has printed, for lookup by keyword."""

    def __init__(self, lines: Sequence[str]) -> None:
        # In a large cluster, most lines list its hosts. Setting them aside keeps the other lookups fast.
        self.host_lists = tuple(line for line in lines if line.startswith(HOST_LISTS))
        self.lines = [line for line in lines if not line.startswith(HOST_LISTS)]

    def values(self, keyword: str) -> list[str]:
        """The rest of each line that starts with the keyword."""
        return words_after(keyword, self.lines)

    def value_set(self, keyword: str) -> frozenset[str]:
        return frozenset(self.values(keyword))

    def rows(self, keyword: str) -> list[list[str]]:
        """Like `values`, with each value split into its words."""
        return [value.split() for value in self.values(keyword)]


def parse_facts(host: str, lines: Sequence[str], time: float) -> Facts:
    """Parses the output of gather.sh. If the output is incomplete or a stored record is damaged, the result has a `problem`."""
    output = _Output(lines)
    if problems := output.values("problem"):
        return Facts(problem=f"{host}: {problems[0]}", is_unwritable="unwritable" in output.lines)
    if "end" not in output.lines:
        return Facts(problem=f"The facts of {host} can't be gathered: {' '.join(output.lines)[-300:]}")
    try:
        stored = _stored_records(output)
    except NewerFormatError:
        problem = f"A newer mesosc has deployed {host}, and this version can't read its records. Upgrade mesosc."
        return Facts(problem=problem)
    except ValueError as error:
        return Facts(problem=f"A record in /var/lib/mesosc on {host} is damaged: {error}.")

    files = _file_states(output)
    return replace(
        stored,
        host_id=next(iter(output.values("here")), ""),
        lock=_lock(output),
        runs_with_stale_locks=output.value_set("released"),
        files=files,
        drifted_services=output.value_set("drifted"),
        services_with_old_scripts=output.value_set("old-scripts"),
        services_with_stale_variables=output.value_set("outdated"),
        disabled_services=output.value_set("disabled"),
        services_to_remove=output.value_set("left"),
        handover_blockers=_handover_blockers(output),
        probe_results={
            service: probe for service in files if (probe := parse_probe_result(service, output.lines, time))
        },
        volatile_data=tuple((service, state, " ".join(text)) for service, state, *text in output.rows("storage")),
        owners={service: " ".join(owner) for service, *owner in output.rows("record")},
        removed_services=_removed_services(output),
        earlier_deployments=_earlier_deployments(output),
        deployed_addresses=_addresses_by_owner(output.host_lists, "machine"),
        pending_addresses=_addresses_by_owner(output.host_lists, "intended"),
        node_addresses=_addresses_by_owner(output.host_lists, "machine", "intended", only_named=True),
        stopped_for_restore=output.value_set("held"),
        backups=tuple(parse_backups(host, output.lines)),
        connections=_connections(output),
        source_addresses=frozenset(map(_address_from_hex, output.values("connects-from"))),
        dynamic_ports=_dynamic_ports(output),
        bridges=tuple(
            (name, IPv4Network((_address_from_hex(network), _address_from_hex(mask))))
            for name, network, mask in output.rows("bridge")
        ),
    )


def parse_backups(host: str, lines: Sequence[str]) -> list[Backup]:
    """Parses the `backup` lines in the output of any command."""
    backups = []
    for line in lines:
        if match := BACKUP_LINE.fullmatch(line):
            service, change, time, reason, state_digests, path = match.groups()
            backups.append(Backup(host, service, change, int(time), reason, state_digests, path))
    return backups


def _stored_records(output: _Output) -> Facts:
    """The facts that need validation, because the host prints them from files that may be damaged. Raises ValueError."""
    records, pending = _records(output, "deployed"), _records(output, "pending")
    placed = {
        name: record
        for name, each in pending.items()
        if (record := record_in_place(each, records.get(name), output.values(f"placed {name}")))
    }
    return Facts(
        history_entries=tuple(map(HistoryEntry.parse, output.values("history"))),
        records=records,
        pending_records={**pending, **{name: each for name, each in placed.items() if each is not records.get(name)}},
        records_on_disk=placed,
        bundles=_bundles(output),
        restores={service: RestoreProgress.parse(service, fields) for service, *fields in output.rows("restore")},
        restarts=_restarts(output),
        evicted_tasks=_latest_evictions(output),
    )


def _records(output: _Output, keyword: str) -> dict[str, Record]:
    """The records by name. The line is empty for a service that has no stored record."""
    records = [Record.parse(value) for value in output.values(keyword) if value]
    return {record.name: record for record in records}


def _bundles(output: _Output) -> dict[str, DeployedBundle]:
    records = _records(output, "bundle-record")
    temporary_rules = {name: " ".join(rules) for name, *rules in output.rows("temporary-rules")}
    return {
        name: DeployedBundle(state, " ".join(owner), records.get(name), temporary_rules.get(name))
        for name, state, *owner in output.rows("bundle")
    }


def _restarts(output: _Output) -> tuple[RestartProgress, ...]:
    rows = output.rows("progress")
    return tuple(
        RestartProgress(key, int(restart_id), int(time), phase, boot) for key, restart_id, time, phase, boot in rows
    )


def _latest_evictions(output: _Output) -> tuple[int, str]:
    records = []
    for value in output.values("displaced"):
        version, apps = value.split(" ", 1)
        records.append((int(version), apps))
    return max(records, default=(0, "[]"))


def _file_states(output: _Output) -> dict[str, str]:
    """The state of each service's files, which is the keyword of the line that names the service."""
    return {service: state for state in ("off", "new", "changed", "same") for service in output.values(state)}


def _lock(output: _Output) -> Lock | None:
    locks = [Lock(holder, since, int(age)) for since, holder, age in output.rows("locked")]
    return locks[0] if locks else None


def _handover_blockers(output: _Output) -> tuple[tuple[str, str], ...]:
    """Each message begins with the name of its service."""
    return tuple((message.partition(" ")[0], message) for message in output.values("obstacle"))


def _removed_services(output: _Output) -> dict[str, int | None]:
    quorums: dict[str, int | None] = {}
    for service, *rest in output.rows("ended"):
        has_quorum = bool(rest) and rest[0].isdecimal()
        quorums[service] = int(rest[0]) if has_quorum else None
    return quorums


def _earlier_deployments(output: _Output) -> tuple[HistoryEntry, ...]:
    """A deployment from outside a Git repository has no commit."""
    rows = output.rows("earlier")
    return tuple(HistoryEntry(cluster, goal=goal, commit="".join(commit)) for cluster, goal, *commit in rows)


def _connections(output: _Output) -> tuple[tuple[int, str], ...] | None:
    """The host prints the ports and the addresses in hexadecimal."""
    rows = output.rows("connected")
    if ["unknown"] in rows:
        return None
    return tuple(sorted((int(port, 16), _address_from_hex(source)) for port, source in rows))


def _dynamic_ports(output: _Output) -> DynamicPorts | None:
    rows = output.rows("dynamic-ports")
    if not rows:
        return DynamicPorts()
    if len(rows[0]) < 2:
        return None
    first, last, *reserved = rows[0]
    return DynamicPorts(f"{first}-{last}", tuple(reserved[0].split(",")) if reserved else ())


def _address_from_hex(digits: str) -> str:
    return str(ip_address(bytes.fromhex(digits)))


@lru_cache(maxsize=16)
def _addresses_by_owner(
    lines: tuple[str, ...], *keywords: str, only_named: bool = False
) -> Mapping[str, frozenset[str]]:
    """Parses the lines `KEYWORD [OWNER] NAME ADDRESS` that have one of the keywords.

    An owner has several words. The result is cached, because most hosts of a cluster print the same lines.
    """
    addresses: dict[str, set[str]] = {}
    for line in lines:
        keyword, *words = line.split()
        if keyword not in keywords or len(words) < 2:
            continue
        *owner, name, address = words
        if name != address or not only_named:
            addresses.setdefault(" ".join(owner), set()).add(address)
    return {owner: frozenset(each) for owner, each in addresses.items()}
