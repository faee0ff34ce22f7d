"""Runs the production loop, as `mesosc apply` and `mesosc restore` do, and checks that it keeps to its review."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from unittest.mock import ANY

from mesosc_rollout.base.advice import Advice
from mesosc_rollout.base.store import MemoryStore
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.inputs.types_generated import ReviewEvent
from mesosc_rollout.loop import roll_out
from mesosc_rollout.run.run import ROLLBACK, Scope
from mesosc_rollout.stages.runner import INTERNAL_ERROR, Event, Runner
from mesosc_rollout.steps.forecast import with_forecast

from .ansible import Flags, Invocation
from .compiler import CompileError, LoadedProject
from .invariants import announces_downtime
from .moments import the
from .session import Session
from .world import World

MAX_REVIEWS = 5
READING = (
    "gather",
    "preflight",
    "probe",
    "roster",
    "clashes",
    "compare_secrets",
    "drift",
    "test_connections",
    "unanswered",
    "errors_since_change",
)
BOOKKEEPING = ("intend", "remember", "close_backups", "note_displaced", "release", "note_release")
STARTS, DELIVERS = ("start", "restart", "replace"), ("install", "update", "repair")
ACTIONS = {
    "change": STARTS,
    "revert": ("restart",),
    "pause": ("pause", "restart"),
    "stop": ("stop", "retire"),
    "add_voter": ("extend",),
    "restart_service": ("yield",),
    "drain": ("stop", "replace"),
    "hand_over": ("copy",),
    "take_over": ("copy",),
    "enable_at_boot": ("enable",),
    "back_up": ("backup",),
    "deliver": DELIVERS,
    # If closing ports cuts a member off, these two undo it.
    "open_ports": ("open", "close", *DELIVERS),
    "remove_bundle": ("remove", "install"),
    "close_ports": ("close",),
    "restore_discard": ("stage",),
    "restore_withdraw": ("start",),
    **dict.fromkeys(("restore_revert", "restore_restart"), ("start", "undo")),
    "restore_forget": ("finish", "retire"),
    **{f"restore_{action}": (action,) for action in ("stage", "stop", "swap", "start", "finish")},
}
"""The steps that can account for each command. A command that is missing here is never in the plan."""


class Apply(Invocation):
    """The executor's `Driver`, for a plan that is already compiled. Without a review, it does the same as the playbook."""

    def _execute(self) -> None:
        self.events: list[Event] = []
        self.forecast: tuple[str, ...] = ()
        self.began, approval = self.world.clock.now, ANY
        if self.flags.is_reviewed:
            approval = self._approve()
            if approval is None:
                return
            self._reset()
        try:
            self._roll_out(approval)
        finally:
            self._check_sessions()
        self._check_end()

    def _approve(self) -> str | None:
        """None if no run follows."""
        self._review(1)
        return self._approval()

    def _approval(self) -> str | None:
        if self.status != 0 or self.is_interrupted():
            self.status = 2
            return None
        return self.events[0]["approval"]

    def _reset(self) -> None:
        """A review has no lock, and a host that it has missed may be back."""
        self.store, self.status = MemoryStore(), None
        self.watch.displaced_on, self.watch.unreached = set(), set()

    def _review(self, count: int) -> None:
        self._reset()
        self.events = []
        self.moments.review = the(count, "review")
        self._roll_out(None)
        self.moments.review = ""
        for _, session in [each for each in self.sessions if each[1].name not in READING]:
            self.world.violate("check mode", f"{session.label} in a review")

    def _roll_out(self, approval: str | None) -> None:
        scope = Scope(
            allows_downtime=self.flags.allows_downtime,
            forks=self.flags.forks,
            is_restore="restore.json" in self.compiled.files,
            maintenance=self.flags.maintenance,
        )
        roll_out(Runner(self, scope, self.flags.limit or None, approval))
        summary = "\n".join(self.events[-1]["summary"])
        if INTERNAL_ERROR in summary:
            raise RuntimeError(summary)

    def in_parallel(self, function: Callable[[str], object], hosts: Sequence[str]) -> None:
        if hosts:
            self._fork(function, hosts)

    def is_interrupted(self) -> bool:
        return self.has_interruption

    def emit(self, event: Event) -> None:
        self.events.append(event)
        if event["type"] == "review":
            self.forecast = self._foreseen_refusal(event)

    def _foreseen_refusal(self, review: ReviewEvent) -> tuple[str, ...]:
        """What a review would refuse, although this run may have had none."""
        selected = self.new_run(Scope()).rollout.selected
        run = self.new_run(Scope(hosts=selected, forks=self.flags.forks))
        return () if "restore.json" in self.compiled.files or not review["steps"] else with_forecast(run).refusal

    def _check_sessions(self) -> None:
        review = next((each for each in self.events if each["type"] == "review"), {"steps": [], "consents": []})
        for host, session in [each for each in self.sessions if each[1].name not in (*READING, *BOOKKEEPING)]:
            if not any(_accounts_for(step, host, session) for step in review["steps"]):
                self.world.violate("unreviewed change", f"{session.label} is not in {review['steps']}")
            step = session.step
            if (
                session.has_ended_quorum
                and step.action != "start"
                and announces_downtime(step)
                and all(each["kind"] == "revert" for each in review["consents"])
            ):
                self.world.violate("no consent", f"{session.label} took away the quorum", session.first_stop)

    def _check_end(self) -> None:
        run, violate = self.new_run(Scope()), self.world.violate
        actions = [each for each in self.events if each["type"] == "action"]
        started, ended = (
            Counter((each["phase"], each["step"], each["host"]) for each in actions if each["state"] in states)
            for states in (("started",), ("done", "failed"))
        )
        if any(not each["text"] for each in actions):
            violate("events", f"these actions have no text: {[each for each in actions if not each['text']]}")
        undone = [each["step"] for each in actions if each["phase"] == "rollback"]
        if undone and "restore.json" in self.compiled.files and min(undone) < max(each["step"] for each in actions):
            violate("events", "the undo has the number of a step before the failed one")
        if started != ended:
            violate("events", f"these actions have no end: {started - ended}")
        if run.remaining_steps.get() and run.remaining(ROLLBACK) and not run.is_halted(ROLLBACK):
            violate("no rollback", self.output)
        has_acted = any(session.is_disruptive for _, session in self.sessions)
        if self.forecast and has_acted and self.world.last_fault < self.began:
            violate("wrong forecast", f"the run has acted, although a review would refuse it: {self.forecast}")
        if self.events[-1]["outcome"] == "outdated" and self.world.last_fault <= 0:
            violate("no end", "the review is outdated, although nothing has happened")


class Deployment(Apply):
    """`mesosc apply` as a whole. It models the class of that name in src/operations/rollout/deployment.ts."""

    def __init__(
        self,
        plan: Callable[[], LoadedProject],
        name: str,
        world: World,
        project: LoadedProject,
        holder: Holder,
        flags: Flags,
    ) -> None:
        """`plan` compiles with the current state file."""
        super().__init__(name, world, project, holder, replace(flags, is_reviewed=True))
        self.plan = plan
        self.backups: list[str] = []

    def _execute(self) -> None:
        """The command works on a copy of the state file, and discards it unless a step has begun or the run has succeeded."""
        state = self.project.state
        try:
            super()._execute()
            if self.status == 2 and "backups" not in self.events[-1]:
                self.output = "\n".join([self.output, *self.backups])
        finally:
            if self.status != 0 and not any(each.get("phase") == "step" for each in self.events):
                self.project.state_file.write_text(state)

    def _approve(self) -> str | None:
        """A review refreshes the state file from the hosts. If that changes it, the plan was based on an outdated state."""
        for count in range(1, MAX_REVIEWS + 1):
            state = self.project.state
            error = self._plan()
            self._review(count)
            # The command only handles Ctrl-C while it has the lock. Before that, the signal ends it without a summary.
            if self.is_interrupted():
                self.status = None
                self.kill()
                self.check_killed()
            self.backups = self.events[-1].get("backups", self.backups)
            is_in_sync = self.status == 0 and not self.events[0]["steps"]
            if is_in_sync or self.project.state == state:
                break
        else:
            if not self.world.has_rival and self.world.last_fault < self.began:
                self.world.violate("unstable state file", f"each of {MAX_REVIEWS} reviews has changed it")
            return self._refuse("the hosts' records keep changing, as during another rollout.")
        if error:
            return self._refuse(f"the cluster file has errors.\n{error}")
        return None if is_in_sync else self._approval()

    def _plan(self) -> str:
        """Returns the errors. They may result from an outdated state file, so a review follows, here with the last valid plan."""
        if self.compiled.state != self.project.state:
            try:
                self.project = self.plan()
            except CompileError as error:
                return str(error)
            self.compiled = self.project.compiled
            self.world.log(f"{self.name} plans again")
        return ""

    def _refuse(self, reason: str) -> None:
        self.status, self.output, self.advice = 2, f"Nothing was changed: {reason}", [Advice("replan", "", "")]


def _accounts_for(step: dict, host: str, session: Session) -> bool:
    command = session.command
    if session.name in ("install_software", "install_tarball"):
        is_listed = (
            "installs" in str(step["details"]) if "permit" in command.variables else step["subject"] == "software"
        )
        return is_listed and host in step["hosts"]
    if step["action"] not in ACTIONS.get(session.name, ()):
        return False
    # An earlier run may have retired the host.
    if session.name in ("restore_revert", "restore_restart", "restore_forget"):
        return True
    # These run on a master, or on the source of a copy, for the hosts of the step.
    if session.name in ("drain", "hand_over"):
        return step["subject"] == session.step.service and bool(step["hosts"])
    if session.name == "change" and "backup_id" in command.variables and "backs up" not in str(step["details"]):
        return False
    is_restore = session.name.startswith("restore_") or step["action"] == "retire"
    subjects = [command.script.rpartition("/")[2].removesuffix(".sh"), *command.words[1:], "leftovers"]
    return host in step["hosts"] and (
        is_restore or step["subject"] in (each.removeprefix("bundle@") for each in subjects)
    )
