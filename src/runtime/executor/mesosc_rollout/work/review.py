"""The review: everything that a run will do, as one ordered list, and the consents that it requires.

`mesosc apply` shows this list for approval (`event`), and the playbook prints it. A consent is the operator's agreement to
downtime, to data loss, or to reverting a colleague's change. For a changed ZooKeeper option, the list has one entry:

    Entry("restart", "zookeeper", ("z1", "z2", "z3"), "zookeeper: rolling restart of …", index=0)

A bundle is a set of node-level files, such as a firewall. Early bundle changes open ports before the services' steps.
"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from hashlib import sha256

from ..base.advice import suggested_flag
from ..base.options import Options
from ..base.wording import listed
from ..cluster.cluster import Cluster, ProbeResults
from ..decisions.bundles import describe_planned, grouped
from ..decisions.damaged_logs import describe_unchecked
from ..decisions.divergence import divergence_of
from ..facts.probe_result import standalone_members
from ..inputs.plan import Plan, Step, started_by
from ..inputs.records import BUNDLE
from ..inputs.types_generated import Consent, Drift, ReviewEvent, ReviewStep
from . import clients, diverged, master_connections, removals, software
from .preflight import Preflight
from .survey import CheckoutState
from .work import Entry, Work

SOFTWARE = ("install", "software")
"""The action and the subject of the step that installs missing software."""


def with_entries(cluster: Cluster, work: Work, steps: Sequence[Entry]) -> Work:
    """Adds the list: missing software, ports to open, the given steps for services, and then the other node-level files."""
    entries = (
        *_software_entries(cluster, work),
        *_bundle_entries(work, is_early=True),
        *steps,
        *_bundle_entries(work, is_early=False),
    )
    return replace(
        work, entries=entries, planned_numbers=tuple(_planned_number(cluster.plan, work, entry) for entry in entries)
    )


def with_bookkeeping(cluster: Cluster, work: Work, hosts: Sequence[str]) -> Work:
    """Lists taking over the lock and updating the records on these hosts as steps.

    Every run does both, so this is only for a run without steps.
    """
    steps = []
    if reached := unlocked_hosts(cluster, work):
        steps.append(Entry("unlock", "lock", reached, "lock: take it over from any other run, and release it"))
    if hosts:
        text = f"records: update /var/lib/mesosc on {listed(hosts)}, without a restart"
        steps.append(Entry("record", "records", tuple(hosts), text))
    return replace(work, entries=tuple(steps))


def unlocked_hosts(cluster: Cluster, work: Work) -> tuple[str, ...]:
    """The hosts whose lock a run without steps takes over."""
    if not cluster.options.flag("unlock") or work.has_steps:
        return ()
    return tuple(host for host in cluster.plan.nodes if host in cluster.reached)


def service_entries(cluster: Cluster, work: Work) -> list[Entry]:
    """An entry for each step that some host still has to take.

    The run can pause before a step, if the operator has yet to confirm a change to the clients that the step would cut off
    (`awaited`). It always pauses after a step that lets the clients switch to new settings (`step.clients`), and after one from
    which --limit or --tags leaves out hosts. The entries after a pause have no hosts.
    """
    result = []
    # No step can begin if --limit leaves out a host whose firewall has ports to open.
    unopened = [change.host for change in work.bundles if change.blocks_steps]
    is_paused = len(work.selection.among(unopened)) < len(unopened)
    for index, step in [(index, step) for index, step in enumerate(work.steps) if step.hosts]:
        is_paused = is_paused or bool(clients.awaited(cluster, work, index))
        hosts = () if is_paused or not work.selection.is_step_tagged(step) else work.selection.among(step.hosts)
        details = (*_postponed(step.hosts, hosts), *_effects(cluster, work, step, hosts))
        spreading = diverged.consents(cluster, work.selection, work.steps, step) if hosts else []
        required = (
            (*_consents(cluster.plan, step), *removals.consents(cluster, work.steps, step), *spreading) if hosts else ()
        )
        # A resync replaces a member's data with a copy from the others. It stops the service first, so even a start is a restart.
        action = step.action if step.host_set.isdisjoint(step.resync) else "restart"
        # The step without a service removes leftovers: services that the cluster file no longer declares.
        caveats = tuple(describe_unchecked(cluster, step)) if hosts and not work.is_restore else ()
        entry = Entry(action, step.service or "leftovers", hosts, step.text, details, required, index, caveats=caveats)
        result.append(replace(entry, diverged_groups=(step.group,)) if spreading else entry)
        is_paused = is_paused or bool(step.clients) or hosts != step.hosts
    return result


def drift(cluster: Cluster, work: Work) -> list[Drift]:
    """The manual changes that this run overwrites. Hosts with the same change share an item."""
    changing = started_by(work.steps) | {(each.host, each.bundle) for each in work.bundles}
    hosts: dict[tuple[str, str, str], list[str]] = {}
    for host in work.selection.nodes:
        for file in cluster.facts_of(host).drift:
            for change in file.changes if (host, file.subject) in changing else ():
                hosts.setdefault((file.subject.removeprefix(BUNDLE), file.path, change), []).append(host)
    return [Drift(hosts=each, subject=name, file=path, change=change) for (name, path, change), each in hosts.items()]


def health_lines(
    cluster: Cluster, cut_off_masters: Sequence[str], latest: ProbeResults | None = None, *, is_review: bool = False
) -> list[str]:
    """A line for each group, such as `zookeeper: 2 of 3 healthy; z1 is the leader; z3 is stopped`.

    The summary of a restore, a maintenance or a failed rollout passes `latest`, the final probes. They show the outcome of the run,
    so no member is still to be added.
    """
    result, health = [], latest or cluster.probe_results
    for group in cluster.plan.groups:
        members, leaving = list(group.members), cluster.plan.host(group.retained)
        # A review precedes all steps, so it counts the server that is being replaced, whose vote the plan still needs.
        # A summary may follow that server's removal.
        if is_review and (leaving, group.service) in health:
            members.append(leaving)
        probe_results = {host: health[host, group.service] for host in members if (host, group.service) in health}
        halted = [host for host, each in probe_results.items() if each.is_out_of_service]
        notable = [f"{listed(halted)} {'are' if halted[1:] else 'is'} out of service"] if halted else []
        others = {host: each for host, each in probe_results.items() if not each.is_out_of_service}
        standalone = standalone_members(probe_results) if group.is_ensemble else []
        notable += [others[host].describe(host, is_standalone=True) for host in standalone if host in others]
        others = {host: each for host, each in others.items() if host not in standalone}
        divergence = divergence_of(cluster, group, probe_results) if members[1:] else None
        notable += [divergence.brief] if divergence else []
        suspects = divergence.suspects if divergence else ()
        if cut_off := [host for host in cut_off_masters if host in others and group.is_masters]:
            notable.append(f"{listed(cut_off)} {'were' if cut_off[1:] else 'was'} cut off from other masters")
        # Each of several leaders has its own data, so no member counts as healthy.
        leaders = [host for host, each in others.items() if each.is_leader] if group.voters else []
        others = {host: each for host, each in others.items() if not (leaders[1:] and each.is_leader)}
        notable += [each.describe(host) for host, each in others.items() if each.status != "working"]
        healthy = sum(each.is_serving is True and host not in (*suspects, *cut_off) for host, each in others.items())
        # Members that this rollout adds to an existing group aren't counted as unhealthy.
        added = (
            set(group.members).difference(group.existing_members, probe_results)
            if group.existing_members and not latest
            else set()
        )
        new = [host for host in group.members if host in added]
        notes = [*notable[:5], *([f"not deployed yet: {listed(new)}"] if new else [])]
        if probe_results:
            count = f"{healthy} of {len(members) - len(new)} healthy"
            summary = f"several leaders ({listed(leaders)})" if leaders[1:] else count
            result.append("; ".join([f"{cluster.plan.title(group)}: {summary}", *notes]))
    return result


def missing_consents(options: Options, work: Work) -> list[str]:
    """The playbook's refusal: a line for each consent to downtime or data loss that its variables don't give."""
    required, lines = work.consents, []
    downtime = [each["reason"] for each in required if each["kind"] == "downtime"]
    if downtime and not (options.flag("allow_downtime") or options.flag("unsafe")):
        lines += [f"This step causes downtime: {reason}" for reason in downtime]
        lines.append(f"To accept the downtime, add {suggested_flag('allow_downtime')}")
    losses = [each for each in required if each["kind"] == "data-loss"]
    names = dict.fromkeys(each["name"] for each in losses)
    if not set(names) <= set(options.names("confirm")):
        reasons = dict.fromkeys(each["reason"] for each in losses)
        lines.append(" ".join([*reasons, f"To confirm that, add {suggested_flag('confirm', *names)}"]))
    return lines


def event(cluster: Cluster, work: Work, *, is_review: bool) -> ReviewEvent:
    steps = [
        ReviewStep(
            number=number,
            action=entry.action,
            subject=entry.subject,
            hosts=list(entry.hosts),
            text=entry.text,
            brief=entry.brief,
            details=list(entry.details),
        )
        for number, entry in enumerate(work.entries, 1)
    ]
    approval = _approval(cluster, work.checkout, steps, work.consents)
    for step, entry in zip(steps, work.entries, strict=True):
        step["details"] += entry.caveats
    cut_off = master_connections.cut_off(cluster, cluster.plan.masters.service)
    return ReviewEvent(
        type="review",
        hosts=len(cluster.reached),
        unreachable=[host for host, facts in cluster.gathered_facts.items() if facts.unreachable],
        # The removed nodes by address: {"192.0.2.3": "z3"}.
        formerNames=cluster.plan.former_names,
        # The cluster file of a stale checkout may not have the current members.
        health=[] if work.checkout.stale else health_lines(cluster, cut_off, is_review=is_review),
        lastChange=work.checkout.latest.describe() if work.checkout.latest else "",
        steps=steps,
        # A maintenance deploys no files, so it overwrites no drift.
        drift=[] if work.operation == "maintenance" else drift(cluster, work),
        clients=clients.planned_lines(cluster.plan, work) if work.operation == "rollout" else [],
        warnings=[*work.warnings, *Preflight(cluster, work).warnings(with_blockers=not work.refusal)],
        consents=work.consents,
        # How messages refer to each step of `mesosc plan`. If only the second of two remains: ["the rollout", "step 1"].
        citations=clients.citations(cluster.plan, work, omitted="the rollout"),
        approval=approval,
    )


def _approval(
    cluster: Cluster, checkout: CheckoutState, steps: Sequence[ReviewStep], required: Sequence[Consent]
) -> str:
    """A digest of the steps and of what they overwrite.

    It omits health and leaders, because those are checked again just before each host is disrupted.
    """
    changing = {host for step in steps for host in step["hosts"]}
    deployed = []
    for host, facts in cluster.gathered_facts.items():
        if host in changing:
            records = [
                *facts.records.values(),
                *facts.pending_records.values(),
                *(b.record for b in facts.bundles.values()),
            ]
            edits = [each.fingerprint for each in facts.drift]
            deployed.append([host, facts.files, facts.owners, edits, sorted(each.line for each in records if each)])
    kinds = [each["kind"] for each in required]
    approved = json.dumps([steps, kinds, deployed, checkout.latest], sort_keys=True)
    return sha256(approved.encode()).hexdigest()


def _software_entries(cluster: Cluster, work: Work) -> Iterator[Entry]:
    hosts: dict[tuple[str, ...], list[str]] = {}
    for host in work.selection.nodes:
        if findings := software.to_install_first(cluster, work, host):
            tarballs = [each["tarball"] for each in software.of(findings) if "tarball" in each]
            sources = [f"from {each['url'] or each['path']}" for each in tarballs]
            hosts.setdefault((software.describe(findings), *sources), []).append(host)
    for (text, *details), own in hosts.items():
        yield Entry(*SOFTWARE, tuple(own), f"software: install on {listed(own)}: {text}", tuple(details))


def _bundle_entries(work: Work, *, is_early: bool) -> Iterator[Entry]:
    for changes in grouped(each for each in work.bundles if each.is_early == is_early):
        first, planned = changes[0], [each.host for each in changes]
        hosts, text = work.selection.among(planned), describe_planned(changes)[0]
        brief = f"{first.kind.verb} on {listed(planned)}"
        yield Entry(first.action, first.name, hosts, text, _postponed(planned, hosts), brief=brief)


def _postponed(planned: Sequence[str], hosts: Sequence[str]) -> tuple[str, ...]:
    now = set(hosts)
    later = [host for host in planned if host not in now]
    return (f"left for a later run on {listed(later)}",) if later else ()


def _effects(cluster: Cluster, work: Work, step: Step, hosts: Sequence[str]) -> Iterator[str]:
    """The details that the review lists below the text of a step."""
    planned = {cluster.plan.host(node) for node in step.nodes}
    differs_from_plan = bool(step.number) and planned != set(step.hosts)
    # The hosts are listed if the text doesn't name the right ones. For leftover services, it names none: "stop marathon".
    if hosts and (step.leftovers or differs_from_plan):
        yield f"this run: {listed(hosts)}"
    yield from install_lines(cluster, work, step, hosts)
    if saving := [host for host in hosts if work.saves_log(step, host)]:
        yield f"backs up the replicated log on {listed(saving)}"
    if saving := [host for host in hosts if removals.backed_up_at_stop(cluster, step, host)]:
        yield f"backs up the data on {listed(saving)} after the stop"
    if hosts and step.ignored_data:
        yield f"starts empty, although {step.ignored_data}"
    if returning := [host for host in hosts if host in step.returning]:
        yield f"starts with the data that is on {listed(returning)}"
    if late := [h for h in hosts if h in step.resync and step.service in cluster.facts_of(h).missed_restore]:
        yield f"the data on {listed(late)} is from before the last restore"


def install_lines(cluster: Cluster, work: Work, step: Step, hosts: Sequence[str]) -> list[str]:
    """Describes what a step installs. The install command itself is omitted, because it can contain a secret."""
    found: dict[str, list[str]] = {}
    for host in hosts:
        if findings := software.to_install_in_step(cluster, work, step, host):
            found.setdefault(f"installs {software.describe(findings)}", []).append(host)
        if step.installs_on(host) and (results := cluster.preflight.get(host)) and step.service in results.installable:
            found.setdefault(f"runs the install command for {step.service}", []).append(host)
    return [f"{text} on {listed(own)}" for text, own in found.items()]


def _consents(plan: Plan, step: Step) -> Iterator[Consent]:
    """The consent to downtime, if the step takes a service down. Adding members or ending an outage requires none."""
    group = plan.group(step.group)
    # Observers restart together while the voters keep serving.
    spares_voters = bool(group.voters) and set(group.voters).isdisjoint(step.hosts)
    # A step doesn't end healthy if the service only recovers in a later one, as when the masters stop for a copy of their log.
    is_down = not step.ends_healthy or step.may_end_quorum or (step.wait == "together" and not spares_voters)
    if is_down and step.kind.disrupts and not step.kind.grows and not step.ends_outage:
        yield Consent(kind="downtime", reason=step.text)


def _planned_number(plan: Plan, work: Work, entry: Entry) -> int:
    """The entry's step number in `mesosc plan`; 0 unless exactly one planned step matches.

    The numbers differ from the review's, because the plan includes completed steps and omits corrections of drift.
    """
    if entry.index is not None:
        return 0 if work.is_restore else work.steps[entry.index].number
    kinds = [(each["action"], each["subject"]) for each in plan.outline]
    own = (entry.action, entry.subject)
    return kinds.index(own) + 1 if kinds.count(own) == 1 else 0
