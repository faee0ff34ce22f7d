"""Checks that the hosts can take the new files, and records there that a rollout begins. No service is touched yet.

A bundle is a set of node-level files, such as a firewall, and its name has the prefix `BUNDLE`. The `owner` is the cluster's name
and ID. Under that owner, each host lists the cluster's deployed addresses, and the pending ones of a rollout that has begun.
"""

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.wording import listed
from ..cluster.cluster import Cluster
from ..facts.probe_result import words_after
from ..hosts.connection import Label
from ..hosts.host import INSTALL_SECONDS, Host
from ..hosts.hosts import Hosts
from ..inputs.compiled_output import CompiledOutput
from ..inputs.records import BUNDLE, incomparable_secrets
from ..work.work import Work

PREPARATION = Label("preparation")


def require_compatible(hosts: Hosts, cluster: Cluster, work: Work) -> None:
    """The part of `prepare_hosts` that changes nothing, for a review."""
    names = [host for host in _reached(cluster, work) if _needs_comparison(cluster, work, host)]
    hosts.on_each(names, PREPARATION, lambda host: _compare(host, cluster, work))


def prepare_hosts(hosts: Hosts, cluster: Cluster, work: Work) -> None:
    """Contacts only the hosts with something to prepare, of which there are usually none."""

    def prepare(host: Host) -> None:
        _compare(host, cluster, work)
        record_intent(host, cluster, work)
        for service in _containers(cluster.compiled, work, host.name):
            # The image is pulled in advance, because the safety check only permits a restart for a short time, which a pull could
            # outlast. A failure is ignored here: the step reports it, after any install command has run.
            host.call(service, "pull_image", wait=INSTALL_SECONDS)

    def has_work(host: str) -> bool:
        return (
            _records_intent(cluster, work, host)
            or bool(_containers(cluster.compiled, work, host))
            or _needs_comparison(cluster, work, host)
        )

    hosts.on_each(list(filter(has_work, _reached(cluster, work))), PREPARATION, prepare)


def _reached(cluster: Cluster, work: Work) -> list[str]:
    return [host for host in work.selection.nodes if host in cluster.reached]


def _needs_comparison(cluster: Cluster, work: Work, host: str) -> bool:
    return any(_shares_host(cluster, host) or _unknown_secrets(cluster, host, each) for each in changing(work, host))


def _compare(host: Host, cluster: Cluster, work: Work) -> None:
    """Refuses files that clash with another cluster's, and secrets that differ from the host's."""
    services = changing(work, host.name)
    for service in services if _shares_host(cluster, host.name) else ():
        clashes = host.checked(host.call(service, "clashes", cluster.ownership.owner), "Comparing files failed")
        if words_after("clash", clashes):
            lines = [f"Other clusters on {host.name} require different contents in files of {service}:"]
            raise RolloutError("\n".join([*lines, *words_after("clash", clashes), "Nothing was changed."]))
    for service in services:
        _compare_secrets(host, cluster, service)


def record_intent(host: Host, cluster: Cluster, work: Work) -> None:
    """Stores the pending addresses on one host, with a command such as `intend "prod 1f0c9a2e" z1 192.0.2.1 z2 192.0.2.2`."""
    if _records_intent(cluster, work, host.name):
        # An earlier run may have started a node that is unreachable now.
        earlier = cluster.facts_of(host.name).pending_addresses.get(cluster.ownership.owner, frozenset())
        # Each node is a pair of its name and its address.
        nodes = [node for node in cluster.plan.nodes.items() if node[0] in cluster.reached or node[1] in earlier]
        # Hosts that have left the cluster file are listed too, because a restore may need their data, and an imported cluster
        # has no other record of them. They are no longer nodes, so their address serves as their name.
        nodes += [(address, address) for address in cluster.ownership.former_hosts if address in cluster.reached]
        words = [cluster.ownership.owner, *(word for node in nodes for word in node)]
        host.checked(host.call("", "intend", *words), "Recording the rollout failed")


def changing(work: Work, host: str) -> list[str]:
    """The services and bundles that get new files."""
    services = {step.service for step in work.steps if step.kind.starts and host in step.host_set}
    bundles = [each.bundle for each in work.bundles if each.host == host and each.kind.writes_node_files]
    return [*sorted(services), *bundles]


def _containers(compiled: CompiledOutput, work: Work, host: str) -> list[str]:
    records = [compiled.record(host, each) for each in changing(work, host)]
    return [each.name for each in records if each and each.service.get("packaging") == "container"]


def _shares_host(cluster: Cluster, host: str) -> bool:
    return any(where == host for where, _ in cluster.ownership.foreign)


def _records_intent(cluster: Cluster, work: Work, host: str) -> bool:
    """Whether the host has to record the new nodes.

    If this run is killed, the next one must find them even if they are no longer declared.
    """
    if not any(step.hosts for step in work.steps):
        return False
    stored = cluster.facts_of(host).deployed_addresses.get(cluster.ownership.owner, frozenset())
    return not stored.issuperset(cluster.plan.nodes.values())


def _unknown_secrets(cluster: Cluster, host: str, service: str) -> list[str]:
    facts, planned = cluster.facts_of(host), cluster.compiled.record(host, service)
    record = facts.bundles[service].record if service in facts.bundles else facts.records.get(service)
    if record is None or planned is None or cluster.options.flag("replace_secrets"):
        return []
    return incomparable_secrets(record, planned)


def _compare_secrets(host: Host, cluster: Cluster, service: str) -> None:
    """Compares secrets on the host.

    The plan can't compare digests from another output directory, because they have a different key.
    """
    names = _unknown_secrets(cluster, host.name, service)
    if not names:
        return
    lines = host.checked(host.call(service, "compare_secrets"), "Comparing secrets failed")
    different = [name for name in names if name not in words_after("equal", lines) and "all-equal" not in lines]
    if different:
        verb, title = "may differ" if "incomparable" in lines else "differs", service.replace(BUNDLE, "")
        raise RolloutError(
            f"The secret in {listed(different)} of {title} on {host.name} {verb} from yours, which `mesosc plan` "
            "couldn't see. A colleague may have rotated it. Update your secrets. Then [[recompile]]. "
            f"To replace the host's secret, add {suggested_flag('replace_secrets')}\nNothing was changed."
        )
