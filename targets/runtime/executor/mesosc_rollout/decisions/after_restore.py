"""What a restore means for an ordinary rollout, which refuses to run during one, and resyncs the members that missed it."""

from __future__ import annotations

from dataclasses import replace

from ..base.errors import RolloutError
from ..cluster.cluster import Cluster
from ..cluster.data_order import DataOrder


def require_finished_restores(cluster: Cluster) -> None:
    """Once a restore has ended elsewhere, a rollout can repair a server that was started, or remove any server."""
    facts = cluster.facts
    restores = {(host, service): each for host in facts for service, each in facts[host].restores.items()}
    finished = max((each.epoch for each in restores.values() if each.has_reached("undone")), default=0)
    unfinished = [key for key, each in restores.items() if each.has_reached("stopped") and each.epoch > finished]
    members = [(host, group.service) for group in cluster.plan.groups for host in group.members if host in facts]
    held = [(host, service) for host, service in members if service in facts[host].held]
    for host, service in [*unfinished, *held]:
        if (host, service) not in cluster.ownership.foreign:
            raise RolloutError(
                f"A restore of {service} is unfinished on {host}, so a rollout could mix old and restored data. "
                "Run the same `mesosc restore` command again to finish it."
            )


def mark_late_members(cluster: Cluster, owner: str) -> None:
    """Their old settings are discarded with their data. So they count as drift, not as a membership or a version to change from."""
    for group in [group for group in cluster.plan.groups if group.voters]:
        service, gathered = group.service, cluster.gathered.all()
        members = {host: gathered[host] for host in group.members if host in gathered}
        reports = {host: facts.reports[service] for host, facts in members.items() if service in facts.reports}
        for host in DataOrder(owner, group, reports).late:
            facts = members[host]
            record = cluster.project.former_record(host, service) or cluster.project.record(host, service)
            marked = replace(
                facts,
                missed_restore=facts.missed_restore | {service},
                files={**facts.files, service: "changed"},
                records={**facts.records, **({service: record.with_drift()} if record else {})},
                pending={name: each for name, each in facts.pending.items() if name != service},
            )
            cluster.gathered.put(marked, host)
