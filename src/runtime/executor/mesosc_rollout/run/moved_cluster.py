"""Keeps a run from starting a second ensemble, or second masters, on hosts that the cluster has left.

Suppose that a colleague has moved the ensemble `main` from z1, z2 and z3 to 192.0.2.4, and an old checkout still declares it on
the former hosts. These report ZooKeeper as removed, and still list the addresses of the cluster's hosts.

    successors             returns the addresses that this run doesn't cover: ["192.0.2.4"]
    read_successor         gathers the facts of one such host
    require_no_successor   raises "z1, z2 and z3 left main, which runs on 192.0.2.4 now, so this run would start a second …"

An `owner` is a cluster's name with its ID, which distinguishes it from `namesakes`: other clusters with the same name.
"""

from __future__ import annotations

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.ownership import Ownership
from ..facts.facts import Facts
from ..inputs.plan import Group
from . import history
from .run import Run, RunTable
from .task import Task

_successors: RunTable[Facts] = RunTable("successors")


def successors(run: Run, ownership: Ownership) -> list[str]:
    """The hosts that a group may have moved to. The hosts of an unrelated cluster with the same name are excluded."""
    owner = history.staleness(run).owner if _vacated(run, ownership) else ""
    if not owner:
        return []
    facts = run.cluster.facts
    known = {
        each
        for host in facts.values()
        for each in (*host.deployed_addresses.get(owner, ()), *host.pending_addresses.get(owner, ()))
    }
    # The hosts that take part in the run are excluded, because other checks cover them.
    others = known - {*run.plan.nodes.values(), *ownership.former_hosts, *ownership.removed, *facts}
    return sorted(address for address in others if not run.cluster.is_gone(address))


def read_successor(task: Task) -> None:
    _successors(task.run).put(task.host.read_facts(), task.host.name)


def require_no_successor(run: Run) -> None:
    """Refuses to start a group that has moved to other hosts.

    The consent to revert doesn't override this, because starting the group without its data wouldn't revert anything.
    """
    for group, left in _vacated(run, run.cluster.ownership):
        owner, is_stale = history.staleness(run).owner, bool(history.checkout_state(run).stale)
        running = [host for host, each in _successors(run).all().items() if each.owners.get(group.service) == owner]
        adopt = flag("adopt", *history.vacated_nodes(run))
        if running:
            place = f"runs on {listed(running)} now"
            way_out = "" if is_stale else f" If this is a separate cluster with the same name, add {adopt}"
        elif _may_run_elsewhere(run, group):
            place = f"may run on {listed(successors(run, run.cluster.ownership)) or 'other hosts'} now"
            way_out = f" If {group.role} can never start there again, add {adopt}"
        else:
            continue
        remedy = f"Declare {group.role} on its current hosts, and change its members in a later rollout."
        raise RolloutError(
            f"{listed(left)} left {group.role}, which {place}, so this run would start {_second(group)}. "
            f"{'Update this stale checkout first.' if is_stale else remedy}{way_out}"
        )


def _may_run_elsewhere(run: Run, group: Group) -> bool:
    """Whether the group may have moved, although no successor reports it. The successors may be unreachable."""
    cluster, service = run.cluster, group.service
    # A successor has recorded a last quorum, so the whole group was removed there.
    if any(each.removed_services.get(service) for each in _successors(run).all().values()):
        return False
    # The state file already has the group on hosts that are unreachable now, and other checks cover those hosts.
    members = {
        each.address for each in run.compiled.read_state() if each.name == service and "ended" not in each.fields
    }
    if members and members.isdisjoint(map(run.plan.address, cluster.facts)):
        return False
    # If a host of this run still has a service of the cluster, its host list is current, and would include any members.
    return bool(history.checkout_state(run).stale or (successors(run, cluster.ownership) and not cluster.ownership.own))


def warnings(run: Run) -> list[str]:
    """Warns instead of refusing if the hosts have left a cluster with this name that may be unrelated."""
    vacated = _vacated(run, run.cluster.ownership)
    found = history.staleness(run) if vacated else None
    if found is None or found.owner or not found.namesakes:
        return []
    return [
        f"{listed(left)} left {group.role} of a cluster that is also named {run.plan.cluster}. Neither a state file nor "
        f"Git links this checkout to that cluster, so this run starts {_second(group)}."
        for group, left in vacated
    ]


def _vacated(run: Run, ownership: Ownership) -> list[tuple[Group, list[str]]]:
    """The groups that have no member on the hosts of this run, but may still run elsewhere.

    Each comes with the nodes that have left it.
    """
    if run.scope.maintenance or history.adopts_vacated_nodes(run):
        return []
    facts, result = run.cluster.facts, []
    for group in [each for each in run.plan.groups if each.voters]:
        left = [host for host in history.vacated_nodes(run) if group.service in facts[host].removed_services]
        # A member records a quorum only if the whole group is removed.
        has_ended = any(each.removed_services.get(group.service) for each in facts.values())
        if left and not has_ended and all(service != group.service for _, service in ownership.own):
            result.append((group, left))
    return result


def _second(group: Group) -> str:
    return "a second ensemble" if group.is_ensemble else "a second Mesos cluster"
