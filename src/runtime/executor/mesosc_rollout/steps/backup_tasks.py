"""Takes the backups that decisions/backups.py has ordered, and names them in the summary.

A backup is open until the change that it precedes is complete. Its host lists it for that long, so that a rerun can reuse it,
and the summary can name it. Closing a backup only removes it from that list. For an upgrade, `describe` returns:

    Backup of zookeeper from … UTC, before the upgrade: z1:/backup/….tar (also on z2 and z3)
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timezone

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..decisions.backups import RISKS
from ..facts.facts import Backup, parse_backups
from ..inputs.scripts import ANY_SERVICE, backup_script
from ..run import schedule
from ..run.connection import Command
from ..run.run import Done, Run, RunTable
from ..run.task import Result, Task

BACKUP_SECONDS = 3600
WAS_HEALTHY, WAS_NOT_HEALTHY = "last", "stopped"
"""The labels of a backup that follows the stop of a removed service. src/operations/backup/metadata.ts reads them from its ID."""

_taken: RunTable[Backup] = RunTable("backups")


def back_up(task: Task) -> Result:
    """The step `backup` on one host. It stops no service, so it needs no safety check."""
    run, host = task.run, task.host
    service, began = run.step(task.step).service, run.controller.now()
    # The whole group is about to be removed. The compiled output no longer has a backup script for it, so the deployed one runs.
    if run.step(task.step).abandons:
        reply = host.run_locked(with_last_backup(run, Command(ANY_SERVICE, ("back_up", service)), [service], "removal"))
    else:
        reply = host.run_locked(with_backup(task, Command(host.script(service), ("back_up",))))
    backups = record(task, reply.lines)
    if reply.status == 0 and f"report {service} no-data" in reply.lines:
        run.done(task.step).put(Done(run.controller.now(), host.name), host.name)
        run.warnings.put(f"{service} on {host.name} has no data to back up.", f"no data {host.name} {task.step}")
        return {"changed": True, "msg": ["It has no data"]}
    if reply.status != 0 or not backups:
        lines = [f"The backup of {service} on {host.name} has failed:", *reply.lines[-20:], skip_advice(host.name)]
        raise RolloutError("\n".join(lines))
    if host.name in run.rollout.backups.stale:
        warning = f"No member of {service} was known to be healthy, so its backup may lack recent writes."
        run.warnings.put(warning, f"stale backup {task.step}")
    run.done(task.step).put(Done(run.controller.now(), host.name), host.name)
    return {"changed": True, "msg": [f"Saved {backups[0].location} in {run.controller.now() - began:.1f} s"]}


def with_backup(task: Task, command: Command) -> Command:
    """Adds the script and its arguments, if the service has a backup to take on this host."""
    run, host, order = task.run, task.host.name, task.run.rollout.backups
    service = run.step(task.step).service
    reason = order.reasons.get((host, service))
    if reason is None:
        return command
    member = run.cluster.member(run.plan.group(run.step(task.step).group), host)
    # Without a record or a state file, the deployed version is unknown.
    deployed = member.record if member.host_record or run.plan.has_state_file else None
    variables = {
        "backup_id": order.id,
        "backup_reason": reason,
        "backup_origin": order.state_digests,
        "backup_version": str(deployed.service.get("release", "")) if deployed else "",
        "allows_stale": "yes" if host in order.stale else "",
    }
    script = backup_script(run.controller.read, host, service)
    return replace(command.with_variables(**variables), seconds=command.seconds + BACKUP_SECONDS, input=script)


def with_last_backup(run: Run, command: Command, services: Sequence[str], occasion: str) -> Command:
    """Adds the arguments for backing up removed services with their deployed scripts.

    A run takes one backup for each `occasion`: "removal" before the stop, and WAS_HEALTHY or WAS_NOT_HEALTHY after it.
    The occasion begins the backup's ID, and so becomes its `Backup.change`.
    """
    variables = {
        "backup_id": f"{occasion}.{round(min(run.began.all().values()))}",
        # "manual" archives are never pruned. The state digests are "-", because a rerun takes another backup anyway.
        "backup_reason": "manual",
        "backup_origin": "-",
        "allows_stale": "yes",
        "last_backups": " ".join(services),
    }
    return replace(command.with_variables(**variables), seconds=command.seconds + BACKUP_SECONDS)


def record(task: Task, lines: Sequence[str]) -> list[Backup]:
    """Notes the backups in a command's output."""
    backups = parse_backups(task.host.name, lines)
    for backup in backups:
        _taken(task.run).put(backup, f"{backup.host} {backup.service}")
    return backups


def skip_advice(host: str) -> str:
    return f"To continue without the backup on this host, add {suggested_flag('skip_backup', host)}"


def closable(run: Run, host: str) -> list[str]:
    """The host's services that have a backup from before a change that is now complete."""
    backups = [*run.cluster.facts_of(host).backups, *(each for each in _taken(run).all().values() if each.host == host)]
    if not backups or schedule.pending_groups(run):
        return []
    # The change isn't complete if an unreachable host has yet to take a risky step, such as an upgrade.
    if any(step.unreachable for step in run.rollout.steps if step.kind.starts and run.plan.group(step.group).risk):
        return []
    own = {group.service for group in run.plan.groups if host in group.members}
    return sorted(own & {each.service for each in backups})


def describe(run: Run, *, is_refused: bool = False) -> list[str]:
    """The backups of this change, oldest first. After a failure or a refusal, also how to restore them."""
    by_id = by_key(((each.id, each.service), each) for each in _open(run))
    lines = []
    for first, *others in by_id.values():
        time = datetime.fromtimestamp(first.time, timezone.utc).strftime("%Y-%m-%d %H:%M:%S UTC")
        also = f" (also on {listed(each.host for each in others)})" if others else ""
        risk = RISKS.get(first.reason, "change")
        when = "after its stop" if first.change in (WAS_HEALTHY, WAS_NOT_HEALTHY) else f"from {time}, before the {risk}"
        lines.append(f"Backup of {first.service} {when}: {first.location}{also}")
        # `mesosc restore` only restores ZooKeeper. A "manual" backup is from a removal, which leaves the data on the hosts.
        is_restorable = first.service != run.plan.masters.service and first.reason != "manual"
        if (run.has_failed or is_refused) and is_restorable and not _failed_while_taking(run, first):
            command = f"mesosc restore {shlex.quote(first.location)}"
            lines.append(f"  If the change has damaged the data, revert the cluster file, and run: {command}")
    return lines


def _failed_while_taking(run: Run, backup: Backup) -> bool:
    """Whether the run failed in the step that took this backup. If so, nothing has changed since the backup."""
    steps = [run.step(each.step) for each in run.failures.all().values() if each.step is not None]
    # A backup is the only step of a service that doesn't disrupt it.
    return backup in _taken(run).all().values() and any(not step.kind.disrupts for step in steps)


def _open(run: Run) -> list[Backup]:
    """The open backups of earlier runs and of this one, oldest first."""
    earlier = [backup for facts in run.cluster.gathered_facts.all().values() for backup in facts.backups]
    return sorted({*earlier, *_taken(run).all().values()}, key=lambda each: (each.time, each.service, each.host))
