"""The invariant of firewalls: no command leaves a running voter unable to reach a running peer's election port."""

import re
from ipaddress import ip_address, ip_network
from typing import TYPE_CHECKING

from .host import Host

if TYPE_CHECKING:
    from .session import Session

NAME = "bundle@c-firewall"


def is_restricted(host: Host) -> bool:
    return NAME in host.bundles


def admitted(host: Host, port: int) -> list[str]:
    """The hosts that can connect. Reads the rules without the executor's code."""
    hosts, bundle = host.world.hosts.values(), host.bundles[NAME]
    settings = "\n".join(bundle.files.record.service["settings"].values())
    lists = [
        *re.findall(rf"\b{port}/tcp.* from (.*)", settings),
        *re.findall(rf"tcp dport {port} ip saddr {{ (.*) }} accept", bundle.temporary_rules),
    ]
    sources = [each for text in lists for each in text.split(", ") if each != "nowhere"]
    return [each.name for each in hosts if not lists or any(_contains(source, each.address) for source in sources)]


def _contains(source: str, address: str) -> bool:
    ends = source.split("-")
    return ip_network(ends[0])[0] <= ip_address(address) <= ip_network(ends[-1])[-1]


def check(session: Session) -> None:
    """Ignores the hosts that the run couldn't reach: one that has left is meant to be shut out."""
    world = session.world
    if world.has_rival and session.name == "open_ports" and session.host.service(world.masters.name).deployed:
        # The invariants pause while two runs race, but the ports open all the same.
        admits = admitted(session.host, 5050) if is_restricted(session.host) else ()
        world.masters.shut_out -= set(admits).intersection(session.run.project.plan.masters.members)
    if session.name not in ("change", "revert", "deliver", "open_ports", "close_ports") or world.has_rival:
        return
    if not any(map(is_restricted, world.hosts.values())):
        return
    _shut_out_masters(session)
    reached = sorted(session.run.watch.reached, key=lambda host: host.index)
    servers = {host.address: host.services["zookeeper"] for host in reached if "zookeeper" in host.services}
    running = {address: each for address, each in servers.items() if each.pid and each.deployed}
    for source in running.values():
        for _, address, port in source.deployed.peers:
            peer = running[address].host if address in running else None
            if peer and is_restricted(peer) and source.host.name not in admitted(peer, int(port)):
                world.violate("firewall", f"{peer.name} drops {source.host.name} after {session.title}")


def _shut_out_masters(session: Session) -> None:
    """A departed master that boots again would be one more replica, with the same quorum."""
    world, plan = session.world, session.run.project.plan
    masters = [world.host(name) for name in plan.masters.members]
    if not masters or not all(map(is_restricted, masters)):
        return
    admits = {name for each in masters for name in admitted(each, 5050)}
    departed = [host for host in world.hosts.values() if host.address not in plan.nodes.values()]
    shut_out = {host.name for host in departed if host.name not in admits}
    for host in departed:
        if host.name in world.masters.shut_out - shut_out and host.service(world.masters.name).is_up:
            world.violate("readmitted", f"the departed master on {host.name} can connect after {session.title}")
    if shut_out != world.masters.shut_out:
        world.masters.shut_out = shut_out
        world.masters.update()
