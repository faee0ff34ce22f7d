"""Describes a restore as `Work`, so that it shares preflight, the firewall and the state file with a rollout."""

from dataclasses import replace

from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..decisions import firewall
from ..decisions.bundles import BundleChange, bundle_changes
from ..decisions.firewall_hosts import is_firewall
from ..facts.facts import Facts
from ..inputs.plan import Step
from ..inputs.records import differences
from ..stages.decide import former_host_warnings, work_of
from ..work import stopped
from ..work.request import Request
from ..work.survey import Survey
from ..work.work import Work
from .restore import Restore


def work_for(cluster: Cluster, request: Request, survey: Survey, restore: Restore) -> Work:
    """The restore's effect on the deployed files, as the steps of a rollout, which are never executed.

    Preflight, --diff and the state file depend only on these steps. Bundles are node-level files, such as a firewall.
    """
    changing = [host for host in restore.hosts("swap") if gets_planned_files(cluster, restore, host)]
    # Step 0 removes the former servers, and only counts as done at the end of the restore. It has the dummy service "former",
    # because an empty name would hold back the changes to all bundles on its hosts until then.
    steps = [Step("stop", service="former", hosts=tuple(restore.to_retire), leftovers=restore.to_retire)]
    for group in cluster.plan.groups:
        members = [host for host in changing if host in group.members]
        hosts = tuple(host for host in members if restore.plan.services[host] == group.service)
        steps.append(Step("replace", service=group.service, group=group.name, hosts=hosts, may_install=True))
    # Old and new servers never run at the same time, so no host needs temporary rules from the other hosts.
    changes = firewall.staged(cluster, (), bundle_changes(cluster))
    # `staged` splits a firewall's change into an early part, which opens ports, and a late one, which closes them.
    opening = [each for each in changes if each.is_early and each.host in restore.servers]
    bundles = [each for each in changes if _belongs_to(cluster, survey, restore, each) or each in opening]
    # The dummy step "others" has the hosts with services or bundles that the restore leaves alone. It is never done, so the
    # run doesn't count as complete. The state file therefore keeps the services that the cluster file has dropped, and the
    # nodes keep the addresses of such services' hosts, so that a later rollout can still remove them.
    others = {each.host for each in changes if each not in bundles}
    others.update(host for host in cluster.facts if _services(cluster.facts[host]) - restore.services_on(host))
    steps.append(Step("stop", service="others", hosts=tuple(sorted(others))))
    warnings = former_host_warnings(cluster, cluster.ownership.former_hosts)
    for service in dict.fromkeys(restore.plan.services.values()):
        stops = stopped.describe(cluster, service, restore.hosts("start"))
        warnings += [f"{each} The restore starts it again." for each in stops]
    if pending := dict.fromkeys(each.host for each in changes if is_firewall(each.bundle) and each not in bundles):
        warnings.append(f"A restore closes no ports. [[Rollout]] to update the firewall on {listed(pending)}.")
    work = work_of(cluster, request, survey, steps, warnings, bundles)
    return replace(work, left_out=tuple((host, restore.plan.services[host]) for host in restore.left_out))


def _belongs_to(cluster: Cluster, survey: Survey, restore: Restore, change: BundleChange) -> bool:
    """Whether the restore applies this change of a bundle.

    A stale checkout must not revert a colleague's change, such as how many backups to keep, unless the restored
    server needs the change.
    """
    # `files` is "same" if the bundle's service is already as planned. Otherwise, it gets new files, which may need the
    # update.
    is_needed = change.action != "update" or cluster.facts[change.host].files.get(change.service) != "same"
    is_restored = change.service in restore.services_on(change.host) and change.host not in restore.left_out
    # `lacking` has the deployments on the hosts that this checkout isn't known to include.
    return is_restored and (is_needed or not survey.checkout.lacking)


def gets_planned_files(cluster: Cluster, restore: Restore, host: str) -> bool:
    """False if an earlier run has given the server the files of a different cluster file. A server only gets files once."""
    if host in restore.servers_before("swapped"):
        return True
    service = restore.plan.services[host]
    deployed, planned = cluster.facts[host].records.get(service), cluster.compiled.record(host, service)
    return not (deployed and planned and differences(deployed, planned))


def _services(facts: Facts) -> set[str]:
    """The services that are deployed on the host, that the plan removes from it, or that the cluster file declares for it."""
    # `files` is "off" for a service that must not run on the host.
    return {
        *facts.owners,
        *facts.services_to_remove,
        *(service for service, files in facts.files.items() if files != "off"),
    }
