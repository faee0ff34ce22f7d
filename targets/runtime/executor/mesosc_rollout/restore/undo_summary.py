"""The end of the report if no server has started with the restored data."""

from __future__ import annotations

from ..base.advice import flag
from ..base.wording import listed
from ..run.run import Run
from ..stages.summary import Account
from . import start_failures, undo, unloadable
from .restore_survey import Restore
from .restore_tasks import finished
from .start_failures import DATA, HEAP, has_cause

OTHER_COPIES = "list the other copies of the data: mesosc restore"


def undone(run: Run, restore: Restore) -> Account:
    hosts = list(undo.reverted(run, restore))
    lines = [f"{host}: {line}" for host, own in undo.causes(run).all().items() for line in own if restore.is_undoing]
    lines += start_failures.describe(run)
    if hosts:
        lines.append(f"No restored server accepted a write. The previous data and files are back on {listed(hosts)}.")
        lines.append(_health(run, restore))
    if remaining := undo.remaining(run, restore):
        return Account(lines, f"correct the problem on {listed(remaining)}. To finish the undo there, [[again]].")
    return _with_advice(run, restore, lines, "before you restore this archive again.")


def not_undone(run: Run, restore: Restore) -> Account | None:
    """None unless all servers were examined, and that has prevented the undo."""
    reason = undo.obstacle(run, restore)
    if reason is None or not finished(run, "examine").names():
        return None
    lines = [
        f"The previous data was not put back, because {reason}. The ensemble may be unavailable.",
        *([] if has_cause(run, DATA) or has_cause(run, HEAP) else ["If the cause was temporary, [[again]] to resume."]),
    ]
    return _with_advice(run, restore, lines, f"and begin anew with {flag('restore_again', restore.epoch)}")


def _health(run: Run, restore: Restore) -> str:
    reports = {key.partition(" ")[0]: each for key, each in undo.health(run).all().items() if each.status != "new"}
    healthy = [host for host, each in reports.items() if each.is_serving]
    if healthy:
        others = [each.describe(host) for host, each in reports.items() if not each.is_serving]
        return "; ".join([f"Ensemble {restore.plan.ensemble} is healthy again on {listed(healthy)}", *others]) + "."
    if undo.was_down(run, restore):
        return f"Ensemble {restore.plan.ensemble} wasn't healthy before the restore either."
    return f"No server of {restore.plan.ensemble} is known to be healthy. Check them with `mesosc status`."


def _with_advice(run: Run, restore: Restore, lines: list[str], then: str) -> Account:
    if has_cause(run, HEAP):
        return Account([*lines, "This backup needs more memory."], f"raise `jvm {{ heap }}` in the cluster file {then}")
    if has_cause(run, DATA):
        alternative = unloadable.advice(run, restore.plan.time) or OTHER_COPIES
        return Account([*lines, "ZooKeeper can't load this archive, so don't restore it again."], alternative)
    doubt = f"If the errors concern the data, {OTHER_COPIES}"
    return Account([*lines, doubt], f"correct the setting or the host in the errors {then}")
