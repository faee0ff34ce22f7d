"""What the decisions about firewalls need to know of each host: its rules, and its part in the steps."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..base.errors import RolloutError
from ..base.wording import by_key
from ..cluster.cluster import Cluster
from ..facts.facts import DeployedBundle, Facts
from ..inputs.firewall_rules import SUFFIX, Rule, parse_rules, union
from ..inputs.plan import Step
from ..inputs.records import BUNDLE

type Rules = dict[str, Rule]
"""By name."""


@dataclass(frozen=True)
class FirewallHost:
    name: str
    address: str
    facts: Facts | None
    """None if the host hasn't answered."""
    planned: Mapping[str, Rules]
    """The firewall in the cluster file, if any, by the name of its bundle."""
    deployed: Mapping[str, Rules]
    """This cluster's firewalls on the host, with any temporary rules."""
    is_node: bool
    """False if the cluster file no longer has the host."""
    is_member: bool
    """Whether the cluster file gives it a service."""
    has_service: bool
    """Whether it has a service of this cluster now, or is the source of data that a step copies."""
    joins: bool
    leaves: bool
    restarts: bool
    restarts_framework: bool


def is_firewall(bundle: str) -> bool:
    return bundle.endswith(SUFFIX)


def firewall_hosts(cluster: Cluster, steps: Sequence[Step]) -> list[FirewallHost]:
    """First the nodes, and then the removed hosts."""
    plan, steps_by_host = cluster.plan, by_key((host, step) for step in steps for host in step.hosts)
    members = {host for group in plan.groups for host in group.members}
    with_service = {host for host, _ in cluster.ownership.own} | {step.source for step in steps}

    def describe(host: str, own_steps: Sequence[Step]) -> FirewallHost:
        restarts = [step for step in own_steps if step.kind.restarts_in_place]
        return FirewallHost(
            name=host,
            address=plan.address(host),
            facts=cluster.facts.get(host),
            planned=_planned(cluster, host),
            deployed=_deployed(cluster, host),
            is_node=host in plan.nodes,
            is_member=host in members,
            has_service=host in with_service,
            joins=any(step.kind.grows for step in own_steps),
            leaves=any(step.kind.shrinks for step in own_steps),
            restarts=bool(restarts),
            restarts_framework=any(plan.group(step.group).framework_name for step in restarts),
        )

    hosts = dict.fromkeys([*plan.nodes, *cluster.facts, *steps_by_host])
    return [describe(host, steps_by_host.get(host, ())) for host in hosts]


def _planned(cluster: Cluster, host: str) -> dict[str, Rules]:
    bundles = cluster.compiled.bundles(host) if host in cluster.plan.nodes else {}
    return {name: parse_rules(record.settings) for name, record in bundles.items() if is_firewall(name)}


def _deployed(cluster: Cluster, host: str) -> dict[str, Rules]:
    bundles = cluster.facts_of(host).bundles if host in cluster.reached else {}
    return {
        name: _deployed_rules(host, name, bundle)
        for name, bundle in bundles.items()
        if is_firewall(name) and (host, name) not in cluster.ownership.foreign_bundles
    }


def _deployed_rules(host: str, name: str, bundle: DeployedBundle) -> Rules:
    try:
        temporary = {} if bundle.temporary_rules is None else json.loads(bundle.temporary_rules)
        return union(parse_rules(bundle.record.settings if bundle.record else {}), parse_rules(temporary))
    except ValueError as error:
        raise RolloutError(
            f"The firewall rules on {host} are damaged ({error}), so the connections that it admits are unknown. "
            f"Copy /etc/mesosc/{name[len(BUNDLE) :]}.rollout.nft from another host, or delete it."
        ) from error
