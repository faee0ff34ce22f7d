"""Sequences of operations on one ensemble, each of which a host can miss. This module chooses them, and sequence_player.py runs them."""

import random
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import count

PREFIX = "sequence: "
CLUSTERS = {
    "3 servers": (3, ""),
    "3 servers with backups": (3, 'backup { to = "/backup" }'),
    "5 servers": (5, ""),
}
"""The number of servers, and their settings."""
HOSTS = {f"z{number}": f"10.0.0.{number}" for number in range(1, 10)}


@dataclass(frozen=True)
class Sequence:
    """Each event is one of these:

    `z3 dies`, `z3 returns`   The host loses power, or boots.
    `z3 returns at a stop`    It boots when the next operation first stops a server, or else after that operation.
    `back up`, `restore`      The restore discards the writes since the last backup. A sequence begins with a backup.
    `remove`, `declare`       The ensemble leaves the cluster file, or is declared again. Its nodes stay.
    `replace z3 by z4`        Optionally `with a new ID`. If the ensemble was removed, this also declares it again.
    `stop z3`, `start z3`     Without a host, they apply to all servers.
    `change`                  A setting changes, which needs a rolling restart.
    """

    cluster: str
    favorite: int
    events: tuple[str, ...]

    def __str__(self) -> str:
        return PREFIX + " / ".join([self.cluster, f"leader {self.favorite}", *self.events])

    @staticmethod
    def parse(text: str) -> Sequence:
        cluster, leader, *events = text.removeprefix(PREFIX).split(" / ")
        return Sequence(cluster, int(leader.split()[1]), tuple(events))


def sequences(seed: object) -> Iterator[Sequence]:
    """Endless. A larger sample begins with the smaller one."""
    for number in count():
        chance = random.Random(f"{seed} {number}")
        cluster = chance.choices(list(CLUSTERS), (2, 2, 1))[0]
        size, _ = CLUSTERS[cluster]
        story = _Generator(chance, list(HOSTS)[:size], list(HOSTS)[size:])
        events = [event for _ in range(chance.randint(3, 6)) for event in (*story.faults(), story.operation())]
        yield Sequence(cluster, chance.randrange(size), tuple(events))


@dataclass
class _Generator:
    """Tracks only what makes an event meaningful. The executor decides whether it is safe."""

    chance: random.Random
    members: list[str]
    spares: list[str]
    down: list[str] = field(default_factory=list)
    stopped: list[str] = field(default_factory=list)
    """The operands of the stops that no start has followed."""
    is_removed: bool = False

    def faults(self) -> Iterator[str]:
        """Usually one member is down, because few operations can finish without two."""
        chance = self.chance
        absent = [host for host in self.members if host in self.down]
        returning = [host for host in self.down if chance.random() < 0.3]
        if len(absent) < 2 and chance.random() < (0.1 if absent else 0.7):
            victim = chance.choice([host for host in self.members if host not in absent])
            self.down.append(victim)
            yield f"{victim} dies"
        for host in returning:
            self.down.remove(host)
            yield f"{host} returns{chance.choice(('', '', ' at a stop'))}"

    def operation(self) -> str:
        if self.is_removed:
            weights = {"declare": 4, "replace": 2, "restore": 1}
        else:
            weights = {"restore": 4, "remove": 4, "replace": 3, "stop": 2, "change": 1, "back up": 1}
            weights["start"] = 4 if self.stopped else 0
        weights["replace"] *= bool(self.spares)
        name = self.chance.choices(list(weights), list(weights.values()))[0]
        self.is_removed = name == "remove"
        if name == "replace":
            return self._replacement()
        if name == "stop":
            self.stopped.append(self.chance.choice(["", *self.members]))
            return f"stop {self.stopped[-1]}".strip()
        if name == "start":
            return f"start {self.stopped.pop()}".strip()
        self.stopped = [] if self.is_removed else self.stopped
        return name

    def _replacement(self) -> str:
        absent = [host for host in self.members if host in self.down]
        old, new = self.chance.choice([*self.members, *absent * 3]), self.spares.pop(0)
        self.members[self.members.index(old)] = new
        self.stopped = [host for host in self.stopped if host != old]
        # A former member can join again, with its outdated data.
        self.spares.insert(self.chance.randrange(2), old)
        return f"replace {old} by {new}{self.chance.choice(('', ' with a new ID'))}"
