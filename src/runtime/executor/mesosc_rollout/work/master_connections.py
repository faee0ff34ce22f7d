"""Tests whether the Mesos masters can connect to each other, which their health checks don't show.

The tests follow the health checks, and only involve healthy masters. A master that is down or still starting is therefore never
mistaken for an unreachable one. They run once before the first step, and again before each turn of a step of the masters.
"""

from collections.abc import Mapping

from ..base.errors import UnreachableError
from ..base.wording import listed
from ..cluster import reachability
from ..cluster.cluster import Cluster
from ..cluster.reachability import ConnectionTests, FailedConnection
from ..facts.probe_result import ProbeResult
from ..hosts.host import Host
from .progress import Progress


def test(host: Host, probe_results: Mapping[str, ProbeResult]) -> ConnectionTests:
    """`probe_results` must be fresh, and cover the masters that keep running. Raises UnreachableError."""
    healthy = {name: each.advertised for name, each in probe_results.items() if each.is_serving}
    if host.name not in healthy or host.plan.masters.service in host.options.names("unchecked"):
        return ConnectionTests([], [])
    peers = {name: address for name, address in healthy.items() if name != host.name}
    outcomes = host.test_connections([address for address in peers.values() if address])
    return ConnectionTests(
        [
            FailedConnection(host.name, name, address)
            for name, address in peers.items()
            if outcomes.get(address) == "no"
        ],
        [name for name, address in peers.items() if outcomes.get(address) not in ("yes", "no")],
    )


def test_before_steps(host: Host, cluster: Cluster) -> ConnectionTests:
    masters = cluster.plan.masters
    probe_results = {name: cluster.facts_of(name).probe_results.get(masters.service) for name in masters.voters}
    try:
        return test(host, {name: each for name, each in probe_results.items() if each})
    except UnreachableError:
        return ConnectionTests([], [name for name in masters.voters if name != host.name])


def failures(tests: Mapping[str, ConnectionTests]) -> list[FailedConnection]:
    return [failure for host in sorted(tests) for failure in tests[host].failures]


def cut_off(cluster: Cluster, service: str) -> list[str]:
    """The hosts on which the service didn't count toward the quorum before the first step."""
    masters = cluster.plan.masters
    return reachability.cut_off(masters.voters, failures(cluster.connections)) if service == masters.service else []


def last_cut_off(cluster: Cluster, progress: Progress) -> list[str]:
    """The masters that don't count toward the quorum, by each host's latest test.

    Empty after a successful rollout of changes, which may have repaired the cause.
    """
    if progress.work.operation != "maintenance" and progress.may_have_changed and not progress.failures:
        return []
    latest: dict[str, ConnectionTests] = {}
    for tests in (cluster.connections, *progress.connections.values()):
        latest.update(tests)
    return reachability.cut_off(cluster.plan.masters.voters, failures(latest))


def warnings(cluster: Cluster) -> list[str]:
    """What the initial tests have found, or couldn't check."""
    service, lines = cluster.plan.masters.service, []
    if hosts := cut_off(cluster, service):
        cause = reachability.describe(failures(cluster.connections))
        lines.append(f"{service} on {listed(hosts)} doesn't count toward the quorum: {cause}.")
    if hosts := untested(cluster):
        lines.append(not_checked(hosts))
    return lines


def untested(cluster: Cluster) -> list[str]:
    return sorted(host for host, each in cluster.connections.items() if each.unknown)


def not_checked(hosts: list[str]) -> str:
    return f"Not checked: whether {listed(hosts)} can connect to all other masters. They still count toward the quorum."
