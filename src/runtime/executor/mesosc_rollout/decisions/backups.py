"""Decides which hosts take a backup before a risky change, and when a rerun keeps the backup of an earlier run.

A configuration doesn't show whether it was backed up, so the hosts list their backups until the rollout is complete.

For an upgrade of z1, z2 and z3, `BackupPlanner.result` gives the plan's backup step the three hosts, each with the reason
"upgrade". If that run is interrupted, the next one depends on how far it got:

    no server was upgraded    a new backup is taken, because it includes the later writes
    z1 was upgraded           the backup step gets no hosts, because only the first backup is from before the upgrade

To tell these apart, each backup stores digests of the members' configurations at the time it was ordered. `plan.change`
identifies the change that a backup belongs to. `step.abandons` marks a removal after which no member has the data.

A plan that was compiled without a state file has a backup step just in case, and the risk is derived from the hosts' records
(their configurations) instead.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from hashlib import sha256

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster, Member
from ..facts.facts import Backup
from ..inputs.plan import Group, Step
from ..inputs.records import BUNDLE, SECRET, Record, differences

RISKS = {"upgrade": "upgrade", "data-move": "data move", "membership": "membership change", "manual": "removal"}
"""The name of each risk in messages, by the reason stored in an archive.

A backup before a removal has the reason `manual`, because no version of the backup script prunes those archives.
"""


@dataclass(frozen=True)
class BackupOrder:
    """The arguments for the backups of one run."""

    id: str = ""
    state_digests: str = ""
    reasons: Mapping[tuple[str, str], str] = frozendict()
    """The backups to take, as keys of RISKS by host and service. A master takes its backup while a step has stopped it."""
    stale: frozenset[str] = frozenset()
    """The hosts that save their data although no member of their ensemble is known to be healthy."""


@dataclass(frozen=True)
class BackupPlanner:
    """Adds the backups to the steps that remain, which `RemainingSteps` in remaining_steps.py has determined."""

    cluster: Cluster
    steps: Sequence[Step]
    selected: Sequence[str]
    """The hosts that --limit includes."""
    now: float

    def result(self) -> tuple[list[Step], BackupOrder]:
        """The steps, with hosts for the backups. Raises RolloutError if no host can take a required backup."""
        plan = self.cluster.plan
        steps = [self._with_hosts(step) if step.kind.done_when == "backed_up" else step for step in self.steps]
        reasons = self._masters_backups()
        stale: set[str] = set()
        for step in [step for step in steps if step.kind.done_when == "backed_up" and step.hosts and not step.abandons]:
            group = plan.group(step.group)
            reasons.update({(host, step.service): self._risk_to(group) for host in step.hosts})
            stale.update(() if self._serving(group) else step.hosts)
        if not reasons:
            return steps, BackupOrder()
        if self._begun:
            return steps, BackupOrder(self._begun.id, self._begun.state_digests, reasons, frozenset(stale))
        state_digests = ",".join(sorted(self._current_digests))
        return steps, BackupOrder(f"{plan.change}.{round(self.now)}", state_digests, reasons, frozenset(stale))

    def _with_hosts(self, step: Step) -> Step:
        if step.abandons:
            stops = [each for each in self.steps if each.group == step.group and each.kind.shrinks]
            hosts = [host for each in stops for host in each.hosts if self.cluster.plan.node(host) in step.nodes]
            due = [host for host in hosts if is_due_before_removal(self.cluster, host, step.service)]
            return replace(step, hosts=tuple(due))
        group = self.cluster.plan.group(step.group)
        risk = self._risk_to(group)
        # Returning hosts start a removed ensemble again with the data that they kept, so it isn't in service for a backup.
        # An ensemble that starts empty has nothing to back up.
        is_starting = any(each.returning or each.ignored_data for each in self.steps if each.group == group.name)
        if not risk or is_starting or self._is_kept(group):
            return step
        step = replace(step, hosts=tuple(self._hosts_for(step, group)))
        # Without a state file, the planned text couldn't name the risk.
        if self.cluster.plan.has_state_file:
            return step
        return replace(step, text=f"{step.service}: back up {listed(step.hosts)} before the {RISKS[risk]}")

    def _masters_backups(self) -> dict[tuple[str, str], str]:
        masters = self.cluster.plan.masters
        installed = self._installed(masters, masters.backup_nodes)
        hosts = [each.host for each in installed if not _is_skipped(self.cluster, each.host)]
        risk = self._risk_of(masters) if hosts else ""
        return {(host, masters.service): risk for host in hosts if risk}

    def _risk_to(self, ensemble: Group) -> str:
        """The first risk among the groups whose risky changes begin with a backup of this ensemble; empty if there is none."""
        return next(filter(None, (self._risk_of(self.cluster.plan.group(name)) for name in ensemble.protects)), "")

    def _risk_of(self, group: Group) -> str:
        """The risk of the group's steps, as a key of RISKS. Steps that only correct drift have none, even if they are from a risky plan."""
        steps = [step for step in self.steps if step.group == group.name]
        changes = {name for step in steps for host in step.hosts for name in _changes(self.cluster.member(group, host))}
        if not changes:
            return ""
        if self.cluster.plan.has_state_file:
            return group.risk
        if changes & {"release", "packaging"}:
            return "upgrade"
        if changes.intersection(group.data_settings):
            return "data-move"
        has_data = self._installed(group, group.members)
        return "membership" if has_data and any(step.hosts and step.changes_membership for step in steps) else ""

    def _is_kept(self, ensemble: Group) -> bool:
        """Whether an earlier run's backup of the ensemble is kept instead of taking a new one.

        Until the change has begun, a new backup is better, because it includes the later writes.
        """
        backups = [each for each in self._backups if each.service == ensemble.service and each.host in ensemble.members]
        if self._begun:
            return any(each.id == self._begun.id for each in backups)
        members = self._installed(ensemble, ensemble.members)
        may_serve = any(each.data_probe_result.is_serving is not False for each in members)
        return not may_serve and any(each.change == self.cluster.plan.change for each in backups)

    @cached_property
    def _backups(self) -> list[Backup]:
        """The backups on the reachable hosts, oldest first. A backup on an unreachable host is no substitute for a new one."""
        backups = [each for facts in self.cluster.facts.values() if not facts.unreachable for each in facts.backups]
        return sorted(backups, key=lambda each: each.time)

    @cached_property
    def _begun(self) -> Backup | None:
        """The newest backup, if it was taken for this change and the change has begun since, or may have begun."""
        plan, newest = self.cluster.plan, self._backups[-1] if self._backups else None
        if newest is None or newest.change != plan.change:
            return None
        state_digests = set(newest.state_digests.split(","))
        members = {host for group in plan.groups if not group.is_batched for host in group.members}
        may_be_wiped = any("new" in self.cluster.facts_of(host).files.values() for host in members)
        if may_be_wiped or not members <= self.cluster.facts.keys():
            # A member that was reachable for the backup may have taken the change before it was lost.
            return None if self._current_digests == state_digests else newest
        # A digest that the backup lacks is a change since then.
        return None if self._current_digests <= state_digests else newest

    @cached_property
    def _current_digests(self) -> set[str]:
        """Digests of the cluster's state, for detecting whether a change has begun since a backup.

        They cover the voters that still have to leave, and each configuration that a service has or was about to get.
        An unreachable host adds no digest.
        """
        plan = self.cluster.plan
        stops = [step for step in self.steps if step.kind.shrinks and step.changes_membership]
        state = {_digest(*sorted({plan.address(host) for step in stops for host in (*step.hosts, *step.unreachable)}))}
        for group in [group for group in plan.groups if not group.is_batched]:
            for member in self.cluster.members(group, group.members):
                records = [each for each in (member.host_record, member.pending_record) if each]
                state.update(_digest(plan.address(member.host), _settings(each)) for each in records)
        return state

    def _hosts_for(self, step: Step, group: Group) -> list[str]:
        """The hosts that take the backup: the healthy members, because others may lack recent writes, or else every member with data."""
        if "all" in self.cluster.options.names("skip_backup"):
            return []
        resynced = {host for each in self.steps if each.group == group.name for host in each.resync}
        members = [each for each in self._installed(group, step.nodes) if each.host not in resynced]
        serving = self._serving(group)
        eligible = [
            each for each in members if (each.host in serving if serving else each.data_probe_result.data == "present")
        ]
        hosts = [each.host for each in eligible if not _is_skipped(self.cluster, each.host)]
        if not hosts:
            raise RolloutError(
                f"This change begins with a backup of {step.service}, but none of {listed(step.nodes)} can take it: "
                "a server must be reachable, healthy, and not in [[variable skip_backup]]. "
                f"To continue without a backup, add {suggested_flag('skip_backup', 'all')}"
            )
        # If --limit excludes them all, the rollout pauses before this step.
        return [host for host in hosts if host in self.selected] or hosts

    def _installed(self, group: Group, hosts: Sequence[str]) -> list[Member]:
        return [each for each in self.cluster.members(group, hosts) if each.presence in ("deployed", "imported")]

    def _serving(self, group: Group) -> list[str]:
        """The members that count as healthy.

        An imported server counts unless it is known to be down, because the health check may not fit it. If it isn't
        healthy after all, its backup fails.
        """
        members = [
            each for each in self._installed(group, group.members) if each.data_probe_result.is_serving is not False
        ]
        return [each.host for each in members if each.presence == "imported" or each.probe_result.is_serving]


def _is_skipped(cluster: Cluster, host: str) -> bool:
    return not {"all", host}.isdisjoint(cluster.options.names("skip_backup"))


def _changes(member: Member) -> list[str]:
    """The names of the settings that the rollout changes on this member. "release" is the daemon's version."""
    planned = member.planned_record
    if planned is None or member.file_state == "new":
        return ["all settings"]
    if member.file_state == "changed" and member.host_record is None:
        # The deployed version is unknown, so the change may be an upgrade.
        return ["release"]
    return [
        name
        for record in (member.host_record, member.pending_record)
        if record
        for name in differences(record, planned)
    ]


def is_due_before_removal(cluster: Cluster, host: str, service: str) -> bool:
    """Whether the host saves its data before a removal.

    Every member with a backup script does, whether or not it is healthy. A rerun takes another backup, which includes
    the later writes.
    """
    return f"{BUNDLE}{service}-backup" in cluster.facts_of(host).bundles and not _is_skipped(cluster, host)


def _settings(record: Record) -> str:
    """Leaves out the digests of files and secrets, which depend on the checkout."""
    ignored = ("files", "role", "ensembles", "aliasedServers", "consents", "references")
    settings = {name: value for name, value in record.service.items() if name not in ignored}
    return SECRET.sub("", json.dumps(settings, sort_keys=True))


def _digest(*words: str) -> str:
    return sha256(" ".join(words).encode()).hexdigest()[:8]
