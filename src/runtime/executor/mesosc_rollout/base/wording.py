"""Helpers for messages."""

import re
from collections.abc import Callable, Iterable, Mapping


def with_names(message: str, names: Mapping[str, str]) -> str:
    """Replaces each address that is a word of its own with the host's name.

    Addresses in flags, `HOST:PATH` and `HOST:PORT` stay.
    """
    return re.sub(r"(?<!\S)\S+?(?=[.,:;?)]*(?!\S))", lambda word: names.get(word[0], word[0]), message)


def listed(names: Iterable[str]) -> str:
    """Formats names as `a, b and c`, or as `a, b, c and 7 others`."""
    shown = list(names)
    if len(shown) > 5:
        shown = [*shown[:3], f"{len(shown) - 3} others"]
    return " and ".join(filter(None, [", ".join(shown[:-1]), *shown[-1:]]))


def by_key[Key, Item](pairs: Iterable[tuple[Key, Item]]) -> dict[Key, list[Item]]:
    """Groups the items by key, and keeps their order. Messages use this to list all hosts with the same text in one line."""
    groups: dict[Key, list[Item]] = {}
    for key, item in pairs:
        groups.setdefault(key, []).append(item)
    return groups


def with_strings(value: object, change: Callable[[str, str], str], key: str = "") -> object:
    """Changes each string in a JSON value. `change` gets the string, and the key of the nearest object around it."""
    if isinstance(value, str):
        return change(value, key)
    if isinstance(value, dict):
        return {key: with_strings(each, change, key) for key, each in value.items()}
    return [with_strings(each, change, key) for each in value] if isinstance(value, list) else value
