"""The tasks of a step."""

from __future__ import annotations

import time
from shlex import quote
from typing import Any, Dict, Sequence

from . import records, steps
from .task import SKIPPED, Failure, Result, Task


def note(task: Task, name: str) -> str:
    """The name of a note about the task's step."""
    return f"step/{task.ansible.variable('index')}/{name}"


def step_of(task: Task) -> steps.Step:
    step: steps.Step = task.notes.read("survey")["steps"][int(task.ansible.variable("index"))]
    return step


def is_unchecked(task: Task, step: steps.Step) -> bool:
    return step["service"] in task.ansible.variable("unchecked").split(",")


def ask(task: Task) -> Result:
    """Asks a service how it is."""
    step = step_of(task)
    if not step["asks"]:
        return SKIPPED
    ran = task.service(step["service"], "settled" if step["settles"] else "state", unchecked=is_unchecked(task, step))
    task.notes.write(note(task, f"state/{task.node}"), ran.checked().answer)
    return {}


def order(task: Task) -> Result:
    """Gives the step's play its hosts, in their order."""
    found, index = task.notes.read("survey"), int(task.ansible.variable("index"))
    plays, heard = task.notes.read(note(task, "plays")), task.notes.read_all(note(task, "state"))
    states = {host: heard[host] for host in plays["asked"] if host in heard}
    done = [list(task.notes.read_all(f"step/{earlier}/done")) for earlier in range(index)]
    step = steps.turn(states, found["steps"], index, done)
    if step["problem"]:
        raise Failure(f"{step['problem']} It was not changed anywhere in this step.")
    task.notes.write(note(task, "plays"), {**plays, **step, "registrar": next(iter(found["registrar"]["nodes"]), "")})
    return {"msg": step["waits"]}


def finish(task: Task, changed: Sequence[str] = (), files: str = "") -> Result:
    """Notes that the node has taken the step, in which these services got the files of a folder, or stopped."""
    task.notes.write(note(task, f"done/{task.node}"), True)
    if changed:
        task.notes.write(f"news/{task.node}", {service: files for service in changed})
    return {"changed": True}


def conclude(task: Task) -> Result:
    """Updates the copy of what the machines have, once for all nodes that changed together. Then a failure ends the run."""
    with task.notes.alone():
        news = task.notes.read_all("news")
        if news:
            records.update_copy(task.project, news)
            task.notes.forget("news")
    failure: Result = task.notes.read(note(task, f"failure/{task.node}"), {})
    return failure


def change(task: Task) -> Result:
    """Brings the files of a service to a node, restarts it, and waits until it works."""
    if task.is_dry:
        return SKIPPED
    step = step_of(task)
    variables: Dict[str, Any] = {
        "expects": "runs" if step["wait"] == "later" else "works",
        "fresh": step["joins"],
        "tries": task.ansible.variable("tries", 300),
        "unchecked": is_unchecked(task, step),
    }
    ran = task.service(step["files"] + step["service"], "change", task.notes.read("survey")["owner"], **variables)
    if ran.status != 0:
        task.notes.write(note(task, f"failure/{task.node}"), {"failed": True, "rc": ran.status, "msg": ran.lines})
        return {"msg": "It does not work. The next task says why."}
    return {**finish(task, [step["service"]], step["files"]), "msg": ran.output.strip().splitlines()}


def pause(task: Task) -> Result:
    """Stops a service until it gets its new files."""
    if task.is_dry:
        return SKIPPED
    task.service(step_of(task)["service"], "pause").checked()
    return finish(task)


def stop(task: Task) -> Result:
    """Stops the services that leave a machine, and removes their files."""
    step, owner = step_of(task), task.notes.read("survey")["owner"]
    services = [step["service"]] if step["service"] else step["leaving"][task.node]
    if task.is_dry:
        return {"changed": True, "msg": f"{', '.join(services)} would stop, and lose its files"}
    script = "".join(task.text(f"tasks/{name}.sh") for name in ("look", "init", "files", "change", "commands"))
    words = " ".join(f"{quote(service)} {quote(owner)}" for service in services)
    task.ansible.command(f"bash -c {quote(script)} change stop {words}").checked()
    return finish(task, services, step["files"])


def hand_over(task: Task) -> Result:
    """Stops the only old service, which prints a script that gives its state to the new ones."""
    if task.is_dry:
        return SKIPPED
    output = "\n".join(task.service(step_of(task)["service"], "hand_over").checked().output.splitlines())
    # A shell can print lines of its own before the script.
    task.notes.write(note(task, "script"), output[output.index("set -e") :] + "\n")
    return {"changed": True}


def take_over(task: Task) -> Result:
    """Gives a new service that state."""
    if task.is_dry:
        return SKIPPED
    # The package may have started it already.
    task.service(step_of(task)["service"], "stop_now")
    task.ansible.script(task.notes.read(note(task, "script")).encode(), [], {}).checked()
    return finish(task)


def forget_state(task: Task) -> Result:
    """It has all the data of the service, and a run that is killed would leave it on this computer."""
    task.notes.forget(note(task, "script"))
    return {}


def asks_master(task: Task) -> bool:
    """Whether the leading master has to list the agents after their restart."""
    return not task.is_dry and task.notes.read("survey")["registrar"]["nodes"] != [] and not is_unchecked(task, step_of(task))


def clock(task: Task) -> Result:
    """Asks the leading master for the time. Older registrations don't count."""
    if not asks_master(task):
        return SKIPPED
    answer = task.service(task.notes.read("survey")["registrar"]["service"], "clock").answer
    task.notes.write(note(task, "clock"), answer if answer.isdigit() else "0")
    return {}


def identify(task: Task) -> Result:
    """Asks an agent who it is. A new one waits for its id from the master."""
    if not asks_master(task):
        return SKIPPED
    service = step_of(task)["service"]
    for _ in range(60):
        ran = task.service(service, "identity")
        if ran.answer:
            task.notes.write(note(task, f"identity/{task.node}"), ran.checked().answer)
            return {}
        time.sleep(1)
    raise Failure(f"{service} has no id after a minute. The others were not changed. To go on without asking, add -e unchecked={service}")


def await_registered(task: Task) -> Result:
    """What an agent says about itself is true as soon as it has found a master, also if that refuses it."""
    if not asks_master(task):
        return SKIPPED
    ids = [task.notes.read(note(task, f"identity/{host}")) for host in task.ansible.variable("ansible_play_batch")]
    master, since = task.notes.read("survey")["registrar"]["service"], task.notes.read(note(task, "clock"))
    ran = task.service(master, "registered", since, *ids, tries=task.ansible.variable("tries", 300))
    if ran.status == 0:
        return {}
    if ran.status == 1:
        problem = f"The leading master does not list these agents: {', '.join(ran.output.splitlines())}."
    else:
        problem = f"{ran.output.strip()} So nobody knows whether the agents are registered."
    raise Failure(f"{problem} The others were not changed. To go on without asking, add -e unchecked={step_of(task)['service']}")
