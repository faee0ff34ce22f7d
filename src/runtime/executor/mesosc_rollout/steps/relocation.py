"""Verifies that the frameworks replace drained tasks. Draining faster than that would take all instances of an app down.

Marathon is asked first (mesos/app_health.py). The masters then confirm its answer, and are the only source for other frameworks.

Suppose that the app `web` has two tasks, one of them on a1, and a step drains a1 and then a2:

    before a1        `before_drain` records App("marathon", "web", count=2, killed={"a1": 1}, …) on the masters' hosts
    before a2        `before_drain` waits until `web` has two healthy tasks again, and records what a2's drain will kill
    after the step   `after_drains` waits for those tasks
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..facts.marathon import NoApps
from ..facts.master_state import MasterState
from ..hosts.host import Host
from ..inputs.plan import Plan
from ..mesos import app_health, evictions, jobs
from ..mesos.app_health import Answer, MarathonAnswers
from ..mesos.evictions import App
from ..mesos.registration import list_agents
from ..mesos.replacements import Patience, Shortfall, Wait, shortfall_of
from ..work.notes import Notes
from ..work.progress import Progress
from .batch import Batch

STABLE_SECONDS = 10
"""How long a replacement has to run before it counts."""
RESUME_SECONDS = 6 * 24 * 3600
CANARY_SECONDS = 30
"""Replaces STABLE_SECONDS for the first replacements of a run, if more drains depend on them."""
HIDDEN = (
    "`acls` or `firewall_rules` hides tasks from mesosc, so it could only verify their number after a drain, and their health "
    "is unknown. Check that the right tasks are running."
)


@dataclass(frozen=True)
class Sources:
    """Where the health of tasks comes from, during one wait."""

    host: Host
    """The master to query."""
    answers: MarathonAnswers
    cluster: Cluster
    progress: Progress
    index: int
    """The step that drains."""

    def master_state(self) -> MasterState:
        step = self.progress.step(self.index)
        listed_now = list_agents(self.host, self.cluster, step, "No more agents were drained.", "frameworks", "tasks")
        return self.answers.with_task_health(listed_now)


def before_drain(host: Host, marathons: Sequence[Host], batch: Batch, notes: Notes) -> None:
    """Verifies the earlier drains, and records the tasks that this one will kill. `host` is a master."""
    cluster, progress = batch.cluster, batch.progress
    if not _has_agents(cluster.plan):
        evictions.record(host, cluster, progress.mesos, [])
        return
    ids, patience = batch.identities(), Patience(_stable_seconds(progress, batch.index), batch.hosts)
    answers = app_health.ask(marathons, cluster, evictions.recorded(cluster, progress.mesos), patience, ids.values())
    sources = Sources(host, answers, cluster, progress, batch.index)
    master_state = sources.master_state()
    affected = [each for identity in ids.values() for each in master_state.tasks_on(identity) if each.is_up]
    # An app `is_warning` if a run has ended without its lost tasks. It is only required if this drain affects it too, and it is
    # dropped from the record after RESUME_SECONDS.
    apps = [
        each
        for each in evictions.recorded(cluster, progress.mesos)
        if not each.is_warning or master_state.clock - each.since < RESUME_SECONDS
    ]
    required_apps = evictions.required_before_drain(apps, affected)
    kept = _verify(sources, notes, apps, required_apps, patience)
    latest = sources.master_state() if required_apps else master_state
    evictions.record(host, cluster, progress.mesos, _with_affected_apps(sources, notes, kept, ids, latest))


def after_drains(
    host: Host, marathons: Sequence[Host], cluster: Cluster, progress: Progress, notes: Notes, index: int
) -> None:
    """Verifies the last drains of a step. `host` is a master."""
    apps, patience = (
        evictions.recorded(cluster, progress.mesos),
        Patience(_stable_seconds(progress, index), _undrained_hosts(progress, index)),
    )
    sources = Sources(host, app_health.ask(marathons, cluster, apps, patience, ()), cluster, progress, index)
    evictions.record(
        host,
        cluster,
        progress.mesos,
        _verify(sources, notes, apps, evictions.required_before_drain(apps, ()), patience),
    )


def _has_agents(plan: Plan) -> bool:
    """Tasks have nowhere to go if all agents are removed."""
    return any(each.is_agents and each.members for each in plan.groups)


def _with_affected_apps(
    sources: Sources, notes: Notes, known: Sequence[App], ids: Mapping[str, str], master_state: MasterState
) -> list[App]:
    """Adds the apps that have tasks on the agents `ids` to the `known` ones, and warns of the work that the drain interrupts."""
    apps = {(each.framework, each.name): each for each in known}
    earlier = {each for identity in ids.values() for each in master_state.tasks_on(identity)}
    # The names of the tasks that have failed in the last five minutes.
    failing = {
        each.name
        for each in master_state.tasks
        if each.state == "TASK_FAILED" and master_state.clock - each.updated < 300
    }
    # Some tasks have to be observed for a while first: an app may already be in a crash loop, and a task that ends
    # between two requests to the master looks like a hidden one. Hidden tasks, as with `acls`, have no framework.
    if any(not each.framework or each.name in failing for each in earlier):
        sources.host.clock.sleep(_stable_seconds(sources.progress, sources.index))
        master_state = sources.master_state()
    affected = {
        host: [each for each in master_state.tasks_on(ids[host]) if each in earlier and each.is_up] for host in ids
    }
    all_affected = [each for tasks in affected.values() for each in tasks]
    for host, tasks in affected.items():
        if killed_jobs := jobs.among(sources.cluster.plan, tasks):
            notes.warn(f"The drain of {host} has killed {listed(killed_jobs)}. {jobs.NO_RERUN}", f"jobs {host}")
    if stopped := jobs.stopped_apps(sources.cluster.plan, master_state, all_affected):
        notes.warn(f"The drain of {listed(ids)} stopped all instances of {listed(stopped)}.", f"stopped {min(ids)}")
    for new in jobs.apps_of(sources.cluster.plan, master_state, all_affected):
        app = apps.get((new.framework, new.name), new)
        killed = {host: count for host, tasks in affected.items() if (count := len(app.select(tasks)))}
        count = max(app.count, new.count)
        # If a host's drain is resumed, its first count stays, because that includes the tasks that are already gone.
        apps[app.framework, app.name] = replace(app, count=count, killed={**killed, **app.killed}, is_warning=False)
    # The app without a framework and a name stands for all hidden tasks.
    if ("", "") in apps:
        notes.warn(HIDDEN, "hidden tasks")
    return list(apps.values())


def _verify(
    sources: Sources,
    notes: Notes,
    apps: Sequence[App],
    required_apps: Sequence[App],
    patience: Patience,
) -> list[App]:
    """Waits until the killed tasks are replaced, and returns the apps to keep in the record."""
    missing = _await_replacements(sources, notes, required_apps, patience) if required_apps else []
    lost = [each.app for each in missing]
    # An app that has passed stays in the record if it lost tasks on an undrained host, because those weren't required yet.
    kept = [
        app
        for app in apps
        if app not in required_apps or (app not in lost and not set(patience.undrained_hosts).isdisjoint(app.killed))
    ]
    if not missing:
        return kept
    hosts, undrained = (
        sorted({host for app in lost for host in app.killed}),
        _undrained_hosts(sources.progress, sources.index),
    )
    is_failing = any(each.is_failing for each in missing)
    problem = (
        f"The drain of {listed(hosts)} killed tasks that have no healthy replacements: {listed(map(str, missing))}. "
        + ("Check the replacements' logs." if is_failing else "Check the frameworks, and that the agents have room.")
    )
    is_accepted = sources.host.options.flag("ignore_lost_tasks")
    if not is_accepted and (undrained or is_failing):
        # The apps that have returned no longer hold up later drains.
        evictions.record(sources.host, sources.cluster, sources.progress.mesos, [*kept, *lost])
        rest = f"Not drained: {listed(undrained)}. " if undrained else ""
        raise RolloutError(
            f"{problem}\n{rest}When the tasks are back, [[again]]. "
            f"If they are no longer needed, or can't move, add {suggested_flag('ignore_lost_tasks')}"
        )
    notes.warn(problem, f"relocation {hosts[0]}")
    return kept if is_accepted else [*kept, *(replace(app, is_warning=True) for app in lost)]


def _await_replacements(
    sources: Sources, notes: Notes, required_apps: Sequence[App], patience: Patience
) -> list[Shortfall]:
    """Polls the masters, and returns a `Shortfall` for each required app that still lacks tasks at the end.

    Tasks that were killed on undrained hosts aren't required yet, because a task may be pinned to its host.
    """
    answers, wait = sources.answers, Wait(sources.host, patience)
    missing: list[Shortfall] = []
    for _ in wait.polls():
        master_state = sources.master_state()
        asked = [(app, answers.for_app(app, master_state)) for app in required_apps]
        wait.observe(master_state.usable_tasks)
        missing = [each for app, answer in asked if wait.lacks(each := _shortfall(wait, app, answer, master_state))]
        # `app_health.ask` has already waited for the apps that Marathon's answer covers, so only the others prolong
        # this loop. `wait.polls` reads them, and allows more time if their replacements only await a health check.
        wait.shortfalls = [each for each in missing if isinstance(answers.for_app(each.app, master_state), NoApps)]
        if not wait.shortfalls:
            break
    _warn_of_unknown_health(notes, [(app, answer) for app, answer in asked if isinstance(answer, NoApps)])
    if not missing:
        sources.progress.mesos.has_relocated = True
    return missing


def _shortfall(wait: Wait, app: App, answer: Answer | NoApps, master_state: MasterState) -> Shortfall:
    if isinstance(answer, Answer):
        found = shortfall_of(app, answer.apps.wanted.get(app.name, 0), master_state.usable_tasks, answer.stable_ids)
    else:
        found = shortfall_of(app, None, master_state.usable_tasks, wait.stable_ids)
    recent = [each for each in app.select(master_state.tasks) if each.updated >= app.since]
    # Marathon's tasks are meant to keep running, so any exit is a crash.
    is_marathon = jobs.is_instance(wait.host.plan, app.framework, "marathon")
    crash_states = {"TASK_FAILED", "TASK_FINISHED"} if is_marathon else {"TASK_FAILED"}
    # For other frameworks, a task that has finished successfully since the drain began needs no replacement.
    finished = sum(each.state == "TASK_FINISHED" for each in recent if each.state not in crash_states)
    crashes = sum(each.state in crash_states for each in recent if each.started >= app.since)
    return replace(found, missing=found.missing - finished, crashes=crashes)


def _warn_of_unknown_health(notes: Notes, unasked: Sequence[tuple[App, NoApps]]) -> None:
    pairs = (((app.framework, absence.reason), app.name) for app, absence in unasked if app.framework)
    for (framework, reason), names in by_key(pairs).items():
        warning = (
            f"It is unknown whether {framework} considers {listed(filter(None, names)) or 'its tasks'} healthy after the drain, "
            f"because {reason}. Only the masters' view of the tasks was checked."
        )
        notes.warn(warning, f"unknown health {framework}")


def _stable_seconds(progress: Progress, index: int) -> int:
    return CANARY_SECONDS if _undrained_hosts(progress, index) and not progress.mesos.has_relocated else STABLE_SECONDS


def _undrained_hosts(progress: Progress, index: int) -> list[str]:
    steps = progress.steps
    return [host for later in range(index, len(steps)) if steps[later].drains for host in progress.remaining(later)]
