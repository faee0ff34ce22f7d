"""Runs actions on the hosts of a run. An action is a function that takes a `Host`.

    hosts.on_each(["z1", "z2", "z3"], Label("survey"), lambda host: host.preflight())

No exception escapes: it becomes a failure of the run. Actions that are under way on other hosts then finish, and all later ones
are skipped, unless they run `despite_failure`.
"""

from collections.abc import Callable, Sequence

from ..base.clock import Clock
from .adapter import Adapter
from .connection import Label
from .events import Action, Events
from .failures import Attempt, Failures
from .host import Host


class Hosts:
    def __init__(self, adapter: Adapter, forks: int, *, takes_lock: bool, is_rollout: bool) -> None:
        """`forks` is how many hosts work at the same time."""
        self._adapter, self._forks, self._is_rollout = adapter, forks, is_rollout
        self._holder = str(adapter.holder) if takes_lock else ""
        self.clock: Clock = adapter
        self.failures = Failures(adapter.now)
        self.events = Events(adapter, self.failures)
        self.deployment = ""
        """The run's line for the hosts' history. Once it is set, each command that changes a host first stores it there."""

    def is_interrupted(self) -> bool:
        return self._adapter.is_interrupted()

    def at(self, name: str, label: Label) -> Host:
        """Doesn't contact the host."""
        return Host(
            name=name,
            label=label,
            connection=self._adapter.connect(name),
            adapter=self._adapter,
            events=self.events,
            holder=self._holder,
            deployment=self.deployment,
            is_rollout=self._is_rollout,
        )

    def unless_halted[Value](self, label: Label, action: Callable[[], Value]) -> Attempt[Value]:
        """For an action that contacts several hosts, one after another."""
        if self.failures.halts(label.step_index):
            return Attempt()
        return self.failures.attempt(action, step=label.step_index)

    def on[Value](
        self, name: str, label: Label, action: Callable[[Host], Value | None], *, despite_failure: bool = False
    ) -> Attempt[Value]:
        def act() -> Value | None:
            # Ansible's adapter has to see every host that the run needs, even if the action is skipped.
            host = self.at(name, label)
            return action(host) if despite_failure or not self.failures.halts(label.step_index) else None

        attempt = self.failures.attempt(act, name, label.step_index)
        return Attempt(attempt.value, attempt.cause)

    def on_each(
        self, names: Sequence[str], label: Label, action: Callable[[Host], object], *, despite_failure: bool = False
    ) -> None:
        self.in_parallel(names, lambda name: self.on(name, label, action, despite_failure=despite_failure))

    def report_each(
        self,
        begun: Action,
        names: Sequence[str],
        label: Label,
        action: Callable[[Host], Sequence[str] | None],
        *,
        despite_failure: bool = False,
    ) -> None:
        """Like `on_each`, but ends `begun` on each host, with the lines that the action returns."""
        self.in_parallel(
            names, lambda name: begun.end(name, self.on(name, label, action, despite_failure=despite_failure))
        )

    def in_parallel(self, names: Sequence[str], function: Callable[[str], object]) -> None:
        """Starts the calls in order, and waits for all of them."""
        if names:
            self._adapter.in_parallel(function, names, self._forks)
