"""Requires consent to the steps that can spread the wrong data while the servers of an ensemble disagree, and fails a run that
ends that way.

If z2 has diverged, a rolling restart can make it the leader, so the operator has to confirm the loss of data with the ensemble's
name. The resync of z2 needs no consent. decisions/divergence.py identifies the culprit.

A stop erases the evidence: a server only reports its digest counter while it serves. `mesosc stop` therefore records the
server's part in the disagreement in its marker, which lasts until the server is resynced, restored or started.
"""

from collections.abc import Mapping, Sequence

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster, ProbeResults
from ..decisions.divergence import Divergence, compared_hosts, divergence_of, uncompared_hosts
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group, Plan, Step
from ..inputs.types_generated import Consent
from .notes import Notes
from .progress import Progress
from .request import Request, Selection
from .work import Work


def before_steps(cluster: Cluster, group: Group) -> Divergence | None:
    probe_results = {host: cluster.probe_result(host, group.service) for host in compared_hosts(cluster, group)}
    return divergence_of(cluster, group, probe_results)


def parts_of(cluster: Cluster, group: Group) -> dict[tuple[str, str], str]:
    """Each server's part in the disagreement, such as "leader", by host and service."""
    divergence = before_steps(cluster, group)
    return {(host, group.service): divergence.part_of(host) for host in group.members} if divergence else {}


def consents_to_start(cluster: Cluster, group: Group, hosts: Sequence[str]) -> list[Consent]:
    """The consent to start servers whose data may be wrong. A culprit is harmless if it joins an existing leader."""
    probe_results = {host: cluster.probe_result(host, group.service) for host in group.members}
    harmless = ("", "culprit") if any(each.is_leader for each in probe_results.values()) else ("",)
    suspects = [host for host in hosts if probe_results[host].diverged_as not in harmless]
    reason = (
        f"{group.service} on {listed(suspects)} was stopped while the servers had different data, so a start can spread the wrong "
        "data. `mesosc status --ssh` shows the steps of the repair."
    )
    return [Consent(kind="data-loss", reason=reason, name=group.role)] if suspects else []


def consents(cluster: Cluster, selection: Selection, steps: Sequence[Step], step: Step) -> list[Consent]:
    """The consent that one of the `steps` requires, if any."""
    group = cluster.plan.group(step.group)
    divergence = before_steps(cluster, group)
    if divergence is None or not divergence.is_spread_by(step, step.hosts):
        return []
    first = next(each for each in steps if each.group == step.group and each.hosts and each.kind.disrupts)
    if _repairs_first(cluster, selection, first, divergence):
        return []
    resynced = [host for each in steps if each.group == step.group for host in each.resync]
    return [Consent(kind="data-loss", reason=divergence.describe(group.service, resynced), name=group.role)]


def without_consent(
    cluster: Cluster, work: Work, group: Group, probe_results: Mapping[str, ProbeResult]
) -> Divergence | None:
    """For the gate: the divergence that fresh probes show, unless the operator has consented."""
    divergence = divergence_of(cluster, group, probe_results)
    return None if any(group.name in entry.diverged_groups for entry in work.entries) else divergence


def require_agreement(
    cluster: Cluster, request: Request, progress: Progress, notes: Notes, latest: ProbeResults
) -> None:
    """Fails if the servers of an ensemble disagree after the last step, and warns if a changed ensemble couldn't be compared.

    A server can miss writes while it rejoins, and passes every health check nevertheless.
    """
    changed = {step.group for index, step in enumerate(progress.steps) if step.kind.disrupts and progress.done(index)}
    for group in _selected_ensembles(cluster.plan, request, progress.selection):
        probe_results = {host: latest[host, group.service] for host in group.members if (host, group.service) in latest}
        divergence = divergence_of(cluster, group, probe_results)
        if divergence and _is_recent(cluster, group, divergence):
            raise RolloutError(
                f"{divergence.problem(group.service)} An election can spread the wrong data.",
                next_step=divergence.remedy(group.service),
            )
        if divergence:
            notes.warn(
                f"Not checked: whether {group.service} on {listed(divergence.counting)} has the same data as the other servers. "
                "The digest mismatches predate this run, and no write could be compared. See `mesosc explain data-diverged`.",
                f"earlier mismatches {group.name}",
            )
        if group.name in changed and (hosts := uncompared_hosts(cluster, group, probe_results)):
            notes.warn(
                f"Not checked: whether {group.service} on {listed(hosts)} has the same data as the other servers. That requires "
                "digests from ZooKeeper 3.6 or later, the commands `srvr` and `mntr`, and a write since the last election.",
                f"uncompared {group.name}",
            )


def _is_recent(cluster: Cluster, group: Group, divergence: Divergence) -> bool:
    """Whether the run has seen a mismatch arise. A count lasts until its server restarts, so an older one may be from a repaired leader."""
    at_start = [cluster.facts_of(host).probe_results.get(group.service) for host in divergence.counting]
    return bool(divergence.differing) or not all(probe and probe.mismatches for probe in at_start)


def _selected_ensembles(plan: Plan, request: Request, selection: Selection) -> list[Group]:
    """The ensembles of several servers that the run is responsible for. `mesosc stop` promises nothing about those that remain."""
    ensembles = [each for each in plan.ensembles if each.members[1:] and not selection.skips(each.service)]
    hosts = set(selection.nodes)
    if asked := request.maintenance:
        ensembles = [each for each in ensembles if each.name in asked["groups"] and asked["command"] != "stop"]
        hosts = set(asked["nodes"])
    return [each for each in ensembles if not hosts.isdisjoint(each.members)]


def _repairs_first(cluster: Cluster, selection: Selection, step: Step, divergence: Divergence) -> bool:
    """Whether the step resyncs all culprits before any other host takes it, as when a resync also deploys a pending change.

    A rolling restart begins with the hosts that are down, and continues with the resyncs.
    """
    resynced = step.host_set.intersection(step.resync, selection.nodes)
    are_all_serving = len(cluster.serving(step.service, step.hosts)) == len(step.hosts)
    return bool(resynced) and resynced == set(divergence.culprits) and step.wait == "each" and are_all_serving
