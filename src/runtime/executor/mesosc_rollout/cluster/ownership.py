"""Decides which hosts and services belong to this cluster.

A host stores an owner with each service and each bundle (node-level files, such as a firewall): a cluster's name and ID, as in
"prod 1a2b". By owner, it also stores host lists: the cluster's addresses after its last complete rollout, and in an unfinished
one.

`plan.nodes` and `plan.left` map node names to addresses, for the declared and the removed nodes. A `host` is the name of a
declared node, and otherwise an address.

Suppose that z3 at 192.0.2.3 is removed from the cluster file, and z1 and z2 stay. The address is in `former_hosts` while the state
file or the host list of z1 or z2 has it. Once a rollout has deleted it from all of them, it is in `removed`.
"""

from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from ..base.advice import suggested_flag
from ..base.options import Options
from ..facts.facts import Facts
from ..inputs.plan import Plan


@dataclass(frozen=True)
class Ownership:
    owner: str
    """The cluster's name and ID. Two clusters can have one name, so the first rollout gives each an ID."""
    reached: frozenset[str]
    """The hosts that have answered, without aliases."""
    aliases: frozenset[str]
    """Former addresses that lead to one of the nodes."""
    own: tuple[tuple[str, str], ...]
    """The hosts and services that were rolled out for this cluster."""
    foreign: tuple[tuple[str, str], ...]
    """The hosts and services that belong to another cluster."""
    former_hosts: tuple[str, ...]
    """The addresses of hosts that are not in the cluster file, and may still have its services.

    It omits those that the operator has declared permanently gone, with the variable `gone`.
    """
    removed: frozenset[str]
    """The addresses of hosts that the plan removes, and that an earlier run has already cleaned up. They aren't contacted."""
    foreign_bundles: frozenset[tuple[str, str]] = frozenset()
    """The hosts and bundles that belong to another cluster."""


def ownership(
    plan: Plan, facts: Mapping[str, Facts], options: Options, new_id: str, recorded: Collection[str]
) -> Ownership:
    """Determines the ownership. `facts` has the hosts that were reached, and `recorded` has the addresses in the state file."""
    adopt, gone = options.names("adopt"), map(plan.host, options.names("gone"))
    machines = {each.host_id for host, each in facts.items() if host in plan.nodes and each.host_id}
    aliases = {host for host, each in facts.items() if host not in plan.nodes and each.host_id in machines}
    owner = stored_owner(plan, facts) or f"{plan.cluster} {new_id}"
    listed = _listed_addresses(plan, facts, owner)
    # A successful run deletes a removed host from the nodes' host lists and from the state file. Its removal is only
    # certain if both sources are available.
    can_confirm_removal = bool(recorded) and any(
        owner in facts[host].deployed_addresses for host in plan.nodes if host in facts
    )
    # A run connects to the hosts that the current nodes list. The list on a host that has left the cluster can be outdated,
    # so an address that only such a list has counts only if it has answered, or if its removal can't be confirmed.
    nodes = {host: each for host, each in facts.items() if host in plan.nodes}
    contacted = {
        *_listed_addresses(plan, nodes, owner),
        *(address for address in listed if address in facts or not can_confirm_removal),
    }
    removed = {*plan.left.values()} - {*recorded, *contacted, *facts} if can_confirm_removal else set()

    def is_own(host: str, stored: str) -> bool:
        # `stored` is the owner on the host. Early versions of mesosc stored none, so the host lists decide in that case.
        is_adopted = "all" in adopt or host in adopt
        return is_adopted or stored == owner or (stored == "" and plan.address(host) in listed)

    services = [(host, *each) for host in facts if host not in aliases for each in facts[host].owners.items()]
    bundles = [(host, name, each.owner) for host in facts for name, each in facts[host].bundles.items()]
    return Ownership(
        owner=owner,
        reached=frozenset(facts) - aliases,
        aliases=frozenset(aliases),
        own=tuple((host, service) for host, service, stored in services if is_own(host, stored)),
        foreign=tuple((host, service) for host, service, stored in services if not is_own(host, stored)),
        former_hosts=tuple(sorted({*contacted, *plan.left.values()} - {*plan.nodes.values(), *removed, *gone})),
        removed=frozenset(removed),
        foreign_bundles=frozenset((host, name) for host, name, stored in bundles if not is_own(host, stored)),
    )


def conflicts(plan: Plan, facts: Mapping[str, Facts], found: Ownership) -> list[str]:
    """A message for each service that this cluster requires, but that belongs to another cluster."""
    required = [(host, service) for host, service in found.foreign if service in facts[host].files]
    return [describe_conflict(plan, host, service, facts[host].owners[service]) for host, service in required]


class Clone(NamedTuple):
    host: str
    service: str
    original: str

    def describe(self) -> str:
        """The refusal. `[[again]]` is a placeholder for "run `mesosc apply` again", or its equivalent for Ansible."""
        host, service, original = self
        return (
            f"{host} has the files and the server ID of {service} on {original}, so its disk is a copy of {original}'s. "
            f"Two servers with one ID can lose writes. Leave {original} as it is. On {host}, stop {service}, and rename "
            "/var/lib/mesosc and each `version-2` directory. Then [[again]]."
        )


def clones(plan: Plan, facts: Mapping[str, Facts]) -> list[Clone]:
    """The nodes that have the record of another node's ZooKeeper server, although that node still has it too.

    A record is a service's configuration. If z4 has a copy of z1's disk, the result is `[Clone("z4", "zookeeper", "z1")]`.
    After a disk has moved, or nodes have swapped their addresses, only one host has each record, so there is no clone.
    """
    nodes = {host: facts[host] for host in plan.nodes if host in facts}
    by_address = {plan.address(host): host for host in nodes}
    result = []
    for host, found in nodes.items():
        for service, record in found.records.items():
            original = by_address.get(record.address, host)
            if original == host or "id" not in record.service or service not in nodes[original].owners:
                continue
            # A host omits a record that equals the planned one, so an original without a record still has its own.
            own = nodes[original].records.get(service, record)
            if (own.address, own.service.get("id")) == (record.address, record.service["id"]):
                result.append(Clone(host, service, original))
    return result


def describe_conflict(plan: Plan, host: str, subject: str, owner: str) -> str:
    name = owner.partition(" ")[0]
    other = f"cluster {name}" if name not in ("", plan.cluster) else f"another cluster {name}".strip()
    return (
        f"{subject} on {host} belongs to {other}, and cluster {plan.cluster} needs it too. Remove the node from one "
        f"of the two cluster files. If it belongs to {plan.cluster} now, add {suggested_flag('adopt', host)}"
    )


def stored_owner(plan: Plan, facts: Mapping[str, Facts]) -> str:
    """The name and ID of this cluster, as stored on the hosts; empty if none has them.

    The services on the nodes count first. If all nodes are new, the hosts that the plan removes identify the cluster.
    """
    nodes = [facts[host] for host in plan.nodes if host in facts]
    removed = [facts[address] for address in plan.left.values() if address in facts]
    own, left = set(plan.nodes.values()), set(plan.left.values())
    for owners in (
        [owner for each in nodes for owner in each.owners.values()],
        [owner for each in removed for owner in each.owners.values()],
        # The first rollout has begun, but has deployed no service yet.
        [owner for each in nodes for owner in each.pending_addresses],
        [bundle.owner for each in (*nodes, *removed) for bundle in each.bundles.values()],
        # The first rollout of an imported cluster has paused before it took over any of these nodes.
        # The list on a host with a removed service has to meet the stricter condition below.
        [
            owner
            for host, each in facts.items()
            if host in plan.imported and not each.removed_services
            for owner in each.deployed_addresses
        ],
        # All services were removed, so only the host lists remain. A list with hosts that the plan doesn't have may
        # belong to a different cluster with the same name.
        [owner for each in nodes for owner, hosts in each.deployed_addresses.items() if hosts <= own or hosts & left],
    ):
        counts = Counter(owner for owner in owners if owner.split(" ")[0] == plan.cluster)
        if counts:
            return counts.most_common(1)[0][0]
    return ""


def _listed_addresses(plan: Plan, facts: Mapping[str, Facts], owner: str) -> set[str]:
    """The addresses in the host lists that these hosts store for the owner."""
    listed = {
        address
        for each in facts.values()
        for lists in (each.deployed_addresses, each.pending_addresses)
        for address in lists.get(owner, ())
    }
    # Early versions of mesosc stored host lists without an owner. Such lists belong to the same cluster if they overlap.
    nodes = set(plan.nodes.values())
    unnamed = {each.deployed_addresses[""] for each in facts.values() if "" in each.deployed_addresses}
    for addresses in sorted(unnamed, key=lambda each: (-len(each & nodes), sorted(each))):
        if not listed or listed & addresses:
            listed |= addresses
    return listed
