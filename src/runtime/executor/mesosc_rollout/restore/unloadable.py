"""Reports the servers' verdicts on whether ZooKeeper can load the backup of a restore (host/rollout/restore-stage.sh)."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import NamedTuple

from ..run.run import Run, RunTable

_candidates: RunTable[list[Candidate]] = RunTable("restore-candidates")


class Candidate(NamedTuple):
    location: str
    time: str
    node: str
    loadable: str


def note(run: Run, host: str, lines: Sequence[str]) -> list[str]:
    """Stores the verdict in a command's output, and returns the other lines."""
    catalog = [line.partition(" ")[2] for line in lines if line.partition(" ")[0] == "catalog"]
    rejected = {line.partition(" ")[2] for line in lines if line.startswith("rejected ")}
    others = []
    for line in lines:
        word, _, reason = line.partition(" ")
        if word == "unloadable":
            _candidates(run).put(list(_archives_in(host, catalog, rejected)), host)
        elif word == "unverified":
            run.warnings.put(f"{host} couldn't check that ZooKeeper loads the backup: {reason}.", f"unverified {host}")
        elif word not in ("catalog", "rejected"):
            others.append(line)
    return others


def advice(run: Run, time: str) -> str:
    """The next step if a server couldn't load the backup from `time`.

    The operator chose that time, so the closest archive is advised.
    """
    listed = _candidates(run).all().values()
    if not listed:
        return ""
    archives = [each for own in listed for each in own]
    if any(each.loadable == "disagrees" for each in archives):
        return "some of the other archives disagree, so choose from all copies of the data: mesosc restore"
    # The other archives of a server with corrupt data probably have the same fault.
    suspects = {each.node for each in archives if each.loadable == "no"}
    usable = [each for each in archives if each.loadable != "no"]
    if not usable:
        return "the servers have no other archive, so list all copies of the data: mesosc restore"

    def rank(each: Candidate) -> tuple[bool, float]:
        distance = abs((_parse(each.time) - _parse(time)).total_seconds())
        return each.loadable != "yes" and each.node in suspects, distance

    best = min(usable, key=rank)
    state = "is verified" if best.loadable == "yes" else "isn't verified yet"
    later = " (later than this one)" if best.time > time else ""
    command = f"mesosc restore {shlex.quote(best.location)}"
    return f"use the next best archive, which is from {best.time}{later} and {state}: {command}"


def _archives_in(host: str, catalog: Sequence[str], rejected: set[str]) -> Iterator[Candidate]:
    """Parses the output of the backup script's `list` command.

    The script of mesosc 0.5 lists no verdicts, so `rejected` identifies the unloadable archives as `NODE TIME`.
    """
    blocks = "\n".join(catalog).split("\n\n")
    head, *archives = (
        {key: value for key, _, value in (line.partition("=") for line in each.split("\n"))} for each in blocks
    )
    for archive in archives:
        try:
            _parse(archive["time"])
            location = f"{host}:{head['to']}/{archive['archive']}"
            is_rejected = f"{archive['node']} {archive['time']}" in rejected
            loadable = "no" if is_rejected else archive.get("loadable", "unknown")
            yield Candidate(location, archive["time"], archive["node"], loadable)
        except (KeyError, ValueError):
            continue


def _parse(time: str) -> datetime:
    return datetime.strptime(time, "%Y-%m-%dT%H:%M:%S%z")
