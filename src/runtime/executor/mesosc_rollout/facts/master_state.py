"""The leading master's view of the cluster: its agents and frameworks. host/rollout/masters.sh fetches the pages."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from .probe_result import words_after

type Json = Mapping[str, object]
type Absence = Literal["silent", "leaderless", "refused", "unreachable"]
ABSENCES: tuple[Absence, ...] = ("silent", "leaderless", "refused")
type Health = Literal["healthy", "unhealthy", "undecided"]
"""A task without a health check is healthy. One that has a check is undecided until its first result."""
ACTIVE_STATES = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")


@dataclass(frozen=True)
class Agent:
    hostname: str
    is_present: bool
    """Whether the agent is active or deactivated. The leader doesn't report whether a deactivated agent is connected."""
    registered: float
    """The time of its latest registration, by the leader's clock."""
    can_be_drained: bool
    """Whether the masters have the API for draining, which came with Mesos 1.9."""
    drain_state: str = ""
    tasks: int | None = None
    endpoint: str = ""
    """`ADDRESS:PORT`"""

    def runs_on(self, *names: str) -> bool:
        return self.hostname in names or self.endpoint.rpartition(":")[0] in names


@dataclass(frozen=True)
class Framework:
    """An active framework."""

    name: str
    scheduler: str
    """The process that is registered: `scheduler-UUID@ADDRESS:PORT`. Empty if it uses the HTTP API."""
    hostname: str

    def has_name(self, pattern: str) -> bool:
        return matches_name(self.name, pattern)

    def runs_on(self, *names: str) -> bool:
        return self.hostname in names or self.scheduler.partition("@")[2].rpartition(":")[0] in names


def matches_name(framework: str, pattern: str) -> bool:
    return framework.startswith(pattern[:-1]) if pattern.endswith("*") else framework == pattern


@dataclass(frozen=True)
class MesosTask:
    """A task. If the masters hide it, it has no framework, and its ID is only a sequence number."""

    id: str
    started: float = 0
    """The start time, by the agent's clock like `updated`. It distinguishes the tasks of a framework that reuses task IDs."""
    framework: str = ""
    name: str = ""
    agent: str = ""
    state: str = "TASK_RUNNING"
    updated: float = field(default=0, compare=False)
    health: Health = field(default="healthy", compare=False)

    @property
    def is_up(self) -> bool:
        return self.state == "TASK_RUNNING" and self.health == "healthy"


@dataclass(frozen=True)
class MasterState:
    time: float
    """When the master state was fetched, by the controller's clock."""
    leader: str
    clock: int
    agents: Mapping[str, Agent] = frozendict()
    """By ID."""
    recovering: frozenset[str] = frozenset()
    """The agents in the registry that haven't registered with this leader yet."""
    frameworks: tuple[Framework, ...] = ()
    agents_hidden: str = ""
    """Why the list of agents can't be read."""
    active_agents: int = 0
    hidden_frameworks: int = 0
    """The number of active frameworks that the list lacks, usually because of `acls`."""
    running_tasks: int = 0
    tasks: tuple[MesosTask, ...] = ()
    """The tasks that the masters don't hide, including those that have ended recently."""
    registrations: Mapping[Framework, float] = frozendict()
    """The time of each framework's latest registration, by the leader's clock. Only available if the tasks were fetched."""

    def registered_since(self, time: float) -> list[Framework]:
        """The frameworks that have registered since this time, which is by the controller's clock."""
        return [each for each, then in self.registrations.items() if self.clock - then <= self.time - time]

    @property
    def present(self) -> set[str]:
        return {identity for identity, agent in self.agents.items() if agent.is_present}

    @property
    def serving_tasks(self) -> list[MesosTask]:
        return [each for each in self.usable_tasks if each.is_up]

    @property
    def usable_tasks(self) -> list[MesosTask]:
        """The tasks that run on usable agents. The masters also list the tasks of an agent that is down as running."""
        usable = {identity for identity in self.present if not self.agents[identity].drain_state}
        running = [each for each in self.tasks if each.state == "TASK_RUNNING" and each.agent in usable]
        return [*running, *self._hidden_tasks]

    def tasks_on(self, identity: str) -> list[MesosTask]:
        """The tasks that are running on an agent.

        If the agent's number of tasks is unknown, all hidden tasks count, because any may run there.
        """
        if identity not in self.agents:
            return []
        own = [each for each in self.tasks if each.agent == identity and each.state in ACTIVE_STATES]
        count = self.agents[identity].tasks
        hidden = self._hidden_tasks if count is None else self._hidden_tasks[: max(0, count - len(own))]
        return [*(each for each in own if each.state == "TASK_RUNNING"), *hidden]

    @property
    def _hidden_tasks(self) -> list[MesosTask]:
        visible = sum(each.state == "TASK_RUNNING" for each in self.tasks)
        return [MesosTask(str(number)) for number in range(self.running_tasks - visible)]


@dataclass(frozen=True)
class NoMasterState:
    cause: Absence
    """Only `leaderless` is a fact about the cluster. The other causes mean that its state is unknown."""
    message: str

    @property
    def is_lasting(self) -> bool:
        """Whether asking the same master again is futile."""
        return self.cause in ("refused", "unreachable")


def parse_absence(lines: Sequence[str]) -> NoMasterState | None:
    return next((NoMasterState(cause, text) for cause in ABSENCES for text in words_after(cause, lines)), None)


def parse_master_state(lines: Sequence[str], time: float) -> MasterState | NoMasterState:
    absence = parse_absence(lines)
    if absence is not None:
        return absence
    if "end" not in lines:
        return NoMasterState("silent", f"The masters can't be queried: {' '.join(lines)[-200:]}")
    try:
        return _master_state(lines, time)
    except ValueError, TypeError, KeyError:
        return NoMasterState("silent", "The answer of the leading master is incomplete.")


def _master_state(lines: Sequence[str], time: float) -> MasterState:
    metrics, agents, summary, details = (_page(name, lines) for name in ("metrics", "agents", "frameworks", "tasks"))
    tasks = {each["id"]: _tasks(each) for each in objects(summary, "slaves")}
    # Some versions don't report which frameworks are active. Their frameworks count as hidden.
    frameworks = tuple(_framework(each) for each in objects(summary, "frameworks") if each.get("active"))
    return MasterState(
        time=time,
        leader=" ".join(words_after("leader", lines)),
        clock=int(" ".join(words_after("clock", lines))),
        agents={str(each["id"]): _agent(each, tasks.get(each["id"])) for each in objects(agents, "slaves")},
        recovering=frozenset(str(each["id"]) for each in objects(agents, "recovered_slaves")),
        frameworks=frameworks,
        agents_hidden=" ".join(words_after("hidden agents", lines)),
        active_agents=_count(metrics, "master/slaves_active"),
        hidden_frameworks=max(0, _count(metrics, "master/frameworks_active") - len(frameworks)),
        running_tasks=_count(metrics, "master/tasks_running"),
        tasks=tuple(_listed_tasks(details)),
        registrations={_framework(each): _registered(each) for each in objects(details, "frameworks")},
    )


def _agent(fields: Json, tasks: int | None) -> Agent:
    drain = fields.get("drain_info")
    return Agent(
        hostname=str(fields.get("hostname", fields["id"])),
        is_present=bool(fields.get("active", True) or fields.get("deactivated")),
        registered=_registered(fields),
        can_be_drained="deactivated" in fields,
        drain_state=str(drain.get("state", "")) if isinstance(drain, dict) else "",
        tasks=tasks,
        endpoint=str(fields.get("pid", "")).partition("@")[2],
    )


def _registered(fields: Json) -> float:
    return max(_number(fields, "registered_time"), _number(fields, "reregistered_time"))


def _framework(fields: Json) -> Framework:
    return Framework(str(fields["name"]), str(fields.get("pid", "")), str(fields.get("hostname", "")))


def _listed_tasks(page: Json) -> Iterator[MesosTask]:
    for framework in [*objects(page, "frameworks"), *objects(page, "completed_frameworks")]:
        for task in [*objects(framework, "tasks"), *objects(framework, "completed_tasks")]:
            statuses = objects(task, "statuses") or [{}]
            yield MesosTask(
                id=str(task["id"]),
                started=_number(statuses[0], "timestamp"),
                framework=str(framework["name"]),
                name=str(task["name"]),
                agent=str(task["slave_id"]),
                state=str(task["state"]),
                updated=_number(statuses[-1], "timestamp"),
                health=_health(task, statuses),
            )


def _health(task: Json, statuses: Sequence[Json]) -> Health:
    """The result of Mesos' own check. During the grace period, there is none."""
    results = [each["healthy"] for each in statuses if "healthy" in each]
    if results:
        return "healthy" if results[-1] else "unhealthy"
    return "undecided" if "health_check" in task else "healthy"


def _tasks(fields: Json) -> int | None:
    return round(sum(_number(fields, state) for state in ACTIVE_STATES)) if "TASK_RUNNING" in fields else None


def _page(name: str, lines: Sequence[str]) -> Json:
    page = json.loads(next(iter(words_after(f"page {name}", lines)), "{}"))
    if not isinstance(page, dict):
        raise TypeError(name)
    return page


def objects(page: Json, name: str) -> list[Json]:
    items = page.get(name)
    return [each for each in items if isinstance(each, dict)] if isinstance(items, list) else []


def _count(metrics: Json, name: str) -> int:
    """Every version has these metrics, so a missing one is unknown, not zero."""
    value = metrics[name]
    if not isinstance(value, (int, float)):
        raise TypeError(name)
    return round(value)


def _number(fields: Json, name: str) -> float:
    value = fields.get(name)
    return value if isinstance(value, (int, float)) else 0
