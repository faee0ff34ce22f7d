"""Determines how a run has ended, once its locks are released."""

from dataclasses import replace

from ..base import advice
from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster, ProbeResults
from ..facts.probe_result import ProbeResult
from ..hosts.failures import Failures
from ..inputs.plan import Plan
from ..steps import backup_actions
from ..work import diverged, master_connections, review
from ..work.notes import Notes
from ..work.preflight import Preflight
from ..work.progress import Progress
from ..work.request import Request
from ..work.work import Work
from . import member_table
from .accounts import failure_lines
from .look_ahead import Needs
from .operation import Account
from .release import Release
from .summary import Ending, Failed, Finished, Refused, Remedy


def refused(cluster: Cluster, progress: Progress, notes: Notes, release: Release, needs: Needs) -> Refused:
    causes = failure_lines(cluster, progress, notes)
    backups = backup_actions.describe(cluster, progress, notes) if progress.work.operation == "rollout" else ()
    is_interrupted = progress.is_interrupted and progress.work.is_restore
    return Refused(
        "interrupted" if is_interrupted else "refused",
        causes,
        backups,
        remedy=_remedy(cluster, progress, release, needs),
    )


def outdated(cluster: Cluster, progress: Progress, notes: Notes, release: Release) -> Refused:
    """The hosts have changed since the approved review."""
    return Refused(
        "outdated",
        failure_lines(cluster, progress, notes),
        warnings=_warning_lines(cluster, progress.work, progress.failures, notes, release),
    )


def failed(
    cluster: Cluster,
    progress: Progress,
    notes: Notes,
    release: Release,
    account: Account,
    needs: Needs,
    *,
    has_begun: bool,
) -> Failed:
    is_interrupted = progress.is_interrupted and progress.work.is_restore
    return Failed(
        outcome="interrupted" if is_interrupted else "failed" if has_begun else "refused",
        causes=failure_lines(cluster, progress, notes),
        account=account,
        health=_final_health(cluster, progress, release),
        warnings=_warning_lines(cluster, progress.work, progress.failures, notes, release),
        remedy=_remedy(cluster, progress, release, needs),
        logged=notes.logged_errors,
    )


def finished(
    cluster: Cluster, progress: Progress, notes: Notes, release: Release, account: Account, *, is_review: bool
) -> Finished:
    # A restore leaves the other services of the cluster to a rollout, which doesn't count as a pause.
    is_paused = progress.has_work_left and not is_review and not progress.work.is_restore
    return Finished(
        outcome="interrupted" if progress.is_interrupted else "paused" if is_paused else "finished",
        account=account,
        health=_final_health(cluster, progress, release),
        warnings=_warning_lines(cluster, progress.work, progress.failures, notes, release),
    )


def with_compared_data(
    cluster: Cluster, request: Request, progress: Progress, notes: Notes, release: Release, account: Account
) -> Account:
    """Fails a run that ends with diverged servers. Its steps are complete and recorded, so the account keeps its other lines."""
    try:
        diverged.require_agreement(
            cluster, request, progress, notes, _final_probe_results(cluster.plan, release) or cluster.probe_results
        )
    except RolloutError as error:
        progress.failures.add(error)
        return account._replace(lines=[*account.lines, str(error)], next_step=error.next_step)
    return account


def with_connection_errors(ending: Ending, cluster: Cluster) -> Ending:
    hosts = by_key((facts.unreachable, host) for host, facts in cluster.gathered_facts.items())
    errors = [f"{listed(each)} can't be reached: {reason}" for reason, each in hosts.items() if reason]
    return replace(ending, warnings=[*errors, *ending.warnings])


def general_advice(ending: Ending) -> str:
    """The next step for an ending without its own. It refers to the advice in the causes, if they have any.

    An empty result lets the command advise from the service's logged errors, or else to run it again. Logged errors take
    precedence, because they may show the cause.
    """
    if isinstance(ending, Finished) or ending.outcome not in ("refused", "failed"):
        return ""
    has_advice = advice.terms_in("\n".join(ending.causes)) and not (isinstance(ending, Failed) and ending.logged)
    return "resolve the problem as described above." if has_advice else ""


def _remedy(cluster: Cluster, progress: Progress, release: Release, needs: Needs) -> Remedy:
    return Remedy(progress.failures.next_step, needs, member_table.describe(cluster, progress, release))


def _warning_lines(cluster: Cluster, work: Work, failures: Failures, notes: Notes, release: Release) -> list[str]:
    warnings = [
        *work.warnings,
        # A refusal by preflight lists the blocking findings itself, so they are only warnings in a run that wasn't stopped.
        *Preflight(cluster, work).warnings(with_blockers=not failures),
        *(text for _, text in sorted(notes.warnings.items())),
        *filter(None, [notes.state_file_error]),
    ]
    if locked := release.still_locked(cluster.reached):
        warnings.append(f"The lock on {listed(locked)} couldn't be released. The next run takes it over.")
    return [f"Warning: {warning}" for warning in warnings]


def _final_health(cluster: Cluster, progress: Progress, release: Release) -> list[str]:
    probe_results = _final_probe_results(cluster.plan, release)
    cut_off = master_connections.last_cut_off(cluster, progress)
    return review.health_lines(cluster, cut_off, probe_results) if probe_results else []


def _final_probe_results(plan: Plan, release: Release) -> ProbeResults:
    """Empty unless the services were probed after the release of the lock."""
    return {
        (host, group.service): release.probe_result(host, group.service) or ProbeResult("unreachable")
        for group in (plan.groups if release.health else ())
        for host in group.members
    }
