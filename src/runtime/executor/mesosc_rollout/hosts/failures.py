"""The failures of a run. The first one ends its steps with `Halted`, but skips neither the rollback nor the release of the lock."""

import traceback
from collections.abc import Callable
from dataclasses import dataclass

from ..base.errors import RolloutError, UnreachableError

ROLLBACK = -1
"""The index of the step that rolls back a failed one."""
INTERNAL_ERROR = "The executor has crashed. This is a bug in mesosc:"


class Halted(Exception):  # noqa: N818
    """Ends the steps of a run. It has no message, because `Failures` already has the cause."""


@dataclass(frozen=True)
class Failure:
    time: float
    host: str
    step: int | None
    """The index of the step that has failed, or whose health check has."""
    error: RolloutError


@dataclass(frozen=True)
class Attempt[Value]:
    value: Value | None = None
    """None if the action has failed, or was skipped."""
    cause: str = ""
    """The first line of the action's own failure."""


class Failures:
    """Several threads may add failures at once."""

    def __init__(self, now: Callable[[], float] = lambda: 0) -> None:
        self._now = now
        self._failures: list[Failure] = []
        self.has_lost_connection = False
        """Whether a command has ended without a reply, so that its effect is unknown."""

    def add(self, error: RolloutError, host: str = "", step: int | None = None) -> None:
        self._failures.append(Failure(self._now(), host, step, error))

    def attempt[Value](self, action: Callable[[], Value], host: str = "", step: int | None = None) -> Attempt[Value]:
        """Turns any exception into a failure, because even a bug must not skip the release of the lock."""
        try:
            return Attempt(action())
        except Halted:
            return Attempt()
        except RolloutError as error:
            failure = error
        except UnreachableError as error:
            self.has_lost_connection = True
            failure = RolloutError(
                f"{error.host} became unreachable ({error}). The state of its services is unknown. When it is back, [[again]]."
            )
        except OSError as error:
            failure = RolloutError(f"A file on the controller can't be accessed: {error}")
        except Exception:
            failure = RolloutError(f"{INTERNAL_ERROR}\n{traceback.format_exc(-4)}")
        self.add(failure, host, step)
        return Attempt(cause=str(failure).partition("\n")[0])

    def __bool__(self) -> bool:
        return bool(self._failures)

    @property
    def all(self) -> list[Failure]:
        """In the order of their hosts, which doesn't depend on the timing of threads."""
        return sorted(self._failures, key=lambda each: each.host)

    def halts(self, step: int | None) -> bool:
        """Whether the step must not run. The rollback runs after a failure, but only until it fails itself."""
        return any(each.step == ROLLBACK for each in self._failures) if step == ROLLBACK else bool(self._failures)

    @property
    def unhealthy_step(self) -> int | None:
        """The step after which a service was unhealthy."""
        return next((each.step for each in self.all if each.error.unhealthy and each.step != ROLLBACK), None)

    @property
    def next_step(self) -> str:
        return next((each.error.next_step for each in self.all if each.error.next_step), "")

    def lines(self) -> list[str]:
        """The oldest message first. Each is shown once, because the hosts of a batch can fail for the same reason."""
        messages = dict.fromkeys(str(each.error) for each in sorted(self.all, key=lambda each: each.time))
        return [line for message in messages for line in message.splitlines()]
