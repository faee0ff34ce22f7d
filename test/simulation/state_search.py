"""A breadth-first search over the production planner and executor, on the simulation's hosts.

A state is an idle world and a state file. An edge is one `mesosc apply` of the new or the old cluster file. It runs to its end, or
its controller is killed at any moment: alone, with a reboot of the hosts that are changing, or in a power failure of all hosts.
"""

import copy
import time
from collections import deque
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

from .compiler import CompileError
from .invocation import Invocation
from .moments import Moments
from .operators import Operator
from .scenario import Change, deployed_world
from .state_key import Key, key_of
from .world import World

REBOOT_SECONDS = 20
SETTLING_SECONDS = 150
"""Long enough for a reboot and an election."""


@dataclass(frozen=True)
class State:
    world: World
    state_file: str
    trail: tuple[str, ...]
    """The runs that have led here."""


@dataclass
class Result:
    states: int = 0
    is_complete: bool = False
    seconds: int = 0
    violations: list[dict[str, object]] = field(default_factory=list)
    finished: list[dict[str, object]] = field(default_factory=list)
    """The uninterrupted runs that have reached their end."""
    stopped: list[dict[str, object]] = field(default_factory=list)
    """The other uninterrupted runs."""


class _EachMoment(Moments):
    def __init__(self, listener: Callable[[str], None]) -> None:
        super().__init__()
        self.listener = listener

    def reach(self, *names: str) -> None:
        self.listener(names[0])


class Search:
    def __init__(self, folder: Path, change: Change, *, checks_copies: bool = False) -> None:
        """With `checks_copies`, each interruption is also replayed without copying the world, and has to give the same state."""
        self.folder, self.change, self.checks_copies = folder, change, checks_copies
        self.sources = {"new": change.after, "old": change.before}
        self.queue: deque[State] = deque()
        self.known: set[Key] = set()
        self.interrupted: set[Key] = set()
        """The situations right after the interruptions so far. Most moments only differ in what the controller has read."""
        self.result = Result()

    def run(self, seconds: float, states: float) -> Result:
        """Stops at either limit. `seconds` is CPU time, so that the result doesn't depend on the machine's load."""
        began, result = time.process_time(), self.result
        world, _ = deployed_world(self.folder, self.change, 0)
        for leader in [each.host for each in world.services() if each.name == self.change.service and each.process]:
            self._add(State(*deployed_world(self.folder, self.change, leader.index), (f"leader {leader.index}",)))
        while self.queue and time.process_time() - began < seconds and result.states < states:
            state = self.queue.popleft()
            result.states += 1
            for goal in self.sources:
                self._expand(state, goal)
        result.is_complete, result.seconds = not self.queue, round(time.process_time() - began)
        return result

    def _expand(self, state: State, goal: str) -> None:
        edge: dict[str, object] = {"goal": goal, "state": self._key(state.world)}
        interruptions: list[tuple[State, str, tuple[str, ...]]] = []

        def interrupt(run: Invocation, moment: str) -> None:
            for rebooted in self._new_interruptions(run.world):
                # `mesosc apply` discards its copy of the state file unless a step has begun.
                has_begun = any(each.get("phase") == "step" for each in run.events)
                text = run.project.state if has_begun else state.state_file
                trail = (*state.trail, f"{goal}: killed {moment}; rebooted: {' '.join(rebooted) or 'none'}")
                interruptions.append((State(_without_commands(run.world), text, trail), moment, rebooted))

        try:
            run = self._apply(state, goal, interrupt)
        except CompileError as error:
            self.result.stopped.append({**edge, "trail": state.trail, "output": str(error)})
            return
        if run.status == 0 and "Still to do" not in run.output:
            run.world.ensemble.check_recovery()
            run.world.masters.check_recovery()
            self.result.finished.append(edge)
        else:
            self.result.stopped.append({**edge, "trail": state.trail, "output": run.output})
        self._add(State(_settled(run.world), run.project.state, (*state.trail, goal)))
        for after, moment, rebooted in interruptions:
            _reboot(after.world, rebooted)
            _settled(after.world)
            if self.checks_copies:
                self._check_copy(self._replay(state, goal, moment, rebooted), after)
            self._add(after)

    def _new_interruptions(self, world: World) -> Iterator[tuple[str, ...]]:
        """The hosts that reboot. A command outlives its controller, so a kill during it is the same as one after it."""
        changing = tuple(host.name for host in world.hosts.values() if host.is_busy)
        for rebooted in (changing, tuple(host.name for host in world.hosts.values())):
            situation = self._key(world, rebooted)
            if situation not in self.interrupted and not _violations(world):
                self.interrupted.add(situation)
                yield rebooted

    def _apply(self, state: State, goal: str, listener: Callable[[Invocation, str], None]) -> Invocation:
        world = copy.deepcopy(state.world)
        # The invariants of recovery only hold after one fault.
        world.faults, world.moments = 2, _EachMoment(lambda moment: listener(operator.runs[-1], moment))
        operator = Operator("alice", world, self.folder, self.sources[goal], state.state_file)
        operator.uses_apply = True
        run = operator.run()
        world.moments = Moments()
        return run

    def _replay(self, state: State, goal: str, moment: str, rebooted: tuple[str, ...]) -> World:
        def interrupt(run: Invocation, reached: str) -> None:
            if reached == moment:
                run.kill()
                _reboot(run.world, rebooted)

        return _settled(self._apply(state, goal, interrupt).world)

    def _check_copy(self, replayed: World, copied: State) -> None:
        if self._key(replayed) != self._key(copied.world):
            copied.world.violate("wrong copy", f"a replay leads to {self._key(replayed)}")

    def _add(self, state: State) -> None:
        key = self._key(state.world)
        if violations := _violations(state.world):
            self.result.violations.append({"trail": state.trail, "violations": violations, "state": key})
        elif key not in self.known:
            self.known.add(key)
            self.queue.append(state)

    def _key(self, world: World, rebooted: tuple[str, ...] = ()) -> Key:
        return key_of(world.ensemble if self.change.service == world.ensemble.name else world.masters, rebooted)


def _violations(world: World) -> dict[str, str]:
    """No fault excuses an action, because each one also ends its run."""
    return {**{each.invariant: each.message for each in world.suspicions}, **world.violations}


def _without_commands(world: World) -> World:
    """Copies a world in the middle of a run. A copy has no timers, so those of the services are set again."""
    replacements: dict[int, object] = {id(world.moments): Moments()}
    replacements.update({id(host.sessions): [] for host in world.hosts.values()})
    result = copy.deepcopy(world, replacements)
    result.ensemble.is_electing = result.masters.is_electing = result.masters.is_starved = False
    for service in result.services():
        if service.process and not service.process.is_listening:
            service.launch(service.process.files)
        elif service.restart_token:
            service.start()
    result.ensemble.update()
    result.masters.update()
    return result


def _reboot(world: World, names: tuple[str, ...]) -> None:
    for host in map(world.host, names):
        host.power_off()
        world.clock.after(REBOOT_SECONDS, host.power_on)


def _settled(world: World) -> World:
    world.clock.sleep(SETTLING_SECONDS)
    # Clients keep writing, so a member that has answered a probe may lag again.
    world.ensemble.check_partitions()
    return world
