"""Determines from their digest counters whether the servers of an ensemble disagree, and which of them have the wrong data.

A leader sends a digest of its data with each transaction, and a server counts a mismatch if its own digest differs. Either of the
two can be wrong, so a culprit is only named if a majority of the voters is against it:

    z1 (leader)   z2              z3
    0             13, growing     0              z2 is the culprit
    0             13, growing     13, growing    z1 is the culprit
    0             13, growing     unknown        they disagree, without a culprit
    0             13, constant    0              they agree again

src/operations/status/counters/find-divergence.ts has the same rule. test/helpers/divergence-cases.json has the cases for both.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import cast

from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group, Step
from ..inputs.quorum import majority
from ..inputs.records import Record


@dataclass(frozen=True)
class Server:
    name: str
    is_leader: bool = False
    is_voter: bool = True
    zxid: int | None = None
    """Read before `mismatches`."""
    mismatches: int | None = None
    """None if the server doesn't report the counter, or computes no digests."""
    growth: int | None = None
    """How many mismatches it has counted during a write. None if it applied no transaction."""


@dataclass(frozen=True)
class Divergence:
    counting: tuple[str, ...]
    """The servers that have counted mismatches."""
    differing: tuple[str, ...]
    """The servers that were seen to differ from the present leader."""
    culprits: tuple[str, ...]
    """Empty unless the other servers confirm whose data is wrong."""
    leader: str

    @property
    def is_leader_confirmed(self) -> bool:
        return bool(self.culprits) and self.leader not in self.culprits

    @property
    def suspects(self) -> tuple[str, ...]:
        """The servers that don't count as healthy."""
        return self.culprits or self.differing

    @property
    def brief(self) -> str:
        if not self.differing:
            return f"{listed(self.counting)} counted digest mismatches"
        if not self.culprits:
            return "the servers have different data"
        return f"{listed(self.culprits)} {'have' if self.culprits[1:] else 'has'} diverged"

    def part_of(self, host: str) -> str:
        """`culprit`, or without one the side of a server that may be wrong: `leader` or `follower`. Empty for other servers."""
        if self.culprits:
            return "culprit" if host in self.culprits else ""
        return "leader" if host == self.leader else "follower" if host in self.counting else ""

    def problem(self, service: str) -> str:
        return f"The servers of {service} have different data: {listed(self.counting)} counted digest mismatches."

    def remedy(self, service: str) -> str:
        if not self.culprits:
            return "run `mesosc status --ssh` to find the server with the wrong data."
        culprit = self.culprits[0]
        # `flag` would add the hosts that this run was asked to resync, whose data may be right.
        return f"[[rollout]] with [[variable resync]]={culprit}:{service} to replace the wrong data on {culprit}."

    def describe(self, service: str, resynced: Collection[str]) -> str:
        """Why a step has to wait for the remedy. `resynced` are the hosts that this run was asked to resync."""
        is_resynced = bool(self.culprits) and self.culprits[0] in resynced
        first = (
            "This run has other steps too. With the cluster file that is deployed, first" if is_resynced else "First"
        )
        return (
            f"{self.problem(service)} {first} {self.remedy(service)} "
            "Otherwise, an election or a resync can spread the wrong data."
        )

    def is_spread_by(self, step: Step, hosts: Sequence[str]) -> bool:
        """Whether it can change the leader, or copy the leader's data, if these hosts take the step.

        A server that `mesosc start` brings back can get a snapshot from the leader. A rollback is never delayed.
        """
        if (
            not step.kind.disrupts
            or (step.kind.returns_to_service and self.is_leader_confirmed)
            or step.kind.is_rollback
        ):
            return False
        stays_down = step.kind.takes_out_of_service or step.kind.shrinks
        harmless = [host for host in self.culprits if host in step.resync or (stays_down and host != self.leader)]
        return not set(hosts) <= set(harmless)

    def refusal(self, step: Step, hosts: Sequence[str], probe_results: Mapping[str, ProbeResult]) -> str | None:
        """The gate's verdict on a disagreement to which the operator hasn't consented."""
        # A resync passes the gate again after its host has stopped. Another culprit doesn't matter then, unless it leads.
        stopped = [host for host in step.resync if host in probe_results and probe_results[host].is_serving is False]
        if not self.differing or (self.is_leader_confirmed and set(hosts) <= set(stopped)):
            return None
        return self.describe(step.service, step.resync) if self.is_spread_by(step, hosts) else None


def find_divergence(servers: Sequence[Server]) -> Divergence | None:
    """None if no server has counted a mismatch, or if those that have are known to agree with the leader now."""
    counting = [each for each in servers if each.mismatches]
    current = _current(servers)
    leaders = [each for each in servers if each.is_leader and (each in current or each.zxid is None)]
    followers = [each for each in current if not each.is_leader and each.mismatches is not None]
    differing = [each for each in followers if each.growth]
    matching = [each for each in followers if each.mismatches == 0 or each.growth == 0]
    leader = leaders[0] if len(leaders) == 1 else None

    # If the leader sends no digests, a constant counter proves nothing.
    is_compared = leader is not None and leader.mismatches is not None and bool(matching)
    if not counting or (is_compared and all(each is leader or each in matching for each in counting)):
        return None
    voters = sum(each.is_voter for each in servers)
    for_leader = sum(each.is_voter for each in matching)
    against_leader = sum(each.is_voter for each in differing)
    culprits = []
    if leader is not None and for_leader > 0 and for_leader + 1 >= majority(voters):
        culprits = differing
    elif leader is not None and not matching and against_leader >= majority(voters):
        culprits = [leader]
    return Divergence(_names(counting), _names(differing), _names(culprits), leader.name if leader else "")


def divergence_of(cluster: Cluster, group: Group, probe_results: Mapping[str, ProbeResult]) -> Divergence | None:
    """Applies `find_divergence` to the probes of a group's members, by host."""
    if not any(each.mismatches for each in probe_results.values()):
        return None
    return find_divergence(_servers(cluster, group, probe_results))


def uncompared_hosts(cluster: Cluster, group: Group, probe_results: Mapping[str, ProbeResult]) -> list[str]:
    """The healthy servers whose data may differ from the leader's without a count of mismatches that shows it."""
    servers = _servers(cluster, group, probe_results)
    compared = [each for each in _current(servers) if each.mismatches is not None]
    # If the leader sends no digests, a counter of 0 proves nothing.
    known = _names(compared) if any(each.is_leader for each in compared) else ()
    return [host for host, probe in probe_results.items() if probe.is_serving and host not in known]


def _current(servers: Sequence[Server]) -> list[Server]:
    """Only the servers that have applied a transaction of the latest epoch have compared their data with the present leader's."""
    epoch = max((each.zxid >> 32 for each in servers if each.zxid is not None), default=0)
    return [each for each in servers if each.zxid is not None and each.zxid > epoch << 32]


def _servers(cluster: Cluster, group: Group, probe_results: Mapping[str, ProbeResult]) -> list[Server]:
    servers = []
    for member in cluster.members(group, compared_hosts(cluster, group)):
        probe = probe_results.get(member.host) or ProbeResult("unknown")
        has_digests = all(map(_computes_digests, member.possible_records))
        mismatches = probe.mismatches if has_digests or probe.mismatches else None
        if member.has_joined or member.latest_record:
            is_voter = member.host in group.voters or member.host not in group.members
            servers.append(
                Server(member.host, probe.is_leader, is_voter, probe.zxid, mismatches, probe.mismatch_growth)
            )
    return servers


def compared_hosts(cluster: Cluster, group: Group) -> list[str]:
    """The members, and a leaving server that keeps voting while its replacement joins."""
    return [*group.members, *filter(None, cluster.plan.voting_leavers(group))]


def _computes_digests(record: Record) -> bool:
    """A server without digests reports a counter of 0."""
    has_flag = "-Dzookeeper.digest.enabled=false" in cast("Sequence[object]", record.service.get("jvm", ()))
    return record.options.get("digest.enabled") != "false" and not has_flag


def _names(servers: Sequence[Server]) -> tuple[str, ...]:
    return tuple(each.name for each in servers)
