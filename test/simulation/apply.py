"""Runs the executor as `mesosc apply` and `mesosc restore` do: first as a review, and then with its approval."""

from collections.abc import Callable

from mesosc_rollout import session
from mesosc_rollout.base.advice import Advice
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.work.request import Request

from . import reviews
from .compiler import CompileError, LoadedProject
from .invocation import Flags, Invocation
from .moments import the
from .world import World

MAX_REVIEWS = 5


class Apply(Invocation):
    """For a plan that is already compiled."""

    def _execute(self) -> None:
        approval = None
        if self.flags.is_reviewed:
            approval = self._approve()
            if approval is None:
                return
            self._reset()
        try:
            self._roll_out(approval=approval)
        finally:
            self._check_commands()
        reviews.check_events(self)

    def _check_commands(self) -> None:
        reviews.check_commands(self)

    def _approve(self) -> str | None:
        """None if no run follows."""
        self._review(1)
        return self._approval()

    def _approval(self) -> str | None:
        if self.status != 0 or self.is_interrupted():
            self.status = 2
            return None
        return self.review["approval"]

    def _reset(self) -> None:
        """A review has no lock, and a host that it has missed may be back."""
        self.status = None
        self.watch.displaced_on, self.watch.unreached, self.watch.reached = set(), set(), set()

    def _review(self, count: int) -> None:
        self._reset()
        self.events = []
        self.moments.review = the(count, "review")
        self._roll_out(is_review=True)
        self.moments.review = ""
        reviews.check_reads_only(self)

    def _roll_out(self, *, is_review: bool = False, approval: str | None = None) -> None:
        request = Request(
            limit=self.flags.limit or None,
            approval=approval,
            allows_downtime=self.flags.allows_downtime,
            forks=self.flags.forks,
            is_review=is_review,
            is_restore=self.is_restore,
            maintenance=self.flags.maintenance,
        )
        session.run(self, request)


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
        super().__init__(name, world, project, holder, flags)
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
        if self.project.compiled.state != self.project.state:
            try:
                self.compiled = self.plan()
            except CompileError as error:
                return str(error)
            self.world.log(f"{self.name} plans again")
        return ""

    def _refuse(self, reason: str) -> None:
        self.status, self.output, self.advice = 2, f"Nothing was changed: {reason}", [Advice("replan", "", "")]
