"""The report at the end of a run.

After a rolling restart, its text is:

    The rollout has finished in 12 s.
    Restarted zookeeper on z1, z3 and z2.
    zookeeper: 3 of 3 healthy; z3 is the leader
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import ProbeResults
from ..facts.probe_result import ProbeResult
from ..run import diverged, review, state_sync
from ..run.preflight import Preflight
from ..run.run import ROLLBACK, Run, RunTable
from ..run.task import Task
from ..steps import backup_tasks
from ..steps.step_tasks import forget_copied_data
from . import look_ahead, member_table
from .look_ahead import Needs

summaries: RunTable[Summary] = RunTable("summary")


class Summary(NamedTuple):
    """What an operation has done, or would do. `report` adds the health and the warnings."""

    lines: Sequence[str]
    next_step: str = ""
    repeated: Sequence[str] = ()
    """The lines that only repeat the review or the progress. The playbook keeps them, because its result has no progress."""
    health: Sequence[str] = ()
    """A line for each service, if the services were probed after the release of the lock."""
    warnings: Sequence[str] = ()
    table: Sequence[str] = ()
    """After a failure or a refusal: a table with the voters, the data and the state of each member."""
    needs: Needs = Needs()
    """After a refusal: the flags and the consents with which the next run could begin."""

    @property
    def text(self) -> list[str]:
        health = [f"Current state of {each}" for each in self.health]
        return [*self.lines, *self.needs.lines, *health, *self.warnings, *self.table]


def report(determine_steps: Callable[[Run], None], describe: Callable[[Run], Summary], task: Task) -> None:
    """Updates the state file, and stores the summary.

    The operation supplies its own summary (`describe`), and `determine_steps`, which is repeated after a refusal
    to find out whether the advised flags would be enough.
    """
    run = task.run
    # A step that copies a member's data to new members keeps that data on the controller.
    forget_copied_data(run)
    # No real run follows a review that has nothing to approve, so that review updates the state file itself. `mesosc apply`
    # works on a copy, which --dry-run discards, whereas the playbook's --check must remove no record.
    saves_state = not run.scope.is_review or (review.is_final(run) and not run.scope.is_playbook)
    try:
        if run.remaining_steps.get() is not None and saves_state:
            state_sync.save(run, prune=run.has_succeeded)
    except RolloutError as error:
        run.fail(task.host.name, error, None)
    next_step = next((each.next_step for each in run.failures.all().values() if each.next_step), "")
    # Nothing has begun in these cases, so there is no progress to describe.
    if run.remaining_steps.get() is None or (run.has_failed and (run.scope.is_review or run.rollout.refusal)):
        backups = backup_tasks.describe(run) if run.scope.operation == "rollout" else ()
        summary = Summary([*failure_lines(run), *backups])
    else:
        summary = _with_compared_data(task, describe(run))
        summary = summary._replace(health=_final_health(run), warnings=warning_lines(run))
    if refusal := refusal_lines(run):
        needs = look_ahead.needs(run, determine_steps, "\n".join(refusal))
        next_step = needs.next_step or summary.next_step or next_step
        summary = summary._replace(next_step=next_step, table=member_table.describe(run), needs=needs)
    # `mesosc apply` owns its connections, and reports their errors itself.
    if run.scope.is_playbook:
        summary = summary._replace(warnings=[*_connection_errors(run), *summary.warnings])
    summaries(run).put(summary)


def _with_compared_data(task: Task, summary: Summary) -> Summary:
    """Fails a run that ends with diverged servers. Its steps are complete and recorded, so the summary keeps its other lines."""
    run = task.run
    is_preview = run.scope.is_review and not review.is_final(run)
    if run.has_failed or run.rollout.refusal or run.interrupted.get() or run.scope.is_restore or is_preview:
        return summary
    try:
        diverged.require_agreement(run, _final_probe_results(run) or run.cluster.probe_results)
    except RolloutError as error:
        run.fail(task.host.name, error, None)
        return summary._replace(lines=[*summary.lines, str(error)], next_step=error.next_step)
    return summary


def warning_lines(run: Run) -> list[str]:
    warnings = [
        *run.rollout.warnings,
        # A refusal by preflight lists the blocking findings itself, so they are only warnings in a run that wasn't stopped.
        *Preflight(run, run.rollout).warnings(with_blockers=not run.has_failed and not run.rollout.refusal),
        *run.warnings.all().values(),
        *state_sync.write_error(run).all().values(),
        *_lock_warnings(run),
    ]
    return [f"Warning: {warning}" for warning in warnings]


def refusal_lines(run: Run) -> Sequence[str]:
    """Why the run has failed, or why a dry run predicts a refusal."""
    return failure_lines(run) if run.has_failed else run.rollout.refusal


def failure_lines(run: Run) -> list[str]:
    failures = sorted(run.failures.all().values(), key=lambda each: each.time)
    # Each message is shown once, because the hosts of a batch can fail for the same reason.
    lines = [line for message in dict.fromkeys(each.message for each in failures) for line in message.splitlines()]
    # Preflight has failed again after an installation. The findings of all hosts are listed together here.
    if run.is_unready.get():
        lines += Preflight(run, run.rollout).refusal()
    logged = run.logged_errors.get()
    if failures and logged and logged["lines"]:
        lines.append(f"The first errors of {logged['service']} on {logged['host']} since its restart:")
        lines += [f"  {line}" for line in logged["lines"]]
    return lines


def elapsed_seconds(run: Run) -> int:
    return round(run.controller.now() - min(run.began.all().values()))


def replaced_lines(run: Run) -> list[str]:
    """Lists the foreign files that the run has replaced.

    Hosts that were rolled back are omitted, because they have those files again.
    """
    restored = {f"{host} {run.step(ROLLBACK).service}" for host in run.done(ROLLBACK).names()}
    hosts = by_key((paths, key.partition(" ")[0]) for key, paths in run.replaced.all().items() if key not in restored)
    return [
        f"Replaced on {listed(each)}, and archived there in /var/lib/mesosc/replaced: {', '.join(paths)}"
        for paths, each in hosts.items()
    ]


def _connection_errors(run: Run) -> list[str]:
    hosts = by_key((facts.unreachable, host) for host, facts in run.cluster.gathered_facts.all().items())
    return [f"{listed(each)} can't be reached: {reason}" for reason, each in hosts.items() if reason]


def _final_health(run: Run) -> list[str]:
    probe_results = _final_probe_results(run)
    return review.health_lines(run, probe_results) if probe_results else []


def _final_probe_results(run: Run) -> ProbeResults:
    """Empty unless the services were probed after the release of the lock."""
    found = run.final_health.all()
    if not found:
        return {}
    return {
        (host, group.service): found.get(host, {}).get(group.service, ProbeResult("unreachable"))
        for group in run.plan.groups
        for host in group.members
    }


def _lock_warnings(run: Run) -> list[str]:
    locked = (
        [] if run.scope.is_review else sorted(host for host in run.cluster.reached if not run.lock_released.get(host))
    )
    return [f"The lock on {listed(locked)} couldn't be released. The next run takes it over."] if locked else []
