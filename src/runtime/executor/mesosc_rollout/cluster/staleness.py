"""Decides whether a checkout is stale, for every operation and for `mesosc status`.

A checkout is an operator's copy of the cluster file and the state file. The hosts record each deployment with its Git commit and
its goal, a digest of the whole configuration. The state file has the goal of the last deployment that it has `seen`.

Suppose that a colleague has deployed the goal g2, while this state file has seen g1. Unless this cluster file also results in g2,
or Git shows that it includes the colleague's commit, `verdict.stale` is "This checkout is stale: it lacks the last change …".

The first of these rules that applies decides:

1. The hosts have recorded no deployment, or the latest one has this checkout's goal: current.
2. A newer minor or major version of mesosc has made the deployment: stale.
3. This directory has made it, and in Git still has its commit or its state file: current.
4. The state file has seen it, and no earlier commit than the deployed one is checked out: current.
5. The Git history has its commit, with its uncommitted changes and its `-D` variables: current.
6. There is no state file, and one of the two checkouts isn't in Git: a warning.
7. Otherwise: stale.

A checkout has to include the latest deployment, and after a restore also the earlier ones that the restore hasn't superseded.
The history writes the owner "prod 1a2b", a cluster's name and ID, as "prod-1a2b".
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256
from typing import NamedTuple

from ..facts.facts import Facts
from ..inputs.checkout import Checkout
from ..inputs.history_entry import MAINTENANCE, HistoryEntry
from ..inputs.plan import Plan
from ..inputs.records import Record
from ..inputs.state_file import State
from .ownership import stored_owner

UNKNOWN = "unknown"
"""Stands for the goal of a state file that was rebuilt from the hosts.

Such a file doesn't show what the cluster file is based on.
"""
_KEYED_DIGEST = re.compile(r"\b([0-9a-f]{8}):[0-9a-f]{32}\b")


class Verdict(NamedTuple):
    seen: str = ""
    """The goal of the latest deployment that the checkout is known to include."""
    lacking: tuple[HistoryEntry, ...] = ()
    """The effective deployments that the checkout isn't known to include."""
    stale: str = ""
    """The message for a stale checkout; empty if the checkout is current."""
    reverts: str = ""
    """The message for an operation that would revert a colleague's change from this stale checkout."""
    warnings: tuple[str, ...] = ()


@dataclass(frozen=True)
class Staleness:
    plan: Plan
    facts: Mapping[str, Facts]
    checkout: Checkout
    state: State
    operator: str
    records: tuple[Record, ...]
    """The records of all services and bundles in the cluster file."""
    is_adopting: bool = False
    """Whether the operator has declared that the hosts belong to this cluster, whatever they belonged to before."""

    @cached_property
    def own(self) -> HistoryEntry:
        """The fields that identify a deployment from this checkout."""
        return HistoryEntry(
            mesosc=self.plan.mesosc,
            goal=_goal(self.records),
            checkout=digest(f"{self.operator} {self.checkout.directory}"),
            commit=self.checkout.commit,
            uncommitted=" ".join(self.checkout.uncommitted),
            overrides=self.checkout.overrides,
        )

    @cached_property
    def owner(self) -> str:
        """The cluster that the checkout describes, even if all hosts have left it. Empty for a new cluster."""
        stored = stored_owner(self.plan, self.facts)
        if stored or self.is_adopting:
            return stored
        return next(filter(self._is_linked_to, self.namesakes), "")

    @cached_property
    def namesakes(self) -> list[str]:
        """The owners with this cluster's name in the hosts' histories, the most recently deployed first."""
        found = sorted(
            (each for host in self.facts.values() for each in host.history_entries), key=lambda each: -each.time
        )
        # Restarts and other maintenance have a separate history, "prod-1a2b.maintenance", and deploy nothing.
        names = [each.cluster.rpartition("-") for each in found if not each.cluster.endswith(MAINTENANCE)]
        return list(dict.fromkeys(f"{name} {cluster_id}" for name, _, cluster_id in names if name == self.plan.cluster))

    @cached_property
    def verdict(self) -> Verdict:
        latest, own = latest_in(self.facts, self.owner), self.own
        if latest is None:
            return Verdict(self.state.seen)
        if not is_same_goal(own.goal, latest.goal) and _minor_version(latest) > _minor_version(own):
            reverts = f"mesosc {own.mesosc} would revert the files of a newer version {_change(latest)} Upgrade mesosc."
            return Verdict(self.base, latest.effective_deployments, f"{_lacks(latest)} Upgrade mesosc.", reverts)
        lacking = tuple(each for each in latest.effective_deployments if not self._includes(each))
        if not lacking:
            goals = [each.goal for each in latest.effective_deployments]
            # Equal goals can be written differently (see `is_same_goal`). If both the cluster file and the state file have the
            # deployed goal, the state file keeps its own value, so that it doesn't change.
            is_deployed = is_same_goal(own.goal, goals[0]) and is_same_goal(self.base, goals[0])
            # After a restore, the state file may be the only evidence that the checkout includes a retained deployment.
            is_evidence = any(is_same_goal(self.base, each) for each in goals[1:])
            return Verdict(self.base if is_deployed or is_evidence else goals[0])
        # A deployment is only known to be missing if the state file or Git can be compared with it. Otherwise, a warning remains.
        missed = next((each for each in lacking if self.base != UNKNOWN or (own.commit and each.commit)), None)
        if missed is None:
            warning = "Neither a state file nor Git shows whether this checkout includes the last change"
            return Verdict(self.base, lacking, warnings=(f"{warning} {_change(lacking[0])}",))
        command = "git pull --unshallow" if self.checkout.is_shallow() else "git pull"
        advice = f"Update the cluster file and the state file{f' with `{command}`' if own.commit else ''}."
        if missed.uncommitted:
            advice += " If that change is still uncommitted, its author has to commit and push it first."
        reverts = f"This checkout is stale, and would revert the last change {_change(missed)} {advice}"
        return Verdict(self.base, lacking, f"{_lacks(missed)} {advice}", reverts)

    @cached_property
    def base(self) -> str:
        """The goal that the state file is based on.

        A state file without a goal is either older than the history or was rebuilt from the hosts. Only a rollout
        records `files`, which distinguishes the two.
        """
        return self.state.seen or ("" if any("files" in each.service for each in self.state) else UNKNOWN)

    def _includes(self, other: HistoryEntry) -> bool:
        """Whether this checkout is known to include the deployment."""
        own, checkout = self.own, self.checkout
        if is_same_goal(own.goal, other.goal):
            return True
        has_git, has_seen = bool(own.commit and other.commit), is_same_goal(self.base, other.goal)
        # The same operator has deployed it from this directory. That is enough, unless both the state file and Git have lost it.
        if own.checkout == other.checkout and (has_seen or not has_git or checkout.descends_from(other.commit)):
            return True
        # The state file is enough, unless an earlier commit than the deployed one is checked out (`is_behind`). Otherwise,
        # `contains` requires the commit, the changes that were uncommitted then, and the same overrides, such as -D.
        return (has_seen and not checkout.is_behind(other.commit)) or checkout.contains(other)

    def _is_linked_to(self, owner: str) -> bool:
        """Whether a goal, a record or a commit links this checkout to a former cluster.

        The name isn't enough, because clusters can share it.
        """
        # `history_entries` has only each cluster's latest one. A host with a removed service also reports all earlier ones.
        name = owner.replace(" ", "-")
        earlier = {each for host in self.facts.values() for each in host.earlier_deployments if each.cluster == name}
        if any(is_same_goal(goal, each.goal) for each in earlier for goal in (self.own.goal, self.base)):
            return True
        # Only a rollout records `files`, so the state file has then seen a rollout of a service that was later removed there.
        removed = [
            (self.plan.address(host), service) for host, each in self.facts.items() for service in each.removed_services
        ]
        if any(
            "files" in record.service for address, service in removed for record in self.state.find(address, service)
        ):
            return True
        commits = {each.commit for each in earlier if each.commit}
        # A shallow clone may lack the commits that would prove the link, so the link is assumed.
        return bool(commits) and (self.checkout.is_shallow() or any(map(self.checkout.descends_from, commits)))


def latest_in(facts: Mapping[str, Facts], owner: str) -> HistoryEntry | None:
    cluster = owner.replace(" ", "-")
    found = [each for host in facts.values() for each in host.history_entries if each.cluster == cluster]
    return max(found, key=lambda each: (each.number, each.time, each.outcome != "started")) if found else None


def is_same_goal(left: str, right: str) -> bool:
    """Whether two goals are equal.

    Digests of secrets with different keys are ignored here, and steps/readiness.py compares those on the hosts.
    """
    ours, theirs = left.split("."), right.split(".")
    return ours == theirs or (ours[0] == theirs[0] and ours[1:2] != theirs[1:2])


def digest(text: str) -> str:
    return sha256(text.encode(errors="backslashreplace")).hexdigest()[:16]


def _goal(records: Iterable[Record]) -> str:
    """The goal of these records: the digest `SETTINGS`, or with secrets the three digests `SETTINGS.KEY.SECRETS`.

    Secrets are hashed with a random key that can differ between checkouts, so SECRETS is only comparable if KEY is the same.
    """
    text = "\n".join(sorted(each.with_service(consents=None).line for each in records))
    settings, secret = digest(_KEYED_DIGEST.sub("", text)), _KEYED_DIGEST.search(text)
    return f"{settings}.{secret[1]}.{digest(text)}" if secret else settings


def _lacks(deployment: HistoryEntry) -> str:
    return f"This checkout is stale: it lacks the last change ({deployment.describe()})."


def _change(deployment: HistoryEntry) -> str:
    return f"({deployment.describe()}): {deployment.steps}."


def _minor_version(deployment: HistoryEntry) -> list[int]:
    return [int(each) for each in re.findall("[0-9]+", deployment.mesosc)[:2]]
