"""The general message of a failed run: the voters, the data and the state of each member, and a pointer to the manual.

Specific advice only covers single faults, and a run can't determine how many faults there are. The table therefore
follows every failure that leaves a member unhealthy or inconsistent, in case there is no advice or the advice doesn't
help. If z2 and z3 are stopped, `describe` returns these lines, followed by `MANUAL`:

    The members of zookeeper, as last seen:
      host  voters    data          state
      z1    z1,z2,z3  9ca1844abf31  not ready
      z2    z1,z2,z3  9ca1844abf31  stopped
      z3    z1,z2,z3  9ca1844abf31  stopped

"voters" is the list in the member's own configuration. "data" is the ID that members with the same history share.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ..cluster.cluster import Cluster, Member
from ..cluster.data_order import DataOrder
from ..cluster.membership import quorum_in
from ..facts.probe_result import ProbeResult, standalone_members
from ..inputs.plan import Group
from ..inputs.records import Record
from ..work.progress import Progress
from .release import Release

MANUAL = 'If there is no advice above, or it doesn\'t help, see "No advice helps" in docs/rollout-failures.md.'

UNKNOWN, NOT_DEPLOYED = "unknown", "not deployed"
DATA = {"none": "none", "lost": "lost", "unmounted": "not mounted"}
DATA_STATUS_NOTES = {"older": " (before the last restore)", "foreign": " (differs)"}
STATES = {
    **dict.fromkeys(("working", "forwarding"), "serving"),
    **dict.fromkeys(("new", "stopped", "paused"), "stopped"),
    "leading": "leader",
    "sole": "standalone",
    "starting": "not ready",
    "restarting": "exited",
    "unreachable": "unreachable",
}


class Row(NamedTuple):
    host: str
    voters: str
    data: str
    state: str


def describe(cluster: Cluster, progress: Progress, release: Release) -> list[str]:
    """The tables of all groups.

    There are none before the hosts are read, or while another run has the lock and may be changing them.
    """
    if not cluster.is_complete or any(each.lock for each in cluster.facts.values()):
        return []
    lines = [
        line for group in cluster.plan.groups if group.voters for line in _table(cluster, progress, release, group)
    ]
    return [*lines, MANUAL] if lines else []


def _table(cluster: Cluster, progress: Progress, release: Release, group: Group) -> list[str]:
    """The table of one group; empty if its members are healthy, and agree on their voters and their data."""
    seen = {
        host: _last_probe_result(cluster, progress, release, host, group.service)
        for host in _hosts(cluster, progress, group)
    }
    order = DataOrder(
        cluster.ownership.owner, group, {host: each or ProbeResult(UNKNOWN) for host, each in seen.items()}
    )
    members = cluster.members(group, seen)
    # A restore replaces the files without updating the members' records.
    is_outdated = progress.work.is_restore and progress.may_have_changed
    voters = {each.host: UNKNOWN if is_outdated else _voters(each) for each in members}
    rows = [Row(host, own, _data(order, host), _state(order.probe_results[host])) for host, own in voters.items()]
    # A member that has yet to join, and whose files are still "new" (not deployed), isn't expected to run.
    expected = [seen[each.host] for each in members if each.has_joined or each.file_state != "new"]
    alone = standalone_members({host: each for host, each in seen.items() if each}) if group.is_ensemble else []
    # A member that leaves may have no probe, and is ignored then.
    is_healthy = all(each.is_serving for each in expected if each) and not alone
    lists = {each.voters for each in rows} - {UNKNOWN, NOT_DEPLOYED}
    if is_healthy and len(lists) <= 1 and len(set(order.ids.values())) <= 1:
        return []
    return [f"The members of {cluster.plan.title(group)}, as last seen:", *_aligned([Row(*Row._fields), *rows])]


def _hosts(cluster: Cluster, progress: Progress, group: Group) -> list[str]:
    """The members in the cluster file, and the other hosts that still have the service, or may have it."""
    # `own` has this cluster's services on the hosts that answered. `silent` has the existing members that didn't answer.
    deployed = [host for host, service in cluster.ownership.own if service == group.service]
    silent = [host for host in map(cluster.plan.host, group.existing_members) if host not in cluster.facts]
    # The hosts that this run has already removed from the group are left out.
    stops = [index for index, step in enumerate(progress.steps) if step.group == group.name and step.kind.shrinks]
    removed = {host for index in stops for host in progress.done(index)}
    return list(dict.fromkeys([*group.members, *(host for host in (*deployed, *silent) if host not in removed)]))


def _last_probe_result(
    cluster: Cluster, progress: Progress, release: Release, host: str, service: str
) -> ProbeResult | None:
    facts = cluster.facts_of(host)
    # Every host that can be reached answers the release of its lock, which precedes this table. A dry run takes no lock.
    if facts.unreachable or release.has_missed(host):
        return ProbeResult("unreachable")
    steps = [index for index, step in enumerate(progress.steps) if step.service == service]
    found = [
        # The probe of a voter that isn't deployed yet, which shows any data that is left on its host.
        facts.leftover_data.get(service),
        cluster.data_probe_result(host, service),
        *(each.probe_result for index in steps for each in progress.probes.get(index, ()) if each.host == host),
        release.probe_result(host, service),
    ]
    probe_results = [each for each in found if each]
    return max(probe_results, key=lambda each: each.time) if probe_results else None


def _voters(member: Member) -> str:
    """The member's voters, according to its host or this run.

    After an interrupted change, both the deployed configuration and the one that was being deployed
    are possible: "z1,z2,z3 or z1,z2,z4".
    """
    records = [each for each in (member.latest_record, member.pending_record) if each]
    if not records:
        return NOT_DEPLOYED if member.file_state == "new" else UNKNOWN
    return " or ".join(dict.fromkeys(_voters_in(member, each) for each in records))


def _voters_in(member: Member, record: Record) -> str:
    # The Mesos masters have no list of their peers, only a `quorum` setting.
    if member.group.is_masters:
        return f"quorum {quorum_in(record) or UNKNOWN}"
    names = {address: node for node, address in member.cluster.plan.nodes.items()}
    names.update(member.cluster.plan.former_names)
    return ",".join(sorted(names.get(each, each) for each in record.voter_addresses.values())) or "itself"


def _data(order: DataOrder, host: str) -> str:
    probe = order.probe_results[host]
    if probe.is_corrupt:
        return "corrupt"
    # "unused" means that the service has no data directory set.
    if probe.data not in ("present", "unused"):
        return DATA.get(probe.data, UNKNOWN)
    return (probe.data_id or "no ID") + DATA_STATUS_NOTES.get(order.status_of(host), "")


def _state(probe: ProbeResult) -> str:
    return "out of service" if probe.is_out_of_service else STATES.get(probe.status, UNKNOWN)


def _aligned(rows: Sequence[Row]) -> list[str]:
    widths = [max(map(len, column)) for column in zip(*rows, strict=False)]
    return ["  " + "  ".join(map(str.ljust, row, widths, strict=False)).rstrip() for row in rows]
