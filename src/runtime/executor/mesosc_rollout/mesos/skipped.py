"""Protects the agents and frameworks that still run, but that a rollout skips because it can't reach their hosts.

The plan updates them before the masters or ZooKeeper stop accepting their previous settings, so a later step can lock them out.

Suppose that a rollout restarts the agents a1 and a2, and then the masters, but can't reach a2. `find_registered` asks a master
whether a2 is still registered. If so, `check` refuses the rollout, unless the operator has declared a2 `down` (powered off or
disconnected). Otherwise, it only warns. `suggested_flag` and `[[again]]` stand for a flag and a command in messages
(base/advice.py).
"""

from collections.abc import Sequence
from dataclasses import replace

from ..base.advice import suggested_flag
from ..base.clock import polls
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.ownership import stored_owner
from ..decisions.firewall_hosts import is_firewall
from ..facts.master_state import MasterState, NoMasterState
from ..hosts.host import Host
from ..inputs.plan import Step
from ..work import history
from ..work.survey import Survey
from .goal import FAILOVER_SECONDS


def master_to_query(cluster: Cluster) -> str:
    """The master that reports which skipped services are in use; empty if none is needed.

    The query runs before the plan is compared with the hosts, so it has to consider all planned steps, even those that are already done.
    """
    facts, masters = cluster.gathered_facts, cluster.plan.masters
    if not _candidates(cluster):
        return ""
    possible = [host for host in masters.existing_members if host not in facts or not facts[host].unreachable]
    probe_results = {host: facts[host].probe_results.get(masters.service) for host in possible if host in facts}
    healthy = [host for host, probe in probe_results.items() if probe and probe.is_serving]
    return next(iter([*healthy, *possible]), "")


def find_registered(master: Host, cluster: Cluster) -> frozenset[str] | None:
    """The skipped hosts that are in use. None if that is unknown, so that each of them counts as possibly in use."""
    for _ in polls(master.clock, FAILOVER_SECONDS):
        master_state = master.master_state("agents", "frameworks")
        if isinstance(master_state, MasterState) and not master_state.agents_hidden:
            return _hosts_in_use(master, cluster, master_state)
        # Waiting doesn't help if a setting hides the agents, or if this master refuses the request or can't be reached.
        if not isinstance(master_state, NoMasterState) or master_state.is_lasting:
            break
    return None


def check(cluster: Cluster, survey: Survey, steps: Sequence[Step]) -> list[str]:
    """Raises RolloutError if a step may lock out a service that is in use, and returns warnings about the others."""
    threats, in_use = _threats(cluster, steps), survey.hosts_in_use
    hosts = [host for host in threats if not cluster.is_down(host) and (in_use is None or host in in_use)]
    if hosts:
        state = "may still run tasks" if in_use is None else "is still registered with the masters"
        raise RolloutError(
            f"{listed(hosts)} can't be reached, but {state}. Without its new settings, this step can lock it out, and its "
            f"tasks would be lost: {threats[hosts[0]].text}\n"
            f"Repair the connection, and [[again]]. To continue without it, add {suggested_flag('down', *hosts)}"
        )
    warning = (
        f"{listed(threats)} keeps its previous settings, so it may be unable to register until a rollout reaches it."
    )
    return [warning] if threats else []


def _threats(cluster: Cluster, steps: Sequence[Step]) -> dict[str, Step]:
    """For each skipped agent and framework, the last step that may depend on its new settings, by host.

    `step.nodes` is what the plan lists, and `step.hosts` has the reachable hosts that still have to take the step.
    """
    plan, reached, found = cluster.plan, cluster.facts, {}
    disruptive = [(index, step) for index, step in enumerate(steps) if step.hosts and step.kind.disrupts]
    of_voters = [(index, step) for index, step in disruptive if plan.group(step.group).voters]
    masters = [reached[host] for host in plan.masters.existing_members if host in reached]
    owner = stored_owner(plan, reached)
    # Each host stores the addresses of all hosts of its cluster, under the cluster's name and ID (`owner`).
    known = {address for each in masters for address in each.deployed_addresses.get(owner, ())}
    is_unfinished = (latest := history.latest_of(cluster, owner)) is not None and latest.outcome != "finished"
    for index, step in enumerate(steps):
        # Usually, only a later step of the voters is a threat. An earlier one counts too if the change may disconnect services,
        # or if this step adds (`grows`) hosts that may already be running, because an earlier rollout is unfinished.
        group, is_unordered = plan.group(step.group), plan.may_disconnect or (step.kind.grows and is_unfinished)
        later = [each for position, each in of_voters if position > index or is_unordered]
        if later and (group.is_agents or group.framework_name) and step.kind.starts:
            # The plan treats a host as new if the state file lacks it. If the masters' hosts list it, it may be running
            # nevertheless.
            unrecorded = [
                host for host in sorted({*group.members} - {*group.existing_members}) if plan.address(host) in known
            ]
            # A host that really is new runs nothing that could be locked out.
            hosts = unrecorded if step.kind.grows else [*step.nodes, *unrecorded]
            found.update({host: later[-1] for host in hosts if host not in reached})
    # The firewalls of skipped hosts don't admit a host that joins the masters.
    for joins in [step for _, step in of_voters if step.group == plan.masters.name and step.kind.grows]:
        users = [
            host for group in plan.groups if group.is_agents or group.framework_name for host in group.existing_members
        ]
        skipped = [host for host in users if host not in reached and host not in found]
        found.update({host: joins for host in skipped if any(map(is_firewall, cluster.compiled.bundles(host)))})
    return found if plan.masters.existing_members else {}


def _candidates(cluster: Cluster) -> list[str]:
    """The skipped hosts that are at risk if every planned step is still to do."""
    return list(_threats(cluster, [replace(step, hosts=step.nodes) for step in cluster.plan.steps]))


def _hosts_in_use(master: Host, cluster: Cluster, master_state: MasterState) -> frozenset[str] | None:
    """The hosts whose agent or framework is registered; None if that is unknown.

    It is unknown if a service matches no node, if an agent hasn't registered with a new leader yet, or if `acls` hide a framework.
    """
    names = {name: host for host in cluster.plan.nodes for name in (host, cluster.plan.address(host))}
    probe_results = [probe for facts in cluster.gathered_facts.values() for probe in facts.probe_results.values()]
    known, candidates = {each.agent_id for each in probe_results}, _candidates(cluster)
    # An agent whose ID a reachable host has reported isn't skipped. Of the others, the leader may still list some whose hosts
    # are dead, so this master tries to connect to each.
    agents = [each for identity, each in master_state.agents.items() if each.is_present and identity not in known]
    dead = master.unanswered([each.endpoint for each in agents if each.endpoint])
    alive = [each for each in agents if each.endpoint not in dead]
    hosts = {names.get(each.endpoint.rpartition(":")[0], names.get(each.hostname, "")) for each in alive}
    if "" in hosts or master_state.recovering - known or master_state.hidden_frameworks:
        return None
    for group in [
        group for group in cluster.plan.groups if group.framework_name and set(group.members) & set(candidates)
    ]:
        if any(each.has_name(group.framework_name) and not each.runs_on(*names) for each in master_state.frameworks):
            return None
    for framework in master_state.frameworks:
        hosts.update(host for host in candidates if framework.runs_on(host, cluster.plan.address(host)))
    return frozenset(hosts)
