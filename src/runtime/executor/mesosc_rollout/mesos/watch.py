"""Waits at a checkpoint until Mesos is healthy: a master leads, and the agents and frameworks are registered with it.

A standby is healthy whether or not it could lead, so only the leader's view validates new settings. The masters poll that view in
parallel, while the hosts that the step has changed watch their own processes. The first finding ends the wait for all of them.

A checkpoint is the health check between two steps, and goal.py defines what the leader has to list. Each host of the checkpoint runs
`Watch.wait` in its own thread. Masters start first, but only a limited number of hosts (the forks) run at once, so a host may begin
after others have finished.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from ..base.clock import polls
from ..cluster.cluster import Cluster, ProbeResults
from ..facts.master_state import MasterState, NoMasterState
from ..facts.probe_result import ProbeResult
from ..hosts.host import Host
from ..work import schedule
from ..work.notes import Notes
from ..work.progress import MesosProgress, Progress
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


def watchers(cluster: Cluster, progress: Progress) -> list[str]:
    """The masters that may answer."""
    masters = cluster.plan.masters
    if masters.service in cluster.options.names("unchecked"):
        return []
    joining = schedule.joining_hosts(progress, masters.name) if cluster.plan.has_state_file else frozenset()
    return [host for host in masters.members if host in cluster.reached and host not in joining]


class Watched(NamedTuple):
    goal: Goal
    changed: ProbeResults
    """The probe of each service that the step has restarted."""


class Watch:
    """The wait at one checkpoint, which all its hosts share."""

    def __init__(self, cluster: Cluster, mesos: MesosProgress, notes: Notes) -> None:
        self.cluster, self.mesos, self.notes = cluster, mesos, notes
        self.stalled: set[str] = set()
        """The masters whose exit doesn't fail the checkpoint."""
        self._verdicts: dict[str, Verdict] = {}
        self._began: float | None = None
        self._unready_since: dict[str, float] = {}

    def verdict(self, goal: Goal) -> Verdict:
        """The most significant of the hosts' verdicts. An exited service counts most, and an unknown result counts least."""
        silence = Verdict(["No master could be queried."] if goal.requires_leader else [], is_known=False)
        verdicts = [each for _, each in sorted(self._verdicts.copy().items())]
        return max(verdicts, key=lambda each: (each.has_exit, each.is_known, not each.problems), default=silence)

    def wait(self, host: Host, watched: Watched, polling: Sequence[str]) -> None:
        """Waits for a verdict.

        `polling` lists the masters that poll the master state. A master that only begins after this host has ended must not be
        listed, because this host would wait for it in vain.
        """
        if not polling:
            return
        goal, now, is_polling = watched.goal, host.clock.now, host.name in polling
        # The first host sets the deadline for all, so that hosts that run one after another don't each get the whole time.
        if self._began is None:
            self._began = now()
        deadline = self._began + goal.timeout
        # The other hosts keep watching during a master's last poll, which follows the deadline and can include the stable period.
        for _ in polls(host.clock, deadline - now() + goal.stable_seconds + FAILOVER_SECONDS):
            if self.verdict(goal).is_known or (not is_polling and all(each in self._verdicts for each in polling)):
                return
            verdict = self._find_exit(host, watched.changed)
            if verdict is None and is_polling:
                verdict = self._poll(host, goal, is_overdue=now() >= deadline)
            if verdict is not None:
                self._verdicts[host.name] = verdict
                return

    def _find_exit(self, host: Host, changed: ProbeResults) -> Verdict | None:
        for (name, service), then in changed.items():
            if name != host.name or name in self.stalled:
                continue
            probe = host.probe(service)
            if not probe.has_exited_since(then):
                self._track_readiness(name, probe)
            elif self._has_stalled(name, probe, changed):
                self.stalled.add(name)
            else:
                # The log is read now, because the checkpoint's own probe may find the service running again before its
                # next crash, and skip the log.
                self.notes.read_errors(host, service)
                return Verdict([f"{service} on {name} has exited since its restart."], has_exit=True)
        return None

    def _track_readiness(self, host: str, probe: ProbeResult) -> None:
        if probe.is_serving:
            self._unready_since.pop(host, None)
        elif probe.status == "starting":
            self._unready_since.setdefault(host, probe.time)

    def _has_stalled(self, host: str, probe: ProbeResult, changed: ProbeResults) -> bool:
        """Whether a master has exited because of a race in Mesos, so that the next leader can validate the settings.

        When the old leader's session expires, the masters reconnect to each other. That can drop the new leader's first read
        or write, which it never repeats, so it aborts after 60 or 20 seconds by default. TLS handshakes make this likely, even in
        consecutive elections (seen with 1.11.0).
        """
        masters, since = self.cluster.plan.masters, self._unready_since.get(host)
        # A leader that still has the old settings would validate nothing.
        are_all_changed = all((each, masters.service) in changed for each in masters.members)
        has_successor = are_all_changed and len(self.stalled) + 1 < len(masters.members)
        return has_successor and since is not None and probe.time - since >= STALL_SECONDS

    def _poll(self, host: Host, goal: Goal, *, is_overdue: bool) -> Verdict | None:
        first = host.master_state("agents", "frameworks")
        if isinstance(first, NoMasterState):
            return _without_master_state(goal, first, is_overdue)
        goal = without_failed_agents(host, self.cluster, self.mesos, self.notes, goal, first)
        problems = goal.problems(first) or stays(host, self.cluster, self.mesos, self.notes, goal, first)
        return Verdict(problems, shortfall=goal.shortfall(first)) if is_overdue or not problems else None


def _without_master_state(goal: Goal, absence: NoMasterState, is_overdue: bool) -> Verdict | None:
    """The verdict if a master has returned no master state; None to ask it again."""
    # A master that refuses the request or can't be reached (`is_lasting`) isn't asked again. Neither is a "silent" one, which
    # gave no usable answer, if the goal requires no leader: the master state is then only a baseline for the next step.
    is_futile = absence.is_lasting or (absence.cause == "silent" and not goal.requires_leader)
    if not is_overdue and not is_futile:
        return None
    problem = f"No master leads. {absence.message}" if absence.cause == "leaderless" else absence.message
    return Verdict([problem] if goal.requires_leader else [], is_known=absence.cause == "leaderless")


def stays(
    host: Host, cluster: Cluster, mesos: MesosProgress, notes: Notes, goal: Goal, first: MasterState
) -> list[str]:
    """Waits for the stable period, and returns the problems that the leader reports afterward."""
    host.clock.sleep(goal.stable_seconds)
    master_state = host.master_state("agents", "frameworks") if goal.stable_seconds else first
    if isinstance(master_state, NoMasterState):
        return [master_state.message]
    problems = goal.problems(master_state)
    if not problems and goal.leaders(master_state) != goal.leaders(first):
        return ["The leader of the masters or of a framework keeps changing."]
    if not problems:
        warn_of_uncounted_agents(notes, goal, master_state)
        warn_of_stalled_frameworks(host, mesos, notes, goal.frameworks)
        cluster.master_state = master_state
    return problems


def with_framework_leaders(cluster: Cluster, health: ProbeResults) -> ProbeResults:
    """Marks the leading instance of each framework.

    All instances answer health checks alike, so only the masters report which one leads.
    """
    master_state, marked = cluster.master_state, dict(health)
    for group in [group for group in cluster.plan.groups if group.framework_name]:
        active = [
            each for each in (master_state.frameworks if master_state else ()) if each.has_name(group.framework_name)
        ]
        for host in group.members:
            probe = health.get((host, group.service))
            if probe is not None and probe.status in ("working", "leading"):
                leads = any(each.runs_on(host, cluster.plan.address(host)) for each in active)
                marked[host, group.service] = replace(probe, status="leading" if leads else "working")
    return marked
