"""Delivers and removes bundles of node-level files. No service is stopped, so no safety check precedes these changes.

A bundle is a set of files such as a firewall or the backup script. `is_early` selects the changes that precede the services'
steps, all of which concern firewalls. If z4 replaces z3, `due_on(run, "z1", …)` returns:

    is_early=True    the "update" of z1's firewall, with temporary `rules` that admit both z3 and z4
    is_early=False   its "close", which drops those rules

`[[Again]]` is a placeholder for the advice to repeat the command.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ..base.errors import RolloutError
from ..decisions.bundles import BundleChange
from ..decisions.firewall import is_firewall
from ..run import clients
from ..run.connection import Command
from ..run.host import COMMAND_SECONDS
from ..run.run import Run
from ..run.task import Result, Task

HOOK_SECONDS = 300
"""A delivery and its rollback run up to five hooks, and host/rollout/bundles.sh allows a minute for each."""
SILENCE_SECONDS = 15
"""How long members take to notice that their packets are dropped. ZooKeeper's usual `syncLimit` is 10 seconds."""


def hosts(run: Run, *, is_early: bool = False) -> list[str]:
    """The hosts with a bundle to change, of which there are usually none."""
    if not run.may_change_hosts:
        return []
    changes = [each for each in run.remaining_bundles() if each.is_early == is_early]
    return list(dict.fromkeys(each.host for each in changes if _is_due(run, each)))


def due_on(run: Run, host: str, *, is_early: bool) -> list[BundleChange]:
    own = [each for each in run.rollout.bundles if each.host == host and each.is_early == is_early]
    return [each for each in own if _is_due(run, each)]


def update(task: Task, *, is_early: bool = False) -> Result:
    run, host = task.run, task.host
    messages: list[str] = []
    for change in due_on(run, host.name, is_early=is_early):
        messages += _apply(task, change)
        if is_firewall(change.bundle) and not is_early and change.action != "remove":
            _require_healthy(task, change)
        run.updated_bundles.put(True, change.key)
    return {"changed": True, "msg": messages} if messages else {"changed": True}


def _apply(task: Task, change: BundleChange) -> Sequence[str]:
    host, owner = task.host, task.run.cluster.ownership.owner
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
    return host.note_replaced(change.bundle, reply.lines)


def _require_healthy(task: Task, change: BundleChange) -> None:
    """Checks the host's voters after its ports have closed, and opens the ports again if one is unhealthy.

    Closing ports follows the last health check, and cuts off any member that connects from an undeclared address.
    """
    run, host = task.run, task.host
    groups = [each for each in run.plan.groups if each.voters and host.name in each.members]
    groups = [each for each in groups if run.cluster.probe_result(host.name, each.service).is_serving]
    if groups:
        run.controller.sleep(SILENCE_SECONDS)
    for group in groups:
        service = group.service
        probe = host.probe(service, 2 * SILENCE_SECONDS)
        # Another process has the service's port, or a member of an ensemble runs standalone. The firewall didn't cause that.
        if probe.port_holder or (probe.status == "sole" and len(group.voters) > 1):
            raise RolloutError(f"{service} on {host.name} has been replaced since the last health check. [[Again]].")
        if not probe.is_serving:
            _apply(task, replace(change, action="open" if change.rules else "remove"))
            raise RolloutError(
                f"{service} is not healthy after {change.name} has closed its ports: {probe.describe(host.name)}. "
                "The ports of this host are open again.\n"
                "If a node connects from a different address than its own, add that to its `source_addresses`."
            )


def _is_due(run: Run, change: BundleChange) -> bool:
    """Whether the change can be applied now.

    A bundle's files describe the state after the steps. They wait for the steps of their service on the host, or for
    all steps if they have no service.
    """
    if change.is_early:
        # The steps need the open ports, so the change is also due if --tags selects only a service that has steps.
        services = {step.service for step in run.rollout.steps if step.hosts}
        return run.is_tagged(change.name, change.service, *services)
    # No ports close while some host has yet to open its own.
    if change.action == "close" and run.unopened_hosts:
        return False
    # A bundle without a service, such as a firewall, waits until the operator has confirmed the changes to clients.
    if not change.service and clients.awaited(run):
        return False
    for index, step in enumerate(run.rollout.steps):
        is_own = change.host in step.hosts and step.service in (change.service, "")
        if is_own and run.done(index).get(change.host) is None:
            return False
        if not change.service and run.remaining(index):
            return False
    return run.is_tagged(change.name, change.service)
