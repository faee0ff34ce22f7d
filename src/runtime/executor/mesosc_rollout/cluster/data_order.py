"""Decides which copies of a group's data are current. `mesosc restore` ranks copies by the same rules (fixtures/data-order.json)."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256
from typing import Literal

from ..facts.probe_result import NOT_RUNNING, ProbeResult
from ..inputs.plan import Group

type DataStatus = Literal["current", "older", "foreign", "unknown"]
"""`older` data is from before the latest restore, and `foreign` data has another history."""


def first_data_id(owner: str, group: str, founders: Sequence[str]) -> str:
    """The data ID of a group that starts empty.

    The first half identifies the group, and find-copies.ts derives it in the same way. The second half depends on the
    founding hosts, so the ID differs if the group starts empty again on other hosts.
    """
    own, founded = (sha256(" ".join([owner, group, *more]).encode()).hexdigest() for more in ((), founders))
    return own[:6] + founded[6:12]


def restored_data_id(epoch: int) -> str:
    """Restored data gets a new ID, which later rollouts pass on to new and resynced members."""
    return f"restore-{epoch}"


def _restore_epoch(data_id: str) -> int:
    """The epoch of the restore in a data ID; 0 for data that was never restored."""
    match = re.fullmatch(r"restore-(\d+)", data_id)
    return int(match[1]) if match else 0


@dataclass(frozen=True)
class DataOrder:
    """Compares the copies of a group's data. `probe_results` has one copy for each host."""

    owner: str
    group: Group
    probe_results: Mapping[str, ProbeResult]

    @cached_property
    def ids(self) -> dict[str, str]:
        """The data ID of each host that has one.

        Imported data has no ID, and neither has the data of an interrupted first start.
        """
        return {host: each.data_id for host, each in self.probe_results.items() if each.data_id}

    @cached_property
    def current_id(self) -> str:
        """The ID of the current data; empty if that is ambiguous.

        In order of preference, it is the ID of the latest restore, the group's own ID, the majority's ID, or the leader's ID.
        """
        counts, own = Counter(self.ids.values()), first_data_id(self.owner, self.group.name, ())[:6]
        candidates = (
            sorted(filter(_restore_epoch, counts), key=_restore_epoch)[-1:]
            or [each for each in counts if each.startswith(own)]
            or [each for each, count in counts.items() if 2 * count > len(self.ids)]
            or [each for host, each in self.ids.items() if self.probe_results[host].status == "leading"]
        )
        return candidates[0] if len(candidates) == 1 else ""

    @property
    def restore_epoch(self) -> int:
        return _restore_epoch(self.current_id)

    def status_of(self, host: str) -> DataStatus:
        probe = self.probe_results[host]
        if probe.data_id and self.current_id:
            return "current" if probe.data_id == self.current_id else "older" if self.restore_epoch else "foreign"
        if probe.data_id:
            return "unknown"
        if 0 < (probe.epoch or 0) < self.restore_epoch:
            return "older"
        if self.is_ahead(host):
            return "foreign"
        # After a host was reinstalled, its package may have started a standalone server.
        has_ensemble = self.ids or any(
            each.status in ("working", "leading", "starting") for each in self.probe_results.values()
        )
        return "foreign" if probe.status == "sole" and probe.data != "unknown" and has_ensemble else "unknown"

    def is_ahead(self, host: str) -> bool:
        """Whether a server that is down has a later epoch than the serving ensemble.

        If so, that epoch is from a different history.
        """
        serving = [
            each for each in self.probe_results.values() if each.status in ("working", "leading") and each.data_id
        ]
        epochs, probe = [each.epoch for each in serving if each.epoch], self.probe_results[host]
        return bool(epochs) and probe.status in (*NOT_RUNNING, "restarting") and (probe.epoch or 0) > max(epochs)

    def hosts(self, status: DataStatus) -> list[str]:
        return [host for host in self.probe_results if self.status_of(host) == status]

    @cached_property
    def caught_up(self) -> list[str]:
        """The servers that missed a restore, but now serve in the same epoch as a restored server.

        They have received the restored data from the leader, although they still have their old data ID.
        """
        serving = {
            host: each.epoch for host, each in self.probe_results.items() if each.status in ("working", "leading")
        }
        restored = self.hosts("current") if self.restore_epoch else []
        epochs = {epoch for host, epoch in serving.items() if host in restored and epoch}
        return [host for host, epoch in serving.items() if host not in restored and epoch in epochs]

    @cached_property
    def missed_restore(self) -> list[str]:
        """The hosts that missed a restore which a majority of the voters has.

        Even if such a host serves again, its old logs remain.
        """
        voters = {*self.hosts("current"), *self.caught_up}
        return self.hosts("older") if self.group.quorum.is_met_by(voters) else []

    @property
    def with_wrong_data(self) -> list[str]:
        """The hosts whose data is known to be wrong.

        If the data IDs differ and this list is empty, it is unknown whose data is right.
        """
        return self.hosts("foreign") or self.missed_restore

    def is_newest(self, host: str) -> bool:
        """Whether the host has restored data that no majority is known to have. A resync could then destroy the only copy."""
        return self.status_of(host) == "current" and bool(self.hosts("older")) and not self.missed_restore

    def describe(self) -> str:
        return ", ".join(f"{host} has {self.ids[host]}" for host in sorted(self.ids))
