"""Compares the new files with those on the hosts, for the playbook's --check and --diff."""

from collections.abc import Sequence

from ..base.passwords import mask_passwords
from ..cluster.cluster import Cluster
from ..hosts.adapter import Difference, DiffEvent
from ..hosts.connection import Label
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..inputs.records import BUNDLE
from ..work import software
from ..work.work import Work
from .readiness import changing


def show(hosts: Hosts, cluster: Cluster, work: Work) -> None:
    def compare(host: Host) -> None:
        if differences := _differences(host, cluster, work):
            hosts.events.emit(DiffEvent(type="diff", host=host.name, differences=differences))

    reached = [host for host in work.selection.nodes if host in cluster.reached]
    hosts.on_each(
        [host for host in reached if changing(work, host) or _removed_bundles(work, host)], Label("survey"), compare
    )


def _differences(host: Host, cluster: Cluster, work: Work) -> list[Difference]:
    """The old and the new lines of each changing service and bundle."""
    # The comparison needs tar. If the run is going to install that package, the host doesn't have it yet.
    if {"package": "tar"} in software.of(software.to_install_first(cluster, work, host.name)):
        return []
    replies = {service: host.call(service, "lines") for service in changing(work, host.name)}
    replies.update({bundle: host.call("", "removed_lines", bundle) for bundle in _removed_bundles(work, host.name)})
    shown = {name.replace(BUNDLE, ""): host.checked(each, "Comparing files failed") for name, each in replies.items()}
    return [_difference(title, lines) for title, lines in shown.items()]


def _removed_bundles(work: Work, host: str) -> list[str]:
    return [each.bundle for each in work.bundles if each.host == host and each.action == "remove"]


def _masked(line: str, mask: str) -> str:
    path, separator, text = line.partition(": ")
    return line if text == "(not shown)" else path + separator + mask_passwords(text, path, mask)


def _difference(title: str, lines: Sequence[str]) -> Difference:
    old, new = ([line[4:] for line in lines if line.startswith(side)] for side in ("old ", "new "))
    before = "".join(f"{_masked(line, '(secret)')}\n" for line in old)
    # A changed line gets a different mask, because equal masks would hide the change of a password.
    after = "".join(f"{_masked(line, '(secret)' if line in old else '(new secret)')}\n" for line in new)
    return {"before_header": title, "after_header": title, "before": before, "after": after}
