"""Decides whether a fault excuses an action that has violated an invariant.

A fault is unobservable if the run got the same replies as it would have without it, up to that action. No executor could have
acted differently then. The simulation is repeatable, so it finds out by running the scenario again without the fault.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import cache
from itertools import combinations
from typing import TYPE_CHECKING, NamedTuple, Protocol

if TYPE_CHECKING:
    from .invocation import Invocation
    from .world import World


COUNTER = re.compile(r"^(report \S+ (?:pid|position)) (\w+)$", re.MULTILINE)
"""Clients and other processes advance these numbers too, so only their order is information."""
UPTIME = re.compile(r"(\bclock(?: \d+)?) \d+$", re.MULTILINE)
"""A reply that only comes later is the same reply."""


class Action(NamedTuple):
    """What a run has done after its first `replies` replies."""

    run: Invocation
    replies: int


class Suspicion(NamedTuple):
    """A violation, unless an unobservable fault has caused it."""

    invariant: str
    message: str
    action: Action


class Played(Protocol):
    world: World

    @property
    def runs(self) -> list[Invocation]: ...


def judge[Fault](played: Played, faults: Sequence[Fault], play_without: Callable[[tuple[Fault, ...]], Played]) -> None:
    """Turns each suspicion into a violation, or into an excused action."""
    world, replay = played.world, cache(play_without)
    # The other violations may be consequences of these, so they come last.
    others, world.violations = world.violations, {}
    for suspicion in world.suspicions:
        causes = (each for each in _subsets(faults) if _is_excused(suspicion, played, replay(each)))
        if cause := next(causes, None):
            world.log(f"EXCUSED: {suspicion.message}, because this was unobservable: {', '.join(map(str, cause))}")
            world.excused.setdefault(suspicion.action, suspicion.invariant)
        else:
            world.violate(suspicion.invariant, suspicion.message)
    world.violations.update(others)


def _subsets[Fault](faults: Sequence[Fault]) -> Iterator[tuple[Fault, ...]]:
    """The last fault is the most likely cause."""
    for size in range(1, len(faults) + 1):
        yield from combinations(reversed(faults), size)


def _is_excused(suspicion: Suspicion, played: Played, replayed: Played) -> bool:
    """Whether the same run gets the same replies in the replay, and its action does no harm there."""
    run, count = suspicion.action
    own, others = ([each for each in side.runs if each.name == run.name] for side in (played, replayed))
    twin = next((other for each, other in zip(own, others, strict=False) if each is run), None)
    if twin is None or _comparable(twin.replies[:count]) != _comparable(run.replies[:count]):
        return False
    return suspicion._replace(action=Action(twin, count)) not in replayed.world.suspicions


def _comparable(replies: Sequence[str]) -> list[str]:
    replies = [UPTIME.sub(r"\1", each) for each in replies]
    numbers = sorted({(name, int(number, 0)) for each in replies for name, number in COUNTER.findall(each)})
    return sorted(
        COUNTER.sub(lambda found: f"{found[1]} {numbers.index((found[1], int(found[2], 0)))}", each) for each in replies
    )
