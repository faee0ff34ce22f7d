"""Determines which bundles of node-level files a run has to deliver or remove.

A bundle is a set of files that changes without restarting a service, such as a firewall or the backup script. If z2 has an
outdated backup script, `bundle_changes` returns `BundleChange("z2", "bundle@zookeeper-backup", "update", "zookeeper")`. The
action is "repair" instead if the files were edited on the host.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..cluster.ownership import describe_conflict
from ..inputs.kinds import KINDS, Action, Kind
from ..inputs.plan import Step, started_by
from ..inputs.records import BUNDLE, Record


@dataclass(frozen=True)
class BundleChange:
    host: str
    bundle: str
    """The bundle's name with the prefix `BUNDLE`, or the name of a service whose scripts are updated."""
    action: Action
    service: str
    """The service that the files belong to; empty if there is none."""
    is_early: bool = False
    """Whether the change precedes the steps of the services; see firewall.py."""
    blocks_steps: bool = False
    """Whether the steps of the services must wait for this change."""
    rules: str = ""
    """A firewall's temporary rules."""

    @property
    def kind(self) -> Kind:
        return KINDS[self.action]

    @property
    def updates_scripts(self) -> bool:
        return not self.bundle.startswith(BUNDLE)

    @property
    def name(self) -> str:
        return f"{self.bundle}-scripts" if self.updates_scripts else self.bundle[len(BUNDLE) :]

    @property
    def key(self) -> str:
        return f"{self.host} {self.bundle} {self.action}"


def bundle_changes(cluster: Cluster) -> list[BundleChange]:
    """Compares the bundles on the hosts with the compiled ones, without a state file.

    Raises RolloutError for a bundle of another cluster.
    """
    compiled, facts, ownership, changes = cluster.compiled, cluster.facts, cluster.ownership, []
    for host in [host for host in facts if host in cluster.reached]:
        planned, found = compiled.bundles(host), facts[host].bundles
        # Removals come first, because a new bundle may need the paths of a removed one.
        for bundle, deployed in found.items():
            if bundle not in planned and (host, bundle) not in ownership.foreign_bundles:
                changes.append(BundleChange(host, bundle, "remove", _service_of(deployed.record)))
        for bundle, record in planned.items():
            if bundle not in found:
                changes.append(BundleChange(host, bundle, "install", _service_of(record)))
            elif (host, bundle) in ownership.foreign_bundles:
                raise RolloutError(describe_conflict(compiled.plan, host, bundle[len(BUNDLE) :], found[bundle].owner))
            elif found[bundle].state != "same" or found[bundle].owner != ownership.owner:
                action: Action = "repair" if found[bundle].state == "drifted" else "update"
                changes.append(BundleChange(host, bundle, action, _service_of(record)))
    return changes


def script_updates(cluster: Cluster, steps: Sequence[Step]) -> list[BundleChange]:
    """Updates the outdated scripts of services that no step starts.

    The other services get their new scripts with their other files.
    """
    started = started_by(steps)
    return [
        BundleChange(host, service, "update", service)
        for host, facts in cluster.facts.items()
        for service in sorted(facts.services_with_old_scripts)
        if host in cluster.reached and (host, service) not in started
    ]


def describe_planned(changes: Iterable[BundleChange]) -> list[str]:
    """A line for each change, such as `zookeeper-backup: update on z1 and z2, without a restart`."""
    return [f"{each[0].name}: {each[0].kind.verb} on {_hosts(each)}, without a restart" for each in grouped(changes)]


def around(
    steps: Iterable[str], changes: Sequence[BundleChange], describe: Callable[[Iterable[BundleChange]], list[str]]
) -> list[str]:
    """The lines of the steps and of the changes, in the order of the run."""
    early, late = [each for each in changes if each.is_early], [each for each in changes if not each.is_early]
    return [*describe(early), *steps, *describe(late)]


def describe_done(changes: Iterable[BundleChange]) -> list[str]:
    return [f"{each[0].kind.past} {each[0].name} on {_hosts(each)}." for each in grouped(changes)]


def grouped(changes: Iterable[BundleChange]) -> list[list[BundleChange]]:
    """Groups the changes, so that the same change on several hosts is one step."""
    return list(by_key(((each.bundle, each.action), each) for each in changes).values())


def _hosts(changes: Iterable[BundleChange]) -> str:
    return listed(each.host for each in changes)


def _service_of(record: Record | None) -> str:
    return str(record.service.get("service", "")) if record else ""
