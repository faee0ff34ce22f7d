"""The steps for what the plan doesn't cover: drift, requested restarts, and everything if there was no state file.

`Group.in_advance` has a template for each number of joining and leaving hosts. A template is a list of steps whose `nodes`, `needs_of`
and `source` name parts of the group, such as "joining", instead of hosts. `_with_hosts` fills those in.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster, Member
from ..cluster.membership import quorum_in
from ..inputs.plan import Group, Step
from .empty_start import has_data
from .progress import Progress


@dataclass(frozen=True)
class UnplannedSteps:
    cluster: Cluster
    group: Group
    progress: Mapping[tuple[str, str], Progress]

    def steps(self, todo: Sequence[str], leaving: Sequence[str]) -> list[Step]:
        """`todo` are the members that have to start or restart. Raises RolloutError if no template fits."""
        group, service, has_state_file = self.group, self.group.service, self.cluster.plan.has_state_file
        if not todo and not leaving:
            return []
        if leaving and has_state_file:
            raise RolloutError(f"{service} is still on {listed(leaving)}, which the plan doesn't cover. [[Replan]].")
        new = [host for host in todo if not has_state_file and self.cluster.member(group, host).file_state == "new"]
        joining = [host for host in new if host in group.voters or not group.voters]
        unreachable = [host for host in group.voters if host not in self.cluster.reached]
        if unreachable and (leaving or (joining and any(map(has_data, self.cluster.members(group, group.voters))))):
            raise RolloutError(
                f"The members of {service} change, and {listed(unreachable)} can't be reached. Without a state file, it is "
                f"unknown which members have the data. Bring {listed(unreachable)} back, and [[again]]."
            )
        # If no voter has data, this is the group's first start, and `EmptyStart` decides whether it can do without those hosts.
        absent = unreachable if joining else []
        # The key "1 0" means that one voter joins and no host leaves. A group without voters has one template, "any".
        template = group.in_advance.get(f"{len(joining) + len(absent)} {len(leaving)}", group.in_advance.get("any"))
        if (
            template is None
            or self._changes_watched_setting(todo)
            or self._lacks_election(template)
            or self._continues_membership_change(todo, new, leaving)
        ):
            raise RolloutError(f"The steps for {service} depend on the deployed state. [[Replan]].")
        parts = {
            "staying": [host for host in group.members if host not in new and host not in absent],
            "joining": joining,
            "first": joining[:1],
            "rest": joining[1:],
            "observers": [host for host in new if host not in joining],
            "leaving": leaving,
        }
        installs = any(self._may_lack_package(each) for each in self.cluster.members(group, todo))
        return [replace(_with_hosts(step, group, parts, todo), may_install=installs) for step in template]

    def _changes_watched_setting(self, todo: Sequence[str]) -> bool:
        """Such a change needs more than a restart, so no template covers it."""
        group = self.group
        watched = {host: {*group.watched, *group.watched_on.get(host, ())} for host in todo}
        return any(watched[host].intersection(self.progress[host, group.service].changes) for host in todo)

    def _continues_membership_change(self, todo: Sequence[str], new: Sequence[str], leaving: Sequence[str]) -> bool:
        """A template would take the rest of an interrupted membership change for a rolling restart.

        That only matters for voters whose settings still differ. Unexpected lists count if hosts leave, because a removal could end
        their quorum.
        """
        if not self.group.voters or not any(self.progress[host, self.group.service].changes for host in todo):
            return False
        return self._has_vacated_hosts() or (bool(leaving) and self._have_unexpected_lists(new))

    def _lacks_election(self, steps: Sequence[Step]) -> bool:
        """Whether these steps, which were planned in advance, would lower the masters' quorum without an election."""
        members = [each for each in self.cluster.members(self.group, self.group.voters) if each.host_record]
        is_lowered = bool(members) and all(
            quorum_in(each.host_record) > quorum_in(each.planned_record) for each in members
        )
        return is_lowered and not self.cluster.plan.has_state_file and not any(step.quorum for step in steps)

    def _may_lack_package(self, member: Member) -> bool:
        """Whether the member's package may have to be installed.

        Drift or a requested restart is no reason to run the install command.
        """
        changes = self.progress[member.host, member.group.service].changes
        return member.host_record is None or "release" in changes or "packaging" in changes

    def _have_unexpected_lists(self, new: Sequence[str]) -> bool:
        """Whether the voters' lists differ from each other, or already include a new host.

        The steps planned in advance assume neither. A new host that is already listed was either reinstalled or never started.
        """
        voters = self.cluster.members(self.group, (host for host in self.group.voters if host not in new))
        lists = [each.voter_addresses for voter in voters for each in voter.possible_records]
        planned = [each.planned_record for each in self.cluster.members(self.group, new) if each.planned_record]
        is_listed = any(own.server_address(own.server_key) in each.values() for own in planned for each in lists)
        return is_listed or len({frozenset(each) for each in lists}) > 1

    def _has_vacated_hosts(self) -> bool:
        """Whether an interrupted rollout has removed a member, or has never started one.

        The other members may still count its vote.
        """
        occupied = {host for host, _ in self.cluster.ownership.own}
        return any(
            host in self.cluster.reached and host not in occupied for host in self.cluster.ownership.former_hosts
        )


def _with_hosts(step: Step, group: Group, parts: Mapping[str, Sequence[str]], todo: Sequence[str]) -> Step:
    """Replaces the placeholders in a step that was planned in advance.

    Such a step's `nodes` are keys of `parts`. If `parts["leaving"]` is `["z3"]`, "stop {leaving}" becomes "stop z3". A
    placeholder in the text normally stands for the hosts that take the step. Only a copy of the data, which has a `source`, names
    two different parts: "stop {staying}, and copy … to {joining}".
    """
    hosts = [host for part in step.nodes for host in parts[part] if host in todo or not step.kind.restarts_in_place]
    needed = [host for part in step.needs_of for host in parts[part] if host in group.voters or not group.voters]
    text = step.text_for_one if len(hosts) == 1 else step.text
    return replace(
        step,
        text=re.sub("{(.*?)}", lambda match: listed(parts[str(match[1])] if step.source else hosts), text),
        hosts=tuple(hosts),
        needs_of=tuple(needed),
        # The planned count only applies to voters. In a group without voters, it is limited to the number of other members.
        needs_count=step.needs_count if group.voters else min(step.needs_count, max(0, len(needed) - 1)),
        source=parts[step.source][0] if step.source else "",
    )
