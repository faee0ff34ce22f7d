"""Splits the change of a firewall in two: ports open before the steps, and close after them.

In between, a host admits both the deployed and the new connections. This only depends on the hosts' facts, so no state
file is needed.

Suppose that z4 (192.0.2.4) replaces z3 (192.0.2.3). `staged` turns the changes of the firewall's files, which are a "bundle"
(bundles.py), into these:

    host      before the steps    after the steps
    z1, z2    update              close
    z4        install             close
    z3        open                remove

The first column also loads temporary rules, which admit all four servers to port 2888. `close` drops those rules, so that only
192.0.2.1, .2 and .4 remain.
"""

from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass, replace

from ..cluster.cluster import Cluster
from ..inputs.firewall_rules import SSH_PORT, Rule, from_addresses, may_admit, temporary_file, union
from ..inputs.plan import Step
from ..inputs.records import BUNDLE
from .bundles import BundleChange
from .firewall_hosts import FirewallHost, Rules, firewall_hosts, is_firewall


@dataclass(frozen=True)
class _Transition:
    """What a host's stages depend on beyond the host itself."""

    shut_out: frozenset[str]
    """The leaving hosts that the nodes have already blocked. The temporary rules don't admit them again."""
    in_use: frozenset[str]
    """The hosts that may have connections during the steps."""
    extra_sources: Rules
    """The further sources of each rule during the steps. Empty if there are no steps, or if no firewall changes."""


def staged(cluster: Cluster, steps: Sequence[Step], changes: Sequence[BundleChange]) -> list[BundleChange]:
    """Replaces the changes of firewalls, and keeps those of other bundles."""
    hosts = firewall_hosts(cluster, steps)
    shut_out = _shut_out(hosts)
    has_steps = any(step.hosts for step in steps)
    has_change = any(host.planned != host.deployed for host in hosts if host.facts)
    extra_sources = _extra_sources(hosts, shut_out) if has_steps and has_change else {}
    transition = _Transition(shut_out, _in_use(hosts, cluster.plan.imported), extra_sources)

    own = {(each.host, each.bundle): each for each in changes if is_firewall(each.bundle)}
    result = [each for each in changes if not is_firewall(each.bundle)]
    planned = [(host, bundle) for host in hosts for bundle in host.planned if host.facts]
    dropped = [(host, bundle) for host in hosts for bundle in host.deployed if bundle not in host.planned]
    for host, bundle in [*planned, *dropped]:
        result += _stages(host, bundle, own.get((host.name, bundle)), transition)
    return result


def _stages(
    host: FirewallHost, bundle: str, change: BundleChange | None, transition: _Transition
) -> Iterator[BundleChange]:
    """The early and the late change of one firewall. `change` is None if its files are already as planned."""
    deployed, planned = host.deployed.get(bundle), host.planned.get(bundle)
    # A member without a firewall in the cluster file may admit everything during the steps, so its old firewall is removed first.
    if change and host.is_member and not host.planned:
        yield replace(change, is_early=True, blocks_steps=True)
        return
    # These hosts get no early change. A first firewall on a host that is in use could cut connections that the steps need.
    if change and (host.name in transition.shut_out or (deployed is None and host.name in transition.in_use)):
        yield change
        return
    own = union(deployed or {}, planned or {})
    rules = {name: rule | transition.extra_sources.get(name, Rule()) for name, rule in own.items()}
    has_temporary = deployed is not None and host.facts and host.facts.bundles[bundle].temporary_rules is not None
    text = temporary_file(bundle[len(BUNDLE) :], rules) if rules != planned or has_temporary else ""
    opening = BundleChange(host.name, bundle, "open", "", is_early=True, blocks_steps=rules != deployed, rules=text)
    # An installation or update is delivered early, together with the temporary rules. A removal waits until the end.
    if change and planned is not None:
        yield replace(opening, action=change.action)
    elif opening.blocks_steps:
        yield opening
    if change and planned is None:
        yield change
    elif text:
        yield BundleChange(host.name, bundle, "close", "", rules=text)


def _shut_out(hosts: Sequence[FirewallHost]) -> frozenset[str]:
    on_nodes = _deployed_on([host for host in hosts if host.is_node])
    removed = [host.name for host in hosts if host.leaves and not host.is_node]
    return frozenset(name for name in removed if on_nodes and not may_admit(on_nodes, name))


def _in_use(hosts: Sequence[FirewallHost], imported: Container[str]) -> frozenset[str]:
    in_use = {host.name for host in hosts if host.has_service}
    # A service that restarts without an owner was either deployed by other means, or its host was reinstalled. The difference
    # only matters for a first firewall: if other hosts have one, their rules list everyone who connects during the steps.
    if not any(host.deployed for host in hosts):
        has_leavers = any(host.leaves for host in hosts)
        restarting = [host for host in hosts if host.restarts]
        in_use.update(host.name for host in restarting if has_leavers or host.name in imported or _may_serve(host))
    return frozenset(in_use)


def _may_serve(host: FirewallHost) -> bool:
    connections = host.facts.connections if host.facts else None
    return connections is None or any(port != SSH_PORT for port, _ in connections)


def _extra_sources(hosts: Sequence[FirewallHost], shut_out: frozenset[str]) -> Rules:
    """The sources that each rule has or will have on any host.

    A joining host has no deployed rules, and a leaving host has no planned rules, so their own rules would be incomplete.
    """
    everywhere = union(_in_force(hosts), *(rules for host in hosts for rules in host.planned.values()))
    joining = [host.address for host in hosts if host.joins]
    leaving = [host.address for host in hosts if host.leaves and host.name not in shut_out]
    # Joining and leaving hosts only connect to each other during the rollout, so no deployed or planned rule may list them all.
    meeting = from_addresses([*joining, *leaving] if joining and leaving else [])
    return {name: Rule(sources=rule.sources) | meeting for name, rule in everywhere.items()}


def _in_force(hosts: Sequence[FirewallHost]) -> Rules:
    """A host that was down during its removal still has rules that list its own address.

    The nodes have blocked that address since, so their rules take precedence.
    """
    return {**_deployed_on(hosts), **_deployed_on([host for host in hosts if host.is_node])}


def _deployed_on(hosts: Sequence[FirewallHost]) -> Rules:
    return union(*(rules for host in hosts for rules in host.deployed.values()))
