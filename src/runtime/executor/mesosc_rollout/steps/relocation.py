"""Verifies that the frameworks replace drained tasks. Draining faster than that would take all instances of an app down.

Marathon is asked first (mesos/app_health.py). The masters then confirm its answer, and are the only source for other frameworks.

Suppose that the app `web` has two tasks, one of them on a1, and a step drains a1 and then a2:

    before a1        `await_relocation` records App("marathon", "web", count=2, killed={"a1": 1}, …) on the masters' hosts
    before a2        `await_relocation` waits until `web` has two healthy tasks again, and records what a2's drain will kill
    after the step   `check_relocation` waits for those tasks

These run on a master, and read the master state. Just before, `await_apps` or `check_apps` asks Marathon on its own host. The
`check_*` tasks belong to the health check, whose `task.step` is the next step.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..facts.marathon import NoApps
from ..facts.master_state import MasterState
from ..mesos import app_health, evictions, jobs
from ..mesos.app_health import Answer, MarathonAnswers
from ..mesos.evictions import App
from ..mesos.registration import list_agents, master_to_query
from ..mesos.replacements import Shortfall, Wait, shortfall_of
from ..run.restart_progress import RESUME_SECONDS
from ..run.run import Run, RunTable
from ..run.task import Call, Task
from .batch import Batch, copy_calls

STABLE_SECONDS = 10
"""How long a replacement has to run before it counts."""
CANARY_SECONDS = 30
"""Replaces STABLE_SECONDS for the first replacements of a run, if more drains depend on them."""
HIDDEN = (
    "`acls` or `firewall_rules` hides tasks from mesosc, so it could only verify their number after a drain, and their health "
    "is unknown. Check that the right tasks are running."
)

_has_canary: RunTable[bool] = RunTable("relocated")


def calls_after_step(run: Run, index: int) -> list[Call]:
    """The checks after a step that drains agents. `copy_calls` then copies the record to all masters' hosts."""
    master = master_to_query(run, run.step(index)) if run.step(index).drains else ""
    if not master:
        return []
    return [*app_health.calls(run, "check_apps"), Call("check_relocation", master), *copy_calls(run)]


def await_apps(task: Task) -> None:
    """Before a batch: waits until Marathon reports the required apps as healthy, and stores its answer for `await_relocation`.

    It also waits until the tasks on the batch's agents have the results of their health checks, which shows how many must return.
    """
    if _has_agents(task.run):
        batch = Batch(task.run, task.step)
        app_health.await_apps(task, _wait(task.run, task.step, batch.hosts), batch.identities().values())


def await_relocation(task: Task) -> None:
    """Before a batch: verifies the earlier drains, and notes the tasks that this one will kill."""
    run, batch, answers = task.run, Batch(task.run, task.step), app_health.take_answers(task.run)
    if not _has_agents(run):
        evictions.record(task, [])
        return
    ids, master_state = batch.identities(), _master_state(task, task.step, answers)
    affected = [each for identity in ids.values() for each in master_state.tasks_on(identity) if each.is_up]
    # An app `is_warning` if a run has ended without its lost tasks. It is only required if this drain affects it too, and it is
    # dropped from the record after RESUME_SECONDS, which is six days.
    apps = [
        each
        for each in evictions.recorded(run)
        if not each.is_warning or master_state.clock - each.since < RESUME_SECONDS
    ]
    required_apps = evictions.required_before_drain(apps, affected)
    kept = _verify(task, task.step, answers, apps, required_apps, batch.hosts)
    evictions.record(
        task,
        _with_affected_apps(
            task,
            answers,
            kept,
            ids,
            _master_state(task, task.step, answers) if required_apps else master_state,
        ),
    )


def check_apps(task: Task) -> None:
    """Like `await_apps`, but after the step, for `check_relocation`. No batch follows, so there are no agents to pass."""
    index = task.step - 1
    app_health.await_apps(task, _wait(task.run, index, _undrained_hosts(task.run, index)), ())


def check_relocation(task: Task) -> None:
    run, index = task.run, task.step - 1
    apps, answers = evictions.recorded(run), app_health.take_answers(run)
    evictions.record(
        task,
        _verify(task, index, answers, apps, evictions.required_before_drain(apps, ()), _undrained_hosts(run, index)),
    )


def _has_agents(run: Run) -> bool:
    """Tasks have nowhere to go if all agents are removed."""
    return any(each.is_agents and each.members for each in run.plan.groups)


def _with_affected_apps(
    task: Task, answers: MarathonAnswers, known: Sequence[App], ids: Mapping[str, str], master_state: MasterState
) -> list[App]:
    """Adds the apps that have tasks on the agents `ids` to the `known` ones, and warns of the work that the drain interrupts."""
    run, apps = task.run, {(each.framework, each.name): each for each in known}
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
        run.controller.sleep(_stable_seconds(run, task.step))
        master_state = _master_state(task, task.step, answers)
    affected = {
        host: [each for each in master_state.tasks_on(ids[host]) if each in earlier and each.is_up] for host in ids
    }
    all_affected = [each for tasks in affected.values() for each in tasks]
    for host, tasks in affected.items():
        if killed_jobs := jobs.among(run, tasks):
            run.warnings.put(f"The drain of {host} has killed {listed(killed_jobs)}. {jobs.NO_RERUN}", f"jobs {host}")
    if stopped := jobs.stopped_apps(run, master_state, all_affected):
        run.warnings.put(
            f"The drain of {listed(ids)} stopped all instances of {listed(stopped)}.", f"stopped {min(ids)}"
        )
    for new in jobs.apps_of(run, master_state, all_affected):
        app = apps.get((new.framework, new.name), new)
        killed = {host: count for host, tasks in affected.items() if (count := len(app.select(tasks)))}
        count = max(app.count, new.count)
        # If a host's drain is resumed, its first count stays, because that includes the tasks that are already gone.
        apps[app.framework, app.name] = replace(app, count=count, killed={**killed, **app.killed}, is_warning=False)
    # The app without a framework and a name stands for all hidden tasks.
    if ("", "") in apps:
        run.warnings.put(HIDDEN, "hidden tasks")
    return list(apps.values())


def _verify(
    task: Task,
    index: int,
    answers: MarathonAnswers,
    apps: Sequence[App],
    required_apps: Sequence[App],
    undrained_hosts: Collection[str],
) -> list[App]:
    """Waits until the killed tasks are replaced, and returns the apps to keep in the record."""
    run = task.run
    missing = _await_replacements(task, index, answers, required_apps, undrained_hosts) if required_apps else []
    lost = [each.app for each in missing]
    # An app that has passed stays in the record if it lost tasks on an undrained host, because those weren't required yet.
    kept = [
        app
        for app in apps
        if app not in required_apps or (app not in lost and not set(undrained_hosts).isdisjoint(app.killed))
    ]
    if not missing:
        return kept
    hosts, undrained = sorted({host for app in lost for host in app.killed}), _undrained_hosts(run, index)
    is_failing = any(each.is_failing for each in missing)
    problem = (
        f"The drain of {listed(hosts)} killed tasks that have no healthy replacements: {listed(map(str, missing))}. "
        + ("Check the replacements' logs." if is_failing else "Check the frameworks, and that the agents have room.")
    )
    is_accepted = run.options.flag("ignore_lost_tasks")
    if not is_accepted and (undrained or is_failing):
        # The apps that have returned no longer hold up later drains.
        evictions.record(task, [*kept, *lost])
        rest = f"Not drained: {listed(undrained)}. " if undrained else ""
        raise RolloutError(
            f"{problem}\n{rest}When the tasks are back, [[again]]. "
            f"If they are no longer needed, or can't move, add {suggested_flag('ignore_lost_tasks')}"
        )
    run.warnings.put(problem, f"relocation {hosts[0]}")
    return kept if is_accepted else [*kept, *(replace(app, is_warning=True) for app in lost)]


def _await_replacements(
    task: Task, index: int, answers: MarathonAnswers, required_apps: Sequence[App], undrained_hosts: Collection[str]
) -> list[Shortfall]:
    """Polls the masters, and returns a `Shortfall` for each required app that still lacks tasks at the end.

    Tasks that were killed on the `undrained_hosts` aren't required yet, because a task may be pinned to its host.
    """
    run, wait = task.run, _wait(task.run, index, undrained_hosts)
    missing: list[Shortfall] = []
    for _ in wait.polls():
        master_state = _master_state(task, index, answers)
        sources = [(app, answers.for_app(app, master_state)) for app in required_apps]
        wait.observe(master_state.usable_tasks)
        missing = [each for app, answer in sources if wait.lacks(each := _shortfall(wait, app, answer, master_state))]
        # `await_apps` or `check_apps` has already waited for the apps that Marathon's answer covers, so only the others prolong
        # this loop. `wait.polls` reads them, and allows more time if their replacements only await a health check.
        wait.shortfalls = [each for each in missing if isinstance(answers.for_app(each.app, master_state), NoApps)]
        if not wait.shortfalls:
            break
    _warn_of_unknown_health(run, [(app, answer) for app, answer in sources if isinstance(answer, NoApps)])
    if not missing:
        _has_canary(run).put(True)
    return missing


def _shortfall(wait: Wait, app: App, answer: Answer | NoApps, master_state: MasterState) -> Shortfall:
    if isinstance(answer, Answer):
        found = shortfall_of(app, answer.apps.wanted.get(app.name, 0), master_state.usable_tasks, answer.stable_ids)
    else:
        found = shortfall_of(app, None, master_state.usable_tasks, wait.stable_ids)
    recent = [each for each in app.select(master_state.tasks) if each.updated >= app.since]
    # Marathon's tasks are meant to keep running, so any exit is a crash.
    is_marathon = jobs.is_instance(wait.run, app.framework, "marathon")
    crash_states = {"TASK_FAILED", "TASK_FINISHED"} if is_marathon else {"TASK_FAILED"}
    # For other frameworks, a task that has finished successfully since the drain began needs no replacement.
    finished = sum(each.state == "TASK_FINISHED" for each in recent if each.state not in crash_states)
    crashes = sum(each.state in crash_states for each in recent if each.started >= app.since)
    return replace(found, missing=found.missing - finished, crashes=crashes)


def _warn_of_unknown_health(run: Run, unasked: Sequence[tuple[App, NoApps]]) -> None:
    pairs = (((app.framework, absence.reason), app.name) for app, absence in unasked if app.framework)
    for (framework, reason), names in by_key(pairs).items():
        warning = (
            f"It is unknown whether {framework} considers {listed(filter(None, names)) or 'its tasks'} healthy after the drain, "
            f"because {reason}. Only the masters' view of the tasks was checked."
        )
        run.warnings.put(warning, f"unknown health {framework}")


def _wait(run: Run, index: int, undrained_hosts: Collection[str]) -> Wait:
    return Wait(run, _stable_seconds(run, index), undrained_hosts)


def _stable_seconds(run: Run, index: int) -> int:
    return CANARY_SECONDS if _undrained_hosts(run, index) and not _has_canary(run).get() else STABLE_SECONDS


def _master_state(task: Task, index: int, answers: MarathonAnswers) -> MasterState:
    return answers.with_task_health(list_agents(task, index, "No more agents were drained.", "frameworks", "tasks"))


def _undrained_hosts(run: Run, index: int) -> list[str]:
    steps = run.rollout.steps
    return [host for later in range(index, len(steps)) if steps[later].drains for host in run.remaining(later)]
