"""The tasks that run on hosts, by name."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Optional

from .base.errors import RolloutError, UnreachableError
from .inputs.types_generated import StartMessageOperation
from .maintenance import actions, maintenance_steps, maintenance_summary
from .mesos import evictions, jobs, registration, skipped
from .restore import restore_steps, restore_summary, restore_tasks, undo
from .rollout import host_records, rollout_steps, rollout_summary
from .run import master_connections, moved_cluster, preflight
from .run.connection import Connection, Label, Phase
from .run.host import Host
from .run.run import Run
from .run.task import Result, Task
from .stages import find_steps, gather, release, summary
from .stages.summary import Summary
from .steps import (
    batch,
    boot,
    bundle_tasks,
    checkpoint,
    drain,
    prepare,
    recovery,
    relocation,
    software_tasks,
    step_tasks,
)

Function = Callable[[Task], Optional[Result]]

SURVEY: dict[str, Function] = {
    "gather": gather.gather,
    "gather_late": partial(gather.gather, has_seen_others=True),
    "read_successor": moved_cluster.read_successor,
    "test_initial_connections": master_connections.test_before_steps,
    "find_registered": skipped.find_registered,
    "list_tasks": jobs.list_tasks,
    "preflight": preflight.check,
    "compare": prepare.compare,
}
PREPARATION: dict[str, Function] = {
    "fetch_tarballs": software_tasks.fetch,
    "prepare": prepare.prepare,
    "add_software": software_tasks.add,
    "enable": boot.enable,
}
IN_STEPS: dict[str, Function] = {
    "record_intent": prepare.record_intent,
    "probe": batch.probe,
    "test_connections": batch.test_connections,
    "read_clock": registration.read_clock,
    "await_registered": registration.await_registered,
    "await_apps": relocation.await_apps,
    "await_relocation": relocation.await_relocation,
    "copy_displaced": evictions.copy_record,
    "drain": drain.drain,
    "install": step_tasks.install,
    "hand_over": step_tasks.hand_over,
    "stop_for_resync": step_tasks.stop_for_resync,
    "act": step_tasks.act,
    "pass_gates": actions.pass_gates,
    "retire_agents": actions.retire_agents,
    "run_command": actions.run_command,
    "reboot_host": actions.reboot_host,
    "await_service": actions.await_service,
    "restart_service": partial(actions.start_with, "restart_service"),
    "stop_service": actions.stop_service,
    "start_service": partial(actions.start_with, "start_service"),
    "note_begun": actions.note_begun,
    "note_done": actions.note_done,
}
BETWEEN_STEPS: dict[str, Function] = {
    "check": checkpoint.check,
    "check_registered": lambda task: registration.await_registered(task, task.step - 1),
    "evaluate": checkpoint.evaluate,
    "check_apps": relocation.check_apps,
    "check_relocation": relocation.check_relocation,
}
BUNDLES: dict[str, Function] = {
    "open_ports": partial(bundle_tasks.update, is_early=True),
    "update_bundles": bundle_tasks.update,
}
AT_THE_END: dict[str, Function] = {
    "preflight_after_refusal": preflight.check,
    "check_rollback": recovery.check,
    "watch_rollback": recovery.watch,
    "note_release": release.note_release,
}
TASKS = {**SURVEY, **PREPARATION, **IN_STEPS, **BETWEEN_STEPS, **BUNDLES, **AT_THE_END}
RESTORE_STEPS: dict[str, Function] = {"restore": restore_tasks.act, "undo": undo.act}
"""`perform` doesn't skip these tasks after a failure. Each of them decides which failures halt it."""


def _operation(
    determine_steps: Callable[[Run], None], close: Callable[[Task], Sequence[str]], describe: Callable[[Run], Summary]
) -> dict[str, Function]:
    return {
        "find_steps": partial(find_steps.find_steps, determine_steps),
        "release": partial(release.release, close),
        "report": partial(summary.report, determine_steps, describe),
    }


OPERATIONS: dict[StartMessageOperation, dict[str, Function]] = {
    "rollout": _operation(rollout_steps.determine_steps, host_records.close, rollout_summary.describe),
    "maintenance": _operation(
        maintenance_steps.determine_steps, maintenance_summary.close, maintenance_summary.describe
    ),
    "restore": {
        **_operation(restore_steps.determine_steps, restore_tasks.close, restore_summary.describe),
        "gather": restore_steps.gather_and_probe,
        "gather_late": partial(restore_steps.gather_and_probe, has_seen_others=True),
        **RESTORE_STEPS,
    },
}
"""What each operation adds to TASKS."""


PHASES: dict[Phase, tuple[str, ...]] = {
    "survey": (*SURVEY, "find_steps", "preflight_after_refusal"),
    "preparation": tuple(PREPARATION),
    "bundles": tuple(BUNDLES),
    "step": tuple(IN_STEPS),
    "check": tuple(BETWEEN_STEPS),
    "recovery": ("check_rollback", "watch_rollback"),
    "restore": ("restore",),
    "undo": ("undo",),
    "release": ("release", "note_release", "report"),
}


def perform(name: str, run: Run, host: str, connection: Connection, index: int) -> Result:
    """Runs a task. If it fails, the run records the failure, and skips the later tasks except those that clean up."""
    can_be_halted = name not in (*AT_THE_END, *RESTORE_STEPS, "release", "report")
    if can_be_halted and (run.is_halted(index) if name in IN_STEPS else run.has_failed):
        return {}
    # A health check belongs to the step before it.
    step = index if name in IN_STEPS else index - 1 if name in BETWEEN_STEPS and index > 0 else None
    phase = next(phase for phase, names in PHASES.items() if name in names)
    turn = run.scope.batch if name in IN_STEPS else ()
    label = Label(phase, index) if step is None else Label(phase, step, run.step(step), turn)
    try:
        function = OPERATIONS[run.scope.operation].get(name) or TASKS[name]
        return function(Task(run, Host(run, host, connection, label), index)) or {}
    except UnreachableError as error:
        run.may_have_changed.put(True)
        failure = RolloutError(
            f"{host} became unreachable ({error}). The state of its services is unknown. When it is back, [[again]]."
        )
    except RolloutError as error:
        failure = error
    except OSError as error:
        failure = RolloutError(f"A file on the controller can't be accessed: {error}")
    run.fail(host, failure, step)
    return {"cause": str(failure).partition("\n")[0]}
