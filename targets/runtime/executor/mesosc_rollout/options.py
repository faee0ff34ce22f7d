"""The playbook's variables."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TypeVar

from .errors import RolloutError

Value = TypeVar("Value")

UNPREFIXED = ("adopt", "gone", "install", "pause", "restart", "tries", "unchecked", "unlock", "unsafe")
"""These also work without the prefix `mesosc_`. Other playbooks use such names too, so a value of a different type is ignored."""


class Options:
    """`variable` returns None for a variable that isn't set, and raises ValueError for one that can't be evaluated."""

    def __init__(self, variable: Callable[[str], object]) -> None:
        self._variable = variable

    def names(self, name: str) -> tuple[str, ...]:
        """For adopt, clients_updated, down, full_restart, gone, ignore_preflight, restart, resync, skip_backup and unchecked."""
        return self._read(name, (), _names, "names separated by commas, or a list", _split)

    def flag(self, name: str) -> bool:
        """For replace_secrets, unlock and unsafe."""
        return self._read(name, False, _flag, "true or false")

    @property
    def timeout(self) -> int:
        """How many seconds a service has to become healthy."""
        return self._read("tries", 300, _count, "a number of seconds")

    @property
    def drain_timeout(self) -> int:
        """How many seconds the tasks of a drained agent have to exit."""
        return self._read("drain_timeout", 600, _count, "a number of seconds")

    @property
    def drain_batch(self) -> int:
        """How many agents are drained at the same time; 0 if that depends on the size of their group."""
        return self._read("drain_batch", 0, _count, "a number of agents")

    @property
    def pause(self) -> int:
        return self._read("pause", 0, _count, "a number of seconds")

    def install_command(self, service: str) -> str:
        nothing: dict[str, str] = {}
        return self._read("install", nothing, _commands, "a command for each service").get(service, "")

    def _read(
        self,
        name: str,
        default: Value,
        parse: Callable[[object], Value],
        expected: str,
        parse_unprefixed: Callable[[object], Value] | None = None,
    ) -> Value:
        try:
            value = self._variable(f"mesosc_{name}")
            if value is not None:
                return parse(value)
        except ValueError as error:
            raise RolloutError(f"The variable mesosc_{name} must be {expected}: {error}.") from error
        try:
            value = self._variable(name) if name in UNPREFIXED else None
            return default if value is None else (parse_unprefixed or parse)(value)
        except ValueError:
            return default


def _split(value: object) -> tuple[str, ...]:
    if not isinstance(value, str):
        raise ValueError(f"found {value}")
    return tuple(filter(None, (name.strip() for name in value.split(","))))


def _names(value: object) -> tuple[str, ...]:
    return tuple(name for each in value for name in _split(each)) if isinstance(value, list) else _split(value)


def _flag(value: object) -> bool:
    word = str(value).lower()
    if word in ("true", "yes", "on", "y", "t", "1"):
        return True
    if word in ("false", "no", "off", "n", "f", "0", ""):
        return False
    raise ValueError(f"found {value}")


def _count(value: object) -> int:
    if not str(value).isdecimal():
        raise ValueError(f"found {value}")
    return int(str(value))


def _commands(value: object) -> dict[str, str]:
    if not isinstance(value, Mapping):
        raise ValueError(f"found {value}")
    return {str(service): str(command) for service, command in value.items() if isinstance(command, str)}
