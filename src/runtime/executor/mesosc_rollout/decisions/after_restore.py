"""The effects of a restore on ordinary rollouts.

A rollout refuses to run during a restore, and resyncs the members that missed one. To resync a member is to move its
data aside, so that it copies the data from the others. A restore is identified by its epoch, which grows with each restore.
"""

from dataclasses import replace

from ..base.errors import RolloutError
from ..cluster.cluster import Cluster, Member
from ..cluster.data_order import DataOrder


def require_finished_restores(cluster: Cluster) -> None:
    """Refuses a rollout while a restore is unfinished.

    For example, if a restore was interrupted after it replaced the data on z2: "A restore of zookeeper is unfinished on z2, …".
    Once the restore has ended on another host, a rollout may repair a server that the restore has started, or remove any server.
    """
    facts, foreign = cluster.facts, cluster.ownership.foreign
    restores = {(host, service): each for host in facts for service, each in facts[host].restores.items()}
    roles = {(host, group.service): group.role for group in cluster.plan.groups for host in group.members}
    # "undone" and "finished" are the last two phases of a restore. Foreign services belong to another cluster.
    ended = {key: each.epoch for key, each in restores.items() if each.has_reached("undone") and key not in foreign}

    def has_ended(key: tuple[str, str]) -> bool:
        """Whether the restore has ended on a peer.

        A former server may have belonged to any ensemble, so it counts as a peer of all.
        """
        peers = [each for each in ended if key not in roles or each not in roles or roles[each] == roles[key]]
        return any(ended[each] >= restores[key].epoch for each in peers)

    unfinished = [key for key, each in restores.items() if each.is_unfinished and not has_ended(key)]
    # A restore has stopped these services, and still keeps them from starting.
    held = [(host, service) for host, service in roles if host in facts and service in facts[host].stopped_for_restore]
    for host, service in [*unfinished, *held]:
        if (host, service) not in foreign:
            raise RolloutError(
                f"A restore of {service} is unfinished on {host}, so a rollout could mix old and restored data.",
                next_step="run the same `mesosc restore` command again to finish it.",
            )


def mark_late_members(cluster: Cluster) -> None:
    """Marks the members that missed a restore.

    If z1 and z2 have restored data, and z3 was down and has the old data, z3's facts get `missed_restore = {"zookeeper"}`, and
    its files count as "changed". The rollout then resyncs z3.

    Such members' old settings are discarded together with their data. The rollout therefore treats those settings as
    drift, not as a membership or a version to change from.
    """
    for group in [group for group in cluster.plan.groups if group.voters]:
        service, order = group.service, cluster.data_order(group)
        for member in [each for each in cluster.members(group, group.members) if _is_late(each, order)]:
            # Data that appears lost may only be on a missing disk, so such a member is only resynced at the operator's request.
            missed = {service} if member.host in order.missed_restore else set()
            facts, record = (
                replace(member.facts, missed_restore=member.facts.missed_restore | missed),
                member.state_file_record,
            )
            marked = replace(
                facts,
                files={**facts.files, service: "changed"},
                records={**facts.records, **({service: record.with_drift()} if record else {})},
                pending_records={name: each for name, each in facts.pending_records.items() if name != service},
            )
            # A member that has caught up, by receiving the restored data from the leader, isn't marked as drifted. Its
            # resync then follows the start of new servers, which it may need as sources.
            can_wait = member.host in order.caught_up and member.file_state == "same"
            cluster.amend(member.host, facts if can_wait else marked)


def _is_late(member: Member, order: DataOrder) -> bool:
    """Whether the member missed a restore. If it has also lost its data, only its outdated version shows that."""
    versions = {each.service.get("release") for each in (member.host_record, member.state_file_record) if each} - {None}
    return member.host in order.missed_restore or (
        order.restore_epoch > 0 and member.probe_result.has_lost_data and len(versions) > 1
    )
