"""Adapts the election that precedes a lower quorum of the Mesos masters to the hosts.

A master can miss a write to the registry (the masters' replicated state), so a smaller quorum might lack that write. But each new
leader writes the whole registry to a quorum. The plan therefore forces an election while the old quorum still applies:

    from 5 masters to 3    stop m4 and m5; restart the leader among m1, m2 and m3; restart all three with the lower quorum

The election leaves no trace on the hosts, so each run repeats it until a master has the lower quorum, or until the removals that
follow it have ended the old quorum. `stopAndElect` in src/operations/plan/steps/stage-steps.ts plans these steps.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace

from ..base.advice import flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..cluster.membership import Membership, quorum_in
from ..facts.probe_result import NOT_RUNNING
from ..inputs.plan import Step


class Election:
    """`steps[index]` is the election, and its `quorum` is the old one. `resync` has the masters whose logs the run discards."""

    def __init__(self, cluster: Cluster, steps: Sequence[Step], index: int, resync: Collection[str]) -> None:
        self.cluster, self.plan, self.group = cluster, cluster.plan, cluster.plan.masters
        self.steps, self.index, self.step, self.resync = list(steps), index, steps[index], resync
        own = [place for place, step in enumerate(steps) if step.group == self.group.name and step.kind.disrupts]
        self.earlier = [place for place in own if place < index]
        self.later = [place for place in own if place > index]

    def applied(self) -> list[Step]:
        """The steps, with the hosts that take part. Raises RolloutError if the election is due, but has to wait.

        In the example above, m1, m2 and m3 take part. If m3 can't be reached, the run is refused, because m3 may have
        writes that the others lack. An election without hosts is skipped.
        """
        steps, step = self.steps, self.step
        steps[self.index] = replace(step, hosts=())
        # The index of the restart that deploys the lower quorum.
        lowering = next((place for place in self.later if steps[place].kind.starts), None)
        if lowering is None or not self._is_due(lowering):
            return steps
        self._require_own_files()
        planned = self._with_healthy_leavers_last()
        leavers = {host for place in self.later if steps[place].kind.shrinks for host in _pending(steps[place])}
        present = [host for host in planned if host in self.group.members or host in leavers]
        voters = [host for host in present if not self._has_lost_log(host)]
        if len(voters) < step.quorum:
            if any(map(self._has_lost_log, planned)):
                risk = "too few logs are left for an election, so the registry may lose its latest writes"
                steps[lowering] = replace(steps[lowering], text=f"{steps[lowering].text}; {risk}")
            return steps
        hosts = [host for host in voters if host in self.cluster.reached]
        if len(hosts) < step.quorum and (missing := [host for host in voters if host not in hosts]):
            raise RolloutError(
                f"{listed(missing)} can't be reached, and may have writes to the registry that the other masters lack. "
                f"Repair that, and [[again]]. To give up those writes for good, add {flag('gone', *missing)}"
            )
        count = min(step.quorum, len(hosts) - 1)
        text = step.text if hosts == [*map(self.plan.host, step.nodes)] else self._text(hosts, count)
        steps[self.index] = replace(
            step,
            text=text,
            hosts=tuple(hosts),
            needs_of=tuple(hosts),
            needs_count=count,
            may_end_quorum=count < step.quorum,
        )
        return steps

    def _is_due(self, lowering: int) -> bool:
        """Whether no master has begun to take the lower quorum. A full restart of stopped masters restores their logs."""
        cluster, service, step = self.cluster, self.group.service, self.steps[lowering]
        members = cluster.members(self.group, cluster.reached.intersection(self.group.members))
        lower_quorum = max(quorum_in(cluster.compiled.record(host, service, step.phase)) for host in self.group.members)
        lowered = [each for each in members if lower_quorum in map(quorum_in, each.possible_records)]
        stops = [self.steps[place] for place in (*self.earlier, *self.later) if place < lowering]
        # While removals remain, a record with the lower quorum is left over from an interrupted growth. A master that is
        # running may then have the higher quorum, so only a stopped one counts.
        has_leavers = any(each.kind.shrinks and each.hosts for each in stops)
        has_begun = any(not has_leavers or each.probe_result.status in NOT_RUNNING for each in lowered)
        is_down = all(each.probe_result.status in NOT_RUNNING for each in members if each.has_joined)
        is_restore = is_down and service in cluster.options.names("full_restart")
        return bool(step.hosts) and not has_begun and not is_restore

    def _require_own_files(self) -> None:
        """Only a master that mesosc has deployed can restart with its old settings."""
        members = self.cluster.members(self.group, self.group.existing_members)
        if imported := [each.host for each in members if each.presence == "imported"]:
            stops = [step for step in self.steps if step.group == self.group.name and step.kind.shrinks]
            deployed = Membership((*self.group.existing_members, *(node for step in stops for node in step.nodes)))
            raise RolloutError(
                f"The quorum of {self.group.service} can only be lowered once mesosc has deployed {listed(imported)}. "
                f"{deployed.advice(self.group)}"
            )

    def _with_healthy_leavers_last(self) -> list[str]:
        """The hosts of the step. If it needs a leaving master that is down, that master trades places with a healthy one.

        From 3 masters to 1, the plan stops m2, elects among m1 and m3, and stops m3. If m3 is down, this method rewrites the
        two stops in `self.steps`, so that m3 leaves first, and returns m1 and m2.
        """
        steps, hosts = self.steps, [self.plan.host(node) for node in self.step.nodes]
        # A step that was planned without a state file has no number, and already has its hosts.
        if not self.step.number:
            return list(self.step.hosts)
        places = [*self.earlier[-1:], self.later[0]]
        stops = [steps[place] for place in places if steps[place].kind.shrinks and steps[place].number]
        if len(stops) < 2:
            return hosts
        early, late = stops
        leaving = [self.plan.host(node) for node in (*early.nodes, *late.nodes)]
        healthy = self.cluster.serving(self.group.service, (*early.hosts, *late.hosts))
        pending = {*_pending(early), *_pending(late)}
        # Masters that are removed or have lost their log come first, then the unhealthy ones, and then the healthy ones.
        order = sorted(leaving, key=lambda host: (host in pending and not self._has_lost_log(host), host in healthy))
        first, last = order[: len(early.nodes)], order[len(early.nodes) :]
        if set(last) != set(leaving[len(first) :]):
            steps[places[0]], steps[places[1]] = self._stopping(early, first, stops), self._stopping(late, last, stops)
        return [*(host for host in hosts if host not in leaving), *last]

    def _stopping(self, step: Step, hosts: Sequence[str], stops: Sequence[Step]) -> Step:
        nodes = tuple(map(self.plan.node, hosts))
        downtime = "" if step.ends_healthy else " (downtime until the next step)"
        return replace(
            step,
            text=f"{step.service}: stop {listed(nodes)}{downtime}",
            nodes=nodes,
            hosts=tuple(host for each in stops for host in each.hosts if host in hosts),
            unreachable=tuple(host for each in stops for host in each.unreachable if host in hosts),
        )

    def _has_lost_log(self, host: str) -> bool:
        probe = self.cluster.probe_result(host, self.group.service)
        is_wiped = host in self.group.existing_members and self.cluster.member(self.group, host).presence == "wiped"
        return self.cluster.is_gone(host) or host in self.resync or is_wiped or probe.data == "lost"

    def _text(self, hosts: Sequence[str], count: int) -> str:
        downtime = " (a few seconds of downtime)" if count < self.step.quorum else ""
        return (
            f"{self.step.service}: restart the leader among {listed([*map(self.plan.node, hosts)])}, "
            f"so that the next one rewrites the registry before the quorum is lowered{downtime}"
        )


def _pending(stop: Step) -> tuple[str, ...]:
    return (*stop.hosts, *stop.unreachable)
