"""One run of a rollout, a restore or a maintenance, from the lock to the summary. This is the place to start reading."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from .base import advice
from .base.errors import RolloutError
from .base.options import Options
from .cluster.cluster import Cluster
from .facts.findings import Results
from .hosts.adapter import Adapter
from .hosts.host import Host
from .hosts.hosts import Hosts
from .inputs.types_generated import EndEvent
from .maintenance import loop as maintenance_loop
from .restore import loop as restore_loop
from .restore import restore_steps
from .rollout import host_records
from .rollout import loop as rollout_loop
from .stages import ending, gather, look_ahead
from .stages.accounts import failure_lines
from .stages.decide import Decision, decide
from .stages.look_ahead import Needs
from .stages.operation import Account, Adapt, Operation
from .stages.release import Release, release_locks
from .stages.summary import Ending, Refused, end_event
from .steps import backup_actions, differences
from .work import history, review, schedule, software, state_sync
from .work.notes import Notes
from .work.progress import Progress
from .work.request import Request, Selection
from .work.survey import Survey
from .work.work import Work

OUTDATED = "The hosts have changed since the plan was shown. Nothing was changed. [[Replan]]."


def run(adapter: Adapter, request: Request) -> Mapping[str, Results]:
    """The last event is always an `EndEvent`. Returns the results of a deferred preflight, which the next run can reuse."""
    try:
        selection = request.selection(adapter.compiled.plan)
    except RolloutError as error:
        refusal = Refused("refused", str(error).splitlines())
        adapter.emit(_end_event(refusal, Options(adapter.variable), request))
        return {}
    return _Session(adapter, request, selection).run()


class _Session:
    def __init__(self, adapter: Adapter, request: Request, selection: Selection) -> None:
        self.request, self.adapt = request, _adapt_for(adapter, request)
        self.hosts = Hosts(
            adapter, request.forks, takes_lock=not request.is_review, is_rollout=request.operation == "rollout"
        )
        self.failures = self.hosts.failures
        self.cluster, self.notes = Cluster(adapter.compiled, adapter.options()), Notes()
        self.start = Survey(selection, adapter.holder, began=adapter.now(), time=adapter.now())

    def run(self) -> Mapping[str, Results]:
        hosts, cluster, request = self.hosts, self.cluster, self.request

        # 1. Lock and read the hosts.
        amend = restore_steps.with_server_probe if request.is_restore else lambda _, facts: facts
        survey = gather.gather(hosts, cluster, request, self.start, amend)

        # 2. Determine the work. A deferred preflight can add to it, or refuse it.
        decision, reported = self._decide(survey), None
        if decision and request.defers_preflight:
            reported = self.failures.attempt(partial(self._deferred_preflight, decision)).value
        if reported is not None:
            decision = self._decide(survey) or decision
        survey, operation = (decision.survey, decision.operation) if decision else (survey, None)
        work = operation.work if operation else Work(request.operation, survey.selection, survey.checkout)
        progress = Progress(work, self.failures, survey.began)

        # 3. Show the work, and perform it if it is the approved one.
        is_outdated = operation is not None and bool(self.failures.attempt(lambda: self._approve(progress)).value)
        reviewed = self.failures.attempt(partial(self._proceed, operation, progress)).value if operation else None

        # 4. Release the locks, whatever has happened.
        release = self._release(operation, progress, survey.locked)

        # 5. Update the state file, and report the ending.
        if operation:
            self.failures.attempt(lambda: self._save_state(progress))
        end = partial(self._ending, decision, progress, release, reviewed, is_outdated=is_outdated)
        self._report(self.failures.attempt(end).value or Refused("refused", self.failures.lines()), progress)
        return reported or {}

    def _decide(self, survey: Survey) -> Decision | None:
        """None after an earlier failure, or a crash."""
        if self.failures:
            return None
        survey = replace(survey, time=self.hosts.clock.now())
        decision = self.failures.attempt(
            lambda: decide(self.cluster, self.request, survey, self.adapt, self.notes)
        ).value
        if decision and (error := decision.refusal):
            self.failures.add(RolloutError(f"{error}\nNothing was changed.", next_step=error.next_step))
        return decision

    def _deferred_preflight(self, decision: Decision) -> Mapping[str, Results] | None:
        """None if the run needs none."""
        if not self._needs_preflight(decision):
            return None
        return gather.run_preflight(self.hosts, self.cluster, decision.survey.selection)

    def _needs_preflight(self, decision: Decision) -> bool:
        if decision.operation:
            # Without steps, preflight may still find software to install.
            return bool(decision.operation.work.entries) or software.is_enabled(
                self.cluster.plan, self.request.operation
            )
        # If the refusal suggests a flag, look_ahead.py determines the steps again, which requires the preflight results.
        has_facts = self.cluster.is_complete and not any(each.lock for each in self.cluster.facts.values())
        suggests_flag = bool(advice.suggestions("\n".join(self.failures.lines()), self.cluster.options))
        return has_facts and suggests_flag and not self.request.is_restore

    def _approve(self, progress: Progress) -> bool:
        """Reports the work, and fails the run if it is refused. Returns whether it has failed because the approval is outdated."""
        cluster, request = self.cluster, self.request
        if request.shows_diff and not self.failures:
            differences.show(self.hosts, cluster, progress.work)
        if self.failures:
            return False
        steps = [entry.text for entry in progress.work.entries if entry.hosts]
        if not progress.work.entries:
            outdated = [] if request.maintenance else host_records.outdated_hosts(self.cluster, progress, self.notes)
            progress.work = review.with_bookkeeping(cluster, progress.work, outdated)
        event = review.event(cluster, progress.work, is_review=request.is_review)
        # If a majority has lost its data, the steps can never run, so only the refusal is shown.
        if not progress.work.has_lost_majority:
            self.hosts.events.emit(event)
        if progress.work.refusal:
            raise RolloutError("\n".join([*progress.work.refusal, "Nothing was changed."]))
        if request.approval not in (None, event["approval"]):
            self.failures.add(RolloutError(OUTDATED))
            return True
        if not request.is_review:
            progress.deployment = history.entry_for(self.cluster, progress.work, steps)
            self.hosts.deployment = progress.deployment.line
        return False

    def _proceed(self, operation: Operation, progress: Progress) -> Account | None:
        """Returns the account of a review. That of a real run has to wait for the release."""
        if self.failures:
            return None
        # A run without steps ignores an interruption, because only the health check remains, and the outcome depends on it.
        is_interrupted = progress.work.has_steps and schedule.stops(self.hosts, progress)
        if self.request.is_review:
            return operation.review(self.hosts, self.cluster, progress, self.notes)
        if not is_interrupted:
            operation.perform(self.hosts, self.cluster, progress, self.notes)
        return None

    def _release(self, operation: Operation | None, progress: Progress, locked: frozenset[str]) -> Release:
        def close(host: Host) -> Sequence[str]:
            return operation.close(host, self.cluster, progress, self.notes) if operation else ()

        if self.request.is_review:
            return Release(self.hosts.clock.now())
        release = self.failures.attempt(lambda: release_locks(self.hosts, self.cluster, progress, locked, close))
        return release.value or Release(self.hosts.clock.now(), {})

    def _save_state(self, progress: Progress) -> None:
        """No real run follows a review that has nothing to approve, so that review updates the state file itself.

        `mesosc apply` works on a copy, which --dry-run discards, whereas the playbook's --check must remove no record.
        """
        request = self.request
        if not request.is_review or not (progress.work.entries or request.is_playbook):
            state_sync.save(self.cluster, progress, self.notes, prune=not self.failures)

    def _ending(
        self,
        decision: Decision | None,
        progress: Progress,
        release: Release,
        reviewed: Account | None,
        *,
        is_outdated: bool,
    ) -> Ending:
        cluster, request, notes = self.cluster, self.request, self.notes
        operation = decision.operation if decision else None
        if is_outdated:
            return ending.outdated(cluster, progress, notes, release)
        if operation is None or (self.failures and (request.is_review or progress.work.refusal)):
            return ending.refused(cluster, progress, notes, release, self._look_ahead(decision, progress))
        account = reviewed or operation.describe(cluster, progress, notes, release)
        is_preview = request.is_review and bool(progress.work.entries)
        if operation.compares_data and not (self.failures or progress.is_interrupted or is_preview):
            account = ending.with_compared_data(self.cluster, self.request, progress, self.notes, release, account)
        if not self.failures:
            return ending.finished(cluster, progress, notes, release, account, is_review=request.is_review)
        needs, has_begun = self._look_ahead(decision, progress), self.hosts.events.has_begun and not request.is_review
        return ending.failed(cluster, progress, notes, release, account, needs, has_begun=has_begun)

    def _look_ahead(self, decision: Decision | None, progress: Progress) -> Needs:
        if decision is None or self.request.is_restore or not look_ahead.has_current_facts(progress):
            return Needs()
        survey = replace(decision.survey, time=self.hosts.clock.now())
        refusal = "\n".join(failure_lines(self.cluster, progress, self.notes))
        return look_ahead.needs(self.cluster, self.request, survey, self.adapt, refusal)

    def _report(self, found: Ending, progress: Progress) -> None:
        cluster = self.cluster
        # `mesosc apply` owns its connections, and reports their errors itself.
        found = ending.with_connection_errors(found, cluster) if self.request.is_playbook else found
        end = _end_event(found, cluster.options, self.request)
        end["stale"] = progress.work.checkout.stale
        # `mesosc apply` keeps these lines, and prints them if a later run fails and can't read the hosts that have the backups.
        # `is_refused` adds the advice on restoring, which a successful run would omit.
        is_described = self.request.operation == "rollout" and found.outcome != "outdated"
        if is_described and (backups := backup_actions.describe(self.cluster, progress, self.notes, is_refused=True)):
            end["backups"] = backups
        self.hosts.events.emit(end)


def _adapt_for(adapter: Adapter, request: Request) -> Adapt:
    if request.is_restore:
        return partial(restore_loop.adapt, adapter.read)
    if request.maintenance:
        return maintenance_loop.adapt
    return rollout_loop.adapt


def _end_event(found: Ending, options: Options, request: Request) -> EndEvent:
    end = end_event(found, lambda text: advice.suggestions(text, options, is_maintenance=bool(request.maintenance)))
    # A restore always leaves the advice to its account or to the command.
    end["next"] = end["next"] or ("" if request.is_restore else ending.general_advice(found))
    return end
