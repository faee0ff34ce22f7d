"""The controller's clock, which the simulation replaces with a virtual one."""

from collections.abc import Iterator
from typing import Protocol


class Clock(Protocol):
    def now(self) -> float: ...

    def sleep(self, seconds: float) -> None: ...


def polls(clock: Clock, seconds: float) -> Iterator[float]:
    """Yields the elapsed time, at growing intervals. The last poll begins after the deadline."""
    began, interval = clock.now(), 0.5
    while True:
        elapsed = clock.now() - began
        yield elapsed
        if elapsed >= seconds:
            return
        clock.sleep(interval)
        interval = min(1.3 * interval, 5)
