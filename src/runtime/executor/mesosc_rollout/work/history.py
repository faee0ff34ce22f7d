"""Records each deployment on the hosts, and refuses a rollout from a stale checkout.

A checkout is the operator's copy of the cluster file and the state file. It is stale if it lacks a change that a colleague has
deployed. To detect that, each host stores a line for each deployment, whose `goal` is a digest of the deployed configuration.

`inspect` compares the checkout with the hosts' latest line, `entry_for` prepares this run's line, and `final_line` adds the outcome.
After a rollout that has restarted only z1, the line has the format version, the cluster, the run's token, and then:

    paused {"number":1,"by":"ops@build1","goal":"0e23efd8cc2dfedc",…,"remaining":"restart zookeeper on z2 and z3"}

Some rollouts pause until the operator has reconfigured the clients, as when TLS is turned on. So that the next run can continue,
`awaited_clients` is true once this run (`has_reached_stop`) or an earlier one with the same goal (`were_awaited`) has reached
that pause. `confirmed` has a digest of each change to a client that the operator has confirmed.
"""

from collections.abc import Sequence

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.options import Options
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.staleness import UNKNOWN, Staleness, digest, is_same_goal, latest_in
from ..decisions.bundles import describe_planned
from ..facts.lock import Holder
from ..inputs.checkout import Checkout
from ..inputs.history_entry import MAINTENANCE, HistoryEntry
from ..inputs.plan import Plan, Step
from . import clients, schedule
from .progress import Progress
from .request import Request, Selection
from .survey import CheckoutState, Survey
from .work import Work


def latest_of(cluster: Cluster, owner: str) -> HistoryEntry | None:
    return latest_in(cluster.facts, owner)


def vacated_nodes(cluster: Cluster) -> list[str]:
    """The nodes from which a service was removed."""
    return [host for host, facts in cluster.facts.items() if facts.removed_services and host in cluster.plan.nodes]


def adopts_vacated_nodes(cluster: Cluster) -> bool:
    """Whether the operator's `adopt` covers all those nodes.

    Such a node keeps the history of the cluster that it has left, and the checkout may be an outdated one of that cluster.
    `adopt` declares that the nodes are reused on purpose, so the checkout isn't compared with that history.
    """
    names = set(cluster.options.names("adopt"))
    return bool(names) and ("all" in names or names.issuperset(vacated_nodes(cluster)))


def staleness(cluster: Cluster, holder: Holder) -> Staleness:
    records = [cluster.compiled.record(host, group.service) for group in cluster.plan.groups for host in group.members]
    records += [each for host in cluster.plan.nodes for each in cluster.compiled.bundles(host).values()]
    files, state = Checkout(cluster.compiled.directory), cluster.compiled.read_state()
    planned = tuple(each for each in records if each)
    return Staleness(cluster.plan, cluster.facts, files, state, holder.name, planned, adopts_vacated_nodes(cluster))


def inspect(cluster: Cluster, request: Request, survey: Survey) -> CheckoutState:
    """The run inherits the client advice and the new voters of an unfinished deployment."""
    found, owner = staleness(cluster, survey.holder), cluster.ownership.owner
    latest, verdict = latest_of(cluster, owner), found.verdict
    unfinished = latest if latest and latest.outcome != "finished" else HistoryEntry()
    own = found.own._replace(
        cluster=owner.replace(" ", "-"),
        run=survey.holder.token,
        number=latest.number + 1 if latest else 1,
        time=int(survey.time),
        by=_printable(survey.holder.name),
        client_advice=unfinished.client_advice or _client_advice(cluster.plan),
        joining=unfinished.joining,
    )
    resumed = latest if latest and is_same_goal(own.goal, latest.goal) else None
    result = CheckoutState(
        own, latest, verdict.seen, verdict.lacking, warnings=verdict.warnings, stale=verdict.stale, resumed=resumed
    )
    # For a stale checkout, the verdict has two wordings: `stale` says that it "lacks the last change", and `reverts` that it
    # "would revert the last change". A rollout only uses the second, a maintenance only the first, and a restore both.
    if request.maintenance:
        # `mesosc restart`, `stop` and `start` deploy nothing. They get a separate history, which makes no checkout stale. The
        # state file keeps its goal, and the warning that the checkout may lack a change doesn't apply.
        own = own._replace(cluster=own.cluster + MAINTENANCE, command=request.maintenance["command"])
        result = result._replace(own=own, seen=found.state.seen, warnings=())
    elif not request.is_restore:
        result = result._replace(reverts=verdict.reverts, stale=verdict.reverts)
    elif verdict.stale:
        # A stale checkout is only a warning here, because the recovery from an outage must not depend on a colleague's checkout.
        result = result._replace(warnings=(verdict.reverts,))
    return result


def require_current(options: Options, request: Request, checkout: CheckoutState) -> None:
    """Refuses a playbook from a stale checkout before it writes the state file. `mesosc apply` asks for consent instead."""
    reverts = checkout.reverts
    if reverts and request.is_playbook and not options.flag("revert"):
        raise RolloutError(
            f"{reverts}\nThen [[recompile]]. To revert the change instead, add {suggested_flag('revert')}"
        )


def entry_for(cluster: Cluster, work: Work, steps: Sequence[str]) -> HistoryEntry:
    """The history entry with which a run begins. `steps` are the texts of the approved steps."""
    text = _printable("; ".join(steps)) or (
        "verified the hosts" if is_open(cluster, work.selection, work.checkout) else "updated records"
    )
    changes = "\t".join(map(_printable, cluster.plan.changed_settings if work.operation == "rollout" else ()))
    own = work.checkout.own._replace(
        steps=text if len(text) <= 300 else f"{text[:300]}…",
        changes=changes if len(changes) <= 1000 else f"{changes[:1000]}…",
        joining=_joining(cluster.plan, work.checkout, work.steps),
        services=" ".join(sorted({step.service for step in work.steps})),
        awaited_clients=clients.were_awaited(work.checkout),
        confirmed=clients.confirmed(cluster, work),
    )
    return _as_restore(cluster, work, own._replace(command="restore")) if work.is_restore else own


def final_line(cluster: Cluster, progress: Progress, now: float) -> str:
    """The history line that the hosts store when they release the lock; empty if the run hasn't begun."""
    own = progress.deployment
    if own is None:
        return ""
    is_paused = not progress.work.is_restore and progress.has_work_left
    outcome = "failed" if progress.failures else "paused" if is_paused else "finished"
    # The hosts are probed before a step changes any of them. A step with probes may have added a voter, even without a reply.
    begun = [step for index, step in enumerate(progress.steps) if progress.probes.get(index)]
    return own._replace(
        outcome=outcome if _has_effect(cluster, progress) else "undone",
        awaited_clients=own.awaited_clients or clients.has_reached_stop(progress),
        ended=int(now),
        remaining=_remaining(progress),
        joining=_joining(cluster.plan, progress.work.checkout, begun),
    ).line


def _remaining(progress: Progress) -> str:
    """The next steps of a rollout. A failed run has rolled back some of the hosts that took a step."""
    if progress.work.operation != "rollout":
        return ""
    texts = []
    for index, step in enumerate(progress.steps):
        done = set(progress.in_effect(index))
        if hosts := [host for host in step.hosts if host not in done]:
            texts.append(step.describe(step.kind.verb, listed(hosts)))
    texts += describe_planned(progress.remaining_bundles())
    more = [f"and {len(texts) - 3} more"] if texts[3:] else []
    return _printable("; ".join([*texts[:3], *more]))


def is_open(cluster: Cluster, selection: Selection, checkout: CheckoutState) -> bool:
    """Whether the latest deployment is unfinished, and this run covers all hosts.

    Such a run is recorded even if it has no step.
    """
    latest, is_whole = checkout.latest, not selection.is_limited and cluster.reached.issuperset(cluster.plan.nodes)
    return latest is not None and latest.outcome != "finished" and is_whole and not checkout.reverts


def inherited_advice(plan: Plan, checkout: CheckoutState) -> list[str]:
    """Reminds the operator that an unfinished run has required changes to clients.

    The current plan omits the changes that follow from steps which are already complete. The history only has a digest of that
    run's advice (`client_advice`), so the reminder is a general one, for whenever the current plan's digest differs.
    """
    if checkout.own.client_advice == _client_advice(plan):
        return []
    return [
        "The steps of an earlier, unfinished run also affect clients. "
        "Compare each client, including your monitoring, with `mesosc client-config --for NAME`."
    ]


def seen(cluster: Cluster, progress: Progress) -> str:
    """The goal that the state file records as included in this checkout: this run's goal, if the run has had an effect."""
    own, before = progress.deployment, progress.work.checkout.seen
    # Only a restore sets these two fields (see `_as_restore`). It keeps the previous goal if it has deployed no configuration of
    # its own. It also keeps UNKNOWN, the goal of a state file that was rebuilt from the hosts, if the checkout may lack a
    # deployment. Any other restore counts like a rollout.
    if own is None or own.adds_nothing or (own.retains and before == UNKNOWN):
        return before
    return own.goal if _has_effect(cluster, progress) else before


def _as_restore(cluster: Cluster, work: Work, own: HistoryEntry) -> HistoryEntry:
    """Makes a restore's history entry retain the deployments that its checkout lacks.

    A restore runs without the consent to revert, so it must not supersede those deployments. A later rollout is refused
    unless its checkout includes all `effective_deployments`: the latest one, and those that it `retains`.
    Suppose that a colleague has deployed B, and this checkout lacks B:

        the restore deploys no edits       it retains B and `adds_nothing`, so later checkouts only need B
        it deploys this checkout's edits   it retains B, so later checkouts need both B and those edits
    """
    found = work.checkout
    # Without edits since its last deployment, a stale checkout only brings back older files.
    is_old = bool(found.lacking) and is_same_goal(own.goal, found.seen)
    if found.latest and (is_old or not _changes_files(cluster, work)):
        return own._replace(retains=_lines(found.latest.effective_deployments), adds_nothing=True)
    return own._replace(retains=_lines(found.lacking))


def _changes_files(cluster: Cluster, work: Work) -> bool:
    for step in work.steps:
        states = {cluster.facts_of(host).files.get(step.service) for host in step.hosts}
        # `leftovers` are the services that the step removes, because the cluster file no longer declares them.
        if step.leftovers or (step.kind.starts and states - {"same"}):
            return True
    return bool(work.bundles)


def _lines(deployments: Sequence[HistoryEntry]) -> str:
    return "\n".join(each._replace(retains="", changes="").line for each in deployments)


def _joining(plan: Plan, checkout: CheckoutState, steps: Sequence[Step]) -> str:
    """The voters that these steps or an unfinished deployment add, as `SERVICE@ADDRESS` separated by spaces."""
    joins = [(step, host) for step in steps if step.kind.grows for host in plan.group(step.group).voters]
    added = {f"{step.service}@{plan.address(host)}" for step, host in joins if host in step.hosts}
    return " ".join(sorted(added.union(checkout.own.joining.split())))


def _has_effect(cluster: Cluster, progress: Progress) -> bool:
    """Whether the run counts as a deployment. It doesn't if it has only taken backups, or was rolled back completely.

    A successful run without steps counts if it updates the hosts' stored variables, or completes an unfinished deployment.
    """
    for index, step in enumerate(progress.steps):
        if step.kind.done_when != "backed_up" and progress.in_effect(index):
            return True
    if progress.finished_bundles() or progress.may_have_changed:
        return True
    is_outdated = any(cluster.facts_of(host).services_with_stale_variables for host in progress.selection.nodes)
    return not progress.failures and (
        is_outdated
        or (is_open(cluster, progress.selection, progress.work.checkout) and not schedule.pending_groups(progress))
    )


def _client_advice(plan: Plan) -> str:
    lines = clients.final_lines(plan)
    return digest("\n".join(lines)) if lines else ""


def _printable(text: str) -> str:
    return "".join(each if each.isprintable() else " " for each in text)
