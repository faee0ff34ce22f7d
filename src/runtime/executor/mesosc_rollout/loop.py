"""Runs a rollout, a restore or a maintenance from start to end.

A failed task doesn't raise an exception. The run records the failure, and skips all later phases except for the
rollback and the release of the lock.

`runner.perform` runs a task of tasks.py on a host. `runner.begin` reports progress for each host, or with `[""]` for no
particular host. `runner.stops()` returns whether the operator has interrupted the run, and if so records that the run ends here.
"""

from __future__ import annotations

from functools import partial

from .base import advice
from .base.errors import RolloutError
from .maintenance import turns
from .restore import restore_tasks, undo
from .rollout import host_records
from .run import history, review, schedule, software
from .run.run import ROLLBACK, Run
from .stages import gather, release, summary
from .stages.runner import DiffEvent, Runner
from .steps import boot, bundle_tasks, prepare, recovery, software_tasks, step_tasks
from .steps.batch import Batch
from .steps.checkpoint import Checkpoint


def roll_out(runner: Runner) -> None:
    """Runs all phases. A review takes no lock, and skips the phases that change a host."""
    with runner.noting_errors():
        _find_steps(runner)
        _compare_files(runner)
        is_approved = _is_approved(runner)
        if is_approved and runner.scope.maintenance:
            turns.take_all(runner, _check_health)
        elif is_approved:
            _fetch_tarballs(runner)
            runner.on_each("prepare", prepare.hosts(runner.run()))
            _add_software(runner)
            _update_bundles(runner, is_early=True)
            if runner.scope.is_restore:
                _restore(runner)
            else:
                _enable_at_boot(runner)
                _take_steps(runner)
            _update_bundles(runner, is_early=False)
    with runner.noting_errors():
        runner.on_each("release", runner.nodes)
        runner.at_once(release.release_calls(runner.run(runner.nodes)), runner.nodes)
    runner.end()


def _find_steps(runner: Runner) -> None:
    """Takes the lock, reads the hosts, and determines the remaining steps."""
    nodes = runner.nodes
    runner.on_each("gather", nodes)
    runner.at_once(gather.gather_calls(runner.run(nodes)), nodes)
    runner.perform("find_steps", nodes[0], nodes)
    # Without steps, preflight may still find software to install.
    run, is_deferred = runner.run(), runner.scope.defers_preflight
    if is_deferred and (review.entries(run) or (software.is_enabled(run) and not run.has_failed)):
        runner.on_each("preflight", [host for host in nodes if host in run.cluster.reached])
        runner.perform("find_steps", nodes[0], nodes)
    elif is_deferred and run.has_failed and _may_look_ahead(run):
        runner.on_each("preflight_after_refusal", [host for host in nodes if host in run.cluster.reached])


def _may_look_ahead(run: Run) -> bool:
    """Whether the refusal suggests a flag, which `advice.suggestions` finds in its message.

    The summary then determines the steps again as if the flag were set, which requires the preflight results.
    """
    # The summary doesn't do that for a restore, or if `find_steps` has failed before it could use the hosts' facts.
    if run.scope.is_restore or not run.cluster.is_complete or any(each.lock for each in run.cluster.facts.values()):
        return False
    return bool(advice.suggestions("\n".join(summary.failure_lines(run)), run.options))


def _compare_files(runner: Runner) -> None:
    hosts = tuple(prepare.compared_hosts(runner.run()))

    def compare(host: str) -> None:
        if differences := runner.perform("compare", host, hosts).get("diff"):
            runner.emit(DiffEvent(type="diff", host=host, differences=differences))

    runner.driver.in_parallel(compare, hosts)


def _is_approved(runner: Runner) -> bool:
    """Reports the steps, and returns whether the run continues. Raises RolloutError if they aren't the approved ones.

    A review continues too, but the phases that change a host select no hosts for it.
    """
    run = runner.run()
    if run.has_failed:
        return False
    steps = [entry.text for entry in review.entries(run) if entry.hosts]
    if not review.entries(run):
        # Without any steps, the list shows the remaining work: taking over a lock, and updating the records on the hosts.
        review.record_bookkeeping(run, [] if run.scope.maintenance else host_records.outdated_hosts(run))
    event = review.event(run)
    # If a majority has lost its data, the steps can never run, so only the refusal is shown.
    if not run.rollout.has_lost_majority:
        runner.emit(event)
    if run.rollout.refusal:
        raise RolloutError("\n".join([*run.rollout.refusal, "Nothing was changed."]))
    if runner.approval not in (None, event["approval"]):
        runner.is_outdated = True
        raise RolloutError("The hosts have changed since the plan was shown. Nothing was changed. [[Replan]].")
    history.begin(run, steps)
    # A run without steps ignores an interruption, because only the health check remains, and the outcome depends on it.
    return not (review.has_steps(run) and runner.stops())


def _fetch_tarballs(runner: Runner) -> None:
    for host in software_tasks.fetching_hosts(runner.run()):
        action = runner.begin(review.entries(runner.run(), *review.SOFTWARE)[0], [""], "fetch and verify the tarball")
        action.end("", runner.perform("fetch_tarballs", host, (host,)))


def _add_software(runner: Runner) -> None:
    hosts = tuple(software_tasks.hosts(runner.run()))
    entries = {host: entry for entry in review.entries(runner.run(), *review.SOFTWARE) for host in entry.hosts}

    def add(host: str) -> None:
        runner.begin(entries[host], [host], "install").end(host, runner.perform("add_software", host, hosts))

    if hosts and runner.stops():
        raise RolloutError("The run was interrupted before it installed anything.")
    runner.driver.in_parallel(add, hosts)


def _take_steps(runner: Runner) -> None:
    _check_health(runner, 0)
    for index in range(len(runner.run().rollout.steps)):
        _take_step(runner, index)
        # The health check also runs after an interruption, because it determines whether the step must be rolled back.
        _check_health(runner, index + 1)
        if runner.run().interrupted.get():
            break
    _take_step(runner, ROLLBACK)
    _check_rollback(runner)


def _take_step(runner: Runner, index: int) -> None:
    hosts = runner.selected(schedule.hosts_for(runner.run(), index))
    for batch in schedule.batches(runner.run(), index, hosts):
        run = runner.run(hosts, batch)
        if run.is_halted(index) or (schedule.can_stop_before(run, index) and runner.stops()):
            return
        _take_turn(runner, index, hosts, batch)


def _take_turn(runner: Runner, index: int, hosts: tuple[str, ...], batch: tuple[str, ...]) -> None:
    """Probes the other members, and then each host of the batch passes the gate and acts."""
    run = runner.run(hosts, batch)
    action = runner.begin(index, batch, step_tasks.intention(run, index), "rollback" if index == ROLLBACK else "step")
    runner.in_order(Batch(run, index).calls(), hosts, batch, index)
    action.on_each(batch, partial(runner.perform, "act", hosts=hosts, batch=batch, step=index))


def _check_health(runner: Runner, index: int) -> None:
    """Runs the health check that precedes the step with this index."""
    checkpoint = Checkpoint(runner.run(), index)
    hosts = tuple(checkpoint.hosts())
    if hosts:
        action = runner.begin(checkpoint.finished, [""], "wait until the services are healthy", "verify")
        runner.on_each("check", hosts, index)
        result = runner.in_order(Checkpoint(runner.run(hosts), index).calls(), hosts, hosts, index)
        run = runner.run()
        if not run.has_failed and (caveat := checkpoint.describe_caveat(run.cluster.probe_results)):
            result = {"msg": [caveat, *result.get("msg", ())]}
        action.end("", result, is_done=not run.has_failed)


def _check_rollback(runner: Runner) -> None:
    if hosts := tuple(recovery.hosts(runner.run())):
        failures = len(runner.run().failures.names())
        action = runner.begin(ROLLBACK, [""], "wait until the services are healthy after the rollback", "verify")
        runner.on_each("check_rollback", hosts)
        runner.in_order(recovery.calls(runner.run()), hosts)
        is_healthy = len(runner.run().failures.names()) == failures
        action.end("", {"msg": ["passed after the rollback"], "cause": recovery.UNHEALTHY}, is_done=is_healthy)


def _enable_at_boot(runner: Runner) -> None:
    hosts, entries = tuple(boot.hosts(runner.run())), review.entries(runner.run(), "enable")

    def enable(host: str) -> None:
        actions = [runner.begin(each, [host], "enable at boot") for each in entries if host in each.hosts]
        result = runner.perform("enable", host, hosts)
        for action in actions:
            action.end(host, result)

    runner.driver.in_parallel(enable, hosts)


def _restore(runner: Runner) -> None:
    """Runs the steps of a restore, and undoes them if no server starts with the restored data.

    The progress shows the undo under the number of the last step that began. A run that only finishes an earlier undo
    lists that undo as a step, so the progress uses that step's number.
    """
    entries = review.entries(runner.run())
    last = next((each for each in entries if each.action == "undo"), None)
    for entry in entries:
        if entry.index is not None and (hosts := restore_tasks.hosts(runner.run(), entry.index)):
            if restore_tasks.can_stop(runner.run()) and runner.stops():
                return
            action = runner.begin(entry.index, hosts, entry.text)
            action.on_each(hosts, partial(runner.perform, "restore", hosts=tuple(hosts), step=entry.index))
            last = entry
    for index, step in enumerate(undo.STEPS):
        if hosts := undo.hosts(runner.run(), index):
            action = runner.begin(last, hosts, step.text, "rollback")
            action.on_each(hosts, partial(runner.perform, "undo", hosts=tuple(hosts), step=index))


def _update_bundles(runner: Runner, *, is_early: bool) -> None:
    """Applies the changes of node-level files: those that open firewall ports before the services' steps, and all others afterward."""
    hosts = runner.selected(bundle_tasks.hosts(runner.run(), is_early=is_early))

    def update(host: str) -> None:
        changes = bundle_tasks.due_on(runner.run(), host, is_early=is_early)
        actions = [(each, runner.begin(each, [host], each.kind.verb)) for each in changes]
        result = runner.perform("open_ports" if is_early else "update_bundles", host, hosts)
        for change, action in actions:
            is_done = bool(runner.run().updated_bundles.get(change.key))
            # The outcome stands alone, so "Opened ports in" becomes "opened ports".
            action.end(host, result, is_done=is_done, outcome=change.kind.past.lower().removesuffix(" in"))

    # `runner.stops()` would make a restore fail, so only `_restore` calls it, and only until the first server has stopped.
    if hosts and (runner.scope.is_restore or not runner.stops()):
        runner.driver.in_parallel(update, hosts)
