"""What the review of `mesosc stop` and `restart` says about transaction logs that are stalled, or that can't be checked."""

from collections.abc import Iterator

from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..inputs.plan import Step

UNCHECKED_REASONS = {
    "local-sessions": "with `localSessionsEnabled`, the health check writes nothing",
    "silent-leader": "with `leaderServes = no`, the leader reports no counters",
    "no-counters": "the check requires the counters of `mntr`, from ZooKeeper 3.6 or later",
}
"""By the word that `report_log` in host/rollout/stalled-log.sh prints."""


def describe(cluster: Cluster, step: Step) -> Iterator[str]:
    """For `stop z1`, if its disk hangs: "z1 has a stalled transaction log: if it is the leader, writes can pause …"."""
    group = cluster.plan.group(step.group)
    # A step that needs no other voter ends the service anyway, or only starts it.
    if not step.needs_count:
        return
    probe_results = {host: cluster.probe_result(host, step.service) for host in group.voters}
    for host in step.hosts:
        if host in probe_results and probe_results[host].is_log_stalled:
            yield (
                f"{host} has a stalled transaction log: if it is the leader, writes can pause until the others elect "
                "a new one, for 30 s or more"
            )
    # The step relies on a voter while a different host is down.
    needed = [host for host in probe_results if host in step.needs_of and step.hosts != (host,)]
    for cause, reason in UNCHECKED_REASONS.items():
        if hosts := [host for host in needed if probe_results[host].log_unchecked_reason == cause]:
            yield (
                f"not checked: whether the transaction log of {listed(hosts)} is stalled ({reason}); "
                "if it is, this step can halt all writes"
            )
