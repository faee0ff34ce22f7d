"""The kinds of steps: what a host does in each, how to detect that it is done, and its effect on the services.

src/operations/plan/steps/step-kinds.ts defines the same kinds for the planner.
"""

from dataclasses import dataclass
from typing import Literal

from .types_generated import PlannedStepAction

type Action = Literal[PlannedStepAction, "rollback", "cycle", "halt", "resume", "update", "repair", "remove"]
type Routine = Literal[
    "change", "take_over", "pause", "stop", "extend", "step_down", "back_up", "maintain", "update_bundles"
]
type Evidence = Literal["deployed", "removed", "backed_up", "later_steps"]


@dataclass(frozen=True)
class Kind:
    verb: str
    past: str
    routine: Routine
    """What each host runs; see `_disrupt` in steps/actions.py."""
    done_when: Evidence = "deployed"
    """How a later run detects that a host has taken the step.

    See `RemainingSteps._remaining`, `BackupPlanner`, `Overlap` and `Election`.
    """
    preposition: str = "on"
    disrupts: bool = True
    """The step can stop a service or change its data, so it passes the gate, and a health check follows."""
    starts: bool = False
    """The service starts. In a rollout, it starts with different files."""
    leaves_stopped: bool = False
    """The service stays down until a later step."""
    restarts_in_place: bool = False
    """The hosts remain the same members, with their data and their IDs."""
    grows: bool = False
    """The hosts are added to their group."""
    shrinks: bool = False
    """The hosts leave their group."""
    takes_out_of_service: bool = False
    """The service stays down until `mesosc start`, and its hosts remain members."""
    returns_to_service: bool = False
    """A service that is down starts with the files and the data that it has."""
    is_rollback: bool = False
    """The service gets back the files that it had before a failed step."""
    writes_node_files: bool = False
    """A bundle of node-level files gets its new files."""


KINDS: dict[Action, Kind] = {
    "start": Kind("start", "Started", "change", starts=True, grows=True),
    "restart": Kind("restart", "Restarted", "change", starts=True, restarts_in_place=True),
    "replace": Kind("replace", "Replaced", "change", starts=True),
    "copy": Kind("copy the data of", "Copied the data of", "take_over", preposition="to", leaves_stopped=True),
    "pause": Kind("stop", "Stopped", "pause", leaves_stopped=True),
    "stop": Kind("stop", "Removed", "stop", done_when="removed", shrinks=True),
    "extend": Kind("add a voter to", "Added a voter to", "extend", done_when="later_steps"),
    "yield": Kind("end any leadership of", "Ended any leadership of", "step_down", done_when="later_steps"),
    "rollback": Kind("roll back", "Rolled back", "change", starts=True, is_rollback=True),
    "cycle": Kind("restart", "Restarted", "maintain", starts=True, restarts_in_place=True),
    "halt": Kind("stop", "Stopped", "maintain", takes_out_of_service=True),
    "resume": Kind("start", "Started", "maintain", starts=True, returns_to_service=True),
    "backup": Kind("back up", "Backed up", "back_up", done_when="backed_up", disrupts=False),
    "install": Kind("install", "Installed", "update_bundles", disrupts=False, writes_node_files=True),
    "update": Kind("update", "Updated", "update_bundles", disrupts=False, writes_node_files=True),
    "repair": Kind("repair", "Repaired", "update_bundles", disrupts=False, writes_node_files=True),
    "remove": Kind("remove", "Removed", "update_bundles", done_when="removed", disrupts=False),
    "open": Kind("open ports", "Opened ports in", "update_bundles", disrupts=False),
    "close": Kind("close ports", "Closed ports in", "update_bundles", disrupts=False),
}
