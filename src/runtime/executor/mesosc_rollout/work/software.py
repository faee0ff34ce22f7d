"""Decides when a run installs the software that preflight has found missing: before all steps, or during a step.

Suppose that z1 already runs a service, and preflight's findings say that it lacks Java and the ZooKeeper package:

    to_install_first     default-jre-headless   it can't disturb a service
    to_install_in_step   zookeeper              it can disturb one, so it waits for the step that starts ZooKeeper on z1

In a step, the host first needs a permit from the gate, which checks that the cluster can do without the host.
"""

from collections.abc import Iterable, Sequence

from ..cluster.cluster import Cluster
from ..facts.findings import Finding
from ..inputs.plan import Plan, Step
from ..inputs.types_generated import Software, StartMessageOperation
from .work import Work


def is_enabled(plan: Plan, operation: StartMessageOperation) -> bool:
    """Whether the run installs software.

    `restart`, `stop` and `start` don't, because they deploy nothing from the cluster file.
    """
    return plan.install and operation != "maintenance"


def to_install_first(cluster: Cluster, work: Work, host: str) -> list[Finding]:
    """The software that can't affect a running service. All hosts install it at once, before the first step."""
    missing = _missing(cluster, work, host)
    if not missing:
        return []
    services = {group.service for group in cluster.plan.groups if work.selection.is_tagged(group.service)}
    if work.is_restore:
        services = {step.service for step in work.steps if host in step.host_set}
        if not services:
            return []
    return [
        each for each in missing if each.service in ("", *services) and not _needs_permit(cluster, work, host, each)
    ]


def to_install_in_step(cluster: Cluster, work: Work, step: Step, host: str) -> list[Finding]:
    """The software that a host installs at its turn in a step. Only a planned upgrade changes the version of a daemon."""
    if not step.kind.starts or step.kind.is_rollback:
        return []
    own = [
        each
        for each in _missing(cluster, work, host)
        if each.service == step.service and _needs_permit(cluster, work, host, each)
    ]
    return [each for each in own if step.installs_on(host) or not _is_upgrade(each)]


def is_daemon(finding: Finding) -> bool:
    return finding.installs is not None and "daemon" in finding.installs


def of(findings: Iterable[Finding]) -> list[Software]:
    """The software that corrects these findings, without duplicates."""
    return distinct(each.installs for each in findings if each.installs is not None)


def describe(findings: Sequence[Finding]) -> str:
    """The names of the software, separated by commas. Omits the text of a command, which can contain a password."""
    software = of(findings)
    daemons = [each["daemon"] for each in software if "daemon" in each]
    names = [
        *("the rest of an interrupted installation" for each in software if "resumes" in each),
        *sorted(each["package"] for each in software if "package" in each),
        *(f"{each['services'][0]} with its command" for each in daemons if each["command"]),
        *(name for each in daemons for name in each["packages"]),
        *(each["tarball"]["title"] for each in software if "tarball" in each),
        *(f"the user {each['user']}" for each in software if "user" in each),
    ]
    return ", ".join(distinct(names))


def distinct[Item](items: Iterable[Item]) -> list[Item]:
    """Removes duplicates and keeps the order. Unlike a set, this works for items that can't be hashed."""
    result: list[Item] = []
    for item in items:
        if item not in result:
            result.append(item)
    return result


def _missing(cluster: Cluster, work: Work, host: str) -> tuple[Finding, ...]:
    results = cluster.preflight.get(host) if is_enabled(cluster.plan, work.operation) else None
    return results.missing if results else ()


def _is_upgrade(finding: Finding) -> bool:
    return any("daemon" in each and each["daemon"]["isUpgrade"] for each in of([finding]))


def _needs_permit(cluster: Cluster, work: Work, host: str, finding: Finding) -> bool:
    """Whether the installation has to pass the gate.

    A daemon's packages can replace any service on the host, including a service of another cluster or one without a record.
    """
    if not is_daemon(finding):
        return False
    facts = cluster.facts_of(host)
    # `facts.owners` has the services that the host reports. The plan may list further ones, from the state file or an import.
    is_deployed = any(host in group.existing_members for group in cluster.plan.groups) or host in cluster.plan.imported
    may_have_services = bool(facts.unreachable or facts.owners) or is_deployed
    return may_have_services or any(map(_is_upgrade, _missing(cluster, work, host)))
