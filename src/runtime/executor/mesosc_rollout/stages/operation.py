"""What a rollout, a restore and a maintenance each do in their own way. Each has a folder whose loop.py implements this."""

from collections.abc import Callable, Sequence
from typing import NamedTuple, Protocol

from ..cluster.cluster import Cluster
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..work.notes import Notes
from ..work.progress import Progress
from ..work.request import Request
from ..work.survey import Survey
from ..work.work import Work
from .release import Release


class Account(NamedTuple):
    """What an operation has done, or would do, for the summary."""

    lines: Sequence[str]
    next_step: str = ""
    repeated: Sequence[str] = ()
    """The lines that only repeat the review or the progress. The playbook keeps them, because its result has no progress."""


class Operation(Protocol):
    @property
    def work(self) -> Work: ...

    @property
    def compares_data(self) -> bool:
        """Whether a run that has finished its steps still fails if the servers' data has diverged."""
        ...

    def review(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> Account:
        """Runs the checks that change no host."""
        ...

    def perform(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> None:
        """Takes the steps, until the operator interrupts the run, or a failure raises `Halted`."""
        ...

    def close(self, host: Host, cluster: Cluster, progress: Progress, notes: Notes) -> Sequence[str]:
        """The last work on a host under the lock. Returns the arguments for the release."""
        ...

    def describe(self, cluster: Cluster, progress: Progress, notes: Notes, release: Release) -> Account: ...


type Adapt = Callable[[Cluster, Request, Survey], Operation]
"""Adapts the plan to the hosts as they are. It contacts no host, and raises RolloutError to refuse the run."""
