"""Runs actions on the hosts of a run. An action is a function that takes a `Host`.

    hosts.on_each(["z1", "z2", "z3"], Label("survey"), lambda host: host.preflight())

An action's exception becomes a failure of the run. Actions that are under way on other hosts then finish, those that haven't begun
are skipped, and the call raises `Halted`. With `despite_failure`, every action runs, and the call returns.
"""

from collections.abc import Callable, Sequence
from functools import partial
from typing import cast

from ..base.clock import Clock
from .adapter import Adapter
from .connection import Label
from .events import Action, Events
from .failures import Attempt, Failures, Halted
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

    def in_sequence[Value](self, label: Label, action: Callable[[], Value]) -> Value:
        """For an action that contacts several hosts, one after another."""
        self._halt_after_failure(label)
        attempt = self.failures.attempt(action, step=label.step_index)
        self._halt_after_failure(label)
        return cast(Value, attempt.value)

    def on[Value](
        self, name: str, label: Label, action: Callable[[Host], Value | None], *, despite_failure: bool = False
    ) -> Attempt[Value]:
        """One host's part of `in_parallel`. It never raises `Halted`, so that the caller can still report the host's result."""

        def act() -> Value | None:
            # Ansible's adapter has to see every host that the run needs, even if the action is skipped.
            host = self.at(name, label)
            return action(host) if despite_failure or not self.failures.halts(label.step_index) else None

        attempt = self.failures.attempt(act, name, label.step_index)
        return Attempt(attempt.value, attempt.cause)

    def on_each(
        self, names: Sequence[str], label: Label, action: Callable[[Host], object], *, despite_failure: bool = False
    ) -> None:
        on = partial(self.on, label=label, action=action, despite_failure=despite_failure)
        self.in_parallel(names, label, on, despite_failure=despite_failure)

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
        on = partial(self.on, label=label, action=action, despite_failure=despite_failure)
        self.in_parallel(names, label, lambda name: begun.end(name, on(name)), despite_failure=despite_failure)

    def in_parallel(
        self, names: Sequence[str], label: Label, function: Callable[[str], object], *, despite_failure: bool = False
    ) -> None:
        """Starts the calls in order, and waits for all of them."""
        if names:
            self._adapter.in_parallel(function, names, self._forks)
        if not despite_failure:
            self._halt_after_failure(label)

    def _halt_after_failure(self, label: Label) -> None:
        if self.failures.halts(label.step_index):
            raise Halted
