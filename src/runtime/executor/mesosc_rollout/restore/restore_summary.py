"""The report at the end of a restore. After a success, it begins like this:

    Restored ensemble main to 2026-05-01T03:00:00Z in 42 s.

The changes, the health of the ensemble and the clients to restart follow. After a failure, it says whether the previous data was
put back (undo.py). `restore.is_undoing` means that an earlier run has begun that undo, and `undo.is_decided` that this run or an
earlier one has.

`[[again]]` and `[[rollout]]` are placeholders for this command and for a rollout (base/advice.py). Running the command again
resumes the restore, whereas `restore.again_flag` begins it anew.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from ..base.advice import flag
from ..base.wording import by_key, listed
from ..decisions.bundles import describe_done
from ..run import review
from ..run.run import Run
from ..stages.summary import Summary, elapsed_seconds, failure_lines, replaced_lines
from ..steps import software_tasks
from . import start_failures, undo, unloadable
from .restore_steps import Restore, restores
from .restore_tasks import SUMMARIZED, final_probe_results, finished, is_abandoned, moved_aside
from .start_failures import DATA, HEAP, has_cause

OTHER_COPIES = "list the other copies of the data: mesosc restore"


def describe(run: Run) -> Summary:
    """A `Summary` has the lines of the summary, and then the advice that is printed as "Next: …".

    `repeated` marks the lines about bundles (node-level files, such as a firewall), which the progress output has already shown.
    """
    restore = restores(run).require()
    repeated = describe_done(run.finished_bundles())
    if run.has_failed:
        account = _failure(run, restore)
        title = f"The restore has failed after {elapsed_seconds(run)} s."
        return account._replace(lines=[title, *failure_lines(run), *account.lines], repeated=repeated)
    return Summary(_outcome(run, restore), repeated=repeated)


def _failure(run: Run, restore: Restore) -> Summary:
    if undo.is_decided(run, restore):
        return _undone(run, restore)
    # If a server couldn't load this archive, the advice names the next best one.
    alternative = unloadable.advice(run, restore.plan.time)
    retry = Summary([], alternative) if alternative else Summary([_advice(run, restore)])
    advice = _not_undone(run, restore) or retry
    return advice._replace(lines=[*start_failures.describe(run), *_changes(run), *advice.lines])


def _undone(run: Run, restore: Restore) -> Summary:
    hosts = list(undo.reverted(run, restore))
    # If the servers failed to start in this run, its failures already show why. A later run has only what the hosts recorded.
    lines = [f"{host}: {line}" for host, own in undo.causes(run).all().items() for line in own if restore.is_undoing]
    lines += start_failures.describe(run)
    if hosts:
        lines.append(f"No restored server accepted a write. The previous data and files are back on {listed(hosts)}.")
        lines.append(_health(run, restore))
    if remaining := undo.remaining(run, restore):
        return Summary(lines, f"correct the problem on {listed(remaining)}. To finish the undo there, [[again]].")
    return _with_advice(run, restore, lines, "before you restore this archive again.")


def _not_undone(run: Run, restore: Restore) -> Summary | None:
    """Explains why the restore wasn't undone.

    None unless the undo's first step has examined the servers for accepted writes, and its result has prevented the undo.
    """
    reason = undo.blocker(run, restore)
    if reason is None or not finished(run, "examine").names():
        return None
    lines = [
        f"The previous data was not put back, because {reason}. The ensemble may be unavailable.",
        *([] if has_cause(run, DATA) or has_cause(run, HEAP) else ["If the cause was temporary, [[again]] to resume."]),
    ]
    return _with_advice(run, restore, lines, f"and begin anew with {flag('restore_again', restore.epoch)}")


def _health(run: Run, restore: Restore) -> str:
    """The health after an undo. The probes are keyed by "HOST SERVICE", and a "new" host had no server before the restore."""
    probe_results = {
        key.partition(" ")[0]: each for key, each in undo.health(run).all().items() if each.status != "new"
    }
    healthy = [host for host, each in probe_results.items() if each.is_serving]
    leaders = [host for host, each in probe_results.items() if each.is_leader]
    if leaders[1:]:
        return f"Ensemble {restore.plan.ensemble} has several leaders ({listed(leaders)})."
    if healthy:
        others = [each.describe(host) for host, each in probe_results.items() if not each.is_serving]
        return "; ".join([f"Ensemble {restore.plan.ensemble} is healthy again on {listed(healthy)}", *others]) + "."
    if undo.was_down(run, restore):
        return f"Ensemble {restore.plan.ensemble} wasn't healthy before the restore either."
    return f"No server of {restore.plan.ensemble} is known to be healthy. Check them with `mesosc status`."


def _with_advice(run: Run, restore: Restore, lines: list[str], then: str) -> Summary:
    if has_cause(run, HEAP):
        return Summary([*lines, "This backup needs more memory."], f"raise `jvm {{ heap }}` in the cluster file {then}")
    if has_cause(run, DATA):
        alternative = unloadable.advice(run, restore.plan.time) or OTHER_COPIES
        return Summary([*lines, "ZooKeeper can't load this archive, so don't restore it again."], alternative)
    doubt = f"If the errors concern the data, {OTHER_COPIES}"
    return Summary([*lines, doubt], f"correct the setting or the host in the errors {then}")


def _outcome(run: Run, restore: Restore) -> list[str]:
    plan = restore.plan
    # Only a dry run gets here during an undo, because restore_tasks.py fails a real run that finishes one.
    if restore.is_undoing:
        return []
    was_already_restored = not restore.servers_before("finished")
    if was_already_restored:
        title = (
            f"The backup from {plan.time} was already restored, so the data of {plan.ensemble} is left as it is. "
            f"To restore it once more, and lose the writes since, add {restore.again_flag}"
        )
    elif run.scope.is_review:
        title = f"Would restore ensemble {plan.ensemble} to {plan.time}."
    else:
        title = f"Restored ensemble {plan.ensemble} to {plan.time} in {elapsed_seconds(run)} s."
    if run.scope.is_review:
        # If nothing is left to do, no real run follows the dry run, so the dry run repeats the reminders. The run that
        # restored the data may have been killed before it printed them.
        reminders = _next_steps(restore) if was_already_restored else []
        return [title, *reminders]
    probe_results = {(host, plan.services[host]): each for host, each in final_probe_results(run).all().items()}
    before = {key: each for key, each in run.cluster.probe_results.items() if plan.services.get(key[0]) == key[1]}
    return [title, *_changes(run), *review.health_lines(run, {**before, **probe_results}), *_next_steps(restore)]


def _changes(run: Run) -> list[str]:
    retired = finished(run, "retire").names()
    lines = [f"Removed the former servers on {listed(retired)}. Their data is still there."] if retired else []
    lines += _by_line(finished(run, action).all() for action in SUMMARIZED)
    if moved := [f"  {line}" for line in _by_line([moved_aside(run).all()])]:
        lines += ["The previous data was moved aside. Remove it when you no longer need it:", *moved]
    return [*software_tasks.describe_done(run), *lines, *replaced_lines(run), *describe_done(run.finished_bundles())]


def _by_line(outputs: Iterable[Mapping[str, Sequence[str]]]) -> list[str]:
    """Prefixes each line with its hosts. Hosts with the same line are listed together."""
    hosts = by_key((line, host) for output in outputs for host, own in output.items() for line in own)
    return [f"{listed(each)}: {line}" for line, each in hosts.items()]


def _advice(run: Run, restore: Restore) -> str:
    if is_abandoned(run, restore):
        return "No server was stopped, and no data was changed. Correct the problem, and run the same command again."
    advice = (
        "Correct the problem, and run the same command again to resume. Until then, the ensemble may be unavailable."
    )
    if finished(run, "swap").names():
        advice += f" If you change the cluster file or the installed version, begin anew with {restore.again_flag}"
    return advice


def _next_steps(restore: Restore) -> list[str]:
    plan, lines = restore.plan, []
    if restore.left_out:
        lines.append(
            f"Not restored: {listed(restore.left_out)}. When such a host is back, [[rollout]], "
            "which resyncs it from the others."
        )
    if not restore.servers_before("finished"):
        return [*lines, "If you haven't restarted the clients since that restore, restart them now."]
    if plan.clients:
        services = ",".join(dict.fromkeys(client["service"] for client in plan.clients))
        lines.append(f"Now restart the clients: [[rollout]] with {flag('restart', services)}")
    return [*lines, *(f"Client {each}." for each in plan.declared_clients), plan.other_clients]
