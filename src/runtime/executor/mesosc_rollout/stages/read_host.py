"""Takes the lock on one host, and reads its facts, which host/rollout/gather.sh reports."""

import shlex
from dataclasses import replace
from typing import NamedTuple

from ..base.errors import UnreachableError
from ..facts.drift import FileDrift, parse_drift
from ..facts.facts import Facts, parse_facts
from ..facts.findings import Results
from ..hosts.connection import Command
from ..hosts.host import COMMAND_SECONDS, Host
from ..inputs.scripts import ANY_SERVICE
from ..work.request import Request

REJOIN_SECONDS = 15
"""How long a leaving server may take to rejoin, before the run does without its vote."""


class Reading(NamedTuple):
    facts: Facts
    preflight: Results | None = None


def read_host(
    host: Host, request: Request, locked: set[str], *, replaces: str = "", with_preflight: bool = False
) -> Reading:
    """Adds the host to `locked` as soon as it has answered, so that its lock is released even if a later command fails.

    `replaces` says whose lock to take over: that of "any" run, of none (""), or of one holder.
    """
    # If the cluster has no roles, the plan's nodes may be hosts that were removed from it.
    has_files = host.name in host.plan.nodes and bool(host.plan.groups)
    own = host.read(f"{host.name}/.services/gather").decode() if has_files else ""
    with_preflight = with_preflight and has_files
    stopping = sorted({step.service for step in host.plan.steps if step.kind.shrinks})
    # `gather` takes five arguments for each service. `left` asks whether a service that the plan removes is still here.
    words = [word for service in stopping for word in (service, "left", "", "", "")] + shlex.split(own)
    variables = {"replaces": replaces, "with_preflight": str(with_preflight), "is_review": str(request.is_review)}
    if request.maintenance and request.maintenance["reboots"]:
        variables["with_storage"] = "True"
    command = Command(ANY_SERVICE, ("gather", *words), variables, COMMAND_SECONDS + 60)
    try:
        reply, results = host.run_with_preflight(command) if with_preflight else (host.run_locked(command), None)
        locked.add(host.name)
        facts = parse_facts(host.name, host.compiled.with_current_digests(reply.lines), host.clock.now())
        facts = _with_drift(host, _with_retained(host, facts))
        return Reading(facts if request.is_restore else _with_undeployed_members(host, facts), results)
    except UnreachableError as error:
        return Reading(Facts(unreachable=str(error)))


def _with_retained(host: Host, facts: Facts) -> Facts:
    unchecked = host.options.names("unchecked")
    services = [each for each in host.retained if each in facts.records and each not in unchecked]
    if not services or facts.lock:
        return facts
    return replace(
        facts, leaving_voter_probe_results={service: host.probe(service, REJOIN_SECONDS) for service in services}
    )


def _with_undeployed_members(host: Host, facts: Facts) -> Facts:
    """Probes the servers and masters that don't have mesosc's files. The facts include no probe of them, but they may have data."""
    if facts.lock:
        return facts
    own = [each for each in host.plan.groups if each.voters and host.name in each.members]
    new = [each for each in own if facts.files.get(each.service) == "new"]
    # A joining host may have data from an earlier membership.
    returning = [
        each
        for each in new
        if host.name not in each.existing_members and (facts.removed_services or not each.existing_members)
    ]
    # A member without its files was reinstalled, for example.
    unrecorded = [each for each in new if host.name in each.existing_members]
    return replace(
        facts,
        leftover_data={each.service: host.probe(each.service) for each in returning},
        unrecorded_members={each.service: host.probe(each.service) for each in unrecorded},
    )


def _with_drift(host: Host, facts: Facts) -> Facts:
    """Adds the differences of the files that were edited on the host."""
    bundles = [name for name, each in facts.bundles.items() if each.state == "drifted"]
    drift: list[FileDrift] = []
    for subject in sorted([*facts.drifted_services, *bundles]):
        record = host.compiled.record(host.name, subject)
        if record is None:
            continue
        command = Command(host.script(subject), ("drift",), seconds=COMMAND_SECONDS, has_secret_output=True)
        lines = host.run_locked(command).lines
        if "end" not in lines:
            problem = f"The drifted files of {subject} on {host.name} can't be read. [[Again]]."
            return replace(facts, problem=problem)
        drift += parse_drift(subject, lines, record.options)
    return replace(facts, drift=tuple(drift)) if drift else facts
