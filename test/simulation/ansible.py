"""Simulates the parts of Ansible that rollout.yml uses. ansible-replay.test.ts compares it with the real one."""

from __future__ import annotations

import re
import traceback
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from mesosc_rollout import playbook, tasks
from mesosc_rollout.base.advice import _PLACEHOLDER, PLAYBOOK, Advice, _parse, render
from mesosc_rollout.base.options import Options
from mesosc_rollout.base.store import MemoryStore
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.inputs.types_generated import Maintenance
from mesosc_rollout.run.connection import Command, Reply
from mesosc_rollout.run.host import Host
from mesosc_rollout.run.run import Run, Scope
from mesosc_rollout.run.task import Result, Task
from mesosc_rollout.stages.summary import summaries
from mesosc_rollout.steps import tarballs

from .clock import Fork, Waiter
from .compiler import LoadedProject
from .host import Host as SimulatedHost
from .invariants import Watch
from .moments import CommandMoments
from .session import Session
from .world import World

FORK_SECONDS = 0.1
"""How long Ansible takes to start a worker. Most tasks are over by then, and need no thread."""
ACTION = "mesosc"
INHERITED_TAG = "site"
"""The tag of a playbook that imports rollout.yml, which all plays inherit."""
Variables = Mapping[str, Any]


class Killed(BaseException):
    pass


@dataclass(frozen=True)
class Flags:
    variables: Variables = field(default_factory=dict)
    limit: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    check: bool = False
    forks: int = 5
    is_reviewed: bool = False
    """Whether a separate review precedes the run; see apply.py."""
    allows_downtime: bool = True
    needs_playbook: bool = False
    maintenance: Maintenance | None = None
    title: str = ""
    """What the names of moments call the run; by default `Moments.title`."""


@dataclass
class Controller:
    invocation: Invocation
    variable: Callable[[str], object]

    def variable_names(self) -> list[str]:
        return list(self.invocation.flags.variables)

    def read(self, path: str) -> bytes:
        return self.invocation.compiled.files[path]

    def now(self) -> float:
        return self.invocation.world.clock.now

    def sleep(self, seconds: float) -> None:
        if seconds:
            waiter = Waiter()
            self.invocation.world.clock.after(seconds, waiter)
            self.invocation.wait(waiter)

    def show(self, text: str) -> None:
        self.invocation.world.log(text)


@dataclass
class Connection:
    invocation: Invocation
    run_state: Run
    node: str
    task: str
    step: int

    def run(self, command: Command) -> Reply:
        invocation = self.invocation
        invocation.check_killed()
        step = self.run_state.step(self.step) if self.task in tasks.IN_STEPS else None
        session = Session(invocation, invocation.host(self.node), command, step, self._moments(command))
        invocation.sessions.append((self.node, session))
        return session.send()

    def _moments(self, command: Command) -> CommandMoments | None:
        """The commands that only read details for a message have none."""
        name, store = command.words[0], self.invocation.store
        is_outside_steps = store.keys("released") or not store.keys("remaining-steps")
        if name in ("drift", "errors_since_change") or (name == "probe" and is_outside_steps):
            return None
        return self.invocation.moments.of_command(self.run_state, self.task, self.step, self.node, command)

    def shell(self, line: str, seconds: float) -> Reply:
        """Any command other than `true` installs all software."""
        self.invocation.installed.append((self.node, line))
        if line != "true":
            self.invocation.world.host(self.node).lacks_software = []
        return Reply(0, ())


# The simulated controller has every tarball. tarballs_test.py tests the real function.
tarballs.fetch = lambda tarball: tarballs.Verified(tarball["name"], "checksum")


@cache
def _lookup_call(template: str) -> tuple[str, str]:
    """The name and the argument in `{{ query('mesosc', NAME, ARGUMENT) }}`."""
    found = re.match(r"{{ (?:query|lookup)\('mesosc', '(\w+)'(?:, ([-\w]+))?\)", template)
    if found is None:
        raise NotImplementedError(template)
    return found[1], found[2] or "0"


class Invocation:
    """One call of ansible-playbook."""

    def __init__(self, name: str, world: World, project: LoadedProject, holder: Holder, flags: Flags) -> None:
        self.name, self.world, self.project, self.holder, self.flags = name, world, project, holder, flags
        self.compiled, self.store = project.compiled, MemoryStore()
        self.inventory = list(project.plan.nodes)
        self.unreachable: tuple[str, ...] = ()
        """The hosts that only this controller can't reach."""
        self.status: int | None = None
        """The exit status; None while it runs, or if it was killed."""
        self.is_killed = self.has_interruption = False
        self.output = ""
        """The summary."""
        self.advice: list[Advice] = []
        self.tasks: list[tuple[str, str, str]] = []
        """The name, the host and the loop item of each task."""
        self.sessions: list[tuple[str, Session]] = []
        self.replies: list[str] = []
        """Everything that the run has received from the hosts, in order."""
        self.installed: list[tuple[str, str]] = []
        self.watch = Watch(self)
        self.moments = world.moments.of_next_run(flags.title, lambda node: self.host(node).name)
        self._waiters: set[Waiter] = set()

    def host(self, node: str) -> SimulatedHost:
        return self.world.hosts[self.compiled.plan.address(node)]

    def advised(self, *names: str) -> dict[str, str]:
        """The first of these variables that the summary advises, with its value."""
        found = [(f"mesosc_{name}", value) for term, name, value in self.advice if term == "set" and name in names]
        return dict(found[:1])

    def _execute(self) -> None:
        variables = {
            **self.flags.variables,
            "ansible_check_mode": self.flags.check,
            "ansible_forks": self.flags.forks,
            "ansible_run_tags": self.flags.tags or ("all",),
        }
        for play in self.compiled.plays:
            self._run_play(play, {**variables, **play.get("vars", {})})

    def run(self) -> None:
        try:
            self._execute()
        except Killed:
            self.status = None
        except Exception:
            self._crash()
        self.world.log(f"{self.name}: exit status {self.status}\n{self.output}")
        self.watch.ended()

    def kill(self) -> None:
        self.is_killed = True
        for waiter in self._waiters:
            self.world.clock.after(0, waiter)

    def check_killed(self) -> None:
        if self.is_killed:
            raise Killed

    def wait(self, waiter: Waiter) -> None:
        self._waiters.add(waiter)
        self.world.clock.wait(waiter)
        self._waiters.remove(waiter)
        self.check_killed()

    def _crash(self) -> None:
        self.world.violate("exception", traceback.format_exc(-3))
        self.kill()

    def new_run(self, scope: Scope) -> Run:
        return Run(self.project, self.store, Controller(self, self.flags.variables.get), self.holder, scope)

    def _scope(self, variables: Variables) -> Scope:
        return playbook.scope_of(variables.get, lambda host: not self.flags.limit or host in self.flags.limit)

    def _lookup(self, template: str, variables: Variables) -> Sequence[Any]:
        name, argument = _lookup_call(template)
        if name == "nodes":
            return list(self.compiled.plan.nodes)
        return playbook.LOOKUPS[name](self.new_run(self._scope(variables)), int(variables.get(argument, argument)))

    def _name(self, name: str, variables: Variables) -> str:
        return self._lookup(name, variables)[0] if name.startswith("{{") else name

    def _run_play(self, play: Variables, variables: Variables) -> None:
        self._name(play["name"], variables)
        hosts = [
            host for host in self._lookup(play["hosts"], variables) if host in (self.flags.limit or self.inventory)
        ]
        sizes = self._lookup(play["serial"], variables) if "serial" in play else [len(hosts)]
        if self.flags.tags and not set(self.flags.tags) & {*play["tags"], INHERITED_TAG}:
            return
        for batch in _batches(tuple(hosts), sizes):
            for task in play["tasks"]:
                own = {
                    **variables,
                    **task.get("vars", {}),
                    "ansible_play_hosts_all": hosts,
                    "ansible_play_batch": batch,
                }
                if task.get("ansible.builtin.meta") == "end_play":
                    if self._lookup(f"{{{{ {task['when']}", own)[0]:
                        return
                    continue
                self._run_task(task, batch[:1] if task.get("run_once") else batch, own)

    def _run_task(self, task: Variables, hosts: Sequence[str], variables: Variables) -> None:
        name = self._name(task["name"], variables)

        def run_on(host: str) -> None:
            for item in self._lookup(task["loop"], variables) if "loop" in task else [{}]:
                self.tasks.append((name, host, " ".join(filter(None, map(item.get, ("do", "node", "name"))))))
                if ACTION in task:
                    step, scope = variables.get("mesosc_step", 0), self._scope(variables)
                    self.perform(item.get("do", task[ACTION]["do"]), item.get("node", host), step, scope)
                    if item.get("do") == "announce":
                        playbook.LOOKUPS["step_title"](self.new_run(self._scope(variables)), variables["mesosc_step"])
                elif item["name"] not in self.inventory:
                    self.inventory.append(item["name"])
                    variables["ansible_play_hosts_all"].append(item["name"])

        self._fork(run_on, hosts)

    def perform(self, action: str, node: str, step: int, scope: Scope) -> Result:
        run, variables = self.new_run(scope), self.flags.variables
        connection = Connection(self, run, node, action, step)
        inventory = variables.get("mesosc_inventory", run.plan.inventory)
        result = tasks.perform(action, Task(run, Host(run, node, connection), step, Options(variables.get), inventory))
        if action == "report":
            self.status, summary = 2 if result.get("failed") else 0, "\n".join(result["msg"])
            self.output = render(summary, PLAYBOOK, run.options)
            # The simulated operator overrides no safety check, so the refusals that would follow an override don't apply.
            further = account.needs.lines if (account := summaries(run).get()) else ()
            first = "\n".join(line for line in result["msg"] if line not in further)
            advice = [_parse(match, run.options) for match in _PLACEHOLDER.finditer(first)]
            # The summary can leave it to the operator to fill in a host, which a simulated one can't do.
            self.advice = [each for each in advice if "HOST" not in each.value]
        elif result.get("failed"):
            raise NotImplementedError("Only the last task may fail.")
        return result

    def _fork(self, function: Callable[[str], None], hosts: Sequence[str]) -> None:
        """The `linear` strategy: each worker takes the next host, and the task ends when all workers have finished."""
        queue, clock, last = deque(hosts), self.world.clock, Waiter()
        working = 0

        def work() -> None:
            nonlocal working
            working += 1
            try:
                while queue:
                    function(queue.popleft())
            except Killed:
                queue.clear()
            except Exception:
                self._crash()
            working -= 1
            if not working:
                clock.after(0, last)

        forks = [Fork(work) for _ in range(min(self.flags.forks, len(hosts)) - 1)]
        for number, fork in enumerate(forks, 1):
            clock.after(number * FORK_SECONDS, fork)
        work()
        for fork in forks:
            fork.is_over = True
        clock.wait(last)
        self.check_killed()


def _batches(hosts: Sequence[str], sizes: Sequence[int | str]) -> Iterator[Sequence[str]]:
    """Splits the hosts into batches. The last size repeats."""
    rest, sizes = hosts, list(sizes)
    while rest:
        size = sizes.pop(0) if len(sizes) > 1 else sizes[0]
        count = int(int(size[:-1]) / 100 * len(hosts)) or 1 if isinstance(size, str) else size
        yield rest[:count]
        rest = rest[count:]
