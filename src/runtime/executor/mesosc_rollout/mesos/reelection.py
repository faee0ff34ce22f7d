"""Checks that Chronos has registered again after an election in ZooKeeper.

Its leader stops its scheduler when the connection drops, and can fail to start another one (seen with 3.0.2). It then runs no
jobs, although it answers its health check, and the masters list it as active.
"""

from __future__ import annotations

from collections.abc import Sequence

from ..facts.master_state import MasterState
from ..inputs.plan import Group
from ..run.run import RunTable
from ..run.task import Task
from .jobs import groups_of

REGISTRATION_SECONDS = 30

unverified_election: RunTable[float] = RunTable("unverified-election")
"""When the run took a leader of ZooKeeper down, by the controller's clock. It is 0 after the check."""


def warn_of_stalled_frameworks(task: Task, frameworks: Sequence[Group]) -> None:
    """Warns if Chronos hasn't registered again.

    That isn't a failure: Chronos may use another ensemble, and `acls` can hide it.
    """
    run, election = task.run, unverified_election(task.run).get()
    waiting = groups_of("chronos", frameworks)
    if not election or not waiting:
        return
    for _ in run.polls(REGISTRATION_SECONDS):
        master_state = task.host.master_state("tasks")
        if not unverified_election(run).get():
            # Another master has finished the check.
            return
        registered = master_state.registered_since(election) if isinstance(master_state, MasterState) else []
        waiting = [group for group in waiting if not any(each.has_name(group.framework_name) for each in registered)]
        if not waiting:
            break
    unverified_election(run).put(0)
    for group in waiting:
        warning = (
            f"The masters show no registration of {group.service} after an election in ZooKeeper, so it may run no jobs. "
            f"Unless it has restarted since, run `mesosc restart {group.service}`."
        )
        run.warnings.put(warning, f"stalled {group.service}")
