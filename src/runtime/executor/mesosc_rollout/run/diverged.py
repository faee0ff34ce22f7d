"""Requires consent to the steps that can spread the wrong data while the servers of an ensemble disagree, and fails a run that
ends that way.

If z2 has diverged, a rolling restart can make it the leader, so the operator has to confirm the loss of data with the ensemble's
name. The resync of z2 needs no consent. decisions/divergence.py identifies the culprit.

A stop erases the evidence: a server only reports its digest counter while it serves. `mesosc stop` therefore records the
server's part in the disagreement in its marker, which lasts until the server is resynced, restored or started.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import ProbeResults
from ..decisions.divergence import Divergence, compared_hosts, divergence_of, uncompared_hosts
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group, Step
from ..inputs.types_generated import Consent
from .run import Run, RunTable

_asked: RunTable[bool] = RunTable("divergence-consents")
"""Has an entry for each group whose steps require the consent. No step begins without that consent."""
_parts: RunTable[str] = RunTable("divergence-parts")
"""`Divergence.part_of` before the first step, by "HOST SERVICE"."""


def before_steps(run: Run, group: Group) -> Divergence | None:
    probe_results = {host: run.cluster.probe_result(host, group.service) for host in compared_hosts(run.cluster, group)}
    return divergence_of(run.cluster, group, probe_results)


def note_parts(run: Run, group: Group) -> None:
    if divergence := before_steps(run, group):
        for host in group.members:
            _parts(run).put(divergence.part_of(host), f"{host} {group.service}")


def marker_lines(run: Run, host: str, service: str) -> list[str]:
    """The lines that `mesosc stop` adds to its marker: ["diverged leader"]. Requires `note_parts`."""
    part = _parts(run).get(f"{host} {service}")
    return [f"diverged {part}"] if part else []


def consents_to_start(run: Run, group: Group, hosts: Sequence[str]) -> list[Consent]:
    """The consent to start servers whose data may be wrong. A culprit is harmless if it joins an existing leader."""
    probe_results = {host: run.cluster.probe_result(host, group.service) for host in group.members}
    harmless = ("", "culprit") if any(each.is_leader for each in probe_results.values()) else ("",)
    suspects = [host for host in hosts if probe_results[host].diverged_as not in harmless]
    reason = (
        f"{group.service} on {listed(suspects)} was stopped while the servers had different data, so a start can spread the wrong "
        "data. `mesosc status --ssh` shows the steps of the repair."
    )
    return [Consent(kind="data-loss", reason=reason, name=group.role)] if suspects else []


def consents(run: Run, steps: Sequence[Step], step: Step) -> list[Consent]:
    """The consent that one of the `steps` requires, if any."""
    group = run.plan.group(step.group)
    divergence = before_steps(run, group)
    if divergence is None or not divergence.is_spread_by(step, step.hosts):
        return []
    first = next(each for each in steps if each.group == step.group and each.hosts and each.kind.disrupts)
    if _repairs_first(run, first, divergence):
        return []
    _asked(run).put(True, group.name)
    resynced = [host for each in steps if each.group == step.group for host in each.resync]
    return [Consent(kind="data-loss", reason=divergence.describe(group.service, resynced), name=group.role)]


def without_consent(run: Run, group: Group, probe_results: Mapping[str, ProbeResult]) -> Divergence | None:
    """For the gate: the divergence that fresh probes show, unless the operator has consented."""
    divergence = divergence_of(run.cluster, group, probe_results)
    return None if divergence is None or _asked(run).get(group.name) else divergence


def require_agreement(run: Run, latest: ProbeResults) -> None:
    """Fails if the servers of an ensemble disagree after the last step, and warns if a changed ensemble couldn't be compared.

    A server can miss writes while it rejoins, and passes every health check nevertheless.
    """
    changed = {
        step.group for index, step in enumerate(run.rollout.steps) if step.kind.disrupts and run.done(index).names()
    }
    for group in _selected_ensembles(run):
        probe_results = {host: latest[host, group.service] for host in group.members if (host, group.service) in latest}
        divergence = divergence_of(run.cluster, group, probe_results)
        if divergence and _is_recent(run, group, divergence):
            raise RolloutError(
                f"{divergence.problem(group.service)} An election can spread the wrong data.",
                next_step=divergence.remedy(group.service),
            )
        if divergence:
            run.warnings.put(
                f"Not checked: whether {group.service} on {listed(divergence.counting)} has the same data as the other servers. "
                "The digest mismatches predate this run, and no write could be compared. See `mesosc explain data-diverged`.",
                f"earlier mismatches {group.name}",
            )
        if group.name in changed and (hosts := uncompared_hosts(run.cluster, group, probe_results)):
            run.warnings.put(
                f"Not checked: whether {group.service} on {listed(hosts)} has the same data as the other servers. That requires "
                "digests from ZooKeeper 3.6 or later, the commands `srvr` and `mntr`, and a write since the last election.",
                f"uncompared {group.name}",
            )


def _is_recent(run: Run, group: Group, divergence: Divergence) -> bool:
    """Whether the run has seen a mismatch arise. A count lasts until its server restarts, so an older one may be from a repaired leader."""
    at_start = [run.cluster.facts_of(host).probe_results.get(group.service) for host in divergence.counting]
    return bool(divergence.differing) or not all(probe and probe.mismatches for probe in at_start)


def _selected_ensembles(run: Run) -> list[Group]:
    """The ensembles of several servers that the run is responsible for. `mesosc stop` promises nothing about those that remain."""
    ensembles = [each for each in run.plan.ensembles if each.members[1:] and not run.skips(each.service)]
    hosts = set(run.rollout.selected)
    if request := run.scope.maintenance:
        ensembles = [each for each in ensembles if each.name in request["groups"] and request["command"] != "stop"]
        hosts = set(request["nodes"])
    return [each for each in ensembles if not hosts.isdisjoint(each.members)]


def _repairs_first(run: Run, step: Step, divergence: Divergence) -> bool:
    """Whether the step resyncs all culprits before any other host takes it, as when a resync also deploys a pending change.

    A rolling restart begins with the hosts that are down, and continues with the resyncs.
    """
    resynced = step.host_set.intersection(step.resync, run.scope.hosts)
    are_all_serving = len(run.cluster.serving(step.service, step.hosts)) == len(step.hosts)
    return bool(resynced) and resynced == set(divergence.culprits) and step.wait == "each" and are_all_serving
