"""Asks each Marathon of the cluster file whether the apps that a drain has evicted are healthy again.

A drain kills the tasks on an agent, and evictions.py records their apps. Only Marathon's own hosts have its credentials, so
`calls` lists those hosts, and `await_apps` runs on them and stores an answer. The task that then queries the masters
(steps/relocation.py) reads it with `take_answers`.

Without an answer, `NoApps` has a reason that completes this warning: "It is unknown whether marathon considers web healthy after
the drain, because …". In it, `[[variable unchecked]]` is a placeholder for the operator's flag that skips a service's checks.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from ..base.store import Table
from ..facts.marathon import Apps, NoApps
from ..facts.master_state import MasterState, matches_name
from ..inputs.plan import Group
from ..run.run import Run
from ..run.task import Call, Task
from .evictions import App, recorded, required_before_drain
from .jobs import groups_of
from .replacements import Wait, shortfall_of


@dataclass(frozen=True)
class Answer:
    apps: Apps
    stable_ids: frozenset[str]
    """The IDs of the healthy tasks that have run long enough to rule out a crash loop."""


@dataclass(frozen=True)
class MarathonAnswers:
    """What the frameworks have reported just before the masters are asked, by the pattern of their names."""

    by_name: Mapping[str, Answer | NoApps]

    def of(self, framework: str) -> Answer | NoApps:
        found = (each for pattern, each in self.by_name.items() if matches_name(framework, pattern))
        return next(found, NoApps("mesosc only asks the Marathons of the cluster file"))

    def for_app(self, app: App, master_state: MasterState) -> Answer | NoApps:
        """The answer that applies to this app, or NoApps if only the master state can show its health.

        An app that Marathon doesn't list counts as deleted. But if the masters still list tasks of the app, Marathon's list
        may be incomplete, so the answer isn't used.
        """
        answer = self.of(app.framework)
        if isinstance(answer, Answer) and app.name not in answer.apps.wanted and app.select(master_state.serving_tasks):
            return NoApps("it doesn't list them")
        return answer

    def with_task_health(self, master_state: MasterState) -> MasterState:
        """The master state, with the health that each task's framework has reported."""
        answers = [each for each in self.by_name.values() if isinstance(each, Answer)]
        health = {task.id: task.health for each in answers for task in each.apps.tasks}
        tasks = (replace(each, health=health.get(each.id, each.health)) for each in master_state.tasks)
        return replace(master_state, tasks=tuple(tasks))


def calls(run: Run, name: str) -> list[Call]:
    """A call of the task `name` for each reachable host of a Marathon, such as `[Call("await_apps", "m1")]`.

    Every instance forwards requests to its leader, so the first answer is enough, and later calls do nothing. Healthy hosts
    go first.
    """
    hosts = []
    for group in _marathons(run):
        reached = [host for host in group.members if host in run.cluster.reached]
        hosts += [*run.cluster.serving(group.service, reached), *reached]
    return [Call(name, host) for host in dict.fromkeys(hosts)]


def await_apps(task: Task, wait: Wait, agents: Collection[str]) -> None:
    """Waits until the evicted apps are healthy, and until the tasks on the next agents have been checked.

    A new leader of Marathon starts without any results of health checks.
    """
    for group in _marathons(task.run):
        if task.host.name in group.members and not isinstance(_answers(task.run).get(group.framework_name), Answer):
            # A `Wait` tracks the tasks that it has seen, so each Marathon gets its own copy.
            _answers(task.run).put(_await_group(task, group, replace(wait), agents), group.framework_name)


def _await_group(task: Task, group: Group, wait: Wait, agents: Collection[str]) -> Answer | NoApps:
    """Polls one Marathon until no app lacks tasks, and each task on `agents` has a health check result, or until `wait` expires.

    `agents` has the IDs of the agents that are drained next. The result is Marathon's last answer, even if tasks are missing.
    """
    apps: Apps | NoApps = NoApps("")
    own = [each for each in recorded(task.run) if matches_name(each.framework, group.framework_name)]
    # Marathon's own list of tasks doesn't name the framework.
    own = [replace(each, framework="") for each in own]
    for _ in wait.polls():
        apps = task.host.apps(group.service)
        if isinstance(apps, NoApps):
            if apps.may_recover:
                continue
            break
        affected = [each for each in apps.tasks if each.agent in agents]
        wait.observe(apps.tasks)
        # An app whose loss an earlier run has only warned about isn't required, unless the next drain kills more of its tasks.
        required_apps = required_before_drain(own, affected)
        shortfalls = [
            shortfall_of(app, apps.wanted.get(app.name, 0), apps.tasks, wait.stable_ids) for app in required_apps
        ]
        # `lacks` excuses the tasks of hosts whose drain is still unfinished, because a task may be pinned to its host.
        wait.shortfalls = list(filter(wait.lacks, shortfalls))
        if not wait.shortfalls and all(each.health != "undecided" for each in affected):
            break
    return apps if isinstance(apps, NoApps) else Answer(apps, frozenset(wait.stable_ids))


def take_answers(run: Run) -> MarathonAnswers:
    """Each answer is used once, because the next drain outdates it."""
    unchecked = NoApps("[[variable unchecked]] lists it")
    found: dict[str, Answer | NoApps] = {
        each.framework_name: unchecked for each in groups_of("marathon", run.plan.groups)
    }
    for group in _marathons(run):
        found[group.framework_name] = _answers(run).get(group.framework_name) or NoApps(
            "none of its hosts can be reached"
        )
        _answers(run).put(None, group.framework_name)
    return MarathonAnswers(found)


def _marathons(run: Run) -> list[Group]:
    return [
        each for each in groups_of("marathon", run.plan.groups) if each.service not in run.options.names("unchecked")
    ]


def _answers(run: Run) -> Table[Answer | NoApps | None]:
    return Table(run.store, "marathon-answers")
