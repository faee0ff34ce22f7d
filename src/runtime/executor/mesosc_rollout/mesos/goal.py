"""What the leading Mesos master has to report before a step counts as complete. watch.py polls until it does.

If the leader listed Marathon and the agents on a1 and a2 before the masters were restarted, `goal_after` requires a leader,
Marathon, and `agents={"A1": "a1", "A2": "a2"}`. If a2 is missing, `Goal.problems` returns "The leading master doesn't list the
agents on a2. …", and `Goal.shortfall` returns "agents".

`master_state.time` is by the controller's clock, and `master_state.clock` by the leader's. In messages, `[[again]]` and the like
are placeholders for a command or a flag (base/advice.py).
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Literal

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.master_state import MasterState
from ..facts.probe_result import ProbeResult
from ..hosts.host import Host
from ..inputs.plan import Group, Plan
from ..work import schedule
from ..work.notes import Notes
from ..work.progress import MesosProgress, Progress
from ..work.request import Selection

FAILOVER_SECONDS = 15
"""How long to wait for a leader if none is required. Its list of agents is the baseline for the next step."""
STRAGGLER_SECONDS = 30
"""How long to wait for an agent of unknown health after the first agent has registered, in addition to the agents' backoff."""

type Shortfall = Literal["doubtful", "agents", "other"]
"""Why a goal wasn't reached: only services of unknown health are missing, only agents with known IDs are, or anything else.

"other" includes agents that can only be counted, because the masters hide their list. It also covers a master state that lacks nothing,
which can still fail the step if the leader keeps changing.
"""


@dataclass(frozen=True)
class Goal:
    before: MasterState | None
    """The leader's latest master state from before the step."""
    timeout: float = FAILOVER_SECONDS
    """How many seconds the cluster gets to reach the goal."""
    stable_seconds: int = 0
    """How long the same master and the same schedulers have to lead."""
    requires_leader: bool = False
    agents: Mapping[str, str] = frozendict()
    """The hosts of the required agents, by ID."""
    agent_count: int | None = None
    """The number of active agents that is required instead, if the masters hide the list of agents."""
    frameworks: tuple[Group, ...] = ()
    doubtful_hosts: frozenset[str] = frozenset()
    """The hosts whose agent didn't answer its health check before the step. It was either hung or merely slow."""
    doubtful_frameworks: tuple[Group, ...] = ()
    """The frameworks of which no instance answered its health check before the step."""
    changed_service: str = ""

    def without(self, ids: Collection[str]) -> Goal:
        return replace(self, agents={identity: host for identity, host in self.agents.items() if identity not in ids})

    def problems(self, master_state: MasterState) -> list[str]:
        """A message for each framework, and one for the agents, that the master state lacks. Empty if the goal is reached."""
        problems = []
        for name in [group.service for group in self.frameworks if not _is_active(group, master_state, self.before)]:
            # After an election in ZooKeeper, Chronos can lead without ever registering (seen with 3.0.2).
            advice = (
                ""
                if name == self.changed_service
                else f" If it runs but doesn't register, run `mesosc restart {name}`."
            )
            problems.append(f"The masters don't list {name} as an active framework.{advice}")
        return [*problems, *_missing_agents(self, master_state)]

    def shortfall(self, master_state: MasterState) -> Shortfall:
        certain = replace(
            self.without({identity for identity, host in self.agents.items() if host in self.doubtful_hosts}),
            frameworks=tuple(group for group in self.frameworks if group not in self.doubtful_frameworks),
        )
        if not certain.problems(master_state):
            return "doubtful" if self.problems(master_state) else "other"
        lacks_only_agents = not certain.without(certain.agents).problems(master_state)
        return "agents" if lacks_only_agents else "other"

    def leaders(self, master_state: MasterState) -> list[object]:
        """The leading master, and the set of the required frameworks' schedulers. An election changes this value."""
        names = [group.framework_name for group in self.frameworks]
        return [master_state.leader, {each for each in master_state.frameworks if any(map(each.has_name, names))}]


def goal_after(cluster: Cluster, progress: Progress, index: int | None, timeout: float, *, is_last: bool) -> Goal:
    """The goal after the step with this index, if any. Everything that was healthy before the step has to recover.

    `is_last` marks the health check at the end of a run. It also requires the leader, the frameworks and the healthy agents of
    all `finished_groups`, whether or not the run has changed them. Those are the groups that have no step left, unless the
    operator has excluded them with --tags or `unchecked`.
    """
    step = None if index is None else progress.step(index)
    # A step that removes (`shrinks`) masters can't bring a leader back if none led before. No leader is
    # required then, because the safety check of the next step refuses it with better advice.
    stays_leaderless = (
        step and step.kind.shrinks and step.group == cluster.plan.masters.name and cluster.master_state is None
    )
    # If the step isn't meant to end with a healthy service, `changed` is the empty group "", which adds no requirement.
    changed = cluster.plan.group(step.group if step and step.ends_healthy and not stays_leaderless else "")
    times = [] if index is None else [done.time for done in progress.done(index).values()]
    required = _Requirements(
        cluster, progress, changed, cluster.master_state, is_last, min(times, default=float("inf"))
    )
    frameworks, masters = required.frameworks(), cluster.plan.masters
    if not frameworks and not required.leader():
        return Goal(required.before)
    agents, count = required.agents()
    # A change of ZooKeeper, the masters or a framework can cause elections, so the leaders have to stay the same for a while.
    is_settling = required.affects_all or bool(changed.framework_name)
    # A framework's deadline leaves time for a rollback before the masters give up on its tasks. Frameworks have no deadline
    # while the masters fail over.
    deadlines = [group.deadline for group in frameworks if group.deadline and changed is not masters]
    return Goal(
        required.before,
        timeout=min([timeout, *deadlines]),
        stable_seconds=max(group.stable_seconds for group in (masters, *frameworks)) if is_settling else 0,
        requires_leader=True,
        agents=agents,
        agent_count=count,
        frameworks=frameworks,
        doubtful_hosts=required.doubtful_hosts(),
        doubtful_frameworks=tuple(filter(required.is_doubtful, frameworks)),
        changed_service=changed.service,
    )


def without_failed_agents(
    host: Host, cluster: Cluster, mesos: MesosProgress, notes: Notes, goal: Goal, master_state: MasterState
) -> Goal:
    """Drops the agents that had failed before the step from the goal.

    A leader lists an agent for over a minute after it has hung or lost power, so the master state from before a step may
    include such agents.
    """
    return _without_stragglers(
        cluster.plan, notes, _without_dead_agents(host, cluster, mesos, notes, goal, master_state), master_state
    )


def _without_dead_agents(
    host: Host, cluster: Cluster, mesos: MesosProgress, notes: Notes, goal: Goal, master_state: MasterState
) -> Goal:
    """Drops the agents whose hosts don't answer the master.

    A firewall that blocks the new leader has the same symptom. A host therefore only counts as dead if another agent
    has registered, or if SSH can't reach it either.
    """
    present = master_state.present
    goal, before = goal.without(_still_dead(mesos, goal.before)), goal.before.agents if goal.before else {}
    missing = {
        before[identity].endpoint: identity
        for identity, name in goal.agents.items()
        if identity in before and identity not in present and (present or name not in cluster.reached)
    }
    # The key of an agent without a known endpoint is empty, and can't be tested.
    found = [missing[each] for each in host.unanswered(list(filter(None, missing))) if each in missing]
    for identity in found:
        mesos.dead_agents[identity] = master_state.time
        warning = (
            f"The host of the agent on {goal.agents[identity]} is down or cut off from the masters, "
            "so the rollout didn't wait for that agent."
        )
        notes.warn(warning, f"dead {identity}")
    return goal.without(found)


def _still_dead(mesos: MesosProgress, master_state: MasterState | None) -> set[str]:
    dead = mesos.dead_agents.copy()
    return {
        each
        for each, time in dead.items()
        if not (master_state and master_state.time > time and each in master_state.present)
    }


def require_no_cut_off_agents(
    cluster: Cluster, mesos: MesosProgress, probe_results: Mapping[tuple[str, str], ProbeResult]
) -> None:
    """Fails if the health check after a step (`probe_results`) shows that an agent runs, although its host counts as dead."""
    dead = _still_dead(mesos, cluster.master_state)
    if hosts := [host for (host, _), each in probe_results.items() if each.agent_id in dead and each.is_serving]:
        raise RolloutError(
            f"The agents on {listed(hosts)} are running, but the masters couldn't connect to them, so their tasks may be lost. "
            "Check the network and the firewalls between them, and [[again]]."
        )


def _without_stragglers(plan: Plan, notes: Notes, goal: Goal, master_state: MasterState) -> Goal:
    """Gives up on agents of unknown health once other agents have shown for a while that the leader accepts registrations."""
    present = master_state.present
    first = min((master_state.agents[each].registered for each in present), default=master_state.clock)
    if master_state.clock - first < STRAGGLER_SECONDS + max(group.backoff for group in plan.groups):
        return goal
    late = {each: host for each, host in goal.agents.items() if host in goal.doubtful_hosts and each not in present}
    for identity, host in late.items():
        warning = (
            f"The agent on {host} didn't answer its health check before a step, and didn't register after it, although "
            "other agents did. It may be hung, so it is unknown whether it works with the new settings."
        )
        notes.warn(warning, f"straggler {identity}")
    return goal.without(late)


def warn_of_uncounted_agents(notes: Notes, goal: Goal, master_state: MasterState) -> None:
    """Warns if the number of agents has fallen while their list is hidden.

    The goal then only counts agents known to be healthy.
    """
    is_counted = master_state.agents_hidden and goal.agent_count is not None
    if is_counted and goal.before and master_state.active_agents < goal.before.active_agents:
        warning = (
            f"The number of active agents fell from {goal.before.active_agents} to {master_state.active_agents} during a step. "
            "The masters hide their list, so it is unknown whether the missing agents had failed before."
        )
        notes.warn(warning, "uncounted agents")


@dataclass(frozen=True)
class _Requirements:
    """Decides which services the leading master has to list after a step for the group `changed`."""

    cluster: Cluster
    progress: Progress
    changed: Group
    before: MasterState | None
    is_last: bool
    first_change: float
    """When the first host finished the step."""

    @property
    def affects_all(self) -> bool:
        """Whether the step has changed ZooKeeper or the masters, on which all agents and frameworks depend."""
        return bool(self.changed.voters)

    def leader(self) -> bool:
        masters = self.cluster.plan.masters
        had_leader = self.affects_all and self.before is not None and self._can_register(masters)
        return self.changed is masters or had_leader or self._is_final(masters)

    def frameworks(self) -> tuple[Group, ...]:
        candidates = [group for group in self.cluster.plan.groups if group.framework_name and self._can_register(group)]
        return tuple(group for group in candidates if self._requires_framework(group))

    def agents(self) -> tuple[dict[str, str], int | None]:
        """The hosts of the required agents by ID, and the number to require if the list is hidden."""
        groups = [group for group in self.cluster.plan.groups if group.is_agents]
        agents: dict[str, str] = {}
        count = None
        if self.affects_all and all(map(self._can_register, groups)):
            agents, count = self._agents_before(groups)
        if self.is_last:
            # An earlier run may have deployed settings with which the masters reject the agents. An agent's own health check
            # only shows that it has found a master, so at the end of a run, the leader has to list all healthy agents.
            finished = [
                each
                for each in schedule.finished_groups(self.cluster, self.progress)
                if each.is_agents and self._can_register(each)
            ]
            # Without a leader, no agent passes that check, so the waiting ones count too.
            facts = map(self.cluster.facts_of, self.cluster.plan.masters.members)
            was_led = any(
                each.probe_results.get(self.cluster.plan.masters.service, ProbeResult("unknown")).is_leader
                for each in facts
            )
            agents.update(
                _healthy_agents(
                    self.cluster,
                    self.progress,
                    finished,
                    frozenset(self.progress.selection.nodes),
                    or_waiting=not was_led,
                )
            )
        return agents, count

    def _agents_before(self, groups: Sequence[Group]) -> tuple[dict[str, str], int]:
        """The hosts of the agents that were registered before a step, by ID, and their number. Agents that were down are omitted.

        Healthy agents count instead if there is no earlier master state, or if they hadn't registered with a new leader yet
        (`recovering`).
        """
        before = self.before
        healthy = _healthy_agents(self.cluster, self.progress, groups, self.cluster.reached)
        if before is None:
            return healthy, len(healthy)
        services = {host: group.service for group in groups for host in group.members}
        unsure = services.keys() - set(healthy.values())
        agents = {identity: host for identity, host in healthy.items() if identity in before.recovering}
        # The host of an agent that isn't known to be healthy is found by the ID that it has reported, or else by its address.
        by_id = {
            probe.agent_id: host for host in unsure if (probe := self.cluster.find_probe_result(host, services[host]))
        }
        for identity, agent in before.agents.items():
            by_address = (host for host in unsure if agent.runs_on(host, self.cluster.plan.address(host)))
            host = healthy.get(identity) or by_id.get(identity) or next(by_address, "")
            if agent.is_present and not (host in unsure and self._was_down(host, services[host])):
                agents[identity] = host or agent.hostname
        # Each unsure host may have had one of the active agents, so it is subtracted. But all healthy agents are required,
        # up to the number that was active.
        return agents, min(before.active_agents, max(len(healthy), before.active_agents - len(unsure)))

    def doubtful_hosts(self) -> frozenset[str]:
        groups = [group for group in self.cluster.plan.groups if group.is_agents and self.affects_all]
        probe_results = {
            host: self.cluster.find_probe_result(host, group.service) for group in groups for host in group.members
        }
        silent = frozenset(host for host, probe in probe_results.items() if probe and probe.status == "unknown")
        # An agent isn't doubtful if an earlier step has restarted it, and it was healthy then.
        return silent.difference(_healthy_agents(self.cluster, self.progress, groups, silent).values())

    def is_doubtful(self, framework: Group) -> bool:
        hosts = [host for host in framework.members if not self._was_down(host, framework.service)]
        probe_results = [self.cluster.probe_result(host, framework.service) for host in hosts]
        return self.affects_all and all(each.status in ("unknown", "unreachable") for each in probe_results)

    def _was_down(self, host: str, service: str) -> bool:
        """Whether a service is known to have been down before the step, although the leader may not have noticed that yet."""
        probe = self.cluster.find_probe_result(host, service)
        if probe is None or not probe.is_reached:
            return self.cluster.is_down(host)
        # After a rollback, the latest probe may show the damage that the step did, so only an earlier probe counts.
        return probe.is_serving is False and probe.time <= self.first_change

    def _requires_framework(self, group: Group) -> bool:
        can_return = not all(self._was_down(host, group.service) for host in group.members)
        was_active = self.before is not None and _is_active(group, self.before, None) and can_return
        return group is self.changed or (self.affects_all and was_active) or self._is_final(group)

    def _is_final(self, group: Group) -> bool:
        """Whether the run ends here, and the group has no step left, isn't excluded, and has a member that may be running."""
        return (
            self.is_last
            and group in schedule.finished_groups(self.cluster, self.progress)
            and _may_run(self.cluster, self.progress.selection, group)
        )

    def _can_register(self, group: Group) -> bool:
        """Whether the group is expected to register with the masters.

        Some changes may disconnect it (`may_disconnect`), such as turning on the masters' TLS, or removing a server from a
        ZooKeeper URL. It is then only expected to register once the voters and the group itself have their final settings.
        """
        plan, pending = self.cluster.plan, schedule.pending_groups(self.progress)
        has_pending_step = group.name in pending or any(plan.group(name).voters for name in pending)
        # A full restart is a repair, such as of expired certificates, which the other services may need too.
        is_repair = plan.masters.service in self.cluster.options.names("full_restart")
        is_excused = (plan.may_disconnect or is_repair) and has_pending_step
        return not is_excused and group.service not in self.cluster.options.names("unchecked")


def _may_run(cluster: Cluster, selection: Selection, group: Group) -> bool:
    """Whether any member may be running. If all are down, their own health checks report that sooner than the masters would."""
    hosts = cluster.reached.intersection(selection.nodes, group.members)
    return any(cluster.probe_result(host, group.service).is_serving is not False for host in hosts)


def _is_active(group: Group, master_state: MasterState, before: MasterState | None) -> bool:
    """Whether the framework is active. If `acls` hide it, the number of hidden frameworks is the only evidence."""

    def is_listed(view: MasterState) -> bool:
        return any(each.has_name(group.framework_name) for each in view.frameworks)

    # As many frameworks must be hidden as before, and one more if this one was listed then, and has become hidden since.
    required = 1 if before is None else max(1, before.hidden_frameworks + is_listed(before))
    return is_listed(master_state) or master_state.hidden_frameworks >= required


def _healthy_agents(
    cluster: Cluster, progress: Progress, groups: Sequence[Group], hosts: frozenset[str], *, or_waiting: bool = False
) -> dict[str, str]:
    """The hosts of the cluster file's healthy agents, by ID. `or_waiting` adds those that haven't found a master."""
    agents = {}
    for group in groups:
        probe_results = {
            host: cluster.find_probe_result(host, group.service) for host in group.members if host in hosts
        }
        for index in [index for index, step in enumerate(progress.steps) if step.group == group.name]:
            probe_results.update({host: done.probe_result for host, done in progress.done(index).items()})
        for host, probe in probe_results.items():
            if probe and probe.agent_id and (probe.is_serving or (or_waiting and probe.status == "starting")):
                agents[probe.agent_id] = host
    return agents


def _missing_agents(goal: Goal, master_state: MasterState) -> list[str]:
    advice = "To continue without them, add the agents' service to [[variable unchecked]]."
    if master_state.agents_hidden or (goal.before is not None and goal.before.agents_hidden):
        missing = (goal.agent_count or 0) - master_state.active_agents
        return [f"{missing} of {goal.agent_count} agents haven't registered. {advice}"] if missing > 0 else []
    present = master_state.present
    hosts = [host for identity, host in goal.agents.items() if identity not in present]
    return [f"The leading master doesn't list the agents on {listed(hosts)}. {advice}"] if hosts else []
