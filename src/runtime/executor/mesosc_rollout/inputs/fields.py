"""Validates the fields of stored records, like src/compiler/record/fields.ts. readers_generated.py combines these functions."""

import re
from collections.abc import Callable, Mapping, Sequence

type Read = Callable[[object, str], None]
"""Takes a value and the name of its field. Raises ValueError, whose message never contains the value."""

MISSING = object()


def _malformed(value: object, field: str, expected: str) -> ValueError:
    return ValueError(f"`{field}` is missing" if value is MISSING else f"`{field}` must be {expected}")


def _scalar(expected: str, is_valid: Callable[[object], object]) -> Read:
    def read(value: object, field: str) -> None:
        if not is_valid(value):
            raise _malformed(value, field, expected)

    return read


read_string = _scalar("a string", lambda value: isinstance(value, str))
required_string = _scalar("a non-empty string", lambda value: isinstance(value, str) and value)
read_date = _scalar('a date such as "2026-12-21"', lambda value: re.fullmatch(r"\d{4}-\d\d-\d\d", str(value), re.ASCII))
read_integer = _scalar("an integer", lambda value: type(value) is int)
read_positive = _scalar("a positive integer", lambda value: type(value) is int and value > 0)
read_boolean = _scalar("true or false", lambda value: isinstance(value, bool))

_ACCEPT_ANY_STRING: set[Read] = {read_string}
"""Most values are plain strings. Not calling these readers for them speeds up large files."""


def one_of(*words: str) -> Read:
    return _scalar(f"one of {', '.join(words)}", lambda value: value in words)


def list_of(read_item: Read) -> Read:
    def read(value: object, field: str) -> None:
        if not isinstance(value, list):
            raise _malformed(value, field, "a list")
        for index, item in enumerate(value):
            read_item(item, f"{field}[{index}]")

    return read


def map_of(read_item: Read) -> Read:
    skips_strings = read_item in _ACCEPT_ANY_STRING

    def read(value: object, field: str) -> None:
        if not isinstance(value, dict):
            raise _malformed(value, field, "an object")
        for key, item in value.items():
            if not (skips_strings and type(item) is str):
                read_item(item, f"{field}.{key}")

    return read


def object_of(readers: Mapping[str, Read], required: Sequence[str]) -> Read:
    """Ignores unknown fields."""
    fields = [(key, each, key in required, each in _ACCEPT_ANY_STRING) for key, each in readers.items()]

    def read(value: object, field: str) -> None:
        if not isinstance(value, dict):
            raise _malformed(value, field, "an object")
        for key, read_field, is_required, skips_strings in fields:
            if key in value:
                if not (skips_strings and type(value[key]) is str):
                    read_field(value[key], f"{field}.{key}" if field else key)
            elif is_required:
                read_field(MISSING, f"{field}.{key}" if field else key)

    return read


def string_or(readers: Mapping[str, Read]) -> Read:
    """Accepts a string, or a value for one of the readers.

    The reader `list` reads a list, and any other reads an object with its key.
    """
    keys = [key for key in readers if key != "list"]
    names = " or ".join(f"`{key}`" for key in keys)
    expected = f"a string, {'a list, ' if 'list' in readers else ''}or an object with {names}"

    def read(value: object, field: str) -> None:
        if isinstance(value, str):
            return None
        if isinstance(value, dict):
            for key in keys:
                if key in value:
                    return readers[key](value, field)
        elif isinstance(value, list) and "list" in readers:
            return readers["list"](value, field)
        raise _malformed(value, field, expected)

    _ACCEPT_ANY_STRING.add(read)
    return read


read_secret = object_of({"secret": required_string}, required=["secret"])
