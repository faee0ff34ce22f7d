"""Who votes in the middle of a membership change, and how to postpone the rest of that change."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from ..base.advice import placeholder
from ..inputs.plan import Group
from ..inputs.quorum import majority
from ..inputs.records import Record


@dataclass(frozen=True)
class Membership:
    """The nodes that are members at this moment, by name.

    The steps of a membership change that are still to come don't count.
    """

    voters: tuple[str, ...] = ()
    observers: tuple[str, ...] = ()
    """The observers. Those that another server already lists as a voter come first."""
    unlisted_voters: tuple[str, ...] = ()
    """The hosts that wait for a quorum as voters, although no other server lists them as voters yet.

    They count in their previous role.
    """
    waiting_observers: tuple[str, ...] = ()
    """The hosts of the observers that aren't ready, or whose first start is unfinished."""
    quorum: int = 0
    """The largest number of votes that any member needs for an election."""
    short_lists: tuple[str, ...] = ()
    """The hosts of the servers whose configuration lists fewer voters than the ensemble has now."""

    @staticmethod
    def of(records: Mapping[str, Record | None], waiting: Collection[str], node_of: Callable[[str], str]) -> Membership:
        """Derives the membership from each host's record.

        `waiting` lists the hosts that are running but not ready, or whose first start is unfinished.
        """
        voters, unlisted_voters = [], []
        observers: list[str] = []
        for host, record in records.items():
            role = _role_in(record, record)
            seen = {_role_in(other, record) for name, other in records.items() if name != host}
            if host in waiting and role == "voter" and seen in ({"observer"}, {"absent"}):
                unlisted_voters.append(host)
                role = seen.pop()
            if role == "observer" and "voter" in seen:
                observers.insert(0, node_of(host))
            elif role == "observer":
                observers.append(node_of(host))
            elif role != "absent":
                voters.append(node_of(host))
        idle = tuple(host for host in waiting if node_of(host) in observers)
        quorum = max((votes_needed(each) for each in records.values() if each), default=0)
        short = tuple(host for host, each in records.items() if each and 0 < len(each.voters) < len(voters))
        return Membership(tuple(voters), tuple(observers), tuple(unlisted_voters), idle, quorum, short)

    def differ_from(self, group: Group) -> bool:
        return set(self.voters) != set(group.voters) or {*self.voters, *self.observers} != set(group.members)

    def advice(self, group: Group, repair: str = "") -> str:
        """Advises postponing the rest of the membership change until the group is repaired.

        A resync or a full restart deploys the cluster file, so it would otherwise begin the next step of the change.
        """
        if len(self.voters) == 1 and self.observers:
            # ZooKeeper doesn't start with one voter and observers, so the promotion of the second voter has to finish.
            promoted, *rest = sorted(self.observers, key=lambda each: each not in group.voters)
            return Membership((*self.voters, promoted), tuple(rest)).advice(group, repair)
        observers = f", and {placeholder('observers', group.service, *self.observers)}" if self.observers else ""
        code = "masters-even" if group.is_masters else "ensemble-even"
        allow = "" if len(self.voters) % 2 else f"{placeholder('Allow', code)}. "
        return (
            f"Postpone the rest of the membership change: {placeholder('voters', group.service, *self.voters)}{observers}. "
            f"{allow}Then [[recompile]]{f' with {repair}' if repair else '.'}\nAfter that, undo your edit, and [[recompile]]."
        )


def quorum_in(record: Record | None) -> int:
    """The `quorum` setting in a master's record; 0 for any other record."""
    quorum = str(record.options.get("quorum")) if record else ""
    return int(quorum) if quorum.isdecimal() else 0


def votes_needed(record: Record) -> int:
    return quorum_in(record) or majority(len(record.voters))


def can_elect(members: Collection[Sequence[Record]]) -> bool:
    """Whether some of these members could elect a leader. Each is given as the configurations that it may be running with."""
    satisfied = [each for each in members if has_enough_votes(each, members)]
    return bool(members) if len(satisfied) == len(members) else can_elect(satisfied)


def has_enough_votes(own: Sequence[Record], members: Collection[Sequence[Record]]) -> bool:
    """Whether a member gets the votes that it needs, whichever of its possible configurations it runs with."""
    return all(_gets_votes(each, members) for each in own)


def _gets_votes(own: Record, members: Collection[Sequence[Record]]) -> bool:
    if not own.voters:
        return len(members) >= votes_needed(own)
    votes = own.voters.keys() & {each[0].server_key for each in members}
    return own.server_key in votes and own.quorum.is_met_by(votes)


def _role_in(listing: Record | None, member: Record | None) -> Literal["voter", "observer", "absent", "unknown"]:
    """The role that one server's list of servers gives to a member. Masters and standalone servers have no such list."""
    if member is None or listing is None or not listing.voters:
        return "unknown"
    line = listing.options.get(member.server_key)
    if line is None:
        return "unknown" if listing is member else "absent"
    return "observer" if ":observer" in str(line) else "voter"
