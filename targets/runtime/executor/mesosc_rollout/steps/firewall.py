"""Splits the change of a firewall in two: ports open before the steps, and close after them.

In between, a host admits both the deployed and the new connections. The hosts' facts alone decide, so no state file is needed.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from ..errors import RolloutError
from ..hosts.facts import DeployedBundle, Facts
from ..plan import Step
from ..project import Project
from ..state.records import BUNDLE
from ..survey.ownership import Ownership
from .bundles import BundleChange
from .firewall_rules import SUFFIX, Rule, from_addresses, parse_rules, temporary_file, union


def is_firewall(bundle: str) -> bool:
    return bundle.endswith(SUFFIX)


class FirewallSurvey:
    def __init__(
        self, project: Project, facts: Mapping[str, Facts], ownership: Ownership, steps: Sequence[Step]
    ) -> None:
        self.plan, self.facts = project.plan, facts
        self.planned = {
            (host, name): parse_rules(record.service.get("settings", {}))
            for host in self.plan.nodes
            for name, record in project.bundles(host).items()
            if is_firewall(name)
        }
        self.deployed = {
            (host, name): _deployed_rules(host, name, bundle)
            for host in facts
            for name, bundle in facts[host].bundles.items()
            if is_firewall(name) and host not in ownership.aliases and (host, name) not in ownership.foreign_bundles
        }
        # An imported service has no owner yet.
        restarting = [host for step in steps if step.kind.restarts_in_place for host in step.hosts]
        self.in_use = {*(host for host, _ in ownership.own), *restarting, *(step.source for step in steps)}
        members = {host for group in self.plan.groups for host in group.members}
        self.unrestricted = members - {host for host, _ in self.planned}
        reached = {key: rules for key, rules in self.planned.items() if key[0] in facts}
        self.is_in_transition = any(step.hosts for step in steps) and reached != self.deployed
        self.everywhere = union(*self.deployed.values(), *self.planned.values())
        joining = [host for step in steps if step.kind.grows for host in step.hosts]
        leaving = [host for step in steps if step.kind.shrinks for host in step.hosts]
        # These hosts meet only during the rollout, and may have no rules that list them.
        self.replaced = from_addresses(map(self.plan.address, [*joining, *leaving] if joining and leaving else []))

    def staged(self, changes: Sequence[BundleChange]) -> list[BundleChange]:
        """Replaces the changes of firewalls, and keeps those of other bundles."""
        own = {(each.host, each.bundle): each for each in changes if is_firewall(each.bundle)}
        result = [each for each in changes if not is_firewall(each.bundle)]
        for host, bundle in {**self.planned, **self.deployed}:
            if host in self.facts:
                result += self._stages(host, bundle, own.get((host, bundle)))
        return result

    def _stages(self, host: str, bundle: str, change: BundleChange | None) -> Iterator[BundleChange]:
        deployed, planned = self.deployed.get((host, bundle)), self.planned.get((host, bundle))
        # A host without a firewall admits everything, and so does the union.
        if change and host in self.unrestricted:
            yield replace(change, is_early=True, blocks_steps=True)
            return
        if change and deployed is None and host in self.in_use:
            yield change
            return
        rules = self._during_steps(union(deployed or {}, planned or {}))
        has_temporary = deployed is not None and self.facts[host].bundles[bundle].temporary_rules is not None
        text = temporary_file(bundle[len(BUNDLE) :], rules) if rules != planned or has_temporary else ""
        opening = BundleChange(host, bundle, "open", "", is_early=True, blocks_steps=rules != deployed, rules=text)
        if change and planned is not None:
            yield replace(opening, action=change.action)
        elif opening.blocks_steps:
            yield opening
        if change and planned is None:
            yield change
        elif text:
            yield BundleChange(host, bundle, "close", "", rules=text)

    def _during_steps(self, rules: dict[str, Rule]) -> dict[str, Rule]:
        """A joining host has no deployed rules, and a leaving host no new ones, so they get the sources from the other hosts."""
        if not self.is_in_transition:
            return rules
        return {
            name: rule | Rule(sources=self.everywhere[name].sources) | self.replaced for name, rule in rules.items()
        }


def _deployed_rules(host: str, name: str, bundle: DeployedBundle) -> dict[str, Rule]:
    try:
        temporary = {} if bundle.temporary_rules is None else json.loads(bundle.temporary_rules)
        settings = bundle.record.service.get("settings", {}) if bundle.record else {}
        return union(parse_rules(settings), parse_rules(temporary))
    except ValueError as error:
        raise RolloutError(
            f"The firewall rules on {host} are damaged ({error}), so the connections that it admits are unknown. "
            f"Copy /etc/mesosc/{name[len(BUNDLE) :]}.rollout.nft from another host, or delete it."
        ) from error
