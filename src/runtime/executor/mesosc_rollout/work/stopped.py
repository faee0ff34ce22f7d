"""What `mesosc stop` means for other runs: they skip a stopped service, unless they remove it or replace its data (a resync).

If ZooKeeper was stopped on z3, `skip` reduces a restart of z1, z2 and z3 to z1 and z2, and warns:

    zookeeper on z3 was stopped by USER on TIME. Skipped until you run `mesosc start zookeeper z3`.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from ..base.advice import start_command
from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..decisions.restarts import requested_resyncs
from ..inputs.plan import Group, Step


def members(cluster: Cluster, group: Group) -> list[str]:
    """The hosts of the group on which `mesosc stop` has stopped the service."""
    return [host for host in group.members if cluster.probe_result(host, group.service).stopped_by]


def describe(cluster: Cluster, service: str, hosts: Iterable[str]) -> list[str]:
    """Describes who stopped the service and when. Hosts that were stopped by the same command share a sentence."""
    stops = by_key((cluster.probe_result(host, service).stopped_by, host) for host in hosts)
    return [f"{service} on {listed(own)} was stopped {stop}." for stop, own in stops.items() if stop]


def deferred(cluster: Cluster) -> str:
    """The sentence for a rollout whose changes wait for stopped services; empty if there are none."""
    stopped = [member for group in cluster.plan.groups for member in cluster.members(group, members(cluster, group))]
    waiting = [f"{each.group.service} on {each.host}" for each in stopped if each.file_state != "same"]
    return f"The change of {listed(waiting)} is deferred: run `mesosc start`, and [[again]]." if waiting else ""


def skip_warnings(cluster: Cluster, service: str, hosts: Sequence[str]) -> list[str]:
    advice = f"Skipped until you run {start_command(service, hosts)}."
    return [" ".join([*describe(cluster, service, hosts), advice])] if hosts else []


def skip(cluster: Cluster, planned: Sequence[Step]) -> tuple[list[Step], list[str]]:
    """The steps of a rollout without the stopped services, and warnings."""
    steps, warnings = list(planned), []
    for group in cluster.plan.groups:
        service, stopped = group.service, members(cluster, group)
        requested = requested_resyncs(cluster, group) if stopped else ()
        resynced = [host for host in stopped if host in requested]
        skipped = [host for host in stopped if host not in resynced]
        warnings += [f"{each} The resync starts it again." for each in describe(cluster, service, resynced)]
        warnings += skip_warnings(cluster, service, skipped)
        for index, step in enumerate(steps if skipped else ()):
            if step.group != group.name:
                continue
            if step.changes_membership and step.hosts:
                raise RolloutError(
                    f"{' '.join(describe(cluster, service, skipped))} A membership change requires all members that stay. "
                    f"Run {start_command(service, skipped)}, or remove the node from the cluster file. Then [[recompile]]."
                )
            # Restarts omit the stopped hosts. Backups, which disrupt nothing, and removals, which shrink the group, keep them.
            if step.kind.disrupts and not step.kind.shrinks:
                steps[index] = replace(
                    step,
                    hosts=tuple(host for host in step.hosts if host not in skipped),
                    resync=tuple(host for host in step.resync if host not in skipped),
                )
    return steps, warnings
