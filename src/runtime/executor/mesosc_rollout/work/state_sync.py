"""Keeps the state file in sync with the hosts. Only a completed action or a successful run removes a record from it.

The state file, `out.deployed`, has a record for each service and bundle (node-level files) on each host. `mesosc plan` compares
it with the cluster file. If a rollout changes `maxClientCnxns` from 100 to 200, and has restarted only z1, `save` writes 200
into the record of z1, and leaves 100 in those of z2 and z3. A record can have these marks:

    "files": "drifted"    the host's files were edited or are missing, so the next plan restarts the service
    "ended": DATE         the service was removed; the plan ignores the record, but a restore can still find the host
    "unreached": DATE     the host was removed from the cluster while it was unreachable
    "temporary rules"     the firewall still admits both the old and the new members, so the next plan closes its ports

An imported service predates mesosc. Its record names the `predecessor`, which is the service that ran it.
"""

from datetime import UTC, datetime

from ..base.wording import by_key
from ..cluster.cluster import Cluster
from ..cluster.ownership import clones
from ..facts.facts import Facts
from ..inputs import state_file
from ..inputs.compiled_output import CompiledOutput
from ..inputs.records import Record, differences
from ..inputs.state_file import State
from ..inputs.stored_passwords import without_passwords
from . import clients, history
from .notes import Notes
from .progress import Progress
from .work import Work


def save(cluster: Cluster, progress: Progress, notes: Notes, *, prune: bool = False) -> None:
    """Records the gathered facts and the completed steps. `prune`, after a successful run, also drops obsolete records.

    A maintenance (`mesosc restart`, `stop` or `start`) deploys nothing, so its steps must not be recorded.
    """
    if progress.work.operation == "maintenance":
        return
    state = cluster.compiled.read_state()
    imported = [] if prune else _imported_in_restore(state, cluster, is_restore=progress.work.is_restore)
    _add_facts(state, cluster)
    _add_steps(state, cluster.compiled, progress)
    _add_bundle_changes(state, cluster.compiled, progress)
    _keep(state, imported)
    _mark_unreached(state, cluster, progress, is_complete=prune and not progress.has_work_left)
    if prune:
        _mark_left_out(state, cluster.compiled, progress.work)
        _prune(state, cluster, progress)
        if not progress.has_work_left:
            # A service's record lists the `clients` that are declared for it, which no step updates.
            clients.mark_updated(state, cluster)
    _write(cluster.compiled, notes, state, history.seen(cluster, progress))


def save_facts(cluster: Cluster, seen: str, notes: Notes, *, is_restore: bool) -> None:
    """Records only the gathered facts, before the run can be refused. The next plan then starts from the deployed state."""
    state = cluster.compiled.read_state()
    imported = _imported_in_restore(state, cluster, is_restore=is_restore)
    _add_facts(state, cluster)
    _keep(state, imported)
    _write(cluster.compiled, notes, state, seen)


def _write(compiled: CompiledOutput, notes: Notes, state: State, seen: str) -> None:
    """Writes the state file. A read-only checkout only causes a warning, because the hosts keep their own records."""
    file = compiled.state_path
    # The digest of the latest deployment that this checkout includes. Later runs use it to detect a stale checkout.
    state.seen = seen
    # The cluster may have been renamed.
    for record in [record for record in state if "cluster" in record.fields]:
        state.put(record.with_fields(cluster=compiled.plan.cluster))
    hosts = {address: name for name, address in compiled.plan.nodes.items()}
    for record in state:
        planned = compiled.record(hosts.get(record.address, record.address), record.name)
        if planned is None or planned.service != record.service:
            state.put(without_passwords(record, planned, compiled.key))
    try:
        state_file.write(file, state)
    except OSError as error:
        notes.state_file_error = (
            f"The state file {file} can't be written ({error.strerror}), so `mesosc plan` won't see this run."
        )


def _imported_in_restore(state: State, cluster: Cluster, *, is_restore: bool) -> list[Record]:
    """The records of imported servers that must be kept during a restore.

    Until the restore has succeeded, it may be undone, and only these records show which service ran each imported server.
    """
    found = [each for facts in cluster.gathered_facts.values() for each in facts.restores.values()]
    is_open = is_restore or any(each.is_unfinished for each in found)
    return [record for record in state if "predecessor" in record.service] if is_open else []


def _keep(state: State, records: list[Record]) -> None:
    """Puts the records back, unless their services were removed."""
    for record in records:
        if any("ended" not in each.fields for each in state.find(record.address, record.name)):
            state.replace(record)


def _add_facts(state: State, cluster: Cluster) -> None:
    """Copies the records that the hosts report, except those of another cluster's services (`foreign`)."""
    ownership = cluster.ownership
    foreign = set(ownership.foreign)
    cloned = {each.host for each in clones(cluster.plan, cluster.facts)}
    for host, found in cluster.facts.items():
        if host in cloned:
            # Its records describe another node.
            continue
        # This is a former address of a node, whose records belong under its current address.
        if host in ownership.aliases:
            _mark_ended(state, host, {record.name for record in state})
            continue
        own = [service for service in found.owners if (host, service) not in foreign]
        records = {service: _deployed(cluster, host, service, found) for service in own}
        _mark_ended(
            state, cluster.plan.address(host), {each for each in found.removed_services if not records.get(each)}
        )
        # The removed host is recorded, because it may have the best copy of the data, and `mesosc restore` only
        # searches the hosts in the state file.
        for service in [
            each for each in found.removed_services if host in ownership.former_hosts and not state.find(host, each)
        ]:
            _put(state, cluster.compiled, host, Record({"node": host, "ended": _today()}, {"name": service}))
        for record in records.values():
            if record is not None:
                _put(state, cluster.compiled, host, record)
        # `new` means that the host has none of the service's files.
        for service in [service for service, files in found.files.items() if files == "new"]:
            _mark_files_missing(state, cluster.plan.address(host), service)
        _add_bundles(state, cluster, host, found)


def _add_bundles(state: State, cluster: Cluster, host: str, facts: Facts) -> None:
    """Records a host's bundles.

    `_prune` removes the records of bundles that are neither on the host nor in the cluster file.
    """
    planned = cluster.compiled.bundles(host)
    for name, bundle in facts.bundles.items():
        record = planned.get(name) if bundle.state == "same" else bundle.record
        if record is not None and (host, name) not in cluster.ownership.foreign_bundles:
            record = record if bundle.temporary_rules is None else record.with_temporary_rules()
            _put(state, cluster.compiled, host, record.with_drift() if bundle.state == "drifted" else record)
    for name in planned.keys() - facts.bundles.keys():
        _mark_files_missing(state, cluster.plan.address(host), name)


def _add_bundle_changes(state: State, compiled: CompiledOutput, progress: Progress) -> None:
    for change in progress.finished_bundles():
        planned = compiled.record(change.host, change.bundle)
        if change.action == "remove":
            for record in state.find(compiled.plan.address(change.host), change.bundle):
                state.remove(record)
        elif planned is not None:
            # An early change precedes the services' steps. It loads the temporary `rules`, which a later change drops.
            has_temporary_rules = change.is_early and change.rules
            _put(state, compiled, change.host, planned.with_temporary_rules() if has_temporary_rules else planned)


def _deployed(cluster: Cluster, host: str, service: str, facts: Facts) -> Record | None:
    """The host's record, marked if its files have drifted."""
    planned, record = cluster.compiled.record(host, service), cluster.host_record(host, service)
    if planned is None:
        # An interrupted first start may have left the service running, and the plan has to remove it.
        return record or facts.pending_records.get(service)
    if record is None or facts.files.get(service) != "changed":
        return record
    # `changed` doesn't always mean drift: the host also reports it for a new version or secret, which the digest of the
    # files doesn't cover. If the version and all settings are as planned too, drift is the only explanation left.
    has_same_files = all(record.service.get(key) == planned.service.get(key) for key in ("files", "release"))
    is_drifted = has_same_files and (service in facts.drifted_services or not differences(record, planned))
    return record.with_drift() if is_drifted else record


def _add_steps(state: State, compiled: CompiledOutput, progress: Progress) -> None:
    """Records each step for the hosts on which it is in effect: they have taken it, and weren't rolled back."""
    for index, step in enumerate(progress.steps):
        for host in progress.in_effect(index):
            if step.kind.shrinks:
                # One step removes the `leftovers`: by host, the services that neither the cluster file nor the plan has.
                for service in step.leftovers.get(host, (step.service,)):
                    for stopped in state.find(compiled.plan.address(host), service):
                        state.remove(stopped)
                        # Until the rollout succeeds, a restore may need the data on that host.
                        if compiled.plan.group(step.group).voters:
                            state.put(stopped.with_fields(ended=_today()))
            record = compiled.record(host, step.service, step.phase) if step.kind.starts else None
            if record is not None:
                _put(state, compiled, host, record)
            # The step has changed a leaving server. The cluster file no longer declares it, so the step has its record.
            if step.record:
                _put(state, compiled, host, Record.parse(step.record))
            # Each server that joins a running ensemble gets the next number (`joined`), so that a later plan can warn clients
            # whose server list predates it. The first servers of an ensemble start "together", and get no number.
            if step.joins and step.wait != "together" and host in compiled.plan.group(step.group).voters:
                clients.mark_joined(state, compiled.plan.address(host), step.service)


def _mark_unreached(state: State, cluster: Cluster, progress: Progress, *, is_complete: bool) -> None:
    """Marks the records of removed hosts that couldn't be reached, because their services start again when the hosts return.

    A voter counts as removed once its groups have continued without it, even if the run fails afterward.
    """
    steps = [(index, step) for index, step in enumerate(progress.steps) if step.changes_membership]
    last_finished = {
        step.group: i for i, step in steps if step.kind.starts and step.hosts and not progress.remaining(i)
    }
    # For each unreachable host and each step that it missed: whether its group has finished a later step.
    passed = by_key((host, i < last_finished.get(step.group, 0)) for i, step in steps for host in step.unreachable)
    present = {*cluster.plan.nodes, *cluster.plan.nodes.values(), *cluster.facts}
    for record in [each for each in state if each.address not in present and "unreached" not in each.fields]:
        if is_complete or all(passed.get(record.address, [False])):
            state.put(record.with_fields(unreached=_today()))


def _mark_left_out(state: State, compiled: CompiledOutput, work: Work) -> None:
    """Marks the servers that missed a restore as drifted.

    The next plan then restarts them, which `mark_late_members` turns into a resync.
    """
    for host, service in work.left_out:
        planned, records = compiled.record(host, service), state.find(compiled.plan.address(host), service)
        # The handover of an imported server needs its record.
        if planned and records and not any("predecessor" in each.service for each in records):
            _put(state, compiled, host, planned.with_drift())


def _prune(state: State, cluster: Cluster, progress: Progress) -> None:
    """Drops the records of removed services, of other clusters, and of removed hosts that the operator has declared gone."""
    plan, facts, foreign = cluster.plan, cluster.facts, set(cluster.ownership.foreign)
    hosts = {address: name for name, address in plan.nodes.items()}
    is_complete = not progress.has_work_left
    for record in state:
        host = hosts.get(record.address, record.address)
        planned = cluster.compiled.record(host, record.name)
        # If the cluster file has no roles left, the plan's nodes may themselves be removed hosts.
        is_gone = (host not in plan.nodes or not plan.groups) and cluster.is_gone(host)
        # `instance` distinguishes imported containers that have the same service name.
        is_removed = is_complete and host in facts and (planned is None or planned.instance != record.instance)
        if is_gone or is_removed or (host, record.name) in foreign or "ended" in record.fields:
            state.remove(record)


def _put(state: State, compiled: CompiledOutput, host: str, record: Record) -> None:
    """Stores a host's record with its current address and cluster name, both of which may have changed."""
    record = record.with_fields(address=compiled.plan.address(host), cluster=compiled.plan.cluster)
    # A host that was removed while unreachable doesn't become a member again by coming back.
    has_left = compiled.record(host, record.name) is None
    for earlier in state.find(record.address, record.name):
        if has_left and "unreached" in earlier.fields:
            record = record.with_fields(unreached=str(earlier.fields["unreached"]))
    # The hosts don't report `joined`, and `clients` only changes after a complete rollout, so both come from the earlier record.
    state.replace(clients.with_history(record, state))


def _mark_ended(state: State, address: str, services: set[str]) -> None:
    """Marks the records of removed services, which `mesosc plan` then ignores."""
    for record in [record for service in services for record in state.find(address, service)]:
        if "ended" not in record.fields:
            state.put(record.with_fields(ended=_today()))


def _mark_files_missing(state: State, address: str, service: str) -> None:
    """Marks the records of a reinstalled host as drifted.

    An imported service needs no mark: it has no digest of its files, so its restart is planned anyway.
    """
    for record in [record for record in state.find(address, service) if "files" in record.service]:
        state.put(record.with_drift())


def _today() -> str:
    return datetime.now(UTC).date().isoformat()
