"""Helpers for messages."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TypeVar

Key = TypeVar("Key")
Item = TypeVar("Item")

START_AT_THE_TOP = "A run has to start at its first task. It skips completed steps by itself."


def with_names(message: str, names: Mapping[str, str]) -> str:
    """Replaces each address that stands alone, and so means a host. Flags, `HOST:PATH` and `HOST:PORT` keep theirs."""
    return re.sub(r"(?<!\S)\S+?(?=[.,:;?)]*(?!\S))", lambda word: names.get(word[0], word[0]), message)


def listed(names: Iterable[str]) -> str:
    """`a, b and c`, or `a, b, c and 7 others`."""
    shown = list(names)
    if len(shown) > 5:
        shown = [*shown[:3], f"{len(shown) - 3} others"]
    return " and ".join(filter(None, [", ".join(shown[:-1]), *shown[-1:]]))


def by_key(pairs: Iterable[tuple[Key, Item]]) -> dict[Key, list[Item]]:
    """Keeps the order. Hosts with the same text can then share a line."""
    groups: dict[Key, list[Item]] = {}
    for key, item in pairs:
        groups.setdefault(key, []).append(item)
    return groups
