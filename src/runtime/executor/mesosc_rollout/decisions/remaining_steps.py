"""Determines which hosts still have to take which step. plan.json defines the steps and their order.

If the plan restarts z1, z2 and z3, and z1 already has the new settings, `RemainingSteps.steps` returns that step with the `hosts`
z2 and z3. A finished step stays in the list without hosts.

A host's progress comes from its record, the configuration that it reports. Some changes pass through interim configurations,
called phases. A pending record is what an interrupted change was deploying. A resync replaces a member's data with a copy from
the others.
"""

from collections.abc import Sequence
from dataclasses import replace

from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group, Step
from ..inputs.state_file import State
from . import master_logs
from .election import Election
from .empty_start import EmptyStart
from .progress import progress_of
from .replaced_servers import Overlap, with_fallbacks
from .restarts import to_restart, to_resync
from .returning_data import ReturningData
from .unplanned_steps import UnplannedSteps


class RemainingSteps:
    """Compares the plan with the hosts. The methods raise RolloutError if the two don't match."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.plan = cluster, cluster.plan
        self.options, self.ownership = cluster.options, cluster.ownership
        self.facts = {host: each for host, each in cluster.facts.items() if host in cluster.reached}
        self.progress = progress_of(cluster)
        members = {(host, group.service) for group in self.plan.groups for host in group.members}
        self.undeclared_services = [each for each in self.ownership.own if each not in members]
        """The hosts and services that this cluster has deployed, but no longer declares."""

    def steps(self, state: State) -> list[Step]:
        """The steps of the plan, then each group's unplanned steps, and one that removes leftover services.

        Each pass depends on the hosts that the passes before it have assigned, so their order is fixed.
        """
        # 1. The plan's steps get the hosts that haven't taken them. If a new server takes over the ID of one that may still run,
        #    `with_fallbacks` turns the rolling restart into a full one.
        steps = with_fallbacks([self._remaining(step) for step in self.plan.steps], self.cluster, state)
        # 2. Each group adds what the plan couldn't know, and must not start empty beside its data.
        for group in self.plan.groups:
            steps = EmptyStart(self.cluster, group, state).applied_to(self._completed_for(group, steps))
        # 3. The masters' steps protect their replicated log.
        steps = self._with_safe_logs(steps)
        # 4. The steps have their final hosts, so the operator's flags can apply to the first restart of each.
        steps = [self._as_requested(steps, index) for index in range(len(steps))]
        return [*steps, self._leftovers(steps)]

    def _completed_for(self, group: Group, steps: list[Step]) -> list[Step]:
        # A retained server is leaving, but votes until its replacement is complete.
        if group.retained:
            steps = Overlap(self.cluster, group).applied_to(steps, self._remaining)
        steps = self._with_repairs(steps, group)
        self._require_interrupted_hosts(steps, group)
        busy = {host for step in steps if step.service == group.service for host in step.hosts}
        leaving = [host for host, name in self.undeclared_services if name == group.service and host not in busy]
        todo = [host for host in to_restart(self.cluster, group) if host not in busy]
        unplanned = UnplannedSteps(self.cluster, group, self.progress).steps(todo, leaving)
        return ReturningData(self.cluster, group).applied_to([*steps, *unplanned])

    def _with_safe_logs(self, steps: list[Step]) -> list[Step]:
        # A new master copies its log from a quorum, so `counting_leavers` makes its start require the leaving masters too.
        steps = master_logs.counting_leavers(self._with_restored_logs(steps), self.plan.masters)
        # Only the election before a lower quorum of the masters has a `quorum`.
        for index in [index for index, step in enumerate(steps) if step.quorum]:
            steps = Election(self.cluster, steps, index, to_resync(self.cluster, self.plan.masters)).applied()
        return steps

    def _with_restored_logs(self, steps: list[Step]) -> list[Step]:
        """Turns a membership change of stopped masters into one start of all of them, if the operator requests a full restart.

        That request ends the manual restore of their replicated log (`mesosc explain restore-masters`).
        """
        masters = self.plan.masters
        if masters.service not in self.options.names("full_restart"):
            return steps
        hosts = [*masters.members, *(step.source for step in steps if step.group == masters.name)]
        probe_results = {
            host: self.cluster.find_probe_result(host, masters.service) or ProbeResult("new")
            for host in hosts
            if host in self.facts
        }
        return master_logs.restarted_together(steps, masters, probe_results)

    def _remaining(self, step: Step) -> Step:
        """A step of the plan, with the hosts that haven't taken it."""
        if step.kind.done_when in ("backed_up", "later_steps"):
            # `BackupPlanner`, `Overlap` and `Election` determine the hosts of these steps from the other steps.
            return step
        hosts = [self.plan.host(node) for node in step.nodes]
        reached = [host for host in hosts if host in self.facts]
        settled = self.ownership.aliases | self.ownership.removed
        unreachable = [host for host in hosts if host not in self.facts and host not in settled]
        todo = self._to_stop(step, reached) if step.kind.done_when == "removed" else self._to_change(step, reached)
        return replace(step, hosts=tuple(todo), unreachable=tuple(unreachable))

    def _to_stop(self, step: Step, hosts: Sequence[str]) -> list[str]:
        present = [host for host in hosts if step.service in self.facts[host].services_to_remove]
        own = [host for host in present if (host, step.service) not in self.ownership.foreign]
        # A server that moves to another ensemble may have started there already.
        return [host for host in own if self._phase(host, step.service) == 0]

    def _to_change(self, step: Step, hosts: Sequence[str]) -> list[str]:
        """The hosts that haven't reached the step's configuration."""
        service, phase = step.service, self.plan.group(step.group).phases.index(step.phase) + 1
        if self._is_complete(step, hosts, phase):
            return []
        # A host can have the planned settings and still have different files, which the last restart replaces.
        is_last_restart = step.kind.restarts_in_place and step.phase == ""
        outdated = {host for host in hosts if self.facts[host].files.get(service) != "same"}
        return [host for host in hosts if self._phase(host, service) < phase or (is_last_restart and host in outdated)]

    def _is_complete(self, step: Step, hosts: Sequence[str], phase: int) -> bool:
        """Whether the group has moved beyond a step, even if one host hasn't. For a step with the phase 1:

        phases of z1, z2 and z3   complete
        2, 1, 0                   no
        2, 2, 0                   yes: z3 was down, or has been reinstalled
        """

        def all_but_one_are_past_phase(peers: Sequence[str]) -> bool:
            return sum(self._phase(host, step.service) <= phase for host in peers) <= 1

        # A host that was down skips the phases that all other hosts have completed. That doesn't apply to a membership
        # change, which waits for every member. A step with one host has no others to compare.
        if not step.changes_membership and len(hosts) > 1 and all_but_one_are_past_phase(hosts):
            return True
        # Even in a membership change, two or more members can only be past this phase if the step was complete. The one member
        # that seems to be behind has then been reinstalled since.
        peers = self._peers_in_step(self.plan.group(step.group), hosts)
        if len(peers) > 2 and all_but_one_are_past_phase(peers):
            return True
        # The source of a copy only gets its new files after the copy, so its progress shows that the copy is complete.
        return bool(step.source) and self._phase(step.source, step.service) >= phase

    def _peers_in_step(self, group: Group, hosts: Sequence[str]) -> Sequence[str]:
        """The members whose progress shows whether a step has been taken.

        Usually, these are all members. Suppose that z3 and z4 were removed, and the operator reverts that before z1 and z2 have
        restarted. z1 and z2 still list four voters, so they seem to be past every phase. Only z3 and z4, which both have yet to
        join, show that the steps are still due.

        The exception is a ZooKeeper server that was reinstalled after its step. Together with a voter that has yet to join, it
        would make a past phase seem due, and get that phase's files. If that is possible, only the voters that have joined and
        the step's own hosts count.
        """
        joined = {each.host: each.presence for each in self.cluster.members(group, group.voters) if each.has_joined}
        # A reinstalled host is only recognized as "wiped" if it was a member before the plan. One that has joined during the plan
        # looks like a new host again, so a reinstall is possible as soon as any new voter has joined.
        may_be_wiped = "wiped" in joined.values() or not joined.keys() <= set(group.existing_members)
        return list({*joined, *hosts}) if group.is_ensemble and may_be_wiped else group.members

    def _phase(self, host: str, service: str) -> int:
        """How many of the group's configurations the host has completed: 0 before the first, and 1 more for each phase."""
        return self.progress[host, service].phase if (host, service) in self.progress else 0

    def _with_repairs(self, steps: list[Step], group: Group) -> list[Step]:
        """Adds unplanned restarts to the group's first planned restart, if that may depend on them.

        That applies to members that are down or need a resync, and in a full restart to all members.
        """
        pending = [step for step in steps if step.group == group.name and step.hosts]
        first = next(iter(pending), None)
        if first is None or not first.kind.restarts_in_place:
            return steps
        is_full = self._is_full_restart(first, steps)
        if first.phase != "" or first.changes_membership:
            # This step is a phase or a membership change, so a member may only repeat it: it must be in `nodes`, but no longer in
            # `hosts`. Other members may be due for a different configuration, unless only the final one remains. A rolling
            # restart only adds the resyncs, because the others get their final files later.
            requested = to_restart(self.cluster, group) if is_full else to_resync(self.cluster, group)
            only_final_remains = first.phase == "" and len(pending) == 1
            added = [
                host for host in requested if (host in first.nodes or only_final_remains) and host not in first.hosts
            ]
        else:
            busy = {host for step in pending for host in step.hosts}
            idle = [host for host in to_restart(self.cluster, group) if host not in busy]
            resync, serving = to_resync(self.cluster, group), self.cluster.serving(group.service, idle)
            added = [host for host in idle if is_full or host in resync or host not in serving]
        return [replace(step, hosts=(*step.hosts, *added)) if step is first else step for step in steps]

    def _require_interrupted_hosts(self, steps: Sequence[Step], group: Group) -> None:
        """Refuses a plan that doesn't cover a voter's interrupted change.

        After a reboot, that voter runs with the files of the interrupted change, which may be incompatible with the planned steps.
        """
        own = [step for step in steps if step.group == group.name and step.hosts and step.kind.starts]
        planned = {host for step in own for host in (*step.hosts, *step.nodes)}
        for host in [host for host in group.voters if own and host in self.facts and host not in planned]:
            member = self.cluster.member(group, host)
            # Only an ordinary rolling restart with the final files can run beside that voter. An interim configuration or a joint
            # restart requires all voters to match, and in a membership change they must all count the same majority.
            has_other_majority = own[0].changes_membership and member.has_pending_membership
            if member.pending_record and (own[0].phase or own[0].wait != "each" or has_other_majority):
                raise RolloutError(
                    f"The plan doesn't cover an interrupted change of {group.service} on {host}. [[Replan]]."
                )

    def _is_full_restart(self, step: Step, steps: Sequence[Step]) -> bool:
        """Whether the operator's request for a full restart applies to the step.

        During a membership change, it only applies if the one remaining step gives the members their new list of voters.
        """
        if step.service not in self.options.names("full_restart"):
            return False
        changes = [each for each in steps if each.group == step.group and each.hosts and each.changes_membership]
        return not step.changes_membership or changes == [step]

    def _as_requested(self, steps: Sequence[Step], index: int) -> Step:
        """Applies `mesosc_resync` and `mesosc_full_restart`."""
        step, earlier = steps[index], steps[:index]
        group = self.plan.group(step.group)
        if step.kind.grows and not step.joins:
            # These hosts start with a copy of the data. They can lose that copy, so they may need a resync too.
            resync = tuple(host for host in to_resync(self.cluster, group) if host in step.hosts)
            return _with_resync_text(replace(step, resync=resync))
        if not step.kind.restarts_in_place:
            return self._before_resync(step, group) if step.joins else step
        restarted = {host for each in earlier if each.group == step.group for host in each.hosts}
        step = replace(step, resync=tuple(host for host in to_resync(self.cluster, group) if host not in restarted))
        if self._is_full_restart(steps[index], steps):
            text = f"{step.service}: full restart of {listed(step.hosts)}, with downtime"
            step = replace(step, wait="together", is_full_restart=True, text=text)
        elif step.wait == "each" and not step.changes_membership and (hosts := self._needing_all_votes(step, group)):
            risk = f"possibly a few seconds of downtime: an interrupted change gave {listed(hosts)} another quorum"
            step = replace(step, text=f"{step.text} ({risk})", may_end_quorum=True)
        return _with_resync_text(step)

    def _before_resync(self, step: Step, group: Group) -> Step:
        """Lets a join that has already begun finish without the members that await a resync.

        Such a join can't be postponed, so a quorum of the intact members has to be enough. `resync_follows` lets the gate, the
        safety check before each action, tolerate the wrong data of the damaged members.
        """
        # A member with its final files has no planned restart left, so its resync is an unplanned step, which follows the join.
        damaged = {
            each.host
            for each in self.cluster.members(group, to_resync(self.cluster, group))
            if each.file_state == "same"
        }
        intact = tuple(host for host in step.needs_of if host not in damaged)
        has_begun = any(each.pending_record for each in self.cluster.members(group, step.hosts))
        count = min(step.needs_count, len(intact))
        if not has_begun or not damaged or count < group.majority or not group.quorum.is_met_by(intact):
            return step
        return replace(step, needs_of=intact, needs_count=count, resync_follows=tuple(sorted(damaged)))

    def _needing_all_votes(self, step: Step, group: Group) -> list[str]:
        """The voters that may need every other vote after an interrupted change.

        Suppose that z1 may run with the list z1, z2 and z4, although the plan has z1, z2 and z3. It then depends on z2's vote
        (`may_lack_spare_vote`), so as the leader, it would lose its quorum while z2 restarts. The result is empty for a step with
        only one host: such a step announces no downtime, and is refused later if that host's vote is needed.
        """
        voters = self.cluster.members(group, group.voters if len(step.hosts) > 1 else ())
        leaders = [each for each in voters if each.probe_result.is_leader]
        return [each.host for each in leaders or voters if each.may_lack_spare_vote]

    def _leftovers(self, steps: Sequence[Step]) -> Step:
        """Removes the services that neither the cluster file nor the plan has."""
        covered = {step.service for step in steps} | {group.service for group in self.plan.groups}
        services = [each for each in self.undeclared_services if each[1] not in covered]
        leftovers = {host: tuple(names) for host, names in by_key(services).items()}
        text = f"stop {', '.join(sorted({name for _, name in services}))}"
        return Step("stop", text=text, hosts=tuple(leftovers), leftovers=leftovers)


def _with_resync_text(step: Step) -> Step:
    hosts = [host for host in step.hosts if host in step.resync]
    if not hosts:
        return step
    start = f"{step.service}:" if len(hosts) == len(step.hosts) and step.wait == "each" else f"{step.text};"
    text = f"{start} resync {listed(hosts)}: move the data aside, and copy it from the other members"
    return replace(step, text=text)
