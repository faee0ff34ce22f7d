"""Checks that Chronos has registered again after an election in ZooKeeper.

Its leader stops its scheduler when the connection drops, and can fail to start another one (seen with 3.0.2). It then runs no
jobs, although it answers its health check, and the masters list it as active.
"""

from collections.abc import Sequence

from ..base.clock import polls
from ..facts.master_state import MasterState
from ..hosts.host import Host
from ..inputs.plan import Group
from ..work.notes import Notes
from ..work.progress import MesosProgress
from .jobs import groups_of

REGISTRATION_SECONDS = 30


def warn_of_stalled_frameworks(host: Host, mesos: MesosProgress, notes: Notes, frameworks: Sequence[Group]) -> None:
    """Warns if Chronos hasn't registered again.

    That isn't a failure: Chronos may use another ensemble, and `acls` can hide it.
    """
    election = mesos.unverified_election
    waiting = groups_of("chronos", frameworks)
    if not election or not waiting:
        return
    for _ in polls(host.clock, REGISTRATION_SECONDS):
        master_state = host.master_state("tasks")
        if not mesos.unverified_election:
            # Another master has finished the check.
            return
        registered = master_state.registered_since(election) if isinstance(master_state, MasterState) else []
        waiting = [group for group in waiting if not any(each.has_name(group.framework_name) for each in registered)]
        if not waiting:
            break
    mesos.unverified_election = 0
    for group in waiting:
        warning = (
            f"The masters show no registration of {group.service} after an election in ZooKeeper, so it may run no jobs. "
            f"Unless it has restarted since, run `mesosc restart {group.service}`."
        )
        notes.warn(warning, f"stalled {group.service}")
