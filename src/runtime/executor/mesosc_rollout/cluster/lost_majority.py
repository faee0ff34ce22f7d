"""Recognizes an ensemble or masters that have lost the data of a majority. No rollout can repair that without risking writes.

If z2 and z3 of three ZooKeeper servers have lost their data, `describe_certain_loss` returns
"zookeeper has no usable data on z2 and z3, …".

`[[…]]` is a placeholder for advice (base/advice.py): `[[restore]]` becomes "run `mesosc restore`", and `[[restore_log]]` refers
to `mesosc explain restore-masters`.
"""

from collections.abc import Collection, Mapping

from ..base.advice import placeholder
from ..base.wording import listed
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group

RESTORE_ADVICE = "[[restore]]. It lists every copy of the data, and recommends the one that loses the fewest writes."


def describe_certain_loss(group: Group, probe_results: Mapping[str, ProbeResult]) -> str:
    """The message for an ensemble in which too many voters have no data to form a quorum; empty otherwise.

    `probe_results` must include every member that has joined.
    """
    voters = {host: probe_results[host] for host in group.voters if host in probe_results}
    lost = without_data(voters)
    if (
        not group.is_ensemble
        or not lost
        or group.quorum.among(voters).is_met_without(lost)
        or is_served(probe_results, lost)
    ):
        return ""
    absent = [host for host, each in voters.items() if not each.is_reached]
    bring_back = f"First bring back {listed(absent)}, which may have the newest data. " if absent else ""
    return (
        f"{group.service} has no usable data on {listed(lost)}, so the ensemble can neither form a quorum nor resync. {bring_back}"
        f"If a disk is only missing, put it back. Otherwise, {RESTORE_ADVICE}"
    )


def describe_lost_logs(group: Group, probe_results: Mapping[str, ProbeResult], former_hosts: Collection[str]) -> str:
    """The message for masters of which too many have no replicated log to form a quorum; empty otherwise."""
    lost = [host for host in group.voters if host in probe_results and probe_results[host].data in ("lost", "none")]
    if not group.is_masters or group.quorum.is_met_without(lost):
        return ""
    return (
        f"{group.service} has no replicated log on {listed(lost)}, so the masters can neither form a quorum nor resync. "
        f"If a disk is only missing, put it back. Otherwise, {_restore_log(group, former_hosts)}"
    )


def advice_without_quorum(
    group: Group, probe_results: Mapping[str, ProbeResult], former_hosts: Collection[str], damaged: Collection[str] = ()
) -> str:
    """The advice for a group without a quorum. `damaged` lists further members whose data is unusable.

    If z2 and z3 are stopped and have their data, or only lack a mount, the advice is to run `mesosc status --ssh`. If they can't
    be reached, their data may be gone, so it is "If a majority of the servers has lost its data or its host for good, …".
    """
    # These probes show nothing about the data: it couldn't be checked ("unknown"), or no data directory is set ("unused").
    unreadable = [
        host for host, each in probe_results.items() if not each.is_serving and each.data in ("unknown", "unused")
    ]
    if not damaged and not without_data(probe_results) and group.quorum.among(probe_results).is_met_without(unreadable):
        return f"To see why {group.service} has no quorum, run `mesosc status --ssh`."
    if group.is_masters:
        return (
            f"If a majority of the masters has lost its log or its host for good, {_restore_log(group, former_hosts)}"
        )
    return f"If a majority of the servers has lost its data or its host for good, {RESTORE_ADVICE}"


def _restore_log(group: Group, former_hosts: Collection[str]) -> str:
    """The advice to restore the masters' log. `Former_logs` adds that a master's former host may have a log too.

    It names those hosts because that manual procedure, unlike `mesosc restore`, doesn't search for copies.
    """
    return "[[restore_log]]." + (
        f" {placeholder('Former_logs', group.service, *former_hosts)}." if former_hosts else ""
    )


def without_data(probe_results: Mapping[str, ProbeResult]) -> list[str]:
    """The hosts whose data is missing, corrupt or not the group's.

    mesosc stores an ID with the group's data. A package starts a standalone server without one on a reinstalled host.
    Imported data has no ID either, so such a server only counts if another member has one.
    """
    has_id = any(each.data_id for each in probe_results.values())
    return [
        host
        for host, each in probe_results.items()
        if each.data in ("lost", "none") or each.is_corrupt or (each.is_unmanaged_standalone and has_id)
    ]


def is_served(probe_results: Mapping[str, ProbeResult], lost: Collection[str]) -> bool:
    return any(each.is_serving for host, each in probe_results.items() if host not in lost)
