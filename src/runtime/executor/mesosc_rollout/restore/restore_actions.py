"""The steps of a restore: stage (unpack the archive), stop, retire (remove former servers), swap (the data), start and finish.

loop.py runs `act` on the `hosts` of each step. A host only accepts a disruptive command with a permit, which expires soon. A
rollout gets it from a safety check that protects the quorum, but a restore is meant to take the ensemble down, so it has
`permit_for` instead.
"""

from collections.abc import Sequence
from contextlib import suppress

from ..base.errors import RolloutError, UnreachableError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.data_order import restored_data_id
from ..facts.probe_result import words_after
from ..gate import Permit
from ..gate.freshness import MAX_AGE
from ..hosts.connection import UNHEALTHY, Command
from ..hosts.failures import Failures
from ..hosts.host import Host
from ..inputs.scripts import ANY_SERVICE
from ..rollout import host_records
from ..steps import software_actions
from ..steps.actions import MOVE_SECONDS, STOP_SECONDS
from ..work.notes import Notes
from ..work.progress import Done, Progress
from . import unloadable
from .journal import Journal
from .restore import Restore
from .restore_steps import host_problem

OUTCOMES = {
    "stage": "has unpacked the archive",
    "stop": "is stopped",
    "retire": "is no longer a server",
    "swap": "has the restored data",
    "start": "is running",
}
"""The message after each step. `finish` has none, because it shows the server's health instead."""
SUMMARIZED = ("swap", "finish")
"""The steps whose messages are left to the summary."""


def hosts(failures: Failures, restore: Restore, index: int) -> list[str]:
    if is_halted(failures):
        return []
    return [
        host for host in restore.hosts(restore.plan.steps[index]["action"]) if _can_be_healthy(failures, restore, host)
    ]


def is_halted(failures: Failures) -> bool:
    """Whether a failure has halted the restore.

    A server that doesn't start is no such failure, because the others may have a quorum.
    """
    return not all(each.error.unhealthy for each in failures.all)


def unhealthy_hosts(failures: Failures) -> set[str]:
    return {host for each in failures.all for host in each.error.unhealthy}


def _can_be_healthy(failures: Failures, restore: Restore, host: str) -> bool:
    unhealthy = unhealthy_hosts(failures)
    voters = set(restore.plan.voters) - unhealthy - set(restore.left_out)
    return not unhealthy or (host not in unhealthy and restore.plan.quorum.is_met_by(voters))


def can_stop(journal: Journal, restore: Restore) -> bool:
    """Whether the run can be interrupted safely. Once a server has stopped, only the end of the restore ends the downtime."""
    return restore.is_new and not journal.finished("stop")


def is_abandoned(progress: Progress, journal: Journal, restore: Restore) -> bool:
    """Whether a new restore has ended before it tried to stop a server."""
    is_staged = len(journal.finished("stage")) == len(restore.servers)
    return restore.is_new and (not is_staged or bool(progress.is_interrupted))


def act(
    host: Host, cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, restore: Restore, index: int
) -> Sequence[str] | None:
    """Takes a step on one host. Returns the message for the operator, or None if an earlier failure rules the step out."""
    action = restore.plan.steps[index]["action"]
    if is_halted(progress.failures) or (
        action == "finish" and not _can_be_healthy(progress.failures, restore, host.name)
    ):
        return None
    require_earlier_steps(progress, journal, restore, index)
    if action != "stage":
        progress.is_unrecorded = True
    lines = _take(host, cluster, progress, journal, notes, restore, action)
    journal.add(action, host.name, lines)
    probe = journal.final_probe_results.get(host.name)
    return [probe.describe(host.name) if probe else OUTCOMES[action], *(() if action in SUMMARIZED else lines)]


def _take(
    host: Host, cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, restore: Restore, action: str
) -> list[str]:
    if action == "stage":
        return _stage(host, journal, notes, restore)
    if action == "stop":
        return on_server(host, journal, notes, restore, "restore_stop")
    if action == "retire":
        return _retire(host, cluster, journal, notes, restore)
    if action == "swap":
        return _swap(host, cluster, progress, journal, notes, restore)
    return _start(host, journal, notes, restore) if action == "start" else _finish(host, journal, notes, restore)


def require_earlier_steps(progress: Progress, journal: Journal, restore: Restore, index: int) -> None:
    """Requires that every host has finished the earlier steps."""
    if progress.unopened_hosts:
        raise RolloutError(f"The firewall on {listed(progress.unopened_hosts)} didn't open its ports.")
    for step in restore.plan.steps[:index]:
        ended = {*journal.finished(step["action"]), *unhealthy_hosts(progress.failures)}
        missing = [host for host in restore.hosts(step["action"]) if host not in ended]
        if missing:
            raise RolloutError(f"{listed(missing)} didn't finish this step: {step['text']}")


def close(
    host: Host, cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, restore: Restore
) -> list[str]:
    """Finishes the restore on a host.

    Retired servers stay in the state file until the restore has succeeded, so that a rerun can verify that they are stopped.
    """
    # This run has only finished the undo of an earlier one, so the backup still isn't restored.
    if restore.is_undoing and not progress.failures:
        progress.failures.add(RolloutError("In an earlier run, no server started with the restored data."), host.name)
    # In the rollout that restore_steps.py builds, step 0 removes the former servers.
    for name in () if progress.failures else journal.finished("retire"):
        progress.add(0, name, Done(host.clock.now(), name))
    _discard(host, progress, journal, restore)
    has_finished_now = not progress.failures and restore.servers_before("finished")
    if has_finished_now:
        _forget_retired(host, restore)
    return host_records.close(host, cluster, progress, notes)


def _discard(host: Host, progress: Progress, journal: Journal, restore: Restore) -> None:
    """Deletes the unpacked archive if a new restore ends before the first stop, because it would only fill the server's disk."""
    if host.name in journal.finished("stage") and is_abandoned(progress, journal, restore):
        with suppress(UnreachableError):
            host.call(restore.plan.services[host.name], *restore.command_args("restore_discard"))


def _forget_retired(host: Host, restore: Restore) -> None:
    """Deletes the files kept for an undo of the servers that an earlier run ("retired") or this one has removed."""
    name = host.name
    for service in dict.fromkeys([*restore.in_phases("retired").get(name, ()), *restore.to_retire.get(name, ())]):
        with suppress(UnreachableError):
            # The compiled output has no script for a removed service, so "" selects the shared one.
            host.call("", *restore.command_args("restore_forget", service))


def permit_for(host: Host, service: str, seconds: int = MAX_AGE) -> Permit:
    """Probes the server, and returns a permit that expires after `seconds`. Raises RolloutError if the host isn't usable."""
    probe = host.probe(service)
    problem = host_problem(host.name, service, probe)
    if problem is not None:
        raise RolloutError(problem)
    if not probe.has_lock:
        raise RolloutError(f"This run has lost its lock on {host.name}: another run has taken over.")
    boot, uptime = probe.clock
    # The commands of a restore only use `expires`.
    return Permit(expires=(boot, uptime + seconds), data_id="", is_group_down=True, status=probe.status)


def run_command(host: Host, journal: Journal, notes: Notes, permit: Permit, command: Command) -> list[str]:
    """Runs a disruptive command, and returns its messages for the operator. Raises RolloutError if it fails.

    Lines that are meant for the executor are removed: the journal gets why the archive can't be loaded or the
    server didn't start, `aside PATH` names a directory with the previous data, and `report …` is the result of a probe.
    """
    reply = host.disrupt(permit, command)
    candidates, warning, lines = unloadable.parse(host.name, reply.lines)
    if candidates is not None:
        journal.candidates[host.name] = candidates
    if warning:
        notes.warn(warning, f"unverified {host.name}")
    lines = journal.take_start_failure(
        host.name, "previous" if command.words[0] == "restore_restart" else "restored", lines
    )
    if paths := words_after("aside", lines):
        journal.moved_aside[host.name] = paths
    messages = [line for line in lines if line and not line.startswith(("report ", "aside "))]
    if reply.status != 0:
        is_start = command.words[0] in ("restore_start", "restore_restart")
        unhealthy = [host.name] if is_start and reply.status == UNHEALTHY else []
        raise RolloutError(f"{host.name}: " + "\n".join(messages or [f"exit status {reply.status}"]), unhealthy)
    return messages


def on_server(
    host: Host, journal: Journal, notes: Notes, restore: Restore, name: str, *words: str, **variables: str
) -> list[str]:
    service, seconds = restore.plan.services[host.name], STOP_SECONDS + host.options.timeout
    command = Command(host.script(service), restore.command_args(name, *words), variables, seconds)
    return run_command(host, journal, notes, permit_for(host, service), command)


def _stage(host: Host, journal: Journal, notes: Notes, restore: Restore) -> list[str]:
    service, archive = restore.plan.services[host.name], restore.archive
    sizes = {"snapshot_bytes": str(archive.snapshot_bytes), "log_bytes": str(archive.log_bytes)}
    words = restore.command_args("restore_stage")
    command = Command(host.script(service), words, sizes, MOVE_SECONDS, upload=restore.plan.path)
    # The permit lasts longer than usual, because the upload comes between the probe and the command.
    return run_command(host, journal, notes, permit_for(host, service, MOVE_SECONDS), command)


def _retire(host: Host, cluster: Cluster, journal: Journal, notes: Notes, restore: Restore) -> list[str]:
    services = restore.to_retire[host.name]
    words = ("stop", cluster.ownership.owner, *services)
    command = Command(ANY_SERVICE, words, {"restore": f"{restore.archive.digest} {restore.epoch}"}, STOP_SECONDS)
    lines = run_command(host, journal, notes, permit_for(host, services[0]), command)
    # `kept SERVICE DIRECTORY` names the data that stays on the host. The summary mentions it once, for all hosts.
    return [line for line in lines if not line.startswith("kept ")]


def _swap(
    host: Host, cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, restore: Restore
) -> list[str]:
    service = restore.plan.services[host.name]
    steps = [index for index, step in enumerate(progress.steps) if step.service == service and host.name in step.hosts]
    if host.name in restore.servers_before("swapped") and software_actions.is_due_in_step(
        host, cluster, progress.work, progress.step(steps[0])
    ):
        # An installation can be due on any server that isn't swapped yet, even if its record has the planned version. The
        # record may be wrong: a failed upgrade rolls back the files, but not the package.
        software_actions.install_in_step(host, permit_for(host, service), cluster, progress, notes, steps[0])
    owner = cluster.ownership.owner
    lines = on_server(host, journal, notes, restore, "restore_swap", owner, data_id=restored_data_id(restore.epoch))
    # The state file is updated from the steps of the `Work`, not from those of the restore.
    for index in steps:
        progress.add(index, host.name, Done(host.clock.now(), host.name))
    return notes.take_replaced(host.name, service, lines)


def _start(host: Host, journal: Journal, notes: Notes, restore: Restore, expects: str = "runs") -> list[str]:
    """Starts a restored server, and waits until it has a process ("runs") or is healthy ("works").

    By default, it doesn't wait for a quorum: only a limited number of hosts work at once, so the others may not have begun.
    """
    return on_server(host, journal, notes, restore, "restore_start", expects=expects, tries=str(host.options.timeout))


def _finish(host: Host, journal: Journal, notes: Notes, restore: Restore) -> list[str]:
    lines = [
        *_start(host, journal, notes, restore, "works"),
        *on_server(host, journal, notes, restore, "restore_finish"),
    ]
    probe = host.probe(restore.plan.services[host.name])
    journal.final_probe_results[host.name] = probe
    if probe.is_serving is False or probe.status == "unreachable":
        raise RolloutError(f"The data is restored, but {probe.describe(host.name)}.")
    return lines
