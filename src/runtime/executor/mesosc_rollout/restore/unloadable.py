"""Reports the servers' verdicts on whether ZooKeeper can load the backup of a restore (host/rollout/restore-stage.sh)."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple


class Candidate(NamedTuple):
    location: str
    time: str
    node: str
    loadable: str


class Verdict(NamedTuple):
    candidates: list[Candidate] | None
    """The server's other archives, if it can't load this one."""
    warning: str
    lines: list[str]
    """The rest of the command's output."""


def parse(host: str, lines: Sequence[str]) -> Verdict:
    catalog = [line.partition(" ")[2] for line in lines if line.partition(" ")[0] == "catalog"]
    rejected = {line.partition(" ")[2] for line in lines if line.startswith("rejected ")}
    candidates, warning, others = None, "", []
    for line in lines:
        word, _, reason = line.partition(" ")
        if word == "unloadable":
            candidates = list(_archives_in(host, catalog, rejected))
        elif word == "unverified":
            warning = f"{host} couldn't check that ZooKeeper loads the backup: {reason}."
        elif word not in ("catalog", "rejected"):
            others.append(line)
    return Verdict(candidates, warning, others)


def advice(candidates: Mapping[str, Sequence[Candidate]], time: str) -> str:
    """The next step if a server couldn't load the backup from `time`.

    The operator chose that time, so the closest archive is advised.
    """
    if not candidates:
        return ""
    archives = [each for host in sorted(candidates) for each in candidates[host]]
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
        except KeyError, ValueError:
            continue


def _parse(time: str) -> datetime:
    return datetime.strptime(time, "%Y-%m-%dT%H:%M:%S%z")
