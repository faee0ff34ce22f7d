"""Finds out which hosts still have to take which step. `plan.json` has the steps, and all rules about their order."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any, Dict, List

Step = Dict[str, Any]
WORKS = ("working", "leading", "sole")
AGAIN = "The copy of what the machines have is up to date now: compile the cluster file again, and read `mesosc plan`."


class Problem(Exception):
    """Why nothing may change."""


class Survey:
    """The plan, what `look.sh` printed on the machines, how far their services are, and what belongs to the cluster."""

    def __init__(self, said: Dict[str, str], places: Dict[str, Any], machines: Dict[str, Any], project: str) -> None:
        self.plan = json.loads(Path(project, "plan.json").read_text("utf-8"))
        self.lines = {host: set(said[host].splitlines()) for host in machines["hosts"]}
        self.places, self.machines = places, machines
        self.at = {(host, name): place["at"] for host, services in places.items() for name, place in services.items()}
        members = {(host, group["service"]) for group in self.plan["groups"] for host in group["members"]}
        self.left = [(host, service) for host, service in machines["own"] if (host, service) not in members]

    def that(self, hosts: List[str], service: str, *kinds: str) -> List[str]:
        """The hosts that said one of these words of a service."""
        return [host for host in hosts if any(f"{kind} {service}" in self.lines.get(host, []) for kind in kinds)]

    def planned(self) -> List[Step]:
        """The steps of the plan, with the hosts that still have to take them."""
        for host, services in self.places.items():
            for service, place in services.items():
                if place["at"] is None:
                    others = f"has other settings than this playbook expects: {', '.join(place['names'])}"
                    raise Problem(f"{service} on {host} {others if place['names'] else 'is not there any more'}. {AGAIN}")
        files = {group["name"]: [*group["files"], ""] for group in self.plan["groups"]}
        steps = []
        for step in self.plan["steps"]:
            service, hosts = step["service"], [self.plan["left"].get(node, node) for node in step["nodes"]]
            there = [host for host in hosts if host in self.lines]
            if step["action"] == "stop":
                # One that moves to another ensemble starts again there.
                todo = [host for host in self.that(there, service, "left") if not self.at.get((host, service))]
            else:
                place = files[step["group"]].index(step["files"]) + 1
                at = {host: self.at[host, service] for host in there}
                # One that was down meanwhile goes where all others are. The old master has given its state if it goes on.
                is_late = len(there) > 1 and sorted(at.values())[1] > place
                is_given = (self.at.get((step.get("from"), service)) or 0) >= place
                todo = [host for host in there if at[host] < place and not is_late and not is_given]
            steps.append({**step, "hosts": todo, "missing": [host for host in hosts if host not in there]})
        return steps

    def unplanned(self, group: Step, busy: List[str], restart: str) -> List[Step]:
        """Steps for what the plan doesn't know, such as a file that somebody changed. They were made in advance."""
        service, there = group["service"], [host for host in group["members"] if host in self.lines]
        changed = there if service in restart.split(",") else self.that(there, service, "changed", "new")
        todo = [host for host in changed if host not in busy]
        gone = [host for host, name in self.left if name == service and host not in busy]
        # With a plan, only a file that somebody changed can be left.
        new = [] if self.plan["isKnown"] else self.that([host for host in group["voters"] if host in there], service, "new")
        if not todo and not gone:
            return []
        steps = group["inAdvance"].get(f"{len(new)} {len(gone)}", group["inAdvance"].get("any"))
        names = {name for host in todo for name in self.places[host][service]["names"]}
        if steps is None or (names & set(group["watched"]) and not self.plan["isKnown"]):
            raise Problem(f"What {service} needs depends on what the machines have. {AGAIN}")
        parts = {"staying": [host for host in there if host not in new], "joining": new, "leaving": gone}
        return [filled(step, {**parts, "first": new[:1], "rest": new[1:]}, todo) for step in steps]

    def leftovers(self, taken: List[str]) -> Step:
        """Stops services of programs that the cluster file doesn't have any more."""
        leaving: Dict[str, List[str]] = {}
        for host, service in [each for each in self.left if each[1] not in taken]:
            leaving.setdefault(host, []).append(service)
        text = f"stop {', '.join(sorted({service for services in leaving.values() for service in services}))}"
        return {**self.plan["stop"], "text": text, "hosts": list(leaving), "leaving": leaving, "missing": []}


def survey(
    said: Dict[str, str], places: Dict[str, Any], machines: Dict[str, Any], project: str, restart: str = "", gone: str = ""
) -> Dict[str, Any]:
    """What is left to do in each step, or why nothing may change."""
    found = Survey(said, places, machines, project)
    plan, steps, problem = found.plan, [], machines["problem"]
    try:
        steps = found.planned() if problem == "" else []
        for group in plan["groups"] if problem == "" else []:
            busy = [host for step in steps if step["service"] == group["service"] for host in step["hosts"]]
            own = found.unplanned(group, busy, restart)
            # Each play has its step.
            slots = max(len(each) for each in group["inAdvance"].values())
            steps += own + [{**plan["stop"], "hosts": []}] * (slots - len(own))
        steps.append(found.leftovers([each["service"] for each in [*steps, *plan["groups"]]]))
    except Problem as error:
        steps, problem = [], str(error)
    left = {*machines["listed"], *plan["left"].values()} - {*plan["nodes"].values(), *gone.split(",")}
    lacks = [line.split()[1:] + [host] for host, lines in found.lines.items() for line in lines if line.startswith("lacks ")]
    accounts = [f"{service} runs tasks as {name}, an account that {host} doesn't have." for service, name, host in lacks]
    is_changing = any(host in plan["nodes"] for step in steps if step["service"] for host in step["hosts"])
    with_files = [step for step in steps if step["action"] != "stop"]
    return {
        **machines,
        "problem": problem,
        "blocked": " ".join([*plan["problems"], *accounts[:5]]) if is_changing else "",
        "notes": notes(steps, [host for host in [*plan["nodes"], *sorted(left)] if host not in said]),
        "steps": steps,
        "changes": {host: sorted({step["service"] for step in with_files if host in step["hosts"]}) for host in plan["nodes"]},
        "left": sorted(left),
        "registrar": {**plan["registrar"], "nodes": [host for host in plan["registrar"]["nodes"] if host in said]},
    }


def asked(step: Step, reached: List[str], left_out: List[str]) -> List[str]:
    """The hosts whose state decides about the order of a step. If no state does, one that --limit doesn't leave out."""
    if step["asks"] and step["hosts"]:
        return [host for host in step["members"] if host in reached]
    return [host for host in step["hosts"] if host not in left_out][:1]


def notes(steps: List[Step], away: List[str]) -> List[str]:
    """What this playbook can't do."""
    found = [f"{listed(away)} can't be reached. If a machine is gone for good, add -e gone=ADDRESS"] if away else []
    for step in [step for step in steps if step["hosts"] and step["installs"]]:
        needed = f"{step['service']} {' and '.join(step['installs'])}"
        found.append(f"This change needs {needed}. Install it first, unless `install` has a command for that.")
    return found


def turn(states: Dict[str, str], steps: List[Step], index: int, done: List[List[str]]) -> Dict[str, Any]:
    """In which order the hosts take a step: broken ones first, the leader last. Or why they can't.

    `done` has the hosts that took each of the earlier steps in this run.
    """
    step = steps[index]
    service, hosts, needs = step["service"], step["hosts"], step["needs"]
    for number, earlier in enumerate(steps[:index]):
        now = done[number]
        # With --limit or --tags, others can still have to take it.
        waiting = [host for host in earlier["hosts"] if host not in now]
        if waiting:
            waits = f"{listed(waiting)} didn't take an earlier step, so this one has to wait: {earlier['text']}"
            return {**step, "problem": "", "waits": waits, "hosts": []}
        if earlier["clients"] and now:
            waits = f"Now {earlier['clients']}. Change them, and run this playbook again: it goes on from here."
            return {**step, "problem": "", "waits": waits, "hosts": []}
    # What runs on those that join later belongs to somebody else, or only their package has started it.
    own = [each for each in steps[index:] if each["group"] == step["group"]]
    joining = {host for each in own if each["action"] == "start" for host in each["hosts"]}
    working = [host for host, state in states.items() if host not in joining and state.strip() in WORKS]
    leading = [host for host in working if states[host].strip() in WORKS[1:]]
    refusing = [host for host, state in states.items() if state.strip() == "refused"]
    # The broken ones have to work before it is the turn of the others. For new voters, only those that work now have all data.
    there = working if step["isWhole"] else [*working, *hosts]
    others = {host: [each for each in needs["of"] if each != host and each in there] for host in hosts}
    few = [host for host in hosts if (working or step["isWhole"]) and len(others[host]) < needs["count"]]
    # Who missed a change of the voters could lead with others who missed it.
    votes = [each for each in steps[: index + 1] if each["isWhole"] and each["group"] == step["group"]]
    missing = sorted({host for each in votes if each["action"] != "stop" for host in each["missing"]})
    problem = ""
    if refusing:
        problem = f"{service} on {listed(refusing)} wants an unknown login. To change it, add -e unchecked={service}"
    elif missing:
        problem = f"{listed(missing)} can't be reached, and all servers have to know of each change of the voters."
    elif needs["count"] > 0 and len(leading) > 1:
        problem = f"{service} leads on {listed(leading)}: they don't run together, and each has data of its own."
    elif few:
        problem = f"{service} only works on {listed(working)}. Before it stops on {few[0]}, {needs['count']} others have to work."
    order = sorted(hosts, key=lambda host: (host in working) + (host in leading))
    together = "together" in step["wait"] or step["action"] == "copy" or (step["action"] == "restart" and states and not working)
    return {**step, "problem": problem, "waits": "", "hosts": order, "serial": ["100%"] if together else step["serial"]}


def filled(step: Step, parts: Dict[str, List[str]], todo: List[str]) -> Step:
    """A step that was made in advance, with the names of the hosts."""
    hosts = [host for part in step["nodes"] for host in parts[part] if step["action"] != "restart" or host in todo]
    of = [host for part in step["needs"]["of"] for host in parts[part]]
    text = step["textForOne" if len(hosts) == 1 else "text"]
    text = re.sub("{(.*?)}", lambda match: listed(parts[match[1]] if step["action"] == "copy" else hosts), text)
    source = {"from": parts[step["from"]][0]} if "from" in step else {}
    # Frameworks weren't counted when the step was made.
    count = step["needs"]["count"] if step["isWhole"] else min(step["needs"]["count"], max(0, len(of) - 1))
    return {**step, **source, "hosts": hosts, "missing": [], "needs": {"of": of, "count": count}, "text": text}


def listed(names: List[str]) -> str:
    shown = names if len(names) < 5 else [*names[:3], f"{len(names) - 3} others"]
    return " and ".join(filter(None, [", ".join(shown[:-1]), *shown[-1:]]))
