"""Decides which preflight findings stop a run: those of a service that it is about to start, or a firewall that it changes.

Preflight tests a host's requirements, such as free ports and disk space, and each failed test is a finding. Suppose that a
rollout restarts ZooKeeper on z1, z2 and z3, and z3 has the error `disk-full`:

    all servers are healthy            the finding blocks, and `refusal` begins with "Preflight failed on z3:"
    z1 is down                         the run begins, because it may repair z1, and `require_ready` stops it at z3
    --set ignore_preflight=disk-full   the finding is only a warning

A full restart stops all members of a group at once. The install command is the operator's own command to install a service.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Literal

from ..base.advice import suggested_flag
from ..base.errors import RolloutError
from ..base.options import Options
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..decisions.firewall_hosts import is_firewall
from ..facts.findings import Finding, Results, skewed_clocks
from ..hosts.host import Host
from ..inputs.plan import Step
from ..inputs.quorum import Quorum
from . import software
from .work import Work

type Verdict = Literal["blocks", "deferred", "installed", "warns"]
"""What a finding means for the run.

A `deferred` finding is checked again after the host's install command. An `installed` finding is checked again after
the run has installed the software for it.
"""
type Found = Sequence[tuple[str, Finding]]


class Preflight:
    def __init__(self, cluster: Cluster, work: Work) -> None:
        self.cluster, self.work = cluster, work

    def found(self, verdict: Verdict, hosts: Iterable[str] | None = None) -> Found:
        """The findings with this verdict, on the given hosts or else on all hosts that were checked."""
        results = (
            (host, self.cluster.preflight.get(host)) for host in (self.work.selection.nodes if hosts is None else hosts)
        )
        return [
            (host, finding)
            for host, each in results
            if each is not None
            for finding in each.findings
            if not self._is_moved_aside(host, finding) and self._verdict(host, each, finding) == verdict
        ]

    def refusal(self) -> list[str]:
        """Why the run must not begin. A run that can repair a service does begin, and stops at the first host that isn't ready."""
        blockers = self.found("blocks")
        can_repair = any(not self._errors(step, host) for step in self._steps.values() for host in self._repairs(step))
        # No later check would stop a change of the firewall, or a full restart.
        is_harmful = any(each.cuts_clients for _, each in blockers) or any(map(self._breaks, self._steps.values()))
        return _explained("Preflight failed", blockers) if blockers and (is_harmful or not can_repair) else []

    def blockers(self, step: Step, host: str) -> Found:
        """The findings that keep a host from taking a step.

        A full restart is exempt, because it only begins if the hosts with findings are down.
        """
        is_exempt = not step.kind.starts or step.kind.is_rollback or step.is_full_restart
        return [] if is_exempt else self._errors(step, host)

    def warnings(self, *, with_blockers: bool) -> list[str]:
        return [
            *_lines(self.found("blocks") if with_blockers else ()),
            *_lines(self.found("warns")),
            *(f"{line} (checked again after the install command)" for line in _lines(self.found("deferred"))),
        ]

    @cached_property
    def _steps(self) -> dict[int, Step]:
        """The steps that start a service, unless --tags excludes them."""
        steps = enumerate(self.work.steps)
        return {
            index: step for index, step in steps if step.kind.starts and not self.work.selection.skips(step.service)
        }

    @cached_property
    def _changes_firewall(self) -> bool:
        return any(is_firewall(each.bundle) and each.action in ("install", "update") for each in self.work.bundles)

    def _verdict(self, host: str, results: Results, finding: Finding) -> Verdict:
        """A finding that concerns no service that this run starts is only a warning, unless it is about a firewall."""
        if results.missing and self._awaits_software(host, finding):
            return "installed"
        # The new firewall rules would shut out an address that is connected now.
        if finding.cuts_clients:
            return "warns" if _is_ignored(self.cluster.options, host, finding) else "blocks"
        # Connections that predate a first firewall can survive it, so no health check would reveal an undeclared address.
        if finding.blocks_firewall and self._changes_firewall and not _is_ignored(self.cluster.options, host, finding):
            return "blocks"
        host_steps = {index: step for index, step in self._steps.items() if host in step.host_set}
        starts = [index for index, step in host_steps.items() if finding.service in ("", step.service)]
        if not starts:
            # A finding that affects a framework's tasks counts if the run starts that framework on any host.
            starts = [index for index, step in self._steps.items() if step.hosts and step.service == finding.framework]
        if not starts or self._only_returns(host, finding):
            return "warns"
        # One package can bring the software of another service, such as Java.
        upcoming = [step for index, step in host_steps.items() if index <= starts[0] and index not in results.installed]
        will_install = any(step.service in results.installable and step.installs_on(host) for step in upcoming)
        if finding.may_change_by_installing and will_install:
            return "deferred"
        return "blocks" if finding.is_error and not _is_ignored(self.cluster.options, host, finding) else "warns"

    def _awaits_software(self, host: str, finding: Finding) -> bool:
        """Whether software that the run installs before it starts the finding's service may correct the finding."""
        planned = software.to_install_first(self.cluster, self.work, host)
        for step in [step for step in self._steps.values() if host in step.host_set]:
            planned += software.to_install_in_step(self.cluster, self.work, step, host)
            if step.service == finding.service:
                break
        if finding in planned:
            return True
        # An error that other software corrects is itself in `planned`. Only a daemon's packages and install command have
        # effects that the compiler can't list, so they may correct any error.
        may_follow = any(map(software.is_daemon, planned)) if finding.is_error else bool(planned)
        return finding.may_change_by_installing and may_follow

    def _only_returns(self, host: str, finding: Finding) -> bool:
        """Whether the finding is about slow elections, and the run only brings the server back, which can't make those slower.

        A restore replaces the data that the finding is about.
        """
        if finding.code != "init-limit-short":
            return False
        cluster = self.cluster
        keeps_files = cluster.facts_of(host).files.get(finding.service) == "same"
        return self.work.is_restore or (keeps_files and not cluster.probe_result(host, finding.service).is_serving)

    def _is_moved_aside(self, host: str, finding: Finding) -> bool:
        """Whether the finding is about data that a resync or a restore replaces before the service starts."""
        if finding.code != "data-misplaced":
            return False
        own = [step for step in self._steps.values() if step.service == finding.service and host in step.host_set]
        return bool(own) and (self.work.is_restore or host in own[0].resync)

    def _errors(self, step: Step, host: str) -> Found:
        return [each for each in self.found("blocks", [host]) if each[1].service in ("", step.service)]

    def _repairs(self, step: Step) -> list[str]:
        """The hosts on which the step restarts a service that is down. One agent that is down is not an outage."""
        if not step.kind.restarts_in_place or self.cluster.plan.group(step.group).is_batched:
            return []
        serving = self._serving(step)
        return [host for host, each in serving.items() if each is False or (each is None and step.is_full_restart)]

    def _breaks(self, step: Step) -> bool:
        """Whether the step is a full restart of a member that may be serving, and couldn't start again."""
        serving = self._serving(step) if step.is_full_restart else {}
        return any(self._errors(step, host) for host, each in serving.items() if each is not False)

    def _serving(self, step: Step) -> dict[str, bool | None]:
        """Whether the service is healthy, for each selected host of the step that was probed; None if that is unknown."""
        hosts = [host for host in step.hosts if host in self.work.selection.nodes]
        probe_results = {host: self.cluster.find_probe_result(host, step.service) for host in hosts}
        return {host: probe.is_serving for host, probe in probe_results.items() if probe}


def with_missing_software(host: Host, results: Results) -> Results:
    """Adds which services have an install command, which is a variable of the host, and which software is missing."""
    installable = {each.service for each in host.plan.groups if host.options.install_command(each.service)}
    missing = tuple(
        each
        for each in results.findings
        # The operator's command takes precedence over the cluster file's source of the daemon.
        if each.installs is not None
        and not (each.service in installable and set(each.installs) <= {"daemon", "tarball"})
    )
    return replace(results, installable=frozenset(installable), missing=missing)


def partition(cluster: Cluster, voters: Sequence[str], quorum: Quorum) -> list[str]:
    """Refuses to stop all voters if none of them could connect to a quorum afterward.

    Their open connections prove nothing, because they may predate a firewall.
    """
    reached = [host for host in voters if host in cluster.reached]
    results = {host: cluster.preflight.get(host) or Results(()) for host in reached}
    found = [(host, each) for host in reached for each in results[host].findings if each.blocked_peer]
    blocked = {(host, each.blocked_peer) for host, each in found if not _is_ignored(cluster.options, host, each)}

    def is_blocked(host: str, peer: str) -> bool:
        return (host, peer) in blocked or (host, cluster.plan.address(peer)) in blocked

    # For each voter: the voters, including itself, with which it has a connection in at least one direction.
    votes = [[peer for peer in reached if not (is_blocked(host, peer) and is_blocked(peer, host))] for host in reached]
    if not blocked or any(map(quorum.is_met_by, votes)):
        return []
    return _explained("The servers couldn't form a quorum. Preflight failed", found)


def compare_clocks(cluster: Cluster) -> None:
    add_findings(
        cluster, skewed_clocks({host: each.clock for host, each in sorted(cluster.preflight.items()) if each.clock})
    )


def add_findings(cluster: Cluster, found: Iterable[tuple[str, Finding]]) -> None:
    """Adds findings that one host can't determine alone. Skips the hosts on which preflight hasn't run."""
    for host, finding in found:
        if results := cluster.preflight.get(host):
            cluster.preflight[host] = replace(results, findings=(*results.findings, finding))


def check_again(host: Host, before: Results, attempted: Sequence[Finding], index: int | None) -> Results:
    """Runs preflight again after installing the software for the `attempted` findings, in the step `index` or before all steps.

    If one of them persists, it gets a different remedy, and its software isn't installed again.
    """
    findings = host.preflight().findings
    missing = tuple(each for each in before.missing if each in findings and each not in attempted)
    findings = tuple(_still_missing(each) if each in attempted else each for each in findings)
    installed = before.installed if index is None else before.installed | {index}
    return replace(before, findings=findings, installed=installed, missing=missing)


def _is_ignored(options: Options, host: str, finding: Finding) -> bool:
    is_named = not {"all", host, finding.code}.isdisjoint(options.names("ignore_preflight"))
    return is_named or (bool(finding.framework) and options.flag("unsafe"))


def _still_missing(finding: Finding) -> Finding:
    remedy = "the installation didn't provide it, so check `os`, `packaging` and `software` in the cluster file"
    return replace(finding, remedy=remedy)


def require_ready(cluster: Cluster, work: Work, step: Step, host: str) -> None:
    """Refuses a step on a host with blocking findings.

    These appeared after an installation, or were tolerated to let a repair begin.
    """
    blockers = Preflight(cluster, work).blockers(step, host)
    if blockers:
        results = cluster.preflight.get(host)
        when = " after the install command" if results and results.installed else ""
        lines = _explained(f"Preflight failed{when}", blockers)
        raise RolloutError("\n".join([*lines, f"{step.service} was not started or restarted on {host}."]))


def _explained(title: str, blockers: Found) -> list[str]:
    hosts, codes = dict.fromkeys(host for host, _ in blockers), dict.fromkeys(each.code for _, each in blockers)
    return [
        f"{title} on {listed(hosts)}:",
        *_lines(blockers, ", ".join),
        f"To continue anyway, add {suggested_flag('ignore_preflight', *codes)}",
    ]


def _lines(found: Found, names: Callable[[Iterable[str]], str] = listed) -> list[str]:
    """Hosts with the same finding share a line."""
    hosts = by_key((f"{finding.problem}. Remedy: {finding.remedy}", host) for host, finding in found)
    return [f"{names(dict.fromkeys(each))}: {text}" for text, each in hosts.items()]
