"""The end of a maintenance, which is a run of `mesosc restart`, `stop` or `start`.

It has deployed nothing, so neither the hosts' records nor the state file change. In messages, `[[again]]` is a placeholder for
"run the same command again" (base/advice.py).
"""

from ..base.advice import start_command
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..inputs.plan import Plan
from ..stages.accounts import elapsed_seconds, failure_lines
from ..stages.operation import Account
from ..stages.release import Release
from ..work.notes import Notes
from ..work.progress import Progress
from ..work.work import Work
from .job import Job


def describe(cluster: Cluster, progress: Progress, notes: Notes, release: Release, job: Job) -> Account:
    """The summary. For a restart that was interrupted after z1, its lines are:

        The restart was interrupted after 42 s.
        Restarted zookeeper on z1.
        Still to do: step 1 on z2 and z3.
        To resume, [[again]].

    The second line is also in `repeated`, because the progress output has already shown it.
    """
    command = job.command
    if progress.failures:
        outcome, advice = "has failed after", []
    elif progress.is_interrupted:
        outcome, advice = "was interrupted after", ["To resume, [[again]]."]
    else:
        stays_down = "Stopped services stay down, also after a reboot, until you run `mesosc start`."
        if any(job.parts.get((host, step.service)) for step in progress.steps for host in step.hosts):
            stays_down = "The servers have different data. Before you start one, run `mesosc status --ssh`."
        outcome, advice = "has finished in", [stays_down] if command == "stop" else []
    title = f"The {command} {outcome} {elapsed_seconds(progress, release)} s."
    done, todo = _progress_lines(progress)
    lines = [
        title,
        *failure_lines(cluster, progress, notes),
        *done,
        *todo,
        *_drained_lines(progress.work, release),
        *advice,
    ]
    return Account(
        lines,
        _after_failed_stop(cluster.plan, progress, release) if command == "stop" and progress.failures else "",
        repeated=done,
    )


def _after_failed_stop(plan: Plan, progress: Progress, release: Release) -> str:
    """The advice to start what this run has stopped, in the order of its dependencies. Empty if it has stopped nothing."""
    commands = []
    for group in plan.groups:
        steps = {index: step for index, step in enumerate(progress.steps) if step.group == group.name}
        hosts = [
            host for index, step in steps.items() for host in step.hosts if _has_stopped(progress, release, index, host)
        ]
        if hosts:
            commands.append(start_command(group.service, hosts))
    return f"to undo the stop, run {', then '.join(commands)}." if commands else ""


def _has_stopped(progress: Progress, release: Release, index: int, host: str) -> bool:
    """A command that has failed or lost its connection may have taken the service out of service all the same."""
    probe = release.probe_result(host, progress.step(index).service)
    return progress.has_taken(index, host) or bool(probe and probe.stopped_by)


def _progress_lines(progress: Progress) -> tuple[list[str], list[str]]:
    lines, todo = [], []
    for number, entry in enumerate(progress.work.entries, 1):
        steps = {index: step for index, step in enumerate(progress.steps) if step.number == number}
        remaining = dict.fromkeys(host for index in steps for host in progress.remaining(index))
        done = dict.fromkeys(host for step in steps.values() for host in step.hosts if host not in remaining)
        if done:
            verb = {"reboot": "Rebooted", "run": "Ran the command, and restarted the services on"}.get(entry.action)
            step = steps[min(steps)]
            lines.append(f"{verb} {listed(done)}." if verb else f"{step.describe(step.kind.past, listed(done))}.")
        if remaining:
            todo.append(f"Still to do: step {number} on {listed(remaining)}.")
    return lines, todo


def _drained_lines(work: Work, release: Release) -> list[str]:
    """Names the agents that a restart with --run or --reboot has drained and shut down, but hasn't started again.

    `mesosc stop` drains agents too, but its steps start nothing, and the agents are meant to stay down.
    """
    lines = []
    for step in [step for step in work.steps if step.drains and step.kind.starts]:
        probe_results = {host: release.probe_result(host, step.service) for host in step.hosts}
        if hosts := [host for host, each in probe_results.items() if each and each.status == "stopped"]:
            start = start_command(step.service, hosts)
            lines.append(f"{step.service} on {listed(hosts)} stays down until you resume, or run {start}.")
    return lines
