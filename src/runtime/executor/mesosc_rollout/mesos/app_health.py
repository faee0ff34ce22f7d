"""Asks each Marathon of the cluster file whether the apps that a drain has evicted are healthy again.

A drain kills the tasks on an agent, and evictions.py records their apps. Only Marathon's own hosts have its credentials, so
`ask` runs on those `hosts`. steps/relocation.py then compares the answers with the master state.

Without an answer, `NoApps` has a reason that completes this warning: "It is unknown whether marathon considers web healthy after
the drain, because …". In it, `[[variable unchecked]]` is a placeholder for the operator's flag that skips a service's checks.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from ..cluster.cluster import Cluster
from ..facts.marathon import Apps, NoApps
from ..facts.master_state import MasterState, matches_name
from ..hosts.host import Host
from ..inputs.plan import Group
from .evictions import App, required_before_drain
from .jobs import groups_of
from .replacements import Patience, Wait, shortfall_of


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


def hosts(cluster: Cluster) -> list[str]:
    """The reachable hosts of all Marathons, the healthy ones first."""
    found = []
    for group in _marathons(cluster):
        reached = [host for host in group.members if host in cluster.reached]
        found += [*cluster.serving(group.service, reached), *reached]
    return list(dict.fromkeys(found))


def ask(
    marathons: Sequence[Host], cluster: Cluster, evicted: Sequence[App], patience: Patience, agents: Collection[str]
) -> MarathonAnswers:
    """Waits until the evicted apps are healthy, and until the tasks on the next `agents` have been checked.

    A new leader of Marathon starts without any results of health checks. Every instance forwards requests to its leader, so the
    first answer for each Marathon is enough.
    """
    unchecked = NoApps("[[variable unchecked]] lists it")
    found: dict[str, Answer | NoApps] = {
        each.framework_name: unchecked for each in groups_of("marathon", cluster.plan.groups)
    }
    found.update({each.framework_name: NoApps("none of its hosts can be reached") for each in _marathons(cluster)})
    for host in marathons:
        for group in _marathons(cluster):
            if host.name in group.members and not isinstance(found[group.framework_name], Answer):
                found[group.framework_name] = _await_group(host, group, evicted, Wait(host, patience), agents)
    return MarathonAnswers(found)


def _await_group(
    host: Host, group: Group, evicted: Sequence[App], wait: Wait, agents: Collection[str]
) -> Answer | NoApps:
    """Polls one Marathon until no app lacks tasks, and each task on `agents` has a health check result, or until `wait` expires.

    `agents` has the IDs of the agents that are drained next. The result is Marathon's last answer, even if tasks are missing.
    """
    apps: Apps | NoApps = NoApps("")
    own = [each for each in evicted if matches_name(each.framework, group.framework_name)]
    # Marathon's own list of tasks doesn't name the framework.
    own = [replace(each, framework="") for each in own]
    for _ in wait.polls():
        apps = host.apps(group.service)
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


def _marathons(cluster: Cluster) -> list[Group]:
    return [
        each
        for each in groups_of("marathon", cluster.plan.groups)
        if each.service not in cluster.options.names("unchecked")
    ]
