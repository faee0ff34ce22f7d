"""Delivers and removes bundles of node-level files. No service is stopped, so the gate isn't involved."""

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
        words = ("open_ports", change.bundle, owner if change.kind.delivers else "")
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
    groups = [each for each in groups if run.cluster.report(host.name, each.service).is_serving]
    if groups:
        run.controller.sleep(SILENCE_SECONDS)
    for group in groups:
        service = group.service
        report = host.probe(service, 2 * SILENCE_SECONDS)
        if report.intruder or (report.status == "sole" and len(group.voters) > 1):
            raise RolloutError(f"{service} on {host.name} has been replaced since the last health check. [[Again]].")
        if not report.is_serving:
            _apply(task, replace(change, action="open" if change.rules else "remove"))
            raise RolloutError(
                f"{service} is not healthy after {change.name} has closed its ports: {report.describe(host.name)}. "
                "The ports of this host are open again.\n"
                "If a node connects from a different address than its own, add that to its `source_addresses`."
            )


def _is_due(run: Run, change: BundleChange) -> bool:
    """Whether the change can be applied now.

    A bundle's files describe the state after the steps. They wait for the steps of their service on the host, or for
    all steps if they have no service.
    """
    if change.is_early:
        services = {step.service for step in run.rollout.steps if step.hosts}
        return run.is_tagged(run.rollout, change.name, change.service) or not services.isdisjoint(run.scope.tags)
    if change.action == "close" and run.unopened_hosts:
        return False
    if not change.service and clients.awaited(run):
        return False
    for index, step in enumerate(run.rollout.steps):
        is_own = change.host in step.hosts and step.service in (change.service, "")
        if is_own and run.done(index).get(change.host) is None:
            return False
        if not change.service and run.remaining(index):
            return False
    return run.is_tagged(run.rollout, change.name, change.service)
