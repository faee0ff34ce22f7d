"""The health check between two steps, and after the last one. A step is done when the cluster works, not when a process answers."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property

from . import deployed, registration, schedule
from .errors import RolloutError
from .gate import is_known_relapse, relapse
from .notes import Table
from .plan import Group
from .report import Report
from .run import Run
from .step_tasks import forget_copied_data
from .task import Call, Result, Task
from .wording import listed

SETTLE_SECONDS = 15
"""How long a service that wasn't healthy at the start of the run is waited for. It may have been in an election."""


@dataclass(frozen=True)
class Check:
    service: str
    patience: float = 0
    stable: int = 0
    is_required: bool = False
    after_change: Report | None = None
    """The service's report at the end of its own turn, if the step has restarted it."""
    requires_leader: bool = False


class Checkpoint:
    """`index` is the step that follows."""

    def __init__(self, run: Run, index: int) -> None:
        self.run, self.index = run, index
        self.results: Table[dict[str, Report]] = Table(run.store, f"checkpoint{index}")

    @cached_property
    def finished(self) -> int | None:
        """The step before the checkpoint, if any host has taken it."""
        return self.index - 1 if self.index > 0 and self.run.done(self.index - 1).names() else None

    @cached_property
    def last_change(self) -> float | None:
        times = [done.time for index in range(self.index) for done in self.run.done(index).all().values()]
        return max(times, default=None)

    @cached_property
    def checks(self) -> dict[tuple[str, str], Check]:
        """By host and service."""
        run = self.run
        if run.survey.get() is None or run.is_check_mode or run.has_failed:
            return {}
        is_last = self.index == len(run.rollout.steps)
        found = {**(self._final_checks() if is_last else self._checks_for_order()), **self._checks_for_step()}
        return {key: check for key, check in found.items() if key[0] in run.rollout.reached}

    def hosts(self) -> list[str]:
        """The hosts of the play. It requires at least one that --limit leaves in."""
        if not self.checks and (self.finished is None or self.run.has_failed):
            return []
        selected, checked = self.run.rollout.selected, {host for host, _ in self.checks}
        return [host for host in selected if host in checked] or [selected[0]]

    def calls(self) -> list[Call]:
        """What follows the probes of the play's hosts."""
        run, in_play = self.run, set(self.run.names("ansible_play_hosts_all"))
        outsiders = dict.fromkeys(host for host, _ in self.checks if host not in in_play)
        registrar = registration.registrar_for(run, run.step(self.finished)) if self.finished is not None else ""
        return [
            *(Call("check", host) for host in outsiders),
            *([Call("check_registered", registrar)] if registrar else []),
            Call("evaluate", run.names("ansible_play_hosts_all")[0]),
        ]

    def _patience(self) -> float:
        """All hosts share one deadline, however few forks there are."""
        return max(SETTLE_SECONDS, self.run.options.timeout - (self.run.controller.now() - (self.last_change or 0)))

    def _was_healthy(self, host: str, group: Group) -> bool:
        report = self.run.report(host, group.service)
        return report is not None and report.is_serving is True

    def _checks_for_step(self) -> dict[tuple[str, str], Check]:
        """The services that the step has restarted stay healthy, and those that were healthy before it are so again."""
        run = self.run
        if self.finished is None or not run.step(self.finished).ends_healthy:
            return {}
        step, done = run.step(self.finished), run.done(self.finished).all()
        own, patience = run.plan.group(step.group), self._patience()
        joining, pending = schedule.joining_hosts(run, own.name), schedule.pending_groups(run)
        # A service with a step to come may only work again after that step. Agents are checked once, at the end.
        later = run.plan.groups[run.plan.groups.index(own) + 1 :] if own in run.plan.groups else ()
        affected = [
            group for group in (own, *(each for each in later if each.name not in pending)) if not group.is_batched
        ]
        found = {
            (host, group.service): Check(group.service, patience, is_required=True)
            for group in affected
            for host in group.members
            if self._was_healthy(host, group) and not (group is own and host in joining)
        }
        changed = schedule.last_batch(run, self.finished) if own.is_batched else list(done)
        for host in changed if step.starts_service else ():
            wait = min(patience, 2 * SETTLE_SECONDS)
            found[host, own.service] = Check(own.service, wait, own.stable_seconds, True, done[host].report)
        return found

    def _checks_for_order(self) -> dict[tuple[str, str], Check]:
        """Finds the leader of the next step's group, unless the gathered facts still show it."""
        run, step = self.run, self.run.step(self.index)
        group = run.plan.group(step.group)
        if group.is_batched or not step.service or not schedule.hosts_for(run, self.index):
            return {}
        joining = schedule.joining_hosts(run, group.name)
        found = {}
        for host in [host for host in dict.fromkeys([*group.members, *step.hosts]) if host not in joining]:
            report = run.report(host, step.service)
            is_settled = report is not None and report.status not in ("starting", "restarting", "unknown")
            if self.last_change is not None or not is_settled:
                found[host, step.service] = Check(step.service, SETTLE_SECONDS if step.settles else 0)
        return found

    def _final_checks(self) -> dict[tuple[str, str], Check]:
        """A run only succeeds if every service that it is responsible for is healthy."""
        run, pending, selected = self.run, schedule.pending_groups(self.run), set(self.run.rollout.selected)
        services = {group.service for group in run.plan.groups}
        tagged = (services & set(run.names("ansible_run_tags"))) or services
        groups = [each for each in run.plan.groups if each.name not in pending and each.service in tagged]
        patience, found = self._patience(), {}
        for group in [group for group in groups if group.service not in run.options.names("unchecked")]:
            reports = {host: run.report(host, group.service) for host in group.members if host in selected}
            is_split = sum(each is not None and each.is_leader for each in reports.values()) > 1
            is_standby = [each is not None and each.status == "working" for each in reports.values()]
            if group.name == run.plan.registrar and len(reports) == len(group.members) and all(is_standby):
                leaderless = Check(group.service, run.options.timeout, is_required=True, requires_leader=True)
                found.update({(host, group.service): leaderless for host in reports})
                continue
            for host, report in reports.items():
                if report is None or is_split or _problem(host, Check(group.service), report):
                    found[host, group.service] = Check(group.service, SETTLE_SECONDS, is_required=True)
                elif self.last_change is not None and report.time < self.last_change:
                    found[host, group.service] = Check(group.service, patience, is_required=True)
        return found


def check(task: Task) -> Result:
    checkpoint, host = Checkpoint(task.run, task.step), task.host
    own = [each for (name, _), each in checkpoint.checks.items() if name == host.name]
    # The evaluation compares process IDs, so it notices a service that has exited meanwhile.
    stable_until = (checkpoint.last_change or 0) + max((each.stable for each in own), default=0)
    task.run.controller.sleep(max(0, stable_until - task.run.controller.now()))
    checkpoint.results.put({each.service: _probe(task, each) for each in own}, host.name)
    return {}


def _probe(task: Task, check: Check) -> Report:
    """A failover can outlast the wait after a step. There, the probe only finds a leader that has exited meanwhile."""
    waits = check.after_change is not None or check.requires_leader
    has_leader = registration.await_leader(task, check.service, check.patience) if waits else None
    if has_leader:
        task.run.controller.sleep(check.stable)
    report = task.host.probe(check.service, check.patience)
    if check.requires_leader and has_leader is False and report.status == "working":
        return replace(report, status="starting", error="no master leads")
    return report


def check_registered(task: Task) -> Result:
    return registration.await_registered(task, task.step - 1)


def evaluate(task: Task) -> Result:
    run, checkpoint = task.run, Checkpoint(task.run, task.step)
    results, checks = checkpoint.results.all(), checkpoint.checks
    # A host whose task Ansible itself has failed has no result.
    reports = {(host, service): results.get(host, {}).get(service, Report("unreachable")) for host, service in checks}
    run.health.put({**(run.health.get() or {}), **reports})
    forget_copied_data(run)
    problems: dict[str, list[str]] = {}
    unhealthy = []
    for (host, service), each in checks.items():
        problem = _problem(host, each, reports[host, service]) if each.is_required else None
        if problem is not None:
            problems.setdefault(service, []).append(problem)
            if is_known_relapse(host, each.after_change, reports[host, service]):
                unhealthy.append(host)
    if problems:
        raise _failure(checkpoint, problems, unhealthy)
    _require_one_leader(run, reports)
    if checkpoint.finished is not None:
        deployed.save(run)
    return {}


def _problem(host: str, expected: Check, report: Report) -> str | None:
    if report.data == "unmounted":
        return f"{host} doesn't have {report.data_detail} mounted"
    if report.data == "lost":
        return f"{host} has lost its data in {report.data_detail} (to resync it, add -e mesosc_resync={host})"
    return relapse(host, expected.after_change, report)


def _failure(checkpoint: Checkpoint, problems: dict[str, list[str]], unhealthy: list[str]) -> RolloutError:
    lines = [f"{service}: {'; '.join(found[:5])}." for service, found in problems.items()]
    if checkpoint.finished is not None:
        text = checkpoint.run.step(checkpoint.finished).text
        return RolloutError("\n".join([f"The cluster is not healthy after this step: {text}", *lines]), unhealthy)
    services = ",".join(problems)
    advice = (
        f"Repair or start the service. -e mesosc_restart={services} restarts it on one host at a time, "
        f"and -e mesosc_full_restart={services} on all hosts at once, if none of them is healthy."
    )
    return RolloutError("\n".join(["Some services have the planned files, but are not healthy.", *lines, advice]))


def _require_one_leader(run: Run, reports: dict[tuple[str, str], Report]) -> None:
    """A member that serves on its own passes every health check."""
    for group in [
        group for group in run.plan.groups if group.voters and group.name not in schedule.pending_groups(run)
    ]:
        own = {host: reports[host, group.service] for host in group.members if (host, group.service) in reports}
        leaders = [host for host, report in own.items() if report.is_leader]
        if len(leaders) > 1:
            raise RolloutError(
                f"{group.service} has reported leaders on {listed(leaders)}. If the leader has just changed, run the playbook again. "
                "If both remain leaders, each has its own data."
            )
