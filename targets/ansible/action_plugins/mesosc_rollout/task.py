"""What a task of the playbook can use."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Dict, List, NamedTuple, Protocol

from .notes import Notes

# What Ansible shows and counts: `changed`, `skipped`, `failed`, `msg` and `diff`.
Result = Dict[str, Any]
SKIPPED: Result = {"skipped": True}


class Failure(Exception):
    """Ends a task with a message."""


class Ran(NamedTuple):
    status: int
    output: str
    errors: str

    @property
    def lines(self) -> List[str]:
        """Those of the output and of the errors, which a terminal mixes."""
        return [*self.output.splitlines(), *self.errors.splitlines()]

    @property
    def answer(self) -> str:
        """A shell can print lines of its own before it."""
        return self.output.strip().rpartition("\n")[2]

    def checked(self) -> Ran:
        if self.status != 0:
            raise Failure("\n".join(self.lines) or f"The command ended with status {self.status}.")
        return self


class Ansible(Protocol):
    """What tasks need of Ansible. Commands run on the node of the task, which needs no Python for them."""

    def variable(self, name: str, default: Any = "") -> Any: ...

    def switch(self, name: str) -> bool: ...

    def read(self, path: str) -> bytes: ...

    def command(self, line: str) -> Ran: ...

    def script(self, text: bytes, words: List[str], variables: Dict[str, Any]) -> Ran: ...


@dataclass(frozen=True)
class Task:
    ansible: Ansible
    notes: Notes
    # The directory of the playbook.
    project: str
    node: str
    arguments: Dict[str, Any]
    # With --check.
    is_dry: bool

    def text(self, path: str) -> str:
        return self.ansible.read(f"{self.project}/{path}").decode()

    def run(self, path: str, *words: str, **variables: Any) -> Ran:
        """Brings a script of the project to the node, and runs it there. It can have secrets."""
        return self.ansible.script(self.ansible.read(f"{self.project}/{path}"), list(words), variables)

    def service(self, name: str, *words: str, **variables: Any) -> Ran:
        """Runs a command of the node's program for a service. `commands.sh` lists them."""
        return self.run(f"{self.node}/.services/{name}.sh", *words, **variables)
