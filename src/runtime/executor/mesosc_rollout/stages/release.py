"""Releases the lock, whether or not the run has failed.

The selected nodes, which are those within --limit, run `release` first. `release_calls` then covers the other hosts.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress

from ..base.errors import UnreachableError
from ..run import history
from ..run.run import Run
from ..run.task import Call, Task


def release(close: Callable[[Task], Sequence[str]], task: Task) -> None:
    """Releases the lock on one host.

    `close` is the operation's last work under the lock, and returns the arguments for the release. After a successful rollout,
    they are the cluster's name and ID, and its hosts, for the host to store: `["prod 1f0c9a2e", "z1", "192.0.2.1", …]`.
    """
    run = task.run
    if run.scope.is_review or not run.may_hold_lock.get(task.host.name):
        return
    words: Sequence[str] = ()
    try:
        words = () if run.cluster.facts_of(task.host.name).unreachable else close(task)
    finally:
        _release_lock(task, words)
    # A failure without a step, such as a refusal before the first one, isn't the result of a step's changes.
    has_failed_step = any(each.step is not None for each in run.failures.all().values())
    has_failed_restore = run.scope.is_restore and run.has_failed and run.may_have_changed.get()
    if run.scope.maintenance or run.interrupted.get() or has_failed_step or has_failed_restore:
        _probe_for_summary(task)


def release_calls(run: Run) -> list[Call]:
    """The calls that release the hosts that aren't selected nodes.

    If any host may keep its lock, a few nodes also record that this run has ended. After the removal of the server at 192.0.2.3,
    the result is `Call("release", "192.0.2.3")`, followed by `Call("note_release", …)` for three nodes.
    """
    if run.scope.is_review:
        return []
    facts, selected = run.cluster.gathered_facts.all(), set(run.scope.hosts)
    calls = [Call("release", host) for host in facts if host not in selected and run.may_hold_lock.get(host)]
    released = run.lock_released.all()
    may_be_locked = any(not released.get(host) for host in facts if host in selected or facts[host].unreachable)
    # The `calls` haven't run yet, and may fail too. If all succeed, `note_release` does nothing.
    recorders = [host for host in run.plan.nodes if released.get(host)][:3] if may_be_locked or calls else []
    return [*calls, *(Call("note_release", host) for host in recorders)]


def note_release(task: Task) -> None:
    """Records that this run has ended, so that the next run can take over a lock that this one couldn't remove."""
    run = task.run
    if not all(run.lock_released.get(host) for host in run.cluster.gathered_facts.names()):
        with suppress(UnreachableError):
            task.host.call("", "note_release")


def _release_lock(task: Task, words: Sequence[str]) -> None:
    """Releases the lock. An unreachable host is ignored, because a remaining lock is no reason to fail a finished run."""
    with suppress(UnreachableError):
        # The command belongs to no service, so the name is empty. It also adds the run's outcome to the host's history.
        reply = task.host.call("", "release", *words, variables={"deployment": history.final_line(task.run)})
        task.run.lock_released.put(reply.status == 0, task.host.name)


def _probe_for_summary(task: Task) -> None:
    """Probes the host's services again, because the last health check predates the failure, the rollback or the stop."""
    run, host = task.run, task.host
    services = [group.service for group in run.plan.groups if host.name in group.members]
    if run.lock_released.get(host.name) is not None:
        run.final_health.put({service: host.probe(service) for service in services}, host.name)
