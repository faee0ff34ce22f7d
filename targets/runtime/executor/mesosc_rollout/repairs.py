"""Finds the members whose data is damaged, and the way to repair members during a membership change."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Literal

from .advice import placeholder
from .hosts.report import Report
from .plan import Group
from .state.records import Record


@dataclass(frozen=True)
class Members:
    """The nodes that are members now, by name. The rest of a membership change is left out."""

    voters: tuple[str, ...] = ()
    observers: tuple[str, ...] = ()
    stranded: tuple[str, ...] = ()
    """The hosts that wait for a quorum as a voter that no other server lists yet. They count as what they were before."""

    @staticmethod
    def of(records: Mapping[str, Record | None], waiting: Collection[str], node_of: Callable[[str], str]) -> Members:
        """`records` are by host. `waiting` has the hosts that are running but not ready."""
        voters, observers, stranded = [], [], []
        for host, record in records.items():
            role = _role_in(record, record)
            if host in waiting and role == "voter":
                seen = {_role_in(other, record) for name, other in records.items() if name != host}
                if seen in ({"observer"}, {"absent"}):
                    stranded.append(host)
                    role = seen.pop()
            if role == "observer":
                observers.append(node_of(host))
            elif role != "absent":
                voters.append(node_of(host))
        return Members(tuple(voters), tuple(observers), tuple(stranded))

    def differ_from(self, group: Group) -> bool:
        return set(self.voters) != set(group.voters) or {*self.voters, *self.observers} != set(group.members)

    def advice(self, group: Group, repair: str = "") -> str:
        """A resync or a full restart deploys the files of the cluster file, so they must not begin the next step of the change."""
        observers = f", and {placeholder('observers', group.service, *self.observers)}" if self.observers else ""
        return (
            f"Postpone the rest of the membership change: {placeholder('voters', group.service, *self.voters)}{observers}. "
            f"Then [[recompile]]{f' with {repair}' if repair else '.'}\nAfter that, undo your edit, and [[recompile]]."
        )


def quorum_in(record: Record) -> int:
    """0 unless it is a master's."""
    options = record.service.get("options")
    quorum = str(options.get("quorum")) if isinstance(options, dict) else ""
    return int(quorum) if quorum.isdecimal() else 0


def _role_in(listing: Record | None, member: Record | None) -> Literal["voter", "observer", "absent", "unknown"]:
    """What one server's list says about a member. Masters and standalone servers have no list."""
    options = listing.service.get("options") if listing and listing.voters else None
    if member is None or not isinstance(options, dict):
        return "unknown"
    line = options.get(f"server.{member.service.get('id')}")
    if line is None:
        return "unknown" if listing is member else "absent"
    return "observer" if ":observer" in str(line) else "voter"


def first_data_id(owner: str, group: str, founders: Sequence[str]) -> str:
    """The first half names the group; find-copies.ts derives it too. The second half differs if it starts empty on other hosts."""
    own, founded = (sha256(" ".join([owner, group, *more]).encode()).hexdigest() for more in ((), founders))
    return own[:6] + founded[6:12]


def latest_restore(reports: Mapping[str, Report]) -> tuple[int, list[str]]:
    """Its epoch, and the members that have its data ID. 0 and none if the data was never restored."""
    matches = {host: re.fullmatch(r"restore-(\d+)", each.data_id) for host, each in reports.items()}
    epochs = {host: int(match[1]) for host, match in matches.items() if match}
    latest = max(epochs.values(), default=0)
    return latest, [host for host, epoch in epochs.items() if epoch == latest]


def caught_up_hosts(reports: Mapping[str, Report]) -> list[str]:
    """The servers that missed a restore, but serve in one epoch with a restored server. They have its data under their old ID."""
    serving = {host: each for host, each in reports.items() if each.status in ("working", "leading") and each.epoch}
    _, restored = latest_restore(reports)
    epochs = {each.epoch for host, each in serving.items() if host in restored}
    return [host for host, each in serving.items() if host not in restored and each.epoch in epochs]


def late_members(reports: Mapping[str, Report], voters: tuple[str, ...]) -> list[str]:
    """The members whose data is from before a restore that a majority has. It may serve again, but its old logs remain."""
    epoch, restored = latest_restore(reports)
    if 2 * sum(host in voters for host in {*restored, *caught_up_hosts(reports)}) <= len(voters):
        return []
    others = {host: each for host, each in reports.items() if host not in restored}
    # Imported data has no ID, and neither has that of an interrupted first start.
    return [host for host, each in others.items() if each.data_id or 0 < (each.epoch or 0) < epoch]


def describe_ids(reports: Mapping[str, Report]) -> str:
    return ", ".join(f"{host} has {each.data_id}" for host, each in sorted(reports.items()) if each.data_id)


def foreign_hosts(reports: Mapping[str, Report], first_id: str) -> list[str]:
    """The members that evidently have another cluster's data. A restore or a rename separates the ID from `first_id`.

    The result is also empty if the IDs differ, and nothing shows which is right. So compare the IDs to detect a conflict.
    """
    counts = Counter(each.data_id for each in reports.values() if each.data_id)
    likely = [each for each in counts if each.startswith((first_id[:6], "restore-"))]
    likely = likely or [each for each, count in counts.items() if 2 * count > sum(counts.values())]
    likely = likely or [each.data_id for each in reports.values() if each.data_id and each.status == "leading"]
    if len(counts) > 1:
        return [host for host, each in reports.items() if len(likely) == 1 and each.data_id not in ("", *likely)]
    alone = [host for host, each in reports.items() if each.status == "sole" and not each.data_id]
    has_ensemble = counts or any(each.status in ("working", "leading", "starting") for each in reports.values())
    return alone if has_ensemble else []
