"""Decides which states the search merges.

A key has what decides a quorum, and the records from which the executor infers that. Hosts with the same part in the change are
interchangeable. It omits the state file, which `mesosc apply` refreshes, and the history, locks and times on the hosts.
"""

from functools import cache

from .compiler import Files
from .host import Service
from .quorum import Quorum

type Key = tuple[str, ...]


def key_of(model: Quorum, rebooted: tuple[str, ...]) -> Key:
    """One text for each host that has the service. The processes on the `rebooted` hosts are about to end."""
    services = [each for each in model.world.services() if each.name == model.name]
    holders = model.holders | model.view(model.members()).writes
    texts = []
    for service in [each for each in services if each.placed or each.deployed or each.attempt]:
        # The first letter of a name shows whether the host stays, joins or leaves.
        facts = [service.host.name[0], *_on_disk(service)]
        if service.process and service.host.name not in rebooted:
            facts += [f"runs {_voters(service.process.files)}", model.status(service) if service.is_up else ""]
        if any(not each >> service.host.index & 1 for each in holders):
            facts.append("may lag")
        texts.append(" ".join(filter(None, facts)))
    return tuple(sorted(texts))


def _on_disk(service: Service) -> list[str]:
    facts, attempt = [f"record {_voters(service.deployed)}", f"files {_voters(service.placed)}"], service.attempt
    if attempt and attempt.is_saved:
        facts += [f"pending {_voters(attempt.pending)}", "fresh" * attempt.joined, "emptied" * attempt.is_emptied]
    return [*facts, "paused" * service.is_paused, "data" * bool(service.data and service.data.writes)]


@cache
def _voters(files: Files | None) -> str:
    """A server's list, or a master's quorum."""
    if files is None:
        return "-"
    lines = [f"{name[7:]}@{each['host'][5:]}" for name, each in files.options.items() if name.startswith("server.")]
    return ",".join(sorted(lines)) or files.options["quorum"]
