"""The report at the end of a restore. After a success, it begins like this:

    Restored ensemble main to 2026-05-01T03:00:00Z in 42 s.

The changes, the health of the ensemble and the clients to restart follow. After a failure, it says whether the previous data was
put back (undo.py). `restore.is_undoing` means that an earlier run has begun that undo, and `undo.is_decided` that this run or an
earlier one has.

`[[again]]` and `[[rollout]]` are placeholders for this command and for a rollout (base/advice.py). Running the command again
resumes the restore, whereas `restore.again_flag` begins it anew.
"""

from collections.abc import Iterable, Mapping, Sequence

from ..base.advice import flag
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..decisions.bundles import describe_done
from ..stages.accounts import elapsed_seconds, failure_lines, replaced_lines
from ..stages.operation import Account
from ..stages.release import Release
from ..steps import software_actions
from ..work import review
from ..work.notes import Notes
from ..work.progress import Progress
from . import start_failures, undo, unloadable
from .journal import Journal
from .restore import Restore
from .restore_actions import SUMMARIZED, is_abandoned
from .start_failures import DATA, HEAP

OTHER_COPIES = "list the other copies of the data: mesosc restore"


def describe_review(restore: Restore) -> Account:
    if restore.is_undoing:
        return Account([])
    if restore.servers_before("finished"):
        return Account([f"Would restore ensemble {restore.plan.ensemble} to {restore.plan.time}."])
    # No real run follows, so the review repeats the reminders. The run that restored the data may have been killed before it
    # printed them.
    return Account([_already_restored(restore), *_next_steps(restore)])


def describe(
    cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, release: Release, restore: Restore
) -> Account:
    """An `Account` has the lines of the summary, and then the advice that is printed as "Next: …".

    `repeated` marks the lines about bundles (node-level files, such as a firewall), which the progress output has already shown.
    """
    repeated = describe_done(progress.finished_bundles())
    if progress.failures:
        account = _failure(cluster, progress, journal, notes, restore)
        title = f"The restore has failed after {elapsed_seconds(progress, release)} s."
        return account._replace(
            lines=[title, *failure_lines(cluster, progress, notes), *account.lines], repeated=repeated
        )
    return Account(_outcome(cluster, progress, journal, notes, release, restore), repeated=repeated)


def _failure(cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, restore: Restore) -> Account:
    if undo.is_decided(journal, restore):
        return _undone(cluster, journal, restore)
    # If a server couldn't load this archive, the advice names the next best one.
    alternative = unloadable.advice(journal.candidates, restore.plan.time)
    retry = Account([], alternative) if alternative else Account([_advice(progress, journal, restore)])
    advice = _not_undone(journal, restore) or retry
    return advice._replace(
        lines=[
            *start_failures.describe(journal.failed_starts.values()),
            *_changes(progress, journal, notes),
            *advice.lines,
        ]
    )


def _undone(cluster: Cluster, journal: Journal, restore: Restore) -> Account:
    hosts = list(undo.reverted(journal, restore))
    # If the servers failed to start in this run, its failures already show why. A later run has only what the hosts recorded.
    lines = [f"{host}: {line}" for host, own in sorted(journal.causes.items()) for line in own if restore.is_undoing]
    lines += start_failures.describe(journal.failed_starts.values())
    if hosts:
        lines.append(f"No restored server accepted a write. The previous data and files are back on {listed(hosts)}.")
        lines.append(_health(cluster, journal, restore))
    if remaining := undo.remaining(journal, restore):
        return Account(lines, f"correct the problem on {listed(remaining)}. To finish the undo there, [[again]].")
    return _with_advice(journal, restore, lines, "before you restore this archive again.")


def _not_undone(journal: Journal, restore: Restore) -> Account | None:
    """Explains why the restore wasn't undone.

    None unless the undo's first step has examined the servers for accepted writes, and its result has prevented the undo.
    """
    reason = undo.blocker(journal, restore)
    if reason is None or not journal.finished("examine"):
        return None
    lines = [
        f"The previous data was not put back, because {reason}. The ensemble may be unavailable.",
        *(
            []
            if journal.has_cause(DATA) or journal.has_cause(HEAP)
            else ["If the cause was temporary, [[again]] to resume."]
        ),
    ]
    return _with_advice(journal, restore, lines, f"and begin anew with {flag('restore_again', restore.epoch)}")


def _health(cluster: Cluster, journal: Journal, restore: Restore) -> str:
    """The health after an undo. A "new" host had no server before the restore."""
    probe_results = {
        host: each for (host, _), each in sorted(journal.health_after_undo.items()) if each.status != "new"
    }
    healthy = [host for host, each in probe_results.items() if each.is_serving]
    leaders = [host for host, each in probe_results.items() if each.is_leader]
    if leaders[1:]:
        return f"Ensemble {restore.plan.ensemble} has several leaders ({listed(leaders)})."
    if healthy:
        others = [each.describe(host) for host, each in probe_results.items() if not each.is_serving]
        return "; ".join([f"Ensemble {restore.plan.ensemble} is healthy again on {listed(healthy)}", *others]) + "."
    if undo.was_down(cluster, restore):
        return f"Ensemble {restore.plan.ensemble} wasn't healthy before the restore either."
    return f"No server of {restore.plan.ensemble} is known to be healthy. Check them with `mesosc status`."


def _with_advice(journal: Journal, restore: Restore, lines: list[str], then: str) -> Account:
    if journal.has_cause(HEAP):
        return Account([*lines, "This backup needs more memory."], f"raise `jvm {{ heap }}` in the cluster file {then}")
    if journal.has_cause(DATA):
        alternative = unloadable.advice(journal.candidates, restore.plan.time) or OTHER_COPIES
        return Account([*lines, "ZooKeeper can't load this archive, so don't restore it again."], alternative)
    doubt = f"If the errors concern the data, {OTHER_COPIES}"
    return Account([*lines, doubt], f"correct the setting or the host in the errors {then}")


def _outcome(
    cluster: Cluster, progress: Progress, journal: Journal, notes: Notes, release: Release, restore: Restore
) -> list[str]:
    services = restore.plan.services
    title = (
        f"Restored ensemble {restore.plan.ensemble} to {restore.plan.time} in {elapsed_seconds(progress, release)} s."
    )
    title = title if restore.servers_before("finished") else _already_restored(restore)
    before = {key: each for key, each in cluster.probe_results.items() if services.get(key[0]) == key[1]}
    after = {(host, services[host]): each for host, each in journal.final_probe_results.items()}
    return [
        title,
        *_changes(progress, journal, notes),
        *review.health_lines(cluster, (), {**before, **after}),
        *_next_steps(restore),
    ]


def _already_restored(restore: Restore) -> str:
    return (
        f"The backup from {restore.plan.time} was already restored, so the data of {restore.plan.ensemble} is left as it is. "
        f"To restore it once more, and lose the writes since, add {restore.again_flag}"
    )


def _changes(progress: Progress, journal: Journal, notes: Notes) -> list[str]:
    retired = journal.finished("retire")
    lines = [f"Removed the former servers on {listed(retired)}. Their data is still there."] if retired else []
    lines += _by_line(journal.finished(action) for action in SUMMARIZED)
    if moved := [f"  {line}" for line in _by_line([dict(sorted(journal.moved_aside.items()))])]:
        lines += ["The previous data was moved aside. Remove it when you no longer need it:", *moved]
    return [
        *software_actions.describe_done(notes),
        *lines,
        *replaced_lines(progress, notes),
        *describe_done(progress.finished_bundles()),
    ]


def _by_line(outputs: Iterable[Mapping[str, Sequence[str]]]) -> list[str]:
    """Prefixes each line with its hosts. Hosts with the same line are listed together."""
    hosts = by_key((line, host) for output in outputs for host, own in output.items() for line in own)
    return [f"{listed(each)}: {line}" for line, each in hosts.items()]


def _advice(progress: Progress, journal: Journal, restore: Restore) -> str:
    if is_abandoned(progress, journal, restore):
        return "No server was stopped, and no data was changed. Correct the problem, and run the same command again."
    advice = (
        "Correct the problem, and run the same command again to resume. Until then, the ensemble may be unavailable."
    )
    if journal.finished("swap"):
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
