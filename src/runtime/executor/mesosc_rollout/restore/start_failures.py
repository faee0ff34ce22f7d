"""Why the servers of a restore didn't start: the facts `cause` and `logged` from host/rollout/restore.sh."""

from collections.abc import Iterable, Sequence
from typing import Literal, NamedTuple

from ..facts.probe_result import words_after

HEAP, DATA = "heap", "data"
type DataKind = Literal["restored", "previous"]


class StartFailure(NamedTuple):
    host: str
    data: DataKind
    cause: str
    """HEAP or DATA; empty if the cause is unknown."""
    logged: Sequence[str]


def parse(host: str, data: DataKind, lines: Sequence[str]) -> tuple[StartFailure | None, list[str]]:
    """The facts in a command's output, and the other lines."""
    failure = StartFailure(host, data, "".join(words_after("cause", lines)), words_after("logged", lines))
    others = [line for line in lines if not line.startswith(("cause ", "logged ", "report "))]
    return failure if failure.cause or failure.logged else None, others


def describe(failures: Iterable[StartFailure]) -> list[str]:
    """The logged errors for the summary. For each cause, only the log of one server is shown."""
    excerpts: dict[tuple[DataKind, str], list[str]] = {}
    for host, data, cause, logged in sorted(each for each in failures if each.logged):
        title = f"The first errors on {host} with the {data} data:"
        excerpts.setdefault((data, cause), [title, *(f"  {line}" for line in logged)])
    return [line for lines in excerpts.values() for line in lines]
