"""The gate that every disruptive action passes: stopping or restarting a service, moving its data, installing its package.

Suppose that a rolling restart of z1, z2 and z3 has reached z2. The caller probes (health-checks) the three hosts, and passes the
reports to `permit` as a `Turn`. If all are healthy, the result is a `Permit` for 45 seconds. If z3 is stopped, it raises:

    Before zookeeper changes on z2, 2 of the other members must be healthy, but z3 is stopped. [[Start zookeeper=z3]], and …

Each of the `RULES` returns the reason for refusing the action, or None. Rules rely only on facts that are known and fresh.
A refusal only has advice for a single fault. For anything else, the summary has a general message (stages/member_table.py).
`[[…]]` is a placeholder for a command or a flag. The rules read these values:

    step.needs_count   how many of the hosts in `step.needs_of` must be healthy, besides the one that changes.
                       With groups and weights, `group.suffice` counts their votes instead.
    step.wait          when a host must be healthy again: before the next host ("each"), with its batch ("together"),
                       or only in a later step ("later")
    step.nodes         the hosts that the plan lists for the step. `step.hosts` are those that still had to take it in this run.
    step.files         the phase (interim configuration) that the step deploys; "" for the final configuration
    step.kind          the action's traits: it adds members (`grows`), removes them (`shrinks`), or is a rollback (`undoes`),
                       a `mesosc stop` (`halts`) or a `mesosc start` (`resumes`)
    step.joins         the added members start without data. Voters that are added without it have a copy of the data.
    step.source        in a `copy` step: the only existing master, whose data the new ones receive
    step.resync        the hosts whose data is moved aside, and copied from the other members. They start empty (`is_fresh`).
    report.status      "working" is a healthy follower, "sole" a standalone server, "starting" runs but isn't ready,
                       "restarting" has exited, and "refused" rejects the probe's credentials
    report.is_serving  True, False, or None if the health is unknown
    report.stop        set if the operator has taken the service out of service with `mesosc stop`
    report.data_id     a label that is stored with the data. Members with different IDs have different histories.
    is_registrar       whether the group is the Mesos masters
    present.advice()   "Postpone the rest of the membership change: in the cluster file, make z1,z2,z3 the only voters of …"
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import combinations

from ..base.advice import flag, offer, placeholder, start_command
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster import lost_majority, reachability
from ..cluster.data_order import DataOrder
from ..cluster.membership import Membership, can_elect, has_enough_votes
from ..cluster.reachability import FailedConnection
from ..facts.report import NOT_RUNNING, Report
from ..inputs.plan import Group, Step
from ..inputs.records import Record
from .divergence import Divergence

RENEW = "renew the certificates (with `tls = true`: `mesosc certs`, plus --new-ca for an expired CA)"
FINISH_FIRST = "If an interrupted membership change has left no quorum, finish it with its own cluster file first."

MAX_AGE = 45
"""How many seconds a probe stays valid."""


@dataclass(frozen=True)
class Permit:
    """Proof that a host has passed the gate."""

    expires: tuple[str, int]
    """When the permit expires, as the host's boot ID and uptime.

    The host refuses a command that arrives later, as after a network stall.
    """
    data_id: str
    """The ID of the data that the group shares."""
    is_group_down: bool
    status: str
    """The state of the service on the permitted host."""
    is_stray: bool = False
    """Whether the host runs a standalone server whose data has no ID, as a package starts on a reinstalled host."""
    expiry: str = ""
    """The likely cause and its remedy if the service doesn't become healthy. Empty unless a peer's certificate has expired."""
    probed_id: str = ""
    """The ID of the data on that host, if the group has voters."""


@dataclass(frozen=True)
class Turn:
    """The facts about one batch's turn in a step, which are the input of the gate's rules."""

    step: Step
    group: Group
    batch: tuple[str, ...]
    """The hosts that take the step now."""
    hosts: tuple[str, ...]
    """The hosts of the batch that this verdict applies to."""
    probes: Sequence[tuple[str, Report]]
    """The probes of this step, in their order."""
    reports: Mapping[str, Report]
    """The latest probe of each host in this turn."""
    failed_connections: Sequence[FailedConnection]
    """The connections between healthy masters that are known to fail."""
    previous: Mapping[str, Report | None]
    """The hosts that took the step earlier and must still be healthy, with their report at that time."""
    unfinished: Sequence[str]
    """The hosts whose turn has passed without a result."""
    joining: frozenset[str]
    """The members that haven't joined yet.

    If the service runs on such a host, its package or another cluster has started it.
    """
    missing: Sequence[str]
    """The unreachable members that this membership change requires."""
    excluded: Sequence[str]
    """The hosts that --limit leaves out, and without which the downtime of this step wouldn't end."""
    upcoming: Sequence[str]
    """The hosts that later steps start to end the downtime of this step."""
    simultaneous: int
    """How many hosts have to start together to end the downtime of this step."""
    leaving: Sequence[str]
    """The hosts that are members until their turn in this or a later step."""
    lost_leavers: Sequence[str]
    """The nodes that the plan removes in this or a later step, but whose hosts are down or were wiped."""
    departed: Sequence[str]
    """The addresses of hosts that have left the cluster file, and may still have its services."""
    imported: Sequence[str]
    """The voters that were deployed by other means, and that mesosc hasn't taken over yet."""
    planned_quorum: int
    """For masters: the `quorum` setting in the files that this step deploys."""
    present: Membership
    """Who votes at this moment. `group.voters` are the voters after the whole plan."""
    in_place: Mapping[str, Sequence[Record]]
    """The configurations that each probed member may be running with. Empty unless a change of one of them was interrupted."""
    divergence: Divergence | None
    """Set if the servers' digests disagree, unless the operator has consented to that risk."""
    owner: str
    """The cluster's name and ID."""
    first_data_id: str
    """The ID that the group's data gets if no probe shows one."""
    forks: int
    """How many hosts the run can change at the same time."""
    timeout: int
    now: float

    def report(self, host: str) -> Report:
        return self.reports.get(host) or Report("unreachable")

    def describe(self, hosts: Sequence[str]) -> str:
        return "; ".join(self.report(host).describe(host, self.serves_alone(host)) for host in hosts)

    def healthy(self, hosts: Sequence[str], without: str = "") -> list[str]:
        members = [host for host in hosts if host != without and host not in self.joining]
        return [host for host in members if self.report(host).is_serving and not self.serves_alone(host)]

    def serves_alone(self, host: str) -> bool:
        """Whether the host is a standalone server that awaits its resync. It has no vote, so it doesn't count as healthy.

        `members_share_one_history` refuses any other standalone server.
        """
        return self.group.is_ensemble and host in self.step.resync and self.report(host).status == "sole"

    def are_waiting(self, hosts: Sequence[str]) -> bool:
        return all(self.report(host).status == "starting" for host in hosts)

    def may_lead(self, host: str) -> bool:
        leaders = [each for each, report in self.reports.items() if report.is_leader]
        return host in leaders if leaders else self.report(host).is_serving is None

    def holds_history(self, host: str) -> bool:
        """Whether the host is expected to have the group's data.

        A joining host isn't, unless it starts now with a copy. Neither is a host that is resynced, or that this batch removes or
        takes out of service, because its data then no longer takes part.
        """
        is_withdrawn = host in self.batch and (self.step.kind.shrinks or self.step.kind.halts)
        brings_copy = host in self.batch and self.step.kind.grows and not self.step.joins
        return (brings_copy or host not in self.joining) and host not in self.step.resync and not is_withdrawn

    @property
    def joined_voters(self) -> list[str]:
        return [host for host in self.group.voters if host not in self.joining]

    @property
    def order(self) -> DataOrder:
        """Ranks the members' data as current, older (from before a restore) or foreign.

        Its `replaceable` hosts are known to have the wrong data. Its `late` hosts have missed a restore, and its `caught_up`
        hosts have received the restored data from the leader since, but still have their old ID.
        """
        return DataOrder(self.owner, self.group, {h: each for h, each in self.reports.items() if self.holds_history(h)})

    @property
    def all_copies(self) -> DataOrder:
        """Unlike `order`, this includes data that the step discards."""
        return DataOrder(self.owner, self.group, self.reports)

    @property
    def damaged(self) -> list[str]:
        """The members that need a resync."""
        hosts = {*self.order.replaceable, *self.step.resync}.difference(self.previous)
        for host, report in self.reports.items():
            if (report.has_lost_data or report.is_corrupt) and host not in self.joining:
                hosts.add(host)
        return [host for host in self.group.members if host in hosts]

    @property
    def resync(self) -> str:
        """The advice to resync the damaged members.

        A server with foreign data may be healthy, and the variable `resync` skips a healthy server unless it also names
        the service.
        """
        foreign = self.order.replaceable
        names = [f"{host}:{self.step.service}" if host in foreign else host for host in self.damaged]
        names = [name for name in names if name not in self.step.resync]
        if not names:
            return "the same [[variable resync]]"
        return flag("resync", *names) if foreign else offer("resync", *names)


def permit(turn: Turn, host: str) -> Permit:
    """Raises RolloutError if a rule refuses."""
    if refusal := refusal_by(RULES, turn):
        relapsed = [each for each, then in turn.previous.items() if is_known_relapse(each, then, turn.report(each))]
        verb = "was" if len(turn.hosts) == 1 else "were"
        raise RolloutError(f"{refusal}\n{listed(turn.hosts)} {verb} not changed.", relapsed)
    report = turn.report(host)
    boot, uptime = report.clock
    # With fewer forks than hosts, some hosts only start once the first ones are healthy, so the permit has to last longer.
    seconds = MAX_AGE + (turn.timeout if turn.step.wait == "together" else 0)
    is_group_down = bool(turn.group.voters) and not turn.healthy(turn.group.voters)
    data_id = turn.order.current_id or turn.first_data_id
    expiry = _describe_expiry(turn, host)
    probed_id = report.data_id if turn.group.voters else ""
    return Permit((boot, uptime + seconds), data_id, is_group_down, report.status, report.is_stray, expiry, probed_id)


def refusal_by(rules: Sequence[Callable[[Turn], str | None]], turn: Turn) -> str | None:
    """The first refusal by one of the rules, or None.

    A rule's own advice may not work during a membership change or without a majority, so it is replaced or extended then. If too
    many members have lost their data, `lost_logs` (for masters) or `certain_loss` (for ZooKeeper) advises a restore instead:
    "zookeeper has no usable data on z2 and z3, so the ensemble can neither form a quorum nor resync. …"
    """
    for rule in rules:
        if (refusal := rule(turn)) is None:
            continue
        if not turn.group.voters or rule in (lock_is_held, port_is_owned, facts_are_fresh):
            return refusal
        if postponed := _resync_before_membership_change(turn):
            return postponed
        members = [host for host in {*turn.group.voters, *turn.step.needs_of} if host not in turn.joining]
        reports = {host: turn.report(host) for host in members}
        # A member that rejects the health check's credentials is running, so only its data can be in doubt.
        running = [host for host, each in reports.items() if each.is_serving or each.status == "refused"]
        unusable = set(turn.damaged).difference(turn.all_copies.caught_up)
        suspects = [host for host in members if host in unusable or host not in running]
        if members and not turn.group.quorum.among(members).is_met_without(suspects):
            refusal += f"\n{lost_majority.advice_without_quorum(turn.group, reports, turn.departed, turn.damaged)}"
        lost_logs = lost_majority.lost_logs(turn.group, reports, turn.departed)
        return lost_logs or lost_majority.certain_loss(turn.group, reports) or refusal
    return None


def lock_is_held(turn: Turn) -> str | None:
    lost = [host for host, report in turn.reports.items() if report.is_reached and not report.has_lock]
    return f"This run has lost its lock on {listed(lost)}: another run has taken over." if lost else None


def hosts_are_ready(turn: Turn) -> str | None:
    """Refuses a host that is unreachable or busy, and a rolling restart of a member that rejects the health check."""
    service = turn.step.service
    for host in turn.hosts:
        report = turn.report(host)
        if report.status in ("unreachable", "busy"):
            return f"{report.describe(host)}."
        # An agent that is drained and replaced starts fresh, with a new ID, but it is a running member until then.
        is_member = turn.step.drains or not turn.step.is_fresh(host)
        is_rolling = turn.step.kind.starts and is_member and not turn.step.is_full_restart
        if report.status == "refused" and is_rolling:
            advice = _describe_expiry(turn, host) or (
                f"If its certificates have expired, {RENEW}. Then [[recompile]], to "
                f"restart all members at once with {flag('full_restart', service)}. "
                f"To restart it without health checks, add {offer('unchecked', service)}"
            )
            return f"{service} on {report.describe(host)}, so its health is unknown. {advice}"
    return None


def previous_hosts_are_healthy(turn: Turn) -> str | None:
    if turn.unfinished:
        return f"{listed(turn.unfinished)} didn't finish this step."
    for host, then in turn.previous.items():
        if problem := relapse(host, then, turn.report(host)):
            return f"{turn.step.service} was healthy after its restart, but now {problem}."
    return None


def data_is_in_place(turn: Turn) -> str | None:
    """Refuses to start a member whose data is missing or can't be checked.

    A member that has lost its data must not start as a new one.
    """
    step = turn.step
    for host in turn.hosts if step.kind.starts or step.source else ():
        report, subject = turn.report(host), f"{step.service} on {host}"
        if report.data == "unmounted":
            return f"{subject} keeps its data on {report.data_detail}, which is not mounted. Mount it."
        if report.data == "unknown":
            return f"The data of {subject} can't be checked: {report.data_detail}"
        is_fresh = step.is_fresh(host) or (bool(step.source) and host != step.source)
        if not is_fresh and report.has_lost_data:
            return (
                f"{subject} is a member, but has no data in {report.data_detail}. If its disk is missing, restore it. "
                f"If the data is lost, add {offer('resync', host)} to copy it from the other members."
            )
    return None


def no_empty_majority(turn: Turn) -> str | None:
    """Members without data must not be able to elect a leader, if another member has data."""
    step, group = turn.step, turn.group
    synced = {*turn.previous, *turn.all_copies.caught_up}
    # A resync empties the host, so a healthy quorum must remain among the voters that keep their data.
    for host in [host for host in turn.hosts if host in step.resync]:
        waiting = [each for each in step.resync if each == host or each not in synced]
        sources = [each for each in turn.joined_voters if each not in waiting]
        if not group.quorum.is_met_by(turn.healthy(sources)):
            peers = [each for each in waiting if each != host and each in group.voters]
            also = [f"{each} is in [[variable resync]] too" for each in peers]
            found = "; ".join(filter(None, [turn.describe(sources), *also])) or "it has no peers"
            needed = group.describe_quorum(group.majority, "healthy voters")
            problem = f"{step.service} on {host} can only be resynced from {needed}, but {found}."
            # Starting a damaged source could spread its data.
            return " ".join(
                [problem, *(_advice_to_start(turn, sources) if set(sources).isdisjoint(turn.damaged) else ())]
            )
    fresh = [host for host in turn.batch if host in group.voters and step.is_fresh(host)]
    holders = [host for host in turn.joined_voters if host not in fresh]
    if group.quorum.is_met_by(fresh) and holders:
        return f"{listed(fresh)} could elect a leader without the data on {listed(holders)}. [[Replan]]."
    return None


def port_is_owned(turn: Turn) -> str | None:
    for host in turn.hosts:
        if turn.report(host).intruder:
            return (
                f"On {host}, {turn.report(host).intruder}, which is not part of the service {turn.step.service}. "
                "Stop that process, on this host only, and [[again]]."
            )
    return None


def members_share_one_history(turn: Turn) -> str | None:
    """Refuses the step if the members may have different data.

    Each probe commits a transaction. If the members share their data, no probe can therefore read an earlier position
    than the previous probe did. Their digests (divergence.py) also reveal different data at the same position.
    """
    service, holders = turn.step.service, turn.order.reports
    # A stranded host waits for a quorum as a voter, although no other server lists it as one. It may leave despite a
    # member's wrong data, and `current_data_remains` checks that the right data stays.
    removes_unlisted = turn.step.kind.shrinks and set(turn.hosts) <= set(turn.present.stranded)
    if not turn.group.voters or (removes_unlisted and _with_wrong_data(turn)):
        return None
    advice = _advice_for_different_data(turn)
    ids = turn.order.ids
    if len({each for host, each in ids.items() if host not in _awaiting_sources(turn)}) > 1:
        return f"The members of {service} have the data of different clusters: {turn.order.describe()}. {advice}"
    leaders = [host for host, report in holders.items() if report.is_leader]
    if len(leaders) > 1 and turn.step.needs_count > 0:
        return (
            f"{service} has reported leaders on {listed(leaders)}. If the leader has just changed, [[again]]. "
            f"If both remain leaders, each has its own data. {advice}"
        )
    positions = [(host, each.position) for host, each in turn.probes if each.position and turn.holds_history(host)]
    # Data without an ID, such as imported data, can't be compared by ID. These cases refuse it if it may be foreign.
    for host, report in holders.items():
        if report.data != "present" or report.data_id:
            continue
        if report.status == "sole" and ids:
            return f"{service} on {host} serves on its own, and its data lacks the ID found on {listed(ids)}. {advice}"
        if host in turn.hosts and turn.step.kind.starts and turn.order.is_ahead(host):
            return f"The data of {service} on {host} has no ID, and a later epoch than that of the others. {advice}"
        may_be_elected = report.status == "starting" and host in turn.hosts and turn.step.wait == "together"
        if may_be_elected and host not in turn.imported and turn.healthy([*ids]):
            return (
                f"{service} on {host} hasn't joined the others, and its data lacks their ID. It could win the next election, "
                f"and replace their data. To copy theirs instead, add {offer('resync', host)}"
            )
        if report.status == "unknown" and host in turn.hosts and turn.step.kind.starts and (positions or ids):
            return (
                f"{service} on {report.describe(host)}, and its data has no ID, so it is unknown whose data that is. "
                "[[Again]]. If it is this cluster's data and the service hangs, stop the service first."
            )
    for (one, earlier), (other, later) in combinations(positions, 2):
        if later < earlier:
            return (
                f"{service} on {one} and {other} don't share their data: {one} was at transaction {earlier:#x}, "
                f"and then {other} was at {later:#x}. {advice}"
            )
    return turn.divergence.refusal(turn.step, turn.hosts, turn.reports) if turn.divergence else None


def _with_wrong_data(turn: Turn) -> list[str]:
    """The members whose data is known to be wrong.

    The list is empty if a leaving host's data is unreadable or contradicts the members about which data is current.
    """
    is_unread = any(turn.report(host).why_unread(host) for host in turn.hosts)
    is_in_doubt = turn.step.kind.shrinks and (is_unread or turn.order.current_id != turn.all_copies.current_id)
    return [] if is_in_doubt else turn.order.replaceable


def _advice_for_different_data(turn: Turn) -> str:
    if foreign := _with_wrong_data(turn):
        return f"To replace the data on {listed(foreign)} with that of the others, add {turn.resync}"
    advice = f"Find the member with the wrong data, and add {flag('resync', f'HOST:{turn.step.service}')}"
    if turn.step.kind.resumes and turn.order.hosts("older"):
        # A member that the cluster file has dropped may show whose data is current.
        advice += "\nIf a membership change is pending, first run `start` and `apply` with the previous cluster file."
    return advice if turn.group.is_registrar else f"To compare their data, [[restore]]. {advice}"


def _awaiting_sources(turn: Turn) -> list[str]:
    """The members with wrong data whose resync has to wait for the hosts of this turn."""
    # These hosts have missed a restore. One that this turn would start isn't excused, but one that already runs is.
    late = [host for host in turn.order.late if host not in turn.hosts or turn.report(host).status == "starting"]
    if turn.step.kind.resumes:
        # The stopped members have a later epoch, so the old data can't win an election.
        return late
    if turn.step.kind.grows and all(map(turn.step.is_fresh, turn.hosts)):
        # A new member without data gets a whole snapshot, so it never receives the old logs of a server that has caught up.
        # `resync_follows` has the damaged members that a later step resyncs, because this join had already begun.
        return [host for host in late if host in turn.all_copies.caught_up] + [*turn.step.resync_follows]
    return []


def current_data_remains(turn: Turn) -> str | None:
    """Refuses a removal that would leave only voters with the wrong data, even if those voters agree with each other.

    A leaving host with unreadable data doesn't cause a refusal, because a broken disk is the usual reason to remove a host.
    """
    order, staying = turn.all_copies, turn.joined_voters
    wrong = {*order.hosts("foreign"), *order.hosts("older")}.difference(order.caught_up)
    holders = [host for host in order.hosts("current") if host not in turn.joining]
    unread = [host for host in staying if turn.report(host).is_reached and turn.report(host).why_unread(host)]
    if not turn.step.kind.shrinks or not holders or not staying or not wrong.union(unread).issuperset(staying):
        return None
    if unread:
        cause = turn.report(unread[0]).why_unread(unread[0])
        return f"The data that would remain on {unread[0]} can't be checked ({cause}). Repair that, and [[again]]."
    problem = f"{turn.step.service} on {listed(holders)} has the current data, but only the different data on"
    advice = turn.present.advice(turn.group)
    if set(holders) <= set(turn.present.stranded):
        advice = f"To compare their data, add {listed(holders)} to the cluster file again, and [[restore]]."
    return f"{problem} {listed(staying)} would remain. {advice}"


def membership_change_reaches_all(turn: Turn) -> str | None:
    """Refuses a membership change unless all members can take it. Members that miss it could form a quorum of their own."""
    step = turn.step
    if turn.missing:
        return f"{listed(turn.missing)} can't be reached, and a membership change requires all members."
    others = [host for host in turn.joined_voters if host not in turn.batch]
    absent = [host for host in others if turn.report(host).status == "stopped" or host in turn.damaged]
    # A start that requires no healthy member, but has to end healthy, completes a quorum, as an ensemble's second voter does.
    ends_downtime = step.wait == "together" or (step.kind.starts and step.ends_healthy and step.needs_count == 0)
    if absent and step.changes_membership and ends_downtime:
        problem = f"This step can't end without the vote of {listed(absent)}."
        return " ".join([problem, *_advice_for_members(turn, absent)])
    return _missing_leavers(turn) if turn.group.is_registrar else None


def _missing_leavers(turn: Turn) -> str | None:
    """Refuses a step that needs the vote of a master which is down and leaves in a later step.

    The data of such a master can't be checked, so the advice isn't to start it.
    """
    is_rolling = turn.step.kind.restarts_in_place and turn.step.wait == "each"
    removed = [host for host in turn.leaving if host in turn.step.hosts and turn.step.kind.shrinks]
    stops = turn.hosts if is_rolling else removed
    leaving = [host for host in turn.leaving if host in turn.reports and host not in (*turn.hosts, *stops)]
    down = [host for host in leaving if turn.report(host).status in (*NOT_RUNNING, "restarting")]
    absent = [host for host in leaving if host in down or turn.report(host).status in ("unknown", "unreachable")]
    quorum = turn.planned_quorum if turn.step.kind.starts else turn.present.quorum
    remaining_votes = len(turn.present.voters) - len(absent) - len(stops)
    stops_only_unhealthy = bool(stops) and all(turn.report(host).is_serving is False for host in stops)
    # Stopping a master that is down loses no vote. A removal is permanent, so the masters that remain, including the absent ones,
    # must still be enough for a quorum.
    is_harmless = stops_only_unhealthy and (is_rolling or remaining_votes + len(absent) >= quorum)
    if remaining_votes >= quorum or not turn.step.ends_healthy or is_harmless:
        return None
    if absent:
        advice = turn.present.advice(turn.group) if down else "Repair it, and [[again]]."
        return f"{turn.describe(absent)}, and this step can't end without its vote. {advice}"
    # The remaining cases concern `lost_leavers`, which `present.voters` doesn't include. If they are at least as many as the
    # present masters, a new one has no quorum to copy its log from. In a first start, there are no masters yet.
    if turn.step.joins and 0 < len(turn.present.voters) <= len(turn.lost_leavers):
        return f"The masters have no quorum without {listed(turn.lost_leavers)}. If none can return, [[restore_log]]."
    if stops and turn.lost_leavers:
        successors = sorted(turn.joining)[: len(turn.lost_leavers)]
        repaired = Membership((*turn.present.voters, *successors))
        return (
            f"{turn.step.service} no longer runs on {listed(turn.lost_leavers)}, so it would have no quorum without "
            f"{listed(stops)}. {repaired.advice(turn.group)}"
        )
    return None


def quorum_remains(turn: Turn) -> str | None:
    """Refuses to disrupt a host unless enough other members are healthy, as in the example at the top of this file.

    Steps that leave the service stopped, and full restarts without a membership change, are exempt: their downtime is planned.
    """
    step, group = turn.step, turn.group
    # `ends_outage` marks a full restart of a group that was down when the run began, which required no consent to downtime.
    if step.ends_outage and turn.healthy(group.voters):
        return (
            f"{step.service} has recovered since the plan was shown, so a full restart would cause downtime. [[Again]]."
        )
    if step.kind.leaves_stopped or (step.wait == "together" and not step.changes_membership):
        return None
    for host in turn.hosts:
        healthy = turn.healthy(step.needs_of, without=host)
        if turn.report(host).is_leader:
            # These voters no longer list the leaving leader, so they can't become ready until it steps down.
            healthy += [each for each in step.shut_out if turn.report(each).status == "starting"]
        if group.suffice(healthy, step) or _is_expendable(turn, host) or _rolls_back_leaderless_masters(turn):
            continue
        others = [each for each in step.needs_of if each != host and each not in healthy]
        required = group.describe_quorum(step.needs_count, "of the other members")
        problem = f"Before {step.service} changes on {host}, {required} must be healthy, but {turn.describe(others)}."
        if step.changes_membership or not step.kind.restarts_in_place or turn.healthy(group.members):
            # Members that run but aren't ready may be waiting for any stopped voter, so the advice then considers all voters.
            needed = sorted({*others, host, *group.voters}) if turn.are_waiting(others) else others
            return " ".join([problem, *_advice_for_members(turn, needed)])
        if any(turn.report(each).is_serving is None for each in others):
            return (
                f"{problem} They may still be serving, with a full connection limit for example. Find out why the checks fail. "
                f"If you are sure that {step.service} is down, {flag('full_restart', step.service)} restarts all members at once."
            )
        return (
            f"{problem} With no healthy member, a rolling restart can't help. "
            f"To restart all members at once, add {offer('full_restart', step.service)}"
        )
    return _unreachable_masters(turn) or _needed_vote(turn) or _premature_election(turn) or _too_few_followers(turn)


def _unreachable_masters(turn: Turn) -> str | None:
    """Refuses to disrupt a master if enough others are healthy, but too few of them can connect to each other.

    A rollback is exempt, because the settings that it removes may be the cause.
    """
    step = turn.step
    if not turn.group.is_registrar or step.kind.undoes:
        return None
    for host in [host for host in turn.hosts if turn.report(host).is_serving is not False]:
        others = turn.healthy(step.needs_of, without=host)
        cut_off = reachability.cut_off(others, turn.failed_connections)
        if cut_off and len(others) - len(cut_off) < step.needs_count:
            cause = reachability.describe(reachability.among(others, turn.failed_connections))
            return (
                f"Before {step.service} changes on {host}, {step.needs_count} of the other masters must be able to "
                f"connect to each other, but {cause}. Check the routes and the firewalls between these hosts, and [[again]]. "
                f"If the cluster file corrects the address of several masters, [[rollout]] with {flag('full_restart', step.service)}"
            )
    return None


def _needed_vote(turn: Turn) -> str | None:
    """Refuses to stop a member without which the configurations in place have no quorum.

    The plan counts votes by the hosts' records, but a member can run with the voters of an interrupted change.
    """
    step = turn.step
    # A step that has announced downtime is exempt. With `may_end_quorum`, it has announced a few seconds as possible.
    has_downtime = not step.ends_healthy or step.may_end_quorum or step.needs_count < turn.group.majority
    # The task `step_down` ends a host's leadership by restarting it, and does nothing on a follower.
    stops = [host for host in turn.healthy(turn.hosts) if step.kind.task != "step_down" or turn.may_lead(host)]
    if not turn.in_place or has_downtime or not stops:
        return None
    others = {host: each for host, each in turn.in_place.items() if host not in turn.hosts}
    serving = [others[host] for host in turn.healthy([*others])]
    waiting = [each for host, each in others.items() if turn.are_waiting([host])]
    # A follower keeps its leader, even if its own list would prevent another election.
    keeps_leader = any(turn.report(host).is_leader and has_enough_votes(each, serving) for host, each in others.items())
    if keeps_leader or can_elect([*serving, *waiting]):
        return None
    return (
        f"{step.service} might have no quorum without {listed(turn.hosts)}, because an interrupted membership change has "
        "left its members with different voters. Finish that change with its own cluster file first."
    )


def _too_few_followers(turn: Turn) -> str | None:
    """Refuses to restart a stopped server with a longer list of voters if too few servers follow the leader.

    A server only joins a leader that a majority of the server's own list follows, so a longer list requires more followers.
    """
    step, voters = turn.step, turn.group.voters
    growing = [host for host in turn.hosts if host in turn.present.short_lists and host not in turn.damaged]
    stopped = [host for host in growing if turn.report(host).status == "stopped"]
    absent = [host for host in voters if turn.report(host).is_serving is False or turn.serves_alone(host)]
    has_leader = any(turn.report(host).status == "leading" for host in voters)
    gets_final_list = step.action == "restart" and step.wait == "each" and not step.files
    if not (stopped and has_leader and gets_final_list) or turn.group.quorum.is_met_without(absent):
        return None
    return f"Too few servers follow the leader for {listed(stopped)} to join with its new list of voters."


def _premature_election(turn: Turn) -> str | None:
    """Refuses to restart the leader before all other voters have the address of a replacement server.

    Suppose that z4 has taken over the server ID of z3. The plan then restarts z1 and z2 with `keeps_leader`, which requires the
    leader to go last. Until its restart, a server could vote for z4, but couldn't follow it, because it still has z3's address.
    """
    step = turn.step
    if not step.keeps_leader or step.wait != "each" or step.kind.undoes:
        return None
    known = [host for host, report in turn.reports.items() if report.is_leader]
    leaders = [host for host in turn.hosts if turn.may_lead(host) and host not in step.resync]
    waiting = [host for host in step.hosts if host in turn.group.voters and host not in (*turn.batch, *turn.previous)]
    # `members_share_one_history` has the advice for two leaders.
    if not leaders or not waiting or len(known) > 1:
        return None
    advice = "[[Again]] for the whole cluster." if known else f"{turn.describe(leaders)}. Repair that, and [[again]]."
    return (
        f"{listed(leaders)} {'is' if known else 'may be'} the leader of {step.service}, and an election can fail until "
        f"{listed(waiting)} has the address of the new server. {advice}"
    )


def retained_server_can_vote(turn: Turn) -> str | None:
    """Refuses a step that needs the vote of a leaving server if that server is unhealthy, or has become the leader.

    If z4 replaces z3 with a new server ID, z3 is `retained` as a fourth voter beside z1, z2 and z4 until the last step. The next
    run resolves both refusals: it restarts z3 if it leads, and falls back to a full restart if it is unhealthy.
    """
    step, report = turn.step, turn.report(turn.step.retained)
    if not step.retained:
        return None
    if not report.is_serving or report.data != "present" or step.retained in turn.order.replaceable:
        problem = (
            f"{step.retained} doesn't have the ensemble's data" if report.is_serving else report.describe(step.retained)
        )
        return f"{problem}, and this step needs its vote. Repair it, or [[recompile]] to continue with a full restart."
    # Two steps would fail with z3 as the leader. "extend" restarts z3 with z4 in its list, which would cause an election. z3 and
    # z4 then list four voters, so each only joins a leader that three servers support, but only z1 and z2 would. In the other
    # step, a server starts with the final files, which no longer list z3, so it couldn't follow z3.
    if report.is_leader and (step.kind.task == "extend" or (step.kind.starts and not step.files)):
        return f"{step.retained} has become the leader of {step.service}, so a restarted server couldn't rejoin. [[Again]]."
    return None


def downtime_will_end(turn: Turn) -> str | None:
    """A step with downtime only begins if enough voters can finish it."""
    step, group = turn.step, turn.group
    if turn.excluded:
        return f"This step takes {step.service} down until {listed(turn.excluded)} has changed too. Run it without [[limit]]."
    # Checks the hosts of the later steps now, as if it were their turn, so that they aren't refused during the downtime.
    upcoming = replace(turn, step=replace(step, action="start", joins=True), hosts=tuple(turn.upcoming))
    for rule in (hosts_are_ready, port_is_owned, data_is_in_place):
        if refusal := rule(upcoming):
            return f"This step takes {step.service} down until {listed(turn.upcoming)} has started. {refusal}"
    # Also checks the existing members that have to restart, unless the downtime has already begun.
    if step.changes_membership and not step.ends_healthy and turn.healthy(group.voters):
        later = [*(step.hosts if step.kind.starts else ()), *turn.upcoming]
        members = tuple(host for host in later if host not in turn.joining)
        if refusal := hosts_are_ready(replace(turn, step=replace(step, action="restart"), hosts=members)):
            return f"This step takes {step.service} down until its members have restarted. {refusal}"
    if step.changes_membership and set(turn.upcoming).intersection(turn.damaged):
        return " ".join([f"This step takes {step.service} down.", *_advice_for_members(turn, ())])
    required = turn.simultaneous if group.weights else min(group.majority, turn.simultaneous)
    if turn.forks < required:
        return f"{required} members of {step.service} have to start at the same time. [[Forks {required}]]"
    if step.wait != "together" or not group.voters:
        return None
    absent = [host for host in turn.joined_voters if not turn.report(host).is_reached]
    others = {host: turn.report(host) for host in group.voters if host not in turn.batch}
    damaged = set(lost_majority.without_data(others)) - turn.joining
    absent += [host for host, each in others.items() if each.stop or (host in damaged and not each.is_serving)]
    if not group.quorum.is_met_without(absent):
        return f"{step.service} would have no quorum after this step: {turn.describe(absent)}."
    return None


def host_can_rejoin(turn: Turn) -> str | None:
    """Refuses to start a member that couldn't connect to its peers.

    Open connections survive an expired certificate or a wrong host name, so the group can look healthy. A restarted or new member
    has to open new connections. `report.blocker` says why no peer could connect to the host, such as a host name that doesn't
    resolve, and `peer_blockers` says why the host couldn't connect to each peer.
    """
    step, peers = turn.step, _required_peers(turn)
    for host in turn.hosts if step.connects_to_peers else ():
        report, is_new = turn.report(host), step.kind.grows
        if report.blocker and not is_new:
            problem = f"{step.service} on {host} couldn't rejoin after a restart: {report.blocker}."
            return f"{problem} Correct that. To skip the health checks, add {offer('unchecked', step.service)}"
        expired = [peer for peer in peers if turn.report(peer).has_expired or peer in report.expired_peers]
        unread = [peer for peer in peers if turn.report(peer).has_expired is None]
        blockers = {peer: f"openssl can't read the certificate of {peer} to check its expiry" for peer in unread}
        blockers.update({peer: f"the certificate of {peer} has expired" for peer in expired})
        blockers.update(report.peer_blockers)
        # A new member has no connections to lose. It is only refused for an expired certificate, which would make it time out.
        blocked = expired if is_new else [peer for peer in peers if peer in blockers]
        # Restarting a member that is down risks nothing, so that is only refused if the member can reach none of its peers.
        if blocked and (report.is_serving is not False or blocked == peers):
            peer, restart = blocked[0], flag("full_restart", step.service)
            action = f"join {peer}" if is_new else f"rejoin {peer} after a restart"
            problem = f"{step.service} on {host} couldn't {action}: {blockers[peer]}."
            if peer not in expired:
                return f"{problem} If this rollout corrects that, restart all members at once with {restart}"
            return f"{problem} {_advice_for_expiry(turn)}"
    return None


def _required_peers(turn: Turn) -> list[str]:
    """The healthy voters that the batch has to connect to.

    There are none if the batch is a quorum by itself, or if a later step ends the downtime, because that restarts all voters.
    """
    others = [host for host in turn.group.voters if host not in turn.batch]
    is_quorum = turn.group.quorum.is_met_without(others)
    return [] if is_quorum or turn.step.wait == "later" else turn.healthy(others)


def _describe_expiry(turn: Turn, host: str) -> str:
    expired = turn.report(host).expired_peers
    return f"The certificate of {expired[0]} has expired. {_advice_for_expiry(turn)}" if expired else ""


def _advice_for_expiry(turn: Turn) -> str:
    restart = flag("full_restart", turn.step.service)
    if turn.present.differ_from(turn.group):
        return f"To recover, {RENEW}. {turn.present.advice(turn.group, restart)}"
    return f"To recover, {RENEW}. Then [[recompile]], to restart all members at once with {restart}"


def facts_are_fresh(turn: Turn) -> str | None:
    if turn.step.wait == "together":
        return _lost_leader(turn)
    counted = {*turn.healthy(turn.step.needs_of), *(turn.previous if turn.group.voters else ())}
    stale = sorted(host for host in counted if turn.now - turn.report(host).time > MAX_AGE)
    if stale:
        return f"The health checks took more than {MAX_AGE} s, so the result for {listed(stale)} is too old. [[Again]]."
    return _deposed_leader(turn)


def _lost_leader(turn: Turn) -> str | None:
    """Refuses a joint restart if a follower has lost its leader during the probes.

    The hosts of a batch aren't probed again, so the leader's healthy report may be outdated.
    """
    leaders = [host for host in turn.hosts if turn.report(host).status == "leading"]
    followers = {host for host, report in turn.probes if report.status == "working"}.difference(turn.step.resync)
    lost = [host for host in turn.hosts if host in followers and turn.report(host).status == "starting"]
    if not leaders or not lost:
        return None
    return f"{turn.step.service} on {listed(lost)} has lost its leader since the health check of {listed(leaders)}. [[Again]]."


def _deposed_leader(turn: Turn) -> str | None:
    """Refuses the step if it depends on a leader that may have failed since its probe.

    A member with a later epoch shows that there has been an election, and the usual cause is the failure of the previous leader.
    """
    healthy = turn.healthy(turn.step.needs_of)
    # The upper 32 bits of a ZooKeeper transaction ID are the epoch, which each election increases.
    epochs = {host: (turn.report(host).position or 0) >> 32 for host in healthy}
    others = [host for host in healthy if host not in turn.hosts]
    deposed = [host for host in others if turn.report(host).is_leader and 0 < epochs[host] < max(epochs.values())]
    has_spare_vote = turn.group.suffice(set(others).difference(deposed), turn.step)
    if not deposed or has_spare_vote or not turn.healthy(turn.hosts):
        return None
    return f"{turn.step.service} has elected a leader since the health check of {listed(deposed)}, which may have failed. [[Again]]."


RULES: list[Callable[[Turn], str | None]] = [
    lock_is_held,
    hosts_are_ready,
    retained_server_can_vote,
    previous_hosts_are_healthy,
    membership_change_reaches_all,
    port_is_owned,
    data_is_in_place,
    members_share_one_history,
    current_data_remains,
    no_empty_majority,
    quorum_remains,
    downtime_will_end,
    host_can_rejoin,
    facts_are_fresh,
]
FORESEEABLE = (
    membership_change_reaches_all,
    port_is_owned,
    data_is_in_place,
    no_empty_majority,
    quorum_remains,
    downtime_will_end,
)
"""The rules that need neither the lock nor consecutive probes. A review applies them too, to warn early."""


def relapse(host: str, then: Report | None, now: Report) -> str | None:
    """Why a service that was healthy after its restart doesn't count as healthy now, such as "z3 is stopped"; None if it does."""
    if now.intruder:
        return f"on {host}, {now.intruder}, which is not part of the service"
    if not now.is_serving:
        return now.describe(host)
    if then is not None and now.has_exited_since(then):
        return f"{host} has exited and was started again"
    return None


def is_known_relapse(host: str, then: Report | None, now: Report) -> bool:
    return now.is_serving is not None and relapse(host, then, now) is not None


def _advice_for_members(turn: Turn, hosts: Sequence[str]) -> list[str]:
    """The advice for these unhealthy hosts.

    The repair of a damaged member comes first, because starting it could spread its data.
    """
    if turn.damaged:
        return [f"{_describe_damage(turn)}. Restore that data, or [[recompile]] with {turn.resync}"]
    return _advice_to_start(turn, hosts)


def _advice_to_start(turn: Turn, hosts: Sequence[str]) -> list[str]:
    if halted := [host for host in hosts if turn.report(host).stop]:
        return [f"Run {start_command(turn.step.service, halted)}, and [[again]]."]
    # An imported server that isn't running counts as new.
    members = [host for host in hosts if host in turn.group.members and host not in turn.joining]
    if stopped := [host for host in members if turn.report(host).status in ("stopped", "new")]:
        if turn.leaving and list(turn.order.ids) == stopped:
            # The stopped member has the only data with an ID, and the gate can't compare that with the data of the leaving hosts.
            # It may be foreign, and starting the member could spread it.
            return [turn.present.advice(turn.group)]
        return [f"{placeholder('Start', turn.step.service, *stopped)}, and [[again]]."]
    is_waiting = any(turn.report(host).status in ("starting", "restarting", "paused") for host in hosts)
    if is_waiting and len(turn.present.voters) < turn.present.quorum and turn.step.joins and turn.group.is_registrar:
        return [f"Fewer than {turn.present.quorum} masters have a log. If no other can return, [[restore_log]]."]
    # These servers list too few voters. If they wait although a quorum is healthy, the leader may be a new voter.
    outdated = [host for host in hosts if host in turn.present.short_lists and turn.report(host).status == "starting"]
    if outdated and turn.step.joins and len(turn.healthy(turn.group.voters)) >= turn.present.quorum:
        return [f"The list of voters on {listed(outdated)} may lack the leader.", turn.present.advice(turn.group)]
    if is_waiting and turn.step.changes_membership:
        return [FINISH_FIRST]
    # The change has phases, as turning TLS on does, so a member that isn't ready may have been down during an earlier one.
    if is_waiting and turn.step.files:
        restart = offer("full_restart", turn.step.service)
        return [f"A member that has missed a phase can't rejoin. To restart all members at once, add {restart}"]
    return []


def _describe_damage(turn: Turn) -> str:
    def describe(host: str) -> str:
        if host in turn.order.replaceable:
            return f"{host} has different data from the others"
        if turn.report(host).is_corrupt:
            return f"{host} has corrupt data"
        return f"{host} has no data" if turn.report(host).data in ("lost", "none") else f"{host} awaits its resync"

    return "; ".join(map(describe, turn.damaged))


def _resync_before_membership_change(turn: Turn) -> str:
    """The advice to postpone a membership change until the damaged members are resynced.

    It is empty if no member is damaged, or if this step can resync them all. It is also empty if a resync is impossible, because
    no intact member is healthy, or because the intact members are no majority.
    """
    step, group, present, damaged = turn.step, turn.group, turn.present, turn.damaged
    if not damaged or not present.differ_from(group):
        return ""
    sources = [host for host in turn.healthy(group.voters) if host not in damaged]
    restarts_damaged = step.kind.restarts_in_place and set(damaged) <= set(step.nodes)
    can_resync = restarts_damaged and group.quorum.is_met_by(sources) and step.ends_healthy and not turn.upcoming
    is_down = not turn.healthy([host for host in turn.reports if host not in damaged])
    has_intact_majority = group.quorum.among(present.voters).is_met_without(damaged)
    if can_resync or is_down or not has_intact_majority:
        return ""
    return f"The members of {step.service} can't change: {_describe_damage(turn)}. {present.advice(group, turn.resync)}"


def _rolls_back_leaderless_masters(turn: Turn) -> bool:
    """Whether the step rolls back masters of which none leads. Such masters are already unavailable, so no quorum needs protection.

    If the new settings keep every master from leading, the elected master never becomes ready.
    """
    is_leaderless = all(turn.report(host).status in ("working", "starting", "restarting") for host in turn.group.voters)
    return turn.step.kind.undoes and turn.group.is_registrar and is_leaderless and not turn.damaged


def _is_expendable(turn: Turn, host: str) -> bool:
    """Whether the host is known to serve no clients, so that disrupting it can't cause any downtime."""
    step, group, report = turn.step, turn.group, turn.report(host)
    # No other server lists this one as a voter, so no quorum depends on it.
    if host in turn.present.stranded and host not in group.voters:
        return True
    if step.kind.shrinks:
        # A standalone server isn't part of the quorum of an ensemble with several voters.
        is_outsider = report.status == "sole" and len(turn.present.voters) > 1 and not group.is_registrar
        # An observer has no vote, and `waiting_observers` aren't ready, or haven't finished their first start. While any member's
        # data is damaged, such a removal isn't exempt, and its refusal advises that repair.
        is_idle_observer = host in turn.present.waiting_observers and report.is_serving is False and not turn.damaged
        # The init system may bring back a service that has exited. If its data is lost, however, a guard refuses every start.
        stays_down = report.status in NOT_RUNNING or (report.status == "restarting" and report.data == "lost")
        return stays_down or is_outsider or is_idle_observer or _has_ended_quorum(turn, host)
    # A resync may continue here, because `no_empty_majority` already requires a healthy majority for it.
    if (step.changes_membership and host not in step.resync) or report.is_serving is not False:
        return False
    # If all voters are down, restarting only one of them can't make it healthy.
    return step.kind.undoes or len(group.voters) < 2 or bool(turn.healthy(group.voters))


def _has_ended_quorum(turn: Turn, host: str) -> bool:
    """Whether the removals of this step have already ended the quorum, so that its announced downtime has begun.

    That happens before the last server has left if the servers list a voter that never started.
    """
    step, were_healthy = turn.step, {name for name, each in turn.probes if each.is_serving}
    # The step announces downtime, one of its hosts has already left, and each required member was healthy earlier in the step.
    has_begun = step.wait == "later" and not set(step.hosts) <= set(turn.leaving) and set(step.needs_of) <= were_healthy
    return has_begun and turn.are_waiting([host, *step.needs_of]) and not turn.damaged and not turn.group.is_registrar
