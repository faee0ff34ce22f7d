"""The end of a maintenance, which is a run of `mesosc restart`, `stop` or `start`.

It has deployed nothing, so neither the hosts' records nor the state file change. In messages, `[[again]]` is a placeholder for
"run the same command again" (base/advice.py).
"""

from __future__ import annotations

from contextlib import suppress

from ..base.advice import start_command
from ..base.errors import RolloutError, UnreachableError
from ..base.wording import listed
from ..run import diverged, restart_progress, review
from ..run.run import Run, RunTable
from ..run.task import Task
from ..stages.summary import Summary, elapsed_seconds, failure_lines

_closed: RunTable[bool] = RunTable("closed")
"""Whether at least one host has recorded the end of the restart."""


def close(task: Task) -> list[str]:
    """Records on the host that a complete restart has ended, so that the next one begins anew instead of resuming.

    The result is the arguments for releasing the lock. There are none, because only a deployment updates the list of hosts.
    """
    run = task.run
    if _ends_restart(run):
        with suppress(UnreachableError):
            variables = restart_progress.variables(run)
            # The command belongs to no service, so the first argument is empty.
            if task.host.call("", "note_progress", "closed", variables=variables).status == 0:
                _closed(run).put(True)
    return []


def describe(run: Run) -> Summary:
    """The summary. For a restart that was interrupted after z1, its lines are:

        The restart was interrupted after 42 s.
        Restarted zookeeper on z1.
        Still to do: step 1 on z2 and z3.
        To resume, [[again]].

    The second line is also in `repeated`, because the progress output has already shown it.
    """
    command = run.maintenance["command"]
    if run.scope.is_review:
        return Summary([] if review.entries(run) else [f"Nothing to {command}."])
    # One host's record is enough, so this is only checked after all hosts have tried `close`.
    if _ends_restart(run) and not _closed(run).get():
        problem = "No host could record the end of the restart, so the next one would skip them. [[Again]]."
        run.fail("", RolloutError(problem), None)
    if run.has_failed:
        outcome, advice = "has failed after", []
    elif run.interrupted.get():
        outcome, advice = "was interrupted after", ["To resume, [[again]]."]
    else:
        stays_down = "Stopped services stay down, also after a reboot, until you run `mesosc start`."
        if any(diverged.marker_lines(run, host, step.service) for step in run.rollout.steps for host in step.hosts):
            stays_down = "The servers have different data. Before you start one, run `mesosc status --ssh`."
        outcome, advice = "has finished in", [stays_down] if command == "stop" else []
    title = f"The {command} {outcome} {elapsed_seconds(run)} s."
    done, todo = _progress_lines(run)
    lines = [title, *failure_lines(run), *done, *todo, *_drained_lines(run), *advice]
    return Summary(lines, _after_failed_stop(run) if command == "stop" and run.has_failed else "", repeated=done)


def _after_failed_stop(run: Run) -> str:
    """The advice to start what this run has stopped, in the order of its dependencies. Empty if it has stopped nothing."""
    commands = []
    for group in run.plan.groups:
        steps = {index: step for index, step in enumerate(run.rollout.steps) if step.group == group.name}
        hosts = [host for index, step in steps.items() for host in step.hosts if _has_stopped(run, index, host)]
        if hosts:
            commands.append(start_command(group.service, hosts))
    return f"to undo the stop, run {', then '.join(commands)}." if commands else ""


def _has_stopped(run: Run, index: int, host: str) -> bool:
    """A command that has failed or lost its connection may have taken the service out of service all the same."""
    probe = (run.final_health.get(host) or {}).get(run.step(index).service)
    return run.done(index).get(host) is not None or bool(probe and probe.stopped_by)


def _ends_restart(run: Run) -> bool:
    return run.maintenance["command"] == "restart" and not run.has_failed and not run.interrupted.get()


def _progress_lines(run: Run) -> tuple[list[str], list[str]]:
    lines, todo = [], []
    for number, entry in enumerate(review.entries(run), 1):
        steps = {index: step for index, step in enumerate(run.rollout.steps) if step.number == number}
        remaining = dict.fromkeys(host for index in steps for host in run.remaining(index))
        done = dict.fromkeys(host for step in steps.values() for host in step.hosts if host not in remaining)
        if done:
            verb = {"reboot": "Rebooted", "run": "Ran the command, and restarted the services on"}.get(entry.action)
            step = steps[min(steps)]
            lines.append(f"{verb} {listed(done)}." if verb else f"{step.describe(step.kind.past, listed(done))}.")
        if remaining:
            todo.append(f"Still to do: step {number} on {listed(remaining)}.")
    return lines, todo


def _drained_lines(run: Run) -> list[str]:
    """Names the agents that a restart with --run or --reboot has drained and shut down, but hasn't started again.

    `mesosc stop` drains agents too, but its steps start nothing, and the agents are meant to stay down.
    """
    lines = []
    for step in [step for step in run.rollout.steps if step.drains and step.kind.starts]:
        probe_results = {host: (run.final_health.get(host) or {}).get(step.service) for host in step.hosts}
        if hosts := [host for host, each in probe_results.items() if each and each.status == "stopped"]:
            start = start_command(step.service, hosts)
            lines.append(f"{step.service} on {listed(hosts)} stays down until you resume, or run {start}.")
    return lines
