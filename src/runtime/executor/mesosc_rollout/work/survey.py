"""What a run has found before it determines its steps, beyond the facts of each host, which are in the `Cluster`."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ..facts.facts import Facts
from ..facts.lock import Holder
from ..facts.master_state import MasterState
from ..inputs.history_entry import HistoryEntry
from .request import Selection


class CheckoutState(NamedTuple):
    """How this checkout relates to the hosts' latest deployment."""

    own: HistoryEntry = HistoryEntry()
    """The deployment of this run."""
    latest: HistoryEntry | None = None
    seen: str = ""
    """The goal of the latest deployment that the checkout is known to include."""
    lacking: tuple[HistoryEntry, ...] = ()
    """The deployments that the checkout isn't known to include."""
    reverts: str = ""
    """The refusal of a rollout that would revert a change. A restore or a maintenance continues with a stale checkout."""
    warnings: tuple[str, ...] = ()
    stale: str = ""
    """Empty unless the checkout is stale. The command prints it before any other message, as their likely cause."""
    resumed: HistoryEntry | None = None
    """`latest`, if it deployed the same configuration as this run."""


@dataclass(frozen=True)
class Survey:
    selection: Selection
    holder: Holder
    """The run's identity in the lock."""
    began: float
    time: float
    """When the steps are determined."""
    locked: frozenset[str] = frozenset()
    """The hosts that have answered the request for the lock, even if they became unreachable right afterward."""
    successors: Mapping[str, Facts] = frozendict()
    """The facts of the hosts to which the cluster may have moved (moved_cluster.py)."""
    hosts_in_use: frozenset[str] | None = None
    """The unreachable hosts whose agent or framework is still registered; None if that is unknown (mesos/skipped.py)."""
    running_tasks: Sequence[MasterState] | None = None
    """The master state with the running tasks. Empty if the masters didn't report them, and None if they weren't queried."""
    checkout: CheckoutState = field(default_factory=CheckoutState)
