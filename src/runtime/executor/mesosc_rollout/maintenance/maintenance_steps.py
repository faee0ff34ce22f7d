"""Determines the steps of `mesosc restart`, `stop` and `start`, and the consents that they require.

For a healthy ensemble of z1, z2 and z3, `determine_work` returns these steps, and a line for each in the
review, which is the list that the operator approves:

    restart       "cycle" on z1, z2 and z3   "zookeeper: restart z1, z2 and z3; one at a time, leader last"
    stop z3       "halt" on z3               "zookeeper: stop z3"
    stop z2 z3    "halt" on z2 and z3        "zookeeper: stop z2 and z3", which requires consent to downtime

`[[again]]` and the like are placeholders for commands (base/advice.py).
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from ..base.advice import start_command, suggested_flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster import reachability
from ..cluster.cluster import Cluster
from ..decisions import damaged_logs
from ..facts.probe_result import NOT_RUNNING
from ..inputs.history_entry import MAINTENANCE
from ..inputs.kinds import Action
from ..inputs.plan import EMPTY_STEP, Group, Step
from ..inputs.types_generated import Consent, Maintenance
from ..stages.decide import work_of
from ..steps.forecast import first_refusal
from ..work import diverged, master_connections, review, stopped
from ..work.preflight import Preflight
from ..work.progress import Progress
from ..work.request import Request, Selection
from ..work.survey import Survey
from ..work.work import Entry, Work
from . import stalled_logs
from .job import USE_REBOOT, Job, may_reboot
from .restart import Restart, find_restart

DEPLOY_FIRST = "[[rollout]], or use the cluster file that is deployed."
EMPTY_LAST_STEP = EMPTY_STEP
"""Without it, the last hosts would get a rollout's final health check, which requires every service to be healthy."""


def determine_work(cluster: Cluster, request: Request, survey: Survey) -> tuple[Work, Job]:
    asked = request.maintenance
    if asked is None:
        raise TypeError("The request is not for a maintenance.")
    restart = find_restart(cluster, asked, int(survey.time))
    found = _MaintenancePlanner(cluster, survey.selection, asked, restart)
    found.plan()
    work = work_of(cluster, request, survey, [*found.steps, EMPTY_LAST_STEP], found.warnings, ())
    work = review.with_entries(cluster, work, found.entries)
    drop_unrelated_findings(cluster, work.steps, survey.selection.nodes)
    refusal = Preflight(cluster, work).refusal() or (
        _forecast(cluster, work, restart, survey.time) if request.is_review else []
    )
    job = Job(asked["command"], asked["run"], asked["reboots"], asked["reason"], restart, found.parts)
    return replace(work, refusal=tuple(refusal)), job


def drop_unrelated_findings(cluster: Cluster, steps: Sequence[Step], hosts: Sequence[str]) -> None:
    """Drops the preflight findings of hosts that start no service, or start one with files that differ from the cluster file.

    Preflight tests the requirements of the cluster file, which don't apply to those hosts.
    """
    starting = {host for step in steps if step.kind.starts for host in step.hosts}
    for host in hosts:
        results, facts = cluster.preflight.get(host), cluster.facts_of(host)
        if results and (host not in starting or not {"new", "changed"}.isdisjoint(facts.files.values())):
            cluster.preflight[host] = replace(results, findings=())


def _forecast(cluster: Cluster, work: Work, restart: Restart, now: float) -> list[str]:
    """The gate's refusal of the first step, for a review.

    Skipped if a host has rebooted in an earlier run: that host goes first, and is only verified, without passing the gate.
    """
    first = {index: step for index, step in enumerate(work.steps) if step.number == 1}
    if any(restart.has_rebooted(cluster.facts_of(host)) for host in cluster.plan.nodes):
        return []
    return list(
        filter(None, (first_refusal(cluster, Progress(work), index, step.hosts, now) for index, step in first.items()))
    )[:1]


class _MaintenancePlanner:
    """Plans a maintenance.

    Each entry of the review has a step for each group that it disrupts, and `Step.number` is the entry's number.
    """

    def __init__(self, cluster: Cluster, selection: Selection, asked: Maintenance, restart: Restart) -> None:
        self.cluster, self.selection, self.asked, self.restart = cluster, selection, asked, restart
        self.facts = cluster.facts
        self.parts: dict[tuple[str, str], str] = {}
        """See `Job.parts`."""
        self.groups = [each for each in cluster.plan.groups if each.name in self.asked["groups"]]
        self.nodes = set(self.asked["nodes"])
        self.steps: list[Step] = []
        self.entries: list[Entry] = []
        self.warnings: list[str] = []
        self.serving = {each.name: set(cluster.serving(each.service, each.members)) for each in cluster.plan.groups}
        """The members that are known to serve after the steps so far."""

    def plan(self) -> None:
        self._require_reachable()
        if self.asked["command"] == "stop":
            for group in reversed(self.groups):
                self._stop(group)
        elif self.asked["command"] == "start":
            for group in self.groups:
                self._start(group)
        else:
            self._restart()

    def _stop(self, group: Group) -> None:
        probe_results = {host: self.cluster.probe_result(host, group.service) for host in self._selected(group)}
        # `stopped_by` is set after `mesosc stop`. A service that is down for another reason needs the step, to stay down.
        hosts = [host for host, each in probe_results.items() if not each.stopped_by or each.status not in NOT_RUNNING]
        if not hosts:
            return
        self._require_deployed(group, hosts)
        self.parts.update(diverged.parts_of(self.cluster, group))
        if old := [host for host in hosts if self._is_from_older_version(host, group)]:
            raise RolloutError(
                f"An older mesosc has deployed {listed(old)}, and its scripts would start {group.service} again. "
                "[[Rollout]] first, which updates them without a restart."
            )
        remaining = self.serving[group.name] = self.serving[group.name].difference(hosts)
        if group.is_masters:
            remaining.difference_update(
                reachability.cut_off(remaining, master_connections.failures(self.cluster.connections))
            )
        text, step, reasons = f"{group.service}: stop {listed(hosts)}", self._step("halt", group, hosts), []
        if self._has_quorum(group):
            step = replace(step, needs_of=tuple(host for host in step.needs_of if host not in hosts))
        else:
            step = replace(step, needs_count=0)
            count = len(remaining.intersection(group.voters))
            rest = f": it has {count} of the {group.majority} healthy voters that it needs" if count else ""
            if group.weights:
                rest = ": the weights of the other healthy voters are no quorum"
            reasons.append(f"{group.service} is unavailable without {listed(hosts)}{rest}")
            halted = [host for host in stopped.members(self.cluster, group) if host not in self.nodes]
            # A stopped voter that starts can replace its data with that of a diverged leader.
            if halted and not diverged.before_steps(self.cluster, group):
                advice = f"Consider running {start_command(group.service, halted)} first."
                self.warnings.append(" ".join([*stopped.describe(self.cluster, group.service, halted), advice]))
        if not self._can_serve(group):
            # With "later", the step doesn't end healthy, so no health check follows it.
            step = replace(step, wait="later")
        # Agents can only be drained while the masters are healthy, and another agent remains for the tasks.
        if group.is_agents and step.ends_healthy:
            step, text = replace(step, drains=True), f"{group.service}: drain and stop {listed(hosts)}"
        elif group.is_agents:
            text, reasons = f"{text}, and end all tasks there", reasons or [f"no master can drain {listed(hosts)}"]
        may_serve = any(probe_results[host].status not in NOT_RUNNING for host in hosts)
        if may_serve:
            self._require_durable(group, step)
        self._add("stop", text, [step], reasons if may_serve else ())

    def _start(self, group: Group) -> None:
        hosts = [
            host for host in self._selected(group) if not self.cluster.probe_result(host, group.service).is_serving
        ]
        if undeployed := [host for host in hosts if not self._is_complete(host, group)]:
            self.warnings.append(f"{group.service} on {listed(undeployed)} awaits a rollout. [[Rollout]] to start it.")
        hosts = [host for host in hosts if host not in undeployed]
        # A voter that is running without a quorum serves once the others have started.
        waiting = [host for host in group.voters if self.cluster.probe_result(host, group.service).status == "starting"]
        self.serving[group.name].update(hosts, waiting if hosts else ())
        step = replace(self._step("resume", group, hosts), needs_count=0, wait="together")
        if hosts and not self._can_serve(group):
            step = replace(step, wait="later")
            self.warnings.append(f"{group.service} can't serve until more of the cluster has started.")
        details = stopped.describe(self.cluster, group.service, hosts)
        losses = diverged.consents_to_start(self.cluster, group, hosts)
        self._add("start", f"{group.service}: start {listed(hosts)}", [step], (), details, losses)

    def _restart(self) -> None:
        is_for_hosts = bool(self.asked["run"]) or self.asked["reboots"]
        selected = {host for group in self.groups for host in self._selected(group)}
        steps, finished = [], []
        for group in self.cluster.plan.groups if is_for_hosts else self.groups:
            service, skipped = (
                group.service,
                [each for each in stopped.members(self.cluster, group) if each in selected],
            )
            self.warnings += stopped.skip_warnings(self.cluster, service, skipped)
            hosts = []
            for host in [host for host in group.members if host in selected and host not in skipped]:
                if self.restart.on_host(self.facts[host], "" if is_for_hosts else service).phase != "done":
                    hosts.append(host)
                else:
                    finished.append(host if is_for_hosts else f"{service} on {host}")
            if hosts:
                self._require_deployed(group, hosts)
                steps.append(replace(self._step("cycle", group, hosts), drains=is_for_hosts and group.is_agents))
        if not steps and not finished:
            raise RolloutError("\n".join(["None of the selected services can be restarted.", *self.warnings]))
        self._require_harmless(steps)
        if may_reboot(self.asked["run"]):
            self._require_no_own_reboot(_hosts_of(steps))
        if is_for_hosts:
            self._maintain_hosts(steps)
        for step in () if is_for_hosts else steps:
            text = f"{step.service}: restart {listed(step.hosts)}{self._order([step])}"
            self._add("restart", text, [step], self._downtimes([step]))
        if self.restart.is_resumed:
            # The ID of a restart is the time at which it began.
            began = _format_time(self.restart.id)
            skips = f", and skips {listed(dict.fromkeys(finished))}" if finished else ""
            self.warnings.append(f"This resumes the restart of {began}{skips}. To start over, add --fresh.")
        elif self.restart.superseded:
            self.warnings.append(
                f"The restart of {_format_time(self.restart.superseded)} is unfinished. "
                "It had different arguments, so this restart doesn't resume it."
            )
        if finished and not steps:
            text = "records: mark the restart as finished"
            self.entries.append(Entry("record", "records", tuple(sorted(selected)), text))

    def _require_no_own_reboot(self, hosts: Sequence[str]) -> None:
        """Refuses a command that has rebooted its host.

        Such a command never returns a result, so each attempt would reboot the same host.
        """
        self.warnings.append(f"If the command reboots the host, {USE_REBOOT}")
        for host in [host for host in hosts if self.restart.has_rebooted(self.facts[host], "running")]:
            raise RolloutError(f"{host} has rebooted while the command ran.", next_step=USE_REBOOT)

    def _maintain_hosts(self, steps: Sequence[Step]) -> None:
        """Plans the maintenance of whole hosts. The hosts that only have agents come last, in batches."""
        command, reboots = self.asked["run"], self.asked["reboots"]
        single = {host for step in steps if not self.cluster.plan.group(step.group).is_batched for host in step.hosts}
        for is_single in (True, False):
            own = [replace(each, hosts=tuple(h for h in each.hosts if (h in single) == is_single)) for each in steps]
            own = [each for each in own if each.hosts]
            hosts = _hosts_of(own)
            actions = ["drain the agent"] if any(each.drains for each in own) else []
            actions += ["run the command"] if command else []
            actions.append("reboot" if reboots else "restart the services")
            details = [f"runs as root: {command}"] if command else []
            rebooted = [host for host in hosts if self.restart.has_rebooted(self.facts[host])]
            details += [f"{host} has rebooted, and is only verified" for host in rebooted]
            text = f"{listed(hosts)}: {', '.join(actions)}{self._order(own)}"
            reasons = [*self._downtimes(own), *self._unknown_services(hosts)]
            self._add("reboot" if reboots else "run", text, own, reasons, details, self._data_losses(hosts))

    def _data_losses(self, hosts: Sequence[str]) -> list[Consent]:
        """The consents for data that a reboot erases.

        Unknown storage only needs a consent if it has the only healthy copy, because the run ends at the first member
        that returns without its data.
        """
        losses = []
        for host in [host for host in hosts if not self.restart.has_rebooted(self.facts[host])]:
            for service, state, description in self.facts[host].volatile_data:
                groups = [each for each in self.cluster.plan.groups if each.service == service]
                group = next((each for each in groups if host in each.members), None)
                effect = "erases" if state == "volatile" else "may erase"
                reason = f"A reboot of {host} {effect} the data of {service} in {description}."
                if state == "volatile" or group is None or self.serving[group.name] <= {host}:
                    losses.append(Consent(kind="data-loss", reason=reason, name=group.role if group else service))
                else:
                    self.warnings.append(reason)
        return losses

    def _step(self, action: Action, group: Group, hosts: Sequence[str]) -> Step:
        """A step that requires a quorum of the other members, or one less than a majority if the group can't spare one.

        Before a host stops, `needs_count` other hosts from `needs_of` must be healthy: 2 for an ensemble of three, and none for
        agents. `settles` gives them time to finish an election.
        """
        halted = stopped.members(self.cluster, group)
        running = [] if group.is_batched else [host for host in group.members if host not in halted]
        peers = group.voters or tuple(running)
        count = max(0, min(group.majority, len(peers) - 1))
        if group.weights and not all(group.quorum.is_met_without([host]) for host in hosts):
            count = min(count, group.majority - 1)
        step = Step(action, service=group.service, group=group.name, hosts=tuple(hosts), settles=True)
        return replace(step, needs_of=peers, needs_count=count)

    def _add(
        self,
        action: str,
        text: str,
        steps: Sequence[Step],
        downtimes: Sequence[str],
        details: Sequence[str] = (),
        losses: Sequence[Consent] = (),
    ) -> None:
        if not (hosts := _hosts_of(steps)):
            return
        subject = "host" if action in ("run", "reboot") else steps[0].service
        spreading = [
            (step.group, each)
            for step in steps
            for each in diverged.consents(self.cluster, self.selection, steps, step)
        ]
        losses = [*losses, *(each for _, each in spreading)]
        consents = (*(Consent(kind="downtime", reason=reason) for reason in downtimes), *losses)
        details = (*details, *filter(None, map(self._interruption, steps)))
        details = (*details, *(line for step in steps for line in stalled_logs.describe(self.cluster, step)))
        details = (*details, *(line for step in steps for line in damaged_logs.describe_unchecked(self.cluster, step)))
        self.entries.append(
            Entry(action, subject, hosts, text, details, consents, diverged_groups=tuple(dict(spreading)))
        )
        self.steps += [replace(step, text=text, number=len(self.entries)) for step in steps]
        self.warnings += [warning for step in steps if step.kind.starts for warning in self._outdated(step)]

    def _interruption(self, step: Step) -> str:
        """The services that the step interrupts, as `mesosc apply` announces them for the same action."""
        group = self.cluster.plan.group(step.group)
        leaders = {host for host in group.members if self.cluster.probe_result(host, step.service).is_leader}
        verb, services = "interrupts", group.interrupts
        if step.needs_count < group.majority:
            services = group.interrupts_by_downtime
        elif leaders and leaders.isdisjoint(step.hosts):
            services = group.interrupts_by_standby
        elif not leaders and services != group.interrupts_by_standby:
            verb = "may interrupt"
        is_disruptive = (step.kind.restarts_in_place or step.kind.takes_out_of_service) and not step.drains
        may_serve = any(self.cluster.probe_result(host, step.service).status not in NOT_RUNNING for host in step.hosts)
        return f"for {step.service}, this {verb} {services}" if services and is_disruptive and may_serve else ""

    def _order(self, steps: Sequence[Step]) -> str:
        if len(_hosts_of(steps)) < 2:
            return ""
        is_batched = all(self.cluster.plan.group(step.group).is_batched for step in steps)
        if is_batched:
            return "; a canary, then batches"
        return "; one at a time, leader last" if len(steps) == 1 else "; one at a time, with the fewest elections"

    def _downtimes(self, steps: Sequence[Step]) -> list[str]:
        reasons = []
        for step in steps:
            group = self.cluster.plan.group(step.group)
            hosts = [host for host in step.hosts if host in step.needs_of]
            if hosts and step.needs_count < group.majority:
                reasons.append(
                    f"{step.service} has too few members to keep serving during the restart of {listed(hosts)}"
                )
            if step.drains and len(self.serving[group.name]) == 1 and self.serving[group.name] <= step.host_set:
                reasons.append(f"no other agent can take the tasks of {listed(self.serving[group.name])}")
        return reasons

    def _unknown_services(self, hosts: Sequence[str]) -> list[str]:
        return [
            f"{host} also runs {service}, which isn't in this cluster file, so the effect on its cluster is unknown"
            for host in hosts
            for service in self.facts[host].owners
            if self.cluster.compiled.record(host, service) is None
        ]

    def _outdated(self, step: Step) -> Iterator[str]:
        service = step.service
        drifted = [host for host in step.hosts if service in self.facts[host].drifted_services]
        changed = [host for host in step.hosts if self.facts[host].files[service] != "same" and host not in drifted]
        if drifted:
            yield f"{service} on {listed(drifted)} has drifted, and starts with those edits. [[Rollout]] to review them."
        if changed:
            yield (
                f"{service} on {listed(changed)} is out of date: it starts with its deployed files, which differ from "
                "the cluster file. [[Rollout]] to update it."
            )

    def _require_reachable(self) -> None:
        plan = self.cluster.plan
        members = {host for group in self.groups for host in group.members} & self.nodes
        missing = [host for host in plan.nodes if host in members and host not in self.facts]
        if hosts := [host for host in missing if not self.cluster.is_down(host)]:
            raise RolloutError(
                f"{listed(hosts)} can't be reached. To continue without it, add {suggested_flag('down', *hosts)}"
            )
        if missing:
            self.warnings.append(f"{listed(missing)} can't be reached, and was skipped.")

    def _require_deployed(self, group: Group, hosts: Sequence[str]) -> None:
        """Refuses a group whose deployed voters differ from the cluster file, because the gate counts the voters in the cluster file."""
        plan, service = self.cluster.plan, group.service
        needed = [host for host in dict.fromkeys([*hosts, *group.voters]) if host in self.facts]
        if undeployed := [host for host in needed if not self._is_complete(host, group)]:
            raise RolloutError(
                f"No rollout has finished deploying {service} on {listed(undeployed)}.", next_step=DEPLOY_FIRST
            )
        deployed = [host for host, name in self.cluster.ownership.own if name == service]
        has_leavers = any(each.planned_record is None for each in self.cluster.members(group, deployed))
        # A step that only starts a member (`joins`) is ignored. If the deployed voters didn't count that member yet, the
        # plan would also have a step that changes them.
        is_changing = any(each.changes_membership and not each.joins for each in plan.steps if each.group == group.name)
        if group.voters and (has_leavers or is_changing):
            raise RolloutError(
                f"The members of {service} in the cluster file aren't the deployed ones, so its quorum is unknown.",
                next_step=DEPLOY_FIRST,
            )

    def _require_durable(self, group: Group, step: Step) -> None:
        """The gate has the same rule, but would only refuse after the services that depend on the ensemble have stopped."""
        if not damaged_logs.takes_ensemble_down(step, group) or self.cluster.options.flag("unsafe"):
            return
        probe_results = {host: self.cluster.probe_result(host, group.service) for host in group.voters}
        if refusal := damaged_logs.describe_refusal(group.service, probe_results):
            raise RolloutError(refusal)

    def _require_harmless(self, steps: Sequence[Step]) -> None:
        groups = [self.cluster.plan.group(step.group) for step in steps if not step.drains]
        problems = dict.fromkeys(problem for group in groups for problem in group.restart_problems)
        if problems and not self.cluster.options.flag("unsafe"):
            raise RolloutError(f"{' '.join(problems)} To continue anyway, add {suggested_flag('unsafe')}")

    def _selected(self, group: Group) -> list[str]:
        return [host for host in group.members if host in self.nodes and host in self.facts]

    def _is_complete(self, host: str, group: Group) -> bool:
        """Whether a rollout has deployed the service, and no later one was interrupted.

        A "paused" service was stopped by a rollout, which has yet to start it with its new files.
        """
        member = self.cluster.member(group, host)
        return (
            group.service in member.facts.probe_results
            and member.pending_record is None
            and member.probe_result.status != "paused"
        )

    def _is_from_older_version(self, host: str, group: Group) -> bool:
        """Whether the service has the scripts of an older mesosc.

        If the service has pending changes, its scripts can't be compared. A missing history then identifies mesosc 0.5 or older.
        """
        facts = self.facts[host]
        # A maintenance writes history under the cluster's name with a suffix. It deploys no scripts, so it doesn't count.
        has_history = any(not each.cluster.endswith(MAINTENANCE) for each in facts.history_entries)
        return group.service in facts.services_with_old_scripts or (
            facts.files[group.service] != "same" and not has_history
        )

    def _has_quorum(self, group: Group) -> bool:
        """Whether enough members are serving.

        A group without voters needs one member, and tasks can move to the agents of any group.
        """
        if group.is_agents:
            return any(self.serving[each.name] for each in self.cluster.plan.groups if each.is_agents)
        serving = self.serving[group.name]
        return group.quorum.is_met_by(serving) if group.voters else not serving.isdisjoint(group.members)

    def _can_serve(self, group: Group) -> bool:
        """Whether the group and its dependencies have quorums.

        Mesos depends on its masters and on ZooKeeper, which may be external.
        """
        masters = self.cluster.plan.masters
        ensembles = self.cluster.plan.ensembles
        has_zookeeper = not ensembles or any(map(self._has_quorum, ensembles))
        has_masters = not masters.members or self._has_quorum(masters)
        return self._has_quorum(group) and (group in ensembles or (has_zookeeper and has_masters))


def _format_time(seconds: int) -> str:
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%d %H:%M} UTC"


def _hosts_of(steps: Sequence[Step]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(host for step in steps for host in step.hosts))
