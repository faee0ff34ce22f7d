"""A model of a ZooKeeper ensemble: connections between servers, vote counting, and leader election."""

import re
from dataclasses import dataclass
from functools import cache, cached_property, lru_cache
from itertools import combinations

from .compiler import Files
from .host import Service
from .quorum import Quorum, bits, set_of, size

ELECTION_SECONDS = 1
EPOCH = 1 << 32


@dataclass(frozen=True, eq=False)
class Server:
    """The settings of a server."""

    id: int
    listed: dict[int, str]
    """The address and the ports of each server, including observers."""
    voters: frozenset[int]
    uses_tls: bool
    accepts_both: bool
    issuer: bytes
    trusted: frozenset[bytes]
    sends_address: bool
    """Since 3.5, a server sends its address when it connects to another."""

    @property
    def is_standalone(self) -> bool:
        return len(self.voters) <= 1

    @property
    def is_observer(self) -> bool:
        return bool(self.voters) and self.id not in self.voters

    @property
    def quorum(self) -> int:
        return len(self.voters) // 2 + 1

    def accepts(self, other: Server) -> bool:
        if self.issuer and other.issuer and not (other.issuer in self.trusted and self.issuer in other.trusted):
            return False
        return self.uses_tls == other.uses_tls or self.accepts_both

    def finds(self, other: Server) -> bool:
        return self.listed.get(other.id) == other.listed.get(other.id) and other.accepts(self)

    def has_former_host_of(self, other: Server) -> bool:
        hosts = {each.listed.get(other.id, "").partition(":")[0] for each in (self, other)}
        return other.id in self.voters and other.id in other.voters and len(hosts) > 1

    def is_connected(self, other: Server) -> bool:
        """The server with the higher ID opens the connection. If the other one connects first, it is called back."""
        low, high = (self, other) if self.id < other.id else (other, self)
        return low.accepts(high) and (high.finds(low) or (high.sends_address and low.finds(high)))


@cache
def server_of(files: Files) -> Server:
    options, service = files.options, files.record.service
    lines = {int(name[7:]): value for name, value in options.items() if re.fullmatch(r"server\.\d+", name)}
    return Server(
        id=service.get("id", 0),
        listed={number: f"{each['host']}:{re.sub(':[a-z]+$', '', each['ports'])}" for number, each in lines.items()},
        voters=frozenset(number for number, each in lines.items() if not each["ports"].endswith(":observer")),
        uses_tls=options.get("sslQuorum") == "true",
        accepts_both=options.get("portUnification") == "true",
        issuer=files.issuer,
        trusted=files.trusted,
        sends_address=not service["release"].startswith("3.4."),
    )


class View:
    """`servers` has the index of each running server's host, and its settings."""

    def __init__(self, servers: tuple[tuple[int, Server], ...]) -> None:
        self.servers = dict(servers)
        self.running = sum(1 << index for index in self.servers)
        self.observers = sum(1 << index for index, server in servers if server.is_observer)
        self.counted = dict.fromkeys(self.servers, 0)
        """For each server, the servers whose votes it counts."""
        self.followers = dict.fromkeys(self.servers, 0)
        """For each server, the servers that could follow it."""
        for index, own in servers:
            for peer, other in servers:
                if other.id in own.voters and (own is other or own.is_connected(other)):
                    self.counted[index] |= 1 << peer
                if other.id in own.voters and not own.is_standalone and (own is other or own.finds(other)):
                    self.followers[peer] |= 1 << index
        self._can_serve: dict[int, bool] = {}

    def has_quorum(self, index: int, hosts: int) -> bool:
        server = self.servers[index]
        return server.is_standalone or size(hosts & self.counted[index] & ~self.observers) >= server.quorum

    def electorate(self, leader: int, hosts: int, *, counts_observers: bool = False) -> int:
        """The hosts that elect the leader. Each of them needs a majority of the voters in its own list."""
        if self.servers[leader].is_observer:
            return 0
        if self.servers[leader].is_standalone:
            return 1 << leader
        hosts &= self.followers[leader]
        voting = -1 if counts_observers else ~self.observers
        while hosts >> leader & 1:
            votes = hosts & voting
            failing = sum(
                1 << each for each in bits(hosts) if size(votes & self.counted[each]) < self.servers[each].quorum
            )
            if not failing:
                return hosts
            hosts &= ~failing
        return 0

    def can_join(self, index: int, leader: int, followers: int) -> bool:
        """A late server joins a leader that a majority of its own list follows. Its own vote doesn't count."""
        is_open = not self.servers[leader].is_standalone and self.followers[leader] >> index & 1
        return bool(is_open) and self.has_quorum(index, followers)

    def can_serve(self, hosts: int) -> bool:
        """An observer acknowledges no writes, but it repeats votes, which count for servers that list it as a voter."""
        if hosts not in self._can_serve:
            self._can_serve[hosts] = any(self.electorate(each, hosts, counts_observers=True) for each in bits(hosts))
        return self._can_serve[hosts]

    @cached_property
    def writes(self) -> frozenset[int]:
        found = set()
        for leader, server in self.servers.items():
            electorate = self.electorate(leader, self.running)
            others = electorate & self.counted[leader] & ~self.observers & ~(1 << leader)
            for chosen in combinations(bits(others), server.quorum - 1) if electorate else ():
                hosts = sum(1 << each for each in (leader, *chosen))
                # Followers that the leader doesn't list may have been necessary for the election.
                if self.electorate(leader, hosts | (electorate & ~others)):
                    found.add(hosts)
        return frozenset(found)


_view = lru_cache(maxsize=5000)(View)


def _without_rivals(candidate: Service, voters: list[Service]) -> list[Service]:
    """The higher ID wins a tie, even if the candidate has a former address for it. Such a pair elects no leader (seen with 3.8.0)."""
    own = server_of(candidate.process.files)

    def is_rival(voter: Service) -> bool:
        other = server_of(voter.process.files)
        return (voter.data.position, other.id) > (candidate.data.position, own.id) and own.has_former_host_of(other)

    return [each for each in voters if not is_rival(each)]


class Ensemble(Quorum):
    name = "zookeeper"
    sync_seconds = 0
    """How much longer an election or a server's return takes, because of the size of the data."""
    is_idle = False
    """Whether a probe compares no digests, as with `localSessionsEnabled` while no client writes."""

    def view(self, members: list[Service]) -> View:
        return _view(tuple((each.host.index, server_of(each.process.files)) for each in members))

    def status(self, service: Service) -> str:
        if service.process.leader is not service:
            return "working" if service.process.leader else "starting"
        return "sole" if server_of(service.process.files).is_standalone else "leading"

    def leaders(self) -> dict[Service, list[Service]]:
        """The followers of each leader, including itself."""
        found: dict[Service, list[Service]] = {}
        for member in self.members():
            if member.process.leader:
                found.setdefault(member.process.leader, []).append(member)
        return found

    def has_quorum(self) -> bool:
        """Whether the ensemble serves, or will after an election."""
        if any(not leader.data.is_foreign for leader in self.leaders()):
            return True
        members = [each for each in self._candidates() if not each.data.is_foreign]
        view = self.view(members)
        return any(view.electorate(each.host.index, set_of(_without_rivals(each, members))) for each in members)

    def update(self) -> None:
        members = self.members()
        view = self.view(members)
        for host in self.world.hosts.values():
            process = host.is_frozen and host.service(self.name).process
            if process:
                process.leader = None
        for leader, followers in self.leaders().items():
            if leader in followers and view.has_quorum(leader.host.index, set_of(followers)):
                self._commit(leader, followers)
                continue
            for follower in followers:
                follower.process.leader = None
        self.check_partitions()
        if not self.is_electing and any(each.process.leader is None for each in members):
            self.is_electing = True
            self.world.clock.after(ELECTION_SECONDS + self.sync_seconds, self._elect)

    def probed(self, service: Service) -> int:
        """A health check is a transaction. Returns the server's position after it."""
        leader = service.process.leader
        self._commit(leader, self.leaders()[leader])
        self.caught_up([service])
        return service.data.position

    def _commit(self, leader: Service, followers: list[Service]) -> None:
        self.write(leader, followers)
        position = leader.data.position + 1
        for follower in followers:
            follower.data.position, follower.data.time = position, self.world.clock.now

    def _candidates(self) -> list[Service]:
        return [each for each in self.members() if not each.process.leader and not each.process.has_expired_certificate]

    def _elect(self) -> None:
        self.is_electing = False
        view = self.view(self.members())
        self._join(view)
        for candidate in sorted(self._candidates(), key=lambda each: (-each.data.position, self.world.rank(each.host))):
            # No server votes for a candidate that is behind it.
            voters = [each for each in self._candidates() if each.data.position <= candidate.data.position]
            voters = _without_rivals(candidate, voters)
            electorate = view.electorate(candidate.host.index, set_of(voters)) if candidate in voters else 0
            if electorate:
                self._lead(candidate, [each for each in voters if electorate >> each.host.index & 1])
                self._join(view)
        self.world.masters.update()

    def _lead(self, leader: Service, followers: list[Service]) -> None:
        if not server_of(leader.process.files).is_standalone:
            leader.data.position = (leader.data.position // EPOCH + 1) * EPOCH
        self._follow(leader, followers, followers)
        self.world.elected(leader)

    def _join(self, view: View) -> None:
        for leader, followers in self.leaders().items():
            while not leader.process.has_expired_certificate:
                hosts = set_of(followers)
                late = [each for each in self._candidates() if view.can_join(each.host.index, leader.host.index, hosts)]
                if not late:
                    break
                followers.extend(late)
                self._follow(leader, late, followers)

    def _follow(self, leader: Service, new: list[Service], followers: list[Service]) -> None:
        for follower in new:
            follower.process.leader = leader
        self._commit(leader, followers)
        self.caught_up(new)
        self.check_partitions()
