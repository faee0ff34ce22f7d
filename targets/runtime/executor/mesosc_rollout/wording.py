"""Helpers for messages."""

from __future__ import annotations

from collections.abc import Iterable

COMPILE_AGAIN = "The state file is up to date: compile the cluster file again, and read `mesosc plan`."
START_AT_THE_TOP = "This playbook has to run from its first task. It skips completed steps by itself."


def listed(names: Iterable[str]) -> str:
    """`a, b and c`, or `a, b, c and 7 others`."""
    shown = list(names)
    if len(shown) > 5:
        shown = [*shown[:3], f"{len(shown) - 3} others"]
    return " and ".join(filter(None, [", ".join(shown[:-1]), *shown[-1:]]))
