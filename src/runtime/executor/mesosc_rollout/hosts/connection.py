"""What the executor requires of a connection to a host. Each adapter provides one, and so does the failure simulation."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from shlex import join, quote
from typing import Literal, Protocol

from ..inputs.plan import Step
from ..inputs.scripts import ANY_SERVICE, Read, split_service_script

UNHEALTHY = 3
"""The exit status of a command whose service has started, but isn't healthy."""
REPEATABLE = ("preflight", "probe", "test_connections", "roster", "fetch_page", "intend", "release")
"""The commands that do no harm if they run twice or late.

They either only read, or do nothing once the run has released its lock.
"""


@dataclass(frozen=True)
class Command:
    """A call of one of the compiled scripts. host/rollout/commands.sh lists the commands and their variables."""

    script: str
    """The path of the script, relative to the output directory."""
    words: tuple[str, ...]
    variables: Mapping[str, str] = frozendict()
    seconds: float = 60
    """The deadline."""
    input: bytes = b""
    has_secret_output: bool = False
    upload: str = ""
    """A file on the controller that is too large to send as input.

    The path of its temporary copy becomes the command's last argument.
    """
    shared_input: str = ""
    """A compiled script that precedes `input`."""

    def with_variables(self, **variables: str) -> Command:
        return replace(self, variables={**self.variables, **variables})


@dataclass(frozen=True)
class Reply:
    status: int
    lines: tuple[str, ...]
    """Standard output, and then standard error."""


type Phase = Literal["survey", "preparation", "bundles", "step", "check", "recovery", "restore", "undo", "release"]


@dataclass(frozen=True)
class Label:
    """The place of a command in its run. It affects nothing on the host."""

    phase: Phase
    position: int = 0
    """The index of the step, in the rollout or in the restore."""
    step: Step | None = None
    """The step of a rollout or a maintenance that the command takes, or that a health check follows."""
    turn: tuple[str, ...] = ()
    """The hosts that take the step together."""

    @property
    def step_index(self) -> int | None:
        """The step of a rollout or a maintenance that fails if the command does."""
        return self.position if self.step else None

    def __str__(self) -> str:
        """For example, "step: restart of zookeeper on z1"."""
        step = f": {self.step.action} of {self.step.service or 'leftovers'}" if self.step else ""
        return f"{self.phase}{step} on {', '.join(self.turn)}" if self.turn else self.phase + step


class Connection(Protocol):
    """The methods raise UnreachableError."""

    def run(self, command: Command, label: Label) -> Reply: ...

    def shell(self, line: str, seconds: float, label: Label) -> Reply:
        """Runs a command that the operator wrote."""
        ...


def shell_input(command: Command, read: Read) -> list[bytes | str]:
    """The input for `bash -s`: a loader, the script, and the script's own input. None of it appears on a command line.

    A part that is a string is the path of a compiled file that is the same for all hosts.
    """
    facts, archive = split_service_script(read, command.script)
    loader = _loader(command, len(facts) + len(read(ANY_SERVICE)) + len(archive))
    parts: list[bytes | str] = [loader + facts, ANY_SERVICE, archive, command.shared_input, command.input]
    return [part for part in parts if part]


def _loader(command: Command, size: int) -> bytes:
    """Shell code that runs the next `size` bytes of its input as the command's script, unless a lost connection has cut them off.

    The script reads its archive from its own file. That file is kept in memory, because it has secrets, and the disk
    may be full. The script's temporary files are kept in memory too: before bash 5.1, each here-string is a temporary
    file, and a health check would misread its answer if that file couldn't be written.
    """
    variables = " ".join(f"{name}={quote(value)}" for name, value in command.variables.items())
    return f"""{{
  trap '' HUP
  file=$(mktemp -p /dev/shm 2>/dev/null || mktemp) || exit
  trap 'rm -f "$file"' EXIT
  head -c {size} >"$file" && [ "$(stat -c %s "$file")" = {size} ] || exit
  TMPDIR=${{file%/*}} {variables} bash "$file" {_joined(command.words)}
  exit
}}
""".encode()


@lru_cache(maxsize=4)
def _joined(words: tuple[str, ...]) -> str:
    """Quotes the arguments. The result is cached, because `intend` and `release` send the list of all hosts to every host."""
    return join(words)
