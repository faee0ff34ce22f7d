"""Names the moments at which a fault can happen. README.md has the grammar.

A name depends only on the run, and on the command that it is about and its label, so other commands can come and go.
"""

from collections import Counter
from collections.abc import Callable, Sequence

from mesosc_rollout.hosts.connection import Command, Label
from mesosc_rollout.inputs.plan import Step
from mesosc_rollout.inputs.records import BUNDLE

START = "at the start"
"""Before the first run."""
FIRST_WORDS = ("at", "before", "during", "after")
SUBJECT_IN_WORDS = ("probe", "remove_bundle", "restart_service", "start_service", "stop_service")
SUBJECT_IN_SCRIPT = ("deliver", "remember")


class Moments:
    """The moments of one scenario, and the actions that wait for them."""

    def __init__(self) -> None:
        self.passed: list[str] = []
        """The preferred name of each moment so far."""
        self.title = "run"
        """What the next runs are called, as in "in the 2nd reaction"."""
        self.is_open = True
        self._waiting: dict[str, list[Callable[[], None]]] = {}
        self._runs: Counter[str] = Counter()

    def on(self, moment: str, action: Callable[[], None]) -> None:
        self._waiting.setdefault(moment, []).append(action)

    def reach(self, *names: str) -> None:
        """All names are for the same moment."""
        if not self.is_open:
            return
        self.passed.append(names[0])
        for name in names:
            for action in self._waiting.pop(name, ()):
                action()

    def close(self) -> None:
        """Ends the part of the scenario that has faults."""
        self.is_open = False

    def of_next_run(self, title: str, name_of: Callable[[str], str]) -> RunMoments:
        title = title or self.title
        self._runs[title] += 1
        name = the(self._runs[title], title)
        return RunMoments(self, "" if name == "the run" else name, name_of)


class RunMoments:
    def __init__(self, moments: Moments, title: str, name_of: Callable[[str], str]) -> None:
        """`name_of` is needed because a run may have only the address of a host."""
        self.moments, self.title, self.name_of = moments, title, name_of
        self.review = ""
        """Set during a review, to its name."""
        self._has_ended_survey = False
        self._counts: Counter[object] = Counter()
        self._steps: dict[int, Step] = {}
        """The steps that have sent a command, by position."""

    def end_survey(self) -> None:
        """The run has listed its steps."""
        self._has_ended_survey = not self.review

    def of_command(self, host: str, command: Command, label: Label) -> CommandMoments | None:
        """The commands that only read details for a message have no moments."""
        word = command.words[0]
        if word in ("drift", "errors_since_change") or (word == "probe" and label.phase in ("survey", "release")):
            return None
        if label.phase == "step" and label.turn:
            self._steps[label.position] = label.step
        phase, turn = self._phase(label, word)
        subject = _subject(command)
        subject = f" of {subject}" if subject and not (label.phase == "step" and subject in phase) else ""
        name = f"{word}{subject} on {self.name_of(host)}"
        place = phase if host in label.turn else phase + turn
        self._counts[name, place] += 1
        boundaries = []
        if self._has_ended_survey and self._is_first("steps"):
            boundaries.append("after the survey")
        if phase and not self.review and self._is_first(phase + turn):
            boundaries.append(f"before {phase}{turn}")
        return CommandMoments(self, the(self._counts[name, place], name), place, boundaries)

    def in_full(self, name: str) -> str:
        return f"{name} in {self.title}" if self.title else name

    def _is_first(self, key: str) -> bool:
        self._counts[key] += 1
        return self._counts[key] == 1

    def _phase(self, label: Label, command: str) -> tuple[str, str]:
        """The step or the health check that a command belongs to, and the host whose turn it is."""
        if self.review:
            return self.review, ""
        if label.turn:
            return self._step_name(label, label.turn[:1]), f" on {self.name_of(label.turn[0])}"
        if label.phase == "check" and label.step is None:
            return "the first check", ""
        if label.phase == "check":
            hosts = label.step.hosts
            only = f" on {self.name_of(hosts[0])}" if len(hosts) == 1 else ""
            return f"the check after {self._step_name(label, hosts)}{only}", ""
        if label.phase == "recovery":
            return "the check after the rollback", ""
        # Any phase may read a host. That must not rename the reads of another phase.
        is_read = command in ("gather", "probe") and label.phase != "survey"
        return f"the {label.phase}" if is_read or label.phase == "undo" else "", ""

    def _step_name(self, label: Label, hosts: Sequence[str]) -> str:
        """Only the earlier steps that do the same to one of these hosts count."""
        step = label.step
        earlier = [
            each
            for position, each in self._steps.items()
            if position < label.position
            and (each.action, each.service) == (step.action, step.service)
            and not each.host_set.isdisjoint(hosts)
        ]
        return the(len(earlier) + 1, f"{step.action} of {step.service or 'leftovers'}")


class CommandMoments:
    """`boundaries` are further names for the moment before the command, which are preferred because they need no command."""

    def __init__(self, run: RunMoments, name: str, place: str, boundaries: Sequence[str]) -> None:
        self.run, self.name, self.boundaries = run, name, boundaries
        self.place = f" in {place}" if place else ""
        self._stages: Counter[str] = Counter()

    def __str__(self) -> str:
        return self.name + self.place

    def before(self) -> None:
        self._reach(*self.boundaries, f"before {self}")

    def during(self, stage: str) -> None:
        self._stages[stage] += 1
        count = self._stages[stage]
        self._reach(f"during {self.name} ({stage}{f', {_ordinal(count)} time' if count > 1 else ''}){self.place}")

    def after(self) -> None:
        """The command has finished, but its reply is still under way."""
        self._reach(f"after {self}")

    def _reach(self, *names: str) -> None:
        self.run.moments.reach(*map(self.run.in_full, names))


def the(count: int, noun: str) -> str:
    return f"the {noun}" if count == 1 else f"the {_ordinal(count)} {noun}"


def _ordinal(count: int) -> str:
    suffix = "th" if 11 <= count % 100 <= 13 else {1: "st", 2: "nd", 3: "rd"}.get(count % 10, "th")
    return f"{count}{suffix}"


def _subject(command: Command) -> str:
    """The service or the bundle, for the commands that a phase sends to one host for several of them."""
    name, *words = command.words
    if name in SUBJECT_IN_WORDS:
        return words[0].removeprefix(BUNDLE)
    if name in SUBJECT_IN_SCRIPT:
        return command.script.rpartition("/")[2].removesuffix(".sh").removeprefix(BUNDLE)
    return ""
