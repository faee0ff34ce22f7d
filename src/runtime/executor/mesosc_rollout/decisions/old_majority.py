"""Refuses a membership change that replaces a lost majority of an ensemble, which may have had the last writes.

Suppose that z4 replaces z3, which can't be reached, and that z2 has lost its data. A write that only z2 and z3 had acknowledged
is missing on z1, so the rollout stops with "zookeeper has lost its majority …", and advises a restore. If z2 has its data, the
rollout continues.
"""

from collections.abc import Sequence

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster import lost_majority
from ..cluster.cluster import Cluster
from ..inputs.plan import Step
from ..inputs.quorum import majority
from ..inputs.records import Record


def require_old_majority(cluster: Cluster, steps: Sequence[Step], unrecorded: Sequence[str]) -> None:
    """Refuses a membership change after a majority is lost.

    `unrecorded` lists the unreachable former hosts whose services are unknown.
    """
    facts = cluster.facts
    for group in cluster.plan.ensembles:
        own = [step for step in steps if step.group == group.name]
        if not any(step.hosts and step.changes_membership for step in own):
            continue
        stops = [step for step in own if step.kind.shrinks and step.changes_membership]
        joining = [host for step in own if step.joins for host in step.hosts]
        hosts = [host for host in (*group.members, *(host for step in stops for host in step.hosts)) if host in facts]
        voters_listed_by = {
            host: _deployed_voters(cluster.member(group, host).record) for host in hosts if host not in joining
        }
        probe_results = {
            host: each
            for host in voters_listed_by
            if voters_listed_by[host] and (each := facts[host].probe_results.get(group.service))
        }
        # Unlike a member whose first start was interrupted, a reinstalled host has no record of any rollout.
        blank = [
            host
            for host in joining
            if cluster.ownership.owner not in {*facts[host].deployed_addresses, *facts[host].pending_addresses}
        ]
        addresses = {address for each in voters_listed_by.values() for address in each}
        # The lost voters: unreachable leaving hosts, reinstalled hosts that are still listed, and members without usable data.
        lost = [
            *(host for step in stops for host in step.unreachable),
            *unrecorded,
            *(host for host in blank if cluster.plan.address(host) in addresses),
            *lost_majority.without_data(probe_results),
        ]
        survivors = [host for host in probe_results if host not in lost]
        # If the other voters were a quorum, the survivors may have missed an acknowledged write.
        sizes = [len(voters_listed_by[host]) for host in survivors]
        is_minority = len(survivors) < len(lost) and any(size - len(survivors) >= majority(size) for size in sizes)
        # If a survivor is serving clients, the ensemble still has a quorum.
        if is_minority and not lost_majority.is_served(probe_results, lost):
            raise RolloutError(
                f"{group.service} has lost its majority with {listed(lost)}. A membership change would continue with the "
                f"data of {listed(survivors)}, which may lack acknowledged writes. Repair the lost hosts, or else "
                f"{lost_majority.RESTORE_ADVICE}"
            )


def _deployed_voters(record: Record | None) -> list[str]:
    """The addresses of the voters in a server's configuration. Empty for an observer."""
    if record is None or record.server_key not in record.voters:
        return []
    return list(record.voter_addresses.values())
