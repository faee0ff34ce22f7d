"""Starts an ensemble or the masters with the data that their hosts kept when they were removed.

Each acknowledged write is on a quorum of the former voters. So the first election is safe if only former voters with their data
take part, and if it needs at least as many votes as before. All other members join afterward, without data.

Suppose that an ensemble on z1, z2 and z3 was removed, and is declared again. The plan starts all three together.

    z1 and z2 still have their data    start z1 and z2 together, and then start z3 empty
    only z1 has its data               refused: "its data is only on z1, and an election needs 2 votes"

`facts.removed_services` has the quorum that the group had when it was removed from that host: 0 if other members kept running,
and None if that is unknown. Copies with the same data ID share one history, and an epoch counts ZooKeeper's elections, so a
higher one is newer.

`DataOrder` picks the `current_id` among different IDs: that of the latest restore (whose epoch is `restore_epoch`), or else the
ID that this cluster generates, or the majority's, or the leader's. A copy with another ID is "older" if the current data is from
a restore, and otherwise "foreign". If no ID prevails, no copy is either. `[[…]]` is a placeholder for advice.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.data_order import DataOrder
from ..facts.facts import Facts
from ..facts.probe_result import NOT_RUNNING, ProbeResult
from ..inputs.plan import Group, Step
from ..inputs.quorum import majority


@dataclass(frozen=True)
class ReturningData:
    cluster: Cluster
    group: Group

    def applied_to(self, steps: list[Step]) -> list[Step]:
        """Adapts the group's first start to the kept data, which may add one step.

        Raises RolloutError if the start would lose that data.
        """
        group = self.group
        own = [index for index, step in enumerate(steps) if step.group == group.name and step.kind.starts]
        first = next((index for index in own if steps[index].joins and steps[index].hosts), None)
        if first is None or not group.voters or group.role in self.cluster.options.names("start_empty"):
            return steps
        self._require_own_data()
        if self._is_in_service or not (self._former or self._has_restored_logs):
            return steps
        problem = "" if self._has_restored_logs else self._problem()
        if problem and not self._deployed and self._is_used_elsewhere():
            return steps
        if problem:
            raise RolloutError(self._refusal(problem))
        # The voters are taken out of the planned starts. Those with data get the first start, and the others the next free step.
        result = list(steps)
        for index in own:
            observers = tuple(host for host in steps[index].hosts if host not in group.voters)
            result[index] = replace(steps[index], hosts=observers)
        result[first] = self._first_start(steps[first])
        if late := [host for host in group.voters if host not in self._holders]:
            free = next((index for index in own if index > first and not result[index].hosts), len(result))
            result[free : free + 1] = [self._late_start(steps[first], late)]
        return result

    def _require_own_data(self) -> None:
        """Refuses to let former voters replace their data with different data that may be older.

        A voter that is still deployed may have missed the removal of the group, and perhaps a restore. With the data IDs A and B,
        and no server running:

            deployed              kept data
            z1: A                 z2: B, z3: B              refused, because z2 and z3 would lose B
            z1: A, z2: A          z3: B                     accepted, because a quorum has A
            z1: restore-200       z2: restore-200, z3: B    accepted, because z1 and z2 can start with the restored data
            z1: restore-200       z2: B, z3: B              refused, because z1 alone is no quorum
        """
        service = self.group.service
        copies = {
            host: facts.leftover_data[service]
            for host, facts in self._voters.items()
            if service in facts.leftover_data
            and facts.removed_services.get(service, 0) != 0
            and host not in self._deployed
        }
        order, ids = self._order({**copies, **self._deployed}), {each.data_id for each in self._deployed.values()}
        # The kept copies whose ID no deployed voter has, unless they are known to be foreign. Their data may be the right one.
        rivals = [
            host
            for host, each in copies.items()
            if each.data_id not in ("", *ids) and order.status_of(host) != "foreign"
        ]
        if not self._deployed or not rivals:
            return
        # Without a restore, the deployed data wins if it is in service and the rivals are no quorum. After a restore, it
        # has to be the restored data.
        if not order.restore_epoch:
            may_keep_deployed = self._is_in_service and not self.group.quorum.is_met_by(rivals)
        elif order.current_id not in ids:
            may_keep_deployed = False
        else:
            # This decides the last two examples. `_former` only has voters with the deployed ID, such as z2. `_problem` later
            # checks that they and the deployed voters are a quorum.
            may_keep_deployed = self._is_in_service or bool(self._former)
        if not may_keep_deployed:
            role, members, deployed = self.group.role, self.group.members, listed(self._deployed)
            leaving = [host for host, name in self.cluster.ownership.own if name == service and host not in members]
            rejoin = f"To compare the data on {listed(leaving)} too, [[former_hosts]].\n" if leaving else ""
            raise RolloutError(
                f"{role} has run on {listed(rivals)} before, but {service} on {deployed} has different data, which may be "
                f"older: {order.describe()}.\n{rejoin}To start from the newest copy, {self._recovery}.\n"
                f"To move the other copies aside and keep the data on {deployed}, add {flag('start_empty', role)}"
            )

    def _order(self, probe_results: Mapping[str, ProbeResult]) -> DataOrder:
        return DataOrder(self.cluster.ownership.owner, self.group, probe_results)

    def _first_start(self, planned: Step) -> Step:
        """Starts the voters with data together, except those to which an interrupted run has already given their final files.

        No member has to be healthy first (`needs_count`), and the hosts get their final files, not those of a phase.
        """
        hosts = tuple(
            each.host for each in self.cluster.members(self.group, self._holders) if each.file_state != "same"
        )
        is_as_planned = planned.wait == "together" and set(planned.hosts) == set(hosts)
        return replace(
            planned,
            text=planned.text if is_as_planned else f"{planned.service}: start {listed(hosts)} together",
            hosts=hosts,
            returning=hosts,
            data_id=min(self._ids, default=""),
            wait="together",
            needs_count=0,
            files="",
        )

    def _late_start(self, planned: Step, hosts: Sequence[str]) -> Step:
        """Starts the other voters one at a time, each only while all `_holders` are healthy. The plan has no `number` for it."""
        return replace(
            planned,
            text=f"{planned.service}: start {listed(hosts)} empty, and copy the data from the other members",
            number=0,
            hosts=tuple(hosts),
            wait="each",
            needs_of=tuple(self._holders),
            needs_count=len(self._holders),
            files="",
        )

    @cached_property
    def _voters(self) -> dict[str, Facts]:
        return {host: self.cluster.facts[host] for host in self.group.voters if host in self.cluster.facts}

    @cached_property
    def _deployed(self) -> dict[str, ProbeResult]:
        """The voters that are deployed now, because a removal was interrupted before them or a return was interrupted after them."""
        return {
            each.host: each.probe_result for each in self.cluster.members(self.group, self._voters) if each.has_joined
        }

    @cached_property
    def _is_in_service(self) -> bool:
        """Whether the deployed voters are a quorum or are serving. If so, they have every write to their data."""
        return self.group.quorum.is_met_by(self._deployed) or any(each.is_serving for each in self._deployed.values())

    @cached_property
    def _former(self) -> dict[str, ProbeResult]:
        """The voters that aren't deployed, but may have been members when the group was removed."""
        service = self.group.service
        unused = {host: probe for host, facts in self._voters.items() if (probe := facts.leftover_data.get(service))}
        newest = max((each.epoch or 0 for each in self._deployed.values()), default=-1)

        def is_former(host: str, probe: ProbeResult) -> bool:
            ended = self.cluster.facts[host].removed_services
            if service not in ended:
                # The host has no record of a removal, either because the service was renamed or because /var/lib/mesosc was lost.
                # Its copy may be of any age, so it only counts if no voter is deployed, and a quorum of the copies has the same
                # ID.
                same = [other for other, each in unused.items() if each.data_id and each.data_id == probe.data_id]
                return not self._deployed and self.group.quorum.is_met_by(same)
            if self._deployed and all(each.data_id != probe.data_id for each in self._deployed.values()):
                return False
            quorum = ended[service]
            if quorum is None:
                # Without a recorded quorum, the host may have left a group that kept running, so its data only counts
                # if it is newer.
                return probe.data != "none" and (probe.epoch or 0) > newest
            # With a quorum above 0, the host was a member until the end, so the same epoch as the deployed voters' is enough. A
            # copy without an epoch can't be shown to be older: masters have none, and `_problem` reports data that can't be read.
            return quorum > 0 and (probe.epoch or newest) >= newest

        return {host: probe for host, probe in unused.items() if is_former(host, probe)}

    @cached_property
    def _copies(self) -> dict[str, ProbeResult]:
        probe_results = {**self._deployed, **self._former}
        return {
            host: probe_results[host]
            for host in self.group.voters
            if host in probe_results and probe_results[host].data == "present"
        }

    @cached_property
    def _ids(self) -> set[str]:
        """The data IDs that the group may start with.

        If the hosts were removed together, the ID of a quorum takes precedence over foreign data, but not over a later restore.
        """
        order = self._order(self._copies)
        holders = {name: [host for host, each in order.ids.items() if each == name] for name in order.ids.values()}
        # Hosts that were removed together have recorded the same quorum, so different values indicate separate removals.
        removal_quorums = {self.cluster.facts[host].removed_services.get(self.group.service) for host in self._former}
        prevailing = {
            name for name, hosts in holders.items() if self.group.quorum.is_met_by(hosts) and len(removal_quorums) == 1
        }
        older = {order.ids.get(host) for host in order.hosts("older")}
        return {name for name in prevailing if name not in older} or set(holders)

    @cached_property
    def _holders(self) -> list[str]:
        """The voters that start with their own data.

        A copy from an earlier epoch is excluded, because it may be left over from an earlier removal. So is a copy
        without the ID, which may be from a server that a package has started.
        """
        if self._has_restored_logs:
            return list(self.group.voters)
        copies = {host: each for host, each in self._copies.items() if each.data_id in self._ids or not self._ids}
        newest = max((each.epoch or 0 for each in copies.values()), default=0)
        return [host for host, each in copies.items() if host in self._deployed or (each.epoch or 0) == newest]

    @cached_property
    def _has_restored_logs(self) -> bool:
        """Whether the operator has put one log on all masters and requests a full restart; see `mesosc explain restore-masters`."""
        service = self.group.service
        unused = {host: facts.leftover_data.get(service) for host, facts in self._voters.items()}
        probe_results = [self._deployed.get(host) or unused.get(host) for host in self.group.voters]
        is_requested = self.group.is_masters and service in self.cluster.options.names("full_restart")
        return is_requested and all(
            each and each.data == "present" and each.status in NOT_RUNNING for each in probe_results
        )

    def _problem(self) -> str:
        """Why a start with the copies could lose acknowledged writes; empty if it can't."""
        group, service = self.group, self.group.service
        if unreachable := [host for host in self.group.voters if host not in self.cluster.facts]:
            return f"{listed(unreachable)} can't be reached. Repair the connection, and [[again]]"
        for host, probe in self._former.items():
            if cause := probe.why_unread(host):
                return f"its data on {host} can't be checked: {cause}. Correct that, and [[again]]"
            # A pending record shows that an interrupted run of mesosc has started the service.
            if probe.status not in NOT_RUNNING and not self.cluster.member(self.group, host).pending_record:
                return f"{service} was started on {host} without mesosc. Stop it, and [[again]]"
        if not self._copies:
            directory = next(iter(self._former.values())).data_detail
            return f"{directory} has no data. If it had a different directory, declare that one"
        if len(self._ids) > 1:
            return f"the hosts have different data: {self._order(self._copies).describe()}"
        if not group.quorum.is_met_by(self._holders):
            votes = group.describe_quorum(group.majority, "votes")
            return f"its data is only on {listed(self._holders)}, and an election needs {votes}"
        if group.majority < self._former_quorum():
            return (
                f"it may have had more voters, so {listed(self._holders)} may lack its last writes. "
                "Declare it on all its former hosts, and remove members in a later rollout"
            )
        return ""

    def _former_quorum(self) -> int:
        """The quorum of the group before its removal.

        If no host has recorded it, every host that had the service counts as a voter, and so does every host that has
        left the cluster since.
        """
        service, plan, facts = self.group.service, self.cluster.plan, self.cluster.facts
        recorded = [quorum for host in self._former if (quorum := facts[host].removed_services.get(service))]
        if recorded:
            return max(recorded)
        ended = {plan.address(host) for host in facts if facts[host].removed_services.get(service, 0) is None}
        lists = [each for host in self._former for each in facts[host].deployed_addresses.items()]
        known = {address for owner, each in lists if owner.split(" ")[0] == plan.cluster for address in each}
        return majority(len(ended | (known - set(plan.nodes.values()))))

    def _is_used_elsewhere(self) -> bool:
        """Whether a running service has the same data ID. If so, the copies are outdated ones of an ensemble that still runs."""
        used = {probe.data_id for each in self.cluster.facts.values() for probe in each.probe_results.values()}
        return bool(self._ids) and self._ids <= used

    @property
    def _recovery(self) -> str:
        return "[[restore_log]]" if self.group.is_masters else "[[restore]]"

    def _refusal(self, problem: str) -> str:
        role = self.group.role
        return (
            f"{role} has run on {listed(self._former)} before, but {problem}.\n"
            "If it had hosts that the cluster file lacks, they may have its last writes: [[former_hosts]].\n"
            f"To start from one copy of the data or from a backup, {self._recovery}.\n"
            f"To move the copies aside and start without them, add {flag('start_empty', role)}"
        )
