"""Virtual time. The executor blocks, so concurrent tasks are threads. Only one runs at a time, which makes runs repeatable."""

import heapq
import itertools
import threading
from collections.abc import Callable


class Waiter:
    """A blocked thread. Only the first attempt to wake it has an effect."""

    def __init__(self) -> None:
        self.is_over = False
        self.baton = threading.Lock()
        self.baton.acquire()


class Fork:
    """A thread that hasn't started. It can be canceled until then."""

    def __init__(self, function: Callable[[], None]) -> None:
        self.function, self.is_over = function, False


class Clock:
    def __init__(self, now: float = 1_000_000) -> None:
        self.now = now
        self._events: list[tuple[float, int, Callable[[], None] | Waiter | Fork]] = []
        self._order = itertools.count()

    def __deepcopy__(self, _: object) -> Clock:
        """Only an idle world is copied, so its events can be dropped."""
        return Clock(self.now)

    def after(self, seconds: float, event: Callable[[], None] | Waiter | Fork) -> None:
        heapq.heappush(self._events, (self.now + seconds, next(self._order), event))

    def sleep(self, seconds: float) -> None:
        waiter = Waiter()
        self.after(seconds, waiter)
        self.wait(waiter)

    def wait(self, waiter: Waiter) -> None:
        try:
            if self._run_events(waiter) is not waiter:
                waiter.baton.acquire()
        finally:
            # If an event has raised an exception, this waiter must not be scheduled later.
            waiter.is_over = True

    def _run_events(self, own: Waiter | None) -> Waiter | Fork:
        """Runs events until a thread is ready to continue."""
        while True:
            self.now, _, event = heapq.heappop(self._events)
            if callable(event):
                event()
            elif not event.is_over:
                break
        event.is_over = True
        if isinstance(event, Fork):
            threading.Thread(target=self._run_fork, args=(event,), daemon=True).start()
        elif event is not own:
            event.baton.release()
        return event

    def _run_fork(self, fork: Fork) -> None:
        fork.function()
        self._run_events(None)
