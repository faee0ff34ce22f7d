"""The invariants between a run's commands and its events: it keeps to its review, and reports every action."""

from collections import Counter
from typing import TYPE_CHECKING

from .invariants import STARTS, announces_downtime

if TYPE_CHECKING:
    from .invocation import Invocation
    from .session import Session

READING = (
    "find_archives",
    "gather",
    "preflight",
    "probe",
    "roster",
    "clashes",
    "compare_secrets",
    "drift",
    "lines",
    "removed_lines",
    "test_connections",
    "unanswered",
    "errors_since_change",
)
BOOKKEEPING = ("intend", "remember", "close_backups", "note_displaced", "release", "note_release")
DELIVERS = ("install", "update", "repair")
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


def check_reads_only(run: Invocation) -> None:
    for _, session in [each for each in run.sessions if each[1].name not in READING]:
        run.world.violate("check mode", f"{session.title} in a review")


def check_commands(run: Invocation) -> None:
    """Compares the commands with the review that the operator has seen, which is the first."""
    if run.flags.check:
        check_reads_only(run)
    review = next((each for each in run.events if each["type"] == "review"), {"steps": [], "consents": []})
    for host, session in [each for each in run.sessions if each[1].name not in (*READING, *BOOKKEEPING)]:
        if not any(_accounts_for(step, host, session) for step in review["steps"]):
            run.world.violate("unreviewed change", f"{session.title} is not in {review['steps']}")
        step = session.step
        if (
            session.has_ended_quorum
            and step.action != "start"
            and announces_downtime(step)
            and all(each["kind"] == "revert" for each in review["consents"])
        ):
            run.world.violate("no consent", f"{session.title} took away the quorum", session.first_stop)


def check_events(run: Invocation) -> None:
    violate = run.world.violate
    actions = [each for each in run.events if each["type"] == "action"]
    started, ended = (
        Counter((each["phase"], each["step"], each["host"]) for each in actions if each["state"] in states)
        for states in (("started",), ("done", "failed"))
    )
    if any(not each["text"] for each in actions):
        violate("events", f"these actions have no text: {[each for each in actions if not each['text']]}")
    undone = [each for each in actions if each["phase"] == "rollback"]
    if undone and run.is_restore and min(each["step"] for each in undone) < max(each["step"] for each in actions):
        violate("events", "the undo has the number of a step before the failed one")
    if started != ended:
        violate("events", f"these actions have no end: {started - ended}")
    if "Not rolled back: " in run.output and all(each["state"] != "failed" for each in undone):
        violate("no rollback", run.output)
    if run.events[-1]["outcome"] == "outdated" and run.world.last_fault <= 0:
        violate("no end", "the review is outdated, although nothing has happened")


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
