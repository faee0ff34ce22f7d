"""The lookups that give the plays of rollout.yml and restore.yml their hosts. loop.py calls the same functions."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from .restore import restore_tasks, undo
from .run import schedule
from .run.run import Run, Scope
from .run.task import Call
from .stages import gather, release
from .steps import boot, bundle_tasks, prepare, recovery, software_tasks, step_tasks
from .steps.batch import Batch
from .steps.checkpoint import Checkpoint


def scope_of(variable: Callable[[str], object], is_in_limit: Callable[[str], bool]) -> Scope:
    """Builds the scope from Ansible's own variables."""

    def names(name: str) -> tuple[str, ...]:
        value = variable(name)
        return tuple(map(str, value)) if isinstance(value, (list, tuple)) else ()

    forks, is_dry_run = variable("ansible_forks"), variable("ansible_check_mode") is True
    return Scope(
        hosts=names("ansible_play_hosts_all"),
        batch=names("ansible_play_batch"),
        tags=names("ansible_run_tags"),
        is_in_limit=is_in_limit,
        forks=forks if isinstance(forks, int) else 1,
        is_dry_run=is_dry_run,
        shows_diff=is_dry_run or variable("ansible_diff_mode") is True,
        is_restore=variable("mesosc_playbook") == "restore",
    )


def _calls(calls: Sequence[Call]) -> list[dict[str, str]]:
    return [call._asdict() for call in calls]


LOOKUPS: dict[str, Callable[[Run, int], Sequence[object]]] = {
    "departed_hosts": lambda run, _: gather.add_host_arguments(run),
    "gather_calls": lambda run, _: _calls(gather.gather_calls(run)),
    "prepare_hosts": lambda run, _: prepare.hosts(run),
    "fetching_hosts": lambda run, _: software_tasks.fetching_hosts(run),
    "installing_hosts": lambda run, _: software_tasks.hosts(run),
    "opening_hosts": lambda run, _: bundle_tasks.hosts(run, is_early=True),
    "enabling_hosts": lambda run, _: boot.hosts(run),
    "checkpoint_hosts": lambda run, index: Checkpoint(run, index).hosts(),
    "checkpoint_calls": lambda run, index: _calls(Checkpoint(run, index).calls()),
    "step_hosts": schedule.hosts_for,
    "step_serial": schedule.batch_sizes,
    "step_name": lambda run, index: [step_tasks.step_name(run, index)],
    "step_calls": lambda run, index: _calls(Batch(run, index).calls()),
    "step_title": lambda run, index: [step_tasks.title(run, index)],
    "is_halted": lambda run, index: [run.is_halted(index)],
    "recovery_hosts": lambda run, _: recovery.hosts(run),
    "recovery_calls": lambda run, _: _calls(recovery.calls(run)),
    "restore_hosts": restore_tasks.hosts,
    "undo_hosts": undo.hosts,
    "bundle_hosts": lambda run, _: bundle_tasks.hosts(run),
    "release_calls": lambda run, _: _calls(release.release_calls(run)),
}
