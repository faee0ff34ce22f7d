"""The lines that the accounts of several operations have in common."""

from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..hosts.failures import ROLLBACK
from ..work.notes import Notes
from ..work.preflight import Preflight
from ..work.progress import Progress
from .release import Release


def failure_lines(cluster: Cluster, progress: Progress, notes: Notes) -> list[str]:
    lines = progress.failures.lines()
    if notes.is_unready:
        lines += Preflight(cluster, progress.work).refusal()
    logged = notes.logged_errors
    if progress.failures and logged and logged["lines"]:
        lines.append(f"The first errors of {logged['service']} on {logged['host']} since its restart:")
        lines += [f"  {line}" for line in logged["lines"]]
    return lines


def elapsed_seconds(progress: Progress, release: Release) -> int:
    return round(release.time - progress.began)


def replaced_lines(progress: Progress, notes: Notes) -> list[str]:
    """Lists the foreign files that the run has replaced. A host that was rolled back has those files again."""
    restored = {(host, progress.step(ROLLBACK).service) for host in progress.done(ROLLBACK)}
    hosts = by_key((paths, key[0]) for key, paths in sorted(notes.replaced.items()) if key not in restored)
    return [
        f"Replaced on {listed(each)}, and archived there in /var/lib/mesosc/replaced: {', '.join(paths)}"
        for paths, each in hosts.items()
    ]
