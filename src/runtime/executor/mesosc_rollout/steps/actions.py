"""The disruptive actions. Each of them requires a permit from the gate.

For a restart of z1, `act` installs any software, gets the permit, runs the host's `change` command, and returns "z1 is healthy
after 3.6 s". host/rollout/commands.sh describes the commands.

A record is a service's configuration on one host. A retained server is one that leaves the ensemble, but whose vote is still
needed. `[[recompile]]` is a placeholder for the advice to compile and run again.
"""

import base64

from .. import gate
from ..base.advice import flag, suggested_flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..decisions.damaged_logs import advise_after_failed_start
from ..facts.probe_result import HEALTHY, NOT_RUNNING, parse_probe_result, words_after
from ..gate.remedies import FINISH_FIRST
from ..hosts.connection import Command, Reply
from ..hosts.host import Host
from ..inputs.kinds import Routine
from ..inputs.scripts import ANY_SERVICE
from ..mesos import registration
from ..work import preflight, removals, schedule
from ..work.notes import Notes
from ..work.progress import Done
from . import backup_actions, software_actions
from .batch import Batch, Preparation, Result

STOP_SECONDS = 600
"""The deadline for stopping a service and replacing its files."""
MOVE_SECONDS = 3600
"""The deadline for copying a service's data."""

ABSENCE_SECONDS = 5
"""How long a leaving leader stays down. If it returned during the election, it could win again."""

WITHOUT_PROBE: dict[Routine, str] = {"pause": "is stopped", "stop": "is removed", "step_down": "is not the leader"}
"""The outcomes of the actions that end without a health check."""

ROLLED_BACK, BROKEN = 1, 3
"""The exit statuses of `change` for a service that didn't become healthy."""


def act(host: Host, batch: Batch, prepared: Preparation, notes: Notes) -> Result:
    """Takes the step on one host."""
    step = batch.step
    # Voters that change together were all probed in advance. Any other host probes itself just before it passes the gate.
    probes_host = not batch.is_probed_together
    if host.name in prepared.installed:
        preflight.require_ready(batch.cluster, batch.progress.work, step, host.name)
    else:
        install(host, batch, notes, probes_host=probes_host)
    began = host.clock.now()
    done, lines = _disrupt(host, batch, _pass_gate(host, batch, probes_host=probes_host), prepared, notes)
    lines = notes.take_replaced(host.name, step.service, lines)
    for number, warning in enumerate(words_after("Warning:", lines)):
        notes.warn(f"On {host.name}, {warning}", f"{host.name} {batch.index} {number}")
    outcome = (
        done.probe_result.describe(host.name)
        if done.probe_result
        else f"{host.name} {WITHOUT_PROBE.get(step.kind.routine, 'is done')}"
    )
    was_needless = step.kind.routine == "step_down" and not done.probe_result
    return Result(done, [outcome if was_needless else f"{outcome} after {done.time - began:.1f} s", *lines])


def install(host: Host, batch: Batch, notes: Notes, *, probes_host: bool = False) -> bool:
    """Installs the step's software on one host, and returns whether there was any. Fails if preflight has found the host unready.

    With `probes_host`, the host is probed for the gate first. Otherwise, the gate uses the batch's earlier probes.
    """
    cluster, progress = batch.cluster, batch.progress
    preflight.require_ready(cluster, progress.work, batch.step, host.name)
    if not software_actions.is_due_in_step(host, cluster, progress.work, batch.step):
        return False
    permit = _pass_gate(host, batch, probes_host=probes_host)
    software_actions.install_in_step(host, permit, cluster, progress, notes, batch.index)
    return True


def stop_for_resync(host: Host, batch: Batch, notes: Notes) -> None:
    """Stops a member before its resync.

    A running member may have writes that only it and the leader have. The probes that follow its stop show that a
    majority has those writes without it.
    """
    preflight.require_ready(batch.cluster, batch.progress.work, batch.step, host.name)
    permit = _pass_gate(host, batch, probes_host=False)
    if permit.status not in NOT_RUNNING:
        notes.stopped_for_resync[host.name] = batch.index
        _pause(host, batch, permit)


def hand_over(host: Host, batch: Batch) -> bytes:
    """Stops the only member, and returns its data for the new ones."""
    command = Command(host.script(batch.step.service), ("hand_over",), seconds=MOVE_SECONDS, has_secret_output=True)
    reply = host.disrupt(_pass_gate(host, batch, probes_host=False), command)
    if reply.status != 0 or "end" not in reply.lines:
        messages = [line for line in reply.lines if not line.startswith("data ")]
        raise RolloutError("\n".join([f"The data of {batch.step.service} on {host.name} can't be read:", *messages]))
    return base64.b64decode("".join(words_after("data", reply.lines)))


def _pass_gate(host: Host, batch: Batch, *, probes_host: bool) -> gate.Permit:
    return batch.permit(host, batch.probe(host) if probes_host else None)


def _disrupt(host: Host, batch: Batch, permit: gate.Permit, prepared: Preparation, notes: Notes) -> Result:
    routine = batch.step.kind.routine
    if routine == "change":
        return _change(host, batch, permit, prepared, notes)
    if routine == "stop":
        return _stop(host, batch, permit, prepared, notes)
    if routine == "pause":
        return _pause(host, batch, permit)
    if routine == "take_over":
        command = Command(
            host.script(batch.step.service), ("take_over",), seconds=MOVE_SECONDS, input=prepared.copied_data
        )
        return _finish(host, batch, host.disrupt(permit, command))
    if routine == "extend":
        line, record = batch.group.added_line, batch.step.record
        return _restart_retained(host, batch, permit, notes, "add_voter", server_line=line, new_record=record)
    return _step_down(host, batch, permit, notes)


def _change(host: Host, batch: Batch, permit: gate.Permit, prepared: Preparation, notes: Notes) -> Result:
    """Puts the new files in place, or those from before the step, and restarts the service."""
    step = batch.step
    owner, timeout, is_rollback = batch.cluster.ownership.owner, host.options.timeout, step.kind.is_rollback
    variables = {
        # The status and the data ID that the gate saw. The host refuses the change if its data has a different ID by now.
        "probed": permit.status,
        "probed_id": permit.probed_id,
        "tries": str(timeout),
        # "works" requires a healthy service. "runs" only requires a process, because the group can't be healthy yet.
        "expects": "runs" if step.wait == "later" or (is_rollback and permit.is_group_down) else "works",
        # "True" starts the member without data, and "kept" with the data that it had before an earlier removal.
        "fresh": "kept" if host.name in step.returning else str(step.is_fresh(host.name)),
        # With "True", the host may discard the data of an existing member, which then copies it from the others.
        "resync": str(host.name in step.resync),
        # An agent is only healthy once the masters have given it an ID.
        "identifies": str(bool(registration.master_to_query(batch.cluster, step))),
        # The ID to store with the data, which all members share.
        "data_id": step.data_id or permit.data_id,
        # The host's agents that a later step drains. The host must not stop them, even if the new files disable them.
        "undrained": " ".join(schedule.undrained_agents(batch.progress, host.name)),
    }
    if step.drains:
        variables.update(retirement(host, batch, permit, prepared, notes))
    elif permit.status in HEALTHY:
        # These leave time for a rollback before the masters give up on the service's tasks. After a drain, there are none.
        variables.update(deadline=str(batch.group.deadline), silent_deadline=str(batch.group.silent_deadline))
    words = ("revert",) if is_rollback else ("change", owner)
    # The timeout counts twice, because a service that fails is rolled back, and then gets the same time again.
    seconds = 2 * timeout + (MOVE_SECONDS if step.moves_data else STOP_SECONDS)
    seconds += host.options.count("drain_timeout") if step.drains else 0
    began = host.clock.now()
    command = Command(host.script(step.service, step.phase), words, variables, seconds)
    # Before a risky change, a master backs up its log while it is stopped (`saves_log`).
    reply = host.disrupt(
        permit,
        backup_actions.with_backup(host, batch.cluster, batch.progress.work, step, command)
        if batch.progress.work.saves_log(step, host.name)
        else command,
    )
    now = host.clock.now()
    notes.add_backups(host.name, reply.lines)
    probe = parse_probe_result(step.service, reply.lines, now)
    messages = notes.take_logged(host.name, step.service, reply.lines)
    has_failed_backup = f"report {step.service} backup-failed" in reply.lines
    if has_failed_backup:
        messages.append(backup_actions.skip_advice(host.name))
    if f"report {step.service} corrupt" in reply.lines:
        # The change didn't cause the corruption, so the other hosts aren't rolled back.
        advice = f"Its data is corrupt. To copy it from the other members, add {suggested_flag('resync', host.name)}"
        if permit.is_group_down:
            advice += f"\n{batch.cluster.advice_without_quorum(batch.group, damaged=[host.name])}"
        raise RolloutError(f"{host.name}: " + "\n".join([*messages, advice]))
    unhealthy = [host.name] if reply.status in (ROLLED_BACK, BROKEN) else []
    # Each branch adds a likely cause. If an existing group was already down during a membership change, that is an
    # expired certificate, if the probe has found one, or else an interrupted earlier change.
    if unhealthy and (resync := advise_after_failed_start(batch.cluster, host.name, step.service)):
        messages.append(f"If it can't load its data, {resync}")
    elif unhealthy and step.changes_membership and permit.is_group_down and batch.group.existing_members:
        messages.append(permit.expiry or FINISH_FIRST)
    elif unhealthy and permit.status not in HEALTHY and _skips_rotation(batch):
        restart = suggested_flag("full_restart", step.service)
        messages.append(f"Its peers trust another CA. If TLS has failed, restart all members at once with {restart}")
    elif unhealthy and not step.changes_membership and (peers := _interrupted_peers(batch)):
        restart = f"If that is the cause, restart all members at once with {flag('full_restart', step.service)}"
        messages.append(f"{listed(peers)} may run with the settings of an interrupted change. {restart}")
    # A master stops for its backup, so a failed backup restarts it with its previous files too.
    has_previous_files = reply.status == ROLLED_BACK or has_failed_backup
    # The health check after a rollback requires the noted hosts to be healthy, so only a restart of a healthy service counts.
    was_undone = has_previous_files and permit.status in HEALTHY and step.kind.restarts_in_place
    if was_undone or (is_rollback and reply.status == 0):
        _note_rollback(host, batch, notes, began)
    if reply.status != 0 or probe is None:
        raise RolloutError(f"{host.name}: " + "\n".join(messages or [f"exit status {reply.status}"]), unhealthy)
    # The host reports `revertible` if the service was healthy with different files, and has kept its data. That sets
    # `can_roll_back`, so that it is rolled back too if the step fails later.
    return Result(Done(now, batch.turn, probe, f"report {step.service} revertible" in reply.lines, began), messages)


def _skips_rotation(batch: Batch) -> bool:
    """Whether the CAs of all healthy peers differ from the planned ones.

    Those peers may then reject this member's certificate.
    """
    cluster, group = batch.cluster, batch.group
    healthy = cluster.members(group, cluster.serving(group.service, group.voters))
    records = [
        (each.record.service, each.planned_record.service) for each in healthy if each.record and each.planned_record
    ]
    differ = ["ca" in old and "ca" in new and old["ca"] != new["ca"] for old, new in records]
    return bool(differ) and all(differ)


def _interrupted_peers(batch: Batch) -> list[str]:
    """The voters that may run with the files of an earlier run's interrupted change.

    Only those in later batches count, because this run has already replaced the files of the earlier ones.
    """
    later = set(batch.progress.remaining(batch.index)).difference(batch.hosts)
    voters = batch.cluster.members(batch.group, batch.group.voters)
    return [each.host for each in voters if each.pending_record and each.host in later]


def _note_rollback(host: Host, batch: Batch, notes: Notes, began: float) -> None:
    """Records a rollback, and warns if an agent was down long enough to lose its tasks.

    An agent that the masters have given up on can register again, so its health doesn't show that loss.
    """
    failed = batch.progress.failures.unhealthy_step if batch.step.kind.is_rollback else None
    batch.progress.rolled_back[host.name] = batch.index if failed is None else failed
    change = None if failed is None else batch.progress.done(failed).get(host.name)
    # `silent_deadline` is half of the time that the masters wait for an agent.
    seconds, limit = host.clock.now() - (change.began if change else began), 2 * batch.group.silent_deadline
    if batch.group.is_agents and 0 < limit < seconds:
        warning = (
            f"{batch.step.service} on {host.name} was unhealthy for {seconds:.0f} s. The masters wait about {limit} s "
            "for an agent that doesn't answer, so check whether it has lost its tasks."
        )
        notes.warn(warning, f"{host.name} rollback")


def _step_down(host: Host, batch: Batch, permit: gate.Permit, notes: Notes) -> Result:
    """Restarts the host if it is or may be the leader, so that another member takes over."""
    # A Mesos master that doesn't answer may be the leader too, and no later gate would notice that. The same
    # applies if the variable `unchecked` has turned off its health check, because the probe then only finds a process.
    is_unchecked = batch.step.service in host.options.names("unchecked") and permit.status in HEALTHY
    may_lead = batch.group.is_masters and (permit.status in ("unknown", "refused") or is_unchecked)
    if permit.status != "leading" and not may_lead:
        return Result(Done(host.clock.now(), batch.turn), [])
    return _restart_retained(host, batch, permit, notes, "restart_service")


def _restart_retained(host: Host, batch: Batch, permit: gate.Permit, notes: Notes, name: str, **more: str) -> Result:
    """Runs the command `name`, which restarts the service as it is deployed, without the compiled files."""
    absence = ABSENCE_SECONDS if permit.status == "leading" else 0
    variables = {"tries": str(host.options.timeout), "expects": "works", "absence": str(absence), **more}
    words = (name, batch.step.service)
    batch.progress.is_unrecorded = True
    reply = host.disrupt(permit, Command(ANY_SERVICE, words, variables, STOP_SECONDS + host.options.timeout))
    if reply.status != 0:
        fallback = (
            f", or stop {batch.step.service} there to continue with a full restart" if batch.step.retained else ""
        )
        advice = f"Repair it{fallback}. Then [[recompile]]."
        raise RolloutError(f"{host.name}: " + "\n".join([*notes.take_logged(host.name, words[1], reply.lines), advice]))
    now = host.clock.now()
    return Result(Done(now, batch.turn, parse_probe_result(batch.step.service, reply.lines, now)), [])


def _pause(host: Host, batch: Batch, permit: gate.Permit) -> Result:
    command = Command(host.script(batch.step.service), ("pause",), seconds=STOP_SECONDS)
    return _finish(host, batch, host.disrupt(permit, command))


def _stop(host: Host, batch: Batch, permit: gate.Permit, prepared: Preparation, notes: Notes) -> Result:
    step = batch.step
    services = (step.service,) if step.service else step.leftovers[host.name]
    # Leftover services can be agents too. The host determines that from its stored variables.
    variables = retirement(host, batch, permit, prepared, notes) if step.drains or not step.service else {}
    seconds = STOP_SECONDS + (host.options.count("drain_timeout") if variables else 0)
    # If the whole group ends, the host records its quorum, for a later run that declares the host again. A standalone server, which a
    # package has started on a reinstalled host, doesn't have the group's data.
    variables["last_quorum"] = removals.last_quorum(
        batch.cluster, step, host.name, is_unmanaged_standalone=permit.is_unmanaged_standalone
    )
    # With `probed`, the host waits until a running server has freed its port, because a survivor could form a second quorum.
    if batch.group.voters:
        variables["probed"] = permit.status
    command = Command(ANY_SERVICE, ("stop", batch.cluster.ownership.owner, *services), variables, seconds)
    if saved := removals.backed_up_at_stop(batch.cluster, step, host.name):
        occasion = backup_actions.WAS_HEALTHY if permit.status in HEALTHY else backup_actions.WAS_NOT_HEALTHY
        command = backup_actions.with_last_backup(batch.progress, command, saved, occasion)
    # If the whole group ends, its members stop at the same time, so that none acknowledges writes that the others lack.
    count = min(len(batch.hosts), batch.progress.work.forks)
    if count > 1 and host.name in removals.stopping_together(batch.cluster, step):
        removals.await_batch(
            host, prepared.ready_to_stop, count, batch.progress.failures, is_leader=permit.status == "leading"
        )
    reply = host.disrupt(permit, command)
    notes.add_backups(host.name, reply.lines)
    # The lines `kept SERVICE DIRECTORY` name the data that stays on the host. If the whole group ends, the summary lists it.
    notes.kept_data += [(host.name, each) for each in removals.kept_data(batch.cluster, step, host.name, reply.lines)]
    lines = [line for line in reply.lines if not line.startswith(("backup ", "kept ", "report "))]
    lines += [f"{each} has no data to back up." for each in saved if f"report {each} no-data" in reply.lines]
    if any(f"report {each} backup-failed" in reply.lines for each in saved):
        lines.append(backup_actions.skip_advice(host.name))
    return _finish(host, batch, Reply(reply.status, tuple(lines)))


def retirement(host: Host, batch: Batch, permit: gate.Permit, prepared: Preparation, notes: Notes) -> dict[str, str]:
    """The variables that a host needs to shut down an agent and its remaining tasks.

    They are the time limit, whether the masters have drained the agent, and `former_identity_file`, the path of the agent's ID.
    """
    if batch.step.drains and permit.status in (*NOT_RUNNING, "restarting"):
        warning = f"{batch.step.service} on {host.name} wasn't running, so it couldn't end its tasks. Check for leftover processes."
        notes.warn(warning, host.name)
    return {
        "drain_seconds": str(host.options.count("drain_timeout")),
        "drained": str(host.name in prepared.drained),
        **batch.identity_variables(host.name),
    }


def _finish(host: Host, batch: Batch, reply: Reply) -> Result:
    lines = host.checked(reply, "The step failed")
    return Result(Done(host.clock.now(), batch.turn), [line for line in lines if line])
