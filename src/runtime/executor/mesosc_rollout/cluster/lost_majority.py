"""Recognizes an ensemble or masters that have lost the data of a majority. No rollout can repair that without risking writes.

If z2 and z3 of three ZooKeeper servers have lost their data, `certain_loss` returns
"zookeeper has no usable data on z2 and z3, …".

`reports` has each host's health check. Its `data` is "lost" if the data has disappeared since the last start, and "none" if there
is no sign of any. `departed` has the addresses of hosts that have left the cluster file. `[[…]]` is a placeholder for advice
(base/advice.py): `[[restore]]` becomes "run `mesosc restore`", and `[[restore_log]]` refers to `mesosc explain restore-masters`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ..base.advice import placeholder
from ..base.wording import listed
from ..facts.report import Report
from ..inputs.plan import Group

WAY_OUT = "[[restore]]. It lists every copy of the data, and recommends the one that loses the fewest writes."


def certain_loss(group: Group, reports: Mapping[str, Report]) -> str:
    """The message for an ensemble in which too many voters have no data to form a quorum; empty otherwise.

    `reports` must include every member that has joined.
    """
    voters = {host: reports[host] for host in group.voters if host in reports}
    lost = without_data(voters)
    if not group.is_ensemble or not lost or group.quorum.among(voters).is_met_without(lost) or is_served(reports, lost):
        return ""
    return (
        f"{group.service} has no usable data on {listed(lost)}, so the ensemble can neither form a quorum nor resync. "
        f"If a disk is only missing, put it back. Otherwise, {WAY_OUT}"
    )


def lost_logs(group: Group, reports: Mapping[str, Report], departed: Collection[str]) -> str:
    """The message for masters of which too many have no replicated log to form a quorum; empty otherwise."""
    lost = [host for host in group.voters if host in reports and reports[host].data in ("lost", "none")]
    if not group.is_masters or group.quorum.is_met_without(lost):
        return ""
    return (
        f"{group.service} has no replicated log on {listed(lost)}, so the masters can neither form a quorum nor resync. "
        f"If a disk is only missing, put it back. Otherwise, {_restore_log(group, departed)}"
    )


def advice_without_quorum(
    group: Group, reports: Mapping[str, Report], departed: Collection[str], damaged: Collection[str] = ()
) -> str:
    """The advice for a group without a quorum. `damaged` lists further members whose data is unusable.

    If z2 and z3 are stopped and have their data, or only lack a mount, the advice is to run `mesosc status --ssh`. If they can't
    be reached, their data may be gone, so it is "If a majority of the servers has lost its data or its host for good, …".
    """
    # These reports show nothing about the data: it couldn't be checked ("unknown"), or no data directory is set ("unused").
    unreadable = [host for host, each in reports.items() if not each.is_serving and each.data in ("unknown", "unused")]
    if not damaged and not without_data(reports) and group.quorum.among(reports).is_met_without(unreadable):
        return f"To see why {group.service} has no quorum, run `mesosc status --ssh`."
    if group.is_masters:
        return f"If a majority of the masters has lost its log or its host for good, {_restore_log(group, departed)}"
    return f"If a majority of the servers has lost its data or its host for good, {WAY_OUT}"


def _restore_log(group: Group, departed: Collection[str]) -> str:
    """The advice to restore the masters' log. `Former_logs` adds that a master's former host may have a log too.

    It names those hosts because that manual procedure, unlike `mesosc restore`, doesn't search for copies.
    """
    return "[[restore_log]]." + (f" {placeholder('Former_logs', group.service, *departed)}." if departed else "")


def without_data(reports: Mapping[str, Report]) -> list[str]:
    """The hosts whose data is missing, corrupt or not the group's.

    mesosc stores an ID with the group's data. A package starts a standalone server without one on a reinstalled host.
    Imported data has no ID either, so such a server only counts if another member has one.
    """
    has_id = any(each.data_id for each in reports.values())
    return [
        host
        for host, each in reports.items()
        if each.data in ("lost", "none") or each.is_corrupt or (each.is_unmanaged_standalone and has_id)
    ]


def is_served(reports: Mapping[str, Report], lost: Collection[str]) -> bool:
    return any(each.is_serving for host, each in reports.items() if host not in lost)
