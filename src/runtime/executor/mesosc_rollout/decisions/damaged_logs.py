"""ZooKeeper servers that have failed to write their transaction log, and have their later writes only in memory.

A rolling restart repairs them, even if all are affected: each restarted server copies those writes from the leader, and logs them
in a new file. The leader goes last, when the others have everything on disk. Stopping the ensemble instead loses the writes.

If a write has failed without leaving a partial entry, the log only has a gap. Since 3.9.4, the server then doesn't start. An older
one skips the gap, so its digests disagree, and the gate refuses the next restart. Either needs a resync, as does a server without
digests.
"""

from collections.abc import Iterator, Mapping

from ..base.advice import flag
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group, Step


def takes_ensemble_down(step: Step, group: Group) -> bool:
    kind = step.kind
    # A rollback only affects servers that this run has restarted already.
    if not group.is_ensemble or kind.returns_to_service or kind.grows or kind.is_rollback:
        return False
    if not kind.shrinks and step.host_set.isdisjoint(group.voters):
        return False
    if step.wait == "together" or not step.ends_healthy:
        return True
    # Two voters have downtime during a rolling restart too, but one of them always keeps running.
    return step.needs_count == 0


def describe_refusal(service: str, voters: Mapping[str, ProbeResult]) -> str | None:
    """Why the ensemble of these voters must not go down, with the advice. None if no voter has a damaged log."""
    damaged = [host for host, each in voters.items() if each.has_damaged_log]
    if not damaged:
        return None
    is_certain = any(voters[host].log_writes == "failed" for host in damaged)
    problem = (
        f"The transaction log of {service} on {listed(damaged)} {'is' if is_certain else 'may be'} damaged, as after a "
        "full disk. The writes since then may exist only in memory, so taking the ensemble down can lose them."
    )
    if len(voters) == 1:
        advice = "Its only voter has no peer to copy them from: see `mesosc explain log-write-failed`."
    else:
        repair = f"run `mesosc restart {service}`, which restarts one server at a time"
        if len(voters) > 2 and any(voters[host].is_serving and voters[host].mismatches is None for host in damaged):
            repair = f"resync one server at a time ([[rollout]] with [[variable resync]]={damaged[0]}:{service})"
        advice = f"If the disk is still full or faulty, repair it, and wait until the ensemble serves. Then {repair}, and [[again]]."
    return f"{problem} {advice} To accept the loss instead, add {flag('unsafe')}"


def advise_after_failed_start(cluster: Cluster, host: str, service: str) -> str:
    """Empty unless the server had a damaged log before its restart."""
    if not cluster.probe_result(host, service).has_damaged_log:
        return ""
    return f"[[rollout]] with [[variable resync]]={host}:{service}, which replaces its damaged transaction log."


def describe_unchecked(cluster: Cluster, step: Step) -> Iterator[str]:
    """For the review of a step that takes an ensemble down."""
    if not step.service or not takes_ensemble_down(step, group := cluster.plan.group(step.group)):
        return
    if unknown := [host for host in group.voters if cluster.probe_result(host, step.service).log_writes == "unknown"]:
        yield (
            f"not checked: failed writes of the transaction log on {listed(unknown)} (the check requires `mntr` from a serving "
            "ZooKeeper 3.6 or later); after a full disk, this step can lose writes unless a rolling restart precedes it"
        )
