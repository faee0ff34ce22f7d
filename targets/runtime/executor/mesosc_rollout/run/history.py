"""Records each deployment on the hosts, and detects a checkout that lacks the latest one. docs/reference/state.md lists the rules."""

from __future__ import annotations

import re
from collections.abc import Sequence
from hashlib import sha256
from typing import NamedTuple

from ..base.advice import offer
from ..base.errors import RolloutError
from ..base.store import Table
from ..inputs.checkout import Checkout
from ..inputs.deployment import Deployment
from ..inputs.plan import Step
from ..inputs.state_file import State
from . import clients, schedule
from .run import Run, RunTable

UNKNOWN = "unknown"
"""In place of a goal: the state file was rebuilt from the hosts, so it doesn't show what the cluster file is based on."""
MAINTENANCE = ".maintenance"
"""Follows the cluster in the history of the runs that deploy nothing, and so make no checkout stale."""
_KEYED_DIGEST = re.compile(r"\b([0-9a-f]{8}):[0-9a-f]{32}\b")

_standings: RunTable[Standing] = RunTable("standing")


class Standing(NamedTuple):
    """How this checkout relates to the hosts' latest deployment."""

    own: Deployment = Deployment()
    latest: Deployment | None = None
    seen: str = ""
    """The goal of the latest deployment that the checkout is known to include."""
    reverts: str = ""
    """Why a change from this checkout would undo somebody's work; empty if it wouldn't."""
    warnings: tuple[str, ...] = ()
    stale: str = ""
    """The first message for a stale checkout. A restore or a maintenance continues with such a checkout."""


def standing(run: Run) -> Standing:
    return _standings(run).get() or Standing()


def latest_of(run: Run, owner: str) -> Deployment | None:
    cluster = owner.replace(" ", "-")
    found = [each for host in run.cluster.facts.values() for each in host.deployments if each.cluster == cluster]
    return max(found, key=lambda each: (each.number, each.time, each.outcome != "started")) if found else None


def inspect(run: Run, state: State) -> None:
    """Precedes every write of the state file, because a modified file would block the `git pull` that a refusal advises."""
    checkout, cluster = Checkout(run.project.directory), run.cluster.ownership.owner.replace(" ", "-")
    # An operator who reviews the run sees what was compiled.
    if not run.scope.has_review:
        checkout.require_compiled()
    latest = latest_of(run, run.cluster.ownership.owner)
    unfinished = latest if latest and latest.outcome != "finished" else Deployment()
    own = Deployment(
        cluster=cluster,
        run=run.holder.token,
        number=latest.number + 1 if latest else 1,
        time=int(run.controller.now()),
        by=_printable(run.holder.name),
        mesosc=run.plan.mesosc,
        goal=_goal(run),
        checkout=_digest(f"{run.holder.name} {checkout.directory}"),
        commit=checkout.commit,
        uncommitted=" ".join(checkout.uncommitted),
        overrides=checkout.overrides,
        client_advice=unfinished.client_advice or _client_advice(run),
        joining=unfinished.joining,
    )
    if latest and _is_same_goal(own.goal, latest.goal):
        run.resumed.put(latest)
    result = _compare(checkout, own, latest, state) if latest else Standing(own, seen=state.seen)
    stale = result.reverts
    if latest and stale and run.scope.operation != "rollout":
        stale = f"This checkout is stale: it lacks the last change ({latest.describe()})."
    if run.scope.maintenance:
        own = own._replace(cluster=cluster + MAINTENANCE, command=run.maintenance["command"])
        result = Standing(own, latest, state.seen)
    elif stale and run.scope.is_restore:
        # The recovery from an outage must not depend on a colleague's checkout.
        result = result._replace(reverts="", warnings=(result.reverts,))
    _standings(run).put(result._replace(stale=stale))
    if result.reverts and not run.scope.has_review and not run.options.flag("revert"):
        raise RolloutError(f"{result.reverts}\nThen [[recompile]]. To revert the change instead, add {offer('revert')}")


def begin(run: Run, steps: Sequence[str]) -> None:
    """From here on, each command that changes a host first records the deployment there."""
    text = _printable("; ".join(steps)) or ("verified the hosts" if is_open(run) else "updated records")
    if not run.scope.is_dry_run:
        own = standing(run).own._replace(steps=text if len(text) <= 300 else f"{text[:300]}…")
        changes = "\t".join(map(_printable, run.plan.changed_settings if run.scope.operation == "rollout" else ()))
        own = own._replace(changes=changes if len(changes) <= 1000 else f"{changes[:1000]}…")
        own = own._replace(joining=_joining(run, run.rollout.steps))
        run.deployment.put(own._replace(awaited_clients=clients.were_awaited(run), confirmed=clients.confirmed(run)))


def final_line(run: Run) -> str:
    """For the release of the lock. The first host decides, because the outcome depends on the results of all hosts."""
    lines: Table[str] = Table(run.store, "history-line")
    if lines.get() is None and (own := run.deployment.get()):
        is_paused = not run.scope.is_restore and run.has_work_left
        outcome = "failed" if run.has_failed else "paused" if is_paused else "finished"
        own = own._replace(awaited_clients=own.awaited_clients or clients.has_reached_stop(run))
        begun = [step for index, step in enumerate(run.rollout.steps) if run.probes(index).get()]
        lines.put(own._replace(outcome=outcome if _has_effect(run) else "undone", joining=_joining(run, begun)).line)
    return lines.get() or ""


def is_open(run: Run) -> bool:
    """Whether the latest deployment didn't finish. A run that verifies all hosts is then recorded, even without a step."""
    latest, is_whole = standing(run).latest, set(run.plan.nodes) <= set(run.rollout.selected) & run.cluster.reached
    return latest is not None and latest.outcome != "finished" and is_whole and not standing(run).reverts


def inherited_advice(run: Run) -> list[str]:
    """A plan lacks the changes to clients whose steps an earlier run has completed."""
    if standing(run).own.client_advice == _client_advice(run):
        return []
    return [
        "The steps of an earlier, unfinished run also affect clients. "
        "Compare each client, including your monitoring, with `mesosc client-config --for NAME`."
    ]


def seen(run: Run) -> str:
    own = run.deployment.get()
    return own.goal if own and _has_effect(run) else standing(run).seen


def _compare(checkout: Checkout, own: Deployment, latest: Deployment, state: State) -> Standing:
    # Only a rollout records `files`. If it noted no goal, it preceded the hosts' history.
    base = state.seen or ("" if any("files" in each.service for each in state) else UNKNOWN)
    change = f"({latest.describe()}): {latest.steps}."
    if _is_same_goal(own.goal, latest.goal):
        return Standing(own, latest, base if _is_same_goal(base, latest.goal) else latest.goal)
    if _minor_version(latest) > _minor_version(own):
        reason = f"mesosc {own.mesosc} would revert the files of a newer version {change} Upgrade mesosc."
        return Standing(own, latest, base, reason)
    has_git = bool(own.commit and latest.commit)
    is_own, has_seen = own.checkout == latest.checkout, _is_same_goal(base, latest.goal)
    continues_own_work = is_own and (has_seen or not has_git or checkout.descends_from(latest.commit))
    if continues_own_work or (has_seen and not checkout.is_behind(latest.commit)) or checkout.contains(latest):
        return Standing(own, latest, latest.goal)
    if base == UNKNOWN and not has_git:
        warning = f"Neither a state file nor Git shows whether this checkout includes the last change {change}"
        return Standing(own, latest, base, warnings=(warning,))
    command = "git pull --unshallow" if checkout.is_shallow() else "git pull"
    advice = f"Update the cluster file and the state file{f' with `{command}`' if own.commit else ''}."
    if latest.uncommitted:
        advice += " If that change is still uncommitted, its author has to commit and push it first."
    return Standing(own, latest, base, f"This checkout is stale, and would revert the last change {change} {advice}")


def _joining(run: Run, steps: Sequence[Step]) -> str:
    joins = [(step, host) for step in steps if step.kind.grows for host in run.plan.group(step.group).voters]
    added = {f"{step.service}@{run.plan.address(host)}" for step, host in joins if host in step.hosts}
    return " ".join(sorted(added.union(standing(run).own.joining.split())))


def _has_effect(run: Run) -> bool:
    for index, step in enumerate(run.rollout.steps):
        if step.kind.done_when != "backed_up" and run.in_effect(index):
            return True
    if run.finished_bundles() or run.may_have_changed.get():
        return True
    is_outdated = any(run.cluster.facts_of(host).outdated for host in run.rollout.selected)
    return not run.has_failed and (is_outdated or (is_open(run) and not schedule.pending_groups(run)))


def _goal(run: Run) -> str:
    """`SETTINGS`, or `SETTINGS.KEY.SECRETS`: digests of secrets are only comparable if they have the same key."""
    records = [run.project.record(host, group.service) for group in run.plan.groups for host in group.members]
    records += [each for host in run.plan.nodes for each in run.project.bundles(host).values()]
    text = "\n".join(sorted(each.line for each in records if each))
    settings, secret = _digest(_KEYED_DIGEST.sub("", text)), _KEYED_DIGEST.search(text)
    return f"{settings}.{secret[1]}.{_digest(text)}" if secret else settings


def _client_advice(run: Run) -> str:
    lines = clients.final_lines(run)
    return _digest("\n".join(lines)) if lines else ""


def _is_same_goal(left: str, right: str) -> bool:
    """With different keys, prepare.py compares the secrets on the hosts."""
    ours, theirs = left.split("."), right.split(".")
    return ours == theirs or (ours[0] == theirs[0] and ours[1:2] != theirs[1:2])


def _minor_version(deployment: Deployment) -> list[int]:
    return [int(each) for each in re.findall("[0-9]+", deployment.mesosc)[:2]]


def _digest(text: str) -> str:
    return sha256(text.encode(errors="backslashreplace")).hexdigest()[:16]


def _printable(text: str) -> str:
    return "".join(each if each.isprintable() else " " for each in text)
