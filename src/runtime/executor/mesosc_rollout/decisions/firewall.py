"""Splits the change of a firewall in two: ports open before the steps, and close after them.

In between, a host admits both the deployed and the new connections. This only depends on the hosts' facts, so no state
file is needed.

Suppose that z4 (192.0.2.4) replaces z3 (192.0.2.3). `FirewallPlanner.staged` turns the changes of the firewall's files, which are
a "bundle" (bundles.py), into these:

    host      before the steps    after the steps
    z1, z2    update              close
    z4        install             close
    z3        open                remove

The first column also loads temporary rules, which admit all four servers to port 2888. `close` drops those rules, so that only
192.0.2.1, .2 and .4 remain.
"""

from __future__ import annotations

import json
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from ipaddress import ip_address

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.facts import DeployedBundle
from ..facts.findings import Finding
from ..inputs.firewall_rules import (
    AGENT_PORT,
    LIBPROCESS_PORT,
    SSH_PORT,
    SUFFIX,
    Rule,
    dynamic_rules,
    from_addresses,
    may_admit,
    parse_rules,
    rules_of_port,
    temporary_file,
    union,
)
from ..inputs.plan import Step
from ..inputs.records import BUNDLE
from .bundles import BundleChange


def is_firewall(bundle: str) -> bool:
    return bundle.endswith(SUFFIX)


class FirewallPlanner:
    def __init__(self, cluster: Cluster, steps: Sequence[Step]) -> None:
        compiled, facts, ownership = cluster.compiled, cluster.facts, cluster.ownership
        self.cluster, self.plan, self.facts = cluster, cluster.plan, facts
        self.planned = {
            (host, name): parse_rules(record.settings)
            for host in self.plan.nodes
            for name, record in compiled.bundles(host).items()
            if is_firewall(name)
        }
        self.deployed = {
            (host, name): _deployed_rules(host, name, bundle)
            for host in facts
            for name, bundle in facts[host].bundles.items()
            if is_firewall(name) and host in cluster.reached and (host, name) not in ownership.foreign_bundles
        }
        members = {host for group in self.plan.groups for host in group.members}
        self.unrestricted = members - {host for host, _ in self.planned}
        """The members for which the cluster file declares no firewall."""
        reached = {key: rules for key, rules in self.planned.items() if key[0] in facts}
        self.is_in_transition = any(step.hosts for step in steps) and reached != self.deployed
        joining = [host for step in steps if step.kind.grows for host in step.hosts]
        leaving = [host for step in steps if step.kind.shrinks for host in step.hosts]
        # A host that was down during its removal still has rules that list its own address. The nodes have blocked that
        # address since, so their rules take precedence.
        on_nodes = union(*(rules for (host, _), rules in self.deployed.items() if host in self.plan.nodes))
        self.everywhere = union({**union(*self.deployed.values()), **on_nodes}, *self.planned.values())
        """Each rule by name, with the sources that it has or will have on any host."""
        former_hosts = [host for host in leaving if host not in self.plan.nodes]
        self.shut_out = {host for host in former_hosts if on_nodes and not may_admit(on_nodes, host)}
        """The leaving hosts that the nodes have already blocked. The temporary rules don't admit them again."""
        meeting = [host for host in leaving if host not in self.shut_out]
        # Joining and leaving hosts only connect to each other during the rollout, so no deployed or planned rule may list them all.
        self.joiners_and_leavers = from_addresses(
            map(self.plan.address, [*joining, *meeting] if joining and meeting else [])
        )
        self.leaving = {*leaving, *ownership.former_hosts} - ownership.aliases
        # A service that restarts without an owner was either deployed by other means, or its host was reinstalled. The
        # difference only matters for a first firewall: if other hosts have one, their rules list everyone who connects
        # during the steps.
        restarting = [host for step in steps if step.kind.restarts_in_place for host in step.hosts]
        unowned = [] if self.deployed else [host for host in restarting if leaving or self._may_be_serving(host)]
        self.in_use = {*(host for host, _ in ownership.own), *unowned, *(step.source for step in steps)}
        """The hosts that may have connections during the steps."""
        frameworks = {group.name for group in self.plan.groups if group.framework_name}
        self.restarting_frameworks = {
            host for step in steps if step.group in frameworks and step.kind.restarts_in_place for host in step.hosts
        }

    def cut_connections(self, changes: Sequence[BundleChange]) -> Iterator[tuple[str, Finding]]:
        """Reports the connected clients that a host's new rules don't admit.

        Leaving members are ignored, because they disconnect anyway.
        """
        expected = {self.plan.address(host) for host in self.leaving}
        # A connection to a host that is down stays listed until it times out.
        expected.update(self.plan.address(host) for host in self.plan.nodes if self.cluster.is_down(host))
        expected.update(*(self.facts[host].source_addresses for host in self.leaving if host in self.facts))
        changing = {(each.host, each.bundle) for each in changes}
        for host, bundle in self.planned:
            if (host, bundle) in changing:
                yield from ((host, finding) for finding in self._findings(host, bundle, expected))

    def _findings(self, host: str, bundle: str, expected: Container[str]) -> Iterator[Finding]:
        facts, rules = self.facts[host], self.planned[host, bundle]
        if facts.connections is None:
            problem = "its connections can't be listed, so the firewall may cut off a client"
            yield _finding("unknown", problem, "check that awk and od work, and that /proc is mounted")
        elif facts.dynamic_ports is None and dynamic_rules(rules):
            problem = "its range of dynamic ports can't be read, so the firewall may cut off a client"
            yield _finding("unknown", problem, "check that /proc/sys/net/ipv4/ip_local_port_range is readable")
        cut: dict[tuple[str, bool], list[str]] = {}
        for port, source in facts.connections or ():
            if port == SSH_PORT or source in expected or self.cluster.is_down(source):
                continue
            own = rules_of_port(rules, port)
            is_cut = not self._admits(host, own, source) if own else self._drops_dynamic(host, bundle, port, source)
            if is_cut:
                cut.setdefault((source, not own), []).append(str(port))
        for (source, is_dynamic), ports in cut.items():
            problem = f"the firewall would cut off {source}, which is connected to port {listed(ports)}"
            if is_dynamic:
                remedy = (
                    "if another program listens there, add the port to the sysctl net.ipv4.ip_local_reserved_ports, "
                    "or move the program out of net.ipv4.ip_local_port_range"
                )
                yield _finding(source, f"{problem} among the host's dynamic ports", remedy)
            else:
                yield _finding(source, problem, "declare that address in a `client`, or disconnect it")

    def _admits(self, host: str, rules: Mapping[str, Rule], source: str) -> bool:
        """Whether targets/runtime/host/firewall/table.hbs admits the source to the fixed port that has these rules."""
        if may_admit(rules, source):
            return True
        address = self.plan.address(host)
        own = {ip_address(address)} if from_addresses([address]).sources else set()
        is_agent = any(group.is_agents and host in group.members for group in self.plan.groups)
        for bridge, network in self.facts[host].bridges if is_agent else ():
            # A container counts as its agent, unless the bridge is the host's uplink.
            if ip_address(source) in network and not any(each in network for each in own):
                is_executor = bridge != "docker0" and any(name.endswith(AGENT_PORT) for name in rules)
                return is_executor or (bool(own) and may_admit(rules, address))
        return False

    def _drops_dynamic(self, host: str, bundle: str, port: int, source: str) -> bool:
        """Whether the rules for dynamic ports cut off a connection to a port that has no planned rule of its own."""
        planned, deployed = self.planned[host, bundle], self.deployed.get((host, bundle))
        rules = dynamic_rules(planned)
        if not rules or port not in (self.facts[host].dynamic_ports or ()) or may_admit(rules, source):
            return False
        # A service is about to leave this port.
        if deployed is not None:
            return not rules_of_port(deployed, port)
        # Without a firewall, the masters and agents connect to a random port of a framework. Its restart gives it a fixed one.
        mesos = {name: rule for name, rule in planned.items() if name.endswith(LIBPROCESS_PORT)}
        return not (host in self.restarting_frameworks and may_admit(mesos, source))

    def _may_be_serving(self, host: str) -> bool:
        connections = self.facts[host].connections if host in self.facts else None
        return host in self.plan.imported or connections is None or any(port != SSH_PORT for port, _ in connections)

    def staged(self, changes: Sequence[BundleChange]) -> list[BundleChange]:
        """Replaces the changes of firewalls, and keeps those of other bundles."""
        own = {(each.host, each.bundle): each for each in changes if is_firewall(each.bundle)}
        result = [each for each in changes if not is_firewall(each.bundle)]
        for host, bundle in {**self.planned, **self.deployed}:
            if host in self.facts:
                result += self._stages(host, bundle, own.get((host, bundle)))
        return result

    def _stages(self, host: str, bundle: str, change: BundleChange | None) -> Iterator[BundleChange]:
        """The early and the late change of one firewall. `change` is None if its files are already as planned."""
        deployed, planned = self.deployed.get((host, bundle)), self.planned.get((host, bundle))
        # A member without a firewall in the cluster file may admit everything during the steps, so its old firewall is
        # removed first.
        if change and host in self.unrestricted:
            yield replace(change, is_early=True, blocks_steps=True)
            return
        # These hosts get no early change. A first firewall on a host that is in use could cut connections that the steps need.
        if change and (host in self.shut_out or (deployed is None and host in self.in_use)):
            yield change
            return
        rules = self._during_steps(union(deployed or {}, planned or {}))
        has_temporary = deployed is not None and self.facts[host].bundles[bundle].temporary_rules is not None
        text = temporary_file(bundle[len(BUNDLE) :], rules) if rules != planned or has_temporary else ""
        opening = BundleChange(host, bundle, "open", "", is_early=True, blocks_steps=rules != deployed, rules=text)
        # An installation or update is delivered early, together with the temporary rules. A removal waits until the end.
        if change and planned is not None:
            yield replace(opening, action=change.action)
        elif opening.blocks_steps:
            yield opening
        if change and planned is None:
            yield change
        elif text:
            yield BundleChange(host, bundle, "close", "", rules=text)

    def _during_steps(self, rules: dict[str, Rule]) -> dict[str, Rule]:
        """Extends a host's rules with the sources that any other host admits.

        A joining host has no deployed rules, and a leaving host has no planned rules, so their own rules would be incomplete.
        """
        if not self.is_in_transition:
            return rules
        return {
            name: rule | Rule(sources=self.everywhere[name].sources) | self.joiners_and_leavers
            for name, rule in rules.items()
        }


def _finding(source: str, problem: str, remedy: str) -> Finding:
    """Each address has its own code, so that accepting one client doesn't accept another."""
    code = f"connected:{source}"
    return Finding(f"{problem} [{code}]", remedy, code, cuts_clients=True)


def _deployed_rules(host: str, name: str, bundle: DeployedBundle) -> dict[str, Rule]:
    try:
        temporary = {} if bundle.temporary_rules is None else json.loads(bundle.temporary_rules)
        return union(parse_rules(bundle.record.settings if bundle.record else {}), parse_rules(temporary))
    except ValueError as error:
        raise RolloutError(
            f"The firewall rules on {host} are damaged ({error}), so the connections that it admits are unknown. "
            f"Copy /etc/mesosc/{name[len(BUNDLE) :]}.rollout.nft from another host, or delete it."
        ) from error
