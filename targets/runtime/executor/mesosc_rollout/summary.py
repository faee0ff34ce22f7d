"""The report at the end of a run."""

from __future__ import annotations

from . import review
from .hosts.report import Report
from .review import health_lines
from .run import ROLLBACK, Run
from .state import clients, deployed, history
from .steps import backup_tasks, boot, removals, schedule, software_tasks
from .steps.bundles import around, describe_done, describe_planned
from .survey.preflight import Preflight
from .wording import listed


def failure_lines(run: Run) -> list[str]:
    failures = sorted(run.failures.all().values(), key=lambda each: each.time)
    # The hosts of a batch can fail for one reason.
    return [line for message in dict.fromkeys(each.message for each in failures) for line in message.splitlines()]


def warning_lines(run: Run) -> list[str]:
    warnings = [
        *run.rollout.warnings,
        *Preflight(run, run.rollout).warnings(with_blockers=not run.has_failed and not run.rollout.refusal),
        *run.warnings.all().values(),
        *deployed.write_error(run).all().values(),
        *_lock_warnings(run),
    ]
    return [f"Warning: {warning}" for warning in warnings]


def elapsed_seconds(run: Run) -> int:
    return round(run.controller.now() - min(run.began.all().values()))


def summary(run: Run) -> list[str]:
    messages = failure_lines(run)
    if run.survey.get() is None or (run.has_failed and run.scope.is_review):
        return [*messages, *backup_tasks.describe(run)]
    seconds, notes = elapsed_seconds(run), warning_lines(run)
    if run.has_failed:
        return [
            f"The rollout has failed after {seconds} s.",
            *messages,
            *_logged_errors(run),
            *_completed(run),
            *_not_rolled_back(run),
            *_not_resynced(run),
            *final_health_lines(run),
            *backup_tasks.describe(run),
            *notes,
        ]
    if run.is_check_mode:
        todo = review.lines(run, "Would do")
        return [*(todo or ["No changes."]), *clients.planned_lines(run), *run.rollout.refusal, *notes]
    notes = [*backup_tasks.describe(run), *notes]
    pending = [index for index in range(len(run.rollout.steps)) if run.remaining(index)]
    if pending or run.remaining_bundles():
        reason = _pause_reason(run, pending)
        todo = clients.pause_lines(run, pending[0]) if pending else []
        todo += [f"Still to do on {listed(run.remaining(index))}: {run.step(index).text}" for index in pending]
        todo += [f"Still to do: {text}" for text in describe_planned(run.remaining_bundles())]
        title = f"The rollout {'was interrupted' if run.interrupted.get() else 'has paused'} after {seconds} s."
        return [title, *_completed(run), *filter(None, [reason]), *todo, *final_health_lines(run), *notes]
    title = f"The rollout has finished in {seconds} s." if _completed(run) else "No changes."
    return [
        title,
        *_completed(run),
        *health_lines(run),
        *clients.final_lines(run),
        *history.inherited_advice(run),
        *notes,
    ]


def _pause_reason(run: Run, pending: list[int]) -> str:
    if run.interrupted.get():
        return "To resume, [[again]]."
    if not pending and (request := clients.awaited(run)):
        return request
    if not pending:
        return "[[selection]] left out some node-level files. [[Again]] for the whole cluster."
    return schedule.waits_for(run, pending[0]) or schedule.waits_for(run, pending[0] + 1)


def _completed(run: Run) -> list[str]:
    unlocked = review.unlocked_hosts(run)
    lines = [f"Took over the lock on {listed(unlocked)}."] if unlocked else []
    lines += boot.describe_done(run)
    for index in [*range(len(run.rollout.steps)), ROLLBACK]:
        step, done = run.step(index), run.done(index).all()
        if done:
            hosts = listed(sorted(done, key=lambda host: done[host].time))
            verb = f"Drained and {step.kind.past.lower()}" if step.drains else step.kind.past
            version = f", with version {listed(step.installs)}" if step.installs and not step.kind.undoes else ""
            lines.append(f"{step.describe(verb, hosts)}{version}.")
        if returned := [host for host in step.returning if host in done]:
            lines.append(f"{step.service} has the data again that was kept on {listed(returned)}.")
        if resynced := [host for host in step.resync if host in done]:
            lines.append(f"Resynced {step.service} on {listed(resynced)} from the other members.")
    lines = [*software_tasks.describe_done(run), *around(lines, run.finished_bundles(), describe_done)]
    return [*lines, *replaced_lines(run), *removals.describe(run)]


def replaced_lines(run: Run) -> list[str]:
    """A rollback has restored the files of its hosts."""
    restored = {f"{host} {run.step(ROLLBACK).service}" for host in run.done(ROLLBACK).names()}
    hosts: dict[tuple[str, ...], list[str]] = {}
    for key, paths in run.replaced.all().items():
        if key not in restored:
            hosts.setdefault(paths, []).append(key.partition(" ")[0])
    return [
        f"Replaced on {listed(each)}, and archived there in /var/lib/mesosc/replaced: {', '.join(paths)}"
        for paths, each in hosts.items()
    ]


def final_health_lines(run: Run) -> list[str]:
    found = run.final_health.all()
    reports = {
        (host, group.service): found.get(host, {}).get(group.service, Report("unreachable"))
        for group in run.plan.groups
        for host in group.members
    }
    return [f"Current state of {line}" for line in health_lines(run, reports)] if found else []


def _logged_errors(run: Run) -> list[str]:
    """The members of a group usually fail for one reason, so the first of them is enough."""
    for host, (service, lines) in sorted(run.logged_errors.all().items()):
        return [f"The first errors of {service} on {host} since its restart:", *(f"  {line}" for line in lines)]
    return []


def _not_rolled_back(run: Run) -> list[str]:
    hosts = run.remaining(ROLLBACK)
    return [f"Not rolled back: {listed(hosts)}."] if hosts else []


def _not_resynced(run: Run) -> list[str]:
    return [
        f"{service} on {host} was stopped for its resync, which didn't finish. "
        "To start it with its previous data instead, [[again]] without [[variable resync]]."
        for host, (index, service) in run.stopped_for_resync.all().items()
        if host in run.remaining(index)
    ]


def _lock_warnings(run: Run) -> list[str]:
    locked = [] if run.is_check_mode else sorted(host for host in run.rollout.reached if not run.released.get(host))
    return [f"The lock on {listed(locked)} couldn't be released. The next run takes it over."] if locked else []
