"""Names the jobs that a drain kills. Unlike a task of Marathon, a job of Chronos isn't replaced."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ..base.wording import listed
from ..facts.roster import MesosTask, Roster
from ..inputs.plan import Group, Step
from ..run.run import Run, RunTable
from ..run.task import Call, Task

NO_RERUN = "Chronos doesn't run a killed job again before its next schedule."

_roster: RunTable[list[Roster]] = RunTable("jobs")
"""The roster with the running jobs. The list is empty if the masters were queried, but didn't report them."""


def groups_of(daemon: str, groups: Iterable[Group]) -> list[Group]:
    """The groups of a daemon. A service is named after its daemon, with an optional suffix."""
    return [each for each in groups if each.service.startswith(daemon)]


def is_instance(run: Run, framework: str, daemon: str) -> bool:
    """Whether the framework that has registered under this name is an instance of the daemon."""
    names = [each.registers_as for each in groups_of(daemon, run.plan.groups)]
    return framework.startswith(daemon) or framework in names


def among(run: Run, tasks: Iterable[MesosTask]) -> list[str]:
    jobs = [each for each in tasks if is_instance(run, each.framework, "chronos")]
    return sorted({each.name.removeprefix("ChronosTask:") for each in jobs})


def calls(run: Run) -> list[Call]:
    """The call that lists the running jobs for a review.

    It precedes the survey, so it depends on all planned steps, not the remaining ones.
    """
    plan, masters = run.plan, run.plan.masters
    may_drain = bool(run.scope.maintenance) or not plan.is_known or any(step.drains for step in plan.steps)
    if not (run.scope.is_dry_run and may_drain and groups_of("chronos", plan.groups)):
        return []
    reports = {host: facts.reports.get(masters.service) for host, facts in run.cluster.gathered.all().items()}
    return [Call("list_jobs", host) for host, report in reports.items() if report and report.is_serving][:1]


def list_jobs(task: Task) -> None:
    roster = task.host.roster("agents", "frameworks", "tasks")
    _roster(task.run).put([roster] if isinstance(roster, Roster) and not roster.hidden_frameworks else [])


def warnings(run: Run, steps: Sequence[Step]) -> list[str]:
    drains = [step for step in steps if step.drains]
    drained = {host: run.cluster.report(host, step.service).identity for step in drains for host in step.hosts}
    rosters = _roster(run).get()
    if not drained or rosters is None:
        return []
    if not rosters:
        return [f"The masters don't report which jobs are running on {listed(drained)}. {NO_RERUN}"]
    jobs = [f"{job} on {host}" for host, agent in drained.items() for job in among(run, rosters[0].tasks_on(agent))]
    return [f"The drain would kill these running jobs: {listed(jobs)}. {NO_RERUN}"] if jobs else []
