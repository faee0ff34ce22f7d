"""Verifies that the frameworks replace drained tasks. Draining faster than that would take all instances of an app down.

Before a drain, the masters' hosts record which tasks have to return, so the next run verifies them if this one fails or is killed.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, replace

from ..base.advice import offer
from ..base.errors import RolloutError, UnreachableError
from ..base.store import Table
from ..base.wording import listed
from ..facts.facts import Facts
from ..facts.roster import MesosTask, Roster
from ..inputs.scripts import ANY_SERVICE
from ..mesos import jobs
from ..mesos.registration import list_agents, registrar_for
from ..run.connection import Command
from ..run.restart_progress import RESUME_SECONDS
from ..run.run import Run, RunTable
from ..run.task import Call, Task
from .batch import Batch, copy_calls

RELOCATION_SECONDS = 60
"""How long the frameworks get to start the replacements."""
STABLE_SECONDS = 10
"""How long a task has to run before it counts, because a crash loop has running tasks too."""
CANARY_SECONDS = 30
"""Replaces STABLE_SECONDS for the first replacements of a run, if more drains depend on them."""
HIDDEN = (
    "`acls` or `firewall_rules` hides tasks from mesosc, so it could only verify their number after a drain. "
    "Check that the right tasks are running."
)

_has_canary: RunTable[bool] = RunTable("relocated")
_new_record: RunTable[tuple[int, str]] = RunTable("displaced")


@dataclass(frozen=True)
class App:
    """Tasks that can replace each other, some of which a drain kills."""

    framework: str
    """The framework's name; empty for the tasks that the masters hide."""
    name: str
    """The name of the tasks; empty if the app stands for all tasks of the framework."""
    count: int
    """How many of the app's tasks ran in the cluster before the drain."""
    killed: Mapping[str, int]
    """How many of the app's tasks were killed, by host."""
    since: int
    """When the drain began, by the leader's clock."""
    is_warning: bool = False
    """Whether a run has already succeeded without the lost tasks.

    For some days, the record still protects the app's other tasks.
    """

    def select(self, tasks: Collection[MesosTask]) -> list[MesosTask]:
        return [each for each in tasks if each.framework == self.framework and self.name in ("", each.name)]


@dataclass(frozen=True)
class _Shortfall:
    app: App
    count: int
    crashes: int

    def __str__(self) -> str:
        name = f"{self.app.framework} {self.app.name}".strip() or "hidden tasks"
        crashes = f"; crashed replacements: {self.crashes}" if self.crashes else ""
        return f"{name} ({self.count} of {self.app.count} missing{crashes})"


def calls_after_step(run: Run, index: int) -> list[Call]:
    registrar = registrar_for(run, run.step(index)) if run.step(index).drains else ""
    return [Call("check_relocation", registrar), *copy_calls(run)] if registrar else []


def await_relocation(task: Task) -> None:
    """Before a batch: verifies the earlier drains, and notes the tasks that this one will kill."""
    run, batch = task.run, Batch(task.run, task.step)
    # Tasks have nowhere to go if all agents are removed.
    if not any(each.registers and each.members for each in run.plan.groups):
        _record(task, [])
        return
    ids, roster = batch.identities(), _roster(task, task.step)
    affected = [each for identity in ids.values() for each in roster.tasks_on(identity)]
    apps = [each for each in _apps(run) if not each.is_warning or roster.clock - each.since < RESUME_SECONDS]
    due = [each for each in apps if not each.is_warning or each.select(affected)]
    kept = _verify(task, task.step, apps, due, batch.hosts)
    _record(task, _with_affected_apps(task, kept, ids, _roster(task, task.step) if due else roster))


def check_relocation(task: Task) -> None:
    apps, index = _apps(task.run), task.step - 1
    due = [each for each in apps if not each.is_warning]
    _record(task, _verify(task, index, apps, due, _pending(task.run, index)))


def _with_affected_apps(task: Task, known: Sequence[App], ids: Mapping[str, str], roster: Roster) -> list[App]:
    run, apps = task.run, {(each.framework, each.name): each for each in known}
    earlier = {each for identity in ids.values() for each in roster.tasks_on(identity)}
    failing = {each.name for each in roster.tasks if each.state == "TASK_FAILED" and roster.clock - each.updated < 300}
    # Some tasks have to be observed for a while first: an app may already be in a crash loop, and a task that ends
    # between two requests to the master looks like a hidden one.
    if any(not each.framework or each.name in failing for each in earlier):
        run.controller.sleep(_stable_seconds(run, task.step))
        roster = _roster(task, task.step)
    affected = {host: [each for each in roster.tasks_on(ids[host]) if each in earlier] for host in ids}
    for host, tasks in affected.items():
        if killed_jobs := jobs.among(run, tasks):
            run.warnings.put(f"The drain of {host} has killed {listed(killed_jobs)}. {jobs.NO_RERUN}", f"jobs {host}")
        affected[host] = [each for each in tasks if not jobs.among(run, [each])]
    all_affected = {each for tasks in affected.values() for each in tasks}
    frameworks = {each.framework for each in all_affected}
    named = {each for each in frameworks if _reuses_names(run, roster, each)}
    for key in sorted({(each.framework, each.name if each.framework in named else "") for each in all_affected}):
        app = apps.get(key, App(*key, count=0, killed={}, since=roster.clock))
        killed = {host: count for host, tasks in affected.items() if (count := len(app.select(tasks)))}
        count = max(app.count, len(app.select({*roster.serving_tasks, *all_affected})))
        apps[key] = replace(app, count=count, killed={**killed, **app.killed}, is_warning=False)
    if ("", "") in apps:
        run.warnings.put(HIDDEN, "hidden tasks")
    return list(apps.values())


def _verify(task: Task, index: int, apps: Sequence[App], due: Sequence[App], resumed: Collection[str]) -> list[App]:
    """Waits until the killed tasks are replaced, and returns the apps to keep in the record.

    A task may be pinned to its host, so it isn't required while its host is in `resumed`, which continues an earlier drain.
    """
    run, seconds, missing = task.run, _stable_seconds(task.run, index), []
    first_seen: dict[MesosTask, float] = {}
    for _ in run.polls(RELOCATION_SECONDS + seconds) if due else ():
        roster = _roster(task, index)
        first_seen = {each: first_seen.get(each, roster.time) for each in roster.serving_tasks}
        stable = [each for each, time in first_seen.items() if roster.time - time >= seconds]
        shortfalls = [_shortfall(run, app, roster, stable) for app in due]
        missing = [each for each in shortfalls if each.count > sum(each.app.killed.get(host, 0) for host in resumed)]
        if not missing:
            _has_canary(run).put(True)
            break
    lost = [each.app for each in missing]
    kept = [app for app in apps if app not in due or (app not in lost and not set(resumed).isdisjoint(app.killed))]
    if not missing:
        return kept
    hosts, pending = sorted({host for app in lost for host in app.killed}), _pending(run, index)
    problem = (
        f"The drain of {listed(hosts)} killed tasks that were not replaced within {RELOCATION_SECONDS} s: "
        f"{listed(map(str, missing))}. Check the frameworks, and that the agents have room."
    )
    is_accepted = run.options.flag("ignore_lost_tasks")
    if not is_accepted and (pending or any(each.crashes for each in missing)):
        rest = f"Not drained: {listed(pending)}. " if pending else ""
        raise RolloutError(
            f"{problem}\n{rest}When the tasks are back, [[again]]. "
            f"If they are no longer needed, or can't move, add {offer('ignore_lost_tasks')}"
        )
    run.warnings.put(problem, f"relocation {hosts[0]}")
    return kept if is_accepted else [*kept, *(replace(app, is_warning=True) for app in lost)]


def _shortfall(run: Run, app: App, roster: Roster, stable: Collection[MesosTask]) -> _Shortfall:
    recent = [each for each in app.select(roster.tasks) if each.updated >= app.since]
    # Marathon's tasks are meant to keep running, so any exit is a crash.
    is_marathon = jobs.is_instance(run, app.framework, "marathon")
    crash_states = {"TASK_FAILED", "TASK_FINISHED"} if is_marathon else {"TASK_FAILED"}
    finished = sum(each.state == "TASK_FINISHED" for each in recent if each.state not in crash_states)
    crashes = sum(each.state in crash_states for each in recent if each.started >= app.since)
    return _Shortfall(app, app.count - len(app.select(stable)) - finished, crashes)


def _stable_seconds(run: Run, index: int) -> int:
    return CANARY_SECONDS if _pending(run, index) and not _has_canary(run).get() else STABLE_SECONDS


def _reuses_names(run: Run, roster: Roster, framework: str) -> bool:
    """Whether a replacement has the name of the killed task.

    Marathon names a task after its app, but some frameworks use unique names.
    """
    names = [each.name for each in roster.tasks if each.framework == framework]
    return jobs.is_instance(run, framework, "marathon") or len(set(names)) < len(names)


def _roster(task: Task, index: int) -> Roster:
    return list_agents(task, index, "No more agents were drained.", "frameworks", "tasks")


def _pending(run: Run, index: int) -> list[str]:
    steps = run.rollout.steps
    return [host for later in range(index, len(steps)) if steps[later].drains for host in run.remaining(later)]


def _record(task: Task, apps: Sequence[App]) -> None:
    version, text = _latest_record(task.run)
    if (changed := json.dumps([asdict(each) for each in apps])) != text:
        _new_record(task.run).put((version + 1, changed))
    _write_record(task)


def copy_record(task: Task) -> None:
    """Copies the record to another master's host, because the next run may not reach the master that this run has queried."""
    with suppress(UnreachableError):
        _write_record(task)


def _write_record(task: Task) -> None:
    run, host, (version, text) = task.run, task.host, _latest_record(task.run)
    written: Table[int] = Table(run.store, "displaced-versions")
    if version != (written.get(host.name) or 0):
        line = f"{version} {text}\n".encode()
        command = Command(ANY_SERVICE, ("note_displaced", run.plan.masters.service), input=line)
        host.checked(host.run_locked(command), "The drained tasks can't be recorded")
        written.put(version, host.name)


def _latest_record(run: Run) -> tuple[int, str]:
    """The version of the latest record, and its apps as JSON."""
    found = [run.cluster.facts_of(host).displaced for host in run.plan.masters.members]
    return _new_record(run).get() or max([Facts().displaced, *found])


def _apps(run: Run) -> list[App]:
    try:
        return [App(**each) for each in json.loads(_latest_record(run)[1])]
    except (ValueError, TypeError) as error:
        path = f"/var/lib/mesosc/{run.plan.masters.service}.displaced"
        raise RolloutError(f"{path} is damaged. If no tasks are missing, delete it on all masters.") from error
