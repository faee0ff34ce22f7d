"""Tests whether the Mesos masters can connect to each other, which their health checks don't show.

The tests follow the health checks, and only involve healthy masters. A master that is down or still starting is therefore never
mistaken for an unreachable one. They run once before the first step, and again before each turn of a step of the masters.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from ..base.errors import UnreachableError
from ..base.store import Table
from ..base.wording import listed
from ..cluster import reachability
from ..cluster.reachability import FailedConnection
from ..facts.probe_result import ProbeResult
from .run import Run
from .task import Call, Task


class Results(NamedTuple):
    """The tests from one host."""

    failures: list[FailedConnection]
    unknown: list[str]
    """The peers whose test couldn't run."""


def _results(run: Run, index: int | None) -> Table[Results]:
    """The latest results of a step, or without `index` those from before the first step, by host."""
    return Table(run.store, "connections" if index is None else f"connections{index}")


def failures(run: Run, index: int | None = None) -> list[FailedConnection]:
    return [failure for each in _results(run, index).all().values() for failure in each.failures]


def cut_off(run: Run, service: str) -> list[str]:
    """The hosts on which the service didn't count toward the quorum before the first step."""
    masters = run.plan.masters
    return reachability.cut_off(masters.voters, failures(run)) if service == masters.service else []


def last_cut_off(run: Run, service: str) -> list[str]:
    """Like `cut_off`, by each host's latest test. Empty after a successful rollout of changes, which may have repaired the cause."""
    masters = run.plan.masters
    if service != masters.service or (not run.scope.maintenance and run.may_have_changed.get() and not run.has_failed):
        return []
    rollout = run.remaining_steps.get()
    latest: dict[str, Results] = {}
    for index in (None, *range(len(rollout.steps) if rollout else 0)):
        latest.update(_results(run, index).all())
    return reachability.cut_off(masters.voters, [failure for each in latest.values() for failure in each.failures])


def initial_calls(run: Run) -> list[Call]:
    """Includes the hosts outside the limit, whose facts are only gathered by the preceding calls."""
    masters = run.plan.masters
    if run.scope.is_restore or len(masters.voters) < 2:
        return []
    return [Call("test_initial_connections", host) for host in masters.voters]


def test_before_steps(task: Task) -> None:
    run, masters = task.run, task.run.plan.masters
    probe_results = {host: run.cluster.facts_of(host).probe_results.get(masters.service) for host in masters.voters}
    try:
        results = _test(task, {host: each for host, each in probe_results.items() if each})
    except UnreachableError:
        results = Results([], [host for host in masters.voters if host != task.host.name])
    _results(run, None).put(results, task.host.name)


def test_for_gate(task: Task, probe_results: Mapping[str, ProbeResult]) -> None:
    """`probe_results` must be fresh, and cover the masters that keep running. Raises UnreachableError."""
    results = _test(task, probe_results)
    _results(task.run, task.step).put(results, task.host.name)
    if results.unknown and task.host.name not in _untested(task.run):
        task.run.warnings.put(_not_checked([task.host.name]), f"connections {task.host.name}")


def _test(task: Task, probe_results: Mapping[str, ProbeResult]) -> Results:
    run, own = task.run, task.host.name
    healthy = {host: each.advertised for host, each in probe_results.items() if each.is_serving}
    if own not in healthy or run.plan.masters.service in run.options.names("unchecked"):
        return Results([], [])
    peers = {host: address for host, address in healthy.items() if host != own}
    outcomes = task.host.test_connections([address for address in peers.values() if address])
    return Results(
        [FailedConnection(own, host, address) for host, address in peers.items() if outcomes.get(address) == "no"],
        [host for host, address in peers.items() if outcomes.get(address) not in ("yes", "no")],
    )


def warnings(run: Run) -> list[str]:
    """What the initial tests have found, or couldn't check."""
    service, lines = run.plan.masters.service, []
    if hosts := cut_off(run, service):
        cause = reachability.describe(failures(run))
        lines.append(f"{service} on {listed(hosts)} doesn't count toward the quorum: {cause}.")
    if hosts := _untested(run):
        lines.append(_not_checked(hosts))
    return lines


def _untested(run: Run) -> list[str]:
    return [host for host, each in _results(run, None).all().items() if each.unknown]


def _not_checked(hosts: list[str]) -> str:
    return f"Not checked: whether {listed(hosts)} can connect to all other masters. They still count toward the quorum."
