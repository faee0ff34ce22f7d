"""What a rollout has done, and what is left to do."""

from __future__ import annotations

from ..base.wording import listed
from ..decisions.backups import hosts_with_unused_backups
from ..decisions.bundles import around, describe_done, describe_planned
from ..run import clients, history, removals, review, schedule, stopped
from ..run.run import ROLLBACK, Run
from ..stages.summary import Account, elapsed_seconds, failure_lines, replaced_lines
from ..steps import backup_tasks, boot, software_tasks


def describe(run: Run) -> Account:
    if run.scope.is_dry_run and not run.has_failed:
        todo = review.lines(run, "Would do")
        refusal = [*run.rollout.refusal, *backup_tasks.describe(run, is_refused=True)] if run.rollout.refusal else []
        return Account(
            [*(todo or [stopped.deferred(run) or "No changes."]), *clients.planned_lines(run), *refusal],
            would_change=review.has_steps(run),
        )
    lines = _failed(run) if run.has_failed else _paused(run) if run.has_work_left else _finished(run)
    return Account([*lines, *backup_tasks.describe(run), *_empty_starts(run)], repeated=_repeated(run))


def _repeated(run: Run) -> list[str]:
    """The lines of the summary that only repeat the review or the progress.

    Drains and upgrades are omitted, because the progress doesn't show them. A rollback is omitted, because it is part
    of the outcome.
    """
    plain = [index for index, step in enumerate(run.rollout.steps) if not step.drains and not step.installs]
    steps = [_taken(run, index) for index in plain if run.done(index).names()]
    return [*boot.describe_done(run), *around(steps, run.finished_bundles(), describe_done), *_reviewed_advice(run)]


def _reviewed_advice(run: Run) -> list[str]:
    """The advice for clients that the review has already listed. A review without steps lists none."""
    return clients.optional_lines(run) if run.scope.has_review and review.entries(run) else []


def _failed(run: Run) -> list[str]:
    lines = [f"The rollout has failed after {elapsed_seconds(run)} s.", *failure_lines(run), *_completed(run)]
    if hosts := run.remaining(ROLLBACK):
        lines.append(f"Not rolled back: {listed(hosts)}.")
    return [*lines, *_not_resynced(run)]


def _paused(run: Run) -> list[str]:
    pending = [index for index in range(len(run.rollout.steps)) if run.remaining(index)]
    todo = clients.pause_lines(run, pending[0]) if pending else []
    todo += [f"Still to do on {listed(run.remaining(index))}: {run.step(index).text}" for index in pending]
    todo += [f"Still to do: {text}" for text in describe_planned(run.remaining_bundles())]
    outcome = "was interrupted" if run.interrupted.get() else "has paused"
    title = f"The rollout {outcome} after {elapsed_seconds(run)} s."
    return [title, *_completed(run), *filter(None, [_pause_reason(run, pending)]), *todo]


def _finished(run: Run) -> list[str]:
    finished = f"The rollout has finished in {elapsed_seconds(run)} s." if _completed(run) else ""
    title = " ".join(filter(None, [finished, stopped.deferred(run)])) or "No changes."
    health = [] if run.final_health.names() else review.health_lines(run)
    return [title, *_completed(run), *health, *clients.final_lines(run), *history.inherited_advice(run)]


def _pause_reason(run: Run, pending: list[int]) -> str:
    if run.interrupted.get():
        return "To resume, [[again]]."
    if not pending:
        return clients.awaited(run) or "[[selection]] left out some node-level files. [[Again]] for the whole cluster."
    return schedule.waits_for(run, pending[0]) or schedule.waits_for(run, pending[0] + 1)


def _completed(run: Run) -> list[str]:
    unlocked = review.unlocked_hosts(run)
    lines = [f"Took over the lock on {listed(unlocked)}."] if unlocked else []
    lines += boot.describe_done(run)
    for index in [*range(len(run.rollout.steps)), ROLLBACK]:
        step, done = run.step(index), run.done(index).all()
        if done:
            lines.append(_taken(run, index))
        if returned := [host for host in step.returning if host in done]:
            lines.append(f"{step.service} has the data again that was kept on {listed(returned)}.")
        if resynced := [host for host in step.resync if host in done]:
            lines.append(f"Resynced {step.service} on {listed(resynced)} from the other members.")
    lines = [*software_tasks.describe_done(run), *around(lines, run.finished_bundles(), describe_done)]
    return [*lines, *replaced_lines(run), *removals.describe(run)]


def _taken(run: Run, index: int) -> str:
    step, done = run.step(index), run.done(index).all()
    hosts = listed(sorted(done, key=lambda host: done[host].time))
    verb = f"Drained and {step.kind.past.lower()}" if step.drains else step.kind.past
    version = f", with version {listed(step.installs)}" if step.installs and not step.kind.undoes else ""
    return f"{step.describe(verb, hosts)}{version}."


def _empty_starts(run: Run) -> list[str]:
    """Explains how to restore an ensemble that has started empty.

    Without an archive, `mesosc restore` would recommend the empty data.
    """
    started = [step for index, step in enumerate(run.rollout.steps) if run.done(index).names()]
    return [
        f"{step.service} has started without data. Its earlier backups on {listed(hosts)} are never pruned. "
        "To restore one, choose its archive from `mesosc backups`, and run `mesosc restore ARCHIVE`."
        for step in started
        if (hosts := hosts_with_unused_backups(run.cluster, step))
    ]


def _not_resynced(run: Run) -> list[str]:
    return [
        f"{service} on {host} was stopped for its resync, which didn't finish. "
        "To start it with its previous data instead, [[again]] without [[variable resync]]."
        for host, (index, service) in run.stopped_for_resync.all().items()
        if host in run.remaining(index)
    ]
