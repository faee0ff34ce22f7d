"""Words the events of a run for the playbook: progress while it runs, and the results of its tasks at the end.

The progress of a rolling restart begins like this:

    zookeeper: 3 of 3 healthy; z2 is the leader
    To do: step 1 of 1: zookeeper: rolling restart of z[1..3], leader last
    started  step 1  z1  restart zookeeper on z1
    done     step 1  z1  z1 is a follower
"""

from collections.abc import Callable, Iterable

from ..base import advice
from ..base.options import Options
from ..base.wording import listed
from ..hosts.adapter import Difference, Event
from ..inputs.types_generated import ActionEvent, EndEvent, ReviewEvent

BOOKKEEPING = ("unlock", "record")
"""The actions of a review that change no service."""


class Report:
    def __init__(self, options: Options, show: Callable[[str], None], *, is_check: bool) -> None:
        """`show` prints a line of progress."""
        self._options, self._show, self._is_check = options, show, is_check
        self._review: list[str] = []
        self._former_names: dict[str, str] = {}
        self.differences: dict[str, list[Difference]] = {}
        self.changed_hosts: set[str] = set()
        """The hosts that the run has changed, or that it would change without --check."""
        self.summary: list[str] = []
        self.has_failed = True

    def add(self, event: Event) -> None:
        if event["type"] == "review":
            self._add_review(event)
        elif event["type"] == "diff":
            self.differences[event["host"]] = event["differences"]
        elif event["type"] == "action":
            self._add_action(event)
        else:
            self._add_end(event)

    def _add_review(self, review: ReviewEvent) -> None:
        self._former_names = dict(review["formerNames"])
        self._review = self._rendered(review_lines(review, "Would do" if self._is_check else "To do"))
        if self._is_check:
            steps = [step for step in review["steps"] if step["action"] not in BOOKKEEPING]
            self.changed_hosts.update(host for step in steps for host in step["hosts"])
        elif review["steps"]:
            for line in self._review:
                self._show(line)

    def _add_action(self, action: ActionEvent) -> None:
        if action["state"] == "done" and action["phase"] != "verify" and action["host"]:
            self.changed_hosts.add(action["host"])
        # A failure is printed once, in the summary.
        text, details = ("see the summary", []) if action["state"] == "failed" else (action["text"], action["details"])
        label = {"step": "", "verify": "health check: ", "rollback": "rollback: "}[action["phase"]]
        host = self._former_names.get(action["host"], action["host"])
        cells = [action["state"].ljust(7), f"step {action['step']}" if action["step"] else "", host, label + text]
        for line in self._rendered(["  ".join(filter(None, cells)), *(f"    {each.strip()}" for each in details)]):
            self._show(line)

    def _add_end(self, end: EndEvent) -> None:
        """The result of --check or of a refusal begins with the review, because it may be all that a pipeline keeps."""
        self.has_failed = end["outcome"] not in ("finished", "paused")
        summary = self._rendered([*end["summary"], *([f"Next: {end['next']}"] if end["next"] else ())])
        has_review = self._is_check or end["outcome"] == "refused"
        self.summary = [*(line for line in self._review if has_review and line not in summary), *summary]

    def _rendered(self, messages: Iterable[str]) -> list[str]:
        return [line for each in messages for line in advice.render(each, advice.PLAYBOOK, self._options).splitlines()]


def review_lines(review: ReviewEvent, label: str) -> list[str]:
    lines = [*review["health"]]
    for drift in review["drift"]:
        lines.append(f"Drift of {drift['subject']} on {listed(drift['hosts'])}: {drift['file']}: {drift['change']}")
    for step in review["steps"]:
        lines.append(f"{label}: step {step['number']} of {len(review['steps'])}: {step['text']}")
        lines += [f"  {detail}" for detail in step["details"]]
    losses = dict.fromkeys(f"Data loss: {each['reason']}" for each in review["consents"] if each["kind"] == "data-loss")
    return [*lines, *losses, *review["clients"], *(f"Warning: {each}" for each in review["warnings"])]
