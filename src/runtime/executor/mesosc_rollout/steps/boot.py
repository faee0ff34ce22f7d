"""Enables the deployed services that wouldn't start at boot. A step that starts a service enables it too."""

from __future__ import annotations

from ..base.store import Table
from ..base.wording import listed
from ..inputs.plan import started_by
from ..run import review
from ..run.run import Run
from ..run.task import Result, Task


def plan(run: Run) -> list[review.Entry]:
    started = started_by(run.rollout.steps)
    selected = set(run.rollout.selected)
    found: dict[str, list[str]] = {}
    for group in [group for group in run.plan.groups if run.is_tagged(group.service)]:
        for host in group.members:
            is_disabled = host in selected and group.service in run.cluster.facts_of(host).disabled_services
            if is_disabled and (host, group.service) not in started:
                found.setdefault(group.service, []).append(host)
    return [
        review.Entry("enable", service, tuple(own), f"{service}: enable at boot on {listed(own)}, without a restart")
        for service, own in found.items()
    ]


def hosts(run: Run) -> list[str]:
    """The hosts with a service to enable, of which there are usually none."""
    if not run.may_change_hosts:
        return []
    return list(dict.fromkeys(host for entry in review.entries(run, "enable") for host in entry.hosts))


def enable(task: Task) -> Result:
    host = task.host
    for service in [entry.subject for entry in review.entries(task.run, "enable") if host.name in entry.hosts]:
        host.checked(host.call("", "enable_at_boot", service), f"Enabling {service} failed")
        _enabled(task.run, service).put(True, host.name)
    return {"changed": True}


def describe_done(run: Run) -> list[str]:
    done = {entry.subject: sorted(_enabled(run, entry.subject).names()) for entry in review.entries(run, "enable")}
    return [f"Enabled {service} at boot on {listed(own)}." for service, own in done.items() if own]


def _enabled(run: Run, service: str) -> Table[bool]:
    return Table(run.store, f"enabled-{service}")
