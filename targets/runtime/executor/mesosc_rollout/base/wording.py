"""Helpers for messages."""

from __future__ import annotations

from collections.abc import Iterable

START_AT_THE_TOP = "A run has to start at its first task. It skips completed steps by itself."


def listed(names: Iterable[str]) -> str:
    """`a, b and c`, or `a, b, c and 7 others`."""
    shown = list(names)
    if len(shown) > 5:
        shown = [*shown[:3], f"{len(shown) - 3} others"]
    return " and ".join(filter(None, [", ".join(shown[:-1]), *shown[-1:]]))
