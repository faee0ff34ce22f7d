"""Compares what the machines keep of their services with what the plan expects, and copies it beside the project."""

from __future__ import annotations

import json
import os
import re
from datetime import date
from pathlib import Path
from typing import Any, Callable, Dict, List, Tuple

Record = Dict[str, Any]
# What the machines have, by address and service.
Copy = Dict[Tuple[str, str], Record]


def places(said: Dict[str, str], project: str) -> Dict[str, Dict[str, Any]]:
    """How far each service is on each machine: the number of the plan's configurations that it has behind it.

    It is null for a service with another configuration, or without any. `names` are the settings that differ from the last one it
    should have.
    """
    plan = json.loads(Path(project, "plan.json").read_text("utf-8"))
    found: Dict[str, Dict[str, Any]] = {host: {} for host in said}
    told = {host: told_by(answer) for host, answer in said.items()}
    is_gone = endings(said, plan["nodes"])
    for group in plan["groups"]:
        service, files = group["service"], [*group["files"], ""]
        for host in [host for host in group["members"] if host in said]:
            record = told[host].get(service)
            if record is None:
                same = service in lines_with("same", said[host])
                is_missing = not same and host in group["before"] and is_gone(host, service)
                found[host][service] = {"at": len(files) if same else None if is_missing else 0, "names": []}
                continue
            known = [record_in(project, host, path, service) for path in files]
            behind = [count for count, each in enumerate(known, 1) if not differences(record, each)]
            names = differences(record, record_in(project, host, "former" if plan["isKnown"] else "", service))
            is_former = names == [] or not plan["isKnown"]
            found[host][service] = {"at": behind[-1] if behind else 0 if is_former else None, "names": names}
    return found


def refresh_copy(project: str, said: Dict[str, str], foreign: List[List[str]], gone: str = "", is_limited: bool = False) -> None:
    """Writes down what all machines have. `foreign` has the hosts and services of other clusters."""
    plan = json.loads(Path(project, "plan.json").read_text("utf-8"))
    nodes = plan["nodes"]
    is_gone = endings(said, nodes)
    records = read_copy(project)
    for host, answer in said.items():
        # The machine may have had another address.
        address = nodes.get(host, host)
        # Before its first rollout, a machine of the cluster keeps nothing.
        there = [line.split()[0] for word in ("record", "left") for line in lines_with(word, answer)]
        new = {name: record_in(project, host, "", name) for name in lines_with("same", answer)}
        new.update(told_by(answer))
        ended = [name for where, name in records if where == address and name not in there and is_gone(host, name)]
        others = [name for where, name in foreign if where == host]
        for name in {*new, *ended, *others}:
            records.pop((address, name), None)
        own = {name: each for name, each in new.items() if each and name not in others}
        records.update({(address, name): placed(each, address, plan) for name, each in own.items()})
    for key in list(records):
        if key[0] in gone.split(","):
            del records[key]
        elif key[0] not in nodes.values() and key[0] not in said and not is_limited:
            # It left, and may come back.
            records[key].setdefault("unreached", date.today().isoformat())
    write_copy(project, records)


def update_copy(project: str, news: Dict[str, Dict[str, str]]) -> None:
    """`news` has, by host and service, the folder whose files it has now. If there are none for it, it has stopped."""
    plan = json.loads(Path(project, "plan.json").read_text("utf-8"))
    records = read_copy(project)
    for host, services in news.items():
        address = plan["nodes"].get(host, host)
        for service, files in services.items():
            record = record_in(project, host, files, service)
            if record:
                records[address, service] = placed(record, address, plan)
            else:
                records.pop((address, service), None)
    write_copy(project, records)


def placed(record: Record, address: str, plan: Dict[str, Any]) -> Record:
    """The service may have belonged to another cluster before."""
    return {**record, "address": address, "cluster": plan["cluster"]}


def read_copy(project: str) -> Copy:
    records = [json.loads(line) for line in lines_of(f"{project}.deployed")]
    return {(each.get("address", each["node"]), each["service"]["name"]): each for each in records}


def write_copy(project: str, records: Copy) -> None:
    """A line of JSON for each service. `mesosc plan` never finds a part of them."""
    text = "".join(f"{json.dumps(each, separators=(',', ':'), ensure_ascii=False)}\n" for each in records.values())
    file, part = Path(f"{project}.deployed"), Path(f"{project}.deployed.{os.getpid()}")
    if file.is_file() and file.read_text("utf-8") == text:
        return
    try:
        part.write_text(text, "utf-8")
        part.chmod(0o644)
        part.replace(file)
    finally:
        part.unlink(missing_ok=True)


def endings(said: Dict[str, str], nodes: Dict[str, str]) -> Callable[[str, str], bool]:
    """Tells whether a service isn't on a host any more: somebody stopped it, or the machine was installed anew."""
    listed = {line.split()[-1] for answer in said.values() for line in lines_with("machine", answer)}

    def is_gone(host: str, service: str) -> bool:
        # Each rollout leaves a list of all machines on each of them.
        is_blank = nodes.get(host) in listed and not lines_with("machine", said[host])
        return host not in nodes or is_blank or service in lines_with("ended", said[host])

    return is_gone


def record_in(project: str, host: str, path: str, service: str) -> Record:
    """What a compile wrote for a service in a folder, or in the file `former`. Empty if there is nothing."""
    name = path if path == "former" else f"{path}records"
    records = [json.loads(line) for line in lines_of(f"{project}/{host}/.services/{name}")]
    return next((each for each in records if each["service"]["name"] == service), {})


def told_by(answer: str) -> Dict[str, Record]:
    """What a machine keeps of its services, if that isn't what the cluster file says."""
    records = [json.loads(line) for line in lines_with("told", answer) if line]
    return {each["service"]["name"]: each for each in records}


def lines_with(word: str, answer: str) -> List[str]:
    return [line[len(word) + 1 :] for line in answer.splitlines() if line.startswith(f"{word} ")]


def lines_of(path: str) -> List[str]:
    return Path(path).read_text("utf-8").splitlines() if Path(path).exists() else []


def differences(left: Record, right: Record) -> List[str]:
    """The names of settings that differ, without secrets, and without what only one release of mesosc writes down."""
    if not right:
        return ["everything"]
    found = []
    for name in (left["service"].keys() & right["service"].keys()) - {"role"}:
        old, now = left["service"][name], right["service"][name]
        if isinstance(old, dict) and isinstance(now, dict):
            found += [each for each in {**old, **now} if plain(old.get(each)) != plain(now.get(each))]
        elif plain(old) != plain(now):
            found.append(name)
    return sorted(found)


def plain(value: Any) -> str:
    """Digests of secrets depend on a key."""
    return re.sub(r'\{"secret": "[^"]*"\}', "a secret", json.dumps(value, sort_keys=True))
