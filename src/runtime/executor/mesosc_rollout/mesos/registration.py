"""Checks that the leading master lists the started agents.

An agent's own health check passes as soon as it finds a master, even if that master refuses it.

A step restarts agents in batches. A turn is one batch, and is named after its first host. With the master m1, the calls are:

    calls_before_batch, turn "a1"    read_clock on m1
    calls_before_batch, turn "a2"    await_registered on m1, which waits for a1, and read_clock on m1
    calls_after_batch, no next turn  check_registered on m1, which waits for a2

`[[again]]` and `placeholder` stand for commands in messages (base/advice.py).
"""

from __future__ import annotations

from collections.abc import Mapping

from ..base.advice import placeholder, suggested_flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..facts.master_state import MasterState, NoMasterState
from ..inputs.plan import Step
from ..run import schedule
from ..run.run import Done, Run, RunTable
from ..run.task import Call, Task

REGISTRATION_SECONDS = 10
"""The minimum time that a healthy agent gets to register."""
CANARY_SECONDS = 5
"""How long the first agent has to keep its registration. An agent in a crash loop registers too."""

clock: RunTable[int] = RunTable("clock")


def master_to_query(run: Run, step: Step) -> str:
    """The master to query about the agents of this step; empty if there is none.

    A step needs one if it drains agents, or if it starts agents and isn't a rollback.
    """
    is_start = run.plan.group(step.group).is_agents and step.kind.starts and not step.kind.is_rollback
    if not (is_start or step.drains) or step.service in run.options.names("unchecked"):
        return ""
    masters = run.plan.masters
    # If no master is healthy, one is queried anyway, so that the run fails before an agent restarts.
    return next(iter([*run.cluster.serving(masters.service, masters.members), *masters.members]), "")


def calls_after_batch(run: Run, index: int, next_turn: str = "") -> list[Call]:
    """The call that waits for the agents of the latest batch. `next_turn` is empty at the health check after the step.

    That health check has the index of the next step, so tasks.py defines "check_registered" as `await_registered` for the
    step before.
    """
    master = master_to_query(run, run.step(index)) if run.step(index).kind.starts else ""
    if not master or not schedule.last_batch(run, index, next_turn):
        return []
    return [Call("await_registered" if next_turn else "check_registered", master)]


def calls_before_batch(run: Run, index: int, turn: str) -> list[Call]:
    master = master_to_query(run, run.step(index)) if run.step(index).kind.starts else ""
    return [*calls_after_batch(run, index, turn), Call("read_clock", master)] if master else []


def list_agents(task: Task, index: int, consequence: str, *lists: str) -> MasterState:
    """Waits for a leader, and returns its master state with the agents and any other `lists`: "frameworks" or "tasks".

    `consequence` is the sentence that follows the reason for a failure.
    """
    master_state: MasterState | NoMasterState = NoMasterState("silent", "")
    for _ in task.run.polls(task.run.options.timeout):
        master_state = task.host.master_state("agents", *lists)
        if isinstance(master_state, MasterState) and not master_state.agents_hidden:
            return master_state
        # Waiting doesn't help if a setting hides the agents, or if this master refuses the request or can't be reached.
        if isinstance(master_state, MasterState) or master_state.is_lasting:
            break
    reason = master_state.agents_hidden if isinstance(master_state, MasterState) else master_state.message
    raise RolloutError("\n".join([f"{reason} {consequence} {_override(task.run.step(index))}", *_recoveries(task.run)]))


def _recoveries(run: Run) -> list[str]:
    """The advice for the first group without a quorum. ZooKeeper comes first, because the masters can't lead without it."""
    group = next(filter(run.cluster.lacks_quorum, run.plan.groups), None)
    if group is None:
        return []
    probe_results, order = run.cluster.voter_probe_results(group), run.cluster.data_order(group)
    # Only members with the current data should be started, which the ID that mesosc stores with the data shows. If no member
    # has an ID, as after the masters' replicated log was restored by hand, any data counts.
    current = (
        order.hosts("current")
        if order.ids
        else [host for host in probe_results if probe_results[host].data == "present"]
    )
    # `stopped_by` is set if the operator has stopped the service on purpose, with `mesosc stop`.
    stopped = [
        host
        for host, each in probe_results.items()
        if each.status == "stopped" and host in current and not each.stopped_by
    ]
    start = [f"{placeholder('Start', group.service, *stopped)}, and [[again]]."] if stopped else []
    return [*start, run.cluster.advice_without_quorum(group)]


def read_clock(task: Task) -> None:
    """Reads the leader's clock before a restart, so that earlier registrations can be ignored."""
    clock(task.run).put(list_agents(task, task.step, "The agents were not changed.").clock)


def await_registered(task: Task, index: int | None = None) -> None:
    """Waits until the agents of the latest batch have registered since `read_clock`. Raises RolloutError at the deadline."""
    run, index = task.run, task.step if index is None else index
    step, since = run.step(index), clock(run).get() or 0
    finished = run.done(index).all()
    done = {host: finished[host] for host in schedule.last_batch(run, index)}
    absent, leader, deadline = list(done), "", _deadline(run, step, list(done.values()))
    # `deadline` usually ends the loop. This limit applies if elections keep extending it. An agent may deliberately wait for
    # `backoff` seconds before it registers.
    for _ in run.polls(2 * run.options.timeout + run.plan.group(step.group).backoff):
        master_state = list_agents(task, index, "It is unknown whether the agents have registered.")
        absent = [host for host, each in done.items() if not _is_registered(each, master_state, since)]
        verb = "doesn't list" if absent else "keeps losing"
        is_first_batch = len(done) == len(finished)
        # If more hosts follow, the first batch is their canary.
        if not absent and is_first_batch and run.remaining(index):
            absent = _relapsed(task, index, done, master_state)
        if not absent:
            return
        # A new leader starts its own timeout for missing agents, so the deadline is extended.
        if leader not in ("", master_state.leader):
            deadline = max(deadline, master_state.time + allowance(run, step))
        if master_state.time >= deadline:
            break
        leader = master_state.leader
    problem = f"The leading master {verb} the agents on {listed(absent)}. The other agents were not changed."
    raise RolloutError(f"{problem} {_override(step)}", absent)


def _relapsed(task: Task, index: int, done: Mapping[str, Done], first: MasterState) -> list[str]:
    task.run.controller.sleep(CANARY_SECONDS)
    later = list_agents(task, index, "It is unknown whether the agents have stayed registered.")
    ids = {host: each.probe_result.agent_id for host, each in done.items() if each.probe_result}
    return [host for host, identity in ids.items() if later.agents.get(identity) != first.agents[identity]]


def _is_registered(done: Done, master_state: MasterState, since: int) -> bool:
    agent = master_state.agents.get(done.probe_result.agent_id) if done.probe_result else None
    return agent is not None and agent.is_present and agent.registered >= since


def allowance(run: Run, step: Step) -> int:
    """How many seconds the agents of a step have to register.

    For a restart, the limit is the masters' timeout for an unresponsive agent, after which its tasks are lost. A new
    agent has no tasks to lose.
    """
    group = run.plan.group(step.group)
    limit = group.silent_deadline if step.kind.restarts_in_place else 0
    return min(limit or run.options.timeout, run.options.timeout) + group.backoff


def _deadline(run: Run, step: Step, batch: list[Done]) -> float:
    last = max(batch, key=lambda each: each.time)
    return max(min(each.began for each in batch) + allowance(run, step), last.time + REGISTRATION_SECONDS)


def _override(step: Step) -> str:
    return f"To continue without the masters, add {suggested_flag('unchecked', step.service)}"
