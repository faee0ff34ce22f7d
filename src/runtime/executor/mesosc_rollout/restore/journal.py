"""What the hosts have done and reported in this run of a restore."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..facts.probe_result import ProbeResult
from . import start_failures
from .start_failures import DataKind, StartFailure
from .unloadable import Candidate


@dataclass
class Journal:
    moved_aside: dict[str, list[str]] = field(default_factory=dict)
    """The directories with each server's previous data."""
    final_probe_results: dict[str, ProbeResult] = field(default_factory=dict)
    candidates: dict[str, list[Candidate]] = field(default_factory=dict)
    """The other archives of each server that couldn't load the backup."""
    failed_starts: dict[tuple[str, DataKind], StartFailure] = field(default_factory=dict)
    examined: dict[str, ProbeResult] = field(default_factory=dict)
    """The latest probe of each restored server before the decision to undo."""
    health_after_undo: dict[tuple[str, str], ProbeResult] = field(default_factory=dict)
    """The probes of the servers that have their previous data again, by host and service."""
    causes: dict[str, list[str]] = field(default_factory=dict)
    """Why each server didn't start, as its host has recorded it."""
    _finished: dict[str, dict[str, list[str]]] = field(default_factory=dict)

    def add(self, action: str, host: str, lines: list[str]) -> None:
        self._finished.setdefault(action, {})[host] = lines

    def take_start_failure(self, host: str, data: DataKind, lines: Sequence[str]) -> list[str]:
        """Adds the facts in a command's output, and returns the other lines."""
        failure, others = start_failures.parse(host, data, lines)
        if failure:
            self.failed_starts[host, data] = failure
        return others

    def has_cause(self, cause: str) -> bool:
        return any(each.cause == cause for each in self.failed_starts.values())

    def finished(self, action: str) -> Mapping[str, list[str]]:
        """The hosts that have taken a step of the restore or of its undo, sorted by name, with their messages."""
        return dict(sorted(self._finished.get(action, {}).copy().items()))
