"""Finds the connected clients that a host's new firewall would cut off.

If 192.0.2.9 is connected to port 2181 of z1, and no `client` in the cluster file has that address, preflight gets the finding
"the firewall would cut off 192.0.2.9, which is connected to port 2181".
"""

from collections.abc import Container, Iterator, Sequence
from ipaddress import ip_address

from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.facts import Facts
from ..facts.findings import Finding
from ..inputs.firewall_rules import (
    AGENT_PORT,
    LIBPROCESS_PORT,
    SSH_PORT,
    dynamic_rules,
    from_addresses,
    may_admit,
    rules_of_port,
)
from ..inputs.plan import Step
from .bundles import BundleChange
from .firewall_hosts import FirewallHost, Rules, firewall_hosts


def cut_connections(
    cluster: Cluster, steps: Sequence[Step], changes: Sequence[BundleChange]
) -> Iterator[tuple[str, Finding]]:
    """Each finding, with the name of its host."""
    hosts = firewall_hosts(cluster, steps)
    ignored = _ignored_sources(cluster, hosts)
    changing = {(each.host, each.bundle) for each in changes}
    for host in hosts:
        for bundle in [each for each in host.planned if (host.name, each) in changing]:
            yield from ((host.name, finding) for finding in _findings(cluster, host, bundle, ignored))


def _ignored_sources(cluster: Cluster, hosts: Sequence[FirewallHost]) -> set[str]:
    """Leaving hosts disconnect anyway, and a connection to a host that is down stays listed until it times out."""
    ownership = cluster.ownership
    leaving = {*(host.name for host in hosts if host.leaves), *ownership.former_hosts} - ownership.aliases
    ignored = {cluster.plan.address(host) for host in leaving}
    ignored.update(*(host.facts.source_addresses for host in hosts if host.name in leaving and host.facts))
    return ignored | {host.address for host in hosts if host.is_node and cluster.is_down(host.name)}


def _findings(cluster: Cluster, host: FirewallHost, bundle: str, ignored: Container[str]) -> Iterator[Finding]:
    facts, rules = cluster.facts[host.name], host.planned[bundle]
    if facts.connections is None:
        problem = "its connections can't be listed, so the firewall may cut off a client"
        yield _finding("unknown", problem, "check that awk and od work, and that /proc is mounted")
    elif facts.dynamic_ports is None and dynamic_rules(rules):
        problem = "its range of dynamic ports can't be read, so the firewall may cut off a client"
        yield _finding("unknown", problem, "check that /proc/sys/net/ipv4/ip_local_port_range is readable")
    is_agent = any(group.is_agents and host.name in group.members for group in cluster.plan.groups)
    cut: dict[tuple[str, bool], list[str]] = {}
    for port, source in facts.connections or ():
        if port == SSH_PORT or source in ignored or cluster.is_down(source):
            continue
        if own := rules_of_port(rules, port):
            is_cut = not (may_admit(own, source) or (is_agent and _admits_container(host.address, facts, own, source)))
        else:
            is_cut = port in (facts.dynamic_ports or ()) and _drops_dynamic(host, bundle, port, source)
        if is_cut:
            cut.setdefault((source, not own), []).append(str(port))
    for (source, is_dynamic), ports in cut.items():
        problem = f"the firewall would cut off {source}, which is connected to port {listed(ports)}"
        if is_dynamic:
            remedy = (
                "if another process listens there, add the port to the sysctl net.ipv4.ip_local_reserved_ports, "
                "or move its port out of net.ipv4.ip_local_port_range"
            )
            yield _finding(source, f"{problem} among the host's dynamic ports", remedy)
        else:
            yield _finding(source, problem, "declare that address in a `client`, or disconnect it")


def _admits_container(address: str, facts: Facts, rules: Rules, source: str) -> bool:
    """Whether targets/runtime/host/firewall/table.hbs admits the source as a container of the agent with this address."""
    own = {ip_address(address)} if from_addresses([address]).sources else set()
    for bridge, network in facts.bridges:
        # A container counts as its agent, unless the bridge is the host's uplink.
        if ip_address(source) in network and not any(each in network for each in own):
            is_executor = bridge != "docker0" and any(name.endswith(AGENT_PORT) for name in rules)
            return is_executor or (bool(own) and may_admit(rules, address))
    return False


def _drops_dynamic(host: FirewallHost, bundle: str, port: int, source: str) -> bool:
    """Whether the new rules cut off a connection to a dynamic port that has no planned rule of its own."""
    planned, deployed = host.planned[bundle], host.deployed.get(bundle)
    rules = dynamic_rules(planned)
    if not rules or may_admit(rules, source):
        return False
    # A service is about to leave this port.
    if deployed is not None:
        return not rules_of_port(deployed, port)
    # Without a firewall, the masters and agents connect to a random port of a framework. Its restart gives it a fixed one.
    mesos = {name: rule for name, rule in planned.items() if name.endswith(LIBPROCESS_PORT)}
    return not (host.restarts_framework and may_admit(mesos, source))


def _finding(source: str, problem: str, remedy: str) -> Finding:
    """Each address has its own code, so that accepting one client doesn't accept another."""
    code = f"connected:{source}"
    return Finding(f"{problem} [{code}]", remedy, code, cuts_clients=True)
