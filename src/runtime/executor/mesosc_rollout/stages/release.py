"""Releases the lock, whether or not the run has failed."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache

from ..base.errors import UnreachableError
from ..cluster.cluster import Cluster
from ..facts.probe_result import ProbeResult
from ..hosts.connection import Label
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..work import history
from ..work.progress import Progress

RELEASE = Label("release")


@dataclass(frozen=True)
class Release:
    time: float
    replies: Mapping[str, bool] | None = None
    """Whether the release has succeeded, for each host that has replied. None in a review, which takes no lock."""
    health: Mapping[str, Mapping[str, ProbeResult]] = frozendict()
    """The probes that have followed the release, by host and service. A successful rollout needs none."""

    def has_missed(self, host: str) -> bool:
        return self.replies is not None and host not in self.replies

    def still_locked(self, hosts: frozenset[str]) -> list[str]:
        return [] if self.replies is None else sorted(host for host in hosts if not self.replies.get(host))

    def probe_result(self, host: str, service: str) -> ProbeResult | None:
        return self.health.get(host, {}).get(service)


def release_locks(
    hosts: Hosts, cluster: Cluster, progress: Progress, locked: frozenset[str], close: Callable[[Host], Sequence[str]]
) -> Release:
    """`close` is the operation's last work on a host, and returns the arguments for the release.

    After a successful rollout, they are the cluster's name and ID, and its hosts, for the host to store:
    `["prod 1f0c9a2e", "z1", "192.0.2.1", …]`.
    """
    replies: dict[str, bool] = {}
    health: dict[str, dict[str, ProbeResult]] = {}
    # All hosts store the same line for their history. The first host's `close` can still change the outcome in it.
    final_line = cache(lambda: history.final_line(cluster, progress, hosts.clock.now()))

    def release(host: Host) -> None:
        words: Sequence[str] = ()
        try:
            words = () if cluster.facts_of(host.name).unreachable else close(host)
        finally:
            # A remaining lock is no reason to fail a finished run.
            with suppress(UnreachableError):
                replies[host.name] = (
                    host.call("", "release", *words, variables={"deployment": final_line()}).status == 0
                )
        if host.name in replies and _is_health_outdated(progress):
            services = [group.service for group in cluster.plan.groups if host.name in group.members]
            health[host.name] = {service: host.probe(service) for service in services}

    def note_release(host: Host) -> None:
        with suppress(UnreachableError):
            host.call("", "note_release")

    nodes = progress.selection.nodes
    hosts.on_each([host for host in nodes if host in locked], RELEASE, release, despite_failure=True)
    recorders = [host for host in cluster.plan.nodes if replies.get(host)][:3]
    hosts.on_each(sorted(locked.difference(nodes)), RELEASE, release, despite_failure=True)
    # If any host may keep its lock, a few nodes record that this run has ended, so that the next one can take the lock over.
    if not all(replies.get(host) for host in cluster.gathered_facts):
        hosts.on_each(recorders, RELEASE, note_release, despite_failure=True)
    return Release(hosts.clock.now(), replies, health)


def _is_health_outdated(progress: Progress) -> bool:
    """Whether the last health check predates a failure, a rollback or a stop."""
    # A failure without a step, such as a refusal before the first one, isn't the result of a step's changes.
    has_failed_step = any(each.step is not None for each in progress.failures.all)
    has_failed_restore = progress.work.is_restore and bool(progress.failures) and progress.may_have_changed
    return progress.work.operation == "maintenance" or progress.is_interrupted or has_failed_step or has_failed_restore
