"""Refuses to start an ensemble or the masters empty while their data may still exist, unless `start_empty` names them.

Reinstalled hosts look like new ones. Suppose that z1, z2 and z3 are the voters, and that none of them reports any data:

    all are reachable and blank              the ensemble is new, and starts
    any host has a backup of the ensemble    refused, with the advice to restore
    a backup directory isn't mounted         refused, because it may have backups
    the observer z4 has data                 refused, with the advice to restore
    z3 can't be reached                      refused, with the advice to bring z3 back

returning_data.py runs earlier, and starts the voters with the data that they kept if that is safe. `[[…]]` is a placeholder for
advice.
"""

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.options import UNKNOWN
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster, Member
from ..cluster.lost_majority import RESTORE_ADVICE
from ..facts.facts import Archives
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group, Step
from ..inputs.records import BUNDLE
from ..inputs.state_file import State


def has_data(member: Member) -> bool:
    """Whether a reachable host runs the service as a member, and isn't known to lack its data."""
    facts, service = member.facts, member.group.service
    probe = facts.probe_results.get(service) or facts.unrecorded_members.get(service)
    if probe is None:
        # The member's first start was interrupted, or it is leaving, so that it wasn't probed.
        return service in facts.owners or service in facts.services_to_remove
    if member.presence == "wiped" and _is_blank(probe):
        return False
    return probe.data not in ("lost", "none") or probe.is_serving is not False


def _is_blank(probe: ProbeResult) -> bool:
    """Whether the data is missing, or has never been part of an ensemble, like that of the server which a package starts."""
    is_unused = probe.data == "present" and not probe.data_id and (probe.epoch == 0 or probe.status == "sole")
    return is_unused or probe.data in ("lost", "none")


def may_have_only_data(cluster: Cluster, host: str) -> bool:
    """Whether the host is a member of a group in which no other voter has data. No advice may then suggest removing it."""
    groups = [group for group in cluster.plan.groups if group.voters and host in group.members]
    others = [cluster.members(group, (each for each in group.voters if each != host)) for group in groups]
    return any(not any(map(has_data, members)) for members in others)


def backup_directories(cluster: Cluster, group: Group) -> dict[str, str]:
    """The directories for the group's backups in the cluster file, on the hosts and in the state file, each with its node."""
    name = f"{BUNDLE}{group.service}-backup"
    records = [
        *(cluster.compiled.record(host, name) for host in group.members),
        *(facts.bundles[name].record for facts in cluster.facts.values() if name in facts.bundles),
        *(record for record in cluster.compiled.read_state() if record.name == name),
    ]
    return {str(each.settings["to"]): str(each.fields["node"]) for each in records if each and "to" in each.settings}


def hosts_with_backups(cluster: Cluster, group: Group) -> list[str]:
    return [host for host, facts in cluster.facts.items() if facts.archives.get(group.name, Archives()).newest]


@dataclass(frozen=True)
class EmptyStart:
    cluster: Cluster
    group: Group
    state: State

    def applied_to(self, steps: list[Step]) -> list[Step]:
        """Raises RolloutError, or notes in the first start which data the operator has chosen to ignore."""
        group = self.group
        own = [step for step in steps if step.group == group.name and step.hosts]
        first = next((step for step in own if step.kind.starts and not step.host_set.isdisjoint(group.voters)), None)
        if first is None or self._keeps_data(own):
            return steps
        is_first_start = first.joins and not first.needs_count
        # If the state file lists the members, the plan restarts them, or changes the membership. A first start can replace those
        # steps, unless a server has yet to be removed. Masters need a log instead; see `mesosc explain restore-masters`.
        is_replaceable = group.is_ensemble and not any(step.kind.shrinks for step in own)
        if not is_first_start and not is_replaceable:
            # The gate refuses to start a member that has lost its data.
            return steps
        if group.role not in self.cluster.options.names("start_empty"):
            if self._findings:
                raise RolloutError(self._refusal())
            return steps
        self._require_possible()
        ignored = "; ".join(self._findings)
        if is_replaceable and not (is_first_start and first.host_set.issuperset(self._voters)):
            return self._as_first_start(steps, steps.index(own[0]), ignored or "it has run before")
        return [replace(step, unreachable=(), ignored_data=ignored) if step is first else step for step in steps]

    @cached_property
    def _voters(self) -> tuple[str, ...]:
        """The voters that can be reached."""
        return tuple(host for host in self.group.voters if host in self.cluster.reached)

    def _keeps_data(self, own: Sequence[Step]) -> bool:
        """Whether a voter has data, or gets it from a member that leaves."""
        leaving = [host for step in own if step.kind.shrinks and not step.abandons for host in step.hosts]
        members = self.cluster.members(self.group, [*self.group.voters, *leaving])
        return any(step.returning or step.source for step in own) or any(map(has_data, members))

    def _require_possible(self) -> None:
        group = self.group
        if not group.quorum.is_met_by(self._voters):
            absent = [host for host in group.voters if host not in self.cluster.reached]
            raise RolloutError(
                f"{group.role} has no quorum without {listed(absent)}, which can't be reached. Repair the connection, and [[again]]."
            )
        if observers := [host for host in self._holders if self.cluster.member(group, host).presence != "new"]:
            raise RolloutError(
                f"{listed(observers)} would keep the old data of {group.role}. Stop {group.service} there, and move that data "
                "aside, as `mesosc explain start-empty` describes. Then [[again]]."
            )

    def _as_first_start(self, steps: Sequence[Step], index: int, ignored: str) -> list[Step]:
        """Replaces the group's steps: the voters start together as new members in the step `index`, and the observers last."""
        group, voters = self.group, self._voters
        start = Step(
            "start",
            text=f"{group.service}: start {listed(voters)} together",
            service=group.service,
            group=group.name,
            hosts=voters,
            wait="together",
            joins=True,
            changes_membership=True,
            may_install=True,
            ignored_data=ignored,
        )
        observers = tuple(host for host in group.members if host not in group.voters and host in self.cluster.reached)
        text = f"{group.service}: start {listed(observers)}"
        late = replace(start, text=text, hosts=observers, wait="each", changes_membership=False, ignored_data="")
        late = replace(late, needs_of=voters, needs_count=group.majority)
        others = [
            replace(step, hosts=(), unreachable=()) if step.group == group.name and not step.kind.shrinks else step
            for step in steps
        ]
        others[index] = start
        return [*others, late] if observers else others

    @cached_property
    def _unreachable(self) -> list[str]:
        """The present and former members that can't be reached, even if the operator has declared them `down` or `gone`."""
        cluster, plan, group = self.cluster, self.cluster.plan, self.group
        nodes = {address: name for name, address in plan.nodes.items()}
        records = [each for each in self.state if each.name == group.service and "ended" not in each.fields]
        recorded = [each.address for each in records if each.service.get("role", group.role) == group.role]
        # Any former host may have been a member, unless the state file has its services.
        declared = [plan.host(each) for name in ("down", "gone") for each in cluster.options.names(name)]
        known = {UNKNOWN, *plan.nodes, *nodes, *(each.address for each in self.state)}
        unknown = [host for host in (*cluster.ownership.former_hosts, *declared) if host not in known]
        hosts = dict.fromkeys([*group.members, *(nodes.get(each, each) for each in recorded), *unknown])
        return [host for host in hosts if host not in cluster.facts and host not in cluster.ownership.removed]

    @cached_property
    def _holders(self) -> list[str]:
        """The members with data that the start wouldn't use: observers, and hosts that have lost mesosc's records."""
        facts, service = self.cluster.facts, self.group.service
        # A host that has left another ensemble may have an outdated copy of its data.
        own = {(host, service) for host in self.group.members}
        in_use = {each.data_id for key, each in self.cluster.probe_results.items() if key not in own}
        result = []
        for host in [host for host in self.group.members if host in facts]:
            if leftover := facts[host].leftover_data.get(service):
                # returning_data.py has judged the copies of the voters that a rollout has removed.
                is_judged = host in self.group.voters and service in facts[host].removed_services
                if leftover.data_id and leftover.data_id not in in_use and not is_judged:
                    result.append(host)
            elif (probe := self.cluster.data_probe_result(host, service)) and not _is_blank(probe):
                result.append(host)
        return result

    @cached_property
    def _archives(self) -> dict[str, Archives]:
        found = {host: facts.archives.get(self.group.name) for host, facts in self.cluster.facts.items()}
        return {host: each for host, each in found.items() if each}

    @cached_property
    def _unsearched(self) -> dict[str, list[str]]:
        """The hosts whose backups are unknown, by the reason."""
        return by_key((each.problem, host) for host, each in self._archives.items() if each.problem)

    @cached_property
    def _findings(self) -> list[str]:
        """The signs that the group isn't new, as clauses."""
        unreachable, backups = self._unreachable, hosts_with_backups(self.cluster, self.group)
        return [
            *([f"{listed(unreachable)} can't be reached, and may have its data"] if unreachable else []),
            *([f"there is data of an earlier start on {listed(self._holders)}"] if self._holders else []),
            *([f"there are backups of it on {listed(backups)}"] if backups else []),
            *(
                f"the search for its backups has failed on {listed(hosts)} ({why})"
                for why, hosts in self._unsearched.items()
            ),
        ]

    def _refusal(self) -> str:
        role = self.group.role
        condition = f"If {role} is new, or to give up its data"
        if self._unreachable:
            condition = f"If {role} is new, or {listed(self._unreachable)} can never start with that data again"
        lines = [f"{role} would start without data, but {'; '.join(self._findings)}.", *self._advice()]
        if self.group.quorum.is_met_by(self._voters):
            lines.append(f"{condition}, start it empty with {flag('start_empty', role)}")
        return "\n".join(lines)

    def _advice(self) -> Iterator[str]:
        """The remedy that loses the fewest writes comes first."""
        if self._unreachable:
            yield f"Bring {listed(self._unreachable)} back, and [[again]]."
        if self._unsearched:
            yield "Make the backup directory readable, and [[again]]."
        backups = {host: each.newest for host, each in self._archives.items() if each.newest}
        if not backups and not self._holders:
            return
        start = "If that is impossible, recover the data: " if self._unreachable else "To recover the data, "
        directories = {each.rstrip("/") for each in backup_directories(self.cluster, self.group)}
        # `mesosc restore` only searches the servers, and only the directories that it finds in the cluster file or the state file.
        is_listed = any(
            host in self.group.members and path.rpartition("/")[0] in directories for host, path in backups.items()
        )
        if self.group.is_masters:
            yield f"{start}[[restore_log]]."
        elif is_listed or not backups:
            yield f"{start}{RESTORE_ADVICE}"
        else:
            host = max(backups, key=lambda host: _time_in(backups[host]))
            yield f"{start}[[restore]] with the newest archive: `mesosc restore {shlex.quote(f'{host}:{backups[host]}')}`."


def _time_in(path: str) -> list[str]:
    """The time in an archive's name, which sorts as text."""
    return re.findall(r"\d{8}T\d{6}Z", path)[-1:]
