"""Handles voters that have left their group, and are declared again while the state file still has their records.

Suppose that z3 was removed from the ensemble while it was unreachable. Its record (its configuration) stays in the state file,
marked `unreached`. If the cluster file then declares z3 again, the plan treats it as a member that never left.

    z3 still has the service, or can't be reached    `require_removed` refuses, because z3 may vote with outdated data
    z3 was reinstalled                               `mark_reinstalled` adds the removal to its facts: `removed_services = {"zookeeper": 0}`

`removed_services` has the last quorum of a group that was removed as a whole. The 0 means that the other members kept running
instead. The Mesos masters have no list of their peers, so only their `quorum` setting shows how many they are.
"""

from dataclasses import replace

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster, Member
from ..cluster.membership import quorum_in
from ..inputs.plan import Group
from ..inputs.records import Record
from ..inputs.state_file import State


def require_removed(cluster: Cluster, state: State) -> None:
    """Refuses to add a voter again that was unreachable during its removal, because the plan would still count it as a member.

    This check must precede the refresh of the state file, which drops the mark `unreached`.
    """
    facts = cluster.facts
    for group in cluster.plan.groups:
        records = [each for each in state if each.name == group.service]
        left = {each.address for each in records if "unreached" in each.fields}
        # A colleague's state file lacks the mark `unreached`. In that case, the removal shows as too many masters for their quorum.
        peers = _peers(cluster, group) if group.is_masters else []
        # For example, a quorum of 2 is a majority of at most three masters, so a fourth one must have been removed.
        if any(0 < 2 * quorum_in(each) <= len(peers) for each in peers):
            left.update(each.address for each in records if _has_left(cluster, each))
        hosts = [host for host in group.voters if cluster.plan.address(host) in left]
        hosts = [host for host in hosts if host not in facts or group.service in facts[host].owners]
        # If all declared voters have left, there is no remaining voter to protect from an outdated vote.
        if 0 < len(hosts) < len(group.voters):
            raise RolloutError(
                f"{listed(hosts)} was unreachable when it left {group.role}, so it may vote with outdated data. Roll out "
                f"the previous cluster file while it is reachable, which removes {group.service} there. Then add it again."
            )


def mark_reinstalled(cluster: Cluster, state: State) -> None:
    """Marks the former voters whose hosts were reinstalled, and so have no record of their removal.

    Such a host has to join as a new member. A resync would add a vote that no member's quorum accounts for.
    """
    for group in cluster.plan.groups:
        wiped = [each for each in cluster.members(group, group.voters) if _is_blank(each)]
        peers = _peers(cluster, group) if wiped else []
        for member in wiped:
            records = state.find(cluster.plan.address(member.host), group.service)
            if any(_has_left(cluster, each) or _is_uncounted(each, peers, len(wiped)) for each in records):
                cluster.amend(
                    member.host,
                    replace(member.facts, removed_services={group.service: 0, **member.facts.removed_services}),
                )


def _is_blank(member: Member) -> bool:
    """Whether the member's host was reinstalled.

    An imported member never had mesosc's files, so only its missing data shows that.
    """
    probe = member.facts.unrecorded_members.get(member.group.service)
    return member.presence == "wiped" or (probe is not None and probe.status == "new" and probe.has_lost_data)


def _peers(cluster: Cluster, group: Group) -> list[Record]:
    """The records that show the current membership.

    Leaving masters are included, because a master votes until its removal. Leaving servers aren't, because their list
    of voters is outdated.
    """
    hosts = [host for host, service in cluster.ownership.own if service == group.service]
    members = cluster.members(group, (host for host in hosts if group.is_masters or host in group.voters))
    return [record for each in members if (record := each.host_record or each.pending_record)]


def _is_uncounted(record: Record, peers: list[Record], wiped: int) -> bool:
    """Whether an interrupted rollout has continued without this voter.

    That is the case if the masters' quorum is too small to include it, or if a server doesn't list it.
    """
    # Only a master's record has a quorum. With two deployed masters and one wiped, a quorum of 2 includes the wiped one. With
    # three deployed masters, it doesn't. Wiped masters that are a quorum by themselves are never uncounted.
    if quorum_in(record):
        return any(2 * wiped < 2 * quorum_in(peer) <= len(peers) + wiped for peer in peers)
    names = {record.address, record.fields["node"], record.server_address(record.server_key)}
    return any(peer.server_address(record.server_key) not in names for peer in peers)


def _has_left(cluster: Cluster, record: Record) -> bool:
    """Whether the record's node has left the cluster.

    If a colleague has removed it, only the host lists on the other hosts show that.
    """
    if "unreached" in record.fields:
        return True
    owner = cluster.ownership.owner
    others = [each for host, each in cluster.facts.items() if cluster.plan.address(host) != record.address]
    sources = [each for each in others if owner in each.deployed_addresses and owner in each.owners.values()]
    # `node_addresses` omits a node whose name is its address, so such a node is looked up in the full lists.
    if record.fields["node"] == record.address:
        lists = [each.deployed_addresses[owner].union(each.pending_addresses.get(owner, ())) for each in sources]
    else:
        lists = [each.node_addresses.get(owner, frozenset()) for each in sources]
    # Only a member's list is proof, because every member takes part in a membership change. Any other host may have missed it.
    has_member = any(each.owners.get(record.name) == owner for each in sources)
    return has_member and not any(record.address in each for each in lists)
