"""What the executor requires of a connection to a host. Ansible provides one, and so does the failure simulation."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Protocol


@dataclass(frozen=True)
class Command:
    """A call of one of the project's scripts. tasks/commands.sh lists the commands and their variables."""

    script: str
    """Relative to the project."""
    words: tuple[str, ...]
    variables: Mapping[str, str] = field(default_factory=dict)
    seconds: float = 60
    """The deadline."""
    input: bytes = b""
    has_secret_output: bool = False
    upload: str = ""
    """A file on the controller that is too large to be input. The path of a temporary copy becomes the last word."""


@dataclass(frozen=True)
class Reply:
    status: int
    lines: tuple[str, ...]
    """Standard output, and then standard error."""


class Connection(Protocol):
    """The methods raise UnreachableError."""

    def run(self, command: Command) -> Reply: ...

    def shell(self, line: str, seconds: float) -> Reply:
        """Runs a command that the operator wrote."""
        ...
