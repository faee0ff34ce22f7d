"""Waits at a checkpoint until Mesos is healthy: a master leads, and the agents and frameworks are registered with it.

A standby is healthy whether or not it could lead, so only the leader's view validates new settings. The masters poll that view in
parallel, while the hosts that the step has changed watch their own processes. The first finding ends the wait for all of them.

A checkpoint is the health check between two steps, and `index` is that of the next step. goal.py defines what the leader has to
list. Each host of the checkpoint runs `Watch.wait` in its own task. Tasks start in order, masters first, but only a limited
number (the forks) run at once, so a host may begin after others have finished.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from ..base.store import Table
from ..cluster.cluster import ProbeResults
from ..facts.master_state import MasterState, NoMasterState
from ..facts.probe_result import ProbeResult
from ..run import schedule
from ..run.run import Run
from ..run.task import Task
from .goal import FAILOVER_SECONDS, Goal, Shortfall, warn_of_uncounted_agents, without_failed_agents
from .reelection import warn_of_stalled_frameworks

STALL_SECONDS = 10
"""An elected master that takes this long to recover the registry has probably lost a request; see `Watch._has_stalled`."""


@dataclass(frozen=True)
class Verdict:
    problems: list[str] = field(default_factory=list)
    is_known: bool = True
    """False if this master couldn't determine the result. Another master still may."""
    has_exit: bool = False
    """A service that the step has changed has exited."""
    shortfall: Shortfall = "other"
    """What is missing if there are problems: only services of unknown health ("doubtful"), only "agents", or anything else."""


def watchers(run: Run) -> list[str]:
    """The masters that may answer."""
    masters = run.plan.masters
    if masters.service in run.options.names("unchecked"):
        return []
    joining = schedule.joining_hosts(run, masters.name) if run.plan.has_state_file else frozenset()
    return [host for host in masters.members if host in run.cluster.reached and host not in joining]


def stalled_masters(run: Run, index: int) -> Table[bool]:
    """The masters whose exit doesn't fail a checkpoint.

    This table is separate from `Watch`, because it is read after the goal is reached.
    """
    return Table(run.store, f"stalled{index}")


class Watch:
    """The wait at one checkpoint. `changed` has the probe of each service that the step has restarted, by host and service."""

    def __init__(self, run: Run, index: int, goal: Goal, changed: Mapping[tuple[str, str], ProbeResult]) -> None:
        self.run, self.goal, self.changed = run, goal, changed
        self.verdicts: Table[Verdict] = Table(run.store, f"verdicts{index}")
        self.start: Table[float] = Table(run.store, f"watch{index}")
        self.unready_since: Table[float | None] = Table(run.store, f"unready{index}")
        self.stalled = stalled_masters(run, index)

    @property
    def verdict(self) -> Verdict:
        """The most significant of the hosts' verdicts. An exited service counts most, and an unknown result counts least."""
        silence = Verdict(["No master could be queried."] if self.goal.requires_leader else [], is_known=False)
        verdicts = self.verdicts.all().values()
        return max(verdicts, key=lambda each: (each.has_exit, each.is_known, not each.problems), default=silence)

    def wait(self, task: Task, polling: list[str]) -> None:
        """Waits for a verdict.

        `polling` lists the masters that poll the master state. A master whose task only starts after this one has ended must not be
        listed, because this host would wait for it in vain.
        """
        if not polling:
            return
        is_polling = task.host.name in polling
        # The first task sets the deadline for all, so that hosts that run one after another don't each get the whole time.
        now = self.run.controller.now
        if self.start.get() is None:
            self.start.put(now())
        deadline = (self.start.get() or 0) + self.goal.timeout
        # The other hosts keep watching during a master's last poll, which follows the deadline and can include the stable period.
        for _ in self.run.polls(deadline - now() + self.goal.stable_seconds + FAILOVER_SECONDS):
            if self.verdict.is_known or (not is_polling and set(polling) <= set(self.verdicts.names())):
                return
            verdict = self._find_exit(task)
            if verdict is None and is_polling:
                verdict = self._poll(task, is_overdue=now() >= deadline)
            if verdict is not None:
                self.verdicts.put(verdict, task.host.name)
                return

    def _find_exit(self, task: Task) -> Verdict | None:
        for (host, service), then in self.changed.items():
            if host != task.host.name or self.stalled.get(host):
                continue
            probe = task.host.probe(service)
            if not probe.has_exited_since(then):
                self._track_readiness(host, probe)
            elif self._has_stalled(host, probe):
                self.stalled.put(True, host)
            else:
                # The log is read now, because the checkpoint's own probe may find the service running again before its
                # next crash, and skip the log.
                task.host.note_errors(service)
                return Verdict([f"{service} on {host} has exited since its restart."], has_exit=True)
        return None

    def _track_readiness(self, host: str, probe: ProbeResult) -> None:
        if probe.is_serving:
            self.unready_since.put(None, host)
        elif probe.status == "starting" and self.unready_since.get(host) is None:
            self.unready_since.put(probe.time, host)

    def _has_stalled(self, host: str, probe: ProbeResult) -> bool:
        """Whether a master has exited because of a race in Mesos, so that the next leader can validate the settings.

        When the old leader's session expires, the masters reconnect to each other. That can drop the new leader's first read
        or write, which it never repeats, so it aborts after 60 or 20 seconds by default. TLS handshakes make this likely, even in
        consecutive elections (seen with 1.11.0).
        """
        masters, since = self.run.plan.masters, self.unready_since.get(host)
        # A leader that still has the old settings would validate nothing.
        are_all_changed = all((each, masters.service) in self.changed for each in masters.members)
        has_successor = are_all_changed and len(self.stalled.names()) + 1 < len(masters.members)
        return has_successor and since is not None and probe.time - since >= STALL_SECONDS

    def _poll(self, task: Task, *, is_overdue: bool) -> Verdict | None:
        first = task.host.master_state("agents", "frameworks")
        if isinstance(first, NoMasterState):
            return self._without_master_state(first, is_overdue)
        goal = without_failed_agents(task, self.goal, first)
        problems = goal.problems(first) or stays(task, goal, first)
        return Verdict(problems, shortfall=goal.shortfall(first)) if is_overdue or not problems else None

    def _without_master_state(self, absence: NoMasterState, is_overdue: bool) -> Verdict | None:
        """The verdict if a master has returned no master state; None to ask it again."""
        goal = self.goal
        # A master that refuses the request or can't be reached (`is_lasting`) isn't asked again. Neither is a "silent" one, which
        # gave no usable answer, if the goal requires no leader: the master state is then only a baseline for the next step.
        is_futile = absence.is_lasting or (absence.cause == "silent" and not goal.requires_leader)
        if not is_overdue and not is_futile:
            return None
        problem = f"No master leads. {absence.message}" if absence.cause == "leaderless" else absence.message
        return Verdict([problem] if goal.requires_leader else [], is_known=absence.cause == "leaderless")


def stays(task: Task, goal: Goal, first: MasterState) -> list[str]:
    """Waits for the stable period, and returns the problems that the leader reports afterward."""
    task.run.controller.sleep(goal.stable_seconds)
    master_state = task.host.master_state("agents", "frameworks") if goal.stable_seconds else first
    if isinstance(master_state, NoMasterState):
        return [master_state.message]
    problems = goal.problems(master_state)
    if not problems and goal.leaders(master_state) != goal.leaders(first):
        return ["The leader of the masters or of a framework keeps changing."]
    if not problems:
        warn_of_uncounted_agents(task.run, goal, master_state)
        warn_of_stalled_frameworks(task, goal.frameworks)
        task.run.master_state.put(master_state)
    return problems


def with_framework_leaders(run: Run, health: ProbeResults) -> ProbeResults:
    """Marks the leading instance of each framework.

    All instances answer health checks alike, so only the masters report which one leads.
    """
    master_state, marked = run.master_state.get(), dict(health)
    for group in [group for group in run.plan.groups if group.framework_name]:
        active = [
            each for each in (master_state.frameworks if master_state else ()) if each.has_name(group.framework_name)
        ]
        for host in group.members:
            probe = health.get((host, group.service))
            if probe is not None and probe.status in ("working", "leading"):
                leads = any(each.runs_on(host, run.plan.address(host)) for each in active)
                marked[host, group.service] = replace(probe, status="leading" if leads else "working")
    return marked
