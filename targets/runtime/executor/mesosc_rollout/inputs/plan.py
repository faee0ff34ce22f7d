"""The plan as the executor uses it: the contents of plan.json, and the progress of each step."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from .kinds import KINDS, Action, Kind
from .types_generated import OutlineStep, PlanFile, PlannedClientChange, PlannedGroup, PlannedStep, PlannedStepWait


@dataclass(frozen=True)
class Step:
    action: Action
    text: str = ""
    text_for_one: str = ""
    number: int = 0
    """In `mesosc plan`; 0 for a step that it doesn't have."""
    wait: PlannedStepWait = "each"
    service: str = ""
    group: str = ""
    nodes: tuple[str, ...] = ()
    needs_of: tuple[str, ...] = ()
    needs_count: int = 0
    changes_membership: bool = False
    installs: tuple[str, ...] = ()
    source: str = ""
    settles: bool = False
    joins: bool = False
    files: str = ""
    may_install: bool = False
    moves_data: bool = False
    has_data: bool = False
    abandons: str = ""
    quorums: Mapping[str, int] = field(default_factory=dict)
    drains: bool = False
    identity_files: Mapping[str, str] = field(default_factory=dict)
    clients: str = ""
    presumes_clients: str = ""
    replaced: tuple[str, ...] = ()
    fallback_text: str = ""
    keeps_leader: bool = False

    # The survey fills in the rest.
    hosts: tuple[str, ...] = ()
    """The reachable hosts that still have to take the step."""
    unreachable: tuple[str, ...] = ()
    resync: tuple[str, ...] = ()
    """The hosts whose data is moved aside at the operator's request."""
    returning: tuple[str, ...] = ()
    """The hosts that join with the data that they had before their removal."""
    data_id: str = ""
    """The ID of that data."""
    retained: str = ""
    """The leaving server whose vote the step needs."""
    record: str = ""
    """Its record after the step, if the step changes that."""
    shut_out: tuple[str, ...] = ()
    """The voters that can't follow it, because they no longer list it."""
    is_full_restart: bool = False
    leftovers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """For the last step, which has no service: the services to remove, by host."""

    @cached_property
    def host_set(self) -> frozenset[str]:
        """For lookups that are repeated for each host."""
        return frozenset(self.hosts)

    @property
    def kind(self) -> Kind:
        return KINDS[self.action]

    @property
    def starts_service(self) -> bool:
        return self.kind.starts

    @property
    def connects_to_peers(self) -> bool:
        """Whether the service has to open new connections to members that are running."""
        return self.kind.restarts_in_place or bool(self.retained) or (self.kind.grows and self.changes_membership)

    @property
    def ends_healthy(self) -> bool:
        """Whether the plan promises a working service after the step."""
        return self.wait != "later" and not self.kind.leaves_stopped

    def describe(self, verb: str, hosts: str) -> str:
        return f"{verb} {self.service or 'leftover services'} {self.kind.preposition} {hosts}"

    def installs_on(self, host: str) -> bool:
        """Whether the operator's install command runs there first."""
        return (self.may_install and self.starts_service) or host in self.resync

    def is_fresh(self, host: str) -> bool:
        """Whether the service starts there without data."""
        return (self.joins and host not in self.returning) or host in self.resync

    @staticmethod
    def parse(step: PlannedStep) -> Step:
        return Step(
            action=step["action"],
            number=step["number"],
            text=step["text"],
            text_for_one=step["textForOne"],
            wait=step["wait"],
            service=step["service"],
            group=step["group"],
            nodes=tuple(step["nodes"]),
            needs_of=tuple(step["needs"]["of"]),
            needs_count=step["needs"]["count"],
            changes_membership=step["isWhole"],
            installs=tuple(step["installs"]),
            source=step["source"],
            settles=step["settles"],
            joins=step["joins"],
            files=step["files"],
            may_install=step["mayInstall"],
            moves_data=step["movesData"],
            has_data=step["hasData"],
            abandons=step["abandons"],
            quorums=step["quorums"],
            drains=step["drains"],
            identity_files=step["identityFiles"],
            clients=step["clients"],
            presumes_clients=step.get("presumesClients", ""),
            replaced=tuple(step.get("replaced", ())),
            fallback_text=step.get("fallbackText", ""),
            keeps_leader=step.get("keepsLeader", False),
        )


@dataclass(frozen=True)
class Group:
    name: str = ""
    service: str = ""
    inventory_group: str = ""
    members: tuple[str, ...] = ()
    before: tuple[str, ...] = ()
    voters: tuple[str, ...] = ()
    is_batched: bool = False
    registers: bool = False
    is_registrar: bool = False
    """Whether its members are the Mesos masters."""
    until: str = ""
    stable_seconds: int = 0
    deadline: int = 0
    silent_deadline: int = 0
    backoff: int = 0
    restart_problems: tuple[str, ...] = ()
    registers_as: str = ""
    files: tuple[str, ...] = ()
    watched: tuple[str, ...] = ()
    watched_on: Mapping[str, Sequence[str]] = field(default_factory=dict)
    backup_nodes: tuple[str, ...] = ()
    protects: tuple[str, ...] = ()
    risk: str = ""
    data_settings: tuple[str, ...] = ()
    in_advance: Mapping[str, tuple[Step, ...]] = field(default_factory=dict)
    interrupts: str = ""
    interrupts_by_downtime: str = ""
    retained: str = ""
    added_line: str = ""
    fallback: tuple[Step, ...] = ()

    @property
    def role(self) -> str:
        return self.name.partition(" ")[0]

    @property
    def quorum(self) -> int:
        return len(self.voters) // 2 + 1

    @staticmethod
    def parse(group: PlannedGroup, registrar: str) -> Group:
        return Group(
            name=group["name"],
            service=group["service"],
            inventory_group=group["inventoryGroup"],
            members=tuple(group["members"]),
            before=tuple(group["before"]),
            voters=tuple(group["voters"]),
            is_batched=group["isBatched"],
            registers=group["registers"],
            is_registrar=group["name"] == registrar,
            until=group["until"],
            stable_seconds=group["stableSeconds"],
            deadline=group["deadline"],
            silent_deadline=group["silentDeadline"],
            backoff=group["backoff"],
            restart_problems=tuple(group["restartProblems"]),
            registers_as=group["registersAs"],
            files=tuple(group["files"]),
            watched=tuple(group["watched"]),
            watched_on=group["watchedOn"],
            backup_nodes=tuple(group["backupNodes"]),
            protects=tuple(group["protects"]),
            risk=group["risk"],
            data_settings=tuple(group["dataSettings"]),
            in_advance={counts: tuple(map(Step.parse, steps)) for counts, steps in group["inAdvance"].items()},
            interrupts=group["interrupts"],
            interrupts_by_downtime=group["interruptsByDowntime"],
            retained=group.get("retained", ""),
            added_line=group.get("addedLine", ""),
            fallback=tuple(map(Step.parse, group.get("fallback", ()))),
        )


@dataclass(frozen=True)
class Plan:
    cluster: str
    inventory: str
    nodes: Mapping[str, str]
    """Addresses by name. A node's name is its host's name in the inventory."""
    left: Mapping[str, str]
    """The same for nodes that were removed from the cluster file. Their hosts are named by address."""
    is_known: bool
    change: str
    registrar: str
    may_disconnect: bool
    problems: tuple[str, ...]
    imported: Mapping[str, str]
    """By node: facts about its imported services, which only the scripts read."""
    steps: tuple[Step, ...]
    groups: tuple[Group, ...]
    outline: Sequence[OutlineStep]
    client_changes: tuple[PlannedClientChange, ...] = ()
    changed_settings: Sequence[str] = ()
    mesosc: str = ""
    installs: bool = False

    def group(self, name: str) -> Group:
        """A group that was removed from the cluster file has no members."""
        found = next((group for group in self.groups if group.name == name), None)
        return found or Group(name)

    @property
    def masters(self) -> Group:
        return self.group(self.registrar)

    def node(self, host: str) -> str:
        """The name of a host in the steps."""
        return next((name for name, address in self.left.items() if address == host), host)

    def host(self, node: str) -> str:
        return self.left.get(node, node)

    def address(self, host: str) -> str:
        return self.nodes.get(host, host)

    @staticmethod
    def parse(plan: PlanFile) -> Plan:
        return Plan(
            mesosc=plan["mesosc"],
            installs=plan.get("install", False),
            cluster=plan["cluster"],
            inventory=plan["inventory"],
            nodes=plan["nodes"],
            left=plan["left"],
            is_known=plan["isKnown"],
            change=plan["change"],
            registrar=plan["registrar"],
            may_disconnect=plan["mayDisconnect"],
            problems=tuple(plan["problems"]),
            imported=plan["imported"],
            steps=tuple(map(Step.parse, plan["steps"])),
            groups=tuple(Group.parse(group, plan["registrar"]) for group in plan["groups"]),
            outline=plan["outline"],
            changed_settings=plan.get("changedSettings", ()),
            client_changes=tuple(plan.get("clientChanges", ())),
        )
