"""The end of a maintenance. It has deployed nothing, so neither the hosts' records nor the state file change."""

from __future__ import annotations

from contextlib import suppress

from .. import finish_tasks, review, summary
from ..advice import start_command
from ..errors import UnreachableError
from ..run import Run
from ..store import Table
from ..task import Result, Task
from ..wording import listed
from . import progress


def release(task: Task) -> Result:
    run, host = task.run, task.host
    facts = run.facts.get(host.name)
    if facts is None or facts.unreachable or run.is_check_mode:
        return {}
    if _ends_restart(run):
        with suppress(UnreachableError):
            if host.call("", "note_progress", "closed", variables=progress.current(run).variables(run)).status == 0:
                _closed(run).put(True)
    finish_tasks.release_lock(task, [])
    finish_tasks.probe_for_summary(task)
    return {}


def report(task: Task) -> Result:
    run = task.run
    failures = summary.failure_lines(run)
    if run.survey.get() is None or (run.has_failed and run.is_check_mode):
        return {"failed": True, "msg": failures}
    command, warnings = run.maintenance["command"], summary.warning_lines(run)
    if run.is_check_mode:
        return {"failed": False, "msg": [*(review.lines(run, "Would do") or [f"Nothing to {command}."]), *warnings]}
    if _ends_restart(run) and not _closed(run).get():
        failures.append("No host could record the end of the restart, so the next one would skip them. [[Again]].")
    outcome = (
        "has failed after" if failures else "was interrupted after" if run.interrupted.get() else "has finished in"
    )
    lines = [
        f"The {command} {outcome} {summary.elapsed_seconds(run)} s.",
        *failures,
        *_progress_lines(run),
        *_drained_lines(run),
    ]
    if run.interrupted.get() and not failures:
        lines.append("To resume, [[again]].")
    elif command == "stop" and not failures:
        lines.append("Stopped services stay down, also after a reboot, until you run `mesosc start`.")
    return {"failed": bool(failures), "msg": [*lines, *summary.final_health_lines(run), *warnings]}


def _ends_restart(run: Run) -> bool:
    return run.maintenance["command"] == "restart" and not run.has_failed and not run.interrupted.get()


def _progress_lines(run: Run) -> list[str]:
    lines = []
    for number, entry in enumerate(review.entries(run), 1):
        steps = {index: step for index, step in enumerate(run.rollout.steps) if step.number == number}
        remaining = dict.fromkeys(host for index in steps for host in run.remaining(index))
        done = dict.fromkeys(host for step in steps.values() for host in step.hosts if host not in remaining)
        if done:
            verb = {"reboot": "Rebooted", "run": "Ran the command, and restarted the services on"}.get(entry.action)
            step = steps[min(steps)]
            lines.append(f"{verb} {listed(done)}." if verb else f"{step.describe(step.kind.past, listed(done))}.")
        if remaining:
            lines.append(f"Still to do: step {number} on {listed(remaining)}.")
    return lines


def _drained_lines(run: Run) -> list[str]:
    lines = []
    for step in [step for step in run.rollout.steps if step.drains and step.starts_service]:
        reports = {host: (run.final_health.get(host) or {}).get(step.service) for host in step.hosts}
        if hosts := [host for host, each in reports.items() if each and each.status == "stopped"]:
            start = start_command(step.service, hosts)
            lines.append(f"{step.service} on {listed(hosts)} stays down until you resume, or run {start}.")
    return lines


def _closed(run: Run) -> Table[bool]:
    return Table(run.store, "closed")
