"""Combines the facts of all hosts, and refuses hosts that no operation may change. Each operation then adds its steps.

In messages, `[[again]]` and `[[rollout]]` are placeholders for commands, such as "run `mesosc apply` again".
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.ownership import clones, conflicts
from ..decisions import former_voters
from ..decisions.after_restore import mark_late_members, require_finished_restores
from ..decisions.bundles import BundleChange
from ..inputs.plan import Step
from ..mesos import jobs
from ..run import history, master_connections, moved_cluster, state_sync
from ..run.run import Rollout, Run, RunTable
from ..run.task import Task
from .gather import find_ownership

inspected_hosts: RunTable[tuple[str, ...]] = RunTable("inspected-hosts")


def find_steps(determine_steps: Callable[[Run], None], task: Task) -> None:
    """The task that runs once, after all hosts are gathered. `determine_steps` is the operation's own part."""
    run = task.run
    inspected_hosts(run).put(run.scope.hosts)
    try:
        inspect_hosts(run, saves_state=True)
        determine_steps(run)
    except RolloutError as error:
        raise RolloutError(f"{error}\nNothing was changed.", next_step=error.next_step) from error


def rollout_of(run: Run, steps: Sequence[Step], warnings: Sequence[str], bundles: Sequence[BundleChange]) -> Rollout:
    """The remaining steps, with the common warnings about unreachable masters, killed tasks and an outdated checkout."""
    return Rollout(
        steps=tuple(steps),
        selected=run.scope.hosts,
        warnings=(
            *warnings,
            *master_connections.warnings(run),
            *jobs.warnings(run, steps),
            *history.checkout_state(run).warnings,
            *moved_cluster.warnings(run),
        ),
        bundles=tuple(bundles),
    )


def former_host_warnings(cluster: Cluster, former_hosts: Sequence[str]) -> list[str]:
    """A warning for the former hosts that didn't answer: "192.0.2.3 left the cluster and can't be reached, so …"."""
    hosts = [host for host in former_hosts if host not in cluster.facts]
    warning = (
        f"{listed(hosts)} left the cluster and can't be reached, so the services there may come back. "
        f"If {'it is' if len(hosts) == 1 else 'they are'} permanently gone, add {flag('gone', *hosts)}"
    )
    return [warning] if hosts else []


def inspect_hosts(run: Run, *, saves_state: bool) -> None:
    """Completes `run.cluster` from the gathered facts, and raises RolloutError if the run must not continue.

    `saves_state` is False if the steps are only determined again in memory, to find advice after a refusal.
    """
    cluster = run.cluster
    state = run.compiled.read_state()
    _check_variables(run)
    # Stores which hosts and services are this cluster's, and their health.
    cluster.complete(find_ownership(run))
    # The plan treats a voter that left, and is declared again, as if it had never left. Only a rollout runs the plan's steps.
    if run.scope.operation == "rollout":
        former_voters.require_removed(cluster, state)
        former_voters.mark_reinstalled(cluster, state)
    # A member is late if it missed a restore, so that its data has to be replaced.
    mark_late_members(cluster)
    _require_usable_hosts(cluster)
    # Determines whether the checkout lacks a colleague's deployment.
    history.inspect(run)
    # These refuse a cluster that has moved to other hosts (its successors), and a checkout that would revert a deployment.
    # Both checks precede every write of the state file, because a modified file would block the `git pull` that they advise.
    moved_cluster.require_no_successor(run)
    history.require_current(run)
    if saves_state:
        state_sync.save_facts(run)
    if not run.scope.is_restore:
        require_finished_restores(cluster)
    # A clone is a host whose disk is a copy of another node's, so that two servers have the same ID.
    if run.scope.operation == "rollout" and (cloned := clones(cluster.plan, cluster.facts)):
        raise RolloutError("\n".join(each.describe() for each in cloned))


def _require_usable_hosts(cluster: Cluster) -> None:
    if cluster.reached.isdisjoint(cluster.plan.nodes):
        raise RolloutError("No host can be reached.")
    for host in [host for host, each in cluster.facts.items() if each.is_unwritable]:
        gone = flag("gone", cluster.plan.address(host))
        way_out = f"power it off, remove or replace its node in the cluster file, and [[rollout]] with {gone}"
        next_step = f"repair the disk of {host}, and [[again]]. To give up that host instead, {way_out}"
        raise RolloutError(cluster.facts[host].problem, next_step=next_step)
    locks = [each.lock.describe(host) for host, each in cluster.facts.items() if each.lock]
    problems = [each.problem for each in cluster.facts.values() if each.problem]
    for problem in [*locks, *problems, *conflicts(cluster.plan, cluster.facts, cluster.ownership)]:
        raise RolloutError(problem)


def _check_variables(run: Run) -> None:
    """Rejects a variable if none of its names applies to this cluster, because it would silently have no effect.

    For example, `restart=zookeper` is rejected, but `restart=zookeper,zookeeper` passes.
    """
    plan = run.plan
    members = [(host, group.service) for group in plan.groups if group.voters for host in group.members]
    backed_up = [host for host, facts in run.cluster.gathered_facts.all().items() if facts.bundles]
    known = {
        "restart": [group.service for group in plan.groups],
        "full_restart": [group.service for group in plan.groups if not group.is_batched],
        "resync": [*(host for host, _ in members), *map(":".join, members)],
        "skip_backup": ["all", *(host for group in plan.groups for host in group.backup_nodes), *backed_up],
        "start_empty": [group.role for group in plan.groups if group.voters],
    }
    for variable, names in known.items():
        given = run.options.names(variable)
        if given and not any(name in names for name in given):
            # `resync` accepts HOST and HOST:SERVICE. The message only lists the choices in the form that the operator has used.
            choices = listed(dict.fromkeys(name for name in names if (":" in name) == (":" in given[0]))) or "nothing"
            raise RolloutError(
                f"[[variable {variable}]] is {', '.join(given)}, but in this cluster it applies to {choices}."
            )
    # Reading these variables now reports a value of the wrong type before anything changes.
    run.options.names("ignore_preflight")
    for name in ("tries", "pause", "drain_timeout", "drain_batch", "reboot_timeout", "run_timeout"):
        run.options.count(name)
    for name in ("unsafe", "allow_downtime", "replace_secrets", "ignore_lost_tasks"):
        run.options.flag(name)
