"""What a host does when `mesosc restart`, `stop` or `start` reaches it. host/rollout/maintenance.sh has the commands.

For `mesosc restart --run COMMAND --reboot`, a host with a Mesos agent goes through:

    pass_gates, retire_agents, run_command, reboot_host, await_service (for each service), note_done

Before it disrupts a service, a function passes the gate: the safety check in gate/, which uses fresh health checks (probes). The gate
raises RolloutError, or issues a permit that the host accepts for a short time. In messages, `[[again]]` and the like are
placeholders for a command or a flag (base/advice.py).
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime

from .. import gate
from ..base.advice import flag
from ..base.clock import polls
from ..base.errors import RolloutError, UnreachableError
from ..decisions.damaged_logs import advise_after_failed_start
from ..facts.probe_result import parse_probe_result
from ..hosts.connection import UNHEALTHY, Command, Reply
from ..hosts.host import Host
from ..inputs.scripts import ANY_SERVICE
from ..mesos import registration
from ..steps.actions import STOP_SECONDS, retirement
from ..steps.batch import Batch, Preparation, Result
from ..work import preflight
from ..work.notes import Notes
from ..work.progress import Done
from .job import USE_REBOOT, Job, may_reboot
from .maintenance_steps import drop_unrelated_findings


@dataclass(frozen=True)
class Visit:
    """A host in its turn."""

    host: Host
    batches: Sequence[Batch]
    """The gate's input for each service that the command affects, in the order in which the services start."""
    job: Job
    prepared: Preparation
    notes: Notes


type ServiceCommand = Callable[[Visit], Result]
"""A command for one service."""
type HostCommand = Callable[[Visit], str]
"""A command for a whole host. It returns the message for the operator."""


def pass_gates(visit: Visit) -> None:
    """Raises RolloutError unless every service on the host may stop now. It changes nothing."""
    _permit(visit.host, visit.batches)


def retire_agents(visit: Visit) -> str:
    """Shuts the drained agents down. Each returns with a new ID, which the masters haven't deactivated."""
    host = visit.host
    for batch in [each for each in visit.batches if each.step.drains]:
        permit, seconds = _permit(host, [batch]), STOP_SECONDS + host.options.count("drain_timeout")
        variables = retirement(host, batch, permit, visit.prepared, visit.notes)
        _disrupt(visit, permit, Command(ANY_SERVICE, ("retire_agent", batch.step.service), variables, seconds))
    return "has no tasks left"


def run_command(visit: Visit) -> str:
    """Runs the operator's --run command as root, and reports how long it took."""
    host, job, now = visit.host, visit.job, visit.host.clock.now
    permit, began, timeout = _permit(host, visit.batches), now(), host.options.count("run_timeout")
    try:
        _disrupt(
            visit,
            permit,
            Command(ANY_SERVICE, ("run_command",), job.restart.variables(now()), timeout, job.line.encode()),
        )
    except UnreachableError as error:
        wait = f"wait until the command has ended on {host.name}, and [[again]]."
        limit = " To allow more time, raise [[variable run_timeout]]." if now() - began >= timeout else ""
        raise RolloutError(
            f"The command on {host.name} has no result ({error}), and may still be running. Its output is in "
            f"/var/lib/mesosc/maintenance.log there.{limit}",
            next_step=USE_REBOOT if may_reboot(job.line) else wait,
        ) from error
    seconds, batch = now() - began, visit.batches[0]
    # Preflight runs again, because the command may have removed software that the running service needs for its next start.
    batch.cluster.preflight[host.name] = preflight.with_missing_software(host, host.preflight())
    drop_unrelated_findings(batch.cluster, batch.progress.steps, [host.name])
    return f"ran the command in {seconds:.1f} s"


def reboot_host(visit: Visit) -> str:
    """Stops the host's services, reboots it, and waits until it reports a different boot ID."""
    host, restart, now = visit.host, visit.job.restart, visit.host.clock.now
    permit, began, timeout = _permit(host, visit.batches), now(), host.options.count("reboot_timeout")
    services = [each.step.service for each in reversed(visit.batches)]
    boot_id, _ = permit.expires
    recorded = restart.on_host(visit.batches[0].cluster.facts_of(host.name))
    if recorded.phase == "rebooting" and recorded.boot != boot_id:
        return "has rebooted at the request of an earlier run"
    # The shutdown may end the connection before the reply.
    with suppress(UnreachableError):
        _disrupt(visit, permit, Command(ANY_SERVICE, ("reboot_host", *services), restart.variables(now()), timeout))
    state = ""
    for _ in polls(host.clock, timeout - (now() - began)):
        probe = host.probe(services[0])
        # A host that can't be reached reports no boot ID.
        if probe.clock[0] not in ("", boot_id):
            return f"has rebooted after {now() - began:.1f} s"
        state = "it still has the same boot ID" if probe.is_reached else probe.error
    raise RolloutError(
        f"{host.name} hasn't returned from its reboot after {timeout} s ([[variable reboot_timeout]]): {state}",
        next_step=f"check the console of {host.name}. When it is back, [[again]], which doesn't reboot it twice. "
        f"If the cluster can spare it, add {flag('down', host.name)} to continue without it.",
    )


def await_service(visit: Visit) -> Result:
    """Waits for a service after a reboot. This needs no permit, because it only starts what the init system starts anyway."""
    began, command = visit.host.clock.now(), _start_command(visit, "start_service")
    return _result(visit, began, _checked(visit, visit.host.run_locked(command)))


def start_service(visit: Visit) -> Result:
    return _act(visit, _start_command(visit, "start_service"))


def restart_service(visit: Visit) -> Result:
    return _act(visit, _start_command(visit, "restart_service"))


def stop_service(visit: Visit) -> Result:
    """Stops a service until `mesosc start`. The host stores `TIME USER REASON`, from `own`, this run's entry in the history."""
    host, (batch,) = visit.host, visit.batches
    own, service = batch.progress.work.checkout.own, batch.step.service
    lines = [f"{datetime.fromtimestamp(own.time, UTC):%Y-%m-%dT%H:%M:%SZ} {own.by} {visit.job.reason}".strip()]
    # A stop erases the evidence of a divergence, so the marker keeps the server's part in it.
    if part := visit.job.parts.get((host.name, service)):
        lines.append(f"diverged {part}")
    seconds = STOP_SECONDS + host.options.count("drain_timeout")
    return _act(visit, Command(ANY_SERVICE, ("stop_service", service), {"stopped_by": "\n".join(lines)}, seconds))


def note_begun(host: Host, job: Job, notes: Notes) -> None:
    """Every host records the ID of the restart, because the first one to reboot may stay down."""
    # No service is named "*", so this doesn't overwrite the progress that the host has recorded in an earlier run.
    _require_success(host, "", _note_progress(host, job, "begun", "*"), notes)


def note_done(host: Host, job: Job, service: str, notes: Notes) -> None:
    """Records on the host that its service has restarted and is healthy, so that a resumed restart skips it."""
    _require_success(host, service, _note_progress(host, job, "done", "" if job.is_for_whole_hosts else service), notes)
    host.clock.sleep(host.options.count("pause"))


def note_closed(host: Host, job: Job) -> bool:
    """Records that a complete restart has ended, so that the next one begins anew. Returns whether the host has recorded it."""
    try:
        return _note_progress(host, job, "closed", "").status == 0
    except UnreachableError:
        return False


def _note_progress(host: Host, job: Job, phase: str, service: str) -> Reply:
    return host.call("", "note_progress", phase, variables=job.restart.variables(host.clock.now(), service))


def _permit(host: Host, batches: Sequence[Batch]) -> gate.Permit:
    """Passes the gate for every service on the host, and returns the first permit, which expires first.

    All services are probed before the gate decides on any, so that each decision also checks that its facts are still fresh.
    """
    for batch in batches:
        preflight.require_ready(batch.cluster, batch.progress.work, batch.step, host.name)
    # Voters that change at the same time were all probed before the first of them stopped.
    probe_results = [None if batch.is_probed_together else batch.probe(host) for batch in batches]
    permits = [batch.permit(host, own) for batch, own in zip(batches, probe_results, strict=False)]
    return permits[0]


def _start_command(visit: Visit, name: str) -> Command:
    """The command waits up to `tries` seconds until the service is healthy ("works"), or only has a process ("runs").

    With `identifies`, it also waits until a Mesos agent has received its ID from the masters.
    """
    (batch,), timeout = visit.batches, visit.host.options.timeout
    variables = {
        "tries": str(timeout),
        "expects": "works" if batch.step.ends_healthy else "runs",
        "identifies": str(batch.step.ends_healthy and bool(registration.master_to_query(batch.cluster, batch.step))),
    }
    return Command(ANY_SERVICE, (name, batch.step.service), variables, STOP_SECONDS + timeout)


def _act(visit: Visit, command: Command) -> Result:
    host, (batch,) = visit.host, visit.batches
    permit = _permit(host, [batch])
    # `mesosc stop` on a Mesos agent also ends its tasks, for which the host needs further variables.
    if batch.step.kind.takes_out_of_service and batch.group.is_agents:
        command = command.with_variables(**retirement(host, batch, permit, visit.prepared, visit.notes))
    return _result(visit, host.clock.now(), _disrupt(visit, permit, command))


def _disrupt(visit: Visit, permit: gate.Permit, command: Command) -> Reply:
    visit.batches[0].progress.is_unrecorded = True
    return _checked(visit, visit.host.disrupt(permit, command))


def _checked(visit: Visit, reply: Reply) -> Reply:
    host, batch = visit.host, visit.batches[0]
    is_outdated = (
        reply.status == UNHEALTHY and batch.cluster.facts_of(host.name).files.get(batch.step.service) != "same"
    )
    next_step = "[[rollout]], because its files are out of date. Then [[again]]." if is_outdated else ""
    if reply.status == UNHEALTHY:
        next_step = advise_after_failed_start(batch.cluster, host.name, batch.step.service) or next_step
    _require_success(host, batch.step.service, reply, visit.notes, next_step)
    return reply


def _require_success(host: Host, service: str, reply: Reply, notes: Notes, next_step: str = "") -> None:
    if reply.status != 0:
        messages = notes.take_logged(host.name, service, reply.lines)
        raise RolloutError(
            f"{host.name}: " + ("\n".join(messages) or f"exit status {reply.status}"), next_step=next_step
        )


def _result(visit: Visit, began: float, reply: Reply) -> Result:
    host, step, now = visit.host.name, visit.batches[0].step, visit.host.clock.now()
    probe = parse_probe_result(step.service, reply.lines, now)
    if probe is None:
        raise RolloutError("\n".join([f"{host} printed no report on {step.service}:", *reply.lines[-20:]]))
    # Clearing `stopped_by` describes a service that `mesosc stop` has just stopped as "stopped", not "out of service".
    state = replace(probe, stopped_by="").describe(step.service if visit.job.is_for_whole_hosts else host)
    return Result(Done(now, step.hosts[0], probe, began=began), [f"{state} after {now - began:.1f} s"])
