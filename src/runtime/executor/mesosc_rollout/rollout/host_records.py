"""Updates the records on the hosts after a successful run, just before their locks are released.

Each node stores the addresses of the cluster's hosts under the owner, which is the cluster's name and ID. That list includes
former hosts, which the cluster file no longer has, for as long as a later run may have to clean them up.
"""

from ..cluster.cluster import Cluster
from ..hosts.host import Host
from ..steps import backup_actions
from ..work import history, schedule
from ..work.notes import Notes
from ..work.progress import Progress


def close(host: Host, cluster: Cluster, progress: Progress, notes: Notes) -> list[str]:
    """Ends the run on one host. Returns the owner, and a name and an address for each host, which `release` stores on the host.

    A former host has no name, so its address appears twice:

        ["shop 3f9a1c2e", "z1", "192.0.2.1", …, "192.0.2.9", "192.0.2.9"]
    """
    if progress.failures or host.name not in cluster.plan.nodes:
        return []
    owner = cluster.ownership.owner
    # The files of an outdated service are in sync, but the configuration or the owner that the host has stored for it is not.
    # `remember` stores both, without a restart.
    for service in (
        sorted(cluster.facts_of(host.name).services_with_stale_variables)
        if host.name in progress.selection.nodes
        else ()
    ):
        host.checked(host.call(service, "remember", owner), "Storing the configuration failed")
    # The backups of a completed change are closed, so that the next change takes its own backup.
    if services := backup_actions.closable(cluster, progress, notes, host.name):
        host.checked(host.call("", "close_backups", *services), "Recording the end of the change failed")
    hosts = {**cluster.plan.nodes, **{address: address for address in _former_hosts_to_clean_up(cluster, progress)}}
    return [owner, *(word for entry in hosts.items() for word in entry)]


def outdated_hosts(cluster: Cluster, progress: Progress, notes: Notes) -> list[str]:
    """The nodes on which `close`, or the release of the lock that follows it, would store something new, in a run without steps.

    The release also completes an unfinished deployment in the history (`is_open`), and deletes the list of hosts that such a
    deployment had announced.
    """
    owner, selected = cluster.ownership.owner, set(progress.selection.nodes)
    addresses = frozenset([*cluster.plan.nodes.values(), *_former_hosts_to_clean_up(cluster, progress)])
    hosts, is_open = [], history.is_open(cluster, progress.selection, progress.work.checkout)
    for host, facts in cluster.facts.items():
        has_old_list = facts.deployed_addresses.get(owner) != addresses or owner in facts.pending_addresses
        if host in selected and (
            is_open
            or has_old_list
            or facts.services_with_stale_variables
            or backup_actions.closable(cluster, progress, notes, host)
        ):
            hosts.append(host)
    return hosts


def _former_hosts_to_clean_up(cluster: Cluster, progress: Progress) -> list[str]:
    """The former hosts that may still have services or bundles. Later runs contact no other former host."""
    ownership = cluster.ownership
    if not ownership.former_hosts:
        return []
    unfinished = {host for index in range(len(progress.steps)) for host in progress.remaining(index)}
    # The remaining voters may still count the votes of the former hosts. A run without a state file can only infer
    # that from this list.
    if any(cluster.plan.group(name).voters for name in schedule.pending_groups(progress)):
        unfinished.update(ownership.former_hosts)
    unfinished.update(change.host for change in progress.remaining_bundles())
    # An alias is a former address that leads to one of the nodes, so there is no other host behind it to clean up.
    answered = ownership.reached | ownership.aliases
    return [each for each in ownership.former_hosts if each in unfinished or each not in answered]
