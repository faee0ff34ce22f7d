"""Falls back to a full restart if the hosts don't allow replacing a ZooKeeper server without downtime.

Suppose that z4 replaces z3, beside z1 and z2. The plan has one of two strategies (succession.ts and overlap.ts in
src/operations/plan/strategy):

- z4 takes over the server ID of z3: stop z3, start z4, and restart z1 and z2 one at a time. If z3 can't be reached,
  `with_fallbacks` changes that to: restart z1 and z2 together, and start z4.
- z4 has a new ID: z3 is "retained" as a fourth voter until the others have their final list. If z3 isn't healthy,
  `Overlap` changes that to: stop z3, restart z1 and z2 together, and start z4.

A record is a server's configuration, and its `voters` are the `server.N` lines. A step without hosts is skipped.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from ..base.errors import RolloutError
from ..cluster.cluster import Cluster
from ..inputs.plan import EMPTY_STEP, Group, Step
from ..inputs.records import Record
from ..inputs.state_file import State

type Voters = Mapping[str, object]


def with_fallbacks(steps: Sequence[Step], cluster: Cluster, state: State) -> list[Step]:
    """Falls back to a full restart unless the server whose ID is taken over is known not to return.

    Two servers with one ID could each form a quorum with one of the other servers. In the fallback, the remaining
    servers get their new list together, before the new server starts.
    """
    plan, facts = cluster.plan, cluster.facts
    removed = {(plan.address(host), step.service) for step in steps if step.kind.shrinks for host in step.hosts}
    removed.update((plan.address(host), service) for host in facts for service in facts[host].removed_services)
    removed.update((record.address, record.name) for record in state if "ended" in record.fields)
    addresses, result = {**plan.left, **plan.nodes}, list(steps)
    for index, step in enumerate(steps):
        is_safe = all((addresses.get(node, node), step.service) in removed for node in step.replaced)
        # The previous step starts the new servers. If it is still to come, the full restart has to precede it.
        if not is_safe and steps[index - 1].hosts:
            restart = replace(step, text=step.fallback_text, wait="together", needs_of=(), needs_count=0)
            result[index - 1 : index + 1] = [restart, steps[index - 1]]
    return result


@dataclass(frozen=True)
class Overlap:
    """Decides whether a leaving server can keep voting until its replacement is complete."""

    cluster: Cluster
    group: Group

    def applied_to(self, steps: Sequence[Step], remaining: Callable[[Step], Step]) -> list[Step]:
        """Chooses the steps with the leaving server's vote, or the fallback, and keeps the number of steps.

        `remaining` finds the hosts that haven't taken a step.
        """
        # The other steps of the group are backups, and removals of hosts that an earlier rollout couldn't reach.
        slots = [index for index, step in enumerate(steps) if step.group == self.group.name and step.changes_membership]
        own, record = [steps[index] for index in slots], self._usable_record()
        if record and any(step.kind.shrinks and step.hosts for step in own) and self._have_shared_quorum(record):
            chosen = self._with_leaver(own, record)
        else:
            chosen = self._fallback(remaining)
        result = list(steps)
        # The changes to clients refer to the last step, so any empty steps have to come first.
        for index in reversed(slots):
            result[index] = chosen.pop() if chosen else EMPTY_STEP
        return result

    @property
    def _leaver(self) -> str:
        return self.cluster.plan.host(self.group.retained)

    @cached_property
    def _final_voters(self) -> Voters:
        record = self.cluster.member(self.group, self.group.voters[0]).planned_record
        return record.voters if record else {}

    def _usable_record(self) -> Record | None:
        """The record of the leaving server, if it is known to serve the ensemble's data."""
        service, facts = self.group.service, self.cluster.facts_of(self._leaver)
        probe = facts.leaving_voter_probe_results.get(service)
        if probe is None or not probe.is_serving or probe.status == "sole" or probe.port_holder:
            return None
        members = [self.cluster.find_probe_result(host, service) for host in self.group.members]
        has_data = probe.data == "present" and any(each and each.data_id == probe.data_id for each in members)
        return facts.records.get(service) if has_data and service not in facts.pending_records else None

    def _have_shared_quorum(self, leaving: Record) -> bool:
        """Whether the lists of voters that may be in use have overlapping quorums.

        Besides the list of all four voters, only one list may be in use: either the old list or the final one.
        """
        four = {**self._final_voters, leaving.server_key: leaving.voters.get(leaving.server_key)}
        old = {name: each for name, each in four.items() if name != self.group.added_line.partition("=")[0]}
        voters = self.cluster.members(self.group, self.cluster.reached.intersection(self.group.voters))
        lists = [leaving.voters, *(each.voters for voter in voters for each in voter.possible_records)]
        return any(all(each in (four, other) for each in lists) for other in (old, self._final_voters))

    def _with_leaver(self, steps: Sequence[Step], record: Record) -> list[Step]:
        """Gives the leaving server the steps that it still has to take. `record` is its configuration.

        In the interim phase, it gives up any leadership and adds the new voter to its list. Both steps
        are due while the list lacks that voter. It gives up any leadership again if other servers still have to restart.
        """
        extended = record.with_service(options={**record.options, **self._final_voters})
        lacks_new_voter = extended != record
        has_restarts = any(step.hosts for step in steps if step.kind.starts)
        voters = self.cluster.members(self.group, self.group.voters)
        shut_out = tuple(
            each.host for each in voters if any(own.voters == self._final_voters for own in each.possible_records)
        )

        def with_leaver(step: Step) -> Step:
            step = replace(step, retained=self._leaver, needs_of=tuple(map(self.cluster.plan.host, step.needs_of)))
            if step.kind.starts:
                return step
            is_in_phase = bool(step.phase)
            is_due = lacks_new_voter if is_in_phase else has_restarts
            line = extended.line if step.kind.routine == "extend" else ""
            return replace(step, hosts=(self._leaver,) if is_due else (), record=line, shut_out=shut_out)

        return [step if step.kind.shrinks else with_leaver(step) for step in steps]

    def _fallback(self, remaining: Callable[[Step], Step]) -> list[Step]:
        steps, service = [remaining(step) for step in self.group.fallback], self.group.service
        # The fallback would start the new server empty again, which would discard the data that it has by now.
        for host in [host for step in steps if step.joins for host in step.hosts]:
            if service in self.cluster.facts_of(host).records:
                raise RolloutError(
                    f"{service} on {host} has joined, but {self.group.retained} can't vote until the end. [[Replan]]."
                )
        return steps
