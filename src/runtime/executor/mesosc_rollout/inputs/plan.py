"""The plan as the executor uses it: the contents of plan.json, and the progress of each step.

A rolling restart of three ZooKeeper servers has this step in plan.json, among other fields:

    {"action": "restart", "group": "main zookeeper", "nodes": ["z1", "z2", "z3"], "wait": "each", "isWhole": false,
     "needs": {"of": ["z1", "z2", "z3"], "count": 2}}

`parse_plan` turns it into `Step("restart", …, needs_of=("z1", "z2", "z3"), needs_count=2)`. Before the first step, the run
compares the plan with the hosts, and sets `hosts` to the nodes that still need it. src/operations/deploy/plan-file.ts documents
the fields of the generated base classes.
"""

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, fields
from functools import cached_property
from typing import cast

from .kinds import KINDS, Action, Kind
from .quorum import Quorum, majority
from .types_generated import OPTIONAL_IN_PLAN, PlanFile, PlannedGroup, PlannedStep, PlannedStepNeeds


@dataclass(frozen=True)
class Step(PlannedStep):
    """One action on the members of a group. These fields are inherited from plan.json:

    nodes      the members that the plan lists, including those that have already taken the step
    wait       when a host must be healthy again: before the next host ("each"), with its batch ("together"), or in a "later" step
    joins      the added members start without data. Otherwise, added voters have a copy of the data.
    source     in a `copy` step: the member whose data the other hosts receive
    settles    whether a leader can be elected before this step, which isn't so after a step with downtime
    abandons   set if the step removes a whole ensemble or all masters. `quorums` then has an entry for each of their voters.
    """

    action: Action
    needs_of: tuple[str, ...] = ()
    needs_count: int = 0
    """How many other hosts in `needs_of` must be healthy before a host takes the step."""
    changes_membership: bool = False
    """Whether all nodes must be reachable, which a change of the voters requires. plan.json calls that `isWhole`."""

    # The fields below are derived from the hosts' facts, before the first step.
    hosts: tuple[str, ...] = ()
    """The reachable hosts that still have to take the step."""
    unreachable: tuple[str, ...] = ()
    resync: tuple[str, ...] = ()
    """The hosts whose data is moved aside at the operator's request."""
    resync_follows: tuple[str, ...] = ()
    """The members that this join doesn't wait for, because a later step resyncs them."""
    returning: tuple[str, ...] = ()
    """The hosts that join with the data that they had before their removal."""
    data_id: str = ""
    """The label that is stored with the data of the returning hosts, and identifies its history."""
    ignored_data: str = ""
    """With `start_empty`: where the data of the group may still be, as in "there are backups of it on z1"."""
    retained: str = ""
    """The ZooKeeper server that is being replaced, but keeps running because the step needs its vote."""
    record: str = ""
    """The retained server's configuration after the step, as a line of JSON, if the step changes it."""
    shut_out: tuple[str, ...] = ()
    """The voters that can't follow the retained server, because they no longer list it."""
    is_full_restart: bool = False
    ends_outage: bool = False
    """Whether the group was down when the run began, so that this full restart requires no consent to downtime."""
    may_end_quorum: bool = False
    """Whether the step may cause brief downtime.

    That applies to the masters' election without a spare vote, and to a rolling restart after an interrupted change gave a
    voter another quorum.
    """
    leftovers: Mapping[str, tuple[str, ...]] = frozendict()
    """For the last step, which has no service: the services to remove, by host."""

    @cached_property
    def host_set(self) -> frozenset[str]:
        """The hosts as a set, for lookups that are repeated for each host."""
        return frozenset(self.hosts)

    @property
    def kind(self) -> Kind:
        return KINDS[self.action]

    @property
    def phase(self) -> str:
        """The directory of the interim configuration that the step deploys, such as "round1/"; "" for the final one."""
        return self.files

    @property
    def connects_to_peers(self) -> bool:
        """Whether the service has to open new connections to running members, as a retained server does when it restarts."""
        return self.kind.restarts_in_place or bool(self.retained) or self.kind.grows

    @property
    def ends_healthy(self) -> bool:
        """Whether the plan promises a healthy service after the step. `wait` is "later" if that takes a further step."""
        return self.wait != "later" and not self.kind.leaves_stopped

    def describe(self, verb: str, hosts: str) -> str:
        return f"{verb} {self.service or 'leftover services'} {self.kind.preposition} {hosts}"

    def installs_on(self, host: str) -> bool:
        """Whether the operator's install command runs on the host before the step."""
        return (self.may_install and self.kind.starts) or host in self.resync

    def is_fresh(self, host: str) -> bool:
        """Whether the service starts on the host without data."""
        return (self.joins and host not in self.returning) or host in self.resync


EMPTY_STEP = Step("stop")
"""Fills a position in a list of steps. It has no hosts, so a run skips it."""


@dataclass(frozen=True)
class Group(PlannedGroup):
    """The hosts that run one role's service. Only an ensemble and the masters have `voters`."""

    in_advance: Mapping[str, tuple[Step, ...]] = frozendict()
    """Templates for unplanned steps, by the numbers of joining and leaving nodes, such as "1 0", or "any" without voters."""
    fallback: tuple[Step, ...] = ()
    """The steps of a replacement if the leaving server, `retained`, can't keep voting until the end."""
    is_masters: bool = False

    @property
    def is_ensemble(self) -> bool:
        return bool(self.voters) and not self.is_masters

    @property
    def is_agents(self) -> bool:
        return self.registers

    @property
    def framework_name(self) -> str:
        """The name under which the masters list the group; "" unless it is a framework."""
        return self.registers_as

    @property
    def existing_members(self) -> tuple[str, ...]:
        """The members that already have the service, according to the plan."""
        return self.before

    @property
    def phases(self) -> tuple[str, ...]:
        """The `Step.phase` of each configuration that the members pass through, ending with the final one."""
        return (*self.files, "")

    @property
    def role(self) -> str:
        """The role's name in the cluster file: `main` for the group `main zookeeper`."""
        return self.name.partition(" ")[0]

    @cached_property
    def quorum(self) -> Quorum:
        return Quorum.of(self.voters, self.weights)

    @property
    def majority(self) -> int:
        """A step that requires this many healthy members promises that the group keeps serving."""
        return majority(len(self.voters))

    def patience(self, seconds: int) -> int:
        """How long to wait for a member after an election: these seconds, or as long as its leader lets it copy the data."""
        return max(seconds, self.sync_seconds)

    def has_enough_healthy(self, healthy: Collection[str], step: Step) -> bool:
        """Whether these healthy members meet the step's requirement. If it promises a quorum, their weights decide."""
        if self.quorum.is_weighted and step.needs_count >= self.majority and not step.changes_membership:
            return self.quorum.is_met_by(healthy)
        return len(healthy) >= step.needs_count

    def describe_quorum(self, count: int, members: str) -> str:
        """Returns "2 healthy voters", or "a weighted quorum of healthy voters"."""
        return f"a weighted quorum of {members.removeprefix('of ')}" if self.weights else f"{count} {members}"


@dataclass(frozen=True)
class Plan(PlanFile):
    """The plan.

    A node's host has the node's name in the inventory. The hosts of the removed nodes in `left` are named by address.
    """

    steps: tuple[Step, ...] = ()
    groups: tuple[Group, ...] = ()

    def group(self, name: str) -> Group:
        """A group that was removed from the cluster file has no members."""
        found = next((group for group in self.groups if group.name == name), None)
        return found or Group(name)

    @property
    def masters(self) -> Group:
        return self.group(self.registrar)

    @property
    def sync_seconds(self) -> int:
        return max((group.sync_seconds for group in self.groups), default=0)

    @property
    def has_state_file(self) -> bool:
        """Whether the plan was compiled with a state file. If not, the deployed state is unknown, and `steps` has only backups."""
        return self.is_known

    @property
    def ensembles(self) -> list[Group]:
        return [group for group in self.groups if group.is_ensemble]

    def voting_leavers(self, group: Group) -> list[str]:
        """The hosts of the leaving members whose votes a step may need, so that they get health checks.

        The first is the group's retained server, or "" if it has none, which matches no host.
        """
        own = [step for step in self.steps if step.group == group.name]
        # Only the election before a lower quorum of the masters has a `quorum`. The leaving masters may have to take part in it.
        stops = [step for step in own if step.kind.shrinks] if any(step.quorum for step in own) else []
        return [self.host(node) for node in (group.retained, *(node for step in stops for node in step.nodes))]

    def title(self, group: Group) -> str:
        """The group's name in messages. It includes the role if several roles have services with the same name."""
        is_shared = group.role != group.service and sum(each.service == group.service for each in self.groups) > 1
        return f"{group.service} ({group.role})" if is_shared else group.service

    def node(self, host: str) -> str:
        """The node name that the steps use for a host. It only differs for a removed node, whose host is named by address."""
        return next((name for name, address in self.left.items() if address == host), host)

    @cached_property
    def former_names(self) -> dict[str, str]:
        """The names of the removed nodes by address, for messages.

        An address is omitted if a node has taken it over, or if it could be an ordinary word in a message.
        """
        taken = set(self.nodes.values())
        return {address: name for name, address in self.left.items() if address not in taken and not address.isalpha()}

    def host(self, node: str) -> str:
        return self.left.get(node, node)

    def address(self, host: str) -> str:
        return self.nodes.get(host, host)


def parse_plan(content: bytes) -> Plan:
    """Raises ValueError, KeyError or TypeError."""
    plan, groups = json.loads(content), []
    for group in plan["groups"]:
        parts = {
            "in_advance": {counts: _steps(steps) for counts, steps in group["inAdvance"].items()},
            "fallback": _steps(group.get("fallback", ())),
            "is_masters": group["name"] == plan["registrar"],
        }
        groups.append(_parse(Group, PlannedGroup, group, **parts))
    return _parse(Plan, PlanFile, plan, steps=_steps(plan["steps"]), groups=tuple(groups))


def started_by(steps: Iterable[Step]) -> set[tuple[str, str]]:
    """The hosts and services that the steps start."""
    return {(host, step.service) for step in steps if step.kind.starts for host in step.hosts}


def _steps(written: Iterable[Mapping[str, object]]) -> tuple[Step, ...]:
    steps = []
    for step in written:
        needs = cast(PlannedStepNeeds, step["needs"])
        parts = {"needs_of": tuple(needs["of"]), "needs_count": needs["count"], "changes_membership": step["isWhole"]}
        steps.append(_parse(Step, PlannedStep, step, **parts))
    return tuple(steps)


def _parse[Parsed](kind: type[Parsed], base: type, written: Mapping[str, object], **parts: object) -> Parsed:
    """Copies the fields of the generated `base`, whose keys are in camel case. `parts` take precedence."""
    values = {}
    for each in fields(base):
        key = each.name[0] + each.name.title().replace("_", "")[1:]
        if key in written or key not in OPTIONAL_IN_PLAN:
            value = written[key]
            values[each.name] = tuple(value) if isinstance(value, list) else value
    return kind(**{**values, **parts})
