"""The tasks before the first step, and after the last one."""

from __future__ import annotations

import json
from shlex import quote
from typing import Any, Dict, List

from . import machines, records, steps
from .task import SKIPPED, Failure, Result, Task


def look(task: Task) -> Result:
    """Compares a machine with its last rollout. That changes nothing, but tells others who is at it."""
    ansible, node = task.ansible, task.node
    task.notes.forget(f"said/{node}")
    task.notes.write(f"left-out/{node}", node != ansible.variable("inventory_hostname"))
    who = "" if task.is_dry else machines.rollout_id() + (" unlock" if ansible.switch("unlock") else "")
    services = task.text(f"{node}/.services/look") if node in nodes_of(task) else ""
    # As a command, the script needs one connection instead of four.
    script = task.text("tasks/look.sh") + 'look "$@"'

    def ask(holder: str) -> str:
        return ansible.command(f"bash -c {quote(script)} look {quote(holder)} {ansible.variable('leaving')} {services}").checked().output

    answer = ask(who)
    if machines.has_stale_lock(answer):
        answer = ask(f"{who} unlock")
    task.notes.write(f"said/{node}", f"inventory {task.arguments['inventory']}\n{answer}")
    return {}


def survey(task: Task) -> Result:
    """Finds out what is left to do, and which machines have left the cluster."""
    ansible, project, said = task.ansible, task.project, answers(task)
    own = machines.belongings(said, project, ansible.variable("adopt"))
    found = steps.survey(said, records.places(said, project), own, project, ansible.variable("restart"), ansible.variable("gone"))
    task.notes.write("survey", found)
    task.notes.forget("step")
    return {"left": found["left"]}


def answers(task: Task) -> Dict[str, str]:
    """What the machines said: the nodes in the order of the cluster file, and then those that left."""
    said = task.notes.read_all("said")
    return {host: said[host] for host in [*nodes_of(task), *said] if host in said}


def nodes_of(task: Task) -> List[str]:
    return list(json.loads(task.text("plan.json"))["nodes"])


def refusal(task: Task, found: Dict[str, Any]) -> str:
    """Why the run ends before its first step; empty if it doesn't."""
    if found["problem"]:
        return f"{found['problem']} Nothing was changed."
    if found["blocked"] and not task.is_dry and not task.ansible.switch("unsafe"):
        return f"{found['blocked']} Nothing was changed. To go on nevertheless, add -e unsafe=true"
    return ""


def release(task: Task) -> Result:
    """Lets others roll out if this run ends before its first step."""
    if task.is_dry or not refusal(task, task.notes.read("survey")) or task.notes.read(f"said/{task.node}") is None:
        return SKIPPED
    lock = "/var/lib/mesosc/rollout"
    task.ansible.command(f"! grep -qsF {quote(machines.rollout_id())} {lock} || rm {lock}").checked()
    return {}


def check(task: Task) -> Result:
    """Refreshes the copy of what the machines have. The plays of the steps get their hosts only if nothing speaks against them."""
    found, said = task.notes.read("survey"), answers(task)
    if found["isReadable"]:
        is_limited = task.ansible.variable("ansible_limit", None) is not None
        records.refresh_copy(task.project, said, found["foreign"], task.ansible.variable("gone"), is_limited)
    if found["problem"]:
        raise Failure(refusal(task, found))
    if refusal(task, found):
        return {"failed": True, "msg": [*found["notes"], refusal(task, found)]}
    left_out = [host for host, is_left_out in task.notes.read_all("left-out").items() if is_left_out]
    for index, step in enumerate(found["steps"]):
        task.notes.write(f"step/{index}/plays", {"asked": steps.asked(step, list(said), left_out)})
    return {"msg": found["notes"]}


def compare(task: Task) -> Result:
    """Compares the new files with those of other clusters on the machine. With --check or --diff, it shows the lines that change."""
    found = task.notes.read("survey")
    services = found["changes"][task.node]
    if any(host == task.node for host, _ in found["foreign"]):
        for service in services:
            clashes = task.service(service, "clashes", found["owner"])
            if clashes.output.strip():
                return {"failed": True, "msg": [f"Other clusters need files of {service} with another content:", *clashes.lines]}
    if not services or not (task.is_dry or task.ansible.switch("ansible_diff_mode")):
        return SKIPPED
    differences = [difference(service, task.service(service, "lines").checked().output.splitlines()) for service in services]
    return {"changed": True, "diff": differences}


def difference(title: str, lines: List[str]) -> Dict[str, str]:
    """Gets the old lines, `==`, and the new ones."""
    middle = lines.index("==")
    before, after = ("".join(f"{line}\n" for line in part) for part in (lines[:middle], lines[middle + 1 :]))
    return {"before_header": title, "after_header": title, "before": before, "after": after}


def remember(task: Task) -> Result:
    """Stores on a machine the configuration of its services, the machines of its cluster, and that this rollout is over."""
    if task.is_dry:
        return SKIPPED
    found = task.notes.read("survey")
    if not task.notes.read(f"left-out/{task.node}"):
        for service in found["unknown"].get(task.node, []):
            task.service(service, "remember", found["owner"]).checked()
    task.run("machines.sh", found["owner"], *found["left"]).checked()
    return {}
