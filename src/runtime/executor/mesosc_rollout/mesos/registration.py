"""Checks that the leading master lists the started agents.

An agent's own health check passes as soon as it finds a master, even if that master refuses it.

A step restarts agents in batches. Before each batch, the run notes the leader's clock, so that earlier registrations can be ignored.
`await_registered` then waits for that batch: before the next one, or in the health check after the step.

`[[again]]` and `placeholder` stand for commands in messages (base/advice.py).
"""

from collections.abc import Mapping

from ..base.advice import placeholder, suggested_flag
from ..base.clock import polls
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.master_state import MasterState, NoMasterState
from ..hosts.host import Host
from ..inputs.plan import Step
from ..work import schedule
from ..work.progress import Done, Progress

REGISTRATION_SECONDS = 10
"""The minimum time that a healthy agent gets to register."""
CANARY_SECONDS = 5
"""How long the first agent has to keep its registration. An agent in a crash loop registers too."""


def master_to_query(cluster: Cluster, step: Step) -> str:
    """The master to query about the agents of this step; empty if there is none.

    A step needs one if it drains agents, or if it starts agents and isn't a rollback.
    """
    is_start = cluster.plan.group(step.group).is_agents and step.kind.starts and not step.kind.is_rollback
    if not (is_start or step.drains) or step.service in cluster.options.names("unchecked"):
        return ""
    masters = cluster.plan.masters
    # If no master is healthy, one is queried anyway, so that the run fails before an agent restarts.
    return next(iter([*cluster.serving(masters.service, masters.members), *masters.members]), "")


def list_agents(host: Host, cluster: Cluster, step: Step, consequence: str, *lists: str) -> MasterState:
    """Waits for a leader, and returns its master state with the agents and any other `lists`: "frameworks" or "tasks".

    `consequence` is the sentence that follows the reason for a failure.
    """
    master_state: MasterState | NoMasterState = NoMasterState("silent", "")
    for _ in polls(host.clock, host.options.timeout):
        master_state = host.master_state("agents", *lists)
        if isinstance(master_state, MasterState) and not master_state.agents_hidden:
            return master_state
        # Waiting doesn't help if a setting hides the agents, or if this master refuses the request or can't be reached.
        if isinstance(master_state, MasterState) or master_state.is_lasting:
            break
    reason = master_state.agents_hidden if isinstance(master_state, MasterState) else master_state.message
    raise RolloutError("\n".join([f"{reason} {consequence} {_override(step)}", *_recoveries(cluster)]))


def _recoveries(cluster: Cluster) -> list[str]:
    """The advice for the first group without a quorum. ZooKeeper comes first, because the masters can't lead without it."""
    group = next(filter(cluster.lacks_quorum, cluster.plan.groups), None)
    if group is None:
        return []
    probe_results, order = cluster.voter_probe_results(group), cluster.data_order(group)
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
    return [*start, cluster.advice_without_quorum(group)]


def await_registered(master: Host, cluster: Cluster, progress: Progress, index: int) -> None:
    """Waits until the agents of the step's latest batch have registered since their restart. Raises RolloutError at the deadline."""
    step, since = progress.step(index), progress.mesos.restarted_at
    finished = progress.done(index)
    done = {host: finished[host] for host in schedule.last_batch(progress, index)}
    absent, leader, deadline = list(done), "", _deadline(cluster, step, list(done.values()))
    # `deadline` usually ends the loop. This limit applies if elections keep extending it. An agent may deliberately wait for
    # `backoff` seconds before it registers.
    for _ in polls(master.clock, 2 * master.options.timeout + cluster.plan.group(step.group).backoff):
        master_state = list_agents(master, cluster, step, "It is unknown whether the agents have registered.")
        absent = [host for host, each in done.items() if not _is_registered(each, master_state, since)]
        verb = "doesn't list" if absent else "keeps losing"
        is_first_batch = len(done) == len(finished)
        # If more hosts follow, the first batch is their canary.
        if not absent and is_first_batch and progress.remaining(index):
            absent = _relapsed(master, cluster, step, done, master_state)
        if not absent:
            return
        # A new leader starts its own timeout for missing agents, so the deadline is extended.
        if leader not in ("", master_state.leader):
            deadline = max(deadline, master_state.time + allowance(cluster, step))
        if master_state.time >= deadline:
            break
        leader = master_state.leader
    problem = f"The leading master {verb} the agents on {listed(absent)}. The other agents were not changed."
    raise RolloutError(f"{problem} {_override(step)}", absent)


def _relapsed(master: Host, cluster: Cluster, step: Step, done: Mapping[str, Done], first: MasterState) -> list[str]:
    master.clock.sleep(CANARY_SECONDS)
    later = list_agents(master, cluster, step, "It is unknown whether the agents have stayed registered.")
    ids = {host: each.probe_result.agent_id for host, each in done.items() if each.probe_result}
    return [host for host, identity in ids.items() if later.agents.get(identity) != first.agents[identity]]


def _is_registered(done: Done, master_state: MasterState, since: int) -> bool:
    agent = master_state.agents.get(done.probe_result.agent_id) if done.probe_result else None
    return agent is not None and agent.is_present and agent.registered >= since


def allowance(cluster: Cluster, step: Step) -> int:
    """How many seconds the agents of a step have to register.

    For a restart, the limit is the masters' timeout for an unresponsive agent, after which its tasks are lost. A new
    agent has no tasks to lose.
    """
    group = cluster.plan.group(step.group)
    limit = group.silent_deadline if step.kind.restarts_in_place else 0
    return min(limit or cluster.options.timeout, cluster.options.timeout) + group.backoff


def _deadline(cluster: Cluster, step: Step, done: list[Done]) -> float:
    last = max(done, key=lambda each: each.time)
    return max(min(each.began for each in done) + allowance(cluster, step), last.time + REGISTRATION_SECONDS)


def _override(step: Step) -> str:
    return f"To continue without the masters, add {suggested_flag('unchecked', step.service)}"
