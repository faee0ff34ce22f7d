"""Determines the configuration that is in place after an interrupted change.

A run replaces the record of that change before it replaces the files. If it is interrupted in between, the service keeps the files of an
earlier interrupted change, which no record describes.
"""

import re
from collections.abc import Mapping, Sequence

from ..inputs.records import Record

SERVER_LINE = re.compile(r"(server\.\d+)=(?:\[(.*?)\]|([^:]*)):(\d+:\d+)(.*)")


def record_in_place(pending: Record, deployed: Record | None, lines: Sequence[str]) -> Record | None:
    """`lines` are the `server.N` lines of a ZooKeeper server, or the `quorum` of a master. Without any, the record is unknown."""
    placed = dict(map(_option, lines))
    if not placed:
        return None
    if _voting(pending.options) == placed:
        return pending
    if deployed and _voting(deployed.options) == placed:
        return deployed
    known = _voting(pending.options)
    kept = {name: value for name, value in pending.options.items() if known.get(name) == placed.get(name)}
    return pending.with_service(options={**placed, **kept})


def _option(line: str) -> tuple[str, object]:
    if server := SERVER_LINE.match(line):
        name, ipv6, host, ports, rest = server.groups()
        return name, {"host": ipv6 or host, "ports": ports + (":observer" if ":observer" in rest else "")}
    name, _, value = line.partition("=")
    return name, value


def _voting(options: Mapping[str, object]) -> dict[str, object]:
    """The options that decide who votes, without the further addresses of servers."""
    servers = {name: each for name, each in options.items() if name.startswith("server.") and isinstance(each, dict)}
    quorum = {"quorum": options["quorum"]} if "quorum" in options else {}
    return {**quorum, **{name: {"host": each["host"], "ports": each["ports"]} for name, each in servers.items()}}
