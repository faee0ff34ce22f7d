"""Why the servers of a restore didn't start: the facts `cause` and `logged` from host/rollout/restore.sh."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal, NamedTuple

from ..facts.probe_result import words_after
from ..run.run import Run, RunTable

HEAP, DATA = "heap", "data"
DataKind = Literal["restored", "previous"]

_failures: RunTable[StartFailure] = RunTable("restore-start-failures")


class StartFailure(NamedTuple):
    host: str
    data: DataKind
    cause: str
    """HEAP or DATA; empty if the cause is unknown."""
    logged: Sequence[str]


def note(run: Run, host: str, data: DataKind, lines: Sequence[str]) -> list[str]:
    """Stores the facts in a command's output, and returns the other lines."""
    failure = StartFailure(host, data, "".join(words_after("cause", lines)), words_after("logged", lines))
    if failure.cause or failure.logged:
        _failures(run).put(failure, f"{host} {data}")
    return [line for line in lines if not line.startswith(("cause ", "logged ", "report "))]


def has_cause(run: Run, cause: str) -> bool:
    return any(each.cause == cause for each in _failures(run).all().values())


def describe(run: Run) -> list[str]:
    """The logged errors for the summary. For each cause, only the log of one server is shown."""
    excerpts: dict[tuple[DataKind, str], list[str]] = {}
    for host, data, cause, logged in sorted(each for each in _failures(run).all().values() if each.logged):
        title = f"The first errors on {host} with the {data} data:"
        excerpts.setdefault((data, cause), [title, *(f"  {line}" for line in logged)])
    return [line for lines in excerpts.values() for line in lines]
