"""Voters that have left their group, and are declared again while the state file still has their records."""

from __future__ import annotations

from dataclasses import replace

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..inputs.records import Record
from ..inputs.state_file import State


def require_removed(cluster: Cluster, state: State) -> None:
    """The plan would count such a server as a member. This precedes the refresh of the state file, which drops `unreached`."""
    facts = cluster.facts
    for group in cluster.plan.groups:
        left = {each.address for each in state if each.name == group.service and "unreached" in each.fields}
        hosts = [host for host in group.voters if cluster.plan.address(host) in left]
        hosts = [host for host in hosts if host not in facts or group.service in facts[host].owners]
        if 0 < len(hosts) < len(group.voters):
            raise RolloutError(
                f"{listed(hosts)} was unreachable when it left {group.role}, so it may vote with outdated data. Roll out "
                f"the previous cluster file while it is reachable, which removes {group.service} there. Then add it again."
            )


def mark_reinstalled(cluster: Cluster, state: State, owner: str) -> None:
    """Such a host can't show its removal. It has to join as a new member: a resync would add a vote that no quorum counts."""
    for group in cluster.plan.groups:
        for member in [each for each in cluster.members(group, group.voters) if each.presence == "wiped"]:
            records = state.find(cluster.plan.address(member.host), group.service)
            if any(_has_left(cluster, each, owner) for each in records):
                cluster.gathered.put(replace(member.facts, ended={group.service: 0, **member.facts.ended}), member.host)


def _has_left(cluster: Cluster, record: Record, owner: str) -> bool:
    """If a colleague has removed the node, only the lists on the cluster's other hosts show that."""
    if "unreached" in record.fields:
        return True
    witnesses = [each for each in cluster.facts.values() if owner in each.hosts and owner in each.owners.values()]
    if record.fields["node"] == record.address:
        lists = [each.hosts[owner].union(each.intended.get(owner, ())) for each in witnesses]
    else:
        lists = [each.named.get(owner, frozenset()) for each in witnesses]
    # Every member takes part in a membership change. Any other host may have missed it.
    has_member = any(each.owners.get(record.name) == owner for each in witnesses)
    return has_member and not any(record.address in each for each in lists)
