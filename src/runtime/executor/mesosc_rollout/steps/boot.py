"""Enables the deployed services that wouldn't start at boot. A step that starts a service enables it too."""

from collections.abc import Sequence

from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..hosts.connection import Label
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..inputs.plan import started_by
from ..work.notes import Notes
from ..work.work import Entry, Work


def entries(cluster: Cluster, work: Work) -> list[Entry]:
    started, selected = started_by(work.steps), set(work.selection.nodes)
    found: dict[str, list[str]] = {}
    for group in [group for group in cluster.plan.groups if work.selection.is_tagged(group.service)]:
        for host in group.members:
            is_disabled = host in selected and group.service in cluster.facts_of(host).disabled_services
            if is_disabled and (host, group.service) not in started:
                found.setdefault(group.service, []).append(host)
    return [
        Entry("enable", service, tuple(own), f"{service}: enable at boot on {listed(own)}, without a restart")
        for service, own in found.items()
    ]


def enable_services(hosts: Hosts, work: Work, notes: Notes) -> None:
    """Contacts only the hosts with a service to enable, of which there are usually none."""
    due = by_key((host, entry) for entry in work.entries_for("enable") for host in entry.hosts)

    def enable(host: Host) -> Sequence[str]:
        for service in [entry.subject for entry in due[host.name]]:
            host.checked(host.call("", "enable_at_boot", service), f"Enabling {service} failed")
            notes.enabled.append((host.name, service))
        return []

    def report(name: str) -> None:
        begun = [hosts.events.begin(work.place_of(entry), [name], "enable at boot") for entry in due[name]]
        attempt = hosts.on(name, Label("preparation"), enable)
        for each in begun:
            each.end(name, attempt)

    hosts.in_parallel(list(due), Label("preparation"), report)


def describe_done(work: Work, notes: Notes) -> list[str]:
    done = by_key((service, host) for host, service in sorted(notes.enabled))
    services = [entry.subject for entry in work.entries_for("enable") if entry.subject in done]
    return [f"Enabled {service} at boot on {listed(done[service])}." for service in services]
