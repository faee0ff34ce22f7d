"""Finds out whether the machines can be asked, which services on them belong to the cluster, and who else is rolling out."""

from __future__ import annotations

import json
import multiprocessing
import os
import socket
from collections import Counter
from getpass import getuser
from hashlib import sha256
from pathlib import Path
from typing import Any, Dict, List


def belongings(said: Dict[str, str], project: str, adopt: str = "") -> Dict[str, Any]:
    """What belongs to the cluster, by what `look.sh` printed. With a problem, nothing may change."""
    plan = json.loads(Path(project, "plan.json").read_text("utf-8"))
    nodes: Dict[str, str] = plan["nodes"]
    # A machine that left can be one of the nodes, which has another address now.
    here = [words(said[host], "here") for host in said if host in nodes]
    hosts = [host for host in said if host in nodes or words(said[host], "here") not in here]
    records = [(host, service, " ".join(owner)) for host in hosts for service, _, *owner in words(said[host], "record")]
    owner = owner_of(plan["cluster"], [each[2] for each in records if each[0] in nodes], str(said))
    lists = [each for host in hosts for each in words(said[host], "machine")]
    listed = {address for *of, _, address in lists if " ".join(of) == owner}
    unnamed = [{each[-1] for each in words(said[host], "machine") if len(each) == 2} for host in hosts]
    # Lists without an owner are of one cluster if they overlap.
    for addresses in sorted(unnamed, key=lambda each: -len(each & {*nodes.values()})):
        listed |= addresses if not listed or listed & addresses else set()

    def is_own(host: str, whose: str) -> bool:
        """The oldest records have no owner."""
        is_adopted = adopt == "all" or host in adopt.split(",")
        return is_adopted or whose == owner or (whose == "" and nodes.get(host, host) in listed)

    foreign = [each for each in records if not is_own(each[0], each[2])]
    problems = [
        *[unreadable(host, said[host], plan["inventory"] if host in nodes else "") for host in hosts],
        *[locked(said, first) for first in sorted(hosts, key=lambda host: (not words(said[host], "record"), host))[:1]],
        *[contested(*each, plan["cluster"]) for each in foreign if is_wanted(said[each[0]], each[1])],
    ]
    return {
        "owner": owner,
        "hosts": hosts,
        "own": [[host, service] for host, service, whose in records if is_own(host, whose)],
        "foreign": [[host, service] for host, service, _ in foreign],
        "listed": sorted(listed),
        # They haven't stored their configuration yet, or an earlier release did.
        "unknown": {host: [service for service, in words(said[host], "unknown")] for host in hosts},
        "problem": next(filter(None, problems), ""),
        "isReadable": not any(problems),
    }


def words(answer: str, kind: str) -> List[List[str]]:
    return [line.split()[1:] for line in answer.splitlines() if line.split()[:1] == [kind]]


def is_wanted(answer: str, service: str) -> bool:
    return any([service] in words(answer, kind) for kind in ("same", "changed", "new", "off"))


def unreadable(host: str, answer: str, inventory: str) -> str:
    if not words(answer, "end"):
        return f"{host} can't be asked. Log in as root, or add --become. It said: {answer.strip()[-300:]}"
    if inventory and words(answer, "inventory") != [[inventory]]:
        return f"{host} is also in another inventory. Use only this cluster's, or give the node another name."
    return ""


def locked(said: Dict[str, str], first: str) -> str:
    """Of two that started at once, the one that came first to one of the machines goes on."""
    for since, who in words(said[first], "locked"):
        return (
            f"{who} has been rolling out since {since}, says /var/lib/mesosc/rollout on {first}. Wait until that is over. "
            "If it was killed, add -e unlock=true, or wait for two hours."
        )
    return ""


def has_stale_lock(answer: str) -> bool:
    """Whether a machine is locked by a run of this user on this computer that is over."""
    for _, who in words(answer, "locked"):
        user, _, process = who.rpartition(":")
        command = Path("/proc", process, "cmdline")
        # Another program can have its number by now.
        is_running = command.exists() and b"ansible" in command.read_bytes()
        return user == rollout_id().rpartition(":")[0] and not is_running
    return False


def contested(host: str, service: str, owner: str, cluster: str) -> str:
    name = owner.split(" ")[0]
    other = f"cluster {name}" if name not in ("", cluster) else f"another cluster {name}".strip()
    return (
        f"{service} on {host} belongs to {other}, and cluster {cluster} needs it too. Take the machine out of one of the two "
        f"cluster files. If it belongs to {cluster} now, -e adopt={host} takes it over."
    )


def owner_of(cluster: str, owners: List[str], answers: str) -> str:
    """Two clusters can have one name. The first rollout gives each an ID, which its machines keep."""
    known = Counter(owner for owner in owners if owner.split()[:1] == [cluster])
    return known.most_common(1)[0][0] if known else f"{cluster} {sha256(answers.encode()).hexdigest()[:8]}"


def rollout_id() -> str:
    """Who is rolling out, for others who try the same. Ansible runs tasks in processes of their own."""
    parent = multiprocessing.parent_process()
    return f"{getuser()}@{socket.gethostname()}:{parent.pid if parent else os.getpid()}"
