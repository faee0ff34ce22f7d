"""Which Mesos masters count toward the quorum, given the connections that have failed between them.

A master sends its requests and its responses over connections that it opens itself, so two masters only replicate their log if
each can connect to the other. src/operations/status/members/reachability.ts has the same rule, and test/helpers/reachability.json has
the cases that both must pass.
"""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from ..base.wording import by_key, listed


class FailedConnection(NamedTuple):
    source: str
    target: str
    address: str
    """The address and the port that the target advertises."""


class ConnectionTests(NamedTuple):
    """The tests from one master."""

    failures: list[FailedConnection]
    unknown: list[str]
    """The peers whose test couldn't run."""


def among(masters: Collection[str], failures: Iterable[FailedConnection]) -> list[FailedConnection]:
    return [each for each in failures if each.source in masters and each.target in masters]


def cut_off(masters: Collection[str], failures: Collection[FailedConnection]) -> list[str]:
    """The masters to leave out, so that all others can connect to each other: ["m3"] if m1 and m2 can't connect to m3.

    The master with the most failures goes first. If only m1 can't connect to m3, either would do, and the target is chosen.
    """
    remaining, result = sorted(masters), []
    while failed := among(remaining, failures):
        sources, targets = [each.source for each in failed], [each.target for each in failed]
        counts = {host: (sources.count(host) + targets.count(host), targets.count(host)) for host in remaining}
        worst = max(counts, key=counts.__getitem__)
        remaining.remove(worst)
        result.append(worst)
    return result


def describe(failures: Iterable[FailedConnection]) -> str:
    """`m1 and m2 can't connect to m3 at 192.0.2.3:5050`"""
    sources = by_key((f"{each.target} at {each.address}", each.source) for each in failures)
    return "; ".join(f"{listed(hosts)} can't connect to {target}" for target, hosts in sources.items())
