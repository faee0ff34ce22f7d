"""Takes the backups that decisions/backups.py has ordered, and names them in the summary.

A backup is open until the change that it precedes is complete. Its host lists it for that long, so that a rerun can reuse it,
and the summary can name it. Closing a backup only removes it from that list. For an upgrade, `describe` returns:

    Backup of zookeeper from … UTC, before the upgrade: z1:/backup/….tar (also on z2 and z3)
"""

import shlex
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..decisions.backups import RISKS
from ..facts.facts import Backup
from ..hosts.connection import Command
from ..hosts.host import Host
from ..inputs.plan import Step
from ..inputs.scripts import ANY_SERVICE, backup_script
from ..work import schedule
from ..work.notes import Notes
from ..work.progress import Done, Progress
from ..work.work import Work
from .batch import Result

BACKUP_SECONDS = 3600
WAS_HEALTHY, WAS_NOT_HEALTHY = "last", "stopped"
"""The labels of a backup that follows the stop of a removed service. src/operations/backup/metadata.ts reads them from its ID."""


def back_up(host: Host, cluster: Cluster, progress: Progress, notes: Notes, index: int) -> Result:
    """The step `backup` on one host. It stops no service, so it needs no safety check."""
    step, began = progress.step(index), host.clock.now()
    service = step.service
    # The whole group is about to be removed. The compiled output no longer has a backup script for it, so the deployed one runs.
    if step.abandons:
        reply = host.run_locked(
            with_last_backup(progress, Command(ANY_SERVICE, ("back_up", service)), [service], "removal")
        )
    else:
        reply = host.run_locked(
            with_backup(host, cluster, progress.work, step, Command(host.script(service), ("back_up",)))
        )
    backups = notes.add_backups(host.name, reply.lines)
    done = Done(host.clock.now(), host.name)
    if reply.status == 0 and f"report {service} no-data" in reply.lines:
        notes.warn(f"{service} on {host.name} has no data to back up.", f"no data {host.name} {index}")
        return Result(done, ["It has no data"])
    if reply.status != 0 or not backups:
        lines = [f"The backup of {service} on {host.name} has failed:", *reply.lines[-20:], skip_advice(host.name)]
        raise RolloutError("\n".join(lines))
    if host.name in progress.work.backups.stale:
        warning = f"No member of {service} was known to be healthy, so its backup may lack recent writes."
        notes.warn(warning, f"stale backup {index}")
    return Result(done, [f"Saved {backups[0].location} in {done.time - began:.1f} s"])


def with_backup(host: Host, cluster: Cluster, work: Work, step: Step, command: Command) -> Command:
    """Adds the script and its arguments, if the service has a backup to take on this host."""
    order, service = work.backups, step.service
    reason = order.reasons.get((host.name, service))
    if reason is None:
        return command
    member = cluster.member(cluster.plan.group(step.group), host.name)
    # Without a record or a state file, the deployed version is unknown.
    deployed = member.record if member.host_record or cluster.plan.has_state_file else None
    variables = {
        "backup_id": order.id,
        "backup_reason": reason,
        "backup_origin": order.state_digests,
        "backup_version": str(deployed.service.get("release", "")) if deployed else "",
        "allows_stale": "yes" if host.name in order.stale else "",
    }
    script = backup_script(host.read, host.name, service)
    return replace(command.with_variables(**variables), seconds=command.seconds + BACKUP_SECONDS, input=script)


def with_last_backup(progress: Progress, command: Command, services: Sequence[str], occasion: str) -> Command:
    """Adds the arguments for backing up removed services with their deployed scripts.

    A run takes one backup for each `occasion`: "removal" before the stop, and WAS_HEALTHY or WAS_NOT_HEALTHY after it.
    The occasion begins the backup's ID, and so becomes its `Backup.change`.
    """
    variables = {
        "backup_id": f"{occasion}.{round(progress.began)}",
        # "manual" archives are never pruned. The state digests are "-", because a rerun takes another backup anyway.
        "backup_reason": "manual",
        "backup_origin": "-",
        "allows_stale": "yes",
        "last_backups": " ".join(services),
    }
    return replace(command.with_variables(**variables), seconds=command.seconds + BACKUP_SECONDS)


def skip_advice(host: str) -> str:
    return f"To continue without the backup on this host, add {suggested_flag('skip_backup', host)}"


def closable(cluster: Cluster, progress: Progress, notes: Notes, host: str) -> list[str]:
    """The host's services that have a backup from before a change that is now complete."""
    backups = [*cluster.facts_of(host).backups, *(each for each in notes.backups.values() if each.host == host)]
    if not backups or schedule.pending_groups(progress):
        return []
    # The change isn't complete if an unreachable host has yet to take a risky step, such as an upgrade.
    if any(step.unreachable for step in progress.steps if step.kind.starts and cluster.plan.group(step.group).risk):
        return []
    own = {group.service for group in cluster.plan.groups if host in group.members}
    return sorted(own & {each.service for each in backups})


def describe(cluster: Cluster, progress: Progress, notes: Notes, *, is_refused: bool = False) -> list[str]:
    """The backups of this change, oldest first. After a failure or a refusal, also how to restore them."""
    by_id = by_key(((each.id, each.service), each) for each in _open(cluster, notes))
    lines = []
    for first, *others in by_id.values():
        time = datetime.fromtimestamp(first.time, UTC).strftime("%Y-%m-%d %H:%M:%S UTC")
        also = f" (also on {listed(each.host for each in others)})" if others else ""
        risk = RISKS.get(first.reason, "change")
        when = "after its stop" if first.change in (WAS_HEALTHY, WAS_NOT_HEALTHY) else f"from {time}, before the {risk}"
        lines.append(f"Backup of {first.service} {when}: {first.location}{also}")
        # `mesosc restore` only restores ZooKeeper. A "manual" backup is from a removal, which leaves the data on the hosts.
        is_restorable = first.service != cluster.plan.masters.service and first.reason != "manual"
        if (
            (bool(progress.failures) or is_refused)
            and is_restorable
            and not _failed_while_taking(progress, notes, first)
        ):
            command = f"mesosc restore {shlex.quote(first.location)}"
            lines.append(f"  If the change has damaged the data, revert the cluster file, and run: {command}")
    return lines


def _failed_while_taking(progress: Progress, notes: Notes, backup: Backup) -> bool:
    """Whether the run failed in the step that took this backup. If so, nothing has changed since the backup."""
    steps = [progress.step(each.step) for each in progress.failures.all if each.step is not None]
    # A backup is the only step of a service that doesn't disrupt it.
    return backup in notes.backups.values() and any(not step.kind.disrupts for step in steps)


def _open(cluster: Cluster, notes: Notes) -> list[Backup]:
    """The open backups of earlier runs and of this one, oldest first."""
    earlier = [backup for facts in cluster.gathered_facts.values() for backup in facts.backups]
    return sorted({*earlier, *notes.backups.values()}, key=lambda each: (each.time, each.service, each.host))
