"""What an operator does outside a rollout: editing the members in the cluster file, and recovering a lost majority."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from mesosc_rollout.cluster.data_order import first_data_id

from . import compiler
from .host import Data, Host, Service
from .invariants import records_in

if TYPE_CHECKING:
    from .operators import Operator


def with_members(
    sources: Sequence[str], service: str, voters: list[str], observers: list[str], hosts: list[Host]
) -> str:
    """Edits the first source. The others are its versions in Git, which have the IDs of former servers."""
    source, role = sources[0], "ensemble main" if service == "zookeeper" else "masters"
    # Without a state file, a host that has left is named by its address.
    names = {name: host for host in hosts for name in (host.name, host.address)}
    members = [names[each] for each in (*voters, *observers)]
    ids = dict(re.findall(r"(\w+): (\d+)\b", "".join(reversed(sources))))
    spare = [host for host in hosts if f"agents on {host.name}\n" in source and host not in members]
    nodes = "".join(f"node {host.name} at {host.address}\n" for host in (*members, *spare))
    source = re.sub(r"^node [a-z]\d+ at .*\n", "", source, flags=re.MULTILINE) + nodes
    source = re.sub(
        rf"^{role} on [^{{]*", f"{role} on {', '.join(each.name for each in members)} ", source, flags=re.MULTILINE
    )
    if service != "zookeeper":
        return source
    settings = f"ids = {{ {', '.join(f'{each.name}: {ids[each.name]}' for each in members)} }}"
    if observers:
        settings += f"  observers = [{', '.join(names[each].name for each in observers)}]"
    return re.sub(r"ids = {.*?}(\s+observers = \[.*?])?", settings, source)


def with_allowed(source: str, code: str) -> str:
    comment = f"# mesosc: allow {code}"
    role = code.removesuffix("-even")
    return source if comment in source else source.replace(f"\n{role} ", f"\n{comment} temporary\n{role} ", 1)


def _known_services(operator: Operator, name: str) -> list[Service]:
    """On the reachable hosts that the cluster file or the state file lists."""
    hosts = operator.world.hosts
    addresses = {*operator.project.plan.nodes.values(), *(address for address, _ in records_in(operator.project.state))}
    return [host.service(name) for address, host in hosts.items() if address in addresses and host.is_reachable]


def _copies(operator: Operator) -> Iterator[tuple[Data, dict[str, object]]]:
    """As in find-copies.ts."""
    records = {key: each for key, each in records_in(operator.project.state).items() if "ended" not in each}
    for service in _known_services(operator, "zookeeper"):
        record = records.get((service.host.address, service.name), {}).get("service")
        was_voter = service.last_quorum not in ("", "0")
        is_deployed = service.owner is not None or was_voter or (record is not None and "files" not in record)
        if record:
            has_peers = sum(name.startswith("server.") for name in record["options"]) > 1
        else:
            members = next((each.members for each in operator.project.plan.groups if each.is_ensemble), ())
            has_peers = len(members) > 1 and not (service.data and service.data.id)
        is_standalone = service.is_healthy and operator.world.ensemble.status(service) == "sole"
        for kind, found in (("server", [service.data]), ("aside", service.aside), ("backup", service.archived)):
            for number, data in enumerate(filter(None, found)):
                copy = {
                    "host": service.host.name,
                    "path": f"/{kind}/{number}",
                    "kind": kind,
                    "zxid": str(data.position),
                    "time": 1000 * data.time,
                    "dataId": data.id,
                    "hasOwnId": data.id.startswith(first_data_id(service.owner or "", "main zookeeper", ())[:6]),
                    "isUnmanaged": kind != "backup" and (not is_deployed or (is_standalone and has_peers)),
                    "damage": data.is_corrupt and "CRC check failed",
                }
                yield data, {name: value for name, value in copy.items() if value}


def recommended_copy(operator: Operator) -> Data | None:
    """The choice of `mesosc restore` without an archive."""
    copies = list(_copies(operator))
    index = compiler.ask_parent({"recommend": [copy for _, copy in copies]})["index"]
    if index >= 0:
        return copies[index][0]
    # The list also has the data of removed servers, without a recommendation.
    removed = [data for data, copy in copies if operator.world.host(copy["host"]).service("zookeeper").is_ended]
    # If no ID shows whose data it is, the advice is to choose a copy. The operator has put the foreign one there.
    identified = [(data, copy) for data, copy in copies if copy["kind"] == "server" and data.id]
    is_evident = any("hasOwnId" in copy or data.id.startswith("restore-") for data, copy in identified)
    is_tie = len(identified) == len({data.id for data, _ in identified}) > 1 and not is_evident
    chosen = [data for data, _ in identified if is_tie and not data.is_foreign]
    return max(
        [each for each in chosen or removed if each.id and not each.is_corrupt],
        key=lambda each: each.position,
        default=None,
    )


def misses_the_ensemble(operator: Operator) -> bool:
    """Whether it only runs on hosts that the checkout lacks. `mesosc restore` then advises to update the checkout."""
    return bool(operator.world.ensemble.members()) and not list(_copies(operator))


def start_empty(operator: Operator) -> None:
    """Steps 1 and 2 of `mesosc explain start-empty`."""
    ensemble = operator.world.ensemble
    for server in _known_services(operator, ensemble.name):
        server.kill()
        server.replace_data(Data())
    ensemble.acknowledged, ensemble.holders = 0, set()


def restore_logs(operator: Operator) -> None:
    """Steps 1 to 3 of `mesosc explain restore-masters`."""
    world, plan = operator.world, operator.project.plan
    masters = _known_services(operator, world.masters.name)
    for master in masters:
        master.kill()
    found = [each.data for each in masters if each.data and each.host.name not in operator.suspects]
    received = [session for run in operator.runs for _, session in run.sessions if session.name == "take_over"]
    advised = [
        name for each in operator.runs[-1].advice if each.term == "former_logs" for name in each.value.split(",")
    ]
    hosts = [*(session.host for session in received), *(world.hosts[address] for address in advised)]
    for master in [host.service(world.masters.name) for host in hosts if host.is_reachable]:
        found += [each for each in (master.data, *master.aside) if each and not each.is_foreign]
    logs = [each for each in found if each.is_initialized and not each.is_corrupt]
    lost = [each for each in masters if not logs or each.host.has_lost_data]
    logs += [data for each in lost for data in each.archived if not data.is_corrupt]
    log = max(logs, key=lambda each: (each.position, each.writes), default=Data(is_initialized=True))
    for master in [each for each in masters if each.host.name in plan.masters.members]:
        master.replace_data(replace(log))
    # The procedure accepts the loss of what that log lacks. `check_recovery` verifies that no disk had more.
    world.masters.acknowledged, world.masters.holders = world.masters.acknowledged & log.writes, set()
