"""Shared by ZooKeeper and the masters' replicated log: a client that writes, and the check that no write is lost.

Sets of hosts are the bits of an integer.
"""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Protocol

from .host import Service

if TYPE_CHECKING:
    from .world import World


def bits(hosts: int) -> Iterator[int]:
    return (index for index in range(hosts.bit_length()) if hosts >> index & 1)


def size(hosts: int) -> int:
    return bin(hosts).count("1")


def set_of(services: Iterable[Service]) -> int:
    return sum(1 << service.host.index for service in services)


class View(Protocol):
    """The possible behavior of the running members with their settings, under any network partition."""

    writes: frozenset[int]
    """The smallest sets of members that can acknowledge a write."""

    def can_serve(self, hosts: int) -> bool: ...


class Quorum:
    name = ""

    def __init__(self, world: World) -> None:
        self.world = world
        self.acknowledged = 0
        self.ever_acknowledged = 0
        """Includes the writes that faults have destroyed on all members."""
        self.holders: set[int] = set()
        """For each write that could have been acknowledged, the members that would have it."""
        self.is_electing = False

    def members(self) -> list[Service]:
        """The members that are up."""
        services = (host.services.get(self.name) for host in self.world.hosts.values())
        return [service for service in services if service and service.is_up]

    def view(self, members: list[Service]) -> View:
        raise NotImplementedError

    def write(self, leader: Service, followers: list[Service]) -> None:
        if leader.data.is_foreign:
            return
        if self.acknowledged & ~leader.data.writes:
            self.world.violate("lost write", f"{self.name} on {leader.host.name} serves without acknowledged writes")
        write = 1 << self.ever_acknowledged.bit_length()
        self.acknowledged |= write
        self.ever_acknowledged |= write
        leader.data.writes |= write
        for follower in followers:
            follower.data.writes = leader.data.writes

    def caught_up(self, services: Iterable[Service]) -> None:
        hosts = set_of(services)
        self.holders = {each | hosts for each in self.holders}

    def emptied(self, service: Service) -> None:
        """A resync has moved the member's data aside."""
        self.holders = {each & ~set_of([service]) for each in self.holders}

    def check_partitions(self) -> None:
        """The simulated network is reliable, so this checks slow followers and partitions for every leader."""
        members = [each for each in self.members() if not each.data.is_foreign]
        view, running = self.view(members), set_of(members)
        self.holders |= view.writes
        for holders in self.holders:
            if running & ~holders and view.can_serve(running & ~holders):
                names = [host.name for host in self.world.hosts.values() if holders >> host.index & 1]
                self.world.violate("lost write", f"{self.name} could serve without {', '.join(names)} and their write")
                break

    def check_recovery(self) -> None:
        """At the end, the members have every acknowledged write that is still on the disk of a reachable host."""
        writes = 0
        for member in self.members():
            writes |= member.data.writes
        for host in [host for host in self.world.hosts.values() if host.is_reachable and self.members()]:
            service = host.service(self.name)
            for copy in [*filter(None, [service.data]), *service.aside, *service.archived]:
                if not copy.is_corrupt and copy.writes & self.ever_acknowledged & ~writes:
                    self.world.violate("unrecovered write", f"{self.name} lacks writes that {host.name} still has")

    def destroy(self, victim: Service) -> None:
        """A fault destroys a member's data. Losing the writes that only this member had isn't a violation."""
        victim.host.has_lost_data |= victim.data is not None
        victim.data, victim.aside = None, []
        self._forget(victim)

    def corrupt(self, victim: Service) -> None:
        victim.data.is_corrupt = victim.host.has_lost_data = True
        self._forget(victim)

    def _forget(self, victim: Service) -> None:
        services = [host.service(self.name) for host in self.world.hosts.values()]
        surviving = 0
        for service in [each for each in services if each.data and each.placed and not each.data.is_corrupt]:
            surviving |= service.data.writes
        self.acknowledged &= surviving
        self.holders = {each for each in self.holders if not each >> victim.host.index & 1}
