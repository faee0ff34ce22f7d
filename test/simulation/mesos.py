"""A model of Mesos masters and agents. Masters find each other in ZooKeeper, and are configured only with a quorum."""

from collections import Counter
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from itertools import combinations
from typing import TYPE_CHECKING

from .compiler import Files
from .host import Host, Process, Service
from .quorum import Quorum, bits, set_of, size

if TYPE_CHECKING:
    from .world import World

FAILOVER_SECONDS = 10
"""The session timeout of the previous leader."""
FETCH_TIMEOUT = 60
"""A leader aborts if it can't read the registry for this long."""
PING_TIMEOUT = 75
"""The masters remove an agent that is silent for this long."""
DRAIN_SECONDS = 5


def quorum_of(service: Service) -> int:
    return int(service.process.files.options.get("quorum", 1))


@dataclass(frozen=True)
class View:
    quorums: tuple[tuple[int, int], ...]
    """The index of each running master's host, and its `quorum`."""
    initialized: int

    def _replicas(self, hosts: int) -> int:
        """An empty log doesn't vote, unless so many are empty that they initialize a new one."""
        empty = hosts & ~self.initialized
        are_new = any(empty >> index & 1 and size(empty) >= 2 * quorum - 1 for index, quorum in self.quorums)
        return hosts if are_new else hosts & self.initialized

    def can_serve(self, hosts: int) -> bool:
        replicas = self._replicas(hosts)
        return any(replicas >> index & 1 and size(replicas) >= quorum for index, quorum in self.quorums)

    @cached_property
    def writes(self) -> frozenset[int]:
        return frozenset(
            sum(1 << each for each in (index, *others))
            for index, quorum in self.quorums
            if self.initialized >> index & 1
            for others in combinations(bits(self.initialized & ~(1 << index)), quorum - 1)
        )


_view = lru_cache(maxsize=5000)(View)


class Masters(Quorum):
    """The files in test/integration/contract confirm these assumptions, each in the test whose name has the quoted words.

    registry.test.ts:
    - A write only needs a quorum, and a standby that has missed it stays behind ("doesn't catch up").
    - A new leader reads a quorum, and writes the registry again ("by each new leader", "election of another master").
    - An empty log waits for a quorum, and copies it. Any master's vote counts ("copied from a quorum").
    - Enough empty masters start a new log, and a standby with a log is healthy without a quorum ("only starts anew").
    - A copy of a log votes ("a copy of its directory"), and so does a log that was initialized by hand ("even number").
    - A leader without a quorum reports itself as the leader, and aborts in its next write ("lose its quorum unnoticed").
      Here, that always happens after FETCH_TIMEOUT, because the client keeps writing. An idle leader would keep running.

    master.test.ts:
    - The oldest contender is elected, and a leader exits without its session ("in the order of the starts").
    - A failover takes the session timeout ("until its ZooKeeper session expires").
    - An election needs no quorum ("elected without a quorum"), but the leader then aborts ("tiny registry_fetch_timeout").
    - An election needs ZooKeeper, and the constants above are the defaults ("without ZooKeeper").

    `stalls` and `Host.recovery_seconds` only make the model less available than Mesos is.
    """

    name = "mesos-master"

    def __init__(self, world: World) -> None:
        super().__init__(world)
        self.elected: tuple[Service, Process] | None = None
        self.is_initialized_by_hand = False
        """An even number of empty masters only starts after `mesos-log initialize`."""
        self.is_starved = False
        """Whether the elected master lacks a quorum."""
        self.stalls = 0
        """How many of the next leaders lose their first request, and never read the registry."""
        self.is_stalled = False
        self.shut_out: set[str] = set()
        """The hosts that the firewalls of all other masters drop."""

    def members(self) -> list[Service]:
        return [each for each in super().members() if each.host.name not in self.shut_out]

    def view(self, members: list[Service]) -> View:
        initialized = sum(1 << each.host.index for each in members if each.data.is_initialized)
        return _view(tuple((each.host.index, quorum_of(each)) for each in members), initialized)

    def status(self, service: Service) -> str:
        """A standby is healthy once it has a log, even without a quorum."""
        since = self.world.clock.now - service.host.recovery_seconds
        if any(server.process.started > since for server in self.world.ensemble.members()):
            return "starting"
        if service.process.leader is service:
            return "sole" if quorum_of(service) == 1 else "leading"
        is_elected = self.elected is not None and self.elected[0] is service
        return "working" if service.data.is_initialized and not is_elected else "starting"

    @property
    def leader(self) -> Service | None:
        return self.elected[1].leader if self.elected else None

    def has_quorum(self) -> bool:
        return bool(self.view(self.members()).writes)

    def probed(self, service: Service) -> None:
        """A standby that reports a recovered log can still lack any write that a quorum has acknowledged without it."""

    def copied(self, service: Service) -> None:
        """The copy has the writes up to the time when it was read."""
        if not self.acknowledged & ~service.data.writes:
            self.caught_up([service])

    def copy_log(self, source: Host, *others: Host) -> None:
        """Steps 1 to 3 of `mesosc explain restore-masters`."""
        for member in self.members():
            member.stop()
        log = source.service(self.name).data
        for host in others:
            host.service(self.name).data = replace(log)
        self.acknowledged &= log.writes
        self.holders = set()

    def update(self) -> None:
        members = self.members()
        if self.elected and not (self.elected[0] in members and self.elected[0].process is self.elected[1]):
            (service, process), self.elected = self.elected, None
            # A leader exits when it detects that it has lost its session.
            service.host.after(0, lambda: service.crash(process))
        if not members:
            return
        self.check_partitions()
        if self.world.ensemble.leaders():
            self._recover(members)
            self._serve(members)
        if not self.elected and not self.is_electing:
            self.is_electing = True
            self.world.clock.after(FAILOVER_SECONDS if self.acknowledged else 1, self._elect)

    def _recover(self, members: list[Service]) -> None:
        empty = [each for each in members if not each.data.is_initialized]
        replicas = [each for each in members if each.data.is_initialized]
        for member in empty:
            if len(replicas) >= quorum_of(member):
                self._catch_up(member, replicas)
                self._copy_from_quorum(member, replicas)
            elif len(empty) >= 2 * quorum_of(member) - 1 or self.is_initialized_by_hand:
                member.data.is_initialized = True
        if any(each.data.is_initialized for each in empty):
            self._recover(members)
            self.check_partitions()

    def _copy_from_quorum(self, member: Service, replicas: list[Service]) -> None:
        """An empty master reads the first quorum that replies, so it is only certain to get a write that each quorum has."""
        own, sources = set_of([member]), set_of(replicas)
        self.holders = {each | own if size(sources & ~each) < quorum_of(member) else each for each in self.holders}

    def _catch_up(self, member: Service, replicas: list[Service]) -> None:
        member.data.is_initialized = True
        for replica in replicas:
            member.data.writes |= replica.data.writes

    def _elect(self) -> None:
        self.is_electing = False
        members = self.members()
        if members and self.world.ensemble.leaders():
            # ZooKeeper picks the oldest contender.
            service = min(
                members, key=lambda each: (max(each.process.pid, self.world.first_pid), self.world.rank(each.host))
            )
            self.elected, self.is_starved = (service, service.process), False
            self.is_stalled, self.stalls = self.stalls > 0, max(0, self.stalls - 1)
            self.world.elected(service)
            self._serve(members)

    def _serve(self, members: list[Service]) -> None:
        if not self.elected:
            return
        service, process = self.elected
        replicas = [each for each in members if each.data.is_initialized]
        was_starved = self.is_starved
        self.is_starved = self.is_stalled or service not in replicas or len(replicas) < quorum_of(service)
        if self.is_starved and not was_starved:
            service.host.after(FETCH_TIMEOUT, lambda: service.crash(process) if self.is_starved else None)
        if not self.is_starved and self.world.defect_of(service) != "lead":
            self._catch_up(service, replicas)
            self.write(service, replicas)
            if process.leader is not service:
                # A new leader writes the whole registry again, so the members that had the earlier writes no longer matter.
                self.holders = set(self.view(members).writes)
            process.leader = service
            self.world.agents.update()


@dataclass
class Instance:
    """Of Marathon's only app, which has one for each host that has ever had an agent."""

    agent: str
    """Empty while it isn't placed."""
    launches: int = 0
    is_broken: bool = False
    """Its command fails at once, so each query finds a new task."""


class Agents:
    """The tests in test/integration/contract/agent.test.ts confirm these assumptions about registration.

    - An agent keeps its ID in a restart, is inactive meanwhile, and kills its tasks after SIGUSR1 ("keeps its ID").
    - A silent agent stays active until it has missed its pings ("while it hangs"), and then loses its tasks ("missed pings").
    - A new leader only lists the agents that register again (master.test.ts, "its successor recovers the agents").
    - An agent is healthy while a master is elected, even one that rejects it or has no quorum ("reports itself").
    - A master with TLS rejects an agent without it, unless it supports a downgrade ("without TLS").
    """

    name = "mesos-slave"

    def __init__(self, world: World) -> None:
        self.world = world
        self.drains: dict[str, float] = {}
        """When the drain of each agent ends, by ID."""
        self.reported_drained: set[str] = set()
        self.retired: set[str] = set()
        """The IDs of the agents that have killed their tasks."""
        self.condemned: set[str] = set()
        """The hosts whose tasks the operator has agreed to end without a drain."""
        self._stops: dict[str, float] = {}
        self.instances: dict[str, Instance] = {}
        self.acknowledges = self.replaces_tasks = self.replacements_last = True
        """How the frameworks react to a drain."""
        self.unreplaced: set[str] = set()
        """The hosts whose drain has killed a task that is missing, or in a crash loop."""
        self.locked_out: list[Process] = []
        """The agents that a leader has rejected because of their settings, in the order of the events."""
        self._known: dict[Service, tuple[Process, float, float]] = {}
        """The leader that lists each agent, the time of its registration, and the time at which the leader gives up on it."""

    def repair(self) -> None:
        self.set_frameworks(acknowledges=True, replaces_tasks=True, replacements_last=True)

    def set_frameworks(self, **abilities: bool) -> None:
        vars(self).update(abilities)
        if self.replaces_tasks and self.replacements_last:
            self.unreplaced = set()
            for instance in self.instances.values():
                instance.is_broken = False

    def tasks(self) -> list[dict[str, object]]:
        """As in /frameworks. Another app takes the place of a missing task, so the total never shows a loss."""
        listed = [agent.identity for agent in self._registered()]
        usable = [each for each in listed if each not in self.drains]
        tasks: list[dict[str, object]] = []
        for key, instance in self.instances.items():
            if instance.agent not in listed or self._is_empty(instance.agent):
                instance.agent = usable[-1] if usable and self.replaces_tasks else ""
                instance.launches, instance.is_broken = instance.launches + 1, not self.replacements_last
            instance.launches += instance.is_broken
            name, agent = ("web", instance.agent) if instance.agent else ("other", "".join(usable[-1:]))
            task = {"id": f"{key}.{instance.launches}", "name": name, "slave_id": agent, "state": "TASK_RUNNING"}
            tasks += [task] if agent else []
            if instance.is_broken:
                ended = {"state": "TASK_FAILED", "statuses": [{"timestamp": self.world.clock.now}]}
                tasks.append({**task, "id": f"{key}.{instance.launches - 1}", **ended})
        return tasks

    def _is_empty(self, identity: str) -> bool:
        if self.drains.get(identity, float("inf")) > self.world.clock.now:
            return False
        return any(each.identity == identity and each.host.is_on for each in self.world.services())

    def is_listed(self, agent: Service) -> bool:
        leader = self.world.masters.leader
        if not agent.is_up or agent.process.registered is None or leader is None or leader.process is None:
            return False
        is_defective = "register" in (self.world.defect_of(agent), self.world.defect_of(leader))
        return not is_defective and _accepts(leader.process.files, agent.process.files)

    def listed(self, tasks: list[dict[str, object]]) -> list[dict[str, object]]:
        """As in /slaves and /state-summary."""
        counts = Counter(each["slave_id"] for each in tasks if each["state"] == "TASK_RUNNING")
        return [self._entry(agent, time, counts[agent.identity]) for agent, time in self._registered().items()]

    def _registered(self) -> dict[Service, float]:
        """A silent agent stays listed until it has missed its pings."""
        leader, now = self.world.masters.leader, self.world.clock.now
        registered = {agent: agent.process.registered for agent in self.members() if self.is_listed(agent)}
        for agent, (process, time, until) in self._known.items():
            if _is_silent(agent) and process is leader.process and now < until:
                registered[agent] = time
        return registered

    def _entry(self, agent: Service, registered: float, tasks: int) -> dict[str, object]:
        end, is_empty = self.drains.get(agent.identity), self._is_empty(agent.identity)
        drain = {} if end is None else {"state": "DRAINED" if is_empty and self.acknowledges else "DRAINING"}
        if drain.get("state") == "DRAINED":
            self.reported_drained.add(agent.identity)
        return {
            "id": agent.identity,
            "hostname": agent.host.address,
            "pid": f"slave(1)@{agent.host.address}:5051",
            "TASK_RUNNING": tasks,
            "registered_time": registered,
            "active": end is None,
            "deactivated": end is not None,
            "drain_info": drain,
        }

    def drain(self, agent: Service) -> None:
        self.drains.setdefault(agent.identity, self.world.clock.now + DRAIN_SECONDS)
        has_tasks = any(each.agent == agent.identity and not each.is_broken for each in self.instances.values())
        if has_tasks and not (self.replaces_tasks and self.replacements_last):
            self.unreplaced.add(agent.host.name)

    def retire(self, agent: Service, counts_as_drained: bool) -> None:
        if counts_as_drained and agent.identity not in self.reported_drained:
            self.world.violate("undrained", f"the masters never reported the agent on {agent.host.name} as drained")
        is_drained = self.drains.get(agent.identity, float("inf")) <= self.world.clock.now
        is_excused = self.world.has_other_faults or agent.host.name in self.condemned
        if self.is_listed(agent) and not is_drained and not is_excused:
            self.world.violate("undrained", f"the agent on {agent.host.name} got SIGUSR1 before it was drained")
        self.retired.add(agent.identity)

    def stopped(self, agent: Service) -> None:
        """The executor stops a listed agent. Unless it was retired, it has to return before the masters remove it."""
        world, identity, since = self.world, agent.identity, self.world.clock.now

        def give_up() -> None:
            is_back = identity in self.retired or self.is_listed(agent) or self._stops[identity] != since
            if not is_back and not world.has_other_faults and world.masters.leader:
                world.violate("lost tasks", f"the agent on {agent.host.name} was down for {PING_TIMEOUT} s")

        self._stops[identity] = since
        world.clock.after(PING_TIMEOUT, give_up)

    def members(self) -> list[Service]:
        services = (host.services.get(self.name) for host in self.world.hosts.values())
        return [service for service in services if service and service.is_up]

    def status(self, service: Service) -> str:
        return "working" if self.world.masters.elected else "starting"

    def probed(self, service: Service) -> None:
        pass

    def update(self) -> None:
        leader, now = self.world.masters.leader, self.world.clock.now
        self._known = {
            agent: (process, time, min(until, now + PING_TIMEOUT))
            for agent, (process, time, until) in self._known.items()
            if _is_silent(agent)
        }
        for agent in self.members() if leader and leader.process else ():
            if agent.process.registered is None:
                agent.process.registered = now
                agent.identity = agent.identity or f"S{self.world.next_number()}"
                self.instances.setdefault(agent.host.name, Instance(agent.identity))
            if not _accepts(leader.process.files, agent.process.files):
                self.locked_out.append(agent.process)
            elif self.is_listed(agent):
                self._known[agent] = (leader.process, agent.process.registered, float("inf"))


def _is_silent(agent: Service) -> bool:
    """It has stopped answering without closing its connection."""
    process = agent.process
    return not agent.host.is_on or bool(process and process.registered is not None and not process.is_listening)


def _accepts(master: Files, agent: Files) -> bool:
    def is_on(files: Files, variable: str) -> bool:
        return files.record.service["environment"].get(f"LIBPROCESS_SSL_{variable}") == "true"

    lacks_tls = is_on(master, "ENABLED") and not is_on(master, "SUPPORT_DOWNGRADE") and not is_on(agent, "ENABLED")
    lacks_credential = master.options.get("authenticate_agents") == "true" and "credential" not in agent.options
    return not lacks_tls and not lacks_credential
