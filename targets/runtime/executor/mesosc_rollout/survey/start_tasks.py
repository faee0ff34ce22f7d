"""The tasks before the first step: gather facts, take the lock, and refuse hosts that don't match the plan or aren't ready."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from .. import review
from ..advice import flag, offer, placeholder
from ..errors import RolloutError
from ..hosts.facts import Facts
from ..hosts.lock import Lock
from ..maintenance import stopped
from ..mesos import skipped
from ..options import check_names
from ..plan import Step
from ..restore import after_restore
from ..run import Rollout, Run
from ..state import clients, deployed, history, state_file
from ..steps import boot, removals
from ..steps.backups import BackupSurvey
from ..steps.bundles import BundleChange, bundle_changes, script_updates
from ..steps.firewall import FirewallSurvey
from ..steps.forecast import with_forecast
from ..task import Call, Result, Task
from ..wording import START_AT_THE_TOP, listed
from . import preflight
from .old_majority import require_old_majority
from .ownership import Ownership, conflicts, ownership
from .preflight import Preflight
from .survey import Survey


def gather_late(task: Task) -> Result:
    """After all hosts of the play."""
    return gather(task, has_seen_others=True)


def gather(task: Task, *, has_seen_others: bool = False) -> Result:
    run, host = task.run, task.host
    if run.began.get(host.name) is None:
        run.began.put(run.controller.now(), host.name)
    if host.name in run.plan.nodes and task.inventory != run.plan.inventory:
        problem = f"{host.name} is also in another cluster's inventory. Use only this one, or rename the node."
        run.facts.put(Facts(problem=problem), host.name)
        return {}
    reviewed = run.reviewed_preflight.get(host.name)
    is_checked = not run.scope.is_review and host.name in run.plan.nodes and host.name in run.scope.hosts
    with_preflight = is_checked and reviewed is None
    facts, results = host.gather("any" if run.options.flag("unlock") else "", with_preflight=with_preflight)
    if facts.lock and _is_stale(run, facts.lock, run.facts.all() if has_seen_others else {}):
        facts, results = host.gather(facts.lock.holder, with_preflight=with_preflight)
    run.facts.put(facts, host.name)
    results = results or reviewed
    if results is not None and not facts.unreachable:
        preflight.record(task, results)
    return {"msg": [f"{host.name} can't be reached: {facts.unreachable}"]} if facts.unreachable else {}


def departed_hosts(run: Run) -> list[dict[str, object]]:
    """For Ansible's `add_host`. Connection settings often come from the groups that a node was in."""
    if not run.facts.names() or run.has_failed:
        return []
    try:
        state = state_file.read(state_file.path_for(run.project.directory))
    except RolloutError:
        # The survey reports it.
        return []
    hosts: list[dict[str, object]] = []
    for address in _departed(run, _ownership(run)):
        groups = [each for each in run.plan.groups if state.find(address, each.service)] or run.plan.groups
        names = [each.inventory_group for each in groups]
        hosts.append({"name": address, "groups": [*names, f"ssh_{run.plan.inventory}"]})
    return hosts


def gather_calls(run: Run) -> list[Call]:
    """The hosts that aren't in the play, and those whose lock turned out to be stale."""
    facts = run.facts.all()
    if not facts or run.has_failed:
        return []
    left_out = [host for host in run.plan.nodes if host not in facts]
    stale = [host for host, each in facts.items() if each.lock and _is_stale(run, each.lock, facts)]
    departed = [str(host["name"]) for host in departed_hosts(run)]
    return [*(Call("gather_late", host) for host in [*left_out, *stale, *departed]), *skipped.calls(run)]


def survey(task: Task) -> Result:
    run = task.run
    try:
        rollout = _survey(run)
    except RolloutError as error:
        # A stale checkout is the likely cause, and no review follows that would report it.
        stale = history.standing(run).reverts if run.scope.is_review else ""
        raise RolloutError(f"{stale}\n{error}\nNothing was changed.".lstrip()) from error
    run.survey.put(rollout)
    review.record(run, [*boot.plan(run), *review.service_entries(run)])
    if run.scope.is_review:
        run.survey.put(with_forecast(run))
    todo = review.lines(run, "To do")
    warnings = [f"Warning: {each}" for each in Preflight(run, rollout).warnings(with_blockers=True)]
    notes = [*clients.planned_lines(run), *warnings]
    # Without a step to wait for, the summary follows at once.
    is_early = todo and not run.is_check_mode
    return {"msg": [*review.health_lines(run), *(todo or ["No changes."]), *(notes if is_early else ())]}


def inspect_hosts(run: Run) -> tuple[dict[str, Facts], Ownership]:
    """The hosts that were reached, and what belongs to the cluster. Raises RolloutError if no playbook may change them."""
    if not run.facts.names():
        raise RolloutError(START_AT_THE_TOP)
    _check_variables(run)
    state = state_file.read(state_file.path_for(run.project.directory))
    after_restore.mark_late_members(run)
    plan, facts, found = run.plan, deployed.reached_facts(run), _ownership(run)
    if not any(host in facts for host in plan.nodes):
        raise RolloutError("No host can be reached.")
    for problem in [*_host_problems(facts), *conflicts(plan, facts, found)]:
        raise RolloutError(problem)
    history.inspect(run, facts, found.owner, state)
    deployed.save_facts(run, found)
    reports = {host: {**each.retained, **each.reports} for host, each in facts.items()}
    run.health.put({(host, service): report for host in facts for service, report in reports[host].items()})
    return facts, replace(found, departed=tuple(_departed(run, found)))


def rollout_of(
    run: Run,
    facts: Mapping[str, Facts],
    found: Ownership,
    steps: Sequence[Step],
    warnings: Sequence[str],
    bundles: Sequence[BundleChange],
) -> Rollout:
    nodes = set(run.plan.nodes.values())
    return Rollout(
        ownership=found,
        steps=tuple(steps),
        reached=frozenset(facts) - found.aliases,
        # Ansible also lists the departed hosts that the play has added, whatever --limit says.
        selected=tuple(host for host in run.scope.hosts if host in run.plan.nodes),
        unrecorded=frozenset(host for host in facts if not nodes <= facts[host].hosts.get(found.owner, frozenset())),
        warnings=(*warnings, *history.standing(run).warnings),
        has_awaited_clients=history.standing(run).own.awaited_clients,
        bundles=tuple(bundles),
    )


def _survey(run: Run) -> Rollout:
    _require_former_voters_removed(run)
    facts, found = inspect_hosts(run)
    after_restore.require_finished(run, facts, found)
    state = state_file.read(state_file.path_for(run.project.directory))
    steps, stops = stopped.skip(run, Survey(run.project, facts, found, run.options).steps(state))
    unrecorded = _unrecorded_leavers(run, facts, found)
    require_old_majority(run, facts, found, steps, unrecorded)
    _require_leavers_down(run, steps, unrecorded)
    _require_handovers_possible(run, facts)
    unconfirmed = removals.unconfirmed(run, steps)
    blockers = "\n".join(filter(None, [_blockers(run, steps), unconfirmed, clients.blocker(run, steps)]))
    warnings = [*_warnings(run, facts, found), *stops, *skipped.check(run, steps, facts)]
    firewalls = FirewallSurvey(run.project, facts, found, steps)
    bundles = firewalls.staged(bundle_changes(run.project, facts, found)) + script_updates(facts, found, steps)
    rollout = rollout_of(run, facts, found, steps, warnings, bundles)
    steps, backups = BackupSurvey(
        run.project, facts, steps, run.options, rollout.selected, run.controller.now()
    ).result()
    rollout = replace(rollout, steps=tuple(steps), backups=backups)
    preflight.compare_clocks(run)
    preflight.add_findings(run, firewalls.cut_connections(bundles))
    verdicts = Preflight(run, rollout)
    refusal = verdicts.refusal()
    if (blockers or refusal) and not run.is_check_mode:
        warnings = [f"Warning: {each}" for each in verdicts.warnings(with_blockers=not refusal)]
        raise RolloutError("\n".join([*filter(None, [blockers]), *refusal, *warnings]))
    if blockers and run.scope.is_review:
        refusal.insert(0, blockers)
    elif blockers:
        rollout = replace(rollout, warnings=(f"A rollout would stop: {blockers}", *rollout.warnings))
    return replace(rollout, refusal=tuple(refusal))


def _ownership(run: Run) -> Ownership:
    facts, recorded = deployed.reached_facts(run), deployed.addresses(run)
    return ownership(run.plan, facts, run.options.names("adopt"), run.holder.token[:8], recorded)


def _departed(run: Run, found: Ownership) -> list[str]:
    return [address for address in found.departed if address not in run.options.names("gone")]


def _is_stale(run: Run, lock: Lock, others: Mapping[str, Facts]) -> bool:
    """A run only renews its lock on the hosts that it is working with, so all of its locks have to be expired."""
    if run.holder.has_outlived(lock.holder) or any(lock.holder in each.released for each in others.values()):
        return True
    locks = [each.lock for each in others.values() if each.lock and each.lock.holder == lock.holder]
    return bool(others) and all(each.is_expired for each in (lock, *locks))


def _check_variables(run: Run) -> None:
    """A misspelled value would have no effect. Variables without the prefix may be another playbook's."""
    plan = run.plan
    members = [(host, group.service) for group in plan.groups if group.voters for host in group.members]
    backed_up = [host for host, facts in run.facts.all().items() if facts.bundles]
    known = {
        "restart": [group.service for group in plan.groups],
        "full_restart": [group.service for group in plan.groups if not group.is_batched],
        "resync": [*(host for host, _ in members), *map(":".join, members)],
        "skip_backup": ["all", *(host for group in plan.groups for host in group.backup_nodes), *backed_up],
        "start_empty": [group.role for group in plan.groups if group.voters],
    }
    for variable, names in known.items():
        given = run.options.names(variable) if run.controller.variable(f"mesosc_{variable}") is not None else ()
        if given and not any(name in names for name in given):
            choices = listed(dict.fromkeys(name for name in names if (":" in name) == (":" in given[0]))) or "nothing"
            raise RolloutError(
                f"[[variable {variable}]] is {', '.join(given)}, but in this cluster it applies to {choices}."
            )
    # These raise for a value of the wrong type.
    _ = run.options.timeout, run.options.pause, run.options.flag("unsafe"), run.options.flag("replace_secrets")
    _ = run.options.drain_timeout, run.options.drain_batch, run.options.names("ignore_preflight")
    _ = run.options.flag("ignore_lost_tasks"), run.options.reboot_timeout, run.options.run_timeout


def _host_problems(facts: Mapping[str, Facts]) -> list[str]:
    locks = [each.lock.describe(host) for host, each in facts.items() if each.lock]
    return [*locks, *(each.problem for each in facts.values() if each.problem)]


def _unrecorded_leavers(run: Run, facts: Mapping[str, Facts], found: Ownership) -> list[str]:
    """The departed hosts whose services are unknown, because they can't be reached, and the state file doesn't have them."""
    recorded = deployed.addresses(run)
    return [address for address in found.departed if address not in facts and address not in recorded]


def _require_leavers_down(run: Run, steps: Sequence[Step], unrecorded: Sequence[str]) -> None:
    """A voter that still runs with the old members can form a second quorum with those that haven't changed yet."""
    confirmed = (*run.options.names("down"), *run.options.names("gone"))
    unknown = [host for host in unrecorded if host not in confirmed]
    if unknown and any(step.hosts and run.plan.group(step.group).voters for step in steps):
        raise RolloutError(
            f"{listed(unknown)} has left the cluster, can't be reached, and is not in the state file, so it is unknown whether "
            f"it is still voting. If it is powered off or disconnected, add {offer('down', *unknown)}"
        )
    for index, step in enumerate(steps):
        follows = any(each.group == step.group and each.hosts for each in steps[index:])
        hosts = [host for host in step.unreachable if host not in confirmed]
        if step.kind.shrinks and step.changes_membership and follows and hosts:
            raise RolloutError(
                f"{step.service} leaves {listed(hosts)}, which can't be reached, so it is unknown whether it is still voting. "
                f"{_shared_id_advice(run, step, hosts)}If it is powered off or disconnected, add {offer('down', *hosts)}"
            )


def _shared_id_advice(run: Run, step: Step, leavers: Sequence[str]) -> str:
    """ZooKeeper counts votes by ID, and a server starts when its host does."""
    state = state_file.read(state_file.path_for(run.project.directory))
    ids = {each.service.get("id") for host in leavers for each in state.find(run.plan.address(host), step.service)}
    planned = {host: run.project.record(host, step.service) for host in run.plan.group(step.group).voters}
    heirs = [host for host, each in planned.items() if each and each.service.get("id") in ids - {None}]
    advice = f"If it can ever start again, first {placeholder('new_id', step.service, *heirs)}"
    return f"{advice}: two servers with one ID can lose writes. " if heirs else ""


def _require_former_voters_removed(run: Run) -> None:
    """The plan would count such a server as a member. This precedes the refresh of the state file, which drops `unreached`."""
    state, facts = state_file.read(state_file.path_for(run.project.directory)), deployed.reached_facts(run)
    for group in run.plan.groups:
        left = {each.address for each in state if each.name == group.service and "unreached" in each.fields}
        hosts = [host for host in group.voters if run.plan.address(host) in left]
        hosts = [host for host in hosts if host not in facts or group.service in facts[host].owners]
        if 0 < len(hosts) < len(group.voters):
            raise RolloutError(
                f"{listed(hosts)} was unreachable when it left {group.role}, so it may vote with outdated data. Roll out "
                f"the previous cluster file while it is reachable, which removes {group.service} there. Then add it again."
            )


def _require_handovers_possible(run: Run, facts: Mapping[str, Facts]) -> None:
    """Ignores what --limit or --tags excludes, so that the operator can clear one host at a time, or repair another service."""
    left_out = set(run.plan.nodes) - set(run.scope.hosts)
    services = {group.service for group in run.plan.groups} | {step.service for step in run.plan.steps}
    tags = services & set(run.scope.tags)
    obstacles = [
        f"{host}: {text}"
        for host in facts
        if host not in left_out
        for text in facts[host].obstacles
        if not tags or text.partition(" ")[0] in tags
    ]
    if obstacles:
        raise RolloutError("\n".join(obstacles[:5]))


def _blockers(run: Run, steps: Sequence[Step]) -> str:
    """Why the change requires manual action; empty if it doesn't."""
    is_changing = any(host in run.plan.nodes for step in steps if step.service for host in step.hosts)
    unplanned = [step for step in steps[len(run.plan.steps) :] if step.hosts and step.kind.restarts_in_place]
    downtime = [problem for step in unplanned for problem in run.plan.group(step.group).restart_problems]
    problems = list(dict.fromkeys([*run.plan.problems, *downtime]))
    if not problems or not is_changing or run.options.flag("unsafe"):
        return ""
    return f"{' '.join(problems)} To continue anyway, add {offer('unsafe')}"


def _warnings(run: Run, facts: Mapping[str, Facts], found: Ownership) -> list[str]:
    warnings = check_names(run.controller.variable_names())
    nodes = [host for host in run.plan.nodes if host not in facts]
    if not run.plan.groups:
        gone = run.options.names("gone")
        found = replace(found, departed=(*found.departed, *(host for host in nodes if host not in gone)))
    elif nodes:
        warnings.append(
            f"{listed(nodes)} can't be reached, and was skipped. [[Again]] after the repair. "
            "If a host is permanently gone, remove its node from the cluster file, or give the node a new address."
        )
    for host in [host for host in run.options.names("resync") if host in facts]:
        services = [group.service for group in run.plan.groups if group.voters and host in group.members]
        if services and all(each in facts[host].reports and facts[host].reports[each].is_serving for each in services):
            flags = " or ".join(flag("resync", f"{host}:{service}") for service in services)
            warnings.append(f"{host} is healthy, so it keeps its data. To resync it anyway, use {flags}")
    return [*warnings, *departed_warnings(facts, found)]


def departed_warnings(facts: Mapping[str, Facts], found: Ownership) -> list[str]:
    departed = [address for address in found.departed if address not in facts]
    warning = (
        f"{listed(departed)} has left the cluster and can't be reached, so its services may come back. "
        f"If it is permanently gone, add {flag('gone', *departed)}"
    )
    return [warning] if departed else []
