"""The state of the cluster during a run.

Only this module decides who is a member, what is deployed, and which hosts are down.

Suppose that a change from A to B was interrupted on z1, and the cluster file now has C. Its `Member` has these records:

    planned_record      C
    state_file_record   A
    host_record         A
    pending_record      B
    latest_record       A, until this run deploys C
    record              A; use this one by default
    records_on_disk     [A] or [B], whichever has the voters that are in z1's files; [A, B] if that is unknown
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Literal

from ..base.options import Options
from ..facts.facts import Facts
from ..facts.findings import Results
from ..facts.master_state import MasterState
from ..facts.probe_result import ProbeResult
from ..inputs.compiled_output import CompiledOutput
from ..inputs.plan import Group, Plan
from ..inputs.records import Record
from .data_order import DataOrder
from .lost_majority import advice_without_quorum
from .membership import quorum_in, votes_needed
from .ownership import Ownership
from .reachability import ConnectionTests

type ProbeResults = Mapping[tuple[str, str], ProbeResult]
"""By host and service."""
type Presence = Literal["deployed", "imported", "wiped", "new", "unknown"]


class Cluster:
    """The state of the cluster. It is complete once all facts are gathered, and each action and health check updates it."""

    def __init__(self, compiled: CompiledOutput, options: Options) -> None:
        self.compiled, self.options = compiled, options
        self.preflight: dict[str, Results] = {}
        """The latest results of each host on which preflight has run."""
        self.connections: dict[str, ConnectionTests] = {}
        """Whether each Mesos master could connect to the others before the first step."""
        self.probe_results: ProbeResults = {}
        """The latest health of each service that was probed."""
        self.master_state: MasterState | None = None
        """The agents and frameworks that the leading Mesos master listed at the latest health check."""
        self.deployed: dict[tuple[str, str], Record | None] = {}
        """The records that this run has deployed, by host and service."""
        self._gathered: dict[str, Facts] = {}
        self._ownership: Ownership | None = None

    def copy_with(self, options: Options) -> Cluster:
        """The cluster as the next run would find it, if this one has changed nothing. The copy is not yet complete."""
        other = Cluster(self.compiled, options)
        other.preflight, other.connections, other._gathered = (
            dict(self.preflight),
            self.connections,
            dict(self._gathered),
        )
        return other

    def note_facts(self, host: str, facts: Facts) -> None:
        self._gathered[host] = facts
        vars(self).pop("facts", None)

    def complete(self, ownership: Ownership) -> None:
        """Ends the gathering of facts. `ownership` says which hosts and services belong to this cluster."""
        self._ownership = ownership
        found = {host: {**each.leaving_voter_probe_results, **each.probe_results} for host, each in self.facts.items()}
        self.note_probe_results({(host, service): each for host in found for service, each in found[host].items()})

    def amend(self, host: str, facts: Facts) -> None:
        """Replaces the facts of a host, to add conclusions that follow from the facts of the other hosts."""
        self._gathered[host] = self.facts[host] = facts

    def note_probe_results(self, probe_results: ProbeResults) -> None:
        self.probe_results = {**self.probe_results, **probe_results}

    def note_deployed(self, host: str, service: str, record: Record | None) -> None:
        """After a rollback, None restores the record from the start of the run."""
        self.deployed[host, service] = record

    @property
    def plan(self) -> Plan:
        return self.compiled.plan

    @property
    def is_complete(self) -> bool:
        return self._ownership is not None

    @property
    def ownership(self) -> Ownership:
        if self._ownership is None:
            raise LookupError("The cluster is not complete yet.")
        return self._ownership

    @property
    def gathered_facts(self) -> dict[str, Facts]:
        """For every host that the run has tried to lock, including the unreachable ones, sorted by name."""
        return dict(sorted(self._gathered.copy().items()))

    @cached_property
    def facts(self) -> dict[str, Facts]:
        """The facts of the hosts that have answered: first the nodes in the order of the cluster file, then the removed hosts."""
        facts = self.gathered_facts
        return {
            host: facts[host] for host in [*self.plan.nodes, *facts] if host in facts and not facts[host].unreachable
        }

    @property
    def reached(self) -> frozenset[str]:
        """The hosts that have answered, without former addresses that lead to a node."""
        return self.ownership.reached

    def facts_of(self, host: str) -> Facts:
        return self._gathered.get(host) or Facts(unreachable="it wasn't contacted")

    def find_probe_result(self, host: str, service: str) -> ProbeResult | None:
        return self.probe_results.get((host, service))

    def data_probe_result(self, host: str, service: str) -> ProbeResult | None:
        """Like `find_probe_result`, but includes a member without mesosc's files. Its probe shows its data, but not its health."""
        return self.find_probe_result(host, service) or self.facts_of(host).unrecorded_members.get(service)

    def probe_result(self, host: str, service: str) -> ProbeResult:
        return self.find_probe_result(host, service) or ProbeResult("unknown")

    def serving(self, service: str, hosts: Iterable[str]) -> list[str]:
        """The given hosts on which the service is known to be healthy."""
        return [host for host in hosts if self.probe_result(host, service).is_serving]

    def voter_probe_results(self, group: Group, joining: Collection[str] = ()) -> dict[str, ProbeResult]:
        """The probe of each voter that has joined.

        A voter that wasn't probed counts as unreachable, because its data is unknown.
        """
        voters = [host for host in group.voters if host not in joining]
        return {host: self.data_probe_result(host, group.service) or ProbeResult("unreachable") for host in voters}

    def lacks_quorum(self, group: Group) -> bool:
        return bool(group.voters) and not group.quorum.is_met_by(self.serving(group.service, group.voters))

    def has_outage(self, group: Group) -> bool:
        """Whether the group is known to serve no clients. Unlike in `lacks_quorum`, a voter in an unknown state may serve."""
        may_vote = [host for host in group.voters if self.probe_result(host, group.service).is_serving is not False]
        is_lost = bool(group.voters) and not group.quorum.is_met_by(may_vote)
        return is_lost and not self.serving(group.service, group.members)

    def advice_without_quorum(self, group: Group, damaged: Collection[str] = ()) -> str:
        return advice_without_quorum(group, self.voter_probe_results(group), self.ownership.former_hosts, damaged)

    def data_order(self, group: Group) -> DataOrder:
        """Classifies each member's data as current, older than a restore, foreign (from another history) or unknown."""
        probe_results = {host: self.probe_result(host, group.service) for host in group.members}
        return DataOrder(self.ownership.owner, group, probe_results)

    def is_gone(self, host: str) -> bool:
        """Whether the operator has declared that the host will never return."""
        return self._is_declared("gone", host)

    def is_down(self, host: str) -> bool:
        """Whether the operator has declared that the host is powered off or disconnected."""
        return self._is_declared("down", host) or self.is_gone(host)

    def member(self, group: Group, host: str) -> Member:
        return Member(self, group, host, self.facts_of(host))

    def members(self, group: Group, hosts: Iterable[str]) -> list[Member]:
        return [self.member(group, host) for host in hosts]

    def host_record(self, host: str, service: str) -> Record | None:
        """The configuration that the host has reported.

        Hosts omit a record that equals the compiled one, so the compiled output supplies it.
        """
        facts = self.facts_of(host)
        is_final = facts.files.get(service) == "same"
        return facts.records.get(service) or (self.compiled.record(host, service) if is_final else None)

    def _is_declared(self, variable: str, host: str) -> bool:
        return not {self.plan.node(host), host, self.plan.address(host)}.isdisjoint(self.options.names(variable))


@dataclass(frozen=True)
class Member:
    """The service of a group on one host. It may be about to join or to leave."""

    cluster: Cluster
    group: Group
    host: str
    facts: Facts

    @property
    def probe_result(self) -> ProbeResult:
        return self.cluster.probe_result(self.host, self.group.service)

    @property
    def data_probe_result(self) -> ProbeResult:
        return self.cluster.data_probe_result(self.host, self.group.service) or self.probe_result

    @property
    def file_state(self) -> str:
        """`same` as in the compiled output, `changed` or `new`. The value is `unknown` for a host that wasn't reached or is leaving."""
        return self.facts.files.get(self.group.service, "unknown")

    @property
    def presence(self) -> Presence:
        """How the member is present on its host.

        An existing member without mesosc's files is `imported` if it was deployed by other means, and `wiped` if its
        host was reinstalled.
        """
        if self.file_state != "new":
            return "unknown" if self.file_state == "unknown" else "deployed"
        if self.host not in self.group.existing_members or self.planned_record is None:
            return "new"
        # The same daemon under another service name means that only the packaging differs. And only a rollout records a digest of
        # the `files`, so a record without one comes from an import.
        former, program = self.state_file_record, self.planned_record.service["program"]
        has_other_packaging = any(each.service["program"] == program for each in self.facts.records.values())
        return "imported" if has_other_packaging or (former and "files" not in former.service) else "wiped"

    @property
    def has_joined(self) -> bool:
        """Whether the other members count this one as a member. That stays true if its host was wiped or can't be reached."""
        return self.host in self.group.existing_members or self.presence == "deployed"

    @property
    def planned_record(self) -> Record | None:
        return self.cluster.compiled.record(self.host, self.group.service)

    @property
    def host_record(self) -> Record | None:
        return self.cluster.host_record(self.host, self.group.service)

    @property
    def record(self) -> Record | None:
        """The member's current configuration. If the host reports none, as for an imported service, the plan supplies it."""
        return self.latest_record or self.state_file_record or self.pending_record

    @property
    def latest_record(self) -> Record | None:
        """The configuration that this run has deployed, or else the one that the host has reported."""
        return self.cluster.deployed.get((self.host, self.group.service)) or self.host_record

    @property
    def records_on_disk(self) -> list[Record]:
        """The configuration that the member would start with, or both candidates if an interruption has left that unknown."""
        service = self.group.service
        # After an interruption, the facts have the record that matches the voters in the files, unless those show no voters.
        known = self.cluster.deployed.get((self.host, service)) or self.facts.records_on_disk.get(service)
        if not known and self.pending_record:
            return self.possible_records
        return [record] if (record := known or self.record) else []

    @property
    def pending_record(self) -> Record | None:
        """The configuration that an interrupted change was deploying."""
        return self.facts.pending_records.get(self.group.service)

    @property
    def has_pending_membership(self) -> bool:
        """Whether an interrupted change may have given the member a different list of voters or a different quorum."""
        old, new = self.host_record, self.pending_record
        return new is not None and (old is None or old.voters != new.voters or quorum_in(old) != quorum_in(new))

    @property
    def may_lack_spare_vote(self) -> bool:
        """Whether an interrupted change may have left the member with a quorum that it can only reach if every planned voter is up."""
        if self.pending_record is None:
            return False
        # Mesos masters have only a `quorum` setting. For example, it is 3 in the pending record, and three masters are planned.
        if self.group.is_masters:
            return self.has_pending_membership and len(self.group.voters) <= votes_needed(self.pending_record)
        # For example, the pending list has z1, z2 and z4, and the plan has z1, z2 and z3, so both z1 and z2 have to vote.
        listed, planned = (
            self.pending_record.voters.keys(),
            self.planned_record.voters.keys() if self.planned_record else set(),
        )
        return bool(listed - planned) and len(listed & planned) <= votes_needed(self.pending_record)

    @property
    def possible_records(self) -> list[Record]:
        """The configurations that the member may be running with. After an interrupted change, there are two."""
        return [each for each in (self.record if self.has_joined else None, self.pending_record) if each]

    @property
    def state_file_record(self) -> Record | None:
        """The member's configuration before the first step, according to the plan."""
        return self.cluster.compiled.former_record(self.host, self.group.service) or self.planned_record
