"""A new ZooKeeper server takes over the ID of an old one early only if the old one is known not to return.

Two servers with one ID could each form a quorum with one of the others. See src/operations/plan/strategy/succession.ts.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ..cluster.cluster import Cluster
from ..inputs.plan import Step
from ..inputs.state_file import State


def with_fallbacks(steps: Sequence[Step], cluster: Cluster, state: State) -> list[Step]:
    """Without that knowledge, the remaining servers get their new list together, before the new server starts."""
    plan, facts = cluster.plan, cluster.facts
    removed = {(plan.address(host), step.service) for step in steps if step.kind.shrinks for host in step.hosts}
    removed.update((plan.address(host), service) for host in facts for service in facts[host].ended)
    removed.update((record.address, record.name) for record in state if "ended" in record.fields)
    addresses, result = {**plan.left, **plan.nodes}, list(steps)
    for index, step in enumerate(steps):
        is_safe = all((addresses.get(node, node), step.service) in removed for node in step.replaced)
        # The step before it starts the new servers.
        if not is_safe and steps[index - 1].hosts:
            restart = replace(step, text=step.fallback_text, wait="together", needs_of=(), needs_count=0)
            result[index - 1 : index + 1] = [restart, steps[index - 1]]
    return result
