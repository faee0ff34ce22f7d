"""The record of the tasks that have to return after a drain.

The masters' hosts store it before the drain, so the next run verifies those tasks if this one fails or is killed.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass

from ..base.errors import RolloutError, UnreachableError
from ..base.store import Table
from ..facts.facts import Facts
from ..facts.master_state import MesosTask
from ..inputs.scripts import ANY_SERVICE
from ..run.connection import Command
from ..run.run import Run, RunTable
from ..run.task import Task

_new_record: RunTable[tuple[int, str]] = RunTable("displaced")


@dataclass(frozen=True)
class App:
    """Tasks that can replace each other, some of which a drain kills. Earlier versions of mesosc reject other fields."""

    framework: str
    """The framework's name; empty for the tasks that the masters hide."""
    name: str
    """The name of the tasks; empty if the app stands for all tasks of the framework."""
    count: int
    """How many of the app's tasks were healthy before the drain."""
    killed: Mapping[str, int]
    """How many of the app's tasks were killed, by host."""
    since: int
    """When the drain began, by the leader's clock."""
    is_warning: bool = False
    """Whether a run has already succeeded without the lost tasks.

    For some days, the record still protects the app's other tasks.
    """

    def select(self, tasks: Iterable[MesosTask]) -> list[MesosTask]:
        return [each for each in tasks if each.framework == self.framework and self.name in ("", each.name)]

    def __str__(self) -> str:
        return f"{self.framework} {self.name}".strip() or "hidden tasks"


def required_before_drain(apps: Iterable[App], affected: Sequence[MesosTask]) -> list[App]:
    """The apps that have to be healthy before a drain kills the `affected` tasks."""
    return [each for each in apps if not each.is_warning or each.select(affected)]


def recorded(run: Run) -> list[App]:
    try:
        return [App(**each) for each in json.loads(_latest_record(run)[1])]
    except (ValueError, TypeError) as error:
        path = f"/var/lib/mesosc/{run.plan.masters.service}.displaced"
        raise RolloutError(f"{path} is damaged. If no tasks are missing, delete it on all masters.") from error


def record(task: Task, apps: Sequence[App]) -> None:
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
    found = [run.cluster.facts_of(host).evicted_tasks for host in run.plan.masters.members]
    return _new_record(run).get() or max([Facts().evicted_tasks, *found])
