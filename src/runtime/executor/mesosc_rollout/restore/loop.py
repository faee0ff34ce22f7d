"""A restore: `mesosc restore`, or restore.yml."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial

from ..cluster.cluster import Cluster
from ..hosts.connection import Label
from ..hosts.failures import Halted
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..inputs.scripts import Read
from ..stages.operation import Account
from ..stages.release import Release
from ..steps import bundle_actions, readiness, software_actions
from ..work import schedule
from ..work.notes import Notes
from ..work.progress import Progress
from ..work.request import Request
from ..work.survey import Survey
from ..work.work import Work
from . import restore_actions, restore_steps, restore_summary, undo
from .journal import Journal
from .restore import Restore
from .restore_plan import read_restore_plan


def adapt(read: Read, cluster: Cluster, request: Request, survey: Survey) -> Restoration:
    plan = read_restore_plan(read, cluster.compiled.directory)
    return Restoration(*restore_steps.determine_work(plan, cluster, request, survey))


@dataclass(frozen=True)
class Restoration:
    work: Work
    restore: Restore
    journal: Journal = field(default_factory=Journal)
    compares_data = False
    """The servers have just loaded the same backup."""

    def review(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> Account:
        readiness.require_compatible(hosts, cluster, progress.work)
        return restore_summary.describe_review(self.restore)

    def perform(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> None:
        """The steps decide for themselves which failure ends them, because the other servers may have a quorum without one."""
        restore, journal = self.restore, self.journal
        # An interruption would make the restore fail, so only its own steps consider one.
        update_bundles = partial(bundle_actions.update_bundles, hosts, cluster, progress, notes, can_stop=False)
        # The undo follows any failure, and decides from the failures and from the hosts' records whether it has work.
        with suppress(Halted):
            tarballs = software_actions.fetch_tarballs(hosts, cluster, progress)
            readiness.prepare_hosts(hosts, cluster, progress.work)
            software_actions.add_software(hosts, cluster, progress, notes, tarballs)
            update_bundles(is_early=True)

        # The undo is shown under the number of the last step that began. A run that only finishes an earlier undo lists it as a step.
        last = next(iter(progress.work.entries_for("undo")), None)
        for entry in progress.work.entries:
            names = [] if entry.index is None else restore_actions.hosts(progress.failures, restore, entry.index)
            if entry.index is None or not names:
                continue
            if restore_actions.can_stop(self.journal, restore) and schedule.stops(hosts, progress):
                return
            begun = hosts.events.begin(progress.work.place_of(entry), names, entry.text)
            act = partial(self._act, cluster, progress, notes, entry.index)
            hosts.report_each(begun, names, Label("restore", entry.index), act, despite_failure=True)
            last = entry

        undo.undo(hosts, cluster, progress, journal, notes, restore, progress.work.place_of(last))
        if not progress.failures:
            update_bundles(is_early=False)

    def _act(self, cluster: Cluster, progress: Progress, notes: Notes, index: int, host: Host) -> Sequence[str] | None:
        return restore_actions.act(host, cluster, progress, self.journal, notes, self.restore, index)

    def close(self, host: Host, cluster: Cluster, progress: Progress, notes: Notes) -> Sequence[str]:
        return restore_actions.close(host, cluster, progress, self.journal, notes, self.restore)

    def describe(self, cluster: Cluster, progress: Progress, notes: Notes, release: Release) -> Account:
        return restore_summary.describe(cluster, progress, self.journal, notes, release, self.restore)
