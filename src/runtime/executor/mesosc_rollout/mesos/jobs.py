"""Names the work that a drain interrupts: jobs of Chronos, which aren't replaced, and apps that lose all their instances.

A drain kills the tasks on a Mesos agent. Suppose that the agent runs one of two tasks of Marathon's `web`, the only task of `db`,
and "ChronosTask:report". For those three tasks:

    among          ["report"]
    apps_of        App("marathon", "db", count=1) and App("marathon", "web", count=2)
    stopped_apps   ["marathon db"]
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.master_state import MasterState, MesosTask
from ..hosts.host import Host
from ..inputs.plan import Group, Plan, Step
from ..work.request import Request
from ..work.survey import Survey
from .evictions import App

NO_RERUN = "Chronos doesn't run a killed job again before its next schedule."


def groups_of(daemon: str, groups: Iterable[Group]) -> list[Group]:
    """The groups of a daemon. A service is named after its daemon, with an optional suffix."""
    return [each for each in groups if each.service.startswith(daemon)]


def is_instance(plan: Plan, framework: str, daemon: str) -> bool:
    """Whether the framework that has registered under this name is an instance of the daemon."""
    names = [each.framework_name for each in groups_of(daemon, plan.groups)]
    return framework.startswith(daemon) or framework in names


def among(plan: Plan, tasks: Iterable[MesosTask]) -> list[str]:
    """The names of the Chronos jobs among these tasks."""
    jobs = [each for each in tasks if is_instance(plan, each.framework, "chronos")]
    return sorted({each.name.removeprefix("ChronosTask:") for each in jobs})


def apps_of(plan: Plan, master_state: MasterState, tasks: Collection[MesosTask]) -> list[App]:
    """The apps of those tasks that their frameworks replace, with the number of their healthy tasks.

    If a framework gives each task a unique name, all its tasks form one app, whose name is empty. The caller fills in `killed`.
    """
    non_jobs = [each for each in tasks if not among(plan, [each])]
    reusing_names = {each for each in {task.framework for task in non_jobs} if _reuses_names(plan, master_state, each)}
    keys = sorted({(each.framework, each.name if each.framework in reusing_names else "") for each in non_jobs})
    # The given tasks count too, because `serving_tasks` omits those on an agent whose drain has already begun.
    apps, healthy = (
        [App(*key, count=0, killed={}, since=master_state.clock) for key in keys],
        {*master_state.serving_tasks, *tasks},
    )
    return [replace(app, count=len(app.select(healthy))) for app in apps]


def _reuses_names(plan: Plan, master_state: MasterState, framework: str) -> bool:
    """Whether a replacement has the name of the killed task.

    Marathon names a task after its app, but some frameworks use unique names.
    """
    names = [each.name for each in master_state.tasks if each.framework == framework]
    return is_instance(plan, framework, "marathon") or len(set(names)) < len(names)


def stopped_apps(plan: Plan, master_state: MasterState, killed: Collection[MesosTask]) -> list[str]:
    """The apps that have no healthy task besides these."""
    # A task that the masters hide has no framework, so its app is unknown.
    healthy = [each for each in killed if each.is_up and each.framework]
    return [str(app) for app in apps_of(plan, master_state, healthy) if app.count == len(app.select(healthy))]


def master_to_query(cluster: Cluster, request: Request) -> str:
    """A healthy master that lists the running tasks, so that a dry run can warn about them; empty if none is needed.

    The query runs before the plan is compared with the hosts, so it has to consider all planned steps, even those that are already done.
    """
    plan, masters = cluster.plan, cluster.plan.masters
    # If the deployed state isn't known, the plan lists only backups, so an unlisted step may drain.
    may_drain = bool(request.maintenance) or not plan.has_state_file or any(step.drains for step in plan.steps)
    has_agents = any(each.is_agents for each in plan.groups)
    if not (request.is_review and may_drain and has_agents):
        return ""
    probe_results = {host: facts.probe_results.get(masters.service) for host, facts in cluster.gathered_facts.items()}
    return next((host for host, probe in probe_results.items() if probe and probe.is_serving), "")


def list_tasks(host: Host) -> list[MasterState]:
    master_state = host.master_state("agents", "frameworks", "tasks")
    return [master_state] if isinstance(master_state, MasterState) else []


def warnings(cluster: Cluster, survey: Survey, steps: Sequence[Step]) -> list[str]:
    drains = [step for step in steps if step.drains]
    drained = {host: cluster.probe_result(host, step.service).agent_id for step in drains for host in step.hosts}
    master_states = survey.running_tasks
    if not drained or master_states is None:
        return []
    found = [_jobs_warning(cluster.plan, drained, master_states)] if groups_of("chronos", cluster.plan.groups) else []
    for master_state in master_states:
        apps = [
            f"{app} on {host}"
            for host, each in drained.items()
            for app in stopped_apps(cluster.plan, master_state, master_state.tasks_on(each))
        ]
        found += (
            [
                f"One agent has all instances of these apps, so its drain stops them until they are replaced: {listed(apps)}."
            ]
            if apps
            else []
        )
    return list(filter(None, found))


def _jobs_warning(plan: Plan, drained: Mapping[str, str], master_states: Sequence[MasterState]) -> str:
    if not master_states or master_states[0].hidden_frameworks:
        return f"The masters don't report which jobs are running on {listed(drained)}. {NO_RERUN}"
    jobs = [
        f"{job} on {host}" for host, agent in drained.items() for job in among(plan, master_states[0].tasks_on(agent))
    ]
    return f"The drain would kill these running jobs: {listed(jobs)}. {NO_RERUN}" if jobs else ""
