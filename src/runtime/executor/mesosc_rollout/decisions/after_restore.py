"""What a restore means for an ordinary rollout, which refuses to run during one, and resyncs the members that missed it."""

from __future__ import annotations

from dataclasses import replace

from ..base.errors import RolloutError
from ..cluster.cluster import Cluster, Member
from ..cluster.data_order import DataOrder


def require_finished_restores(cluster: Cluster) -> None:
    """Once a restore has ended elsewhere, a rollout can repair a server that was started, or remove any server."""
    facts, foreign = cluster.facts, cluster.ownership.foreign
    restores = {(host, service): each for host in facts for service, each in facts[host].restores.items()}
    roles = {(host, group.service): group.role for group in cluster.plan.groups for host in group.members}
    ended = {key: each.epoch for key, each in restores.items() if each.has_reached("undone") and key not in foreign}

    def has_ended(key: tuple[str, str]) -> bool:
        """A former server may have belonged to any ensemble."""
        peers = [each for each in ended if key not in roles or each not in roles or roles[each] == roles[key]]
        return any(ended[each] >= restores[key].epoch for each in peers)

    unfinished = [key for key, each in restores.items() if each.is_unfinished and not has_ended(key)]
    held = [(host, service) for host, service in roles if host in facts and service in facts[host].held]
    for host, service in [*unfinished, *held]:
        if (host, service) not in foreign:
            raise RolloutError(
                f"A restore of {service} is unfinished on {host}, so a rollout could mix old and restored data. "
                "Run the same `mesosc restore` command again to finish it."
            )


def mark_late_members(cluster: Cluster) -> None:
    """Their old settings are discarded with their data. So they count as drift, not as a membership or a version to change from."""
    for group in [group for group in cluster.plan.groups if group.voters]:
        service, order = group.service, cluster.data_order(group)
        for member in [each for each in cluster.members(group, group.members) if _is_late(each, order)]:
            # Lost data may only be on a missing disk, so its resync needs the operator's request.
            missed = {service} if member.host in order.late else set()
            facts, record = replace(member.facts, missed_restore=member.facts.missed_restore | missed), member.expected
            marked = replace(
                facts,
                files={**facts.files, service: "changed"},
                records={**facts.records, **({service: record.with_drift()} if record else {})},
                pending={name: each for name, each in facts.pending.items() if name != service},
            )
            # Without drift, its resync follows the start of new servers, which it may need as sources.
            can_wait = member.host in order.caught_up and member.files == "same"
            cluster.amend(member.host, facts if can_wait else marked)


def _is_late(member: Member, order: DataOrder) -> bool:
    """If a member has lost its data too, only its version shows that it has missed the restore."""
    versions = {each.service.get("release") for each in (member.recorded, member.expected) if each} - {None}
    return member.host in order.late or (order.restore_epoch > 0 and member.report.has_lost_data and len(versions) > 1)
