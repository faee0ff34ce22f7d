"""The members that have to restart or to resync, whatever the plan says. A resync replaces a member's data with a copy from the others."""

from ..cluster.cluster import Cluster
from ..inputs.plan import Group


def to_restart(cluster: Cluster, group: Group) -> list[str]:
    """The members whose files have drifted, or whose restart the operator has requested."""
    reached = [host for host in group.members if host in cluster.reached]
    if group.service in (*cluster.options.names("restart"), *cluster.options.names("full_restart")):
        return reached
    resync = to_resync(cluster, group)
    return [host for host in reached if cluster.member(group, host).file_state != "same" or host in resync]


def to_resync(cluster: Cluster, group: Group) -> list[str]:
    """The members that have missed a restore, or whose resync the operator has requested."""
    requested = requested_resyncs(cluster, group)
    reached = [host for host in group.members if host in cluster.reached]
    return [host for host in reached if host in requested or group.service in cluster.facts[host].missed_restore]


def requested_resyncs(cluster: Cluster, group: Group) -> list[str]:
    """The hosts that the variable `resync` selects.

    `NODE:SERVICE` always applies. A plain `NODE` skips healthy services and the newest data, so it does no harm if the variable
    stays set.
    """
    requested = cluster.options.names("resync") if group.voters else ()
    order = cluster.data_order(group)
    named = [host for host in group.members if f"{host}:{group.service}" in requested]
    down = [host for host in group.members if host in requested and not order.probe_results[host].is_serving]
    return [*named, *(host for host in down if not order.is_newest(host))]
