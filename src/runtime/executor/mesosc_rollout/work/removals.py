"""Handles removals that abandon data, because no member with that data remains.

Removing one ZooKeeper server abandons nothing, but removing the whole ensemble `main` does. The operator confirms that by
typing the name `main`, which the plan has in `step.abandons`. For an ensemble on z1, z2 and z3:

    consents            "The data of main on z1, z2 and z3 is abandoned: no member that has it remains."
    stopping_together   ["z1", "z2", "z3"]
    last_quorum         "2"

The data stays on the disks, and `describe` lists its directories for the summary. Leftover services are those that the hosts
still have, although neither the cluster file nor a planned step mentions them.
"""

from collections.abc import Iterator, Sequence

from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..decisions.backups import is_due_before_removal
from ..facts.probe_result import words_after
from ..hosts.failures import Failures
from ..hosts.host import Host
from ..inputs.plan import Step
from ..inputs.records import BUNDLE
from ..inputs.types_generated import Consent
from .notes import Notes

WITH_VOTERS = ("zookeeper", "mesos-master")
"""The daemons that have data. They are listed here, because plan.json doesn't describe leftover services."""
ASSEMBLY_SECONDS = 20
"""How long a host waits for the others of its batch. Its permit must outlast that."""
HEAD_START_SECONDS = 0.2
"""How much earlier the leader stops than its followers.

No write commits until the next election, which takes at least this long.
"""


def consents(cluster: Cluster, steps: Sequence[Step], step: Step) -> list[Consent]:
    """The consents for data that the step abandons.

    Replacing one member's data (a resync) abandons none, because it is only permitted if a majority has all writes.
    """
    hosts = by_key((name, host) for host in step.hosts for name in _abandoned(cluster, step, host).values())
    reasons = {
        name: f"The data of {name} on {listed(each)} is abandoned: no member that has it remains."
        for name, each in hosts.items()
    }
    # Starting a new group without the old group's data needs the consent too, because the old members' stop may be left
    # for a later run, or their hosts may be unreachable.
    starts_empty = step.hosts and step.joins and step.wait == "together" and not step.returning
    for stop in steps if starts_empty else ():
        former = (*stop.hosts, *stop.unreachable)
        if stop.abandons and stop.kind.shrinks and stop.service == step.service and former:
            reasons[stop.abandons] = f"{step.service} starts without the data of {stop.abandons} on {listed(former)}."
    return [Consent(kind="data-loss", reason=reason, name=name) for name, reason in reasons.items()]


def stopping_together(cluster: Cluster, step: Step) -> list[str]:
    """The hosts that must stop at the same time.

    If they stopped one at a time, the remaining members would acknowledge writes that the stopped members and their backups lack.
    """
    return [host for host in step.hosts if _abandoned(cluster, step, host)]


def await_batch(host: Host, ready: set[str], count: int, failures: Failures, *, is_leader: bool) -> None:
    """Delays a stop until `count` hosts are `ready`, because the duration of their safety checks differs."""
    ready.add(host.name)
    deadline = host.clock.now() + ASSEMBLY_SECONDS
    while len(ready) < count and host.clock.now() < deadline:
        if failures:
            raise RolloutError(f"{host.name} was not stopped, because the members stop together.")
        host.clock.sleep(0.02)
    if not is_leader:
        host.clock.sleep(HEAD_START_SECONDS)


def backed_up_at_stop(cluster: Cluster, step: Step, host: str) -> list[str]:
    """The services that the host backs up after their stop.

    The earlier backup step only proves that backups work before anything stops. Its archives lack the last writes.
    """
    return [each for each in _abandoned(cluster, step, host) if is_due_before_removal(cluster, host, each)]


def last_quorum(cluster: Cluster, step: Step, host: str, *, is_unmanaged_standalone: bool) -> str:
    """The quorum that a removed host records, for decisions/returning_data.py to read if the host is declared again.

    It is 0 if other members keep the data, and empty if it is unknown whether the whole group is removed.
    """
    if step.abandons:
        quorum = step.quorums.get(cluster.plan.node(host), 0)
        # A standalone server that a package has started on a reinstalled host records 0, because after
        # its stop nothing else shows that its data isn't the ensemble's.
        return "0" if is_unmanaged_standalone and quorum > 1 else str(quorum)
    return "0" if cluster.plan.group(step.group).voters and not _abandoned(cluster, step, host) else ""


def kept_data(cluster: Cluster, step: Step, host: str, lines: Sequence[str]) -> Iterator[str]:
    """A sentence for each abandoned service whose directories `stop` has listed."""
    facts = cluster.facts_of(host)
    for service, name in _abandoned(cluster, step, host).items():
        bundle = facts.bundles.get(f"{BUNDLE}{service}-backup")
        backups = f", and its backups in {bundle.record.settings.get('to')}" if bundle and bundle.record else ""
        if directories := words_after(f"kept {service}", lines):
            yield f"The data of {name} stays in {listed(directories)}{backups}"


def describe(notes: Notes) -> list[str]:
    hosts = by_key((text, host) for host, text in sorted(notes.kept_data))
    advice = ["To bring the data back, declare the same roles on these hosts again."] if hosts else []
    return [*(f"{text}, on {listed(each)}." for text, each in hosts.items()), *advice]


def _abandoned(cluster: Cluster, step: Step, host: str) -> dict[str, str]:
    """The services whose data the step abandons on the host, each with the name that confirms the loss."""
    if not step.kind.shrinks:
        return {}
    # A step with a number comes from the plan. For any other step, the host's records show which services have data.
    if step.number:
        return {step.service: step.abandons} if step.abandons else {}
    facts = cluster.facts_of(host)
    records = [facts.records.get(service) for service in step.leftovers.get(host, (step.service,))]
    with_data = [each for each in records if each and each.service["program"] in WITH_VOTERS]
    names = {each.name: str(each.service.get("role", each.name)) for each in with_data}
    return {service: name for service, name in names.items() if name not in _staying_roles(cluster)}


def _staying_roles(cluster: Cluster) -> set[object]:
    """The roles that stay in the cluster.

    The records of a renamed ensemble still have its former name, so that name counts too.
    """
    groups = [group for group in cluster.plan.groups if group.voters]
    records = [cluster.facts_of(host).records.get(each.service) for each in groups for host in each.voters]
    return {*(group.role for group in groups), *(each.service.get("role") for each in records if each)}
