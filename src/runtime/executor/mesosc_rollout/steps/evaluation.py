"""Judges the probes of a health check: whether the cluster works, and which hosts are to blame if it doesn't.

After z1, z2 and z3 have restarted, `evaluate` fails if one of them is unhealthy, or has exited since its restart (a relapse).
`[[again]]` and the like are placeholders for commands.
"""

from collections.abc import Mapping
from dataclasses import replace

from ..base.advice import flag, start_command
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster import lost_majority
from ..cluster.cluster import Cluster, ProbeResults
from ..cluster.data_order import DataOrder
from ..facts.probe_result import ProbeResult
from ..gate.hosts import is_known_relapse
from ..gate.port_holders import advice_to_stop
from ..inputs.plan import Group
from ..mesos.goal import require_no_cut_off_agents
from ..mesos.watch import Verdict, Watch, Watched, watchers, with_framework_leaders
from ..work import schedule
from ..work.progress import Progress
from .checkpoint import Checkpoint, describe_lost_logs, problem_of


def evaluate(checkpoint: Checkpoint, results: ProbeResults, watch: Watch) -> list[str]:
    """Updates the cluster's health. Returns a message for the operator, or raises RolloutError with the hosts to roll back."""
    cluster, checks = checkpoint.cluster, checkpoint.checks
    probe_results = {key: results.get(key, ProbeResult("unreachable")) for key in checks}
    # The goal must be read before the probe results are updated, because it depends on the health before the step.
    watched = checkpoint.watched
    # Only the master state shows which instance of a framework leads.
    cluster.note_probe_results(with_framework_leaders(cluster, {**cluster.probe_results, **probe_results}))
    # These masters have exited because of a known race in Mesos. They must be healthy now, but their exit doesn't count.
    stalled = sorted(watch.stalled)
    for master in stalled:
        key = (master, cluster.plan.masters.service)
        checks = {**checks, key: replace(checks[key], after_change=None)}
    problems: dict[str, list[str]] = {}
    unhealthy = []
    for (host, service), each in checks.items():
        probe = probe_results[host, service]
        if each.is_required and (problem := problem_of(host, each, probe)):
            problems.setdefault(service, []).append(problem)
            # Only a service that is known to be unhealthy causes a rollback. One that doesn't answer, or whose host can't be
            # reached, just fails the checkpoint.
            if is_known_relapse(host, each.after_change, probe) or probe.status == "forwarding":
                unhealthy.append(host)
    findings, blamed = _findings(watched, watch.verdict(watched.goal), probe_results) if watched else ([], [])
    for group, members in _ensembles_without_quorum(cluster, checkpoint.progress):
        if group.service in problems and (loss := lost_majority.describe_certain_loss(group, members)):
            raise RolloutError(loss)
    if cluster.plan.masters.service in problems and (loss := describe_lost_logs(cluster, checkpoint.progress)):
        raise RolloutError(loss)
    if problems or findings:
        raise _failure(checkpoint, findings, problems, unhealthy or blamed)
    require_no_cut_off_agents(cluster, checkpoint.progress.mesos, probe_results)
    _require_proven_masters(checkpoint)
    _require_own_data(cluster, checkpoint.progress)
    _require_one_leader(cluster, checkpoint.progress, probe_results)
    exits = [f"The master on {host} timed out recovering the registry, and exited." for host in stalled]
    return [" ".join([*exits, "Another master took over."])] if stalled else []


def _findings(
    watched: Watched, verdict: Verdict, probe_results: Mapping[tuple[str, str], ProbeResult]
) -> tuple[list[str], list[str]]:
    """The problems that the masters report, and the hosts to roll back because of them."""
    dead = {host for (host, _), probe in probe_results.items() if not probe.is_reached}
    if not verdict.problems or not verdict.is_known:
        return verdict.problems, []
    # In both cases, the missing services may have failed regardless of the step, so no host is rolled back.
    if verdict.shortfall == "doubtful":
        doubt = "The missing services didn't answer their health checks before the step"
    elif verdict.shortfall == "agents" and dead.issuperset(watched.goal.agents.values()):
        doubt = "The hosts of the missing agents can't be reached"
    else:
        return verdict.problems, [host for host, _ in watched.changed]
    advice = f"{doubt}, so it is unknown whether the step is at fault. Check them, and [[again]]."
    return [*verdict.problems, advice], []


def _ensembles_without_quorum(cluster: Cluster, progress: Progress) -> list[tuple[Group, dict[str, ProbeResult]]]:
    """The ensembles without a healthy majority, each with the probes of the voters that have joined."""
    found = []
    for group in cluster.plan.ensembles:
        probe_results = cluster.voter_probe_results(group, schedule.joining_hosts(progress, group.name))
        serving = [host for host, each in probe_results.items() if each.is_serving]
        if probe_results and not group.quorum.among(probe_results).is_met_by(serving):
            found.append((group, probe_results))
    return found


def _failure(
    checkpoint: Checkpoint, findings: list[str], problems: dict[str, list[str]], unhealthy: list[str]
) -> RolloutError:
    """The error for a failed checkpoint. `findings` are from the masters, and `problems` are from the hosts, by service."""
    lines = [*findings, *(f"{service}: {'; '.join(found[:5])}." for service, found in problems.items())]
    if checkpoint.finished is not None:
        text = checkpoint.progress.step(checkpoint.finished).text
        return RolloutError("\n".join([f"The cluster is not healthy after this step: {text}", *lines]), unhealthy)
    services = ",".join(problems) or "SERVICE"
    advice = (
        f"{flag('restart', services)} restarts the service on one host at a time, "
        f"and {flag('full_restart', services)} on all hosts at once, if none of them is healthy."
    )
    groups = [each for each in checkpoint.cluster.plan.groups if each.service in problems]
    masters = checkpoint.cluster.plan.masters
    without_quorum = _ensembles_without_quorum(checkpoint.cluster, checkpoint.progress)
    # Masters can't elect a leader without ZooKeeper, so they only get their own advice if no ensemble has a problem.
    has_zookeeper = not any(each.service in problems for each in checkpoint.cluster.plan.ensembles)
    if has_zookeeper and checkpoint.cluster.lacks_quorum(masters):
        without_quorum.append((masters, checkpoint.cluster.voter_probe_results(masters)))
    held = [line for group in groups for line in _advice_for_port_holders(checkpoint, group)]
    starts = [line for group in groups for line in _advice_to_start(checkpoint, group)]
    # The gate refuses any restart while another process has the port.
    lines += held or [" ".join([*(starts or ["Repair or start the service."]), advice])]
    lines += [
        lost_majority.advice_without_quorum(*each, checkpoint.cluster.ownership.former_hosts) for each in without_quorum
    ]
    title = "Some services have the planned files, but are not healthy."
    next_step = (
        "resolve the problem as described above." if held or starts else "run `mesosc status --ssh`, which shows why."
    )
    return RolloutError("\n".join([title, *lines]), next_step=next_step)


def _checked(checkpoint: Checkpoint, group: Group) -> dict[str, ProbeResult]:
    hosts = [host for host in group.members if (host, group.service) in checkpoint.checks]
    return {host: checkpoint.cluster.probe_result(host, group.service) for host in hosts}


def _advice_for_port_holders(checkpoint: Checkpoint, group: Group) -> list[str]:
    """Covers one host, because the next process may only be stopped once this service is healthy."""
    held = {host: each for host, each in _checked(checkpoint, group).items() if each.port_holder}
    if not held:
        return []
    host = min(held, key=lambda each: held[each].is_leader)
    # A standalone server may have accepted writes of its own, which a plain start would bring into the ensemble.
    is_standalone = held[host].status == "sole" and len(group.voters) > 1
    then = "run `mesosc status --ssh`" if is_standalone else f"run {start_command(group.service, [host])}"
    advice = advice_to_stop(group, checkpoint.cluster.voter_probe_results(group), host, then)
    return [f"Begin with {host}. {advice}" if len(held) > 1 else advice]


def _advice_to_start(checkpoint: Checkpoint, group: Group) -> list[str]:
    """Omits the members whose data needs a repair first."""
    stopped = [
        host
        for host, each in _checked(checkpoint, group).items()
        if each.status == "stopped" and each.data in ("present", "unused") and not each.is_corrupt
    ]
    return [f"Run {start_command(group.service, stopped)}."] if stopped else []


def _require_proven_masters(checkpoint: Checkpoint) -> None:
    """Fails if all masters had exited at the start of the checkpoint, because the checkpoint then hasn't verified that one can lead."""
    masters = [
        checkpoint.checks.get((host, checkpoint.cluster.plan.masters.service))
        for host in watchers(checkpoint.cluster, checkpoint.progress)
    ]
    if not checkpoint.watched and masters and all(each and each.recheck_seconds for each in masters):
        raise RolloutError(
            "All masters have just exited and restarted, so it is unknown whether one can lead. [[Again]]."
        )


def _require_own_data(cluster: Cluster, progress: Progress) -> None:
    """Fails if a member has the wrong data. Such a member passes every health check, and no gate follows the last step."""
    for group in [group for group in schedule.finished_groups(cluster, progress) if group.voters]:
        probe_results = cluster.data_order(group).probe_results
        in_service = {host: each for host, each in probe_results.items() if each.data_id and not each.stopped_by}
        order = DataOrder(cluster.ownership.owner, group, in_service)
        # Wrong data is another cluster's, or that of a host which has missed a restore. Such a host is tolerated if it has
        # since received the restored data from the leader, because the next rollout resyncs it.
        wrong = [host for host in order.with_wrong_data if host not in order.caught_up]
        if hosts := [host for host in wrong if host in progress.selection.nodes]:
            whose = "the data from before the last restore" if order.restore_epoch else "another cluster's data"
            resync = flag("resync", *(f"{host}:{group.service}" for host in hosts))
            raise RolloutError(
                f"{group.service} on {listed(hosts)} has {whose}. To replace it with that of the others, add {resync}"
            )
        compared = {host: each for host, each in order.ids.items() if host not in (*wrong, *order.caught_up)}
        # The IDs differ, but it is unknown which is right. That fails the run unless --limit leaves out one of these hosts.
        # `mesosc restore` can compare the copies of ZooKeeper's data, but not those of the Mesos masters.
        if len(set(compared.values())) > 1 and set(compared) <= set(progress.selection.nodes):
            raise RolloutError(
                f"The members of {group.service} have different data: {order.describe()}. To compare it, "
                f"{'read their logs' if group.is_masters else '[[restore]]'}. Find the member with the wrong data, "
                f"and add {flag('resync', f'HOST:{group.service}')}"
            )


def _require_one_leader(
    cluster: Cluster, progress: Progress, probe_results: dict[tuple[str, str], ProbeResult]
) -> None:
    """Fails if a group has several leaders.

    A standalone member passes every health check. It wasn't elected, so it is also compared with the leaders in earlier probes.
    """
    pending = schedule.pending_groups(progress)
    for group in [group for group in cluster.plan.groups if group.voters and group.name not in pending]:
        probed = [host for host in group.members if (host, group.service) in probe_results]
        compared = (
            group.members if any(probe_results[host, group.service].status == "sole" for host in probed) else probed
        )
        leaders = [host for host in compared if cluster.probe_result(host, group.service).is_leader]
        if len(leaders) > 1:
            raise RolloutError(
                f"{group.service} has reported leaders on {listed(leaders)}. If the leader has just changed, [[again]]. "
                "If both remain leaders, each has its own data."
            )
