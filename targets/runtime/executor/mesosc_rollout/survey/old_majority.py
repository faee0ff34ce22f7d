"""Refuses a membership change that replaces a lost majority of an ensemble, which may have had the last writes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..errors import RolloutError
from ..hosts.facts import Facts
from ..plan import Group, Step
from ..restore import lost_majority
from ..run import Run
from ..wording import listed
from .ownership import Ownership


def require_old_majority(
    run: Run, facts: Mapping[str, Facts], found: Ownership, steps: Sequence[Step], unrecorded: Sequence[str]
) -> None:
    """`unrecorded` are the unreachable former hosts whose services are unknown."""
    for group in filter(lost_majority.is_ensemble, run.plan.groups):
        own = [step for step in steps if step.group == group.name]
        if not any(step.hosts and step.changes_membership for step in own):
            continue
        stops = [step for step in own if step.kind.shrinks and step.changes_membership]
        joining = [host for step in own if step.joins for host in step.hosts]
        hosts = [host for host in (*group.members, *(host for step in stops for host in step.hosts)) if host in facts]
        peers = {host: _deployed_voters(run, group, host, facts[host]) for host in hosts if host not in joining}
        reports = {host: each for host in peers if peers[host] and (each := facts[host].reports.get(group.service))}
        # Unlike a member whose first start was interrupted, a reinstalled host has no record of any rollout.
        blank = [host for host in joining if found.owner not in {*facts[host].hosts, *facts[host].intended}]
        addresses = {address for each in peers.values() for address in each}
        lost = [
            *(host for step in stops for host in step.unreachable),
            *unrecorded,
            *(host for host in blank if run.plan.address(host) in addresses),
            *lost_majority.without_data(reports),
        ]
        survivors = [host for host in reports if host not in lost]
        # Such a minority may have taken no part in a write.
        is_minority = len(survivors) < len(lost) and any(2 * len(survivors) < len(peers[host]) for host in survivors)
        if is_minority and not lost_majority.is_served(reports, lost):
            raise RolloutError(
                f"{group.service} has lost its majority with {listed(lost)}. A membership change would continue with the "
                f"data of {listed(survivors)}, which may lack acknowledged writes. Repair the lost hosts, or else "
                f"{lost_majority.WAY_OUT}"
            )


def _deployed_voters(run: Run, group: Group, host: str, facts: Facts) -> list[str]:
    """The addresses of the voters in a server's configuration. Empty for an observer."""
    record = run.project.deployed_record(host, group.service, facts)
    if record is None or f"server.{record.service.get('id')}" not in record.voters:
        return []
    return [str(each.get("host") if isinstance(each, dict) else each) for each in record.voters.values()]
