"""How far a run has come. The loop of its operation records each result here.

If step 0 restarts z1, z2 and z3, and z1 has finished, `done(0)` has an entry for z1, and `remaining(0)` is `["z2", "z3"]`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..cluster.reachability import ConnectionTests
from ..decisions.bundles import BundleChange
from ..facts.probe_result import ProbeResult
from ..hosts.failures import ROLLBACK, Failures
from ..inputs.history_entry import HistoryEntry
from ..inputs.plan import Step
from .request import Selection
from .work import Work


@dataclass(frozen=True)
class Done:
    """A host has taken a step."""

    time: float
    turn: str
    """The turn in which the host took the step. A turn is named after the first host of its batch."""
    probe_result: ProbeResult | None = None
    """The state of the service afterwards, if the step started it."""
    can_roll_back: bool = False
    began: float = 0
    """When the service was stopped."""


@dataclass(frozen=True)
class Probe:
    """A probe by the gate."""

    turn: str
    host: str
    probe_result: ProbeResult


@dataclass
class MesosProgress:
    """What the checks of a Mesos cluster carry over from one turn to the next."""

    restarted_at: int = 0
    """The leading master's clock before the latest batch of agents restarted. Earlier registrations don't count."""
    unverified_election: float = 0
    """When the run took a leader of ZooKeeper down, by the controller's clock. It is 0 once Chronos has been checked."""
    dead_agents: dict[str, float] = field(default_factory=dict)
    """When the host of an agent didn't answer a master, by the agent's ID."""
    evictions: tuple[int, str] | None = None
    """The version and the JSON of the record of drained tasks, if this run has changed it."""
    stored_evictions: dict[str, int] = field(default_factory=dict)
    """The version of that record which this run has written, by host."""
    has_relocated: bool = False
    """Whether the tasks of one drain have been replaced."""


class Progress:
    """The hosts of a batch add their results at the same time, each in its own thread."""

    def __init__(self, work: Work, failures: Failures | None = None, began: float = 0) -> None:
        self.work, self.began = work, began
        self.failures = Failures() if failures is None else failures
        self.deployment: HistoryEntry | None = None
        """The run's entry for the hosts' history, once its steps are approved."""
        self.is_interrupted = False
        self.is_unrecorded = False
        """Whether a host may have changed in a way that `done` doesn't show, as by an installation."""
        self.updated_bundles: set[str] = set()
        """The keys of the finished changes."""
        self.rolled_back: dict[str, int] = {}
        """The index of the failed step, for each host that was healthy before the step and has been rolled back."""
        self.probes: dict[int, list[Probe]] = {}
        """The gate's probes for each step, in the order in which they ran."""
        self.connections: dict[int, dict[str, ConnectionTests]] = {}
        """For each step of the masters, the latest tests from each host."""
        self.mesos = MesosProgress()
        self._done: dict[int, dict[str, Done]] = {}

    @property
    def steps(self) -> Sequence[Step]:
        return self.work.steps

    @property
    def selection(self) -> Selection:
        return self.work.selection

    @property
    def may_have_changed(self) -> bool:
        """Whether `done` may be incomplete."""
        return self.is_unrecorded or self.failures.has_lost_connection

    def step(self, index: int) -> Step:
        return self._rollback() if index == ROLLBACK else self.steps[index]

    def add(self, index: int, host: str, done: Done) -> None:
        self._done.setdefault(index, {})[host] = done

    def done(self, index: int) -> Mapping[str, Done]:
        """The hosts that have taken a step, sorted by name."""
        return dict(sorted(self._done.get(index, {}).copy().items()))

    def has_taken(self, index: int, host: str) -> bool:
        return host in self._done.get(index, ())

    def remaining(self, index: int) -> list[str]:
        return [host for host in self.step(index).hosts if not self.has_taken(index, host)]

    def in_effect(self, index: int) -> list[str]:
        """The hosts that have taken a step, and weren't rolled back."""
        rolled_back = self.done(ROLLBACK) if index == self.failures.unhealthy_step else {}
        return [host for host in self.done(index) if host not in rolled_back]

    def remaining_bundles(self) -> list[BundleChange]:
        return [change for change in self.work.bundles if change.key not in self.updated_bundles]

    def finished_bundles(self) -> list[BundleChange]:
        return [change for change in self.work.bundles if change.key in self.updated_bundles]

    @property
    def unopened_hosts(self) -> list[str]:
        """The hosts whose firewall may still drop connections that the steps need."""
        return [change.host for change in self.remaining_bundles() if change.blocks_steps]

    @property
    def has_work_left(self) -> bool:
        return any(self.remaining(index) for index in range(len(self.steps))) or bool(self.remaining_bundles())

    def _rollback(self) -> Step:
        """The step that rolls back the hosts that the failed step has changed, the unhealthy ones first.

        Only a rolling restart can be rolled back safely. Healthy agents keep the change, because one failure is weak
        evidence about the others. If z1 and then z2 were restarted, and z2 is unhealthy, the hosts are `("z2", "z1")`.
        """
        index = self.failures.unhealthy_step
        if index is None or not _is_reversible(self.step(index)):
            return Step("rollback")
        step = self.step(index)
        group = self.selection.plan.group(step.group)
        unhealthy = {host for each in self.failures.all if each.step == index for host in each.error.unhealthy}
        changed = {host: done.time for host, done in self.done(index).items() if done.can_roll_back}
        hosts = [host for host in changed if host in unhealthy or not group.is_batched]
        return replace(
            step,
            action="rollback",
            text=f"{step.service}: roll back",
            hosts=tuple(sorted(hosts, key=lambda host: (host not in unhealthy, -changed[host]))),
            # The instances of a framework have no quorum to lose, so they are rolled back even if all of them are down.
            needs_count=step.needs_count if group.voters else 0,
            resync=(),
            may_install=False,
            clients="",
        )


def _is_reversible(step: Step) -> bool:
    """Whether the step restarts one host or batch at a time, with the same members and the same software."""
    has_other_members = step.changes_membership or step.keeps_leader
    return step.kind.restarts_in_place and step.wait == "each" and not has_other_members and not step.installs
