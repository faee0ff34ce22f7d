"""Checks that the leading master lists restarted agents. An agent reports success as soon as it finds a master, even if that refuses it."""

from __future__ import annotations

from . import schedule
from .errors import RolloutError, UnreachableError
from .notes import Table
from .plan import Step
from .report import words_after
from .run import Run
from .task import Call, Result, Task
from .wording import listed


def registrar_for(run: Run, step: Step) -> str:
    """The master to query after a batch of this step; empty if there is none."""
    is_checked = step.service not in run.options.names("unchecked")
    if not (run.plan.group(step.group).registers and step.action in ("restart", "replace") and is_checked):
        return ""
    masters = run.plan.group(run.plan.registrar)
    reports = {host: run.report(host, masters.service) for host in masters.members}
    healthy = [host for host, report in reports.items() if report and report.is_serving]
    # If all of them are unreachable, the query fails before an agent restarts.
    return next(iter([*healthy, *masters.members]), "")


def calls_before_batch(run: Run, index: int, turn: str) -> list[Call]:
    registrar = registrar_for(run, run.step(index))
    if not registrar:
        return []
    earlier = [Call("await_registered", registrar)] if schedule.last_batch(run, index, turn) else []
    return [*earlier, Call("read_clock", registrar)]


def read_clock(task: Task) -> Result:
    """Registrations from before the restart don't count."""
    reply = task.host.call(_masters(task.run), "clock", wait=task.run.options.timeout, variables=_tries(task.run))
    time = next(iter(words_after("clock", reply.lines)), "")
    if not time.isdecimal():
        raise RolloutError(
            f"{' '.join(reply.lines)} The agents were not restarted. {_override(task.run.step(task.step))}"
        )
    _clock(task.run).put(time)
    return {}


def await_leader(task: Task, service: str, seconds: float) -> bool | None:
    """Whether a master leads; None if that is unknown. A standby is healthy whether or not any master could lead."""
    if service != _masters(task.run) or service in task.run.options.names("unchecked"):
        return None
    try:
        reply = task.host.call(service, "clock", wait=seconds, variables={"tries": str(round(seconds))})
    except UnreachableError:
        return None
    if any(line.endswith("knows no leader.") for line in reply.lines):
        return False
    return reply.status == 0 or None


def await_registered(task: Task, index: int | None = None) -> Result:
    run, index = task.run, task.step if index is None else index
    done = run.done(index).all()
    reports = {host: done[host].report for host in schedule.last_batch(run, index)}
    hosts = {report.identity: host for host, report in reports.items() if report}
    words = ["registered", _clock(run).get() or "0", *hosts]
    reply = task.host.call(_masters(run), *words, wait=run.options.timeout, variables=_tries(run))
    if reply.status == 0:
        return {}
    absent = [host for identity, host in hosts.items() if identity in reply.lines]
    problem = f"The leading master doesn't list the agents on {listed(absent)}."
    if not absent:
        problem = f"{' '.join(reply.lines)} It is unknown whether the agents have registered."
    raise RolloutError(f"{problem} The other agents were not restarted. {_override(run.step(index))}")


def _clock(run: Run) -> Table[str]:
    return Table(run.store, "clock")


def _masters(run: Run) -> str:
    return run.plan.group(run.plan.registrar).service


def _tries(run: Run) -> dict[str, str]:
    return {"tries": str(run.options.timeout)}


def _override(step: Step) -> str:
    return f"To skip this check, add -e mesosc_unchecked={step.service}"
