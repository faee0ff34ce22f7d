"""A rollout: `mesosc apply`, or rollout.yml."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from ..cluster.cluster import Cluster
from ..hosts.failures import ROLLBACK, Halted
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..stages.operation import Account
from ..stages.release import Release
from ..steps import boot, bundle_actions, readiness, recovery, software_actions
from ..steps.batch import Batch
from ..steps.health_check import check_health
from ..steps.turn import take_turn
from ..work import schedule
from ..work.notes import Notes
from ..work.progress import Progress
from ..work.request import Request
from ..work.survey import Survey
from ..work.work import Work
from . import host_records, rollout_steps, rollout_summary


def adapt(cluster: Cluster, request: Request, survey: Survey) -> Rollout:
    return Rollout(rollout_steps.determine_work(cluster, request, survey))


@dataclass(frozen=True)
class Rollout:
    work: Work
    compares_data = True

    def review(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> Account:
        if not progress.is_interrupted:
            readiness.require_compatible(hosts, cluster, progress.work)
        # No real run follows a review without entries, so the review runs the final health check itself.
        if not progress.work.entries:
            check_health(hosts, cluster, progress, notes, len(progress.steps))
        return rollout_summary.describe_review(cluster, progress.work)

    def perform(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> None:
        tarballs = software_actions.fetch_tarballs(hosts, cluster, progress)
        readiness.prepare_hosts(hosts, cluster, progress.work)
        software_actions.add_software(hosts, cluster, progress, notes, tarballs)
        bundle_actions.update_bundles(hosts, cluster, progress, notes, is_early=True)
        boot.enable_services(hosts, progress.work, notes)

        check_health(hosts, cluster, progress, notes, 0)
        try:
            for index in range(len(progress.steps)):
                _take_step(hosts, cluster, progress, notes, index)
                # The health check also runs after an interruption, because it determines whether the step must be rolled back.
                check_health(hosts, cluster, progress, notes, index + 1)
                if progress.is_interrupted:
                    break
        except Halted:
            # If the rollback fails on one host, the hosts before it still get their health check.
            with suppress(Halted):
                _take_step(hosts, cluster, progress, notes, ROLLBACK)
            recovery.check_rollback(hosts, cluster, progress, notes)
            raise

        bundle_actions.update_bundles(hosts, cluster, progress, notes, is_early=False)

    def close(self, host: Host, cluster: Cluster, progress: Progress, notes: Notes) -> Sequence[str]:
        return host_records.close(host, cluster, progress, notes)

    def describe(self, cluster: Cluster, progress: Progress, notes: Notes, release: Release) -> Account:
        return rollout_summary.describe(cluster, progress, notes, release)


def _take_step(hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes, index: int) -> None:
    order = progress.selection.among(schedule.hosts_for(cluster, progress, index))
    for batch_hosts in schedule.batches(cluster, progress, index, order):
        if schedule.can_stop_before(progress, index) and schedule.stops(hosts, progress):
            return
        take_turn(hosts, Batch(cluster, progress, index, order, batch_hosts), notes)
