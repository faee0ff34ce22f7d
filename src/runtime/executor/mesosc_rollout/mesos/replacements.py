"""Decides when the replacements of drained tasks are healthy, from the view of the masters or of the tasks' framework."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ..base.clock import polls
from ..base.wording import listed
from ..facts.master_state import MesosTask
from ..hosts.host import Host
from .evictions import App

RELOCATION_SECONDS = 60
"""How long the frameworks get to start the replacements."""
PROGRESS_SECONDS = 30


@dataclass(frozen=True)
class Shortfall:
    app: App
    required: int
    missing: int
    unhealthy: int
    undecided: int
    """How many running tasks haven't passed a health check yet."""
    not_yet_stable: int
    crashes: int = 0

    @property
    def is_failing(self) -> bool:
        """Whether the replacements have started, but don't work. Otherwise, they may have no other agent to run on."""
        return bool(self.crashes or self.unhealthy or self.undecided)

    def __str__(self) -> str:
        details = {
            "crashed replacements": self.crashes,
            "failing their health check": self.unhealthy,
            "not yet passing their health check": self.undecided,
        }
        parts = [f"{self.missing} of {self.required} missing"]
        parts += [f"{name}: {count}" for name, count in details.items() if count]
        return f"{self.app} ({'; '.join(parts)})"


class Patience(NamedTuple):
    """What a wait for replacements requires."""

    seconds: int
    """How long a task has to run before it counts, because a crash loop has running tasks too."""
    undrained_hosts: Collection[str]
    """An interrupted run may have killed tasks there. Those aren't required yet, because a task may be pinned to its host."""


@dataclass
class Wait:
    """One wait for replacements, on a host that reports the tasks."""

    host: Host
    patience: Patience
    stable_ids: set[str] = field(default_factory=set)
    """The healthy tasks that have run long enough."""
    shortfalls: Sequence[Shortfall] = ()
    _first_seen: dict[MesosTask, float] = field(default_factory=dict)

    def polls(self) -> Iterator[None]:
        """Ends after the usual time, or at `drain_timeout` while the missing tasks are in the grace period of their checks."""
        usual, shown, was_undecided = RELOCATION_SECONDS + self.patience.seconds, 0.0, False
        timeout = max(usual, self.host.options.count("drain_timeout"))
        for elapsed in polls(self.host.clock, timeout):
            yield
            was_undecided = was_undecided or any(each.undecided for each in self.shortfalls)
            if elapsed < usual:
                continue
            if not (was_undecided and self.shortfalls and all(map(self._is_starting, self.shortfalls))):
                return
            if elapsed >= shown:
                apps = listed(str(each.app) for each in self.shortfalls)
                self.host.events.show(f"waiting for the health checks of {apps}; {round(elapsed)} of {timeout} s")
                shown = elapsed + PROGRESS_SECONDS

    def observe(self, running: Sequence[MesosTask]) -> None:
        now = self.host.clock.now()
        self._first_seen = {each: self._first_seen.get(each, now) for each in running if each.health != "unhealthy"}
        lasting = [each for each, time in self._first_seen.items() if now - time >= self.patience.seconds]
        self.stable_ids = {each.id for each in lasting if each.is_up}

    def lacks(self, shortfall: Shortfall) -> bool:
        return shortfall.missing > self._excused(shortfall.app)

    def _is_starting(self, shortfall: Shortfall) -> bool:
        starting = shortfall.undecided + shortfall.not_yet_stable
        return not shortfall.crashes and shortfall.missing - starting <= self._excused(shortfall.app)

    def _excused(self, app: App) -> int:
        return sum(app.killed.get(host, 0) for host in self.patience.undrained_hosts)


def shortfall_of(app: App, wanted: int | None, running: Sequence[MesosTask], stable_ids: Collection[str]) -> Shortfall:
    """`wanted` is the framework's intended number of tasks, if that is known.

    An app that lacked tasks before the drain, for example for want of agents, only has to return to that state.
    """
    own, required = app.select(running), app.count if wanted is None else min(app.count, wanted)
    healthy = [each for each in own if each.is_up]
    counted = sum(each.id in stable_ids for each in healthy)
    unhealthy, undecided = (sum(each.health == health for each in own) for health in ("unhealthy", "undecided"))
    return Shortfall(app, required, required - counted, unhealthy, undecided, len(healthy) - counted)
