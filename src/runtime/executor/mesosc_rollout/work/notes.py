"""What the summary has to mention beyond the steps themselves. Actions add to it as they go, so that a failure loses no note."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from ..base.errors import UnreachableError
from ..base.passwords import mask_passwords
from ..facts.facts import Backup, parse_backups
from ..facts.probe_result import words_after
from ..hosts.host import Host
from ..inputs.types_generated import LoggedErrors


@dataclass
class Notes:
    warnings: dict[str, str] = field(default_factory=dict)
    """By a key that orders them. A repeated check replaces its earlier warning."""
    logged_errors: LoggedErrors | None = None
    """The logged errors of the first member that failed. The members of a group usually fail for the same reason."""
    backups: dict[tuple[str, str], Backup] = field(default_factory=dict)
    """The backups that the run has taken, by host and service."""
    replaced: dict[tuple[str, str], tuple[str, ...]] = field(default_factory=dict)
    """The overwritten files that mesosc didn't write, by host and service."""
    kept_data: list[tuple[str, str]] = field(default_factory=list)
    """A host, and a sentence on the abandoned data that stays there."""
    installed: dict[str, str] = field(default_factory=dict)
    """The names of the added software, by host."""
    enabled: list[tuple[str, str]] = field(default_factory=list)
    """The hosts and services that now start at boot."""
    stopped_for_resync: dict[str, int] = field(default_factory=dict)
    """The index of the step, by host."""
    is_unready: bool = False
    """Whether preflight has failed after an installation. The summary lists the findings of all hosts at once."""
    state_file_error: str = ""

    def warn(self, text: str, key: str) -> None:
        self.warnings[key] = text

    def read_errors(self, host: Host, service: str) -> None:
        """Adds the first errors that a service has logged since this run restarted it."""
        with suppress(UnreachableError):
            self.take_logged(host.name, service, host.call(service, "errors_since_change").lines)

    def take_logged(self, host: str, service: str, lines: Sequence[str]) -> list[str]:
        """Adds the logged errors in a command's output, and returns the messages for the operator.

        For `["logged boom", "report zookeeper log journalctl", "failed"]`, it adds "boom" with the command that shows the log,
        and returns `["failed"]`.
        """
        for command in words_after(f"report {service} log", lines) if self.logged_errors is None else ():
            logged = [mask_passwords(line) for line in words_after("logged", lines)]
            self.logged_errors = LoggedErrors(host=host, service=service, lines=logged, command=command)
        return [
            mask_passwords(line) for line in lines if line and not line.startswith(("logged ", "report ", "backup "))
        ]

    def take_replaced(self, host: str, subject: str, lines: Sequence[str]) -> list[str]:
        """Adds the paths of the lines `replaced PATH` in a command's output, and returns the other lines."""
        if paths := words_after("replaced", lines):
            self.replaced[host, subject] = tuple(paths)
        return [line for line in lines if not line.startswith("replaced ")]

    def add_backups(self, host: str, lines: Sequence[str]) -> list[Backup]:
        """Adds and returns the backups in a command's output."""
        backups = parse_backups(host, lines)
        self.backups.update({(each.host, each.service): each for each in backups})
        return backups
