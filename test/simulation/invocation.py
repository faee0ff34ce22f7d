"""One command of an operator. It is the executor's adapter to the simulated hosts, and to the virtual clock."""

import re
import traceback
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from mesosc_rollout.base.advice import _PLACEHOLDER, APPLY, PLAYBOOK, Advice, _parse, render
from mesosc_rollout.base.wording import with_strings
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.hosts.adapter import Adapter, Event
from mesosc_rollout.hosts.connection import Command, Label, Reply
from mesosc_rollout.hosts.failures import INTERNAL_ERROR
from mesosc_rollout.inputs.types_generated import EndEvent, Maintenance, ReviewEvent
from mesosc_rollout.steps import tarballs

from .clock import Fork, Waiter
from .compiler import LoadedProject
from .host import Host
from .invariants import Watch
from .session import Session
from .world import World

FORK_SECONDS = 0.1
"""The delay between the starts of two parallel calls. Most calls are over by then, and need no thread."""
FURTHER_REFUSALS = re.compile(r"^With \[\[.*, the run would still be refused:(\n  .*)*", re.MULTILINE)

# The simulated controller has every tarball. tarballs_test.py tests the real function.
tarballs.fetch = lambda tarball: tarballs.Verified(tarball["name"], "checksum")


class Killed(BaseException):
    pass


@dataclass(frozen=True)
class Flags:
    variables: Mapping[str, Any] = field(default_factory=dict)
    limit: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    check: bool = False
    forks: int = 5
    is_reviewed: bool = True
    """False lets a maintenance skip its review, which has no effect on the hosts."""
    allows_downtime: bool = True
    needs_playbook: bool = False
    maintenance: Maintenance | None = None
    title: str = ""
    """What the names of moments call the run; by default `Moments.title`."""


@dataclass
class Connection:
    run_of: Invocation
    node: str

    def run(self, command: Command, label: Label) -> Reply:
        run = self.run_of
        run.check_killed()
        session = Session(run, run.host(self.node), command, label, run.moments.of_command(self.node, command, label))
        run.sessions.append((self.node, session))
        run.note(session)
        return session.send()

    def shell(self, line: str, seconds: float, label: Label) -> Reply:
        """Any command other than `true` installs all software."""
        self.run_of.installed.append((self.node, line))
        self.run_of.note(f"{label}: {self.node}: {line}")
        if line != "true":
            self.run_of.world.host(self.node).lacks_software = []
        return Reply(0, ())


class Invocation(Adapter):
    """A subclass provides `_execute`: playbook.py for the playbook, and apply.py for the commands."""

    terms = APPLY

    def __init__(self, name: str, world: World, project: LoadedProject, holder: Holder, flags: Flags) -> None:
        self.name, self.world, self.compiled, self.holder, self.flags = name, world, project, holder, flags
        self.unreachable: tuple[str, ...] = ()
        """The hosts that only this controller can't reach."""
        self.status: int | None = None
        """2 after a failure or a refusal, and otherwise 0. None while it runs, or if it was killed."""
        self.is_killed = self.has_interruption = False
        self.output = ""
        """The summary."""
        self.advice: list[Advice] = []
        self.events: list[Event] = []
        self.sessions: list[tuple[str, Session]] = []
        self.transcript: list[tuple[float, Session | Event | str]] = []
        """The commands and the events, in order, each with its time."""
        self.replies: list[str] = []
        """Everything that the run has received from the hosts, in order."""
        self.installed: list[tuple[str, str]] = []
        self.watch = Watch(self)
        self.moments = world.moments.of_next_run(flags.title, lambda node: self.host(node).name)
        self._waiters: set[Waiter] = set()

    @property
    def project(self) -> LoadedProject:
        return self.compiled

    @property
    def review(self) -> ReviewEvent | None:
        """The latest one."""
        return next((each for each in reversed(self.events) if each["type"] == "review"), None)

    @property
    def is_restore(self) -> bool:
        return "restore.json" in self.project.compiled.files

    def host(self, node: str) -> Host:
        return self.world.hosts[self.project.plan.address(node)]

    def note(self, item: Session | Event | str) -> None:
        self.transcript.append((self.now(), item))

    def advised(self, *names: str) -> dict[str, str]:
        """The first of these variables that the summary advises, with its value."""
        found = [(f"mesosc_{name}", value) for term, name, value in self.advice if term == "set" and name in names]
        return dict(found[:1])

    def run(self) -> None:
        self.began = self.world.clock.now
        try:
            self._execute()
        except Killed:
            self.status = None
        except Exception:
            self._crash()
        self.world.log(f"{self.name}: exit status {self.status}\n{self.output}")
        self.watch.ended()

    def _execute(self) -> None:
        raise NotImplementedError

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

    def connect(self, host: str) -> Connection:
        return Connection(self, host)

    def variables(self, host: str) -> Mapping[str, object]:
        return {"mesosc_inventory": self.project.plan.inventory, **self.flags.variables}

    def read(self, path: str) -> bytes:
        return self.project.compiled.files[path]

    def is_interrupted(self) -> bool:
        return self.has_interruption

    def now(self) -> float:
        return self.world.clock.now

    def sleep(self, seconds: float) -> None:
        if seconds:
            waiter = Waiter()
            self.world.clock.after(seconds, waiter)
            self.wait(waiter)

    def emit(self, event: Event) -> None:
        self.events.append(with_strings(event, lambda text, _: render(text, self.terms, self.options())))
        self.note(self.events[-1])
        if event["type"] == "review":
            self.moments.end_survey()
        elif event["type"] == "action" and event["state"] == "waiting":
            self.world.log(event["text"])
        elif event["type"] == "end":
            self._end(event)

    def _end(self, end: EndEvent) -> None:
        """The simulated operators read the playbook's wording, whichever command they use."""
        summary = "\n".join([*end["summary"], *([f"Next: {end['next']}"] if end["next"] else ())])
        if INTERNAL_ERROR in summary:
            raise RuntimeError(summary)
        self.status = 2 if end["causes"] or end["outcome"] == "refused" else 0
        self.output = render(summary, PLAYBOOK, self.options())
        # The simulated operator overrides no safety check, so the refusals that would follow an override don't apply.
        advice = [_parse(match, self.options()) for match in _PLACEHOLDER.finditer(FURTHER_REFUSALS.sub("", summary))]
        # The summary can leave it to the operator to fill in a host, which a simulated one can't do.
        self.advice = [each for each in advice if "HOST" not in each.value]

    def in_parallel(self, function: Callable[[str], object], hosts: Sequence[str], forks: int) -> None:
        """Each thread takes the next host, until none is left."""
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

        others = [Fork(work) for _ in range(min(forks, len(hosts)) - 1)]
        for number, fork in enumerate(others, 1):
            clock.after(number * FORK_SECONDS, fork)
        work()
        for fork in others:
            fork.is_over = True
        clock.wait(last)
        self.check_killed()
