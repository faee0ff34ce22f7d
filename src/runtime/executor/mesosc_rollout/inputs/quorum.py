"""Decides what a quorum is.

src/compiler/model/quorum.ts does the same, and both pass the cases in test/helpers/quorums.json.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass


def majority(count: int) -> int:
    """The smallest number that is more than half of `count`."""
    return count // 2 + 1


@dataclass(frozen=True)
class Quorum:
    """A quorum has more than half of the weight in more than half of the groups."""

    groups: Sequence[Mapping[str, int]]
    """The weight of each voter, by group. A plain majority is one group in which every voter has the weight 1."""
    is_weighted: bool
    is_known: bool = True
    """If the groups are unknown, only all voters together are certain to be a quorum."""

    @staticmethod
    def of(voters: Iterable[str], weights: Sequence[Mapping[str, int]] = ()) -> Quorum:
        return Quorum(weights or [dict.fromkeys(voters, 1)], bool(weights))

    @staticmethod
    def in_options(voters: Iterable[str], options: Mapping[str, object]) -> Quorum:
        """The quorum of a server with `group.1=1:2:3` and `weight.1=2`. Its voters are named `server.1` and so on.

        ZooKeeper ignores weights without groups, and a group without any weight. A record may have a secret
        instead of a group or a weight. That isn't a string, and makes the quorum unknown.
        """
        if any(name.startswith(("group.", "weight.")) and isinstance(each, dict) for name, each in options.items()):
            return Quorum([dict.fromkeys(voters, 1)], is_weighted=True, is_known=False)

        def weight_of(server_id: str) -> int:
            weight = str(options.get(f"weight.{server_id}"))
            return int(weight) if weight.isdecimal() else 1

        lists = [ids.split(":") for name, ids in options.items() if name.startswith("group.") and isinstance(ids, str)]
        groups = [{f"server.{each}": weight_of(each) for each in ids} for ids in lists]
        return Quorum.of(voters, [group for group in groups if any(group.values())])

    def is_met_by(self, voters: Iterable[str]) -> bool:
        present = set(voters)
        if not self.is_known:
            return all(present.issuperset(group) for group in self.groups)

        def agrees(group: Mapping[str, int]) -> bool:
            return sum(group.get(voter, 0) for voter in present) >= majority(sum(group.values()))

        return sum(map(agrees, self.groups)) >= majority(len(self.groups))

    def is_met_without(self, absent: Iterable[str]) -> bool:
        return self.is_met_by({voter for group in self.groups for voter in group}.difference(absent))

    def among(self, voters: Iterable[str]) -> Quorum:
        """The quorum in the middle of a membership change. Groups and weights have no interim form, so they stay."""
        return self if self.is_weighted else Quorum.of(voters)
