"""Waits at a checkpoint until Mesos works: a master leads, and the agents and frameworks are registered with it.

A standby is healthy whether or not it could lead, so only the leader's view proves new settings. The masters poll that view side by
side, while the hosts that the step has changed watch their own processes. The first finding ends the wait for all of them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from . import schedule
from .notes import Table
from .plan import Group
from .report import Report
from .roster import NoRoster, Roster
from .run import Run
from .task import Task
from .wording import listed

FAILOVER_SECONDS = 15
"""How long to wait for a leader if none is required. Its list of agents is the baseline for the next step."""


@dataclass(frozen=True)
class Goal:
    before: Roster | None
    """The latest view, from before the step."""
    patience: float = FAILOVER_SECONDS
    stable: int = 0
    """How long the same master and the same schedulers have to lead."""
    requires_leader: bool = False
    agents: Mapping[str, str] = field(default_factory=dict)
    """The hosts of the required agents, by ID."""
    agent_count: int = 0
    """What is required instead if the list of agents is hidden."""
    frameworks: tuple[Group, ...] = ()

    def problems(self, roster: Roster) -> list[str]:
        problems = [
            f"The masters don't list {group.service} as an active framework."
            for group in self.frameworks
            if not _is_active(group, roster, self.before)
        ]
        return [*problems, *_missing_agents(self, roster)]

    def leaders(self, roster: Roster) -> list[object]:
        names = [group.registers_as for group in self.frameworks]
        return [roster.leader, {each for each in roster.frameworks if any(map(each.has_name, names))}]


@dataclass(frozen=True)
class Verdict:
    problems: list[str] = field(default_factory=list)
    is_known: bool = True
    """False if the master couldn't find out. Another one still may."""
    has_exit: bool = False
    """A service that the step has changed has exited."""


def goal_after(run: Run, index: int | None, patience: float, *, is_last: bool) -> Goal:
    """`index` is the step that has just finished, if any. What worked before it has to work again."""
    before, step = run.roster.get(), None if index is None or not run.step(index).ends_healthy else run.step(index)
    own = run.plan.group(step.group if step else "")
    is_upstream, pending = bool(own.voters), schedule.pending_groups(run)
    waits_for_voters = any(run.plan.group(name).voters for name in pending)

    def can_register(group: Group) -> bool:
        is_waiting = run.plan.may_disconnect and (waits_for_voters or group.name in pending)
        return not is_waiting and group.service not in run.options.names("unchecked")

    def is_required(group: Group) -> bool:
        was_active = before is not None and _is_active(group, before, None)
        is_final = is_last and group in schedule.finished_groups(run) and _may_run(run, group)
        return group is own or (is_upstream and was_active) or is_final

    frameworks = [each for each in run.plan.groups if each.registers_as and can_register(each) and is_required(each)]
    masters = run.plan.masters
    requires_leader = (
        own is masters
        or bool(frameworks)
        or (is_upstream and before is not None and can_register(masters))
        or (is_last and masters in schedule.finished_groups(run) and _may_run(run, masters))
    )
    if not requires_leader:
        return Goal(before)
    agent_groups = [each for each in run.plan.groups if each.registers]
    agents: dict[str, str] = {}
    count = 0
    if is_upstream and all(map(can_register, agent_groups)):
        agents, count = _agents_before(before, _healthy_agents(run, agent_groups, run.rollout.reached))
    if is_last:
        # An earlier run may have locked them out. Their own health check only says that they have found a master.
        finished = [each for each in schedule.finished_groups(run) if each.registers and can_register(each)]
        agents.update(_healthy_agents(run, finished, frozenset(run.rollout.selected)))
    is_settling = is_upstream or bool(own.registers_as)
    deadlines = [group.deadline for group in frameworks if group.deadline and own is not masters]
    return Goal(
        before,
        patience=min([patience, *deadlines]),
        stable=max(group.stable_seconds for group in (masters, *frameworks)) if is_settling else 0,
        requires_leader=True,
        agents=agents,
        agent_count=count,
        frameworks=tuple(frameworks),
    )


def watchers(run: Run) -> list[str]:
    """The masters that may answer."""
    masters = run.plan.masters
    if masters.service in run.options.names("unchecked"):
        return []
    joining = schedule.joining_hosts(run, masters.name) if run.plan.is_known else frozenset()
    return [host for host in masters.members if host in run.rollout.reached and host not in joining]


class Watch:
    """`changed` has the report of each service that the step has restarted, by host and service."""

    def __init__(self, run: Run, index: int, goal: Goal, changed: Mapping[tuple[str, str], Report]) -> None:
        self.run, self.goal, self.changed = run, goal, changed
        self.verdicts: Table[Verdict] = Table(run.store, f"verdicts{index}")
        self.start: Table[float] = Table(run.store, f"watch{index}")

    @property
    def problems(self) -> list[str]:
        """An exit counts most, and an unknown result least."""
        silence = Verdict(["No master could be queried."] if self.goal.requires_leader else [], is_known=False)
        verdicts = self.verdicts.all().values()
        return max(
            verdicts, key=lambda each: (each.has_exit, each.is_known, not each.problems), default=silence
        ).problems

    @property
    def is_known(self) -> bool:
        return any(each.is_known for each in self.verdicts.all().values())

    def wait(self, task: Task, polling: list[str]) -> None:
        """`polling` are the masters that run at the same time as this host, or have run before it."""
        if task.host.name in polling:
            self._wait(task, lambda: False, self._poller(task))
        elif polling:
            self._wait(task, lambda: set(polling) <= set(self.verdicts.names()), lambda _: None)

    def _wait(self, task: Task, is_abandoned: Callable[[], bool], poll: Callable[[bool], Verdict | None]) -> None:
        """All hosts share one deadline, however few forks there are."""
        now = self.run.controller.now
        if self.start.get() is None:
            self.start.put(now())
        deadline = (self.start.get() or 0) + self.goal.patience
        for _ in self.run.polls(deadline - now() + self.goal.stable + FAILOVER_SECONDS):
            if self.is_known or is_abandoned():
                return
            verdict = self._find_exit(task) or poll(now() >= deadline)
            if verdict is not None:
                self.verdicts.put(verdict, task.host.name)
                return

    def _find_exit(self, task: Task) -> Verdict | None:
        for (host, service), then in self.changed.items():
            if host == task.host.name and task.host.probe(service).has_exited_since(then):
                return Verdict([f"{service} on {host} has exited since its restart."], has_exit=True)
        return None

    def _poller(self, task: Task) -> Callable[[bool], Verdict | None]:
        def poll(is_overdue: bool) -> Verdict | None:
            first = task.host.roster("agents", "frameworks")
            if isinstance(first, NoRoster):
                return self._without_roster(first, is_overdue)
            problems = self.goal.problems(first) or self._stays(task, first)
            return Verdict(problems) if is_overdue or not problems else None

        return poll

    def _stays(self, task: Task, first: Roster) -> list[str]:
        """The problems after the stable period."""
        self.run.controller.sleep(self.goal.stable)
        roster = task.host.roster("agents", "frameworks") if self.goal.stable else first
        if isinstance(roster, NoRoster):
            return [roster.message]
        problems = self.goal.problems(roster)
        if not problems and self.goal.leaders(roster) != self.goal.leaders(first):
            return ["The leader of the masters or of a framework keeps changing."]
        if not problems:
            self.run.roster.put(roster)
        return problems

    def _without_roster(self, absence: NoRoster, is_overdue: bool) -> Verdict | None:
        goal = self.goal
        is_futile = absence.is_lasting or (absence.cause == "silent" and not goal.requires_leader)
        if not is_overdue and not is_futile:
            return None
        problem = f"No master leads. {absence.message}" if absence.cause == "leaderless" else absence.message
        return Verdict([problem] if goal.requires_leader else [], is_known=absence.cause == "leaderless")


def with_framework_leaders(run: Run, health: Mapping[tuple[str, str], Report]) -> dict[tuple[str, str], Report]:
    """All instances of a framework give the same answers, so only the masters know which one leads."""
    roster, marked = run.roster.get(), dict(health)
    for group in [group for group in run.plan.groups if group.registers_as]:
        active = [each for each in (roster.frameworks if roster else ()) if each.has_name(group.registers_as)]
        for host in group.members:
            report = health.get((host, group.service))
            if report is not None and report.status in ("working", "leading"):
                leads = any(each.runs_on(host, run.plan.address(host)) for each in active)
                marked[host, group.service] = replace(report, status="leading" if leads else "working")
    return marked


def _may_run(run: Run, group: Group) -> bool:
    """If all members are down, their own health checks say so sooner."""
    reports = [run.report(host, group.service) for host in group.members if host in run.rollout.selected]
    return any(each is None or each.is_serving is not False for each in reports)


def _is_active(group: Group, roster: Roster, before: Roster | None) -> bool:
    """If `acls` hide the framework, the number of hidden ones is the only evidence."""

    def is_listed(view: Roster) -> bool:
        return any(each.has_name(group.registers_as) for each in view.frameworks)

    required = 1 if before is None else max(1, before.hidden_frameworks + is_listed(before))
    return is_listed(roster) or roster.hidden_frameworks >= required


def _healthy_agents(run: Run, groups: Sequence[Group], hosts: frozenset[str]) -> dict[str, str]:
    """The hosts of the cluster file's agents, by ID."""
    agents = {}
    for group in groups:
        reports = {host: run.report(host, group.service) for host in group.members if host in hosts}
        for index in [index for index, step in enumerate(run.rollout.steps) if step.group == group.name]:
            reports.update({host: done.report for host, done in run.done(index).all().items()})
        agents.update(
            {each.identity: host for host, each in reports.items() if each and each.is_serving and each.identity}
        )
    return agents


def _agents_before(before: Roster | None, healthy: Mapping[str, str]) -> tuple[dict[str, str], int]:
    """The agents that were registered before a step, and their number. Without a settled leader, the healthy ones count."""
    if before is None:
        return dict(healthy), len(healthy)
    agents = {
        identity: healthy.get(identity, each.hostname) for identity, each in before.agents.items() if each.is_present
    }
    unknown = {identity: host for identity, host in healthy.items() if identity in before.recovering}
    return {**agents, **unknown}, before.active_agents


def _missing_agents(goal: Goal, roster: Roster) -> list[str]:
    advice = "To go on without them, add the agents' service to mesosc_unchecked."
    if roster.agents_hidden or (goal.before is not None and goal.before.agents_hidden):
        missing = goal.agent_count - roster.active_agents
        return [f"{missing} of {goal.agent_count} agents haven't registered. {advice}"] if missing > 0 else []
    present = {identity for identity, agent in roster.agents.items() if agent.is_present}
    hosts = [host for identity, host in goal.agents.items() if identity not in present]
    return [f"The leading master doesn't list the agents on {listed(hosts)}. {advice}"] if hosts else []
