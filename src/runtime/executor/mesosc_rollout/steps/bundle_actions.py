"""Delivers and removes bundles of node-level files. No service is stopped, so no safety check precedes these changes.

A bundle is a set of files such as a firewall or the backup script. `is_early` selects the changes that precede the services'
steps, all of which concern firewalls. If z4 replaces z3, the changes on z1 are:

    is_early=True    the "update" of z1's firewall, with temporary `rules` that admit both z3 and z4
    is_early=False   its "close", which drops those rules

`[[Again]]` is a placeholder for the advice to repeat the command.
"""

from collections.abc import Sequence
from dataclasses import replace

from ..base.errors import RolloutError
from ..base.wording import by_key
from ..cluster.cluster import Cluster
from ..decisions.bundles import BundleChange
from ..decisions.firewall_hosts import is_firewall
from ..hosts.connection import Command, Label
from ..hosts.failures import Attempt
from ..hosts.host import COMMAND_SECONDS, Host
from ..hosts.hosts import Hosts
from ..work import clients, schedule
from ..work.notes import Notes
from ..work.progress import Progress

HOOK_SECONDS = 300
"""A delivery and its rollback run up to five hooks, and host/rollout/bundles.sh allows a minute for each."""
SILENCE_SECONDS = 15
"""How long members take to notice that their packets are dropped. ZooKeeper's usual `syncLimit` is 10 seconds."""


def update_bundles(
    hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes, *, is_early: bool, can_stop: bool = True
) -> None:
    """Contacts only the hosts with a bundle to change, of which there are usually none."""
    work = progress.work
    due = by_key(
        (each.host, each) for each in work.bundles if each.is_early == is_early and _is_due(cluster, progress, each)
    )

    def update(host: Host) -> list[str]:
        messages: list[str] = []
        for change in due[host.name]:
            messages += _apply(host, cluster, notes, change)
            if is_firewall(change.bundle) and not is_early and change.action != "remove":
                _require_healthy(host, cluster, notes, change)
            progress.updated_bundles.add(change.key)
        return messages

    def report(name: str) -> None:
        begun = [(each, hosts.events.begin(work.place_of(each), [name], each.kind.verb)) for each in due[name]]
        attempt = hosts.on(name, Label("bundles"), update)
        for change, action in begun:
            # The outcome stands alone, so "Opened ports in" becomes "opened ports".
            lines = attempt.value or [change.kind.past.lower().removesuffix(" in")]
            action.end(name, Attempt(lines if change.key in progress.updated_bundles else None, attempt.cause))

    names = work.selection.among(due)
    if names and not (can_stop and schedule.stops(hosts, progress)):
        hosts.in_parallel(names, Label("bundles"), report)


def _apply(host: Host, cluster: Cluster, notes: Notes, change: BundleChange) -> Sequence[str]:
    owner = cluster.ownership.owner
    if change.action in ("remove", "close"):
        name = "remove_bundle" if change.action == "remove" else "close_ports"
        reply = host.call(change.bundle, name, change.bundle, wait=HOOK_SECONDS)
    elif change.rules:
        # This loads the temporary rules. With an owner (the cluster's name and ID), it also delivers the firewall's new files.
        words = ("open_ports", change.bundle, owner if change.kind.writes_node_files else "")
        command = Command(host.script(change.bundle), words, {}, COMMAND_SECONDS + HOOK_SECONDS)
        reply = host.run_locked(replace(command, input=change.rules.encode()))
    else:
        name = "update_scripts" if change.updates_scripts else "deliver"
        reply = host.call(change.bundle, name, owner, wait=HOOK_SECONDS)
    if reply.status != 0:
        raise RolloutError("\n".join([f"Failed to {change.action} {change.name} on {host.name}.", *reply.lines[-20:]]))
    return notes.take_replaced(host.name, change.bundle, reply.lines)


def _require_healthy(host: Host, cluster: Cluster, notes: Notes, change: BundleChange) -> None:
    """Checks the host's voters after its ports have closed, and opens the ports again if one is unhealthy.

    Closing ports follows the last health check, and cuts off any member that connects from an undeclared address.
    """
    groups = [each for each in cluster.plan.groups if each.voters and host.name in each.members]
    groups = [each for each in groups if cluster.probe_result(host.name, each.service).is_serving]
    if groups:
        host.clock.sleep(SILENCE_SECONDS)
    for group in groups:
        service = group.service
        probe = host.probe(service, 2 * SILENCE_SECONDS)
        # Another process has the service's port, or a member of an ensemble runs standalone. The firewall didn't cause that.
        if probe.port_holder or (probe.status == "sole" and len(group.voters) > 1):
            raise RolloutError(f"{service} on {host.name} has been replaced since the last health check. [[Again]].")
        if not probe.is_serving:
            _apply(host, cluster, notes, replace(change, action="open" if change.rules else "remove"))
            raise RolloutError(
                f"{service} is not healthy after {change.name} has closed its ports: {probe.describe(host.name)}. "
                "The ports of this host are open again.\n"
                "If a node connects from a different address than its own, add that to its `source_addresses`."
            )


def _is_due(cluster: Cluster, progress: Progress, change: BundleChange) -> bool:
    """Whether the change can be applied now.

    A bundle's files describe the state after the steps. They wait for the steps of their service on the host, or for
    all steps if they have no service.
    """
    if change.is_early:
        # The steps need the open ports, so the change is also due if --tags selects only a service that has steps.
        services = {step.service for step in progress.steps if step.hosts}
        return progress.selection.is_tagged(change.name, change.service, *services)
    # No ports close while some host has yet to open its own.
    if change.action == "close" and progress.unopened_hosts:
        return False
    # A bundle without a service, such as a firewall, waits until the operator has confirmed the changes to clients.
    if not change.service and clients.awaited(cluster, progress.work):
        return False
    for index, step in enumerate(progress.steps):
        is_own = change.host in step.hosts and step.service in (change.service, "")
        if is_own and not progress.has_taken(index, change.host):
            return False
        if not change.service and progress.remaining(index):
            return False
    return progress.selection.is_tagged(change.name, change.service)
