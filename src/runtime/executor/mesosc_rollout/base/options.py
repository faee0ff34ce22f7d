"""The variables with which the operator controls a run."""

from collections.abc import Callable, Collection, Mapping
from difflib import get_close_matches
from typing import Literal, NamedTuple

from .errors import RolloutError

PREFIX = "mesosc_"
UNKNOWN = "unknown"
"""The value of `mesosc_gone` that stands for all servers that no record lists."""


class Variable(NamedTuple):
    kind: Literal["names", "flag", "count", "commands", "internal"]
    question: str = ""
    """The question to ask when a refusal suggests the variable. `{}` stands for the value."""
    default: int = 0
    unit: str = "seconds"
    overrides: bool = False
    """Whether it overrides a check. Advice then prefers removing the cause of the refusal."""


VARIABLES = {
    "adopt": Variable("names", "Take over {} from the other cluster?", overrides=True),
    "allow_downtime": Variable("internal", "Accept the downtime?"),
    "clients_updated": Variable("names", "Are these clients updated: {}?"),
    "confirm": Variable("internal", "Abandon the data of {}?"),
    "confirm_restore": Variable("internal"),
    "down": Variable("names", "Continue without {}, which must be powered off or disconnected?"),
    "drain_batch": Variable("count", unit="agents"),
    "drain_timeout": Variable("count", default=600),
    "full_restart": Variable("names", "Restart all members of {} at once, with downtime?"),
    "gone": Variable("names", "Are these hosts or addresses permanently gone, with any data that is still there: {}?"),
    "ignore_lost_tasks": Variable(
        "flag", "Drain the other agents, even if their tasks aren't replaced?", overrides=True
    ),
    "ignore_preflight": Variable("names", "Continue despite {}?", overrides=True),
    "install": Variable("commands"),
    "inventory": Variable("internal"),
    "keep_drift": Variable("flag", "Overwrite these manual edits?", overrides=True),
    "pause": Variable("count"),
    "reboot_timeout": Variable("count", default=600),
    "replace_secrets": Variable("flag", "Replace the hosts' secrets with yours?", overrides=True),
    "restart": Variable("names"),
    "restore_again": Variable("count", "Restore the backup again, and lose the writes since the last restore?"),
    "resync": Variable("names", "Copy the data to {} from the other members?"),
    "revert": Variable("flag", "Revert that change?", overrides=True),
    "run_timeout": Variable("count", default=3600),
    "skip_backup": Variable("names", "Continue without a backup ({})?", overrides=True),
    "start_empty": Variable("names"),
    "tries": Variable("count", default=300),
    "unchecked": Variable("names", "Change {} without health checks?", overrides=True),
    "unlock": Variable("flag", "Take over the lock?", overrides=True),
    "unsafe": Variable("flag", "Continue anyway, at the risk of downtime, lost tasks or lost data?", overrides=True),
}
PUBLIC = tuple(name for name, variable in VARIABLES.items() if variable.kind != "internal")


def nearest(name: str) -> str | None:
    return next(iter(get_close_matches(name.lower(), PUBLIC, 1, 0.7)), None)


def check_names(variables: Collection[str]) -> list[str]:
    """Warns about misspelled variables. An unknown name that resembles none of mesosc's may be the user's own variable."""
    warnings = []
    for variable in variables:
        name = variable.removeprefix(PREFIX)
        known = nearest(name) if variable.startswith(PREFIX) and name not in VARIABLES else None
        if known is not None and PREFIX + known not in variables:
            warnings.append(f"{variable} is not a variable of mesosc. Did you mean [[variable {known}]]?")
    return warnings


class Options:
    """Reads the operator's variables.

    `variable` returns None if one isn't set, and raises ValueError if it can't be evaluated. `sync_seconds` returns the longest
    time that an ensemble allows for copying its data. `given` has the names of all variables that are set.
    """

    def __init__(
        self,
        variable: Callable[[str], object],
        sync_seconds: Callable[[], int] = lambda: 0,
        given: Collection[str] = (),
    ) -> None:
        self._variable, self._sync_seconds, self.given = variable, sync_seconds, given

    def assuming(self, values: Mapping[str, str]) -> Options:
        """The same options with further variables, whose names have no prefix."""
        added = {PREFIX + name: value for name, value in values.items()}
        return Options(lambda name: added.get(name) or self._variable(name), self._sync_seconds, self.given)

    def text(self, name: str) -> str:
        return self._read(name, "", str, "a text")

    def names(self, name: str) -> tuple[str, ...]:
        return self._read(name, (), _names, "names separated by commas, or a list")

    def flag(self, name: str) -> bool:
        return self._read(name, False, _flag, "true or false")

    def count(self, name: str) -> int:
        return self._read(name, VARIABLES[name].default, _count, f"a number of {VARIABLES[name].unit}")

    @property
    def timeout(self) -> int:
        """How many seconds a service has to become healthy.

        A ZooKeeper server loads its data, waits while a new leader saves its own, and then copies that. By default, each of the
        three may take as long as a sync.
        """
        default = max(VARIABLES["tries"].default, 3 * self._sync_seconds())
        return self._read("tries", default, _count, "a number of seconds")

    def install_command(self, service: str) -> str:
        nothing: dict[str, str] = {}
        return self._read("install", nothing, _commands, "a command for each service").get(service, "")

    def _read[Value](self, name: str, default: Value, parse: Callable[[object], Value], expected: str) -> Value:
        try:
            value = self._variable(PREFIX + name)
            return default if value is None else parse(value)
        except ValueError as error:
            raise RolloutError(f"The variable [[variable {name}]] must be {expected}: {error}.") from error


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
