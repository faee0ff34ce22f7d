"""Finds the servers that may have an ensemble's data from before a restore, in the hosts' records and in the state file.

Suppose that the ensemble had z1, z2 and z3, but the cluster file now declares only z1, and z3 can't be reached. With z2 at
192.0.2.2 and z3 at 192.0.2.3, `to_retire` returns `{"192.0.2.2": ("zookeeper",)}`, and `out_of_reach` returns `["192.0.2.3"]`.

A record is the configuration of one service on one host. The operator can declare an unreachable host `down` (it is off for now)
or `gone` (it never starts with its data again). `gone=unknown` (UNKNOWN) declares that for all servers that no record lists.
`suggested_flag` is a placeholder for such a flag in a message.
"""

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.options import UNKNOWN
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..decisions.empty_start import may_have_only_data
from ..inputs.quorum import majority
from ..inputs.records import Record
from .restore_plan import RestorePlan


class OldServers:
    """The servers of the ensemble before the restore. Hosts that aren't nodes are named by their address."""

    def __init__(self, cluster: Cluster, plan: RestorePlan) -> None:
        self.cluster, self.plan, self.facts, self.ownership = cluster, plan, cluster.facts, cluster.ownership
        self._nodes = {address: name for name, address in cluster.plan.nodes.items()}
        self._state = cluster.compiled.read_state()
        self._retired = {record.address for record in self._state if "ended" in record.fields and _is_server(record)}
        self._is_clone = plan.backup_source != (cluster.plan.cluster, plan.ensemble)
        known = self._known_records()
        roles = {plan.ensemble, *self._former_names(known)}
        self.records = [(host, record) for host, record in known if _role(record) in roles]

    def to_retire(self) -> dict[str, tuple[str, ...]]:
        """The services that are still deployed, but are no longer servers of the ensemble, by host."""
        found: dict[str, tuple[str, ...]] = {}
        for host, service in dict.fromkeys((host, record.name) for host, record in self.records):
            facts = self.facts.get(host)
            # Skip a host that wasn't reached, a server that stays, and a `foreign` service, which belongs to another cluster.
            if facts is None or self.plan.services.get(host) == service or (host, service) in self.ownership.foreign:
                continue
            # An alias is a former address of a current node. A service is still on the host if mesosc has deployed it there
            # (`owners`), or if the host has reported it as one that the plan removes.
            if host not in self.ownership.aliases and service in {*facts.owners, *facts.services_to_remove}:
                found[host] = (*found.get(host, ()), service)
        return found

    def out_of_reach(self) -> list[str]:
        """The present and former servers that this run can't stop, unless the operator has declared them gone."""
        named = [host for _, record in self.records for host in self._voters(record)]
        foreign = {host for host, record in self.records if (host, record.name) in self.ownership.foreign}
        hosts = dict.fromkeys([*self.plan.services, *(host for host, _ in self.records)])
        hosts.update(dict.fromkeys(host for host in named if host not in self._retired))
        unstoppable = [host for host in hosts if host not in self.facts or host in foreign]
        return [host for host in unstoppable if not self.cluster.is_gone(host)]

    def require_known(self) -> None:
        """Refuses the restore if no record lists the old servers, because they could be running anywhere.

        A restore from another cluster's backup is exempt, because it has no old servers of its own.
        """
        are_known = self.records or self._retired or self._was_removed()
        if not (are_known or self._is_clone or self.cluster.is_gone(UNKNOWN)):
            raise RolloutError(
                f"Neither the hosts nor the state file lists the old servers of {self.plan.ensemble}, so the restore can't "
                "stop them. If you have a state file that lists them, put it back. If no old server "
                f"at any other address can ever start again, add {suggested_flag('gone', UNKNOWN)}"
            )

    def _was_removed(self) -> bool:
        """Whether a server has recorded the removal of its whole ensemble, and that removal has left no host behind.

        This only counts for a backup from one of the current nodes. A backup from any other node may be from a
        successor of the removed ensemble.
        """
        # `removed_services` has the last quorum of the ensemble if all members were removed, and otherwise 0 or None.
        quorums = [facts.removed_services.get(self.plan.services.get(host, "")) for host, facts in self.facts.items()]
        is_complete = all(host in self.facts for host in self.ownership.former_hosts)
        is_backup_from_node = self.plan.node in self.cluster.plan.nodes
        return any(quorums) and is_complete and is_backup_from_node

    def require_no_quorum(self) -> None:
        """Refuses the restore if the old servers that can't be stopped could form a quorum by themselves.

        The new epoch only protects the restored data in elections in which a restored server takes part.
        """
        hosts = self.out_of_reach()
        for owner, record in self.records:
            voters = self._voters(record) or [owner]
            absent = [host for host in voters if host in hosts]
            # With groups or an oracle, a quorum needn't be a majority.
            is_majority = not any(name.startswith(("group.", "oraclePath")) for name in record.options)
            if len(absent) >= majority(len(voters)) or (absent and not is_majority):
                raise RolloutError(
                    f"{listed(absent)} can't be stopped, and could serve the old data of {self.plan.ensemble} without any "
                    "restored server. Make those hosts reachable. If they can never start with their data again, because "
                    f"they were destroyed or wiped, add {suggested_flag('gone', *absent)}"
                )

    def require_harmless_returns(self) -> None:
        """Refuses the restore if an unreachable server could damage the restored ensemble when it returns.

        Such a server starts as soon as its host is back, before any rollout can resync or remove it.
        """
        for host in self.out_of_reach():
            risk = self._risk_of_return(host)
            if risk:
                is_expendable = host in self.plan.services and not may_have_only_data(self.cluster, host)
                removal = ", or remove the node from the cluster file for now" if is_expendable else ""
                raise RolloutError(
                    f"{host} can't be reached. When it is back, it could {risk}. Repair the connection{removal}. "
                    f"If it can never start with its data again, add {suggested_flag('gone', host)}"
                )

    def _risk_of_return(self, host: str) -> str:
        """What the server could do when it returns with its old data, as the end of a sentence; empty if it is harmless."""
        node, service = next(iter(self.plan.services.items()))
        planned = self.cluster.compiled.record(node, service)
        old = [record for owner, record in self.records if host in (owner, *self._voters(record))]
        has_other_voters = planned and any(record.voter_addresses != planned.voter_addresses for record in old)
        if host not in self.plan.services:
            # The restored servers don't list a former server. Only with dynamic reconfiguration would they accept a list of
            # voters from it, in their first election.
            is_dynamic = planned and planned.options.get("reconfigEnabled") == "true"
            return "impose the old voters on the restored servers" if has_other_voters and is_dynamic else ""
        if has_other_voters:
            return "lead with the old voters, and commit writes that no majority of the new ones has"
        if self._is_clone:
            return "keep part of its data, because a leader can mistake an unrelated history for its own"
        # A returning server receives the restored data, but keeps its old logs. As the leader, it could send the discarded writes
        # in them to a second server that missed the restore (host/rollout/restore-epoch.sh).
        others = [each for each in self.out_of_reach() if each != host]
        return f"lead, and update {listed(others)} from its old logs" if others else ""

    def require_declared_down(self) -> None:
        hosts = [host for host in self.out_of_reach() if not self.cluster.is_down(host)]
        if hosts:
            raise RolloutError(
                f"{listed(hosts)} can't be reached, and may still have the old data of {self.plan.ensemble}. "
                f"Repair the connection. To restore the ensemble without that, add {suggested_flag('down', *hosts)}"
            )

    def _known_records(self) -> list[tuple[str, Record]]:
        """The records of all ZooKeeper servers, with their hosts.

        A host's own record takes precedence over the one in the state file.
        """
        found: list[tuple[str, Record | None]] = []
        for host, service in self.ownership.own:
            found += [
                (host, self.cluster.host_record(host, service)),
                (host, self.facts[host].pending_records.get(service)),
            ]
        for record in self._state:
            host = self._nodes.get(record.address, record.address)
            if (host, record.name) not in self.ownership.own and "ended" not in record.fields:
                found.append((host, record))
        return [(host, record) for host, record in found if record and _is_server(record)]

    def _former_names(self, known: list[tuple[str, Record]]) -> set[str]:
        """The names that the ensemble had before a rename.

        Raises RolloutError if a server belongs to another ensemble that still exists.
        """
        compiled = self.cluster.compiled
        planned = [compiled.record(host, group.service) for group in self.cluster.plan.groups for host in group.members]
        others = {_role(record) for record in planned if record} - {self.plan.ensemble}
        own = [(host, record) for host, record in known if self.plan.services.get(host) == record.name]
        for host, record in own:
            if _role(record) in others and (host, record.name) in self.ownership.own:
                raise RolloutError(
                    f"{host} is still a server of ensemble {_role(record)}, which would lose it without a membership "
                    f"change. Restore {self.plan.ensemble} without {host}, and add it with a rollout."
                )
        return {_role(record) for _, record in own} - others

    def _voters(self, record: Record) -> list[str]:
        """The hosts of the voters in a server's configuration.

        The servers' addresses in it can differ from their SSH addresses.
        """
        hosts = {(each.server_key, each.server_address(each.server_key)): host for host, each in self.records}
        voters = sorted(record.voter_addresses.items())
        return [hosts.get((name, address), self._nodes.get(address, address)) for name, address in voters]


def _is_server(record: Record) -> bool:
    return record.service.get("program") == "zookeeper"


def _role(record: Record) -> str:
    return str(record.service.get("role", ""))
