"""Keeps a run from starting a second ensemble, or second masters, on hosts that the cluster has left.

Suppose that a colleague has moved the ensemble `main` from z1, z2 and z3 to 192.0.2.4, and an old checkout still declares it on
the former hosts. These report ZooKeeper as removed, and still list the addresses of the cluster's hosts.

    successors             returns the addresses that this run doesn't cover: ["192.0.2.4"]
    require_no_successor   raises "z1, z2 and z3 left main, which runs on 192.0.2.4 now, so this run would start a second …"

An `owner` is a cluster's name with its ID, which distinguishes it from `namesakes`: other clusters with the same name.
"""

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.ownership import Ownership
from ..facts.lock import Holder
from ..inputs.plan import Group
from . import history
from .request import Request
from .survey import Survey


def successors(cluster: Cluster, request: Request, holder: Holder, ownership: Ownership) -> list[str]:
    """The hosts that a group may have moved to. The hosts of an unrelated cluster with the same name are excluded."""
    owner = history.staleness(cluster, holder).owner if _vacated(cluster, request, ownership) else ""
    if not owner:
        return []
    facts = cluster.facts
    known = {
        each
        for host in facts.values()
        for each in (*host.deployed_addresses.get(owner, ()), *host.pending_addresses.get(owner, ()))
    }
    # The hosts that take part in the run are excluded, because other checks cover them.
    others = known - {*cluster.plan.nodes.values(), *ownership.former_hosts, *ownership.removed, *facts}
    return sorted(address for address in others if not cluster.is_gone(address))


def require_no_successor(cluster: Cluster, request: Request, survey: Survey) -> None:
    """Refuses to start a group that has moved to other hosts.

    The consent to revert doesn't override this, because starting the group without its data wouldn't revert anything.
    """
    for group, left in _vacated(cluster, request, cluster.ownership):
        owner, is_stale = history.staleness(cluster, survey.holder).owner, bool(survey.checkout.stale)
        running = [host for host, each in survey.successors.items() if each.owners.get(group.service) == owner]
        adopt = flag("adopt", *history.vacated_nodes(cluster))
        if running:
            place = f"runs on {listed(running)} now"
            way_out = "" if is_stale else f" If this is a separate cluster with the same name, add {adopt}"
        elif _may_run_elsewhere(cluster, request, survey, group):
            place = f"may run on {listed(successors(cluster, request, survey.holder, cluster.ownership)) or 'other hosts'} now"
            way_out = f" If {group.role} can never start there again, add {adopt}"
        else:
            continue
        remedy = f"Declare {group.role} on its current hosts, and change its members in a later rollout."
        raise RolloutError(
            f"{listed(left)} left {group.role}, which {place}, so this run would start {_second(group)}. "
            f"{'Update this stale checkout first.' if is_stale else remedy}{way_out}"
        )


def _may_run_elsewhere(cluster: Cluster, request: Request, survey: Survey, group: Group) -> bool:
    """Whether the group may have moved, although no successor reports it. The successors may be unreachable."""
    service = group.service
    # A successor has recorded a last quorum, so the whole group was removed there.
    if any(each.removed_services.get(service) for each in survey.successors.values()):
        return False
    # The state file already has the group on hosts that are unreachable now, and other checks cover those hosts.
    members = {
        each.address for each in cluster.compiled.read_state() if each.name == service and "ended" not in each.fields
    }
    if members and members.isdisjoint(map(cluster.plan.address, cluster.facts)):
        return False
    # If a host of this run still has a service of the cluster, its host list is current, and would include any members.
    return bool(
        survey.checkout.stale
        or (successors(cluster, request, survey.holder, cluster.ownership) and not cluster.ownership.own)
    )


def warnings(cluster: Cluster, request: Request, holder: Holder) -> list[str]:
    """Warns instead of refusing if the hosts have left a cluster with this name that may be unrelated."""
    vacated = _vacated(cluster, request, cluster.ownership)
    found = history.staleness(cluster, holder) if vacated else None
    if found is None or found.owner or not found.namesakes:
        return []
    return [
        f"{listed(left)} left {group.role} of a cluster that is also named {cluster.plan.cluster}. Neither a state file nor "
        f"Git links this checkout to that cluster, so this run starts {_second(group)}."
        for group, left in vacated
    ]


def _vacated(cluster: Cluster, request: Request, ownership: Ownership) -> list[tuple[Group, list[str]]]:
    """The groups that have no member on the hosts of this run, but may still run elsewhere.

    Each comes with the nodes that have left it.
    """
    if request.maintenance or history.adopts_vacated_nodes(cluster):
        return []
    facts, result = cluster.facts, []
    for group in [each for each in cluster.plan.groups if each.voters]:
        left = [host for host in history.vacated_nodes(cluster) if group.service in facts[host].removed_services]
        # A member records a quorum only if the whole group is removed.
        has_ended = any(each.removed_services.get(group.service) for each in facts.values())
        if left and not has_ended and all(service != group.service for _, service in ownership.own):
            result.append((group, left))
    return result


def _second(group: Group) -> str:
    return "a second ensemble" if group.is_ensemble else "a second Mesos cluster"
