"""The health check after each step. A step is complete when the cluster is healthy, not when a process responds.

checkpoint.py decides what to check, this file runs those checks on the hosts, and evaluation.py judges the results.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..base.wording import by_key
from ..cluster.cluster import Cluster
from ..facts.probe_result import ProbeResult
from ..gate.hosts import is_known_relapse
from ..hosts.failures import Attempt
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..mesos import app_health, evictions, registration
from ..mesos.watch import Watch, Watched
from ..work import state_sync
from ..work.notes import Notes
from ..work.progress import Progress
from . import evaluation, relocation
from .checkpoint import Check, Checkpoint

SHARED_SECONDS = 1
"""A checkpoint depends on all hosts, so the hosts that begin within this time share one."""


def check_health(hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes, index: int) -> None:
    """Runs the health check that precedes the step with this index, and saves the state file once a step has passed it."""
    checkpoint = Checkpoint(cluster, progress, index, hosts.clock.now())
    waiting = checkpoint.hosts()
    if not waiting:
        return
    begun = hosts.events.begin(
        progress.work.place_of(checkpoint.finished), [""], "wait until the services are healthy", "verify"
    )
    probes = _Probes(cluster, progress, notes, index, waiting)
    hosts.on_each(waiting, checkpoint.label, probes.check)
    lines = hosts.unless_halted(checkpoint.label, lambda: _conclude(hosts, probes)).value
    caveat = checkpoint.describe_caveat(cluster.probe_results)
    begun.end("", Attempt(None if lines is None else [*filter(None, [caveat]), *lines]))


def _conclude(hosts: Hosts, probes: _Probes) -> list[str]:
    """Checks the hosts outside --limit, and judges all results. Raises RolloutError, with the hosts to roll back."""
    cluster, progress, notes = probes.cluster, probes.progress, probes.notes
    checkpoint = Checkpoint(cluster, progress, probes.index, hosts.clock.now())
    label, finished = checkpoint.label, checkpoint.finished
    step = None if finished is None else progress.step(finished)
    # The hosts to query are chosen by their health before this check.
    master = registration.master_to_query(cluster, step) if step else ""
    marathons = [hosts.at(name, label) for name in app_health.hosts(cluster)]

    for name in checkpoint.hosts_after(probes.waiting):
        probes.check(hosts.at(name, label))
    if finished is not None and step and master and step.kind.starts:
        registration.await_registered(hosts.at(master, label), cluster, progress, finished)
    latest = Checkpoint(cluster, progress, probes.index, hosts.clock.now())
    lines = evaluation.evaluate(latest, probes.results, probes.watch)
    if finished is not None:
        state_sync.save(cluster, progress, notes)
    if finished is not None and step and master and step.drains:
        relocation.after_drains(hosts.at(master, label), marathons, cluster, progress, notes, finished)
        evictions.copy_record(hosts, label, cluster, progress.mesos)
    return lines


@dataclass(frozen=True)
class _Assignments:
    time: float
    checks: Mapping[str, Sequence[Check]]
    """By host."""
    last_change: float
    watchers: Sequence[str]
    watched: Watched | None


class _Probes:
    """Collects the probes of one health check. The `waiting` hosts run `check` at the same time."""

    def __init__(self, cluster: Cluster, progress: Progress, notes: Notes, index: int, waiting: Sequence[str]) -> None:
        self.cluster, self.progress, self.notes, self.index, self.waiting = cluster, progress, notes, index, waiting
        self.results: dict[tuple[str, str], ProbeResult] = {}
        """By host and service."""
        self.watch = Watch(cluster, progress.mesos, notes)
        self._assignments: _Assignments | None = None

    def check(self, host: Host) -> None:
        """Waits, and probes the services of one host."""
        clock, assigned = host.clock, self._assigned(host.clock.now())
        own, has_failed = assigned.checks.get(host.name, ()), False
        if assigned.watched is not None:
            polling = [each for each in assigned.watchers if each == host.name or each in self.waiting]
            self.watch.wait(host, assigned.watched, polling)
            has_failed = bool(self.watch.verdict(assigned.watched.goal).problems)
        # Waiting is enough here: the evaluation compares process IDs, so it detects a service that has exited in the meantime.
        stable_until = assigned.last_change + max((each.stable_seconds for each in own), default=0)
        clock.sleep(max(0, stable_until - clock.now()))
        found = {}
        for each in own:
            # With `proves`, a standby also has to reach its leader.
            proves = each.is_required and not each.may_forward
            found[each.service] = host.probe(each.service, 0 if has_failed else each.timeout, proves=proves)
        for each in [each for each in own if each.recheck_seconds and found[each.service].is_serving]:
            clock.sleep(each.recheck_seconds)
            found[each.service] = host.probe(each.service, proves=True)
        self.results.update({(host.name, service): probe for service, probe in found.items()})
        for each in own:
            if each.after_change and is_known_relapse(host.name, each.after_change, found[each.service]):
                self.notes.read_errors(host, each.service)

    def _assigned(self, now: float) -> _Assignments:
        """A host that begins later gets less time, and needs no watch once a master has reported that the goal is reached."""
        if self._assignments is None or now - self._assignments.time > SHARED_SECONDS:
            checkpoint = Checkpoint(self.cluster, self.progress, self.index, now)
            checks = by_key((host, each) for (host, _), each in checkpoint.checks.items())
            self._assignments = _Assignments(
                now, checks, checkpoint.last_change or 0, checkpoint.watchers, checkpoint.watched
            )
        return self._assignments
