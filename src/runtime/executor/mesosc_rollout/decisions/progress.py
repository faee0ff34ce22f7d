"""Infers each service's progress through the plan from the hosts' records, so that no run depends on an earlier one.

A record is the configuration of one service on one host. A change can pass through interim configurations, called phases. With
one phase, a host's progress is 0 with its old record, 1 with the phase's, and 2 with the final one. Any other record is drift.

`[[Replan]]` is a placeholder for the advice to make a new plan.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from ..base.errors import RolloutError
from ..cluster.cluster import Cluster, Member
from ..inputs.compiled_output import CompiledOutput
from ..inputs.records import Record, differences


@dataclass(frozen=True)
class Progress:
    phase: int
    """How many of the group's configurations the service has completed.

    Each phase counts, and so does the final configuration.
    """
    changes: tuple[str, ...] = ()
    """The settings that differ from the cluster file. Only set if the plan was made without a state file."""


def progress_of(cluster: Cluster) -> dict[tuple[str, str], Progress]:
    """The progress by host and service. Raises RolloutError if a host has drifted from the plan."""
    members = [each for group in cluster.plan.groups for each in cluster.members(group, group.members)]
    return {(each.host, each.group.service): _progress(each) for each in members if each.host in cluster.reached}


def _progress(member: Member) -> Progress:
    compiled, group, host, facts = member.cluster.compiled, member.group, member.host, member.facts
    service, phases = group.service, group.phases
    deployed = facts.records.get(service)
    if deployed is None:
        # A host omits its record if its files are the same as the final ones.
        if member.file_state == "same":
            return Progress(len(phases))
        # The plan assumes that the host has the service, but the host has recorded its removal.
        if host in group.existing_members and service in facts.removed_services:
            raise RolloutError(f"Another rollout has removed {service} from {host}. [[Replan]].")
        return Progress(0)
    planned = [compiled.record(host, service, files) for files in phases]
    # After an interrupted change, the service may run with either record, so the lower progress counts. But only the
    # deployed record is checked for drift: a pending one that isn't in the plan just makes the host repeat all phases.
    reached = [_phase_of(each, planned) for each in (deployed, member.pending_record or deployed)]
    if reached[0] > 0:
        return Progress(min(reached))
    changes = (
        tuple(_drift(compiled, deployed, member.state_file_record)) if member.state_file_record else ("all settings",)
    )
    if changes and compiled.plan.has_state_file:
        raise RolloutError(f"{service} on {host} has drifted from the plan: {', '.join(changes)}. [[Replan]].")
    return Progress(0, changes)


def _drift(compiled: CompiledOutput, deployed: Record, expected: Record) -> list[str]:
    """The settings that differ from the expected ones.

    An import records servers under their node names. As in `mesosc plan`, a node name is equal to the node's address.
    """
    if not differences(deployed, expected):
        return []
    # `left` and `nodes` have the addresses of the removed and the declared nodes, by name.
    addresses = {**compiled.plan.left, **compiled.plan.nodes}
    return differences(deployed.with_hosts(addresses), expected.with_hosts(addresses))


def _phase_of(record: Record, planned: Sequence[Record | None]) -> int:
    """The number of the last planned configuration that equals the record, starting at 1; 0 if there is none."""
    return max((number for number, each in enumerate(planned, 1) if each and not differences(record, each)), default=0)
