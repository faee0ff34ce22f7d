"""The record of the tasks that have to return after a drain.

The masters' hosts store it before the drain, so the next run verifies those tasks if this one fails or is killed.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass

from ..base.errors import RolloutError, UnreachableError
from ..cluster.cluster import Cluster
from ..facts.facts import Facts
from ..facts.master_state import MesosTask
from ..hosts.connection import Command, Label
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..inputs.scripts import ANY_SERVICE
from ..work.progress import MesosProgress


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


def recorded(cluster: Cluster, mesos: MesosProgress) -> list[App]:
    try:
        return [App(**each) for each in json.loads(_latest_record(cluster, mesos)[1])]
    except (ValueError, TypeError) as error:
        path = f"/var/lib/mesosc/{cluster.plan.masters.service}.displaced"
        raise RolloutError(f"{path} is damaged. If no tasks are missing, delete it on all masters.") from error


def record(host: Host, cluster: Cluster, mesos: MesosProgress, apps: Sequence[App]) -> None:
    version, text = _latest_record(cluster, mesos)
    if (changed := json.dumps([asdict(each) for each in apps])) != text:
        mesos.evictions = (version + 1, changed)
    _write_record(host, cluster, mesos)


def copy_record(hosts: Hosts, label: Label, cluster: Cluster, mesos: MesosProgress) -> None:
    """Copies the record to each master's host, because the next run may not reach the master that this run has queried."""
    for host in [hosts.at(name, label) for name in cluster.plan.masters.members if name in cluster.reached]:
        with suppress(UnreachableError):
            _write_record(host, cluster, mesos)


def _write_record(host: Host, cluster: Cluster, mesos: MesosProgress) -> None:
    version, text = _latest_record(cluster, mesos)
    if version != mesos.stored_evictions.get(host.name, 0):
        line = f"{version} {text}\n".encode()
        command = Command(ANY_SERVICE, ("note_displaced", cluster.plan.masters.service), input=line)
        host.checked(host.run_locked(command), "The drained tasks can't be recorded")
        mesos.stored_evictions[host.name] = version


def _latest_record(cluster: Cluster, mesos: MesosProgress) -> tuple[int, str]:
    """The version of the latest record, and its apps as JSON."""
    found = [cluster.facts_of(host).evicted_tasks for host in cluster.plan.masters.members]
    return mesos.evictions or max([Facts().evicted_tasks, *found])
