"""What a run requires of its surroundings. There is an adapter for SSH, one for Ansible, and one for the simulation."""

import os
import secrets
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Literal, TypedDict

from ..base.options import Options
from ..facts.lock import Holder
from ..inputs.compiled_output import CompiledOutput
from ..inputs.types_generated import ActionEvent, EndEvent, ReviewEvent
from .connection import Connection


class Difference(TypedDict):
    before_header: str
    after_header: str
    before: str
    after: str


class DiffEvent(TypedDict):
    """The changes to a host's files. Only the playbook asks for them."""

    type: Literal["diff"]
    host: str
    differences: list[Difference]


type Event = ReviewEvent | DiffEvent | ActionEvent | EndEvent
"""The messages in an event still have their placeholders for advice, which each adapter renders with its own flags."""


class Adapter(ABC):
    """Only the simulation overrides the methods that aren't abstract."""

    def __init__(self, compiled: CompiledOutput) -> None:
        self.compiled = compiled
        self.holder = Holder.of_process(os.getpid(), secrets.token_hex())

    @abstractmethod
    def connect(self, host: str) -> Connection:
        """Must not contact the host, because the caller may have no command to send."""

    @abstractmethod
    def variables(self, host: str) -> Mapping[str, object]:
        """The operator's variables for a host, or with "" for the whole run. A ValueError stands for one that can't be evaluated."""

    @abstractmethod
    def read(self, path: str) -> bytes:
        """A file of the compiled output. Raises RolloutError."""

    @abstractmethod
    def is_interrupted(self) -> bool: ...

    @abstractmethod
    def emit(self, event: Event) -> None:
        """Several threads may call this at once."""

    def now(self) -> float:
        """Uses the wall clock. Unlike the monotonic clock, it advances while a laptop sleeps."""
        return time.time()

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def in_parallel(self, function: Callable[[str], object], hosts: Sequence[str], forks: int) -> None:
        with ThreadPoolExecutor(forks) as threads:
            list(threads.map(function, hosts))

    def variable(self, name: str, host: str = "") -> object:
        """None if it isn't set. Raises ValueError if it can't be evaluated."""
        value = self.variables(host).get(name)
        if isinstance(value, ValueError):
            raise value
        return value

    def options(self, host: str = "") -> Options:
        plan = self.compiled.plan
        return Options(partial(self.variable, host=host), lambda: plan.sync_seconds, self.variables(host).keys())
