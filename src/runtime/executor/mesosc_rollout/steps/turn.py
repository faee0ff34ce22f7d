"""One turn of a step: its batch of hosts is prepared, and then each host passes the gate and acts.

For z3's turn in a rolling restart of z1, z2 and z3, `prepare` probes z1 and z2. z3 then probes itself, gets a permit, and restarts.
"""

from collections.abc import Sequence
from dataclasses import replace

from ..base.errors import UnreachableError
from ..facts.probe_result import ProbeResult
from ..gate.hosts import is_known_relapse
from ..hosts.failures import ROLLBACK
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..inputs.records import Record
from ..mesos import app_health, evictions, registration
from ..work import master_connections, schedule, software
from ..work.notes import Notes
from . import actions, backup_actions, drain, readiness, relocation, software_actions
from .batch import Batch, Preparation


def take_turn(hosts: Hosts, batch: Batch, notes: Notes) -> None:
    progress, is_rollback = batch.progress, batch.index == ROLLBACK
    # The review doesn't list a rollback, so that gets the number of the step that has failed.
    place = progress.work.place_of(progress.failures.unhealthy_step if is_rollback else batch.index)
    begun = hosts.events.begin(place, batch.hosts, _intention(batch), "rollback" if is_rollback else "step")
    with begun.failing_if_halted(*batch.hosts):
        prepared = hosts.in_sequence(batch.label, lambda: prepare(hosts, batch, notes))
    # A `Batch` caches the progress that it has read, and other hosts of the batch may have finished since.
    hosts.report_each(begun, batch.hosts, batch.label, lambda host: _act(host, replace(batch), prepared, notes))


def prepare(hosts: Hosts, batch: Batch, notes: Notes) -> Preparation:
    """Everything that precedes the action of the batch's hosts. It contacts one host at a time."""
    step = batch.step
    if not step.kind.disrupts:
        return Preparation()
    # Both orders depend on whether the step has had any probes before this turn.
    all_probed, finally_probed = batch.probed_hosts(with_batch=True), batch.probed_hosts()
    _await_earlier_agents(hosts, batch)
    drained = _drain(hosts, batch, notes)
    _record_new_nodes(hosts, batch)
    installed = []
    # Installing can take long, so it precedes the gate's final probes. Batched hosts (agents) install in parallel, in `_act`.
    if not batch.group.is_batched and _installs(hosts, batch):
        probe_for_gate(hosts, batch, notes, all_probed)
        installed = [host.name for host in _at(hosts, batch, batch.hosts) if actions.install(host, batch, notes)]
    if resynced := [host for host in batch.hosts if host in step.resync]:
        _stop_for_resync(hosts, batch, notes, resynced, all_probed)
    probe_for_gate(hosts, batch, notes, finally_probed)
    copied = actions.hand_over(hosts.at(step.source, batch.label), batch) if step.source else b""
    return Preparation(drained, frozenset(installed), copied)


def probe_for_gate(hosts: Hosts, batch: Batch, notes: Notes, order: Sequence[str] | None = None) -> None:
    """Probes the hosts, and then tests the connections between the masters that have to keep a quorum without the batch."""
    _probe(hosts, batch, notes, batch.probed_hosts() if order is None else order)
    needs_quorum = batch.group.is_masters and batch.step.needs_count > 1
    for host in _at(hosts, batch, [each for each in batch.others() if needs_quorum and each in batch.step.needs_of]):
        _test_connections(host, batch, notes)


def _act(host: Host, batch: Batch, prepared: Preparation, notes: Notes) -> list[str]:
    """Takes the step on one host, and records the result."""
    step, cluster = batch.step, batch.cluster
    if step.kind.routine == "back_up":
        result = backup_actions.back_up(host, cluster, batch.progress, notes, batch.index)
    else:
        result = actions.act(host, batch, prepared, notes)
    batch.progress.add(batch.index, host.name, result.done)
    if step.kind.starts:
        # After a rollback, None stands for the record from the start of the run.
        record = cluster.compiled.record(host.name, step.service, step.phase)
        cluster.note_deployed(host.name, step.service, None if step.kind.is_rollback else record)
    elif step.record:
        # The step has changed a retained server. The compiled output has no record for it, so the step has its own.
        cluster.note_deployed(host.name, step.service, Record.parse(step.record))
    if step.kind.starts and step.wait == "each" and not step.kind.is_rollback:
        host.clock.sleep(host.options.count("pause"))
    return result.lines


def _intention(batch: Batch) -> str:
    """What the batch is about to do."""
    step, cluster = batch.step, batch.cluster
    text = step.describe(step.kind.verb, ", ".join(batch.hosts[:5]) + (", …" if len(batch.hosts) > 5 else ""))
    # A host that has yet to join isn't the group's leader. If it leads, its package or another cluster has started the service.
    leaders = [
        host for host in batch.hosts if cluster.probe_result(host, step.service).is_leader and host not in batch.joining
    ]
    if leaders:
        text += f" (leader: {leaders[0]})"
    if step.kind.starts and step.ends_healthy:
        text += f", and wait up to {cluster.options.timeout} s until {batch.group.until or 'it is running'}"
    return text


def _await_earlier_agents(hosts: Hosts, batch: Batch) -> None:
    """Before agents start, those of the previous turn must have registered."""
    cluster, progress, index = batch.cluster, batch.progress, batch.index
    name = registration.master_to_query(cluster, batch.step) if batch.step.kind.starts else ""
    if not name:
        return
    master = hosts.at(name, batch.label)
    if schedule.last_batch(progress, index, batch.turn):
        registration.await_registered(master, cluster, progress, index)
    progress.mesos.restarted_at = registration.list_agents(
        master, cluster, batch.step, "The agents were not changed."
    ).clock


def _drain(hosts: Hosts, batch: Batch, notes: Notes) -> frozenset[str]:
    """Returns the hosts whose agent has no tasks left, according to the masters."""
    name = registration.master_to_query(batch.cluster, batch.step) if batch.step.drains else ""
    if not name:
        return frozenset()
    master = hosts.at(name, batch.label)
    # The batch is probed twice: first to identify the agents, and again after the wait, because the gate requires fresh facts.
    _probe(hosts, batch, notes, batch.hosts)
    relocation.before_drain(master, _at(hosts, batch, app_health.hosts(batch.cluster)), batch, notes)
    evictions.copy_record(hosts, batch.label, batch.cluster, batch.progress.mesos)
    _probe(hosts, batch, notes, batch.hosts)
    return frozenset(drain.drain(master, batch, notes))


def _record_new_nodes(hosts: Hosts, batch: Batch) -> None:
    """If this run is killed, a colleague's run may only contact the members or masters that --limit has left out.

    Those hosts must therefore record the new nodes too, before the first one starts.
    """
    cluster = batch.cluster
    if batch.step.kind.grows and batch.turn == batch.order[0]:
        recorders = batch.group.members if batch.group.voters else cluster.plan.masters.members
        left_out = cluster.reached.difference(batch.progress.selection.nodes)
        for host in _at(hosts, batch, [each for each in recorders if each in left_out]):
            readiness.record_intent(host, cluster, batch.progress.work)


def _installs(hosts: Hosts, batch: Batch) -> bool:
    cluster, work = batch.cluster, batch.progress.work
    has_command = software_actions.operators_command(hosts.at(batch.turn, batch.label), batch.step)
    return bool(has_command) or any(
        software.to_install_in_step(cluster, work, batch.step, host) for host in batch.hosts
    )


def _stop_for_resync(hosts: Hosts, batch: Batch, notes: Notes, resynced: Sequence[str], order: Sequence[str]) -> None:
    probe_for_gate(hosts, batch, notes, order)
    for host in _at(hosts, batch, resynced):
        actions.stop_for_resync(host, batch, notes)


def _probe(hosts: Hosts, batch: Batch, notes: Notes, names: Sequence[str]) -> None:
    for host in _at(hosts, batch, names):
        probe = batch.probe(host)
        batch.add_probe(host.name, probe)
        if host.name in batch.previous and is_known_relapse(host.name, batch.previous[host.name], probe):
            notes.read_errors(host, batch.step.service)


def _test_connections(host: Host, batch: Batch, notes: Notes) -> None:
    probe_results, absent = batch.probe_results(), (*batch.hosts, *batch.joining)
    peers = {each: probe_results[each] for each in batch.step.needs_of if each in probe_results and each not in absent}
    try:
        tests = master_connections.test(host, peers)
    except UnreachableError as error:
        # The host has failed since its probe, so it must not count toward the quorum.
        batch.add_probe(host.name, ProbeResult("unreachable", host.clock.now(), str(error)))
        return
    batch.progress.connections.setdefault(batch.index, {})[host.name] = tests
    if tests.unknown and host.name not in master_connections.untested(batch.cluster):
        notes.warn(master_connections.not_checked([host.name]), f"connections {host.name}")


def _at(hosts: Hosts, batch: Batch, names: Sequence[str]) -> list[Host]:
    return [hosts.at(name, batch.label) for name in names]
