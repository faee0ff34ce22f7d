"""Decides when a step can run, and in which order its hosts take it.

`index` is a step's position in `progress.steps`. For a rolling restart of z1, z2 and z3 with the leader z2, `hosts_for`
returns `["z1", "z3", "z2"]`, and `batches` yields them one at a time. Twenty agents restart in batches of 1, 2, 2, and so on.

A turn is one batch taking a step, and is named after the batch's first host. A resync replaces a member's data with a copy from
the other members. The adapters replace placeholders such as `[[again]]` with their own commands.
"""

from collections.abc import Iterator

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..hosts.failures import ROLLBACK
from ..hosts.hosts import Hosts
from ..inputs.plan import Group
from . import clients, master_connections, removals
from .preflight import Preflight
from .progress import Progress

STOPS_TOGETHER, DOWN, RESYNCS, NOT_READY, UNKNOWN, HEALTHY, LEADS = range(7)
"""The order of the hosts in a step.

A host that fails preflight ends the run, so it comes after the hosts that need a repair, and before any healthy host is disrupted.
"""
MAX_DRAINS = 5
"""How many agents are drained at the same time by default, if that is at most a tenth of their group."""


def hosts_for(cluster: Cluster, progress: Progress, index: int) -> list[str]:
    """The hosts that take the step, in order; empty if the step can't run."""
    step = progress.step(index)
    if index == ROLLBACK:
        return list(step.hosts)
    return (
        in_order(cluster, progress, index)
        if step.hosts and progress.selection.is_step_tagged(step) and not waits_for(cluster, progress, index)
        else []
    )


def in_order(cluster: Cluster, progress: Progress, index: int) -> list[str]:
    """Hosts that stop together or are known to be down go first, then resyncs, and the leader goes last."""
    step, verdicts = progress.step(index), Preflight(cluster, progress.work)
    together = removals.stopping_together(cluster, step)
    cut_off = master_connections.cut_off(cluster, step.service)

    def rank(host: str) -> int:
        if host in together:
            return STOPS_TOGETHER
        probe, is_ready = cluster.probe_result(host, step.service), not verdicts.blockers(step, host)
        if is_ready and probe.is_serving is False:
            return DOWN
        if host in step.resync:
            return RESYNCS
        if not is_ready:
            return NOT_READY
        # The step may repair an unreachable master, and the gate may refuse the other masters until then.
        if host in cut_off:
            return UNKNOWN
        if probe.is_serving:
            return LEADS if probe.is_leader else HEALTHY
        # A leader may still run after `mesosc stop`.
        return HEALTHY if probe.is_leader else UNKNOWN

    return sorted(dict.fromkeys(step.hosts), key=rank)


def batches(cluster: Cluster, progress: Progress, index: int, hosts: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    """Splits the hosts of a step into the batches that take it together."""
    if not hosts:
        return
    first, size = _batch_sizes(cluster, progress, index, len(hosts))
    yield hosts[:first]
    for start in range(first, len(hosts), size):
        yield hosts[start : start + size]


def _batch_sizes(cluster: Cluster, progress: Progress, index: int, count: int) -> tuple[int, int]:
    """The size of the first batch, and that of all later ones, for a step on `count` hosts."""
    step = progress.step(index)
    # A step with a `source` copies that member's data to its other hosts.
    if step.wait == "together" or step.source:
        return count, count
    if together := removals.stopping_together(cluster, step):
        return len(together), 1
    group = cluster.plan.group(step.group)
    if step.drains:
        return 1, cluster.options.count("drain_batch") or min(MAX_DRAINS, max(1, len(group.members) // 10))
    if not group.is_batched:
        return 1, 1
    # The first host is a canary: if it fails, the other hosts aren't changed.
    return (count, count) if index == ROLLBACK else (1, max(1, count // 10))


def stops(hosts: Hosts, progress: Progress) -> bool:
    """Whether the operator has interrupted the run, which then ends here. Call it only where the run can end safely."""
    if not hosts.is_interrupted():
        return False
    progress.is_interrupted = True
    if progress.work.is_restore:
        # An interrupted restore counts as failed, not as paused, because success means that the data was replaced.
        progress.failures.add(RolloutError("The restore was interrupted."))
    return True


def can_stop_before(progress: Progress, index: int) -> bool:
    """Whether the run can end before the next batch of a step: no rollback is due, and no service awaits a later step.

    For example, once a step has stopped an ensemble, the run has to continue until a later step has started it again.
    """
    if index == ROLLBACK:
        return False
    groups_down = set()
    for earlier, step in enumerate(progress.steps[: index + 1]):
        if not step.kind.disrupts or not progress.done(earlier):
            continue
        if not step.ends_healthy:
            groups_down.add(step.group)
        elif not progress.remaining(earlier):
            groups_down.discard(step.group)
    return not groups_down


def waits_for(cluster: Cluster, progress: Progress, index: int) -> str:
    """Why a step is left for a later run; empty if it isn't."""
    if progress.unopened_hosts:
        hosts = listed(progress.unopened_hosts)
        return f"[[selection]] left out {hosts}, where ports have to open first. [[Again]] for the whole cluster."
    for earlier, step in enumerate(progress.steps[:index]):
        remaining = progress.remaining(earlier)
        if remaining:
            return f"[[selection]] left out {listed(remaining)}. [[Again]] for the whole cluster."
        if step.clients and step.hosts:
            return f"Now {step.clients}. Reconfigure them, and [[again]] to resume."
    return clients.awaited(cluster, progress.work, index)


def pending_groups(progress: Progress) -> set[str]:
    """The groups with a step that some host hasn't taken."""
    return {step.group for index, step in enumerate(progress.steps) if progress.remaining(index)}


def finished_groups(cluster: Cluster, progress: Progress) -> list[Group]:
    """The groups that have to be healthy at the end: no step is left for them, and neither --tags nor a variable excludes them."""
    pending, unchecked = pending_groups(progress), cluster.options.names("unchecked")
    selected = [
        group for group in cluster.plan.groups if not progress.selection.skips(group.service)
    ] or cluster.plan.groups
    return [group for group in selected if group.name not in pending and group.service not in unchecked]


def undrained_agents(progress: Progress, host: str) -> list[str]:
    """The services on the host whose drain is still to come."""
    drains = [(index, step) for index, step in enumerate(progress.steps) if step.drains]
    return [step.service for index, step in drains if host in progress.remaining(index)]


def joining_hosts(progress: Progress, group: str) -> frozenset[str]:
    """The members whose first start is still to come."""
    steps = [(index, step) for index, step in enumerate(progress.steps) if step.group == group]
    joining: set[str] = set()
    for index, step in steps:
        if step.kind.grows and (remaining := progress.remaining(index)):
            # Hosts that start together join together.
            joining.update(step.hosts if step.wait == "together" else remaining)
    # The source of a copy starts together with the new members, but it is already a member.
    return frozenset(joining - {step.source for _, step in steps})


def last_batch(progress: Progress, index: int, before: str = "") -> list[str]:
    """The hosts that finished a step in its latest turn, other than the turn `before`."""
    done = {host: each for host, each in progress.done(index).items() if each.turn != before}
    latest = max(done.values(), key=lambda each: each.time, default=None)
    return [host for host, each in done.items() if latest and each.turn == latest.turn]
