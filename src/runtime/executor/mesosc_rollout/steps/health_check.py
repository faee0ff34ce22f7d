"""The health check after each step. A step is complete when the cluster is healthy, not when a process responds.

checkpoint.py decides what to check, this file runs those checks on the hosts, and evaluation.py judges the results.

A `Checkpoint` caches what it has read, and its timeouts count from its creation. Each stage of the check therefore creates its own.
"""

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
    names = checkpoint.hosts()
    if not names:
        return
    begun = hosts.events.begin(
        progress.work.place_of(checkpoint.finished), [""], "wait until the services are healthy", "verify"
    )
    probes = _Probes(cluster, progress, notes, index, names)
    with begun.failing_if_halted(""):
        hosts.on_each(names, checkpoint.label, probes.check)
        lines = hosts.in_sequence(checkpoint.label, lambda: _conclude(hosts, probes))
    caveat = checkpoint.describe_caveat(cluster.probe_results)
    begun.end("", Attempt([*filter(None, [caveat]), *lines]))


def _conclude(hosts: Hosts, probes: _Probes) -> list[str]:
    """Checks the hosts outside --limit, and judges all results. Raises RolloutError, with the hosts to roll back."""
    cluster, progress, notes = probes.cluster, probes.progress, probes.notes
    checkpoint = Checkpoint(cluster, progress, probes.index, hosts.clock.now())
    label, finished = checkpoint.label, checkpoint.finished
    # These hosts are chosen by their health before this check, which `_evaluate` replaces.
    master = "" if finished is None else registration.master_to_query(cluster, progress.step(finished))
    marathons = [hosts.at(name, label) for name in app_health.hosts(cluster)]

    for name in checkpoint.hosts_after(probes.parallel_hosts):
        probes.check(hosts.at(name, label))
    if finished is None:
        return _evaluate(probes, hosts.clock.now())

    step = progress.step(finished)
    if master and step.kind.starts:
        registration.await_registered(hosts.at(master, label), cluster, progress, finished)
    lines = _evaluate(probes, hosts.clock.now())
    state_sync.save(cluster, progress, notes)
    if master and step.drains:
        relocation.after_drains(hosts.at(master, label), marathons, cluster, progress, notes, finished)
        evictions.copy_record(hosts, label, cluster, progress.mesos)
    return lines


def _evaluate(probes: _Probes, now: float) -> list[str]:
    checkpoint = Checkpoint(probes.cluster, probes.progress, probes.index, now)
    return evaluation.evaluate(checkpoint, probes.results, probes.watch)


@dataclass(frozen=True)
class _Assignments:
    """What a `Checkpoint` requires of the hosts at one time."""

    time: float
    checks: Mapping[str, Sequence[Check]]
    """By host."""
    last_change: float
    """When the latest host finished a disruptive step."""
    masters: Sequence[str]
    """The Mesos masters that can report whether the goal is reached."""
    watched: Watched | None
    """That goal; None without Mesos."""


class _Probes:
    """Collects the probes of one health check. The `parallel_hosts` run `check` at the same time."""

    def __init__(
        self, cluster: Cluster, progress: Progress, notes: Notes, index: int, parallel_hosts: Sequence[str]
    ) -> None:
        self.cluster, self.progress, self.notes = cluster, progress, notes
        self.index, self.parallel_hosts = index, parallel_hosts
        self.results: dict[tuple[str, str], ProbeResult] = {}
        """By host and service."""
        self.watch = Watch(cluster, progress.mesos, notes)
        self._assignments: _Assignments | None = None

    def check(self, host: Host) -> None:
        """Waits, and probes the services of one host."""
        clock, assigned = host.clock, self._assignments_at(host.clock.now())
        own = assigned.checks.get(host.name, ())
        has_failed = not self._await_mesos(host, assigned)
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

    def _await_mesos(self, host: Host, assigned: _Assignments) -> bool:
        """Returns False if Mesos hasn't reached its goal."""
        if assigned.watched is None:
            return True
        polling = [each for each in assigned.masters if each == host.name or each in self.parallel_hosts]
        self.watch.wait(host, assigned.watched, polling)
        return not self.watch.verdict(assigned.watched.goal).problems

    def _assignments_at(self, now: float) -> _Assignments:
        """Renews the assignments for a host that begins later, because its timeouts are shorter by then.

        If two threads renew them at once, they get equivalent values, so this needs no lock.
        """
        if self._assignments is None or now - self._assignments.time > SHARED_SECONDS:
            checkpoint = Checkpoint(self.cluster, self.progress, self.index, now)
            checks = by_key((host, each) for (host, _), each in checkpoint.checks.items())
            self._assignments = _Assignments(
                now, checks, checkpoint.last_change or 0, checkpoint.watchers, checkpoint.watched
            )
        return self._assignments
