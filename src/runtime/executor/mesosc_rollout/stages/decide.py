"""Combines the facts of all hosts, and refuses hosts that no operation may change. The operation then adds its steps.

In messages, `[[again]]` and `[[rollout]]` are placeholders for commands, such as "run `mesosc apply` again".
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.ownership import clones, conflicts
from ..decisions import former_voters
from ..decisions.after_restore import mark_late_members, require_finished_restores
from ..decisions.bundles import BundleChange
from ..decisions.empty_start import may_have_only_data
from ..facts.lock import Holder
from ..inputs.plan import Step
from ..mesos import jobs
from ..work import history, master_connections, moved_cluster, state_sync
from ..work.notes import Notes
from ..work.request import Request
from ..work.survey import Survey
from ..work.work import Work
from .gather import find_ownership
from .operation import Adapt, Operation


@dataclass(frozen=True)
class Decision:
    """It has either an operation or a refusal."""

    survey: Survey
    """With the state of the checkout, unless the refusal has preceded that."""
    operation: Operation | None = None
    refusal: RolloutError | None = None


def decide(cluster: Cluster, request: Request, survey: Survey, adapt: Adapt, notes: Notes | None) -> Decision:
    """Contacts no host. It records the hosts' facts in the state file, except without `notes`, as when it only looks ahead."""
    try:
        _complete(cluster, request, survey.holder)
        survey = replace(survey, checkout=history.inspect(cluster, request, survey))
        # These refuse a cluster that has moved to other hosts (its successors), and a checkout that would revert a deployment.
        # Both checks precede every write of the state file, because a modified file would block the `git pull` that they advise.
        moved_cluster.require_no_successor(cluster, request, survey)
        history.require_current(cluster.options, request, survey.checkout)
        if notes is not None:
            state_sync.save_facts(cluster, survey.checkout.seen, notes, is_restore=request.is_restore)
        if not request.is_restore:
            require_finished_restores(cluster)
        # A clone is a host whose disk is a copy of another node's, so that two servers have the same ID.
        if request.operation == "rollout" and (cloned := clones(cluster.plan, cluster.facts)):
            raise RolloutError("\n".join(each.describe() for each in cloned))
        return Decision(survey, adapt(cluster, request, survey))
    except RolloutError as error:
        return Decision(survey, refusal=error)


def work_of(
    cluster: Cluster,
    request: Request,
    survey: Survey,
    steps: Sequence[Step],
    warnings: Sequence[str],
    bundles: Sequence[BundleChange],
) -> Work:
    """Adds the common warnings about unreachable masters, killed tasks and an outdated checkout."""
    common = [
        *master_connections.warnings(cluster),
        *jobs.warnings(cluster, survey, steps),
        *survey.checkout.warnings,
        *moved_cluster.warnings(cluster, request, survey.holder),
    ]
    return Work(
        request.operation,
        survey.selection,
        survey.checkout,
        request.forks,
        steps=tuple(steps),
        bundles=tuple(bundles),
        warnings=(*warnings, *common),
    )


def former_host_warnings(cluster: Cluster, former_hosts: Sequence[str]) -> list[str]:
    """A warning for the former hosts that didn't answer: "192.0.2.3 left the cluster and can't be reached, so …"."""
    hosts = [host for host in former_hosts if host not in cluster.facts]
    warning = (
        f"{listed(hosts)} left the cluster and can't be reached, so the services there may come back. "
        f"If {'it is' if len(hosts) == 1 else 'they are'} permanently gone, add {flag('gone', *hosts)}"
    )
    return [warning] if hosts else []


def _complete(cluster: Cluster, request: Request, holder: Holder) -> None:
    """Adds the conclusions that follow from the facts of all hosts."""
    state = cluster.compiled.read_state()
    _check_variables(cluster)
    cluster.complete(find_ownership(cluster, holder))
    # The plan treats a voter that left, and is declared again, as if it had never left. Only a rollout runs the plan's steps.
    if request.operation == "rollout":
        former_voters.require_removed(cluster, state)
        former_voters.mark_reinstalled(cluster, state)
    # A member is late if it missed a restore, so that its data has to be replaced.
    mark_late_members(cluster)
    _require_usable_hosts(cluster)


def _require_usable_hosts(cluster: Cluster) -> None:
    if cluster.reached.isdisjoint(cluster.plan.nodes):
        raise RolloutError("No host can be reached.")
    for host in [host for host, each in cluster.facts.items() if each.is_unwritable]:
        gone = flag("gone", cluster.plan.address(host))
        way_out = f"power it off, remove or replace its node in the cluster file, and [[rollout]] with {gone}"
        next_step = f"repair the disk of {host}, and [[again]]"
        if not may_have_only_data(cluster, host):
            next_step += f". To give up that host instead, {way_out}"
        raise RolloutError(cluster.facts[host].problem, next_step=next_step)
    locks = [each.lock.describe(host) for host, each in cluster.facts.items() if each.lock]
    problems = [each.problem for each in cluster.facts.values() if each.problem]
    for problem in [*locks, *problems, *conflicts(cluster.plan, cluster.facts, cluster.ownership)]:
        raise RolloutError(problem)


def _check_variables(cluster: Cluster) -> None:
    """Rejects a variable if none of its names applies to this cluster, because it would silently have no effect.

    For example, `restart=zookeper` is rejected, but `restart=zookeper,zookeeper` passes.
    """
    plan = cluster.plan
    members = [(host, group.service) for group in plan.groups if group.voters for host in group.members]
    backed_up = [host for host, facts in cluster.gathered_facts.items() if facts.bundles]
    known = {
        "restart": [group.service for group in plan.groups],
        "full_restart": [group.service for group in plan.groups if not group.is_batched],
        "resync": [*(host for host, _ in members), *map(":".join, members)],
        "skip_backup": ["all", *(host for group in plan.groups for host in group.backup_nodes), *backed_up],
        "start_empty": [group.role for group in plan.groups if group.voters],
    }
    for variable, names in known.items():
        given = cluster.options.names(variable)
        if given and not any(name in names for name in given):
            # `resync` accepts HOST and HOST:SERVICE. The message only lists the choices in the form that the operator has used.
            choices = listed(dict.fromkeys(name for name in names if (":" in name) == (":" in given[0]))) or "nothing"
            raise RolloutError(
                f"[[variable {variable}]] is {', '.join(given)}, but in this cluster it applies to {choices}."
            )
    # Reading these variables now reports a value of the wrong type before anything changes.
    cluster.options.names("ignore_preflight")
    for name in ("tries", "pause", "drain_timeout", "drain_batch", "reboot_timeout", "run_timeout"):
        cluster.options.count(name)
    for name in ("unsafe", "allow_downtime", "replace_secrets", "ignore_lost_tasks"):
        cluster.options.flag(name)
