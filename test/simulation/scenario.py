"""A scenario: a change, faults during its rollout, the operator's reaction, and the runs that complete it."""

import copy
import json
import re
from collections import Counter
from dataclasses import dataclass
from functools import lru_cache, partial
from pathlib import Path

from .backups import BackupWatch
from .clock import Fork
from .compiler import CompileError, compile_cached
from .faults import FAULTS, FROM_THE_START, INTERRUPTION, can_happen, repair
from .host import Predecessor
from .invariants import records_in
from .invocation import Flags, Invocation
from .moments import FIRST_WORDS, START, Moments
from .operators import Operator
from .restore_invariants import RestoredEnsemble
from .world import DEAD_END, World

MAX_RUNS = 10
"""After the repairs."""


@dataclass(frozen=True)
class Change:
    name: str
    service: str
    before: str
    """The deployed cluster file; empty for a first rollout."""
    after: str
    imported: bool = False
    """Whether `before` runs without mesosc, and was imported."""
    disaster: str = ""
    upgrade: str = ""
    """These two are for restores; see restore-inputs.ts."""
    removal: str = ""
    removes: bool = False
    """See `Rollout` in inputs.ts. quorum.py checks that the data returns."""
    start: str = "plan"
    """How its first run is usually started."""

    @property
    def has_backup(self) -> bool:
        """Only risky changes are simulated with `backup`."""
        return "backup {" in self.after


@dataclass(frozen=True)
class Fault:
    kind: str
    moment: str = START
    victim: str = ""

    def __str__(self) -> str:
        return f"{self.victim} {self.kind} {self.moment}".strip()

    @staticmethod
    def parse(text: str) -> Fault:
        """Without a moment, the fault happens at the start."""
        words = text.split()
        end = next((index for index, word in enumerate(words) if word in FIRST_WORDS), len(words))
        *victim, kind = words[:end]
        return Fault(kind, " ".join(words[end:]) or START, "".join(victim))


STARTS = ("plan", "no-state", "check", "limit", "tags", "one-fork", "restart", "full-restart", "resync")
"""How the first run of a sampled scenario is compiled or started. `_first_flags` has a few more."""
WITH_APPLY = " with apply"
REACTIONS = ("repeat", "recompile", "check", "revert", "stale-checkout", "stale-revert", "no-state")
"""The operator's reaction to the first run, before anything is repaired. A colleague performs the last three."""


@dataclass(frozen=True)
class Scenario:
    change: str
    start: str = "plan"
    favorite: int = 0
    faults: tuple[Fault, ...] = ()
    reaction: str = "repeat"
    is_apply: bool = False
    """Whether the operators use `mesosc apply`, which plans for itself. Otherwise they run the plan that they have compiled."""

    def __str__(self) -> str:
        start = self.start + (WITH_APPLY if self.is_apply else "")
        return " / ".join([self.change, start, f"leader {self.favorite}", *map(str, self.faults), self.reaction])

    @staticmethod
    def parse(text: str) -> Scenario:
        change, start, leader, *faults, reaction = text.split(" / ")
        favorite, is_apply = int(leader.split()[1]), start.endswith(WITH_APPLY)
        start = start.removesuffix(WITH_APPLY)
        return Scenario(change, start, favorite, tuple(map(Fault.parse, faults)), reaction, is_apply)


@lru_cache(maxsize=20)
def deployed_world(folder: Path, change: Change, favorite: int) -> tuple[World, str]:
    """The hosts and the state file after the rollout of `change.before`."""
    world = World(compile_cached(folder / "compiler", change.before or change.after, "").plan.nodes)
    world.favorite, world.first_pid = favorite, 1_000_000
    state = ""
    if change.before:
        world.masters.is_initialized_by_hand = True
        operator = Operator("alice", world, folder, change.before, "")
        if operator.run(Flags(forks=10)).status != 0:
            world.violate("no end", f"the first rollout has failed: {operator.runs[0].output}")
        if change.removal:
            operator.compile(change.removal)
            operator.run()
        state, world.masters.is_initialized_by_hand = operator.project.state, False
    world.clock.sleep(100)
    state = _as_imported(world, state) if change.imported else state
    world.add_hosts(compile_cached(folder / "compiler", change.after, state).plan.nodes)
    world.moments, world.first_pid = Moments(), world.next_number()
    return world, state


def _as_imported(world: World, state: str) -> str:
    """Removes all traces of the rollout from the hosts. Every other one gets a service with a different name."""
    lines = []
    for (address, name), line in records_in(state).items():
        host = world.hosts[address]
        old, is_service = host.services[name], host.index % 2 == 0
        old.predecessor = Predecessor(old.placed, is_service)
        old.placed, old.deployed, old.owner, old.has_marker, old.process.is_manual = None, None, None, False, True
        if old.data:
            old.data.id = ""
        host.machines, host.history = {}, []
        line.pop("seen", None)
        predecessor = {"kind": "service", "name": "old"} if is_service else {"kind": "process"}
        del line["service"]["files"]
        lines.append(json.dumps({**line, "service": {**line["service"], "predecessor": predecessor}}) + "\n")
    return "".join(lines)


class Simulation:
    def __init__(self, folder: Path, change: Change, scenario: Scenario, *, is_traced: bool = False) -> None:
        self.folder, self.change, self.scenario = folder, change, scenario
        world, self.committed_state = deployed_world(folder, change, scenario.favorite)
        self.world = copy.deepcopy(world)
        self.world.ensemble = RestoredEnsemble(self.world, backup=0)
        self.world.ensemble.may_rewind = False
        self.world.trace = [] if is_traced else None
        self.operators: list[Operator] = []
        self.operator = self.checkout(
            "alice", change.after, "" if scenario.start.endswith("no-state") else self.committed_state
        )
        if change.has_backup:
            members = {(each.host.name, each.name) for each in self.world.services() if each.data}
            self.world.backups = BackupWatch(self.operator.project.plan.change, members)
        self.happened: list[Fault] = []
        self.omitted: tuple[Fault, ...] = ()
        """In a replay for unobservable.py, these faults have no effect."""
        self.later_moments_begin = 0
        """The index in `Moments.passed` of the moment of the last fault."""
        self.has_reacted = False
        self._due: list[Fault] = []

    @property
    def injected(self) -> int:
        return len(self.happened)

    @property
    def later_moments(self) -> list[str]:
        """The moments at which one more fault could follow, including that of the last one."""
        return self.world.moments.passed[self.later_moments_begin :]

    def _count_faults(self) -> int:
        """A host that is destroyed before its removal is one fault, although it takes two to describe it."""
        destroyed = [each for each in self.happened if each.kind == "is-reinstalled" and each.moment == START]
        return len(set(self.happened) - {Fault("dies", START, each.victim) for each in destroyed})

    def missed_faults(self) -> list[str]:
        """Why each fault of the scenario that hasn't happened was missed."""
        missed = Counter(self.scenario.faults) - Counter(self.happened)
        return [
            f"{fault}: {'it had nothing to act on' if fault in self._due else 'the moment never came'}"
            for fault in missed
        ]

    def require_all_faults(self) -> None:
        if missed := self.missed_faults():
            raise AssertionError(f"{self.scenario} has missed a fault. {missed[0]}")

    def schedule_faults(self, pause: float = 25) -> None:
        """Starts naming the moments, and injects the faults that precede the first run, each with a pause."""
        world = self.world
        world.moments = Moments()

        def inject(fault: Fault) -> None:
            self._due.append(fault)
            if not self._can_happen(fault):
                world.log(f"NO FAULT: {fault}")
                return
            world.log(f"FAULT: {fault}")
            self.happened.append(fault)
            self.later_moments_begin = len(world.moments.passed) - 1
            world.faults = self._count_faults()
            if fault not in self.omitted:
                self._inject(fault)
            if fault.moment == START and pause:
                world.clock.sleep(pause)

        for fault in self.scenario.faults:
            world.moments.on(fault.moment, partial(inject, fault))
        world.moments.reach(START)

    @property
    def runs(self) -> list[Invocation]:
        return [run for operator in self.operators for run in operator.runs]

    def checkout(self, name: str, source: str, state: str) -> Operator:
        # Without its state file, an imported cluster has to be imported again.
        state = state or (self.committed_state if self.change.imported else "")
        self.operators.append(Operator(name, self.world, self.folder, source, state))
        self.operators[-1].uses_apply = self.scenario.is_apply
        return self.operators[-1]

    def run(self) -> None:
        world = self.world
        self.schedule_faults()
        first = self.operator.run(self._first_flags())
        # The steps after a stop for clients get faults too.
        if not self.injected and "Reconfigure them, and " in first.output:
            self._check_resumed_plan()
            first = self.operator.run(self._first_flags())
        self._await_rival()
        if self.injected or first.status != 0 or first.flags.check or first.flags.limit or first.flags.tags:
            self._react()
            repair(world)
            world.clock.sleep(150)
            self._finish(Flags())
        else:
            world.moments.close()
            self._finish(Flags(), first)
            self._check_removed_hosts()
        if self.change.removes and not world.is_over:
            self._declare_again()
        self.check_recovery()

    def check_recovery(self) -> None:
        """At a dead end, a group without a quorum serves nothing, so it hasn't lost the writes that are on a disk."""
        for model in (self.world.ensemble, self.world.masters):
            if DEAD_END not in self.world.shortfalls or model.has_quorum():
                model.check_recovery()

    def _declare_again(self) -> None:
        name, hosts = self.change.service, self.world.hosts.values()
        is_removed = not any(host.service(name).deployed for host in hosts)
        if is_removed and not any(each.service == name for host in hosts for each in host.archives):
            self.world.violate("no backup", f"{name} was removed without one")
        self.operator.compile(self.change.before)
        self._finish(Flags())

    def run_with(self, variables: dict[str, object]) -> None:
        """For a fault that needs an earlier rollout."""
        self.operator.run(Flags(variables))

    def start_rival(self, reverts: bool, unlocks: bool, unreachable: tuple[str, ...]) -> None:
        """A colleague starts a run while this one is in progress."""
        source = self.change.before if reverts and self.change.before else self.change.after
        flags = Flags({"mesosc_unlock": unlocks}, title="rival's run")
        run = self.checkout("carol", source, self.committed_state).prepare(flags)
        run.unreachable, self.world.has_rival = unreachable, True
        self.world.clock.after(0, Fork(run.run))

    def _await_rival(self) -> None:
        while any(run.status is None and not run.is_killed for run in self.runs):
            self.world.clock.sleep(20)
        self.world.has_rival = False

    def _can_happen(self, fault: Fault) -> bool:
        return can_happen(fault.kind, self, self.world.host(fault.victim) if fault.victim else None)

    def _inject(self, fault: Fault) -> None:
        self.world.injected.add(fault.kind)
        # An interruption excuses no violation.
        if fault.kind != INTERRUPTION:
            self.world.last_fault = self.world.clock.now
        host = self.world.host(fault.victim) if fault.victim else None
        if fault.victim:
            self.world.struck_at[fault.victim] = self.world.clock.now
        self.world.has_other_faults |= fault.kind not in FROM_THE_START
        FAULTS[fault.kind](self, host)

    def _first_flags(self) -> Flags:
        nodes = list(self.operator.project.plan.nodes)
        emptied = [host.name for host in self.world.hosts.values() if host.has_lost_data]
        groups = self.operator.project.plan.groups
        members = next((each.members for each in groups if each.service == self.change.service), nodes)
        # The favorite is the leader, which is only sometimes the one to resync.
        resynced = members[(2 * self.scenario.favorite + 1) % len(members)]
        return {
            "forced-resync": Flags({"mesosc_resync": f"{resynced}:{self.change.service}"}),
            "down": Flags(
                {"mesosc_down": [each.address for each in self.world.hosts.values() if not each.is_reachable]}
            ),
            "check": Flags(check=True),
            "limit": Flags(limit=(nodes[self.scenario.favorite % len(nodes)],)),
            "only-nodes": Flags(limit=tuple(nodes)),
            "only-nodes, no-state": Flags(limit=tuple(nodes)),
            "tags": Flags(tags=("zookeeper",)),
            "one-fork": Flags(forks=1),
            "restart": Flags({"mesosc_restart": self.change.service}),
            "full-restart": Flags({"mesosc_full_restart": self.change.service}),
            "resync": Flags({"mesosc_full_restart": self.change.service, "mesosc_resync": emptied}),
        }.get(self.scenario.start, Flags())

    def _react(self) -> None:
        reaction, change = self.scenario.reaction, self.change
        self.has_reacted, self.world.moments.title = True, "reaction"
        self.world.clock.sleep(5)
        before = change.before or change.after
        try:
            if reaction == "check":
                self.operator.run(Flags(check=True, title="dry run"))
            if reaction in ("recompile", "check", "revert"):
                self.operator.compile(before if reaction == "revert" else change.after)
            elif reaction != "repeat":
                source = before if reaction == "stale-revert" else change.after
                self.operator = self.checkout("bob", source, "" if reaction == "no-state" else self.committed_state)
        except CompileError:
            self.operator.source = change.after
        self.operator.run()
        self._await_rival()

    def _finish(self, flags: Flags, run: Invocation | None = None) -> None:
        """Repeating the command has to complete the rollout, if the operator follows the advice."""
        operator, world = self.operator, self.world
        for _ in range(MAX_RUNS):
            run = run or operator.run(flags)
            if world.is_over:
                return
            is_done = run.status == 0 and "Still to do" not in run.output
            if is_done and not operator.postponed:
                self._check_state_file()
                return
            try:
                if is_done:
                    flags, source, operator.postponed = Flags(), operator.postponed, ""
                    operator.compile(source)
                elif operator.source != self.change.after and (
                    run.advised("unsafe", "adopt")
                    or re.search("own cluster file|Roll out the previous cluster file", run.output)
                ):
                    # The revert is blocked, requires several rollouts, or comes from a checkout that has to be updated.
                    operator.postponed = ""
                    operator.compile(self.change.after)
                else:
                    flags = operator.follow_advice(run, [self.change.after, self.change.before])
            except CompileError as error:
                world.log(f"{operator.name} gets an error: {error}")
                if operator.source == self.change.after:
                    world.violate("no end", str(error))
                    return
                operator.postponed = ""
                operator.compile(self.change.after)
            run = None
        operator.give_up()

    def _check_resumed_plan(self) -> None:
        """After a stop for clients, `mesosc apply` plans again. That must leave the rest of the reviewed plan."""
        project = self.operator.project
        stop = next(index for index, step in enumerate(project.plan.steps) if step.clients)
        reviewed = project.plan.steps[stop + 1 :]
        resumed = compile_cached(self.folder / "compiler", self.operator.source, project.state).plan.steps
        before, after = ([(step.action, step.nodes, step.clients) for step in each] for each in (reviewed, resumed))
        if before != after:
            self.world.violate("resumed plan", f"{[step.text for step in resumed]} instead of {before}")

    def _check_removed_hosts(self) -> None:
        """The plan still has the steps that removed a host, but a later run has no reason to contact it."""
        plan = self.operator.project.plan
        if not plan.left or self.world.is_over:
            return
        run = self.operator.run()
        contacted = sorted({node for node, _ in run.sessions if node not in plan.nodes})
        if contacted or run.status != 0:
            self.world.violate("removed host", f"a later run has contacted {contacted}: {run.output}")

    def _check_state_file(self) -> None:
        project = self.operator.project
        recorded = {key: each["service"] for key, each in records_in(project.state).items()}
        # Only the state file has the order in which the servers joined.
        recorded = {key: {name: each[name] for name in each if name != "joined"} for key, each in recorded.items()}
        planned = {key: files.record.service for key, files in project.compiled.final_files().items()}
        # Without a plan, a run doesn't contact the hosts that a colleague has removed. The next one does.
        keys = {*recorded, *planned} if project.plan.has_state_file else planned
        different = sorted(key for key in keys if recorded.get(key) != planned.get(key))
        if different:
            self.world.violate("state file", f"after a successful run, it is wrong about {different}")
