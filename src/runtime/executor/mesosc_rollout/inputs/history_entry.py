"""A line of a host's history: who applied what. docs/internals/records.md describes the format."""

import json
import re
from datetime import UTC, datetime
from typing import NamedTuple

from .records import NewerFormatError

FORMAT = 1
"""The format version of everything in /var/lib/mesosc. Increment it if an older mesosc must no longer change a host."""
MAINTENANCE = ".maintenance"
"""The suffix of the cluster's name in the history of maintenance runs.

They deploy nothing, so they don't make a checkout stale.
"""


class HistoryEntry(NamedTuple):
    cluster: str = ""
    """The cluster's name and ID, as one word."""
    run: str = ""
    outcome: str = "started"
    """`started`, and later `finished`, `paused` or `failed`.

    It is `undone` if none of the deployment's steps remains in effect.
    """
    number: int = 0
    """A sequence number. It orders the deployments, because the controllers' clocks can differ."""
    time: int = 0
    by: str = ""
    mesosc: str = ""
    goal: str = ""
    """A digest of the deployed configuration."""
    steps: str = ""
    checkout: str = ""
    """A digest of the operator and the directory."""
    commit: str = ""
    uncommitted: str = ""
    """Git's IDs for the contents of the source files that differ from the commit, separated by spaces."""
    overrides: str = ""
    """The names in -D and --as, separated by spaces."""
    client_advice: str = ""
    """A digest of the changes to clients that the end of the rollout lists. A run inherits it from an unfinished one."""
    awaited_clients: bool = False
    """Whether this run has paused for the clients, or an earlier run with the same goal has paused or finished."""
    changes: str = ""
    """The changed settings, as `mesosc plan` shows them, separated by tabs."""
    confirmed: str = ""
    """Digests of the changes to clients that the operator has confirmed for this goal, separated by spaces."""
    command: str = ""
    """`restart`, `stop` or `start` for a maintenance, and `restore` for a restore."""
    joining: str = ""
    """`SERVICE@ADDRESS` for each voter that the run may have added, separated by spaces.

    The state file isn't enough, because it lacks a voter whose reply was lost.
    """
    retains: str = ""
    """For a restore: the lines of the earlier deployments that it doesn't supersede, separated by line breaks."""
    adds_nothing: bool = False
    """Whether it is a restore that brings no configuration of its own, so that only the retained deployments count."""
    ended: int = 0
    """When the run released its locks. Until then, it explains the exits of daemons that depend on its `services`."""
    services: str = ""
    """The services of its steps, separated by spaces."""
    remaining: str = ""
    """The steps that a paused or failed rollout has left."""

    @property
    def effective_deployments(self) -> tuple[HistoryEntry, ...]:
        """The deployments that a checkout has to include while this one is the latest, newest first. Raises ValueError."""
        retained = tuple(map(HistoryEntry.parse, self.retains.splitlines()))
        return retained if retained and self.adds_nothing else (self, *retained)

    @property
    def line(self) -> str:
        details = json.dumps(dict(list(self._asdict().items())[3:]), separators=(",", ":"))
        return f"{FORMAT} {self.cluster} {self.run} {self.outcome} {details}"

    def describe(self) -> str:
        """`ops@build1, 2026-12-21 14:05 UTC, commit 41c9e07, mesosc 0.6.0`"""
        parts = [self.by, f"{datetime.fromtimestamp(self.time, UTC):%Y-%m-%d %H:%M} UTC"]
        if self.commit:
            parts.append(f"commit {self.commit[:7]}{' with uncommitted changes' if self.uncommitted else ''}")
        if self.overrides:
            parts.append(f"overriding {self.overrides}")
        parts.append(f"mesosc {self.mesosc}")
        if self.outcome != "finished":
            parts.append("failed" if self.outcome == "failed" else "unfinished")
        return ", ".join(parts)

    @staticmethod
    def parse(line: str) -> HistoryEntry:
        """Raises ValueError. Ignores unrecognized fields."""
        version = line.partition(" ")[0]
        if version.isdecimal() and int(version) > FORMAT:
            raise NewerFormatError
        try:
            _, cluster, run, outcome, details = line.split(" ", 4)
            # Version 0.6 doesn't record why a run has paused, so every pause counts as one for the clients.
            fields: dict[str, object] = {"awaited_clients": outcome == "paused"}
            fields.update(client_advice="", changes="", confirmed="", command="", joining="")
            fields.update(retains="", adds_nothing=False, ended=0, services="", remaining="")
            fields.update({**json.loads(details), "cluster": cluster, "run": run, "outcome": outcome})
            found = HistoryEntry._make(fields[name] for name in HistoryEntry._fields)
            is_typed = all(type(value) is type(default) for value, default in zip(found, HistoryEntry(), strict=False))
            # The commit is validated, because it becomes an argument of git.
            is_valid = is_typed and re.fullmatch("[0-9a-f]*", found.commit)
            if is_valid and all(
                (each.describe() + each.steps).isprintable() for each in (found, *found.effective_deployments)
            ):
                return found
        except ValueError, TypeError, KeyError, OverflowError, OSError:
            pass
        raise ValueError("the latest deployment in history-* is unreadable; delete its line")
