"""Disables one safety rule of the executor at a time. The simulation has to detect each mutation."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass, replace
from unittest.mock import patch

from mesosc_rollout import gate, review, tasks
from mesosc_rollout.hosts import host
from mesosc_rollout.hosts.connection import Command, Reply
from mesosc_rollout.mesos import drain, goal, registration, skipped
from mesosc_rollout.steps import backups, checkpoint, firewall, schedule, turn
from mesosc_rollout.survey import preflight, prepare, progress, start_tasks
from mesosc_rollout.task import Call

from .campaign import Campaign
from .scenario import Fault, Scenario

Disable = Callable[[], AbstractContextManager[object]]


@dataclass(frozen=True)
class Witness:
    """Scenarios that should require a rule. For a fault without a moment, the search tries every moment of the run."""

    change: str
    faults: tuple[str, ...]
    """`s1 dies`, or `s1 dies at 0`."""
    reaction: str = "repeat"
    start: str = "plan"
    first_point: int = 1
    """The search starts at this moment, and tries the earlier ones last."""


def _without_rule(rule: object) -> Disable:
    return lambda: patch.object(gate, "RULES", [each for each in gate.RULES if each is not rule])


def _disrupt_without_permit(self: host.Host, _: gate.Permit, command: Command) -> Reply:
    return self.connection.run(replace(command, variables={**self._common(), **command.variables}))


def _without_imports(self: host.Host, original=host.Host._common) -> dict[str, str]:
    return {**original(self), "imported": ""}


def _without_second_probes(self: turn.Batch, original=turn.Batch.calls) -> list[Call]:
    calls = original(self)
    stops = [index for index, call in enumerate(calls) if call.do == "stop_for_resync"]
    return [*calls[: stops[-1] + 1], calls[-1]] if stops else calls


def _with_all_sources(self, rules, original=firewall.FirewallSurvey._during_steps):
    self.everywhere = firewall.union(*self.deployed.values(), *self.planned.values())
    return original(self, rules)


def _accept_drift(project, group, name, facts, original=progress._progress):
    unchecked = patch.object(type(project), "plan", replace(project.plan, is_known=False))
    with unchecked:
        return original(project, group, name, facts)


MUTATIONS: dict[str, Disable] = {
    **{rule.__name__: _without_rule(rule) for rule in gate.RULES},
    "checkpoint": lambda: patch.object(checkpoint, "_problem", lambda *_: None),
    "agents_are_back": lambda: patch.object(goal, "_missing_agents", lambda *_: []),
    "registration_deadline": lambda: patch.object(registration, "allowance", lambda run, _: run.options.timeout),
    "drain": lambda: patch.object(drain, "_await_drained", lambda _, ids: list(ids)),
    "skipped_agents": lambda: patch.object(skipped, "check", lambda *_: []),
    "dead_agents": lambda: patch.object(goal, "_without_dead_agents", lambda _, own, __: own),
    "hung_agents": lambda: patch.object(goal._Requirements, "doubtful_hosts", lambda _: frozenset()),
    "departed_masters": lambda: patch.object(firewall.FirewallSurvey, "_during_steps", _with_all_sources),
    "leader_after_rollback": lambda: patch.dict(tasks.TASKS, watch_rollback=lambda _: {}),
    "acknowledgements": lambda: patch.object(drain, "ACKNOWLEDGEMENT_SECONDS", 9999),
    "relocation": lambda: patch.dict(tasks.TASKS, await_relocation=lambda _: {}),
    "permit": lambda: patch.object(host.Host, "disrupt", _disrupt_without_permit),
    "handover": lambda: patch.object(host.Host, "_common", _without_imports),
    "leavers_are_down": lambda: patch.object(start_tasks, "_require_leavers_down", lambda *_: None),
    "drift": lambda: patch.object(progress, "_progress", _accept_drift),
    "preflight": lambda: patch.object(preflight.Preflight, "refusal", lambda _: []),
    "host_is_ready": lambda: patch.object(preflight, "require_ready", lambda _: None),
    "intent": lambda: patch.object(prepare, "_records_intent", lambda *_: False),
    "backup": lambda: patch.object(backups.BackupSurvey, "_risk_to", lambda *_: ""),
    "backup_is_kept": lambda: patch.object(backups.BackupSurvey, "_is_kept", lambda *_: False),
    "firewall_opens": lambda: patch.object(firewall.FirewallSurvey, "staged", lambda _, changes: changes),
    "probes_after_stop": lambda: patch.object(turn.Batch, "calls", _without_second_probes),
    "review_is_complete": lambda: patch.object(review, "_bundle_entries", lambda *_, **__: []),
    "approval": lambda: patch.object(review, "_approval", lambda *_: ""),
    "consent": lambda: patch.object(review, "_consents", lambda *_: []),
    "interruption": lambda: patch.object(schedule, "can_stop_before", lambda *_: True),
    "interrupted_rollback": lambda: patch.object(schedule, "can_stop_before", lambda _, index: index < 0),
}

RESTART = "a setting: 3 stay, 0 join, 0 leave"
GROWTH = "servers: 3 stay, 2 join, 0 leave"
REPLACEMENT = "servers: 2 stay, 1 join, 1 leave"
MASTERS = "another limit: 3 stay, 0 join, 0 leave"
UPGRADE = "backup, an upgrade from 3.4: 3 stay, 0 join, 0 leave"
FIVE = "a setting: 5 stay, 0 join, 0 leave"

WITNESSES: dict[str, Witness] = {
    "lock_is_held": Witness(FIVE, ("s3 rival-unlocks-all-but",), first_point=21),
    "hosts_are_ready": Witness(RESTART, ("s2 rejects-probes at 0",)),
    "retained_server_can_vote": Witness(f"new ID, {REPLACEMENT}", ("l1 rejects-probes",), first_point=41),
    "previous_hosts_are_healthy": Witness(FIVE, ("s2 crashes",), first_point=28),
    "membership_change_reaches_all": Witness("servers: 1 stay, 2 join, 0 leave", ("j1 dies at 0",)),
    "port_is_owned": Witness(RESTART, ("s2 is-started-by-hand at 0",)),
    "data_is_in_place": Witness(
        RESTART, ("s1 is-reinstalled at 0", "s2 is-reinstalled at 0", "s3 dies at 0"), start="full-restart"
    ),
    "members_share_one_history": Witness(RESTART, ("s2 has-foreign-data at 0",)),
    "no_empty_majority": Witness(RESTART, ("s1 loses-data at 0", "s2 loses-data at 0", "s3 dies at 0"), start="resync"),
    "quorum_remains": Witness(RESTART, ("s2 dies at 0",)),
    "downtime_will_end": Witness("servers: 1 stay, 2 join, 0 leave", (), start="limit"),
    "host_can_rejoin": Witness("a setting with TLS: 3 stay, 0 join, 0 leave", ("certificates-expire at 0",)),
    "facts_are_fresh": Witness(MASTERS, ("command-is-slow", "s3 dies"), first_point=21),
    "checkpoint": Witness(RESTART, ("s1 crashes",), first_point=48),
    "agents_are_back": Witness("masters with agents", ("files-prevent-registration at 0",)),
    "registration_deadline": Witness("agents: 3 change, 1 joins", ("files-prevent-registration at 0",)),
    "drain": Witness("agents: 2 are replaced", ()),
    "skipped_agents": Witness("agents: between two restarts of the masters", ("an-agent-loses-ssh at 0",)),
    "dead_agents": Witness("masters with agents", ("an-agent-dies at 0",)),
    "hung_agents": Witness("masters with agents", ("an-agent-hangs at 0",)),
    "departed_masters": Witness("firewall, masters: 2 stay, 1 join, 1 leave", ("departed-master-returns at 0",)),
    "leader_after_rollback": Witness("masters with agents", ("files-prevent-registration at 0",)),
    "acknowledgements": Witness("agents: 2 are replaced", ("kills-are-not-acknowledged at 0",)),
    "relocation": Witness("agents: 2 are replaced", ("tasks-do-not-return at 0",)),
    "permit": Witness(RESTART, ("command-is-stuck",), first_point=14),
    "handover": Witness(f"imported, {RESTART}", ()),
    "leavers_are_down": Witness(REPLACEMENT, ("l1 loses-ssh at 0",)),
    "drift": Witness(RESTART, ("controller-is-killed",), "stale-revert", first_point=16),
    "preflight": Witness(REPLACEMENT, ("s2 lacks-software at 0",)),
    "host_is_ready": Witness(RESTART, ("s1 is-stopped at 0", "s2 lacks-software at 0")),
    "intent": Witness(GROWTH, ("controller-is-killed",), "stale-revert", first_point=22),
    "backup": Witness(UPGRADE, ()),
    "backup_is_kept": Witness(UPGRADE, ("controller-is-killed at 60",)),
    "firewall_opens": Witness(f"firewall, {GROWTH}", ()),
    "probes_after_stop": Witness("resync, servers: 3 stay, 0 join, 0 leave", (), start="forced-resync"),
    "review_is_complete": Witness(f"firewall, {GROWTH}", ()),
    "approval": Witness("resync, servers: 3 stay, 0 join, 0 leave", ("s1 is-edited",), start="review"),
    "consent": Witness(RESTART, (), start="full-restart"),
    "interruption": Witness("servers: 1 stay, 2 join, 0 leave", ("operator-interrupts",)),
    "interrupted_rollback": Witness(RESTART, ("files-fail-in-leader at 0", "operator-interrupts")),
}


def _scenarios(campaign: Campaign, witness: Witness) -> Iterator[Scenario]:
    base = Scenario(witness.change, witness.start, reaction=witness.reaction)
    is_timed = all(" at " in fault for fault in witness.faults)
    points = [0] if is_timed else range(1, len(campaign.simulate(base).first_points))
    for point in sorted(points, key=lambda each: each < witness.first_point):
        texts = (fault if " at " in fault else f"{fault} at {point}" for fault in witness.faults)
        yield replace(base, faults=tuple(map(Fault.parse, texts)))


def detect(campaign: Campaign, name: str, disable: Disable, witness: Witness) -> str:
    """The invariants that are violated in the first scenario that passes with the rule, and fails without it."""
    for scenario in _scenarios(campaign, witness):
        with disable():
            violations = campaign.simulate(scenario).world.violations
        if violations and not campaign.simulate(scenario).world.violations:
            return ", ".join(violations)
    raise AssertionError(f"No scenario fails without the rule {name}.")
