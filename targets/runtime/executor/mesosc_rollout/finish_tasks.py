"""The tasks that end every run, whether or not it has failed."""

from __future__ import annotations

from . import review
from .errors import RolloutError, UnreachableError
from .run import Run
from .state import deployed, history
from .steps import backup_tasks, boot, schedule, software_tasks
from .steps.step_tasks import forget_copied_data
from .summary import summary
from .task import Call, Result, Task
from .wording import START_AT_THE_TOP


def release(task: Task) -> Result:
    """Releases the lock. After a successful run, the host also stores the addresses of its cluster."""
    run, host = task.run, task.host
    facts = run.facts.get(host.name)
    if facts is None or facts.unreachable or run.is_check_mode:
        return {}
    words: list[str] = []
    try:
        if _has_succeeded(run) and host.name in run.plan.nodes:
            owner = run.rollout.ownership.owner
            for service in sorted(facts.outdated) if host.name in run.rollout.selected else ():
                host.checked(host.call(service, "remember", owner), "Storing the configuration failed")
            backup_tasks.close(task)
            hosts = {**run.plan.nodes, **{address: address for address in _still_departed(run)}}
            words = [owner, *(word for entry in hosts.items() for word in entry)]
    finally:
        release_lock(task, words)
    if run.interrupted.get() or any(each.step is not None for each in run.failures.all().values()):
        probe_for_summary(task)
    return {}


def hosts_with_outdated_records(run: Run) -> list[str]:
    """The nodes on which `release` would store something new, in a run without steps."""
    owner, selected = run.rollout.ownership.owner, set(run.rollout.selected)
    addresses = frozenset([*run.plan.nodes.values(), *_still_departed(run)])
    hosts, is_open = [], history.is_open(run)
    for host, facts in deployed.reached_facts(run).items():
        has_old_list = facts.hosts.get(owner) != addresses or owner in facts.intended
        if host in selected and (is_open or has_old_list or facts.outdated or backup_tasks.closable(run, host)):
            hosts.append(host)
    return hosts


def release_calls(run: Run) -> list[Call]:
    """The hosts that aren't in the play. If a host may still have the lock, the others note that this run has ended."""
    if run.is_check_mode:
        return []
    facts, in_play = run.facts.all(), set(run.scope.hosts)
    calls = [Call("release", host) for host in facts if host not in in_play and not facts[host].unreachable]
    released = run.released.all()
    may_be_locked = any(not released.get(host) for host in facts if host in in_play or facts[host].unreachable)
    witnesses = [host for host in run.plan.nodes if released.get(host)][:3] if may_be_locked or calls else []
    return [*calls, *(Call("note_release", host) for host in witnesses)]


def note_release(task: Task) -> Result:
    """The next run can then take over a lock that this one couldn't remove."""
    run = task.run
    if all(run.released.get(host) for host in run.facts.names()):
        return {}
    try:
        task.host.call("", "note_release")
    except UnreachableError as error:
        return {"msg": [f"{task.host.name} can't be reached: {error}"]}
    return {}


def report(task: Task) -> Result:
    """The only task that fails. Up to here, a failure is just noted, so that the lock is released."""
    run = task.run
    forget_copied_data(run)
    if run.survey.get() is not None and (not run.is_check_mode or review.is_final(run)):
        try:
            deployed.save(run, prune=_has_succeeded(run))
        except RolloutError as error:
            run.fail(task.host.name, error, None)
    if run.survey.get() is None and not run.has_failed:
        run.fail(task.host.name, RolloutError(START_AT_THE_TOP), None)
    would_change = run.is_check_mode and not run.has_failed and _has_changes(run)
    return {"failed": run.has_failed or bool(run.rollout.refusal), "changed": would_change, "msg": summary(run)}


def _has_changes(run: Run) -> bool:
    others = run.rollout.bundles or boot.entries(run) or software_tasks.entries(run)
    return any(step.hosts for step in run.rollout.steps) or bool(others)


def _has_succeeded(run: Run) -> bool:
    return run.survey.get() is not None and not run.has_failed


def release_lock(task: Task, words: list[str]) -> None:
    """A lock that remains is no reason to fail a finished rollout."""
    try:
        reply = task.host.call("", "release", *words, variables={"deployment": history.final_line(task.run)})
    except UnreachableError:
        return
    task.run.released.put(reply.status == 0, task.host.name)


def probe_for_summary(task: Task) -> None:
    """The last health check predates a failure, a rollback or a stop."""
    run, host = task.run, task.host
    services = [group.service for group in run.plan.groups if host.name in group.members]
    if run.released.get(host.name) is not None:
        run.final_health.put({service: host.probe(service) for service in services}, host.name)


def _still_departed(run: Run) -> list[str]:
    """The departed hosts that may have services or bundles. Later runs don't contact the others."""
    rollout = run.rollout
    if not rollout.ownership.departed:
        return []
    unfinished = {host for index in range(len(rollout.steps)) for host in run.remaining(index)}
    # The remaining voters may still count their votes, which a run without a plan can only infer from this list.
    if any(run.plan.group(name).voters for name in schedule.pending_groups(run)):
        unfinished.update(rollout.ownership.departed)
    unfinished.update(change.host for change in run.remaining_bundles())
    unreached = [each for each in rollout.ownership.departed if each not in rollout.reached | rollout.ownership.aliases]
    return [each for each in rollout.ownership.departed if each in unfinished or each in unreached]
