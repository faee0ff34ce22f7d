"""Names the work that a drain interrupts: jobs of Chronos, which aren't replaced, and apps that lose all their instances.

A drain kills the tasks on a Mesos agent. Suppose that the agent runs one of two tasks of Marathon's `web`, the only task of `db`,
and "ChronosTask:report". For those three tasks:

    among          ["report"]
    apps_of        App("marathon", "db", count=1) and App("marathon", "web", count=2)
    stopped_apps   ["marathon db"]
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from ..base.wording import listed
from ..facts.master_state import MasterState, MesosTask
from ..inputs.plan import Group, Step
from ..run.run import Run, RunTable
from ..run.task import Call, Task
from .evictions import App

NO_RERUN = "Chronos doesn't run a killed job again before its next schedule."

_master_state: RunTable[list[MasterState]] = RunTable("jobs")
"""The master state with the running tasks. The list is empty if the masters were queried, but didn't report them."""


def groups_of(daemon: str, groups: Iterable[Group]) -> list[Group]:
    """The groups of a daemon. A service is named after its daemon, with an optional suffix."""
    return [each for each in groups if each.service.startswith(daemon)]


def is_instance(run: Run, framework: str, daemon: str) -> bool:
    """Whether the framework that has registered under this name is an instance of the daemon."""
    names = [each.framework_name for each in groups_of(daemon, run.plan.groups)]
    return framework.startswith(daemon) or framework in names


def among(run: Run, tasks: Iterable[MesosTask]) -> list[str]:
    """The names of the Chronos jobs among these tasks."""
    jobs = [each for each in tasks if is_instance(run, each.framework, "chronos")]
    return sorted({each.name.removeprefix("ChronosTask:") for each in jobs})


def apps_of(run: Run, master_state: MasterState, tasks: Collection[MesosTask]) -> list[App]:
    """The apps of those tasks that their frameworks replace, with the number of their healthy tasks.

    If a framework gives each task a unique name, all its tasks form one app, whose name is empty. The caller fills in `killed`.
    """
    non_jobs = [each for each in tasks if not among(run, [each])]
    reusing_names = {each for each in {task.framework for task in non_jobs} if _reuses_names(run, master_state, each)}
    keys = sorted({(each.framework, each.name if each.framework in reusing_names else "") for each in non_jobs})
    # The given tasks count too, because `serving_tasks` omits those on an agent whose drain has already begun.
    apps, healthy = (
        [App(*key, count=0, killed={}, since=master_state.clock) for key in keys],
        {*master_state.serving_tasks, *tasks},
    )
    return [replace(app, count=len(app.select(healthy))) for app in apps]


def _reuses_names(run: Run, master_state: MasterState, framework: str) -> bool:
    """Whether a replacement has the name of the killed task.

    Marathon names a task after its app, but some frameworks use unique names.
    """
    names = [each.name for each in master_state.tasks if each.framework == framework]
    return is_instance(run, framework, "marathon") or len(set(names)) < len(names)


def stopped_apps(run: Run, master_state: MasterState, killed: Collection[MesosTask]) -> list[str]:
    """The apps that have no healthy task besides these."""
    # A task that the masters hide has no framework, so its app is unknown.
    healthy = [each for each in killed if each.is_up and each.framework]
    return [str(app) for app in apps_of(run, master_state, healthy) if app.count == len(app.select(healthy))]


def calls(run: Run) -> list[Call]:
    """The call that lists the running tasks on a healthy master, so that a dry run can warn about them.

    It runs before the plan is compared with the hosts, so it has to consider all planned steps, even those that are already done.
    """
    plan, masters = run.plan, run.plan.masters
    # If the deployed state isn't known, the plan lists only backups, so an unlisted step may drain.
    may_drain = bool(run.scope.maintenance) or not plan.has_state_file or any(step.drains for step in plan.steps)
    has_agents = any(each.is_agents for each in plan.groups)
    if not (run.scope.is_review and may_drain and has_agents):
        return []
    probe_results = {
        host: facts.probe_results.get(masters.service) for host, facts in run.cluster.gathered_facts.all().items()
    }
    return [Call("list_tasks", host) for host, probe in probe_results.items() if probe and probe.is_serving][:1]


def list_tasks(task: Task) -> None:
    master_state = task.host.master_state("agents", "frameworks", "tasks")
    _master_state(task.run).put([master_state] if isinstance(master_state, MasterState) else [])


def warnings(run: Run, steps: Sequence[Step]) -> list[str]:
    drains = [step for step in steps if step.drains]
    drained = {host: run.cluster.probe_result(host, step.service).agent_id for step in drains for host in step.hosts}
    master_states = _master_state(run).get()
    if not drained or master_states is None:
        return []
    found = [_jobs_warning(run, drained, master_states)] if groups_of("chronos", run.plan.groups) else []
    for master_state in master_states:
        apps = [
            f"{app} on {host}"
            for host, each in drained.items()
            for app in stopped_apps(run, master_state, master_state.tasks_on(each))
        ]
        found += (
            [
                f"One agent has all instances of these apps, so its drain stops them until they are replaced: {listed(apps)}."
            ]
            if apps
            else []
        )
    return list(filter(None, found))


def _jobs_warning(run: Run, drained: Mapping[str, str], master_states: Sequence[MasterState]) -> str:
    if not master_states or master_states[0].hidden_frameworks:
        return f"The masters don't report which jobs are running on {listed(drained)}. {NO_RERUN}"
    jobs = [
        f"{job} on {host}" for host, agent in drained.items() for job in among(run, master_states[0].tasks_on(agent))
    ]
    return f"The drain would kill these running jobs: {listed(jobs)}. {NO_RERUN}" if jobs else ""
