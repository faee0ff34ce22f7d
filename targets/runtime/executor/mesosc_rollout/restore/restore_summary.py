"""The report at the end of a restore."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import START_AT_THE_TOP, listed
from ..decisions.bundles import describe_done
from ..run import review
from ..run.run import Run
from ..stages.summary import Account, elapsed_seconds, failure_lines, replaced_lines
from ..steps import software_tasks
from . import start_failures, undo, undo_summary, unloadable
from .restore_survey import Restore, restores
from .restore_tasks import SUMMARIZED, final_reports, finished, is_abandoned, moved_aside


def describe(run: Run) -> Account:
    restore = restores(run).get()
    if restore is None:
        raise RolloutError(START_AT_THE_TOP)
    repeated = describe_done(run.finished_bundles())
    if run.has_failed:
        account = _failure(run, restore)
        title = f"The restore has failed after {elapsed_seconds(run)} s."
        return account._replace(lines=[title, *failure_lines(run), *account.lines], repeated=repeated)
    would_change = run.scope.is_dry_run and bool(review.entries(run))
    return Account(_outcome(run, restore), would_change=would_change, repeated=repeated)


def _failure(run: Run, restore: Restore) -> Account:
    if undo.is_decided(run, restore):
        return undo_summary.undone(run, restore)
    alternative = unloadable.advice(run, restore.plan.time)
    advice = undo_summary.not_undone(run, restore) or Account(
        [] if alternative else [_advice(run, restore)], alternative
    )
    return advice._replace(lines=[*start_failures.describe(run), *_changes(run), *advice.lines])


def _outcome(run: Run, restore: Restore) -> list[str]:
    plan = restore.plan
    if restore.is_undoing:
        return review.lines(run, "Would do")
    if not restore.before("finished"):
        title = (
            f"The backup from {plan.time} was already restored, so the data of {plan.ensemble} is left as it is. "
            f"To restore it once more, and lose the writes since, add {restore.again}"
        )
    elif run.scope.is_dry_run:
        title = f"Would restore ensemble {plan.ensemble} to {plan.time}."
    else:
        title = f"Restored ensemble {plan.ensemble} to {plan.time} in {elapsed_seconds(run)} s."
    if run.scope.is_dry_run:
        # No run follows a review without steps, and the run that restored the data may have been killed before its summary.
        reminders = [] if restore.before("finished") else _next_steps(restore)
        return [title, *review.lines(run, "Would do"), *run.rollout.refusal, *reminders]
    reports = {(host, plan.services[host]): each for host, each in final_reports(run).all().items()}
    before = {key: each for key, each in run.cluster.reports.items() if plan.services.get(key[0]) == key[1]}
    return [title, *_changes(run), *review.health_lines(run, {**before, **reports}), *_next_steps(restore)]


def _changes(run: Run) -> list[str]:
    retired = finished(run, "retire").names()
    lines = [f"Removed the former servers on {listed(retired)}. Their data is still there."] if retired else []
    lines += _by_line(finished(run, action).all() for action in SUMMARIZED)
    if moved := [f"  {line}" for line in _by_line([moved_aside(run).all()])]:
        lines += ["The previous data was moved aside. Remove it when you no longer need it:", *moved]
    return [*software_tasks.describe_done(run), *lines, *replaced_lines(run), *describe_done(run.finished_bundles())]


def _by_line(outputs: Iterable[Mapping[str, Sequence[str]]]) -> list[str]:
    """Hosts with the same line share it."""
    hosts: dict[str, list[str]] = {}
    for output in outputs:
        for host, own in output.items():
            for line in own:
                hosts.setdefault(line, []).append(host)
    return [f"{listed(each)}: {line}" for line, each in hosts.items()]


def _advice(run: Run, restore: Restore) -> str:
    if is_abandoned(run, restore):
        return "No server was stopped, and no data was changed. Correct the problem, and run the same command again."
    advice = (
        "Correct the problem, and run the same command again to resume. Until then, the ensemble may be unavailable."
    )
    if finished(run, "swap").names():
        advice += f" If you change the cluster file or the installed version, begin anew with {restore.again}"
    return advice


def _next_steps(restore: Restore) -> list[str]:
    plan, lines = restore.plan, []
    if restore.left_out:
        lines.append(
            f"Not restored: {listed(restore.left_out)}. When such a host is back, [[rollout]], "
            "which resyncs it from the others."
        )
    if not restore.before("finished"):
        return [*lines, "If you haven't restarted the clients since that restore, restart them now."]
    if plan.clients:
        services = ",".join(dict.fromkeys(client["service"] for client in plan.clients))
        lines.append(f"Now restart the clients: [[rollout]] with {flag('restart', services)}")
    return [*lines, *(f"Client {each}." for each in plan.declared_clients), plan.other_clients]
