"""Chooses the hosts for each turn of `mesosc restart`, `stop` or `start`.

Each entry of the review, the numbered list that the operator has approved, has one step for each of its services. `Step.number`
is the number of that entry, whereas an index is a position in `progress.steps`. Each turn splits its hosts off into steps of
their own. A restart of z1, z2 and z3, with the leader z2, has a single entry:

    before the first turn    index 0: z1, z2, z3
    first turn               index 0: z1    index 1: z2, z3
    second turn              index 0: z1    index 1: z3    index 2: z2
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import repeat

from ..cluster.cluster import Cluster
from ..inputs.plan import Step
from ..work import master_connections, schedule
from ..work.progress import Progress
from ..work.work import Entry
from .restart import Restart


def batch_sizes(cluster: Cluster, progress: Progress, index: int, entry: Entry) -> Iterator[int]:
    """The number of hosts in each turn of an entry: all at once, a canary and then batches of agents, or one at a time."""
    step = progress.step(index)
    groups = [cluster.plan.group(each.group) for each in progress.steps if each.number == step.number]
    # A start, or a stop that takes the group down anyway, has no quorum to preserve.
    if step.wait != "each" and not step.needs_count:
        yield len(entry.hosts)
    elif all(group.is_batched for group in groups):
        yield from map(len, schedule.batches(cluster, progress, index, entry.hosts))
    yield from repeat(1)


def next_turn(cluster: Cluster, progress: Progress, restart: Restart, index: int, sizes: Iterator[int]) -> range:
    """Splits the hosts of the next turn off into steps of their own, and returns the indexes of those steps.

    The hosts are chosen one turn at a time, because the leaders change during the maintenance.
    """
    steps = progress.steps
    own = [each for each in steps[index:] if each.number == steps[index].number]
    hosts = list(dict.fromkeys(host for step in own for host in step.hosts))
    # A host that has rebooted in an earlier run goes first, because it must be verified before another host is disrupted.
    rebooted = [host for host in hosts if restart.has_rebooted(cluster.facts_of(host))]
    batch = set(rebooted or sorted(hosts, key=lambda host: rank(cluster, own, host))[: next(sizes)])
    now = [replace(each, hosts=tuple(host for host in each.hosts if host in batch)) for each in own]
    later = [replace(each, hosts=tuple(host for host in each.hosts if host not in batch)) for each in own]
    split = [each for each in (*now, *later) if each.hosts]
    progress.work = replace(progress.work, steps=(*steps[:index], *split, *steps[index + len(own) :]))
    return range(index, index + sum(bool(each.hosts) for each in now))


def rank(cluster: Cluster, steps: Sequence[Step], host: str) -> tuple[int, int, int, bool]:
    """The sort key of a host. Unhealthy hosts go first, and leaders go last.

    A leader that isn't the last host of its role causes a second election, because a later host takes over from it.
    """
    probe_results = [(step, cluster.probe_result(host, step.service)) for step in steps if host in step.host_set]
    health = min({False: 0, None: 1, True: 2}[each.is_serving] for _, each in probe_results)
    # A master that its peers can't reach has no vote to lose, so it goes before the healthy ones.
    if any(host in master_connections.cut_off(cluster, step.service) for step, _ in probe_results):
        health = min(health, 1)
    led = [step for step, each in probe_results if each.is_leader and len(step.hosts) > 1]
    # A step has only the hosts that are still to do. If those are this host and one other, the role no longer constrains the
    # order after this turn, so such a leader goes before other leaders.
    settled_roles = sum(len(step.hosts) == 2 for step, _ in probe_results) if led else 0
    # The leader of the Mesos masters goes last, because all agents and frameworks have to register again
    # after an election of the masters.
    return health, len(led), -settled_roles, any(step.group == cluster.plan.masters.name for step in led)
