"""Words the ending of a run, which is one of `Finished`, `Refused` and `Failed`. After a rolling restart, the text is:

The rollout has finished in 12 s.
Restarted zookeeper on z1, z3 and z2.
zookeeper: 3 of 3 healthy; z3 is the leader
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from ..base.advice import Suggestion
from ..inputs import types_generated
from ..inputs.types_generated import Decision, EndEvent, LoggedErrors
from .look_ahead import Needs
from .operation import Account


class Remedy(NamedTuple):
    """What the operator can do after a refusal or a failure."""

    next_step: str = ""
    needs: Needs = Needs()
    """The flags and the consents with which the next run could begin."""
    table: Sequence[str] = ()
    """The voters, the data and the state of each member."""


@dataclass(frozen=True)
class Finished:
    """Nothing has failed, but work may be left for a later run."""

    outcome: Literal["finished", "paused", "interrupted"]
    account: Account
    health: Sequence[str]
    """A line for each service, if the services were probed after the release of the lock."""
    warnings: Sequence[str]


@dataclass(frozen=True)
class Refused:
    """No step has been approved, so there is no progress to describe."""

    outcome: Literal["refused", "outdated", "interrupted"]
    causes: Sequence[str]
    backups: Sequence[str] = ()
    """The backups that earlier runs have taken before this change."""
    warnings: Sequence[str] = ()
    remedy: Remedy = field(default_factory=Remedy)


@dataclass(frozen=True)
class Failed:
    outcome: Literal["failed", "refused", "interrupted"]
    """`refused` if the run has failed before its first action."""
    causes: Sequence[str]
    account: Account
    """It includes the causes."""
    health: Sequence[str]
    warnings: Sequence[str]
    remedy: Remedy
    logged: LoggedErrors | None = None


type Ending = Finished | Refused | Failed
type Suggest = Callable[[str], Sequence[Suggestion]]
"""Finds the suggested flags in a text."""


def end_event(ending: Ending, suggest: Suggest) -> EndEvent:
    if isinstance(ending, Refused):
        account, health = Account([*ending.causes, *ending.backups]), []
    else:
        account, health = ending.account, list(ending.health)
    causes, remedy = ((), Remedy()) if isinstance(ending, Finished) else (ending.causes, ending.remedy)
    logged = ending.logged if isinstance(ending, Failed) else None
    next_step = remedy.needs.next_step or account.next_step or remedy.next_step
    current_state = [f"Current state of {each}" for each in health]
    # The warnings are left out, because their suggested flags are unrelated to what has stopped the run.
    suggestions = [] if ending.outcome == "finished" else suggest("\n".join([*account.lines, next_step]))
    end = EndEvent(
        type="end",
        outcome=ending.outcome,
        summary=[*account.lines, *remedy.needs.lines, *current_state, *ending.warnings, *remedy.table],
        causes=list(causes),
        repeated=list(account.repeated),
        health=health,
        next=next_step,
        decisions=_decisions(suggestions),
        stale="",
    )
    # `decisions` are individual flags. `needs` has all flags that together would let the run begin, and the consents that it would
    # then require, such as to downtime. `condition` introduces them: "if you agree to all of the above".
    if (needs := remedy.needs).suggestions:
        end["needs"] = types_generated.Needs(
            condition=needs.condition, decisions=_decisions(needs.suggestions), consents=list(needs.consents)
        )
    if logged:
        end["logged"] = logged
    return end


def _decisions(suggestions: Sequence[Suggestion]) -> list[Decision]:
    return [Decision(question=each.question, variable=each.variable, value=each.value) for each in suggestions]
