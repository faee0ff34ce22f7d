"""A maintenance: `mesosc restart`, `stop` or `start`. It takes its steps in turns of one host or one batch, and checks the health
after each turn.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.probe_result import ProbeResult
from ..hosts.connection import Label
from ..hosts.events import Action
from ..hosts.host import Host
from ..hosts.hosts import Hosts
from ..stages.operation import Account
from ..stages.release import Release
from ..steps import turn
from ..steps.batch import Batch, Preparation
from ..steps.health_check import check_health
from ..work import schedule
from ..work.notes import Notes
from ..work.progress import Progress
from ..work.request import Request
from ..work.survey import Survey
from ..work.work import Entry, Work
from . import commands, maintenance_steps, maintenance_summary, turns
from .commands import HostCommand, ServiceCommand, Visit
from .job import Job


def adapt(cluster: Cluster, request: Request, survey: Survey) -> MaintenanceRun:
    return MaintenanceRun(*maintenance_steps.determine_work(cluster, request, survey))


@dataclass(frozen=True)
class MaintenanceRun:
    work: Work
    job: Job
    closed: set[str] = field(default_factory=set)
    """The hosts that have recorded the end of the restart."""
    compares_data = True

    def review(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> Account:
        return Account([] if progress.work.entries else [f"Nothing to {self.job.command}."])

    def perform(self, hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes) -> None:
        """Only a restart records its progress on the hosts. For a stop or a start, the state of the services shows what is left."""
        job, index = self.job, 0
        if job.command == "restart":
            names = sorted({host for step in progress.steps for host in step.hosts})
            hosts.on_each(names, Label("step", 0, progress.step(0)), lambda host: commands.note_begun(host, job, notes))
        check_health(hosts, cluster, progress, notes, index)
        for number, entry in enumerate(progress.work.entries, 1):
            sizes = turns.batch_sizes(cluster, progress, index, entry)
            # The steps end with an empty one, whose number is 0.
            while progress.step(index).number == number:
                if schedule.stops(hosts, progress):
                    return
                indexes = turns.next_turn(cluster, progress, job.restart, index, sizes)
                batches = [
                    Batch(cluster, progress, each, progress.step(each).hosts, progress.step(each).hosts)
                    for each in indexes
                ]
                _Turn(hosts, job, entry, batches, notes).take()
                index = indexes.stop

    def close(self, host: Host, cluster: Cluster, progress: Progress, notes: Notes) -> Sequence[str]:
        """The release has no arguments, because only a deployment updates the list of hosts."""
        if self._ends_restart(progress) and commands.note_closed(host, self.job):
            self.closed.add(host.name)
        return ()

    def describe(self, cluster: Cluster, progress: Progress, notes: Notes, release: Release) -> Account:
        # One host's record is enough, so this is only checked after all hosts have tried `close`.
        if self._ends_restart(progress) and not self.closed:
            problem = "No host could record the end of the restart, so the next one would skip them. [[Again]]."
            progress.failures.add(RolloutError(problem))
        return maintenance_summary.describe(cluster, progress, notes, release, self.job)

    def _ends_restart(self, progress: Progress) -> bool:
        return self.job.command == "restart" and not progress.failures and not progress.is_interrupted


class _Turn:
    """`batches` has the turn's hosts for each of their services."""

    def __init__(self, hosts: Hosts, job: Job, entry: Entry, batches: Sequence[Batch], notes: Notes) -> None:
        self.hosts, self.job, self.entry, self.batches, self.notes = hosts, job, entry, batches, notes
        self.cluster, self.progress = batches[0].cluster, batches[0].progress
        self.names = tuple(dict.fromkeys(host for batch in batches for host in batch.hosts))
        self.label = replace(batches[0].label, turn=())

    def take(self) -> None:
        try:
            self._act()
        finally:
            # After a failure, the summary shows the health of the hosts that have finished.
            _note_probe_results(self.cluster, self.progress, self.batches)
        for batch in [each for each in self.batches if each.step.ends_healthy]:
            check_health(self.hosts, self.cluster, self.progress, self.notes, batch.index + 1)
        if self.job.command == "restart":
            service = self.batches[0].step.service
            self.hosts.on_each(
                self.names, self.label, lambda host: commands.note_done(host, self.job, service, self.notes)
            )

    def _act(self) -> None:
        if self.entry.action in ("run", "reboot"):
            self._maintain_hosts()
        elif self.entry.action == "start":
            # `prepare` would read the masters' clock, so that only later registrations count. But an agent may be running already,
            # and wouldn't register again.
            self._on_services(commands.start_service, self._probe)
        else:
            self._on_services(
                commands.stop_service if self.entry.action == "stop" else commands.restart_service, self._prepare
            )

    def _maintain_hosts(self) -> None:
        """The turn for --run or --reboot: drains the agents, runs the command, and then restarts the services or reboots."""
        job, facts_of = self.job, self.cluster.facts_of
        has_rebooted = job.restart.has_rebooted(facts_of(self.names[0]))
        if not has_rebooted:
            draining = [batch for batch in self.batches if batch.step.drains]
            agents = [host for host in self.names if any(host in batch.hosts for batch in draining)]
            self._on_hosts(commands.retire_agents, "drain the agent on", agents, self._drain)
            # The command is due if no earlier run has begun it on the host (""), or if it didn't succeed there ("running").
            due = [
                host for host in self.names if job.line and job.restart.on_host(facts_of(host)).phase in ("", "running")
            ]
            self._on_hosts(commands.run_command, "run the command on", due, self._probe_all)
        if not job.reboots:
            self._on_services(commands.restart_service, self._probe)
            return
        text = f"wait up to {self.cluster.options.count('reboot_timeout')} s for the reboot of"
        self._on_hosts(commands.reboot_host, text, () if has_rebooted else self.names, self._probe_all)
        self._on_services(commands.await_service, lambda _: Preparation(), "wait for")

    def _on_services(self, command: ServiceCommand, prepare: Callable[[Batch], Preparation], verb: str = "") -> None:
        for batch in self.batches:
            self._on_service(batch, command, prepare, verb or batch.step.kind.verb)

    def _on_service(
        self, batch: Batch, command: ServiceCommand, prepare: Callable[[Batch], Preparation], verb: str
    ) -> None:
        def act(host: Host) -> list[str]:
            result = command(Visit(host, [replace(batch)], self.job, prepared, self.notes))
            self.progress.add(batch.index, host.name, result.done)
            return result.lines

        begun = self._begin(batch.hosts, batch.step.describe(verb, listed(batch.hosts)))
        with begun.failing_if_halted(*batch.hosts):
            prepared = prepare(batch)
        self.hosts.report_each(begun, batch.hosts, batch.label, act)

    def _on_hosts(
        self, command: HostCommand, text: str, names: Sequence[str], prepare: Callable[[], Preparation]
    ) -> None:
        if names:
            begun = self._begin(names, f"{text} {listed(names)}")
            with begun.failing_if_halted(*names):
                prepared = prepare()
            label = replace(self.label, turn=tuple(names))
            self.hosts.report_each(begun, names, label, lambda host: [command(self._visit(host, prepared))])

    def _begin(self, names: Sequence[str], text: str) -> Action:
        return self.hosts.events.begin(self.progress.work.place_of(self.entry), names, text)

    def _visit(self, host: Host, prepared: Preparation) -> Visit:
        return Visit(
            host, [replace(each) for each in self.batches if host.name in each.hosts], self.job, prepared, self.notes
        )

    def _drain(self) -> Preparation:
        """All services of the hosts pass the gate first, so that no task is killed for a host that can't stop."""
        self._probe_all()
        self.hosts.on_each(self.names, self.label, lambda host: commands.pass_gates(self._visit(host, Preparation())))
        drained = [self._prepare(batch).drained for batch in self.batches if batch.step.drains]
        return Preparation(frozenset().union(*drained))

    def _prepare(self, batch: Batch) -> Preparation:
        return self.hosts.in_sequence(batch.label, lambda: turn.prepare(self.hosts, replace(batch), self.notes))

    def _probe(self, batch: Batch) -> Preparation:
        self.hosts.in_sequence(batch.label, lambda: turn.probe_for_gate(self.hosts, replace(batch), self.notes))
        return Preparation()

    def _probe_all(self) -> Preparation:
        for batch in self.batches:
            self._probe(batch)
        return Preparation()


def _note_probe_results(cluster: Cluster, progress: Progress, batches: Sequence[Batch]) -> None:
    """Updates the health that later health checks must see again.

    They require everything that was healthy before, which must not include a stopped service or the former ID of an agent.
    """
    health, retired = dict(cluster.probe_results), set()
    for batch in batches:
        for host, done in progress.done(batch.index).items():
            before, now = health[host, batch.step.service], done.probe_result or ProbeResult("unknown")
            retired.update({before.agent_id} - {now.agent_id})
            health[host, batch.step.service] = now
    cluster.note_probe_results(health)
    if known := cluster.master_state:
        cluster.master_state = replace(
            known, agents={key: each for key, each in known.agents.items() if key not in retired}
        )
