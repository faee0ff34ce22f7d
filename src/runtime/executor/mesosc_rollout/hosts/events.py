"""Reports the progress of a run: each action when it starts on a host, and when it has ended there."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Literal, NamedTuple, cast

from ..base.wording import with_names, with_strings
from ..inputs.types_generated import ActionEvent, ActionEventPhase
from .adapter import Adapter, Event
from .failures import Attempt, Failures, Halted

VERBATIM = ("host", "hosts", "unreachable", "value", "change", "lines", "before", "after")
"""The keys of events whose addresses aren't replaced with host names."""


class Place(NamedTuple):
    """The entry of the review that an action belongs to. The first health check has none."""

    number: int = 0
    subject: str = ""


class Events:
    def __init__(self, adapter: Adapter, failures: Failures) -> None:
        self._adapter, self.failures = adapter, failures
        self._latest: ActionEvent | None = None

    @property
    def has_begun(self) -> bool:
        """Whether any action has started."""
        return self._latest is not None

    def emit(self, event: Event) -> None:
        """Gives former hosts their former names."""
        names = self._adapter.compiled.plan.former_names
        named = cast(
            "Event", with_strings(event, lambda text, key: text if key in VERBATIM else with_names(text, names))
        )
        if named["type"] == "action":
            self._latest = named
        self._adapter.emit(named)

    def begin(self, place: Place, hosts: Sequence[str], text: str, phase: ActionEventPhase = "step") -> Action:
        """With `[""]`, the action belongs to no particular host."""
        action = Action(self, phase, place)
        for host in hosts:
            action.emit("started", host, [text])
        return action

    def show(self, text: str) -> None:
        """Reports what the latest action is waiting for."""
        if self._latest is not None:
            event = self._latest.copy()
            event["state"], event["text"], event["details"] = "waiting", text, []
            self._adapter.emit(event)


@dataclass(frozen=True)
class Action:
    """A step or a health check that has begun."""

    events: Events
    phase: ActionEventPhase
    place: Place

    def end(self, host: str, attempt: Attempt[Sequence[str]]) -> None:
        """The attempt's value is the message for the operator."""
        if attempt.value is not None:
            self.emit("done", host, attempt.value or ["passed" if self.phase == "verify" else "done"])
        else:
            # An action without a cause of its own was halted by an earlier failure.
            self.emit("failed", host, [attempt.cause or next(iter(self.events.failures.lines()), "skipped")])

    @contextmanager
    def failing_if_halted(self, *hosts: str) -> Iterator[None]:
        """Ends the action on these hosts if the block halts the run, so that none is left as started."""
        try:
            yield
        except Halted:
            for host in hosts:
                self.end(host, Attempt())
            raise

    def emit(self, state: Literal["started", "done", "failed"], host: str, lines: Sequence[str]) -> None:
        event = ActionEvent(
            type="action",
            state=state,
            phase=self.phase,
            step=self.place.number,
            subject=self.place.subject,
            host=host,
            text=lines[0],
            details=list(lines[1:]),
        )
        self.events.emit(event)
